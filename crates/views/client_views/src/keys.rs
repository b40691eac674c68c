//! The `keys` view of a simulation: the `keymap` picture for one producer and one topic.
//!
//! The names for captions are listed in the `keymap` crate.

use std::collections::BTreeMap;
use std::rc::Rc;

use engine::scenario::{ProducerSpec, Workload};
use engine::{Command, EventKind, NodeId};
use keymap::{Controls, Headline, KeyMap, Overlay};
use messages::{tr, trn};
use moves::actions;
use moves::actions::Verb;
use ordering::Order;
use picture::{Action, Area, ControlKind, Item, ItemId, Narration, Picture, Segment, Text, Tone, ViewChange, marks};
use viewkit::buttons::is_listed;
use viewkit::layout::Attention;
use viewkit::logs::Topic;
use viewkit::{
    Beat, Definition, Find, Input, Milestone, Offers, Press, Trace, click, explain, gap, header, live, verb_entry, why,
};

use crate::key_mapping::source::{self, Source};
use crate::key_mapping::{self, SECTION};

pub const LAYERS: &[&str] = &[];

pub const DEFINITION: Definition =
    Definition { keeps: key_mapping::needs, beats, has_clock: false, section: &SECTION, draw, measure };

/// How long keys take to slide, and a record to reach its partition.
const SLIDE_MILLIS: u32 = 1_000;
const RECORD_MILLIS: u32 = Beat::TRIP;
/// Records take display time only while they add a dot to one of the first keys.
const RECORDS_PER_PLACE_MAX: u32 = 3;
const PLACES_MAX: usize = 48;
/// Records that are sent within this time travel together.
const TOGETHER_MICROS: u64 = 150_000;
/// Entries in the menu that switches to another producer or topic.
const MENU_MAX: usize = 8;

fn beats(trace: &Trace<'_>) -> Vec<Beat> {
    let mut beats = Vec::new();
    let mut records: BTreeMap<(&str, u32), u32> = BTreeMap::new();
    let mut known: BTreeMap<(&str, &str), u32> = BTreeMap::new();
    let mut last_record = None;
    for event in trace.events {
        // Changes that can move keys get a slow beat and a key moment. Records get a short beat.
        let slide = Beat::at(event, SLIDE_MILLIS);
        match &event.kind {
            EventKind::PartitionsCreated { topic, before, after } => {
                let sentence = trn!(
                    after = *after,
                    "{topic} grew from {before} to {after} partition",
                    "{topic} grew from {before} to {after} partitions"
                );
                let milestone = Milestone::new(sentence, Tone::Accent).with_partition_count(*after);
                beats.push(Beat { key_moment: Some(milestone), ..slide });
            }
            EventKind::CommandApplied { command, .. } => match &**command {
                Command::Producer(spec) => {
                    let producer = trace.subject.label(&spec.name);
                    let client = crate::library::client(spec).name;
                    beats.push(slide.key_moment(tr!("{producer} started with {client}"), Tone::Accent).short(client));
                }
                Command::SetWorkload { .. } | Command::ResumeWorkload { .. } => {
                    // The same keys again change nothing by themselves, so the first record joins this beat.
                    beats.push(Beat::at(event, Beat::CHANGE));
                    last_record = Some((beats.len(), event.moment.time.0));
                }
                _ => {}
            },
            EventKind::MetadataRefreshed { client: NodeId::Producer { name }, topics, .. } => {
                // A refresh gets a beat only if it changes a partition count that the producer already knew.
                let changed = topics.iter().filter(|(topic, count)| {
                    known.insert((name, topic), *count).is_some_and(|before| before != *count)
                });
                if let Some((topic, count)) = changed.collect::<Vec<_>>().first() {
                    let sentence = trn!(
                        partitions = *count,
                        "{producer} learned that {topic} has {partitions} partition",
                        "{producer} learned that {topic} has {partitions} partitions",
                        producer = trace.subject.label(name)
                    );
                    beats.push(slide.key_moment(sentence, Tone::Good).short(tr!("New metadata")));
                }
            }
            EventKind::RecordPartitioned { record, partition, .. } => {
                // Only the first few records of a key in a partition add a dot, so later records get no beat.
                let place = (record.key_text.as_deref().unwrap_or_default(), partition.partition);
                let count = records.get(&place).copied().or((records.len() < PLACES_MAX).then_some(0));
                if let Some(count) = count.filter(|count| *count < RECORDS_PER_PLACE_MAX) {
                    records.insert(place, count + 1);
                    let now = event.moment.time.0;
                    let is_joined =
                        last_record.is_some_and(|(index, time)| index == beats.len() && now - time <= TOGETHER_MICROS);
                    beats.push(Beat::at(event, RECORD_MILLIS).joined(is_joined));
                    last_record = Some((beats.len(), now));
                }
            }
            EventKind::TopicCreated { .. } | EventKind::TopicDeleted { .. } if event.moment.time.0 > 0 => {
                beats.push(Beat::at(event, RECORD_MILLIS));
            }
            _ => {}
        }
    }
    beats
}

