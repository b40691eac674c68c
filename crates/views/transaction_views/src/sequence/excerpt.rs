//! The events near the playhead as rows on lifelines, and the messages between those rows.

use std::collections::BTreeMap;
use std::rc::Rc;

use engine::event::{Api, MessageView, TopicPartition};
use engine::group::{ClientMemberState, GroupEvent, RemovalReason};
use engine::transaction::TransactionEvent;
use engine::{Event, EventKind, Moment, NodeId};
use picture::Tone;
use viewkit::Input;

use super::long_polls::LongPoll;
use super::notes::{self, Kind, Note};
use super::participants::{Participants, TRANSACTION_LOG};
use super::scope::is_routine;
use super::{batches, contents, followers, history};
use crate::transaction::marker_tone;

/// What one participant does at one moment: it may receive a message, note something, and send messages.
#[derive(Debug)]
pub struct Row<'a> {
    pub lane: usize,
    pub moment: Moment,
    /// The place of the message that ends here.
    pub arrival: Option<usize>,
    pub note: Option<(&'a Event, Note)>,
}

#[derive(Debug)]
pub struct Message<'a> {
    pub view: &'a MessageView,
    /// The lanes of its sender and its receiver.
    pub lanes: (usize, usize),
    /// The event and the row at which it is sent, unless that was before the first row.
    pub sent: Option<(&'a Event, usize)>,
    /// The row at which it arrives or is lost.
    pub ends: Option<usize>,
    pub is_lost: bool,
    /// Set for a request that has no events of its own.
    pub inferred: Option<Inferred>,
    /// For a response, the id of its request.
    pub request: Option<u64>,
    /// From the longest to the shortest.
    pub wordings: Vec<String>,
    pub tone: Tone,
    /// What a level arrow says after its name.
    pub contents: Vec<String>,
    /// When it arrives or is lost, if that is in sight.
    pub ended: Option<Moment>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Inferred {
    /// It repeats `view`, possibly to another broker, and its event in `sent` is the write that it caused.
    Retry,
    /// A follower sends it on receiving `view`, and its event in `sent` is the follower's append.
    NextFetch,
    /// A consumer or a follower has sent it for `view`, and its event in `sent` is that response.
    LongPoll,
}

#[derive(Debug, Default)]
pub struct Excerpt<'a> {
    pub rows: Vec<Row<'a>>,
    pub messages: Vec<Message<'a>>,
    /// How many rows have happened.
    pub present: usize,
    /// Whether the run has rows before the first and after the last.
    pub is_cut: (bool, bool),
    /// When the requests were sent that an earlier arrow stands for.
    pub repeats: Vec<engine::Time>,
    places: BTreeMap<u64, usize>,
    /// The appends of followers whose next fetch is not drawn, each with the place of the response that it came from.
    appends: Vec<(usize, &'a Event)>,
    /// The place of the message that arrived last.
    arrived: Option<usize>,
    long_polls: Vec<LongPoll<'a>>,
    /// A message has one row, where it is sent.
    is_level: bool,
}

impl<'a> Excerpt<'a> {
    /// A row has up to three events, so this makes at least `rows` rows on either side if there are that many.
    pub fn new(
        input: &Input<'a>,
        participants: &Participants,
        (past, future): (&[&'a Event], &[&'a Event]),
        rows: usize,
    ) -> Excerpt<'a> {
        let shown = |event: &&'a Event| participants.lane_of(event).map(|_| *event);
        let mut events: Vec<_> = past.iter().rev().filter_map(shown).take(rows * 3).collect();
        events.reverse();
        let happened = events.len();
        events.extend(future.iter().filter_map(shown).take(rows * 3));
        let is_cut = (happened == rows * 3, events.len() - happened == rows * 3);
        let mut excerpt = Excerpt { is_cut, is_level: participants.digest.is_some(), ..Excerpt::default() };
        if let Some(digest) = &participants.digest {
            excerpt.repeats.extend(digest.repeats());
            order_moments(&mut events);
            excerpt.long_polls.extend(events.iter().filter_map(|it| LongPoll::answered_by(input.run(), it, &events)));
        }
        for (nth, event) in events.iter().copied().enumerate() {
            excerpt.add_long_polls(participants, event);
            match crossed_response(&events[nth..]).filter(|_| excerpt.is_level) {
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
        let fresh = Row { lane, moment: event.moment, arrival: None, note: None };
        let is_open =
            !self.is_level && self.rows.last().is_some_and(|row| row.lane == lane && row.moment == event.moment);
        let note = match &event.kind {
            EventKind::MessageSent { message } if participants.ends(message) == Some((lane, lane)) => {
                Note::to_itself(message.api)
            }
            EventKind::MessageSent { message } => {
                let place = self.message(input, participants, message);
                if self.is_level {
                    self.end(place, event.moment);
                } else if !is_open {
                    self.rows.push(fresh);
                }
                return self.messages[place].sent = Some((event, self.rows.len() - 1));
            }
            EventKind::MessageArrived { message } | EventKind::MessageLost { message } => {
                let place = self.message(input, participants, message);
                self.mark_loss(input, event, place);
                (self.arrived, self.messages[place].ended) = (Some(place), Some(event.moment));
                if self.messages[place].ends.is_none() || !self.is_level {
                    self.end(place, event.moment);
                }
                if !self.is_level || self.messages[place].is_lost || !batches::is_discarded(input.run(), message) {
                    return;
                }
                notes::plain("Discards aborted records", Tone::Warn).or("Discards them")
            }
            // With a note on each follower, records would seem to pass from one follower to the next.
            EventKind::BatchReplicated { .. } => {
                let Some(place) = self.arrival_at(event) else { return };
                return if self.is_level {
                    self.add_next_fetch(place, event, event.moment)
                } else {
                    self.appends.push((place, event))
                };
            }
            EventKind::FollowerHighWatermarkAdvanced { .. } => {
                return self.pass_high_watermark(participants, event);
            }
            EventKind::Transaction(TransactionEvent::TransactionStateLogged { .. }) if self.is_level => {
                return self.rows.push(log_write(input, participants, event, lane));
            }
            _ => {
                if !is_open && self.arrival_at(event).is_none() {
                    self.add_retry(input, participants, event, lane);
                    self.add_next_fetches(event, lane);
                }
                note(input, participants, event, lane)
            }
        };
        let may_join = !self.is_level && note.kind != Kind::Crash;
        match self
            .rows
            .last_mut()
            .filter(|row| may_join && (row.lane, row.moment) == (lane, event.moment) && row.note.is_none())
        {
            Some(row) => row.note = Some((event, note)),
            None => self.rows.push(Row { note: Some((event, note)), ..fresh }),
        }
    }

    /// Marks a message that the network has lost, or in a figure a response for which nobody waits any longer.
    fn mark_loss(&mut self, input: &Input<'_>, end: &Event, place: usize) {
        let request = self.request_of(&self.messages[place]).filter(|_| self.is_level);
        let is_late = request.is_some_and(|it| history::has_timed_out(input.run(), it.view, end));
        let message = &mut self.messages[place];
        message.is_lost |= is_late || matches!(end.kind, EventKind::MessageLost { .. });
        if message.is_lost && self.is_level {
            message.tone = Tone::Bad;
            for name in &mut message.wordings {
                let what = if name == "OK" { "response" } else { name.as_str() };
                *name = format!("{} {what}", if is_late { "Late" } else { "Lost" });
            }
        }
    }

    /// Leaves the row of a level arrow to its arrival.
    fn defer(&mut self, input: &Input<'a>, participants: &Participants, event: &'a Event, view: &'a Rc<MessageView>) {
        let place = self.message(input, participants, view);
        self.messages[place].sent = Some((event, self.rows.len()));
        // A write that is drawn in between would seem to precede the acknowledgement.
        if view.api == Api::Produce {
            let trip = units::duration(view.arrives.since(view.sent.time).0);
            self.messages[place].contents.push(format!("sent {trip} earlier"));
        }
    }

    /// Whether the time of a row is known. A waiting fetch was sent at some time before it.
    pub fn is_timed(&self, row: &Row<'_>) -> bool {
        row.arrival.is_none_or(|place| self.messages[place].inferred != Some(Inferred::LongPoll))
    }

    /// The place of the message whose arrival has caused an event.
    fn arrival_at(&self, event: &Event) -> Option<usize> {
        self.arrived.filter(|place| self.messages[*place].ended == Some(event.moment))
    }

    /// Adds the row that has the head of a message's arrow.
    fn end(&mut self, place: usize, moment: Moment) {
        self.messages[place].ends = Some(self.rows.len());
        if self.is_level
            && let Some((_, row)) = &mut self.messages[place].sent
        {
            *row = self.rows.len();
        }
        self.rows.push(Row { lane: self.messages[place].lanes.1, moment, arrival: Some(place), note: None });
    }

    fn infer(&mut self, kind: Inferred, message: Message<'a>, (event, row): (&'a Event, usize), moment: Moment) {
        let sent = Some((event, if self.is_level { self.rows.len() } else { row }));
        self.messages.push(Message { sent, inferred: Some(kind), ended: Some(moment), ..message });
        self.end(self.messages.len() - 1, moment);
    }

    /// Adds the fetches that wait by this event, and the reason if it answers one.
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
                self.infer(Inferred::LongPoll, message, (answer, 0), event.moment);
            }
            if let Some(reason) = reason.as_ref().filter(|_| answer.index == event.index) {
                let note = Some((event, notes::plain(reason.as_str(), Tone::Warn)));
                self.rows.push(Row { lane: broker, moment: event.moment, arrival: None, note });
            }
        }
        self.long_polls = polls;
    }

    /// A follower's latest fetch among those that pass a test, unless its response is drawn.
    fn open_fetch(&self, follower: usize, test: impl Fn(&MessageView) -> bool) -> Option<&Message<'a>> {
        let mut own = self.messages.iter().filter(|it| it.lanes.0 == follower || it.lanes.1 == follower);
        let is_replica = |it: &Message<'_>| (it.lanes.1 == follower) == it.is_response();
        own.rfind(|it| followers::is_fetch(it.view) && is_replica(it) && test(it.view)).filter(|it| !it.is_response())
    }

    /// Adds the high watermark to the response with records that brings it. An empty response is not drawn.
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

    /// Retries of `WriteTxnMarkers` have no events, so the one that succeeds is drawn from the marker that it writes.
    fn add_retry(&mut self, input: &Input<'a>, participants: &Participants, event: &'a Event, lane: usize) {
        let Some(view) = retried_request(input, event) else { return };
        let Some(sender) = participants.coordinator(&view.from).filter(|sender| *sender != lane) else { return };
        let (row, moment) = (self.rows.len(), event.moment);
        if !self.is_level {
            self.rows.push(Row { lane: sender, moment, arrival: None, note: None });
        }
        let message =
            Message::new(view, (sender, lane), vec!["Retry".to_owned()], view.end.map_or(Tone::Ink, marker_tone));
        self.infer(Inferred::Retry, message, (event, row), moment);
    }

    /// A follower confirms an append by fetching again at once. Those requests have no events, so the ones that have
    /// just arrived are drawn when the high watermark advances.
    fn add_next_fetches(&mut self, event: &'a Event, leader: usize) {
        let EventKind::HighWatermarkAdvanced { partition, .. } = &event.kind else { return };
        for (place, append) in self.appends.clone() {
            let Message { view, lanes: (from, _), .. } = self.messages[place];
            let is_own = matches!(&append.kind, EventKind::BatchReplicated { partition: own, .. } if own == partition);
            let has_just_arrived = event.moment.time.since(view.arrives) <= view.arrives.since(view.sent.time);
            if from == leader && is_own && has_just_arrived {
                self.appends.retain(|(other, _)| *other != place);
                self.add_next_fetch(place, append, event.moment);
            }
        }
    }

    fn add_next_fetch(&mut self, response: usize, append: &'a Event, moment: Moment) {
        let Message { view, lanes: (leader, follower), ends: Some(row), .. } = self.messages[response] else { return };
        let EventKind::BatchReplicated { log_end_offset, .. } = &append.kind else { return };
        // A paused follower fetches only on command, and those requests have events.
        if self.request_of(&self.messages[response]).is_some_and(|it| it.inferred.is_none()) {
            return;
        }
        // One request confirms all batches of a response.
        if let Some(last) =
            self.messages.last_mut().filter(|it| self.is_level && it.inferred.is_some() && it.view.id == view.id)
        {
            let is_one_partition = view.batches.iter().all(|it| it.partition == view.batches[0].partition);
            return last.contents = Vec::from_iter(is_one_partition.then(|| format!("offset {log_end_offset}")));
        }
        let name = if self.is_level { "Fetch".to_owned() } else { format!("Fetch {log_end_offset}") };
        let mut message = Message::new(view, (follower, leader), vec![name], Tone::Ink);
        message.contents.push(format!("offset {log_end_offset}"));
        self.infer(Inferred::NextFetch, message, (append, row), moment);
    }

    /// The place of a message, which is added if it is new.
    fn message(&mut self, input: &Input<'a>, participants: &Participants, view: &'a Rc<MessageView>) -> usize {
        let place = *self.places.entry(view.id).or_insert(self.messages.len());
        if place < self.messages.len() {
            return place;
        }
        let details = view.is_response.then(|| input.run().archive.details(view));
        let is_tight = input.size.is_narrow() || (self.is_level && participants.lanes.len() > 4);
        let (wordings, tone) = match details.as_ref().map(|details| &details.error) {
            // These ask a client to wait or to rejoin, as part of the protocol.
            Some(Some(error))
                if self.is_level
                    && matches!(
                        &**error,
                        "REBALANCE_IN_PROGRESS" | "MEMBER_ID_REQUIRED" | "CONCURRENT_TRANSACTIONS"
                    ) =>
            {
                (vec![error.clone()], Tone::Warn)
            }
            Some(Some(error)) => (vec![error.clone()], Tone::Bad),
            Some(None) if followers::is_fetch(view) && !view.batches.is_empty() => {
                let words = if is_tight { "Records" } else { "Fetch response" };
                (vec![words.to_owned()], Tone::Dim)
            }
            Some(None) if input.subject.is_figure() => {
                (vec![answer(view, is_tight).to_owned()], if view.api == Api::Produce { Tone::Good } else { Tone::Dim })
            }
            // An empty fetch has no event, so this response is all that is seen of it.
            Some(None) if !view.batches.is_empty() => (vec![view.api.to_string()], Tone::Dim),
            Some(None) => (vec!["OK".to_owned()], Tone::Dim),
            None if is_routine(view.api) => {
                let name = view.api.to_string();
                let short = name.rsplit("Group").next().unwrap_or_default().to_owned();
                (vec![name, short], if self.is_level { Tone::Ink } else { Tone::Dim })
            }
            None => (
                vec![view.api.to_string()],
                view.end.filter(|_| !view.markers.is_empty()).map_or(Tone::Ink, marker_tone),
            ),
        };
        let request = details.and_then(|details| details.request);
        let contents = participants.digest.as_ref().map(|digest| contents::of(input, digest, view)).unwrap_or_default();
        let mut message = Message {
            request,
            contents,
            ..Message::new(view, participants.ends(view).unwrap_or_default(), wordings, tone)
        };
        if self.is_level && self.messages.iter().any(|earlier| is_retry(view, earlier.view)) {
            message.wordings.insert(0, "Produce (retry)".to_owned());
        }
        self.messages.push(message);
        place
    }

    /// The row at which the latest `EndTxn` so far was sent.
    pub fn latest_end_txn(&self) -> Option<usize> {
        let requests = self.messages.iter().filter(|it| it.view.api == Api::EndTxn && !it.view.is_response);
        requests.filter_map(|it| Some(it.sent?.1)).rfind(|row| *row < self.present)
    }

    /// The request that a response belongs to.
    pub fn request_of(&self, response: &Message<'_>) -> Option<&Message<'a>> {
        Some(&self.messages[*self.places.get(&response.request?)?])
    }
}

