//! What the clients of the broker views have in common.

use engine::snapshot::{ClientProcess, ProducerSnapshot, ProducerState};
use parts::client::State;
use parts::wire::Look;
use picture::{Item, ItemId, Tone};
use viewkit::Input;
use viewkit::layout::Attention;
use world::{Client, Connection, LaneKey, Wire};

use crate::folding;

/// Clients that only reserve their room. At most `count` of them have a rank, and so can be drawn.
pub fn reserved(
    input: &Input<'_>,
    attention: &Attention,
    names: &[&str],
    id: fn(&str) -> ItemId,
    count: usize,
) -> Vec<Client> {
    let subject = input.subject;
    let ids = Vec::from_iter(names.iter().map(|name| id(name)));
    let drawn = folding::kept(attention, &ids, count);
    let faces = subject.faces(names);
    let mut clients = Vec::new();
    for (index, (name, face)) in names.iter().zip(faces).enumerate() {
        let id = ids[index].to_string();
        let rank = drawn.contains(&index).then(|| attention.rank(&ids[index]).map_or(256, u16::from));
        let item = Item::new(&id).named(&id, Tone::Ink);
        let mut client = Client::new(item, name, subject.label(name), face, rank);
        client.is_selected = subject.selection.as_ref() == Some(&id);
        clients.push(client);
    }
    clients
}

/// The wire between a client and one lane.
pub fn connection(client: &str, lane: LaneKey, is_writing: bool, look: Look) -> Connection {
    let wire = |kind: &str| Wire { item: Item::new(format!("{kind}:{client}")), look };
    Connection { topic: lane.0, is_writing, whole: wire("wires"), lanes: vec![(lane, wire("wire"))] }
}

pub fn producer_state(now: &ProducerSnapshot) -> State {
    match (now.process, now.state) {
        (ClientProcess::Crashed, _) => State::Crashed,
        (ClientProcess::Frozen, _) => State::Paused,
        (_, ProducerState::Closed) => State::Absent,
        _ => State::Running,
    }
}
