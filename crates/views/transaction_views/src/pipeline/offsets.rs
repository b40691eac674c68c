//! Marks how far an application has got in its inputs, and the records that it has processed again.

use audit::Harm;
use engine::snapshot::{Fate, LogRecord};
use parts::Status;
use picture::{Item, Tone};
use viewkit::logs::Log;
use world::{Bracket, Content, Entry, Limit, World};

use super::chain::{Chain, Stage};
use crate::badge::Badge;

/// The most duplicated or aborted outputs that a lane keeps in sight.
const WASTED_MAX: usize = 2;

pub fn amend(chain: &Chain<'_>, stage: &Stage<'_>, world: &mut World) {
    let application = stage.application;
    for topic in &mut world.topics {
        let roles = [("input", application.inputs.contains(&topic.name)), ("output", application.output == topic.name)];
        topic.item.names.extend(roles.iter().filter(|(_, has)| *has).map(|(name, _)| ((*name).to_owned(), Tone::Ink)));
    }

    // The duplicated or aborted outputs are the point of the picture, so they stay in sight in a log that folds.
    for lane in world.lanes_mut().filter(|lane| lane.rank.is_some()) {
        let log = chain.flow.log(lane.key);
        let is_wasted = |stored: &&LogRecord| {
            let is_aborted = stored.origin.is_some_and(|it| it.fate == Some(Fate::Aborted) && it.marker.is_none());
            is_aborted || chain.flow.run.audit.harm_at(log.topic, log.number, stored.offset) == Some(Harm::Duplicated)
        };
        let outputs = if application.output == log.topic { log.records } else { &[] };
        let wasted = Vec::from_iter(outputs.iter().rev().filter(is_wasted).take(WASTED_MAX).map(|it| it.offset));
        if !wasted.is_empty() && !lane.content.needs_first_anchor {
            lane.content.needs_first_anchor = true;
            lane.content.anchors.splice(..0, wasted);
        }
    }

    for (input, progress) in stage.progress.inputs.iter().zip(&stage.progress.progress) {
        let key = chain.flow.place_of_topic(&input.at.topic).map(|topic| (topic, input.at.partition));
        let Some(lane) = world.lanes_mut().find(|lane| Some(lane.key) == key && lane.rank.is_some()) else { continue };
        let name = &lane.name;
        if progress.committed.is_none() {
            lane.item.names.push(("committed".to_owned(), Tone::Ink));
        }

        // These inputs have their outputs, but a crash would make the application process them again.
        if progress.pending < progress.written {
            let caption = Status::new("not committed", Tone::Dim);
            let item = Item::new(format!("uncommitted:{name}")).named("uncommitted", Tone::Ink);
            lane.brackets.push(Bracket { item, offsets: progress.pending..progress.written, caption });
        }
        if let Some(offset) = progress.resumed {
            let item = Item::new(format!("resumed:{name}")).named("resumed", Tone::Ink);
            let item = item.label(format!("Resumed {name} at offset {offset}"));
            lane.limits.push(Limit { item, offset, caption: Status::new("resumed here", Tone::Dim) });
        }
    }
}

/// Names an input that was processed again and its outputs, and counts the copies of a duplicate.
pub fn amend_entry(chain: &Chain<'_>, log: &Log<'_>, offset: u64, entry: &mut Entry) {
    let stored = log.records.iter().rfind(|stored| stored.offset == offset);
    for Stage { application, progress } in &chain.stages {
        let input = progress.inputs.iter().position(|input| log.is(&input.at)).map(|index| (index, offset));
        let output =
            stored.filter(|_| application.output == log.topic).and_then(|it| Some((it, progress.source(&it.record)?)));
        if input.or(output.map(|(_, source)| source)).is_some_and(|source| progress.is_repeated(source)) {
            entry.item.names.push(("repeated".to_owned(), Tone::Ink));
        }
        if let (Some((stored, source)), Content::Record(tile)) = (output.or(stored.zip(input)), &mut entry.content) {
            tile.key = chain.tile(&stored.record, source).key;
            let harm = chain.flow.run.audit.harm_at(log.topic, log.number, offset);
            if let Some((badge, harm)) = tile.badge.as_mut().zip(harm) {
                badge.wordings = vec![Badge::in_log(harm, &stored.record, log.records).word()];
            }
        }
    }
}
