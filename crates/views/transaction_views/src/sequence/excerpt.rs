//! Converts the events near the current time into the rows and messages of the sequence diagram.
//!
//! A lifeline is the vertical line of one participant. A lane is the column of one lifeline.

use std::collections::BTreeMap;

use analysis::sequence::is_follower_fetch;
use engine::event::{Api, MessageView};
use engine::group::{ClientMemberState, GroupEvent, RemovalReason};
use engine::transaction::TransactionEvent;
use engine::{Event, EventKind, Moment, NodeId};
use flow::records::marker_tone;
use picture::Tone;
use viewkit::{Find, Input};

use super::frame::{Density, Frame};
use super::long_polls::LongPoll;
use super::notes::{self, Kind, Note};
use super::participants::{Participants, TRANSACTION_LOG};
use super::scope::{is_routine, message_of, sent};
use super::{batches, contents, history};

/// One row of the diagram: an arrow to a lifeline, or a note on a lifeline.
#[derive(Debug)]
pub struct Row<'a> {
    pub lane: usize,
    pub moment: Moment,
    /// The index of the message that ends in this row.
    pub message: Option<usize>,
    pub note: Option<(&'a Event, Note)>,
}

#[derive(Debug)]
pub struct Message<'a> {
    pub view: &'a MessageView,
    /// The lane indexes of the message's sender and receiver.
    pub lanes: (usize, usize),
    /// The send event, unless the message was sent before the first row.
    pub sent: Option<&'a Event>,
    pub row: Option<usize>,
    pub is_lost: bool,
    /// Set if the request is inferred, because the simulation emits no events for it.
    pub inferred: Option<Inferred>,
    /// For a response, the id of its request.
    pub request: Option<u64>,
    /// Alternative names for the message, longest first.
    pub wordings: Vec<String>,
    pub tone: Tone,
    /// The phrases shown after the message's name.
    pub contents: Vec<String>,
    /// When the message arrives or is lost, if that happens within the rows of this excerpt.
    pub ended: Option<Moment>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Inferred {
    /// A retry of `Message::view`, possibly to another broker. `Message::sent` is the write that the retry caused.
    Retry,
    /// The fetch that a follower sends after a response. `Message::sent` is the follower's append event.
    NextFetch,
    /// A fetch that waited at the broker. `Message::view` and `Message::sent` describe the response to it.
    LongPoll,
}

#[derive(Debug, Default)]
pub struct Excerpt<'a> {
    pub rows: Vec<Row<'a>>,
    pub messages: Vec<Message<'a>>,
    /// The number of rows that are in the past.
    pub present: usize,
    /// Whether rows were omitted before the first row, and after the last row.
    pub is_cut: (bool, bool),
    /// The send times of repeated requests that were merged into an earlier arrow.
    pub repeats: Vec<engine::Time>,
    places: BTreeMap<u64, usize>,
    /// The index of the message that arrived last.
    arrived: Option<usize>,
    long_polls: Vec<LongPoll<'a>>,
}

