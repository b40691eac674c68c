//! Checks `expect` lines against the audit, the state of a run and the facts of its picture.

use course::Recording;
use course::goal::satisfies;
use keymap::KeyMap;

use crate::names::{is_one_of, suggest};
use crate::output::Compiled;
use crate::problem::Reporter;
use crate::variants::Picked;

/// Gives the names and values of the facts in the picture of one run, at the time where the figure opens.
pub type Facts<'a> = &'a mut dyn FnMut(&Compiled, usize) -> Vec<(String, String)>;

const HARMS: &str = "lost duplicated reordered reprocessed skipped";

pub fn check(
    expected: &[Picked<'_>],
    compiled: &Compiled,
    side: usize,
    map: Option<&KeyMap>,
    facts: Facts<'_>,
    report: &mut Reporter,
) {
    let (run, mut recording, mut drawn) = (&compiled.runs[side], None, None);
    for Picked { term, value } in expected {
        let name = &term.name;
        let found = if let Some(path) = path(name, &run.scenario) {
            let recording = recording.get_or_insert_with(|| Recording::new(&run.scenario, &[], compiled.at).ok());
            let reading = recording.as_ref().and_then(|recording| recording.run().read(&path).ok());
            reading
                .map(|it| it.to_string())
                .ok_or("Use a path such as partition/orders-0/leader or consumer/A/owned_count.".to_owned())
        } else {
            let drawn = drawn.get_or_insert_with(|| match map {
                Some(map) => map.draw(picture::Size { width: 800.0, height: 450.0 }).facts.into_iter().collect(),
                // Some views number their runs even if there is only one.
                None => Vec::from_iter(
                    facts(compiled, side)
                        .into_iter()
                        .map(|(name, value)| (name.trim_start_matches("run1.").to_owned(), value)),
                ),
            });
            let known = || {
                Vec::from_iter(
                    HARMS.split(' ').chain(drawn.iter().map(|(name, _)| name.as_str()).filter(|it| !it.contains('.'))),
                )
            };
            let fact = drawn.iter().find(|(own, _)| own == name).or(drawn.iter().find(|(own, _)| is_one_of(name, own)));
            fact.map(|(_, value)| value.clone()).ok_or_else(|| suggest(name, &known()))
        };
        match found {
            Err(hint) => report.error(term.place.problem(format!("This figure has no value named \"{name}\"."), hint)),
            Ok(found) if holds(&found, term.operator, &value.items.join(",")) => {}
            Ok(found) => {
                let is_compared = compiled.runs.len() > 1 && map.is_none();
                let scope = if is_compared { format!(" in \"{}\"", run.title) } else { String::new() };
                let message = format!("Expected {name}{}{}, but it is {found}{scope}.", term.operator, value.text);
                let hint = match is_compared && !term.is_versus {
                    true => "If the sides differ, give a value for each, as in lost=1 vs 0.",
                    false => "Correct the figure, or this value and the text that relies on it.",
                };
                report.error(value.place.problem(message, hint));
            }
        }
    }
}

/// The query that a name stands for; `None` for a fact of the picture.
fn path(name: &str, scenario: &engine::Scenario) -> Option<String> {
    let lower = name.to_ascii_lowercase();
    let group = scenario.consumers.iter().find_map(|consumer| consumer.configs.get("group.id"));
    match group {
        _ if name.contains('/') => Some(name.to_owned()),
        _ if is_one_of(name, HARMS) => Some(format!("audit/{lower}")),
        Some(group) if is_one_of(name, "members idle") => Some(format!("group/{group}/{lower}")),
        _ => None,
    }
}

fn holds(found: &str, operator: &str, wanted: &str) -> bool {
    let plain = |text: &str| text.replace(" and ", ",").replace(' ', "").to_lowercase();
    let same = |read: fn(&str) -> Option<u64>| read(found).is_some() && read(found) == read(wanted);
    let is_equal = plain(found) == plain(wanted) || same(units::parse_size) || same(units::parse_duration);
    match operator {
        "=" | "==" => is_equal,
        "!=" => !is_equal,
        _ => satisfies(found, &format!("{operator}{wanted}")),
    }
}
