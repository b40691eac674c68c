//! Tests how the group view marks partitions with another owner: after a rebalance, and compared with another run.

use picture::{Action, Item, Picture, Shape, Size, ViewChange, check};
use player::Player;
use player::figures::{FigureRun, Still};
use slices::at_once;

use crate::group::{Shown, holder, item, look, words};
use crate::sampling::Dice;
use crate::support::frames;

const ASSIGNORS: &str = "group / topic orders,payments partitions=3 / group A,B,C,D name=billing assignor=range";
const WIDTHS: [f32; 3] = [375.0, 638.0, 1_366.0];

/// Opens a figure whose lines are separated by " / ".
fn open(text: &str) -> Still {
    Still::new(&text.replace(" / ", "\n"), None, None).unwrap_or_else(|error| panic!("{text}: {}", error.message))
}

fn figure(text: &str) -> Shown {
    Shown::of_figure(open(text), 638.0)
}

fn texts(picture: &Picture, id: &str) -> Vec<String> {
    let parts = item(picture, id).parts.iter();
    parts.filter_map(|part| if let Shape::Text(text) = &part.shape { Some(text.content()) } else { None }).collect()
}

/// The tags that say where they come from, such as "t-1 from B". Each must stand out, and show its source or name it.
fn arrivals(picture: &Picture) -> Vec<String> {
    let arrival = |tag: &Item| {
        let label = tag.label.as_ref()?;
        let (_, giver) = label.split_once(", from ")?;
        let (partition, _) = label.split_once(',')?;
        let run = tag.id.split("partition:").next()?;
        let has_source =
            ["was", "left:partition"].iter().any(|kind| picture.item(&format!("{run}{kind}:{partition}")).is_some());
        assert!(has_source || texts(picture, &tag.id).len() == 2, "{label}");
        assert_eq!(tag.parts[0].fill, Some(picture::Tone::Accent.into()), "{label}");
        Some(format!("{partition} from {giver}"))
    };
    with_id(picture, "partition:").filter_map(arrival).collect()
}

/// A widget whose reader has switched from the first choice to the second.
struct Switched {
    run: FigureRun,
    player: Player,
    /// The height that both choices need, measured before the switch.
    size: Size,
}

impl Switched {
    fn new(text: &str, width: f32) -> Switched {
        let figure = figure::parse_with_configs(&text.replace(" / ", "\n")).expect("the figure is valid");
        let [first, run] = [0, 1].map(|choice| FigureRun::new(&figure, &[choice]).expect("the choice is valid"));
        let mut player = at_once(first.open());
        let height = first.height(&player, width).max(run.height(&at_once(run.open()), width));
        let size = Size::new(width, height);
        look(&mut player, size);
        at_once(run.show(&mut player, true));
        Switched { run, player, size }
    }

    fn picture(&mut self) -> Shown {
        Shown::at_rest(&mut self.player, self.size)
    }
}

fn with_id<'a>(picture: &'a Picture, kind: &'a str) -> impl Iterator<Item = &'a Item> {
    picture
        .items
        .iter()
        .map(|item| &**item)
        .filter(move |item| item.id.rsplit('/').next().is_some_and(|id| id.starts_with(kind)))
}

#[test]
fn a_partition_that_moves_because_its_topic_grew_is_marked() {
    let picture = figure("group / topic t partitions=2 / group A,B / 10s t grow 4");
    assert_eq!(holder(&picture, "partition:t-1"), Some("A"));
    assert_eq!(arrivals(&picture), ["t-1 from B"]);
    assert_eq!(texts(&picture, "partition:t-3"), ["P3", "new"]);
    assert!(picture.item("handover:partition:t-1").is_some());
}

