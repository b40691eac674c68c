//! What the group, timeline and consumer views take from the list of explanations.

use audit::Harm;
use engine::snapshot::{Owner, TimerKind};
use viewkit::explain::{RunEntity, Source};
use viewkit::{Aspects, Explanation, Input, Kind, Outcome, Scope, Wait};

/// The waits of an ordinary rebalance, whose cost the group and timeline views measure.
pub const HANDOVER: &[Kind] = &[Kind::Rebalancing, Kind::SlowCallback];

/// The scope of a view that draws these groups, and the topics that they read in its first run.
pub fn scope(input: &Input<'_>, groups: &[&str]) -> Scope {
    let mut subjects = Vec::from_iter(groups.iter().map(|group| RunEntity::Group((*group).into())));
    let consumers = input.run().snapshot.consumers.iter();
    let members = consumers.filter(|consumer| consumer.group().is_some_and(|group| groups.contains(&&**group)));
    for (topic, _) in members.flat_map(|member| &member.topics) {
        let topic = RunEntity::Topic(topic.clone());
        if !subjects.contains(&topic) {
            subjects.push(topic);
        }
    }
    Scope::of(Aspects::MEMBERS).with(subjects)
}

/// Returns the most important explanation of what a group is waiting for, or else of why it is behind.
pub fn problem(input: &Input<'_>, group: &str) -> Option<Explanation> {
    let is_about_group = |explanation: &&Explanation| {
        let mut groups =
            explanation.subjects.iter().filter(|subject| matches!(subject, RunEntity::Group(_))).peekable();
        groups.peek().is_none() || groups.any(|own| matches!(own, RunEntity::Group(name) if **name == *group))
    };
    let explanations = input.explanations();
    let mut own = explanations.iter().filter(is_about_group);
    let stuck = own.clone().find(|explanation| is_stuck(explanation));
    stuck
        .or_else(|| own.find(|explanation| HANDOVER.contains(&explanation.kind) || explanation.kind == Kind::Behind))
        .cloned()
}

/// Whether a problem is a wait other than those of an ordinary rebalance.
pub fn is_stuck(problem: &Explanation) -> bool {
    problem.source == Source::Wait && !HANDOVER.contains(&problem.kind)
}

/// Returns the wordings of what caused a harm, longest first.
pub fn cause_of(input: &Input<'_>, harm: Harm) -> Vec<String> {
    let explanations = input.explanations();
    let explanation = explanations.iter().find(|explanation| explanation.kind.id() == harm.name());
    explanation.map(|explanation| explanation.detail.clone()).unwrap_or_default()
}

/// Whether the author has put a headline's claim first, with `lead`.
pub fn is_lead(input: &Input<'_>, own: &Outcome) -> bool {
    own.claim.as_ref().is_some_and(|claim| input.subject.options.explanation.as_ref() == Some(&claim.id))
}

/// Keeps a view's own headline if all that the list has to say is routine, such as the start of a scenario's group.
pub fn above_routine(own: Outcome, input: &Input<'_>) -> Outcome {
    let is_routine = |leading: Explanation| leading.source == Source::Routine && leading.next.is_none();
    if input.leading().is_some_and(is_routine) { own.pinned() } else { own }
}

/// Returns the countdown of an explanation, for a picture that does not draw it on the timer's owner.
pub fn countdown(explanation: &Explanation) -> Option<Wait> {
    let next = explanation.next.as_ref()?;
    let id = match (&next.timer.owner, next.timer.kind) {
        (Owner::Consumer(name), TimerKind::Session | TimerKind::OldSession) => format!("session:{name}"),
        (Owner::Consumer(name), TimerKind::PollInterval | TimerKind::PollCheck) => format!("poll:{name}"),
        (Owner::Consumer(name), TimerKind::RecordLock) => format!("lock:{name}"),
        (Owner::Consumer(name) | Owner::Producer(name), _) => format!("metadata:{name}"),
        (Owner::Transaction(id), _) => format!("transaction:{id}"),
        (Owner::Broker(id), _) => format!("broker:{id}"),
        _ => "barrier".to_owned(),
    };
    let mut wait = Wait::on_owner(&next.timer, id);
    wait.what[0].clone_from(&next.event);
    Some(wait)
}
