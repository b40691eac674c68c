//! Tests what the playground's pictures say in situations that a new user tries first, on a laptop and on a phone.

use std::rc::Rc;

use engine::Time;
use picture::{Item, Picture, Shape, Size, check};
use player::Player;
use player::figures::Still;
use views::{Countdown, Stage, Subject};

use crate::group::words;

const LAPTOP: Size = Size::new(1_340.0, 516.0);
const PHONE: Size = Size::new(359.0, 480.0);

const TWO_GROUPS: &str = "overview at=25s
topic orders partitions=3
group A,B name=shipping
group C,D name=billing
2s app send orders dave,erin,kai,bob,alice every=2s
15s C stop-polling";

const ABORTED: &str = "overview at=16s
topic orders,payments partitions=1
producer shop transactions=on
group A name=shipping topics=orders isolation=read_committed
group B name=audit topics=orders
7s shop begin; send orders alice; commit
9s shop begin; send orders dave; abort";

/// Draws a figure's run on the playground's stage, after asserting that it is legible.
fn staged(text: &str, size: Size) -> Rc<Picture> {
    let mut still = Still::new(text, None, None).expect("the figure is valid");
    let figure = still.player().expect("the figure runs");
    let mut player = Player::of_timelines(figure.runs.timelines().to_vec());
    player.set_view(figure.view());
    let selection = figure.subject().selection.clone();
    player.set_subject(Subject { layers: Some(Vec::new()), selection, ..player::subjects::playground() });
    player.set_stage(Stage { size, is_slide: false });
    let room = player.room().expect("the view is linked");
    let picture = player.picture(room.size).expect("the view draws");
    assert_eq!(check::flaws(&picture, &[]), [], "at {size:?}");
    picture
}

#[track_caller]
fn assert_says(picture: &Picture, phrase: &str) {
    let all = words(picture);
    assert!(all.iter().any(|line| line.contains(phrase)), "no \"{phrase}\" in {all:?}");
}

fn item<'a>(picture: &'a Picture, id: &str) -> &'a Item {
    picture.item(id).unwrap_or_else(|| panic!("{id} is missing"))
}

fn with_prefix<'a>(picture: &'a Picture, prefix: &'a str) -> impl Iterator<Item = &'a Item> {
    picture.items.iter().map(AsRef::as_ref).filter(move |item| item.id.starts_with(prefix))
}

#[test]
fn the_title_of_a_hash_depends_on_the_library_and_not_on_the_key() {
    // The murmur2 hash of kai is negative, and that of erin is positive.
    for key in ["kai", "erin"] {
        let title = |client: &str| {
            let picture = staged(&format!("overview\nproducer p client={client}\np send t {key}"), LAPTOP);
            item(&picture, "hash:p").label.clone().expect("it has a label")
        };
        assert!(title("java").starts_with(&format!("Positive murmur2 of {key}")));
        assert!(!title("librdkafka").contains("Positive"));
    }
}

#[test]
fn commit_and_abort_markers_have_one_size() {
    for width in (500..1_400).step_by(140) {
        let picture = staged(ABORTED, Size::new(width as f32, 516.0));
        let widths = Vec::from_iter(with_prefix(&picture, "marker:orders-0").map(|it| it.bounds().width.round()));
        assert_eq!(widths, [widths[0]; 2], "at {width} px");
    }
}

#[test]
fn a_long_log_keeps_the_record_at_its_last_stable_offset_in_sight() {
    let text = "overview at=9s\ntopic t partitions=1\n1s p begin; send t a\n3s q send t b count=30 every=100ms";
    for size in [LAPTOP, PHONE] {
        let picture = staged(text, size);
        let line = item(&picture, "lso:t-0").parts[0].bounds().center().x;
        let open = picture.items.iter().find(|item| item.tone_as("open").is_some()).expect("it is drawn").bounds();
        assert!((0.0..5.0).contains(&(open.x - line)), "at {size:?}");
        assert!(item(&picture, "fold:t-0@1").bounds().x > open.right(), "at {size:?}");
    }
}

