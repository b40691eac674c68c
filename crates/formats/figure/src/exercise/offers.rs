//! Chooses the buttons of a goal: the actions of the solution, mixed with plausible wrong actions.
//! A goal is a task in an exercise, which the learner solves by acting on the simulation.

use std::rc::Rc;

use messages::{Language, tr, trn};
use moves::actions::Verb;

use crate::names::{self, usual};
use crate::options::{Options, Setting};
use crate::problem::Place;
use crate::story::{Act, Story, Thing, find};
use crate::syntax::Value;
use crate::verbs::Role;
use crate::vocabulary::SEND;

/// The maximum number of brokers (or topics, or clients) to show buttons for, unless the solution needs more.
const SUBJECTS: usize = 4;
/// The number of action buttons per row, chosen to fit on a phone. At least one of them is a wrong choice.
const VERBS: usize = 3;
const WAIT: u64 = 10 * units::SECOND;

/// A button that the learner can press while trying to reach a goal.
#[derive(Clone, Debug)]
pub struct Offer {
    /// The target of the action in the learner's language, such as "Broker 2".
    pub subject: String,
    /// The text on the button in the learner's language, such as "Pause fetching".
    pub label: String,
    /// The subject and the label in English. They identify and order the buttons, because a stored move is the index of
    /// its button.
    english: [String; 2],
    pub(super) act: Act,
}

impl Offer {
    pub(super) fn new(story: &Story, act: Act) -> Offer {
        let subject = || match act.verb.does {
            Verb::Wait => tr!("Time" as "target of an action").to_owned(),
            _ => Vec::from_iter(act.subjects.iter().map(|name| title(story, act.role, name))).join(", "),
        };
        let english = [Language::ENGLISH.within(subject), english_label(&act)];
        Offer { subject: subject(), label: translated_label(&act), english, act }
    }

    pub(super) fn is_same(&self, other: &Offer) -> bool {
        self.english == other.english
    }
}

/// Returns the buttons for a goal. They are sorted by text, so that their order does not reveal the solution.
pub fn around(story: &Story, solution: &[Act]) -> Vec<Offer> {
    let mut acts = Vec::from_iter(solution.iter().flat_map(singly));
    for role in Role::ALL {
        let own = Vec::from_iter(solution.iter().filter(|act| act.role == role && act.verb.does != Verb::Wait));
        let Some(&first) = own.first() else { continue };
        let others = likely_verbs(story, first).iter().filter_map(|verb| role.syntax(*verb));
        let others = others.filter(|verb| own.iter().all(|act| act.verb.does != verb.does));
        let others = others.take(VERBS.saturating_sub(own.len()).max(1));
        let others = others.map(|verb| Act { verb, options: Options::default(), ..first.clone() });
        let subjects = subjects(story, &own);
        for act in own.iter().copied().flat_map(|act| with_other_numbers(story, act)).chain(others) {
            acts.extend(subjects.iter().map(|subjects| Act { subjects: subjects.clone(), ..act.clone() }));
        }
    }
    acts.extend(solution.first().and_then(|first| wait(WAIT, first.place)));
    let mut offers = Vec::from_iter(acts.into_iter().map(|act| Offer::new(story, act)));
    offers.sort_by(|one, other| order(one).cmp(&order(other)));
    offers.dedup_by(|one, other| one.is_same(other));
    offers
}

fn order(offer: &Offer) -> (bool, &str, &str, usize, &str) {
    let [subject, label] = &offer.english;
    (offer.act.verb.does == Verb::Wait, subject, offer.act.verb.spellings, label.len(), label)
}

/// Splits an action with several targets into one action per target, unless it has too many targets.
pub fn singly(act: &Act) -> Vec<Act> {
    if act.verb.does == Verb::Wait || act.subjects.len() > SUBJECTS {
        return vec![act.clone()];
    }
    act.subjects.iter().map(|name| Act { subjects: vec![name.clone()], ..act.clone() }).collect()
}

