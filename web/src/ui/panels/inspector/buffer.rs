//! A producer's buffer and its blocked calls, in words.

use engine::Time;
use engine::snapshot::{BufferSnapshot, CallSnapshot};
use scene::pool;

/// "45 of 2,048 buffers, 31.2 MiB of 32 MiB free"; librdkafka counts messages.
pub fn words(buffer: &BufferSnapshot) -> String {
    use scene::text::memory;
    let free = format!("{} of {} free", memory(buffer.available_bytes), memory(buffer.total_bytes));
    let full = if pool::is_full(buffer) { ", full" } else { "" };
    if buffer.messages.is_none() && buffer.buffer_bytes == 0 {
        return free;
    }
    format!("{}{full}, {free}", pool::words(buffer))
}

/// "send() waits for room in the buffer: 1.2 s of 60 s".
pub fn waits(client: &str, call: &CallSnapshot, now: Time) -> String {
    let told = |until: Time| scene::text::waited(until.since(call.since).0);
    let limit = call.deadline.map_or_else(String::new, |deadline| format!(" of {}", told(deadline)));
    format!("{}() waits for {}: {}{limit}", scene::code::method(client, call.call), reason(call), told(now))
}

fn reason(call: &CallSnapshot) -> &'static str {
    use engine::transaction::WaitReason;
    match call.reason {
        WaitReason::Metadata => "the topic's metadata",
        WaitReason::Buffer => "room in the buffer",
        WaitReason::Coordinator => "the transaction coordinator",
        WaitReason::Batches => "batches to be acknowledged",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(buffer: BufferSnapshot, expected: &str) {
        assert_eq!(words(&buffer), expected);
    }

    #[test]
    fn memory_is_told_in_buffers_or_in_messages() {
        let java = BufferSnapshot {
            total_bytes: 33_554_432,
            available_bytes: 33_554_432 - 3 * 16_384,
            buffer_bytes: 16_384,
            ..BufferSnapshot::default()
        };
        check(java.clone(), "3 of 2,048 buffers, 31.9 MiB of 32 MiB free");
        let rdkafka = BufferSnapshot { messages: Some((100_000, 7)), buffer_bytes: 0, ..java };
        check(rdkafka, "7 of 100.0k messages, 31.9 MiB of 32 MiB free");
    }
}
