//! Determines whether a consumer commits before or after it processes a record, based on the order of its calls.

use std::collections::BTreeSet;

use super::work::{Purpose, collects, purpose, sends};
use super::workers;
use crate::graph::last_part;
use crate::reading::{Handling, Value};
use crate::table::{Block, Call, Usage};

/// The maximum number of commit calls to analyze in one file.
const COMMITS_MAX: usize = 64;

/// When a commit happens relative to processing. If several commits differ, the earliest variant here is used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Timing {
    Before,
    /// Processing happens both before and after the commit.
    Between,
    HandedOff,
    After,
    /// The commit is separate from any processing, for example in a method of a wrapper class.
    Detached,
}

type Blocks<'a> = &'a [(Block, usize)];

/// A consumer's poll call and the calls in the surrounding code.
pub(super) struct PollLoop<'a> {
    calls: &'a [Call<'a>],
    purposes: Vec<Purpose>,
    poll: Option<usize>,
    /// If several workers run this loop concurrently, the line that starts them.
    workers: Option<usize>,
}

fn has(blocks: Blocks, kinds: &[Block]) -> bool {
    blocks.iter().any(|(kind, _)| kinds.contains(kind))
}

/// Truncates `blocks` after the innermost block whose kind is in `kinds`.
fn up_to<'a>(blocks: Blocks<'a>, kinds: &[Block]) -> Option<Blocks<'a>> {
    blocks.iter().rposition(|(kind, _)| kinds.contains(kind)).map(|index| &blocks[..=index])
}

/// Returns the blocks that enclose `call` but not `other`.
fn own_blocks<'a>(call: &Call<'a>, other: &Call) -> Blocks<'a> {
    &call.blocks[call.blocks.iter().zip(other.blocks).take_while(|(one, other)| one == other).count()..]
}

/// Whether `call` is in a branch that `other` is not in.
fn is_in_branch(call: &Call, other: &Call) -> bool {
    has(own_blocks(call, other), &[Block::Branch, Block::Catch])
}

/// Whether a call is one of the consumer methods in `names`. Databases and queues use some of the same names.
pub(super) fn is_method(call: &Call, names: &[&str]) -> bool {
    const AMBIGUOUS: [&str; 7] = ["commit", "poll", "consume", "run", "for", "on", "subscribe"];
    names.contains(&call.name)
        && (call.is_on_client
            || !AMBIGUOUS.iter().any(|name| name.eq_ignore_ascii_case(call.name))
            || call.path.to_ascii_lowercase().contains("consumer."))
}

impl<'a> PollLoop<'a> {
    pub fn find(usage: &'a Usage<'a>, polls: &[&str]) -> Self {
        let calls = &usage.calls[..];
        let in_loop = calls.iter().rposition(|call| is_method(call, polls) && has(call.blocks, &[Block::Loop]));
        let poll = in_loop.or_else(|| calls.iter().position(|call| is_method(call, polls)));
        let workers = poll.and_then(|poll| workers::launch(usage, &calls[poll]));
        PollLoop { calls, purposes: calls.iter().map(purpose).collect(), poll, workers }
    }

    pub fn poll(&self) -> Option<&'a Call<'a>> {
        self.calls.get(self.poll?)
    }

