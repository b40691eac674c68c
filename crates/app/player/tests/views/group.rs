//! The group view: partitions change hands visibly, in any kind of group and at any scale.

use std::fmt::Write;
use std::ops::Deref;
use std::rc::Rc;

use course::Recording;
use engine::downtime::{DowntimeTracker, Stood};
use engine::{Duration, Scenario, Time};
use picture::{Action, ControlKind, Item, Picture, Point, Segment, Shape, Size, Tone, check};
use player::figures::Still;
use player::{FORMATS, Player, Values};
use views::{Subject, View};

use crate::support::{LAPTOP, at_step, frames, player_at, scenario, shipped};

const PHONE: Size = Size::new(375.0, 392.0);
const P5: &str = "partition:orders-5";

pub fn look(player: &mut Player, size: Size) -> Rc<Picture> {
    player.picture(size).expect("the view draws")
}

/// A picture, with the values of the moment that it shows.
pub struct Shown {
    picture: Rc<Picture>,
    values: Values,
}

impl Deref for Shown {
    type Target = Picture;

    fn deref(&self) -> &Picture {
        &self.picture
    }
}

impl Shown {
    pub fn new(picture: Rc<Picture>, player: &Player) -> Shown {
        Shown { picture, values: slices::at_once(player.values()) }
    }

    pub fn of(player: &mut Player, size: Size) -> Shown {
        Shown::new(look(player, size), player)
    }

    pub fn of_figure(mut still: Still, width: f32) -> Shown {
        Shown::new(Rc::new(still.picture(width, None)), still.player().expect("the figure runs"))
    }

    /// The last frame of an animation.
    pub fn at_rest(player: &mut Player, size: Size) -> Shown {
        Shown::new(frames(player, size).pop().expect("a frame"), player)
    }

    pub fn find(&self, name: &str) -> Option<String> {
        self.values.read(name).map(|value| value.to_string())
    }

    #[track_caller]
    pub fn value(&self, name: &str) -> String {
        let Some(value) = self.find(name) else { panic!("there is no value {name}") };
        value
    }

    pub fn narration(&self) -> &picture::Narration {
        self.picture.headline.as_ref().expect("the picture has a headline")
    }
}

pub fn item<'a>(picture: &'a Picture, id: &str) -> &'a Item {
    picture.item(id).unwrap_or_else(|| panic!("there is no {id} in: {}", picture.summary))
}

/// The member that has a partition's tag.
pub fn holder<'a>(picture: &'a Picture, name: &str) -> Option<&'a str> {
    let mut tags = picture.items.iter().filter(|tag| tag.id == name || tag.tone_as(name).is_some());
    tags.find_map(|tag| tag.parent.as_deref()?.split_once("consumer:")).map(|(_, member)| member)
}

fn is_dashed(tag: &Item) -> bool {
    tag.parts[0].stroke.is_some_and(|stroke| stroke.dash == picture::Dash::Dashed)
}

/// All the text in a picture.
pub fn words(picture: &Picture) -> Vec<String> {
    let parts = picture.items.iter().flat_map(|item| &item.parts);
    parts.filter_map(|part| if let Shape::Text(text) = &part.shape { Some(text.content()) } else { None }).collect()
}

/// A KIP-848 group whose second member crashes at 20 s.
pub fn crowd(members: usize, partitions: usize) -> Scenario {
    let mut text = format!(
        "name = \"crowd\"\nduration = \"24 s\"\n[cluster]\nbrokers = 3\n\
         [[topic]]\nname = \"orders\"\npartitions = {partitions}\nreplication_factor = 1\n"
    );
    for member in 0..members {
        let _ = writeln!(text, "[[consumer]]\nname = \"worker-{member}\"\nsubscribe = [\"orders\"]");
        text += "configs = { \"group.id\" = \"g\", \"group.protocol\" = \"consumer\" }\n";
    }
    if members > 1 {
        text += "[[script]]\nat = \"20 s\"\ncommand = { do = \"crash\", client = \"worker-1\" }\n";
    }
    course::scenario_from_text(&text).expect("the scenario is valid")
}

/// What the engine counts for a group, from the start of a run to its end.
pub fn stood(scenario: &Scenario, run: &Recording, group: &str) -> Stood {
    let mut downtime = DowntimeTracker::new(scenario);
    run.events().iter().for_each(|event| downtime.take(event));
    downtime.of(group, run.run().now())
}

