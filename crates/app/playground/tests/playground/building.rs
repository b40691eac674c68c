//! Tests building and changing a cluster with only the Add menu, the cards and the terminal.

use engine::InputError;
use picture::{Action, ViewChange};
use playground::additions::{Form, MENU};
use playground::configs::{Owner, Sheet, When};
use playground::fields::Field;
use playground::{Opening, cards, names};
use views::View;

use crate::{Page, SIZES};

/// Adds items to an empty cluster. Each item is an Add menu title, followed by `, LABEL=VALUE` for its fields.
fn built(things: &[&str]) -> Page {
    let mut page = Page::open(Opening::empty());
    things.iter().for_each(|thing| add(&mut page, thing).expect(thing));
    page
}

fn add(page: &mut Page, thing: &str) -> Result<(), InputError> {
    let (title, values) = thing.split_once(", ").unwrap_or((thing, ""));
    let mut form = Form::new(MENU.iter().find(|entry| entry.title == title).expect(title).addition, &page.player);
    for (label, value) in values.split(", ").filter_map(|pair| pair.split_once('=')) {
        let property = form.fields().find(|field| field.label == label).expect(label).property;
        form.set(property, value.to_owned());
    }
    let line = form.line(&page.player)?;
    page.bench.make(&mut page.player, &line)?;
    page.finish();
    page.wait(8);
    Ok(())
}

fn field(page: &mut Page, id: &str, label: &str) -> Field {
    let card = page.card(id);
    card.fields.into_iter().chain(card.rare_fields).find(|field| field.label == label).expect(label)
}

/// Enters a value on a card, and returns what the field shows a while later.
fn enter(page: &mut Page, id: &str, label: &str, text: &str) -> Result<String, InputError> {
    let (entity, property) = (page.card(id).entity, field(page, id, label).property);
    let change = cards::configure(&page.player, &entity, property, text)?;
    page.bench.change(&mut page.player, change)?;
    page.finish();
    page.wait(4);
    Ok(field(page, id, label).value)
}

fn remove(page: &mut Page, id: &str) -> Result<(), InputError> {
    let entity = page.card(id).entity;
    let commands = cards::remove(&page.player, &entity)?;
    page.bench.give(&mut page.player, commands).map(|()| page.wait(2))
}

fn rename(page: &mut Page, id: &str, name: &str) -> Result<(), InputError> {
    let entity = page.card(id).entity;
    names::rename(&mut page.bench, &mut page.player, &entity, name).map(|()| page.finish())
}

fn is_drawn(page: &mut Page, id: &str) -> bool {
    page.picture(SIZES[1]).item(id).is_some()
}

#[test]
fn every_addition_works_with_its_defaults() {
    for entry in MENU {
        for mut page in [built(&[]), built(&[entry.title]), Page::example("try-overview")] {
            add(&mut page, entry.title).expect(entry.title);
            let text = &page.bench.script().text;
            assert!(page.state().consumers.iter().all(|consumer| consumer.error.is_none()), "{text}");
            assert!(page.bench.problems().is_empty() && !text.contains(" do "), "{text}");
        }
    }
    let mut page =
        built(&["Topic", "Producer", "Producer, Library=librdkafka", "Consumer group", "Consumer, Group=billing"]);
    page.check("split_keys/orders > 0").unwrap();
    assert_eq!(page.card("group:billing").detail, "Stable, 3 members");
    for wrong in [
        "Topic, Name=billing",
        "Topic, Name=a;b",
        "Topic, Replicas=4",
        "Producer, Name=topic",
        "Producer, Rate=fast",
        "Pipeline, Output=orders",
        "Broker, Id=2",
    ] {
        assert_eq!(add(&mut page, wrong).expect_err(wrong).code, "field.invalid");
    }
}

#[test]
fn a_new_consumer_reads_at_the_chosen_isolation_level_or_else_at_that_of_its_group() {
    let page = built(&[
        "Topic",
        "Consumer, Isolation=read_committed",
        "Consumer group, Members=1, Isolation=read_committed",
        "Consumer, Group=billing",
        "Consumer, Group=billing, Isolation=read_uncommitted",
        "Consumer",
    ]);
    let levels = Vec::from_iter(page.state().consumers.iter().map(|consumer| consumer.is_read_committed));
    assert_eq!(levels, [true, true, true, false, false], "{}", page.bench.script().text);
}

#[test]
fn a_topic_is_proposed_as_soon_as_it_has_been_added() {
    let mut page = built(&[]);
    page.bench.make(&mut page.player, "topic sales").unwrap();
    add(&mut page, "Producer").unwrap();
    assert_eq!(field(&mut page, "producer:web-shop", "Topic").value, "sales");
}

