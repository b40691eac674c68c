//! Goals take thought: few of their single moves win.

use course::{Index, OwnLesson};
use player::{Census, Odds, Opening, census};

use crate::support::{opening, scenario, shipped};

#[test]
fn half_of_the_goals_and_one_in_every_lesson_take_thought() {
    let index = Index::from_json(&shipped("lessons/index.json")).unwrap();
    let (mut hard, mut all, mut easy_lessons) = (0, 0, Vec::new());
    for (_, entry) in index.built().filter(|(_, entry)| entry.incident.is_none()) {
        let goals = census(&opening(&entry.slug)).unwrap();
        goals.iter().for_each(|goal| println!("{}/{goal}", entry.slug));
        let count = goals.iter().filter(|goal| goal.takes_thought()).count();
        if count == 0 {
            easy_lessons.push(&entry.slug);
        }
        hard += count;
        all += goals.len();
    }
    println!("{hard} of {all} goals take thought");
    assert!(hard * 2 >= all, "{hard} of {all}");
    assert!(easy_lessons.is_empty(), "{easy_lessons:?}");
}

/// The census of a goal about one partition whose replicas are on all brokers, led by broker 1.
fn counted(brokers: u32, goal: &str) -> Census {
    let replicas = Vec::from_iter(1..=brokers);
    let lesson = format!(
        "title = 'Test'
        view = 'cluster'
        scenario.cluster.brokers = {brokers}
        scenario.topic = [{{ name = 't', assignment = [{replicas:?}] }}]
        [[step]]
        caption = 'Done.'
        buttons = ['kill', 'start']
        action = {{ run_to = '1 s', instant = true }}
        [step.goal]
        task = 'Try'
        play = '15 s'
        {goal}"
    );
    let lesson = OwnLesson::read("mine", lesson.as_bytes()).expect("the file is valid");
    let opening = Opening::of_own(&lesson, &|name| Ok(scenario(name))).expect("the lesson is valid");
    census(&opening).expect("the goal opens").remove(0)
}

#[test]
fn a_single_move_takes_thought_only_if_under_a_quarter_of_its_kind_win() {
    let goal = "needs = { 'partition/t-0/leader' = '2' }\nsolution = ['kill@broker:1']";
    for (brokers, takes_thought) in [(4, false), (5, true)] {
        let census = counted(brokers, goal);
        assert_eq!(census.controls["kill"], Odds { winning: 1, all: brokers.into() });
        assert_eq!(census.takes_thought(), takes_thought, "{census}");
    }
}

#[test]
fn padding_is_not_counted_as_a_decision() {
    let cases = [
        ("'partition/t-0/leader' = '3'", "'kill@broker:2', 'kill@broker:1'", 2),
        ("'partition/t-0/leader' = '2'", "'wait', 'kill@broker:3', 'kill@broker:1'", 1),
        ("'partition/t-0/leader' = '2', 'partition/t-0/isr' = '~1'", "'kill@broker:1', 'start@broker:1'", 1),
    ];
    for (needs, solution, decisions) in cases {
        let census = counted(3, &format!("needs = {{ {needs} }}\nsolution = [{solution}]"));
        assert_eq!((census.decisions, census.takes_thought()), (decisions, decisions > 1), "{census}");
    }
}
