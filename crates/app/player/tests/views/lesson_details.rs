//! Tests that single steps of the course draw what their texts say.

use std::rc::Rc;

use picture::{Area, Item, Picture, Shape, Tone};
use player::FORMATS;
use views::View;

use crate::group::{item, look, words};
use crate::support::{LAPTOP, at_step, frames, opening, player_at, reviewed, scenario, shipped, solved};

fn drawn(slug: &str, step: &str) -> Rc<Picture> {
    look(&mut at_step(slug, step).1, LAPTOP)
}

fn texts(item: &Item) -> Vec<String> {
    let text = |shape: &Shape| if let Shape::Text(text) = shape { Some(text.content()) } else { None };
    item.parts.iter().filter_map(|part| text(&part.shape)).collect()
}

#[test]
fn a_record_on_one_broker_is_marked_as_the_only_copy() {
    for (slug, step, tone) in [("min-isr", "all-is-one", Tone::Bad), ("replication-factor", "no-leader", Tone::Warn)] {
        let picture = solved(slug, step);
        assert_eq!(single_copies(&picture), [Some(tone.into())], "{step}");
    }
    assert_eq!(single_copies(&solved("replication-factor", "enough-replicas")), []);
}

/// The colors of the badges of the records that only one broker has.
fn single_copies(picture: &Picture) -> Vec<Option<picture::Color>> {
    let marked =
        picture.items.iter().filter(|item| item.label.as_ref().is_some_and(|it| it.ends_with(", Only one copy")));
    marked.map(|record| record.parts[record.parts.len() - 2].fill).collect()
}

#[test]
fn a_single_replica_says_that_it_has_the_only_copy() {
    let picture = look(&mut player_at(&scenario("log-not-queue-orders"), View::Replication, 3_000), LAPTOP);
    assert!(
        crate::group::words(&picture)
            .iter()
            .any(|line| line.contains("Only one copy") || line.contains("No other replica"))
    );
}

#[test]
fn a_transaction_log_on_one_broker_is_not_called_replicated() {
    let says = |replicas: u32, note: &str| {
        let text = format!(
            r#"
            name = "one-commit"
            cluster.brokers = 3
            cluster.configs."transaction.state.log.replication.factor" = "{replicas}"
            cluster.configs."transaction.state.log.min.isr" = "1"
            topic = [{{ name = "orders" }}]
            producer = [{{ name = "shop", configs = {{ "transactional.id" = "shop" }} }}]
            script = [
                {{ at = "0 s", command = {{ do = "init_transactions", producer = "shop" }} }},
                {{ at = "2 s", command = {{ do = "begin_transaction", producer = "shop" }} }},
                {{ at = "2 s", command = {{ do = "send", producer = "shop", topic = "orders", value = "a" }} }},
                {{ at = "3 s", command = {{ do = "commit_transaction", producer = "shop" }} }},
            ]"#
        );
        let mut player = player_at(&course::scenario_from_text(&text).unwrap(), View::Sequence, 4_000);
        words(&look(&mut player, LAPTOP)).contains(&note.to_owned())
    };
    assert!(says(3, "Replicated"));
    assert!(says(1, "Only one copy") && !says(1, "Replicated"));
}

#[test]
fn a_lost_record_stays_in_sight_after_its_offset_is_taken() {
    let before_fix = drawn("leader-epochs", "harmless");
    let mut lost = before_fix.items.iter().filter(|item| item.tone_as("lost").is_some()).flat_map(|item| &item.label);
    assert!(lost.any(|label| label.contains("order A") && label.contains("lost")));
}

#[test]
fn a_record_that_a_restarted_producer_repeats_is_a_warning() {
    let step = reviewed("idempotent-producer", "start-afresh");
    let picture = step.frames.last().unwrap();
    assert_eq!(picture.headline.as_ref().unwrap().text, "order-1 was stored again after a restart");
    assert_eq!(picture.headline.as_ref().unwrap().severity.color_name(), "amber");
    assert_eq!(step.player.value("outcome.claim").unwrap(), "stored-again");
}

#[test]
fn records_without_keys_all_show_their_values() {
    let lines = words(&drawn("order-per-key", "in-test"));
    assert!(lines.contains(&"cart".to_owned()) && !lines.contains(&"no key".to_owned()), "{lines:?}");
}

