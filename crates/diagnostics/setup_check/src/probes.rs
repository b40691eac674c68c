//! A probe is a modified copy of a setup that reveals hidden problems. For example, a cluster with one broker is also
//! tested with three brokers.
//! A finding is a simulated sequence of faults that causes a delivery problem, such as a lost record.

use engine::Scenario;
use engine::scenario::{ConsumerSpec, TopicSpec};
use failures::Kind;
use import::origins::{Origin, Owner};

use crate::edit::{Edit, Sourced};
use crate::names::*;

/// The placeholder name for the topic that a consumer writes to.
const OUTPUT: &str = "republished";

/// The reason for searching an extra scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Probe {
    /// A development cluster with one broker cannot fail over, which hides the data loss that `acks=1` causes.
    ThreeReplicas,
    /// A consumer that reprocesses a record also sends its output again.
    Republishing,
}

impl Probe {
    pub const ALL: [Probe; 2] = [Probe::ThreeReplicas, Probe::Republishing];

    /// Returns the probe's scenario, or `None` if the setup does not need this probe.
    pub fn scenario(self, setup: &Sourced) -> Option<Scenario> {
        match self {
            Probe::ThreeReplicas if !may_be_larger(setup) => None,
            Probe::ThreeReplicas => {
                Some(setup.edited([&Edit::new(&Owner::Cluster, PRODUCTION, "false")]).ok()?.scenario)
            }
            Probe::Republishing => pipelines(setup),
        }
    }

    /// Whether a problem of this kind is reported to the user if it is found in the modified setup.
    pub fn shows(self, kind: Kind) -> bool {
        self == Probe::ThreeReplicas || kind == Kind::Duplicated
    }

    /// Returns a sentence to append to the explanation of each finding from this probe.
    pub fn remark(self) -> &'static str {
        match self {
            Probe::ThreeReplicas => "This run uses three replicas, although your files configure fewer.",
            Probe::Republishing => {
                "The search added the output topic and its producer to simulate the records that your consumer sends."
            }
        }
    }

    /// Returns the sentences that are added to the report's assumptions.
    pub fn assumption(self) -> String {
        match self {
            Probe::ThreeReplicas => format!(
                "The search also tests the clients with three replicas. Set {PRODUCTION}=true if your files describe \
                 the real cluster."
            ),
            Probe::Republishing => format!(
                "If a consumer also produces records, the search assumes that it writes them to a topic called \
                 {OUTPUT}."
            ),
        }
    }
}

fn is_production_unknown(setup: &Sourced) -> bool {
    setup.origins.entry(&Owner::Cluster, PRODUCTION).is_some_and(|entry| entry.origin.is_unknown())
}

/// Whether production may have more replicas than the setup. Only `production=true` rules that out: a number of
/// brokers or replicas that the user supplies may also describe a developer's machine.
fn may_be_larger(setup: &Sourced) -> bool {
    let entry = setup.origins.entry(&Owner::Cluster, PRODUCTION);
    entry.is_some_and(|it| it.value.as_deref() != Some("true")) && !setup.small_topics().is_empty()
}

/// Records that the imported cluster may not be the production cluster.
pub fn mark_production_unknown(given: &mut Sourced) {
    let place = given.origins.declaration(&Owner::Cluster).map(|it| it.place.clone());
    let cause = "fewer than three replicas, as on a developer's machine".to_owned();
    given.origins.record(&Owner::Cluster, PRODUCTION, Origin::Unknown { cause, place });
}

/// Removes the question "is this the production cluster?" if it is not needed. It is not needed if there are no
/// clients, or if there are enough replicas.
pub fn settle_production(mut setup: Sourced) -> Sourced {
    let has_clients = !setup.scenario.producers.is_empty() || !setup.scenario.consumers.is_empty();
    if is_production_unknown(&setup) && (!has_clients || setup.small_topics().is_empty()) {
        setup.origins.entries.retain(|entry| entry.name != PRODUCTION);
    }
    setup
}

/// Builds a scenario with a consume-transform-produce pipeline for each consumer that also produces records. It uses a
/// default cluster, because the main search already tests the producers and brokers.
fn pipelines(setup: &Sourced) -> Option<Scenario> {
    let sends = |it: &ConsumerSpec| setup.noted(&Owner::Consumer(it.name.clone()), REPUBLISHES) == Some("true");
    setup.scenario.consumers.iter().find(|it| sends(it))?;
    let searched = failures::as_searched(&setup.scenario);
    let topic = |name: &str| TopicSpec { name: name.to_owned(), replication_factor: Some(3), ..TopicSpec::default() };
    let inputs = searched.topics.iter().map(|it| it.name.as_str()).filter(|name| *name != OUTPUT);
    let empty = Scenario {
        name: searched.name.clone(),
        topics: inputs.chain([OUTPUT]).map(topic).collect(),
        ..Scenario::empty(3)
    };
    let starts = |spec: &ConsumerSpec| {
        engine::Simulation::new(&Scenario { consumers: vec![spec.clone()], ..empty.clone() }).is_ok()
    };
    // The pipeline's producer must not cause duplicates. Use the first of these configs that its library accepts.
    let without_duplicates = [(RETRIES, "0"), (IDEMPOTENCE, "true")];
    let pipelines = searched
        .consumers
        .iter()
        .filter(|it| sends(it))
        .filter_map(|spec| without_duplicates.into_iter().map(|config| pipeline(spec, config)).find(starts));
    let consumers = Vec::from_iter(pipelines);
    (!consumers.is_empty()).then_some(Scenario { consumers, ..empty })
}

fn pipeline(consumer: &ConsumerSpec, (name, value): (&str, &str)) -> ConsumerSpec {
    let mut spec = consumer.clone();
    // Keep auto-commit on, because pipelines disable it by default. Pipelines do not poll ahead.
    if spec.application.commit.is_none() {
        spec.configs.entry(AUTO_COMMIT.to_owned()).or_insert("true".to_owned());
    }
    spec.application.poll_ahead = None;
    spec.application.output_topic = Some(OUTPUT.to_owned());
    spec.application.producer_configs.insert(name.to_owned(), value.to_owned());
    spec
}
