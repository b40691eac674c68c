//! Tests where a librdkafka member behaves differently from a Java one.

use super::*;

const LIBRARY: &str = "client = \"librdkafka\"";

/// Runs a member for ten seconds and compares what its application saw.
fn check(assignments: &[&[u32]], heartbeats: &[&'static str], expected: &[&str]) -> Harness<Member> {
    let mut harness = member(LIBRARY);
    let mut coordinator = Coordinator::new(assignments);
    coordinator.heartbeats = heartbeats.iter().copied().collect();
    harness.run(10_000, |received| coordinator.respond(&received));
    assert_eq!(reported(&harness), expected);
    assert!(harness.ahead() < 6, "it does not spin");
    harness
}

fn refused(harness: &mut Harness<Member>, command: u64) -> String {
    call(harness, command, ConsumerCall::CommitSync(None));
    harness.outcome(command).and_then(|outcome| outcome.error).map_or_else(String::new, |error| error.to_string())
}

#[test]
fn callbacks_come_as_recorded() {
    check(&[&[0, 1], &[1]], &["REBALANCE_IN_PROGRESS"], &["assigned 0+1 @1", "revoked 0+1 @1", "assigned 1 @2"]);
    // An empty assignment gets a revoke callback too.
    check(&[&[], &[1]], &["REBALANCE_IN_PROGRESS"], &["assigned  @1", "revoked  @1", "assigned 1 @2"]);
    check(&[&[0, 1], &[0]], &["UNKNOWN_MEMBER_ID"], &["assigned 0+1 @1", "lost 0+1 @1", "assigned 0 @2"]);
}

#[test]
fn a_fenced_member_reports_one_error_and_stops() {
    let text = "Broker: Static consumer fenced by other consumer with same group.instance.id";
    let failed = format!("poll _FATAL: Fatal error: {text}: Fatal consumer error: {text}");
    let mut harness = check(&[&[0]], &["FENCED_INSTANCE_ID"], &["assigned 0 @1", &failed]);
    assert_eq!(refused(&mut harness, 5), "_FATAL: Local: Fatal error");
}

#[test]
fn it_joins_without_a_poll_and_only_callbacks_wait() {
    let mut harness = member(LIBRARY);
    harness.act(|member, outbox| member.0.stop_poll(outbox));
    let mut coordinator = Coordinator::new(&[&[0, 1]]);
    let mut joined = 0;
    harness.run(1_000, |received| {
        joined += u32::from(matches!(received.payload, Payload::SyncGroup(_)));
        coordinator.respond(&received)
    });
    assert_eq!((joined, reported(&harness).len()), (1, 0));
    harness.act(|member, outbox| member.0.resume_poll(outbox));
    harness.run(2_000, |received| coordinator.respond(&received));
    assert_eq!(reported(&harness), ["assigned 0+1 @1"]);
    assert_eq!(refused(&mut harness, 5), "_NO_OFFSET: Local: No offset stored");
}

#[test]
fn the_next_poll_reports_a_poll_timeout() {
    let mut harness = member(LIBRARY);
    let mut coordinator = Coordinator::new(&[&[0, 1], &[1]]);
    harness.run(1_000, |received| coordinator.respond(&received));
    harness.act(|member, outbox| member.0.stop_poll(outbox));
    let mut requests = (0, 0);
    harness.run(400_000, |received| {
        requests.0 += u32::from(matches!(received.payload, Payload::LeaveGroup(_)));
        requests.1 += u32::from(matches!(received.payload, Payload::JoinGroup(_)));
        coordinator.respond(&received)
    });
    assert_eq!((requests, reported(&harness).len()), ((1, 0), 1), "it leaves, and joins again when it is polled");
    assert_eq!(refused(&mut harness, 5), "_ASSIGNMENT_LOST: Local: Group partition assignment lost");
    harness.act(|member, outbox| member.0.resume_poll(outbox));
    harness.run(401_000, |received| coordinator.respond(&received));
    let exceeded = "poll _MAX_POLL_EXCEEDED: Application maximum poll interval (300000ms) exceeded by 500ms";
    assert_eq!(reported(&harness), ["assigned 0+1 @1", exceeded, "lost 0+1 @1", "assigned 1 @2"]);
}

#[test]
fn a_rejected_join_is_retried() {
    let mut harness = member(LIBRARY);
    let mut coordinator = Coordinator::new(&[]);
    harness.run(5_000, |received| match received.payload {
        Payload::JoinGroup(_) => Reply::Response(Payload::JoinGroupResponse(JoinGroupResponse {
            request: received.request,
            member: "".into(),
            result: Err(error("INCONSISTENT_GROUP_PROTOCOL")),
        })),
        _ => coordinator.respond(&received),
    });
    let reported = reported(&harness);
    let text = "poll INCONSISTENT_GROUP_PROTOCOL: JoinGroup failed: Broker: Inconsistent group protocol";
    assert_eq!(reported, [text; 3], "every two seconds");
}

#[test]
fn a_missing_topic_is_reported_and_triggers_no_join() {
    let mut harness = member_of("x", LIBRARY);
    let mut coordinator = Coordinator::new(&[&[0]]);
    let mut joins = 0;
    harness.run(10_000, |received| {
        joins += u32::from(matches!(received.payload, Payload::JoinGroup(_)));
        coordinator.respond(&received)
    });
    let text = "poll UNKNOWN_TOPIC_OR_PART: Subscribed topic not available: x: Broker: Unknown topic or partition";
    assert_eq!((joins, reported(&harness)), (0, vec![text.to_string()]));
    // A topic that begins with ^ is a pattern.
    let mut harness = member_of("^t", LIBRARY);
    harness.run(1_000, |received| coordinator.respond(&received));
    assert_eq!(reported(&harness), ["assigned 0 @1"]);
}
