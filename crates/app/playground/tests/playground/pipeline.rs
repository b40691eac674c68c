//! The two consume-transform-produce examples: the same crash and rebalance, with and without duplicates.

#![expect(clippy::unwrap_used, reason = "a test that cannot go on says so by a panic")]

use std::collections::BTreeMap;

use course::{LinkScenario, Shared, link};
use engine::group::GroupEvent;
use engine::{EventKind, Scenario, Simulation, Time};
use picture::{Size, check};
use player::Player;
use playground::configs::{Owner, Sheet, When};
use views::{Subject, View};

const AT_LEAST_ONCE: &str = "pipeline-at-least-once";
const EXACTLY_ONCE: &str = "pipeline-exactly-once";
const SIZES: [Size; 3] = [Size::new(1340.0, 330.0), Size::new(1340.0, 480.0), Size::new(359.0, 420.0)];
/// Three bursts of orders have gone through by then.
const END: Time = Time::from_millis(18_000);
const ORDERS: usize = 18;

fn scenario(text: &str) -> Scenario {
    crate::Page::example(text).player.timeline(0).scenario().clone()
}

/// How often the ledger has read the invoice of each order. B must have taken over from A meanwhile.
fn invoices(scenario: &Scenario) -> Vec<usize> {
    let (mut trace, mut counts, mut has_taken_over) = (Vec::new(), BTreeMap::new(), false);
    Simulation::new(scenario).unwrap().run_until(END, &mut trace);
    let mut has_shared = false;
    for event in &trace {
        match &event.kind {
            EventKind::RecordsRead { consumer, records, .. } if &**consumer == "ledger" => {
                records.iter().for_each(|record| *counts.entry(record.key.clone()).or_default() += 1);
            }
            EventKind::Group(GroupEvent::AssignmentChanged { consumer, owned }) if &**consumer == "B" => {
                has_shared |= owned.len() == 1;
                has_taken_over |= has_shared && owned.len() == 2;
            }
            _ => {}
        }
    }
    assert!(has_taken_over, "no rebalance has moved A's partition to B");
    counts.into_values().collect()
}

fn player(text: &str, view: View) -> Player {
    let mut player = Player::new(vec![(scenario(text), Vec::new())]).unwrap();
    player.set_view(view);
    player.set_subject(Subject { focus: Some("billing".to_owned()), ..Subject::default() });
    player
}

#[test]
fn without_transactions_the_crash_leaves_duplicates() {
    let counts = invoices(&scenario(AT_LEAST_ONCE));
    assert_eq!(counts.len(), ORDERS);
    assert_eq!(counts.iter().sum::<usize>(), ORDERS + 2);
}

#[test]
fn with_transactions_every_invoice_arrives_once_also_through_a_link() {
    let shared = Shared::new(LinkScenario::Full(Box::new(scenario(EXACTLY_ONCE))));
    let LinkScenario::Full(opened) = link::decode(&link::encode(&shared)).unwrap().scenario else {
        panic!("the link holds the scenario");
    };
    assert_eq!(invoices(&opened), [1; ORDERS]);
}

#[test]
fn the_examples_differ_in_one_config() {
    let (plain, mut transactional) = (scenario(AT_LEAST_ONCE), scenario(EXACTLY_ONCE));
    transactional.name.clone_from(&plain.name);
    for consumer in &mut transactional.consumers {
        consumer.application.transactional_id_prefix = None;
    }
    assert_eq!(plain, transactional);
}

#[test]
fn the_pictures_are_legible_and_count_the_duplicates() {
    for (text, view, duplicates) in [
        (AT_LEAST_ONCE, View::Topic, Some("2")),
        (EXACTLY_ONCE, View::Topic, Some("0")),
        (EXACTLY_ONCE, View::Transaction, None),
    ] {
        let mut player = player(text, view);
        for millis in [0, 1_400, 2_500, 4_600, 6_000, 9_000] {
            player.seek(Time::from_millis(millis));
            for size in SIZES {
                let picture = player.picture(size).unwrap();
                let names: &[&str] =
                    if duplicates == Some("2") && millis >= 6_000 { &["duplicates:invoices"] } else { &[] };
                assert_eq!(check::flaws(&picture, names), [], "{view:?} at {millis} ms, {size:?}");
                if millis >= 6_000 {
                    assert_eq!(player.value("duplicates.invoices").as_deref(), duplicates);
                }
            }
        }
    }
}

#[test]
fn each_example_ends_on_what_became_of_the_repeated_invoices() {
    for (id, headline, mark) in [
        (AT_LEAST_ONCE, "2 invoices were written twice", "duplicate"),
        (EXACTLY_ONCE, "No invoice is duplicated", "aborted"),
    ] {
        let mut page = crate::Page::example(id);
        page.player.seek_progress(1.0);
        let picture = page.picture(SIZES[1]);
        assert_eq!(page.player.value("outcome.headline").as_deref(), Some(headline));
        let mut records = picture.items.iter().filter(|item| item.record.is_some());
        assert!(records.any(|item| item.tone_as(mark).is_some()), "{id}");
    }
}

#[test]
fn no_key_is_cut_on_a_laptop() {
    for view in [View::Pipeline, View::Topic, View::Overview] {
        let mut player = player(EXACTLY_ONCE, view);
        player.seek(END);
        let svg = player.svg(SIZES[1], picture::Theme::Light);
        assert!(svg.contains("order-18") && !svg.contains('…'), "{view:?}");
    }
}

#[test]
fn a_member_added_in_the_picture_gets_a_producer_of_its_own() {
    let mut player = player(EXACTLY_ONCE, View::Topic);
    player.seek(Time::from_millis(6_000));
    let picture = player.picture(SIZES[1]).unwrap();
    let menus = picture.items.iter().flat_map(|item| &item.menu);
    let add = &menus.into_iter().find(|entry| entry.label == "Add a consumer").unwrap().action;
    player.perform(add).unwrap();
    player.seek(END);
    let snapshot = player.snapshot(0, 0);
    let added = snapshot.producers.last().unwrap();
    assert_eq!(added.transactional_id.as_deref(), Some("billing-C"));
    assert!(added.acknowledged_count > 0);
}

#[test]
fn the_config_editor_lists_the_configs_of_the_application() {
    let player = player(AT_LEAST_ONCE, View::Topic);
    let sheet = Sheet::new(player.timeline(0), &Owner::Consumer("A".to_owned()), When::FromStart).unwrap();
    assert!(sheet.rows.iter().any(|row| row.name == engine::spelling::TRANSACTIONAL_ID_PREFIX && row.own.is_none()));
    assert!(sheet.rows.iter().all(|row| row.warning.is_none()));
    assert!(sheet.unlisted("app.producer.lingr.ms").warning.unwrap().contains("linger.ms"));
    assert!(!Owner::all(&player.snapshot(0, 0)).contains(&Owner::Producer("A-out".to_owned())));
}
