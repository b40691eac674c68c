//! The example that the playground opens on, the hints that lead through it, and the start from an empty cluster.

use std::collections::BTreeSet;

use engine::transaction::ClientState;
use picture::{Action, ControlKind, Size, ViewChange};
use playground::Opening;
use playground::examples::DEFAULT;
use playground::hints::{Hint, bubble, hint};
use views::View;

use crate::{Page, SIZES};

/// The picture's size on a laptop, on a large screen and on a phone.
const SCREENS: [Size; 3] = [Size::new(1_340.0, 516.0), Size::new(1_515.0, 713.0), Size::new(375.0, 586.0)];
const ADD_CONSUMER: &str = "group:billing/add-consumer";

impl Page {
    fn hinted_control(&self) -> Option<&'static str> {
        match hint(&self.bench, &self.player)? {
            Hint::Step { control, .. } => Some(control),
            Hint::Advice(_) => None,
        }
    }

    /// Presses a button in the picture, or chooses librdkafka in a menu.
    fn press(&mut self, id: &str, size: Size) {
        let picture = self.picture(size);
        let control = picture.controls.iter().find(|it| it.id == id).unwrap_or_else(|| panic!("no {id} in {size:?}"));
        let action = match &control.kind {
            ControlKind::Menu(entries, _) => &entries.iter().find(|it| it.label == "librdkafka").expect(id).action,
            ControlKind::Button(action @ Action::Run(_), _) => action,
            other => panic!("{id} cannot be pressed: {other:?}"),
        };
        self.bench.perform(&mut self.player, action).expect(id);
    }

    /// The partition, key and value of each record in `orders`.
    fn orders(&self) -> Vec<(u32, String, String)> {
        let state = self.state();
        let topic = state.topics.iter().find(|topic| &*topic.name == "orders").expect("it exists");
        let mut records = Vec::new();
        for partition in &topic.partitions {
            for record in partition.records.iter().map(|stored| &stored.record) {
                let (Some(key), Some(value)) = (&record.key_text, &record.value) else { continue };
                records.push((partition.partition, key.to_string(), value.to_string()));
            }
        }
        records
    }

    fn split_key_count(&self) -> usize {
        let homes = BTreeSet::from_iter(self.orders().into_iter().map(|(partition, key, _)| (key, partition)));
        homes.len() - BTreeSet::from_iter(homes.iter().map(|(key, _)| key)).len()
    }
}

#[test]
fn the_life_of_an_order_runs_by_itself_but_its_commit_waits() {
    let mut page = Page::example("order-story");
    let first = page.orders().len();
    page.wait(16);
    for key in ["alice", "judy", "omar", "kai", "zoe"] {
        let values = Vec::from_iter(page.orders().into_iter().filter(|it| it.1 == key).map(|it| it.2));
        assert_eq!(values, ["created", "paid", "shipped"], "{key}");
    }
    page.wait(600);
    let state = page.state();
    let checkout = state.producers.iter().find(|producer| &*producer.name == "checkout").unwrap();
    assert_eq!((checkout.client_state, state.consumers.len()), (Some(ClientState::InTransaction), 2));
    assert!(page.orders().len() > first + 250 && page.split_key_count() == 0);
    page.check("consumer/C/read_count = 1").unwrap();
    page.click("producer:checkout", "Commit");
    page.check("consumer/C/read_count = 2").unwrap();
}

#[test]
fn the_hints_point_at_each_control_in_turn_on_every_screen() {
    for size in SCREENS {
        let mut page = Page::example(DEFAULT.id);
        let mut pressed = Vec::new();
        while let Some(control) = page.hinted_control().filter(|_| pressed.len() < 6) {
            page.wait(5);
            assert_eq!(page.hinted_control(), Some(control), "a step waits for the visitor");
            page.press(control, size);
            page.wait(1);
            assert_eq!(page.hinted_control(), None, "the result plays first");
            page.wait(2);
            pressed.push(control);
        }
        assert_eq!(pressed, Vec::from_iter(playground::hints::controls()));
        assert_eq!(hint(&page.bench, &page.player), None);
    }
}

