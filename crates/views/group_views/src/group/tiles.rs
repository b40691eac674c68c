//! Partition tiles, and the slots on the cards that they rest in, have left or are due to reach.

use engine::Time;
use engine::event::TopicPartition;
use engine::sorting::Order;
use picture::{Area, Dash, Face, Item, ItemId, Part, Picture, Shade, Text, Tone, font, point, text};
use viewkit::font_size;

use super::caches;
use super::layout::Layout;
use super::model::Model;
use crate::ownership::{Aspect, Inflow, Measure, reserved, unowned};

/// With more partitions than this, the outlines of a card are one item.
const OUTLINED_MAX: usize = 48;

/// How a tile looks.
#[derive(Clone, Copy, PartialEq)]
pub enum Look {
    Owned(Tone),
    /// Solid and edged: it changed owner or was added in the latest rebalance.
    Moved(Tone),
    /// Striped in its member's color: the coordinator keeps it for a member whose process has ended.
    Reserved(Tone),
    /// Red and striped: somebody is waiting for it.
    Unowned,
    /// Gray: it has not been assigned yet, or nobody subscribes to it.
    Unassigned,
}

/// What is written on a tile.
pub struct TileLabel<'a> {
    pub partition: &'a TopicPartition,
    /// "P3"; with several topics "o-3" for `orders-3`.
    pub short: String,
    pub has_one_topic: bool,
    /// The tile was sized for "orders-3" on one line.
    pub is_spelled: bool,
    /// The place of its topic among those of the group, which decides its corners and its shade.
    pub topic: usize,
    /// "28 unread", "from A". It is left out where it does not fit.
    pub note: Option<String>,
}

impl<'a> TileLabel<'a> {
    /// "P3"; with several topics "orders-3".
    fn name(&self) -> String {
        if self.has_one_topic && !self.is_spelled { self.short.clone() } else { self.partition.to_string() }
    }

    fn on_card(model: &'a Model<'_>, layout: &Layout, row: usize) -> TileLabel<'a> {
        TileLabel { is_spelled: layout.spells_topics, ..TileLabel::of(model, row) }
    }

    fn of(model: &'a Model<'_>, row: usize) -> TileLabel<'a> {
        let ledger = &model.ledger;
        TileLabel {
            partition: &ledger.rows[row].partition,
            short: ledger.short(row),
            has_one_topic: ledger.has_one_topic(),
            is_spelled: false,
            topic: ledger.topic_place(row),
            note: model.pile(row).map(|count| format!("{} unread", units::grouped(count))),
        }
    }
}

/// What a slot holds.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Content {
    Tile,
    /// The outline of a tile that has left.
    Left,
    /// The outline of a tile that is due.
    Due,
}

/// The occupied slots of all cards.
pub struct Slots(Vec<Vec<(usize, Content)>>);

impl Slots {
    /// Tiles keep the order in which they arrived, so that those that stay do not move.
    pub fn new(model: &Model<'_>, layout: &Layout) -> Slots {
        let mut cards: Vec<Vec<(Time, usize, Content)>> = vec![Vec::new(); model.members.len()];
        for (row, place) in model.partitions.iter().enumerate() {
            let since = if model.ledger.is_shared { Time::ZERO } else { place.since.max(model.axis.from) };
            let mut add = |member: Option<usize>, since: Time, content: Content| {
                if let Some(card) = member.and_then(|member| model.card_of(member)) {
                    cards[card].push((since, row, content));
                }
            };
            place.owners.iter().for_each(|&owner| add(Some(owner), since, Content::Tile));
            add(place.loader, Time::MAX, Content::Tile);
            add(place.keeper, since, Content::Tile);
            if place.loader.is_none() {
                add(place.origin.filter(|_| place.keeper.is_none()), since, Content::Left);
                add(
                    place.destination.filter(|&member| Some(member) != place.keeper.or(place.origin)),
                    Time::MAX,
                    Content::Due,
                );
            }
        }
        let room = layout.grid.map_or(0, |grid| grid.count());
        let arrange = |mut slots: Vec<(Time, usize, Content)>| {
            // Outlines give way when a card is full.
            slots.order_by_key(|&(_, row, content)| (content, row));
            slots.truncate(room);
            slots.order();
            slots.into_iter().map(|(_, row, content)| (row, content)).collect()
        };
        Slots(cards.into_iter().map(arrange).collect())
    }

