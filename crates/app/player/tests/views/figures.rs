//! Tests how the player runs a figure: the result, replays, switches, comparisons, the height and static export.

use engine::Time;
use picture::{Action, Size, Theme, check};
use player::Player;
use player::figures::{self, FigureRun, Still};
use slices::at_once;

use crate::support::{LAPTOP, claim, frames};

const JOIN: &str = "timeline from=5s\ntopic orders partitions=2 | 6\ngroup A,B\n8s B join";

fn run(text: &str, choices: &[usize]) -> FigureRun {
    FigureRun::new(&figure::parse(text).expect("valid text"), choices).expect("it compiles")
}

fn owned(player: &Player) -> Vec<usize> {
    let snapshot = player.snapshot(0, 0);
    snapshot.groups[0].members.iter().map(|member| member.assigned.len()).collect()
}

#[test]
fn it_opens_on_its_result_and_replays_with_the_readers_choice() {
    let mut player = at_once(run(JOIN, &[]).open());
    assert_eq!((owned(&player), player.is_playing()), (vec![1, 1], false));
    let chosen = run(JOIN, &[1]);
    at_once(chosen.show(&mut player, true));
    assert_eq!((owned(&player), player.progress()), (vec![3, 3], 1.0));
    for _ in 0..2 {
        chosen.play(&mut player);
        assert_eq!((player.now(), owned(&player), player.progress()), (Time::from_millis(5_000), vec![6], 0.0));
        assert!(frames(&mut player, LAPTOP).len() > 20);
        assert_eq!((player.now(), owned(&player)), (chosen.end(), vec![3, 3]));
    }
}

#[test]
fn both_sides_are_drawn_at_any_width() {
    let run = run("topic\ntopic t partitions=2 vs 3\np send t a,b", &[]);
    let mut player = at_once(run.open());
    for width in [1012.0, 341.0] {
        let picture = player.picture(Size::new(width, run.height(&player, width))).unwrap();
        let [first, second] = ["run:0", "run:1"].map(|id| picture.item(id).unwrap());
        assert_eq!(second.label.as_ref(), Some(&run.compiled.runs[1].title));
        assert_eq!(second.bounds().y > first.bounds().bottom(), width < 600.0);
        assert_eq!(check::flaws(&picture, &[]), []);
    }
}

#[test]
fn a_figure_is_only_as_high_as_its_script_needs() {
    let run = run("group\ntopic t partitions=3\ngroup A,B,C\n10s D join\nheading none", &[]);
    let mut player = at_once(run.open());
    let size = Size::new(638.0, run.height(&player, 638.0));
    assert!(size.height < 4.0 * 64.0 + 90.0, "a row for each member, and the titles: {size:?}");
    run.play(&mut player);
    assert!(frames(&mut player, size).iter().all(|frame| frame.item("consumer:A").is_some()));
}

#[test]
fn a_figure_grows_with_what_a_command_adds() {
    let run = run("topic\ntopic t partitions=2\np send t a,b", &[]);
    let mut player = at_once(run.open());
    let before = run.height(&player, 638.0);
    let grow = engine::Command::CreatePartitions { topic: "t".into(), partitions: 8, assignment: None };
    player.act(None, &grow).unwrap();
    assert!(run.height(&player, 638.0) > before);
}