#[test]
fn on_a_laptop_each_hint_has_a_place_beside_its_control() {
    for size in &SCREENS[..2] {
        let mut page = Page::example(DEFAULT.id);
        while let Some(id) = page.hinted_control() {
            for _ in 0..4 {
                let picture = page.picture(*size);
                let area = bubble::place(&picture, id).unwrap_or_else(|| panic!("{id} in {size:?}")).area;
                let stored = picture.items.iter().filter(|item| item.record.is_some());
                assert!(stored.map(|item| item.bounds()).all(|record| !record.overlaps(area)), "{id} in {size:?}");
                page.wait(1);
            }
            page.press(id, *size);
            page.wait(3);
        }
    }
}

#[test]
fn it_opens_with_one_of_each_thing_and_without_brokers() {
    let mut page = Page::example(DEFAULT.id);
    let picture = page.picture(SCREENS[0]);
    let count = |kind| picture.items.iter().filter(|item| item.id.starts_with(kind) && item.label.is_some()).count();
    assert_eq!(["producer:", "topic:", "consumer:", "broker:"].map(count), [1, 1, 1, 0]);
    assert!(picture.tone_of("hash").is_some() && picture.controls.iter().any(|it| it.id == "producer:shop/library"));
    assert_eq!(page.player.subject().icons["shop"], "shop");
    page.bench.has_left_tour = true;
    assert_eq!(page.hinted_control(), None);
}

#[test]
fn a_stream_goes_on_through_every_way_to_end_a_transaction() {
    for endings in [[&["Commit"][..], &["Abort"]], [&["librdkafka"], &["Commit"]], [&["Crash", "Restart"], &["Abort"]]]
    {
        let mut page = Page::example(DEFAULT.id);
        let read = |page: &Page| page.state().consumers[0].read_count;
        for ending in endings {
            page.click("producer:shop", "Begin");
            page.wait(1);
            let before = read(&page);
            page.wait(7);
            assert_eq!(read(&page), before, "{ending:?}");
            ending.iter().for_each(|label| page.click("producer:shop", label));
            page.wait(3);

            // Each later record is a transaction of its own, also one that is sent by hand.
            let after = read(&page);
            page.press("producer:shop/send", SCREENS[0]);
            page.wait(8);
            assert_eq!(read(&page), after + 5, "{ending:?}");
            assert_eq!(page.state().producers.last().unwrap().failed_count, 0, "{ending:?}");
            crate::random_moves::assert_agrees(&page, "a stream");
            assert!(!page.bench.script().text.contains('{'), "{}", page.bench.script().text);
        }
    }
}

#[test]
fn a_new_consumer_says_for_a_while_which_partition_it_has_taken() {
    for size in SCREENS {
        let mut page = Page::example(DEFAULT.id);
        page.press(ADD_CONSUMER, size);
        page.wait(3);
        let says = |page: &mut Page, words| {
            page.picture(size).item("consumer:B").and_then(|item| item.label.as_ref()).unwrap().contains(words)
        };
        assert!(says(&mut page, "Took P2 from A"), "{size:?}");
        page.wait(6);
        assert!(!says(&mut page, "Took"), "{size:?}");
    }
}

#[test]
fn buttons_and_stored_records_keep_to_their_rows_while_a_phone_refolds() {
    const ADD_CONSUMER: &str = "group:shipping/add-consumer";
    let size = SCREENS[2];
    let mut page = Page::example("order-story");
    page.click("producer:checkout", "Commit");
    page.wait(4);
    page.player.pause();
    page.picture(size);
    page.player.set_reduced_motion(false);
    page.press(ADD_CONSUMER, size);
    for _ in 0..30 {
        page.player.tick(20_000);
        let frame = page.picture(size);
        for id in ["topic:payments/add-partition", ADD_CONSUMER] {
            let button = frame.controls.iter().find(|control| control.id == id).expect(id);
            let owner = frame.item(id.split_once('/').unwrap().0).unwrap();
            assert!((8.0..24.0).contains(&(button.area.center().y - owner.bounds().y)), "{id}");
        }
        for record in frame.items.iter().filter(|item| item.record.is_some() && item.opacity > 0.5) {
            let Some(lane) = record.parent.as_deref().and_then(|id| frame.item(id)) else { continue };
            assert!(lane.bounds().contains(record.position()), "{}", record.id);
        }
    }
}

