//! What a player shows, and getting its picture. The look-ahead is made when a picture is first needed.

use std::cell::RefMut;
use std::rc::Rc;

use engine::{InputError, Moment, Time};
use messages::Language;
use moves::actions::Starts;
use picture::{Action, ItemId, Picture, Size, ViewChange};
use slices::{pause, pause_before_long_piece};
use views::{Room, Stage, Subject, View, click, libraries, live};

use super::Player;
use crate::animation::Overlay;
use crate::cursor::Cursor;
use crate::position::Position;
use crate::viewport::Viewport;

impl Player {
    pub fn view(&self) -> View {
        self.viewport.borrow().view()
    }

    /// Shows another view of the same moment.
    pub fn set_view(&mut self, view: View) {
        if self.view() != view {
            self.turn_to_view(view);
            self.viewport().cut();
        }
    }

    /// Like [`Player::set_view`], but the parts on screen travel to their places in the other view.
    pub(crate) fn turn_to_view(&mut self, view: View) {
        if self.view() != view {
            // Between two keyframes, the clock on screen is ahead of the runs.
            let shown =
                self.viewport().cursor().filter(|cursor| cursor.position().time == self.now()).map(Cursor::shown_time);
            shown.filter(|time| *time > self.now()).into_iter().for_each(|time| self.runs.seek(time));
            self.viewport().set_view(view);
            self.runs.touch();
        }
    }

    /// What the view is about.
    pub fn subject(&self) -> &Subject {
        &self.subject
    }

    /// Changes the focus, the selection, the labels or the controls of the view.
    pub fn set_subject(&mut self, subject: Subject) {
        if subject != self.subject {
            self.viewport().set_subject(subject.clone());
            self.subject = subject;
            self.runs.touch();
        }
    }

    /// Returns the language of the views that are translated.
    pub fn language(&self) -> Language {
        self.subject.language
    }

    /// Changes the language of the pictures and key moments. It stays when the runs or the view change.
    pub fn set_language(&mut self, language: Language) {
        if language != self.language() {
            self.set_subject(Subject { language, ..self.subject.clone() });
            self.viewport().cut();
            // The earlier result quotes a picture that cannot be drawn again.
            self.dismiss_previous_result();
        }
    }

    /// While a question is open, nothing that is drawn may give the future away.
    pub fn set_hides_future(&mut self, hides_future: bool) {
        if self.viewport().set_hides_future(hides_future) {
            self.runs.touch();
        }
    }

    /// With reduced motion, pictures follow each other without travel.
    pub fn set_reduced_motion(&mut self, is_reduced: bool) {
        self.viewport().is_motion_reduced = is_reduced;
    }

    /// The present frame; `None` until the view is loaded. It is the same `Rc` for as long as nothing changes.
    pub fn picture(&mut self, size: Size) -> Option<Rc<Picture>> {
        self.prepared().picture(size, self.is_playing())
    }

    /// Says where the picture is shown. Its detail and its size then follow [`Stage::fit`].
    pub fn set_stage(&self, stage: Stage) {
        self.viewport().set_stage(stage);
    }

    /// How the picture uses its stage; `None` until there is a stage and the view is loaded.
    pub fn room(&self) -> Option<Room> {
        self.prepared().room().cloned()
    }

    /// The present frame for a file. It has its own headline, even if the screen still shows an earlier one.
    pub fn exported_picture(&mut self, size: Size) -> Option<Rc<Picture>> {
        let mut picture = self.prepared().picture(size, false)?;
        if self.may_explain() {
            crate::headline::remove_controls(Rc::make_mut(&mut picture));
        }
        Some(picture)
    }

    /// The present frame as a standalone SVG document.
    pub fn svg(&mut self, size: Size, theme: picture::Theme) -> String {
        picture::svg(&self.exported_picture(size).unwrap_or_default(), theme)
    }

    /// A copy to work on in slices, which is to replace this player. Until then this one does not look ahead.
    pub fn hand_over(&mut self) -> Player {
        let copy = self.clone();
        self.viewport().is_held = true;
        copy
    }

    /// Turns the choice of a library for a running producer into the commands that restart it. Returns `None` if the
    /// producer has that library already. Other actions are returned as they are.
    pub fn resolve_library(&self, action: Action) -> Option<Action> {
        let Action::Set(setting, library) = &action else { return Some(action) };
        let Some(("client", ItemId::Producer(producer))) = live::split(setting) else { return Some(action) };
        let run = self.timeline(0);
        let spec = Starts::new(run.scenario(), run.commands()).producer(&producer, run.moment())?;
        (spec.client != *library).then(|| click::run(&libraries::switch_producer(&spec, library)))
    }

