//! Dragging a handle up and down a picture: the playhead, or the user's last command.

use std::rc::Rc;

use engine::{Command, Moment, Time, Timeline};
use picture::{Action, Handle, Picture, Size};
use views::Subject;

use super::Player;
use crate::position::Position;
use crate::run_stats::RunStats;

/// A handle that is being held.
#[derive(Clone, Debug)]
pub struct Drag {
    /// Where it can go, from the top down. They are fixed when it is grabbed, because the picture changes under it.
    stops: Vec<(f32, Moment)>,
    /// The stop that it was last moved to.
    reached: Option<Moment>,
    /// The command that it carries, and the runs without that command.
    carried: Option<(Rc<Command>, Vec<Timeline<RunStats>>)>,
}

fn stops(picture: &Picture) -> Vec<(f32, Moment)> {
    let stop = |item: &Rc<picture::Item>| match item.click {
        // Only the items that nothing else holds are rows of the picture.
        Some(Action::Seek(time, sequence)) if item.parent.is_none() => {
            Some((item.position().y, Moment { time: Time(time), sequence }))
        }
        _ => None,
    };
    picture.items.iter().filter_map(stop).collect()
}

impl Player {
    /// Pauses and takes hold of a handle in the picture of this size. `None` if it has nowhere to go.
    pub fn grab(&mut self, handle: Handle, size: Size) -> Option<Drag> {
        self.pause();
        self.screen.get_mut().cut();
        let shown = stops(&*self.picture(size)?);
        self.set_subject(Subject { top: Some(shown.first()?.1.sequence), ..self.subject.clone() });
        if handle == Handle::Playhead {
            return Some(Drag { stops: shown, reached: None, carried: None });
        }
        // The command moves among the things that would happen without it.
        let last = self.timeline(0).commands().last()?.clone();
        let mut without = self.copy_in_view(self.view());
        without.go(Position::at(last.moment));
        without.undo(None);
        let stops = stops(&*without.picture(size)?);
        Some(Drag { stops, reached: None, carried: Some((last.command, without.timelines())) })
    }

    /// Moves a handle to just after the last row above `y`. A command that would be refused there stays where it is.
    pub fn drag(&mut self, drag: &mut Drag, y: f32) {
        let stop = drag.stops.iter().rfind(|(row, _)| *row <= y).or(drag.stops.first());
        let Some(&(_, moment)) = stop.filter(|(_, moment)| drag.reached != Some(*moment)) else { return };
        drag.reached = Some(moment);
        let mut position = Position::at(moment);
        if let Some((command, without)) = &drag.carried {
            let mut moved = Player::of_timelines(without.clone());
            moved.go(position);
            if moved.act(None, command).is_err() {
                return;
            }
            position = moved.position();
            self.sides = moved.sides;
            self.screen.get_mut().invalidate();
        }
        self.go(position);
        self.screen.get_mut().cut();
    }
}
