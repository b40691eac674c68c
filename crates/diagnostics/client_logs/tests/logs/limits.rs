//! Tests that memory use depends only on the recognized lines, and that oversized input is rejected during reading.

use client_logs::Reader;
use client_logs::limits::{FILES_MAX, INPUT_BYTES_MAX, LINE_BYTES_MAX, SOURCES_MAX, TooLarge, check_size};

use crate::incidents::read;

const JOIN: &str = "[Consumer clientId=app, groupId=g] (Re-)joining group\n";

#[test]
fn lines_that_state_nothing_take_no_memory() {
    let chunk = "2024-03-01 13:04:05 INFO [Consumer clientId=app, groupId=g] Seeking to offset 1\n".repeat(200);
    let peak_bytes = |chunks: usize| {
        let work = || {
            let mut reader = Reader::default();
            reader.begin_file("app.log").unwrap();
            (0..chunks).for_each(|_| reader.push(chunk.as_bytes()).unwrap());
            assert_eq!(reader.finish().unwrap().lines, 200 * chunks as u64);
        };
        allocation_counter::measure(work).bytes_max
    };
    // The first use builds the index of patterns.
    read(&[JOIN]);
    assert_eq!(peak_bytes(2), peak_bytes(20));
}

#[test]
fn reading_goes_on_after_a_huge_line() {
    let logs = read(&[format!("{}\n{JOIN}", "Member é ".repeat(LINE_BYTES_MAX / 5))]);
    assert_eq!(logs.sources[0].observations[0].line, 2);
    assert_eq!(logs.notices, ["app.log has 1 line longer than 1 MB. The excess was not read."]);
}

#[test]
fn too_much_is_refused() {
    assert_eq!(check_size(FILES_MAX, INPUT_BYTES_MAX), Ok(()));
    assert_eq!(check_size(1, INPUT_BYTES_MAX + 1), Err(TooLarge::Bytes));
    assert_eq!(client_logs::read(std::iter::repeat(("", &b""[..]))), Err(TooLarge::Files));
    let pods: String = (0..=SOURCES_MAX).map(|pod| format!("p{pod} |\n")).collect();
    let mut reader = Reader::default();
    reader.begin_file("app.log").unwrap();
    assert_eq!(reader.push(pods.as_bytes()), Err(TooLarge::Sources));
}
