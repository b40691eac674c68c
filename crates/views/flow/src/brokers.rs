//! Describes the brokers, each with its replicas of the partitions in view.

use engine::scenario::Brokers;
use engine::snapshot::{BrokerSnapshot, BrokerState, TransactionSnapshot};
use engine::{Command, Snapshot};
use messages::{list, tr, trn};
use moves::actions::{self, Verb};
use parts::frame::{self, Frame};
use parts::{Status, tag};
use picture::{Icon, Item, ItemId, Tone};
use viewkit::buttons::is_listed;
use viewkit::layout::Attention;
use viewkit::logs::Topic;
use viewkit::terms::Term;
use viewkit::{Input, Offers, events, explain, status};
use world::{Broker, Tag};

use crate::layers::Layers;
use crate::model::Model;
use crate::{lanes, waits};
use engine::transaction::{ClientState, TransactionState};

const BUTTONS: [&[Verb]; 3] =
    [&[Verb::Kill, Verb::Start], &[Verb::Stop, Verb::Unfreeze], &[Verb::Isolate, Verb::Reconnect]];
/// More replicas than this could not be read, so they are only counted.
const TAGS_MAX: usize = 32;

/// Whether the picture has brokers. They appear if they are asked for, if one is in trouble, or if there is nothing else.
pub fn matter(model: &Model<'_>) -> bool {
    let subject = model.input.subject;
    let run = model.run;
    let is_broker =
        |name: &String| matches!(name.parse(), Ok(ItemId::Broker(_) | ItemId::BrokerPart(..) | ItemId::Rack(_)));
    let has_broker_down = |snapshot: &Snapshot| snapshot.brokers.iter().any(|it| it.state != BrokerState::Running);
    let is_about_clients = model.producers.iter().any(|producer| model.is_focused(producer.name))
        || model.consumers.iter().any(|consumer| model.is_focused(consumer.name))
        || model.readers.iter().any(|reader| model.is_focused(reader.name))
        || model.is_scaled
        || model.followed.is_some();
    let has_all_controls = subject.adjustable.is_none() && model.may_command();
    let has_no_clients = model.producers.is_empty() && model.consumers.is_empty() && !model.layers.backlog;
    model.layers.brokers
        || subject.names_layer("replicas")
        || subject.selection.iter().chain(&subject.named).any(is_broker)
        || (model.layers.followers && !is_about_clients)
        || (model.layers.offers_brokers && (has_all_controls || has_no_clients) && !is_about_clients)
        || has_broker_down(run.snapshot)
        || (model.input.shows_future && has_broker_down(run.last))
}

pub fn all(input: &Input<'_>, layers: Layers, topics: &[Topic<'_>]) -> Vec<Broker> {
    let attention = Attention::new(input);
    let present = input.run().snapshot.brokers.iter().filter(|broker| !has_left(input, broker));
    let describe = |broker: &BrokerSnapshot| {
        let is_running = broker.state == BrokerState::Running;
        let rank = attention.rank(&ItemId::Broker(broker.id)).map_or(256 + u16::from(is_running), u16::from);
        Broker { rank, ..describe(input, layers, topics, broker) }
    };
    present.map(describe).collect()
}

/// Whether a broker joined during the run, and has stopped without a replica of any user's topic.
fn has_left(input: &Input<'_>, broker: &BrokerSnapshot) -> bool {
    let is_initial = match &input.run().scenario.cluster.brokers {
        Brokers::Count(count) => (1..=*count).contains(&broker.id),
        Brokers::List(list) => list.iter().any(|spec| spec.id == broker.id),
    };
    !is_initial
        && broker.state == BrokerState::Stopped
        && actions::hosted_topics(input.run().snapshot, broker.id).next().is_none()
}