    /// Where a trail meets the slot that a member has for a partition. On a phone it passes the slots to its right.
    pub fn find(&self, model: &Model<'_>, layout: &Layout, member: usize, row: usize) -> Option<Area> {
        let card = model.card_of(member)?;
        let index = self.0[card].iter().position(|(other, _)| *other == row)?;
        let columns = layout.grid?.columns;
        let last =
            if layout.is_narrow { (index / columns * columns + columns).min(self.0[card].len()) - 1 } else { index };
        Some(layout.slot(card, index)?.union(layout.slot(card, last)?))
    }
}

/// Adds the tiles and outlines on the cards.
pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout, slots: &Slots) {
    let subject = model.input.subject;
    let is_about_moves = Measure::chosen(subject) == Some(Measure::Moved) || Aspect::of(subject) == Aspect::Load;
    let latest = (layout.is_lane || is_about_moves).then(|| model.latest_change());
    for (card, (member, slots)) in model.members.iter().zip(&slots.0).enumerate() {
        let (tone, name) = (model.roster.tone(member.place), model.roster.names[member.place]);
        let mut outlines = Vec::new();
        for (index, &(row, content)) in slots.iter().enumerate() {
            let Some(mut slot) = layout.slot_among(card, index, slots.len()) else { continue };
            if content != Content::Due {
                slot = caches::draw(picture, model, member.place, row, slot);
            }
            let (area, lane) = layout.split_slot(slot);
            if let Some(lane) = lane.filter(|_| content != Content::Due) {
                inflow(model, member.place, row, area, lane).draw(picture, model.input.now);
            } else if let Some(lane) = lane {
                let empty = Part::rect(lane, 7.0).fill(Tone::Panel).opacity(0.75);
                picture.add(Item::new(format!("lane:{}@{name}", model.ledger.rows[row].partition)).with(empty));
            }
            if content == Content::Tile {
                let has_moved = latest.is_some_and(|since| model.has_moved(row, since));
                picture.add(resting(model, layout, member.place, row, area, has_moved));
                continue;
            }
            if content == Content::Left && layout.is_lane {
                let label = format!("{}, no owner", model.ledger.rows[row].partition);
                let mut inscription = TileLabel::on_card(model, layout, row);
                let is_revoked = member.record.is_some() && member.old_record.is_none() && member.client.is_running();
                inscription.note.get_or_insert_with(|| if is_revoked { "revoked" } else { "no owner" }.to_owned());
                let tile = inscribed(&inscription, area, Look::Unowned);
                picture.add(tile.named("unowned", Tone::Bad).cause().label(label).inside("coordinator"));
                continue;
            }
            let dash = if area.height < 16.0 { Dash::Solid } else { Dash::Dashed };
            let mut inscription = TileLabel::on_card(model, layout, row);
            let edge = Part::rect(area, radius(&inscription, area)).stroke(tone.shade(Shade::Vivid), 1.0).dash(dash);
            inscription.note.take_if(|_| content == Content::Due);
            let words = labels(&inscription, area, false).map(|label| label.tone(tone));
            let id = format!("slot:{}@{name}", model.ledger.rows[row].partition);
            outlines.push((Item::new(id).with(edge).with_all(words), content));
        }
        if model.partitions.len() > OUTLINED_MAX {
            let parts = outlines.into_iter().flat_map(|(outline, _)| outline.parts);
            let all = Item::new(format!("slots:{name}")).with_all(parts);
            outlines = Vec::from_iter((!all.parts.is_empty()).then_some((all, Content::Due)));
        }
        for (outline, content) in outlines {
            picture.add(if content == Content::Left { outline.cause() } else { outline });
        }
    }
}

/// The records of a partition stay at the slot that its tile has left, until the tile lands elsewhere.
fn inflow<'a>(model: &Model<'a>, member: usize, row: usize, tile: Area, area: Area) -> Inflow<'a> {
    let place = &model.partitions[row];
    let mut id = format!("records:{}", model.ledger.rows[row].partition);
    if place.owners.first().is_some_and(|&first| first != member) {
        id = format!("{id}@{}", model.roster.names[member]);
    }
    let mut backlog = model.backlogs[row];
    if place.owners.len() > 1 {
        // A share group delivers a record to one member, so it must not fall into the lanes of all.
        backlog.records = &[];
        backlog.end = backlog.next;
    }
    Inflow {
        id,
        backlog,
        area,
        is_upright: area.y < tile.y,
        tone: if place.is_in_transit() { Tone::Bad } else { model.roster.tone(member) },
        is_read: place.is_read,
        count: model.pile(row).filter(|_| annotated(&TileLabel::of(model, row), tile).is_none()),
    }
}