#[test]
fn a_small_card_shows_a_consumers_name_instead_of_a_cut_label() {
    let phone = FORMATS.iter().find(|format| format.name == "phone").unwrap();
    let picture = look(&mut at_step("hot-keys", "scale-out").1, phone.size);
    assert_eq!(texts(item(&picture, "consumer:D"))[0], "D");
}

#[test]
fn a_step_that_points_at_why_or_at_a_journey_offers_it() {
    let index = course::Index::from_json(&shipped("lessons/index.json")).unwrap();
    let mut checked = 0;
    for (_, entry) in index.built().filter(|(_, entry)| entry.incident.is_none()) {
        let lesson = opening(&entry.slug).lesson;
        for step in lesson.acts.iter().flat_map(|act| &act.steps) {
            let names_why = step.caption.contains("**Why?**");
            let names_journey = step.caption.contains("its journey");
            if !names_why && !names_journey {
                continue;
            }
            let mut player = reviewed(&entry.slug, &step.id).player;
            player.set_offers_why(true);
            for format in FORMATS {
                let picture = look(&mut player, format.size);
                let has_why = picture.controls.iter().any(|control| control.id == "why");
                let has_journey = player.may_explain() && picture.items.iter().any(|item| item.record.is_some());
                assert!(if names_why { has_why } else { has_journey }, "{} on a {}", step.id, format.name);
            }
            checked += 1;
        }
    }
    assert!(checked > 0);
}

#[test]
fn the_coordinators_entries_never_cover_each_other() {
    for format in FORMATS {
        let (mut runner, mut player) = at_step("commit-in-two-phases", "deliver");
        runner.advance(&mut player);
        runner.settle(&mut player);
        let mut film = frames(&mut player, format.size);

        // "Show me" plays one move after the other.
        runner.advance(&mut player);
        while player.is_animating() {
            film.extend(frames(&mut player, format.size));
            runner.settle(&mut player);
        }
        assert!(film.last().unwrap().tone_of("state:CompleteAbort").is_some());
        for frame in film {
            let entries = frame.items.iter().filter(|item| item.id.starts_with("state:") && item.opacity > 0.5);
            let boxes: Vec<(&str, Area)> = entries.filter_map(|item| Some((&*item.id, item.body()?))).collect();
            for (place, (id, area)) in boxes.iter().enumerate() {
                let covered = boxes[..place].iter().find(|(_, other)| other.overlaps(area.inset(4.0, 2.0)));
                assert_eq!(covered, None, "{id} on a {}", format.name);
            }
        }
    }
}

/// Opens a goal from the step before it, and presses "Show me". Returns the headline before that, and the player.
fn shown_solution(slug: &str, step: &str) -> (String, player::Player) {
    let steps = Vec::from_iter(opening(slug).lesson.acts.iter().flat_map(|act| &act.steps).map(|step| step.id.clone()));
    let place = steps.iter().position(|id| id == step).expect("the step exists");
    let (mut runner, mut player) = at_step(slug, &steps[place - 1]);
    player.set_reduced_motion(true);
    while runner.step().is_none_or(|open| open.id != step) {
        runner.advance(&mut player);
        runner.settle(&mut player);
    }
    let seen = look(&mut player, LAPTOP).headline().expect("a headline").to_owned();
    runner.advance(&mut player);
    while runner.page(&player).goal.is_some_and(|goal| goal.state != player::GoalState::Shown) {
        frames(&mut player, LAPTOP);
        runner.settle(&mut player);
    }
    (seen, player)
}

#[test]
fn a_solution_with_two_settings_is_compared_with_the_run_that_the_learner_saw() {
    for (slug, step) in [("one-dead-leader", "ride-it-out"), ("committing-offsets", "narrow")] {
        let (seen, player) = shown_solution(slug, step);
        assert_eq!(player.previous_result().unwrap().headline, seen, "{step}");
    }
}

#[test]
fn the_previous_result_lists_as_many_records_as_its_headline_counts() {
    let previous = shown_solution("poll-timeout", "calm").1.previous_result().unwrap();
    let harmed = previous.harmed.as_ref().unwrap();
    let count = harmed.names.len() as u64 + harmed.more;
    assert_eq!(previous.headline, format!("{count} records were processed again"));
}

#[test]
fn a_broker_names_its_partitions_before_leaders_are_explained() {
    let picture = drawn("what-is-kafka", "spread");
    assert_eq!(texts(item(&picture, "broker:1")), ["Broker 1"]);
    let inside = picture.items.iter().filter(|item| item.parent.as_deref() == Some("broker:1"));
    assert_eq!(Vec::from_iter(inside.flat_map(|item| texts(item))), ["P0"]);
}

