//! Translates a consumer's commit strategy into the configs of the simulated application.

pub(super) use config_keys::names::COMMIT;

use super::order::{PollLoop, Timing, is_method};
use super::settings::{AUTO_COMMIT, AUTO_STORE, GROUP, POLL_RECORDS, RESET};
use crate::reading::{Client, Role};
use crate::table::{Call, Usage};

const STORE: &str = config_keys::names::OFFSET_STORE;

/// The reason that is shown when the commit strategy is unknown because the poll loop was not found.
pub(super) const ELSEWHERE: &str = "a poll loop outside this file";

const TRANSACTIONAL_COMMITS: &[&str] = &[
    "sendOffsetsToTransaction",
    "send_offsets_to_transaction",
    "SendOffsetsToTransaction",
    "sendOffsets",
    "AddMessageToTxn",
    "AddOffsetsToTxn",
    "NewGroupTransactSession",
];

/// The methods that mark a record as processed. If they are used, auto-commit commits only the marked records.
const MARKS: &[&str] = &["MarkMessage", "MarkOffset", "MarkCommitRecords", "MarkCommitOffsets"];

/// The methods of a library's consumer.
pub(super) struct Methods {
    pub polls: &'static [&'static str],
    /// The poll methods that return several records.
    pub batch_polls: &'static [&'static str],
    pub commits: &'static [&'static str],
    /// The methods that store an offset for the next commit.
    pub stores: &'static [&'static str],
    /// Whether the library's auto-commit can commit unprocessed records, regardless of the application's code.
    pub commits_ahead: bool,
    /// Whether the consumer can run without a `group.id`, in which case it commits nothing.
    pub has_optional_group: bool,
}

pub(super) const NO_METHODS: Methods = Methods {
    polls: &[],
    batch_polls: &[],
    commits: &[],
    stores: &[],
    commits_ahead: false,
    has_optional_group: false,
};

pub(super) fn put_timing(client: &mut Client, timing: Timing, line: usize) {
    match timing {
        Timing::Before => client.put_known(COMMIT, "before", line),
        Timing::After => client.put_known(COMMIT, "after", line),
        Timing::Between => client.put_unknown(COMMIT, "a commit in the middle of processing", line),
        Timing::HandedOff => client.put_unknown(COMMIT, "records that are handed to another thread", line),
        Timing::Detached => client.put_unknown(COMMIT, "a commit outside the poll loop", line),
    }
}

/// Marks a consumer as having no group, and turns off auto-commit.
pub(super) fn put_standalone(client: &mut Client) {
    client.is_standalone = true;
    client.put_known(AUTO_COMMIT.name, "false", client.line);
}

/// Reads the start position from an argument of `call`. This is used for consumers that have no group.
pub(super) fn put_start(client: &mut Client, call: &Call, argument: usize) {
    client.put_argument(RESET, call, argument);
    if !["earliest", "latest"].iter().any(|start| client.has_value(RESET.name, start)) {
        client.put_unknown(COMMIT, "offsets that the application stores itself", call.line);
    }
}

/// Whether a commit has no offset arguments, and therefore commits all polled records.
pub(super) fn covers_poll(commit: &Call) -> bool {
    commit.name == "CommitUncommittedOffsets" || commit.arguments.iter().all(|(name, _)| name == "asynchronous")
}

