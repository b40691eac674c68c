//! `close` of a transactional producer, with and without a timeout.

use protocol::snapshot::ProducerState;

use super::*;

#[test]
fn close_aborts_what_is_open() {
    let (mut harness, mut cluster) = begun(&[("linger.ms", "1000"), ("delivery.timeout.ms", "31000")]);
    send(&mut harness, 2, 0);
    call(&mut harness, 3, Calling::Close(None));
    harness.run(20, |received| cluster.respond(&received));
    assert_eq!(cluster.received, ["produce 0:0 v13", "end Abort v5"]);
    assert_eq!((reported(&harness, 2).as_str(), reported(&harness, 3).as_str()), ("done", "done"));
}

/// Closes a producer with a 500 ms timeout during a one-record transaction. Checks the record's result, the client's
/// state and the requests sent.
fn check(what: &str, configs: &[(&str, &str)], mut reply: impl FnMut(&Received) -> bool, expected: [&str; 3]) {
    let (mut harness, mut cluster) = begun(configs);
    send(&mut harness, 2, 0);
    call(&mut harness, 3, Calling::Close(Some(Duration::from_millis(500))));
    let mut respond = |received: Received| match reply(&received) {
        true => cluster.respond(&received),
        false => {
            cluster.note(&received);
            Reply::Silence
        }
    };
    harness.run(499, &mut respond);
    assert_eq!(reported(&harness, 3), "waits", "{what}");
    harness.run(30_000, &mut respond);
    assert_eq!((reported(&harness, 3).as_str(), harness.client.state), ("done", ProducerState::Closed), "{what}");
    assert_eq!(
        [reported(&harness, 2).as_str(), state(&harness).name(), &cluster.received.join(", ")],
        expected,
        "{what}"
    );
}

#[test]
fn a_close_that_takes_too_long_leaves_the_transaction_to_its_coordinator() {
    let forced = "fails KafkaException: Producer is closed forcefully.";
    let no = |received: &Received| matches!(received.payload, Payload::Metadata { .. });
    check("nobody answers", &[], no, [forced, "IN_TRANSACTION", "produce 0:0 v13"]);
    let is_end = |received: &Received| !matches!(received.payload, Payload::EndTxn(_));
    let end = ["done", "ABORTING_TRANSACTION", "produce 0:0 v13, end Abort v5"];
    check("the coordinator does not answer", &[], is_end, end);
}

#[test]
fn close_with_a_zero_timeout_sends_no_request() {
    let (mut harness, mut cluster) = begun(&[("linger.ms", "1000"), ("delivery.timeout.ms", "31000")]);
    send(&mut harness, 2, 0);
    call(&mut harness, 3, Calling::Close(Some(Duration::ZERO)));
    harness.run(5_000, |received| cluster.respond(&received));
    assert_eq!(reported(&harness, 2), "fails KafkaException: Producer is closed forcefully.");
    assert_eq!((reported(&harness, 3).as_str(), cluster.received.len()), ("done", 0));
    assert_eq!(state(&harness), ClientState::InTransaction);
    send(&mut harness, 4, 0);
    let text = "throws IllegalStateException: Cannot perform operation after producer has been closed";
    assert_eq!(reported(&harness, 4), text);
}

#[test]
fn queued_requests_fail_with_a_fatal_error() {
    let (mut harness, mut cluster) = begun(&[("max.block.ms", "1000")]);
    send(&mut harness, 2, 0);
    call(&mut harness, 3, Calling::CommitTransaction);
    // The leader does not respond, so the commit waits for the record.
    harness.run(1_100, |received| match received.payload {
        Payload::Produce(_) => Reply::Silence,
        _ => cluster.respond(&received),
    });
    assert!(
        reported(&harness, 3)
            .starts_with("throws TimeoutException: Timeout expired after 1000ms while awaiting EndTxn")
    );
    call(&mut harness, 4, Calling::Close(Some(Duration::ZERO)));
    assert_eq!(reported(&harness, 2), "fails KafkaException: Producer is closed forcefully.");
    let error = harness.client.sender.manager.transactions.as_ref().unwrap().error.clone();
    assert_eq!(error.map(|error| error.message), Some("The producer closed forcefully".to_string()));
    assert_eq!(state(&harness), ClientState::FatalError);
}
