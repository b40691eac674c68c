//! Tasks that a newcomer sets themselves, each done with the controls that are in view.

use analysis::Find;
use engine::group::GroupState;
use engine::snapshot::Fate;
use engine::{Command, Duration};
use picture::{Action, ControlKind, Shape, ViewChange};
use playground::cards::{self, Draft, Place};
use playground::fields::Property;
use playground::{Entity, Opening};
use views::View;

use crate::random_moves::assert_agrees;
use crate::{Page, SIZES};

impl Page {
    fn written(text: &str, seconds: u64) -> Page {
        let mut page = Page::open(Opening::of_script(figure::script::Script { text: text.to_owned(), base: None }));
        page.player.pause();
        page.player.seek(engine::Time::from_millis(seconds * 1_000));
        page
    }

    fn act(&mut self, commands: Vec<Command>) {
        self.bench.give(&mut self.player, commands).expect("the commands are accepted");
        self.finish();
    }

    fn press_on_picture(&mut self, id: &str) {
        let picture = self.picture(SIZES[1]);
        let control = picture.controls.iter().find(|control| control.id == id).expect(id);
        let ControlKind::Button(action @ Action::Run(_), _) = &control.kind else { panic!("{id} cannot be pressed") };
        self.act(views::click::commands(action).to_vec());
    }

    fn text_of(&mut self, id: &str) -> String {
        let picture = self.picture(SIZES[1]);
        let parts = picture.item(id).expect(id).parts.iter();
        let texts =
            parts.filter_map(|part| if let Shape::Text(text) = &part.shape { Some(text.content()) } else { None });
        texts.collect::<Vec<_>>().join(" | ")
    }

    fn is_in_view(&self, id: &str, label: &str) -> bool {
        let rows = self.card_of(id).rows;
        rows.iter().any(|row| row.place != Place::More && row.buttons.iter().any(|button| button.label == label))
    }
}

#[test]
fn a_record_goes_to_a_chosen_partition() {
    let mut page = Page::example("order-story");
    let sender = page.card_of("producer:mobile-app").sender.unwrap();
    let to = |partition: &str| {
        sender.send(&Draft { key: "ann".into(), partition: partition.into(), ..sender.proposed.clone() })
    };
    for wrong in ["3", "-1", "two"] {
        assert!(to(wrong).unwrap_err().message.starts_with("orders has partitions 0 to 2."), "{wrong}");
    }
    for number in 0..3 {
        page.act(to(&format!(" {number}")).unwrap());
        page.wait(1);
        assert!(page.said().contains(&format!("to partition {number} of orders")), "{}", page.said());
        let state = page.state();
        let records = &state.partition("orders", number).unwrap().records;
        assert!(records.iter().any(|entry| entry.record.key.as_deref() == Some(b"ann")), "partition {number}");
    }
    assert_agrees(&page, "chosen partitions");
}

#[test]
fn send_stays_in_its_place_during_a_commit_and_starts_the_next_transaction() {
    for client in ["java", "librdkafka"] {
        let script = format!(
            "overview\ntopic orders\nproducer shop transactional client={client}\n1s shop begin; send orders a"
        );
        let mut page = Page::written(&script, 3);
        page.press_on_picture("producer:shop/commit");
        page.player.seek(page.player.now() + Duration::from_millis(1));
        page.press_on_picture("producer:shop/send");
        page.press_on_picture("producer:shop/send");
        page.wait(2);
        let state = page.state();
        let records = state.topic("orders").unwrap().partitions.iter().flat_map(|partition| &partition.records);
        let origins = records.filter_map(|entry| entry.origin).filter(|origin| origin.marker.is_none());
        let fates = Vec::from_iter(origins.filter_map(|origin| origin.fate));
        let count = |fate| fates.iter().filter(|own| **own == fate).count();
        assert_eq!([Fate::Committed, Fate::Open].map(count), [1, 2], "{client}");
        assert_agrees(&page, client);
    }
}

#[test]
fn a_topic_is_compacted_from_its_card() {
    let script = "overview\ntopic prices partitions=1\n1s shop send prices tea \"1\"; send prices tea \"2\"; send prices jam \"3\"";
    let mut page = Page::written(script, 3);
    let topic = Entity::Topic("prices".to_owned());
    let cleanup = Property::Config("cleanup.policy");
    assert!(page.card_of("topic:prices").fields.iter().any(|field| field.property == cleanup));
    let change = cards::configure(&page.player, &topic, cleanup, "compact").unwrap();
    page.bench.change(&mut page.player, change).unwrap();
    page.wait(1);

    assert!(page.card_of("topic:prices").note.unwrap().contains("active segment"));
    assert!(page.is_in_view("topic:prices", "Roll and compact now"));
    assert!(page.is_in_view("partition:prices-0", "Roll and compact now"));
    page.click("topic:prices", "Roll and compact now");
    assert_eq!(page.said(), "You ran the log cleaner on prices-0.");
    assert_eq!(page.state().partition("prices", 0).unwrap().record_count, 2);
    assert!(page.text_of("outcome").contains("compacted"), "{}", page.text_of("outcome"));
    assert_agrees(&page, "compaction");
}

