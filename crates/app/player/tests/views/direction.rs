//! Tests the lines with which an author directs a picture: `view`, `hide`, `show`, `spotlight` and a step's `until`.

use std::rc::Rc;

use course::Severity;
use picture::{Area, Picture, Size};
use player::figures::{self, Still};
use player::{LessonRunner, Opening};
use slices::at_once;
use views::View;

use crate::exercises::{Learner, words};
use crate::support::opening;

const SIZE: Size = Size::new(700.0, 520.0);
const SHOP: &str = "topic orders partitions=2\nproducer shop\ngroup A,B name=billing topics=orders";

/// The picture once everything has come to rest.
fn rested(learner: &mut Learner) -> Rc<Picture> {
    learner.watch();
    learner.player.picture(SIZE);
    learner.player.tick(5_000_000);
    learner.player.picture(SIZE).expect("the view is loaded")
}

/// The last picture of each step.
fn steps(text: &str) -> Vec<Rc<Picture>> {
    let mut learner = Learner::new(text);
    let mut pictures = vec![rested(&mut learner)];
    for _ in 1..learner.lesson.exercise().sections.len() {
        learner.next();
        pictures.push(rested(&mut learner));
    }
    pictures
}

fn still(text: &str) -> Picture {
    Still::new(text, None, None).expect("the figure is valid").picture(700.0, None)
}

/// The opacity of the first item with this id or name.
fn strength(picture: &Picture, name: &str) -> Option<f32> {
    picture.items.iter().find(|item| item.id == name || item.tone_as(name).is_some()).map(|item| item.opacity)
}

fn place(picture: &Picture, id: &str) -> Area {
    picture.item(id).and_then(|item| item.body()).expect("it is drawn")
}

#[test]
fn a_client_and_a_topic_appear_with_their_step_and_move_nothing() {
    let text = format!("topic\n{SHOP}\nstep \"1\"\nshop send orders alice\nstep \"2\"\napp send payments bob");
    let [first, second] = &steps(&text)[..] else { panic!("it has two steps") };
    for name in ["producer:app", "topic:payments", "partition:payments-0"] {
        assert_eq!([first, second].map(|picture| strength(picture, name)), [None, Some(1.0)], "{name}");
    }
    for id in ["producer:shop", "partition:orders-1"] {
        assert_eq!(place(first, id), place(second, id), "{id}");
    }
}

#[test]
fn a_consumer_starts_with_the_step_that_declares_it() {
    let text = "group\ntopic orders partitions=2\ngroup A name=billing\n\
                step \"1\"\nexpect members=1\nstep \"2\"\ngroup B name=billing\nexpect members=2";
    assert_eq!(figures::check(text).problems, []);
}

#[test]
fn hide_and_show_last_until_the_next_such_line() {
    let text =
        format!("topic\n{SHOP}\nhide billing\nstep \"1\"\nstep \"2\"\nshow B\nstep \"3\"\nstep \"4\"\nshow groups");
    let drawn =
        |picture: &Rc<Picture>| ["group:billing", "consumer:A", "consumer:B"].map(|id| picture.item(id).is_some());
    let only_b = [true, false, true];
    assert_eq!(Vec::from_iter(steps(&text).iter().map(drawn)), [[false; 3], only_b, only_b, [true; 3]]);
}

#[test]
fn no_view_mentions_a_hidden_client() {
    for view in
        View::ALL.map(View::id).into_iter().filter(|id| !["board", "sizing", "sequence", "timeline"].contains(id))
    {
        let text = format!(
            "topic\ntopic orders partitions=2\nproducer shop\ngroup A,auditor\nview {view}\nhide auditor\n\
             8s shop send orders alice,dave"
        );
        let picture = still(&text);
        assert!(picture.items.iter().all(|item| !item.id.contains("auditor")), "{view}");
        assert!(!words(&picture).concat().contains("auditor"), "{view}: {:?}", words(&picture));
    }
}

