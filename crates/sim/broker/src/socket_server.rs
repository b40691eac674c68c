//! Reads one request at a time from each producer's connection.
//!
//! Follows `SocketServer` and `Selector` of Kafka 4.3.1. A connection is muted from when a request is read until its
//! response is sent, or with `acks=0` until its append. Later requests of any kind wait in the socket, and the
//! broker's timeout for them has not started.
//!
//! Simplified: only producers' requests wait for earlier ones on their connection. In Kafka a consumer's Metadata or
//! ListOffsets request can also wait up to `fetch.max.wait.ms` behind its fetch, and a heartbeat behind a commit.
//!
//! Simplified: a socket holds any number of unread requests. In Kafka its buffers fill up, and then the client waits.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use protocol::event::{Api, EventKind, MessageView};
use protocol::ids::Target;
use protocol::message::Payload;
use protocol::time::Time;
use replication::context::Context;
use runtime::outbox::Outbox;
use runtime::sockets::ConnectionId;

/// A muted connection is not read, so the broker misses that its producer has closed it. The first response after
/// that gets a TCP reset, and writing the second fails.
///
/// Simplified: a broker responds to two requests on a connection that the producer has closed, and drops the others.
/// On a slow network Kafka can handle more before the TCP reset arrives.
const RESPONSES_AFTER_CLOSE: usize = 2;

/// The producers' connections to one broker. An idle connection has no state.
#[derive(Clone, Debug, Default)]
pub(crate) struct SocketServer {
    muted: Vec<Muted>,
    /// A connection for each response that was sent after its producer had closed it, with the time.
    resets: Vec<(ConnectionId, Time)>,
    /// When each producer, by number, learns that the broker has closed its last connection.
    closed: BTreeMap<u32, Time>,
    /// Requests with `acks=0` that have just been handled.
    finished: Vec<u64>,
}

/// A connection whose request is being handled.
#[derive(Clone, Debug)]
struct Muted {
    connection: ConnectionId,
    producer: u32,
    request: Rc<MessageView>,
    unread: VecDeque<Unread>,
    /// When it last carried a Produce response, and whether another response followed at once.
    last_produce_response: Option<(Time, bool)>,
}

impl Muted {
    fn note_response(&mut self, now: Time) {
        match &mut self.last_produce_response {
            Some((at, is_followed)) if *at == now => *is_followed = true,
            last if self.request.api == Api::Produce => *last = Some((now, false)),
            _ => {}
        }
    }
}

/// A request that waits in a socket.
#[derive(Clone, Debug)]
pub(crate) struct Unread {
    pub message: Rc<MessageView>,
    pub payload: Rc<Payload>,
    /// The event of its arrival.
    pub cause: Option<u64>,
}

impl SocketServer {
    /// Takes a request from the network. Returns whether the broker reads it now.
    pub fn receive(
        &mut self,
        connection: ConnectionId,
        message: &Rc<MessageView>,
        payload: &Rc<Payload>,
        outbox: &mut Outbox,
    ) -> bool {
        let Some(Target::Producer(producer)) = payload.sender() else { return true };
        let message = Rc::clone(message);
        if self.is_dropped(&message, producer, connection) {
            outbox.emit(EventKind::MessageLost { message });
            return false;
        }
        if let Some(muted) = self.muted.iter_mut().find(|muted| muted.connection == connection) {
            muted.unread.push_back(Unread { message, payload: Rc::clone(payload), cause: outbox.cause });
            return false;
        }
        let unread = VecDeque::new();
        self.muted.push(Muted { connection, producer, request: message, unread, last_produce_response: None });
        true
    }

    /// Ends a request with `acks=0`, which has no response.
    pub fn finish(&mut self, request: &MessageView) {
        self.finished.push(request.id);
    }

    /// Closes the connection of a failed request with `acks=0`, which has no response that could report the error. The
    /// Admin client's single requests have no connection to keep.
    pub fn close_connection(&mut self, message: &MessageView, sender: Target, cx: &Context, outbox: &mut Outbox) {
        if let Target::Producer(number) = sender {
            self.closed.insert(number, outbox.close_connection(cx.id, message, sender));
        }
    }

    /// Unmutes the connections whose request has ended, until one of them has another request.
    #[inline]
    pub fn poll(&mut self, outbox: &mut Outbox) -> Option<Unread> {
        loop {
            let responded = outbox.next_responded();
            let request = responded.or_else(|| self.finished.pop())?;
            let Some(index) = self.muted.iter().position(|muted| muted.request.id == request) else { continue };
            if responded.is_some() {
                self.muted[index].note_response(outbox.now());
                self.count_reset(index, outbox);
            }
            if let Some(next) = self.read_next(index, outbox) {
                return Some(next);
            }
        }
    }

    /// A connection has broken at a Produce response. If another was right behind it, that one gets the TCP reset.
    pub fn break_at(&mut self, producer: u32, response: &MessageView) {
        let followed = Some((response.sent.time, true));
        let broken = self.muted.iter().filter(|it| it.producer == producer && it.last_produce_response == followed);
        self.resets.extend(broken.map(|muted| (muted.connection, response.arrives)));
    }

    /// Notes a response on a connection that its producer has closed.
    fn count_reset(&mut self, index: usize, outbox: &Outbox) {
        let (Muted { connection, producer, request, .. }, now) = (&self.muted[index], outbox.now());
        // Requests that are handled as they arrive are all ahead of the reset.
        if request.arrives < now && outbox.is_reset(request, *producer, *connection) {
            // A broker that resumes gets its backlog within one instant, so older idle connections are finished.
            self.resets.retain(|(old, at)| *at == now || self.muted.iter().any(|muted| muted.connection == *old));
            self.resets.push((*connection, now));
        }
    }

    fn read_next(&mut self, index: usize, outbox: &mut Outbox) -> Option<Unread> {
        let Muted { connection, producer, .. } = self.muted[index];
        while let Some(next) = self.muted[index].unread.pop_front() {
            if !self.is_dropped(&next.message, producer, connection) {
                self.muted[index].request = Rc::clone(&next.message);
                return Some(next);
            }
            outbox.emit(EventKind::MessageLost { message: next.message });
        }
        self.muted.swap_remove(index);
        None
    }

    /// Whether the broker has closed the connection of a request.
    fn is_dropped(&self, message: &MessageView, producer: u32, connection: ConnectionId) -> bool {
        self.closed.get(&producer).is_some_and(|noticed| message.sent.time <= *noticed)
            || self.resets.iter().filter(|(reset, _)| *reset == connection).count() >= RESPONSES_AFTER_CLOSE
    }

    /// The Produce requests that wait in sockets.
    pub fn unread_produces(&self) -> impl Iterator<Item = &Rc<MessageView>> {
        let unread = self.muted.iter().flat_map(|muted| &muted.unread).map(|unread| &unread.message);
        unread.filter(|message| message.api == Api::Produce)
    }

    /// Rough size in bytes of what a checkpoint copies.
    pub fn own_bytes(&self) -> u64 {
        let muted = self.muted.iter().map(|muted| size_of::<Muted>() + muted.unread.len() * size_of::<Unread>());
        (muted.sum::<usize>() + (self.resets.len() + self.closed.len()) * 16) as u64
    }
}
