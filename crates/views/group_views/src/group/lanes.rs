//! Several groups in one picture, a lane of cards each: compared runs, the groups that read one topic, or
//! those of a figure.
//!
//! Tiles that changed owner since the latest change of membership are solid and outlined, and are counted.
//!
//! Names: `run:N` and `group:ID` (a lane's title) and `moved:N` (its count); cards and tiles have their usual names in
//! every lane. Facts: those of each lane after `runN.`, and those of the first lane also without it.

use std::rc::Rc;

use picture::{Action, Area, Control, Face, Item, ItemId, Part, Picture, Size, Swatch, Tone, font, point, text};
use viewkit::{Input, Outcome, font_size, gap, titles};

use super::arrangement::Grid;
use super::layout::{ADD_WIDTH, Layout};
use super::model::Model;
use super::{add_facts, cards, harms, menu, rows, split, tiles, waits};
use crate::ownership::{self, Measure, Roster, others, topics};

const LANES_MAX: usize = 3;
/// Moves that get a square each beside their count.
const SQUARES_MAX: usize = 8;
/// Members whose counts a lane's title lists.
const LISTED_MAX: usize = 4;

/// The run, the group and the title of each lane.
fn choose<'a>(input: &Input<'a>, group: &'a str) -> Vec<(usize, &'a str, String)> {
    if input.runs.len() > 1 {
        let titles = titles::of(input, group).into_iter().enumerate();
        return titles.map(|(run, title)| (run, group, title.name)).collect();
    }
    let groups = match input.subject.focus.as_deref() {
        Some(topic) => ownership::groups_reading(input.run().scenario, input.run().last, topic),
        // Lanes have no bars, so a figure that asks for those shows one group.
        None if input.subject.is_figure() && !input.subject.shows(super::HISTORY) => ownership::groups_in(input),
        None => Vec::new(),
    };
    let most = if input.subject.is_figure() { LANES_MAX } else { usize::MAX };
    groups.into_iter().take(most).map(|group| (0, group, format!("Group {group}"))).collect()
}

/// `None` if there is only one group to show, or if there are too many.
pub fn draw<'a>(input: &Input<'a>, group: &'a str) -> Option<(Picture, Outcome)> {
    let lanes = Some(choose(input, group)).filter(|lanes| (2..=LANES_MAX).contains(&lanes.len()))?;
    let groups: Vec<&str> = lanes.iter().map(|(_, group, _)| *group).collect();
    Some(others::counted(input, &groups, &|input| draw_lanes(input, &lanes)))
}

fn draw_lanes<'a>(input: &Input<'a>, lanes: &[(usize, &'a str, String)]) -> (Picture, Outcome) {
    let inputs: Vec<_> = lanes.iter().map(|(run, ..)| Input { runs: &input.runs[*run..=*run], ..*input }).collect();
    let roster = |group| Roster::new(group, input.runs.iter().map(|run| (run.scenario, run.last)), input.subject);
    let mut rosters: Vec<_> = lanes.iter().map(|(_, group, _)| roster(*group)).collect();
    for index in (1..rosters.len()).filter(|_| input.runs.len() == 1) {
        rosters[index].tones_taken = rosters[index - 1].tones_taken + rosters[index - 1].names.len();
    }
    let models: Vec<_> = inputs.iter().zip(&rosters).map(|(input, roster)| Model::new(input, roster)).collect();
    // Compared runs get tiles of one size.
    let shared = models.iter().filter(|_| input.runs.len() > 1).map(Model::capacity).max();
    // The groups of one topic each get every record. Other lanes are about where the tiles are.
    let shows_records = input.runs.len() == 1 && input.subject.focus.is_some();

    let size = input.size;
    let all = size.area().inset(if size.width < 700.0 { 12.0 } else { 20.0 }, 3.0);
    let (footer, all) = all.split_bottom(24.0, 3.0);
    let mut picture = Picture::new(size);
    for (index, (model, (.., name))) in models.iter().zip(lanes).enumerate() {
        let (line, zone) =
            all.row(index, lanes.len(), gap::SMALL).split_top(if size.height < 400.0 { 22.0 } else { 27.0 }, 0.0);
        let layout = Layout::lane(zone, model, shared.unwrap_or_else(|| model.capacity()), lanes.len(), shows_records);
        let line = Area { y: layout.cards.first().map_or(zone.y, |card| card.y) - line.height, ..line };
        let mut lane = Picture::new(size);
        let read = model.ledger.topic_names();
        let reads_alike = read.is_empty() || models.iter().all(|other| other.ledger.topic_names() == read);
        let title = if reads_alike { name.clone() } else { format!("{name} · {}", units::list(&read)) };
        let room = add_title(&mut lane, model, &title, index + 1, line);
        add_tally(&mut lane, model, index + 1, room, title_size(model), &outcome(model));
        cards::draw(&mut lane, model, &layout);
        tiles::draw(&mut lane, model, &layout, &tiles::Slots::new(model, &layout));
        add_facts(&mut lane, model);
        merge(&mut picture, lane, index + 1);
    }
    add_footer(&mut picture, input, &models, footer);
    let names: Vec<&str> = lanes.iter().map(|(.., name)| name.as_str()).collect();
    described(picture, input, &models, &names)
}

/// Gives a picture of several lanes its legend, summary and outcome.
pub fn described(mut picture: Picture, input: &Input<'_>, models: &[Model<'_>], names: &[&str]) -> (Picture, Outcome) {
    picture.explain(Swatch::Hatched, Tone::Bad, "No owner");
    let sentences =
        models.iter().zip(names).map(|(model, name)| format!("{name}: {}.", outcome(model)[0].to_lowercase()));
    picture.summary = Vec::from_iter(sentences).join(" ");
    let (worst, costs) = (super::outcome::worst(models, names), models.iter().map(super::outcome::latest_cost));
    let costs: Vec<_> = names.iter().copied().zip(costs).collect();
    let measured =
        Measure::chosen(input.subject).map(|measure| super::outcome::with_state(measure.outcome(&costs), &worst));
    // A figure has no text that would say how its healthy runs differ.
    let uneven = models
        .iter()
        .zip(names)
        .filter(|_| !input.subject.titles.is_empty())
        .find_map(|(model, title)| uneven(model, title));
    let stated = measured.or(uneven.filter(|_| worst.severity.is_fine()));
    (picture, harms::added(stated.unwrap_or(worst), models, names))
}