fn choose(player: &mut Player, id: &str, label: &str) {
    let picture = look(player, LAPTOP);
    let menu = &item(&picture, id).menu;
    let Segment { action, .. } =
        menu.iter().find(|entry| entry.label == label).unwrap_or_else(|| panic!("{label} in {menu:?}"));
    player.perform(action).expect("an offer is accepted");
}

fn after(player: &mut Player, seconds: u64) -> Shown {
    player.pause();
    player.seek(player.now() + Duration::from_secs(seconds));
    Shown::at_rest(player, LAPTOP)
}

#[test]
fn a_tag_turns_dashed_and_then_travels_to_its_new_owner() {
    for size in FORMATS.map(|format| format.size) {
        let (mut runner, mut player) = at_step("consumer-protocol-rebalance", "epoch");
        let mut seen = Vec::new();
        for _ in ["b-revokes", "hand-over"] {
            runner.advance(&mut player);
            seen.extend(frames(&mut player, size));
            runner.sync(&player);
        }
        let mut holders: Vec<_> = seen.iter().map(|frame| holder(frame, P5)).collect();
        holders.dedup();
        assert_eq!(holders, [Some("B"), None, Some("C")], "{size:?}");

        let mut unowned = seen.iter().filter(|frame| holder(frame, P5).is_none()).map(|frame| item(frame, P5));
        assert!(unowned.clone().any(|tile| !tile.is_moving), "it rests without an owner");
        assert!(unowned.all(|tile| tile.is_moving || is_dashed(tile)));
        assert!(!is_dashed(item(&seen[seen.len() - 1], P5)));

        let route: Vec<Point> = seen.iter().map(|frame| item(frame, P5).position()).collect();
        let legs: Vec<f32> = route.windows(2).map(|leg| leg[0].distance(leg[1])).filter(|leg| *leg > 0.0).collect();
        assert!(legs.len() > 20 && legs.iter().all(|leg| *leg < 30.0), "it travels and does not jump: {legs:?}");
        for still in ["partition:orders-0", "partition:orders-3", "consumer:C"] {
            let places = |frame: &Rc<Picture>| item(frame, still).position();
            assert!(seen.iter().all(|frame| places(frame) == places(&seen[0])), "{still} stays in its place");
        }
    }
}

#[test]
fn one_partition_has_no_owner_while_another_member_has_not_heard() {
    let (_, mut player) = at_step("consumer-protocol-rebalance", "b-revokes");
    let picture = Shown::of(&mut player, PHONE);
    assert_eq!((holder(&picture, P5), holder(&picture, "partition:orders-2")), (None, Some("A")));
    assert!(words(&picture).iter().any(|line| line.starts_with("A's heartbeat in")));
    let values = ["epoch.A", "epoch.B", "target.C", "unowned.list", "total"].map(|name| picture.value(name));
    assert_eq!(values, ["3", "4", "P2 and P5", "P5", "1.6 s"]);
}

#[test]
fn the_playhead_counts_the_time_that_it_passes() {
    let (mut runner, mut player) = at_step("consumer-protocol-rebalance", "epoch");
    runner.advance(&mut player);
    while player.is_animating() {
        player.tick(40_000);
        let picture = look(&mut player, LAPTOP);
        let Some(Shape::Text(clock)) = item(&picture, "playhead").parts.last().map(|part| &part.shape) else {
            panic!("a clock")
        };
        let seconds: f64 = clock.content().trim_end_matches(" s").parse().expect("a number");
        assert!((seconds - player.shown_time().0 as f64 / 1e6).abs() < 0.11, "{seconds} at {}", player.shown_time());
    }
    assert_eq!(player.now(), Time::from_millis(20_000));
}

#[test]
fn an_eager_rebalance_leaves_every_partition_unowned_at_the_barrier() {
    let (_, mut player) = at_step("eager-rebalance", "revoke");
    for size in [LAPTOP, PHONE] {
        let picture = look(&mut player, size);
        assert!(picture.tone_of("barrier").is_some());
        for id in (0..6).map(|number| format!("partition:orders-{number}")) {
            assert!(holder(&picture, &id).is_none() && is_dashed(item(&picture, &id)), "{id} at {size:?}");
        }
    }
    let (_, mut player) = at_step("staged/eager-rebalance", "stalled");
    assert_eq!(Shown::of(&mut player, LAPTOP).value("waits_for"), "B");
}

