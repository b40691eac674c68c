//! Makes a failing case smaller, and prints it.

use serde_json::Value;

/// Removes commands, calls, fields and parts of the scenario for as long as the case `fails` in the same way.
pub fn shrink(mut case: Value, fails: &mut dyn FnMut(&Value) -> bool) -> Value {
    let mut named = case.clone();
    named["scenario"] = case["scenario"]["name"].clone();
    if named["scenario"].is_string() && fails(&named) {
        case = named;
    }
    for pointer in ["/calls", "/commands", "/commands", "/scenario"] {
        halve(&mut case, pointer, fails);
    }
    prune(&mut case, "", fails);
    case
}

/// Removes runs of a list's items, long runs first.
fn halve(case: &mut Value, pointer: &str, fails: &mut dyn FnMut(&Value) -> bool) {
    let length = |case: &Value| case.pointer(pointer).and_then(Value::as_array).map_or(0, Vec::len);
    let mut run = length(case);
    while run > 0 {
        let mut end = length(case);
        while end > 0 {
            let start = end.saturating_sub(run);
            let mut smaller = case.clone();
            if let Some(Value::Array(items)) = smaller.pointer_mut(pointer) {
                items.drain(start..end);
            }
            if fails(&smaller) {
                *case = smaller;
            }
            end = start;
        }
        run /= 2;
    }
}

/// Removes what it can from the value at `pointer`, and then from the values inside it.
fn prune(case: &mut Value, pointer: &str, fails: &mut dyn FnMut(&Value) -> bool) {
    let is_timed_command = pointer.strip_prefix("/commands/").is_some_and(|rest| !rest.contains('/'));
    if !is_timed_command {
        halve(case, pointer, fails);
    }
    let keys: Vec<String> = match case.pointer(pointer) {
        Some(Value::Object(fields)) => fields.keys().cloned().collect(),
        Some(Value::Array(items)) => (0..items.len()).map(|index| index.to_string()).collect(),
        _ => Vec::new(),
    };
    for key in keys {
        let mut smaller = case.clone();
        let fields = smaller.pointer_mut(pointer).and_then(Value::as_object_mut);
        if !matches!(key.as_str(), "until" | "commands")
            && fields.and_then(|it| it.remove(&key)).is_some()
            && fails(&smaller)
        {
            *case = smaller;
        } else {
            prune(case, &format!("{pointer}/{}", key.replace('~', "~0").replace('/', "~1")), fails);
        }
    }
}

/// The case as the text of a file, with one command on each line.
pub fn pretty(case: &Value) -> String {
    let field = |name: &str| match case.get(name)? {
        Value::Array(items) if !items.is_empty() => {
            let lines: Vec<String> = items.iter().map(Value::to_string).collect();
            Some(format!("\"{name}\": [\n{}\n]", lines.join(",\n")))
        }
        value => Some(format!("\"{name}\": {value}")),
    };
    let fields: Vec<String> =
        ["scenario", "commands", "until", "steps", "calls"].into_iter().filter_map(field).collect();
    format!("{{\n{}\n}}", fields.join(",\n"))
}
