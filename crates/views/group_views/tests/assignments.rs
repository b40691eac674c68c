//! The picture of the assignment lab: what it says, what moves in it, and that any group is legible.

use assignlab::{Assignor, SAMPLES, Settings};
use group_views::group::assignments::{self, LANES_MAX};
use picture::{Picture, Size, check, tween};

const LAPTOP: Size = Size::new(988.0, 560.0);

fn draw(link: &str) -> Picture {
    let settings = Settings::from_link(link).expect("the link is valid");
    assignments::draw(&settings, &settings.shown, LAPTOP)
}

fn label<'a>(picture: &'a Picture, id: &str) -> &'a str {
    picture.item(id).and_then(|item| item.label.as_deref()).expect("it has a label")
}

#[test]
fn a_tag_travels_to_the_consumer_that_joins() {
    let [before, after] = [1, 2].map(|at| draw(&format!("topics=orders:6&members=A&do=join:B,join:C&at={at}")));
    let y = |picture: &Picture| picture.item("run3/partition:orders-2").expect("Sticky has the tag").position().y;
    let halfway = y(&tween(&before, &after, 0.5));
    assert!(y(&before) + 20.0 < halfway && halfway + 20.0 < y(&after));
    assert!(label(&after, "run3/consumer:C").starts_with("Consumer C: P2 and P5."));
    assert!(["3 moved", "4 moved"].iter().all(|count| after.summary.contains(count)), "{}", after.summary);
    assert!(after.summary.ends_with("CooperativeSticky: 2 partitions revoked, 2 moved."), "{}", after.summary);
}

#[test]
fn range_keeps_equal_partition_numbers_together_and_round_robin_does_not() {
    let picture = draw("topics=orders:3,payments:3&members=A,B&links=yes");
    let is_separated = |side: &str, number: u32| {
        label(&picture, &format!("{side}/partition:payments-{number}")).ends_with("separated")
    };
    assert_eq!(["run1", "run2"].map(|side| (0..3).filter(|number| is_separated(side, *number)).count()), [0, 3]);
}

#[test]
fn partitions_without_a_subscriber_are_drawn_without_an_owner() {
    let picture = draw("topics=orders:2,payments:1&members=A:::orders");
    assert_eq!(label(&picture, "run1/partition:payments-0"), "payments-0, not assigned");
}

#[test]
fn every_step_is_legible_at_every_size() {
    let many: Vec<String> = (0..24).map(|number| format!("a-very-long-consumer-{number}")).collect();
    let extremes = [
        "topics=&members=".to_owned(),
        "topics=&members=A".to_owned(),
        "topics=orders:100&members=A&do=leave:A".to_owned(),
        "topics=orders:40,offers:7&members=A,B,C&do=join:D,delete:offers&links=yes".to_owned(),
        format!("topics=orders:5&members={}", many.join(",")),
        format!("topics={}:100,b:100,c:40&members={}&do=join:Z", "t".repeat(40), many[1..].join(",")),
    ];
    let sizes = [(988.0, 560.0), (640.0, 230.0), (357.0, 380.0), (300.0, 280.0)];
    for link in SAMPLES.iter().map(|(_, link)| *link).chain(extremes.iter().map(String::as_str)) {
        let mut settings = Settings::from_link(link).expect("the link is valid");
        for at in 0..settings.history.steps().len() {
            settings.history.go(at);
            for assignors in Assignor::ALL.chunks(LANES_MAX).chain([&Assignor::ALL[..1]]) {
                for (width, height) in sizes {
                    let flaws = check::flaws(&assignments::draw(&settings, assignors, Size::new(width, height)), &[]);
                    assert_eq!(flaws, [], "{link} at step {at}, {width} x {height}");
                }
            }
        }
    }
}
