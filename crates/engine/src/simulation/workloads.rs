//! Commands that set or resume a workload, and the limit on the combined rate of all workloads.

use clients::producer::plan::{WorkloadPlan, check_total_rate};
use protocol::error::InputError;
use protocol::spec::Workload;

use super::Simulation;
use super::resolve::Act;

impl Simulation {
    /// How many records a producer's running or stopped workload has yet to send, if that has a `count`.
    pub fn records_left(&self, producer: &str) -> Option<u64> {
        self.producers[self.find_producer(producer)? as usize].records_left()
    }

    pub(super) fn resolve_workload(&self, producer: &str, workload: Option<&Workload>) -> Result<Act, InputError> {
        let number = self.awake(producer)?;
        let owner = &self.producers[number as usize];
        let Some(workload) = workload else { return Ok(Act::SetWorkload(number, None)) };
        let plan = WorkloadPlan::new(workload, "workload")?;
        Ok(Act::SetWorkload(number, Some(owner.plan.admit(plan, "workload")?)))
    }

    pub(super) fn resolve_resume(&self, producer: &str) -> Result<Act, InputError> {
        let number = self.awake(producer)?;
        let owner = &self.producers[number as usize];
        let Some(plan) = owner.resumable_workload() else {
            let text = format!("The producer \"{producer}\" has no workload to resume.");
            return Err(InputError::new("command.no_workload", text)
                .at("producer")
                .hint("Give it one with set_workload."));
        };
        Ok(Act::ResumeWorkload(number, owner.plan.admit(plan, "workload")?))
    }

    /// Rejects a workload that would take the combined rate above the limit.
    pub(super) fn unless_too_fast(&self, act: Act) -> Result<Act, InputError> {
        let (replaced, workload, path) = match &act {
            Act::Start(plan) => (self.find_producer(&plan.name), plan.workload.as_ref(), "producer.workload"),
            Act::SetWorkload(producer, workload) => (Some(*producer), workload.as_ref(), "workload"),
            Act::ResumeWorkload(producer, workload) => (Some(*producer), Some(workload), "workload"),
            _ => return Ok(act),
        };
        if let Some(workload) = workload {
            let others = self.producers.iter().filter(|producer| Some(producer.number) != replaced);
            let others: u64 = others.map(|producer| producer.records_per_second()).sum();
            check_total_rate(others + workload.records_per_second(), path)?;
        }
        Ok(act)
    }
}