    /// Does what was asked for in the picture.
    ///
    /// # Errors
    /// A command's own error. Settings need a [`crate::LessonRunner`].
    pub fn perform(&mut self, action: &Action) -> Result<(), InputError> {
        match action {
            Action::Run(_) => {
                self.catch_up_before(action);
                self.forget_chosen_explanation();
                self.transport.set_playing(true);
                let given = self.give(action);
                self.transport.set_playing(given.is_ok());
                given?;
            }
            Action::Insert(_) => {
                self.pause();
                self.set_subject(Subject { top: None, ..self.subject.clone() });
                let given = self.give(action);
                self.transport.set_playing(false);
                given?;
            }
            Action::Skip(_) if self.is_replaying() => self.skip_replay(),
            Action::Skip(time) => self.skip_to(Time(*time)),
            Action::Seek(time, sequence) => {
                self.glide_to(Position::at(Moment { time: Time(*time), sequence: *sequence }))
            }
            Action::SeekAlong(from, _) => self.seek(Time(*from)),
            Action::View(change) => {
                self.land_before(action);
                self.change_view(change)?;
                self.viewport().shorten_blend();
            }
            // A click that does not move the handle asks for nothing, and only a page has the search of libraries.
            Action::Drag(_) | Action::FindLibrary(_) => {}
            Action::Refuse(reason) => return Err(InputError::new("player.unavailable", reason.clone())),
            Action::Reset => return Err(InputError::new("player.setting", "This run cannot be reset here.")),
            Action::Set(name, _) => {
                return Err(InputError::new("player.setting", format!("\"{name}\" cannot be changed here.")));
            }
        }
        Ok(())
    }

    /// Gives an action's commands at the playhead, up to the first one that is refused.
    pub(crate) fn give(&mut self, action: &Action) -> Result<(), InputError> {
        click::commands(action).iter().try_for_each(|command| self.act(None, command).map(drop))
    }

    fn change_view(&mut self, change: &ViewChange) -> Result<(), InputError> {
        let mut subject = self.subject.clone();
        match change {
            ViewChange::Select(id) => {
                let was_selected = subject.selection.as_ref() == Some(id);
                subject.selection = if was_selected { None } else { Some(id.clone()) };
            }
            ViewChange::Focus(name) => subject.focus = Some(name.clone()).filter(|name| !name.is_empty()),
            ViewChange::Show(name, value) => subject.options.show(name, value),
            ViewChange::Query(query) => subject.selection = Some(views::parse_query(query)?),
            ViewChange::Board(made) => {
                subject.selection = None;
                subject.board.iter_mut().for_each(|board| board.make(made));
            }
            ViewChange::Follow(place) => {
                self.follow(place);
                return Ok(());
            }
        }
        self.set_subject(subject);
        Ok(())
    }

    /// The view's own description of the present; `None` until the view is loaded.
    pub fn summary(&self) -> Option<String> {
        self.prepared().summary()
    }

    /// The resting picture at a position, without going there.
    pub(crate) async fn picture_at(&self, position: Position) -> Option<Rc<Picture>> {
        self.look_ahead().await;
        pause_before_long_piece().await;
        self.prepared().still(position)
    }

    /// The resting picture at a position and a size. It is empty until the view is loaded.
    pub(crate) fn sketch(&self, position: Position, size: Size) -> Picture {
        self.prepared().sketch(position, size, None).unwrap_or_default()
    }

    pub(crate) fn sketch_with(&self, position: Position, size: Size, overlay: &dyn Overlay) -> Picture {
        self.prepared().sketch(position, size, Some(overlay)).unwrap_or_default()
    }

    /// Looks ahead and draws the present picture, with pauses. Otherwise the next call that needs them does it at once.
    pub async fn prepare(&mut self) {
        self.look_ahead().await;
        pause_before_long_piece().await;
        self.summary();
        pause().await;
    }

    /// Builds the animation with pauses, if it is missing.
    pub(super) async fn look_ahead(&self) {
        while !self.animate_while(&|| false) {
            pause().await;
        }
    }

    /// Looks ahead for the next picture while `has_time` returns true. Returns false if more time is needed.
    ///
    /// The player can be used in the meantime: any call that needs the look-ahead finishes it at once.
    pub fn look_ahead_while(&self, has_time: &dyn Fn() -> bool) -> bool {
        let is_urgent = self.viewport().is_animation_urgent();
        self.animate_while(&|| is_urgent || has_time())
    }

    /// Whether the view has been loaded, but has not looked ahead yet.
    pub fn is_unprepared(&self) -> bool {
        self.view().definition().is_some() && self.viewport().cursor().is_none()
    }

    /// The viewport, without a look-ahead that a change of the runs has outdated.
    pub(crate) fn viewport(&self) -> RefMut<'_, Viewport> {
        let mut viewport = self.viewport.borrow_mut();
        if !self.is_replaying() {
            viewport.end_replay();
        }
        if self.runs.take_edit() {
            viewport.invalidate();
            viewport.shorten_blend();
            viewport.doubt_room();
        }
        viewport
    }

    /// The viewport, at the position of the runs.
    pub(crate) fn prepared(&self) -> RefMut<'_, Viewport> {
        self.animate_while(&|| true);
        self.viewport()
    }

    fn animate_while(&self, has_time: &dyn Fn() -> bool) -> bool {
        self.viewport().animate_while(&self.runs, self.transport.stop(), has_time)
    }
}
