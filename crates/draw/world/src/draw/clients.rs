//! Draws clients with their words, tags and buttons, and the frames of their groups.

use super::tags::{draw_arrows, draw_tags};
use parts::{Status, client};
use picture::{Align, Area, ButtonStyle, Control, ControlKind, Font, Item, Part, Picture, Text, Tone, font};

use super::notes::{self, Hidden};
use super::topics::place_controls;
use crate::plan::block::{Block, GAP, NAME, Side};
use crate::plan::crowd::{Crowd, PlacedClient, PlacedGroup};
use crate::{Client, Group, Wait, World};

/// In a block of one line, a status stands beside the tags if they leave this width.
const BESIDE_TAGS_MIN: f32 = 100.0;

pub fn draw(picture: &mut Picture, world: &World, crowd: &Crowd<'_>) {
    let mut previous = None;
    for placed in &crowd.clients {
        if previous.replace(placed.group) != Some(placed.group) {
            let frame = crowd.frames.iter().find(|frame| frame.group == placed.group);
            draw_group(picture, world, placed, frame);
        }
        draw_client(picture, placed);
    }
    draw_arrows(picture, crowd.clients.iter().flat_map(|placed| &placed.client.tags), false);
    if let Some(area) = crowd.note {
        let note = hidden_clients(picture, world, crowd, area);
        picture.add(note);
    }
}

fn draw_group(picture: &mut Picture, world: &World, first: &PlacedClient<'_>, placed: Option<&PlacedGroup>) {
    let group = &world.groups[first.group];
    let Some((item, _)) = &group.frame else { return };
    let is_visible = group.members.iter().any(|member| member.state.is_some());
    match placed.filter(|_| is_visible) {
        Some(placed) => draw_frame(picture, group, placed),
        None => {
            let area = placed.map_or(first.block.area, |placed| placed.area);
            picture.add(Item { click: None, ..item.clone() }.with(Part::rect(area, 12.0)));
        }
    }
}

/// Draws the frame of a group, and the button that adds a member.
pub fn draw_frame(picture: &mut Picture, group: &Group, placed: &PlacedGroup) {
    let Some((item, frame)) = &group.frame else { return };

    // The button gives up its word before the group gives up its name.
    let mut line = placed.header;
    match (&group.addition, placed.addition) {
        (Some(button), Some(foot)) if button.natural_width() <= foot.width => {
            picture.controls.push(button.clone().at(foot))
        }
        (Some(button), _) => {
            let fits = button.natural_width() + frame.title_width() + 8.0 <= line.width;
            let button = if fits { button.clone() } else { shortened(button) };
            line = place_controls(picture, &[button], line, 0.0);
        }
        (None, _) => {}
    }
    picture.add(item.clone().with_all(frame.parts(placed.area, line).0));
}

fn shortened(button: &Control) -> Control {
    let mut button = button.clone();
    if let ControlKind::Button(_, style) = &mut button.kind {
        *style = ButtonStyle::text("  +  ", style.variant);
    }
    button
}

fn aligned(font: Font, line: Area, wordings: &[String], align: Align) -> Text {
    let x = match align {
        Align::Start => 0.0,
        Align::Middle => 0.5,
        Align::End => 1.0,
    };
    Text { align, ..font.fit(line.at(x, 0.5), wordings, line.width) }
}

