//! Partition tiles, and the slots on the cards that they rest in, have left or are due to reach.

use engine::Time;
use engine::event::TopicPartition;
use messages::{tr, trn};
use ordering::Order;
use picture::{Area, Dash, Item, ItemId, Part, Picture, Shade, Text, Tone};
use viewkit::{Font, font_size};

use super::arrangement::Grid;
use super::layout::Layout;
use super::model::Model;
use super::shelves::End;
use super::{SEPARATED, caches};
use crate::ownership::{Inflow, Roster, reserved, unowned};

/// With more partitions than this, the outlines of a card are one item.
const OUTLINED_MAX: usize = 48;
/// On a tile of this width, a name with a topic has a larger font.
const WIDE: f32 = 120.0;
/// On a tile of this height, a note is always below the name.
const TALL: f32 = 80.0;

/// How a tile looks.
#[derive(Clone, Copy, PartialEq)]
pub enum Look {
    Owned(Tone),
    /// Solid and edged: it changed owner or was added in the latest rebalance, or a lesson marks it as separated.
    Moved(Tone),
    /// White: another run gives it to no other member.
    Same(Tone),
    /// Tinted and edged: another run gives it to another member.
    Different(Tone),
    /// Solid: the same, and the picture explains this difference.
    Selected(Tone),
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
    /// "P3"; with several topics "orders-3".
    pub name: String,
    /// "P3"; with several topics "o-3".
    pub short: String,
    /// The place of its topic among those of the group, which decides its corners and its shade.
    pub topic: usize,
    /// Wordings of a note such as "28 unread" or "from A". It is left out where none fits.
    pub notes: Vec<String>,
}

impl<'a> TileLabel<'a> {
    fn of(model: &'a Model<'_>, row: usize) -> TileLabel<'a> {
        let ledger = &model.ledger;
        TileLabel {
            partition: &ledger.rows[row].partition,
            short: ledger.short(row),
            name: model.partition_name(row),
            topic: ledger.topic_place(row),
            notes: Vec::from_iter(model.pile(row).map(|records| trn!(records, "{records} unread", "{records} unread"))),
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
        // Give each partition a slot on the cards of its current, previous and next owners.
        let mut cards: Vec<Vec<(Time, usize, Content)>> = vec![Vec::new(); model.members.len()];
        for (row, place) in model.partitions.iter().enumerate() {
            let since = if model.ledger.is_shared { Time::ZERO } else { place.since.max(model.axis.from) };
            // A tile that has another owner in another run comes last, where the arrow reaches it best.
            let compared = model.compared.as_ref().filter(|compared| compared.marks_tiles);
            let since = if compared.is_some_and(|it| it.former(row).is_some()) { Time::MAX } else { since };
            let mut add = |member: Option<usize>, since: Time, content: Content| {
                if let Some(card) = member.and_then(|member| model.card_of(member)) {
                    cards[card].push((since, row, content));
                }
            };
            place.owners.iter().for_each(|&owner| add(Some(owner), since, Content::Tile));
            add(place.loader, Time::MAX, Content::Tile);
            add(place.keeper, since, Content::Tile);
            if place.loader.is_none() {
                if place.keeper.is_none() {
                    add(place.origin, since, Content::Left);
                }
                let due = place.destination.filter(|&member| Some(member) != place.keeper.or(place.origin));
                add(due, Time::MAX, Content::Due);
            }
        }

        let room = layout.arrangement.slots.map_or(0, |grid| grid.columns * grid.rows);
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
        let columns = layout.arrangement.slots?.columns;
        let last =
            if layout.is_narrow { (index / columns * columns + columns).min(self.0[card].len()) - 1 } else { index };
        Some(layout.slot(card, index)?.union(layout.slot(card, last)?))
    }

