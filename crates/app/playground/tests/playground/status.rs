//! The status line says in a sentence what the user did.

use std::collections::BTreeSet;

use analysis::Find;
use engine::Command;
use moves::actions::Verb;
use picture::{Action, ItemId};
use playground::cards::{self, Card, Draft};
use playground::commands::{self, Form, Prefill, SECTIONS};
use playground::{Entity, additions, names};
use views::View;

use crate::random_moves::assert_agrees;
use crate::{Page, SIZES};

impl Page {
    pub(crate) fn said(&self) -> String {
        self.bench.report(&self.player).expect("there is a report").line
    }

    pub(crate) fn card_of(&self, id: &str) -> Card {
        cards::card(&self.player, &self.state(), id, &[]).expect(id)
    }

    fn take_back(&mut self) {
        self.bench.undo(&mut self.player);
        self.finish();
    }

    /// The cards of everything in the run, whether or not it is drawn.
    fn all_cards(&self) -> Vec<Card> {
        let state = self.state();
        let mut ids = Vec::from_iter(state.brokers.iter().map(|it| ItemId::Broker(it.id)));
        ids.extend(
            state.user_topics().flat_map(|it| [ItemId::topic(&it.name), ItemId::Partition(format!("{}-0", it.name))]),
        );
        ids.extend(state.producers.iter().map(|it| ItemId::producer(&it.name)));
        ids.extend(
            state.producers.iter().map(|it| ItemId::Link { partition: "orders-0".into(), client: it.name.to_string() }),
        );
        ids.extend(state.consumers.iter().map(|it| ItemId::Consumer(it.name.to_string())));
        ids.extend(state.groups.iter().map(|it| ItemId::Group(it.group.to_string())));
        ids.iter().filter_map(|id| cards::card(&self.player, &state, &id.to_string(), &[])).collect()
    }
}

/// Checks for one "You", a verb in the past tense and a full stop.
#[track_caller]
fn assert_sentence(line: &str, context: &str) {
    const IRREGULAR: [&str; 11] =
        ["began", "cut", "froze", "let", "made", "ran", "reset", "sent", "set", "undid", "redid"];
    let verb = line.strip_prefix("You ").and_then(|rest| rest.split(' ').next()).unwrap_or_default();
    assert!(verb.ends_with("ed") || IRREGULAR.contains(&verb), "{context}: {line}");
    // Kafka's own words may follow the first sentence.
    assert!(
        (line.ends_with('.') || line.contains(". ")) && !line.contains("  ") && !line.contains(" ."),
        "{context}: {line}"
    );
    assert!(!line[4..].contains("You "), "{context}: {line}");
}

#[test]
fn every_button_of_every_card_is_reported_in_a_sentence() {
    let faults =
        "broker-3 crash; broker-2 pause-fetching; broker-1 isolate; A crash; C freeze; mobile-app stop-sending";
    let mut verbs = BTreeSet::new();
    for (example, lines) in
        [("order-story", ""), ("order-story", faults), ("billing-app", ""), ("share-group", ""), ("transactions", "")]
    {
        let mut page = Page::example(example);
        for line in lines.split_terminator("; ") {
            page.bench.make(&mut page.player, line).expect(line);
        }
        page.wait(1);
        for card in page.all_cards() {
            let pressed = card.buttons().filter_map(|it| Some((it.move_id()?.verb, crate::button_commands(it)?)));
            let removal = cards::remove(&page.player, &card.entity).ok().map(|commands| ("remove", commands));
            for (verb, commands) in pressed.chain(removal) {
                page.bench.give(&mut page.player, commands).unwrap();
                assert_sentence(&page.said(), &format!("{verb} on {}", card.title));
                verbs.insert(verb.to_string());
                page.take_back();
            }
        }
    }
    let known = Verb::ALL.iter().filter(|verb| verbs.contains(verb.id())).count();
    assert!(known >= 35, "{verbs:?}");
}

#[test]
fn every_control_of_every_view_and_every_addition_is_reported_in_a_sentence() {
    let mut page = Page::example("order-story");
    let mut actions = Vec::new();
    for view in View::ALL {
        page.player.set_view(view);
        for action in page.picture(SIZES[1]).controls.iter().flat_map(|control| control.actions()) {
            if matches!(action, Action::Run(_) | Action::Set(..)) && !actions.contains(action) {
                actions.push(action.clone());
            }
        }
    }
    let mut reported = 0;
    for action in &actions {
        let is_given =
            page.bench.perform(&mut page.player, action).is_ok() && !page.player.timeline(0).commands().is_empty();
        if is_given {
            assert_sentence(&page.said(), &format!("{action:?}"));
            page.take_back();
            reported += 1;
        }
        page.bench.cancel(&mut page.player);
    }
    assert!(reported > 30, "{reported}");
    for line in additions::default_lines(&page.player) {
        page.bench.make(&mut page.player, &line).unwrap();
        assert_sentence(&page.said(), &line);
        page.take_back();
    }
}

#[test]
fn every_command_of_the_picker_is_reported_in_a_sentence() {
    let mut page = Page::example("shop");
    page.bench.make(&mut page.player, "share-group worker name=workers topics=orders").unwrap();
    page.wait(8);
    let mut reported = 0;
    for entry in SECTIONS.iter().flat_map(|(_, entries)| *entries) {
        let Ok(command) = Form::new(entry, &Prefill::new(&page.state(), None)).command() else { continue };
        if page.bench.give(&mut page.player, vec![command]).is_ok() {
            assert_sentence(&page.said(), entry.title);
            page.take_back();
            reported += 1;
        }
    }
    assert!(reported > 60, "{reported}");
}