pub fn wait(micros: u64, place: Place) -> Option<Act> {
    let (text, mut options) = (units::duration(micros), Options::default());
    let value = Value::of_text(place, text, false);
    let (name, numbers) = ("time".to_owned(), vec![micros]);
    options.push(Some(Setting { name, place, value, numbers, rate: None, is_config: false, is_varied: false }));
    let (role, subjects) = (Role::Cluster, vec!["cluster".to_owned()]);
    Some(Act { options, ..Act::new(place, role, subjects, role.syntax(Verb::Wait)?) })
}

fn likely_verbs(story: &Story, act: &Act) -> &'static [Verb] {
    match act.role {
        Role::Producer if story.view_id() == "transaction" => {
            &[Verb::Commit, Verb::Abort, Verb::Crash, Verb::Restart, Verb::Flush]
        }
        Role::Producer => &[Verb::Flush, Verb::Restart, Verb::Crash, Verb::DropResponse],
        Role::Consumer => &[Verb::Leave, Verb::Crash, Verb::Restart, Verb::StopPolling, Verb::Rewind],
        Role::Broker => &[Verb::Kill, Verb::Restart, Verb::PauseFetching, Verb::Isolate, Verb::Stop],
        Role::Rack => &[Verb::FailRack, Verb::RestoreRack],
        Role::Topic | Role::Partition if story.view_id() == "storage" => {
            &[Verb::Roll, Verb::Clean, Verb::DeleteRecords, Verb::KillLeader]
        }
        Role::Topic | Role::Partition => &[Verb::ElectPreferred, Verb::KillLeader, Verb::ElectUnclean, Verb::Roll],
        Role::Cluster => &[Verb::Stall, Verb::Unstall],
    }
}

/// Returns the targets of `acts` plus a few more of the same kind, such as other brokers, as wrong choices.
fn subjects(story: &Story, acts: &[&Act]) -> Vec<Vec<String>> {
    let names = |things: &[Thing]| Vec::from_iter(things.iter().map(|thing| thing.name.clone()));
    let others = match acts[0].role {
        Role::Producer => names(&story.producers),
        Role::Consumer => names(&story.consumers),
        Role::Broker => story.broker_ids.iter().map(|id| format!("broker-{id}")).collect(),
        Role::Rack => story.racks(),
        Role::Topic => names(&story.topics),
        Role::Partition => {
            let (topic, _) = story.target(&acts[0].subjects[0]);
            let count = find(&story.topics, topic).map_or(0, |topic| story.partition_count(topic));
            (0..count).take(SUBJECTS).map(|number| format!("{topic}-{number}")).collect()
        }
        Role::Cluster => Vec::new(),
    };
    let needed = acts.iter().copied().flat_map(singly).map(|act| (true, act.subjects));
    let mut subjects = Vec::new();
    for (is_needed, names) in needed.chain(others.into_iter().map(|name| (false, vec![name]))) {
        if (is_needed || subjects.len() < SUBJECTS) && !subjects.contains(&names) {
            subjects.push(names);
        }
    }
    subjects
}

/// Returns the action and, if its last argument is a number, two wrong alternatives with other numbers. The position of
/// the correct number varies, so that a learner cannot guess it.
fn with_other_numbers(story: &Story, act: &Act) -> Vec<Act> {
    let last = act.options.0.last().filter(|last| act.verb.options != SEND && last.rate.is_none());
    let Some((last, number)) = last.and_then(|last| Some((last, u64::from(last.value.text.parse::<u32>().ok()?))))
    else {
        return vec![act.clone()];
    };
    let step = (number / 4).max(1);
    let grown = act.subjects.first().filter(|_| act.is(Verb::AddPartition));
    let least = grown.and_then(|name| find(&story.topics, name)).map_or(1, |topic| story.partition_count(topic) + 1);
    let below = ((number + act.place.line as u64) % 3).min(number.saturating_sub(least.into()) / step);
    let with = |place: u64| {
        let (mut act, mut setting, number) = (act.clone(), Setting::clone(last), number + place * step - below * step);
        (setting.value.text, setting.value.items) = (number.to_string(), vec![number.to_string()]);
        setting.numbers.fill(number);
        act.options.0.pop();
        act.options.0.push(Rc::new(setting));
        act
    };
    (0..3).map(with).collect()
}