#[test]
fn all_views_count_the_same_moves_when_a_topic_grows() {
    for (options, moved) in [
        ("protocol=eager", 1),
        ("protocol=eager assignor=roundrobin", 0),
        ("protocol=cooperative", 0),
        ("protocol=consumer", 0),
        ("protocol=consumer assignor=range", 1),
    ] {
        // A KIP-848 group hands a partition over while it forms, which is over by 15 s.
        let story = format!("topic t partitions=2 / group A,B {options} / 20s t grow 4");
        let group = figure(&format!("group from=15s headline=moved / {story}"));
        let timeline = figure(&format!("timeline from=15s headline=moved / {story}"));
        assert_eq!(arrivals(&group).len(), moved, "{options}");
        assert_eq!(group.value("moved"), moved.to_string(), "{options}");
        assert_eq!(timeline.value("run1.moved"), moved.to_string(), "{options}");
        assert_eq!(group.value("outcome.headline"), timeline.value("outcome.headline"), "{options}");
    }
}

#[test]
fn the_growth_of_a_topic_is_not_blamed_on_an_earlier_join() {
    let story = "topic t partitions=3 / group A,B / 10s C join / 30s t grow 4";
    assert_eq!(arrivals(&figure(&format!("group / {story}"))), ["t-1 from B", "t-2 from C"]);
    let timeline = open(&format!("timeline headline=moved / {story}")).picture(1_012.0, None);
    assert!(item(&timeline, "total:1").label.as_ref().is_some_and(|label| label.starts_with("Total")));
}

#[test]
fn the_marks_of_a_join_stay_until_the_group_learns_that_its_topic_grew() {
    let story = "topic t partitions=3 / group A,B metadata.max.age.ms=5min / 10s C join";
    let stale = figure(&format!("group at=40s / {story} / 30s t grow 4"));
    assert_eq!(arrivals(&stale), arrivals(&figure(&format!("group / {story}"))));
}

#[test]
fn a_switch_of_the_assignor_marks_each_partition_with_another_owner() {
    for width in WIDTHS {
        let picture = Switched::new(&format!("{ASSIGNORS} | roundrobin"), width).picture();
        assert_eq!(check::flaws(&picture, &[]), [], "{width}");
        assert_eq!(picture.value("outcome.headline"), "With round-robin, 3 of 6 partitions have another owner");
        assert_eq!(picture.value("outcome.color"), "neutral");
        let sentence = item(&picture, "outcome").label.clone().expect("it has a label");
        assert!(sentence.ends_with("This is a new run with the same 4 members. It is not a rebalance."), "{sentence}");
        assert_eq!(arrivals(&picture), ["payments-1 from B", "payments-2 from C", "payments-0 from A"]);
        let outlines =
            ["was:payments-0", "was:payments-1", "was:payments-2"].map(|id| item(&picture, id).parent.as_deref());
        assert_eq!(outlines, [Some("consumer:A"), Some("consumer:B"), Some("consumer:C")], "{width}");
        assert!(texts(&picture, "was:payments-0")[1].ends_with("ith range"), "{width}");
        assert!(texts(&picture, "consumer:D")[1].starts_with("Was idle"), "{width}");
        assert!(with_id(&picture, "handover:").count() > 0 && picture.item("moved-strip").is_some(), "{width}");
    }
}

#[test]
fn a_click_on_a_tile_or_an_outline_explains_that_partition() {
    for id in ["partition:payments-1", "was:payments-1"] {
        let mut widget = Switched::new(&format!("{ASSIGNORS} | roundrobin"), 638.0);
        let click = item(&widget.picture(), id).click.clone().expect("it can be clicked");
        assert_eq!(click, Action::View(ViewChange::Select(id.to_owned())));
        widget.run.perform(&mut widget.player, &click).expect("it is accepted");
        let picture = widget.picture();
        assert_eq!(["was:payments-0", "was:payments-1"].map(|id| texts(&picture, id).len()), [1, 2]);
        let reasons = "With range: 2nd of 3 in its topic, so B. With round-robin: 5th of all 6 partitions, so A.";
        assert_eq!(item(&picture, "moved-strip").label.as_deref(), Some(reasons));
    }
}

#[test]
fn on_a_phone_the_strip_names_its_partition_in_full() {
    let mut widget = Switched::new(&format!("{ASSIGNORS} | roundrobin"), 375.0);
    let picture = widget.picture();
    let lines = texts(&picture, "moved-strip");
    assert!(lines[0].starts_with("payments-0 · ") && lines.iter().all(|line| !line.contains("p-0")), "{lines:?}");
}

