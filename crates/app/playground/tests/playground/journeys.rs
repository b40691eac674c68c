//! A record's card, and the path that the picture highlights for it.

use std::rc::Rc;

use engine::Time;
use figure::script::Script;
use picture::{Action, Color, Dash, Item, Picture, RecordPlace, Shade, Shape, Size, ViewChange};
use playground::Opening;
use presentation::journey::{Badge, Card, Direction, Kind, Standing, neighbor};
use views::View;
use views::path::clicks;

use crate::Page;

const SHOP: &str = r#"overview until=40s
cluster delay=2ms
topic orders partitions=3 min-isr=2
topic payments partitions=2 min-isr=2
producer mobile-app
producer checkout transactional coordinator=2
group A name=shipping topics=orders coordinator=3
group C name=billing topics=orders,payments read_committed coordinator=1
group D name=audit topics=orders coordinator=1
0.2s mobile-app send orders alice "created"
2.2s mobile-app send orders mia "created"
4.2s mobile-app send orders kai "created"
5s checkout begin; send orders alice "paid"; send payments alice "$25"
5.5s checkout commit
6.2s mobile-app send orders dave "created"
7.2s mobile-app send orders erin "created"
8.2s mobile-app send orders ivan "created"
9s D stop-polling
10.2s mobile-app send orders alice "shipped"
11s checkout begin; send orders dave "paid"; send payments dave "$18"
12.2s mobile-app send orders mia "cancelled"
12.7s checkout commit"#;

/// The picture beside the card on a laptop.
const BESIDE: Size = Size::new(964.0, 516.0);
const PHONE: Size = Size::new(361.0, 480.0);

fn open(script: &str, millis: u64) -> Page {
    let mut page = Page::open(Opening::of_script(Script { text: script.to_owned(), base: None }));
    page.player.set_reduced_motion(true);
    page.player.pause();
    page.player.seek(Time::from_millis(millis));
    page
}

/// Opens a card as the page does.
fn follow(page: &mut Page, place: RecordPlace) -> Card {
    let missing = format!("{:?} has a record at {place:?}", page.player.view());
    page.player.perform(&Action::View(ViewChange::Follow(Rc::new(place)))).expect("following is never refused");
    let work = Card::compute(&page.player).expect("a record is followed");
    let card = slices::at_once(work).expect(&missing);
    page.player.set_path(Some(card.path(&page.player)));
    card
}

fn drawn<'a>(picture: &'a Picture, partition: &str, offset: u64) -> Option<&'a Item> {
    let place = RecordPlace::new(partition, offset);
    let is_it = |item: &&Item| item.label.is_some() && item.record.as_ref().is_some_and(|own| own.is_same_as(&place));
    picture.items.iter().map(Rc::as_ref).find(is_it)
}

fn words(picture: &Picture, id: &str) -> String {
    let parts = picture.item(id).into_iter().flat_map(|item| &item.parts);
    let texts = parts.filter_map(|part| if let Shape::Text(text) = &part.shape { Some(text.content()) } else { None });
    texts.collect::<Vec<_>>().join(" | ")
}

/// The pattern of an item's outline, if that has the color of the path.
fn outline(page: &mut Page, id: &str) -> Option<Dash> {
    let tone = page.player.subject().path.as_ref()?.tone;
    let stroke = page.picture(BESIDE).item(id).expect(id).parts[0].stroke?;
    (stroke.color == tone.into()).then_some(stroke.dash)
}

#[test]
fn a_click_follows_one_record_and_not_its_key() {
    let mut page = open(SHOP, 13_200);
    let picture = page.picture(BESIDE);
    let [Action::View(ViewChange::Follow(place))] = &clicks(drawn(&picture, "orders-1", 2).unwrap())[..] else {
        panic!()
    };
    let card = follow(&mut page, RecordPlace::clone(place));

    let content = card.content(&page.player);
    assert_eq!(content.heading.title, "Offset 2 of orders-1");
    assert_eq!(content.heading.contents, "Its value is “paid”.");
    assert!(matches!(&content.heading.badge, Badge::Key { label, .. } if label == "dave"));
    let rows = Vec::from_iter(content.rows.iter().map(|row| row.title.as_str()));
    assert_eq!(
        rows,
        [
            "Sent by checkout",
            "Its key chose partition 1",
            "Stored at offset 2",
            "Read by Consumer A",
            "Committed by the marker at offset 4",
            "Read by Consumer C",
            "Not read by Consumer D"
        ]
    );
    assert_eq!(content.rows[6].when, "Not yet");

    // The earlier record with the same key fades like any other.
    let picture = page.picture(BESIDE);
    let shade = |offset| drawn(&picture, "orders-1", offset).unwrap().parts[0].fill.map(|Color(_, shade)| shade);
    assert_eq!([shade(1), shade(2)], [Some(Shade::Wash), Some(Shade::Text)]);
}

