//! Explains what stays true: where keys are, how partitions are assigned, what a group will never read, or that all is
//! well.

mod assignments;
pub(crate) mod keys;
mod reading;
mod serializers;

use engine::inspection::{ConsumerState, ProducerCondition};
use engine::snapshot::BrokerState;
use messages::{tr, trn};

use crate::explanation::{Color, Explanation, Subject};
use crate::kind::Kind;
use crate::run::Run;
use crate::scope::Aspects;

pub(crate) fn add(run: &Run<'_>, found: &mut Vec<Explanation>) {
    let draws = |aspects: Aspects| run.scope.aspects.overlaps(aspects);
    // The index of keys takes time to build, so only the views that draw keys pay for it.
    if draws(Aspects::KEYS) {
        found.extend(keys::split(run, None));
        found.extend(serializers::split(run));
        found.extend(keys::concentration(run));
    }
    if draws(Aspects::ISOLATION) {
        reading::add(run, found);
    }
    if draws(Aspects::GROUPS) {
        assignments::add(run, found);
    }
    found.extend(broker_down(run, found));
    found.extend(producer_down(run, found));
    found.push(healthy(run));
}

/// States that a broker is down, unless its consequences have an explanation.
fn broker_down(run: &Run<'_>, found: &[Explanation]) -> Option<Explanation> {
    let down =
        run.snapshot.brokers.iter().filter(|broker| matches!(broker.state, BrokerState::Stopped | BrokerState::Paused));
    let mut unexplained =
        down.filter(|broker| found.iter().all(|other| !other.blockers.contains(&Subject::Broker(broker.id))));
    let broker = unexplained.next()?.id;
    let mut explanation = Explanation::new(Kind::BrokerDown, Color::Amber, tr!("Broker {broker} is down"));
    let is_in_sync = run.partitions().any(|(_, state)| state.isr.contains(&broker));
    let rule = if is_in_sync { tr!("It stays in the ISR until its session expires.") } else { "" };
    explanation.because_of(run.cause(run.broker_fault(broker)), rule).about(Subject::Broker(broker));
    let timer = run.inspection.timers.iter().find(|timer| timer.owner == engine::inspection::Owner::Broker(broker));
    run.ends_with(&mut explanation, timer);
    Some(explanation)
}

fn producer_down(run: &Run<'_>, found: &[Explanation]) -> Option<Explanation> {
    let is_explained = |name: &str| {
        found.iter().any(|other| {
            other.color >= Color::Amber
                && other.kind != Kind::Action
                && other.subjects.contains(&Subject::producer(name))
        })
    };
    let down = run
        .inspection
        .producers
        .iter()
        .filter(|own| matches!(own.state, ProducerCondition::Crashed | ProducerCondition::Frozen));
    // The producer of a pipeline stops with its consumer, whose wait is explained.
    let is_own_process = |name: &str| {
        crate::Find::producer(run.snapshot, name).is_some_and(|own| engine::pipeline::consumer_of(own).is_none())
    };
    let producer = down.into_iter().find(|own| !is_explained(&own.name) && is_own_process(&own.name))?;
    let client = run.label(&producer.name);
    let (headline, rule) = match producer.state {
        ProducerCondition::Crashed => (tr!("{client} has crashed"), tr!("It sends nothing until it restarts.")),
        _ => (tr!("{client} is frozen"), tr!("It sends nothing until it resumes.")),
    };
    let mut explanation = Explanation::new(Kind::ProducerDown, Color::Amber, headline);
    explanation
        .because(rule)
        .about(Subject::producer(&producer.name))
        .caused_by(run.cause(run.client_outage(&producer.name)));
    Some(explanation)
}

fn healthy(run: &Run<'_>) -> Explanation {
    let drawn = run.partitions().filter(|(partition, _)| run.scope.draws(&Subject::Partition(partition.clone())));
    let records: u64 = drawn.map(|(partition, state)| crate::record_count(run.evidence, &partition, state)).sum();
    let stored = trn!(records, "{records} record stored", "{records} records stored");
    let is_read =
        run.inspection.consumers.iter().any(|own| own.state == ConsumerState::Running && !own.positions.is_empty());
    let mut explanation = match records {
        0 => Explanation::new(Kind::Healthy, Color::Neutral, tr!("No records are stored")),
        _ if !is_read => Explanation::new(Kind::Healthy, Color::Neutral, &stored),
        _ => {
            let headline = trn!(
                records,
                "{records} record stored, and consumers are keeping up",
                "{records} records stored, and consumers are keeping up"
            );
            let mut explanation = Explanation::new(Kind::Healthy, Color::Green, headline);
            explanation.or(&stored);
            explanation
        }
    };
    explanation.because(tr!("Nothing is stuck, and no record has been harmed.")).counting(records);
    explanation
}
