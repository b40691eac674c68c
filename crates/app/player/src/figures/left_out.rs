//! Warns about items that appear in a figure's text but are missing from its picture, even at the maximum height.
//! An exercise is a figure with steps, questions or goals. Each of these is one section of the exercise.

use course::{Diagnostic, Severity};
use engine::event::TopicPartition;
use engine::{Command, Scenario};
use figure::exercise::Exercise;
use figure::{Figure, Look, Note, Words};
use picture::{Item, ItemId, Omission, Picture, Shape, font};
use slices::at_once;
use views::View;

use super::exercise::slides::run_of;
use super::keys::{key_map, key_map_height, key_map_picture};
use super::lettering::is_scaled_down;
use super::notes::target;
use super::room;
use super::run::FigureRun;
use super::sketches::{COLUMN, LetteredSketch};
use crate::player::Player;

const NAMES_MAX: usize = 4;

/// Returns the warnings for the figure's initial picture.
pub fn warnings(figure: &Figure) -> Vec<Diagnostic> {
    if let Some(written) = figure.sketch() {
        let width = room::width(figure);
        let sketch::Drawing { picture, compromises } = sketch::draw(&written.sketch, width);
        let mut warnings = Vec::from_iter(compromises.into_iter().map(|it| written.warning(it, COLUMN as u32)));
        warnings.dedup();
        if figure.height_max().is_some()
            && let Some(whole) = LetteredSketch::of(figure)
        {
            let size = room::of_picture(figure, whole.height(width), false);
            warnings.extend(of_scale(figure, &whole.picture(size)));
        }
        return [warnings, of_notes(&figure.words(None), &picture)].concat();
    }
    if figure.is_key_map() {
        return of_key_map(figure);
    }
    FigureRun::new(figure, &[]).map(|run| of_run(figure, &run)).unwrap_or_default()
}

/// Returns the warnings for the last picture of each section of an exercise.
pub fn of_exercise(exercise: &Exercise) -> Vec<Diagnostic> {
    let Exercise { figure, sections, .. } = exercise;
    let mut warnings = Vec::new();
    for (index, section) in sections.iter().enumerate() {
        let Ok(mut run) = run_of(exercise, Some(index), &section.result) else { continue };
        // Declared items may first appear in a later section, so only the last picture must show all of them.
        if index + 1 == sections.len() {
            warnings.extend(of_run(figure, &run));
            break;
        }
        run.words.notes.drain(..figure.words(None).notes.len());
        if !run.words.notes.is_empty() || !run.compiled.look.direction.spotlight.is_empty() {
            let picture = result(figure, &run, &at_once(run.open()));
            warnings.extend(of_notes(&run.words, &picture));
            warnings.extend(of_spotlight(&run, &picture));
        }
    }
    warnings
}

fn result(figure: &Figure, run: &FigureRun, player: &Player) -> Picture {
    let needed = run.height(player, room::width(figure));
    player.sketch(player.runs.position(), room::of_picture(figure, needed, run.compiled.has_actions))
}

fn of_key_map(figure: &Figure) -> Vec<Diagnostic> {
    let (Ok(map), words) = (key_map(figure, &[], None), figure.words(None)) else { return Vec::new() };
    let needed = key_map_height(&map, &words, room::width(figure));
    let picture = key_map_picture(&map, &words, room::of_picture(figure, needed, false));
    let omitted = omissions(&picture).into_iter().map(|Omission { count, noun }| units::count(count, noun));
    let warnings = [no_room(figure, omitted.collect()), of_scale(figure, &picture), of_sides(&words, &picture)];
    warnings.into_iter().flatten().chain(of_notes(&words, &picture)).collect()
}

/// Returns how many items of each kind the picture omits.
fn omissions(picture: &Picture) -> Vec<Omission> {
    let mut kinds: Vec<Omission> = Vec::new();
    for omission in picture.items.iter().flat_map(|item| &item.omissions) {
        match kinds.iter_mut().find(|kind| kind.noun == omission.noun) {
            Some(kind) => kind.count += omission.count,
            None => kinds.push(*omission),
        }
    }
    kinds
}

/// Warns if scaling the picture down to the figure's `height` makes its text too small.
fn of_scale(figure: &Figure, picture: &Picture) -> Option<Diagnostic> {
    let height = figure.height_max()?;
    let least = font::SIZE_MIN * room::factor(figure);
    let message =
        format!("With height={height}, the picture is scaled down, and some of its text is smaller than {least} px.");
    is_scaled_down(picture).then(|| warning(message, "Increase the height, or remove something from the figure."))
}