#[test]
fn the_path_has_who_took_part_and_dashes_who_has_not_read_it() {
    let mut page = open(SHOP, 13_200);
    follow(&mut page, RecordPlace::new("orders-1", 2));
    for id in ["producer:checkout", "partition:orders-1", "broker:2", "consumer:A", "consumer:C"] {
        assert_eq!(outline(&mut page, id), Some(Dash::Solid), "{id}");
    }
    assert_eq!(outline(&mut page, "consumer:D"), Some(Dash::Dashed));
    for id in ["producer:mobile-app", "partition:orders-0", "partition:payments-0", "broker:1"] {
        assert_eq!(outline(&mut page, id), None, "{id}");
    }

    let picture = page.picture(BESIDE);
    assert!(words(&picture, "consumer:A").contains("Read it before the commit"));
    assert!(words(&picture, "consumer:C").contains("Read it after the commit"));
    assert!(words(&picture, "consumer:D").contains("Has not read it yet"));
    assert_eq!(picture.item("path-wires").unwrap().parts.len(), 4);
    assert!(page.player.key_moments().iter().any(|moment| moment.label == "Record sent"));
}

#[test]
fn visiting_a_step_keeps_the_later_rows_and_returns_without_a_trace() {
    let mut page = open(SHOP, 13_200);
    let present = page.player.runs.position();
    let hash = page.player.timeline(0).trace_hash();
    let mut card = follow(&mut page, RecordPlace::new("orders-1", 2));
    let all = card.content(&page.player).rows;

    for row in all.iter().filter(|row| row.has_time) {
        card.visit(&mut page.player, row.index);
        assert_eq!(card.standing(&page.player), Standing::Current);
        let rows = card.content(&page.player).rows;
        assert_eq!(rows.len(), all.len());
        assert_eq!(rows.iter().position(|row| row.is_current), Some(row.index));
        assert!(rows[..=row.index].iter().all(|row| row.is_reached), "{rows:#?}");
        let has_read = row.index >= 5;
        assert_eq!(rows[5].is_reached, has_read);
        assert_eq!(outline(&mut page, "consumer:C"), Some(if has_read { Dash::Solid } else { Dash::Dashed }));
    }

    card.return_to_present(&mut page.player);
    assert_eq!(page.player.runs.position(), present);
    assert_eq!(page.player.timeline(0).trace_hash(), hash);
    assert_eq!(card.content(&page.player).rows, all);
}

#[test]
fn a_card_is_outdated_by_playing_on_and_gone_with_its_run() {
    let mut page = open(SHOP, 12_000);
    let card = follow(&mut page, RecordPlace::new("orders-1", 2));
    assert!(card.content(&page.player).rows.iter().any(|row| row.kind == Kind::Open));
    page.player.seek(Time::from_millis(13_000));
    assert_eq!(card.standing(&page.player), Standing::Outdated);

    let mut page = open(SHOP, 13_000);
    let card = follow(&mut page, RecordPlace::new("orders-1", 2));
    page.player.replace_runs(open(&SHOP.replace("partitions=3", "partitions=4"), 13_000).player);
    assert_eq!(card.standing(&page.player), Standing::Gone);
}

#[test]
fn a_marker_has_the_card_of_its_transaction() {
    let mut page = open(SHOP, 13_200);
    let picture = page.picture(BESIDE);
    let place = picture.item("marker:orders-1@4").unwrap().record.clone().unwrap();
    let content = follow(&mut page, RecordPlace::clone(&place)).content(&page.player);
    assert_eq!(content.heading.badge, Badge::Marker { is_commit: true });
    assert_eq!(content.rows[0].title, "The transaction began");
    assert_eq!(outline(&mut page, "partition:payments-0"), Some(Dash::Solid));
}

#[test]
fn more_than_three_readers_are_folded() {
    let groups = String::from_iter(["A", "B", "C", "D", "E"].map(|name| format!("group {name} name=g{name}\n")));
    let mut page = open(&format!("overview\ntopic t partitions=1\n{groups}5s p send t k"), 8_000);
    let mut card = follow(&mut page, RecordPlace::new("t-0", 0));
    let reads = |card: &Card| {
        let content = card.content(&page.player);
        (content.rows.iter().filter(|row| row.kind == Kind::Read).count(), content.folded_count)
    };
    assert_eq!(reads(&card), (3, 2));
    card.unfold_readers();
    assert_eq!(reads(&card), (5, 0));
}

