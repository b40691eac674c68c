//! The possible headlines (claims) of the cluster view, and their text.
//!
//! A claim is a headline (the sentence above the picture) as a typed value, from which the text is built.

use messages::{grouped, tr, trn};
use serde::Serialize;
use viewkit::Outcome;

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
            Claim::Offline { .. } | Claim::Unwritable { .. } | Claim::WritesDelayed { .. } => outcome.fallback(),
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
        match *self {
            Claim::NoTopic => Outcome::warning(tr!("There is no topic yet")),
            Claim::Offline { partitions, total } => offline(partitions, total),
            Claim::Unwritable { partitions, total } => unwritable(partitions, total),
            Claim::LeadersChanging { partitions } => {
                let outcome = Outcome::warning(trn!(
                    partitions,
                    "{partitions} partition is changing leaders",
                    "{partitions} partitions are changing leaders"
                ));
                outcome.or(tr!("Leaders are changing")).because(tr!("A new leader has not been notified yet."))
            }
            Claim::WritesDelayed { partitions } => Outcome::warning(trn!(
                partitions,
                "Writes to {partitions} partition are delayed",
                "Writes to {partitions} partitions are delayed"
            ))
            .or(tr!("Writes are delayed")),
            Claim::CrossRackTraffic { rate } => {
                let rate = messages::byte_rate(rate);
                let outcome = Outcome::warning(tr!("Consumers fetch {rate} from other racks"));
                outcome.or(tr!("{rate} across racks")).because(tr!("Traffic between zones usually costs money."))
            }
            Claim::ReadsCrossRacks { consumer } => {
                Outcome::warning(tr!("Reads cross racks")).because(tr!("{consumer} fetches from several racks."))
            }
            Claim::LocalReads { ref leader_latency, follower_latency: ref follower } => {
                let outcome = Outcome::good(tr!("Followers serve the consumers in their racks"))
                    .or(tr!("Followers serve local reads"));
                let Some(leader) = leader_latency.as_ref().filter(|leader| *leader != follower) else {
                    return outcome.because(tr!("The replica is chosen to match client.rack."));
                };
                let long = tr!("Records arrive in {leader} from a leader and in {follower} from a follower.");
                outcome.because(long).because(tr!("Leader: {leader}. Follower: {follower}."))
            }
            Claim::OneLeader { broker } => Outcome::warning(tr!("Broker {broker} leads every partition"))
                .or(tr!("Broker {broker} is the only leader"))
                .because(tr!("The other brokers are only followers.")),
            Claim::Available { total, under_replicated, reads_locally } => {
                let [healthy, still_working, brief] = available(total);
                let outcome = match under_replicated {
                    0 if reads_locally => Outcome::good(healthy).because(tr!("No consumer reads from another rack.")),
                    0 => Outcome::good(healthy).because(tr!("No partition is under-replicated.")),
                    partitions => Outcome::good(still_working).because(trn!(
                        partitions,
                        "{partitions} partition has a replica out of sync.",
                        "{partitions} partitions have a replica out of sync."
                    )),
                };
                outcome.or(brief).or(tr!("All available"))
            }
        }
    }
}

fn offline(partitions: usize, total: usize) -> Outcome {
    let headline = match total {
        1 => tr!("The partition cannot be read or written").to_owned(),
        _ => trn!(
            partitions,
            "{partitions} of {total} partitions cannot be read or written",
            "{partitions} of {total} partitions cannot be read or written",
            total = grouped(total)
        ),
    };
    Outcome::bad(headline).or(trn!(partitions, "{partitions} partition offline", "{partitions} partitions offline"))
}

fn unwritable(partitions: usize, total: usize) -> Outcome {
    let headline = match total {
        1 => tr!("The partition cannot be written with acks=all").to_owned(),
        _ => trn!(
            partitions,
            "{partitions} of {total} partitions cannot be written with acks=all",
            "{partitions} of {total} partitions cannot be written with acks=all",
            total = grouped(total)
        ),
    };
    Outcome::bad(headline).or(trn!(
        partitions,
        "{partitions} partition not writable",
        "{partitions} partitions not writable"
    ))
}

/// Says that all partitions work: in a healthy cluster, in spite of a fault, and in a short form.
fn available(total: usize) -> [String; 3] {
    if total == 2 {
        let both = [
            tr!("Both partitions can be read and written"),
            tr!("Both partitions can still be read and written"),
            tr!("Both partitions are available"),
        ];
        return both.map(str::to_owned);
    }
    [
        trn!(total, "The partition can be read and written", "All {total} partitions can be read and written"),
        trn!(
            total,
            "The partition can still be read and written",
            "All {total} partitions can still be read and written"
        ),
        trn!(total, "The partition is available", "All {total} partitions are available"),
    ]
}
