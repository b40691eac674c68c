//! Simplifies the requests for the sequence diagram. It hides routine setup requests, merges repeated requests, and
//! assigns each request to one of a broker's roles.
//!
//! A lifeline is the vertical line of one participant.

use std::collections::BTreeMap;
use std::rc::Rc;

use engine::event::{Api, MessageView};
use engine::group::{GroupEvent, GroupState, GroupType};
use engine::transaction::{TransactionEvent, TransactionState};
use engine::{Event, EventKind, MessageDetails, Moment, NodeId, Time};
use viewkit::Archive;

use super::interests::Interests;
use super::notes::{self, Site};

/// The errors that clients receive while a new cluster's internal topics are being created and loaded.
const STARTUP_ERRORS: [&str; 3] = ["COORDINATOR_NOT_AVAILABLE", "COORDINATOR_LOAD_IN_PROGRESS", "NOT_COORDINATOR"];

/// The role of a node that a lifeline represents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Service {
    Main,
    Groups,
    Transactions,
    /// Answers the requests that clients can send to any broker, such as Metadata and FindCoordinator.
    Lookups,
}

/// A request and its response.
#[derive(Debug)]
struct Exchange {
    request: Rc<MessageView>,
    asked: Rc<MessageDetails>,
    answered: Option<Rc<MessageDetails>>,
    /// The roles of the request's sender and receiver.
    services: (Service, Service),
    /// The number of state changes, such as crashes or group state changes, before this request.
    phase: usize,
    follows_broker_fault: bool,
    is_hidden: bool,
    /// The times at which the request was repeated with the same result.
    repeats: Vec<Time>,
}

#[derive(Debug)]
pub struct Digest {
    pub interests: Interests,
    exchanges: Vec<Exchange>,
    /// Maps a request or response id to the index of its exchange.
    places: BTreeMap<u64, usize>,
    pub omits_setup: bool,
    /// The clean broker shutdowns. A broker is fenced at the end of a clean shutdown, but the diagram hides that event.
    clean_stops: Vec<(u32, Time)>,
}

pub fn field<'a>(details: &'a MessageDetails, name: &str) -> Option<&'a str> {
    details.fields.iter().find(|(own, _)| *own == name).map(|(_, value)| value.as_str())
}

fn services(api: Api, client: &NodeId, asked: &MessageDetails) -> (Service, Service) {
    let is_of_offsets = field(asked, "partitions").is_some_and(|it| it.starts_with("__") && !it.contains(','));
    let log = if is_of_offsets { Service::Groups } else { Service::Main };
    let server = match api {
        Api::WriteTxnMarkers => return (Service::Transactions, log),
        Api::AddPartitionsToTxn if matches!(client, NodeId::Broker { .. }) => return (log, Service::Transactions),
        Api::Metadata | Api::FindCoordinator => Service::Lookups,
        Api::InitProducerId if field(asked, "transactional_id") == Some("null") => Service::Lookups,
        Api::InitProducerId | Api::AddPartitionsToTxn | Api::AddOffsetsToTxn | Api::EndTxn => Service::Transactions,
        api if api == Api::TxnOffsetCommit || super::scope::is_of_groups(api) => Service::Groups,
        _ => Service::Main,
    };
    (Service::Main, server)
}

impl Digest {
    pub fn new(events: &[&Event], archive: &Archive, interests: Interests) -> Digest {
        let (exchanges, places, clean_stops) = Default::default();
        let mut digest = Digest { interests, exchanges, places, omits_setup: false, clean_stops };
        // Matching requests to responses is slow, because reading a message's fields replays the simulation.
        if interests.roles || !interests.everything {
            digest.pair(events, archive);
        }
        if !digest.interests.everything {
            (0..digest.exchanges.len()).for_each(|place| digest.judge(place));
        }
        digest
    }