#[test]
fn an_open_prediction_hides_what_comes() {
    let (_, mut player) = at_step("eager-rebalance", "stable");
    let picture = look(&mut player, LAPTOP);
    assert!(words(&picture).iter().all(|line| line.split(' ').all(|word| word != "C")), "{:?}", words(&picture));
    let is_about_the_past = |item: &Item| item.id == "outcome" || item.id.starts_with("records:");
    let parts = picture.items.iter().filter(|item| !is_about_the_past(item)).flat_map(|item| &item.parts);
    let mut red = parts.filter(|part| part.fill.is_some_and(|fill| fill.0 == Tone::Bad) && part.opacity > 0.0);
    assert!(red.all(|part| part.bounds().width == 0.0));
}

/// The engine counts these partitions as owned until their consumer finds out.
fn held_by_removed_members(player: &Player, group: &str) -> usize {
    let run = player.timeline(0);
    let Some(state) = run.snapshot(0).groups.into_iter().find(|it| *it.group == *group) else { return 0 };
    let owners = run.observer().downtime().spans(group).filter(|span| span.to.is_none()).flat_map(|span| &span.owner);
    owners.filter(|owner| state.members.iter().all(|member| member.client != **owner)).count()
}

#[test]
fn shipped_groups_are_legible_and_agree_with_the_engine() {
    let index: serde_json::Value = serde_json::from_str(&shipped("lessons/index.json")).expect("the index is JSON");
    let chapters = index["groups"].as_array().expect("a list of chapters").iter();
    let first_lessons = index["groups"][0]["lessons"].as_array().expect("a list of lessons");
    let introduction = first_lessons.iter().filter(|lesson| lesson["slug"] == "share-the-work");
    let chapters =
        chapters.filter(|chapter| chapter["slug"] == "groups-and-rebalancing" || chapter["slug"] == "assignment");
    let lessons = chapters.flat_map(|chapter| chapter["lessons"].as_array().expect("a list of lessons"));
    let lessons = introduction.chain(lessons);
    let names: Vec<&str> =
        lessons.flat_map(|lesson| lesson["scenarios"].as_array()).flatten().flat_map(|name| name.as_str()).collect();
    assert!(names.len() > 10);
    for name in names {
        let scenario = scenario(name).chosen();
        let mut run = Recording::new(&scenario, &[], Duration::ZERO).expect("the scenario is valid");
        let mut player = player_at(&scenario, View::Group, 0);
        for millis in [0, 3_050, 10_000, 17_600, 20_250, 24_100, 31_000] {
            slices::at_once(run.advance(Duration::from_millis(millis)));
            player.seek(Time::from_millis(millis));
            for size in [views::SIZE_MIN, PHONE, Size::new(638.0, 400.0), LAPTOP] {
                assert_eq!(check::flaws(&look(&mut player, size), &[]), [], "{name} at {millis} ms, {size:?}");
            }
            let picture = Shown::of(&mut player, LAPTOP);
            let Some(group) = &picture.find("group").filter(|_| scenario.share_consumers.is_empty()) else {
                continue;
            };
            let stood = stood(&scenario, &run, group);
            assert_eq!(picture.value("total"), units::duration(stood.partition_time.0), "{name} at {millis} ms");
            let partitions = picture.items.iter().filter(|item| item.id.starts_with("partition:"));
            let unowned = partitions.filter(|partition| partition.tone_as("unowned").is_some()).count();
            assert_eq!(unowned, stood.now as usize + held_by_removed_members(&player, group), "{name} at {millis} ms");
        }
    }
}

#[test]
fn a_share_group_gives_one_partition_to_several_members() {
    let mut player = player_at(&scenario("share-the-work-together"), View::Group, 15_000);
    let picture = Shown::of(&mut player, LAPTOP);
    let tags = picture.items.iter().filter(|item| item.tone_as("partition:tasks-0").is_some());
    let mut holders: Vec<_> = tags.filter_map(|tag| tag.parent.as_ref()?.strip_prefix("consumer:")).collect();
    holders.dedup();
    assert!(holders.len() > 1, "{holders:?}");
    assert_eq!(picture.value("unowned"), "0");
}

#[test]
fn a_large_group_is_shown_as_counts() {
    let mut player = player_at(&crowd(200, 1_000), View::Group, 22_000);
    for size in [views::SIZE_MIN, PHONE, LAPTOP] {
        let picture = Shown::of(&mut player, size);
        assert_eq!(check::flaws(&picture, &["consumer:worker-199", "unowned"]), []);
        assert!(picture.items.len() < 400, "{} items", picture.items.len());
        assert_eq!(["members", "owned", "unowned"].map(|name| picture.value(name)), ["200", "995", "5"]);
    }
    assert!(words(&look(&mut player, LAPTOP)).iter().any(|line| line.contains("200 consumers")));
}

