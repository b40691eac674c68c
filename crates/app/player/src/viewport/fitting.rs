//! Fits a viewport's picture to its stage, and keeps the result for as long as the stage and the run stay the same.

use std::rc::Rc;

use picture::Picture;
use views::{Input, Probe, Room, Stage, Subject, View};

use super::Viewport;
use crate::animation::Overlay;

/// The things whose omission is a loss. Old records always scroll out of a log, so they are not among them.
const THINGS: [&str; 11] =
    ["broker", "client", "consumer", "group", "key", "participant", "partition", "producer", "rack", "run", "topic"];

/// How sure it is that the room is still the right one, from most to least.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Validity {
    Valid,
    /// The run or the focus has changed. The picture keeps its room if that still fits, so that it holds still.
    Doubtful,
    #[default]
    Outdated,
}

#[derive(Clone, Debug, Default)]
pub struct Fitting {
    /// `None` while nothing shows the picture on screen.
    stage: Option<Stage>,
    room: Option<Room>,
    /// The numbers of runs, brokers, partitions and clients that the room was chosen for.
    counts: [usize; 4],
    validity: Validity,
    /// The picture's factor from before a panel took a part of its stage, for as long as that is open.
    factor_beside_panel: Option<f32>,
}

impl Fitting {
    pub fn doubt(&mut self, validity: Validity) {
        self.validity = self.validity.max(validity);
    }
}

impl Viewport {
    pub fn set_stage(&mut self, stage: Stage) {
        let before = self.fitting.stage.replace(stage);
        if before == Some(stage) {
            return;
        }
        self.fitting.doubt(Validity::Outdated);
        let keeps_height = before.is_some_and(|before| before.size.height == stage.size.height);
        let is_for_panel = std::mem::take(&mut self.expects_new_width) && keeps_height;
        let has_narrowed = is_for_panel && before.is_some_and(|before| stage.size.width < before.size.width);
        self.fitting.factor_beside_panel = self.fitting.room.as_ref().filter(|_| has_narrowed).map(|room| room.factor);
        if is_for_panel {
            self.glide_to_width(stage.size.width);
        } else {
            self.fitting.room = None;
        }
    }

    /// Crops or extends what is on screen without moving it, so that it can travel to its layout for the new width.
    fn glide_to_width(&mut self, width: f32) {
        let Some(room) = &mut self.fitting.room else { return };
        room.size.width = width / room.factor;
        self.options.size = Some(room.size);
        if let Some(shown) = &mut self.shown {
            Rc::make_mut(shown).size = room.size;
        }
        self.blend();
        self.shorten_blend();
    }

    /// How the picture uses its stage. `None` until there is a stage and an animation.
    pub fn room(&self) -> Option<&Room> {
        self.fitting.room.as_ref()
    }

    /// The user has changed the run.
    pub fn doubt_room(&mut self) {
        self.fitting.doubt(Validity::Doubtful);
    }

    /// A subject with other layers needs its room chosen anew.
    pub(super) fn doubt_room_for(&mut self, subject: &Subject) {
        let shown = &self.options.subject;
        let is_same_choice = subject.layers == shown.layers
            && subject.leeway == shown.leeway
            && subject.options.shows_details == shown.options.shows_details;
        self.fitting.doubt(if is_same_choice { Validity::Doubtful } else { Validity::Outdated });
    }

    pub(super) fn forget_room(&mut self) {
        self.fitting.room = None;
        self.fitting.doubt(Validity::Outdated);
    }

    /// Chooses the room if that is due.
    pub(super) fn fit(&mut self) {
        let Some(room) = self.choose_room() else { return };

        // On the same stage, the picture glides to its new scale.
        let has_new_size = self.fitting.room.as_ref().is_some_and(|before| before.size != room.size);
        if has_new_size && let Some(shown) = self.shown.take() {
            self.shown = Some(Rc::new(picture::scaled_to(Rc::unwrap_or_clone(shown), room.size)));
            self.options.size = Some(room.size);
            self.landing = None;
            self.blend();
        }

        self.fitting.room = Some(room);
    }

    /// Returns `None` if the present room is to stay.
    fn choose_room(&mut self) -> Option<Room> {
        let stage = self.fitting.stage?;
        if self.cursor.is_none() || self.fitting.validity == Validity::Valid {
            return None;
        }
        let validity = std::mem::replace(&mut self.fitting.validity, Validity::Valid);
        if self.options.subject.leeway == views::Leeway::Fixed {
            return Some(stage.fixed());
        }

        let view = self.options.view;
        let overlay = self.options.overlay.clone();
        let present = self.fitting.room.clone();
        let earlier_counts = self.fitting.counts;
        let earlier_factor = self.fitting.factor_beside_panel;
        let (room, counts) = self.read_input(|input| {
            let probe = ViewProbe { view, input, overlay: overlay.as_deref() };
            let counts = counts(input);
            let may_stay = validity == Validity::Doubtful && counts == earlier_counts;
            // The smallest room cannot become any smaller, whether it fits or not.
            let stays = |room: &Room| room.factor == 1.0 || room.fits(&probe);
            if may_stay && present.as_ref().is_some_and(stays) {
                return (None, counts);
            }
            let room = match earlier_factor {
                Some(factor) => stage.fit_beside_panel(factor, &probe),
                None => stage.fit(input.subject, &probe),
            };
            (Some(room), counts)
        })?;
        self.fitting.counts = counts;
        room
    }
}

fn counts(input: &Input<'_>) -> [usize; 4] {
    let last = input.run().last;
    let partitions = last.topics.iter().filter(|topic| !topic.is_internal).map(|topic| topic.partitions.len()).sum();
    [input.runs.len(), last.brokers.len(), partitions, last.producers.len() + last.consumers.len()]
}

struct ViewProbe<'a> {
    view: View,
    input: &'a Input<'a>,
    overlay: Option<&'a dyn Overlay>,
}

impl Probe for ViewProbe<'_> {
    fn height(&self, room: &Room) -> f32 {
        let input = Input { size: room.size, ..*self.input };
        let height = match self.overlay {
            Some(overlay) => overlay.measure_view(self.view, &input),
            None => self.view.measure(&input),
        };
        height.unwrap_or(f32::INFINITY)
    }

    fn losses(&self, room: &Room) -> u64 {
        let input = Input { size: room.size, ..*self.input };
        let Some(overlay) = self.overlay else { return omitted_things(&self.view.draw(&input).unwrap_or_default()) };
        let picture = overlay.draw_view(self.view, &input);
        omitted_things(&picture) + overlay.missing_notes(&picture)
    }
}

fn omitted_things(picture: &Picture) -> u64 {
    let omissions = picture.items.iter().flat_map(|item| &item.omissions);
    omissions.filter(|omission| THINGS.contains(&omission.noun)).map(|omission| omission.count).sum()
}
