//! Marks in the lanes what a crash would repeat or skip, and says of each record whether it was processed.

use analysis::processing::Fate;
use messages::tr;
use parts::Status;
use picture::{Item, ItemId, Tone};
use viewkit::logs::Log;
use world::{Bracket, Content, Entry, Offsets, World};

use super::model::Model;

/// The slots after a lane's last record that leave room for the avatar and the status below it.
const INLINE_SLOTS: u64 = 2;

pub fn meaning(fate: Fate) -> &'static str {
    match fate {
        Fate::Unread => tr!("not processed yet"),
        Fate::Polled => tr!("polled"),
        Fate::Active => tr!("being processed"),
        Fate::Unprocessed => tr!("committed, not processed"),
        Fate::Uncommitted => tr!("processed, not committed"),
        Fate::Committed => tr!("processed and committed"),
        Fate::Twice => tr!("processed twice"),
        Fate::MoreOften => tr!("processed 3 times or more"),
        Fate::Skipped => tr!("never processed"),
        Fate::Passed => tr!("passed over"),
    }
}

/// The name by which a caption points at the records with a fate.
pub fn name(fate: Fate) -> Option<(String, Tone)> {
    let (name, tone) = match fate {
        Fate::Unprocessed => ("unprocessed", Tone::Warn),
        Fate::Uncommitted => ("uncommitted", Tone::Warn),
        Fate::Twice | Fate::MoreOften => ("duplicates", Tone::Bad),
        Fate::Skipped => ("skipped", Tone::Bad),
        _ => return None,
    };
    Some((name.to_owned(), tone))
}

pub fn amend(model: &Model<'_>, flow: &flow::Model<'_>, world: &mut World, is_inline: bool) {
    for lane in world.lanes_mut().filter(|lane| lane.rank.is_some()) {
        let Some(log) = model.log(&flow.log(lane.key)) else { continue };
        lane.content.final_end += if is_inline { INLINE_SLOTS } else { 0 };
        let is_at_risk = log.stretches.iter().any(|it| matches!(it.fate, Fate::Uncommitted | Fate::Unprocessed));
        for mark in lane.marks.iter_mut().filter(|mark| mark.bookmark.is_hollow) {
            // At the start of the lane, its caption would stand where the bracket has to be.
            if is_at_risk && mark.offset <= log.extent.0 + 1 {
                mark.caption.clear();
            } else if !is_inline {
                mark.caption.insert(0, tr!("committed {offset}", offset = mark.offset));
            }
        }

        for member in model.members.iter().filter(|member| member.has_paused(&log.partition)) {
            let id = ItemId::consumer(member.name).to_string();
            for mark in lane.marks.iter_mut().filter(|mark| mark.client.as_ref() == Some(&id)) {
                mark.bookmark.tone = Tone::Warn;
                mark.caption = vec![tr!("Paused at {offset}", offset = mark.offset), tr!("Paused").to_owned()];
            }
        }

        // The rows below show the lag, and the repeats too if they are aligned with the lane. In an incident, the
        // offsets of the repeats would name the cause.
        let hides_repeats = is_inline || model.input.subject.symptom.is_some();
        lane.brackets.retain(|it| {
            it.item.tone_as("lag").is_none() && !(hides_repeats && it.item.tone_as("duplicates").is_some())
        });
        for stretch in &log.stretches {
            let [long, short] = match stretch.fate {
                Fate::Uncommitted => [tr!("Processed, not committed"), tr!("Not committed")],
                Fate::Unprocessed => [tr!("Committed, not processed"), tr!("Not processed")],
                _ => continue,
            };
            let mut item = Item::new(format!("risk:{}@{}", lane.name, stretch.first)).label(long);
            item.names.extend(name(stretch.fate));
            let caption = Status::new(long, Tone::Warn).or(short);
            lane.brackets.insert(0, Bracket { item, offsets: stretch.first..stretch.end, caption });
        }
    }

    // A single lane needs no frame, because its tag can name its topic.
    if let [topic] = &mut world.topics[..]
        && let [lane] = &mut topic.lanes[..]
    {
        let state = lane.tag.as_ref().map(|(_, state)| *state).unwrap_or_default();
        lane.tag = Some((topic.name.clone(), state));
        world.stack(&[0]);
        world.tiles.offsets = Offsets::Always;
    }
}

pub fn amend_entry(model: &Model<'_>, log: &Log<'_>, offset: u64, entry: &mut Entry) {
    let Some(fate) = model.log(log).and_then(|log| log.fate_at(offset)) else { return };
    if let Content::Record(tile) = &mut entry.content
        && model.input.subject.symptom.is_some()
        && repeats_key(log, offset)
    {
        tile.badge = Some(Status::new(tr!("key again"), Tone::Bad).or(tr!("again")));
    }
    if matches!(entry.content, Content::Record(_) | Content::Unknown(_)) {
        entry.item.names.extend(name(fate));
        let is_said = matches!(fate, Fate::Twice | Fate::Skipped) && matches!(entry.content, Content::Record(_));
        let detail = if is_said { String::new() } else { tr!(", {detail}", detail = meaning(fate)) };
        entry.item.label = entry.item.label.take().map(|label| label + &detail);
    }
}

/// Whether an earlier record of a log has the same key.
fn repeats_key(log: &Log<'_>, offset: u64) -> bool {
    let mut newest_first = log.records.iter().rev().skip_while(|stored| stored.offset > offset);
    let key = newest_first.next().and_then(|stored| stored.record.key.as_ref());
    key.is_some() && newest_first.any(|stored| stored.record.key.as_ref() == key)
}
