//! The possible headlines (claims) of the cluster view, and their text.
//!
//! A claim is a headline (the sentence above the picture) as a typed value, from which the text is built.

use serde::Serialize;
use units::{agree, count, grouped};
use viewkit::{Kind, Outcome};

#[derive(Serialize)]
#[serde(tag = "claim", rename_all = "kebab-case")]
pub enum Claim<'a> {
    NoTopic,
    Offline { partitions: usize, total: usize },
    Unwritable { partitions: usize, total: usize },
    LeadersChanging { partitions: usize },
    WritesDelayed { partitions: usize },
    CrossRackTraffic { rate: u64 },
    ReadsCrossRacks { consumer: &'a str },
    LocalReads { leader_latency: Option<String>, follower_latency: String },
    OneLeader { broker: u32 },
    Available { total: usize, under_replicated: usize, reads_locally: bool },
}

/// A claim, with the fields about faults that every claim of this view has.
#[derive(Serialize)]
pub struct Finding<'a> {
    #[serde(flatten)]
    pub claim: Claim<'a>,
    /// Why writes are refused, in the words of the shared explanation.
    #[serde(skip)]
    pub cause: Vec<String>,
    /// The ISR size and replica count, if they are the same for all affected partitions.
    pub sizes: Option<(usize, usize)>,
    pub faulty: Vec<u32>,
    pub first_faulty: Option<u32>,
    /// The state of the faulty brokers, such as "down", if they are all in the same state.
    pub fault: Option<&'static str>,
}

impl viewkit::Claim for Finding<'_> {
    fn words(&self) -> Outcome {
        let outcome = self.claim.words();
        match self.claim {
            Claim::Offline { .. } | Claim::WritesDelayed { .. } => outcome.fallback(),
            // Released lessons match these words, so only the cause comes from the list.
            Claim::Unwritable { .. } => Outcome { detail: self.cause.clone(), ..outcome }.telling(&[Kind::BelowMinIsr]),
            // These answer the question of the `rates` layer.
            Claim::CrossRackTraffic { .. } | Claim::ReadsCrossRacks { .. } | Claim::LocalReads { .. } => {
                outcome.pinned()
            }
            _ => outcome,
        }
    }
}

impl Claim<'_> {
    fn words(&self) -> Outcome {
        let share = |part: usize, total: usize| match total {
            1 => "The partition".to_owned(),
            _ => format!("{} of {}", grouped(part), count(total, "partition")),
        };
        match *self {
            Claim::NoTopic => Outcome::warning("There is no topic yet"),
            Claim::Offline { partitions, total } => {
                Outcome::bad(format!("{} cannot be read or written", share(partitions, total)))
                    .or(format!("{} offline", count(partitions, "partition")))
            }
            Claim::Unwritable { partitions, total } => {
                Outcome::bad(format!("{} cannot be written with acks=all", share(partitions, total)))
                    .or(format!("{} not writable", count(partitions, "partition")))
            }
            Claim::LeadersChanging { partitions } => {
                let verb = agree(partitions, "is", "are");
                let outcome = Outcome::warning(format!("{} {verb} changing leaders", count(partitions, "partition")));
                outcome.or("Leaders are changing").because("A new leader has not been notified yet.")
            }
            Claim::WritesDelayed { partitions } => {
                Outcome::warning(format!("Writes to {} are delayed", count(partitions, "partition")))
                    .or("Writes are delayed")
            }
            Claim::CrossRackTraffic { rate } => {
                let rate = units::byte_rate(rate);
                let outcome = Outcome::warning(format!("Consumers fetch {rate} from other racks"));
                outcome.or(format!("{rate} across racks")).because("Traffic between zones usually costs money.")
            }
            Claim::ReadsCrossRacks { consumer } => {
                Outcome::warning("Reads cross racks").because(format!("{consumer} fetches from several racks."))
            }
            Claim::LocalReads { ref leader_latency, follower_latency: ref follower } => {
                let outcome =
                    Outcome::good("Followers serve the consumers in their racks").or("Followers serve local reads");
                let Some(leader) = leader_latency.as_ref().filter(|leader| *leader != follower) else {
                    return outcome.because("The replica is chosen to match client.rack.");
                };
                let long = format!("Records arrive in {leader} from a leader and in {follower} from a follower.");
                outcome.because(long).because(format!("Leader: {leader}. Follower: {follower}."))
            }
            Claim::OneLeader { broker } => Outcome::warning(format!("Broker {broker} leads every partition"))
                .or(format!("Broker {broker} is the only leader"))
                .because("The other brokers are only followers."),
            Claim::Available { total, under_replicated, reads_locally } => {
                let all = match total {
                    1 => "The partition".to_owned(),
                    2 => "Both partitions".to_owned(),
                    _ => format!("All {}", count(total, "partition")),
                };
                let healthy = Outcome::good(format!("{all} can be read and written"));
                let outcome = match under_replicated {
                    0 if reads_locally => healthy.because("No consumer reads from another rack."),
                    0 => healthy.because("No partition is under-replicated."),
                    _ => Outcome::good(format!("{all} can still be read and written")).because(format!(
                        "{} {} a replica out of sync.",
                        count(under_replicated, "partition"),
                        agree(under_replicated, "has", "have")
                    )),
                };
                outcome.or(format!("{all} {} available", agree(total, "is", "are"))).or("All available")
            }
        }
    }
}