/// What the run adds to the key map: its headline, its records, and the producer's wait for new metadata.
struct RunOverlay<'a> {
    input: &'a Input<'a>,
    source: &'a Source<'a>,
    headline: explain::Headline,
}

impl Overlay for RunOverlay<'_> {
    fn headline(&self) -> Option<Headline> {
        let shown = &self.headline;
        let Narration { kind, mentions, severity, text } = header::narration(shown);
        // The key map's own second line is read out by itself.
        let is_own = mentions.is_empty() && shown.leading.as_ref().is_some_and(|own| key_mapping::is_own(own.kind));
        let label = if is_own { text } else { shown.sentence() };
        Some(Headline { kind, mentions, severity, result: shown.text.clone(), detail: shown.detail.clone(), label })
    }

    fn add_buttons(
        &self,
        picture: &mut Picture,
        areas: [Area; 2],
        texts: &dyn Fn([Area; 2]) -> Vec<Text>,
    ) -> [Area; 2] {
        let [headline, detail] = areas;
        let areas_of = |lines: why::Lines| [lines.headline, lines.detail.unwrap_or(detail)];
        let whole = why::Lines { headline, detail: Some(detail) };
        let (lines, buttons) = why::place(self.input, &self.headline, whole, &|lines| texts(areas_of(lines)));
        // The order of the controls is their order for the keyboard.
        picture.controls.splice(0..0, buttons);
        areas_of(lines)
    }

    fn records_in(&self, number: u32) -> Option<u64> {
        let run = self.input.run();
        let state = run.snapshot.partition(self.source.topic, number)?;
        let partition = engine::event::TopicPartition { topic: self.source.topic.into(), partition: number };
        Some(explain::record_count(run.timeline().evidence(), &partition, state))
    }

    fn partition_name(&self, number: u32) -> Option<String> {
        Some(self.input.run().partition_name(self.source.topic, number))
    }

    fn draw_wait(&self, picture: &mut Picture, line: Area) -> Area {
        if !self.input.shows_future {
            return line;
        }
        let run = self.input.run();
        let producer = run.snapshot.producers.iter().rfind(|producer| &*producer.name == self.source.name);
        let wait = producer.and_then(|it| flow::waits::metadata_refresh(run, it, &Topic::new(run, self.source.topic)));
        let Some(wait) = wait else { return line };
        let (area, rest) = line.split_right((line.width * 0.36).clamp(130.0, 320.0), gap::LARGE);
        wait.draw(picture, self.input, area.inset(0.0, -3.0));
        rest
    }
}

fn measure(input: &Input<'_>) -> f32 {
    let sources = key_mapping::sources(&input.scene());
    let source = source::focused(&sources, input.subject.focus.as_deref());
    source.map_or(viewkit::SIZE_MIN.height, |source| key_map(input, source, &sources).measure(input.size.width))
}

/// The setting for a topic's partition count. It changes the scenario, so it cannot reach a count that a command sets.
fn count_setting(input: &Input<'_>, source: &Source<'_>) -> Option<String> {
    let setting = if source.is_first_topic { "partitions".to_owned() } else { format!("partitions.{}", source.topic) };
    let count = (Topic::new(input.run(), source.topic).lane_count() as u32).max(source.mapping.partitions);
    (source.declared_partitions == Some(count) && input.subject.may_adjust(&setting)).then_some(setting)
}

