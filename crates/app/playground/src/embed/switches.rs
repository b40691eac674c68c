//! Implements "Let readers change": finds the options of a script that can become switches, and edits the script.
//! The script is the editable text that describes the playground's simulation. A switch is a control with which the
//! reader of an embedded figure chooses an option's value.

mod growth;

use std::ops::Range;

use engine::client::libraries::{Feature, Library};
use engine::limits::PARTITIONS_MAX;
use engine::scenario::{ConsumerSpec, ProducerSpec};
use engine::{Command, Scenario};
use figure::script::{Line, quote, with_declaration};
use moves::variation::{self, Protocol};

use super::keyed_sends::{KeyedSends, partition_count};

/// The libraries that a new switch offers. Each hashes keys differently.
const USUAL_LIBRARIES: [&str; 3] = ["java", "librdkafka", "sarama"];
/// The maximum number of values in a new switch for a library or a protocol.
const USUAL_VALUES_MAX: usize = 3;
const PARTITION_COUNTS: [u32; 8] = [1, 2, 3, 4, 6, 8, 12, 24];

/// What a switch changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Library,
    Partitions,
    Protocol,
}

impl Kind {
    pub fn title(self) -> &'static str {
        match self {
            Kind::Library => "Client library",
            Kind::Partitions => "Partitions",
            Kind::Protocol => "Rebalance protocol",
        }
    }

    /// Returns a short label for a value. Three labels must fit on one short line.
    pub fn label(self, value: &str) -> &str {
        match (self, value) {
            (Kind::Protocol, "eager") => "Eager",
            (Kind::Protocol, "cooperative") => "Cooperative",
            (Kind::Protocol, "consumer") => "KIP-848",
            _ => variation::value_label(self.option(), value),
        }
    }

    fn option(self) -> &'static str {
        match self {
            Kind::Library => "client",
            Kind::Partitions => "partitions",
            Kind::Protocol => "protocol",
        }
    }
}

/// A switch that the script contains, or that could be added to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    pub kind: Kind,
    /// The names of the affected producers, topics or groups. Items that are declared on one line share a switch.
    pub owners: Vec<String>,
    /// Whether the script already contains the switch.
    pub is_on: bool,
    /// The switch's existing or proposed values, starting with the current value.
    pub values: Vec<String>,
    /// Every value that can be picked.
    pub candidates: Vec<String>,
    /// Why the switch is not offered: no value would move a key. `values` then holds only the current value.
    pub obstacle: Option<&'static str>,
    place: Place,
}

/// The position in the script where a switch is written. Lines are counted from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Place {
    Line(usize),
    /// The bytes of a line that hold an action's argument, such as the count in `orders grow 4`.
    Argument(usize, Range<usize>),
    /// A new declaration that applies from the start of the run.
    Declaration(String),
    /// A new declaration with a start time, to be inserted above the line at this index.
    Above(usize, String),
}

impl Offer {
    /// Proposes the values of a new switch. `candidates` must still have the most useful first.
    fn propose(&mut self, sends: &KeyedSends<'_>) {
        let has_keys = |owner: &String| match self.kind {
            Kind::Library => sends.has_keys_from(owner),
            Kind::Partitions => sends.has_keys_for(owner),
            Kind::Protocol => false,
        };
        let has_keys = self.owners.iter().any(has_keys);
        let moves_keys = |value: &&String| match self.kind {
            Kind::Library => self.owners.iter().any(|owner| sends.move_with_library(owner, value)),
            // Without keys, a partition count still shows in the logs and in a group's assignment.
            Kind::Partitions if has_keys => match (self.values[0].parse(), value.parse()) {
                (Ok(current), Ok(count)) => self.owners.iter().any(|it| sends.move_with_partitions(it, current, count)),
                _ => false,
            },
            Kind::Partitions | Kind::Protocol => true,
        };

        // A little-known library is proposed only if no usual one moves a key.
        let mut useful = self.candidates[1..].iter().filter(moves_keys);
        let first = useful.next();
        let is_usual = |value: &&String| self.kind == Kind::Protocol || USUAL_LIBRARIES.contains(&value.as_str());
        let more = useful.take_while(is_usual).take(USUAL_VALUES_MAX - 2);
        let proposed = Vec::from_iter(first.into_iter().chain(more).cloned());

        self.obstacle = proposed.is_empty().then_some(match self.kind {
            Kind::Library if has_keys => "No library moves a key",
            Kind::Library => "It sends no keys",
            Kind::Partitions | Kind::Protocol => "No count moves a key",
        });
        self.values.extend(proposed);
    }

