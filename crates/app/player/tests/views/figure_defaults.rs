//! A picture and a check say where a figure's result depends on a default that is not Kafka's.

use picture::Picture;
use player::figures::{Still, check};

const GROWN: &str = "topic\ntopic orders partitions=2\nproducer app client=librdkafka\n\
    1s app send orders-0 a\n5s orders grow 3\n10s app send orders-2 b";
const LINE: &str = "Simulated with topic.metadata.refresh.interval.ms=1000 (librdkafka's default: 300000).";

fn line(picture: &Picture) -> Option<&str> {
    picture.item("figure-defaults")?.label.as_deref()
}

#[test]
fn the_line_is_legible_below_the_picture_and_takes_room_only_when_it_is_there() {
    let written = GROWN.replace("librdkafka", "librdkafka topic.metadata.refresh.interval.ms=1000");
    for words in ["", "\nheading \"Grown\"\nnote b \"In the new partition\""] {
        let [assumed, written] =
            [GROWN, &written].map(|text| Still::new(&format!("{text}{words}"), None, None).unwrap());
        for width in [375.0, 640.0, 1_366.0] {
            let [assumed, written] = [&assumed, &written].map(|still| still.picture(width, None));
            assert_eq!([line(&assumed), line(&written)], [Some(LINE), None]);
            assert_eq!(
                assumed.item("figure-defaults").unwrap().bounds().y.floor().min(written.size.height),
                written.size.height
            );
            assert!(assumed.size.height <= written.size.height + 56.0);
            assert!(picture::check::flaws(&assumed, &[]).is_empty(), "{:?}", picture::check::flaws(&assumed, &[]));
        }
    }
}

#[test]
fn the_line_is_translated_and_exercises_have_it_too() {
    let mut still = Still::new(&GROWN.replace("\n5s", "\nstep \"The topic grows.\"\n5s"), None, None).unwrap();
    assert_eq!(line(&still.picture(640.0, None)), Some(LINE));
    still.set_language(catalog::pseudo());
    assert!(
        line(&still.picture(640.0, None)).is_some_and(|line| !line.contains("Simulated") && !line.contains("default"))
    );
}

#[test]
fn a_low_picture_leaves_the_real_default_out() {
    let still = Still::new("topic\np send t a\n5s A join", None, None).unwrap();
    assert_eq!(line(&still.picture(375.0, Some(220.0))), Some("Changed defaults: auto.offset.reset=earliest."));
}

#[test]
fn a_check_remarks_on_it_without_a_problem() {
    let report = check(GROWN);
    assert_eq!(report.problems, []);
    let [note] = &report.notes[..] else { panic!("{:?}", report.notes) };
    assert_eq!((note.line, note.severity), (Some(3), course::Severity::Note));
    assert!(note.message.contains("default: 300000"), "{note}");

    // The hint leads to what real librdkafka does.
    let real = GROWN.replace("librdkafka", "librdkafka unset=topic.metadata.refresh.interval.ms");
    assert_eq!(check(&real).notes, []);
}