    fn pair(&mut self, events: &[&Event], archive: &Archive) {
        let mut phase = 0;
        let mut follows_broker_fault = false;
        for event in events {
            // Other events only update the context in which later requests are judged.
            let EventKind::MessageSent { message } = &event.kind else {
                if let EventKind::BrokerStopped { broker, is_clean: true } = event.kind {
                    self.clean_stops.push((broker, event.moment.time));
                }
                let site = notes::site(event);
                follows_broker_fault |= matches!(site, Some(Site::Process(NodeId::Broker { .. })));

                // A state change starts a new phase, so that requests before and after it are not merged.
                let is_change = matches!(
                    event.kind,
                    EventKind::Group(_) | EventKind::Transaction(_) | EventKind::LeaderElected { .. }
                );
                phase += usize::from((is_change && self.shows(event)) || matches!(site, Some(Site::Process(_))));
                continue;
            };

            // A request opens an exchange, and its response completes it.
            let details = archive.details(message);
            if !message.is_response {
                self.places.insert(message.id, self.exchanges.len());
                self.exchanges.push(Exchange {
                    request: Rc::clone(message),
                    services: services(message.api, &message.from, &details),
                    asked: details,
                    answered: None,
                    phase,
                    follows_broker_fault,
                    is_hidden: false,
                    repeats: Vec::new(),
                });
            } else if let Some(place) = details.request.and_then(|id| self.places.get(&id).copied()) {
                self.places.insert(message.id, place);
                self.exchanges[place].answered = Some(details);
            }
        }
    }

    fn judge(&mut self, place: usize) {
        let (earlier, [own, later @ ..]) = self.exchanges.split_at_mut(place) else { return };
        let request = Rc::clone(&own.request);
        let is_working = |it: &Exchange| it.request.from == request.from && !it.is_lookup();
        let is_first_lookup = own.is_lookup() && !earlier.iter().any(is_working);
        let from = self.interests.from;

        // A producer refreshes its metadata after a fault even if it has nothing more to send.
        let is_idle_refresh = request.api == Api::Metadata
            && own.follows_broker_fault
            && !is_first_lookup
            && !self.interests.setup
            && matches!(request.from, NodeId::Producer { .. })
            && !later.iter().any(is_working);
        own.is_hidden = is_idle_refresh || own.is_setup(&self.interests, is_first_lookup);
        if own.is_hidden {
            self.omits_setup |= request.sent.time >= from;
            return;
        }

        // Compare the request with the sender's previous visible request of the same API, and hide one if they match.
        let is_alike = |it: &&mut Exchange| it.request.from == request.from && it.request.api == request.api;
        let Some(before) =
            earlier.iter_mut().filter(|it| !it.is_hidden && it.request.sent.time >= from).rfind(is_alike)
        else {
            return;
        };
        if is_first_lookup && before.asked.fields == own.asked.fields {
            // The client uses only the last response, so hide the earlier exchange.
            before.is_hidden = true;
            self.omits_setup = true;
        } else if own.is_repeat_of(before) {
            before.repeats.push(request.sent.time);
            own.is_hidden = true;
        }
    }

    fn exchange(&self, message: &MessageView) -> Option<&Exchange> {
        self.exchanges.get(*self.places.get(&message.id)?)
    }

    pub fn shows(&self, event: &Event) -> bool {
        match &event.kind {
            EventKind::RecordPartitioned { .. } => self.interests.sends,
            _ if self.interests.everything => true,
            EventKind::MessageSent { message }
            | EventKind::MessageArrived { message }
            | EventKind::MessageLost { message } => match self.exchange(message) {
                Some(exchange) => !exchange.is_hidden,
                None => message.from != NodeId::Controller || self.interests.setup,
            },
            EventKind::BrokerFenced { broker } => !self
                .clean_stops
                .iter()
                .any(|(id, time)| id == broker && time.0.abs_diff(event.moment.time.0) < units::SECOND),
            EventKind::Group(GroupEvent::CommitReturned { error: Some(error), .. }) => {
                self.interests.reading || !error.exception.starts_with("Retriable")
            }
            EventKind::Group(GroupEvent::GroupStateChanged { group_type: GroupType::Share, .. }) => {
                !self.interests.reading
            }
            EventKind::Transaction(TransactionEvent::LastStableOffsetAdvanced { .. }) => self.interests.reading,
            EventKind::Group(GroupEvent::GroupStateChanged { before: None, state: GroupState::Empty, .. })
            | EventKind::Transaction(
                TransactionEvent::TransactionStateChanged {
                    state: TransactionState::PrepareCommit | TransactionState::PrepareAbort,
                    ..
                }
                | TransactionEvent::CallReturned { error: None, .. },
            ) => false,
            _ => true,
        }
    }

    /// Returns the roles of a message's sender and receiver.
    pub fn services(&self, message: &MessageView) -> (Service, Service) {
        if !self.interests.roles {
            return (Service::Main, Service::Main);
        }
        let unpaired = || services(message.api, &message.to, &MessageDetails::default());
        let (client, server) = self.exchange(message).map_or_else(unpaired, |it| it.services);
        if message.is_response { (server, client) } else { (client, server) }
    }

