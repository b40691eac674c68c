//! The possible headlines (claims) of the pipeline view, and their text.
//!
//! A claim is a headline (the sentence above the picture) as a typed value, from which the text is built.

use audit::Harm;
use serde::Serialize;
use units::{agree, count, plural};
use viewkit::{Claim, Context, Outcome};

/// The words for an input record and an output record, such as "order" and "payout".
type Nouns<'a> = Context<(&'a str, &'a str)>;

#[derive(Serialize)]
#[serde(tag = "claim", rename_all = "kebab-case")]
pub enum PipelineClaim<'a> {
    Duplicated { records: u64, most_copies: usize, reprocessed: u64, nouns: Nouns<'a> },
    Offline { partition: &'a str },
    NotRunning { nouns: Nouns<'a> },
    OpenTransaction { records: u64, nouns: Nouns<'a> },
    Uncommitted { records: u64, forecasts: Context<bool>, nouns: Nouns<'a> },
    NoOutput { nouns: Nouns<'a> },
    EffectRepeated { nouns: Nouns<'a> },
    NoDuplicates { commits: Option<Commits>, aborted: usize, uncommitted: u64, nouns: Nouns<'a> },
}

/// When an application commits its offsets.
#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Commits {
    InTransaction,
    Never,
    Before,
    After,
}

impl Claim for PipelineClaim<'_> {
    fn words(&self) -> Outcome {
        let are = |records: u64, noun: &str| format!("{} {}", count(records, noun), agree(records, "is", "are"));
        match *self {
            Self::Duplicated { records, most_copies, reprocessed, nouns: Context((input, output)) } => {
                let extra = count(records, &format!("duplicate {output}"));
                let verb = agree(records, "was", "were");
                let twice = format!("{} {verb} written twice", count(records, output));
                let headline = if most_copies > 2 { format!("{extra} {verb} written") } else { twice };
                let mut outcome = Outcome::harm(Harm::Duplicated, headline).or(extra);
                let again = count(reprocessed, input);
                if reprocessed == 0 {
                    return outcome;
                }
                outcome.harms.push(Harm::Reprocessed);
                outcome
                    .because(format!("The offset had not been committed, so the application processed {again} again."))
                    .because(format!("The app processed {again} again."))
            }
            Self::Offline { partition } => {
                Outcome::warning(format!("{partition} is offline")).or("A partition is offline")
            }
            Self::NotRunning { nouns: Context((_, output)) } => Outcome::warning("The application is not running")
                .or("The app is not running")
                .because(format!("No {output} will be duplicated when it resumes.")),
            Self::OpenTransaction { records, nouns: Context((_, output)) } => {
                Outcome::warning(format!("{} in an open transaction", are(records, output)))
                    .or(format!("{} pending", count(records, output)))
                    .because("read_committed consumers see these records only after a commit.")
                    .because("Hidden from read_committed consumers.")
            }
            Self::Uncommitted { records, forecasts, nouns: Context((input, output)) } => {
                let headline = format!("{} written, but the offset is not committed", are(records, output));
                let inputs = count(records, input);
                let outcome = Outcome::warning(headline).or(format!("{inputs} not committed"));
                if forecasts.0 { outcome.because(format!("A restart processes {inputs} again.")) } else { outcome }
            }
            Self::NoOutput { nouns: Context((input, output)) } => {
                Outcome::neutral(format!("No {} yet", plural(0_u32, output)))
                    .because(format!("The application writes one for each {input}."))
            }
            Self::EffectRepeated { nouns: Context((_, output)) } => {
                Outcome::warning("A side effect was repeated").because(format!("No {output} is duplicated."))
            }
            Self::NoDuplicates { commits, aborted, uncommitted, nouns: Context((input, output)) } => {
                let outcome = Outcome::good(format!("No {output} is duplicated")).or("No duplicates");
                let Some(commits) = commits else { return outcome };
                let skipped = count(aborted, &format!("aborted {output}"));
                let inputs = count(uncommitted, input);
                match commits {
                    Commits::InTransaction if aborted > 0 => outcome
                        .because(format!("read_committed consumers skip the {skipped}."))
                        .because(format!("read_committed skips {skipped}.")),
                    Commits::InTransaction => outcome.because("This is what read_committed consumers see."),
                    Commits::Never => outcome.because("Offset commits require a group.id."),
                    Commits::Before => outcome.because(format!("A crash after a commit can skip {input}s.")),
                    Commits::After if uncommitted > 0 => outcome.because(format!("A crash now would repeat {inputs}.")),
                    Commits::After => outcome.because(format!("All processed {input}s are committed.")),
                }
            }
        }
    }
}
