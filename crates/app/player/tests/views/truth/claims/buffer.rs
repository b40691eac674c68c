//! When the claims of the `buffer` view are true.

use engine::snapshot::ClientProcess;

use super::Said;

pub fn judge(said: &Said<'_>) -> Option<bool> {
    Some(match said.id() {
        "dropped" | "failed" => said.is_part_of("records", said.state.failed_sends()),
        "crashed" => said.state.snapshot.producers.iter().any(|own| own.process == ClientProcess::Crashed),
        _ => return None,
    })
}