fn describe(input: &Input<'_>, layers: Layers, topics: &[Topic<'_>], broker: &BrokerSnapshot) -> Broker {
    let id = ItemId::Broker(broker.id).to_string();
    let trouble = trouble(input, broker);
    let (tags, led, followed) = replicas(input, layers, topics, broker.id);
    let coordinated = if layers.coordinators { coordinated(input, broker.id) } else { None };
    let leads_selection = topics.iter().any(|topic| {
        let mut partitions = topic.now.iter().flat_map(|now| &now.partitions);
        input.subject.selection.is_some()
            && partitions.any(|it| it.leader == Some(broker.id) && lanes::is_selected(input, topic.name, it))
    });
    let (state, tone) = match trouble {
        Some(_) => (frame::State::Down, Tone::Bad),
        None if leads_selection || input.subject.selection.as_ref() == Some(&id) => {
            (frame::State::Selected, Tone::Accent)
        }
        None => (frame::State::Plain, Tone::Ink),
    };

    // The label for screen readers counts all replicas, even if only the leaders are drawn.
    let roles = trn!(
        led,
        "leader of {led} partition, follower of {followed}",
        "leader of {led} partitions, follower of {followed}"
    );
    let heading = match trouble {
        Some((word, _)) => tr!("{label}: {first}, {second}", label = title(broker.id), first = word, second = roles),
        None => tr!("{label}: {value}", label = title(broker.id), value = roles),
    };
    let label =
        coordinated.as_ref().map_or(heading.clone(), |role| tr!("{heading}. {detail}", detail = role.wordings[0]));

    let is_blocker = status::part(input, &explain::RunEntity::Broker(broker.id)) == Some(status::Part::Blocks);
    let blocking = is_blocker.then(|| Status::new(tr!("Blocking"), Tone::Warn));
    let note = trouble
        .map(|(word, _)| Status::new(word, Tone::Bad))
        .or(blocking)
        .or_else(|| role_on_path(input, topics, broker.id))
        .or(coordinated);
    let offers = Offers::of(input, |state| actions::broker(state, broker.id));
    let listed = BUTTONS
        .iter()
        .filter(|verbs| !layers.producer_controls && verbs.iter().any(|verb| is_listed(input.subject, *verb)));
    let rack = |name: &str| {
        let id = ItemId::rack(name).to_string();
        (Item::new(&id).named(&id, Tone::Ink).label(tr!("Rack {rack}", rack = name)), name.to_owned())
    };
    Broker {
        item: offers.attach(Item::new(&id).named(&id, tone).label(label).selectable()),
        rank: 0,
        frame: Frame {
            title: titles(input, broker),
            note,
            icon: Some(trouble.map_or(Icon::Server, |(_, icon)| icon)),
            state,
        },
        rack: broker.rack.as_deref().map(rack),
        wait: waits::of_broker(input, broker).map(|wait| wait.described(input)),
        tags,
        // Translators: The number of partitions that a broker leads. There is little room.
        summary: Vec::from_iter((led > 0).then(|| tr!("leads {partitions}", partitions = led))),
        buttons: listed.take(1).filter_map(|verbs| offers.button(&id, &title(broker.id), verbs)).collect(),
    }
}

/// The tags of a broker's replicas, the leaders first, and the numbers of those that lead and follow.
fn replicas(input: &Input<'_>, layers: Layers, topics: &[Topic<'_>], broker: u32) -> (Vec<Tag>, usize, usize) {
    let all = topics
        .iter()
        .flat_map(|topic| topic.now.iter().flat_map(|now| &now.partitions).map(|state| (topic.name, state)));
    let own = all.filter(|(_, state)| state.replicas.contains(&broker));
    let (led, followed): (Vec<_>, Vec<_>) = own.partition(|(_, state)| state.leader == Some(broker));
    let viewpoint = input.subject.viewpoint();
    let drawn =
        led.iter().chain(followed.iter().filter(|_| layers.followers)).filter(|_| Term::Partition.is_known(&viewpoint));
    let mut tags = Vec::new();
    for (topic, partition) in drawn {
        let is_leader = partition.leader == Some(broker);
        let state = match is_leader {
            _ if tags.len() >= TAGS_MAX => tag::State::Plain,
            true if lanes::is_selected(input, topic, partition) => tag::State::Moved,
            true if layers.followers => tag::State::Leader,
            true => tag::State::Plain,
            false if partition.leader.is_some() && partition.isr.contains(&broker) => tag::State::Follower,
            false => tag::State::Harmed,
        };

        // The leader's tag has no broker in its id, so that it travels in an election.
        let place = if is_leader { "leader".to_owned() } else { format!("follower:{broker}") };
        let name = input.run().partition_name(topic, partition.partition);
        let mut item = Item::new(format!("{place}:{topic}-{}", partition.partition)).inside(ItemId::Broker(broker));
        if tags.len() < TAGS_MAX {
            let partition = &name;
            item = item.label(if is_leader { tr!("Leader of {partition}") } else { tr!("Follower of {partition}") });
        }
        tags.push(Tag::new(item, vec![name], state));
    }
    (tags, led.len(), followed.len())
}

fn title(broker: u32) -> String {
    tr!("Broker {broker}")
}