impl<'a> Excerpt<'a> {
    /// Builds the rows and messages around the current time. `most` limits the number of past events and the number of
    /// future events.
    pub fn new(input: &Input<'a>, participants: &Participants, events: &[&'a Event], most: usize) -> Excerpt<'a> {
        // Take the nearest events on each side of the playhead that have a lifeline.
        let latest = input.run().past.last().map(|event| event.index);
        let (past, future) = events.split_at(events.partition_point(|event| Some(event.index) <= latest));
        let shown = |event: &&'a Event| participants.lane_of(event).map(|_| *event);
        let mut events: Vec<_> = past.iter().rev().filter_map(shown).take(most).collect();
        events.reverse();
        let happened = events.len();
        events.extend(future.iter().filter_map(shown).take(most));
        let is_cut = (happened == most, events.len() - happened == most);
        let mut excerpt = Excerpt { is_cut, repeats: participants.digest.repeats().collect(), ..Excerpt::default() };

        // Put causes before their effects, and infer the Fetch requests that emit no events.
        order_moments(&mut events);
        excerpt.long_polls.extend(events.iter().filter_map(|it| LongPoll::answered_by(input.run(), it, &events)));

        // Convert the events into rows, and count the rows that are in the past.
        for (nth, event) in events.iter().copied().enumerate() {
            excerpt.add_long_polls(participants, event);
            match crossed_response(&events[nth..]) {
                Some(response) => excerpt.defer(input, participants, event, response),
                None => excerpt.add(input, participants, event),
            }
            if nth < happened {
                excerpt.present = excerpt.rows.len();
            }
        }
        excerpt
    }

    fn add(&mut self, input: &Input<'a>, participants: &Participants, event: &'a Event) {
        let Some(lane) = participants.lane_of(event) else { return };

        // Events that only add or update an arrow return early. The others produce a note.
        let note = match &event.kind {
            EventKind::MessageSent { message } if participants.ends(message) == Some((lane, lane)) => {
                Note::to_itself(message.api)
            }
            EventKind::MessageSent { message } => {
                let place = self.message(input, participants, message);
                self.messages[place].sent = Some(event);
                return self.add_row(place, event.moment);
            }
            EventKind::MessageArrived { message } | EventKind::MessageLost { message } => {
                let place = self.message(input, participants, message);
                self.mark_loss(input, event, place);
                self.arrived = Some(place);
                self.messages[place].ended = Some(event.moment);
                if self.messages[place].row.is_none() {
                    self.add_row(place, event.moment);
                }
                if self.messages[place].is_lost || !batches::is_discarded(input.run(), message) {
                    return;
                }
                notes::plain("Discards aborted records", Tone::Warn).or("Discards them")
            }
            // Draw a fetch arrow, because a note on each follower would suggest that records pass between followers.
            EventKind::BatchReplicated { log_end_offset, .. } => return self.add_next_fetch(event, *log_end_offset),
            EventKind::FollowerHighWatermarkAdvanced { .. } => return self.pass_high_watermark(participants, event),
            _ => {
                self.add_retry(input, participants, event, lane);
                note(input, participants, event, lane)
            }
        };

        // A write to the transaction log is noted on the log's own lifeline, if there is one.
        let lane = note.writer.and(participants.place(&TRANSACTION_LOG)).unwrap_or(lane);
        self.rows.push(Row { lane, moment: event.moment, message: None, note: Some((event, note)) });
    }

    /// Marks a message as lost, or a response as late if its request has already timed out.
    fn mark_loss(&mut self, input: &Input<'_>, end: &Event, place: usize) {
        let request = self.request_of(&self.messages[place]);
        let is_late = request.is_some_and(|it| history::has_timed_out(input.run(), it.view, end));
        let message = &mut self.messages[place];
        message.is_lost |= is_late || matches!(end.kind, EventKind::MessageLost { .. });
        if message.is_lost {
            let is_plain = matches!(message.tone, Tone::Dim | Tone::Good) && message.is_response();
            message.tone = Tone::Bad;
            for name in &mut message.wordings {
                let what = if is_plain { "response" } else { name.as_str() };
                *name = format!("{} {what}", if is_late { "Late" } else { "Lost" });
            }
        }
    }

    /// Registers a message, but draws its arrow in the row where it arrives instead of where it is sent.
    fn defer(&mut self, input: &Input<'a>, participants: &Participants, event: &'a Event, view: &'a MessageView) {
        let place = self.message(input, participants, view);
        self.messages[place].sent = Some(event);
        // Show the send time. Otherwise, a write that is drawn above this arrow would seem to precede the
        // acknowledgment.
        if view.api == Api::Produce {
            let trip = units::duration(view.arrives.since(view.sent.time).0);
            self.messages[place].contents.push(format!("sent {trip} earlier"));
        }
    }

    /// Whether a row's exact time is known. It is unknown for an inferred long-poll fetch.
    pub fn is_timed(&self, row: &Row<'_>) -> bool {
        row.message.is_none_or(|place| self.messages[place].inferred != Some(Inferred::LongPoll))
    }

    /// Returns the index of the message whose arrival caused an event.
    fn arrival_at(&self, event: &Event) -> Option<usize> {
        self.arrived.filter(|place| self.messages[*place].ended == Some(event.moment))
    }

    fn add_row(&mut self, place: usize, moment: Moment) {
        self.messages[place].row = Some(self.rows.len());
        self.rows.push(Row { lane: self.messages[place].lanes.1, moment, message: Some(place), note: None });
    }

    fn infer(&mut self, kind: Inferred, message: Message<'a>, event: &'a Event, moment: Moment) {
        self.messages.push(Message { sent: Some(event), inferred: Some(kind), ended: Some(moment), ..message });
        self.add_row(self.messages.len() - 1, moment);
    }

    /// Adds arrows for the long-poll fetches that are drawn just above this event. If the event is the response to such
    /// a fetch, also adds a note that explains why the broker stopped waiting.
    fn add_long_polls(&mut self, participants: &Participants, event: &'a Event) {
        let polls = std::mem::take(&mut self.long_polls);
        for LongPoll { above, request, response: (answer, view), contents, reason } in &polls {
            let Some((broker, fetcher)) = participants.ends(view) else { continue };
            let is_recent = |it: &Message<'_>| it.view.arrives.0 + units::SECOND > event.moment.time.0;
            let is_drawn = || {
                self.places.contains_key(request)
                    || self.open_fetch(fetcher, |it| it.from == view.from).is_some_and(is_recent)
            };
            if *above == event.index && !is_drawn() {
                let mut message = Message::new(view, (fetcher, broker), vec!["Fetch".to_owned()], Tone::Ink);
                message.contents.clone_from(contents);
                self.places.insert(*request, self.messages.len());
                self.infer(Inferred::LongPoll, message, answer, event.moment);
            }
            if answer.index == event.index
                && let Some(reason) = reason
            {
                let note = Some((event, notes::plain(reason.as_str(), Tone::Warn)));
                self.rows.push(Row { lane: broker, moment: event.moment, message: None, note });
            }
        }
        self.long_polls = polls;
    }

    /// Returns a follower's latest fetch that matches `test`, if its response has not been drawn yet.
    fn open_fetch(&self, follower: usize, test: impl Fn(&MessageView) -> bool) -> Option<&Message<'a>> {
        let mut own = self.messages.iter().filter(|it| it.lanes.0 == follower || it.lanes.1 == follower);
        let is_replica = |it: &Message<'_>| (it.lanes.1 == follower) == it.is_response();
        own.rfind(|it| is_follower_fetch(it.view) && is_replica(it) && test(it.view)).filter(|it| !it.is_response())
    }

    /// Adds the high watermark to the label of the fetch response that carries it. Empty responses are not drawn.
    fn pass_high_watermark(&mut self, participants: &Participants, event: &'a Event) {
        let EventKind::FollowerHighWatermarkAdvanced { partition, high_watermark, .. } = &event.kind else { return };
        let leader = participants.leader_at(partition, event).map(|id| NodeId::Broker { id });
        let phrase = format!("high watermark {high_watermark}");
        let is_own = |it: &MessageView| {
            leader.as_ref() == Some(&it.from) && it.batches.iter().all(|batch| batch.partition == *partition)
        };
        if let Some(place) = self.arrival_at(event) {
            let response = &mut self.messages[place];
            response.contents.extend(is_own(response.view).then_some(phrase));
        }
    }

    /// Adds a successful `WriteTxnMarkers` retry. Retries emit no events, so the retry is inferred from the written
    /// marker.
    fn add_retry(&mut self, input: &Input<'a>, participants: &Participants, event: &'a Event, lane: usize) {
        let Some(view) = retried_request(input, event) else { return };
        if self.arrival_at(event).is_some() {
            return;
        }
        let Some(sender) = participants.coordinator(&view.from).filter(|sender| *sender != lane) else { return };
        let message =
            Message::new(view, (sender, lane), vec!["Retry".to_owned()], view.end.map_or(Tone::Ink, marker_tone));
        self.infer(Inferred::Retry, message, event, event.moment);
    }

    /// Adds the fetch with which a follower confirms an append. It is inferred, because these requests emit no events.
    fn add_next_fetch(&mut self, append: &'a Event, log_end_offset: u64) {
        let Some(response) = self.arrival_at(append) else { return };
        let Message { view, lanes: (leader, follower), .. } = self.messages[response];
        // Do not infer the fetches of a paused follower. A command triggers them, so they have their own events.
        if self.request_of(&self.messages[response]).is_some_and(|it| it.inferred.is_none()) {
            return;
        }
        // One request confirms all batches of a response.
        if let Some(last) = self.messages.last_mut().filter(|it| it.inferred.is_some() && it.view.id == view.id) {
            let is_one_partition = view.batches.iter().all(|it| it.partition == view.batches[0].partition);
            return last.contents = Vec::from_iter(is_one_partition.then(|| format!("offset {log_end_offset}")));
        }
        let mut message = Message::new(view, (follower, leader), vec!["Fetch".to_owned()], Tone::Ink);
        message.contents.push(format!("offset {log_end_offset}"));
        self.infer(Inferred::NextFetch, message, append, append.moment);
    }

    /// Returns the index of a message, adding the message if it is new.
    fn message(&mut self, input: &Input<'a>, participants: &Participants, view: &'a MessageView) -> usize {
        let place = *self.places.entry(view.id).or_insert(self.messages.len());
        if place < self.messages.len() {
            return place;
        }
        let details = view.is_response.then(|| input.run().archive.details(view));
        let is_tight = input.size.is_narrow() || participants.lanes.len() > 4;
        let (name, tone) = name(view, details.as_ref().and_then(|it| it.error.as_deref()), is_tight);
        let is_routine_request = is_routine(view.api) && !view.is_response;
        let short = if is_routine_request { name.rsplit("Group").next().map(str::to_owned) } else { None };
        let wordings = [name].into_iter().chain(short).collect();
        let mut message = Message::new(view, participants.ends(view).unwrap_or_default(), wordings, tone);
        message.request = details.and_then(|details| details.request);
        message.contents = contents::of(input, &participants.digest, view);
        if self.messages.iter().any(|earlier| is_retry(view, earlier.view)) {
            message.wordings.insert(0, "Produce (retry)".to_owned());
        }
        self.messages.push(message);
        place
    }

    /// Returns the row of the most recently sent `EndTxn` request.
    pub fn latest_end_txn(&self) -> Option<usize> {
        let requests = self.messages.iter().filter(|it| it.view.api == Api::EndTxn && !it.view.is_response);
        requests.filter_map(|it| it.row).rfind(|row| *row < self.present)
    }

    /// Returns the request that a response belongs to.
    pub fn request_of(&self, response: &Message<'_>) -> Option<&Message<'a>> {
        Some(&self.messages[*self.places.get(&response.request?)?])
    }
}

