//! Explains keys that are in two partitions because two producers serialize them differently.
//!
//! The log has only bytes, so the keys as the applications know them come from the scenario and the commands.

use engine::Command;
use engine::event::TopicPartition;
use engine::scenario::Workload;
use messages::tr;
use ordering::Order;
use partitioner::encoding::Encoding;

use super::keys::split_headline;
use crate::explanation::{Explanation, RunEntity};
use crate::run::RunFacts;

/// The number of sends and of a workload's keys that are compared.
const KEYS_MAX: usize = 512;

/// A key as an application passes it to `send`.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Sent<'a> {
    topic: &'a str,
    key: String,
    encoding: &'a str,
}

/// The topic, the encoding and the keys of a send or a workload.
type Origin<'a> = (&'a str, &'a str, Keys<'a>);

enum Keys<'a> {
    One(&'a str),
    Of(&'a Workload),
}

fn encoding(id: &Option<String>) -> &str {
    id.as_deref().unwrap_or("text")
}

fn of_workload(workload: &Workload) -> Origin<'_> {
    (&workload.topic, encoding(&workload.key_encoding), Keys::Of(workload))
}

fn origins<'a>(run: &RunFacts<'a>) -> Vec<Origin<'a>> {
    let scenario = run.timeline.scenario();
    let scripted = scenario.script.iter().map(|scripted| &scripted.command);
    let commands = scripted.chain(run.timeline.applied_commands().iter().map(|timed| &*timed.command));
    let of_commands = commands.filter_map(|command| match command {
        Command::Send { topic, key: Some(key), key_encoding, .. } => {
            Some((&**topic, encoding(key_encoding), Keys::One(key)))
        }
        Command::SetWorkload { workload, .. } => workload.as_ref().map(of_workload),
        Command::Producer(spec) => spec.workload.as_ref().map(of_workload),
        _ => None,
    });
    let declared = scenario.producers.iter().filter_map(|spec| spec.workload.as_ref()).map(of_workload);
    declared.chain(of_commands).take(KEYS_MAX).collect()
}

fn sent_keys<'a>(run: &RunFacts<'a>) -> Vec<Sent<'a>> {
    let origins = origins(run);
    let mut sent = Vec::new();
    if origins.windows(2).all(|pair| pair[0].1 == pair[1].1) {
        return sent;
    }
    for (topic, encoding, keys) in origins {
        let texts: Vec<String> = match keys {
            Keys::One(key) => vec![key.to_owned()],
            Keys::Of(Workload { key_pattern: Some(pattern), .. }) => {
                let numbers = (pattern.first..).take((pattern.count as usize).min(KEYS_MAX));
                numbers.map(|number| format!("{}{number}", pattern.prefix)).collect()
            }
            Keys::Of(workload) => workload.keys.iter().take(KEYS_MAX).cloned().collect(),
        };
        sent.extend(texts.into_iter().map(|key| Sent { topic, key, encoding }));
    }
    sent.order();
    sent.dedup();
    sent
}

pub(super) fn split(run: &RunFacts<'_>) -> Option<Explanation> {
    let mut sent = sent_keys(run);
    sent.retain(|sent| run.scope.draws(&RunEntity::Topic(sent.topic.into())));
    let locate = |sent: &Sent<'_>| {
        let encoding = Encoding::from_id(sent.encoding)?;
        let (partition, offset) = run.keys.first_place(sent.topic, &encoding.encode(&sent.key).ok()?)?;
        Some((encoding, TopicPartition { topic: sent.topic.into(), partition }, offset))
    };
    let twins = sent.windows(2).filter(|pair| pair[0].topic == pair[1].topic && pair[0].key == pair[1].key);
    let split = twins.filter_map(|pair| Some((&*pair[0].key, [locate(&pair[0])?, locate(&pair[1])?])));
    let split: Vec<_> = split.filter(|(_, [one, other])| one.1 != other.1).collect();
    let (key, places) = split.last()?;

    let mut keys: Vec<&str> = split.iter().map(|(key, _)| *key).collect();
    keys.dedup();
    // A key with three encodings makes two pairs.
    let partitions = if keys.len() == split.len() { 2 } else { 3 };
    let mut explanation = split_headline(&keys, partitions, None);
    explanation.lesson = Some("key-bytes");
    explanation.about(RunEntity::Topic(places[0].1.topic.clone()));
    let mut producers = Vec::new();
    for (_, partition, offset) in places {
        let (record, step) = run.arrival(key, partition, *offset)?;
        let subject = RunEntity::producer(&record.producer);
        explanation.about(subject.clone()).caused_by(Some(step)).decided_by("key.serializer", Some(subject));
        producers.push(run.label(&record.producer).to_owned());
    }
    let reason = tr!(
        "{one} serializes keys as {one_encoding}, and {other} as {other_encoding}.",
        one = producers[0],
        one_encoding = places[0].0.name(),
        other = producers[1],
        other_encoding = places[1].0.name()
    );
    explanation.because_both(&reason, tr!("The partitioner hashes the bytes.")).because(tr!("The serializers differ."));
    Some(explanation)
}
