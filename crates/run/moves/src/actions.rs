//! What a user can do to each thing in a run, as commands. Buttons, menus and cards all use these lists.

mod cluster;
mod consumers;
mod links;
pub mod placement;
mod producers;
mod protocols;
pub mod removal;
mod starts;
pub mod streams;
mod verb;

use engine::snapshot::ClientProcess;
use engine::{Command, Snapshot};

pub use cluster::{
    broker, grow, hosted_topics, is_cut_off, new_topic, partition, rack, throttle, topic, usual_replication_factor,
};
pub use consumers::{
    add_consumer, consumer, copy_consumer, has_ended, new_group, start_consumer, stop_consumer, subscribe,
};
pub use links::{isolation, link, link_fault, on_links};
pub use producers::{add_producer, begin, producer, queues_calls, record, restart_by_hand, restart_producer, write};
pub use protocols::{ProtocolSwitch, library_switch, member_libraries, protocol_switch, remove_lingering};
pub use starts::Starts;
pub use verb::{Target, Verb};

/// A run at the moment when the user acts.
#[derive(Clone, Copy, Debug)]
pub struct State<'a> {
    pub snapshot: &'a Snapshot,
    /// The latest state that is known. A new client avoids the names in it.
    pub last: &'a Snapshot,
    pub starts: &'a Starts,
}

/// One action on a thing.
#[derive(Clone, Debug, PartialEq)]
pub struct Offer {
    pub verb: Verb,
    /// Its commands, or the reason why it cannot be done now.
    pub commands: Result<Vec<Command>, &'static str>,
}

impl Offer {
    fn new(verb: Verb, commands: Vec<Command>) -> Offer {
        Offer { verb, commands: Ok(commands) }
    }

    fn one(verb: Verb, command: Command) -> Offer {
        Offer::new(verb, vec![command])
    }

    /// A move whose command is in the table.
    fn on(target: &Target, verb: Verb) -> Offer {
        Offer::new(verb, Vec::from_iter(verb.command(target.clone())))
    }

    fn unless(self, reason: Option<&'static str>) -> Offer {
        Offer { commands: reason.map_or(self.commands, Err), ..self }
    }
}

impl State<'_> {
    /// The first of the names that no client has, or will have by the script.
    pub fn unused_name(&self, mut names: impl Iterator<Item = String>) -> String {
        let is_free = |name: &String| {
            self.last.producers.iter().all(|producer| *producer.name != **name)
                && self.last.consumers.iter().all(|consumer| *consumer.name != **name)
                && !self.starts.is_scripted(name)
        };
        names.find(is_free).unwrap_or_default()
    }
}

/// What can be done to the process of a client that has not ended.
fn faults(name: &str, process: ClientProcess) -> [Offer; 2] {
    let freeze = if process == ClientProcess::Frozen { Verb::Unfreeze } else { Verb::Freeze };
    [Verb::Crash, freeze].map(|verb| Offer::on(&Target::Client(name.to_owned()), verb))
}
