//! The possible headlines (claims) of the consumer view, and their text.
//!
//! A claim is a headline (the sentence above the picture) as a typed value, from which the text is built. Where an
//! explanation covers the same situation, the claim stays and the explanation supplies the text.

use audit::{Audit, Harm};
use serde::Serialize;
use units::{agree, count, grouped};
use viewkit::{Claim, Context, Outcome, harm};

use crate::ownership::Roster;

#[derive(Serialize)]
#[serde(tag = "claim", rename_all = "kebab-case")]
pub enum ConsumerClaim<'a> {
    Harmed { finding: Context<(&'a Audit, Harm)>, keys: Option<String> },
    Stalled { consumer: &'a str, consumers: usize, condition: Condition, uncommitted: u64 },
    // The group reread the records on purpose, so they do not count as duplicates.
    Rewound { records: u64 },
    BatchTooLong { consumer: &'a str },
    Paused { partitions: usize },
    PollsInTime { uncommitted: u64 },
    CrashWouldSkip { records: u64, keys: Option<String> },
    CrashWouldRepeat { records: u64, keys: Option<String> },
    Uncommitted { records: u64 },
    Repeating,
    AllCommitted { records: u64 },
    Progress { processed: u64, records: u64 },
}

/// Why a consumer is not reading.
#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Condition {
    TimedOut,
    Crashed,
    Failed,
    Frozen,
    NotPolling,
}

impl Claim for ConsumerClaim<'_> {
    fn words(&self) -> Outcome {
        match *self {
            Self::Harmed { finding: Context((audit, harm)), ref keys } => {
                let mut outcome = harm::stated(audit, harm);
                keys.iter().for_each(|keys| outcome.headline.insert(0, format!("{}: {keys}", outcome.headline[0])));
                outcome
            }
            Self::Stalled { consumer, consumers, condition, uncommitted } => {
                let who = if consumers == 1 { Roster::title_of(consumer) } else { count(consumers, "consumer") };
                let [long, short] = match condition {
                    Condition::TimedOut => ["exceeded max.poll.interval.ms", "timed out"],
                    Condition::Crashed => ["crashed"; 2],
                    Condition::Failed => ["stopped with an error", "failed"],
                    Condition::Frozen => ["froze"; 2],
                    Condition::NotPolling => ["stopped polling"; 2],
                };
                with_uncommitted(Outcome::warning(format!("{who} {long}")).or(format!("{who} {short}")), uncommitted)
            }
            Self::Rewound { records } => {
                Outcome::warning(format!("The group went back and repeated {}", count(records, "record")))
                    .or(format!("{} repeated", count(records, "record")))
            }
            Self::BatchTooLong { .. } => Outcome::warning("A batch takes too long"),
            Self::Paused { partitions } => Outcome::warning(format!(
                "{} {} paused",
                count(partitions, "partition"),
                agree(partitions, "is", "are")
            )),
            Self::PollsInTime { uncommitted } => {
                with_uncommitted(Outcome::neutral("Every poll() was on time"), uncommitted)
            }
            Self::CrashWouldSkip { records, ref keys } => crash_would("skip", records, keys.as_deref()),
            Self::CrashWouldRepeat { records, ref keys } => crash_would("repeat", records, keys.as_deref()),
            Self::Uncommitted { records } => {
                let start = format!("{} {}", count(records, "record"), agree(records, "is", "are"));
                Outcome::warning(format!("{start} processed, but not committed")).or(format!("{start} not committed"))
            }
            Self::Repeating => Outcome::warning("The group is repeating records"),
            Self::AllCommitted { records } => {
                let all = count(records, "record");
                let verb = agree(records, "was", "were");
                Outcome::good(format!("{all} {verb} processed once and committed"))
                    .or(format!("{all} processed once"))
                    .or("All processed once")
            }
            Self::Progress { processed: 0, .. } => {
                Outcome::neutral("No record has been processed").or("Nothing is processed yet")
            }
            Self::Progress { processed, records } => {
                Outcome::neutral(format!("{} of {} processed", grouped(processed), count(records, "record")))
            }
        }
    }
}

fn crash_would(verb: &str, records: u64, keys: Option<&str>) -> Outcome {
    let records = count(records, "record");
    Outcome::warning(format!("A crash now would {verb} {}", keys.unwrap_or(&records)))
        .or(format!("A crash would {verb} {records}"))
}

/// Adds the number of processed but uncommitted records to the line below the headline, if there are any.
fn with_uncommitted(outcome: Outcome, records: u64) -> Outcome {
    if records == 0 {
        return outcome;
    }
    let wordings = ConsumerClaim::Uncommitted { records }.words().headline;
    wordings.into_iter().map(|words| words + ".").fold(outcome, Outcome::because)
}
