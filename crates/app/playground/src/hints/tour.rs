//! The steps that lead a visitor through the default example.
//!
//! The tour remembers nothing. Each step is read from the run, so it follows Undo, the time bar, a reload and the
//! terminal, and it skips whatever the visitor has already done.

use engine::scenario::ProducerSpec;
use engine::snapshot::{ClientProcess, ProducerState};
use engine::{Command, Duration, Snapshot};
use moves::actions::{Starts, has_ended, streams};
use player::Player;
use views::View;

use super::Hint;
use crate::examples::DEFAULT;

/// The partition count with which the example creates `orders`.
const FIRST_PARTITIONS: usize = 3;
const PRODUCER: &str = "shop";
/// The next step waits this long after an action, so that its result can play.
const RESULT: Duration = Duration::from_secs(3);

/// The run at the playhead.
#[derive(Clone, Copy)]
struct Progress<'a> {
    snapshot: &'a Snapshot,
    starts: &'a Starts,
    /// The commands that the visitor has given so far.
    given: &'a [&'a Command],
}

pub struct Step {
    text: &'static str,
    pub control: &'static str,
    /// Whether the step is possible, and has not been taken yet.
    is_due: fn(Progress<'_>) -> bool,
}

pub const STEPS: [Step; 5] = [
    Step {
        text: "Add a consumer, and watch it take a partition.",
        control: "group:billing/add-consumer",
        is_due: has_only_first_member,
    },
    Step {
        text: "Begin a transaction, and watch the consumers wait.",
        control: "producer:shop/begin",
        is_due: |progress| {
            shop(progress)
                .is_some_and(|spec| !spec.configs.contains_key("transactional.id") && streams::begin(&spec).is_some())
        },
    },
    Step {
        text: "Commit it, so that its records can be read.",
        control: "producer:shop/commit",
        is_due: |progress| {
            shop(progress).is_some_and(|spec| streams::is_in_users_transaction(&spec))
                && !has_ended_transaction(progress)
        },
    },
    Step {
        text: "Switch to librdkafka, and see which keys move.",
        control: "producer:shop/library",
        is_due: |progress| shop(progress).is_some() && !has_switched(progress),
    },
    Step {
        text: "Add a partition, and see which keys move.",
        control: "topic:orders/add-partition",
        is_due: has_first_partitions,
    },
];

/// Returns the first step that is due. Only the overview has the controls that the steps name.
pub fn next_step(player: &Player) -> Option<Hint> {
    let run = player.timeline(0);
    let is_on_tour = run.scenario().name == DEFAULT.id && player.view() == View::Overview;
    if !is_on_tour || player.now() < DEFAULT.opening_time() {
        return None;
    }
    let snapshot = &run.snapshot(0);
    let past = run.commands().iter().filter(|timed| timed.moment <= snapshot.moment);
    if past.clone().next_back().is_some_and(|last| player.now() < last.moment.time + RESULT) {
        return None;
    }
    let given = &Vec::from_iter(past.map(|timed| &*timed.command));
    let progress = Progress { snapshot, starts: &Starts::new(run.scenario(), run.commands()), given };
    let step = STEPS.iter().find(|step| (step.is_due)(progress))?;
    Some(Hint::Step { text: step.text, control: step.control })
}

/// How the example's producer is set up, while it runs.
fn shop(progress: Progress<'_>) -> Option<ProducerSpec> {
    let now = progress.snapshot.producers.iter().rfind(|producer| &*producer.name == PRODUCER)?;
    let is_running = now.process == ClientProcess::Running && now.state == ProducerState::Ready;
    progress.starts.producer(PRODUCER, progress.snapshot.moment).filter(|_| is_running)
}

/// Whether no consumer has been added to the example's own, and that one still runs.
fn has_only_first_member(progress: Progress<'_>) -> bool {
    matches!(&progress.snapshot.consumers[..], [only] if !has_ended(only))
}

/// A second transaction does not bring the step back.
fn has_ended_transaction(progress: Progress<'_>) -> bool {
    progress
        .given
        .iter()
        .any(|command| matches!(command, Command::CommitTransaction { .. } | Command::AbortTransaction { .. }))
}

/// A switch back to Java does not bring the step back.
fn has_switched(progress: Progress<'_>) -> bool {
    progress
        .given
        .iter()
        .any(|command| matches!(command, Command::Producer(spec) if spec.name == PRODUCER && spec.client != "java"))
}

fn has_first_partitions(progress: Progress<'_>) -> bool {
    progress.snapshot.topics.iter().any(|topic| &*topic.name == "orders" && topic.partitions.len() == FIRST_PARTITIONS)
}
