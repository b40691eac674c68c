//! The actions on a consumer, and adding one to a group.

use std::collections::BTreeMap;

use engine::group::GroupType;
use engine::scenario::{ConsumerSpec, ShareConsumerSpec};
use engine::snapshot::{ClientProcess, ConsumerSnapshot};
use engine::{Command, Duration};

use crate::{Offer, State, Verb, faults};

/// A consumer that is slowed down takes this much longer for each record.
const SLOWDOWN: Duration = Duration::from_secs(3);

/// Whether a consumer's name is free for a new instance.
pub fn has_ended(consumer: &ConsumerSnapshot) -> bool {
    consumer.process == ClientProcess::Crashed
        || consumer.error.is_some()
        || consumer.membership.as_ref().is_some_and(|membership| membership.is_closed)
}

/// The command that ends a consumer so that it can start again; `None` if it has ended. A frozen process cannot close,
/// and a consumer without a group has nothing to leave, so these are killed. Wait for `close()` to return before
/// starting it again.
pub fn stop_consumer(consumer: &ConsumerSnapshot) -> Option<Command> {
    let name = consumer.name.to_string();
    match () {
        () if has_ended(consumer) => None,
        () if consumer.process == ClientProcess::Frozen || consumer.membership.is_none() => {
            Some(Command::Crash { client: name })
        }
        () => Some(Command::CloseConsumer { consumer: name, operation: None }),
    }
}

/// The command that starts a consumer as it was last started.
fn start(state: State<'_>, name: &str) -> Option<Command> {
    let (starts, now) = (state.starts, state.snapshot.moment);
    (starts.consumer(name, now).map(Command::Consumer))
        .or_else(|| starts.share_consumer(name, now).map(Command::ShareConsumer))
}

pub fn consumer(state: State<'_>, name: &str) -> Vec<Offer> {
    let Some(own) = state.snapshot.consumers.iter().rfind(|consumer| &*consumer.name == name) else {
        return Vec::new();
    };
    if has_ended(own) {
        return Vec::from_iter(start(state, name).map(|start| Offer::one(Verb::Restart, start)));
    }
    let mut offers = Vec::from(faults(name, own.process));
    if own.process == ClientProcess::Frozen {
        return offers;
    }
    let consumer = || name.to_owned();
    offers.push(match own.is_paused {
        true => Offer::one(Verb::ResumePolling, Command::ResumePoll { consumer: consumer() }),
        false => Offer::one(Verb::StopPolling, Command::StopPoll { consumer: consumer() }),
    });
    let Some(membership) = &own.membership else { return offers };
    offers.insert(1, Offer::one(Verb::Leave, Command::CloseConsumer { consumer: consumer(), operation: None }));
    let (usual, current) = state.starts.processing(name, state.snapshot.moment);
    let (verb, time) =
        if current > usual { (Verb::SpeedUp, usual) } else { (Verb::SlowDown, Duration(usual.0 + SLOWDOWN.0)) };
    offers.push(Offer::one(verb, Command::SetProcessing { consumer: consumer(), time }));
    // A member of a share group has no position to move.
    if membership.protocol != GroupType::Share && !own.positions.is_empty() {
        offers
            .push(Offer::one(Verb::Rewind, Command::SeekToBeginning { consumer: consumer(), partitions: Vec::new() }));
        offers.push(Offer::one(Verb::SeekToEnd, Command::SeekToEnd { consumer: consumer(), partitions: Vec::new() }));
        offers.push(Offer::one(Verb::CommitOffsets, Command::CommitSync { consumer: consumer(), offsets: None }));
    }
    offers
}

/// Starts a member like the group's latest one: "D" after "C", and "worker-3" after "worker-2". The first member of a
/// new group reads `topic` from its start.
pub fn add_consumer(state: State<'_>, group: &str, topic: &str) -> Offer {
    let peer = state.starts.latest_member(group, state.snapshot.moment);
    let like = peer.unwrap_or_default();
    let letters = ('A'..='Z').filter(|_| like.len() == 1).map(String::from);
    let stem = like.trim_end_matches(|sign: char| sign.is_ascii_digit()).trim_end_matches('-');
    let stem = if (2..=40).contains(&stem.len()) { stem } else { "consumer" };
    let name =
        state.unused_name(letters.chain((1 + usize::from(peer.is_some())..).map(|number| format!("{stem}-{number}"))));
    let command = match peer.and_then(|peer| start(state, peer)) {
        Some(Command::Consumer(mut spec)) => {
            spec.configs.remove("client.id");
            spec.configs.entry("group.instance.id".to_owned()).and_modify(|instance| instance.clone_from(&name));
            Command::Consumer(ConsumerSpec { name, copy_to: None, ..spec })
        }
        Some(Command::ShareConsumer(spec)) => Command::ShareConsumer(ShareConsumerSpec { name, ..spec }),
        _ => {
            let mut configs = BTreeMap::new();
            configs.insert("group.id".to_owned(), group.to_owned());
            configs.insert("auto.offset.reset".to_owned(), "earliest".to_owned());
            Command::Consumer(ConsumerSpec {
                name,
                subscribe: vec![topic.to_owned()],
                configs,
                ..ConsumerSpec::default()
            })
        }
    };
    Offer::one(Verb::AddConsumer, command)
}
