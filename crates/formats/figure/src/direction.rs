//! Works out what the lines that direct the picture mean for one section.

use course::Diagnostic;
use picture::{Direction, ItemId};

use crate::limits;
use crate::names::{self, is_one_of, usual};
use crate::options::Options;
use crate::problem::Reporter;
use crate::story::{Effect, Story, Thing, find};
use crate::syntax::{Value, items};
use crate::verbs::Role;
use crate::vocabulary::{PANELS, View};

const CHART: &str = "chart";
const KEYWORDS: [&str; 5] = ["view", "hide", "show", "spotlight", CHART];
const KINDS: [&str; 6] = ["producers", "consumers", "clients", "groups", "topics", "brokers"];
/// The figure's options that belong to its first view.
const OF_VIEW: &str = "layers show focus select find lead headline";

pub fn keyword(word: &str) -> Option<&'static str> {
    KEYWORDS.into_iter().find(|keyword| is_one_of(word, keyword))
}

/// Returns the story as the picture of a section knows it: without the lines from `end` on, and in its latest view.
pub fn above(story: &Story, end: usize) -> Story {
    let mut known = story.clone();
    known.acts.retain(|act| act.place.line < end);
    known.directions.retain(|written| written.place.line < end);
    known.options.0.retain(|option| option.place.line < end);
    known.brokers.retain(|broker| broker.place.line < end);
    for written in &known.directions {
        let Effect::View(view, options) = &written.effect else { continue };
        known.view = view;
        known.options.0.retain(|option| option.place.line > written.place.line || !is_one_of(&option.name, OF_VIEW));
        known.options.0.splice(0..0, options.0.iter().cloned());
    }
    known
}

/// Applies the `hide` and `show` lines of a story's latest view to a list of layers or panels, whose names are `known`.
pub fn adjust(story: &Story, shown: &mut Vec<String>, known: &str) {
    let since = story.directions.iter().rposition(|written| matches!(written.effect, Effect::View(..))).unwrap_or(0);
    for written in &story.directions[since..] {
        let (Effect::Hide(names) | Effect::Show(names)) = &written.effect else { continue };
        for name in known.split_whitespace().filter(|name| names.items.iter().any(|item| is_one_of(item, name))) {
            shown.retain(|own| own != name);
            if matches!(written.effect, Effect::Show(_)) {
                shown.push(name.to_owned());
            }
        }
    }
}

/// Returns the values of a story's latest chart, unless `hide chart` has removed that.
pub fn charted(story: &Story) -> Option<Value> {
    let names_chart = |names: &Value| names.items.iter().any(|name| is_one_of(name, CHART));
    let mut latest = None;
    let mut is_hidden = false;
    for written in &story.directions {
        match &written.effect {
            Effect::Chart(names) => {
                latest = Some(names.clone());
                is_hidden = false;
            }
            Effect::Hide(names) if names_chart(names) => is_hidden = true,
            Effect::Show(names) if names_chart(names) => is_hidden = false,
            _ => {}
        }
    }
    if is_hidden { None } else { latest }
}

/// Returns what is hidden and what is in the spotlight in a section. `None` is a figure without sections.
pub fn of(story: &Story, section: Option<usize>) -> Direction {
    let lines = story.lines_of(section);
    let hidden = hidden_above(story, lines.end);

    // A thing keeps its room if any section of this view shows it, so that the layout holds still.
    let view_line = |end: usize| {
        let mut earlier = story.directions.iter().filter(|written| written.place.line < end);
        earlier.rfind(|written| matches!(written.effect, Effect::View(..))).map(|written| written.place)
    };
    let ends = (0..story.section_lines.len()).map(|other| story.lines_of(Some(other)).end);
    let mut unused = hidden.clone();
    for end in ends.filter(|end| view_line(*end) == view_line(lines.end)) {
        let there = if unused.is_empty() { Vec::new() } else { hidden_above(story, end) };
        unused.retain(|thing| there.contains(thing));
    }

    // A section's own spotlight replaces the one above the first section.
    let lit = |lines: std::ops::Range<usize>| {
        let own = story.directions.iter().filter(|written| lines.contains(&written.place.line));
        let names =
            own.filter_map(|written| if let Effect::Spotlight(names) = &written.effect { Some(names) } else { None });
        Vec::from_iter(names.flat_map(|names| &names.items).flat_map(|name| lit_things(story, name)))
    };
    let own = lit(lines);
    let spotlight = if own.is_empty() { lit(story.lines_of(None)) } else { own };
    Direction { hidden, unused, spotlight }
}