fn resting(model: &Model<'_>, layout: &Layout, member: usize, row: usize, area: Area, has_moved: bool) -> Item {
    let (place, partition) = (&model.partitions[row], &model.ledger.rows[row].partition);
    let is_loading = place.loader.is_some();
    let is_figure = model.input.subject.is_figure();
    let is_new =
        is_figure && model.past().iter().rev().take_while(|it| !it.kind.is_change()).any(|it| it.creates(partition));
    let owned = match place.keeper {
        Some(_) => Look::Reserved,
        None if has_moved || is_new => Look::Moved,
        None => Look::Owned,
    };
    let mut inscription = TileLabel::on_card(model, layout, row);
    if has_moved {
        let before = model.ledger.rows[row].owner_before(model.latest_change().max(model.counted_from));
        inscription.note = before.map(|before| format!("from {}", model.roster.label(before)));
        if !is_figure || annotated(&inscription, area.inset(3.0, 0.0)).is_none() {
            inscription.note = before.map(|before| format!("from {}", model.roster.initial(before)));
        }
    } else if is_new {
        inscription.note = Some("new".to_owned());
    }
    let note = inscription.note.as_ref().map(|note| format!(", {note}")).unwrap_or_default();
    inscription.note = inscription.note.or_else(|| place.keeper.map(|_| "reserved".to_owned()));
    let mut item =
        inscribed(&inscription, area, if is_loading { Look::Unowned } else { owned(model.roster.tone(member)) });
    item.names.extend(place.keeper.map(|_| ("unowned".to_owned(), Tone::Bad)));
    if place.owners.first().is_some_and(|&first| first != member) {
        item.id = format!("{}@{}", item.id, model.roster.names[member]);
    }
    if let Some(next) = place.destination.filter(|_| !is_loading && !model.ledger.is_shared) {
        item.parts[0] = item.parts[0].clone().stroke(model.roster.tone(next), 2.0).dash(Dash::Dashed);
    }
    // It comes down onto its slot, or in from the side on a phone.
    if place.since == model.input.now && !layout.has_records && layout.borders_transit && !model.ledger.is_shared {
        let at = area.center();
        item = item.via([if layout.is_narrow {
            point(layout.transit.x, at.y)
        } else {
            point(at.x, layout.transit.bottom())
        }]);
    }
    let state = match (is_loading, has_moved) {
        (true, _) => "being loaded by",
        (_, true) => "moved to",
        _ if place.keeper.is_some() => "reserved for",
        _ => "owned by",
    };
    item.label(format!("{partition}, {state} {}{note}", model.roster.title(member))).inside(model.roster.id(member))
}

fn radius(inscription: &TileLabel<'_>, area: Area) -> f32 {
    area.height.min(area.width) * [0.22, 0.0, 0.4][inscription.topic % 3]
}

/// The partition and its note, side by side or on two lines, if they fit.
fn annotated(inscription: &TileLabel<'_>, area: Area) -> Option<[Text; 2]> {
    let mut note = text(area.center(), inscription.note.as_ref()?).size(font_size::SMALL).bold().middle();
    let size = match inscription.has_one_topic {
        _ if inscription.is_spelled => font_size::BODY,
        true => font_size::HEADING,
        false => font_size::SMALL,
    };
    let mut name = text(area.center(), inscription.name()).size(size).bold().middle();
    if name.width() + note.width() + 16.0 <= area.width {
        (name.at.x, note.at.x) = (area.x + 8.0 + name.width() / 2.0, area.right() - 6.0 - note.width() / 2.0);
    } else {
        (name.at.y, note.at.y) = (name.at.y - 7.5, note.at.y + 9.0);
    }
    area.holds(name.bounds().union(note.bounds())).then_some([name, note])
}

