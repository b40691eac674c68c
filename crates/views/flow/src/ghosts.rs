//! Draws what is not there: lost records, and the places of things that a text points at before they exist.

use analysis::spans::Kind;
use audit::Harm;
use messages::tr;
use parts::record::State;
use parts::row::Cell;
use picture::{Item, Picture, Tone};
use viewkit::{harm, logs, path};
use world::{PlacedLane, Plan};

use crate::model::Model;
use crate::records;
use crate::spans::Marking;

pub fn draw(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>) {
    for lane in plan.lanes().iter().filter(|lane| lane.lane.exists) {
        draw_lost(picture, model, lane);
        if model.is_named("deleted:") {
            logs::keep_name(picture, &format!("deleted:{}", lane.lane.name), lane.row.place(0), Tone::Dim);
        }
    }
    for kind in [Kind::BeforeStart, Kind::Harmed(Harm::Reprocessed)] {
        logs::keep_name(picture, kind.name(), plan.logs(), kind.tone());
    }
    let has_reader = |reader: &str| {
        model.readers.iter().any(|it| it.name == reader) || model.consumers.iter().any(|it| it.name == reader)
    };
    for name in &model.input.subject.named {
        if let Some(("position" | "committed", reader)) = name.split_once(':')
            && has_reader(reader)
        {
            logs::keep_name(picture, name, plan.logs(), Tone::Ink);
        }
    }
}

/// Draws each lost record as a ghost, until another record takes its offset.
fn draw_lost(picture: &mut Picture, model: &Model<'_>, lane: &PlacedLane<'_>) {
    // In an incident, a ghost would give the cause away.
    if model.run.audit.count(Harm::Lost) == 0 || model.input.subject.symptom.is_some() {
        return;
    }
    let log = model.log(lane.key);
    let findings = model.run.audit.findings(Harm::Lost);
    let free = lane.row.cells.iter().filter(|(cell, _)| *cell == Cell::Free);
    for (offset, (_, area)) in (log.end..).zip(free).skip(usize::from(lane.lane.awaited.is_some())) {
        let finding = findings.iter().rfind(|it| log.is(&it.partition) && it.offset == Some(offset));
        let Some(record) = finding.and_then(|finding| finding.record.as_ref()) else { continue };
        let mut tile = records::tile(model, record).in_state(State::Lost);
        tile.badge = Some(records::badge(Harm::Lost));
        let label = tr!("Offset {offset}: {content}", content = logs::key_label(logs::key_of(record)));
        let label = tr!("{first}, {second}", first = label, second = harm::word(Harm::Lost));
        let item = Item::new(format!("ghost:{}@{offset}", log.name)).with_all(tile.parts(*area)).label(label);
        picture.add(item.of_record(path::place_of(&log.name, offset, record)).inside(log.id()));
    }
}