/// Warns about notes whose target is not drawn.
fn of_notes(words: &Words, picture: &Picture) -> Vec<Diagnostic> {
    let missing = |note: &Note| {
        let message = format!("The picture does not draw \"{}\", so this note is left out.", note.target);
        let hint =
            "Name a client, broker, partition or key that this view shows, or quote text that appears in the picture.";
        Diagnostic { line: Some(note.line), column: Some(note.column), ..warning(message, hint) }
    };
    target::left_out(picture, &words.notes).iter().map(missing).collect()
}

/// Warns if a spotlight dims the whole picture.
fn of_spotlight(run: &FigureRun, picture: &Picture) -> Option<Diagnostic> {
    let Look { view, direction, .. } = &run.compiled.look;
    let first = direction.spotlight.first()?;
    let message = format!("The {view} view does not draw {first} here, so the spotlight dims everything.");
    let is_dark = !direction.spotlight.iter().any(|thing| picture.draws(thing));
    is_dark.then(|| warning(message, "Name something that this picture shows, or use another view."))
}

fn of_sides(words: &Words, picture: &Picture) -> Option<Diagnostic> {
    let shapes = || picture.items.iter().flat_map(|item| &item.parts).map(|part| &part.shape);
    let is_whole = |name: &str| shapes().any(|shape| matches!(shape, Shape::Text(it) if it.content().contains(name)));
    let name = words.sides.iter().find(|name| !is_whole(name))?;
    let message = format!("At a width of {COLUMN} px, the picture has no space for the name \"{name}\".");
    Some(warning(message, "Shorten the name, or describe the compared runs in the heading."))
}

fn of_run(figure: &Figure, run: &FigureRun) -> Vec<Diagnostic> {
    let player = at_once(run.open());
    let picture = result(figure, run, &player);

    // Only the commands that ran before the picture's time can have added something to it.
    let scenario = player.timeline(0).scenario();
    let past = scenario.script.iter().filter(|scripted| scripted.at < run.compiled.at);
    let commands: Vec<&Command> = past.map(|scripted| &scripted.command).collect();
    let has_stream = scenario.producers.iter().any(|producer| producer.workload.is_some())
        || commands.iter().any(|command| matches!(command, Command::SetWorkload { .. }));

    // The focus `TOPIC:whole` is set automatically for long logs, so it does not count as the author's choice.
    let has_focus = run.compiled.look.focus.as_ref().is_some_and(|focus| !focus.ends_with(":whole"));
    let is_directed = !run.compiled.look.direction.hidden.is_empty() || figure.views().count() > 1;
    let topics = player.snapshot(0, 0).topics;
    let names_partition =
        |focus: &str| topics.iter().all(|topic| *topic.name != *focus) && TopicPartition::split(focus).is_some();
    let is_about_one_partition =
        matches!(player.view(), View::Replication) && figure.focus().is_some_and(names_partition);

    // Do not warn about generated or preloaded records, or about items that the author's `focus` excludes.
    let named = |Omission { count, noun }| match noun {
        "offset" => listed("key", missing_keys(&picture, &commands)),
        "request" | "key" | "received record" if has_stream => None,
        "topic" | "group" if has_focus => None,
        // An outline only repeats a partition that is drawn, at its place in another run.
        "outline" => None,
        "partition" if is_about_one_partition => None,
        // If there is no topic, the view never draws individual clients, so they are not missing for lack of space.
        "producer" | "consumer" if topics.iter().all(|topic| topic.is_internal) => None,
        _ => Some(units::count(count, noun)),
    };
    let mut warnings = Vec::from_iter(no_room(figure, omissions(&picture).into_iter().filter_map(named).collect()));
    warnings.extend(of_scale(figure, &picture));

    warnings.extend(of_spotlight(run, &picture));

    // Some views leave out topics or clients regardless of the available space. So do authors.
    let has_focus = has_focus || is_directed;
    if !has_focus {
        for names in passed_over(&picture, player.view(), scenario) {
            let message = format!("The {} view does not draw {names}.", player.view().id());
            warnings.push(warning(
                message,
                "This view shows only one of them at a time. Choose which one with focus=, or use the topic view.",
            ));
        }
    }
    if matches!(player.view(), View::Sequence) && !has_focus {
        warnings.extend(of_senders(run, &picture, scenario));
    }
    if matches!(player.view(), View::Group | View::Timeline) && !is_directed {
        warnings.extend(of_standalone(figure, &picture, scenario, &commands));
    }

    // The author's names for compared runs, and the author's notes, must be visible too.
    warnings.extend(of_sides(&run.words, &picture));
    warnings.extend(of_notes(&run.words, &picture));
    warnings
}