#[test]
fn the_offer_of_the_empty_state_starts_a_group() {
    for text in [
        "name = \"empty\"\nduration = \"20 s\"\n[cluster]\nbrokers = 1".to_owned(),
        course::scenario_to_toml(&crowd(0, 4)),
    ] {
        for view in [View::Group, View::Timeline] {
            let mut player = player_at(&course::scenario_from_text(&text).expect("it is valid"), view, 1_000);
            let picture = look(&mut player, LAPTOP);
            let ControlKind::Button(action, _) = &picture.controls[0].kind else { panic!("the offer is a button") };
            player.perform(action).expect("the offer is accepted");
            let picture = after(&mut player, 12);
            assert_eq!(picture.value("group"), "my-group");
            assert!(picture.tone_of("consumer:consumer-2").is_some());
            let mut labels = picture.items.iter().flat_map(|item| &item.label);
            assert!(labels.any(|label| label.contains("-0") && label.ends_with(" consumer-1")));
        }
    }
}

#[test]
fn members_can_be_added_closed_restarted_frozen_and_crashed() {
    let mut player =
        player_at(&Scenario { duration: Some(Duration::from_secs(90)), ..crowd(1, 4) }, View::Group, 6_000);
    choose(&mut player, "coordinator", "Add a consumer");
    assert_eq!(after(&mut player, 15).value("members"), "2");
    choose(&mut player, "consumer:worker-0", "Leave");
    assert_eq!(after(&mut player, 10).value("owns.worker-2"), "4 partitions");
    choose(&mut player, "consumer:worker-0", "Restart");
    assert_ne!(after(&mut player, 15).value("owns.worker-0"), "nothing");
    choose(&mut player, "consumer:worker-0", "Freeze");
    assert!(item(&after(&mut player, 1), "consumer:worker-0").label.as_ref().unwrap().contains("Frozen"));
    choose(&mut player, "consumer:worker-0", "Crash");
    assert_eq!(after(&mut player, 1).value("unowned"), "2");

    player.set_subject(Subject { adjustable: Some(Vec::new()), ..Subject::default() });
    let picture = after(&mut player, 1);
    assert!(picture.controls.is_empty() && picture.items.iter().all(|item| item.menu.is_empty()));
}

#[test]
fn every_protocol_and_assignor_on_offer_can_be_run() {
    for name in ["eager-rebalance", "consumer-protocol-rebalance", "protocol-race"] {
        let picture = look(&mut player_at(&scenario(name), View::Group, 15_000), LAPTOP);
        let offers: Vec<_> = picture
            .controls
            .iter()
            .flat_map(|control| control.actions())
            .filter_map(|action| match action {
                Action::Set(setting, value) if setting == "protocol" || setting == "assignor" => Some((setting, value)),
                _ => None,
            })
            .collect();
        assert!(offers.len() >= 5, "{name}");
        for (setting, value) in offers {
            let changed = course::Settings::switch_scenario(&scenario(name), setting, value).expect("it applies");
            let picture = Shown::of(&mut player_at(&changed, View::Group, 23_900), LAPTOP);
            assert_eq!(picture.value("members"), "3", "{name}: {value}");
        }
    }
}

#[test]
fn a_control_switches_between_groups() {
    let mut two = crowd(2, 4);
    two.consumers[1].configs.insert("group.id".to_owned(), "other".to_owned());
    for view in [View::Group, View::Timeline] {
        let mut player = player_at(&two, view, 10_000);
        let picture = Shown::of(&mut player, LAPTOP);
        let ControlKind::Segments(groups) = &picture.controls[0].kind else { panic!("a segment for each group") };
        assert_eq!(picture.value("group"), "g");
        player.perform(&groups[1].action).expect("focusing cannot fail");
        assert_eq!(after(&mut player, 0).value("group"), "other");
    }
}

#[test]
fn members_that_share_a_partition_do_not_each_get_its_records() {
    let picture = at_step("share-the-work", "share").1.picture(LAPTOP).unwrap();
    let lanes = picture.items.iter().filter(|item| item.tone_as("records:tasks-0").is_some());
    assert_eq!(Vec::from_iter(lanes.map(|lane| lane.id.as_str())), ["partition:tasks-0"]);
}