#[test]
fn a_group_reads_again_whether_it_is_running_or_empty() {
    let script =
        "overview\ntopic orders partitions=2\ngroup A,B name=billing\n1s shop send orders alice,bob,carol,dave";
    let mut page = Page::written(script, 12);
    page.click("group:billing", "To earliest");
    assert_eq!(page.said(), "You made A and B seek to the beginning.");
    page.wait(8);
    assert!(page.text_of("outcome").contains('4'), "{}", page.text_of("outcome"));

    page.act(cards::remove(&page.player, &Entity::Group("billing".to_owned())).unwrap());
    page.wait(2);
    let committed = |page: &Page| page.state().group_offsets[0].committed.iter().map(|(_, offset)| offset).sum::<u64>();
    assert_eq!(committed(&page), 4);
    for (label, sum) in [("To earliest", 0), ("To latest", 4)] {
        let card = page.card_of("group:billing");
        page.act(card.buttons().find(|button| button.label == label).and_then(crate::button_commands).expect(label));
        page.wait(1);
        assert_eq!(committed(&page), sum, "{label}");
    }
}

#[test]
fn the_protocol_switches_although_a_member_would_linger() {
    for (options, fault) in [("static", ""), ("static client=librdkafka", ""), ("", "9s C crash")] {
        let script = format!(
            "group\ntopic orders partitions=6\ngroup A,B,C name=billing protocol=cooperative {options}\n{fault}"
        );
        for from_card in [true, false] {
            let mut page = Page::written(&script, 10);
            if from_card {
                page.player.set_view(View::Overview);
                page.click("group:billing", "Eager");
            } else {
                let picture = page.picture(SIZES[1]);
                let mut segments = picture.controls.iter().flat_map(|control| match &control.kind {
                    ControlKind::Segments(values) => &values[..],
                    _ => &[],
                });
                let eager = segments.find(|value| value.label == "Eager").expect("the switch is there");
                page.bench.perform(&mut page.player, &eager.action).unwrap();
                page.finish();
            }
            page.wait(12);
            let case = format!("{options} {fault} {from_card}: {}", page.said());
            let state = page.state();
            let group = state.group("billing").unwrap();
            assert_eq!((group.state, &*group.assignor), (GroupState::Stable, "range"), "{case}");
            assert!(state.consumers.iter().all(|consumer| consumer.error.is_none()), "{case}");
            assert!(page.said().starts_with("You restarted A") && page.said().ends_with("eager protocol."), "{case}");
            assert_agrees(&page, &case);
        }
    }
}

#[test]
fn a_timed_out_producer_says_so_and_a_zombie_is_one_press_away() {
    let script =
        "overview\ntopic orders\nproducer shop transactional transaction.timeout.ms=10s\n1s shop begin; send orders a";
    let mut page = Page::written(script, 3);
    assert!(page.is_in_view("producer:shop", "Start a second instance"));
    assert_eq!(page.card_of("producer:shop").note, None);
    page.wait(40);
    assert!(page.text_of("producer:shop").contains("imed out"), "{}", page.text_of("producer:shop"));
    assert!(page.card_of("producer:shop").note.unwrap().starts_with("The coordinator has aborted"));
}

#[test]
fn making_librdkafka_hash_like_java_is_confirmed() {
    let mut page =
        Page::written("overview\ntopic orders\nproducer shop client=librdkafka\n1s shop send orders alice", 3);
    let producer = Entity::Producer("shop".to_owned());
    for (partitioner, agrees) in [("fnv1a", false), ("murmur2_random", true)] {
        let change = cards::configure(&page.player, &producer, Property::Config("partitioner"), partitioner).unwrap();
        page.bench.change(&mut page.player, change).unwrap();
        page.wait(1);
        assert_eq!(page.said().contains("It now hashes keys as the Java client does."), agrees, "{}", page.said());
    }
}

#[test]
fn lost_records_leave_a_mark_that_opens_each_of_them() {
    let script = "overview\ntopic orders partitions=1\nproducer shop acks=1\n1s shop send orders alice\n\
                  2s broker-2 pause-fetching\n2s broker-3 pause-fetching\n3s shop send orders bob,carol\n6s broker-1 crash\n\
                  7s broker-2 resume-fetching\n7s broker-3 resume-fetching";
    let mut page = Page::written(script, 30);
    for size in SIZES {
        assert_eq!(page.picture(size).item("lost:orders").and_then(|item| item.label.as_deref()), Some("2 lost"));
    }
    for offset in [1, 2, 1] {
        let place = page.picture(SIZES[1]).item("lost:orders").unwrap().record.clone().unwrap();
        assert_eq!(place.offset, offset);
        page.player.perform(&Action::View(ViewChange::Follow(place))).unwrap();
        let card = slices::at_once(presentation::journey::Card::compute(&page.player).unwrap()).unwrap();
        assert!(card.content(&page.player).rows.iter().any(|row| row.kind == presentation::journey::Kind::Lost));
    }
}
