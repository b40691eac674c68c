//! What the overview's three animations must show, on a laptop and on a phone.

use analysis::Find;
use picture::{Item, Picture, Shape};

use super::film::Film;
use super::trips::{self, Trip};
use crate::presses::case::Case;

const STAGES: [&str; 2] = ["1340x516", "359x620"];

fn film(stage: &str, presses: &str) -> Film {
    Film::of(&Case::parse(&format!("overview try-overview {stage} bare\n{presses}"))).expect("the presses are offered")
}

fn starting<'a>(picture: &'a Picture, prefix: &'a str) -> impl Iterator<Item = &'a Item> {
    picture.items.iter().map(|item| &**item).filter(move |item| item.id.starts_with(prefix))
}

fn deliveries<'a, 'b>(trips: &'b [Trip<'a>], prefix: &'b str) -> impl Iterator<Item = &'b Trip<'a>> {
    trips.iter().filter(move |trip| trip.id().starts_with(prefix) && trip.is_delivery())
}

fn says(item: &Item, words: &str) -> bool {
    item.parts.iter().any(|part| matches!(&part.shape, Shape::Text(text) if text.content().contains(words)))
}

#[test]
fn a_record_lands_in_a_slot_that_holds_still_even_if_its_log_scrolls() {
    for stage in STAGES {
        let film = film(stage, "seek +100000ms\nplay +8000ms");
        let trips = trips::find(&film.frames);
        let landings = Vec::from_iter(deliveries(&trips, "record:").filter(|trip| trip.last().parent.is_some()));
        assert!(landings.len() >= 2, "{stage}");
        for landing in landings.into_iter().filter(|trip| trip.frames().end < film.frames.len()) {
            // The slot fades as the record unfolds in it.
            for frame in landing.frames().filter(|frame| landing.distance_left(*frame) > 60.0) {
                let mut slots = starting(&film.frames[frame], "next:").filter(|slot| slot.parts[0].stroke.is_some());
                assert!(slots.any(|slot| slot.position().distance(landing.destination()) < 0.5), "{stage}: {frame}");
            }
        }
    }
}

#[test]
fn records_keep_their_width_while_the_user_fills_a_log() {
    for stage in STAGES {
        let sends = "producer:web-shop/send +1400ms\n".repeat(14);
        let case = Case::parse(&format!("overview shop {stage} bare\n{sends}"));
        let film = Film::of(&case).expect("Send is offered");
        let stored = film.frames.iter().flat_map(|frame| starting(frame, "record:"));
        let mut widths = stored.filter(|it| it.parent.is_some() && !it.is_moving).filter_map(Item::body);
        let first = widths.next().expect("records are stored").width;
        assert_eq!(widths.find(|body| (body.width - first).abs() > 0.5), None, "{stage}: {first}");
    }
}

#[test]
fn a_commit_goes_to_the_labelled_coordinator_then_to_the_logs_and_then_to_the_consumer() {
    for stage in STAGES {
        let film = film(stage, "seek +12400ms\nplay +4000ms");
        let trips = trips::find(&film.frames);
        let request = deliveries(&trips, "end-request:").next().expect("the request travels");
        let frame = &film.frames[request.start + 2];
        let card = |id: &str| frame.item(id).and_then(Item::body).expect("it has a card").inset(-8.0, -8.0);
        assert!(card("producer:checkout").contains(request.steps[0].position()), "{stage}");
        assert!(card("broker:2").contains(request.destination()), "{stage}");
        let landing = &film.frames[request.frames().end - 1];
        assert!(landing.item("broker:2").is_some_and(|broker| says(broker, "oordinator")), "{stage}");

        let markers = Vec::from_iter(deliveries(&trips, "marker:"));
        assert_eq!(markers.len(), 2, "{stage}");
        let [copy] = Vec::from_iter(deliveries(&trips, "copy:C:"))[..] else { panic!("C receives its record once") };
        for marker in markers {
            assert!(marker.steps[0].position().distance(request.destination()) < 20.0, "{stage}");
            assert!(request.frames().end <= marker.start && marker.frames().end <= copy.start, "{stage}");
        }
    }
}

#[test]
fn a_partition_stays_with_its_old_owner_until_it_travels_whole_to_the_new_one() {
    for stage in STAGES {
        let film = film(stage, "seek +14450ms\nplay +5000ms");
        let trips = trips::find(&film.frames);
        let arrivals = trips.iter().filter(|trip| trip.id() == "tile:shipping:orders-2");
        let arrival = arrivals.max_by_key(|trip| trip.start).expect("the partition moves");
        let owners = [arrival.first_parent(), arrival.last().parent.as_deref()];
        assert_eq!(owners, [Some("consumer:A"), Some("consumer:B")], "{stage}");
        assert!(arrival.steps.iter().all(|tag| says(tag, "P2") && tag.opacity == 1.0), "{stage}");
    }
}

#[test]
fn a_record_in_flight_lands_before_a_press_takes_effect() {
    for wait_ms in [600, 700, 800, 900] {
        let film = film(STAGES[0], &format!("seek +17900ms\nplay +{wait_ms}ms\nproducer:checkout/commit +2000ms"));
        let is_sent = |item: &&Item| item.id == "record:0.9";
        let places = film.frames.iter().filter_map(|frame| starting(frame, "record:").find(is_sent));
        let places = Vec::from_iter(places.map(|record| record.position().x.round()));
        assert!(places.len() > 50 && places.is_sorted(), "{wait_ms}: {places:?}");
    }
}

#[test]
fn members_take_their_time_to_make_room_for_a_consumer() {
    let film =
        Film::of(&Case::parse("group try-rebalances 1284x450 bare\nadd:analytics +1000ms")).expect("it is offered");
    let tops = Vec::from_iter(film.frames.iter().filter_map(|frame| Some(frame.item("consumer:C")?.body()?.y)));
    let change = tops[0] - tops[tops.len() - 1];
    assert!(change > 8.0 && tops.windows(2).all(|pair| (pair[0] - pair[1]).abs() < change / 10.0), "{tops:?}");
}

#[test]
fn the_first_topic_appears_without_a_warning() {
    let mut player = player::Player::new(vec![(engine::Scenario::empty(3), Vec::new())]).expect("it is valid");
    player.set_view(views::View::Overview);
    player.set_subject(player::subjects::playground());
    player.picture(crate::support::LAPTOP);
    let create = moves::actions::new_topic(&player.snapshot(0, 0), "orders", 3);
    player.perform(&views::click::run(&[create])).expect("the topic is valid");
    let mut severities = Vec::new();
    for _ in 0..50 {
        let frame = player.picture(crate::support::LAPTOP).expect("the view is linked");
        severities.push(crate::support::narration(&frame).severity.id());
        player.tick(40_000);
    }
    assert!(player.snapshot(0, 0).user_topics().next().is_some());
    assert!(!severities.contains(&"warning"), "{severities:?}");
}
