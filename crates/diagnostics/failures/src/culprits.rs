//! Lists the clients that can cause a problem that the search found, and the usual fix for each client.

use engine::client::libraries::Acks;
use engine::pipeline::producer_name;

use crate::configs::{InEffect, delivery, producers};
use crate::cures;
use crate::flows::{member_profile, producer_profile, topic_profile};
use crate::names::{ACKS, COMMIT_STYLE, GROUP_ID, IDEMPOTENCE, RESET};
use crate::report::{Culprit, Finding, Kind};
use crate::setup::Setup;

/// Returns the clients that cause a problem, including clients with the same configs that were not simulated.
pub fn of(finding: &Finding, setup: &Setup, configs: &InEffect) -> Vec<Culprit> {
    let shown = shown(finding, configs);
    let mut hidden = hidden(finding, &shown, configs);
    hidden.retain(|it| (&it.client, &it.cure) != (&shown.client, &shown.cure));
    [shown].into_iter().chain(hidden).flat_map(|culprit| with_alike(culprit, setup)).collect()
}

/// Returns the client that produced or consumed the first affected record.
fn shown(finding: &Finding, configs: &InEffect) -> Culprit {
    let story = &finding.story;
    let client = story.client.as_deref().map(|name| application(finding, name));
    let cure_for = |name: &String| Some((name.clone(), cures::for_client(name, client.as_deref()?, finding, configs)?));
    let (blamed, cure) = story.blamed.iter().filter(|_| !story.is_normal).find_map(cure_for).unzip();
    Culprit {
        kind: finding.kind,
        client,
        topic: story.topic.clone(),
        blamed: blamed.or(story.blamed.first().cloned()),
        explanation: Some(story.cause.clone()),
        condition: None,
        is_normal: story.is_normal,
        cure,
    }
}

/// Finds other config values that would cause the same problem. The finding's summary reports only one cause.
fn hidden(finding: &Finding, shown: &Culprit, configs: &InEffect) -> Vec<Culprit> {
    let (of_producers, of_consumers): (&[&str], &[&str]) = match finding.kind {
        Kind::Lost => (&[ACKS], &[]),
        Kind::Duplicated => (&[IDEMPOTENCE], &[COMMIT_STYLE]),
        Kind::Skipped => (&[], &[COMMIT_STYLE, RESET]),
        _ => return Vec::new(),
    };
    let scenario = &finding.replay.scenario;
    let writers = producers(scenario).filter(|spec| {
        let own = delivery(spec);
        finding.kind != Kind::Duplicated || own.retries > 0 && own.acks != Acks::None
    });
    let writers = writers.map(|spec| (application(finding, &spec.name), of_producers));
    let members = scenario.consumers.iter().filter(|spec| spec.configs.contains_key(GROUP_ID));
    let mut culprits = Vec::new();
    for (client, names) in writers.chain(members.map(|spec| (spec.name.clone(), of_consumers))) {
        culprits.extend(names.iter().filter_map(|name| {
            let cure = Some(cures::for_client(name, &client, finding, configs)?);
            let (client, blamed) = (Some(client.clone()), Some((*name).to_owned()));
            Some(Culprit { client, blamed, cure, explanation: None, ..shown.clone() })
        }));
    }
    culprits
}

/// Returns the client name to show to the user. A pipeline's producer is reported under its consumer's name.
fn application(finding: &Finding, name: &str) -> String {
    let pipeline = finding.replay.scenario.consumers.iter().find(|spec| producer_name(&spec.name) == name);
    pipeline.map_or(name, |spec| &spec.name).to_owned()
}

/// Returns the culprit and every other client that has the same client configs and topic configs.
fn with_alike(culprit: Culprit, setup: &Setup) -> Vec<Culprit> {
    let Some(peers) = peers(&culprit, setup) else { return vec![Culprit { client: None, ..culprit }] };
    let likeness = |topic: &String| {
        let blamed = setup.topic(topic).and_then(|spec| spec.configs.get(culprit.blamed.as_ref()?));
        (topic_profile(setup, topic), blamed)
    };
    let own = culprit.topic.as_ref().map(likeness);
    let mut all = vec![culprit.clone()];
    for (client, mut topics) in peers {
        // A client with no topic is tested against all topics.
        if topics.is_empty() {
            topics.extend(culprit.topic.clone());
        }
        topics.retain(|topic| own.as_ref().is_none_or(|own| *own == likeness(topic)));
        let peer = |topic| Culprit { client: Some(client.to_owned()), topic: Some(topic), ..culprit.clone() };
        all.extend(topics.into_iter().map(peer));
    }
    all
}

/// Returns the clients that have the culprit's configs, with their topics. Returns `None` for an unknown culprit.
fn peers<'a>(culprit: &Culprit, setup: &'a Setup) -> Option<Vec<(&'a str, Vec<String>)>> {
    let name = culprit.client.as_deref()?;
    if let Some(producer) = setup.producer(name) {
        let profile = producer_profile(Some(producer));
        let alike = setup.producers.iter().filter(|it| producer_profile(Some(it)) == profile);
        let topics = |name: &String| {
            let writes = setup.writes.iter().filter(|(writer, _)| writer == name);
            Vec::from_iter(writes.map(|(_, workload)| workload.topic.clone()))
        };
        return Some(alike.map(|it| (it.name.as_str(), topics(&it.name))).collect());
    }
    let profile = member_profile(setup, setup.members.iter().find(|it| it.name() == name)?);
    let alike = setup.members.iter().filter(|it| it.has_progress() && member_profile(setup, it) == profile);
    Some(
        alike
            .map(|it| (it.name(), it.inputs(&setup.topics).into_iter().chain(it.output().cloned()).collect()))
            .collect(),
    )
}