/// A state that a figure's coordinator writes: an arrow to the transaction log, or words if that has no lane.
fn log_write<'a>(input: &Input<'_>, participants: &Participants, event: &'a Event, coordinator: usize) -> Row<'a> {
    let log = participants.place(&TRANSACTION_LOG);
    let mut note = Note { writer: log.map(|_| coordinator), ..note(input, participants, event, coordinator) };
    if log.is_none() {
        note.wordings.insert(0, format!("Txn log: {}", note.wordings[0]));
    }
    Row { lane: log.unwrap_or(coordinator), moment: event.moment, arrival: None, note: Some((event, note)) }
}

fn note(input: &Input<'_>, participants: &Participants, event: &Event, lane: usize) -> Note {
    let (run, titled) = (input.run(), participants.lanes[lane].only_partition().map(|(partition, _)| partition));
    let mut note = Note::of(event, run.keys, &|partition: &TopicPartition| titled == Some(partition));
    let usual = &note.wordings[0];
    let longer = match &event.kind {
        _ if participants.digest.is_none() => batches::sequence_number(run, event)
            .filter(|_| input.subject.shows("sequence-numbers"))
            .map(|number| format!("{usual}, {number}")),
        EventKind::SendFailed { records, .. } if usual.starts_with("Timeout") => {
            contents::since_send(records.iter().map(|it| it.timestamp), event.moment.time)
                .map(|it| format!("{usual} {it}"))
        }
        EventKind::RecordsRead { .. } => history::repetition(run, event).map(|again| {
            note.tone = Tone::Bad;
            format!("{usual}{again}")
        }),
        EventKind::BatchAppended { .. } => usual.rsplit_once(" at ").map(|(what, at)| format!("{what} at offset {at}")),
        EventKind::Transaction(TransactionEvent::LastStableOffsetAdvanced { last_stable_offset, .. }) => {
            Some(format!("Last stable offset {last_stable_offset}"))
        }
        EventKind::Group(GroupEvent::MemberRemoved { member, reason: RemovalReason::SessionExpired, .. }) => {
            contents::member_name(run, member).and_then(|name| {
                let silence = event.moment.time.since(participants.digest.as_ref()?.last_heard(name, event.moment)?);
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
    // The arrows are the point, and a state in between should not outshine them.
    if participants.digest.is_some() && note.tone == Tone::Warn {
        note.kind = Kind::Plain;
    }
    if participants.digest.is_some() && history::ends_initial_delay(run, event) {
        note.kind = Kind::InitialJoin;
    }
    Note { badge: batches::badge(run, event), ..note }
}

/// The response that the first event sends, if its client sends another request while it is under way. Drawn where it
/// is sent, it would seem to be known by then.
fn crossed_response<'a>(events: &[&'a Event]) -> Option<&'a Rc<MessageView>> {
    let sent = |event: &'a Event| match &event.kind {
        EventKind::MessageSent { message } if message.api != Api::Fetch => Some(message),
        _ => None,
    };
    let response = sent(events.first()?).filter(|it| it.is_response && !matches!(it.to, NodeId::Broker { .. }))?;
    let arrival = events
        .iter()
        .position(|it| matches!(&it.kind, EventKind::MessageArrived { message } if message.id == response.id))?;
    events[..arrival].iter().copied().filter_map(sent).any(|it| it.from == response.to).then_some(response)
}

