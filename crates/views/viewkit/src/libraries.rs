//! The control that restarts a running producer with another client library.

use engine::Command;
use engine::scenario::ProducerSpec;
use engine::snapshot::{ClientProcess, ProducerState};
use messages::tr;
use moves::actions::{self, State};
use moves::variation;
use picture::{Action, ItemId, Segment};

use crate::{Press, click, live};

/// The libraries that are always listed. They differ in how they partition keys and commit offsets.
const USUAL: [(&str, &str); 3] = [("java", "Java"), ("librdkafka", "librdkafka"), ("sarama", "Sarama")];

/// Returns the ids and labels of the default libraries, plus `current` if it is not one of them.
pub fn choices(current: &str) -> impl Iterator<Item = (&'static str, &'static str)> {
    let own = partitioner::client(current).filter(|own| USUAL.iter().all(|(id, _)| *id != own.id));
    USUAL.into_iter().chain(own.map(|own| (own.id, own.name)))
}

/// Returns the commands that restart a producer with another library.
pub fn switch_producer(spec: &ProducerSpec, library: &str) -> Vec<Command> {
    let mut spec = spec.clone();
    variation::set_library(&mut spec, library);
    actions::restart_by_hand(spec)
}

/// Returns the menu entry that opens the search of all libraries, to restart a producer with one of them.
pub fn search_entry(producer: &str) -> Segment {
    let setting = live::name("client", &ItemId::producer(producer));
    Segment::new(tr!("More client libraries"), Action::FindLibrary(setting))
}

/// Returns a menu entry for each library in [`choices`]. Returns no entries if the producer is not running or belongs
/// to a consume-transform-produce application.
pub fn producer_entries(state: State<'_>, producer: &str) -> Vec<Segment> {
    let can_switch = state.snapshot.producers.iter().rfind(|own| &*own.name == producer).is_some_and(|own| {
        own.process == ClientProcess::Running
            && own.state == ProducerState::Ready
            && engine::pipeline::consumer_of(own).is_none()
    });
    if !can_switch {
        return Vec::new();
    }
    let Some(spec) = state.starts.producer(producer, state.snapshot.moment) else { return Vec::new() };
    let current = partitioner::client(&spec.client).map_or(spec.client.as_str(), |client| client.id);
    let entry = |(id, label): (&str, &str)| {
        let action = click::run(&switch_producer(&spec, id));
        Segment::new(label, action).named(Press::USE_LIBRARY.with(id)).chosen(current == id)
    };
    choices(current).map(entry).collect()
}