#[test]
fn three_libraries_are_compared_in_every_view() {
    const SIDES: &str = "client=java vs kafkajs vs sarama";
    let mut problems = Vec::new();
    for view in views::View::ALL.iter().map(|view| view.id()).filter(|id| *id != "keys") {
        for (producer, group) in [(SIDES, ""), ("", SIDES)] {
            let story = match view {
                "transaction" => format!("group A {group}\np begin; send t a,b; commit"),
                "pipeline" => format!("pipeline A from=t to=out transactions=on {group}\np send t a,b"),
                _ => format!("group A {group}\np send t a,b"),
            };
            let text = format!("{view} until=8s\ntopic t\nproducer p {producer}\n{story}");
            let run = run(&text, &[]);
            assert_eq!(run.compiled.warnings, [], "{text}");
            let mut player = at_once(run.open());
            assert_eq!([0, 1, 2].map(|side| player.snapshot(side, 0).consumers[0].read_count), [2; 3], "{text}");
            let width = if group.is_empty() { 638.0 } else { 341.0 };
            let picture = player.picture(Size::new(width, run.height(&player, width))).unwrap();
            let (drawn, flaws) = (format!("{:?}", picture.items), check::flaws(&picture, &[]));
            if !flaws.is_empty() || !["Java", "KafkaJS", "Sarama"].iter().all(|title| drawn.contains(title)) {
                problems.push(format!("{text}: a title is missing, or {flaws:?}"));
            }
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn a_library_without_a_row_is_flagged_where_delivery_matters() {
    let is_flagged = |problems: &[course::Diagnostic]| {
        problems.iter().any(|it| it.to_string().contains("Only the partitioner of pykafka"))
    };
    for (view, fault, expected) in [("topic", "", false), ("topic", "broker-1 crash", true), ("replication", "", true)]
    {
        let text = format!("{view} until=3s\nproducer p client=pykafka\np send t a\n{fault}");
        assert_eq!(is_flagged(&run(&text, &[]).compiled.warnings), expected, "{text}");
    }
    let scenario = b"name = 'a'\nproducer = [{ name = 'p', client = 'pykafka' }]";
    assert!(is_flagged(&player::check_lesson("a.toml", scenario, &|_| unreachable!()).problems));
}

#[test]
fn a_picture_says_that_a_loss_is_uncertain_for_a_library_without_a_row() {
    for (client, is_uncertain) in [("ruby-kafka", true), ("sarama", false)] {
        let text = format!(
            "replication\nproducer p client={client}\n2s broker-2,broker-3 pause-fetching\n3s p send orders a\n\
             4s broker-1 crash\n5s broker-2,broker-3 resume-fetching"
        );
        let mut still = Still::new(&text, None, None).unwrap();
        let picture = still.picture(341.0, None);
        assert_eq!(claim(still.player().unwrap(), &["records", "are_acknowledged"]), "lost 1 true");
        assert_eq!(picture::svg(&picture, Theme::Light).contains("result is uncertain"), is_uncertain, "{client}");
        assert_eq!(check::flaws(&picture, &[]), []);
    }
}

#[test]
fn only_the_library_that_a_headline_concerns_is_called_uncertain() {
    const LOSS: &str = "2s broker-2,broker-3 pause-fetching\n3s p send orders a\n4s broker-1 crash\n\
                        5s broker-2,broker-3 resume-fetching";
    for (client, story, expected) in
        [("ruby-kafka", LOSS, Some("ruby-kafka")), ("sarama", LOSS, None), ("sarama", "", Some("pykafka"))]
    {
        let text =
            format!("replication\nproducer o client=pykafka\nproducer p client={client}\n1s o send orders a\n{story}");
        let picture = Still::new(&text, None, None).unwrap().picture(800.0, None);
        let drawn = format!("{:?}", picture.items);
        let named =
            drawn.split_once("uncertain because only the partitioner of ").and_then(|it| it.1.split(' ').next());
        assert_eq!(named, expected, "{text}");
    }
}

#[test]
fn a_chosen_producer_id_is_drawn() {
    let text = "transaction\nproducer p id=4001\np begin; send t a; commit";
    let picture = Still::new(text, None, None).unwrap().picture(800.0, None);
    assert!(format!("{:?}", picture.items).contains("id 4001"));
}

#[test]
fn a_chosen_producer_id_is_drawn_beside_its_epoch() {
    let text = "transaction layers=calls,epochs,ids\nproducer p id=4001 transactional.id=x\n\
                producer q transactional.id=x\np begin\nq begin; send t a";
    let picture = Still::new(text, None, None).unwrap().picture(1200.0, Some(600.0));
    assert!(picture::svg(&picture, Theme::Light).contains("id 4001, epoch 0"));
}

#[test]
fn a_comparison_of_assignors_states_the_uneven_split() {
    let claimed = |partitions: u32| {
        let text = format!("group\ntopic a,b partitions={partitions}\ngroup c1,c2 assignor=roundrobin vs range");
        Still::new(&text, None, None).unwrap().picture(638.0, None).headline.unwrap()
    };
    assert!(["Range", "4", "2"].iter().all(|part| claimed(3).text.contains(part)), "{:?}", claimed(3));
    assert_eq!(claimed(4).kind, "all-read");
}

#[test]
fn a_reader_cannot_change_the_story() {
    for view in views::View::ALL {
        let mut player = at_once(run(&format!("{}\np send t a\ngroup c", view.id()), &[]).open());
        let mut offers = player::offered(&player.picture(LAPTOP).unwrap());
        offers.retain(|offer| matches!(offer.action, Action::Run(_) | Action::Insert(_)));
        assert_eq!(offers, [], "{view:?}");
    }
}

#[test]
fn a_larger_figure_is_higher() {
    let height = |partitions: u32| {
        let text = format!("topic\ntopic t partitions={partitions}\np send t user-1..12");
        Still::new(&text, None, None).unwrap().picture(638.0, None).size.height
    };
    assert!(height(2) <= 400.0 && height(2) < height(10), "{} and {}", height(2), height(10));
}

#[test]
fn a_switch_in_a_key_map_shows_what_has_moved() {
    let figure = figure::parse("keys cust-1..6\ntopic orders partitions=6 | 8").unwrap();
    let before = figures::key_map(&figure, &[], None).unwrap();
    let map = figures::key_map(&figure, &[1], Some(&before)).unwrap();
    assert_eq!((&*map.value("moved").unwrap(), map.draw(LAPTOP).controls.len()), ("5", 0));
}

#[test]
fn a_still_has_the_caption_and_no_controls() {
    let text = "storage find=52000\npartition orders-7 offset=60000 segments=41210\ncaption \"A <fetch>\"";
    let picture = Still::new(text, None, None).unwrap().picture(700.0, Some(500.0));
    assert_eq!((picture.size.height, picture.controls.len()), (500.0, 0));
    assert!(picture::svg(&picture, Theme::Light).contains("A &lt;fetch"));
    assert_eq!(check::flaws(&picture, &[]), []);
}

#[test]
fn an_expectation_is_checked_against_the_picture() {
    let lines = |count: u32| {
        let report = figures::check(&format!("group\ntopic t partitions=2\ngroup a,b,c\nexpect imbalance={count}"));
        Vec::from_iter(report.problems.iter().map(|problem| problem.line.expect("a line")))
    };
    assert_eq!((lines(1), lines(2)), (vec![], vec![4]));
}

#[test]
fn a_note_stays_with_its_side_while_the_figure_plays() {
    let run = run("cluster\ntopic t\nnever vs 5s broker-1 crash\nnote broker-1 \"Leads one\" vs \"Leads none\"", &[]);
    let mut player = at_once(run.open());
    let size = Size::new(638.0, run.height(&player, 638.0));
    run.play(&mut player);
    for frame in frames(&mut player, size) {
        let ids = ["run:0", "figure-note:0", "run:1", "figure-note:1"];
        let areas = ids.map(|id| frame.item(id).unwrap().bounds());
        assert!(areas.is_sorted_by_key(|area| area.y) && areas[3].bottom() <= size.height, "{areas:?}");
    }
}

#[test]
fn measuring_a_height_takes_few_steps_and_can_be_interrupted() {
    let run = FigureRun::new(&figure::parse("cluster\ngroup A\np send t a,b").unwrap(), &[]).unwrap();
    let player = slices::at_once(run.open());
    let mut search = slices::Slices::new(run.height_in_slices(&player, 638.0));
    let (pauses, height) = (0..1_000).find_map(|pauses| Some((pauses, search.work(&|| false)?))).unwrap();
    assert!((2..=3).contains(&pauses), "{pauses}");
    assert_eq!(height, run.height(&player, 638.0));
}

#[test]
fn a_low_side_takes_a_low_row() {
    let picture = Still::new("cluster\ntopic t partitions=1 vs 9", None, None).unwrap().picture(640.0, None);
    assert!(picture.item("run:1").unwrap().bounds().y < picture.size.height * 0.4);
    assert_eq!(check::flaws(&picture, &[]), []);
}
