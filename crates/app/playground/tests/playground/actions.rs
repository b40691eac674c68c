//! What the buttons of the cards do.

use engine::Command;
use engine::group::{GroupState, GroupType};
use engine::snapshot::{BrokerState, Fate};
use moves::actions::Verb;
use picture::{Action, MoveId, ViewChange};
use playground::cards::Draft;
use views::{Press, View};

use crate::{Page, SIZES};

#[test]
fn a_killed_broker_loses_its_partitions_and_can_start_again() {
    let mut page = Page::example("shop");
    assert_eq!(page.card("broker:1").detail, "Leader of P0 and P3");
    page.click("broker:1", "Kill");
    page.wait(12);
    assert_eq!(page.card("broker:1").detail, "Down");
    assert_eq!(page.card("partition:orders-0").detail, "Leader 2, ISR 2, 3");
    page.click("broker:1", "Start");
    page.wait(12);
    page.click("partition:orders-0", "Elect the preferred leader");
    assert_eq!(page.card("broker:1").detail, "Leader of P0");
}

#[test]
fn the_protocol_switches_between_any_two() {
    let mut page = Page::example("growing-group");
    page.wait(8);
    let steps = [("Cooperative", "cooperative-sticky"), ("KIP-848", "uniform"), ("Eager", "range")];
    for (label, assignor) in steps {
        page.click("consumer:A", label);
        page.wait(12);
        let group = &page.state().groups[0];
        assert_eq!((group.state, &*group.assignor, group.members.len()), (GroupState::Stable, assignor, 3));
        assert_eq!(group.group_type == GroupType::Consumer, label == "KIP-848");
        assert!(
            page.card("consumer:B").buttons().all(|button| button.is_on == [label, "Java"].contains(&&*button.label))
        );
    }
}

#[test]
fn a_transaction_is_committed_and_another_aborted() {
    let mut page = Page::example("shop");
    let card = page.card("producer:checkout");
    assert!(matches!(card.button(&MoveId::new("commit")).unwrap().action, Action::Refuse(_)));
    for label in ["Commit", "Abort"] {
        page.click("producer:checkout", "Begin");
        let sender = page.card("producer:checkout").sender.expect("the card has a key field");
        let send = |key: &str| sender.send(&Draft { key: key.to_owned(), ..sender.proposed.clone() }).unwrap();
        page.bench.give(&mut page.player, [send("a"), send("b")].concat()).expect("it can send");
        page.wait(1);
        page.click("producer:checkout", label);
    }
    let state = page.state();
    let orders = state.topics.iter().find(|topic| &*topic.name == "orders").expect("the topic exists");
    let origins =
        orders.partitions.iter().flat_map(|partition| &partition.records).filter_map(|record| record.origin.as_ref());
    let fates: Vec<_> = origins.filter(|origin| origin.marker.is_none()).filter_map(|origin| origin.fate).collect();
    assert_eq!([Fate::Committed, Fate::Aborted].map(|fate| fates.iter().filter(|own| **own == fate).count()), [2, 2]);
}

#[test]
fn a_producer_keeps_its_workload_with_another_library() {
    let mut page = Page::example("shop");
    page.click("producer:web-shop", "librdkafka");
    page.wait(3);
    let sent =
        |page: &Page| page.state().producers.iter().rfind(|own| &*own.name == "web-shop").map(|own| own.sent_count);
    assert_eq!(page.card("producer:web-shop").detail, "librdkafka producer");
    page.click("producer:web-shop", "Stop sending");
    let stopped = sent(&page);
    assert!(stopped > Some(2));
    page.wait(3);
    assert_eq!(sent(&page), stopped);
    page.click("producer:web-shop", "Resume sending");
    assert!(sent(&page) > stopped);
}

#[test]
fn a_cut_link_shows_and_heals() {
    let mut page = Page::example("shop");
    let link = "link:orders-1:web-shop";
    page.click(link, "Cut");
    assert_eq!(
        (page.card(link).title, page.card(link).detail),
        ("Link from web-shop to broker 2".into(), "Cut".into())
    );
    assert!(
        page.picture(SIZES[0])
            .item(link)
            .and_then(|item| item.label.clone())
            .is_some_and(|label| label.ends_with("cut"))
    );
    page.click(link, "Heal");
    assert_eq!(page.card(link).detail, "Connected");
}

#[test]
fn every_available_button_of_every_view_is_accepted() {
    let mut page = Page::example("shop");
    let mut tried = Vec::new();
    for view in View::ALL {
        page.player.set_view(view);
        let picture = page.picture(SIZES[1]);
        for item in
            picture.items.iter().filter(|item| item.click == Some(Action::View(ViewChange::Select(item.id.clone()))))
        {
            let card = playground::cards::card(&page.player, &page.state(), &item.id, &item.menu);
            for offer in card.iter().flat_map(|card| &card.rows).flat_map(|row| &row.buttons) {
                let Some(commands) = &crate::button_commands(offer) else { continue };
                if !tried.contains(commands) {
                    tried.push(commands.clone());
                    let given = page.bench.give(&mut page.player, commands.clone());
                    assert_eq!(given, Ok(()), "{} of {}", offer.label, item.id);
                    page.bench.undo(&mut page.player);
                    page.finish();
                }
            }
        }
    }
    assert!(tried.len() > 60, "{}", tried.len());
}

#[test]
fn if_one_command_is_refused_none_is_given() {
    let mut page = Page::example("shop");
    let commands = vec![Command::KillBroker { broker: 1 }, Command::KillBroker { broker: 9 }];
    assert!(page.bench.give(&mut page.player, commands).is_err());
    assert_eq!(page.state().brokers[0].state, BrokerState::Running);
    assert_eq!((page.bench.can_undo_and_redo(), page.player.timeline(0).branches().len()), ((false, false), 0));
}

#[test]
fn a_picture_that_is_too_low_for_a_comparison_says_so() {
    let mut page = Page::example("shop");
    page.bench.compare(&mut page.player, Some(course::Side::new("seed", "3"))).expect("the seed is valid");
    page.finish();
    for (width, height, has_note) in
        [(1_340.0, 303.0, true), (1_340.0, 304.0, false), (361.0, 313.0, true), (361.0, 314.0, false)]
    {
        let picture = page.picture(picture::Size::new(width, height));
        let says_so = picture.summary.starts_with("There is only enough space to show the first of 2 runs");
        assert_eq!((picture.item("run-note").is_some(), says_so), (has_note, has_note), "{width} x {height}");
    }
}

#[test]
fn a_card_has_each_move_once_whatever_the_labels_are() {
    let page = Page::example("shop");
    let entry = |press: Press, label: &str| press.entry(label, Action::Reset);
    let menu = [entry(Press::of(Verb::Kill), "Pull the plug"), entry(Press::DETAILS, "Kill")];
    let card = playground::cards::card(&page.player, &page.state(), "broker:1", &menu).expect("it has a card");
    let added: Vec<_> = card.buttons().filter(|button| button.action == Action::Reset).collect();
    assert_eq!(added, [&menu[1]]);
}
