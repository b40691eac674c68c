//! The frame of the ISR, and for each replica its broker's card, its wire from the leader and its status.

use picture::{Area, Control, ControlKind, Dash, Face, Icon, Item, Part, Picture, Shade, Tone, marks, point, text};
use viewkit::logs;

use super::actions;
use super::layout::{Form, Layout, Row};
use super::model::{Model, Replica};
use super::status::{self, Status};
use super::wording::{self, fitting};

pub fn draw_frame(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let tone = if model.has_enough() { Tone::Good } else { Tone::Bad };
    let isr = model.state.map_or(&[][..], |state| &state.isr);
    let titles: &[&str] =
        if isr.is_empty() { &["The ISR is empty", "ISR: empty"] } else { &["In-sync replicas (ISR)", "In sync (ISR)"] };
    let title = fitting(layout.title.at(0.0, 0.52), titles, 13.0, Face::Bold, layout.title.width).tone(tone);
    let frame = Part::rect(layout.frame, 13.0).fill(tone.shade(Shade::Wash)).stroke(tone, 1.5);
    let label = format!("In-sync replicas of {}: {}", model.survey.partition, wording::ids(isr));
    picture.add(Item::new("isr").with(frame).named("isr", tone).label(label));
    picture.add(Item::new("isr-title").with(title));
    draw_name(picture, model, layout);
}

/// The partition's name, as a stepper if there are others to look at.
fn draw_name(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let (partition, area) = (&model.survey.partition, layout.name);
    let names = [partition.to_string(), format!("P{}", partition.partition)];
    let [less, more] = actions::neighbors(model);
    let stepper = |value: &String| {
        let kind = ControlKind::Stepper { value: value.clone(), less: less.clone(), more: more.clone() };
        logs::control("partition", "Shown partition", kind)
    };
    let stepper = names.iter().map(stepper).find(|stepper| stepper.natural_width() <= area.width);
    let hidden = model.replicas.len() - layout.rows.len();
    match stepper.filter(|_| hidden == 0 && (less.is_some() || more.is_some())) {
        Some(stepper) => {
            picture.controls.push(Control { area: Area { width: stepper.natural_width(), ..area }, ..stepper })
        }
        None => {
            let more = [format!("{hidden} more not shown"), format!("+{hidden} more")];
            let name = fitting(
                area.at(0.0, 0.5).offset(6.0, 0.0),
                if hidden > 0 { &more } else { &names },
                12.0,
                Face::Sans,
                area.width - 6.0,
            );
            picture.add(Item::new("partition").with(name.dim()));
        }
    }
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    // From the bottom up, so that the wire of a replica in trouble does not hide the trunk of the healthy ones.
    let rows: Vec<_> =
        model.replicas.iter().zip(&layout.rows).map(|(it, row)| (it, row, status::status(model, it))).collect();
    for (replica, row, status) in rows.iter().rev() {
        if model.is_served() && !replica.is_leader && replica.log.is_some() {
            picture.add(wire(replica, row, status, layout));
        }
    }
    for (replica, row, status) in &rows {
        draw_card(picture, model, (replica, row, status), layout.form);
        if let Some(icon) = status.obstacle.filter(|_| model.is_served() && !replica.is_leader) {
            let radius = if layout.form == Form::Narrow { 7.0 } else { 10.0 };
            let at = point(row.trunk, row.lane.y + row.lane.height * 0.12);
            let (disc, sign) =
                (Part::circle(at, radius).fill(status.tone), Part::icon(icon, at, radius * 1.2, Tone::Panel));
            picture.add(Item::new(format!("obstacle:{}", replica.id)).with(disc).with(sign));
        }
        if layout.form != Form::Narrow {
            picture.add(note(replica, row.status, status, layout.form));
        }
    }
}

fn wire(replica: &Replica<'_>, row: &Row, status: &Status, layout: &Layout) -> Item {
    let (from, to) = (layout.rows[0].lane.at(1.0, 0.5), row.lane.at(1.0, 0.55).offset(2.0, 0.0));
    let route = [from, point(row.trunk, from.y), point(row.trunk, to.y), to];
    let wire = match status.obstacle {
        None => Part::arrow(route, Tone::Good, 2.0),
        Some(Icon::Clock) => Part::arrow(route, status.tone, 1.25),
        Some(_) => Part::arrow(route, status.tone, 2.0).dash(Dash::Dotted),
    };
    Item::new(format!("wire:{}", replica.id)).with(wire)
}