#[test]
fn a_sentence_names_what_the_user_chose_and_not_the_commands_behind_it() {
    let mut page = Page::example("order-story");
    for (id, label, sentence) in [
        ("producer:mobile-app", "librdkafka", "You switched mobile-app from Java to librdkafka."),
        ("producer:checkout", "Start a second instance", "You started checkout-2 as a second instance of checkout."),
        ("group:shipping", "KIP-848", "You restarted A with the KIP-848 protocol."),
        ("broker:1", "Isolate", "You cut off broker 1 from broker 2, broker 3 and the controller."),
    ] {
        page.click(id, label);
        assert_eq!(page.said(), sentence);
        page.take_back();
        assert_eq!(page.said(), "You undid a change.");
    }
    for (line, sentence) in [
        ("group B,D name=audit topics=orders", "You added group audit with B and D."),
        ("E join group=billing", "You added E to group billing."),
        ("mobile-app restart acks=1", "You restarted mobile-app with acks=1."),
        ("broker 4", "You added broker 4."),
    ] {
        page.bench.make(&mut page.player, line).unwrap();
        page.wait(5);
        assert_eq!(page.said(), sentence);
    }
    let removal = cards::remove(&page.player, &Entity::Group("audit".to_owned())).unwrap();
    page.bench.give(&mut page.player, removal).unwrap();
    page.wait(5);
    assert_eq!(page.said(), "You closed B and D.");
    names::rename(&mut page.bench, &mut page.player, &Entity::Consumer("A".to_owned()), "packer").unwrap();
    page.finish();
    assert_eq!(page.said(), "You renamed A to packer.");
}

#[test]
fn a_switch_that_turns_a_config_off_is_reported_without_its_internal_name() {
    let text = "pipeline infer=off\ntopic orders,out partitions=1\npipeline app from=orders to=out transactions=on\n\
                2s p send orders a";
    let script = figure::script::Script { text: text.to_owned(), base: None };
    let mut page = Page::open(playground::Opening::of_script(script));
    for (label, sentence) in
        [("Off", "You restarted app without transactions."), ("On", "You restarted app with transactions.")]
    {
        page.wait(10);
        let choice = page.choices("transactions").into_iter().find(|choice| choice.label == label).expect(label);
        page.bench.perform(&mut page.player, &choice.action).unwrap();
        page.wait(1);
        assert_eq!(page.said(), sentence);
    }
}

#[test]
fn a_producers_card_sends_a_chosen_key_value_or_tombstone() {
    let mut page = Page::example("order-story");
    let draft = |key: &str, value: &str| Draft {
        topic: "payments".into(),
        key: key.into(),
        value: value.into(),
        partition: String::new(),
    };
    for (key, value, line, start) in [
        (
            "mia",
            Some("paid in full"),
            "mobile-app send payments mia value=\"paid in full\"",
            "You sent “paid in full” with key mia",
        ),
        ("mia", None, "mobile-app tombstone payments mia", "You sent a tombstone with key mia"),
        ("", Some("null"), "", "You sent “null” with no key"),
        ("a b", Some(""), "", "You sent “” with key a b"),
    ] {
        let sender = page.card_of("producer:mobile-app").sender.unwrap();
        let entered = draft(key, value.unwrap_or("ignored"));
        let commands = if value.is_some() { sender.send(&entered) } else { sender.send_tombstone(&entered) }.unwrap();
        page.bench.give(&mut page.player, commands).unwrap();
        page.finish();
        page.wait(1);
        let (said, script) = (page.said(), &page.bench.script().text);
        assert!(said.starts_with(&format!("{start} from mobile-app to payments. It is in payments-")), "{said}");
        assert!(script.trim_end().ends_with(line) && !script.contains(" do "), "{script}");
        assert_agrees(&page, start);
        assert_eq!(
            page.card_of("producer:mobile-app").sender.unwrap().proposed,
            draft(key, value.unwrap_or("created"))
        );
    }
    assert!(page.card_of("producer:mobile-app").sender.unwrap().send_tombstone(&draft("", "x")).is_err());
}

#[test]
fn resetting_the_offsets_of_a_running_group_says_why_it_fails() {
    let mut page = Page::example("order-story");
    let offsets = [("orders-0".to_owned(), 0)].into();
    let reset = Command::AlterConsumerGroupOffsets { group: "shipping".to_owned(), offsets };
    let refusal = commands::check(page.player.timeline(0), &reset).unwrap_err().to_string();
    page.bench.give(&mut page.player, vec![reset.clone()]).unwrap();
    page.wait(1);
    let report = page.bench.report(&page.player).unwrap();
    for text in [refusal, format!("{} {}", report.line, report.details.concat())] {
        assert!(text.contains("UnknownMemberIdException") && text.contains("shipping still has members"), "{text}");
    }

    // The advice works.
    let removal = cards::remove(&page.player, &Entity::Group("shipping".to_owned())).unwrap();
    page.bench.give(&mut page.player, removal).unwrap();
    page.wait(2);
    assert_eq!(commands::check(page.player.timeline(0), &reset), Ok(()));
}