#[test]
fn a_field_shows_what_was_entered_or_refuses_it() {
    let mut page = built(&["Topic", "Topic", "Producer", "Consumer group, Members=1", "Consumer"]);
    for (id, label, text, shown) in [
        ("producer:web-shop", "Rate", "every 2.5 ms", Some("every 2.5 ms")),
        ("producer:web-shop", "Rate", "1,000 records per second", Some("1000/s")),
        ("producer:web-shop", "Rate", "30/min", Some("every 2 s")),
        ("producer:web-shop", "Rate", "0", Some("")),
        ("producer:web-shop", "Rate", "every second", Some("every 1 s")),
        ("producer:web-shop", "Rate", "every 0 s", None),
        ("producer:web-shop", "Rate", "99999999999/s", None),
        ("producer:web-shop", "Keys", "a b,c;d,", Some("a b, c;d")),
        ("producer:web-shop", "Topic", "payments", Some("payments")),
        ("producer:web-shop", "acks", "1", Some("1")),
        ("topic:orders", "Partitions", "4", Some("4")),
        ("topic:orders", "Partitions", "2", None),
        ("topic:orders", "Replicas", "2", Some("2")),
        ("topic:orders", "On brokers", "1, 9", None),
        ("topic:orders", "Retention", "7 days", Some("7 d")),
        ("topic:orders", "Cleanup", "compact", Some("compact")),
        ("consumer:B", "Topics", "orders", Some("orders")),
        ("consumer:B", "Topics", "ordres", None),
        ("consumer:A", "Per record", "2.5 ms", Some("2.5 ms")),
        ("consumer:A", "Isolation", "read_committed", Some("read_committed")),
        ("group:billing", "Members", "3", Some("3")),
        ("group:billing", "Topics", "orders,payments", Some("orders, payments")),
        ("group:billing", "Members", "1", Some("1")),
    ] {
        let entered = enter(&mut page, id, label, text);
        assert_eq!(entered.as_deref().ok(), shown, "{label} of {id}: {entered:?}");
    }
    let text = &page.bench.script().text;
    assert!(!text.contains(" do "), "{text}");
}

#[test]
fn the_transactional_id_of_a_new_pipeline_does_not_repeat_its_name() {
    let page = built(&["Topic", "Pipeline"]);
    let snapshot = page.player.snapshot(0, 0);
    let ids = Vec::from_iter(snapshot.producers.iter().filter_map(|producer| producer.transactional_id.as_deref()));
    assert_eq!(ids, ["tx-enricher"]);
}

#[test]
fn a_removed_thing_leaves_the_overview_for_good() {
    for (thing, id, faults) in [
        ("Producer", "producer:web-shop", &["", "Crash", "Freeze"][..]),
        ("Consumer", "consumer:A", &["", "Crash", "Freeze"]),
        ("Consumer group", "consumer:A", &["", "Crash", "Freeze"]),
        ("Consumer group", "group:billing", &[""]),
        ("Share group", "consumer:worker-1", &["", "Crash"]),
        ("Pipeline", "consumer:enricher", &["", "Crash"]),
        ("Broker", "broker:4", &["", "Freeze"]),
    ] {
        for fault in faults {
            let mut page = built(&["Topic", thing]);
            if !fault.is_empty() {
                page.click(id, fault);
            }
            remove(&mut page, id).expect(id);
            // A group waits for a crashed static member until its session expires.
            page.wait(if (thing, *fault) == ("Pipeline", "Crash") { 45 } else { 0 });
            assert!(!is_drawn(&mut page, id), "{thing} after {fault}");
        }
    }
    let mut page = built(&["Topic", "Producer", "Consumer", "Consumer group", "Share group"]);
    remove(&mut page, "topic:orders").expect_err("the share group reads it");
    remove(&mut page, "group:workers").unwrap();
    remove(&mut page, "topic:orders").unwrap();
    page.wait(330);
    assert!(is_drawn(&mut page, "blank:topic"));
}

