//! Checks a finding as its reader would: from its link alone, on a timeline with the audit.

use audit::Audit;
use course::link::{self, LinkScenario};
use engine::timeline::{TimedCommand, by_time};
use engine::{Command, Scenario, Time, Timeline};
use failures::{Finding, Kind};

pub fn play(scenario: &Scenario, commands: &[TimedCommand], until: Time) -> Timeline<Audit> {
    let mut timeline = Timeline::with_commands(scenario.clone(), by_time(commands), Audit::default()).expect("it runs");
    timeline.advance_to(until);
    timeline
}

fn shows(timeline: &Timeline<Audit>, kind: Kind) -> bool {
    let audit = timeline.observer();
    kind.harm().map_or_else(|| !audit.unavailable(timeline.now()).is_empty(), |harm| audit.count(harm) > 0)
}

/// The link shows the harm, and does not without any one of its faults.
pub fn check(finding: &Finding) {
    let shared = link::decode(&finding.replay.link).expect("the link is intact");
    let LinkScenario::Full(scenario) = &shared.scenario else { panic!("the link has no scenario") };
    let opened = link::replay(&shared, scenario).expect("the link opens");
    assert_eq!((opened.moment, by_time(&opened.commands)), (finding.replay.moment, finding.replay.commands.clone()));
    let has_harm = |commands: &[TimedCommand]| shows(&play(scenario, commands, opened.moment.time), finding.kind);
    assert!(has_harm(&opened.commands), "the link does not show: {}", finding.description);
    assert!(finding.faults.len() <= 3);
    for fault in &finding.faults {
        let mut fewer = opened.commands.clone();
        fewer.retain(|it| it.moment.time != fault.time || matches!(*it.command, Command::StartBroker { .. }));
        assert!(!has_harm(&fewer), "{:?} does not need: {}", finding.kind, fault.sentence);
    }
}
