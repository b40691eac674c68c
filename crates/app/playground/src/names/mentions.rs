//! Finds the names in the JSON of scenarios and commands. Keys and values of records are never names.

use serde_json::Value;

use super::Kind;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mention {
    Name(Kind),
    /// A partition such as `orders-2`, or a whole topic.
    Partition,
    /// An id that the script derives from a name, such as a `transactional.id`.
    Id(Kind),
}

/// Returns the kind of name that a field or config contains.
pub fn in_field(field: &str) -> Option<Mention> {
    Some(match field {
        "topic" | "topics" | "subscribe" | "output_topic" => Mention::Name(Kind::Topic),
        "assign" | "partitions" => Mention::Partition,
        "producer" | "consumer" | "share_consumer" | "client" | "from" | "to" => Mention::Name(Kind::Client),
        "group" | "group.id" => Mention::Name(Kind::Group),
        "transactional.id" | "transactional_id" | "group.instance.id" | "instances" => Mention::Id(Kind::Client),
        "transactional_id_prefix" => Mention::Id(Kind::Group),
        _ => return None,
    })
}

/// Calls `found` for each topic, client or group name in a field's JSON value.
pub fn visit(value: &mut Value, field: &str, found: &mut dyn FnMut(Mention, &mut String)) {
    match value {
        Value::String(text) => in_field(field).into_iter().for_each(|mention| found(mention, text)),
        Value::Array(items) => items.iter_mut().for_each(|item| visit(item, field, found)),
        Value::Object(object) => {
            let kind = object.get("do").and_then(Value::as_str).unwrap_or(field).to_owned();
            let is_spec = object.contains_key("name");
            let in_keys: &[Mention] = match field {
                "offsets" => &[Mention::Partition],
                "coordinators" => &[Mention::Id(Kind::Client), Mention::Id(Kind::Group)],
                _ => &[],
            };
            for (mut key, mut inner) in std::mem::take(object) {
                match key.as_str() {
                    "name" => visit(&mut inner, &kind, found),
                    // In a client spec, `client` is the library and not a client's name.
                    "client" if is_spec => {}
                    "choices" => {}
                    _ => visit(&mut inner, &key, found),
                }
                in_keys.iter().for_each(|mention| found(*mention, &mut key));
                object.insert(key, inner);
            }
        }
        _ => {}
    }
}
