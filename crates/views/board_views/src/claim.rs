//! The possible headlines above the board. They describe where the tiles are, without judging the learner's answer.
//!
//! A board is a puzzle in which the learner places tiles (partitions or replicas) in bins (consumers or brokers).

use moves::board::{BoardKind, Score};
use serde::Serialize;
use units::count;
use viewkit::names::capitalized;
use viewkit::{Claim, Context, Outcome, as_sentence};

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
            Self::Placed { is_checked, model } => placed(model.0, *is_checked),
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

/// Describes the learner's placement. If not all scores fit in the headline, it gives only the leading one.
fn placed(model: &Model<'_>, is_checked: bool) -> Outcome {
    // The boxes already show how many tiles each of them has, so any other score leads.
    let shown = model.puzzle.board.shown_scores();
    let lead = shown.iter().copied().find(|score| *score != Score::Imbalance).unwrap_or(Score::Imbalance);
    let [long, short, _] = words::description(model, &model.placement);
    let [long_lead, short_lead, entry] = words::clauses(model, &model.placement, lead);
    let shorter = [short, long_lead, short_lead, entry].map(|words| capitalized(&words));
    let mut outcome = shorter.into_iter().fold(Outcome::neutral(capitalized(&long)), Outcome::or);

    // A phone shows the next score below the headline, unless that line is the only place for Kafka's result.
    let next = shown.iter().find(|score| **score != lead);
    if let Some(next) = next
        && model.is_narrow
        && (!is_checked || model.state.is_solved)
    {
        let [long, short, _] = words::clauses(model, &model.placement, *next).map(|it| as_sentence(&capitalized(&it)));
        outcome = outcome.because(long).because(short);
    }

    // Kafka's result stays hidden until the learner presses Check.
    let kafka = if is_checked { model.puzzle.answers.first() } else { None };
    let Some(kafka) = kafka else {
        return outcome.because("Press Check when you are done.");
    };
    let [long, short, _] = words::description(model, &kafka.placement);
    let [_, short_lead, entry] = words::clauses(model, &kafka.placement, lead);
    let details =
        [(kafka.title, &long), (kafka.title, &short), ("Kafka", &short), ("Kafka", &short_lead), ("Kafka", &entry)];
    details.map(|(title, words)| format!("{title}: {words}.")).into_iter().fold(outcome, Outcome::because)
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
