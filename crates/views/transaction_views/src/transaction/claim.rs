//! The possible headlines (claims) of the transaction view, and their text.
//!
//! A claim is a headline (the sentence above the picture) as a typed value, from which the text is built.

use messages::{tr, trn};
use serde::Serialize;

use viewkit::names::capitalized;
use viewkit::{Outcome, Severity};

use crate::noun::translated_noun;

/// A headline of the transaction view. The `key` fields identify a transaction by a record key. These fields are set if
/// the transaction wrote exactly one record to its first topic and the key is short.
#[derive(Serialize)]
#[serde(tag = "claim", rename_all = "kebab-case")]
pub enum Claim<'a> {
    ReceivedTwice { consumer: Option<&'a str>, key: &'a str, topic: &'a str },
    WrittenTwice { key: &'a str, topic: &'a str, copies: u64, is_committed: bool },
    HalfWritten { key: &'a str, present: &'a str, missing: &'a str, cause: Gap },
    SameRecords { old: &'a str, new: &'a str },
    NoTransactions { has_records: bool },
    NotBegun { exception: &'a str },
    Idle,
    Fenced { producer: &'a str },
    ManyFenced { fenced: usize, producers: usize },
    Open { key: Option<&'a str>, has_records: bool, holds_back: bool, awaits_user: bool },
    Stuck { key: Option<&'a str>, cause: Halt },
    Decided { key: Option<&'a str>, commits: bool },
    Committed { key: Option<&'a str> },
    Aborted { key: Option<&'a str>, is_taken_over: bool },
    TimedOut { key: Option<&'a str>, limit_micros: u64 },
    FallingBehind { throughput: u64 },
    Delayed { delay_micros: u64 },
    KeepingUp { throughput: u64, delay_micros: u64 },
}

/// Why one of two related records is missing.
#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Gap {
    NotSentYet,
    Abandoned,
    Restarted,
    CommittedEarly,
    CommittedAlone,
}

/// Why a producer does not end its transaction.
#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Halt {
    Crashed,
    Frozen,
    Restarting,
    Closed,
}

impl<'a> Claim<'a> {
    /// Whether it gives the state of one transaction.
    pub fn is_about_transaction(&self) -> bool {
        use Claim::{Aborted, Committed, Decided, Open, Stuck, TimedOut};
        matches!(
            self,
            Open { .. } | Stuck { .. } | Decided { .. } | Committed { .. } | Aborted { .. } | TimedOut { .. }
        )
    }

    /// Returns the record key with which the headline starts, if there is one.
    pub fn key(&self) -> Option<&'a str> {
        match *self {
            Claim::HalfWritten { key, .. } => Some(key),
            Claim::Open { key, .. } | Claim::Stuck { key, .. } | Claim::Decided { key, .. } => key,
            Claim::Committed { key } | Claim::Aborted { key, .. } | Claim::TimedOut { key, .. } => key,
            _ => None,
        }
    }
}

impl viewkit::Claim for Claim<'_> {
    fn words(&self) -> Outcome {
        match *self {
            Claim::ReceivedTwice { consumer, key, topic } => {
                let record = translated_noun(topic);
                Outcome::bad(match consumer {
                    // Translators: {record} is a word from a topic's name, such as "fare". {key} may be "trip 3".
                    Some(consumer) => tr!("{consumer} received the {record} of {key} twice"),
                    None => tr!("Consumers received the {record} of {key} twice"),
                })
                .or(tr!("A record was received twice"))
                .because(tr!("The first attempt was aborted, but read_uncommitted delivers it too."))
                .because(tr!("read_uncommitted returns aborted records."))
            }
            Claim::WrittenTwice { key, topic, copies, is_committed } => written_twice(key, topic, copies, is_committed),
            Claim::HalfWritten { key, present, missing, cause } => half_written(&subject(key), present, missing, cause),
            Claim::SameRecords { old, new } => Outcome::warning(tr!("{old} and {new} write the same records"))
                .or(tr!("Two producers, same records"))
                .because(tr!("Without a transactional ID, neither is fenced.")),
            Claim::NoTransactions { has_records } => without_transactions(has_records),
            Claim::NotBegun { exception } => {
                Outcome::warning(tr!("No transaction has begun")).because(tr!("A call threw {exception}."))
            }
            Claim::Idle => Outcome::neutral(tr!("No transaction is open"))
                .because(tr!("A transaction opens with its first record.")),
            Claim::Fenced { producer } => Outcome::neutral(tr!("{producer} is fenced"))
                .because(tr!("A newer producer uses its transactional ID.")),
            Claim::ManyFenced { fenced, producers } => Outcome::bad(trn!(
                fenced,
                "{fenced} of {producers} producers is fenced",
                "{fenced} of {producers} producers are fenced"
            ))
            .or(trn!(fenced, "{fenced} of {producers} is fenced", "{fenced} of {producers} are fenced"))
            .because(tr!("Only the newest producer of each ID can write.")),
            Claim::Open { key, has_records, holds_back, awaits_user } => {
                open(key, has_records, holds_back, awaits_user)
            }
            Claim::Stuck { key, .. } => stuck(key),
            Claim::Decided { key, commits } => decided(key, commits),
            Claim::Committed { key } => {
                // Translators: In these headlines, {key} names a transaction by its records' key, such as "Trip 3".
                Outcome::good(about(key, tr!("The transaction is committed"), |key| tr!("{key} is committed")))
                    .or(tr!("Committed" as "transaction"))
                    .because(tr!("The COMMIT markers make its records visible to read_committed consumers."))
                    .because(tr!("read_committed consumers can now read it."))
            }
            Claim::Aborted { key, is_taken_over } => aborted(key, is_taken_over),
            Claim::TimedOut { key, .. } => timed_out(key),
            Claim::FallingBehind { throughput: records } => {
                Outcome::warning(trn!(records, "Only {records} record per second", "Only {records} records per second"))
                    .or(tr!("Falling behind"))
                    .because(tr!("The producer cannot send while it commits."))
            }
            Claim::Delayed { delay_micros } => {
                let duration = messages::short_duration(delay_micros);
                Outcome::warning(tr!("Consumers wait up to {duration}"))
                    .or(tr!("{duration} delay"))
                    .because(tr!("Records are delivered only after the commit."))
            }
            Claim::KeepingUp { throughput: records, delay_micros } => {
                Outcome::good(trn!(records, "{records} record per second", "{records} records per second"))
                    .or(trn!(records, "{records} record/s", "{records} records/s"))
                    .because(tr!("Consumers wait up to {duration}.", duration = messages::short_duration(delay_micros)))
            }
        }
    }
}

/// Formats a record key for the start of a sentence. It is capitalized only if it has a space, as in "trip 3".
fn subject(key: &str) -> String {
    if key.contains(' ') { capitalized(key) } else { key.to_owned() }
}

/// Returns a headline that names a transaction by its key, or `unnamed` if it has no single key.
fn about(key: Option<&str>, unnamed: &str, named: fn(&str) -> String) -> String {
    key.map_or_else(|| unnamed.to_owned(), |key| named(&subject(key)))
}

fn written_twice(key: &str, topic: &str, copies: u64, is_committed: bool) -> Outcome {
    let record = translated_noun(topic);
    let outcome = match copies {
        // Translators: {record} is a word from a topic's name, such as "fare". {key} may be "trip 3".
        2 => Outcome::bad(tr!("The {record} of {key} was written twice"))
            .or(tr!("{key} written twice", key = subject(key))),
        _ => Outcome::bad(tr!("The {record} of {key} was written {copies} times"))
            .or(tr!("{key} written {copies} times", key = subject(key))),
    };
    if is_committed {
        outcome
            .because(tr!("Both attempts were committed. Kafka cannot detect that they are duplicates."))
            .because(tr!("Both attempts were committed."))
    } else {
        outcome
            .because(tr!("The new process repeated the work, and the first attempt stays in the log."))
            .because(tr!("The first attempt stays in the log."))
    }
}

fn half_written(key: &str, present: &str, missing: &str, cause: Gap) -> Outcome {
    let present = translated_noun(present);
    let missing = translated_noun(missing);

    // The headline needs the right article, and says "yet" if the second record may still be sent.
    let is_early = matches!(cause, Gap::NotSentYet);
    let long = match (present.starts_with(['a', 'e', 'i', 'o']), is_early) {
        // Translators: {present} and {missing} are words from topic names, such as "fare" and "payout".
        (false, false) => tr!("{key} has a {present} but no {missing}"),
        (false, true) => tr!("{key} has a {present} but no {missing} yet"),
        (true, false) => tr!("{key} has an {present} but no {missing}"),
        (true, true) => tr!("{key} has an {present} but no {missing} yet"),
    };
    let short = if is_early { tr!("{key} has no {missing} yet") } else { tr!("{key} has no {missing}") };

    // The gap is only a warning until the application abandons the second record.
    let severity =
        if matches!(cause, Gap::NotSentYet | Gap::CommittedEarly) { Severity::Warning } else { Severity::Bad };
    let outcome = Outcome::new(severity, long).or(short);
    match cause {
        Gap::NotSentYet => outcome.because(tr!("A crash now would leave it incomplete.")),
        Gap::Restarted => outcome
            .because(tr!("The new process starts from the beginning. Send the first record again."))
            .because(tr!("After a restart, send the first record again.")),
        Gap::Abandoned => outcome
            .because(tr!("Without a transaction, a written record is final, even if the next record is never sent."))
            .because(tr!("Without a transaction, each record is final.")),
        Gap::CommittedEarly | Gap::CommittedAlone => outcome
            .because(tr!("The transaction was committed with only one of the two records."))
            .because(tr!("Only one of the two records was committed.")),
    }
}

fn without_transactions(has_records: bool) -> Outcome {
    let outcome = if has_records {
        Outcome::neutral(tr!("Each record is written separately")).or(tr!("Writes are independent"))
    } else {
        Outcome::neutral(tr!("Nothing is written yet"))
    };
    outcome
        .because(tr!("Without a transaction, consumers receive each record immediately."))
        .because(tr!("Consumers receive each record immediately."))
}

fn open(key: Option<&str>, has_records: bool, holds_back: bool, awaits_user: bool) -> Outcome {
    let short = about(key, tr!("The transaction is open"), |key| tr!("{key} is open"));
    let written = about(key, tr!("The transaction is written but not committed"), |key| {
        tr!("{key} is written but not committed")
    });
    let outcome = Outcome::warning(if has_records { &written } else { &short }).or(short);
    if holds_back {
        outcome
            .because(tr!("Until it ends, read_committed consumers cannot read later records either."))
            .because(tr!("It also blocks the records that follow it."))
    } else if awaits_user {
        outcome
            .because(tr!("Commit, abort or crash, and watch what each consumer receives."))
            .because(tr!("Commit, abort or crash, and watch the result."))
    } else {
        outcome.because(tr!("read_committed consumers wait for it to end."))
    }
}

fn stuck(key: Option<&str>) -> Outcome {
    let unnamed = tr!("The transaction is stuck");
    let long = about(key, unnamed, |key| tr!("{key} is stuck in an open transaction"));
    let short = about(key, unnamed, |key| tr!("{key} is stuck"));
    Outcome::warning(long).or(short)
}

fn decided(key: Option<&str>, commits: bool) -> Outcome {
    let headline = if commits {
        about(key, tr!("The transaction is committing"), |key| tr!("{key} is committing"))
    } else {
        about(key, tr!("The transaction is aborting"), |key| tr!("{key} is aborting"))
    };
    let marker = if commits { "COMMIT" } else { "ABORT" };
    Outcome::warning(headline)
        .because(tr!("The coordinator is writing {marker} markers to the transaction's partitions."))
        .because(tr!("A marker is written to each partition."))
}

fn timed_out(key: Option<&str>) -> Outcome {
    let long =
        about(key, tr!("The transaction timed out and was aborted"), |key| tr!("{key} timed out and was aborted"));
    Outcome::warning(long).or(about(key, tr!("The transaction timed out"), |key| tr!("{key} timed out")))
}

fn aborted(key: Option<&str>, is_taken_over: bool) -> Outcome {
    let headline = about(key, tr!("The transaction was aborted"), |key| tr!("{key} was aborted"));
    let outcome = Outcome::neutral(headline).or(tr!("Aborted" as "transaction"));
    let outcome = if is_taken_over {
        outcome
            .because(tr!("A new producer took over, so the coordinator aborted the open transaction."))
            .because(tr!("A new process took over and can try again."))
    } else {
        outcome.because(tr!("Its records stay in the log. Only read_committed consumers skip them."))
    };
    outcome.because(tr!("Only read_committed consumers skip it."))
}
