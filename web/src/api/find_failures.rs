//! `findFailures`: the failure search, for scripts.

use engine::{InputError, Scenario};
use failures::{Finding, Options, Remedy, Search};
use import::file;
use js_sys::Function;
use serde_json::{Value, json};
use wasm_bindgen::JsValue;

use super::{catalog, error};

/// The report as JSON. `options` is JSON that the script has checked. `on_progress` gets the number of runs and the findings
/// as JSON after each run, and returns false to cancel.
pub fn find_failures(scenario: &str, options: &str, on_progress: &Function) -> Result<String, JsValue> {
    let (mut search, notes) = start(scenario, options).map_err(|error| error::to_js(&error))?;
    let (mut told, mut found) = (search.progress(), JsValue::from("[]"));
    let mut goes_on = true;
    while goes_on {
        goes_on = search.step();
        let now = search.progress();
        if (now.runs, now.remedy_runs) != (told.runs, told.remedy_runs) {
            if now.revision != told.revision {
                found = findings(&search.report().findings).to_string().into();
            }
            goes_on &= on_progress.call2(&JsValue::NULL, &now.runs.into(), &found)?.as_bool() != Some(false);
            told = now;
        }
    }
    let report = search.report();
    let result = json!({
        "runs": report.runs,
        "findings": findings(&report.findings),
        "kafkaBugs": findings(&report.kafka_bugs),
        "configs": report.configs,
        "assumptions": ([notes, report.assumptions].concat()),
        "faultKinds": report.fault_kinds,
        "caveat": report.caveat,
    });
    Ok(result.to_string())
}

fn start(scenario: &str, options: &str) -> Result<(Search, Vec<String>), InputError> {
    let (given, default) = (serde_json::from_str::<Value>(options).unwrap_or_default(), Options::default());
    let (scenario, notes) =
        if given["isText"] == true { read_text(scenario)? } else { (course::read_scenario(scenario)?.0, Vec::new()) };
    let runs = given["runs"].as_u64().map_or(default.runs, |runs| runs.try_into().unwrap_or(u32::MAX));
    let mut search = Search::new(&scenario, Options { runs, seed: given["seed"].as_u64().unwrap_or(default.seed) })?;
    if given["remedies"] == true {
        search.search_remedies();
    }
    Ok((search, notes))
}

/// A single word names a shipped scenario. Anything else goes to the importer.
fn read_text(text: &str) -> Result<(Scenario, Vec<String>), InputError> {
    if text.contains([' ', '\n', '=', ':']) {
        super::import::with_notes(&file::decode(text.as_bytes())?)
    } else {
        Ok((catalog::scenario(text)?, Vec::new()))
    }
}

fn findings(list: &[Finding]) -> Value {
    let remedy = |Remedy { changes, runs, cost, .. }: &Remedy| {
        let changes = Vec::from_iter(changes.iter().map(|change| &change.text));
        json!({ "changes": changes, "runs": runs, "cost": cost })
    };
    let finding = |finding: &Finding| {
        json!({
            "kind": finding.kind.name(),
            "faults": Vec::from_iter(finding.faults.iter().map(|fault| &fault.sentence)),
            "description": finding.description,
            "link": finding.replay.link,
            "remedy": finding.remedy.as_ref().map(remedy),
        })
    };
    list.iter().map(finding).collect()
}
