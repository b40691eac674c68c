//! The cards of consumers and groups.

use course::Protocol;
use engine::group::GroupType;
use engine::scenario::ConsumerSpec;
use engine::snapshot::{ClientProcess, ConsumerSnapshot};
use engine::{Command, Snapshot};
use player::Player;

use super::{Card, Effect, Offer};
use crate::{Entity, clients};

const PROTOCOLS: [(Protocol, &str); 3] =
    [(Protocol::Eager, "Eager"), (Protocol::Cooperative, "Cooperative"), (Protocol::Consumer, "KIP-848")];

pub fn consumer(player: &Player, snapshot: &Snapshot, name: &str) -> Option<Card> {
    let consumer = snapshot.consumers.iter().rfind(|consumer| &*consumer.name == name)?;
    let membership = consumer.membership.as_ref();
    let is_share = membership.is_some_and(|membership| membership.protocol == GroupType::Share);
    let has_ended = clients::has_ended(consumer);
    let detail = match (consumer.process, membership) {
        (ClientProcess::Crashed, _) => "Crashed".to_owned(),
        (ClientProcess::Frozen, _) => "Frozen".to_owned(),
        _ if consumer.error.is_some() => "Failed".to_owned(),
        _ if has_ended => "Closed".to_owned(),
        (_, Some(membership)) => format!("Member of {}", membership.group),
        (_, None) => "No group".to_owned(),
    };
    let start = || match is_share {
        true => clients::share_consumer(player.timeline(0), name).map(Command::ShareConsumer),
        false => clients::consumer(player.timeline(0), name).map(Command::Consumer),
    };
    let restart = has_ended.then(start).flatten().map(|start| Offer::new("Restart", [start]));
    let mut offers: Vec<Offer> = views::of_consumer(consumer, is_share).iter().map(Offer::of_view).collect();
    offers.sort_by_key(|offer| !offer.is_fault());
    let card = Card::new(Entity::Consumer(name.to_owned()), name, detail).with("", offers).with("", restart);
    let protocols = membership.map(|membership| protocols(player, snapshot, &membership.group));
    Some(card.with("Group's protocol", protocols.unwrap_or_default()))
}

pub fn group(player: &Player, snapshot: &Snapshot, name: &str) -> Option<Card> {
    let group = snapshot.groups.iter().find(|group| &*group.group == name)?;
    let detail = format!("{}, {}", group.state.name(), units::count(group.members.len(), "member"));
    let card = Card::new(Entity::Group(name.to_owned()), format!("Group {name}"), detail);
    Some(card.with("Rebalance protocol", protocols(player, snapshot, name)))
}

/// Restarts all members with another protocol. They stop together, because eager and cooperative members that have no
/// assignor in common cannot be in one group.
fn protocols(player: &Player, snapshot: &Snapshot, group: &str) -> Vec<Offer> {
    let is_member = |consumer: &&ConsumerSnapshot| {
        !clients::has_ended(consumer) && consumer.membership.as_ref().is_some_and(|own| &*own.group == group)
    };
    let members = snapshot.consumers.iter().filter(is_member);
    let specs = clients::consumers(player.timeline(0));
    let members: Vec<_> = members.filter_map(|member| Some((member, specs.get(&*member.name)?))).collect();
    let offer = |(protocol, label): (Protocol, &str)| {
        let stops = members.iter().filter_map(|(member, _)| clients::stop_consumer(member));
        let starts = members.iter().map(|(_, spec)| {
            let mut spec = ConsumerSpec::clone(spec);
            protocol.ask_for(&mut spec);
            Command::Consumer(spec)
        });
        let is_chosen = members.iter().all(|(_, spec)| Protocol::of_member(spec) == protocol);
        Offer::new(label, stops.chain(starts).collect::<Vec<_>>()).unless(is_chosen, Effect::Chosen)
    };
    PROTOCOLS.into_iter().filter(|_| !members.is_empty()).map(offer).collect()
}
