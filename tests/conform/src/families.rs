//! The families of recordings that the engine replays, each with its name and the function that runs one case.
//!
//! Partitioner tables are handled separately, because they need no engine and hold many cases per file.

use std::panic::{AssertUnwindSafe, catch_unwind};

use serde_json::Value;

use crate::draw::{Draw, Match, Search};
use crate::outcome::{Outcome, failure, settle};
use crate::relaxed::{Mode, Relaxed};

/// Runs one case; the error is the first difference.
#[derive(Clone, Copy)]
enum Run {
    /// The recording determines the run.
    Once(fn(&Value, Option<&Mode>) -> Result<(), String>),
    /// The run also depends on a draw. The function replays the one that it is given, or else searches.
    Drawn(ReplayDraw),
}

type ReplayDraw = fn(&Value, Option<&Mode>, Option<&Draw>) -> Result<Match, String>;

/// How the cases of one file are run and judged.
pub(super) struct Rules<'a> {
    pub relaxed: &'a Relaxed,
    pub pin: Option<&'a Draw>,
    pub search: Search,
}

struct Family {
    name: &'static str,
    /// How cases identify their family: the field `family` of a scenario, or the part of a line's `id` before its last
    /// hyphen.
    kinds: &'static [&'static str],
    run: Run,
    /// Excludes a case from the count based on its own fields.
    rule: fn(&Value) -> Option<Mode>,
}

impl Run {
    /// The first difference, or the match of a case that depends on a draw.
    fn replay(self, case: &Value, mode: Option<&Mode>, rules: &Rules<'_>) -> Result<Option<Match>, String> {
        let run = match self {
            Run::Once(run) => return run(case, mode).map(|()| None),
            Run::Drawn(run) => move |draw: Option<&Draw>| run(case, mode, draw),
        };
        let found = match (rules.search, rules.pin) {
            (Search::Never, pin) => run(Some(pin.unwrap_or(&Draw::default()))),
            (Search::AsNeeded, Some(pin)) => run(Some(pin)).or_else(|_| run(None)),
            (Search::AsNeeded, None) | (Search::Afresh, _) => run(None),
        };
        found.map(Some)
    }
}

const SCENARIOS: &[Family] = &[
    Family { name: "transactions", kinds: &["transactions"], run: Run::Drawn(super::cluster::run), rule: counts },
    Family {
        name: "transactions-tv1",
        kinds: &["transactions-tv1"],
        run: Run::Drawn(super::cluster::run),
        rule: counts,
    },
    Family {
        name: "transactions-tv0",
        kinds: &["transactions-tv0"],
        run: Run::Drawn(super::cluster::run),
        rule: counts,
    },
    Family { name: "txn-coordinator", kinds: &["txn-coordinator"], run: Run::Drawn(super::cluster::run), rule: counts },
    Family { name: "idempotence", kinds: &["idempotence"], run: Run::Drawn(super::cluster::run), rule: counts },
    Family { name: "producer", kinds: &["producer"], run: Run::Drawn(super::cluster::run), rule: counts },
    Family { name: "producer-faults", kinds: &["producer-faults"], run: Run::Drawn(super::cluster::run), rule: counts },
    Family { name: "topics", kinds: &["topics"], run: Run::Drawn(super::cluster::run), rule: counts },
    Family { name: "differential", kinds: &["differential"], run: Run::Drawn(super::cluster::run), rule: counts },
    Family { name: "storage", kinds: &["storage"], run: Run::Drawn(super::cluster::run), rule: counts },
    Family { name: "rebalances", kinds: &["rebalances"], run: Run::Drawn(super::groups::run), rule: counts },
    Family { name: "group-cli", kinds: &["group-cli", "cli"], run: Run::Drawn(super::groups::run), rule: counts },
    Family {
        name: "librdkafka-producer",
        kinds: &["librdkafka-producer"],
        run: Run::Drawn(super::cluster::librdkafka::run),
        rule: counts,
    },
    Family {
        name: "librdkafka-transactions",
        kinds: &["librdkafka-transactions"],
        run: Run::Drawn(super::cluster::librdkafka::run),
        rule: counts,
    },
    Family {
        name: "librdkafka-groups",
        kinds: &["librdkafka-groups"],
        run: Run::Drawn(super::groups::run),
        rule: counts,
    },
    Family { name: "libraries", kinds: &["libraries"], run: Run::Once(super::libraries::run), rule: counts },
    Family { name: "share", kinds: &["share"], run: Run::Drawn(super::share::run), rule: counts },
];

const LINES: &[Family] = &[
    Family {
        name: "assignors",
        kinds: &[
            "client-range",
            "client-roundrobin",
            "client-sticky",
            "client-cooperative-sticky",
            "server-range",
            "server-uniform",
            "share-simple",
        ],
        run: Run::Once(super::assignors::run),
        rule: super::assignors::rule,
    },
    Family { name: "coordinator", kinds: &["coordinator"], run: Run::Once(super::coordinator::run), rule: counts },
];

/// Most families count every case.
fn counts(_: &Value) -> Option<Mode> {
    None
}

/// Runs a scenario file whose field `family` is `kind`.
pub(super) fn run_scenario(kind: &str, id: &str, document: &Value, rules: &Rules<'_>) -> Outcome {
    run(SCENARIOS, kind, id, document, rules)
}

/// Runs one line of a `.jsonl` file; `kind` is the part of its `id` before the last hyphen.
pub(super) fn run_line(kind: &str, id: &str, line: &Value, rules: &Rules<'_>) -> Outcome {
    run(LINES, kind, id, line, rules)
}

fn run(families: &[Family], kind: &str, id: &str, case: &Value, rules: &Rules<'_>) -> Outcome {
    match families.iter().find(|known| known.kinds.contains(&kind)) {
        Some(family) => judge(family, id, case, rules),
        None => failure("unknown", id, format!("unknown family {kind:?}")),
    }
}

/// A panic fails its case, even a relaxed one, and the other cases still run.
fn judge(family: &Family, id: &str, case: &Value, rules: &Rules<'_>) -> Outcome {
    let rule = (family.rule)(case);
    let mode = rule.as_ref().or_else(|| rules.relaxed.mode(family.name, id));
    match catch_unwind(AssertUnwindSafe(|| family.run.replay(case, mode, rules))) {
        Ok(Ok(found)) => {
            let searched = found.filter(|found| found.draw != Draw::default());
            Outcome { searched, ..settle(family.name, id.into(), Ok(()), mode) }
        }
        Ok(Err(difference)) => settle(family.name, id.into(), Err(difference), mode),
        Err(panic) => {
            let text = panic.downcast_ref::<String>().map(String::as_str);
            let text = text.or_else(|| panic.downcast_ref::<&str>().copied()).unwrap_or("no message");
            failure(family.name, id, format!("the engine panicked: {text}"))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Verdict;

    #[test]
    fn a_panic_fails_even_a_relaxed_case() {
        let rules = Rules { relaxed: &Relaxed::default(), pin: None, search: Search::AsNeeded };
        let verdict = |run| {
            let family = Family { name: "f", kinds: &[], run, rule: |_| Some(Mode::Report("it varies".into())) };
            judge(&family, "x", &Value::Null, &rules).verdict
        };
        let differs = Run::Once(|_, _| Err("differs".into()));
        assert_eq!(verdict(differs), Verdict::LeftOut("differs; not counted: it varies".into()));
        let panics = Run::Once(|_, _| panic!("broken invariant"));
        assert_eq!(verdict(panics), Verdict::Failed("the engine panicked: broken invariant".into()));
    }
}