    /// The slot that a member has for a partition, as the end of an arrow that comes from below.
    pub fn end(&self, model: &Model<'_>, layout: &Layout, member: usize, row: usize) -> Option<End> {
        let card = model.card_of(member)?;
        let index = self.0[card].iter().position(|(other, _)| *other == row)?;
        let Grid { columns, gap, .. } = layout.arrangement.slots?;
        Some(End {
            gap,
            card,
            area: layout.slot(card, index)?,
            is_behind: index + columns < self.0[card].len(),
            is_first: index % columns == 0,
            is_last: (index + 1) % columns == 0,
        })
    }
}

/// Adds the tiles and outlines on the cards.
pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout, slots: &Slots) {
    let latest = model.latest_change();
    for (card, (member, slots)) in model.members.iter().zip(&slots.0).enumerate() {
        let tone = model.roster.tone(member.place);
        let name = model.roster.names[member.place];
        let mut outlines = Vec::new();
        for (index, &(row, content)) in slots.iter().enumerate() {
            // The partition's cache and its records share the slot with the tile.
            let Some(mut slot) = layout.slot(card, index) else { continue };
            if content != Content::Due {
                slot = caches::draw(picture, model, member.place, row, slot);
            }
            let (area, lane) = layout.split_slot(slot);
            if content != Content::Due
                && let Some(lane) = lane
            {
                inflow(model, member.place, row, area, lane).draw(picture, model.input.now);
            } else if let Some(lane) = lane {
                let empty = Part::rect(lane, 7.0).fill(Tone::Panel).opacity(0.75);
                picture.add(Item::new(format!("lane:{}@{name}", model.ledger.rows[row].partition)).with(empty));
            }

            if content == Content::Tile {
                picture.add(resting(model, layout, member.place, row, area, latest));
                continue;
            }
            let mut inscription = TileLabel::of(model, row);

            // Without a transit area, an unowned tile stays on the card of its previous owner.
            if content == Content::Left && layout.has_title {
                let label = tr!("{partition}, no owner", partition = model.ledger.rows[row].partition);
                let is_revoked = member.record.is_some() && member.old_record.is_none() && member.client.is_running();
                inscription.notes.push(if is_revoked { tr!("revoked") } else { tr!("no owner") }.to_owned());
                let tile = inscribed(&inscription, area, Look::Unowned);
                picture.add(tile.named("unowned", Tone::Bad).cause().label(label).inside("coordinator"));
                continue;
            }

            // Any other slot shows the outline of a tile that has left or is due.
            let dash = if area.height < 16.0 { Dash::Solid } else { Dash::Dashed };
            let edge = Part::rect(area, radius(&inscription, area)).stroke(tone.shade(Shade::Vivid), 1.0).dash(dash);
            if content == Content::Due {
                inscription.notes.clear();
            }
            let words = labels(&inscription, area, false).map(|label| label.tone(tone));
            let id = format!("slot:{}@{name}", model.ledger.rows[row].partition);
            outlines.push((Item::new(id).with(edge).with_all(words), content));
        }

        // With many partitions, merge the card's outlines to limit the number of items.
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

    // The lane shows the number of unread records only if the tile has no room for it.
    let pile = model.pile(row);
    let needs_count = pile.is_some() && {
        let inscription = TileLabel::of(model, row);
        annotated(&inscription, tile).or_else(|| annotated_below_topic(&inscription, tile)).is_none()
    };
    Inflow {
        id,
        backlog,
        area,
        is_upright: area.y < tile.y,
        tone: if place.is_in_transit() { Tone::Bad } else { model.roster.tone(member) },
        is_read: place.is_read,
        count: if needs_count { pile } else { None },
    }
}

/// A tile on a card. It is marked if it has moved or was added `since` the latest change.
fn resting(model: &Model<'_>, layout: &Layout, member: usize, row: usize, area: Area, since: Time) -> Item {
    let place = &model.partitions[row];
    let partition = &model.ledger.rows[row].partition;
    let is_loading = place.loader.is_some();
    let tone = model.roster.tone(member);

    // Choose the tile's style, note and label from how the partition came to this member.
    let before = model.ledger.rows[row].owner_before(since.max(model.counted_from));
    let marks_separated = model.input.subject.names_layer(SEPARATED);
    let origin = if model.has_moved(row, since) { before } else { None };
    let mut recent = model.past().iter().rev().take_while(|it| !it.kind.is_change());
    let mut inscription = TileLabel::of(model, row);
    let consumer = model.roster.title(member);
    let owned = || tr!("{partition}, owned by {consumer}");
    let compared = model.compared.as_ref().filter(|compared| compared.marks_tiles);
    let former = compared.and_then(|compared| compared.former(row));
    let from = |label: &str| [label, &Roster::initial_of(label)].map(|consumer| tr!("from {consumer}"));
    let (look, label) = match (former, origin) {
        _ if is_loading => (Look::Unowned, tr!("{partition}, being loaded by {consumer}")),
        _ if place.keeper.is_some() => (Look::Reserved(tone), tr!("{partition}, reserved for {consumer}")),
        _ if marks_separated && model.is_separated(row) => {
            // Translators: Another consumer owns the partition with the same number in another topic.
            inscription.notes.push(tr!("separated" as "partition").to_owned());
            (Look::Moved(tone), owned())
        }
        _ if marks_separated => (Look::Owned(tone), owned()),
        (Some(former), _) => {
            // The difference is what this picture is about, so it goes before a count of unread records.
            inscription.notes = from(model.input.subject.label(former)).into();
            let is_selected = compared.is_some_and(|compared| compared.selected == Some(row));
            (if is_selected { Look::Selected(tone) } else { Look::Different(tone) }, owned())
        }
        _ if compared.is_some_and(|compared| compared.is_new(model, row)) => {
            inscription.notes.push(tr!("new" as "partition").to_owned());
            (Look::Same(tone), owned())
        }
        _ if compared.is_some() => (Look::Same(tone), owned()),
        (_, Some(origin)) => {
            inscription.notes.extend(from(model.roster.label(origin)));
            (Look::Moved(tone), tr!("{partition}, moved to {consumer}"))
        }
        _ if recent.any(|it| it.creates(partition)) => {
            inscription.notes.push(tr!("new" as "partition").to_owned());
            (Look::Moved(tone), owned())
        }
        _ => (Look::Owned(tone), owned()),
    };
    let note = inscription.notes.first().map(|note| tr!(", {detail}", detail = note)).unwrap_or_default();
    inscription.notes.extend(place.keeper.map(|_| tr!("reserved").to_owned()));

    // In a share group, a partition has a tile on several cards, and each needs its own id.
    let mut item = inscribed(&inscription, area, look);
    item.names.extend(place.keeper.map(|_| ("unowned".to_owned(), Tone::Bad)));
    if place.owners.first().is_some_and(|&first| first != member) {
        item.id = format!("{}@{}", item.id, model.roster.names[member]);
    }

    // A dashed border in the next owner's color announces a move.
    if !is_loading
        && !model.ledger.is_shared
        && let Some(next) = place.destination
    {
        item.parts[0] = item.parts[0].clone().stroke(model.roster.tone(next), 2.0).dash(Dash::Dashed);
    }

    // It comes down onto its slot, or in from the side on a phone.
    if place.since == model.input.now && !layout.arrangement.has_records && !model.ledger.is_shared {
        item = item.via(layout.exit(area).as_slice());
    }
    if former.is_some() {
        item = item.selectable();
    }
    item.label(label + &note).inside(model.roster.id(member))
}

/// The dashed outline of a partition that a member owns only in another run.
pub fn outline(model: &Model<'_>, member: usize, row: usize, area: Area, is_selected: bool) -> Item {
    let tone = model.roster.tone(member);
    let inscription = TileLabel { notes: Vec::new(), ..TileLabel::of(model, row) };
    let edge = Part::rect(area, radius(&inscription, area)).fill(Tone::Panel);
    let edge = edge.stroke(tone.shade(Shade::Vivid), if is_selected { 2.0 } else { 1.0 }).dash(Dash::Dashed);
    let words = labels(&inscription, area, is_selected).map(|label| label.tone(tone));
    let item = Item::new(format!("was:{}", inscription.partition)).with(edge).with_all(words);
    item.named("before", tone).inside(model.roster.id(member)).cause()
}

fn radius(inscription: &TileLabel<'_>, area: Area) -> f32 {
    area.height.min(area.width) * [0.22, 0.0, 0.4][inscription.topic % 3]
}

/// The partition and its note, side by side or on two lines, if they fit.
fn annotated(inscription: &TileLabel<'_>, area: Area) -> Option<[Text; 2]> {
    let mut note = Font::SMALL_BOLD.whole(area.center(), &inscription.notes, area.width)?.middle();
    let is_tall = area.height >= TALL;
    let is_wide = area.width >= WIDE + if is_tall { 0.0 } else { note.width() };
    let is_short = inscription.name == inscription.short;
    let low_size = if is_short || is_wide { font_size::HEADING } else { font_size::SMALL };
    let size = if is_tall && is_wide { font_size::TITLE } else { low_size };
    let mut name = Font::bold(size).text(area.center(), &inscription.name).middle();

    // On a low tile, the name is at the left end and the note at the right end, if both fit on one line.
    if !is_tall && name.width() + note.width() + 16.0 <= area.width {
        name.at.x = area.x + 8.0 + name.width() / 2.0;
        note.at.x = area.right() - 6.0 - note.width() / 2.0;
    } else {
        name.at.y -= 7.5;
        note.at.y += if is_tall { 13.0 } else { 9.0 };
    }
    area.holds(name.bounds().union(note.bounds())).then_some([name, note])
}

/// For a name that is too wide for its note: the topic above the partition's number and the note.
fn annotated_below_topic(inscription: &TileLabel<'_>, area: Area) -> Option<[Text; 2]> {
    let TileLabel { partition, name, short, notes, .. } = inscription;
    if name == short {
        return None;
    }
    let wordings =
        Vec::from_iter(notes.iter().map(|note| tr!("{label}: {value}", label = partition.partition, value = note)));
    let numbered = Font::SMALL_BOLD.whole(area.center().offset(0.0, 7.5), &wordings, area.width - 2.0)?.middle();
    let topic = Font::SMALL.text(area.center().offset(0.0, -7.5), &*partition.topic).middle();
    area.holds(numbered.bounds().union(topic.bounds())).then_some([numbered, topic])
}

/// The fullest name that fits, with its note. A name that is too wide becomes a number below its topic.
fn labels(inscription: &TileLabel<'_>, area: Area, is_bold: bool) -> [Text; 2] {
    let TileLabel { partition, name, short, .. } = inscription;
    let number = partition.partition.to_string();
    let large = (area.height * 0.38).max((area.height / 2.0).min(15.0)).clamp(12.0, 30.0).round();
    let long = if area.width >= WIDE { large.min(font_size::TITLE) } else { font_size::SMALL };
    let forms = [
        ("", name, if name == short { large } else { long }),
        ("", name, font_size::SMALL),
        (&*partition.topic, &number, font_size::HEADING),
        (&*partition.topic, &number, font_size::SMALL),
        ("", short, font_size::SMALL),
        (short.rsplit_once('-').map_or("", |(topic, _)| topic), &number, font_size::SMALL),
        ("", &number, font_size::SMALL),
    ];
    let lines = |(topic, name, size): (&str, &String, f32), font: fn(f32) -> Font| {
        let at = |y: f32| area.center().offset(0.0, if topic.is_empty() { 0.0 } else { y });
        let rise = if size > font_size::SMALL { 9.0 } else { 7.5 };
        [font(size).text(at(7.5), name).middle(), Font::SMALL.text(at(-rise), topic).middle()]
    };
    let fits = |form: &_| lines(*form, Font::bold).iter().all(|line| area.inset(1.0, 0.0).holds(line.bounds()));
    let plain = || Some(lines(forms.into_iter().find(fits)?, if is_bold { Font::bold } else { Font::sans }));
    let with_note = annotated(inscription, area).or_else(|| annotated_below_topic(inscription, area));
    with_note.or_else(plain).unwrap_or_else(|| [""; 2].map(|it| Font::SMALL.text(area.center(), it)))
}

/// The tile of a partition that is on no card. It is gray unless somebody is waiting for it.
pub fn waiting(model: &Model<'_>, row: usize, area: Area) -> Item {
    let inscription = TileLabel::of(model, row);
    let tile = |look, state| {
        inscribed(&inscription, area, look).label(tr!(
            "{first}, {second}",
            first = inscription.partition,
            second = state
        ))
    };
    match model.partitions[row].unowned_since {
        Some(_) => tile(Look::Unowned, tr!("no owner")).named("unowned", Tone::Bad).cause(),
        None => tile(Look::Unassigned, tr!("not assigned")),
    }
}

/// A partition's tile. It has the same parts in every look, so that one turns smoothly into another.
pub fn inscribed(inscription: &TileLabel<'_>, area: Area, look: Look) -> Item {
    let id = ItemId::Partition(inscription.partition.to_string()).to_string();

    // A plain patch behind the text keeps it legible on stripes.
    let words = labels(inscription, area, true);
    let written = words.iter().filter(|label| label.width() > 0.0).map(Text::bounds).reduce(Area::union);
    let patch = written.map_or(Area::around(area.center(), 0.0, 0.0), |written| written.inset(-1.0, 0.0));
    let [red, stripes] = unowned(area, radius(inscription, area));
    let patch = Part::rect(patch, 5.0).fill(Tone::Bad);

    // Styles without stripes keep the stripes and the patch as invisible parts. The fill varies by topic.
    let plain = |body: Part| [body, stripes.clone().opacity(0.0), patch.clone().opacity(0.0)];
    let (tone, ink, parts) = match (look, inscription.topic % 3) {
        (Look::Unowned, _) => (Tone::Bad, Tone::Panel, [red, stripes, patch]),
        (Look::Owned(tone), 0) => (tone, Tone::Ink, plain(red.fill(tone.shade(Shade::Strong)))),
        (Look::Owned(tone), 1) => (tone, Tone::Ink, plain(red.fill(Tone::Panel).stroke(tone, 1.5))),
        (Look::Owned(tone), _) => {
            (tone, Tone::Ink, plain(red.fill(tone.shade(Shade::Tint)).stroke(tone.shade(Shade::Strong), 1.5)))
        }
        (Look::Reserved(tone), _) => {
            let [body, stripes] = reserved(area, radius(inscription, area), tone);
            let body = body.stroke(tone.shade(Shade::Vivid), 1.0);
            (tone, Tone::Ink, [body, stripes.opacity(0.6), patch.fill(tone.shade(Shade::Wash))])
        }
        (Look::Moved(tone), _) => (tone, Tone::Panel, plain(red.fill(tone.shade(Shade::Text)).stroke(Tone::Ink, 2.0))),
        (Look::Same(tone), _) => (tone, Tone::Dim, plain(red.fill(Tone::Panel).stroke(Tone::Wire, 1.0))),
        (Look::Different(tone), _) => {
            (tone, Tone::Ink, plain(red.fill(tone.shade(Shade::Tint)).stroke(tone.shade(Shade::Vivid), 1.5)))
        }
        (Look::Selected(tone), _) => (tone, Tone::Panel, plain(red.fill(tone.shade(Shade::Text)))),
        (Look::Unassigned, _) => (Tone::Dim, Tone::Ink, plain(red.fill(Tone::Ink.shade(Shade::Tint)))),
    };
    Item::new(&id).with_all(parts).with_all(words.map(|label| label.tone(ink))).named(id, tone).floating()
}
