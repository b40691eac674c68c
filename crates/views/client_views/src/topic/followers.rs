//! The two rows on a broker's card that name the partitions that it leads and those that it follows.

use messages::tr;
use picture::{Area, Dash, Part, Shade, Tone};
use viewkit::logs::Topic;
use viewkit::{Font, Input, gap};

/// The height of both rows, and that of a card with its title above them.
pub const HEIGHT: f32 = 48.0;
pub const CARD_HEIGHT: f32 = HEIGHT + 30.0;
/// A narrower card has no room for a label and a partition's name.
pub const CARD_WIDTH_MIN: f32 = 240.0;
/// The width of the label that counts the names that do not fit.
const COUNT_WIDTH: f32 = 30.0;

/// A partition's name, and whether this broker's replica is in sync.
type Replica = (String, bool);

pub fn parts(input: &Input<'_>, topics: &[Topic<'_>], broker: u32, area: Area) -> Vec<Part> {
    let mut led: Vec<Replica> = Vec::new();
    let mut followed: Vec<Replica> = Vec::new();
    for topic in topics {
        let partitions = topic.now.iter().flat_map(|now| &now.partitions);
        for state in partitions.filter(|state| state.replicas.contains(&broker)) {
            let name = input.run().partition_name(topic.name, state.partition);
            let list = if state.leader == Some(broker) { &mut led } else { &mut followed };
            list.push((name, state.leader.is_some() && state.isr.contains(&broker)));
        }
    }

    // Translators: Precedes the names of the partitions that a broker leads.
    let leads = tr!("Leads" as "broker");
    // Translators: Precedes the names of the partitions of which a broker is a follower.
    let follows = tr!("Follows" as "broker");
    let label_width = Font::SMALL.widest([leads, follows]) + gap::MEDIUM;
    let mut parts = Vec::new();
    for (index, (label, replicas)) in [(leads, led), (follows, followed)].into_iter().enumerate() {
        let row = area.row(index, 2, 0.0).inset(0.0, 2.0);
        parts.push(Font::SMALL.text(row.at(0.0, 0.5), label).dim().into());
        add_names(&mut parts, &replicas, index == 0, row.split_left(label_width, 0.0).1);
    }
    parts
}

/// Adds as many names as fit, and counts the rest.
fn add_names(parts: &mut Vec<Part>, replicas: &[Replica], are_led: bool, mut row: Area) {
    if replicas.is_empty() {
        parts.push(Font::SMALL.text(row.at(0.0, 0.5), "–").dim().into());
    }
    for (index, (name, is_in_sync)) in replicas.iter().enumerate() {
        let left = replicas.len() - index;
        let width = Font::SMALL.width(name) + gap::MEDIUM;
        let kept = if left > 1 { COUNT_WIDTH } else { 0.0 };
        if width + kept > row.width {
            parts.push(Font::SMALL.text(row.at(0.0, 0.5), format!("+{left}")).dim().into());
            return;
        }

        // A leader is filled and a follower is outlined. A dashed outline is out of sync.
        let chip;
        (chip, row) = row.split_left(width, gap::SMALL);
        let shape = Part::rect(chip, 6.0);
        let (body, ink) = if are_led {
            (shape.fill(Tone::Ink.shade(Shade::Wash)), Tone::Ink)
        } else if *is_in_sync {
            (shape.stroke(Tone::Wire, 1.0), Tone::Dim)
        } else {
            (shape.stroke(Tone::Bad, 1.0).dash(Dash::Dashed), Tone::Bad)
        };
        parts.extend([body, Font::SMALL.text(chip.center(), name).middle().tone(ink).into()]);
    }
}
