//! Defines claims, which represent headlines (the sentences above pictures) as typed values. Also contains the claims
//! that all views share.

use messages::tr;
use picture::Statement;
use serde::Serialize;
use serde_json::Value;

use super::Outcome;

/// A typed statement about the simulation, from which a headline's text and color are derived.
///
/// Implement this on an enum with `#[serde(tag = "claim", rename_all = "kebab-case")]`. Lessons can check the variant
/// as `outcome.claim`, and each string, number or boolean field as `outcome.FIELD`.
pub trait Claim: Serialize {
    fn words(&self) -> Outcome;

    /// Returns the headline from `words`, and attaches this claim unless the headline already has one.
    fn outcome(&self) -> Outcome {
        let mut outcome = self.words();
        outcome.claim.get_or_insert_with(|| statement(serde_json::to_value(self).unwrap_or_default()));
        outcome
    }
}

/// A field that is only needed to build a claim's text. Lessons cannot check it.
#[derive(Clone, Copy, Debug)]
pub struct Context<T>(pub T);

impl<T> Serialize for Context<T> {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_unit()
    }
}

fn statement(claim: Value) -> Statement {
    let mut statement = Statement::default();
    for (name, value) in claim.as_object().into_iter().flatten() {
        match value {
            Value::String(id) if name == "claim" => statement.id.clone_from(id),
            Value::String(text) => statement.values.push((name.clone(), text.clone())),
            Value::Number(_) | Value::Bool(_) => statement.values.push((name.clone(), value.to_string())),
            _ => {}
        }
    }
    statement
}

#[derive(Serialize)]
#[serde(tag = "claim", rename_all = "kebab-case")]
pub enum SharedClaim<'a> {
    LeaderChanging { broker: u32 },
    ClientDown { client: &'a str, is_producer: bool, cause: Outage },
    // The symptom that the learner must fix in an exercise. `is_cured` is `None` until the simulation ends.
    Symptom { text: &'a str, is_cured: Option<bool> },
}

/// The reason why a client is not running.
#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Outage {
    Crashed,
    Frozen,
    Failed,
}

impl Claim for SharedClaim<'_> {
    fn words(&self) -> Outcome {
        match *self {
            SharedClaim::LeaderChanging { broker } => {
                Outcome::warning(tr!("Broker {broker} is taking over as a leader"))
                    .or(tr!("A leader is changing"))
                    .because(tr!("It is missing records that another replica has."))
                    .because(tr!("It is missing some records."))
            }
            SharedClaim::ClientDown { client, is_producer, cause } => {
                // The long headline names the client. The short one gives only its role, in case the name does not fit.
                let headline = match cause {
                    Outage::Crashed => tr!("{client} has crashed"),
                    Outage::Frozen => tr!("{client} is frozen"),
                    Outage::Failed => tr!("{client} has failed"),
                };
                let brief = match (cause, is_producer) {
                    (Outage::Crashed, true) => tr!("A producer has crashed"),
                    (Outage::Crashed, false) => tr!("A consumer has crashed"),
                    (Outage::Frozen, true) => tr!("A producer is frozen"),
                    (Outage::Frozen, false) => tr!("A consumer is frozen"),
                    (Outage::Failed, true) => tr!("A producer has failed"),
                    (Outage::Failed, false) => tr!("A consumer has failed"),
                };

                // A frozen client can resume, but any other client must be restarted.
                let consequence = match (cause, is_producer) {
                    (Outage::Frozen, true) => tr!("It sends nothing until it resumes."),
                    (Outage::Frozen, false) => tr!("It reads nothing until it resumes."),
                    (_, true) => tr!("It sends nothing until it restarts."),
                    (_, false) => tr!("It reads nothing until it restarts."),
                };
                Outcome::warning(headline).or(brief).because(consequence)
            }
            SharedClaim::Symptom { text, is_cured: None } => Outcome::neutral(text),
            SharedClaim::Symptom { text, is_cured: Some(true) } => Outcome::good(text),
            SharedClaim::Symptom { text, is_cured: Some(false) } => Outcome::bad(text),
        }
    }
}