#[test]
fn what_stays_hidden_leaves_its_room_to_the_lanes() {
    let width = |line: &str| {
        let picture = still(&format!("topic\n{SHOP}\n{line}\nshop send orders user-1..20"));
        place(&picture, "partition:orders-0").width
    };
    assert!(width("hide consumers") > width("") + 50.0);
}

#[test]
fn a_layer_is_shown_from_its_step_on() {
    let text =
        "transaction\np begin\nstep \"1\"\np send t a\nstep \"2\"\nshow epochs\nselect=a\nstep \"3\"\nhide epochs";
    let exercise = Learner::new(text).lesson.exercise();
    let looks = Vec::from_iter(exercise.sections.iter().map(|section| &section.result.compiled.look));
    let has_epochs = looks.iter().map(|look| look.layers.iter().flatten().any(|layer| layer == "epochs"));
    assert_eq!(Vec::from_iter(has_epochs), [false, true, false]);
    assert_eq!([0, 1].map(|step| looks[step].select.as_deref()), [None, Some("key:a")]);
}

#[test]
fn a_spotlight_dims_the_rest_for_one_step() {
    let text = format!("topic\n{SHOP}\nstep \"1\"\nshop send orders alice,dave\nspotlight alice\nstep \"2\"");
    let [lit, plain] = &steps(&text)[..] else { panic!("it has two steps") };
    assert_eq!(strength(lit, "key:alice"), Some(1.0));
    for name in ["key:dave", "producer:shop", "consumer:A"] {
        assert!(strength(lit, name).is_some_and(|opacity| opacity < 0.5), "{name}");
        assert_eq!(strength(plain, name), Some(1.0), "{name}");
    }
}

#[test]
fn a_spotlight_on_a_consumer_includes_its_bookmark_and_what_it_has_not_read() {
    let picture = still("topic\npartition t-0 keys=a,b,c\nconsumer A offset=1\nconsumer B offset=2\nspotlight B");
    let names = ["consumer:B", "position:B", "key:c", "consumer:A", "position:A", "key:b"];
    assert_eq!(names.map(|name| strength(&picture, name) == Some(1.0)), [true, true, true, false, false, false]);
}

#[test]
fn a_record_travels_from_its_lane_into_the_next_view() {
    let mut learner = Learner::new("topic\ntopic t partitions=1\nstep \"1\"\np send t a\nstep \"2\"\nview replication");
    let center = |picture: &Picture| {
        let records = picture.items.iter().filter(|item| item.tone_as("key:a").is_some());
        records.filter(|item| item.opacity == 1.0).map(|item| item.position()).next().expect("it never fades")
    };
    let mut way = vec![center(&rested(&mut learner))];
    learner.runner.advance(&mut learner.player);
    for _ in 0..90 {
        way.push(center(&learner.player.picture(SIZE).expect("the view is loaded")));
        learner.player.tick(16_000);
    }
    let whole = way[0].distance(way[90]);
    assert_eq!(learner.player.view(), View::Replication);
    assert!(whole > 40.0 && way.windows(2).all(|pair| pair[0].distance(pair[1]) < whole / 8.0), "{way:?}");
}

#[test]
fn a_question_is_asked_in_its_own_view_and_values_keep_their_names() {
    let text = "group\ntopic t partitions=2\ngroup A,B\nstep \"1\"\nask \"Idle?\" idle=0 | 1\nview cluster\nC join";
    let mut learner = Learner::new(text);
    assert!(learner.next().is_asking);
    assert_eq!(learner.player.view(), View::Cluster);
    assert_eq!(learner.answer("1").feedback.verdict, "Right.");
}