#[test]
fn the_place_of_a_client_that_starts_later_has_its_name() {
    let picture = staged("overview at=10s\ntopic t\ngroup A\n20s B join\n21s late send t a", LAPTOP);
    assert_says(&picture, "Not started yet");
    for (id, label) in [("consumer:B", "B starts later"), ("producer:late", "late starts later")] {
        assert_eq!(item(&picture, id).label.as_deref(), Some(label));
    }
}

#[test]
fn the_members_of_a_group_are_evenly_spaced() {
    for members in ["A,B,C", "A,B,C,D", "A,B,C,D,E"] {
        let picture = staged(&format!("overview at=10s\ntopic t partitions=5\ngroup {members}"), LAPTOP);
        let cards = Vec::from_iter(members.split(',').map(|name| item(&picture, &format!("consumer:{name}")).bounds()));
        let gaps = Vec::from_iter(cards.windows(2).map(|pair| pair[1].y - pair[0].bottom()));
        assert!(gaps.iter().all(|gap| (gap - gaps[0]).abs() < 0.5), "{gaps:?}");
    }
}

#[test]
fn a_countdown_that_has_run_out_says_now() {
    let until = Time::from_millis(5_000);
    let countdown = Countdown { id: "", what: &["Refresh"], since: Time::ZERO, until };
    assert_eq!(countdown.wordings(Time::from_millis(4_999)), ["Refresh in 1 s", "1 s"]);
    assert_eq!(countdown.wordings(until), ["Refresh now", "Now"]);
}

#[test]
fn two_groups_have_bookmarks_of_their_own_and_share_a_rail() {
    let picture = staged(TWO_GROUPS, LAPTOP);

    // Both groups are at the end of this partition, and neither hides the other.
    let [shipping, billing] = ["position:orders-2:0", "position:orders-2:1"].map(|id| item(&picture, id));
    assert!(!shipping.parts[0].bounds().overlaps(billing.parts[0].bounds()));
    assert_ne!(shipping.label, billing.label);

    // One wire leads from the rail to each group.
    let rail = item(&picture, "wires:out:orders").bounds().inset(-2.0, 0.0);
    let wires = Vec::from_iter(with_prefix(&picture, "link::").filter(|link| !link.id.ends_with(":app")));
    assert_eq!(wires.len(), 2);
    for (wire, group) in wires.into_iter().zip(["group:shipping", "group:billing"]) {
        let reach = wire.bounds().inset(-2.0, -2.0);
        assert!(reach.overlaps(rail) && reach.overlaps(item(&picture, group).bounds()), "{group}");
    }
}

#[test]
fn the_headline_names_the_group_that_does_not_read_what_another_does() {
    assert_says(&staged(TWO_GROUPS, LAPTOP), "billing is not reading P0 and P1");
    let alone = TWO_GROUPS.replace("group A,B name=shipping\n", "");
    assert_says(&staged(&alone, LAPTOP), "P0 and P1 are not being read");
}

#[test]
fn a_phone_keeps_the_names_of_groups_that_stand_side_by_side() {
    assert_says(&staged(ABORTED, PHONE), "shipping");
}

#[test]
fn after_an_abort_the_cards_show_who_has_read_the_aborted_record_and_why() {
    let picture = staged(ABORTED, LAPTOP);
    let is_struck = |copy: &&Item| copy.parts.iter().any(|part| matches!(part.shape, Shape::Line(..)));
    let struck = Vec::from_iter(with_prefix(&picture, "read:").filter(is_struck).map(|copy| copy.id.as_str()));
    assert_eq!(struck, ["read:B:2"]);
    assert_says(&picture, "read_committed");
}

#[test]
fn a_tombstone_is_called_a_tombstone() {
    assert_says(&staged("overview\np send t dave \"paid\"; send t dave null", LAPTOP), "tombstone");
}

#[test]
fn a_narrow_card_says_that_its_producer_is_fenced() {
    let text = "overview at=14s\ntopic t\n8s p begin; send t a\n10s producer q transactional.id=p\n10s q begin\n13s p send t b";
    for size in [LAPTOP, PHONE] {
        assert_says(&staged(text, size), "Fenced");
    }
}

