//! Tests a figure's chart, and the sliders that bend it.

use picture::{Picture, Shape, Size, check};
use player::Player;
use player::figures::{self, FigureRun, Still, Timing};
use slices::at_once;

use crate::exercises::{Learner, words};

const SLIDER: &str = "topic until=20s at=14s\ntopic orders partitions=4\n\
                      group name=billing members=1|..|6 processing=1s commit=after max.poll.records=1\n\
                      shop send orders erin,alice,bob,frank rate=4/s count=48\nchart group/billing/lag";

fn labels(picture: &Picture) -> Vec<String> {
    let mut own = picture.clone();
    own.items.retain(|item| item.id.starts_with("chart:"));
    words(&own)
}

fn rested(player: &mut Player) -> Picture {
    let size = Size::new(700.0, 620.0);
    player.picture(size);
    player.tick(3_000_000);
    Picture::clone(&player.picture(size).expect("the view is loaded"))
}

#[test]
fn the_label_is_the_value_that_expect_reads() {
    for (name, time) in
        [("group/billing/lag", "9s"), ("group/billing/lag", "14s"), ("producer/shop/acknowledged", "3333ms")]
    {
        let text = SLIDER.replace("at=14s", &format!("at={time}")).replace("group/billing/lag", name);
        let shown = labels(&Still::new(&text, None, None).unwrap().picture(700.0, None));
        let problems = figures::check(&format!("{text}\nexpect {name}={}", shown[0])).problems;
        assert!(problems.iter().all(|it| it.severity != course::Severity::Error), "{problems:?}");
    }
}

#[test]
fn a_curve_begins_when_its_value_exists_and_ends_at_the_playhead() {
    let picture = Still::new(SLIDER, None, None).unwrap().picture(700.0, None);
    let plot = picture.item("chart").and_then(|item| item.body()).expect("it is drawn");
    let Shape::Line(points, _) = &picture.item("chart:curve-0").unwrap().parts[2].shape else { panic!("it is a line") };
    let [first, last] = [points[0], points[points.len() - 1]].map(|at| (at.x - plot.x) / plot.width * 20.0);
    assert!((3.0..5.0).contains(&first), "the group first commits after it has formed, and not at {first} s");
    assert!((last - 14.0).abs() < 0.01, "{last}");
}

#[test]
fn a_slider_keeps_the_playhead_and_the_last_two_curves() {
    let figure = figure::parse(SLIDER).unwrap();
    let mut player = at_once(FigureRun::new(&figure, &[]).unwrap().open());
    let mut slide = |value: usize| {
        at_once(FigureRun::new(&figure, &[value]).unwrap().replay(&mut player, Timing::default()));
        assert!(!player.is_playing() && player.now().0 == 14_000_000);
        let shown = labels(&rested(&mut player));
        Vec::from_iter(shown.iter().filter_map(|label| Some(label.split_once(" with ")?.1.to_owned())))
    };
    assert_eq!(slide(1), ["1 consumer"]);
    assert_eq!(slide(2), ["1 consumer", "2 consumers"]);
    assert_eq!(slide(3), ["2 consumers", "3 consumers"]);
    assert_eq!(slide(2), ["2 consumers", "4 consumers"]);
}

#[test]
fn compared_runs_and_several_values_share_one_legible_chart() {
    let compared = SLIDER.replace("1|..|6", "1 vs 4");
    for (text, curves) in [(&*compared, 2), ("group\ngroup A,B\n10s C join\n20s A crash\nchart members,idle,lost", 3)] {
        for width in [375.0, 700.0, 1_366.0] {
            let picture = Still::new(text, None, None).unwrap().picture(width, None);
            assert_eq!(labels(&picture).len(), curves, "{text}");
            assert_eq!(check::flaws(&picture, &[]), [], "{width}: {text}");
        }
    }
}

#[test]
fn a_chart_lasts_from_its_step_until_it_is_hidden() {
    let mut learner = Learner::new(
        "group\ngroup A,B\nstep \"1\"\nstep \"2\"\nchart members\nC join\nask \"?\" members=3 | 4\nD join\n\
         step \"4\"\nhide chart",
    );
    let turns: [fn(&mut Learner) -> figures::ExercisePage; 5] =
        [Learner::watch, Learner::next, Learner::next, |learner| learner.answer("4"), Learner::next];
    let shown = turns.map(|turn| {
        turn(&mut learner);
        labels(&rested(&mut learner.player)).concat()
    });
    assert_eq!(shown, ["", "3", "3", "4", ""]);
}

#[test]
fn a_mistake_in_a_chart_or_a_range_is_named() {
    for (line, expected) in [
        ("chart group/biling/lag", "has no value in this figure"),
        ("chart partition/t-0/isr", "needs a number"),
        ("chart a,b,c,d,e", "at most 4 values"),
        ("topic u partitions=8|..|2", "between two whole numbers"),
        ("topic u partitions=1|..", "between two whole numbers"),
        ("topic u partitions=1|..|99999999999", "at most 64 values"),
    ] {
        let problems = figures::check(&format!("topic\np send t a\n{line}")).problems;
        assert!(problems.iter().any(|it| it.line == Some(3) && it.message.contains(expected)), "{problems:?}");
    }
}

#[test]
fn five_amounts_make_a_slider() {
    for (values, count, is_slider) in
        [("1|..|4", 4, false), ("1 | .. | 5", 5, true), ("1|..|64", 64, true), ("1|2|4|..|6|12", 6, true)]
    {
        let figure = figure::parse(&format!("keys a,b\ntopic t partitions={values}")).unwrap();
        assert_eq!((figure.switches()[0].values.len(), figure.switches()[0].is_slider()), (count, is_slider));
    }
    assert!(!figure::parse("topic\np send t a | b | c | d | e").unwrap().switches()[0].is_slider());
}

#[test]
fn members_without_names_show_letters_and_keep_their_ids() {
    let compiled = figure::parse("group\nconsumer A group=audit\ngroup name=billing members=2").unwrap().compile(&[]);
    let labels = Vec::from_iter(compiled.unwrap().labels.into_iter().map(|(id, label)| format!("{id} {label}")));
    assert_eq!(labels, ["consumer-1 B", "consumer-2 C"]);
}

#[test]
fn the_value_of_a_slider_goes_to_the_playground() {
    for (values, choice, expected) in [("1|..|5", 2, "3|2|1|4|5"), ("1 | .. | 3", 2, "3|2|1"), ("2|..|3|8", 1, "3|2|8")]
    {
        let text = figure::script::with_choices(&format!("topic\ntopic t partitions={values} replicas=1"), &[choice]);
        assert_eq!(text.trim_end(), format!("topic\ntopic t partitions={expected} replicas=1"));
    }
}
