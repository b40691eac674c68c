//! Tests what an author can customize in a figure: headings, notes, comparison labels, offsets and non-Latin text.

use picture::{Align, Area, Picture, Shape, Text, check};
use player::figures::{self, Still};

const READERS: &str = "topic\ntopic orders partitions=1 records=12\nconsumer A offset=9\nconsumer B offset=11";
const WIDTHS: [f32; 2] = [638.0, 341.0];

fn pictures(text: &str) -> [Picture; 2] {
    let still = Still::new(text, None, None).unwrap_or_else(|error| panic!("{text}\n{}", error.message));
    let pictures = WIDTHS.map(|width| still.picture(width, None));
    pictures.iter().for_each(|picture| assert_eq!(check::flaws(picture, &[]), [], "{text} at {:?}", picture.size));
    pictures
}

fn lines<'a>(picture: &'a Picture, id: &str) -> Vec<&'a Text> {
    let parts = picture.items.iter().filter(|item| item.id.starts_with(id)).flat_map(|item| &item.parts);
    parts.filter_map(|part| if let Shape::Text(text) = &part.shape { Some(text) } else { None }).collect()
}

/// The tile of the record at an offset, if it is drawn.
fn slot(picture: &Picture, offset: u64) -> Option<Area> {
    let is_record = |id: &str| id.starts_with("record:") || id.starts_with("stored:");
    let name = format!("offset:{offset}");
    picture.items.iter().find(|item| is_record(&item.id) && item.tone_as(&name).is_some())?.body()
}

fn said(picture: &Picture, id: &str) -> String {
    lines(picture, id).into_iter().map(Text::content).collect()
}

#[test]
fn consumers_rest_at_their_offsets_under_a_calm_headline() {
    for picture in pictures(&format!("{READERS}\nexpect position.A=9 lag.B=1 skipped=0")) {
        assert_eq!(said(&picture, "outcome"), "A is at offset 9 and B at 11");
        assert_eq!(picture.headline.as_ref().unwrap().severity, picture::Severity::Neutral);
        assert_eq!(said(&picture, "number:"), "01234567891011");
        for (name, offset) in [("position:A", 9), ("position:B", 11)] {
            let flag = picture.items.iter().find(|item| item.tone_as(name).is_some()).unwrap();
            assert!((slot(&picture, offset).unwrap().x - flag.position().x).abs() < 5.0, "{name}");
        }
    }
}

#[test]
fn a_long_log_keeps_the_cells_that_flags_point_at() {
    for picture in pictures("topic\ntopic t records=900\nconsumer A offset=500 committed=200\np send t a") {
        assert!(picture.size.is_narrow() || said(&picture, "committed:").starts_with("committed"));
        assert_eq!(said(&picture, "lag:"), "Lag 701");
        let offsets: &[u64] = if picture.size.is_narrow() { &[200, 900] } else { &[200, 500, 900] };
        assert!(offsets.iter().all(|offset| slot(&picture, *offset).is_some()));
    }
}

#[test]
fn retention_overtakes_a_consumer_at_an_offset() {
    let text = "topic\npartition t-0 offset=12 segments=4,8 every=1h\nconsumer A offset=2\nt set retention.ms=4h";
    for picture in pictures(text) {
        assert!(picture.item("topic:t").unwrap().label.as_ref().unwrap().ends_with(" 4 records"));
        assert!(slot(&picture, 7).is_none() && slot(&picture, 8).is_some());
    }
}

#[test]
fn the_side_before_compaction_has_keys_too() {
    let [picture, _] = pictures("storage\np send t ada,ada\nnever vs 10s t roll; compact");
    assert_eq!(said(&picture, "").matches("v2").count(), 4, "a record and a latest value on each side");
}

#[test]
fn a_batch_is_neither_the_sticky_count_nor_what_is_in_sight() {
    let [_, single] = pictures("producer layers=offsets\ntopic t partitions=1\np send t every=1s count=5");
    assert_eq!(crate::support::narration(&single).kind, "batched");
    assert!(said(&single, "batch").contains("Sticky: 350"));
    let [_, long] = pictures("producer layers=offsets\ntopic t partitions=1\np send t count=20");
    assert_eq!(long.item("sent:t-0@0").unwrap().label.as_deref(), Some("One batch of 20 records"));
}

#[test]
fn a_named_group_at_an_offset_has_its_lag() {
    for picture in pictures("topic\ntopic t records=10\nconsumer A group=billing offset=4") {
        assert_eq!(
            ["group:", "position:", "lag:"].map(|id| said(&picture, id)),
            ["billing\u{a0}\u{a0}group", "APosition 4", "Lag 6"]
        );
    }
}

#[test]
fn a_consumer_at_an_offset_is_not_a_stalled_one() {
    for view in ["replication", "cluster", "consumer"] {
        for (lines, is_stalled) in [(" offset=4", false), ("\n4s A stop-polling", true)] {
            let [picture, _] = pictures(&format!("{view} until=5s\ntopic t records=6\np send t a\nconsumer A{lines}"));
            assert_eq!(said(&picture, "").contains("polling"), is_stalled, "{view}{lines}");
        }
    }
}