#[test]
fn a_headline_is_about_the_point_of_its_step() {
    for (slug, id, is_solved, words) in [
        ("log-not-queue", "rebuilt", false, "5 records stored, and consumers are keeping up"),
        ("cooperative-rebalance", "one-round", false, "All 6 partitions are being read"),
        ("exactly-once", "billed-twice", true, "the output was written before the offsets were committed"),
        ("one-dead-leader", "stop-everything", true, "app is blocked in send(). Its buffer is full"),
        ("one-dead-leader", "stop-everything", true, "P0 and P3 cannot be read or written"),
        ("poll-timeout", "hang", false, "B stopped polling. P1 is not being read"),
        ("revoked-or-lost", "frozen", true, "Consumer A froze. P0 is not being read"),
        ("change-the-count-safely", "lagging", true, "Consumer A has not caught up"),
        ("abort-and-readers", "release", true, "A new instance of Producer A initialized"),
    ] {
        let step = reviewed(slug, id);
        let picture = if is_solved { step.frames.last().unwrap() } else { &step.moves[0].2 };
        let said = item(picture, "outcome").label.as_deref().unwrap_or_default();
        assert!(said.contains(words), "{slug}/{id}: {said}");
    }
}

#[test]
fn a_callout_on_a_consumer_reaches_its_avatar() {
    let picture = solved("hot-keys", "scale-out");
    let avatar = item(&picture, "consumer:A").parts[1].bounds();
    let arrow = item(&picture, "callout").parts[1].bounds();
    assert!(arrow.overlaps(avatar.inset(-1.0, -1.0)), "{arrow:?} ends before {avatar:?}");
}

#[test]
fn outlines_without_room_for_a_caption_have_one_beside_them() {
    for (slug, step) in [("hot-keys", "scale-out"), ("order-per-key", "any-count")] {
        let caption = texts(item(&solved(slug, step), "caption:outlines"));
        assert!(caption[0].ends_with("ith 3 partitions"), "{step}: {caption:?}");
    }
}

#[test]
fn a_rejected_record_rests_beside_its_own_producer() {
    let picture = solved("zombie-fencing", "bounce");
    let rejected = picture.items.iter().find(|item| item.tone_as("rejected").is_some()).expect("one is rejected");
    let producers = picture.items.iter().filter(|item| item.id.starts_with("producer:"));
    let distance = |producer: &&Rc<Item>| producer.parts[1].bounds().center().distance(rejected.position()) as u32;
    let nearest = producers.min_by_key(distance).expect("there are producers");
    assert!(texts(nearest).contains(&"Zombie".to_owned()));
    assert_eq!(texts(item(&picture, "caption:fence")), ["Fence: epoch 3"]);
}

#[test]
fn the_list_of_what_a_producer_sent_does_not_take_its_verdicts_color() {
    let picture = solved("order-per-key", "any-count");
    assert!(texts(item(&picture, "received")).contains(&"In order".to_owned()));
    assert_eq!(picture.tone_of("received"), Some(Tone::Ink));
}

#[test]
fn a_callout_leaves_the_wires_free() {
    let picture = solved("placement-and-locality", "local-reads");
    let callout = item(&picture, "callout").parts[0].bounds();
    let rate = picture.items.iter().find(|item| texts(item).iter().any(|text| text.starts_with("Local fetch")));
    let rate = rate.expect("the wires have a label").bounds();
    assert!(callout.y > rate.bottom(), "{callout:?} lies between the brokers and {rate:?}");
}

#[test]
fn a_producer_below_a_lane_does_not_point_at_a_bookmark() {
    let picture = solved("exactly-once", "billed-twice");
    let wire =
        picture.items.iter().find(|item| item.id.contains("shop") && matches!(item.parts[0].shape, Shape::Line(..)));
    let wire = wire.expect("the producer has a wire").parts[0].shape.clone();
    let Shape::Line(points, _) = wire else { panic!("a wire is a line") };
    let flags =
        picture.items.iter().filter(|item| item.id.starts_with("committed:") || item.id.starts_with("position:"));
    let distances =
        Vec::from_iter(flags.map(|flag| (flag.parts[0].bounds().center().x - points[points.len() - 1].x).abs()));
    assert!(distances.len() == 2 && distances.iter().all(|distance| *distance >= 24.0), "{distances:?}");
}