#[test]
fn a_rule_is_stated_only_if_the_owners_follow_it() {
    let text = "group / topic a,b partitions=3 / group A,B,C assignor=sticky | roundrobin / consumer A topics=a";
    let picture = Switched::new(text, 638.0).picture();
    let reasons = item(&picture, "moved-strip").label.clone().expect("it has a label");
    assert_eq!(reasons.matches("Assigned to").count(), 2, "{reasons}");
}

#[test]
fn tiles_glide_to_their_new_owners_and_the_widget_keeps_its_height() {
    let mut widget = Switched::new(&format!("{ASSIGNORS} | roundrobin"), 638.0);
    let seen = frames(&mut widget.player, widget.size);
    assert!(seen.iter().any(|frame| item(frame, "partition:payments-0").is_moving));
    assert_eq!(holder(&seen[0], "partition:payments-0"), Some("A"));
    assert_eq!(holder(&seen[seen.len() - 1], "partition:payments-0"), Some("D"));
    assert_eq!(widget.run.height(&widget.player, 638.0), widget.size.height);
}

#[test]
fn a_prefix_selects_the_run_even_of_a_name_that_the_timeline_has_too() {
    let picture = figure("producer\ntopic orders partitions=1 vs 3\nshop send orders alice,dave,carol");
    assert_eq!([picture.value("run1.most"), picture.value("run2.most")], ["3", "1"]);
}

#[test]
fn a_later_side_is_marked_and_keeps_the_headline() {
    let picture = figure(&format!("{ASSIGNORS} vs roundrobin"));
    assert_eq!(picture.narration().text, "Range: consumers have from 0 to 2 partitions");
    assert_eq!(arrivals(&picture).len(), 3);
    assert_eq!(picture.value("run2.moved_partition_count"), "3");
    assert!(
        texts(&picture, "run2/other-owners")[0].starts_with("3 of 6 partitions have another owner than with range")
    );
    assert!(picture.item("run1/other-owners").is_none());
}

#[test]
fn beside_a_rebalance_the_tiles_keep_its_marks() {
    let story = |assignors: &str| format!("group / topic t partitions=6 / group A,B assignor={assignors} / 10s C join");
    let alone = arrivals(&figure(&story("sticky")));
    let switched = Switched::new(&story("range | sticky"), 638.0).picture();
    assert_eq!(arrivals(&switched), alone);
    assert!(!switched.value("outcome.headline").contains("another owner"));
    assert!(texts(&switched, "other-owners")[0].ends_with("another owner than with range (outlines)"));

    let compared = figure(&story("range vs sticky"));
    assert_eq!(arrivals(&compared), [arrivals(&figure(&story("range"))), alone].concat());
    assert!(with_id(&compared, "was:").count() > 0);
}

#[test]
fn a_switch_of_the_partition_count_tells_moved_partitions_from_new_ones() {
    let picture = Switched::new("group / topic t partitions=4 | 6 / group A,B", 638.0).picture();
    assert_eq!(picture.value("outcome.headline"), "With 6 partitions, 1 partition has another owner");
    assert_eq!(arrivals(&picture), ["t-2 from B"]);
    assert_eq!(texts(&picture, "partition:t-5"), ["P5", "new"]);
}

#[test]
fn an_owner_that_only_the_other_run_has_is_named_and_counted() {
    let picture = Switched::new("group / topic t partitions=6 / group name=billing members=3 | 2", 638.0).picture();
    assert_eq!(picture.value("outcome.headline"), "With 2 consumers, 3 of 6 partitions have another owner");
    assert!(words(&picture).iter().all(|line| !line.contains("the same")));
    assert!(arrivals(&picture).contains(&"t-5 from consumer-3".to_owned()));
    assert_eq!(item(&picture, "other-owners").omissions[0].count, 2);
}