#[test]
fn a_producer_names_no_key_that_it_never_sends() {
    let [picture, _] = pictures("transaction layers=offsets\np begin; send t a; commit; begin; send t b\nq send t c");
    assert_eq!(said(&picture, "producer:"), "pq");
}

#[test]
fn only_a_late_reader_skips_the_records_that_a_topic_starts_with() {
    for (reset, skips) in [("earliest", false), ("latest", true)] {
        let [picture, _] =
            pictures(&format!("topic\ntopic t partitions=1 records=5\ngroup A reset={reset}\n5s p send t x"));
        assert_eq!(said(&picture, "skipped:") == "5 skipped", skips, "{reset}");
    }
}

#[test]
fn a_late_reader_also_skips_the_records_of_a_partition_that_it_has_not_read() {
    let [picture, _] = pictures("topic\ntopic t partitions=2 records=5\ngroup A reset=latest\n5s p send t-0 x");
    assert_eq!(said(&picture, "skipped:"), "5 skipped5 skipped");
}

#[test]
fn the_backlog_of_a_share_group_belongs_to_no_member() {
    let [picture, _] =
        pictures("topic at=9500ms\ntopic t partitions=1\nshare-group A,B processing=1s\n8s p send t a..f");
    assert!(said(&picture, "outcome").contains("Any member"));
}

#[test]
fn every_view_takes_a_heading_and_notes_that_cover_nothing() {
    for (text, targets) in [
        (READERS, "A,orders-0"),
        ("keys alice,bob", "alice,events-1"),
        ("producer\np send t alice", "p,t-1,alice"),
        ("topic\nconsumer A\np send t alice", "A,p,broker-2,alice"),
        ("transaction\nconsumer A\np begin; send t alice; commit", "A,p,t-0,alice"),
        ("group\ngroup A,B", "B,events-0"),
        ("timeline\ngroup A\nB join", "B,events-0"),
        ("sequence\np send t alice", "p,broker-1,t-0"),
        ("replication\np send t alice", "p,broker-2,alice,t-0"),
        ("storage\np send t alice,alice\nt compact", "alice,t-0"),
        ("buffer until=1s\ncluster drain=30/s\np send t rate=50/s", "p,broker-1"),
        ("cluster\ntopic t\ngroup A", "A,broker-3,t-1"),
        ("pipeline\npipeline app from=in to=out\np send in alice", "app,alice,out-0"),
        ("sizing show=brokers\ntopic t", "broker-1"),
        ("consumer\nconsumer A\np send t alice", "A,t-0,alice"),
    ] {
        let [wide, narrow] = pictures(&format!("{text}\nheading My words\nnote {targets} \"Look\""));
        assert_eq!(said(&wide, "figure-note").matches("Look").count(), targets.split(',').count(), "{text}");
        for picture in [wide, narrow] {
            assert_eq!((said(&picture, "figure-heading").as_str(), picture.item("outcome")), ("My words", None));
        }
    }
}

#[test]
fn heading_none_leaves_no_line_and_no_gap() {
    for text in [READERS, "keys alice,bob", "group\ngroup A,B"] {
        let ([usual, _], [bare, _]) = (pictures(text), pictures(&format!("{text}\nheading none")));
        assert_eq!((bare.item("outcome"), bare.item("figure-heading")), (None, None));
        assert!(bare.size.height < usual.size.height, "{text}");
    }
}

#[test]
fn sides_have_their_own_names_and_notes() {
    for text in [
        "replication\nproducer A acks=1 vs default\nA send t a",
        "group\ngroup A,B assignor=range vs roundrobin",
        "timeline\ngroup A,B protocol=eager vs cooperative\nC join",
        "topic\ntopic t records=5\nconsumer A offset=1 vs 4",
        "pipeline\npipeline A from=in to=out transactions=off vs on\np send in a",
    ] {
        let [picture, _] = pictures(&format!("{text}\nsides \"Before\", \"After\"\nnote A \"One\" vs \"Two\""));
        assert!(["Before", "After", "One", "Two"].iter().all(|word| said(&picture, "").contains(word)), "{text}");
    }
    let [picture, _] = pictures("keys a,b,c partitions=3 vs 4\nsides \"Old\", \"New\"");
    assert_eq!(said(&picture, "subline"), "Dashed: Old. Solid: New.");
}

#[test]
fn a_note_without_a_drawn_target_gets_a_warning() {
    for text in ["keys alice\nnote alcie \"x\"", "group\nnote broker-2 \"x\"\ngroup A"] {
        let problems = figures::check(text).problems;
        assert!(
            matches!(&problems[..], [it] if it.line == Some(2) && it.message.contains("note is left out")),
            "{text}"
        );
    }
}

