//! Decides whether a departure matters, by simulating the figure once more with Kafka's default.

use engine::{Scenario, Snapshot, Time};
use units::SECOND;

use super::{Departure, JOIN_DELAY, LIBRDKAFKA_REFRESH, METADATA_REFRESH};
use crate::compile::{Cursor, ENDLESS};
use crate::limits;
use crate::output::Compiled;

/// The queue entries that each of these runs may take.
const ENTRIES_MAX: u64 = 30_000;
/// The runs that one figure may take, apart from its own.
const TRIALS_MAX: usize = 8;
/// How much later runs with and without [`JOIN_DELAY`] are compared, so that merely starting later is no difference.
const CATCHING_UP: u64 = 10 * SECOND;

/// What a view shows of a run, besides the logs and the assignments.
#[derive(Clone, Copy)]
struct Shown {
    reads: bool,
    /// In a stream without end, nobody sees whether the first few records were read.
    read_counts: bool,
    metadata: bool,
}

/// The numbers that describe a run at the times at which it is compared.
struct Outcome {
    numbers: Vec<u64>,
    /// The time at which the run took too many entries, if it did.
    cut_at: Option<u64>,
}

impl Compiled {
    /// Returns the departures with which the figure has another result than with Kafka's defaults. Each text is listed
    /// once. `view` is the id of the figure's view.
    pub async fn decisive_departures(&self, view: &str) -> Vec<Departure> {
        let mut decisive: Vec<Departure> = Vec::new();
        for (index, departure) in self.departures.iter().enumerate() {
            let is_listed = decisive.iter().any(|known| known.text() == departure.text());
            // What cannot be tried is shown.
            if !is_listed && (index >= TRIALS_MAX || self.depends_on(departure, view).await) {
                decisive.push(departure.clone());
            }
        }
        decisive
    }

    async fn depends_on(&self, departure: &Departure, view: &str) -> bool {
        let scenario = &self.runs[departure.side].scenario;
        let reads =
            matches!(view, "topic" | "overview" | "transaction" | "consumer" | "pipeline" | "replication" | "sequence");
        let shown = Shown {
            reads,
            read_counts: reads && !has_endless_stream(scenario),
            metadata: matches!(view, "keys" | "producer"),
        };
        let slack = if departure.config == JOIN_DELAY { CATCHING_UP } else { 0 };
        let mut times = [self.at.0 + slack, self.until.0 + slack];

        // A long run is compared as far as the limit allows. That is enough for a config that acts at the start.
        let mut actual = outcome(scenario, times, shown).await;
        if let Some(cut_at) = actual.cut_at {
            if matches!(departure.config, METADATA_REFRESH | LIBRDKAFKA_REFRESH) {
                return true;
            }
            times = times.map(|time| time.min(cut_at / 2));
            actual = outcome(scenario, times, shown).await;
        }
        actual.numbers != outcome(&departure.undone(scenario), times, shown).await.numbers
    }
}

fn has_endless_stream(scenario: &Scenario) -> bool {
    let started = scenario.script.iter().filter_map(|entry| match &entry.command {
        engine::Command::SetWorkload { workload, .. } => workload.as_ref(),
        engine::Command::Producer(spec) => spec.workload.as_ref(),
        _ => None,
    });
    let mut workloads = scenario.producers.iter().filter_map(|spec| spec.workload.as_ref()).chain(started);
    workloads.any(|workload| workload.count.is_none_or(|count| count >= ENDLESS))
}

/// A scenario that Kafka refuses has no numbers.
async fn outcome(scenario: &Scenario, times: [u64; 2], shown: Shown) -> Outcome {
    let mut outcome = Outcome { numbers: Vec::new(), cut_at: None };
    let Ok(mut cursor) = Cursor::new(scenario, &limits::PLAYGROUND) else { return outcome };
    cursor.entries_max = ENTRIES_MAX;
    for time in times {
        if !cursor.run(Time(time), None, &mut |_| {}).await {
            outcome.cut_at = Some(cursor.now().0);
            break;
        }
        describe(&cursor.simulation.snapshot(0), shown, &mut outcome.numbers);
    }
    outcome
}

/// Consumers count as a sum, because the order in which they happen to join decides which of them gets what.
fn describe(snapshot: &Snapshot, shown: Shown, numbers: &mut Vec<u64>) {
    for topic in snapshot.topics.iter().filter(|topic| !topic.is_internal) {
        for partition in &topic.partitions {
            numbers.extend([partition.log_end_offset, partition.last_stable_offset]);
        }
    }
    for producer in &snapshot.producers {
        numbers.extend([producer.acknowledged_count, producer.failed_count]);
        if shown.metadata {
            numbers.extend(producer.metadata.values().map(|partitions| u64::from(*partitions)));
        }
    }
    let positions = || snapshot.consumers.iter().flat_map(|consumer| &consumer.positions);
    let members = snapshot.consumers.iter().flat_map(|consumer| &consumer.membership);
    numbers.push(members.map(|member| member.owned.len() as u64).sum());
    if shown.reads {
        numbers.push(positions().map(|position| position.position).sum());
    }
    if shown.read_counts {
        numbers.push(snapshot.consumers.iter().map(|consumer| consumer.read_count).sum());
        numbers.extend(snapshot.share_consumers.iter().map(|consumer| consumer.read_count));
    }
}
