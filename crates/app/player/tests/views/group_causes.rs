//! Tests that the group, timeline and consumer views name the right cause, and agree about countdowns.

use picture::{Picture, check};
use player::figures::Still;

use crate::group::{Shown, item, words};

const STUCK: &str = "topic orders partitions=2 / group A max.poll.interval.ms=30min / 10s A stop-polling / 15s B join";
const NEW_TOPIC: &str = "topic orders,refunds partitions=2 / group A,B topics=orders membership=static vs dynamic \
    / 20s A restart topics=orders,refunds / 35s B restart topics=orders,refunds";
const OPEN_TRANSACTION: &str = "topic orders partitions=2 / group A,B read_committed / 10s p begin; send orders-0 a";

/// Draws a figure whose lines are separated by " / ", and asserts that it is legible at each width.
fn figure(first_line: &str, story: &str) -> Shown {
    let text = format!("{first_line} / {story}").replace(" / ", "\n");
    let still = Still::new(&text, None, None).expect("the figure is valid");
    for width in [341.0, 638.0, 1_012.0] {
        assert_eq!(check::flaws(&still.picture(width, None), &[]), [], "{text} at {width}");
    }
    Shown::of_figure(still, 1_012.0)
}

#[track_caller]
fn assert_words(picture: &Picture, present: &[&str], absent: &[&str]) {
    let drawn = words(picture).join(" | ");
    for phrase in present {
        assert!(drawn.contains(phrase), "{phrase:?} is not in {drawn}");
    }
    for phrase in absent {
        assert!(!drawn.contains(phrase), "{phrase:?} is in {drawn}");
    }
}

fn label<'a>(picture: &'a Picture, id: &str) -> &'a str {
    item(picture, id).label.as_deref().expect("it has a label")
}

#[test]
fn all_views_count_down_to_the_same_poll_deadline() {
    for option in ["protocol=consumer", "session.timeout.ms=10s"] {
        let story = format!(
            "topic orders partitions=1 / group A max.poll.interval.ms=20s client=librdkafka {option} \
             / 1s p send orders a / 10s A stop-polling"
        );
        for view in ["overview", "group", "timeline", "consumer"] {
            assert_words(&figure(&format!("{view} at=15s until=60s"), &story), &[" in 15 s"], &[" in 16 s"]);
        }
    }
}

#[test]
fn a_member_that_waits_for_a_rebalance_is_not_blamed() {
    for first_line in ["timeline", "timeline at=12min until=12min"] {
        assert_words(&figure(first_line, STUCK), &["B waits for A"], &["B is removed", "session.timeout.ms"]);
    }
    let picture = figure("timeline at=12min until=12min", STUCK);
    assert_eq!(picture.value("outcome.kind"), "rebalance-stuck");
}

#[test]
fn a_session_that_expires_during_a_rebalance_is_still_blamed() {
    let picture = figure("timeline at=70s until=70s", "topic t / group A,B / 10s B crash / 15s C join");
    assert_words(&picture, &["B is removed", "session.timeout.ms"], &["waits for", "keeps waiting"]);
}

#[test]
fn the_group_view_marks_who_blocks_and_who_waits() {
    let picture = figure("group at=2min", STUCK);
    assert!(label(&picture, "consumer:A").ends_with("Blocks the rebalance"));
    assert!(label(&picture, "consumer:B").ends_with("Waiting for A"));
    assert_eq!(label(&picture, "countdown:poll:A"), "A's poll interval expires in 28.2 min");
    assert_eq!(picture.narration().kind, "rebalance-stuck");
}

#[test]
fn a_refused_static_member_is_told_who_holds_its_id() {
    let story = "topic events partitions=4 \
        / group A,B client=librdkafka membership=static protocol=consumer vs cooperative / 20s B crash / 23s B restart";
    let picture = figure("timeline", story);
    assert_words(&picture, &["B cannot join: UNRELEASED_INSTANCE_ID", "Its crashed instance"], &["FATAL"]);
    assert_eq!(picture.value("outcome.error"), "UNRELEASED_INSTANCE_ID");
}

#[test]
fn a_comparison_does_not_favor_the_run_that_never_reads_a_topic() {
    let picture = figure("timeline", NEW_TOPIC);
    assert_eq!(picture.value("outcome.headline"), "Nobody in group-1 reads refunds (Static members)");
    assert_words(&picture, &["starts no rebalance", "Not assigned"], &["Start-up"]);
    assert_eq!(picture.narration().kind, "unassigned");
}

