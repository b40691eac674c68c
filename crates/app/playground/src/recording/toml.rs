//! Lays values out as compact TOML that is also safe inside an HTML `<script>` element.
//!
//! The `toml` crate gives every nested table a header of its own, and offers no way to escape `</script>`.

use serde_json::{Map, Value};

/// Fields that come first, in this order. The others follow by name, with lists and tables last.
const LEADING: [&str; 9] = ["at", "do", "name", "label", "heading", "caption", "instant", "commands", "console"];
/// The tables of a scenario come last, in the order in which one thinks of them.
const TABLES: [&str; 6] = ["cluster", "topic", "producer", "consumer", "share_consumer", "script"];
/// A list of tables that is longer than this gets a line for each.
const LINE_LENGTH_MAX: usize = 100;

/// One `key = value` line for each field.
pub fn lines(fields: &Map<String, Value>) -> String {
    let line = |(name, value): (&String, &Value)| {
        let line = format!("{} = {}\n", key(name), inline(value));
        match value {
            Value::Array(items) if line.len() > LINE_LENGTH_MAX && items.iter().all(Value::is_object) => {
                let items: String = items.iter().map(|item| format!("  {},\n", inline(item))).collect();
                format!("{} = [\n{items}]\n", key(name))
            }
            _ => line,
        }
    };
    ordered(fields).into_iter().map(line).collect()
}

/// TOML has no null, so such fields are left out.
fn ordered(fields: &Map<String, Value>) -> Vec<(&String, &Value)> {
    let mut fields: Vec<_> = fields.iter().filter(|(_, value)| !value.is_null()).collect();
    fields.sort_by_key(|(name, value)| {
        let rank = LEADING.iter().position(|leading| leading == name).unwrap_or(LEADING.len());
        let is_nested = value.is_array() || value.is_object();
        (rank, is_nested, TABLES.iter().position(|table| is_nested && table == name))
    });
    fields
}

fn inline(value: &Value) -> String {
    match value {
        Value::String(text) => string(text),
        Value::Array(items) => format!("[{}]", items.iter().map(inline).collect::<Vec<_>>().join(", ")),
        Value::Object(fields) if fields.is_empty() => "{}".to_owned(),
        Value::Object(fields) => {
            let fields = ordered(fields).into_iter().map(|(name, value)| format!("{} = {}", key(name), inline(value)));
            format!("{{ {} }}", fields.collect::<Vec<_>>().join(", "))
        }
        other => other.to_string(),
    }
}

fn key(name: &str) -> String {
    let is_bare = !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-".contains(&byte));
    if is_bare { name.to_owned() } else { string(name) }
}

/// A JSON string is a TOML string, except for DEL. In HTML, `</` could end the script and `<!` could hide its end.
pub fn string(text: &str) -> String {
    Value::from(text).to_string().replace('\u{7f}', "\\u007F").replace("</", "\\u003C/").replace("<!", "\\u003C!")
}
