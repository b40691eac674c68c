//! The playground's Add menu. Each entry has a short form, which generates one line of the script.
//! The script is the editable text that describes the playground's simulation.

use std::collections::BTreeSet;

use engine::limits::PARTITIONS_MAX;
use engine::{InputError, Snapshot};
use figure::script::{Pace, quote};
use moves::actions::Starts;
use moves::variation;
use player::Player;

use crate::cards::{MEMBERS_MAX, SAMPLE_KEYS};
use crate::fields::{self, Entry, Field, Property, invalid};
use crate::{commands, names};

const TOPIC_NAMES: [&str; 3] = ["orders", "payments", "events"];
const STREAMING: &str = "streaming";
const TRANSACTIONAL: &str = "transactional";
const ISOLATION: Property = Property::Config("isolation.level");
const RESET: Property = Property::Config("auto.offset.reset");

/// A kind of item that the user can add to a running cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Addition {
    Topic,
    Producer,
    Consumer,
    Group,
    ShareGroup,
    Pipeline,
    Broker,
}

/// An entry of the menu.
#[derive(Clone, Copy, Debug)]
pub struct MenuEntry {
    pub addition: Addition,
    /// The keyword that declares this kind of item in the script.
    pub keyword: &'static str,
    pub title: &'static str,
    pub description: &'static str,
}