fn draw_card(
    picture: &mut Picture,
    model: &Model<'_>,
    (replica, row, status): (&Replica<'_>, &Row, &Status),
    form: Form,
) {
    let (area, role, id) = (row.card, status::role(model, replica), format!("broker:{}", replica.id));
    let (icon, tone) = match replica.is_leader {
        _ if replica.is_down() => (Icon::Bolt, Tone::Bad),
        true => (Icon::Crown, Tone::Warn),
        false => (Icon::Server, Tone::Dim),
    };
    let body = match replica.log {
        _ if replica.is_down() => marks::tinted_card(area, Tone::Bad),
        Some(_) => marks::card(area),
        None => marks::card(area).dash(Dash::Dashed),
    };
    let buttons = if form == Form::Wide && area.height >= 62.0 { actions::buttons(model, replica) } else { Vec::new() };
    let (pad, size) = if form == Form::Wide { (12.0, 14.0) } else { (7.0, 12.5) };
    let mut lines = card_lines(replica, (role, tone), status, form, area.height);
    lines.truncate(((area.height - 2.0) / 15.0) as usize - 1);
    let count = if buttons.is_empty() { lines.len() } else { 1 } as f32;
    let pitch = if buttons.is_empty() { ((area.height - 2.0) / (count + 1.0)).min(size + 6.0) } else { 34.0 };
    let at = |line: usize| point(area.x + pad, area.center().y + (line as f32 - count / 2.0) * pitch);
    let names = [format!("Broker {}", replica.id), replica.id.to_string()];
    let name = fitting(at(0).offset(size + 5.0, 0.0), &names, size, Face::Bold, area.width - pad - size - 8.0);
    let rest = area.right() - pad - name.bounds().right();
    let mut card =
        Item::new(&id).with(body).with(Part::icon(icon, at(0).offset(size / 2.0, 0.0), size, tone)).with(name);
    if buttons.is_empty() {
        for (index, (wordings, tone)) in lines.iter().enumerate() {
            card = card.with(fitting(at(index + 1), wordings, 12.0, Face::Sans, area.width - pad - 2.0).tone(*tone));
        }
    } else {
        let word = if replica.is_leader { role.rsplit(' ').next() } else { role.split(',').next() }.unwrap_or(role);
        let at_right = point(area.right() - pad + 4.0, at(0).y);
        card = card.with(fitting(at_right, &[role, word, ""], 12.0, Face::Sans, rest).end().tone(tone));
    }
    let tray = Area::around(point(area.center().x, at(1).y - 2.0), area.width - 14.0, 28.0);
    for (index, button) in buttons.into_iter().enumerate() {
        picture.controls.push(Control { area: tray.column(index, 2, 4.0), ..button });
    }
    let name_tone = if replica.is_leader || replica.is_down() { tone } else { status.tone };
    card =
        card.named(&id, name_tone).label(format!("Broker {}: {role}. {}. {}", replica.id, status.title, status.detail));
    if form == Form::Narrow {
        card = card.named(format!("status:{}", replica.id), status.tone).counting();
    }
    picture.add(
        actions::of_broker(model, replica).into_iter().fold(card, |card, (label, action)| card.offers(label, action)),
    );
}

/// The lines under a broker's name, each in a long and a short wording. The most important line comes first.
fn card_lines(
    replica: &Replica<'_>,
    (role, tone): (&str, Tone),
    status: &Status,
    form: Form,
    height: f32,
) -> Vec<([String; 2], Tone)> {
    let rack = replica.broker.rack.as_ref().map_or(role.to_owned(), |rack| format!("{role}, rack {rack}"));
    let bare = replica.broker.rack.as_ref().filter(|_| form != Form::Narrow).map(|rack| format!("Rack {rack}"));
    let mut lines = vec![([rack, bare.unwrap_or_else(|| role.to_owned())], tone)];
    if form == Form::Narrow && !status.short.is_empty() {
        let is_calm = matches!(status.tone, Tone::Good | Tone::Ink | Tone::Dim);
        let line = match replica.broker.rack.as_ref().filter(|_| is_calm) {
            Some(rack) => {
                lines[0].0[0] = role.to_owned();
                ([format!("Rack {rack}"), rack.to_string()], Tone::Ink)
            }
            None => ([status.short.clone(), status.short.clone()], status.tone),
        };
        lines.insert(usize::from(is_calm || height >= 46.0), line);
    }
    lines
}

/// The status beside a row. A countdown has a box and a bar that runs out.
fn note(replica: &Replica<'_>, area: Area, status: &Status, form: Form) -> Item {
    let (id, inner) = (format!("status:{}", replica.id), area.inset(if form == Form::Wide { 10.0 } else { 6.0 }, 0.0));
    let body = Part::rect(area, 10.0);
    let body = if status.countdown.is_some() { body.fill(status.tone.shade(Shade::Tint)) } else { body };
    let (has_detail, has_bar) = (area.height >= 36.0, area.height >= 54.0 && status.countdown.is_some());
    let top = inner.at(0.0, 0.5).offset(0.0, if has_detail { -9.0 } else { 0.0 } - if has_bar { 5.0 } else { 0.0 });
    let titles = [&status.title, &status.short];
    let title = fitting(top, &titles[usize::from(form != Form::Wide)..], 13.0, Face::Bold, inner.width);
    let detail = if status.countdown.is_some() { stem(&status.detail) } else { &status.detail };
    let detail = text(top.offset(0.0, 18.0), if has_detail { detail } else { "" }).size(12.0).dim().fit(inner.width);
    let mut note = Item::new(&id).with(body).with(title.tone(status.tone));
    note = note.with_all(has_detail.then_some(detail));
    if let Some(share) = status.countdown.filter(|_| has_bar) {
        let bar = Area::new(inner.x, top.y + 29.0, inner.width, 6.0);
        let left = Part::rect(Area { width: bar.width * share, ..bar }, 3.0).fill(status.tone);
        note = note.with(Part::rect(bar, 3.0).fill(status.tone.shade(Shade::Soft))).with(left);
    }
    note.named(id, status.tone).counting()
}

/// A title without its "for 3.0 s": one running number is enough.
fn stem(title: &str) -> &str {
    title.split_once(" for ").map_or(title, |(stem, _)| stem)
}
