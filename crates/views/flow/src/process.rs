//! Whether a producer still runs.

use engine::snapshot::{ClientProcess, ProducerSnapshot, ProducerState};

pub fn has_ended(producer: &ProducerSnapshot) -> bool {
    producer.process == ClientProcess::Crashed || producer.state == ProducerState::Closed
}

pub fn is_running(producer: &ProducerSnapshot) -> bool {
    producer.process == ClientProcess::Running && producer.state == ProducerState::Ready
}
