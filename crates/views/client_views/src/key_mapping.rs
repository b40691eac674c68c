//! Works out the [`KeyMap`] of a run without drawing it. The `keys` view, its story and its values all start from this.
//!
//! It is not part of the `analysis` crate, because that is in a lower layer than `keymap`.

mod collect;
pub mod source;
mod story;
mod table;

use analysis::{Other, Scene};
use engine::{Command, Event, EventKind, NodeId};
use keymap::{Baseline, KeyMap, Mapping};
use picture::ItemId;

use source::Source;
pub use story::is_own;
pub use table::SECTION;

/// The events that a key map is made from.
pub fn needs(event: &Event) -> bool {
    match &event.kind {
        EventKind::RecordPartitioned { record, .. } => record.key.is_some(),
        EventKind::CommandApplied { command, .. } => {
            matches!(
                **command,
                Command::Producer(_)
                    | Command::SetWorkload { .. }
                    | Command::ResumeWorkload { .. }
                    | Command::Send { .. }
            )
        }
        EventKind::MetadataRefreshed { client, .. } => matches!(client, NodeId::Producer { .. }),
        EventKind::TopicCreated { .. } | EventKind::TopicDeleted { .. } | EventKind::PartitionsCreated { .. } => true,
        _ => false,
    }
}

/// Every producer of the first run with each topic that it writes to.
pub fn sources<'a>(scene: &Scene<'a>) -> Vec<Source<'a>> {
    let run = scene.run();
    Source::all(run.scenario, run.snapshot, run.events)
}

/// The map of the source in focus. `None` if no producer writes to a topic.
fn focused(scene: &Scene<'_>) -> Option<KeyMap> {
    let sources = sources(scene);
    Some(of(scene, source::focused(&sources, scene.viewpoint.focus)?, &sources))
}

/// The map of one of the sources. What concerns only its picture is left at the defaults.
pub fn of(scene: &Scene<'_>, source: &Source<'_>, sources: &[Source<'_>]) -> KeyMap {
    let (keys, omitted) = collect::keys(source, scene.run());
    KeyMap {
        selected: selection(scene, source, &keys),
        keys,
        omitted,
        topic: Some(source.topic.to_owned()),
        mapping: source.mapping,
        baseline: baseline(scene, source, sources),
        producer: Some(source.producer(&scene.viewpoint)),
        explains_records: scene.viewpoint.is_open_ended,
        ..KeyMap::default()
    }
}

/// The run that the last switch has replaced.
fn earlier_run<'a>(scene: &Scene<'a>) -> Option<&'a analysis::Baseline> {
    if let Other::Earlier(baseline) = scene.other? { Some(baseline) } else { None }
}

/// The selected key, or the one that the last change of a setting added.
fn selection(scene: &Scene<'_>, source: &Source<'_>, keys: &[keymap::Key]) -> Option<String> {
    let added = || {
        let earlier = earlier_run(scene)?.scenario.producers.iter().find(|spec| spec.name == source.name)?;
        let (new, old) = source.workload?.keys.split_last()?;
        let earlier = earlier.workload.as_ref()?;
        (!earlier.keys.contains(new) && old.iter().all(|key| earlier.keys.contains(key))).then(|| new.clone())
    };
    let selected = scene.viewpoint.selection.and_then(ItemId::key_in);
    let selected = selected.filter(|text| keys.iter().any(|key| key.text == *text));
    selected.map(str::to_owned).or_else(added)
}

/// What the keys are compared with: a second run, then the topic before it grew, another producer, this producer
/// before it was replaced, and last the run before a setting changed. In a run that is built by hand, the user's
/// latest change comes first.
fn baseline(scene: &Scene<'_>, source: &Source<'_>, sources: &[Source<'_>]) -> Option<Baseline> {
    let same = |others: &[Source<'_>]| {
        others.iter().find(|other| other.name == source.name && other.topic == source.topic).map(|other| other.mapping)
    };

    // A second run is compared by the same producer and topic.
    if let Some(mapping) = scene.runs.get(1).and_then(|run| same(&Source::all(run.scenario, run.snapshot, run.events)))
    {
        return Some(Baseline::Beside(mapping, None));
    }

    // A switch counts until the topic grows or a producer restarts in the new run.
    let before = earlier_run(scene).map(|it| Source::all(&it.scenario, &it.snapshot, &[])).unwrap_or_default();
    let switched = same(&before).filter(|mapping| *mapping != source.mapping);
    if scene.viewpoint.declares_added
        && is_switch_latest(scene)
        && let Some(mapping) = switched
    {
        return Some(Baseline::OtherRun(mapping));
    }

    // The topic's growth counts unless the producer was replaced after it.
    let is_newer = |grown: &(u64, u32)| source.replaced.is_none_or(|(replaced, _)| replaced < grown.0);
    if let Some((_, partitions)) = source.grown.filter(is_newer) {
        return Some(Baseline::Earlier(Mapping { partitions, ..source.mapping }));
    }

    // In the playground, the user has restarted the producer, and wants to see where its keys go from now on.
    let replaced = source.replaced.map(|(_, client)| Mapping { client, ..source.mapping });
    if scene.viewpoint.is_open_ended && replaced.is_some() {
        return replaced.map(Baseline::Earlier);
    }

    // Among the other producers of the topic, prefer one whose client places keys by a different rule.
    let peers = sources.iter().filter(|other| other.topic == source.topic && other.has_keys);
    // A setting that gives both the same library ends their disagreement, which is then the news.
    let client_before = |name: &str| before.iter().find(|it| it.name == name).map(|it| it.mapping.client.id);
    let differed =
        |name: &str| client_before(name).zip(client_before(source.name)).is_some_and(|(its, own)| its != own);
    let peers = peers.filter(|other| other.mapping.client.id != source.mapping.client.id || differed(other.name));
    if let Some(peer) = peers.min_by_key(|other| other.mapping.client.key_rule == source.mapping.client.key_rule) {
        let mapping = Mapping { client: peer.mapping.client, ..source.mapping };
        return Some(Baseline::Beside(mapping, Some(peer.producer(&scene.viewpoint))));
    }

    // The last candidates are the replaced client and the previous run.
    if let Some(mapping) = replaced {
        return (mapping != source.mapping).then_some(Baseline::Earlier(mapping));
    }
    // A topic that the previous run had grown has not shrunk since.
    let mut previous = same(&before)?;
    let declared = source::declared_partitions(&earlier_run(scene)?.scenario, source.topic);
    previous.partitions = declared.unwrap_or(previous.partitions);
    (previous != source.mapping).then_some(Baseline::OtherRun(previous))
}

/// Whether the playhead has reached the last change of a setting, and no topic or producer has changed since.
fn is_switch_latest(scene: &Scene<'_>) -> bool {
    let Some(switched) = earlier_run(scene).map(|before| before.snapshot.moment.time) else { return false };
    let mut since = scene.run().events.iter().rev().take_while(|event| event.moment.time >= switched);
    let moves_keys = |event: &Event| {
        matches!(event.kind, EventKind::PartitionsCreated { .. })
            || matches!(viewkit::events::command(event), Some(Command::Producer(_)))
    };
    scene.now() >= switched && !since.any(moves_keys)
}