    /// Returns the script with the switch added, or with the switch replaced by its current value.
    pub fn set(&self, text: &str, is_on: bool) -> Result<String, String> {
        self.write(text, if is_on { &self.values } else { &self.values[..1] })
    }

    /// Returns the script with a value added to or removed from the switch. The current value is never removed.
    pub fn set_value(&self, text: &str, value: &str, is_on: bool) -> Result<String, String> {
        let mut values = self.values.clone();
        values.retain(|known| known != value || *known == self.values[0]);
        if is_on && value != values[0] {
            values.push(value.to_owned());
        }
        self.write(text, &values)
    }

    /// Writes the values into the script. Fails if that would make a valid figure invalid, for example by exceeding a
    /// limit.
    fn write(&self, text: &str, values: &[String]) -> Result<String, String> {
        let switched = |line: &str| Line::new(line).with_option(self.kind.option(), Some(&values.join(" | ")));
        let mut lines = Vec::from_iter(text.split('\n').map(str::to_owned));
        match &self.place {
            Place::Line(index) => lines[*index] = switched(&lines[*index]),
            Place::Argument(index, span) => lines[*index].replace_range(span.clone(), &values.join(" | ")),
            Place::Above(index, line) => lines.insert(*index, switched(line)),
            Place::Declaration(line) => lines = vec![with_declaration(text, &switched(line))],
        }
        let changed = lines.join("\n");
        let error =
            figure::parse(&changed).err().into_iter().flatten().find(|it| it.severity == course::Severity::Error);
        error.filter(|_| figure::parse(text).is_ok()).map_or(Ok(changed), |error| Err(error.message))
    }
}

/// Returns the switches that a script has or could have. `run` is the script's [whole scenario](super::whole_scenario).
pub fn offers(text: &str, run: &Scenario) -> Vec<Offer> {
    let mut statements = Vec::from_iter(statements(text));
    statements.sort_by_key(|it| it.time);
    let commands = Vec::from_iter(run.script.iter().map(|it| &it.command));
    let things = [producers(run, &commands), topics(run, &commands, text), groups(run, &commands)];
    let mut offers: Vec<Offer> = Vec::new();
    for offer in things.into_iter().flatten().filter_map(|thing| thing.offer(&statements)) {
        // The picture shows the count that a topic has grown to, so that is the one for readers to change.
        let offer = if offer.is_on { offer } else { growth::offer(&offer, &statements).unwrap_or(offer) };
        match offers.iter_mut().find(|known| known.kind == offer.kind && known.place == offer.place) {
            Some(known) => known.owners.extend(offer.owners),
            None => offers.push(offer),
        }
    }
    let sends = KeyedSends::of(run);
    for offer in &mut offers {
        if !offer.is_on {
            offer.propose(&sends);
        }
        offer.candidates.sort_by_key(|value| value.parse::<u32>().ok());
    }
    offers
}

/// Returns the byte ranges of the switches in a line.
pub fn spans(line: &str) -> Vec<Range<usize>> {
    let has_switch = |value| figure::highlight(value, false).contains(&("choice", "|"));
    Line::new(line).terms.into_iter().filter(|term| has_switch(term.value)).map(|term| term.span).collect()
}

/// A line that is neither empty nor a comment.
struct Statement<'a> {
    index: usize,
    line: Line<'a>,
    names: Vec<String>,
    /// The time in microseconds. An action without a time uses the time of the previous line.
    time: u64,
}

