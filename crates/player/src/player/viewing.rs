//! Choosing what a player shows, and getting its picture.

use std::cell::RefMut;
use std::rc::Rc;

use course::slices::{at_once, pause};
use engine::order::Order;
use engine::{Command, Event, InputError, Moment, Time};
use picture::{Action, Picture, Size};
use views::{Baseline, Definition, Subject, View};

use super::Player;
use super::screen::{Framing, Screen};
use crate::position::Position;
use crate::projector::Projector;
use crate::reel::{Reel, Rehearsal, Stretch};

impl Player {
    /// The view that is shown.
    pub fn view(&self) -> View {
        self.screen.borrow().framing.view
    }

    /// Shows another view of the same moment.
    pub fn set_view(&mut self, view: View) {
        let screen = self.screen.get_mut();
        if screen.framing.view != view {
            (screen.framing.view, screen.projector) = (view, None);
            screen.cut();
            self.revision += 1;
        }
    }

    /// What the view is about.
    pub fn subject(&self) -> &Subject {
        &self.subject
    }

    /// Changes the focus, the selection, the labels or the controls of the view.
    pub fn set_subject(&mut self, subject: Subject) {
        if subject == self.subject {
            return;
        }
        let screen = self.screen.get_mut();
        if (&subject.focus, &subject.labels) == (&self.subject.focus, &self.subject.labels) {
            screen.redraw();
        } else {
            screen.invalidate();
        }
        screen.framing.subject = subject.clone();
        self.subject = subject;
        self.revision += 1;
    }

    /// Why an event of a side happened: what led to it, the nearest cause first. The playhead stays where it is.
    pub fn causes(&self, side: usize, event: &Event) -> Vec<Event> {
        crate::archive::causes(&mut self.timeline(side).clone(), event)
    }

    /// What a focus can name: the topics, partitions, groups, producers and transactional ids of the first run, and
    /// those that its scenario will start later.
    pub fn focus_names(&self) -> Vec<String> {
        let (snapshot, scenario) = (self.snapshot(0, 0), self.timeline(0).scenario());
        let mut names: Vec<String> = snapshot.topics.iter().map(|topic| topic.name.to_string()).collect();
        names.extend(snapshot.groups.iter().map(|group| group.group.to_string()));
        names.extend(snapshot.producers.iter().map(|producer| producer.name.to_string()));
        names.extend(snapshot.transactions.iter().map(|transaction| transaction.transactional_id.to_string()));
        let starts = scenario.producers.iter().cloned().map(Command::Producer);
        let starts = starts.chain(scenario.consumers.iter().cloned().map(Command::Consumer));
        let starts = starts.chain(scenario.share_consumers.iter().cloned().map(Command::ShareConsumer));
        let given = self.timeline(0).commands().iter().map(|timed| Command::clone(&timed.command));
        for command in starts.chain(scenario.script.iter().map(|scripted| scripted.command.clone())).chain(given) {
            match command {
                Command::Producer(mut spec) => {
                    names.extend(spec.configs.remove("transactional.id").into_iter().chain([spec.name]))
                }
                Command::Consumer(mut spec) => names.extend(spec.configs.remove("group.id")),
                Command::ShareConsumer(mut spec) => names.extend(spec.configs.remove("group.id")),
                Command::CreateTopic { topic, .. } => names.push(topic),
                _ => {}
            }
        }
        for topic in &scenario.topics {
            names.push(topic.name.clone());
            names.extend((0..topic.partitions.unwrap_or(1)).map(|partition| format!("{}-{partition}", topic.name)));
        }
        for topic in &snapshot.topics {
            names.extend(topic.partitions.iter().map(|partition| format!("{}-{}", topic.name, partition.partition)));
        }
        names.order();
        names.dedup();
        names
    }

    /// With reduced motion, pictures follow each other without travel.
    pub fn set_reduced_motion(&mut self, is_reduced: bool) {
        self.screen.get_mut().is_motion_reduced = is_reduced;
    }

    /// The present frame; `None` until the view is loaded. It is the same `Rc` for as long as nothing changes.
    pub fn picture(&mut self, size: Size) -> Option<Rc<Picture>> {
        self.prepared().picture(size)
    }

    /// The present frame as a standalone SVG document.
    pub fn svg(&mut self, size: Size, theme: picture::Theme) -> String {
        picture::svg(&self.picture(size).unwrap_or_default(), theme)
    }

    /// The view's own description of the present; `None` until the view is loaded.
    pub fn summary(&self) -> Option<String> {
        let screen = &mut *self.prepared();
        Some(screen.projector.as_mut()?.last_still(screen.framing.look()).summary.clone())
    }

