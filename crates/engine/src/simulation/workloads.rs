//! Enforces the limit on the combined rate of all workloads when a command starts one.

use clients::producer::plan::check_total_rate;
use protocol::error::InputError;

use super::Simulation;
use super::resolve::Act;

impl Simulation {
    /// Rejects a workload that would take the combined rate above the limit.
    pub(super) fn unless_too_fast(&self, act: Act) -> Result<Act, InputError> {
        let (replaced, workload, path) = match &act {
            Act::Start(plan) => (self.find_producer(&plan.name), &plan.workload, "producer.workload"),
            Act::SetWorkload(producer, workload) => (Some(*producer), workload, "workload"),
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
