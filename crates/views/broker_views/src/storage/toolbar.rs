//! The row above each picture of the storage view: the replica's name and the controls.

use parts::frame::{Frame, PADDING};
use parts::tag;
use picture::{Action, Area, Control, ControlKind, Item, Picture, Size, Tone, ViewChange};
use units::count;
use viewkit::{Find, Font, Press, font_size, gap, logs};

use super::commands;
use super::model::Model;
use super::query::{Query, showing};
use super::widgets::{line, note};

/// The height of a row of controls, and of a partition's title.
pub const ROW: f32 = 25.0;
const GAP: f32 = 3.0;
/// The width of a label such as "on broker 1".
const HOST_WIDTH: f32 = 80.0;
/// The least height at which a compared run has a second row for its controls.
const TWO_ROWS_FROM: f32 = 280.0;
const FRAME_FROM: f32 = 240.0;
/// The height of the partition's tag.
const TAG: f32 = 22.0;

pub struct Toolbar {
    /// The picture selector. If it has no room, neither have the tools.
    pictures: Option<Control>,
    tools: Vec<Control>,
    first: Area,
    /// A second row for the controls, if they do not fit beside the title.
    second: Option<Area>,
    name_width: f32,
    /// The remaining area, in which the logs are drawn.
    pub below: Area,
}

impl Toolbar {
    pub fn new(model: &Model<'_>, size: Size) -> Toolbar {
        let inner = match frame(size) {
            Some(frame) => frame.inset(PADDING, 6.0),
            None => size.area().inset(if size.is_narrow() { 8.0 } else { 20.0 }, 1.0),
        };
        let (first, rest) = inner.split_top(ROW, GAP);
        let tools = tools(model);
        let name_width = (tag::width(&model.name, TAG) + 24.0).max(100.0);
        let needed: f32 = tools.iter().chain([&pictures(model)]).map(|it| it.natural_width() + gap::LARGE).sum();
        let is_wrapped = needed + name_width > first.width;

        // A compared run that is too low for a second row leaves out the controls.
        if is_wrapped && size.height < TWO_ROWS_FROM && !model.input.subject.titles.is_empty() {
            return Toolbar { pictures: None, tools: Vec::new(), first, second: None, name_width, below: rest };
        }
        let (second, below) = is_wrapped.then(|| rest.split_top(ROW, GAP)).unzip();
        Toolbar { pictures: Some(pictures(model)), tools, first, second, name_width, below: below.unwrap_or(rest) }
    }

    /// Draws the controls and the title, and returns the area below them.
    pub fn draw(mut self, picture: &mut Picture, model: &Model<'_>) -> Area {
        if let Some(area) = frame(picture.size) {
            picture.add(Item::new("directory").with(Frame::default().outline(area)));
        }
        if let Some(pictures) = self.pictures {
            logs::place_right(picture, &mut self.first, 40.0, pictures);
        }

        // The leftmost control needs no gap before it. If the name is too long for the first row, the tools give way.
        let mut row = self.second.unwrap_or(self.first).split_left(-9.0, 0.0).1;
        let is_cramped = self.first.width < tag::width(&model.title(), TAG);
        let keep = if is_cramped { self.name_width } else { 1.0 };
        self.tools.into_iter().for_each(|tool| logs::place_right(picture, &mut row, keep, tool));

        // Put the title in the lower row, directly above its files, if it fits there.
        let fits_below = row.width >= (self.name_width + HOST_WIDTH).min(self.first.width + 9.0);
        let is_lower = self.second.is_none() || is_cramped || fits_below;
        let mut item = title(model, if is_lower { row.split_left(9.0, 0.0).1 } else { self.first });
        // The menu repeats the controls, because a narrow picture cannot show all of them.
        item.menu = commands::menu(model);
        item.menu.extend(neighbor(model, 1).map(|action| Press::NEXT_PARTITION.entry("Next partition", action)));
        item.click = (!item.menu.is_empty()).then(|| showing(model.query));
        picture.add(item);
        self.below
    }
}

/// The place of the broker's frame, which a small picture has no room for.
fn frame(size: Size) -> Option<Area> {
    (!size.is_narrow() && size.height >= FRAME_FROM).then(|| size.area().inset(12.0, 3.0))
}

/// Draws the partition's tag, followed by its directory, broker and size if they fit.
pub fn title(model: &Model<'_>, area: Area) -> Item {
    let (left, rest) = area.split_left(tag::width(&model.title(), TAG).min(area.width), gap::MEDIUM);
    let name = tag::parts(Area::around(left.center(), left.width, TAG), &model.title(), tag::State::Plain);
    // The slash makes it a path, and not a second name of the partition.
    let directory = if model.title() == model.name { String::new() } else { format!("{}/", model.name) };
    let directory = line(rest.at(0.0, 0.5), &[&directory], Font::mono(font_size::SMALL), rest.width).dim();
    let rest = rest.split_left(directory.width(), gap::TIGHT).1;
    let host = format!("on broker {}", model.log.broker);
    let records = count(model.data_record_count(), "record");
    let whole = format!("{host}: {records} in {}", count(model.log.segments.len(), "segment"));
    let has_size = model.query != Query::Files && model.log.remote_segments.is_empty();
    let detail = note(rest.at(0.0, 0.5), &[&whole, &host][usize::from(!has_size)..], rest.width);
    let item = Item::new(model.id()).with_all(name).with(directory).with(detail).named(model.id(), Tone::Ink);
    item.label(format!("Partition {} {whole}", model.name))
}

fn pictures(model: &Model<'_>) -> Control {
    let shown = if let Query::Lookup(..) = model.query { Query::Files } else { model.query };
    let segment = |press: Press, label: &str, query: Query| press.entry(label, showing(query)).chosen(query == shown);
    let segments = vec![
        segment(Press::SHOW_FILES, "Files", Query::Files),
        segment(Press::SHOW_RETENTION, "Retention", Query::Retention),
        segment(Press::SHOW_COMPACTION, "Compaction", Query::Compaction),
    ];
    Control::new("picture", "Picture", ControlKind::Segments(segments))
}

/// Returns the controls other than the picture selector, most important first.
fn tools(model: &Model<'_>) -> Vec<Control> {
    let mut tools = Vec::new();
    if matches!(model.query, Query::Files | Query::Lookup(..)) {
        let field = ControlKind::Field { setting: picture::QUERY.to_owned(), prefix: String::new() };
        tools.push(Control::new("find", "Find offset or timestamp", field));
    }
    tools.extend(commands::buttons(model));
    let less = neighbor(model, -1);
    let more = neighbor(model, 1);
    if less.is_some() || more.is_some() {
        let value = model.run.brief_partition(model.log.partition);
        let stepper = Control::new("partition", "Partition", ControlKind::Stepper { value, less, more });
        tools.push(stepper.named(Press::NEXT_PARTITION));
    }
    let topics = model.run.snapshot.user_topics();
    let names: Vec<&str> = topics.map(|topic| &*topic.name).collect();
    if names.len() > 1 {
        tools.push(logs::switcher("topic", &names, &model.log.topic, 160.0, model.input.subject));
    }
    tools
}

fn neighbor(model: &Model<'_>, step: i32) -> Option<Action> {
    let number = model.log.partition.checked_add_signed(step)?;
    let exists = (number as usize) < model.replica.topic.partitions.len();
    exists.then(|| Action::View(ViewChange::Focus(format!("{}-{number}", model.log.topic))))
}