#[test]
fn a_chosen_cost_stays_the_headline_and_says_what_is_stuck() {
    let picture = figure("timeline headline=stopped", NEW_TOPIC);
    assert!(picture.value("outcome.headline").starts_with("Partitions that stopped"));
    assert!(label(&picture, "outcome").contains("Nobody in group-1 reads refunds (Static members)"));

    for view in ["group", "timeline"] {
        let picture = figure(&format!("{view} headline=moved from=9s at=20s until=20s"), OPEN_TRANSACTION);
        assert_eq!(picture.value("outcome.headline"), "No partition has moved");
        assert_ne!(picture.value("outcome.color"), "green");
        assert_words(&picture, &["A is waiting for the transaction of p"], &[]);
    }
}

#[test]
fn an_open_transaction_holds_up_a_member() {
    for view in ["group", "consumer"] {
        let picture = figure(&format!("{view} at=20s until=20s"), OPEN_TRANSACTION);
        assert_ne!(picture.value("outcome.color"), "green");
        assert!(label(&picture, "consumer:A").ends_with("Waiting for p's commit"));
        assert_words(&picture, &[" in 60 s"], &["are being read"]);
    }
}

#[test]
fn markers_are_no_backlog() {
    let story = "topic orders partitions=1 / group A / 5s A stop-polling \
        / 6s p begin; send orders a; commit; begin; send orders b; commit";
    for view in ["group", "consumer"] {
        assert_eq!(figure(&format!("{view} at=10s until=10s"), story).value("backlog"), "2", "{view}");
    }
}

#[test]
fn a_headline_counts_the_partitions_of_every_member_that_is_not_reading() {
    let story = "topic t partitions=6 / group A,B,C protocol=consumer / 20s B stop-polling / 21s A crash";
    for view in ["overview", "group"] {
        let picture = figure(&format!("{view} at=30s until=30s"), story);
        assert_eq!(picture.narration().text, "4 partitions are not being read", "{view}");
    }
}

#[test]
fn a_comparison_warns_where_eager_only_looks_best() {
    for (option, warns) in [("", true), ("reload=1s", false)] {
        let story = format!("topic t partitions=6 / group A,B {option} protocol=eager vs cooperative / 15s C join");
        let picture = figure("timeline", &story);
        assert_eq!(label(&picture, "outcome").contains("state to reload"), warns, "{option}");
    }
}

#[test]
fn compared_runs_are_titled_by_the_group_that_is_declared_first() {
    let story = "topic t / group A name=shipping protocol=cooperative vs consumer / group C name=billing";
    let mut still = Still::new(&format!("timeline / {story}").replace(" / ", "\n"), None, None).expect("it is valid");
    let titled = still.player().expect("the figure runs");

    // Unlike a figure, the playground gives its runs no titles.
    let runs = [0, 1].map(|side| (titled.timeline(side).scenario().clone(), Vec::new()));
    let mut player = player::Player::new(runs.into()).expect("the scenarios are valid");
    player.set_view(views::View::Timeline);
    player.seek(engine::Time::from_millis(10_000));
    let titles = ["run1.title", "run2.title"].map(|name| player.value(name).expect("each run has a title"));
    assert_eq!(titles, ["Cooperative", "KIP-848"]);
}

fn explanations(story: &str, seconds: u64) -> Vec<explain::Explanation> {
    let text = format!("overview at={seconds}s until={seconds}s / {story}").replace(" / ", "\n");
    let mut still = Still::new(&text, None, None).expect("the figure is valid");
    explain::explain_all(still.player().expect("the figure runs").timeline(0))
}

/// When the explanation of a silent member says that its wait ends, in whole seconds.
fn end_of_silence(story: &str, seconds: u64) -> Option<u64> {
    let all = explanations(story, seconds);
    let silence = all.iter().find(|it| it.kind == explain::Kind::MemberSilent).expect("a member is silent");
    silence.until().map(|time| time.0 / 1_000_000)
}

#[test]
fn a_session_has_no_countdown_while_a_heartbeat_waits_behind_a_commit() {
    let story = "topic orders partitions=1 / group A protocol=consumer client=librdkafka / 1s p send orders a every=1s \
        / 24s broker-2 pause-fetching / 39s A crash";
    assert_eq!([40, 70].map(|seconds| end_of_silence(story, seconds)), [None, Some(85)]);
}

#[test]
fn a_crashed_static_member_outlasts_a_rebalance_but_not_its_sync_timeout() {
    let story = "topic t partitions=2 / group A membership=static max.poll.interval.ms=20s session.timeout.ms=120s \
        / 10s A crash / 12s B join";
    let next = explanations(story, 20).remove(0).next.expect("the rebalance times out");
    assert!(next.then.contains("A stays in the group"), "{}", next.then);
    assert_eq!(end_of_silence(story, 40), Some(52));
}

#[test]
fn a_consumer_without_a_group_links_to_the_lesson_on_groups() {
    let first = explanations("topic t partitions=1 / consumer A assign=t-0 / 10s A crash", 20).remove(0);
    assert_eq!(first.lesson, Some("share-the-work"));
}
