//! The labels of the board's tiles, bins and scores.
//!
//! A board is a puzzle in which the learner places tiles (partitions or replicas) in bins (consumers or brokers).

use boardlab::{Placement, Tile};
use moves::board::{BoardKind, Score};

use crate::model::Model;

pub fn noun(model: &Model<'_>) -> &'static str {
    if model.kind == BoardKind::Replicas { "replica" } else { "partition" }
}

/// Returns a tile's label, such as "P2", "orders-2" or "P2 leader".
pub fn tile(model: &Model<'_>, tile: &Tile) -> String {
    let name = model.puzzle.partition_name(tile);
    match model.kind {
        BoardKind::Replicas => format!("{name} {}", if tile.is_leader { "leader" } else { "follower" }),
        _ => name,
    }
}

/// Returns a tile's short label, such as "P2". With several topics, it uses the topic's initial, as in "o2".
pub fn abbreviation(model: &Model<'_>, tile: &Tile) -> String {
    let topics = &model.puzzle.topics;
    let initial = if topics.len() > 1 { topics[tile.topic].chars().next() } else { None };
    format!("{}{}", initial.unwrap_or('P'), tile.partition)
}

/// Describes the contents of a bin, for example "Consumer A: P0 and P1."
pub fn contents(model: &Model<'_>, placement: &Placement, bin: Option<usize>) -> String {
    let list = units::list(model.puzzle.tiles_in(placement, bin).map(|it| tile(model, it)));
    format!("{}: {}.", model.titles(bin)[0], if placement.contains(&bin) { &list } else { "nothing" })
}

pub fn placing(model: &Model<'_>, index: usize, bin: Option<usize>) -> String {
    let name = tile(model, &model.puzzle.tiles[index]);
    match (bin, model.kind) {
        (None, BoardKind::Revoke) => format!("Revoke {name}"),
        (None, _) => format!("Unassign {name}"),
        (_, BoardKind::Replicas) => format!("{name} to {}", model.titles(bin)[0]),
        _ => format!("{name} to {}", model.titles(bin)[1]),
    }
}

/// Describes a placement's scores in three forms: a sentence, a short sentence, and a list such as "2 moved, split
/// 2+2+2".
pub fn description(model: &Model<'_>, placement: &Placement) -> [String; 3] {
    let clauses = Vec::from_iter(model.puzzle.board.shown_scores().iter().map(|it| clauses(model, placement, *it)));
    [(0, ", and "), (1, "; "), (2, ", ")]
        .map(|(form, link)| Vec::from_iter(clauses.iter().map(|it| it[form].as_str())).join(link))
}

/// Describes one score in three forms: a clause, a short clause and a list entry.
pub fn clauses(model: &Model<'_>, placement: &Placement, score: Score) -> [String; 3] {
    let value = boardlab::score(&model.puzzle, placement, score);
    let noun = noun(model);

    // Most scores are a count and a verb that must agree with the count.
    let counted = |noun: &str, [one, several, listed]: [&'static str; 3]| {
        let clause = format!("{} {}", units::count(value, noun), units::agree(value, one, several));
        [clause.clone(), clause, format!("{value} {listed}")]
    };

    match score {
        Score::Imbalance => {
            let counts: Vec<_> = boardlab::counts(&model.puzzle, placement).iter().map(usize::to_string).collect();
            let holders = if model.kind == BoardKind::Replicas { "brokers" } else { "consumers" };
            let list = units::list(&counts);
            let sum = counts.join("+");
            [
                format!("the {holders} end up with {list} {noun}s"),
                format!("{holders} get {list} {noun}s"),
                format!("split {sum}"),
            ]
        }
        Score::Moved if model.kind == BoardKind::Replicas => counted(noun, ["is copied", "are copied", "copied"]),
        Score::Moved => counted(noun, ["moves", "move", "moved"]),
        Score::Stopped => counted(noun, ["stops", "stop", "stopped"]),
        Score::Separated => counted("partition number", ["is separated", "are separated", "separated"]),
        Score::Fragile => counted("partition", ["is at risk", "are at risk", "at risk"]),
        Score::HighestLoad => [
            format!("the busiest consumer gets {value}% of the records"),
            format!("the busiest gets {value}%"),
            format!("busiest {value}%"),
        ],
        Score::Leaders => [
            format!("the busiest broker leads {}", units::count(value, "partition")),
            format!("the busiest leads {value}"),
            format!("busiest leads {value}"),
        ],
    }
}
