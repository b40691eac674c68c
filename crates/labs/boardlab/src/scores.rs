//! Scores a placement of partitions or replicas.

use moves::board::{BoardKind, Score};

use crate::puzzle::{Placement, Puzzle, Tile};

pub fn score(puzzle: &Puzzle, placement: &Placement, score: Score) -> usize {
    let (tiles, bins) = (puzzle.tiles.iter(), 0..puzzle.bins.len());
    let leaders = |bin| puzzle.tiles_in(placement, Some(bin)).filter(|tile| tile.is_leader).count();
    match score {
        Score::Imbalance => spread(&counts(puzzle, placement)),
        Score::Moved => tiles.zip(placement).filter(|(tile, bin)| is_moved(puzzle, tile, **bin)).count(),
        Score::Separated => (0..tiles.len() as u32).filter(|number| is_separated(puzzle, placement, *number)).count(),
        Score::HighestLoad => bins.map(|bin| load(puzzle, puzzle.tiles_in(placement, Some(bin)))).max().unwrap_or(0),
        Score::Stopped => puzzle.tiles_in(placement, None).filter(|tile| tile.home.is_some()).count(),
        Score::Fragile => tiles.filter(|tile| tile.is_leader && is_fragile(puzzle, placement, tile)).count(),
        Score::Leaders => bins.map(leaders).max().unwrap_or(0),
    }
}

/// Returns how many partitions or replicas each consumer or broker has. In a `revoke` puzzle, the revoked partitions
/// are first reassigned as evenly as possible.
pub fn counts(puzzle: &Puzzle, placement: &Placement) -> Vec<usize> {
    let bins = 0..puzzle.bins.len();
    let now: Vec<usize> = bins.clone().map(|bin| puzzle.tiles_in(placement, Some(bin)).count()).collect();
    if puzzle.board.kind != BoardKind::Revoke {
        return now;
    }
    // Try all options: with different subscriptions, always choosing the least loaded member can miss the best result.
    let mut reachable = vec![now];
    for tile in puzzle.tiles_in(placement, None) {
        for before in std::mem::take(&mut reachable) {
            for bin in bins.clone().filter(|bin| puzzle.bins[*bin].topics.contains(&tile.topic)) {
                let mut after = before.clone();
                after[bin] += 1;
                reachable.push(after);
            }
        }
        reachable.sort_unstable();
        reachable.dedup();
    }
    let unevenness = |counts: &Vec<usize>| (spread(counts), counts.iter().map(|count| count * count).sum::<usize>());
    reachable.into_iter().min_by_key(unevenness).unwrap_or_default()
}

fn spread(counts: &[usize]) -> usize {
    counts.iter().max().zip(counts.iter().min()).map_or(0, |(most, fewest)| most - fewest)
}

/// Whether a partition or replica has moved to a consumer or broker that did not have that partition before.
pub fn is_moved(puzzle: &Puzzle, tile: &Tile, bin: Option<usize>) -> bool {
    let was_there = |other: &Tile| other.home == bin && other.is_same_partition(tile);
    tile.home.is_some() && bin.is_some() && !puzzle.tiles.iter().any(was_there)
}

/// Returns the percentage of all records that the partitions in `tiles` contain.
pub fn load<'a>(puzzle: &Puzzle, tiles: impl IntoIterator<Item = &'a Tile>) -> usize {
    let all: u64 = puzzle.tiles.iter().map(|tile| tile.records).sum();
    let own: u64 = tiles.into_iter().map(|tile| tile.records).sum();
    (own * 100 + all / 2).checked_div(all).unwrap_or(0) as usize
}

/// Returns the consumers or brokers that have a partition with this number, in any topic.
fn holders(puzzle: &Puzzle, placement: &Placement, number: u32) -> impl Iterator<Item = usize> {
    puzzle.tiles.iter().zip(placement).filter(move |(tile, _)| tile.partition == number).filter_map(|(_, bin)| *bin)
}

fn is_separated(puzzle: &Puzzle, placement: &Placement, number: u32) -> bool {
    let mut bins = holders(puzzle, placement, number);
    bins.next().is_some_and(|first| bins.any(|bin| bin != first))
}

/// Returns how many replicas of a partition remain if a broker fails, together with its whole rack.
pub fn survivors(puzzle: &Puzzle, placement: &Placement, partition: u32, failed: usize) -> usize {
    let rack = &puzzle.bins[failed].rack;
    let survives = |bin: &usize| *bin != failed && (rack.is_none() || puzzle.bins[*bin].rack != *rack);
    holders(puzzle, placement, partition).filter(survives).count()
}

fn is_fragile(puzzle: &Puzzle, placement: &Placement, tile: &Tile) -> bool {
    (0..puzzle.bins.len()).any(|failed| survivors(puzzle, placement, tile.partition, failed) < tile.min_isr)
}
