//! Controls that line up from the right end of a heading.

use messages::tr;
use picture::{Action, Area, Control, ControlKind, Picture, Segment, ViewChange};

use crate::{Press, Subject, gap};

/// Puts a control at the right end of `room` and takes that end off, unless less than `keep` would be left.
pub fn place_right(picture: &mut Picture, room: &mut Area, keep: f32, control: Control) {
    let (area, rest) = room.split_right(control.natural_width(), gap::LARGE);
    if rest.width >= keep {
        *room = rest;
        picture.controls.push(Control { area, ..control });
    }
}

/// Moves the focus between topics or producers: all of them side by side if they fit `room`, else a button.
pub fn switcher(noun: &str, names: &[&str], current: &str, room: f32, subject: &Subject) -> Control {
    let focus = |name: &str| Action::View(ViewChange::Focus(name.to_owned()));
    let segment = |name: &&str| {
        let label = subject.label(name);
        Segment::new(label, focus(name)).named(Press::FOCUS.with(name)).chosen(*name == current)
    };
    let (shown_label, next_label) = match noun {
        "producer" => (tr!("Shown producer"), tr!("Next producer")),
        _ => (tr!("Shown topic"), tr!("Next topic")),
    };
    let all = Control::new(noun, shown_label, ControlKind::Segments(names.iter().map(segment).collect()));
    if all.natural_width() <= room {
        return all;
    }
    let next = names.iter().position(|name| *name == current).map_or(0, |place| (place + 1) % names.len());
    Control::new(noun, next_label, ControlKind::button(focus(names.get(next).unwrap_or(&current))))
        .named(Press::FOCUS_NEXT.with(noun))
}