#[test]
fn text_without_spaces_wraps_whole() {
    for (unit, count) in [("相同的键总是写入同一个分区。", 20), ("👩‍💻🇵🇱", 12), ("พาร์ทิชัน", 12)]
    {
        let words = unit.repeat(count);
        for picture in pictures(&format!("keys a\nheading {words}\nnote a \"{words}\"\ncaption {words}")) {
            for id in ["figure-heading", "figure-note", "figure-caption"] {
                assert!(said(&picture, id).contains(&words), "{id}: {}", said(&picture, id));
                let is_torn = |line: &&Text| line.content().starts_with(['。', '\u{200d}', '💻', '🇱', '\u{e34}']);
                assert!(!lines(&picture, id).iter().any(is_torn), "{id}: {unit}");
            }
        }
    }
}

#[test]
fn hebrew_runs_from_the_right() {
    let [picture, _] = pictures("keys a\nheading \"Kafka שומרת על הסדר.\"");
    assert_eq!(lines(&picture, "figure-heading")[0].align, Align::End);
    assert_eq!(said(&picture, "figure-heading"), "\u{202b}Kafka שומרת על הסדר.\u{202c}");
}

#[test]
fn a_sequence_leaves_out_what_precedes_its_start() {
    let [picture, _] = pictures("sequence from=2s\np send t early\n3s p send t late");
    assert!(said(&picture, "").contains("late at offset 1") && !said(&picture, "").contains("early"));
}

#[test]
fn segments_too_narrow_for_numbers_name_their_offsets() {
    let [picture, _] = pictures("storage\npartition t-0 offset=90 segments=10,20");
    assert_eq!(said(&picture, "bytes:20"), "offsets 20 to 89");
}

#[test]
fn every_frame_of_a_film_has_the_heading_and_the_last_has_the_note() {
    let still = Still::new("topic\np send t a\nheading 顺序\nnote a 第一条", None, None).unwrap();
    let film = slices::at_once(still.film(640.0, None)).unwrap();
    assert!(film.frames().iter().all(|(frame, _)| said(frame, "figure-heading") == "顺序"));
    assert!(said(&film.frames().last().unwrap().0, "figure-note").contains("第一条"));
}

#[test]
fn a_saved_film_has_room_above_and_below_its_picture() {
    let still = Still::new("producer\np send t a", None, None).unwrap();
    let film = slices::at_once(still.film(640.0, None)).unwrap().with_margin();
    let (frame, _) = film.frames().last().unwrap();
    for item in frame.items.iter().filter(|item| item.opacity > 0.0 && item.bounds().height > 0.0) {
        let bounds = item.bounds();
        assert!(bounds.y >= 10.0 && bounds.bottom() <= frame.size.height - 10.0, "{}: {bounds:?}", item.id);
    }
}

#[test]
fn a_lesson_says_that_it_leaves_out_its_scenarios_heading() {
    let warnings = player::figure_scenario("topic\nheading Mine").unwrap().warnings;
    assert!(matches!(&warnings[..], [it] if it.line == Some(2) && it.message.contains("heading")));
}

#[test]
fn a_sequence_says_what_responses_bring() {
    let [picture, _] = pictures("sequence from=2s show=setup\nconsumer A\n3s p send t a");
    let words = said(&picture, "message:");
    assert!(words.contains("Leaders") && words.contains("Fetch response"), "{words}");
}

#[test]
fn batches_are_framed_however_their_partition_was_picked() {
    for send in ["t a,a,a", "t-0 count=3", "t count=3"] {
        let [picture, _] = pictures(&format!("producer\ntopic t partitions=1\np send {send}"));
        assert!(picture.item("sent:t-0@0").is_some(), "{send}");
    }
}

#[test]
fn the_sticky_count_is_named_in_a_wide_figure() {
    let [picture, _] = pictures("producer layers=offsets\nproducer p batch.size=500\np send t count=12 size=100");
    assert!(said(&picture, "batch").contains("Sticky: "));
}

#[test]
fn the_records_that_a_log_starts_with_are_not_one_batch() {
    let [picture, _] = pictures("producer\npartition t-0 keys=a,b,c\np send t d");
    assert!(picture.item("sent:t-0@0").is_none());
}

#[test]
fn a_sequence_warns_of_a_sender_that_it_leaves_out() {
    for (start, expected) in [
        ("from=10s\ngroup A", true),
        ("from=12s\ngroup A", false),
        ("from=10s focus=t\ngroup A", false),
        ("from=10s\nproducer p label=Shop", false),
    ] {
        let problems = figures::check(&format!("sequence until=15s {start}\n11s p send t a count=20")).problems;
        let messages = Vec::from_iter(problems.iter().map(|it| &*it.message));
        assert_eq!(messages, expected.then_some("The sequence view does not draw the producer p.").as_slice());
    }
}

#[test]
fn redeliveries_are_explained() {
    let text = "topic\ntopic t partitions=1\n\
        share-group v,w processing=1s share.acquire.mode=record_limit max.poll.records=1\n\
        7s p send t a,b,c,d\n8500ms v crash";
    let picture = Still::new(text, None, None).expect("a valid figure").picture(638.0, None);
    let parts = picture.items.iter().flat_map(|item| &item.parts);
    let found = parts.filter(|it| matches!(&it.shape, Shape::Text(text) if text.content().contains("delivery 2")));
    assert_eq!(found.count(), 1);
}
