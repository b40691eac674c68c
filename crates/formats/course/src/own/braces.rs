//! JSON in a teacher's text, whose braces are not bindings.

use serde_json::Value;

use crate::read;
use crate::template::escape_braces;

/// Doubles the braces of each JSON object in a text, unless the author has.
pub(super) fn escape_json(text: &str) -> String {
    let (mut escaped, mut rest) = (String::new(), text);
    while let Some(start) = rest.find('{') {
        let object = leading_object(&rest[start..]);
        let braces = rest[start..].bytes().take_while(|byte| *byte == b'{').count();
        let end = start + object.map_or(braces, str::len);
        match object {
            Some(object) => escaped.extend([&rest[..start], escape_braces(object).as_str()]),
            None => escaped.push_str(&rest[..end]),
        }
        rest = &rest[end..];
    }
    escaped + rest
}

/// The JSON object that a text starts with.
fn leading_object(text: &str) -> Option<&str> {
    let mut depth = 0;
    let end = text.bytes().position(|byte| {
        depth += i32::from(byte == b'{') - i32::from(byte == b'}');
        depth == 0
    })?;
    Some(&text[..=end]).filter(|object| read::json::<Value>(object).is_ok())
}