fn note(input: &Input<'_>, participants: &Participants, event: &Event, lane: usize) -> Note {
    let run = input.run();
    let titled = participants.lanes[lane].only_partition().map(|(partition, _)| partition);
    let mut note = Note::of(event, run.keys, &|it| run.partition_name(&it.topic, it.partition));
    // A state takes effect once it is replicated, but a log with one replica has nothing to replicate to.
    if let EventKind::Transaction(TransactionEvent::TransactionStateChanged { .. }) = event.kind
        && let Some(log) = run.last.topic(engine::topic_names::TRANSACTION_STATE)
        && log.partitions.iter().all(|partition| partition.replicas.len() == 1)
    {
        note.wordings = vec!["Only one copy".to_owned(), "1 copy".to_owned()];
    }
    // The heading of the lifeline may name the partition already.
    if let Some(own) = note.partition.as_ref().filter(|own| titled != Some(own)) {
        note.wordings.insert(0, format!("{}: {}", run.partition_name(&own.topic, own.partition), note.wordings[0]));
    }

    // Some events have a longer wording with more context, which is tried first.
    let has_sequence = participants.digest.interests.idempotence && input.subject.shows("sequence-numbers");
    let usual = &note.wordings[0];
    let longer = match &event.kind {
        EventKind::BatchAppended { batch, .. } | EventKind::DuplicateIgnored { batch, .. } if has_sequence => {
            let origin = batches::origin(run, batch).filter(|origin| origin.fate.is_none());
            origin.and_then(|it| Some(format!("{usual}, sequence {}", it.sequence?)))
        }
        // Draw a state write as an arrow to the transaction log, or as a text prefix if that log has no lifeline.
        EventKind::Transaction(TransactionEvent::TransactionStateLogged { .. }) => {
            note.writer = participants.place(&TRANSACTION_LOG).map(|_| lane);
            (note.writer.is_none() && participants.digest.interests.roles).then(|| format!("Txn log: {usual}"))
        }
        EventKind::SendFailed { records, error, .. } if error.exception.ends_with("TimeoutException") => {
            contents::since_send(records.iter().map(|it| it.timestamp), event.moment.time)
                .map(|it| format!("{usual} {it}"))
        }
        EventKind::RecordsRead { .. } => history::repetition(run, event).map(|again| {
            note.tone = Tone::Bad;
            format!("{usual}{again}")
        }),
        EventKind::Group(GroupEvent::MemberRemoved { member, reason: RemovalReason::SessionExpired, .. }) => {
            contents::member_name(run, member).and_then(|name| {
                let silence = event.moment.time.since(participants.digest.last_heard(name, event.moment)?);
                Some(format!("{usual}: {} silent for {}", input.subject.label(name), units::duration(silence.0)))
            })
        }
        EventKind::Group(GroupEvent::MemberRemoved { member, .. }) => {
            contents::member_name(run, member).map(|name| format!("{usual}: {}", input.subject.label(name)))
        }
        _ => None,
    };
    if let Some(longer) = longer {
        note.wordings.insert(0, longer);
    }
    if history::ends_initial_delay(run, event) {
        note.kind = Kind::InitialJoin;
    }
    Note { badge: batches::badge(run, event), ..note }
}