#[test]
fn renaming_rewrites_every_mention_but_no_key_or_comment() {
    let mut page = built(&["Topic", "Producer, Keys=orders", "Consumer group", "Pipeline"]);
    page.click("producer:web-shop", "Drop the next response");
    page.click("consumer:A", "Isolate");
    enter(&mut page, "partition:orders-0", "On brokers", "3, 2, 1").unwrap();
    let before = format!("# orders stay\n{}35s+0 B crash\n", page.bench.script().text);
    page.bench.edit(&mut page.player, before.clone());
    page.finish();
    let mut expected = before;
    for (kind, old, new) in [
        ("topic", "orders", "sales"),
        ("producer", "web-shop", "till"),
        ("group", "billing", "tax"),
        ("consumer", "A", "Z"),
        ("consumer", "enricher", "etl"),
    ] {
        rename(&mut page, &format!("{kind}:{old}"), new).expect(old);
        assert!(is_drawn(&mut page, &format!("{kind}:{new}")), "{new}");
        expected = expected.replace(old, new).replace("# sales", "# orders").replace("sales sales", "sales orders");
        assert_eq!(page.bench.script().text, expected);
    }
    for wrong in ["till", "", "two words", "broker-9", "a..c", "group"] {
        assert_eq!(rename(&mut page, "topic:sales", wrong).expect_err(wrong).code, "field.invalid");
    }
}

fn with_open_transaction() -> Page {
    let mut page = built(&["Topic", "Topic", "Producer, Sends=transactional", "Consumer"]);
    enter(&mut page, "consumer:A", "Isolation", "read_committed").expect("it is a level");
    enter(&mut page, "consumer:A", "Topics", "orders, payments").expect("they exist");
    page.click("producer:web-shop", "Begin");
    let sender = page.card("producer:web-shop").sender.expect("it can send");
    for topic in sender.topics.clone() {
        let draft = cards::Draft { topic, key: "alice".to_owned(), ..sender.proposed.clone() };
        page.bench
            .give(&mut page.player, sender.send(&draft).expect("the draft is valid"))
            .expect("a transaction is open");
    }
    page.wait(1);
    page
}

#[test]
fn a_transaction_spans_two_topics() {
    let mut page = with_open_transaction();
    page.check("consumer/A/read_count = 0").unwrap();
    page.click("producer:web-shop", "Commit");
    page.check("consumer/A/read_count = 2").unwrap();
}

#[test]
fn the_coordinators_box_leads_to_its_broker_in_the_middle_of_a_commit() {
    let mut page = with_open_transaction();
    page.player.set_view(View::Transaction);
    page.player.perform(&Action::View(ViewChange::Show("details".into(), "on".into()))).unwrap();
    page.take("producer web-shop: Commit").unwrap();
    let first = page.state().transactions[0].coordinator;
    let Some(Action::View(ViewChange::Select(id))) = page.picture(SIZES[1]).item("coordinator").unwrap().click.clone()
    else {
        panic!()
    };
    let card = cards::card(&page.player, &page.state(), &id, &[]).unwrap();
    page.bench.perform(&mut page.player, &card.button(&picture::MoveId::new("kill")).unwrap().action).unwrap();
    page.wait(40);
    assert_ne!(page.state().transactions[0].coordinator, first);
    page.check("consumer/A/read_count = 2").unwrap();
}

#[test]
fn the_buffer_fills_at_given_rates() {
    let mut page = built(&["Topic", "Producer"]);
    for (label, text) in [("Brokers accept", "6000/s"), ("Value size", "1 KiB"), ("Rate", "10000/s")] {
        assert_eq!(enter(&mut page, "producer:web-shop", label, text).unwrap(), text);
    }
    let before = page.state().producers[0].acknowledged_count;
    page.wait(10);
    let producer = &page.state().producers[0];
    assert!(
        (producer.acknowledged_count - before).abs_diff(60_000) < 1_000,
        "{}",
        producer.acknowledged_count - before
    );
    assert!(producer.buffer.available_bytes < producer.buffer.total_bytes / 100);
    page.player.set_view(views::View::Buffer);
    assert!(page.picture(SIZES[1]).controls.iter().any(|control| control.label == "Broker time per batch"));
    assert!(page.card("producer:web-shop").fields.iter().any(|field| field.label == "Brokers accept"));
}

#[test]
fn retention_empties_a_quiet_topic() {
    let mut page = built(&["Topic, Partitions=1", "Producer"]);
    enter(&mut page, "producer:web-shop", "Rate", "").unwrap();
    enter(&mut page, "topic:orders", "Retention", "1 min").unwrap();
    page.wait(330);
    let log = &page.state().topics[0].partitions[0];
    assert!(log.log_end_offset > 0 && log.log_start_offset == log.log_end_offset);
}

#[test]
fn a_switch_shows_the_value_that_its_config_has_now() {
    let mut page = built(&["Topic", "Producer"]);
    page.player.set_view(views::View::Storage);
    assert_eq!(page.selected("topic.segment.ms"), "7 d");
    page.bench.make(&mut page.player, "orders set segment.ms=10000").unwrap();
    page.wait(2);
    assert_eq!(page.selected("topic.segment.ms"), "10 s");
}