    pub fn repeats(&self) -> impl Iterator<Item = Time> {
        self.exchanges.iter().flat_map(|it| &it.repeats).copied()
    }

    /// Returns when the coordinator last received a request from a consumer.
    pub fn last_heard(&self, consumer: &str, before: Moment) -> Option<Time> {
        let is_own = |it: &MessageView| matches!(&it.from, NodeId::Consumer { name } if **name == *consumer);
        let mut answered = self.exchanges.iter().filter(|it| it.answered.is_some() && it.services.1 == Service::Groups);
        Some(answered.rfind(|it| is_own(&it.request) && it.request.sent < before)?.request.arrives)
    }

    /// Returns a text such as "5× every 3.0 s" if the request has been repeated by `now`.
    pub fn repetition(&self, request: &MessageView, now: Time) -> Option<String> {
        let repeats = &self.exchange(request)?.repeats;
        let count = repeats.iter().filter(|time| **time <= now).count();
        let since = |time: Time| time.since(request.sent.time).0;
        let span = since(*repeats[..count].last()?);
        let first = since(repeats[0]);
        let is_periodic = self.exchange(request)?.services.1 == Service::Groups
            && (count > 1 || super::scope::is_routine(request.api))
            && (1..).zip(&repeats[..count]).all(|(nth, time)| since(*time).abs_diff(first * nth) < span / 50);
        if first >= units::SECOND && is_periodic {
            Some(format!("{}× every {}", count + 1, units::duration(first)))
        } else {
            Some(format!("{}× in {}", count + 1, units::duration(span)))
        }
    }
}

impl Exchange {
    fn is_lookup(&self) -> bool {
        self.services.1 == Service::Lookups
    }

    fn is_setup(&self, interests: &Interests, is_first_lookup: bool) -> bool {
        let error = self.answered.as_ref().and_then(|it| it.error.as_deref()).unwrap_or_default();
        let is_internal = field(&self.asked, "partition").is_some_and(|it| it.starts_with("__"));
        match self.request.api {
            _ if is_internal || (STARTUP_ERRORS.contains(&error) && !self.follows_broker_fault) => true,
            Api::CreateTopics if self.request.from != NodeId::Admin => true,
            _ if self.request.to == NodeId::Controller || self.request.from == NodeId::Admin => {
                !interests.setup || self.request.sent.time == Time::ZERO
            }
            _ if interests.setup => false,
            Api::JoinGroup => error == "MEMBER_ID_REQUIRED",
            Api::InitProducerId if is_first_lookup => !interests.idempotence || interests.lost_response,
            Api::Metadata if is_first_lookup => !interests.lookups || interests.coordinators,
            Api::ShareGroupHeartbeat if interests.reading && error.is_empty() => {
                self.answered.as_ref().and_then(|it| field(it, "assignment")).is_none_or(|it| it == "none")
            }
            Api::Metadata => (interests.coordinators || interests.idempotence) && !self.follows_broker_fault,
            Api::FindCoordinator => !interests.lookups && (is_first_lookup || !self.follows_broker_fault),
            Api::ListOffsets => !interests.positions,
            Api::OffsetFetch => !interests.reading && !interests.lookups,
            Api::OffsetCommit => {
                let is_at_start =
                    field(&self.asked, "offsets").is_some_and(|all| all.split(", ").all(|it| it.ends_with(": 0")));
                (is_at_start || !interests.reading) && error.is_empty()
            }
            Api::InitializeShareGroupState | Api::ReadShareGroupState | Api::WriteShareGroupState => true,
            _ => false,
        }
    }

    fn is_repeat_of(&self, other: &Exchange) -> bool {
        let record = |it: &Exchange| Some(it.request.batches.first()?.records.first()?.id);
        let error = self.answered.as_ref().and_then(|it| it.error.as_ref());
        let carries_records =
            matches!(self.request.api, Api::Produce | Api::Fetch | Api::ShareFetch | Api::ShareAcknowledge);
        (error.is_some() || !carries_records)
            && (self.is_lookup() || self.request.to == other.request.to)
            && (self.phase, record(self), &self.asked.fields) == (other.phase, record(other), &other.asked.fields)
            && self.answered.as_ref().map(|it| &it.fields) == other.answered.as_ref().map(|it| &it.fields)
    }
}