/// Returns the response that the first event sends, if the client sends another request before it arrives.
///
/// Such a response is drawn at its arrival time. Otherwise, the client would seem to have waited for it.
fn crossed_response<'a>(events: &[&'a Event]) -> Option<&'a MessageView> {
    let sent = |event: &'a Event| sent(event).filter(|it| it.api != Api::Fetch);
    let response = sent(events.first()?).filter(|it| it.is_response && !matches!(it.to, NodeId::Broker { .. }))?;
    let arrival = events
        .iter()
        .position(|it| matches!(&it.kind, EventKind::MessageArrived { message } if message.id == response.id))?;
    events[..arrival].iter().copied().filter_map(sent).any(|it| it.from == response.to).then_some(response)
}

fn is_retry(request: &MessageView, earlier: &MessageView) -> bool {
    let record = |it: &MessageView| {
        if it.api != Api::Produce || it.is_response {
            return None;
        }
        Some(it.batches.first()?.records.first()?.id)
    };
    record(request).is_some() && record(request) == record(earlier)
}

/// Reorders simultaneous events to show cause and effect. An `acks=1` response is put before the responses to
/// followers, because it does not wait for them. A poll timeout is put before the consumer's reaction.
fn order_moments(events: &mut [&Event]) {
    let sends = |event: &Event, api: Api| sent(event).is_some_and(|it| it.api == api);
    for moment in events.chunk_by_mut(|one, other| one.moment == other.moment) {
        let [fetch, produce] = [Api::Fetch, Api::Produce].map(|api| moment.iter().position(|it| sends(it, api)));
        if let Some((fetch, produce)) = fetch.zip(produce).filter(|(fetch, produce)| fetch < produce) {
            moment[fetch..=produce].rotate_right(1);
        }
        let is_timeout = |it: &&Event| {
            matches!(
                it.kind,
                EventKind::Group(GroupEvent::ClientMemberStateChanged { state: ClientMemberState::Stale, .. })
            )
        };
        if let Some(timeout) = moment.iter().position(is_timeout) {
            moment[..=timeout].rotate_right(1);
        }
    }
}

