//! Dragging a handle up and down a picture: the playhead, or the user's last command.

use std::rc::Rc;

use engine::{Command, Moment, Time, Timeline};
use picture::{Action, Handle, Picture, Size};
use run_stats::RunStats;
use views::Subject;

use crate::player::Player;
use crate::position::Position;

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

impl Drag {
    /// Pauses and takes hold of a handle in the picture of this size. `None` if it has nowhere to go.
    pub fn grab(player: &mut Player, handle: Handle, size: Size) -> Option<Drag> {
        player.pause();
        player.viewport().cut();
        let shown = stops(&*player.picture(size)?);
        player.set_subject(Subject { top: Some(shown.first()?.1.sequence), ..player.subject().clone() });
        if handle == Handle::Playhead {
            return Some(Drag { stops: shown, reached: None, carried: None });
        }
        // The command moves among the things that would happen without it.
        let last = player.timeline(0).commands().last()?.clone();
        let mut without = player.copy_in_view(player.view());
        without.runs.go(Position::at(last.moment));
        without.runs.undo(None);
        let stops = stops(&*without.picture(size)?);
        Some(Drag { stops, reached: None, carried: Some((last.command, without.runs.into_timelines())) })
    }

    /// Moves a handle to just after the last row above `y`. A command that would be refused there stays where it is.
    pub fn move_to(&mut self, player: &mut Player, y: f32) {
        let stop = self.stops.iter().rfind(|(row, _)| *row <= y).or(self.stops.first());
        let Some(&(_, moment)) = stop.filter(|(_, moment)| self.reached != Some(*moment)) else { return };
        self.reached = Some(moment);
        let position = Position::at(moment);
        if let Some((command, without)) = &self.carried {
            let mut moved = Player::of_timelines(without.clone());
            moved.runs.go(position);
            if moved.act(None, command).is_err() {
                return;
            }
            player.runs.adopt(moved.runs);
        } else {
            player.runs.go(position);
        }
        player.viewport().cut();
    }
}
