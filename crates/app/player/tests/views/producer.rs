//! The producer view: a record passes the stations and lands, for every client, encoding and way to pick a partition.

use engine::{Scenario, Time};
use partitioner::encoding::Encoding;
use picture::{Action, ControlKind, Picture, Shape, Size, check};
use player::{FORMATS, Player};
use views::View;

use crate::support::{LAPTOP, at_step, frames, player_at, scenario};

const LESSON: &str = "key-to-partition";

fn draw(player: &mut Player, size: Size) -> Picture {
    Picture::clone(&player.picture(size).expect("the view draws"))
}

fn shows(picture: &Picture, word: &str) -> bool {
    let mut parts = picture.items.iter().flat_map(|item| &item.parts);
    parts.any(|part| matches!(&part.shape, Shape::Text(text) if text.content() == word))
}

fn with(settings: &[(&str, &str)]) -> Scenario {
    let mut all = course::Settings::default();
    settings.iter().for_each(|(name, value)| all.set(name, value).expect("the setting is valid"));
    all.apply(&scenario(LESSON)).expect("the settings fit")
}

#[test]
fn the_first_key_waits_and_nothing_gives_its_partition_away() {
    let (_, mut player) = at_step(LESSON, "key");
    let picture = draw(&mut player, LAPTOP);
    assert!(shows(&picture, "cust-1") && shows(&picture, "mod 6 = ?"));
    assert!(!shows(&picture, "344533579") && player.value("partition").is_none());
}

#[test]
fn a_record_passes_every_station_in_order_and_lands_in_its_log() {
    for format in FORMATS {
        let mut player = player_at(&scenario(LESSON), View::Producer, 400);
        player.play_until(Time::from_millis(900));
        let frames = frames(&mut player, format.size);
        let last = &frames[frames.len() - 1];
        let first = |word: &str| frames.iter().position(|frame| shows(frame, word)).expect("it is shown");
        assert!(first("32") < first("-1762245835") && first("-1762245835") < first("385237813"));
        let path: Vec<_> = frames.iter().filter_map(|frame| Some(frame.item("record:0.1")?.position())).collect();
        let reach = |id: &str| {
            let area = last.item(id).expect("it is drawn").bounds();
            let near = if id.starts_with("partition") { area } else { area.inset(-14.0, -2.0) };
            path.iter().position(|at| near.contains(*at)).unwrap_or_else(|| panic!("{id} on {}", format.name))
        };
        let order = ["serializer", "hash", "sign", "modulo", "partition:orders-1"].map(reach);
        assert!(order.is_sorted(), "{order:?} on {}", format.name);
        assert_eq!(["partition", "offset"].map(|name| player.value(name).unwrap()), ["1", "1"]);
    }
}

#[test]
fn every_client_is_drawn_with_the_partition_that_it_picks() {
    for (index, client) in partitioner::clients().iter().enumerate() {
        let scenario = with(&[("client", client.id), ("keys", "cust-2"), ("partitions", "7")]);
        let Ok(mut player) = Player::new(vec![(scenario, Vec::new())]) else { continue };
        player.set_view(View::Producer);
        player.seek(Time::from_millis(400));
        let picture = draw(&mut player, FORMATS[index % FORMATS.len()].size);
        assert_eq!(check::flaws(&picture, &["key:cust-2", "modulo"]), [], "{}", client.id);
        match client.partition(Some(b"cust-2"), 7) {
            Some(partition) => assert_eq!(player.value("partition").unwrap(), partition.to_string(), "{}", client.id),
            None => assert_ne!(player.value("rule").unwrap(), "hash", "{}", client.id),
        }
    }
}

#[test]
fn every_encoding_shows_its_own_bytes() {
    for encoding in Encoding::ALL {
        let keys = ["42", "123e4567-e89b-12d3-a456-426614174000", "YWJj"];
        let (key, bytes) = keys.iter().find_map(|key| Some((key, encoding.encode(key).ok()?))).expect("one key fits");
        let mut player = player_at(&with(&[("keys", key), ("key_encoding", &encoding.id())]), View::Producer, 400);
        for format in FORMATS {
            let picture = draw(&mut player, format.size);
            assert_eq!(check::flaws(&picture, &["serializer"]), [], "{encoding:?}");
            assert_eq!(player.value("bytes").unwrap(), bytes.len().to_string());
            assert!(shows(&picture, &format!("{:02x}", bytes[0])), "{encoding:?}");
        }
    }
}

#[test]
fn records_without_a_key_fill_a_batch() {
    let scenario = with(&[("key", "null"), ("every", "100 ms"), ("linger", "2 s")]);
    let batched = |millis: u64| {
        let mut player = player_at(&scenario, View::Producer, millis);
        let picture = draw(&mut player, LAPTOP);
        let batch = picture.item("batch").expect("a batch").bounds();
        assert_eq!(player.value("rule").unwrap(), "keyless");
        let drawn =
            picture.items.iter().filter(|item| item.id.starts_with("record:") && batch.holds(item.bounds())).count();
        assert_eq!(player.value("batched").unwrap(), drawn.to_string());
        drawn
    };
    assert_eq!([150, 450, 2_500].map(batched), [2, 5, 0]);
}