#[test]
fn a_step_ends_at_its_own_time() {
    let text = "group\ngroup A,B\nstep \"1\" until=20s\n10s B crash\nexpect members=2\nstep \"2\" until=70s\n\
                expect members=1\nstep \"3\"\nC join";
    assert_eq!(figures::check(text).problems, []);
    let exercise = Learner::new(text).lesson.exercise();
    let [first, second, third] = [0, 1, 2].map(|step| &exercise.sections[step].result);
    assert_eq!(
        [first.compiled.until, second.compiled.until, third.start].map(|it| it.millis()),
        [20_000, 70_000, 70_000]
    );
}

#[test]
fn a_mistake_gets_its_line_and_a_suggestion() {
    for (lines, expected) in [
        ("hide biling", "nothing named \"biling\". Did you mean \"billing\"?"),
        ("spotlight alise", "Did you mean \"alice\"?"),
        ("show offsts", "Did you mean \"offsets\"?"),
        ("spotlight orders-7", "nothing named \"orders-7\""),
        ("view clustr", "Did you mean \"cluster\"?"),
        ("view cluster layers=epochs", "not a layer of the cluster view"),
        ("view cluster focus=ordrs", "Did you mean \"orders\"?"),
        ("hide A B", "Separate the names with commas"),
        ("hide", "needs a name"),
        ("hide A vs B", "drawn in the same way"),
        ("step \"2\" until=1s", "cannot end earlier"),
        ("step \"2\" until=20", "not a valid value"),
        ("step \"2\" until=40s\nstep \"3\"\n30s A leave", "must end before the next action"),
    ] {
        let text = format!("topic\n{SHOP}\nstep \"1\"\n9s shop send orders alice\n{lines}");
        let problems = figures::check(&text).problems;
        let error = problems.iter().find(|it| it.severity == Severity::Error && it.to_string().contains(expected));
        assert_eq!(error.and_then(|error| error.line), Some(7), "{lines}: {problems:?}");
    }
}

#[test]
fn the_check_warns_of_a_spotlight_on_nothing() {
    let problems = figures::check("timeline\ngroup A,B\nspotlight broker-2\n10s B leave").problems;
    assert!(problems.iter().any(|it| it.message.contains("dims everything")), "{problems:?}");
}

#[test]
fn a_client_may_still_be_named_like_a_direction() {
    let picture = still("topic\nview send orders a\nhide send orders b\nspotlight send orders c");
    assert!(["view", "hide", "spotlight"].iter().all(|name| picture.item(&format!("producer:{name}")).is_some()));
}

#[test]
fn a_film_has_the_view_of_each_step() {
    let text = "topic\nstep \"1\"\np send t a\nstep \"2\"\nview replication\np send t b";
    let film = at_once(Still::new(text, None, None).unwrap().film(800.0, None)).unwrap();
    let has_brokers = |frame: Option<&(Picture, u32)>| frame.unwrap().0.item("broker:2").is_some();
    assert_eq!([film.frames().first(), film.frames().last()].map(has_brokers), [false, true]);
}

#[test]
fn a_step_of_a_lesson_directs_its_picture_too() {
    let mut opening = opening("hot-keys");
    let step = &mut Rc::make_mut(&mut opening.lesson).acts[0].steps[0];
    step.hide = vec!["producer:shop".to_owned()];
    step.spotlight = vec!["partition:orders-0".to_owned()];
    let step = Some(step.id.clone());
    let (_, mut player) = LessonRunner::open(Opening { step, ..opening }).expect("it opens");
    let picture = player.picture(SIZE).expect("the view is loaded");
    let found = ["producer:shop", "partition:orders-0", "partition:orders-1"].map(|id| strength(&picture, id));
    assert_eq!(found, [None, Some(1.0), Some(0.35)]);
}

#[test]
fn a_story_opens_in_the_playground() {
    let text = format!(
        "topic\n{SHOP}\nhide A\nstep \"1\" until=9s\nview cluster\nspotlight shop\nchart lost\nshop send orders a"
    );
    let built = at_once(figure::script::Script { text, base: None }.build());
    assert_eq!(built.map(|built| built.scenario.producers.len()), Ok(1));
}
