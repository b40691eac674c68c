//! The example that the playground opens on, the hints that lead through it, and the start from an empty cluster.

use std::collections::BTreeSet;

use engine::transaction::ClientState;
use picture::{Action, ControlKind, Size, ViewChange};
use playground::Opening;
use playground::examples::DEFAULT;
use playground::hints::{Hint, hint};
use views::View;

use crate::{Page, SIZES};

/// The picture's size on a laptop, on a large screen and on a phone.
const SCREENS: [Size; 3] = [Size::new(1_340.0, 516.0), Size::new(1_515.0, 713.0), Size::new(375.0, 586.0)];
const ADD_CONSUMER: &str = "group:shipping/add-consumer";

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
fn sends_run_by_themselves_but_the_commit_and_the_join_wait() {
    let mut page = Page::example(DEFAULT.id);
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
        while let Some(control) = page.hinted_control().filter(|_| pressed.len() < 5) {
            page.wait(5);
            assert_eq!(page.hinted_control(), Some(control), "a step waits for the visitor");
            page.press(control, size);
            page.wait(1);
            pressed.push(control);
        }
        assert_eq!(pressed, Vec::from_iter(playground::hints::controls()));
        assert_eq!(hint(&page.bench, &page.player), None);
    }
}

#[test]
fn a_hint_quotes_only_what_its_button_says() {
    for size in SCREENS.into_iter().chain([Size::new(320.0, 520.0)]) {
        let mut page = Page::example(DEFAULT.id);
        while let Some(Hint::Step { text, control: id }) = hint(&page.bench, &page.player) {
            let picture = page.picture(size);
            let Some(control) = picture.controls.iter().find(|control| control.id == id) else { break };
            let quoted = text.split_once("press ").and_then(|(_, rest)| rest.split_once(" on "));
            assert!(quoted.is_none_or(|(words, _)| words == control.text()), "{text} in {size:?}");
            page.press(id, size);
            page.wait(5);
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
        assert!(says(&mut page, "Took orders-2 from A"), "{size:?}");
        page.wait(6);
        assert!(!says(&mut page, "Took"), "{size:?}");
    }
}

#[test]
fn buttons_and_stored_records_keep_to_their_rows_while_a_phone_refolds() {
    let size = SCREENS[2];
    let mut page = Page::example(DEFAULT.id);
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
    let [commit, join, switch, _] = Vec::from_iter(playground::hints::controls())[..] else { panic!("four steps") };
    let mut page = Page::example(DEFAULT.id);
    page.press(join, SCREENS[0]);
    assert_eq!(page.hinted_control(), Some(commit));
    page.click("producer:checkout", "Abort");
    assert_eq!(page.hinted_control(), Some(switch));
    page.bench.undo(&mut page.player);
    page.finish();
    assert_eq!(page.hinted_control(), Some(commit));

    // Neither a new transaction nor a switch back to Java repeats a step.
    page.click("producer:checkout", "Commit");
    page.click("producer:checkout", "Begin");
    page.click("producer:mobile-app", "Sarama");
    page.click("producer:mobile-app", "Java");
    assert_eq!(page.hinted_control(), Some("topic:orders/add-partition"));
    page.player.set_view(View::Keys);
    assert_eq!(page.hinted_control(), None);
}

#[test]
fn a_new_partition_or_another_library_soon_moves_keys() {
    for delay in 0..8 {
        for library in [None, Some("librdkafka"), Some("Sarama")] {
            let mut page = Page::example(DEFAULT.id);
            page.wait(delay);
            if let Some(library) = library {
                page.click("producer:mobile-app", library);
                page.wait(2);
                assert!(page.split_key_count() > 0, "{library} after {delay} s");
            }
            let before = page.split_key_count();
            page.click("topic:orders", "Add a partition");
            page.wait(7);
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