#[test]
fn the_hints_follow_the_run_in_any_order_and_through_undo() {
    let [join, begin, commit, switch, grow] = Vec::from_iter(playground::hints::controls())[..] else {
        panic!("five steps")
    };
    let mut page = Page::example(DEFAULT.id);
    page.press(begin, SCREENS[0]);
    let restart = "restarted shop with transaction.timeout.ms=900000 and transactional.id=shop";
    assert!(page.said().starts_with(&format!("You {restart} and called beginTransaction() on shop.")));
    page.wait(3);
    assert_eq!(page.hinted_control(), Some(join));
    page.press(join, SCREENS[0]);
    page.wait(3);
    assert_eq!(page.hinted_control(), Some(commit));
    page.click("producer:shop", "Abort");
    page.wait(2);
    assert_eq!(page.hinted_control(), Some(switch));
    page.bench.undo(&mut page.player);
    page.finish();
    page.wait(3);
    assert_eq!(page.hinted_control(), Some(commit));

    // Neither a new transaction nor a switch back to Java repeats a step.
    for label in ["Commit", "Begin", "librdkafka", "Java"] {
        page.click("producer:shop", label);
        page.wait(3);
    }
    assert_eq!(page.hinted_control(), Some(grow));
    page.player.set_view(View::Keys);
    assert_eq!(page.hinted_control(), None);
}

#[test]
fn a_new_partition_or_another_library_moves_keys() {
    for delay in 0..8 {
        for library in [None, Some("librdkafka"), Some("Sarama")] {
            let mut page = Page::example(DEFAULT.id);
            page.wait(delay);
            if let Some(library) = library {
                page.click("producer:shop", library);
                page.wait(2);
                assert!(page.split_key_count() > 0, "{library} after {delay} s");
            }
            let before = page.split_key_count();
            page.click("topic:orders", "Add a partition");
            page.wait(14);
            assert!(page.split_key_count() > before, "{library:?} after {delay} s");
            assert!(
                library.is_some() || page.orders().iter().any(|(partition, ..)| *partition == 3),
                "after {delay} s"
            );
        }
    }
}

#[test]
fn an_empty_cluster_keeps_each_placeholder_until_it_is_used() {
    let mut page = Page::open(Opening::empty());
    let advice = "Add a topic, a producer and a consumer to build your own system.";
    assert_eq!(hint(&page.bench, &page.player), Some(Hint::Advice(advice.to_owned())));
    let orders = [["p send orders a every=1s", "consumer A"], ["consumer A", "p send orders a every=1s"]];
    for (lines, left) in orders.into_iter().zip(["consumer", "producer"]) {
        page = Page::open(Opening::empty());
        let steps = [("topic orders", &["producer", "consumer"][..]), (lines[0], &[left]), (lines[1], &[])];
        for (line, expected) in steps {
            page.bench.make(&mut page.player, line).unwrap();
            page.wait(2);
            for size in SIZES.into_iter().chain(SCREENS) {
                let picture = page.picture(size);
                let clicks = picture.controls.iter().flat_map(|control| control.actions());
                let added = clicks.filter_map(|it| {
                    if let Action::View(ViewChange::Select(id)) = it { views::click::added(id) } else { None }
                });
                assert_eq!(Vec::from_iter(added), expected, "after {line} in {size:?}");
                assert!(picture.item("description:orders-0").is_none());
                assert_eq!(picture::check::flaws(&picture, &[]), [], "after {line} in {size:?}");
            }
        }
    }
}
