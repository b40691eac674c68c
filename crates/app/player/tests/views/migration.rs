//! The migration that the course recommends misses, repeats and reorders nothing, whenever its steps are taken.

use std::collections::BTreeMap;
use std::rc::Rc;

use course::Lesson;
use engine::{Duration, EventKind};
use player::{LessonRunner, Opening};

use crate::support::{at_step, opening};

/// Values in their order, by key.
type Histories = BTreeMap<String, Vec<String>>;

/// What the producers sent and what the consumer read, after the act's last step.
fn sent_and_read(lesson: Lesson) -> (Histories, Histories) {
    let opening =
        Opening { lesson: Rc::new(lesson), step: Some("resume".to_owned()), ..opening("change-the-count-safely") };
    let (_, mut player) = LessonRunner::open(opening).expect("the step exists");
    let (mut sent, mut read) = (Histories::new(), Histories::new());
    for event in player.runs.timelines_mut()[0].recent_from(0, 100_000, &|_| true) {
        let (histories, records) = match &event.kind {
            EventKind::RecordPartitioned { producer, record, .. } if &**producer != "copier-out" => {
                (&mut sent, std::slice::from_ref(record))
            }
            EventKind::RecordsRead { consumer, records, .. } if &**consumer == "R" => (&mut read, &records[..]),
            _ => continue,
        };
        for record in records {
            let text = |text: &Option<Rc<str>>| text.as_deref().expect("it is text").to_owned();
            histories.entry(text(&record.key_text)).or_default().push(text(&record.value));
        }
    }
    (sent, read)
}

fn lesson() -> Lesson {
    Lesson::clone(&opening("change-the-count-safely").lesson)
}

fn action<'a>(lesson: &'a mut Lesson, step: &str) -> &'a mut course::StepAction {
    let mut steps = lesson.acts.iter_mut().flat_map(|act| &mut act.steps);
    steps.find(|one| one.id == step).and_then(|step| step.action.as_mut()).expect("the step has an action")
}

fn has_wire(picture: &picture::Picture, client: &str) -> bool {
    picture.items.iter().any(|item| item.id.starts_with("wire:") && item.id.ends_with(&format!(":{client}")))
}

#[test]
fn every_record_is_read_once_and_in_order_whenever_the_producers_pause() {
    for millis in [10_000, 12_001, 13_000, 14_250, 15_500] {
        let mut lesson = lesson();
        action(&mut lesson, "backfill").run_to = Some(Duration::from_millis(millis));
        let (sent, read) = sent_and_read(lesson);
        assert_eq!((sent.len(), &read), (3, &sent), "with a pause at {millis} ms");
    }
}

#[test]
fn without_the_pause_records_are_missed() {
    let mut lesson = lesson();
    action(&mut lesson, "pause").commands.clear();
    let (sent, read) = sent_and_read(lesson);
    assert!(read["user-3"].len() < sent["user-3"].len(), "{read:?}");
}

#[test]
fn clients_of_the_old_topic_are_not_drawn_as_using_the_new_one() {
    for (step, has_moved) in [("backfill", false), ("resume", true)] {
        let (_, mut player) = at_step("change-the-count-safely", step);
        let picture = player.picture(picture::Size::new(1012.0, 480.0)).expect("the view draws");
        let label = |id| picture.item(id).and_then(|item| item.label.clone()).expect("it has a card");
        assert_eq!(has_wire(&picture, "P1"), has_moved, "{step}");
        assert_eq!(label("producer:P1").contains("Writes to events"), !has_moved, "{step}");
        assert_eq!(label("consumer:R").contains("Reads events"), !has_moved, "{step}");
    }
}

#[test]
fn a_narrow_picture_has_an_arrow_only_to_a_consumer_of_its_topic() {
    for (step, has_moved) in [("backfill", false), ("resume", true)] {
        let (_, mut player) = at_step("change-the-count-safely", step);
        let picture = player.picture(picture::Size::new(375.0, 480.0)).expect("the view draws");
        assert!(picture.item("consumer:R").is_some(), "{step}");
        assert_eq!(has_wire(&picture, "R"), has_moved, "{step}");
    }
}