fn title(story: &Story, role: Role, name: &str) -> String {
    let client = find(&story.producers, name).or(find(&story.consumers, name));
    match (role, client.and_then(|client| client.options.of_client().label)) {
        (Role::Cluster, _) => tr!("Cluster").to_owned(),
        (Role::Broker, _) => tr!("Broker {id}", id = names::broker(name).unwrap_or_default()),
        (Role::Producer | Role::Consumer, Some(label)) => format!("{label} ({name})"),
        (Role::Producer, None) => tr!("Producer {name}"),
        (Role::Consumer, None) => tr!("Consumer {name}"),
        (Role::Rack, _) => tr!("Rack {name}"),
        (Role::Topic, _) => tr!("Topic {name}"),
        (Role::Partition, _) => tr!("Partition {name}"),
    }
}

/// Returns the button label for an action in the current language. The arguments of a rare action follow its verb in
/// the syntax of figure text.
fn translated_label(act: &Act) -> String {
    if Language::current().is_english() {
        return english_label(act);
    }
    let (verb, settings) = (act.verb.does, &act.options.0);
    let text_of = |name: &str| settings.iter().find(|it| it.name == name).map(|it| &it.value.text);
    let number = settings.first().and_then(|first| first.numbers.first().copied());
    match (verb, settings.len(), text_of("keys").zip(text_of("topic")), number) {
        (Verb::AddConsumer, 0, ..) => tr!("Join" as "button").to_owned(),
        (_, 0, ..) => verb.label().to_owned(),
        (Verb::Send, 2, Some((keys, topic)), _) => tr!("Send {keys} to {topic}"),
        (Verb::Wait, 1, _, Some(micros)) => tr!("Wait {time}", time = messages::duration(micros)),
        (Verb::AddPartition, 1, _, Some(count)) => {
            trn!(count, "Grow to {count} partition", "Grow to {count} partitions")
        }
        _ => {
            let arguments = Vec::from_iter(settings.iter().map(|it| format!("{}={}", it.name, it.value.text)));
            format!("{} ({})", verb.label(), arguments.join(" "))
        }
    }
}

/// Returns the English label for an action, including any arguments, as in "Grow to 6 partitions". The button that adds
/// a consumer says "Join", because the consumer already has a name.
pub fn english_label(act: &Act) -> String {
    let verb = act.verb.does;
    if act.options.0.is_empty() && verb != Verb::AddConsumer {
        return Language::ENGLISH.within(|| verb.label()).to_owned();
    }
    let (mut words, mut destination, mut named) = (vec![usual(verb.spellings()).replace('-', " ")], None, Vec::new());
    for setting in &act.options.0 {
        let (name, text) = (setting.name.as_str(), &setting.value.text);
        match (verb, name) {
            (Verb::Send, "topic") | (Verb::Subscribe, _) => destination = Some(format!("to {text}")),
            (Verb::Tombstone | Verb::Seek, "topic") => destination = Some(format!("in {text}")),
            (Verb::AddPartition, _) => words.push(format!("to {text} partitions")),
            (Verb::Seek, _) => words.push(format!("to offset {text}")),
            (Verb::Reassign, "replicas") | (_, "brokers") => words.push(format!("to {text}")),
            (Verb::DeleteRecords, _) => words.push(format!("before {text}")),
            (Verb::Wait | Verb::SlowDown, _) => {
                words.extend(setting.numbers.iter().map(|micros| units::duration(*micros)))
            }
            (Verb::Throttle | Verb::Pause | Verb::Resume | Verb::Assign, _) | (_, "keys") => words.push(text.clone()),
            _ => named.push(format!("{name}={text}")),
        }
    }
    words.extend(destination.into_iter().chain(named));
    capitalized(words.join(" "))
}

fn capitalized(mut text: String) -> String {
    text.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
    text
}