/// The outcome of a run in which one member has at least two partitions more than another.
fn uneven(model: &Model<'_>, title: &str) -> Option<Outcome> {
    let counts = model.members.iter().filter(|member| member.record.is_some()).map(|member| member.held.len());
    let (most, least) = (counts.clone().max()?, counts.min()?);
    (most > least + 1).then(|| {
        Outcome::warning(format!("{title}: one consumer has {most} partitions, another {least}"))
            .or(format!("{title}: an uneven split"))
            .or("One split is uneven")
    })
}

/// The clock, the button that adds a member, and a countdown or a key to the tiles.
fn add_footer(picture: &mut Picture, input: &Input<'_>, models: &[Model<'_>], line: Area) {
    let is_still = input.subject.options.is_still;
    let mut line = if is_still { line } else { rows::add_clock(picture, input.now, line) };
    if input.runs.len() > 1 && input.subject.may_adjust("commands") {
        let (button, rest) = line.split_right(if input.size.is_narrow() { 32.0 } else { ADD_WIDTH }, gap::MEDIUM);
        menu::add_button(picture, &models[0], button);
        line = rest;
    }
    if models.iter().any(|model| !waits::draw(picture, model, line, &[], "").is_empty()) {
        return topics::add_key(picture, &models[0].ledger.topic_names());
    }
    let has_moves = models.iter().any(|model| moved(model) > 0);
    let keyed = Vec::from_iter(models.iter().flat_map(|model| topics::keyed(&model.ledger.topic_names(), picture)));
    let names = Vec::from_iter(engine::sorting::set(keyed.iter().map(String::as_str)));
    // Thin outlines tell topics apart.
    let is_ambiguous = input.subject.is_figure() && names.len() > 1;
    let moves = if is_ambiguous { "A thick outline marks a move" } else { "Outlined tiles changed owner" };
    let list = topics::list(&names);
    let wordings = match has_moves {
        true if names.len() == 1 => vec![format!("{list}. {moves}"), moves.to_owned()],
        true => vec![format!("{list}. {moves}"), list, units::list(&names)],
        false => vec![list, units::list(&names)],
    };
    let note = font::first_that_fits(&wordings, font_size::SMALL, Face::Sans, line.width);
    picture.add(Item::new("footer").with(text(line.at(0.0, 0.5), note).size(font_size::SMALL).dim()));
}

/// Adds a lane's items and facts under ids of their own.
pub fn merge(picture: &mut Picture, lane: Picture, number: usize) {
    let own = |id: String| format!("run{number}/{id}");
    for mut item in lane.items.into_iter().map(Rc::unwrap_or_clone) {
        // A command reaches every run, so its target has no prefix.
        for entry in &mut item.menu {
            entry.name = entry.name.take().map(|name| name.on(&item.id));
        }
        let id = own(item.id);
        let click = item.click.map(|_| Action::Select(id.clone()));
        picture.add(Item { id, click, parent: item.parent.map(own), ..item });
    }
    picture.controls.extend(lane.controls.into_iter().map(|control| Control { id: own(control.id), ..control }));
    for (name, value) in lane.facts {
        picture.fact(format!("run{number}.{name}"), &value);
        picture.facts.entry(name).or_insert(value);
    }
}

