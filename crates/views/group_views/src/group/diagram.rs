//! The basic form of a figure: a lane for each group of each run, with cards that are only as high as their tiles.
//!
//! It has the names and facts of `lanes`. Items of a single lane keep their usual ids.

use picture::{Area, Face, Item, Picture, Size, font};
use viewkit::{Input, Outcome, font_size, gap, titles};

use super::arrangement::{CAPTION, Grid, PADDING, Style};
use super::layout::{ITEMS_MAX, Layout};
use super::model::Model;
use super::{HEARTBEATS, LAYERS, add_facts, cards, header, heartbeats, lanes, tiles, waits};
use crate::ownership::{self, Roster, others, topics};

const LANES_MAX: usize = 8;
/// A figure cannot grow much beyond this.
const HEIGHT_MAX: f32 = 1_800.0;
const TITLE: f32 = 28.0;
/// The height of the coordinator's badge, and of the wires below it.
const HUB: (f32, f32) = (30.0, 46.0);
const GAP: f32 = 8.0;
const CARD_WIDTH_MIN: f32 = 92.0;
/// Enough for a note such as "reserved" below the name.
const TILE_MIN: Size = Size::new(59.0, 38.0);

struct Lane<'a> {
    input: Input<'a>,
    roster: Roster<'a>,
    title: String,
    /// The first group of each run has that run's number.
    number: usize,
}

/// Draws the diagram, or `otherwise` where it does not apply or fit.
pub fn draw(input: &Input<'_>, group: &str, otherwise: &dyn Fn() -> (Picture, Outcome)) -> (Picture, Outcome) {
    let subject = input.subject;
    let is_basic = LAYERS.iter().all(|layer| *layer == HEARTBEATS || !subject.shows(layer));
    let all =
        if subject.is_figure() && subject.focus.is_none() && is_basic { choose(input, group) } else { Vec::new() };
    if !(1..=LANES_MAX).contains(&all.len()) {
        return otherwise();
    }
    let models: Vec<_> = all.iter().map(|lane| Model::new(&lane.input, &lane.roster)).collect();
    // The tiles of a single topic carry its name if that takes no more height.
    let stacks = [true, false].into_iter().filter_map(|spells_topics| stack(input.size, &models, spells_topics));
    let Some((layouts, height)) = stacks.min_by_key(|(_, height)| *height as u32) else { return otherwise() };
    if height > input.size.height {
        let (mut picture, outcome) = otherwise();
        picture.add(others::cramped());
        return (picture, outcome);
    }
    let names: Vec<&str> = all.iter().map(|lane| lane.title.as_str()).collect();
    if let [model] = &models[..] {
        return super::described(draw_lane(&all[0], model, &layouts[0]), model);
    }
    let mut picture = Picture::new(input.size);
    for ((lane, model), layout) in all.iter().zip(&models).zip(&layouts) {
        let mut drawn = draw_lane(lane, model, layout);
        add_facts(&mut drawn, model);
        lanes::merge(&mut picture, drawn, lane.number);
    }
    lanes::described(picture, input, &models, &names)
}

fn choose<'a>(input: &Input<'a>, first: &'a str) -> Vec<Lane<'a>> {
    let (mut lanes, mut last_number) = (Vec::new(), input.runs.len());
    let inputs: Vec<_> = input.runs.chunks(1).map(|runs| Input { runs, ..*input }).collect();
    let has_others = inputs.iter().flat_map(ownership::groups_in).any(|group| group != first);
    for (index, (own, side)) in inputs.iter().zip(titles::of(input, first)).enumerate() {
        let (mut groups, mut tones_taken) = (ownership::groups_in(own), 0);
        groups.extend(groups.is_empty().then_some(first));
        for (place, group) in groups.into_iter().enumerate().take(LANES_MAX + 1) {
            let mut roster = Roster::new(group, input.runs.iter().map(|run| (run.scenario, run.last)), input.subject);
            roster.tones_taken = tones_taken;
            tones_taken += roster.names.len();
            let is_shared = own.run().last.share_consumers.iter().any(|consumer| &*consumer.group == group);
            let kind = if is_shared { "Share" } else { "Consumer" };
            let title = match inputs.len() {
                1 if is_numbered(group) => format!("{kind} {group}"),
                1 => format!("{kind} group {group}"),
                _ if has_others => format!("{} · {group}", side.name),
                _ => side.name.clone(),
            };
            last_number += usize::from(place > 0);
            lanes.push(Lane { input: *own, roster, title, number: if place > 0 { last_number } else { index + 1 } });
        }
    }
    lanes
}

