//! Reads the JSON plans of `kafka-reassign-partitions.sh`, alone or among the lines that the tool prints.
//!
//! Of several plans the last one is used: with `--generate` it is the proposed one.

use serde_json::Value;

use crate::draft::{Draft, Partition, broker_id};

/// Lines that the tool prints around a plan.
const AROUND: [&str; 6] = [
    "Current partition replica assignment",
    "Proposed partition reassignment configuration",
    "Save this to use as the --reassignment-json-file option during rollback",
    "Successfully started partition reassignment",
    "Warning: You must run --verify periodically",
    "The inter-broker throttle limit was set to",
];

/// Syntax errors after which reading stops. Each one may cost a pass over the text.
const ERRORS_MAX: usize = 16;

/// The entries of a plan, each with the number of the line on which its JSON value starts.
type Plan = Vec<(usize, Value)>;

pub(crate) fn read(lines: &mut [String], draft: &mut Draft) {
    let text = lines.join("\n");
    if !text.contains("\"replicas\"") || !text.contains("\"partition\"") {
        return;
    }
    draft.report.found("A reassignment plan");
    let mut plans = take_plans(&text, lines, draft);
    for line in lines.iter_mut().filter(|line| AROUND.iter().any(|known| line.trim_start().starts_with(known))) {
        line.clear();
    }
    if plans.len() > 1 {
        draft.report.note(format!("The text has {} plans, and the last one is used.", plans.len()));
    }
    for (line, entry) in plans.pop().unwrap_or_default() {
        if let Err(reason) = add(line, &entry, draft) {
            draft.report.skip(line, &entry.to_string(), reason);
        }
    }
}

/// Parses a value at every opening brace. Inside a broken plan, this finds the entries that are complete.
fn take_plans(text: &str, lines: &mut [String], draft: &mut Draft) -> Vec<Plan> {
    let mut plans: Vec<Plan> = Vec::new();
    let (mut rest, mut line, mut errors) = (text, 1, 0);
    while let Some(start) = rest.find('{').filter(|_| errors < ERRORS_MAX) {
        line += rest[..start].matches('\n').count();
        rest = &rest[start..];
        let mut values = serde_json::Deserializer::from_str(rest).into_iter::<Value>();
        let Some(value) = values.next() else { break };
        let length = if value.is_ok() { values.byte_offset() } else { 1 };
        let last = line + rest[..length].matches('\n').count();
        let is_plan = match value {
            Ok(value) => add_value(line, value, &mut plans),
            Err(error) => {
                errors += 1;
                let is_plan = rest[1..].split('{').next().is_some_and(|head| head.contains("\"partitions\""));
                if is_plan {
                    plans.push(Plan::new());
                    let line = line + error.line().saturating_sub(1);
                    draft.report.note(format!(
                        "The plan is cut off or not valid JSON at line {line}. Only its complete entries are used."
                    ));
                }
                is_plan
            }
        };
        if is_plan {
            lines[line - 1..last].iter_mut().for_each(String::clear);
        }
        (rest, line) = (&rest[length..], last);
    }
    plans
}

/// Returns whether the value is a plan or an entry of one.
fn add_value(line: usize, mut value: Value, plans: &mut Vec<Plan>) -> bool {
    if let Some(Value::Array(entries)) = value.get_mut("partitions").map(Value::take) {
        plans.push(entries.into_iter().map(|entry| (line, entry)).collect());
        return true;
    }
    if value.get("replicas").is_none() {
        return false;
    }
    match plans.last_mut() {
        Some(plan) => plan.push((line, value)),
        None => plans.push(vec![(line, value)]),
    }
    true
}

fn add(line: usize, entry: &Value, draft: &mut Draft) -> Result<(), String> {
    let whole = |value: &Value| broker_id(&value.to_string());
    let topic = entry.get("topic").and_then(Value::as_str);
    let replicas = entry.get("replicas").and_then(Value::as_array).and_then(|ids| ids.iter().map(whole).collect());
    let (Some(topic), Some(number), Some(replicas)) = (topic, entry.get("partition").and_then(whole), replicas) else {
        return Err("An entry must have a \"topic\", a \"partition\" number and a list of \"replicas\".".to_string());
    };
    draft.add_partition(line, topic, number, Partition { replicas, health: None })
}