pub fn draw_client(picture: &mut Picture, placed: &PlacedClient<'_>) {
    let own = placed.client;
    let block = &closed_up(&placed.block, own);
    let mut body = Part::rect(block.area, if block.is_card { block.radius + 10.0 } else { 12.0 });
    let Some(state) = own.state else { return picture.add(own.item.clone().with(body)) };
    if block.is_card {
        body = body.fill(Tone::Panel).stroke(Tone::Line, 1.25);
    }
    let mut item = own.item.clone().with(body);
    item.motion.counts = own.wait.is_some();
    item = item.with_all(client::avatar(
        &own.face,
        block.center,
        block.radius,
        state,
        own.wait.as_ref().map(|wait| wait.left),
    ));

    // Without room above a dial, its calculation takes the place of a status.
    let has_caption = block.side == Side::Below;
    let calculation = own.dial.as_ref().filter(|dial| !has_caption && dial.decision.is_some());
    let calculation = calculation.map(|dial| Status { wordings: dial.brief.clone(), tone: dial.tone, icon: None });
    let status = own.status.clone().filter(|status| status.is_alarming() || calculation.is_none()).or(calculation);

    // In a block of one line, a status that matters takes the place of the tags.
    let shares_line = block.tags.overlaps(block.status);
    let is_urgent = own.wait.is_some() || status.as_ref().is_some_and(Status::is_alarming);
    let shows_tags = block.tags.height > 0.0 && !(shares_line && is_urgent);
    let shows_status = own.wait.is_none() && !(shares_line && shows_tags && !own.tags.is_empty());
    let status = status.filter(|_| shows_status);
    if !shows_tags {
        item.names.extend(own.tags.iter().flat_map(|tag| tag.item.names.iter().cloned()));
    }
    if own.has_name() {
        item = item.with_all(name(&own.name, block));
    }
    picture.add(item.with_all(status.iter().flat_map(|status| status_lines(status, block))));

    if own.is_selected {
        let ring = Part::circle(block.center, block.radius + 2.0).stroke(Tone::Accent, 2.5);
        picture.add(Item::new(format!("selected:{}", own.item.id)).with(ring).cause());
    }
    if let Some(wait) = &own.wait {
        draw_wait(picture, wait, vec![Part::circle(block.center, block.radius)], block.status, block.align());
    }
    if shows_tags {
        draw_tags(picture, &own.tags, block.tags, block.tag_height, block.align(), &own.item.id);
    }
    picture.controls.extend(own.buttons.iter().zip(&block.buttons).map(|(button, area)| button.clone().at(*area)));
    super::records::draw_held(picture, own, block);
}

/// Lets a client's lines close the gaps that those leave which it does not need at present.
fn closed_up(block: &Block, client: &Client) -> Block {
    let mut block = block.clone();
    let is_one_line = block.status.y <= block.name.y && block.name.height > 0.0 || block.status.overlaps(block.tags);
    let tags = tags_width(client, &block) + 2.0 * GAP;
    let has_words = client.status.is_some() || client.wait.is_some();
    if block.status.overlaps(block.tags)
        && block.side == Side::Right
        && has_words
        && block.status.width - tags >= BESIDE_TAGS_MIN
    {
        block.tags.width = tags - GAP;
        block.status = block.status.split_left(tags, 0.0).1;
    }
    if block.side == Side::Below && !has_words {
        block.held.y = block.held.y.min(block.status.y + GAP);
    }
    if block.side == Side::Below || is_one_line {
        return block;
    }
    let is_silent = client.status.is_none()
        && client.wait.is_none()
        && client.dial.as_ref().is_none_or(|dial| dial.decision.is_none());
    let has_name = client.has_name();
    if client.tags.is_empty() && block.tags.height > 0.0 {
        let is_beside_name = block.name.height > 0.0 && block.name.y == block.tags.y;
        block.status.y = if is_beside_name && has_name {
            block.name.bottom()
        } else {
            block.tags.y + if has_name { -GAP } else { 2.0 }
        };
    } else if block.tags.height > block.tag_height
        && block.held.height == 0.0
        && tags_width(client, &block) <= block.tags.width
    {
        block.tags.height = block.tag_height;
        block.status.y = block.tags.bottom();
    } else if is_silent && block.tags.height == 0.0 {
        let shift = block.status.height / 2.0 - 2.0;
        block.held.y -= shift;
        let holds = block.held.height > 0.0 && !client.copies.is_empty();
        block.name.y = if holds { block.name.y + shift } else { block.center.y - block.name.height / 2.0 };
    }
    block
}

/// The width of a client's tags in one row.
fn tags_width(client: &Client, block: &Block) -> f32 {
    let widths = client.tags.iter().map(|own| parts::tag::width(&own.wordings[0], block.tag_height) + GAP);
    widths.sum::<f32>() - GAP
}