fn key_map(input: &Input<'_>, source: &Source<'_>, sources: &[Source<'_>]) -> KeyMap {
    let run = input.run();
    let keys_setting = live::setting(input, "keys", &ItemId::producer(source.name));
    let mut map = key_mapping::of(&input.scene(), source, sources);
    map.keys.iter_mut().for_each(|key| key.style = run.keys.of(Some(&key.text)));
    let mut producer = source.producer(&input.subject.viewpoint());
    let live_client = live::offered(input, "client", &ItemId::producer(source.name));
    if let Some(setting) = &live_client {
        producer.client_setting.clone_from(setting);
    }
    // A switch also reaches a producer that the user has restarted.
    let is_declared = source.is_declared
        || (input.subject.declares_added && run.scenario.producers.iter().any(|spec| spec.name == source.name));
    // A live setting restarts the producer, so it must be running.
    let is_changeable = live_client.map_or(is_declared, |setting| live::current(input, &setting).is_some());
    let controls = Controls {
        client: is_changeable && input.subject.may_adjust(&producer.client_setting),
        partitions: count_setting(input, source).is_some()
            || (input.subject.may_adjust("commands") && is_listed(input.subject, Verb::AddPartition)),
        keys: is_changeable && source.workload.is_some() && input.subject.may_adjust(&keys_setting),
    };
    let attention = Attention::new(input);
    let ranked =
        map.keys.iter().enumerate().filter_map(|(place, key)| Some((attention.rank(&ItemId::key(&key.text))?, place)));
    let mut attended = Vec::from_iter(ranked);
    attended.order();
    KeyMap {
        attended: attended.into_iter().map(|(_, place)| map.keys[place].text.clone()).collect(),
        controls,
        producer: Some(producer),
        reserved_partitions: Topic::new(run, source.topic).lane_count() as u32,
        shows_reserved: input.shows_future,
        // Keys that a control can move need their columns before they move.
        may_wrap: !controls.client && !controls.partitions,
        follows_switch: input.subject.options.follows_switch,
        ..map
    }
}

fn draw(input: &Input<'_>) -> Picture {
    // Without a producer that sends keys, the view shows a notice instead.
    let sources = key_mapping::sources(&input.scene());
    let Some(source) = source::focused(&sources, input.subject.focus.as_deref()) else { return notice(input, None) };
    let map = key_map(input, source, &sources);
    if map.keys.is_empty() {
        return notice(input, Some(source));
    }

    // The key map draws the picture, and the run adds its headline and its menus.
    let overlay = RunOverlay { input, source, headline: input.headline() };
    let mut picture = map.draw_with(input.size, &overlay);
    add_menus(&mut picture, input, source, &sources);

    // Point the key field at this producer, and the stepper at this topic's setting. Without such a setting, the
    // stepper can only add a partition by command.
    for control in &mut picture.controls {
        if let ControlKind::Field { setting, .. } = &mut control.kind {
            *setting = live::setting(input, setting, &ItemId::producer(source.name));
        }
        let ControlKind::Stepper { less, more, .. } = &mut control.kind else { continue };
        let Some(setting) = count_setting(input, source) else {
            *less = live::remove_partition(input, source.topic, source.mapping.partitions);
            *more = growth(input, source);
            control.name = Some(Press::growing(source.topic));
            continue;
        };
        for action in less.iter_mut().chain(more) {
            if let Action::Set(name, _) = action {
                name.clone_from(&setting);
            }
        }
    }
    picture
}

/// The command that adds one partition.
fn growth(input: &Input<'_>, source: &Source<'_>) -> Option<Action> {
    if source.mapping.partitions >= engine::limits::PARTITIONS_MAX {
        return None;
    }
    let offers = Offers::of(input, |state| actions::topic(state, source.topic));
    offers.action(Verb::AddPartition)
}

/// Lets the producer's and the topic's name switch the focus, and the topic's name add a partition.
fn add_menus(picture: &mut Picture, input: &Input<'_>, source: &Source<'_>, sources: &[Source<'_>]) {
    let others = |name: fn(&Source<'_>) -> String| {
        let mut names: Vec<String> = sources.iter().filter(|other| other.has_keys).map(name).collect();
        names.order();
        names.dedup();
        names.retain(|other| *other != name(source));
        let entry = |name: String| {
            let label = input.subject.label(&name);
            Segment::new(tr!("Show {name}", name = label), Action::View(ViewChange::Focus(name.clone())))
                .named(Press::FOCUS.with(&name))
        };
        names.into_iter().take(MENU_MAX).map(entry).collect::<Vec<_>>()
    };
    let mut topics = others(|source| source.topic.to_owned());
    if let Some(grow) = growth(input, source) {
        topics.insert(0, verb_entry(Verb::AddPartition, grow));
    }
    let producers = others(|source| source.name.to_owned());
    for (id, menu) in [(ItemId::producer(source.name), producers), (ItemId::topic(source.topic), topics)] {
        if let Some(item) = picture.items.iter_mut().find(|item| item.id == id.to_string()) {
            *item = Rc::new(menu.into_iter().fold((**item).clone(), Item::offers));
        }
    }
}

/// Says what is missing, and offers a producer with keys.
fn notice(input: &Input<'_>, source: Option<&Source<'_>>) -> Picture {
    // The heading names what is missing: keys, a producer or a topic.
    let snapshot = input.run().snapshot;
    let first = snapshot.user_topics().next().map(|topic| &*topic.name);
    let existing = source.map(|source| source.topic).or(first);
    let topic = existing.unwrap_or("events").to_owned();
    let heading = match source {
        Some(source) => tr!("{producer} sends no keys to {topic}", producer = input.subject.label(source.name)),
        None if existing.is_some() => tr!("No producer sends keys").to_owned(),
        None => tr!("There is no topic yet").to_owned(),
    };

    // The offer creates the topic if needed. It gives the focused producer a keyed workload, or adds a new producer.
    let create = existing.is_none().then(|| actions::new_topic(snapshot, &topic, 3));
    let keys = (1..=6).map(|number| format!("user-{number}")).collect();
    let every = Some(engine::Duration::from_millis(500));
    let workload = Some(Workload { topic, keys, every, value: Some("login".to_owned()), ..Workload::default() });
    let send = match source {
        Some(source) if input.subject.focus.is_some() => {
            Command::SetWorkload { producer: source.name.to_owned(), workload }
        }
        _ => Command::Producer(ProducerSpec {
            name: "keyed-producer".to_owned(),
            client: "java".to_owned(),
            configs: BTreeMap::new(),
            workload,
            ..Default::default()
        }),
    };
    let commands: Vec<Command> = create.into_iter().chain([send]).collect();
    let offer = Press::ADD_KEYED_PRODUCER.entry(tr!("Send records with keys"), click::run(&commands));
    let offer = input.subject.may_adjust("commands").then_some(offer);
    marks::notice(input.size, &heading, tr!("This view shows which partition each key goes to."), offer)
}