fn statements(text: &str) -> impl Iterator<Item = Statement<'_>> {
    let mut latest = 0;
    let lines = text.split('\n').enumerate().map(|(index, text)| (index, Line::new(text)));
    lines.filter(|(_, line)| !line.terms.is_empty()).map(move |(index, line)| {
        latest = line.time.unwrap_or(latest);
        let time = if line.time.is_none() && line.keyword().is_some() { 0 } else { latest };
        Statement { index, names: line.names(), line, time }
    })
}

/// A producer, topic or group of the run.
struct SwitchTarget {
    kind: Kind,
    name: String,
    /// The members, if this is a group.
    members: Vec<String>,
    exists_at_start: bool,
    /// The value to use if the script does not set the option.
    current: String,
    /// The possible values, with the most useful first.
    candidates: Vec<String>,
}

impl SwitchTarget {
    /// Builds the switch. Returns `None` if the script has no suitable line for it, if the option is already compared
    /// with `vs`, or if only one value is possible.
    fn offer(self, statements: &[Statement<'_>]) -> Option<Offer> {
        let (head, statements) = statements.split_first()?;
        let own = Vec::from_iter(statements.iter().filter(|it| self.is_subject_of(it)));
        // A key map has its options on the first line.
        let written =
            own.iter().rev().chain([&head]).find_map(|it| Some((it.index, it.line.option(self.kind.option())?)));
        let (place, value) = match written {
            Some((index, value)) => (Place::Line(index), value),
            None => (self.origin(&own, statements)?, self.current.as_str()),
        };
        let values = Vec::from_iter(value.split('|').map(|value| value.trim().to_owned()));
        let (is_on, is_compared) = (values.len() > 1, values[0].contains(char::is_whitespace));
        let mut candidates = vec![values[0].clone()];
        for value in self.candidates.iter().chain(&values) {
            if !candidates.contains(value) {
                candidates.push(value.clone());
            }
        }
        ((is_on || candidates.len() > 1) && !is_compared).then(|| Offer {
            kind: self.kind,
            owners: vec![self.name],
            is_on,
            values,
            candidates,
            obstacle: None,
            place,
        })
    }

    fn is_subject_of(&self, Statement { line, names, .. }: &Statement<'_>) -> bool {
        let is_named = names.contains(&self.name);
        match (self.kind, line.keyword()) {
            (Kind::Library, Some("producer") | None) | (Kind::Partitions, Some("topic")) => is_named,
            (Kind::Protocol, Some("group" | "pipeline")) => {
                is_named
                    || line.option("name") == Some(&quote(&self.name))
                    || self.members.iter().any(|it| names.contains(it))
            }
            // Members that join later copy the configs of the group's first member.
            (Kind::Protocol, Some("consumer")) if !self.exists_at_start => names.contains(&self.members[0]),
            (Kind::Protocol, Some("consumer") | None) => is_named || self.members.iter().all(|it| names.contains(it)),
            _ => false,
        }
    }

    /// Returns the line that creates this item, or a new declaration that would create it at the same time.
    fn origin(&self, own: &[&Statement<'_>], all: &[Statement<'_>]) -> Option<Place> {
        if let Some(declaration) = own.iter().find(|it| it.line.keyword().is_some()) {
            return Some(Place::Line(declaration.index));
        }
        let name = quote(&self.name);
        let declaration = match self.kind {
            Kind::Library => format!("producer {name}"),
            Kind::Partitions => format!("topic {name}"),
            Kind::Protocol => format!("group name={name}"),
        };
        if self.exists_at_start {
            return Some(Place::Declaration(declaration));
        }
        let mentions = |it: &&Statement<'_>| {
            it.line.terms.iter().any(|term| term.value.split(',').any(|word| word.trim() == name))
        };
        let Statement { index, line, .. } = own.first().copied().or_else(|| all.iter().find(mentions))?;
        if self.kind == Kind::Library && line.verb() == Some("send") && line.terms.iter().all(|term| term.value != ";")
        {
            return Some(Place::Line(*index));
        }
        // Do not declare a group in the middle of a run, because that would add a member.
        (self.kind != Kind::Protocol)
            .then(|| Place::Above(*index, format!("{}{declaration}", &line.text[..line.terms[0].span.start])))
    }
}