/// The things that are hidden once the lines above `end` have taken effect.
fn hidden_above(story: &Story, end: usize) -> Vec<ItemId> {
    // What is first mentioned further down appears with its step.
    let is_ahead = |thing: &ItemId| first_line(story, thing) >= end;
    let mut hidden = Vec::from_iter(clients(story).chain(topics(story)).filter(is_ahead));
    for written in story.directions.iter().filter(|written| written.place.line < end) {
        let named = |names: &Value| Vec::from_iter(names.items.iter().flat_map(|name| things(story, name)));
        match &written.effect {
            // These views draw nothing outside the brokers.
            Effect::View(next, _) if is_one_of(usual(next.spellings), "cluster replication storage") => {
                hidden.retain(|thing| !matches!(thing, ItemId::Broker(_)))
            }
            Effect::View(..) => {}
            Effect::Hide(names) => hidden.extend(named(names)),
            Effect::Show(names) => {
                let shown = named(names);
                hidden.retain(|thing| !shown.contains(thing));
            }
            Effect::Spotlight(_) | Effect::Chart(_) => {}
        }
    }

    // A group is drawn for as long as one of its members is.
    hidden.retain(|thing| !matches!(thing, ItemId::Group(_)));
    let is_empty = |group: &&str| members(story, group).all(|member| hidden.contains(&member));
    let groups = Vec::from_iter(group_names(story).filter(is_empty).map(ItemId::group));
    [hidden, groups].concat()
}

/// Whether a `show` line names a panel.
pub fn shows_panel(story: &Story) -> bool {
    let is_panel = |name: &String| is_one_of(name, PANELS);
    story.directions.iter().any(|it| matches!(&it.effect, Effect::Show(names) if names.items.iter().any(is_panel)))
}

/// Whether a `hide` line names more than layers and panels.
pub fn hides_things(story: &Story) -> bool {
    let is_thing = |name: &String| !things(story, name).is_empty();
    story.directions.iter().any(|it| matches!(&it.effect, Effect::Hide(names) if names.items.iter().any(is_thing)))
}

/// The number of the line that first mentions a client or a topic.
fn first_line(story: &Story, thing: &ItemId) -> usize {
    let (role, declared, name) = match thing {
        ItemId::Producer(name) => (Role::Producer, &story.producers, name),
        ItemId::Consumer(name) => (Role::Consumer, &story.consumers, name),
        ItemId::Topic(name) => (Role::Topic, &story.topics, name),
        _ => return 0,
    };
    let mut lines = Vec::from_iter(find(declared, name).map(|thing| thing.place.line));
    lines.extend(story.acts_of(role, name).map(|act| act.place.line));
    if role == Role::Topic {
        let is_named = |own: &String| story.target(own).0 == name;
        let clients = story.producers.iter().chain(&story.consumers).flat_map(|client| &client.options.0);
        let settings = clients.chain(story.acts.iter().flat_map(|act| &act.options.0));
        let uses = settings.filter(|it| is_one_of(&it.name, "topic topics assign to"));
        lines.extend(uses.filter(|it| it.value.items.iter().any(is_named)).map(|it| it.place.line));
        lines.extend(story.partitions.iter().filter(|it| is_named(&it.name)).map(|it| it.place.line));
    }
    lines.into_iter().min().unwrap_or(0)
}

fn ids(things: &[Thing], id: fn(&str) -> ItemId) -> impl Iterator<Item = ItemId> {
    things.iter().map(move |thing| id(&thing.name))
}

fn clients(story: &Story) -> impl Iterator<Item = ItemId> {
    ids(&story.producers, ItemId::producer).chain(ids(&story.consumers, ItemId::consumer))
}

fn topics(story: &Story) -> impl Iterator<Item = ItemId> {
    ids(&story.topics, ItemId::topic)
}

fn group_names(story: &Story) -> impl Iterator<Item = &str> {
    ordering::set(story.consumers.iter().filter_map(|consumer| consumer.options.of_consumer().group)).into_iter()
}

fn members<'a>(story: &'a Story, group: &'a str) -> impl Iterator<Item = ItemId> {
    let own = story.consumers.iter().filter(move |consumer| consumer.options.of_consumer().group == Some(group));
    own.map(|consumer| ItemId::consumer(&consumer.name))
}

