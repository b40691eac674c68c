//! Adds the options that are passed to a client after it is created, as in KafkaJS's `send({ acks })`.

use super::file::File;
use super::objects::Replay;
use super::options::Options;
use super::sites::{Found, Site, scope_of};
use super::usage::Handles;
use crate::graph::{Call, Graph, Id};
use crate::limits::CLIENTS_MAX;
use crate::reading::{MADE_ELSEWHERE, Role, Unseen};

/// The fields that identify a call on an unknown receiver as a Kafka call.
const FIELDS: [&str; 6] = ["messages", "topicMessages", "acks", "fromBeginning", "eachMessage", "eachBatch"];

/// Applies the options of calls such as `send({ acks })`. Each distinct set of options becomes its own client.
pub(super) fn apply<'f>(file: &'f File, found: &mut Found<'f>, is_paste: bool) {
    let Some(candidate) = file.candidates.iter().find(|it| !it.library.later_calls.is_empty()) else { return };
    for role in [Role::Producer, Role::Consumer] {
        let nodes = found.nodes_of(role);
        let all = Handles::of(&file.graph, &nodes);
        let has_later_calls =
            |(own, site): &mut (Role, Site)| *own == role && !site.candidate.library.later_calls.is_empty();
        for (_, site) in Vec::from_iter(found.clients.extract_if(.., has_later_calls)) {
            variants(file, role, site, &all, found).into_iter().for_each(|site| found.add_client(role, site));
        }
        if !nodes.is_empty() || !found.doubts.is_empty() {
            continue;
        }
        let elsewhere = Site { candidate, constructor: "", line: 1, nodes, options: Options::default() };
        for mut site in variants(file, role, elsewhere, &all, found) {
            let is_module = !is_paste && !file.imports.is_empty();
            let is_telling =
                |name: &str| FIELDS.contains(&name) || (role == Role::Consumer && name.starts_with("topic"));
            let plain_use = site.options.keys.iter().find(|key| is_module && is_telling(&key.name)).map(|key| key.line);
            let Some(line) = site.options.configs.first().map(|config| config.line).or(plain_use) else { continue };
            site.options.unseen = is_module.then(|| Unseen { line, cause: MADE_ELSEWHERE.into() });
            found.add_client(role, Site { line, ..site });
        }
    }
}

fn variants<'f>(file: &'f File, role: Role, site: Site<'f>, all: &Handles, found: &mut Found) -> Vec<Site<'f>> {
    let (graph, methods) = (&file.graph, site.candidate.library.later_calls);
    let (own, replay) = (Handles::of(graph, &site.nodes), Replay::new(file, site.candidate, scope_of(role)));
    let is_own = |call: &Call| own.receive(graph, call) || (!all.receive(graph, call) && is_kafka_call(graph, call));
    let read = |(id, call): (Id, &Call)| {
        let (prefix, argument) = (format!("{}.", call.name), *call.arguments.first()?);
        let replay = replay.under(&prefix);
        (replay.has_settings() && is_own(call)).then(|| {
            let mut options = Options { style: None, ..replay.object(argument, Some(&graph[id].moment)) };
            replay.scalars().texts(argument, 0, &mut options.topics);
            options
        })
    };
    let mut variants = vec![site];
    // Each send call of a producer has independent options. A consumer's options from all calls are combined.
    for names in methods.chunks(if role == Role::Producer { methods.len() } else { 1 }) {
        let calls = graph
            .calls()
            .take_while(|_| file.step(0))
            .filter(|(_, call)| call.followed_until.is_none() && names.contains(&&*call.name));
        let mut distinct: Vec<Options> = Vec::new();
        for options in calls.filter_map(read) {
            found.account_for(&options);
            if let Some(same) = distinct.iter_mut().find(|it| it.has_same_values(&options)) {
                same.topics.extend(options.topics);
            } else if distinct.len() <= CLIENTS_MAX {
                distinct.push(options);
            }
        }
        let combine = |site: &Site<'f>, options: &Options| {
            let mut site = site.clone();
            site.options.overlay(options.clone(), true);
            site
        };
        if !distinct.is_empty() {
            let combined = variants.iter().flat_map(|site| distinct.iter().map(|options| combine(site, options)));
            variants = combined.take(CLIENTS_MAX + 1).collect();
        }
    }
    variants
}

fn is_kafka_call(graph: &Graph, call: &Call) -> bool {
    let receiver = call.path.rsplit('.').nth(1).unwrap_or_default().to_ascii_lowercase();
    let is_named = call.arguments.len() == 1 && (receiver.ends_with("producer") || receiver.ends_with("consumer"));
    is_named || call.arguments.first().is_some_and(|argument| graph.field(*argument, &FIELDS).is_some())
}
