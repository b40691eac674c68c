//! The possible headlines above the board. They describe where the tiles are, without judging the learner's answer.
//!
//! A board is a puzzle in which the learner places tiles (partitions or replicas) in bins (consumers or brokers).

use moves::board::BoardKind;
use serde::Serialize;
use units::count;
use viewkit::names::capitalized;
use viewkit::{Claim, Context, Outcome};

use crate::model::Model;
use crate::words;

#[derive(Serialize)]
#[serde(tag = "claim", rename_all = "kebab-case")]
pub enum BoardClaim<'a> {
    Holding { tile: String, is_dragged: bool },
    // `unplaced` is 0 if all tiles were already placed at the start and the learner has not moved any of them.
    Unfinished { unplaced: usize, model: Context<&'a Model<'a>> },
    Placed { is_checked: bool, model: Context<&'a Model<'a>> },
    SurvivesRack { rack: &'a str, replicas: usize },
    Offline { rack: &'a str, partition: String },
    BelowMinIsr { rack: &'a str, partitions: String, weakest: u32, replicas: usize, needed: usize },
}

impl Claim for BoardClaim<'_> {
    fn words(&self) -> Outcome {
        match self {
            Self::Holding { tile, is_dragged } => Outcome::neutral(format!("Where does {tile} go?"))
                .because(if *is_dragged { "Drop it on a marked box." } else { "Choose a marked box." }),
            Self::Unfinished { unplaced, model } => instruction(model.0, *unplaced),
            Self::Placed { is_checked, model: Context(model) } => {
                let [long, short, scores] = words::description(model, &model.placement);
                let outcome = Outcome::neutral(capitalized(&long)).or(capitalized(&short)).or(scores);

                // Kafka's result stays hidden until the learner presses Check.
                let kafka = if *is_checked { model.puzzle.answers.first() } else { None };
                let Some(kafka) = kafka else {
                    return outcome.because("Press Check when you are done.");
                };
                let [long, short, scores] = words::description(model, &kafka.placement);
                let details = [(kafka.title, long), (kafka.title, short), ("Kafka", scores)];
                details.map(|(title, words)| format!("{title}: {words}.")).into_iter().fold(outcome, Outcome::because)
            }
            Self::SurvivesRack { rack, replicas } => {
                Outcome::good(format!("Without rack {rack}, every partition is writable"))
                    .or("Every partition is writable")
                    .because(format!("Each partition still has at least {}.", count(*replicas, "replica")))
            }
            Self::Offline { rack, partition } => Outcome::bad(format!("Without rack {rack}, {partition} is offline"))
                .or(format!("{partition} is offline"))
                .because("All of its replicas are in that rack."),
            Self::BelowMinIsr { rack, partitions, weakest, replicas, needed } => {
                let cause = format!("P{weakest} has {} left", count(*replicas, "replica"));
                Outcome::bad(format!("Without rack {rack}, acks=all fails on {partitions}"))
                    .or(format!("acks=all fails on {partitions}"))
                    .because(format!("{cause}, and min.insync.replicas is {needed}."))
                    .because(format!("{cause}, but it needs {needed}."))
            }
        }
    }
}

fn instruction(model: &Model<'_>, unplaced: usize) -> Outcome {
    let noun = words::noun(model);
    let target = match model.kind {
        BoardKind::Assign => "a consumer",
        BoardKind::Revoke => "Revoked",
        BoardKind::Replicas => "a broker",
    };
    let tiles = if unplaced == 0 { format!("{noun}s") } else { count(unplaced, noun) };
    let outcome = Outcome::neutral(format!("Drag {tiles} to {target}")).or(format!("Drag {tiles}"));
    outcome
        .because(format!("Or tap a {noun}, then tap its destination."))
        .because("Or tap one, then tap its destination.")
}