    /// Whether time changes the picture: it plays, or one picture is turning into another.
    pub fn is_animating(&self) -> bool {
        self.is_playing || self.screen.borrow().is_blending()
    }

    /// Does what was asked for in the picture.
    ///
    /// # Errors
    /// A command's own error. Settings need a [`crate::LessonRunner`].
    pub fn perform(&mut self, action: &Action) -> Result<(), InputError> {
        match action {
            Action::Select(id) => {
                let selection = Some(id.clone()).filter(|id| self.subject.selection.as_ref() != Some(id));
                self.set_subject(Subject { selection, ..self.subject.clone() });
            }
            Action::Focus(name) => {
                let focus = Some(name.clone()).filter(|name| !name.is_empty());
                self.set_subject(Subject { focus, ..self.subject.clone() });
            }
            Action::Run(json) | Action::Insert(json) => {
                let plays = matches!(action, Action::Run(_));
                if plays {
                    self.is_playing = true;
                } else {
                    self.pause();
                    self.set_subject(Subject { top: None, ..self.subject.clone() });
                }
                let commands: Result<Vec<Command>, _> = course::read::json(json);
                let given = commands
                    .map_err(|refused| refused.input_error("command.invalid"))
                    .and_then(|commands| commands.iter().try_for_each(|command| self.act(None, command).map(drop)));
                self.is_playing = plays && given.is_ok();
                given?;
            }
            Action::SeekAlong(from, _) => self.seek(Time(*from)),
            Action::Seek(time, sequence) => {
                self.pause();
                self.set_subject(Subject { top: None, ..self.subject.clone() });
                self.screen.get_mut().blend();
                self.go(Position::at(Moment { time: Time(*time), sequence: *sequence }));
            }
            // A click that does not move the handle asks for nothing.
            Action::Drag(_) => {}
            Action::Set(name, query) if name == views::QUERY => {
                self.set_subject(Subject { selection: Some(views::parse_query(query)?), ..self.subject.clone() });
            }
            Action::Set(name, run) if name == views::SHOWN_RUN => {
                self.set_subject(Subject { shown_run: run.parse().unwrap_or_default(), ..self.subject.clone() });
            }
            Action::Set(name, _) => {
                return Err(InputError::new("player.setting", format!("\"{name}\" cannot be changed here.")));
            }
        }
        Ok(())
    }

    pub(crate) fn baseline(&self) -> Option<Baseline> {
        self.screen.borrow().framing.baseline.as_deref().cloned()
    }

    pub(crate) fn has_rehearsal(&self) -> bool {
        self.screen.borrow().rehearsal.is_some()
    }

    /// A paused copy in another view, to look at without disturbing what is on screen.
    pub(crate) fn copy_in_view(&self, view: View) -> Player {
        let (mut copy, screen) = (Player::of_timelines(self.timelines()), self.screen.borrow());
        copy.screen.get_mut().framing = Framing { view, ..screen.framing.clone() };
        copy.screen.get_mut().rehearsal.clone_from(&screen.rehearsal);
        (copy.subject, copy.horizon) = (self.subject.clone(), self.horizon);
        copy
    }

    /// A paused copy of the runs alone, for simulating ahead.
    pub(crate) fn headless_copy(&self) -> Player {
        Player { horizon: self.horizon, ..Player::of_timelines(self.timelines()) }
    }

    pub(crate) fn set_baseline(&mut self, baseline: Option<Baseline>) {
        self.screen.get_mut().framing.baseline = baseline.map(Rc::new);
        self.screen.get_mut().redraw();
    }

    /// While a question is open, nothing that is drawn may give the future away.
    pub fn set_hides_future(&mut self, hides_future: bool) {
        if std::mem::replace(&mut self.screen.get_mut().framing.hides_future, hides_future) != hides_future {
            self.screen.get_mut().redraw();
            self.revision += 1;
        }
    }

    pub(crate) fn set_rehearsal(&mut self, rehearsal: Option<Rehearsal>) {
        self.screen.get_mut().rehearsal = rehearsal.map(Rc::new);
        self.screen.get_mut().invalidate();
    }

    /// The resting picture at a position, without going there.
    pub(crate) async fn picture_at(&self, position: Position) -> Option<Rc<Picture>> {
        if let Some((stretch, definition)) = self.missing_reel() {
            self.load_reel(stretch, definition).await;
        }
        pause().await;
        let screen = &mut *self.prepared();
        Some(screen.projector.as_mut()?.still((position, None), screen.framing.look()))
    }

