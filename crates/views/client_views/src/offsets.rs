//! The `topic` view of a figure whose consumers rest at an offset: numbered logs, and a flag for each position.
//!
//! It is as high as its content. Names: `topic:T`, `partition:T-N`, `offset:N`, `key:K`, `consumer:NAME`,
//! `producer:NAME`, `group:G`, `committed:G`, `log-start`, `log-end` and `watermark`.
//! Its facts are those of the `topic` view. A text with several positions and no `committed` implies the layer `no-lag`.

mod bracket;
mod flags;
mod members;
mod strip;

use std::rc::Rc;

use audit::Availability;
use picture::{Area, Item, Picture, Size, point, text};
use units::{count, grouped, list};
use viewkit::logs::{Log, Topic};
use viewkit::{Input, Outcome, font_size, header};

use flags::Flag;
use members::Wire;
use strip::Strip;

/// Below each log.
pub const GAP: f32 = 12.0;
const LOGS_MAX: usize = 16;
const LINE: f32 = 28.0;

/// The size at which the `topic` view is asked for its facts.
const FACTS_SIZE: Size = Size::new(640.0, 400.0);

/// `topic_view` is passed in, because its code is a download of its own. Compared runs are stacked.
pub fn draw(input: &Input<'_>, topic_view: &dyn Fn(&Input<'_>) -> Picture) -> Picture {
    let Picture { facts, summary, .. } = topic_view(&Input { runs: &input.runs[..1], size: FACTS_SIZE, ..*input });
    let mut picture = Picture { facts, summary, ..Picture::new(input.size) };
    let column = input.size.area().inset(if input.size.is_narrow() { 8.0 } else { 16.0 }, 0.0);
    let mut top = 6.0;
    for side in 0..input.runs.len() {
        if let Some(title) = input.subject.titles.get(side) {
            let words = text(point(column.x + 2.0, top + 12.0), title).size(font_size::LARGE).bold().fit(column.width);
            picture.add(Item::new(format!("run:{side}")).with(words).label(title));
            top += LINE;
        }
        let part = draw_run(&Input { runs: &input.runs[side..=side], ..*input }, column);
        let own = |id: String| if side == 0 { id } else { format!("run-{side}/{id}") };
        for item in part.items {
            let item = Rc::unwrap_or_clone(item).moved(0.0, top);
            picture.add(Item { id: own(item.id), parent: item.parent.map(own), ..item });
        }
        picture.facts.extend(part.facts.into_iter().filter(|_| side == 0));
        top += part.size.height;
    }
    picture
}

fn draw_run(input: &Input<'_>, column: Area) -> Picture {
    let (run, mut picture, mut top) = (input.run(), Picture::new(input.size), 0.0);
    let topics = run.scenario.topics.iter().map(|spec| Topic::new(run, &spec.name));
    let mut logs: Vec<Log<'_>> =
        topics.flat_map(|topic| (0..topic.lane_count() as u32).map(move |number| topic.log(number))).collect();
    let outcome = header::shown_outcome(input, outcome(input));
    header::add_facts(&mut picture, &outcome);
    if !input.subject.options.hides_outcome {
        picture.add(outcome.item("outcome", Area { height: LINE, ..column }, None));
        top += LINE + 8.0;
    }
    let total = logs.len();
    if total > LOGS_MAX {
        logs.retain(|log| !flags::of(input, log).is_empty());
        logs.truncate(LOGS_MAX);
    }
    top = draw_logs(&mut picture, input, &logs, Area { y: top, ..column });
    if let hidden @ 1.. = total - logs.len() {
        let words = format!("{} not shown", count(hidden, "more partition"));
        let line = text(point(column.x, top + 6.0), &words).size(font_size::SMALL).dim();
        picture.add(Item::new("more-partitions").with(line).label(words).omitting(hidden as u64, "partition"));
        top += LINE;
    }
    picture.size.height = top;
    picture
}

/// Draws from the top of `column`, and returns where it ends.
fn draw_logs(picture: &mut Picture, input: &Input<'_>, logs: &[Log<'_>], column: Area) -> f32 {
    let beside = members::width(input, column.width).filter(|_| logs.len() > 1);
    let (cards, column) = beside.map_or((column, column), |width| column.split_right(width, members::GAP));
    let (mut top, mut wires) = (column.y, Vec::new());
    for (place, log) in logs.iter().enumerate() {
        let flags = flags::of(input, log);
        let brackets = Vec::from_iter(flags.iter().flat_map(|flag| &flag.brackets).filter(|it| !it.offsets.is_empty()));
        let row = |index: usize| Area { y: top + bracket::HEIGHT * index as f32, ..column };
        let strip = Strip::new(log, logs, &flags, row(brackets.len()));
        for (index, bracket) in brackets.iter().enumerate() {
            picture.add(bracket.item(format!("bracket:{}:{index}", log.name), row(index), &|at| strip.cell(at)));
        }
        strip.draw(picture, input.run(), log, &flags);
        let tip = |flag: &Flag| flags::tip(flag, &flags, strip.cell(flag.offset));
        let (mut lane, mut below) = (strip.area, Vec::new());
        for flag in flags.iter().rev() {
            if beside.is_some() && flag.names[0].starts_with("consumer:") {
                lane.height += GAP;
                let route = [lane.at(1.0, 1.0), point(tip(flag).x, lane.bottom()), tip(flag)];
                wires.push(Wire { flag: flag.clone(), id: flag.id(&log.name), route });
            } else if beside.is_none() || flag.names[0] != "log-end" || place + 1 == logs.len() {
                below.insert(0, flag.clone());
            }
        }
        top = flags::draw(picture, log, &below, lane, &tip) + GAP;
    }
    top.max(members::draw(picture, &wires, cards))
}

fn outcome(input: &Input<'_>) -> Outcome {
    let snapshot = input.run().snapshot;
    let is_drawn = |name: &str| input.run().scenario.topics.iter().any(|topic| topic.name == name);
    if let offline @ 1.. = Availability::of(snapshot).unreadable.iter().filter(|it| is_drawn(&it.topic)).count() {
        return Outcome::bad(format!("{} offline", count(offline, "partition")));
    }
    let consumers = || snapshot.consumers.iter().filter(|consumer| !consumer.positions.is_empty());
    let places = consumers().enumerate().map(|(index, consumer)| {
        let [only] = &consumer.positions[..] else { return None };
        let verb = if index == 0 { "is at offset" } else { "at" };
        Some(format!("{} {verb} {}", input.subject.label(&consumer.name), grouped(only.position)))
    });
    let outcome = match places.collect::<Option<Vec<String>>>() {
        Some(places) if places.is_empty() => Outcome::neutral("No consumer has a position"),
        Some(places) => Outcome::neutral(list(&places)).or("Each consumer has a position"),
        None => {
            Outcome::neutral("A consumer has a position in each of its partitions").or("One position per partition")
        }
    };
    outcome.relying_on(input.subject, snapshot.consumers.iter().map(|consumer| &*consumer.name))
}