const fn entry(addition: Addition, [keyword, title, description]: [&'static str; 3]) -> MenuEntry {
    MenuEntry { addition, keyword, title, description }
}

pub const MENU: [MenuEntry; 7] = [
    entry(Addition::Topic, ["topic", "Topic", "Stores records in partitions"]),
    entry(Addition::Producer, ["producer", "Producer", "Writes records to a topic"]),
    entry(Addition::Consumer, ["consumer", "Consumer", "Reads on its own, or joins a group"]),
    entry(Addition::Group, ["group", "Consumer group", "Splits partitions among its members"]),
    entry(Addition::ShareGroup, ["share-group", "Share group", "Distributes records like a queue"]),
    entry(Addition::Pipeline, ["pipeline", "Pipeline", "Reads one topic and writes to another"]),
    entry(Addition::Broker, ["broker", "Broker", "Joins the cluster with no replicas"]),
];

/// Returns the script line that each menu entry generates with its default values.
pub fn default_lines(player: &Player) -> Vec<String> {
    MENU.iter().filter_map(|entry| Form::new(entry.addition, player).line(player).ok()).collect()
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Form {
    pub addition: Addition,
    fields: Vec<Field>,
    edited: Vec<Property>,
}

impl Form {
    /// Creates a form whose default values are valid at the current time.
    pub fn new(addition: Addition, player: &Player) -> Form {
        let (snapshot, taken) = (&with_new_topics(player), &names::taken(player));
        let name = |usual: &[&str]| Property::Name.text("Name", unused(usual, taken), "");
        let topic = match proposed_topic(addition, player, snapshot) {
            Some(topic) => fields::topic_list(snapshot, topic),
            None => Property::Topic.text("Topic", unused(&TOPIC_NAMES, taken), ""),
        };
        let members = Property::Members.number("Members", 2);
        // Without a level of its own, a new member copies that of its group.
        let isolation = || {
            ISOLATION.list(
                "Isolation",
                "",
                &[("", "Default"), ("read_uncommitted", "read_uncommitted"), ("read_committed", "read_committed")],
            )
        };
        let reset = || RESET.list("Offset reset", "earliest", &[("earliest", "earliest"), ("", "latest (default)")]);
        let fields = match addition {
            Addition::Topic => vec![
                name(&TOPIC_NAMES),
                Property::Partitions.number("Partitions", 3),
                Property::ReplicationFactor.number("Replicas", usable_brokers(snapshot).min(3)),
            ],
            Addition::Producer => vec![
                name(&["web-shop", "mobile-app", "checkout", "app"]),
                Property::Mode.list(
                    "Sends",
                    STREAMING,
                    &[(STREAMING, "Continuously"), ("idle", "By hand"), (TRANSACTIONAL, "In transactions")],
                ),
                Property::Library.list("Library", "java", &Vec::from_iter(views::libraries::choices("java"))),
                topic,
                Property::Keys.text("Keys", SAMPLE_KEYS, "No keys"),
                Property::Rate.text("Rate", "every 1 s", "6000/s"),
            ],
            Addition::Consumer => {
                let groups = snapshot.consumers.iter().filter_map(|it| Some(&*it.membership.as_ref()?.group));
                let choices = BTreeSet::from_iter(groups.map(|group| (group, group)).chain([("", "None")]));
                let name = Property::Name.text("Name", member_names("A", 1, taken), "");
                vec![name, Property::Group.list("Group", "", &Vec::from_iter(choices)), topic, reset(), isolation()]
            }
            Addition::Group => vec![name(&["billing", "shipping", "analytics"]), topic, members, reset(), isolation()],
            Addition::ShareGroup => vec![name(&["workers"]), topic, members, reset()],
            Addition::Pipeline => vec![
                name(&["enricher"]),
                topic,
                Property::Output.text("Output", unused(&["results"], taken), ""),
                reset(),
                Property::Mode.list(
                    "Delivery",
                    TRANSACTIONAL,
                    &[(TRANSACTIONAL, "Exactly once"), (STREAMING, "At least once")],
                ),
            ],
            Addition::Broker => vec![Property::Name.number("Id", next_broker(player, snapshot) as usize)],
        };
        Form { addition, fields, edited: Vec::new() }
    }

    /// Copies the user's input from an earlier form, except choices that no longer exist.
    #[must_use]
    pub fn with_edits_of(mut self, earlier: &Form) -> Form {
        earlier.edited.iter().for_each(|property| self.set(*property, earlier.value(*property).to_owned()));
        self
    }

    /// Returns the fields to show. Some fields depend on the values of other fields.
    pub fn fields(&self) -> impl Iterator<Item = &Field> {
        let is_idle = self.addition == Addition::Producer && self.value(Property::Mode) != STREAMING;
        let has_topic = !is_idle && self.value(Property::Group).is_empty();
        self.fields.iter().filter(move |field| {
            has_topic || !matches!(field.property, Property::Topic | Property::Keys | Property::Rate | RESET)
        })
    }

    pub fn set(&mut self, property: Property, value: String) {
        let Some(field) = self.fields.iter_mut().find(|field| field.property == property) else { return };
        if !matches!(&field.entry, Entry::List(choices) if choices.iter().all(|(own, _)| *own != value)) {
            field.value = value;
            self.edited.extend((!self.edited.contains(&property)).then_some(property));
        }
    }

    fn value(&self, property: Property) -> &str {
        self.fields.iter().find(|field| field.property == property).map_or("", |field| field.value.trim())
    }

    /// Returns the script line to pass to [`crate::Workbench::make`].
    ///
    /// # Errors
    ///
    /// Fails if a value is invalid or the name is already used.
    pub fn line(&self, player: &Player) -> Result<String, InputError> {
        let (snapshot, mut taken, name) = (&with_new_topics(player), names::taken(player), self.value(Property::Name));
        if self.addition != Addition::Broker {
            names::check(name, &taken)?;
        }
        taken.insert(name.to_owned());
        // The script creates a missing topic when the topic is first mentioned.
        let topic = |property| match self.value(property) {
            topic if fields::topics(snapshot).any(|known| known == topic) => Ok(quote(topic)),
            topic => names::check(topic, &taken).map(|()| topic.to_owned()),
        };
        let count = |property, noun, most| fields::count(self.value(property), noun, most);
        let members =
            |like| count(Property::Members, "members", MEMBERS_MAX).map(|count| member_names(like, count, &taken));
        let client = match self.value(Property::Library) {
            "java" => String::new(),
            library => format!(" client={}", quote(library)),
        };
        let transactional = if self.value(Property::Mode) == TRANSACTIONAL { " transactional" } else { "" };
        let isolation = match self.value(ISOLATION) {
            "" => String::new(),
            level => format!(" isolation={level}"),
        };
        let reset = match self.value(RESET) {
            "" => String::new(),
            policy => format!(" reset={policy}"),
        };
        Ok(match self.addition {
            Addition::Topic => {
                let partitions = count(Property::Partitions, "partitions", PARTITIONS_MAX as usize)?;
                let replicas = count(Property::ReplicationFactor, "replicas", usable_brokers(snapshot))?;
                format!("topic {name} partitions={partitions} replicas={replicas}")
            }
            Addition::Producer if self.value(Property::Mode) == STREAMING => {
                format!("{name} send {} {}{client}", topic(Property::Topic)?, self.stream()?)
            }
            Addition::Producer => format!("producer {name}{transactional}{client}"),
            Addition::Consumer => match self.value(Property::Group) {
                "" => format!("consumer {name} topics={}{reset}{isolation}", topic(Property::Topic)?),
                group => format!("{name} join group={}{isolation}", quote(group)),
            },
            Addition::Group => {
                format!("group {} name={name} topics={}{reset}{isolation}", members("A")?, topic(Property::Topic)?)
            }
            Addition::ShareGroup => {
                format!("share-group {} name={name} topics={}{reset}", members("worker")?, topic(Property::Topic)?)
            }
            Addition::Pipeline if self.value(Property::Topic) == self.value(Property::Output) => {
                return Err(invalid("The pipeline would read its own output. Choose another output topic."));
            }
            Addition::Pipeline => {
                let (input, output) = (topic(Property::Topic)?, topic(Property::Output)?);
                // The default prefix is the group's name, which is also the member's: "enricher-enricher".
                let prefix = if transactional.is_empty() { "" } else { " app.transactional.id.prefix=tx-" };
                format!("pipeline {name} from={input} to={output}{reset}{transactional}{prefix}")
            }
            Addition::Broker => {
                let id = name.parse::<u32>().ok().filter(|id| snapshot.brokers.iter().all(|broker| broker.id != *id));
                format!(
                    "broker {}",
                    id.ok_or_else(|| invalid("Enter a whole number that no other broker uses as its id."))?
                )
            }
        })
    }

    /// Formats the keys and the rate as arguments for a `send` line in the script.
    fn stream(&self) -> Result<String, InputError> {
        let keys = Vec::from_iter(fields::items(self.value(Property::Keys)).iter().map(|key| quote(key))).join(",");
        let pace = match fields::pace(self.value(Property::Rate))? {
            Some(Pace::PerSecond(rate)) => format!("rate={rate}/s"),
            Some(Pace::Every(interval)) => format!("every={}", fields::duration_text(interval).replace([' ', ','], "")),
            None => return Err(invalid("Enter a rate, such as 6000/s or every 2.5 ms.")),
        };
        // Without `keys=`, a quoted string after the topic would be parsed as a record value.
        let name = if keys.starts_with('"') { "keys=" } else { "" };
        Ok(format!("{name}{keys} {pace}").trim_start().to_owned())
    }
}

/// Returns the first unused name in `usual`. If all are used, a number is appended to the last name. There is no hyphen
/// before the number, because the name would then look like a partition.
fn unused(usual: &[&str], taken: &BTreeSet<String>) -> String {
    let numbered = usual.last().into_iter().flat_map(|stem| (2..).map(move |number: u32| format!("{stem}{number}")));
    usual.iter().map(ToString::to_string).chain(numbered).find(|name| !taken.contains(name)).unwrap_or_default()
}

/// Returns `count` unused member names, separated by commas. If `like` is a single letter, the names are letters.
/// Otherwise they are numbered.
fn member_names(like: &str, count: usize, taken: &BTreeSet<String>) -> String {
    let names = (like.len() > 1).then(|| format!("{like}-1")).into_iter().chain(variation::names_after(like));
    Vec::from_iter(names.filter(|name| !taken.contains(name)).take(count)).join(",")
}

/// Returns the current state, including topics whose creation is still in progress.
fn with_new_topics(player: &Player) -> Snapshot {
    Snapshot { topics: commands::settled(player.timeline(0)).snapshot(0).topics, ..player.snapshot(0, 0) }
}

fn usable_brokers(snapshot: &Snapshot) -> usize {
    snapshot.brokers.iter().filter(|broker| !broker.is_fenced).count().max(1)
}

/// Returns the highest broker id plus one. Brokers that join later in the run are included.
fn next_broker(player: &Player, snapshot: &Snapshot) -> u32 {
    let started = player.timeline(0).commands().iter().filter_map(|timed| match *timed.command {
        engine::Command::StartBroker { broker } => Some(broker),
        _ => None,
    });
    snapshot.brokers.iter().map(|broker| broker.id).chain(started).max().unwrap_or(0).saturating_add(1)
}

/// Returns the first topic that has no client of this kind yet. The fallback is the first topic.
fn proposed_topic<'a>(addition: Addition, player: &Player, snapshot: &'a Snapshot) -> Option<&'a str> {
    let starts = Starts::new(player.timeline(0).scenario(), player.timeline(0).commands());
    let used: Vec<String> = if addition == Addition::Producer {
        let workloads = snapshot.producers.iter().filter_map(|it| starts.last_workload(&it.name, snapshot.moment));
        workloads.map(|workload| workload.topic).collect()
    } else {
        let specs = snapshot.consumers.iter().filter_map(|it| starts.consumer(&it.name, snapshot.moment));
        specs.flat_map(|spec| [spec.subscribe, spec.assign]).flatten().collect()
    };
    fields::topics(snapshot).min_by_key(|topic| used.iter().any(|other| other == topic))
}