#[test]
fn arrow_keys_reach_the_neighbors_and_stop_at_the_ends() {
    let mut page = open(SHOP, 13_200);
    follow(&mut page, RecordPlace::new("orders-1", 0));
    // In this width no lane scrolls, so equal offsets stand above each other.
    let picture = page.picture(Size::new(1_340.0, 516.0));
    let next = |direction| neighbor(&page.player, &picture, direction).map(|it| (it.partition.clone(), it.offset));
    assert_eq!(next(Direction::Earlier), None);
    assert_eq!(next(Direction::Later), Some(("orders-1".into(), 1)));
    assert_eq!(next(Direction::Up), Some(("orders-0".into(), 0)));
    assert_eq!(next(Direction::Down), Some(("orders-2".into(), 0)));
}

#[test]
fn a_lane_keeps_the_followed_record_in_view_and_counts_the_later_ones() {
    for view in [View::Overview, View::Topic, View::Producer] {
        for size in [BESIDE, PHONE] {
            let mut page = open("overview\ntopic t partitions=1\np send t k count=50 every=100ms", 8_000);
            page.player.set_view(view);
            assert!(drawn(&page.picture(size), "t-0", 3).is_none());
            follow(&mut page, RecordPlace::new("t-0", 3));

            let picture = page.picture(size);
            assert!(drawn(&picture, "t-0", 3).is_some(), "{view:?}");
            let shown = (0..50).filter(|offset| drawn(&picture, "t-0", *offset).is_some()).count() as u64;
            let counted = |id: &str| Some(picture.item(id)?.omissions[0].count);
            let later = counted("fold:t-0@4").or(counted("later:t-0"));
            assert_eq!([counted("earlier:t-0"), later], [Some(3), Some(47 - shown)]);
            assert_eq!(picture::check::flaws(&picture, &[]), [], "{view:?}");
        }
    }
}

#[test]
fn every_drawn_record_of_every_view_has_a_journey_and_a_legible_path() {
    let compacted = "storage\ntopic t partitions=1 compact\np send t a,b,a,b,c\n2s t compact";
    let pipeline = "overview\ntopic in,out partitions=1\npipeline app from=in to=out\np send in a,b,c";
    let cases = [
        (SHOP, [View::Overview, View::Topic, View::Producer, View::Transaction, View::Replication].as_slice()),
        (SHOP, &[View::Consumer, View::Storage]),
        (compacted, &[View::Storage, View::Topic]),
        (pipeline, &[View::Pipeline]),
    ];
    for (script, view) in cases.iter().flat_map(|(script, views)| views.iter().map(move |view| (script, *view))) {
        let mut page = open(script, 13_200);
        page.player.set_view(view);
        let places = Vec::from_iter(page.picture(BESIDE).items.iter().filter_map(|item| item.record.clone()));
        assert!(!places.is_empty(), "{view:?} draws no record");

        for place in places {
            page.player.set_path(None);
            let card = follow(&mut page, RecordPlace::clone(&place));
            assert!(card.content(&page.player).rows.iter().any(|row| row.kind == Kind::Stored), "{view:?} {place:?}");
            for size in [BESIDE, Size::new(530.0, 516.0), Size::new(638.0, 400.0), PHONE, Size::new(361.0, 340.0)] {
                let picture = page.picture(size);
                assert_eq!(picture::check::flaws(&picture, &[]), [], "{view:?} {place:?}");
                let has_lanes = matches!(view, View::Overview | View::Topic);
                let is_drawn = drawn(&picture, &place.partition, place.offset).is_some();
                assert!(is_drawn || !has_lanes, "{view:?} {place:?} {size:?}");
            }
        }
    }
}

#[test]
fn another_producers_orders_are_not_halves_of_a_transaction() {
    let mut page = open(SHOP, 13_200);
    page.player.set_view(View::Transaction);
    let picture = page.picture(BESIDE);
    assert_eq!(picture.headline.as_ref().unwrap().kind, "committed", "{:?}", picture.headline());
    for record in picture.items.iter().filter(|item| item.record.is_some()) {
        assert_ne!(record.parts[0].stroke.map(|stroke| stroke.color), Some(picture::Tone::Bad.into()), "{}", record.id);
    }
}

#[test]
fn a_markers_card_rings_its_records_in_every_partition() {
    let mut page = open(SHOP, 13_200);
    let places = [("orders-1", 2), ("payments-0", 0), ("orders-1", 3), ("payments-1", 0)];
    let part_counts = |page: &mut Page| {
        let picture = page.picture(BESIDE);
        places.map(|(partition, offset)| drawn(&picture, partition, offset).unwrap().parts.len())
    };
    let before = part_counts(&mut page);
    follow(&mut page, RecordPlace::new("orders-1", 4));
    let after = part_counts(&mut page);
    assert_eq!([0, 1, 2, 3].map(|index| after[index] - before[index]), [1, 1, 0, 0]);
}
