//! The report as `findFailures` returns it. `web/logarium.d.ts` declares its type.
//! A finding is a simulated sequence of faults that causes a delivery problem, such as a lost record.

use failures::{Cure, Finding, Remedy};
use import::fix::{Line, Mark};
use import::origins::{File, FileStatus, Origin, Owner, Place};
use import::repository::{EXCLUDED, UNMATCHED};
use serde_json::{Map, Value as Json, json};

use crate::answers::Question;
use crate::causes::Cause;
use crate::check::{Check, Report};
use crate::setup::Setup;
use crate::table::Value;
use crate::verdict::{Judgment, Obstacle, Verdict};

pub fn report(check: &Check) -> Json {
    let (Report { verdicts, causes, search, varied, questions, outdated }, setup) = (check.report(), check.setup());
    json!({
        "verdicts": Map::from_iter(verdicts.iter().map(|it| (it.kind.name().to_owned(), verdict(it, setup)))),
        "causes": Vec::from_iter(causes.iter().map(cause)),
        "setup": Vec::from_iter(setup.values().iter().map(value)),
        "files": Vec::from_iter(setup.origins().files.iter().map(file)),
        "profiles": setup.origins().profiles,
        "varied": varied,
        "questions": Vec::from_iter(questions.iter().map(question)),
        "outdatedAnswers": Vec::from_iter(outdated.iter().map(|answer| answer.line)),
        "excluded": skipped_as(EXCLUDED, setup),
        "unmatchedPatterns": Vec::from_iter(skipped_as(UNMATCHED, setup).iter().map(|it| it.trim_matches('"'))),
        "setupLink": setup.link().ok(),
        "runs": search.runs,
        "findings": main_findings(&search.findings, setup),
        "otherFindings": Vec::from_iter(search.findings.iter().filter(|it| !it.kind.is_main_finding()).map(|it| finding(it, setup))),
        "kafkaBugs": Vec::from_iter(search.kafka_bugs.iter().map(|it| finding(it, setup))),
        "configs": search.configs,
        "assumptions": ([setup.notes(), &search.assumptions].concat()),
        "faultKinds": search.fault_kinds,
        "caveat": search.caveat,
    })
}

/// Returns the `findings` field of the report, with the results so far.
pub fn findings(check: &Check) -> Json {
    main_findings(&check.report().search.findings, check.setup())
}

/// Serializes the findings that the API lists in `findings`.
fn main_findings(list: &[Finding], setup: &Setup) -> Json {
    list.iter().filter(|it| it.kind.is_main_finding()).map(|it| finding(it, setup)).collect()
}

fn finding(finding: &Finding, setup: &Setup) -> Json {
    let remedy = |Remedy { title, summary, changes, runs, cost }: &Remedy| {
        let changes = Vec::from_iter(changes.iter().map(|change| &change.text));
        let fix = Vec::from_iter(setup.fix(finding).iter().map(line));
        json!({ "title": title, "summary": summary, "changes": changes, "runs": runs, "cost": cost, "fix": fix })
    };
    json!({
        "kind": finding.kind.name(),
        "headline": finding.story.headline,
        "cause": finding.story.cause,
        "advice": finding.story.advice,
        "faults": Vec::from_iter(finding.faults.iter().map(|fault| &fault.sentence)),
        "description": finding.description,
        "link": finding.replay.link,
        "remedy": finding.remedy.as_ref().map(remedy),
    })
}

fn verdict(verdict: &Verdict, setup: &Setup) -> Json {
    let (result, obstacle) = match verdict.result {
        Judgment::Found => ("found", None),
        Judgment::NotFound => ("not-found", None),
        Judgment::NotJudged(Obstacle::Unknown) => ("not-judged", Some("unknown")),
        Judgment::NotJudged(Obstacle::Absent) => ("not-judged", Some("absent")),
        Judgment::NotJudged(Obstacle::Unfinished) => ("not-judged", Some("unfinished")),
    };
    without_nulls(json!({
        "result": result,
        "obstacle": obstacle,
        "summary": verdict.summary,
        "reason": verdict.reason,
        "tried": verdict.tried,
        "example": verdict.finding.as_ref().filter(|_| obstacle.is_some()).map(|it| finding(it, setup)),
    }))
}

fn cause(cause: &Cause) -> Json {
    let client = |(owner, place): &(Owner, Option<Place>)| {
        placed(json!({ "role": role(owner), "name": owner.name() }), place.as_ref())
    };
    let fix = |Cure { title, changes }: &Cure| {
        let changes = Vec::from_iter(changes.iter().map(|change| &change.text));
        json!({ "title": title, "changes": changes })
    };
    json!({
        "kind": cause.kind.name(),
        "isNormal": cause.is_normal,
        "clients": Vec::from_iter(cause.clients.iter().map(client)),
        "explanations": cause.explanations,
        "condition": cause.condition,
        "fix": cause.cure.as_ref().map(fix),
        "places": Vec::from_iter(cause.places.iter().map(|place| placed(json!({}), Some(place)))),
    })
}

fn role(owner: &Owner) -> &'static str {
    match owner {
        Owner::Producer(_) => "producer",
        Owner::Topic(_) => "topic",
        Owner::Cluster => "cluster",
        Owner::Consumer(_) => "consumer",
    }
}

fn value(Value { owner, name, value, origin }: &Value) -> Json {
    let (source, detail) = match origin {
        Origin::Read(_) => ("read", None),
        Origin::Default(whose) => ("default", Some(whose)),
        Origin::Assumed => ("assumed", None),
        Origin::Set => ("set", None),
        Origin::Unknown { cause, .. } => ("unknown", Some(cause)),
    };
    let fields =
        json!({ "owner": owner.name(), "role": role(owner), "name": name, "origin": source, "detail": detail });
    let mut fields = placed(fields, origin.place());
    fields["value"] = json!(value);
    fields
}

fn question(Question { id, text, help, place, harms, choices, stale, .. }: &Question) -> Json {
    let harms = Vec::from_iter(harms.iter().map(|kind| kind.name()));
    let stale = stale.map(|line| json!({ "line": line }));
    let fields = json!({ "id": id, "text": text, "help": help, "harms": harms, "choices": choices, "stale": stale });
    placed(fields, place.as_ref())
}

fn skipped_as<'a>(cause: &str, setup: &'a Setup) -> Vec<&'a str> {
    let status = FileStatus::Skipped(cause.to_owned());
    setup.origins().files.iter().filter(|file| file.status == status).map(|file| file.name.as_str()).collect()
}

fn file(File { name, status }: &File) -> Json {
    match status {
        FileStatus::Read => json!({ "name": name, "status": "read" }),
        FileStatus::NotRead(reason) => json!({ "name": name, "status": "not-read", "reason": reason }),
        FileStatus::Skipped(reason) => json!({ "name": name, "status": "skipped", "reason": reason }),
    }
}

fn line(Line { place, mark, text }: &Line) -> Json {
    let mark = match mark {
        Mark::Context => "context",
        Mark::Removed => "removed",
        Mark::Added => "added",
    };
    placed(json!({ "mark": mark, "text": text }), place.as_ref())
}

fn placed(mut object: Json, place: Option<&Place>) -> Json {
    if let Some(Place { file, line }) = place {
        (object["file"], object["line"]) = (json!(file), json!(line));
    }
    without_nulls(object)
}

fn without_nulls(mut object: Json) -> Json {
    if let Some(fields) = object.as_object_mut() {
        fields.retain(|_, value| !value.is_null());
    }
    object
}