/// Returns an arrow's name and color. A successful response has a name such as "OK" or "Records".
fn name(view: &MessageView, error: Option<&str>, is_tight: bool) -> (String, Tone) {
    if !view.is_response {
        let marker = if view.markers.is_empty() { None } else { view.end };
        return (view.api.to_string(), marker.map_or(Tone::Ink, marker_tone));
    }
    let (name, tone) = match (error, view.api) {
        // These errors are a normal part of the protocol. They ask the client to wait or to rejoin.
        (Some(it @ ("REBALANCE_IN_PROGRESS" | "MEMBER_ID_REQUIRED" | "CONCURRENT_TRANSACTIONS")), _) => {
            (it, Tone::Warn)
        }
        (Some(error), _) => (error, Tone::Bad),
        (_, Api::Metadata) => ("Leaders", Tone::Dim),
        (_, Api::Produce) => ("OK", Tone::Good),
        _ if view.batches.is_empty() => ("OK", Tone::Dim),
        (_, Api::Fetch) if !is_tight => ("Fetch response", Tone::Dim),
        _ => ("Records", Tone::Dim),
    };
    (name.to_owned(), tone)
}

/// If this event is a retried write of a transaction marker, returns the earlier request that failed.
fn retried_request<'a>(input: &Input<'a>, event: &Event) -> Option<&'a MessageView> {
    let EventKind::Transaction(TransactionEvent::MarkerAppended { partition, producer_id, .. }) = &event.kind else {
        return None;
    };
    let run = input.run();
    let id = run.last.transactions.iter().find(|known| known.producer_id == *producer_id)?.coordinator?;
    let ends = history::before(run, event.index).filter(|other| sent(other).is_none());
    let mut ends = ends.filter_map(|other| Some((message_of(other)?, other.moment.time)));
    let (request, ended) = ends.find(|(message, _)| message.markers.contains(partition))?;
    (ended < event.moment.time && request.from == NodeId::Broker { id }).then_some(request)
}

impl<'a> Message<'a> {
    fn new(view: &'a MessageView, lanes: (usize, usize), wordings: Vec<String>, tone: Tone) -> Message<'a> {
        let sent = None;
        let row = None;
        let ended = None;
        let inferred = None;
        let request = None;
        Message { view, lanes, sent, row, ended, is_lost: false, inferred, request, wordings, tone, contents: vec![] }
    }

    pub fn is_response(&self) -> bool {
        self.view.is_response && self.inferred.is_none()
    }
}

impl Row<'_> {
    pub fn is_folded(&self, frame: &Frame) -> bool {
        self.kind() == Some(Kind::Call) && frame.density != Density::Roomy
    }

    pub fn kind(&self) -> Option<Kind> {
        self.note.as_ref().map(|(_, note)| note.kind)
    }
}