/// Returns the wordings of a broker's title, longest first. The title confirms each "Fetch once", because a single fetch
/// may change nothing that is drawn.
fn titles(input: &Input<'_>, broker: &BrokerSnapshot) -> Vec<String> {
    let [long, short] = match input.subject.broker_label(broker.id) {
        Some(_) => input.subject.broker_titles(broker.id),
        None => [title(broker.id), format!("B{}", broker.id)],
    };
    let count = single_fetches(input, broker);
    if count == 0 {
        return vec![long, short];
    }
    // Translators: How often the user has let a paused follower fetch once.
    let fetches = trn!(count, "{count} fetch", "{count} fetches");
    vec![format!("{long} · {fetches}"), format!("{short} · {fetches}"), format!("{short} {count}×")]
}

/// Counts the single fetches that the user has allowed since a broker's fetching was paused.
fn single_fetches(input: &Input<'_>, broker: &BrokerSnapshot) -> usize {
    if !broker.fetches_held || !input.subject.may_adjust("commands") {
        return 0;
    }
    let commands = input.run().past.iter().rev().filter_map(events::command);
    let since_pause = commands.take_while(|it| !matches!(it, Command::HoldFetches { broker: id } if *id == broker.id));
    since_pause.filter(|it| matches!(it, Command::FetchOnce { broker: id } if *id == broker.id)).count()
}

/// The word and the icon for a broker that is not simply running.
fn trouble(input: &Input<'_>, broker: &BrokerSnapshot) -> Option<(&'static str, Icon)> {
    let snapshot = input.run().snapshot;
    match broker.state {
        BrokerState::Stopped => Some((tr!("Down"), Icon::Bolt)),
        BrokerState::ShuttingDown => Some((tr!("Stopping"), Icon::Clock)),
        BrokerState::Paused => Some((tr!("Frozen"), Icon::Pause)),
        BrokerState::Running if actions::is_cut_off(snapshot, broker.id) => Some((tr!("Isolated"), Icon::Cross)),
        BrokerState::Running => broker.fetches_held.then_some((tr!("Not fetching"), Icon::Lock)),
    }
}

/// Says what a broker is to the partition of the record whose card is open, if it has a replica.
fn role_on_path(input: &Input<'_>, topics: &[Topic<'_>], broker: u32) -> Option<Status> {
    let place = &input.subject.path.as_ref()?.place;
    let log = topics.iter().flat_map(|topic| topic.logs()).find(|log| log.name == place.partition)?;
    let state = log.state.filter(|state| state.replicas.contains(&broker))?;
    let partition = input.run().partition_name(log.topic, log.number);
    let role = if state.leader == Some(broker) { tr!("Leader of {partition}") } else { tr!("Follower of {partition}") };
    Some(Status::new(role, Tone::Ink))
}

/// Says what a broker coordinates.
fn coordinated(input: &Input<'_>, broker: u32) -> Option<Status> {
    let snapshot = input.run().snapshot;
    let groups = snapshot.groups.iter().filter(|group| group.coordinator == Some(broker));
    let groups = Vec::from_iter(groups.map(|group| input.subject.label(&group.group)));
    let transactions = snapshot.transactions.iter().filter(|known| known.coordinator == Some(broker));
    let producers = Vec::from_iter(transactions.filter_map(|known| {
        let producer =
            snapshot.producers.iter().rfind(|it| it.transactional_id.as_ref() == Some(&known.transactional_id))?;
        Some(input.subject.label(&producer.name))
    }));

    let mut roles = Vec::new();
    if !groups.is_empty() {
        roles.push(tr!("Group coordinator of {groups}", groups = list(&groups)));
    }
    if !producers.is_empty() {
        roles.push(tr!("Transaction coordinator of {producers}", producers = list(&producers)));
    }
    if roles.is_empty() {
        return None;
    }
    // Translators: The value lists the names of groups and producers.
    let brief = tr!("Coordinator of {clients}", clients = list([groups, producers].concat()));
    let is_ending = |known: &TransactionSnapshot| known.coordinator == Some(broker) && ending(known).is_some();
    let tone = if snapshot.transactions.iter().any(is_ending) { Tone::Accent } else { Tone::Dim };
    Some(Status::new(roles.join(" · "), tone).or(brief).or(tr!("Coordinator")))
}

/// The word for how a coordinator is ending a transaction, and the state of a producer that has asked for that.
pub fn ending(known: &TransactionSnapshot) -> Option<(&'static str, ClientState)> {
    let of_state = |state: TransactionState| match state {
        TransactionState::PrepareCommit => {
            Some((tr!("Commit" as "end of a transaction"), ClientState::CommittingTransaction))
        }
        TransactionState::PrepareAbort => {
            Some((tr!("Abort" as "end of a transaction"), ClientState::AbortingTransaction))
        }
        _ => None,
    };
    of_state(known.state).or_else(|| of_state(known.pending_state?))
}
