//! Finds config objects that are not passed to any constructor in the file, such as a dict in `settings.py`.

use std::collections::BTreeMap;

use super::file::{Candidate, File};
use super::net::{deciding, spelling};
use super::objects::Replay;
use super::options::{Key, Options};
use super::scalars::cause;
use super::sites::{Found, Site, scope_of};
use crate::graph::{Change, Event, Id, Origin};
use crate::reading::{Role, Unseen};
use crate::syntax::Form;
use crate::table::{Makes, Scope};

pub(super) fn find<'f>(file: &'f File, found: &mut Found<'f>) {
    let (graph, spreads) = (&file.graph, spreads(file));
    // Visit the objects in reverse order, because a later object may include an earlier one.
    for id in (0..graph.nodes.len()).rev().filter(|id| may_be_config(file, *id)) {
        if found.objects.contains(&id) || found.is_full() {
            continue;
        }
        let Some((candidate, options)) = best_reading(file, id) else { continue };
        let constructor = file.constructor(id, candidate);
        let roles = match constructor.map(|constructor| constructor.makes) {
            Some(Makes::Config(Some(role))) => vec![role],
            None if !is_kafka_config(&options, found) => continue,
            _ => [Role::Producer, Role::Consumer].into_iter().filter(|role| has_role(&options, *role)).collect(),
        };
        for role in roles {
            if found.doubts.iter().any(|doubt| doubt.role.is_none_or(|own| own == role)) {
                continue;
            }
            let mut options = Replay::new(file, candidate, scope_of(role)).object(id, None);
            let unseen =
                spreads.get(&id).map(|call| Unseen { line: graph[*call].moment.line, cause: cause(graph, *call) });
            options.overlay(Options { unseen, ..Options::default() }, true);
            // Skip this object if a client's configs are already reported as unknown, because the object may belong to
            // that client.
            let is_open = |(own, site): &(Role, Site)| {
                *own == role && site.options.unseen.is_some() && !site.constructor.is_empty()
            };
            if options.unseen.is_none() || !found.clients.iter().any(is_open) {
                let constructor = constructor.map_or("", |constructor| constructor.name);
                found.add_client(
                    role,
                    Site { candidate, constructor, line: graph[id].moment.line, nodes: Vec::new(), options },
                );
            }
        }
    }
}

/// Finds calls such as `f(**config)`, and returns a map from each unpacked object to its call.
fn spreads(file: &File) -> BTreeMap<Id, Id> {
    let mut spreads = BTreeMap::new();
    for (id, call) in file.graph.calls() {
        for event in &file.graph[id].events {
            if let Change::Merge(object) = event.change
                && !call.is_harmless()
            {
                spreads.insert(object, id);
            }
        }
    }
    spreads
}

fn may_be_config(file: &File, id: Id) -> bool {
    let node = &file.graph[id];
    let is_written =
        |event: &Event| matches!(event.change, Change::Set { form: Form::Put(_) | Form::Index | Form::Field, .. });
    let mut constructors = file.candidates.iter().filter_map(|candidate| file.constructor(id, candidate));
    match constructors.next() {
        Some(constructor) => matches!(constructor.makes, Makes::Config(_)),
        None => matches!(node.origin, Origin::Collection) || node.events.iter().any(is_written),
    }
}

fn best_reading(file: &File, id: Id) -> Option<(&Candidate, Options)> {
    let is_typed = file.is_constructor(id);
    let is_possible = |it: &&Candidate| it.library.id.is_some() && (!is_typed || file.constructor(id, it).is_some());
    let readings = file
        .candidates
        .iter()
        .rev()
        .filter(is_possible)
        .map(|it| (it, Replay::new(file, it, Scope::Clients).object(id, None)));
    readings.max_by_key(|(candidate, options)| {
        let settings = options.keys.iter().filter(|key| key.scope.is_some()).count();
        let has_underscores = candidate.library.settings.iter().copied().flatten().any(|it| it.option == "group_id");
        let spelled_alike =
            options.keys.iter().filter(|key| key.name.contains(if has_underscores { '_' } else { '.' })).count();
        (settings > 0, candidate.import_line.is_some(), settings + candidate.marks, spelled_alike)
    })
}

/// Whether an object is really a Kafka config. Unrelated objects can also have keys such as `retries` or `groupId`.
fn is_kafka_config(options: &Options, found: &Found) -> bool {
    let is_new = |key: &&Key| !found.keys.contains(&(key.line, spelling(&key.name)));
    let is_telling = |key: &Key| key.is_dotted || deciding(&key.name).is_some();
    let has_address = options.keys.iter().any(|key| spelling(&key.name) == "bootstrapservers");
    (has_address && found.clients.iter().all(|(_, site)| site.constructor.is_empty()))
        || options.keys.iter().filter(is_new).any(|key| key.scope.is_some() && is_telling(key))
}

fn has_role(options: &Options, role: Role) -> bool {
    // Producers and consumers both accept these configs.
    const SHARED: [&str; 5] =
        ["requesttimeoutms", "requesttimeout", "sockettimeoutms", "retrybackoffms", "retrybackoffmaxms"];
    let serializer = if role == Role::Producer { "valueserializer" } else { "valuedeserializer" };
    options.keys.iter().any(|key| {
        let spelling = spelling(&key.name);
        spelling.starts_with(serializer) || (key.scope == Some(scope_of(role)) && !SHARED.contains(&&*spelling))
    })
}
