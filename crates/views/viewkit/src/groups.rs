//! The frame of a consumer group, which is the same in every view.

use engine::group::GroupState;
use messages::tr;
use parts::Status;
use parts::frame::{self, Frame};
use picture::{Item, Tone};

use crate::{Find, Input};

/// Whether a group has a name like `group-1`, which a figure generates if its author gives none.
pub fn is_generated(group: &str) -> bool {
    group.strip_prefix("group-").is_some_and(|number| number.parse::<u32>().is_ok())
}

/// Returns a group's item with its label, and its frame. A generated name is left out if the group is the only one.
pub fn frame(input: &Input<'_>, item: Item, name: &str, is_only: bool, shows_state: bool) -> (Item, Frame) {
    let run = input.run();
    let is_share = run.last.share_consumers.iter().any(|member| *member.group == *name);

    // All states in which the assignment is changing are shown as one.
    let (state, tone) = match run.snapshot.group(name).map(|group| group.state) {
        Some(GroupState::Stable) => ("Stable", Tone::Dim),
        Some(state @ (GroupState::Empty | GroupState::Dead)) => (state.name(), Tone::Dim),
        Some(_) => (tr!("Rebalancing"), Tone::Accent),
        None => (tr!("Not formed"), Tone::Dim),
    };
    // Translators: Follows the name of a consumer group.
    let group = tr!("group" as "after a name");
    // Translators: Follows the name of a share group.
    let kind = if is_share { tr!("share group" as "after a name") } else { group };
    let note = match (tone == Tone::Accent, shows_state) {
        (true, _) => Status::new(state, tone),
        (false, true) => Status::new(format!("{kind} · {state}"), tone).or(state),
        (false, false) => Status::new(kind, tone),
    };

    let mut frame = Frame::new(name, Some(note));
    if is_generated(name) && is_only {
        let whole = if is_share { tr!("Share group") } else { tr!("Consumer group") };
        frame.title = vec![whole.to_owned(), tr!("Group").to_owned()];
        frame.note = (tone == Tone::Accent || shows_state).then(|| Status::new(state, tone));
    }
    if input.subject.selection.as_ref() == Some(&item.id) {
        frame.state = frame::State::Selected;
    }
    (item.label(tr!("{label}: {value}", label = tr!("Group {group}", group = name), value = state)), frame)
}
