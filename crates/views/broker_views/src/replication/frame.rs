//! What surrounds the rows: the frame of the ISR, the partition's name and the offsets.

use moves::variation;
use picture::{Area, Control, ControlKind, Face, Item, Part, Picture, Shade, Shape, Tone, text};
use units::grouped;
use viewkit::{Press, font_size, logs};

use super::actions;
use super::layout::{Form, Layout};
use super::model::Model;
use super::wording::{self, fitting};

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    if model.shows("isr") {
        draw_isr(picture, model, layout);
    } else if layout.form != Form::Wide && model.state.is_some() && model.input.subject.may_adjust("commands") {
        // The header may have no room for their switches.
        let acks = variation::current(model.input.run().scenario, "producer.acks").map(|acks| format!("acks={acks}, "));
        let words = format!("{}min ISR {}", acks.unwrap_or_default(), model.min_isr());
        let words = text(layout.name.at(0.0, 0.3).offset(6.0, 0.0), words);
        picture.add(Item::new("configs").with(words.size(font_size::SMALL).dim().fit(layout.name.width - 6.0)).cause());
    }
    draw_name(picture, model, layout);
    if !model.shows("offsets") && !model.shows("watermark") && !model.survey.is_bulk {
        let end = model.replicas.iter().map(|replica| replica.end()).max().unwrap_or(0);
        for offset in layout.axis.offsets().take_while(|offset| *offset < end) {
            let (cell, wordings) =
                (layout.axis.cell(layout.footer, offset), [format!("Offset {}", grouped(offset)), grouped(offset)]);
            let words = fitting(cell.at(0.5, 0.3), &wordings, font_size::SMALL, Face::Sans, cell.width);
            picture.add(Item::new(format!("offset:{offset}")).with(words.middle().dim()));
        }
    }
}

/// Counts the offsets that the axis leaves out, in the first free place above or below the logs.
pub fn draw_earlier(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let axis = &layout.axis;
    // The count is that of the leader, unless only a follower has earlier offsets.
    let start = model.state.map(|it| it.log_start_offset).filter(|it| *it < axis.first).unwrap_or(model.start());
    let hidden = axis.first.saturating_sub(start) + (axis.skipped.end - axis.skipped.start);
    if hidden == 0 {
        return;
    }
    let texts = picture.items.iter().flat_map(|item| &item.parts).filter(|part| matches!(part.shape, Shape::Text(_)));
    let taken: Vec<Area> = texts.map(Part::bounds).chain(picture.controls.iter().map(|control| control.area)).collect();
    let note = |at| text(at, format!("+{} earlier", grouped(hidden))).size(font_size::SMALL).dim();
    let places = [(layout.band, 0.0), (layout.footer, 0.0), (layout.band, 1.0), (layout.footer, 1.0)];
    let notes = places.map(|(area, side)| {
        let words = note(area.inset(6.0, 0.0).at(side, 0.5));
        if side > 0.0 { words.end() } else { words }
    });
    let free =
        notes.into_iter().find(|words| taken.iter().all(|area| !area.inset(-10.0, 0.0).overlaps(words.bounds())));
    let in_corner = || viewkit::corner::note(picture, &[format!("+{} earlier", grouped(hidden))], Tone::Dim);
    let item = Item::new("earlier")
        .omitting(hidden, "offset")
        .with_all(free.map_or_else(in_corner, |words| vec![words.into()]));
    picture.add(item.label(format!("Not shown: {}", units::count(hidden, "offset"))));
}

/// Rows keep their places, so each run of in-sync rows has its own frame. A title that is apart from them lists them.
fn draw_isr(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let (tone, whole) = (model.isr_tone(), layout.frame);
    let rows: Vec<_> = model.replicas.iter().zip(&layout.rows).collect();
    let runs = rows.chunk_by(|one, next| one.0.is_in_sync == next.0.is_in_sync).filter(|run| run[0].0.is_in_sync);
    for (nth, run) in runs.enumerate() {
        let top = if run[0].0.id == rows[0].0.id { whole.y } else { run[0].1.lane.y - layout.spacing * 0.6 };
        let frame = Area { y: top, height: run[run.len() - 1].1.lane.bottom() + layout.spacing * 0.6 - top, ..whole };
        let body = Part::rect(frame, 13.0).fill(tone.shade(Shade::Wash)).stroke(tone, 1.5);
        picture.add(
            Item::new(if nth == 0 { "isr".to_owned() } else { format!("isr:{nth}") }).with(body).named("isr", tone),
        );
    }
    let isr: Vec<u32> = model.replicas.iter().filter(|replica| replica.is_in_sync).map(|replica| replica.id).collect();
    let members = wording::ids(&isr);
    let listed = if isr.is_empty() { members.clone() } else { wording::brokers(&isr) };
    let titles = match rows[0].0.is_in_sync {
        true => ["In-sync replicas (ISR)", "In sync (ISR)", "ISR"].map(str::to_owned),
        false => [format!("In sync (ISR): {listed}"), format!("ISR: {listed}"), format!("ISR: {members}")],
    };
    let title = fitting(layout.title.at(0.0, 0.5), &titles, font_size::BODY, Face::Bold, layout.title.width).tone(tone);
    let title =
        Item::new("isr-title").with(title).label(format!("In-sync replicas of {}: {members}", model.survey.partition));
    picture.add(if rows[0].0.is_in_sync { title } else { title.named("isr", tone) });
}

/// The partition's name, as a stepper if there are others to look at.
fn draw_name(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let partition = &model.survey.partition;
    let area = if model.shows("isr") {
        layout.name
    } else {
        Area { x: layout.title.x - 4.0, y: layout.title.y - layout.spacing + 3.0, ..layout.title }
    };
    let names = [partition.to_string(), format!("P{}", partition.partition)];
    let [less, more] = actions::neighbors(model);
    let stepper = |value: &String| {
        let kind = ControlKind::Stepper { value: value.clone(), less: less.clone(), more: more.clone() };
        logs::control("partition", "Shown partition", kind).named(Press::REPLICATION_PARTITION)
    };
    let stepper = names.iter().map(stepper).find(|stepper| stepper.natural_width() <= area.width);
    let hidden = model.replicas.len() - layout.rows.len();
    match stepper.filter(|_| hidden == 0 && (less.is_some() || more.is_some())) {
        Some(stepper) => {
            picture.controls.push(Control { area: Area { width: stepper.natural_width(), ..area }, ..stepper })
        }
        None if hidden == 0 && !model.shows("isr") => {
            let titled = |title| text(area.at(0.0, 0.6), title).dim().then(&names[0]).bold().tone(Tone::Ink);
            let name = titled(if titled("Partition ").width() <= area.width { "Partition " } else { "" });
            picture.add(Item::new("partition").with(name.fit(area.width)));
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
            picture.add(Item::new("partition").with(name.dim()).omitting(hidden as u64, "replica"));
        }
    }
}