/// Keeps only the last item for each name. The names stay in the order of their first appearance.
fn latest<T>(items: impl Iterator<Item = T>, name: fn(&T) -> &String) -> Vec<T> {
    let mut found: Vec<T> = Vec::new();
    for item in items {
        match found.iter_mut().find(|known| name(known) == name(&item)) {
            Some(known) => *known = item,
            None => found.push(item),
        }
    }
    found
}

fn producers(run: &Scenario, commands: &[&Command]) -> Vec<SwitchTarget> {
    let started = commands.iter().filter_map(|it| if let Command::Producer(spec) = it { Some(spec) } else { None });
    let thing = |spec: &ProducerSpec| {
        let suits =
            |id: &&str| !spec.configs.contains_key("transactional.id") || Library::of(id).has(Feature::Transactions);
        let libraries = USUAL_LIBRARIES.into_iter().chain(partitioner::clients().iter().map(|client| client.id));
        SwitchTarget {
            kind: Kind::Library,
            name: spec.name.clone(),
            members: Vec::new(),
            exists_at_start: run.producers.iter().any(|it| it.name == spec.name),
            current: spec.client.clone(),
            candidates: libraries.filter(suits).map(str::to_owned).collect(),
        }
    };
    latest(run.producers.iter().chain(started), |spec| &spec.name).into_iter().map(thing).collect()
}

fn topics(run: &Scenario, commands: &[&Command], text: &str) -> Vec<SwitchTarget> {
    let declared =
        run.topics.iter().map(|topic| (&topic.name, partition_count(topic.partitions, topic.assignment.as_ref())));
    let created = commands.iter().filter_map(|command| match command {
        Command::CreateTopic { topic, partitions, assignment, .. } => {
            Some((topic, partition_count(partitions.map(i32::unsigned_abs), assignment.as_ref())))
        }
        _ => None,
    });
    let thing = |(name, current): (&String, u32)| {
        // Offer only partition counts that keep the script valid. The script may refer to a partition or grow the
        // topic.
        let least = if text.contains(&format!("{name}-")) { current } else { 1 };
        let grown = run.script.iter().find_map(|it| match &it.command {
            Command::CreatePartitions { topic, partitions, .. } if topic == name => Some(partitions.unsigned_abs()),
            _ => None,
        });
        let possible = least..grown.unwrap_or(PARTITIONS_MAX + 1);
        let counts =
            [current.saturating_mul(2), current + 1, current.saturating_sub(1)].into_iter().chain(PARTITION_COUNTS);
        SwitchTarget {
            kind: Kind::Partitions,
            name: name.clone(),
            members: Vec::new(),
            exists_at_start: run.topics.iter().any(|it| it.name == *name),
            current: current.to_string(),
            candidates: counts.filter(|count| possible.contains(count)).map(|count| count.to_string()).collect(),
        }
    };
    latest(declared.chain(created), |(name, _)| name).into_iter().map(thing).collect()
}

fn groups(run: &Scenario, commands: &[&Command]) -> Vec<SwitchTarget> {
    fn group_of(spec: &ConsumerSpec) -> Option<&String> {
        spec.configs.get("group.id").filter(|_| spec.assign.is_empty())
    }
    let started = commands.iter().filter_map(|it| if let Command::Consumer(spec) = it { Some(spec) } else { None });
    let consumers = Vec::from_iter(run.consumers.iter().chain(started));
    let thing = |name: &String| {
        let members = Vec::from_iter(consumers.iter().filter(|spec| group_of(spec) == Some(name)));
        let supported = Protocol::ALL.into_iter().filter(|it| members.iter().all(|spec| it.obstacle(spec).is_none()));
        SwitchTarget {
            kind: Kind::Protocol,
            name: name.clone(),
            members: members.iter().map(|spec| spec.name.clone()).collect(),
            exists_at_start: run.consumers.iter().any(|spec| group_of(spec) == Some(name)),
            current: Protocol::of_member(members[0]).text().to_owned(),
            candidates: supported.map(|protocol| protocol.text().to_owned()).collect(),
        }
    };
    latest(consumers.iter().filter_map(|spec| group_of(spec)), |name| name).into_iter().map(thing).collect()
}
