//! Detects workers that poll one consumer concurrently. One worker's commit also commits the other workers' records.

use super::work::{Purpose, purpose};
use crate::table::{Block, Call, Usage};
use crate::tree::REPEATED;

/// Returns the line that starts several workers on the same consumer.
pub(super) fn launch(usage: &Usage, poll: &Call) -> Option<usize> {
    let is_shared = |block: &(Block, usize)| usage.made_in.iter().all(|made_in| !made_in.contains(block));
    let outside_loops = poll.blocks.iter().rposition(|(kind, _)| *kind == Block::Loop)?;
    let is_worker = |(kind, _): &&(Block, usize)| matches!(kind, Block::Function | Block::Lambda | Block::Spawn);
    // Ignore a worker that creates its own consumer.
    let worker = poll.blocks[..outside_loops].iter().rfind(is_worker).filter(|block| is_shared(block))?;
    let runs = usage.calls.iter().filter(|call| (call.line, call.name) == (poll.line, poll.name)).count();
    let is_started_twice = runs > usage.made_in.len().max(1);
    // If this file never calls the worker directly, assume that any loop may start it.
    let is_detached = poll.blocks.first() == Some(worker);
    let repeats = |block: &(Block, usize)| {
        block.0 == Block::Loop && is_shared(block) && (is_detached || poll.blocks.contains(block))
    };
    let is_launch = |previous: &Call, call: &Call| {
        if let Some(spawn) = call.blocks.iter().position(|(kind, _)| *kind == Block::Spawn) {
            let outside = &call.blocks[..spawn];
            return !outside.contains(worker) && (is_started_twice || outside.iter().any(repeats));
        }
        match call.name {
            _ if call.blocks.contains(worker) => false,
            REPEATED => previous.blocks.contains(worker) || starts_thread(previous),
            "gather" | "WhenAll" => is_started_twice,
            _ => starts_thread(call) && (is_started_twice || call.blocks.iter().any(repeats)),
        }
    };
    // Skip `range()`, which a Python comprehension records between its body and the `REPEATED` marker.
    let calls = Vec::from_iter(usage.calls.iter().filter(|call| call.name != "range"));
    calls.windows(2).find(|pair| is_launch(pair[0], pair[1])).map(|pair| pair[1].line)
}

fn starts_thread(call: &Call) -> bool {
    call.name != "<-" && purpose(call) == Purpose::HandOff
}