/// The lanes from the top, with tiles of one size, and the height that they take.
fn stack(size: Size, models: &[Model<'_>], spells_topics: bool) -> Option<(Vec<Layout>, f32)> {
    let spelled = models.iter().filter(|it| spells_topics || !it.ledger.has_one_topic()).flat_map(|it| &it.ledger.rows);
    let widths = spelled.map(|row| font::width(&row.partition.to_string(), font_size::BODY, Face::Bold) + 8.0);
    // An initial will do for "consumer-2", but not for "standby".
    let has_moves = |it: &&Model<'_>| it.ledger.cost(it.counted_from, it.axis.to, it.axis.to).moved > 0;
    let origins = models.iter().filter(|it| spells_topics && has_moves(it)).flat_map(|model| {
        let note = |place| format!("from {}", model.roster.label(place));
        (0..model.roster.names.len())
            .filter(|&place| !model.roster.label(place).ends_with(&model.roster.initial(place)))
            .map(move |place| font::width(&note(place), font_size::SMALL, Face::Bold) + 10.0)
    });
    let tile = Size::new(widths.chain(origins).fold(TILE_MIN.width, f32::max), TILE_MIN.height);
    let mut line = Area::new(0.0, 2.0, size.width, TITLE).inset(if size.is_narrow() { 10.0 } else { 20.0 }, 0.0);
    let (mut layouts, mut item_count) = (Vec::new(), 0);
    for model in models {
        let mut layout = place(model, line, tile)?;
        layout.spells_topics = spells_topics && layout.grid?.tile.width >= tile.width;
        item_count += layout.cards.len() * (final_capacity(model) + 1);
        line.y = bottom(model, &layout);
        layouts.push(layout);
    }
    (item_count <= ITEMS_MAX && line.y <= HEIGHT_MAX).then_some((layouts, line.y))
}

/// Where a lane ends. Several topics may need a key to their abbreviations.
fn bottom(model: &Model<'_>, layout: &Layout) -> f32 {
    layout.cards.last().map_or(0.0, |card| card.bottom()) + if model.ledger.has_one_topic() { GAP } else { 2.0 * GAP }
}

/// The most tiles on a card when the run ends. Cards keep that size while it plays, and tiles shrink if need be.
fn final_capacity(model: &Model<'_>) -> usize {
    let mut counts = vec![0; model.roster.names.len()];
    for row in &model.ledger.rows {
        let last = row.spans.iter().rfind(|span| span.owner.is_some() && span.from <= model.axis.to);
        last.into_iter().flat_map(|span| span.owners()).for_each(|member| counts[member] += 1);
    }
    counts.into_iter().fold(1, usize::max)
}

/// One lane, with its title on `line`. `None` if a name is too long, or if wires would cross cards.
fn place(model: &Model<'_>, line: Area, tile: Size) -> Option<Layout> {
    let (count, has_badge) = (model.members.len().max(1), model.shows(HEARTBEATS));
    let names = model.members.iter().map(|it| font::width(model.roster.label(it.place), font_size::BODY, Face::Bold));
    let least = (names.fold(tile.width, f32::max) + 2.0 * PADDING).max(CARD_WIDTH_MIN);
    let rows = count.div_ceil(Some(((line.width + GAP) / (least + GAP)) as usize).filter(|most| *most > 0)?);
    if has_badge && (rows > 1 || model.input.size.is_narrow()) {
        return None;
    }
    let columns = count.div_ceil(rows);
    let across = (line.column(0, columns, GAP).width - 2.0 * PADDING + gap::SMALL) / (tile.width + gap::SMALL);
    let lines = final_capacity(model).div_ceil((across as usize).max(1)) as f32;
    let height = CAPTION + lines * (tile.height + gap::SMALL) + 2.0 * PADDING;
    let top = line.bottom() + if has_badge { HUB.0 + HUB.1 } else { 0.0 };
    let row = |index: usize| Area { y: top + (index / columns) as f32 * (height + GAP), height, ..line };
    let cards: Vec<Area> = (0..count).map(|index| row(index).column(index % columns, columns, GAP)).collect();
    Some(Layout {
        header: line,
        hub: Area::new(line.center().x - 130.0, line.bottom(), 260.0, HUB.0),
        waits: if has_badge { Area { y: top - TITLE, ..line } } else { line.split_right(line.width * 0.39, 0.0).0 },
        has_badge,
        grid: Some(Grid::of(Style::Compact.slots(cards[0], false), model.capacity(), tile)),
        cards,
        style: Style::Compact,
        is_lane: true,
        ..Layout::default()
    })
}

fn draw_lane(lane: &Lane<'_>, model: &Model<'_>, layout: &Layout) -> Picture {
    let mut picture = Picture::new(Size::new(model.input.size.width, bottom(model, layout)));
    if layout.has_badge {
        heartbeats::draw(&mut picture, model, layout);
        picture.add(Item { id: "hub".to_owned(), ..header::badge(model, layout) });
    }
    let below = if layout.has_badge { &layout.cards[..] } else { &[] };
    // Without the coordinator, a countdown shares the title's line with partitions that no card has.
    let has_room = layout.has_badge || lanes::unassigned(model).is_empty();
    let is_waiting = has_room && !waits::draw(&mut picture, model, layout.waits, below, "").is_empty();
    let room = lanes::add_title(&mut picture, model, &lane.title, lane.number, layout.header);
    if layout.has_badge || !is_waiting {
        lanes::add_tally(&mut picture, model, lane.number, room, font_size::BODY, &tally(model, &lane.title));
    }
    cards::draw(&mut picture, model, layout);
    tiles::draw(&mut picture, model, layout, &tiles::Slots::new(model, layout));
    topics::add_key(&mut picture, &model.ledger.topic_names());
    Picture { size: model.input.size, ..picture }
}

/// What has moved or has no owner, or else what the group reads. It names the group if the title does not.
fn tally(model: &Model<'_>, title: &str) -> Vec<String> {
    let (group, count) = (model.roster.group, units::count(model.ledger.count(), "partition"));
    let [partitions, brief] = match lanes::moved(model) > 0 || !model.unowned().is_empty() {
        true => lanes::outcome(model),
        false if model.ledger.has_one_topic() => [count, String::new()],
        false => [format!("{count} in total"), String::new()],
    };
    let read = format!("{}: {partitions}", topics::list(&model.ledger.topic_names()));
    let named = (!is_numbered(group) && !title.ends_with(group)).then(|| format!("Group {group} · {read}"));
    named.into_iter().chain([read, partitions, brief]).collect()
}

/// "group-1", as a figure calls a group without a name.
fn is_numbered(group: &str) -> bool {
    group.starts_with("group-")
}