impl Methods {
    pub fn finish(&self, client: &mut Client, usage: &Usage) {
        client.drop_unset();
        if client.role == Role::Producer {
            return;
        }
        let poll_loop = PollLoop::find(usage, self.polls);
        let line_of = |methods| usage.calls.iter().find(|call| is_method(call, methods)).map(|call| call.line);
        client.syntax.use_line = poll_loop.poll().map(|poll| poll.line);
        client.syntax.subscribe_line = line_of(&["subscribe"]);
        let is_on = |name| client.omits(name) || client.has_value(name, "true");
        let (commits_itself, stores_itself) =
            (is_on(AUTO_COMMIT.name), self.stores.is_empty() || is_on(AUTO_STORE.name));
        if line_of(TRANSACTIONAL_COMMITS).is_none() {
            client.handling = poll_loop.handling();
        }
        client.handlers = poll_loop.unseen_handlers();
        let needs_no_group = self.has_optional_group || line_of(&["assign"]).is_some() && !self.commits_ahead;
        if needs_no_group && client.omits(GROUP.name) && client.is_constructed() {
            put_standalone(client);
        } else if let Some(line) = line_of(TRANSACTIONAL_COMMITS) {
            client.put_unknown(COMMIT, "offsets that are committed in a transaction", line);
        } else if let Some(line) = line_of(&["seekToEnd", "seek_to_end"]) {
            client.put_unknown(COMMIT, "a seek past the committed offset", line);
        } else if commits_itself && stores_itself {
            self.finish_automatic(client, &poll_loop);
        } else {
            self.finish_manual(client, &poll_loop, usage.escapes);
        }
    }

    fn commit_timing(&self, client: &Client, poll_loop: &PollLoop) -> Option<(Timing, usize)> {
        let (timing, commit) = poll_loop.timing(self.commits)?;
        let polls_many = poll_loop.poll().is_some_and(|poll| self.batch_polls.contains(&poll.name))
            && !client.has_value(POLL_RECORDS.name, "1")
            && !client.has_value(AUTO_STORE.name, "false");
        // The commit after the first record also commits the unprocessed records of the same poll.
        let is_early = polls_many && covers_poll(commit) && poll_loop.is_per_record(commit);
        Some((if is_early { Timing::Before } else { timing }, commit.line))
    }

    /// For a consumer with auto-commit, records additional risks, such as handing records to another thread.
    fn finish_automatic(&self, client: &mut Client, poll_loop: &PollLoop) {
        if self.commits_ahead {
            return;
        }
        let early = self.commit_timing(client, poll_loop).filter(|(timing, _)| *timing < Timing::After);
        let hazard = early.or_else(|| Some((Timing::HandedOff, poll_loop.hand_off()?)));
        if let Some((timing, line)) = hazard {
            put_timing(client, timing, line);
        } else if let Some(line) = poll_loop.buffering().filter(|_| poll_loop.timing(MARKS).is_none()) {
            client.put_unknown(COMMIT, "records that wait in a buffer", line);
        }
    }

    fn finish_manual(&self, client: &mut Client, poll_loop: &PollLoop, escapes: bool) {
        let is_auto_commit_off = client.has_value(AUTO_COMMIT.name, "false");
        let is_auto_store_off = client.has_value(AUTO_STORE.name, "false");
        let store = poll_loop.timing(self.stores).filter(|_| is_auto_store_off && !is_auto_commit_off);
        match (store, self.commit_timing(client, poll_loop)) {
            (Some((Timing::After, call)), None | Some((Timing::After | Timing::Detached, _))) => {
                client.put_known(STORE, "after", call.line);
            }
            // Storing an offset before processing is equivalent to the automatic offset store.
            (Some((Timing::Before, call)), _) => client.put_known(AUTO_STORE.name, "true", call.line),
            (Some((timing, call)), _) if timing != Timing::After => put_timing(client, timing, call.line),
            (_, Some((timing, line))) => {
                put_timing(client, timing, line);
                // The code stores no offsets, so auto-commit has no effect and is turned off. The automatic offset
                // store is enabled again, because the simulated application commits only stored offsets.
                if is_auto_store_off
                    && let Some(store) = client.take(AUTO_STORE.name)
                    && !is_auto_commit_off
                {
                    client.put_known(AUTO_COMMIT.name, "false", store.line);
                }
            }
            _ if (is_auto_commit_off || is_auto_store_off) && (escapes || poll_loop.poll().is_none()) => {
                client.put_unknown(COMMIT, ELSEWHERE, client.line);
            }
            _ if client.is_unknown(AUTO_COMMIT.name) => self.finish_automatic(client, poll_loop),
            _ => {}
        }
    }
}