/// A name on one line, or on two if it has them.
fn name(name: &str, block: &Block) -> Vec<Text> {
    // The longest name of a group has exactly its width, less any error of rounding.
    let area = block.name.inset(-0.05, 0.0);
    if area.height < 30.0 {
        let font = if NAME.width(name) <= area.width { NAME } else { Font::SMALL_BOLD };
        return vec![aligned(font, area, &[name.to_owned()], block.align())];
    }

    // It breaks after the separator that is nearest to its middle.
    let breaks = name.match_indices(['-', '.', '_', ' ']).map(|(index, _)| index + 1);
    let place = breaks.min_by_key(|index| index.abs_diff(name.len() / 2)).unwrap_or(name.len());
    let halves = [name[..place].trim_end(), &name[place..]];
    let font = if NAME.widest(halves) <= area.width { NAME } else { Font::SMALL_BOLD };
    let line = |(index, half): (usize, &str)| aligned(font, area.row(index, 2, 0.0), &[half.to_owned()], block.align());
    halves.into_iter().enumerate().map(line).collect()
}

/// The longest wording of a status that fits in its lines.
fn status_lines(status: &Status, block: &Block) -> Vec<Text> {
    let area = block.status;
    let count = if area.height >= 32.0 { 2 } else { 1 };
    let wrapped = |wording: &String| {
        let lines = match wording.split_once(" · ") {
            Some((first, second)) if count > 1 && Font::SMALL.width(wording) > area.width => {
                [first, second].map(|half| font::fit(half, Font::SMALL.size, Font::SMALL.face, area.width)).into()
            }
            _ => font::wrap(wording, Font::SMALL.size, Font::SMALL.face, area.width, count),
        };
        (lines.iter().all(|line| !line.contains('…')) || wording.contains('…')).then_some(lines)
    };

    // Only a problem is worth a line that is cut.
    let cut = status.wordings.last().filter(|_| status.is_alarming() && area.width >= 48.0);
    let lines = status.wordings.iter().find_map(wrapped).unwrap_or_else(|| Vec::from_iter(cut.cloned()));
    let line =
        |(index, words): (usize, String)| aligned(Font::SMALL, area.row(index, count, 0.0), &[words], block.align());
    lines.into_iter().enumerate().map(|entry| line(entry).tone(status.tone)).collect()
}

/// Draws a countdown: its ring or the place of that, and in a line its words and its button.
pub fn draw_wait(picture: &mut Picture, wait: &Wait, ring: Vec<Part>, area: Area, align: Align) {
    let mut line = Area { height: area.height.min(24.0), ..area };
    let shortest = Font::SMALL_BOLD.widest(wait.wordings.last());
    if let Some(skip) = &wait.skip {
        line = place_controls(picture, std::slice::from_ref(skip), line, shortest);
    }
    let words =
        (shortest <= line.width).then(|| aligned(Font::SMALL_BOLD, line, &wait.wordings, align).tone(Tone::Warn));
    picture.add(wait.item.clone().with_all(ring).with_all(words).counting());
}

fn hidden_clients(picture: &Picture, world: &World, crowd: &Crowd<'_>, area: Area) -> Item {
    // A click goes on from the client that has the focus.
    let groups = &world.groups;
    let focused = crowd.clients.iter().find(|placed| placed.client.rank == Some(0)).map(|placed| {
        (placed.group, groups[placed.group].members.iter().take_while(|it| !std::ptr::eq(*it, placed.client)).count())
    });
    let (later, earlier): (Vec<_>, Vec<_>) = crowd.hidden.iter().partition(|key| Some(**key) > focused);
    let clients =
        later.into_iter().chain(earlier).map(|(group, member): &(usize, usize)| &groups[*group].members[*member]);
    let hidden = clients.map(|it| Hidden { item: &it.item, exists: it.has_started, focus: Some(it.key.clone()) });

    let noun = if crowd.hidden.iter().any(|(group, _)| groups[*group].is_reader) { "consumer" } else { "producer" };
    let mut id = format!("more-{noun}s");
    while picture.item(&id).is_some() {
        id.push('+');
    }
    let mut item = notes::note(id, noun, area, &Vec::from_iter(hidden));

    // It also stands for the groups that have no member left.
    let mut gone = Vec::from_iter(crowd.hidden.iter().map(|(group, _)| *group));
    gone.dedup();
    gone.retain(|group| crowd.clients.iter().all(|placed| placed.group != *group));
    let frames = Vec::from_iter(gone.into_iter().filter_map(|group| groups[group].frame.as_ref()));
    item.names.extend(frames.iter().flat_map(|(frame, _)| frame.names.iter().cloned()));
    item.omitting(frames.len() as u64, "group")
}