/// The things that a name stands for. A group stands for its members too.
fn things(story: &Story, name: &str) -> Vec<ItemId> {
    let with_members = |group| Vec::from_iter(members(story, group).chain([ItemId::group(group)]));
    let own = [ItemId::producer(name), ItemId::consumer(name), ItemId::topic(name)];
    let mut found = Vec::from_iter(clients(story).chain(topics(story)).filter(|thing| own.contains(thing)));
    found.extend(group_names(story).filter(|group| *group == name).flat_map(with_members));
    found.extend(names::broker(name).filter(|id| story.broker_ids.contains(id)).map(ItemId::Broker));
    if let (topic, Some(number)) = story.target(name)
        && find(&story.topics, topic).is_some_and(|topic| number < story.partition_count(topic) || story.grows())
    {
        found.push(ItemId::Partition(name.to_owned()));
    }
    match KINDS.into_iter().find(|kind| found.is_empty() && is_one_of(name, kind)) {
        Some("producers") => ids(&story.producers, ItemId::producer).collect(),
        Some("consumers") => ids(&story.consumers, ItemId::consumer).collect(),
        Some("clients") => clients(story).collect(),
        Some("groups") => group_names(story).flat_map(with_members).collect(),
        Some("topics") => topics(story).collect(),
        Some(_) => story.broker_ids.iter().copied().map(ItemId::Broker).collect(),
        None => found,
    }
}

/// A spotlight can also be on a key.
fn lit_things(story: &Story, name: &str) -> Vec<ItemId> {
    let mut found = things(story, name);
    found.extend(keys(story).find(|key| *key == name).map(|key| ItemId::Key(key.clone())));
    found
}

fn keys(story: &Story) -> impl Iterator<Item = &String> {
    let declared = story.topics.iter().chain(&story.partitions).map(|thing| &thing.options);
    let all = declared.chain(story.acts.iter().map(|act| &act.options)).chain([&story.options]);
    all.flat_map(|options| &options.0).filter(|setting| setting.name == "keys").flat_map(|it| &it.value.items)
}

/// Reports the names that mean nothing.
pub fn check(story: &Story, report: &mut Reporter) {
    let mut view = story.view;
    for written in &story.directions {
        let checked = match &written.effect {
            Effect::View(next, options) => {
                view = next;
                check_layers(next, options)
            }
            Effect::Hide(names) | Effect::Show(names) => {
                let details =
                    Vec::from_iter(view.layers.split_whitespace().chain(PANELS.split_whitespace()).chain([CHART]));
                let is_known = |name: &str| details.iter().any(|it| is_one_of(name, it)) || is_thing(story, name);
                check_names(story, names, &is_known, &details)
            }
            Effect::Spotlight(names) => {
                let keys = Vec::from_iter(keys(story).map(String::as_str));
                check_names(story, names, &|name| keys.contains(&name) || is_thing(story, name), &keys)
            }
            Effect::Chart(names) if names.items.len() > limits::CHARTED => {
                let message = format!("A chart can have at most {} values.", limits::CHARTED);
                Err(names.place.problem(message, "Plot the others in the next step."))
            }
            Effect::Chart(_) => Ok(()),
        };
        report.take(checked);
    }
}

fn is_thing(story: &Story, name: &str) -> bool {
    KINDS.iter().any(|kind| is_one_of(name, kind)) || !things(story, name).is_empty()
}

fn check_layers(view: &View, options: &Options) -> Result<(), Diagnostic> {
    let Some(layers) = options.of_figure().layers else { return Ok(()) };
    let known = format!("all none {}", view.layers);
    let Some(unknown) = items(Some(layers)).iter().find(|layer| !is_one_of(layer, &known)) else { return Ok(()) };
    let message = format!("\"{unknown}\" is not a layer of the {} view.", usual(view.spellings));
    Err(layers.place.problem(message, names::suggest(unknown, &Vec::from_iter(known.split_whitespace()))))
}

/// `others` are the names that the line takes besides those of things.
fn check_names(
    story: &Story,
    names: &Value,
    is_known: &dyn Fn(&str) -> bool,
    others: &[&str],
) -> Result<(), Diagnostic> {
    let Some(unknown) = names.items.iter().find(|name| !is_known(name)) else { return Ok(()) };
    let declared = [&story.producers, &story.consumers, &story.topics].into_iter().flatten();
    let brokers = Vec::from_iter(story.broker_ids.iter().map(|id| format!("broker-{id}")));
    let mut known = Vec::from_iter(declared.map(|thing| thing.name.as_str()).chain(group_names(story)));
    known.extend(brokers.iter().map(String::as_str).chain(KINDS).chain(others.iter().copied()));
    Err(names.place.problem(format!("The figure has nothing named \"{unknown}\"."), suggest::hint(unknown, known)))
}