    fn body(&self) -> Option<Blocks<'a>> {
        up_to(self.poll()?.blocks, &[Block::Loop])
    }

    /// Returns the calls in a block with their indexes. Skips error handlers, and any calls before the poll.
    fn within(&self, scope: Blocks<'a>) -> impl Iterator<Item = (usize, &'a Call<'a>)> {
        let start = self.poll.filter(|poll| self.calls[*poll].blocks.starts_with(scope)).unwrap_or(0);
        let is_inside = move |call: &Call| call.blocks.strip_prefix(scope).is_some_and(|it| !has(it, &[Block::Catch]));
        self.calls.iter().enumerate().skip(start).filter(move |(_, call)| is_inside(call))
    }

    /// Returns the line where `scope` passes work to another thread. Work that is awaited before the call at index
    /// `end` is ignored.
    fn hand_off_before(&self, scope: Blocks<'a>, end: usize) -> Option<usize> {
        self.within(scope).take_while(|(index, _)| *index <= end).fold(None, |line, (at, call)| {
            match self.purposes[at] {
                _ if has(&call.blocks[scope.len()..], &[Block::Spawn]) => line.or(Some(call.line)),
                Purpose::HandOff => line.or(Some(call.line)),
                Purpose::Wait => None,
                _ => line,
            }
        })
    }

    pub fn hand_off_in(&self, scope: Blocks<'a>) -> Option<usize> {
        self.hand_off_before(scope, usize::MAX)
    }

    /// The line on which records are given to another thread.
    pub fn hand_off(&self) -> Option<usize> {
        self.workers.or_else(|| self.hand_off_in(self.handler()?))
    }

    /// Returns the external functions that may receive the records, either through a direct call or as callbacks.
    pub fn unseen_handlers(&self) -> BTreeSet<String> {
        let calls = self.within(self.handler().unwrap_or_default());
        let unseen = calls.filter(|(at, call)| self.is_processing(*at) && !call.is_followed);
        let mut names = BTreeSet::from_iter(unseen.map(|(_, call)| call.name.to_owned()));
        let takers = self.calls.iter().filter(|call| matches!(call.name, "forEach" | "ForEach" | "EachRecord" | "run"));
        for (_, argument) in takers.flat_map(|call| &call.arguments) {
            if let Value::Unknown(path) = argument
                && !path.contains(' ')
            {
                names.insert(last_part(path).to_owned());
            }
        }
        names
    }

    /// Determines whether the poll loop sends records to Kafka.
    pub fn handling(&self) -> Handling {
        self.handler().map_or_else(|| self.delegation(), |handler| self.handling_in(&[handler]))
    }

    /// Determines whether the blocks in `scopes`, which receive the records, send records to Kafka.
    pub fn handling_in(&self, scopes: &[Blocks<'a>]) -> Handling {
        let calls = || scopes.iter().flat_map(|scope| self.within(scope));
        if let Some((_, send)) = calls().find(|(_, call)| sends(call)) {
            return Handling::Sends { line: send.line };
        }
        if scopes.iter().any(|scope| self.hand_off_in(scope).is_some()) {
            return self.delegation();
        }
        let unseen = calls().filter(|(at, call)| self.is_processing(*at) && !call.is_followed);
        let names = Vec::from_iter(unseen.map(|(_, call)| call.name.to_owned()));
        if names.is_empty() { Handling::Contained } else { Handling::Delegates(names) }
    }

    /// If the records cannot be traced, assumes that they may reach any send call in the file.
    fn delegation(&self) -> Handling {
        Handling::Delegates(self.calls.iter().filter(|call| sends(call)).map(|call| call.name.to_owned()).collect())
    }

    /// Returns the block that receives the records: the poll loop or, if there is no loop, the poll's callback.
    fn handler(&self) -> Option<Blocks<'a>> {
        let poll = self.poll()?;
        let callback = |call: &Call<'a>| {
            let is_inside = matches!(call.blocks.strip_prefix(poll.blocks)?, [(Block::Lambda, _), ..]);
            (is_inside && call.line >= poll.line).then(|| &call.blocks[..=poll.blocks.len()])
        };
        self.body().or_else(|| self.calls.iter().find_map(callback))
    }

    /// Returns the block around `commit` that handles one record or one poll.
    fn scope(&self, commit: &Call<'a>) -> Blocks<'a> {
        let body = self.body().filter(|body| commit.blocks.starts_with(body));
        let function = || &commit.blocks[..usize::from(matches!(commit.blocks, [(Block::Function, _), ..]))];
        body.or_else(|| up_to(commit.blocks, &[Block::Loop, Block::Lambda])).unwrap_or_else(function)
    }

    /// Whether a call processes records. `forEach` counts as processing if its callback is not in this file.
    fn is_processing(&self, index: usize) -> bool {
        let call = &self.calls[index];
        let has_callback = self.calls.get(index + 1).is_some_and(|next| has(own_blocks(next, call), &[Block::Lambda]));
        matches!(self.purposes[index], Purpose::Processing | Purpose::HandOff)
            || (matches!(call.name, "forEach" | "ForEach" | "EachRecord") && !has_callback)
    }

    /// Returns whether a call that satisfies `counts` precedes the commit at `index`, and whether one follows it.
    fn sides(&self, index: usize, counts: impl Fn(usize, &Call) -> bool) -> (bool, bool) {
        let commit = &self.calls[index];
        let found = self
            .within(self.scope(commit))
            .filter(|(at, call)| *at != index && Some(*at) != self.poll && counts(*at, call));
        let (before, after): (Vec<_>, Vec<_>) = found.partition(|(at, _)| *at < index);
        let has_worked = before.iter().any(|(_, call)| !collects(call));
        // Later calls in another branch handle failures, and calls in `finally` clean up. Neither counts as processing.
        let is_aside = |call: &Call| {
            (is_in_branch(commit, call) && is_in_branch(call, commit))
                || has(own_blocks(call, commit), &[Block::Finally])
        };
        (!before.is_empty(), after.iter().any(|(_, call)| !(has_worked && is_aside(call))))
    }

    /// Returns the line that adds records to a buffer, if the buffer is processed only occasionally.
    pub fn buffering(&self) -> Option<usize> {
        let mut calls = self.within(self.handler()?);
        let (_, add) = calls.find(|(_, call)| collects(call))?;
        let (_, next) = calls.find(|(at, call)| self.is_processing(*at) || call.name.ends_with("Empty"))?;
        is_in_branch(next, add).then_some(add.line)
    }

    fn timing_at(&self, index: usize) -> Timing {
        let commit = &self.calls[index];
        let scope = self.scope(commit);
        let has_poll = self.poll().is_some_and(|poll| poll.blocks.starts_with(scope));
        let is_in_worker = self.poll().is_some_and(|poll| has(own_blocks(commit, poll), &[Block::Spawn]));
        let is_fed_by_loop = !has_poll && self.hand_off().is_some();
        if self.workers.is_some() || is_in_worker || is_fed_by_loop || self.hand_off_before(scope, index).is_some() {
            return Timing::HandedOff;
        }
        if has(&commit.blocks[scope.len()..], &[Block::Finally]) || (has_poll && self.poll > Some(index)) {
            return Timing::After;
        }
        let processing = self.sides(index, |at, _| self.is_processing(at));
        // Printing inside a branch is assumed to report an error.
        let output = self.sides(index, |at, call| self.purposes[at] == Purpose::Output && !is_in_branch(call, commit));
        // Outside a loop or a callback, the caller may do the processing.
        let handles_records = has(scope, &[Block::Loop, Block::Lambda]);
        match (processing, output) {
            ((true, true), _) => Timing::Between,
            ((true, false), _) => Timing::After,
            ((false, true), _) => Timing::Before,
            _ if !handles_records => Timing::Detached,
            (_, (false, true)) => Timing::Before,
            _ => Timing::After,
        }
    }

    /// Whether a commit is in a loop over the records of one poll.
    pub fn is_per_record(&self, commit: &Call<'a>) -> bool {
        let inner = self.body().and_then(|body| commit.blocks.strip_prefix(body));
        let records = inner
            .filter(|it| has(it, &[Block::Loop, Block::Lambda]))
            .and(up_to(commit.blocks, &[Block::Loop, Block::Lambda]));
        records.is_some_and(|it| self.within(it).any(|(at, _)| self.purposes[at] != Purpose::Bookkeeping))
    }

    /// Among the calls to the commit `methods`, returns the call with the least safe timing, and that timing.
    pub fn timing(&self, methods: &[&str]) -> Option<(Timing, &'a Call<'a>)> {
        let mut commits = Vec::from_iter(self.calls.iter().enumerate().filter(|(_, call)| is_method(call, methods)));
        if let Some((_, call)) = commits.get(COMMITS_MAX) {
            return Some((Timing::Between, call));
        }
        // Prefer commits inside the poll loop. Other commits run on shutdown or during a rebalance.
        let is_in_body = |call: &Call| self.body().is_some_and(|body| call.blocks.starts_with(body));
        if commits.iter().any(|(_, call)| is_in_body(call)) {
            commits.retain(|(_, call)| is_in_body(call));
        }
        // Ignore a conditional commit that precedes the regular commit, because it skips a record on purpose.
        let is_early_exit = |index: usize, call: &Call<'a>| {
            let mut later = commits.iter().filter(|(at, other)| *at > index && self.scope(other) == self.scope(call));
            later.any(|(_, other)| is_in_branch(call, other))
        };
        let usual = commits.iter().filter(|(index, call)| !is_early_exit(*index, call));
        usual.map(|(index, call)| (self.timing_at(*index), *call)).min_by_key(|(timing, _)| *timing)
    }
}