#[test]
fn split_keys_do_not_blame_a_hash_that_has_been_changed() {
    let text = "overview at=22s\ntopic t\nproducer app client=librdkafka\n2s web send t dave\n4s app send t dave";
    assert_says(&staged(text, LAPTOP), "librdkafka hashes keys with crc32");
    let mended = format!("{text}\n15s app restart partitioner=murmur2_random");
    assert_says(&staged(&mended, LAPTOP), "web and app now hash keys alike");
}

#[test]
fn a_phone_says_why_keyless_records_are_in_one_partition() {
    assert_says(&staged("overview at=10s\ntopic t\n2s p send t null count=35 every=100ms", PHONE), "stick");
}

#[test]
fn the_key_map_counts_records_once_a_key_has_more_than_it_has_dots() {
    let text = "keys infer=off at=14s\ntopic t\n2s p send t hot,hot,hot,hot,dave count=50 every=200ms";
    let picture = staged(text, LAPTOP);
    assert!(["40 records", "10 records"].iter().all(|count| words(&picture).iter().any(|line| line == count)));
    assert_says(&staged(text, PHONE), "P0 has 40 of 50");
}

#[test]
fn a_group_whose_member_waits_for_a_transaction_is_not_green() {
    let text = "group infer=off at=30s
topic orders
producer shop transactional
group A,B read_committed
1s app send orders dave,erin,kai every=2s
11s shop begin; send orders ivan";
    let picture = staged(text, LAPTOP);
    assert_ne!(picture.headline.as_ref().unwrap().severity.color_name(), "green", "{:?}", words(&picture));
}

#[test]
fn a_compacted_topic_says_why_its_retention_does_not_apply() {
    let text = "storage infer=off at=9s select=retention\ntopic t partitions=1 compact\n2s p send t a";
    assert_says(&staged(text, LAPTOP), "cleanup.policy ignores retention.ms");
}

#[test]
fn a_cooperative_rebalance_is_not_over_between_its_rounds() {
    let text =
        "overview at=9s\ntopic orders partitions=3\ngroup A name=shipping protocol=cooperative\n10s B join shipping";
    let mut still = Still::new(text, None, None).expect("the figure is valid");
    let mut run = still.player().expect("the figure runs").timeline(0).clone();
    let mut finished_count = 0;
    while run.now() < Time::from_millis(19_000) && run.step_entry() {
        let snapshot = run.snapshot(0);
        let assigned: usize = snapshot.groups[0].members.iter().map(|member| member.assigned.len()).sum();
        if run.now() > Time::from_millis(10_100) && snapshot.groups[0].state == engine::group::GroupState::Stable {
            let all = explain::explain_all(&run);
            let says_finished = all.iter().any(|it| it.kind == explain::Kind::Rebalanced);
            assert!(!says_finished || assigned == 3, "at {:?}", run.now());
            finished_count += usize::from(says_finished);
        }
    }
    assert!(finished_count > 0);
}

#[test]
fn a_static_member_that_restarts_during_a_rebalance_does_not_keep_its_partitions() {
    let script =
        "topic orders partitions=3\ngroup A name=shipping membership=static\n10s B join shipping\n10.5s A restart";
    for millis in (10_500..16_000).step_by(500) {
        let picture = staged(&format!("overview at={millis}ms\n{script}"), LAPTOP);
        assert_ne!(picture.headline.as_ref().unwrap().kind, "static-restart", "at {millis} ms");
    }
}

#[test]
fn a_group_that_starts_at_the_end_says_so_when_it_gets_its_partitions() {
    for options in ["", "protocol=consumer"] {
        let text = format!("overview\ntopic orders partitions=1\np send orders a,b,c\n5s group A name=late {options}");
        let picture = Still::new(&text, None, None).expect("the figure is valid").picture(LAPTOP.width, None);
        assert_eq!(picture.headline(), Some("late will not read 3 records"), "{options}");
    }
}