pub fn moved(model: &Model<'_>) -> usize {
    let since = model.latest_change();
    (0..model.partitions.len()).filter(|&row| model.has_moved(row, since)).count()
}

/// What came of a lane's latest rebalance, in a long and a short wording.
pub fn outcome(model: &Model<'_>) -> [String; 2] {
    let partitions = |count: usize| units::count(count, "partition");
    match (moved(model), model.owned_count(), model.unowned().len()) {
        (0, 0, all) => [units::count(all, "unassigned partition"), format!("{all} unassigned")],
        (0, _, 0) if (2..=LISTED_MAX).contains(&model.members.len()) && model.members[1].record.is_some() => {
            [format!("{} partitions", split(model)), split(model)]
        }
        (0, owned, 0) => [partitions(owned), owned.to_string()],
        (0, _, unowned) if model.partitions.iter().filter(|place| place.keeper.is_some()).count() == unowned => {
            [format!("{} reserved", partitions(unowned)), format!("{unowned} reserved")]
        }
        (0, _, unowned) => [format!("{} without an owner", partitions(unowned)), format!("{unowned} unowned")],
        (moved, ..) => [format!("{} moved", partitions(moved)), format!("{moved} moved")],
    }
}

/// The rows of the partitions that have no slot on any card.
pub fn unassigned(model: &Model<'_>) -> Vec<usize> {
    let mut rows = model.unowned();
    rows.retain(|&row| model.partitions[row].is_in_transit() && model.partitions[row].origin.is_none());
    rows
}

/// Lines up the partitions that are not assigned at the right end of `room`. Whether there are any, and they fit.
fn add_unassigned(lane: &mut Picture, model: &Model<'_>, room: Area) -> bool {
    let rows = unassigned(model);
    let grid = Grid::fit(room.inset(0.0, 2.0), rows.len(), Size::new(48.0, 26.0));
    if rows.is_empty() || grid.rows > 1 || grid.tile.width < 12.0 {
        return false;
    }
    let line = room.split_right(grid.size().width, 0.0).0;
    for (index, &row) in rows.iter().enumerate() {
        let tile = tiles::tile(model, row, grid.cell(line, index), tiles::Look::Unassigned);
        lane.add(tile.label(format!("{}, not assigned", model.ledger.rows[row].partition)).inside("coordinator"));
    }
    true
}

fn title_size(model: &Model<'_>) -> f32 {
    if model.input.size.is_narrow() { font_size::BODY } else { font_size::TITLE }
}

/// Returns the room beside the title.
pub fn add_title(lane: &mut Picture, model: &Model<'_>, name: &str, number: usize, line: Area) -> Area {
    let title = text(line.at(0.0, 0.5), name).size(title_size(model)).bold().fit(line.width * 0.6);
    let (wordings, room) = (outcome(model), line.split_left(title.width(), gap::SMALL).1);
    let item = Item::new("coordinator").with(title).named(format!("run:{number}"), Tone::Ink);
    let item = item.named(ItemId::group(model.roster.group), Tone::Ink);
    lane.add(menu::for_group(item.label(format!("{name}. {}", wordings[0])), model));
    room
}

/// The outcome with a square for each move, or the partitions that are not assigned.
pub fn add_tally(lane: &mut Picture, model: &Model<'_>, number: usize, room: Area, size: f32, wordings: &[String]) {
    if add_unassigned(lane, model, room) {
        return lane.add(Item::new("moved").with(Part::rect(room, 0.0)).named(format!("moved:{number}"), Tone::Ink));
    }
    lane.add(tally(room, size, wordings, moved(model)).named(format!("moved:{number}"), Tone::Ink));
}

/// The first of the wordings that fits at the right end of `room`, and a square for each move.
pub fn tally(room: Area, size: f32, wordings: &[String], moved: usize) -> Item {
    let (count, pitch) = (Some(moved).filter(|count| *count <= SQUARES_MAX).unwrap_or(0), size + 3.0);
    let count = if count as f32 * pitch <= room.width - 66.0 { count } else { 0 };
    let wording = font::first_that_fits(wordings, size, Face::Bold, room.width - count as f32 * pitch - 2.0);
    let end = room.at(1.0, 0.5).offset(-(count as f32) * pitch - 2.0, 0.0);
    let figure = text(end, wording).size(size).bold().end().tone(if count > 0 { Tone::Ink } else { Tone::Dim });
    let square = |index: usize| {
        let center = point(room.right() - pitch * index as f32 - size / 2.0, end.y);
        Part::rect(Area::around(center, size - 1.0, size - 1.0), 3.0).fill(Tone::Ink)
    };
    Item::new("moved").with(Part::rect(room, 0.0)).with(figure).with_all((0..count).map(square))
}