#[test]
fn a_duplicate_instance_id_fences_the_first_member() {
    let mut page = built(&["Topic", "Consumer group"]);
    for member in ["consumer:A", "consumer:B"] {
        enter(&mut page, member, "Instance id", "pod-0").unwrap();
        page.wait(8);
    }
    assert_eq!(page.card("consumer:A").detail, "Failed");
    assert!(
        page.state().consumers.iter().flat_map(|it| &it.error).all(|it| it.to_string().contains("FencedInstanceId"))
    );
}

#[test]
fn a_groups_card_names_its_offsets_partition() {
    let mut page = built(&["Topic", "Consumer group"]);
    assert!(page.card("group:billing").note.unwrap().contains("__consumer_offsets-9,"));
}

#[test]
fn members_upgrade_their_assignor_one_at_a_time() {
    let mut page = built(&["Topic", "Consumer group"]);
    for assignors in ["range", "cooperative-sticky,range", "cooperative-sticky"] {
        for member in ["consumer:A", "consumer:B"] {
            assert_eq!(enter(&mut page, member, "Assignor", assignors).unwrap(), assignors);
            page.wait(8);
            assert_eq!(page.card("group:billing").detail, "Stable, 2 members");
        }
        assert!(assignors.starts_with(&*page.state().groups[0].assignor));
    }
}

#[test]
fn new_brokers_stay_empty_until_a_reassignment() {
    let mut page = built(&["Topic", "Producer", "Broker", "Broker"]);
    assert_eq!(field(&mut page, "topic:orders", "On brokers").value, "1, 2, 3");
    assert_eq!(enter(&mut page, "topic:orders", "On brokers", "2 3 4 5").unwrap(), "2, 3, 4, 5");
    page.wait(5);
    assert!(remove(&mut page, "broker:5").unwrap_err().message.contains("still has replicas of orders"));
    remove(&mut page, "broker:1").unwrap();
    assert!(page.state().topics[0].partitions.iter().all(|partition| partition.isr.len() == 3));
    page.check("failures = 0").unwrap();
}

#[test]
fn a_card_warns_of_the_field_that_starts_another_run() {
    let mut page = built(&["Topic", "Broker"]);
    let warns = |page: &mut Page, id: &str| page.card(id).note.is_some_and(|note| note.contains("starts a new run"));
    assert!(warns(&mut page, "broker:2"));
    enter(&mut page, "broker:2", "Rack", "east").unwrap();
    assert!(page.bench.report(&page.player).unwrap().line.starts_with("This is a new run"));

    // A broker that was added later has no such field.
    assert!(!warns(&mut page, "broker:4"));
}

#[test]
fn a_field_writes_a_short_line() {
    let mut page = built(&["Topic, Partitions=13", "Producer", "Consumer group", "Broker"]);
    for (id, label, text, line) in [
        ("broker:2", "Rack", "east", "broker 2 rack=east"),
        ("broker:2", "Retention", "2 h", "broker-2 set log.retention.ms=7200000"),
        ("broker:2", "Retention", "", "broker-2 set unset=log.retention.ms"),
        ("broker:4", "Largest batch", "2048", "broker-4 set message.max.bytes=2048"),
        ("topic:orders", "Replicas", "2", "orders set replication-factor=2"),
        ("topic:orders", "On brokers", "2, 3, 4", "orders reassign 2,3,4 replication-factor=2"),
        ("producer:web-shop", "Brokers accept", "7000/s", "cluster set drain=7000/s producer=web-shop"),
        ("producer:web-shop", "Brokers accept", "", "cluster set unset=drain"),
        ("consumer:A", "Instance id", "pod", "A restart group.instance.id=pod"),
    ] {
        assert_eq!(enter(&mut page, id, label, text).unwrap(), text);
        assert!(page.bench.script().text.contains(line), "{line}\n{}", page.bench.script().text);
    }
    remove(&mut page, "consumer:A").unwrap();
    assert!(page.bench.script().text.contains("A leave-group"));
    crate::random_moves::assert_agrees(&page, "fields");
    let titles = moves::variation::titles(&[&Opening::empty().scenario, page.player.timeline(0).scenario()]);
    assert_eq!(titles.unwrap(), ["Broker 2 without a rack", "Broker 2 in rack east"]);
    assert!(page.card("broker:4").fields.iter().all(|field| field.label != "Rack"));
    assert!(Sheet::new(page.player.timeline(0), &Owner::Broker(4), When::Now).is_ok());
}
