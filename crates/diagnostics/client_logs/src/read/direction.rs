//! Reverses a log that is sorted newest first.
//!
//! A log viewer reverses the entries but not the lines within an entry. `tac` reverses all lines.

use std::cmp::Reverse;

use super::statement::{Fragment, Statement};
use super::stream::{Item, Stream};

/// Sorts the stream oldest first, and returns whether it had to be reversed.
pub fn put_oldest_first(stream: &mut Stream) -> bool {
    // Prefer to compare timestamps from the same client, because the clocks of different clients may disagree.
    let named = stream.writers.iter().filter(|writer| writer.author.is_named());
    let by_writers = named.map(|writer| writer.times.direction).sum();
    let mut directions = [by_writers, generation_direction(stream), stream.times.direction].into_iter();
    if directions.find(|direction| *direction != 0).is_none_or(i64::is_positive) {
        return false;
    }
    if stream.items.windows(2).map(|pair| direction_in_entry(&pair[0], &pair[1])).sum::<i64>() < 0 {
        stream.items.sort_by_key(|item| Reverse(item.line));
        for item in &mut stream.items {
            item.stamp = item.stamp_below;
        }
    } else {
        stream.items.sort_by_key(|item| Reverse(item.entry));
    }
    true
}

/// Returns a positive number if the generations in the log mostly increase, and a negative number if they mostly
/// decrease. It ignores 0, because a fenced KIP-848 member resets its epoch to 0.
fn generation_direction(stream: &Stream) -> i64 {
    let mut last = vec![None; stream.writers.len()];
    let step = |item: &Item| {
        let generation = item.generation.filter(|generation| *generation > 0)?;
        Some(generation.cmp(&last[item.writer].replace(generation)?) as i64)
    };
    stream.items.iter().filter_map(step).sum()
}

/// Returns 1 if two lines of a multi-line message are in their original order, -1 if they are reversed, and 0 if the
/// order is unknown. For example, Kafka logs configs in alphabetical order.
fn direction_in_entry(upper: &Item, lower: &Item) -> i64 {
    let (Statement::Fragment(above), Statement::Fragment(below)) = (&upper.statement, &lower.statement) else {
        return 0;
    };
    match (above, below) {
        _ if upper.line == lower.line => 0,
        (Fragment::Config { name: above, .. }, Fragment::Config { name: below, .. }) => below.cmp(above) as i64,
        (Fragment::BlockAssigned(_), Fragment::BlockOwned(_)) => 1,
        (Fragment::BlockOwned(_), Fragment::BlockAssigned(_)) => -1,
        _ => 0,
    }
}
