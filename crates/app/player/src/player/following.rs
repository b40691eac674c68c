//! Following one record: opening and closing its card, and moving between the steps of its journey.

use std::rc::Rc;

use engine::event::TopicPartition;
use picture::RecordPlace;
use views::path::Path;
use views::{Find, KeyStyles, Subject};

use super::Player;
use crate::position::Position;

impl Player {
    /// Where the record is whose card is open.
    pub fn followed(&self) -> Option<&Rc<RecordPlace>> {
        Some(&self.subject.path.as_ref()?.place)
    }

    /// Pauses and follows a record. If it is followed already, its card closes instead.
    pub(super) fn follow(&mut self, place: &Rc<RecordPlace>) {
        if self.followed().is_some_and(|followed| followed.is_same_as(place)) {
            return self.set_path(None);
        }

        // A record that was clicked on its way to the log has to land before it has a journey.
        if self.is_playing() && self.is_unwritten(place) {
            self.step_beat(true);
        }
        self.pause_for_panel();

        // The earlier path stays until the new one is known, so that the picture does not flicker between neighbors.
        let path = self.subject.path.clone().unwrap_or_else(|| Path::new(Rc::clone(place)));
        self.set_path(Some(Path { place: Rc::clone(place), ..path }));
    }

    fn is_unwritten(&self, place: &RecordPlace) -> bool {
        let snapshot = self.snapshot(place.run.min(self.sides() - 1), 0);
        let partition = TopicPartition::split(&place.partition);
        let state = partition.and_then(|(topic, number)| snapshot.partition(topic, number));
        state.is_some_and(|state| state.log_end_offset <= place.offset)
    }

    /// Changes what the picture highlights. `None` closes the record's card.
    pub fn set_path(&mut self, path: Option<Path>) {
        // The card takes its room from the picture, or gives it back.
        if path.is_some() != self.subject.path.is_some() {
            self.viewport().expect_new_width();
        }
        if path != self.subject.path {
            self.set_subject(Subject { path, ..self.subject.clone() });
        }
    }

    /// Pauses on a resting picture, and closes the card of actions, which would share a panel's place.
    pub fn pause_for_panel(&mut self) {
        // A picture that stops in mid-motion is only a blend, whose countdown could differ from that of the panel.
        let is_moving = self.is_playing() && !self.is_replaying();
        let shown_time = self.shown_time();
        self.pause();
        if is_moving {
            self.seek(shown_time);
        }
        if self.subject.path.is_none() {
            self.viewport().expect_new_width();
        }
        if self.has_open_card() {
            self.set_subject(Subject { selection: None, ..self.subject.clone() });
        }
    }

    /// The colors and signs that the keys of one run have in its picture.
    pub fn key_styles(&self, side: usize) -> KeyStyles {
        let drawn = self.prepared().read_input(|input| Some(input.runs.get(side)?.keys.clone()));
        drawn.flatten().unwrap_or_default()
    }

    /// Whether the selection has a card of actions.
    pub fn has_open_card(&self) -> bool {
        self.has_cards() && self.subject.selection.as_deref().is_some_and(views::has_card)
    }

    /// Whether selecting a thing opens a card with its actions.
    pub fn has_cards(&self) -> bool {
        self.subject.changes == views::Changes::FromNow
    }

    /// Pauses at a position, and lets the picture travel there.
    pub fn glide_to(&mut self, position: Position) {
        self.pause();
        self.set_subject(Subject { top: None, ..self.subject.clone() });
        self.viewport().blend();
        self.runs.go(position);
    }
}
