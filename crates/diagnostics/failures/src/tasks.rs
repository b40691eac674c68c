//! The tasks of a failure search and their results. Both can be serialized, so that workers can run the tasks.
//! A finding is a simulated sequence of faults that causes a delivery problem, such as a lost record.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;

use engine::{Scenario, Time};
use serde::{Deserialize, Serialize};

use crate::fault::TimedFault;
use crate::plans::Plan;
use crate::report::{BlindSpot, Finding, Kind};
use crate::run::Traffic;

/// A unit of work in a search. It contains everything that a [`Runner`](crate::Runner) needs.
#[derive(Clone, Serialize, Deserialize)]
pub struct Task {
    pub(crate) id: TaskId,
    pub(crate) scenario: Rc<Scenario>,
    pub(crate) goal: Goal,
}

/// The result of a [`Task`]. Pass it to the search that created the task.
#[derive(Clone, Serialize, Deserialize)]
pub struct Outcome {
    pub(crate) id: TaskId,
    pub(crate) answer: Answer,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaskId {
    /// Identifies the search that the task belongs to: 0 for the main search, and a new number for each tested fix.
    pub round: u32,
    pub number: u32,
}

#[derive(Clone, Serialize, Deserialize)]
pub enum Goal {
    /// Run the original scenario, with its own workloads and commands.
    Given,
    /// Run a scaled-down scenario without faults.
    Baseline,
    /// Run a fault plan. Stop early if the resulting sequence of faults is already in `tried`.
    Explore { plan: Plan, tried: Vec<Fingerprint> },
    /// Remove the faults that are not needed to cause the problem.
    Shrink { plan: Plan, kind: Kind, shortest: Shortest },
}

#[derive(Clone, Serialize, Deserialize)]
pub enum Answer {
    /// The task has no result, for example because it repeated an earlier run.
    Nothing,
    Given {
        found: Vec<Found>,
        cut_short_at: Option<Time>,
    },
    Baseline {
        found: Vec<Found>,
        traffic: Traffic,
        stall: Option<BlindSpot>,
    },
    Explored(Explored),
    Shrunk(Box<Found>),
}

#[derive(Clone, Serialize, Deserialize)]
pub struct Explored {
    /// The hash of the fault schedule, used to detect repeated runs. `None` if the run has its own special scenario.
    pub schedule: Option<Fingerprint>,
    /// The kind of each fault, as an index into `KINDS`.
    pub faults: Vec<usize>,
    pub harms: Vec<(Kind, Blame)>,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct Found {
    pub finding: Finding,
    pub blame: Blame,
}

#[derive(Clone, Copy, Serialize, Deserialize)]
pub enum Blame {
    Setup,
    KafkaBug,
}

/// The fewest faults that have caused one kind of problem so far, counted separately for the setup and for Kafka bugs.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub struct Shortest {
    pub by_setup: Option<usize>,
    pub by_kafka_bug: Option<usize>,
}

impl Shortest {
    pub fn is_beaten_by(self, faults: usize, blame: Blame) -> bool {
        let own = match blame {
            Blame::Setup => self.by_setup,
            Blame::KafkaBug => self.by_kafka_bug,
        };
        own.is_none_or(|own| faults < own)
    }
}

/// A hash of a fault schedule. All workers of the same build compute the same hash.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Fingerprint(u64);

impl Fingerprint {
    pub fn of(schedule: &[TimedFault]) -> Fingerprint {
        let mut hasher = DefaultHasher::new();
        schedule.hash(&mut hasher);
        Fingerprint(hasher.finish())
    }
}