/// Warns about producers that are not drawn because the sequence diagram shows a group.
fn of_senders(run: &FigureRun, picture: &Picture, scenario: &Scenario) -> Option<Diagnostic> {
    let names = scenario.producers.iter().map(|it| &*it.name);
    if names.clone().any(|name| is_drawn(picture, &ItemId::producer(name), name)) {
        return None;
    }
    let sends = |name: &&str| {
        let mut shown = scenario.script.iter().filter(|it| (run.compiled.from..run.compiled.at).contains(&it.at));
        shown.any(|it| match &it.command {
            Command::Send { producer, .. }
            | Command::SetWorkload { producer, workload: Some(_) }
            | Command::ResumeWorkload { producer } => producer == name,
            _ => false,
        })
    };
    let message = format!("The sequence view does not draw {}.", listed("producer", names.filter(sends).collect())?);
    Some(warning(
        message,
        "This view shows the requests of either a group or a topic. Set focus= to the group or the topic.",
    ))
}

/// Warns about consumers with manually assigned partitions. Views that show group members do not draw them.
fn of_standalone(figure: &Figure, picture: &Picture, scenario: &Scenario, commands: &[&Command]) -> Option<Diagnostic> {
    let started = commands.iter().filter_map(|it| if let Command::Consumer(spec) = it { Some(spec) } else { None });
    let mut names = Vec::new();
    for spec in scenario.consumers.iter().chain(started).filter(|spec| !spec.assign.is_empty()) {
        let name = spec.name.as_str();
        if !names.contains(&name) && !is_drawn(picture, &ItemId::consumer(name), name) {
            names.push(name);
        }
    }
    let message = format!("The {} view does not draw {}.", figure.view(), listed("consumer", names)?);
    Some(warning(message, "A consumer that assigns its own partitions is not a member of a group. Use the topic view."))
}

fn no_room(figure: &Figure, things: Vec<String>) -> Option<Diagnostic> {
    let (limit, hint) = match figure.height_max() {
        Some(height) => {
            (format!(" and with height={height}"), "Raise the height, show fewer items, or split the figure.")
        }
        None => (String::new(), "Show fewer items, or split the figure."),
    };
    let message = format!("At a width of {COLUMN} px{limit}, the picture has no space for {}.", units::list(&things));
    (!things.is_empty()).then(|| warning(message, hint))
}

pub(super) fn warning(message: String, hint: &str) -> Diagnostic {
    Diagnostic { line: Some(1), column: Some(1), ..Diagnostic::new(Severity::Warning, message, hint.to_owned()) }
}

fn missing_keys<'a>(picture: &Picture, commands: &[&'a Command]) -> Vec<&'a str> {
    let mut missing = Vec::new();
    for command in commands {
        if let Command::Send { key: Some(key), .. } = command
            && !missing.contains(&key.as_str())
            && !is_drawn(picture, &ItemId::key(key), key)
        {
            missing.push(key.as_str());
        }
    }
    missing
}

/// Lists the topics and producers that are not drawn because the view shows only one topic or producer.
fn passed_over(picture: &Picture, view: View, scenario: &Scenario) -> Vec<String> {
    let others = |noun, mut names: Vec<&str>, id: fn(&str) -> ItemId| {
        let has_choice = names.len() > 1;
        names.retain(|name| has_choice && !is_drawn(picture, &id(name), name) && !mentions(&picture.summary, name));
        listed(noun, names)
    };
    let mut missing = Vec::new();
    if matches!(view, View::Producer | View::Replication | View::Storage | View::Sizing) {
        missing.extend(others("topic", scenario.topics.iter().map(|it| &*it.name).collect(), ItemId::topic));
    }
    if matches!(view, View::Producer | View::Buffer) {
        missing.extend(others("producer", scenario.producers.iter().map(|it| &*it.name).collect(), ItemId::producer));
    }
    missing
}

fn is_drawn(picture: &Picture, id: &ItemId, name: &str) -> bool {
    let id = id.to_string();
    let says_it =
        |item: &Item| item.parts.iter().any(|part| matches!(&part.shape, Shape::Text(text) if text.content() == name));
    let mut drawn = picture.items.iter().filter(|item| item.opacity > 0.0 && item.omissions.is_empty());
    drawn.any(|item| item.id == id || item.tone_as(&id).is_some() || says_it(item))
}

/// Whether a text contains this name as a word, or as the topic in a partition name.
fn mentions(text: &str, name: &str) -> bool {
    let mut rests = text.split_whitespace().filter_map(|word| word.strip_prefix(name));
    rests.any(|rest| !rest.contains(char::is_alphabetic) && !rest.starts_with(char::is_numeric))
}

/// Formats a list such as "the keys a, b, c, d and 3 more". Returns `None` if `names` is empty.
fn listed(noun: &str, names: Vec<&str>) -> Option<String> {
    let count = names.len();
    let more = (count > NAMES_MAX).then(|| format!("{} more", count - NAMES_MAX));
    let words = names.into_iter().take(NAMES_MAX).map(str::to_owned).chain(more);
    (count > 0).then(|| format!("the {} {}", units::plural(count, noun), units::list(words)))
}
