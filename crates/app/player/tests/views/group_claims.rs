//! Tests what group views report: rebalance costs, reserved partitions, names, and record states in a share group.

use picture::{Picture, Size, check};
use player::figures::Still;
use views::View;

use crate::group::{Shown, crowd, item, look, words};
use crate::support::{LAPTOP, at_step, player_at, scenario};

/// Draws a figure whose lines are separated by " / ", and asserts that it is legible at each width.
fn figure(text: &str) -> Shown {
    let still = Still::new(&text.replace(" / ", "\n"), None, None).expect("the figure is valid");
    for width in [341.0, 638.0] {
        assert_eq!(check::flaws(&still.picture(width, None), &[]), [], "{text} at {width}");
    }
    Shown::of_figure(still, 1_012.0)
}

fn says(picture: &Picture, phrase: &str) -> bool {
    words(picture).iter().any(|line| line.contains(phrase))
}

fn label<'a>(picture: &'a Picture, id: &str) -> &'a str {
    item(picture, id).label.as_deref().expect("it has a label")
}

#[test]
fn a_cost_does_not_depend_on_how_much_of_the_outage_is_on_the_axis() {
    for view in ["timeline", "group headline=unread"] {
        let [whole, cut, long] = ["from=8s until=70s", "from=40s until=70s", "from=40s until=150s"].map(|axis| {
            let picture = figure(&format!("{view} at=70s {axis} / topic t partitions=6 / group A,B,C / 10s B crash"));
            picture.value("outcome.headline")
        });
        assert!(whole.ends_with(" s in total over 6 partitions"), "{whole}");
        assert_eq!([&cut, &long], [&whole; 2]);
    }
}

#[test]
fn a_static_member_shuts_down_and_its_partitions_are_reserved() {
    let picture = look(&mut at_step("static-membership", "side-by-side").1, LAPTOP);
    assert!(says(&picture, "B shuts down") && !says(&picture, "B leaves"), "{:?}", words(&picture));
    let is_reserved = |bar: &str| label(&picture, bar).contains("reserved for B");
    assert_eq!(["bars1:orders-3", "bars2:orders-3"].map(is_reserved), [false, true]);
}

#[test]
fn a_bar_ends_when_its_member_is_removed() {
    let picture =
        figure("timeline at=30s / topic t partitions=1 / group A max.poll.interval.ms=10000 / 10s A stop-polling");
    assert!(label(&picture, "bars1:t-0").contains("A, then no owner for"), "{}", label(&picture, "bars1:t-0"));
}

#[test]
fn a_chart_of_many_partitions_tells_reservations_from_removals() {
    let has_unowned = |picture: &Picture| {
        item(picture, "bars1:counts").parts.iter().any(|it| it.fill == Some(picture::Tone::Accent.into()))
    };
    let group = "timeline from=9s at=30s / topic t partitions=70 / group A max.poll.interval.ms=10000";
    let [crashed, removed] = ["crash", "stop-polling"].map(|verb| figure(&format!("{group} / 10s A {verb}")));
    assert!(crashed.item("bars1:reserved").is_some());
    assert_eq!([&*crashed, &*removed].map(has_unowned), [false, true]);
}

#[test]
fn a_crash_does_not_bring_revoked_partitions_back() {
    let picture =
        figure("group at=20s / topic t partitions=4 / group A,B,C / 9s B stop-polling / 10s C join / 18s A crash");
    assert_eq!(label(&picture, "partition:t-0"), "t-0, no owner");
    assert!(!says(&picture, "keeps its partitions"));
}

#[test]
fn repeats_are_blamed_on_their_run() {
    let picture = look(&mut at_step("cooperative-rebalance", "saved").1, LAPTOP);
    assert!(label(&picture, "outcome").contains("processed again (Cooperative)"));
}

#[test]
fn a_commit_on_revocation_prevents_the_repeats_of_a_cooperative_handover() {
    let mut busy = scenario("rebalance-pair-busy");
    busy.choices.insert("then".to_owned(), "join".to_owned());
    let mut run = course::Settings::switch_scenario(&busy.chosen(), "protocol", "cooperative").expect("it applies");
    for commits in [false, true] {
        run.consumers.iter_mut().for_each(|consumer| consumer.listener.commit_in_revoked = commits);
        let player = player_at(&run, View::Timeline, 34_000);
        assert_eq!(player.timeline(0).observer().audit().count(audit::Harm::Reprocessed) == 0, commits);
    }
}

#[test]
fn topics_keep_their_names() {
    let roomy = figure("group / topic payments,payouts partitions=2 / group A,B assignor=range vs sticky / B leave");
    assert!(["payments", "payouts"].iter().all(|topic| words(&roomy).contains(&(*topic).to_owned())));
    let tight = figure("group / topic orders,payments partitions=30 / group A,B assignor=range vs sticky");
    assert!(says(&tight, "payments") && !says(&tight, "p-1"), "{:?}", words(&tight));
}

#[test]
fn every_group_of_a_figure_is_drawn_or_counted() {
    let groups = "topic events partitions=4 / group C1,C2 name=A / group C3..6 name=B";
    let both = figure(&format!("group / {groups}"));
    assert!(says(&both, "Consumer group B"));
    assert!(both.item("caption:group").is_none(), "a saved picture has no caption for a switch that it lacks");
    assert!(says(&figure(&format!("timeline / {groups}")), "1 more group not shown: B"));
    assert!(says(&figure(&format!("group / {groups} / group x name=X / group y name=Y")), "Consumer group Y"));
}

#[test]
fn lanes_that_do_not_fit_are_counted() {
    let groups = ["a", "b", "c", "d", "e", "f"].map(|name| format!("group {name}1,{name}2 name={name}")).join("\n");
    let still = Still::new(&format!("group\ntopic t partitions=2\n{groups}"), None, None).unwrap();
    let [whole, low] = [None, Some(300.0)].map(|height| still.picture(900.0, height));
    assert!(whole.items.iter().all(|item| item.omissions.is_empty()));
    let drawn = low.items.iter().filter(|item| item.id.contains("/group:")).count() as u64;
    assert_eq!(drawn + item(&low, "folded").omissions[0].count, 6);
    assert_eq!((check::flaws(&low, &[]), low.headline), (Vec::new(), whole.headline));
}

#[test]
fn skip_ahead_stands_over_its_own_consumer() {
    for (members, width) in [(3, 638.0), (3, 1_284.0), (5, 1_012.0)] {
        let picture = look(&mut player_at(&crowd(members, 6), View::Group, 22_000), Size::new(width, 480.0));
        let skip = picture.controls.iter().find(|control| control.id.starts_with("skip:")).expect("a button").area;
        let card = item(&picture, "consumer:worker-1").bounds();
        assert!(card.x <= skip.x && skip.right() <= card.right() + 0.5, "{skip:?} and {card:?}");
    }
}

#[test]
fn a_share_group_names_the_states_of_its_records() {
    let joining = figure("topic at=3s / share-group w1 / p send tasks a,b");
    assert!(says(&joining, "is waiting for an assignment"), "{:?}", words(&joining));
    let busy = figure(
        "topic at=10s / topic tasks partitions=1 / share-group w1 processing=2s reject-every=2 \
         share.acquire.mode=record_limit max.poll.records=1 / p send tasks a,b,c,d,e",
    );
    for state in ["acknowledged", "archived", "acquired", "available"] {
        assert!(busy.tone_of(state).is_some(), "{state} in {:?}", words(&busy));
    }
}