#[test]
fn a_comparison_does_not_hide_a_problem() {
    let text = format!("{ASSIGNORS} | roundrobin / 10s A stop-polling").replacen("group", "group until=30s", 1);
    let picture = Switched::new(&text, 375.0).picture();
    assert_eq!(picture.value("outcome.severity"), "warning");
    assert!(!picture.value("outcome.headline").contains("another owner"));
    assert!(words(&picture).iter().any(|line| line.contains("3 of 6")), "{:?}", words(&picture));
}

/// A group whose two choices, separated by `sign`, differ in one setting.
fn random_figure(dice: &mut Dice, sign: &str) -> String {
    let layers = dice.pick(&["", "", "", " show=history", " show=heartbeats", " layers=all"]);
    let topics = dice.pick(&["t", "orders,payments", "a,b,payments.settlement.eu-west-1"]);
    let partitions = dice.pick(&[1, 2, 3, 4, 6, 12, 30, 100]);
    let members = dice.pick(&["A,B", "A,B,C", "A,B,C,D", "worker-1..5", "ledger-updater-1..3", "c1..12"]);
    let pairs = [["range", "roundrobin"], ["roundrobin", "range"], ["range", "sticky"], ["sticky", "roundrobin"]];
    let [first, second] = dice.pick(&pairs);
    let (counts, options) = match dice.below(6) {
        0 => (format!("{partitions} {sign} {}", partitions + 2), String::new()),
        1 => (partitions.to_string(), format!("protocol=consumer assignor=uniform {sign} range")),
        _ => (partitions.to_string(), format!("assignor={first} {sign} {second}")),
    };
    let action = dice.pick(&["", "", " / 20s Z join"]);
    format!("group{layers} / topic {topics} partitions={counts} / group {members} {options}{action}")
}

/// Asserts that the picture is legible, and has an outline or a visible count for each difference.
fn assert_marked_or_folded(picture: &Picture, count: &str, case: &str) {
    assert_eq!(check::flaws(picture, &[]), [], "{case}");
    let mut shown = with_id(picture, "was:").count() as u64;
    for note in &picture.items {
        for omission in note.omissions.iter().filter(|omission| omission.noun == "outline") {
            assert!(texts(picture, &note.id)[0].starts_with(count), "{case}");
            shown += omission.count;
        }
    }
    let is_headline =
        picture.headline.as_ref().is_some_and(|it| it.text.contains("another owner") && it.text.contains(count));
    let is_counted = is_headline && with_id(picture, "other-owners").count() == 0;
    assert!(shown.to_string() == count || is_counted, "{case}: {shown} of {count}");

    // An arrow crosses no words.
    for arrow in with_id(picture, "handover:") {
        let Shape::Line(points, _) = &arrow.parts[0].shape else { panic!("an arrow is a line") };
        let samples = Vec::from_iter((0..=200).map(|step| picture::along(points, step as f32 / 200.0)));
        let parts = picture.items.iter().flat_map(|item| &item.parts);
        let lines = parts.filter(|part| matches!(part.shape, Shape::Text(_))).map(|part| part.bounds());
        for area in lines.map(|area| area.inset(2.0, 2.0)).filter(|area| area.width > 0.0) {
            assert!(samples.iter().all(|at| !area.contains(*at)), "{case}: the arrow crosses {area:?}");
        }
    }
}

#[test]
fn everything_that_is_counted_is_marked_or_folded() {
    for seed in 0..30 {
        let switched = random_figure(&mut Dice::new(seed, "moved", "group"), "|");
        let compared = random_figure(&mut Dice::new(seed, "moved", "group"), "vs");
        let mut still = open(&compared);
        let compared_count =
            still.player().and_then(|player| player.value("run2.moved_partition_count")).expect("a count");
        for width in WIDTHS {
            let mut widget = Switched::new(&switched, width);
            let high = widget.picture();
            let count = high.value("moved_partition_count");
            assert_marked_or_folded(&high, &count, &format!("{switched} at {width}"));
            let low = look(&mut widget.player, Size::new(width, 300.0));
            assert_marked_or_folded(&low, &count, &format!("{switched} at {width} x 300"));
            for height in [None, Some(420.0)] {
                let case = format!("{compared} at {width} x {height:?}");
                assert_marked_or_folded(&still.picture(width, height), &compared_count, &case);
            }
        }
    }
}
