//! Tests how the `group`, `consumer` and `board` views use a large stage, and what they keep on a small one.

use picture::{Action, Picture, Shape, Size, ViewChange, check};
use player::figures::Still;
use views::{Stage, View};

use crate::support::{at_step, frames, player_at, scenario};

/// What a phone leaves for the picture below a goal.
const SHORT_PHONE: Size = Size::new(351.0, 290.0);

fn texts(picture: &Picture, id: &str) -> Vec<String> {
    let parts = picture.item(id).unwrap_or_else(|| panic!("{id} is not drawn")).parts.iter();
    parts.filter_map(|part| if let Shape::Text(text) = &part.shape { Some(text.content()) } else { None }).collect()
}

#[test]
fn the_playground_shows_one_group_and_leads_to_the_other() {
    for size in [Size::new(1_340.0, 516.0), Size::new(1_894.0, 892.0)] {
        let mut player = player_at(&scenario("try-overview"), View::Group, 20_000);
        player.set_subject(views::Subject { layers: Some(Vec::new()), ..player::subjects::playground() });
        player.set_stage(Stage { size, is_slide: false });
        player.picture(size);
        let size = player.room().expect("the stage is set").size;
        let picture = player.picture(size).expect("the view is loaded");
        assert_eq!(picture.items.iter().filter(|item| item.id.starts_with("group:")).count(), 1, "{size:?}");
        assert!(picture.item("consumer:A").is_some(), "{size:?}");
        let mut actions = picture.controls.iter().flat_map(|control| control.actions());
        assert!(actions.any(|action| *action == Action::View(ViewChange::Focus("billing".to_owned()))));
    }
}

#[test]
fn a_short_history_labels_every_partition() {
    let (_, mut player) = at_step("cooperative-rebalance", "one-round");
    let picture = player.picture(SHORT_PHONE).expect("the view is loaded");
    assert_eq!(texts(&picture, "bars:lanes"), ["P0, P1", "P2, P3", "P4, P5"]);
    assert_eq!(check::flaws(&picture, &[]), []);
}

#[test]
fn no_row_of_the_history_is_left_without_a_label() {
    let still = Still::new("group show=history\ntopic orders partitions=13\ngroup A,B", None, None).unwrap();
    for height in [300.0, 340.0, 380.0] {
        let labels = texts(&still.picture(638.0, Some(height)), "bars:lanes");
        assert!(labels[0].starts_with("P0") && labels[labels.len() - 1].ends_with("P12"), "{labels:?}");
    }
}

#[test]
fn a_phone_keeps_the_member_that_blocks_a_rebalance() {
    let text = "consumer at=20s\ntopic orders partitions=6\ngroup A,B,C,D,E\n10s E stop-polling\n12s F join";
    let picture = Still::new(text, None, None).unwrap().picture(375.0, Some(392.0));
    assert!(picture.item("consumer:E").is_some() && picture.item("more").is_some());
}

#[test]
fn a_phone_keeps_the_member_that_gives_up_a_partition() {
    let text = "consumer show=history\ntopic orders partitions=5\ngroup A,B,C,D protocol=cooperative\n10s E join";
    let still = Still::new(text, None, None).unwrap();
    let everyone = still.picture(1_200.0, Some(1_400.0));
    let has_revoked = |name: &&str| texts(&everyone, &format!("history:{name}")).contains(&"Revoked".to_owned());
    let giver = ["A", "B", "C", "D"].into_iter().find(has_revoked).expect("a member has revoked a partition");
    let picture = still.picture(375.0, Some(392.0));
    assert!(picture.item(&format!("consumer:{giver}")).is_some() && picture.item("more").is_some());
}

#[test]
fn a_board_on_a_phone_gives_its_scores_in_sentences() {
    let (mut runner, mut player) = at_step("cooperative-rebalance", "keep-going");
    runner.try_again(&mut player);
    for id in ["place:orders-2@tray", "place:orders-4@tray"] {
        runner.press(&mut player, id).expect("the move is offered");
    }
    let picture = frames(&mut player, Size::new(375.0, 392.0)).pop().expect("the view is loaded");
    assert_eq!(texts(&picture, "outcome"), ["2 partitions stop", "Consumers get 1, 3 and 2 partitions."]);
}

#[test]
fn two_coordinator_lookups_fit_a_low_slide_without_being_scaled() {
    let text = "group focus=coordinator:billing\ngroup A,B name=billing coordinator=1\nnever vs 10s broker-1 crash";
    let stage = Stage { size: Size::new(630.0, 270.0), is_slide: true };
    let (picture, _) = Still::new(text, None, None).unwrap().on_stage(stage);
    assert_eq!(check::flaws(&picture, &[]), []);
    assert!(picture.item("coordinator").is_some() && picture.item("run-1/coordinator").is_some());
}

#[test]
fn a_low_protocol_panel_keeps_a_row_for_each_of_three_members() {
    let (_, mut player) = at_step("change-the-protocol", "converted");
    for height in [300.0, 380.0, 470.0] {
        let picture = player.picture(Size::new(351.0, height)).expect("the view is loaded");
        let rows = picture.items.iter().filter(|item| item.tone_as("lists").is_some());
        assert_eq!(rows.count(), 3, "{height}");
    }
}