/// The topic as it is written above a partition's number: its name, or its abbreviation where even "o-3" is too wide.
fn topic_heading<'a>(inscription: &'a TileLabel<'_>, area: Area) -> Option<&'a str> {
    if inscription.is_spelled || inscription.has_one_topic || area.height < 36.0 {
        return None;
    }
    let fits = |words: &str, face: Face, margin: f32| font::width(words, font_size::SMALL, face) + margin <= area.width;
    let (name, (abbreviation, _)) = (&*inscription.partition.topic, inscription.short.rsplit_once('-')?);
    if fits(name, Face::Sans, 6.0) {
        return Some(name);
    }
    (!fits(&inscription.short, Face::Bold, 2.0) && fits(abbreviation, Face::Sans, 0.0)).then_some(abbreviation)
}

/// The partition's number and, if the group has several topics and there is room, its topic above it.
fn labels(inscription: &TileLabel<'_>, area: Area, is_bold: bool) -> [Text; 2] {
    if let Some(lines) = annotated(inscription, area) {
        return lines;
    }
    let partition = inscription.partition;
    let heading = topic_heading(inscription, area);
    let has_topic = heading.is_some();
    let number = if has_topic { format!("P{}", partition.partition) } else { inscription.name() };
    let bare = partition.partition.to_string();
    let largest = (area.height * 0.38)
        .max((area.height / 2.0).min(15.0))
        .clamp(12.0, if has_topic { 18.0 } else { 30.0 })
        .round();
    let largest = if inscription.is_spelled { font_size::BODY } else { largest };
    let at = area.center().offset(0.0, if has_topic { 7.0 } else { 0.0 });
    let label = |(content, size): (&str, f32)| text(at, content).size(size).middle();
    let mut wordings =
        [(&*number, largest), (&number, 12.0), (&inscription.short, 12.0), (&bare, 12.0)].into_iter().map(label);
    let fitting = wordings.find(|label| area.inset(1.0, 0.0).holds(label.clone().bold().bounds()));
    let number = fitting.unwrap_or_else(|| text(at, "").size(font_size::SMALL).middle());
    let above = if has_topic { at.offset(0.0, -7.5 - number.height() * 0.6) } else { at };
    let topic = text(above, heading.unwrap_or_default()).size(font_size::SMALL).middle();
    [if is_bold { number.bold() } else { number }, topic]
}

/// The tile of a row of the ledger.
pub fn tile(model: &Model<'_>, row: usize, area: Area, look: Look) -> Item {
    inscribed(&TileLabel::of(model, row), area, look)
}

/// A partition's tile. It has the same parts in every look, so that one turns smoothly into another.
pub fn inscribed(inscription: &TileLabel<'_>, area: Area, look: Look) -> Item {
    let id = ItemId::Partition(inscription.partition.to_string()).to_string();
    let words = labels(inscription, area, true);
    let written = words.iter().filter(|label| label.width() > 0.0).map(Text::bounds).reduce(Area::union);
    let patch = written.map_or(Area::around(area.center(), 0.0, 0.0), |written| written.inset(-1.0, 0.0));
    let [red, stripes] = unowned(area, radius(inscription, area));
    let patch = Part::rect(patch, 5.0).fill(Tone::Bad);
    let (tone, ink, parts) = match look {
        Look::Unowned => (Tone::Bad, Tone::Panel, [red, stripes, patch]),
        Look::Owned(tone) => {
            let body = match inscription.topic % 3 {
                0 => red.fill(tone.shade(Shade::Strong)),
                1 => red.fill(Tone::Panel).stroke(tone, 1.5),
                _ => red.fill(tone.shade(Shade::Tint)).stroke(tone.shade(Shade::Strong), 1.5),
            };
            (tone, Tone::Ink, [body, stripes.opacity(0.0), patch.opacity(0.0)])
        }
        Look::Reserved(tone) => {
            let [body, stripes] = reserved(area, radius(inscription, area), tone);
            (
                tone,
                Tone::Ink,
                [body.stroke(tone.shade(Shade::Vivid), 1.0), stripes.opacity(0.6), patch.fill(tone.shade(Shade::Wash))],
            )
        }
        Look::Moved(tone) => {
            let body = red.fill(tone.shade(Shade::Text)).stroke(Tone::Ink, 2.0);
            (tone, Tone::Panel, [body, stripes.opacity(0.0), patch.opacity(0.0)])
        }
        Look::Unassigned => {
            (Tone::Dim, Tone::Ink, [red.fill(Tone::Ink.shade(Shade::Tint)), stripes.opacity(0.0), patch.opacity(0.0)])
        }
    };
    Item::new(&id).with_all(parts).with_all(words.map(|label| label.tone(ink))).named(id, tone).floating()
}