#[test]
fn an_explicit_partition_skips_the_hash_and_a_missing_one_fails() {
    let picture = draw(&mut at_step(LESSON, "explicit").1, LAPTOP);
    assert!(shows(&picture, "The key is not hashed") && shows(&picture, "P4"));
    assert!(shows(&draw(&mut at_step(LESSON, "missing").1, LAPTOP), "TimeoutException"));
}

#[test]
fn outlines_show_where_moved_keys_went_before() {
    let mut player = at_step(LESSON, "eight").1;
    for format in FORMATS {
        let picture = draw(&mut player, format.size);
        let old_lane =
            |number: u32| picture.item(&format!("before:cust-{number}")).and_then(|item| item.parent.clone());
        // The narrowest lanes have one outline for the three keys of P1.
        let others = if format.name == "narrow" { None } else { Some(1) };
        assert_eq!(shows(&picture, "3 keys"), others.is_none());
        let expected = [Some(1), others, others, None, Some(0), Some(3)];
        let expected = expected.map(|lane| lane.map(|lane| format!("partition:orders-{lane}")));
        assert_eq!([1, 2, 3, 4, 5, 6].map(old_lane), expected, "{}", format.name);
    }
}

#[test]
fn controls_change_the_client_the_count_the_serializer_and_the_key() {
    let (mut runner, mut player) = at_step(LESSON, "land");
    let picture = draw(&mut player, LAPTOP);
    let mut actions = vec![Action::Set("keys".to_owned(), "heidi".to_owned())];
    for control in &picture.controls {
        match &control.kind {
            ControlKind::Segments(segments) => actions.push(segments[1].action.clone()),
            ControlKind::Stepper { more, .. } => actions.extend(more.clone()),
            ControlKind::Field { setting, .. } => assert_eq!(setting, "keys"),
            _ => {}
        }
    }
    actions.iter().for_each(|action| runner.perform(&mut player, action).expect("the setting fits"));
    frames(&mut player, LAPTOP);
    let expected = partitioner::client("librdkafka").and_then(|client| client.partition(Some(b"\"heidi\""), 7));
    assert_eq!(player.value("partition").unwrap().parse().ok(), expected);
    assert_eq!(["function", "partitions", "bytes"].map(|name| player.value(name).unwrap()), ["CRC32", "7", "7"]);
    assert!(!runner.page(&player).has_diverged);
}

#[test]
fn a_full_batch_fills_its_box() {
    let picture = draw(&mut at_step("no-key-sticky", "first-batch").1, LAPTOP);
    let batch = picture.item("batch").expect("a batch").bounds();
    let records = picture.items.iter().filter(|item| item.id.starts_with("record:")).map(|item| item.bounds());
    let filled = records.filter(|record| batch.holds(*record)).reduce(picture::Area::union).expect("it has records");
    assert!(shows(&picture, "Full: 15 records") && filled.width > batch.width * 0.9);
}

#[test]
fn a_record_is_sent_with_or_without_a_key_and_lands_when_linger_ms_ends() {
    for (button, rule) in [("/send", "hash"), ("/send-keyless", "keyless")] {
        for size in [LAPTOP, FORMATS[2].size] {
            let mut player = player_at(&with(&[("linger", "2 s")]), View::Producer, 20_000);
            let action = |picture: &Picture, end: &str| {
                picture.controls.iter().find(|control| control.id.ends_with(end)).expect(end).actions()[0].clone()
            };
            let send = action(&draw(&mut player, size), button);
            player.perform(&send).expect("the command is valid");
            player.pause();
            player.seek(Time::from_millis(21_900));
            let waiting = frames(&mut player, size).pop().expect("a picture");
            assert_eq!(action(&waiting, "skip:linger"), Action::Skip(22_000_000));
            assert_eq!((player.value("rule").as_deref(), player.value("offset")), (Some(rule), None));
            player.seek(Time::from_millis(22_100));
            assert!(player.value("offset").is_some());
        }
    }
}

#[test]
fn keyless_records_are_numbered_in_the_order_of_sending() {
    let picture = draw(&mut at_step("no-key-sticky", "runs").1, LAPTOP);
    assert!((1..=15).all(|number| shows(&picture, &format!("#{number}"))));
}

#[test]
fn the_outcome_warns_of_a_key_that_is_stored_as_other_bytes() {
    for (step, tone) in [("as-integer", picture::Tone::Ink), ("as-string", picture::Tone::Warn)] {
        assert_eq!(draw(&mut at_step("key-bytes", step).1, LAPTOP).tone_of("outcome"), Some(tone), "{step}");
    }
}

#[test]
fn the_batches_layer_has_room_for_longer_text() {
    let scripts = [
        "\napp send clicks alice,bob,carol",
        "\nproducer app batch.size=500\napp send clicks count=20 size=100",
        " at=1500ms\nproducer app linger.ms=1000 batch.size=16384\n1s app send clicks-0 count=5 size=4000",
        "\nproducer app linger.ms=100\napp send clicks-0 count=10 every=20ms size=300",
        "\nproducer app compression.type=zstd\napp send clicks-0 count=10 size=1000",
        " at=3s\n1s app send clicks-0 a\n1500ms cluster stall\n2s app send clicks count=60",
    ];
    for script in scripts {
        let mut still = player::figures::Still::new(&format!("producer show=batches{script}"), None, None).unwrap();
        still.set_language(catalog::pseudo());
        for width in [375.0, 640.0] {
            assert_eq!(check::flaws(&still.picture(width, None), &[]), [], "at {width} px: {script}");
        }
    }
}
