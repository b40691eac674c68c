//! Describes the wires between a client and a topic. Each stands for the network link to a partition's leader.

use engine::NodeId;
use engine::event::LinkState;
use messages::tr;
use parts::wire::Look;
use picture::{Item, ItemId};
use viewkit::logs::Log;
use world::{Connection, Wire};

use crate::model::Model;

/// The wires of a client to some logs of a topic, each with the look that its traffic gives it.
///
/// `earlier` are the client's other connections.
pub fn connection(
    model: &Model<'_>,
    client: &NodeId,
    topic: usize,
    logs: &[(Log<'_>, Look)],
    earlier: &[Connection],
) -> Connection {
    let usual = logs.iter().map(|(_, look)| *look).max().unwrap_or_default().min(Look::Resting);
    let is_writing = matches!(client, NodeId::Producer { .. });
    let mut whole = wire(model, client, None, usual);
    if earlier.iter().any(|other| other.whole.item.id == whole.item.id) {
        whole.item = Item::new(format!("wires:{}:{}", model.topics[topic].name, whole.item.id));
    }
    let lanes = logs.iter().map(|(log, look)| ((topic, log.number), wire(model, client, Some(log), *look))).collect();
    Connection { topic, is_writing, whole, lanes }
}

/// The wire to one log, or else to the whole cluster. Where it has a card, its id is `link:PARTITION:CLIENT`.
fn wire(model: &Model<'_>, client: &NodeId, log: Option<&Log<'_>>, usual: Look) -> Wire {
    // Find the links between the client and the leader in both directions. Without a log, any broker counts.
    let leader = log.and_then(|log| log.state?.leader);
    let is_end = |node: &NodeId| matches!(node, NodeId::Broker { id } if log.is_none() || leader == Some(*id));
    let links = model.run.snapshot.links.iter().filter(|_| model.input.subject.symptom.is_none());
    let own =
        links.filter(|link| (link.from == *client && is_end(&link.to)) || (link.to == *client && is_end(&link.from)));
    let states = Vec::from_iter(own.map(|link| &link.link));

    // A fault takes priority over the selection, and a cut link over a slow one.
    let name = client.in_commands();
    let partition = log.map_or("", |log| &log.name);
    let id = ItemId::Link { partition: partition.to_owned(), client: name.clone() }.to_string();
    let is_on_path = log.is_some_and(|log| model.input.subject.followed_offset(&log.name).is_some());
    let (look, state) = if states.contains(&&LinkState::Cut) {
        (Look::Cut, Some(tr!("cut" as "network link")))
    } else if states.iter().any(|state| matches!(state, LinkState::Slow { .. })) {
        (Look::Slow, Some(tr!("slow" as "network link")))
    } else if model.input.subject.selection.as_ref() == Some(&id) || is_on_path {
        (Look::Accented, None)
    } else {
        (usual, None)
    };
    let Some(card) = model.input.subject.changes.card(&id) else {
        return Wire { item: Item::new(format!("wire:{partition}:{name}")), look };
    };

    // The label names both ends and the fault for screen readers.
    let client = model.input.subject.label(&name);
    let mut label = match log {
        Some(_) => tr!("Link between {client} and the leader of {partition}"),
        None => tr!("Link between {client} and the brokers"),
    };
    label.extend(state.map(|state| tr!(", {detail}", detail = state)));
    Wire { item: Item::new(id).label(label).on_click(card), look }
}