fn is_retry(request: &MessageView, earlier: &MessageView) -> bool {
    let record = |it: &MessageView| {
        Some(it.batches.first().filter(|_| it.api == Api::Produce && !it.is_response)?.records.first()?.id)
    };
    record(request).is_some() && record(request) == record(earlier)
}

/// With `acks=1` a leader answers the producer and its followers at the same moment. Drawn last, the producer's
/// response would seem to wait for theirs. And a poll timeout precedes what the consumer does about it.
fn order_moments(events: &mut [&Event]) {
    let sends =
        |event: &Event, api: Api| matches!(&event.kind, EventKind::MessageSent { message } if message.api == api);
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

/// What a successful response brings. A figure says it on the arrow, because a saved picture cannot be clicked.
fn answer(response: &MessageView, is_tight: bool) -> &'static str {
    match response.api {
        Api::Metadata => "Leaders",
        _ if response.batches.is_empty() => "OK",
        Api::Fetch if !is_tight => "Fetch response",
        _ => "Records",
    }
}

/// The coordinator's request for the marker that this event appends, if that request was lost or refused earlier.
fn retried_request<'a>(input: &Input<'a>, event: &Event) -> Option<&'a MessageView> {
    let EventKind::Transaction(TransactionEvent::MarkerAppended { partition, producer_id, .. }) = &event.kind else {
        return None;
    };
    let run = input.run();
    let id = run.last.transactions.iter().find(|known| known.producer_id == *producer_id)?.coordinator?;
    let mut earlier = run.events().rev().skip_while(|other| other.index > event.index);
    let (request, ended) = earlier.find_map(|other| match &other.kind {
        EventKind::MessageArrived { message } | EventKind::MessageLost { message }
            if message.markers.contains(partition) =>
        {
            Some((&**message, other.moment.time))
        }
        _ => None,
    })?;
    (ended < event.moment.time && request.from == NodeId::Broker { id }).then_some(request)
}

impl<'a> Message<'a> {
    fn new(view: &'a MessageView, lanes: (usize, usize), wordings: Vec<String>, tone: Tone) -> Message<'a> {
        let (sent, ends, ended, inferred, request) = (None, None, None, None, None);
        Message {
            view,
            lanes,
            sent,
            ends,
            ended,
            is_lost: false,
            inferred,
            request,
            wordings,
            tone,
            contents: Vec::new(),
        }
    }

    pub fn is_response(&self) -> bool {
        self.view.is_response && self.inferred.is_none()
    }
}

impl Row<'_> {
    pub fn kind(&self) -> Option<Kind> {
        self.note.as_ref().map(|(_, note)| note.kind)
    }
}
