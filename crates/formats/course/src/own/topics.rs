//! Finds topics that a file uses but never declares. Kafka would create them silently, which hides a typo.

use engine::InputError;
use serde_json::Value;

use crate::suggest;

/// The code of a topic whose name is close to a declared one.
pub const MISSPELLED_TOPIC: &str = "lesson.misspelled_topic";
const AUTO_CREATE: &str = "auto.create.topics.enable";
/// Topics that are reported.
const REPORTED_MAX: usize = 10;

#[derive(Default)]
struct Topics<'a> {
    declared: Vec<&'a str>,
    /// Each name with the path of its field.
    used: Vec<(&'a str, String)>,
    console_lines: Vec<&'a str>,
    /// The file sets [`AUTO_CREATE`], so the author knows that clients create topics.
    configures_creation: bool,
}

/// One error for each undeclared topic in the tree of a file, at its first use. `declared` are those of figure text.
pub(super) fn undeclared<'a>(tree: &'a Value, declared: Vec<&'a str>) -> Vec<InputError> {
    let mut topics = Topics { declared, ..Topics::default() };
    topics.visit(tree, "");
    let Topics { declared, used, console_lines, configures_creation } = topics;
    if configures_creation {
        return Vec::new();
    }
    let is_created = |name: &str| {
        console_lines.iter().any(|line| line.contains("--create") && line.split([' ', '=']).any(|word| word == name))
    };
    let (mut reported, mut errors) = (Vec::new(), Vec::new());
    for (name, path) in used {
        if declared.contains(&name) || reported.contains(&name) || name.starts_with("__") || is_created(name) {
            continue;
        }
        let message = format!("There is no topic \"{name}\" in the scenario.");
        let error = match suggest::nearest(name, &declared) {
            Some(near) => InputError::new(MISSPELLED_TOPIC, message).hint(format!("Did you mean \"{near}\"?")),
            None => InputError::new("lesson.undeclared_topic", message).hint(format!(
                "Add it to the topics. To let a client create the topic, set \"{AUTO_CREATE}\" in cluster.configs."
            )),
        };
        reported.push(name);
        errors.push(error.at(path));
        if errors.len() == REPORTED_MAX {
            break;
        }
    }
    errors
}

impl<'a> Topics<'a> {
    fn visit(&mut self, value: &'a Value, path: &str) {
        let creates = value.get("do").is_some_and(|verb| verb == "create_topic");
        for (index, item) in value.as_array().into_iter().flatten().enumerate() {
            self.visit(item, &format!("{path}[{index}]"));
        }
        for (field, value) in value.as_object().into_iter().flatten() {
            let path = if path.is_empty() { field.clone() } else { format!("{path}.{field}") };
            match (field.as_str(), value) {
                ("topic", Value::String(name)) if creates => self.declared.push(name),
                ("topic", Value::String(name)) => self.used.push((name, path)),
                ("topic", Value::Array(specs)) => {
                    self.declared.extend(specs.iter().filter_map(|spec| spec.get("name")?.as_str()));
                }
                ("subscribe" | "topics", Value::Array(names)) => {
                    self.used.extend(names.iter().filter_map(Value::as_str).map(|name| (name, path.clone())));
                }
                ("console", Value::String(line)) => self.console_lines.push(line),
                ("configs", configs) => self.configures_creation |= configs.get(AUTO_CREATE).is_some(),
                // The keys of these maps are the author's names, and checks are ignored.
                ("set" | "choices" | "labels" | "icons" | "requires" | "settings" | "check", _) => {}
                _ => self.visit(value, &path),
            }
        }
    }
}