    /// Continues with the runs of another player. The picture travels there; speed, view, size and terminal stay.
    pub fn replace_runs(&mut self, mut other: Player) {
        other.screen = self.screen.take().into();
        other.set_rehearsal(None);
        (other.speed, other.mode, other.revision) = (self.speed, self.mode, self.revision + 1);
        other.memory_limit = self.memory_limit;
        other.subject = self.subject.clone();
        other.terminal = std::mem::take(&mut self.terminal);
        *self = other;
    }

    /// The rehearsal, if the runs have done only what it did and the playhead is within it.
    pub(super) fn rehearsed(&self, screen: &Screen) -> Option<Rc<Rehearsal>> {
        let rehearsal = screen.rehearsal.clone()?;
        let is_on_script = self.sides.iter().zip(&rehearsal.timelines).all(|(side, planned)| {
            let (given, planned) = (side.timeline.commands(), planned.commands());
            let is_same = given.len() <= planned.len()
                && given
                    .iter()
                    .zip(planned)
                    .all(|(one, other)| one.moment.time == other.moment.time && one.command == other.command);
            is_same && planned.get(given.len()).is_none_or(|next| side.timeline.moment() < next.moment)
        });
        let end = self.stop.map_or(self.now, |stop| stop.time.max(self.now));
        let is_within = rehearsal.start.time <= self.now && rehearsal.stops.last().is_some_and(|last| end <= last.time);
        (is_on_script && is_within && self.sides.len() == rehearsal.timelines.len()).then_some(rehearsal)
    }

    /// The screen, with a projector at the playhead unless the view is the cluster view.
    pub(super) fn prepared(&self) -> RefMut<'_, Screen> {
        if let Some((stretch, definition)) = self.missing_reel() {
            at_once(self.load_reel(stretch, definition));
        }
        self.screen.borrow_mut()
    }

    /// Looks ahead and draws the present picture, with pauses. Otherwise the next call that needs them does it at once.
    pub async fn prepare(&mut self) {
        if let Some((stretch, definition)) = self.missing_reel() {
            self.load_reel(stretch, definition).await;
            pause().await;
        }
        self.summary();
        pause().await;
    }

    /// Whether the view has been loaded, but has not looked ahead yet.
    pub fn is_unprepared(&self) -> bool {
        self.view().definition().is_some() && self.screen.borrow().projector.is_none()
    }

    /// A copy to work on in slices, which is to replace this player. Until then this one does not look ahead.
    pub fn hand_over(&mut self) -> Player {
        let copy = self.clone();
        self.screen.get_mut().is_held = true;
        copy
    }

    async fn load_reel(&self, stretch: Stretch, definition: &Definition) {
        let here = stretch.here;
        let reel = Reel::new(stretch, definition, &self.subject).await;
        self.screen.borrow_mut().projector = Some(Projector::new(reel, here));
    }

    /// Moves the projector to the playhead. If its reel does not reach there, returns what a new one is made from.
    fn missing_reel(&self) -> Option<(Stretch, &'static Definition)> {
        let mut screen = self.screen.borrow_mut();
        let definition = screen.framing.view.definition().filter(|_| !screen.is_held)?;
        let has_jumped = std::mem::take(&mut screen.has_jumped);
        if screen.projector.is_some() && !has_jumped {
            return None;
        }
        let (here, rehearsal) = (self.position(), self.rehearsed(&screen));
        let (start, end) = match &rehearsal {
            Some(rehearsal) => (rehearsal.start, rehearsal.stops.last().copied().unwrap_or(here)),
            None => (Position::after(Time::ZERO), Position::after(self.horizon.max(self.now))),
        };
        screen.touch();
        if let Some(projector) = &mut screen.projector {
            let Reel { window, is_cut, is_lesson, .. } = projector.reel;
            let is_covered = window.0 <= here.time && if is_cut { here.time < window.1 } else { window.1 == end.time };
            if is_covered && is_lesson == rehearsal.is_some() {
                projector.locate(here);
                return None;
            }
        }
        let is_lesson = rehearsal.is_some();
        let (timelines, mut stops) = match rehearsal {
            Some(rehearsal) => (rehearsal.timelines.clone(), rehearsal.stops.clone()),
            None => (self.timelines(), Vec::new()),
        };
        stops.extend(self.stop);
        // A run that has not been played yet starts where it stands, so that its first instant is seen too.
        let start = if !is_lesson && here.time == Time::ZERO { here } else { start };
        let simulated = screen.rehearsal.as_ref().map(|rehearsal| rehearsal.simulated.clone());
        let sampler = screen.framing.view.is_sampled().then(|| simulated.unwrap_or_default());
        Some((Stretch { timelines, here, start, end, stops, is_lesson, mode: self.mode, sampler }, definition))
    }
}
