//! What the board calls its tiles, bins and scores.

use boardlab::{Placement, Tile};
use moves::board::{BoardKind, Score};

use crate::model::Model;

pub fn noun(model: &Model<'_>) -> &'static str {
    if model.kind == BoardKind::Replicas { "replica" } else { "partition" }
}

/// Such as "P2", "orders-2" or "P2 leader".
pub fn tile(model: &Model<'_>, tile: &Tile) -> String {
    let name = model.puzzle.partition_name(tile);
    match model.kind {
        BoardKind::Replicas => format!("{name} {}", if tile.is_leader { "leader" } else { "follower" }),
        _ => name,
    }
}

/// "P2", or with the topic's initial "o2".
pub fn abbreviation(model: &Model<'_>, tile: &Tile) -> String {
    let initial = model.puzzle.topics[tile.topic].chars().next().filter(|_| model.puzzle.topics.len() > 1);
    format!("{}{}", initial.unwrap_or('P'), tile.partition)
}

/// Such as "Consumer A: P0 and P1."
pub fn contents(model: &Model<'_>, placement: &Placement, bin: Option<usize>) -> String {
    let list = units::list(model.puzzle.tiles_in(placement, bin).map(|it| tile(model, it)));
    format!("{}: {}.", model.titles(bin)[0], if placement.contains(&bin) { &list } else { "nothing" })
}

pub fn placing(model: &Model<'_>, index: usize, bin: Option<usize>) -> String {
    let name = tile(model, &model.puzzle.tiles[index]);
    match (bin, model.kind) {
        (None, BoardKind::Revoke) => format!("Revoke {name}"),
        (None, _) => format!("Take {name} back"),
        (_, BoardKind::Replicas) => format!("{name} to {}", model.titles(bin)[0]),
        _ => format!("{name} to {}", model.titles(bin)[1]),
    }
}

/// Such as "2 moved, 2 + 2 + 2".
pub fn scores(model: &Model<'_>, placement: &Placement) -> String {
    let phrase = |&score: &Score| {
        let value = boardlab::score(&model.puzzle, placement, score);
        match score {
            Score::Imbalance => {
                let counts: Vec<_> = boardlab::counts(&model.puzzle, placement).iter().map(usize::to_string).collect();
                format!("{}{}", if model.kind == BoardKind::Revoke { "ends as " } else { "" }, counts.join("+"))
            }
            Score::Moved if model.kind == BoardKind::Replicas => format!("{value} copied"),
            Score::Moved | Score::Separated | Score::Stopped => format!("{value} {}", score.id()),
            Score::HighestLoad => format!("busiest {value}%"),
            Score::Fragile => format!("{value} at risk"),
            Score::Leaders => format!("busiest leads {value}"),
        }
    };
    model.puzzle.board.shown_scores().iter().map(phrase).collect::<Vec<_>>().join(", ")
}
