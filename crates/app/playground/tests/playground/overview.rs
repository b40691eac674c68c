//! Tests the example that the overview's widget shares with the playground, and the links on its cards.

use std::collections::{BTreeMap, BTreeSet};

use picture::{Action, ViewChange};
use player::{LessonRunner, Player, Sandbox};
use playground::examples::Example;
use playground::{Opening, cards};
use views::View;

use crate::{Page, SIZES};

/// Returns the example after its script has ended.
fn settled() -> Page {
    let mut page = Page::example(Sandbox::OVERVIEW.scenario);
    page.wait(6);
    page
}

/// Returns how many keys of `orders` are stored in several partitions.
fn split_keys(page: &Page) -> usize {
    let state = page.state();
    let mut homes = BTreeMap::<_, BTreeSet<u32>>::new();
    for partition in &state.topics.iter().find(|topic| &*topic.name == "orders").expect("it exists").partitions {
        for key in partition.records.iter().filter_map(|stored| stored.record.key.clone()) {
            homes.entry(key).or_default().insert(partition.partition);
        }
    }
    homes.values().filter(|partitions| partitions.len() > 1).count()
}

/// Returns three progress counters: the records sent by `mobile-app`, the producer epoch, and B's partition count.
fn progress(player: &Player) -> [usize; 3] {
    let state = player.snapshot(0, 0);
    let sender = state.producers.iter().find(|producer| &*producer.name == "mobile-app").expect("it runs");
    let joiner = state.consumers.iter().find(|consumer| &*consumer.name == "B");
    let owned = joiner.and_then(|consumer| consumer.membership.as_ref()).map_or(0, |member| member.owned.len());
    [sender.sent_count as usize, state.transactions[0].epoch.expect("it is initialized").into(), owned]
}

#[test]
fn the_page_and_the_widget_hash_commit_and_rebalance_within_15_seconds() {
    let opening =
        Sandbox::OVERVIEW.opening(Opening::of_example(Example::find(Sandbox::OVERVIEW.scenario).unwrap()).scenario);
    let (mut runner, mut widget) = LessonRunner::open(opening).unwrap();
    runner.start_sandbox(&mut widget);
    let page = Page::example(Sandbox::OVERVIEW.scenario).player;
    assert_eq!(page.now(), widget.now());
    for mut player in [page, widget] {
        player.set_reduced_motion(false);
        let before = progress(&player);
        // The last two seconds are reserved for the animation of the moving partition.
        (0..130).for_each(|_| _ = player.tick(100_000));
        let after = progress(&player);
        assert!(before.iter().zip(after).all(|(before, after)| *before < after), "{after:?} at {}", player.now());
        assert!(player.is_playing() && player.view() == View::Overview);
    }
}

#[test]
fn no_key_splits_by_itself_and_the_open_transaction_waits_for_the_user() {
    for end in ["Commit", "Abort"] {
        let mut page = settled();
        page.wait(170);
        assert_eq!(split_keys(&page), 0);
        page.click("producer:checkout", end);
        page.click("producer:mobile-app", "librdkafka");
        page.wait(3);
        assert!(split_keys(&page) > 0);
    }
}

#[test]
fn every_client_uses_a_new_partition_within_seconds() {
    for library in [None, Some("librdkafka"), Some("Sarama")] {
        let mut page = settled();
        library.into_iter().for_each(|library| page.click("producer:mobile-app", library));
        page.click("topic:orders", "Add a partition");
        page.wait(7);
        let state = page.state();
        assert!(state.producers.iter().all(|producer| producer.metadata["orders"] == 4), "{library:?}");
        let members = state.consumers.iter().filter_map(|consumer| consumer.membership.as_ref());
        assert_eq!(members.map(|member| member.owned.len()).sum::<usize>(), 4 + 2);
    }
}

#[test]
fn a_card_links_to_views_that_show_its_thing() {
    let mut page = settled();
    for (id, shown, labels) in [
        ("producer:mobile-app", "orders", "Hashing, Buffer, Requests"),
        ("producer:checkout", "checkout", "Hashing, Buffer, Transaction, Requests"),
        ("partition:payments-1", "payments-1", "Replicas, Segments"),
        ("topic:payments", "payments", "Records, Keys, Placement, Sizing, Retention"),
        ("consumer:C", "consumer:C", "Polls and commits, Assignment, Requests"),
        ("group:billing", "payments", "Assignment, Rebalances, Offsets, Coordinator"),
        ("broker:3", "orders-2", "Placement, Replicas, Segments"),
    ] {
        page.player.set_view(View::Overview);
        let links = cards::card(&page.player, &page.state(), id, &[]).unwrap().links;
        assert_eq!(Vec::from_iter(links.iter().map(|link| link.label)).join(", "), labels);
        for link in links {
            page.player.perform(&Action::View(ViewChange::Focus(link.focus.unwrap_or_default()))).unwrap();
            page.player.set_view(link.view);
            let picture = page.picture(SIZES[1]);
            let shown = if link.label == "Coordinator" { "billing" } else { shown };
            assert!(format!("{picture:?}").contains(shown), "{} of {id}: {}", link.label, picture.summary);
        }
    }
}

#[test]
fn a_consumer_without_a_group_switches_its_library() {
    let mut page = Page::example("transactions");
    page.player.set_view(View::Topic);
    for library in ["Sarama", "librdkafka", "Java"] {
        page.click("consumer:dashboard", library);
        assert!(page.card("consumer:dashboard").buttons().any(|button| button.is_on && button.label == library));
    }
}

#[test]
fn begin_sends_no_record() {
    let mut page = settled();
    page.click("producer:checkout", "Commit");
    let sent = |page: &Page| page.state().producers.iter().find(|it| &*it.name == "checkout").unwrap().sent_count;
    let before = sent(&page);
    page.click("producer:checkout", "Begin");
    assert_eq!(sent(&page), before);
}

#[test]
fn an_example_rests_at_its_end_only_once() {
    let mut player = Page::example("transactions").player;
    player.transport.set_speed(10_000);
    for plays_on in [false, true] {
        player.play();
        (0..100).for_each(|_| _ = player.tick(100_000));
        assert_eq!(player.is_playing(), plays_on, "at {}", player.now());
    }
}
