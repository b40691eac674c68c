//! A simulated figure under one set of choices: it opens on its result, and Play replays it.

use engine::{Duration, InputError, Time};
use figure::{Compiled, Figure, Look, Note, Switch, Words};
use messages::Language;
use picture::{Action, Size};
use views::moved::Change;
use views::{Baseline, Leeway, Subject, View};

use super::lettering::Lettering;
use super::notes::target;
use super::report::FigureError;
use super::sketches::COLUMN;
use super::words::{height_with, set_words};
use crate::animation::Rehearsal;
use crate::annotations::Annotations;
use crate::player::Player;
use crate::position::Position;
use crate::simulated::Simulated;

/// An action after a pause of this length begins a new scene, which is paced like a lesson's step.
const SCENE_GAP: Duration = Duration::from_secs(2);
const SCENES_MAX: usize = 6;

/// A compiled figure. It drives a player, as a [`crate::LessonRunner`] does.
#[derive(Clone, Debug)]
pub struct FigureRun {
    pub compiled: Compiled,
    pub words: Words,
    view: View,
    pub(super) switches: Vec<Switch>,
    /// The index of a value for each switch. A missing index means 0.
    pub(super) choices: Vec<usize>,
    /// Its runs at time 0.
    unplayed: Player,
}

/// The values of a figure's view, which must be loaded.
pub(super) fn section(figure: &Figure) -> &'static values::Section {
    View::from_id(figure.view()).unwrap_or_default().section()
}

impl FigureRun {
    /// `choices` has the index of a value for each switch.
    ///
    /// # Errors
    /// If the figure does not compile with them.
    pub fn new(figure: &Figure, choices: &[usize]) -> Result<FigureRun, FigureError> {
        slices::at_once(FigureRun::new_in_slices(figure, choices))
    }

    /// [`FigureRun::new`] with pauses.
    pub async fn new_in_slices(figure: &Figure, choices: &[usize]) -> Result<FigureRun, FigureError> {
        let language = Language::current();
        let mut compiled = figure.compile_in_slices(choices).await?;
        Box::pin(compiled.plot(section(figure))).await?;
        let mut run = FigureRun::of(figure, compiled)?;
        run.choices = choices.to_vec();
        run.set_language(language);
        Ok(run)
    }

    pub(super) fn of(figure: &Figure, compiled: Compiled) -> Result<FigureRun, InputError> {
        let unplayed = Player::new(compiled.runs.iter().map(|run| (run.scenario.clone(), Vec::new())).collect())?;
        Ok(FigureRun {
            view: View::from_id(compiled.look.view).unwrap_or_default(),
            words: Words { chart: compiled.chart.clone(), ..figure.words(None) },
            compiled,
            switches: figure.switches().to_vec(),
            choices: Vec::new(),
            unplayed,
        })
    }

    /// Returns the language of the players that it opens. It starts as the current language.
    pub fn language(&self) -> Language {
        self.unplayed.language()
    }

    /// Changes the language of the players that it opens from now on. An open player keeps its own language.
    pub fn set_language(&mut self, language: Language) {
        self.unplayed.set_language(language);
    }

    /// A player that rests on the result.
    pub async fn open(&self) -> Player {
        let mut player = self.unplayed.clone();
        player.set_view(self.view);
        player.viewport().set_annotations(Annotations { is_read_only: true, ..Annotations::default() });
        set_words(&mut player, &self.words);
        self.show(&mut player, false).await;
        player
    }

    /// Replaces a player's runs with these, at the result. After a switch, views show what it has changed.
    pub async fn show(&self, player: &mut Player, is_switch: bool) {
        self.show_at(player, self.result(), is_switch).await;
    }

    pub(super) async fn show_at(&self, player: &mut Player, position: Position, is_switch: bool) {
        let mut next = self.unplayed.clone();
        next.runs.set_horizon(self.end());
        self.rewind(&mut next).await;
        let start = next.runs.position();
        next.runs.go_in_slices(position, None).await;
        let before = if is_switch && next.sides() == 1 { Some(whole_baseline(player).await) } else { None };
        let timelines = next.runs.timelines().to_vec();
        let mut options = if is_switch { player.subject().options.clone() } else { Default::default() };
        options.follows_switch = is_switch;
        player.replace_runs(next);
        player.figure = Some(self.as_shown());
        if self.words.chart.is_some() {
            set_words(player, &self.words);
        }
        player.show_against(before);
        player.set_subject(self.subject(Subject { options, language: player.language(), ..Subject::default() }));
        let rehearsal = Rehearsal { timelines, start, stops: self.stops(), simulated: Simulated::default() };
        player.viewport().set_rehearsal(Some(rehearsal));
        player.prepare().await;
    }

    /// Its runs at the result, without a picture.
    pub(super) async fn simulate(&self) -> Player {
        let mut player = self.unplayed.clone();
        player.runs.set_horizon(self.end());
        player.runs.go_in_slices(self.result(), None).await;
        player
    }

    /// Shows a player's own runs the way this figure is shown, on a time bar whose scenes end at `stops`.
    pub(super) fn frame(&self, player: &mut Player, stops: Vec<Position>) {
        let mut start = Player::of_timelines(player.runs.timelines().to_vec());
        slices::at_once(self.rewind(&mut start));
        self.dress(player);
        let timelines = player.runs.timelines().to_vec();
        let start = start.runs.position();
        player.viewport().set_rehearsal(Some(Rehearsal { timelines, start, stops, simulated: Simulated::default() }));
    }

    /// Gives a player this figure's view, subject and words.
    pub(super) fn dress(&self, player: &mut Player) {
        player.turn_to_view(self.view);
        let Subject { options, language, .. } = player.subject().clone();
        player.set_subject(self.subject(Subject { options, language, ..Subject::default() }));
        set_words(player, &self.words);
    }

    /// Where playing starts.
    pub fn start(&self) -> Time {
        Time::ZERO + self.compiled.from
    }

    /// Where playing ends.
    pub fn end(&self) -> Time {
        Time::ZERO + self.compiled.until
    }

    /// Plays on to the end, or from the start if it is there. A command from a script moves the end.
    pub fn play(&self, player: &mut Player) {
        let end = if player.timeline(0).commands().is_empty() { self.end() } else { player.runs.horizon() };
        if !(self.start()..end).contains(&player.now()) {
            slices::at_once(self.rewind(player));
            // The marks of a comparison stay until the next switch.
            if !player.compares_placements() {
                player.show_against(None);
            }
            player.viewport().cut();
        }
        player.play_until(end);
    }

    /// Does what was asked for in the picture. After "Skip ahead", playing still stops at the figure's end.
    ///
    /// # Errors
    /// Those of [`Player::perform`].
    pub fn perform(&self, player: &mut Player, action: &Action) -> Result<(), InputError> {
        player.perform(action)?;
        if matches!(action, Action::Skip(_)) && player.now() < self.end() {
            player.play_until(self.end());
        }
        Ok(())
    }

    /// The height that the result needs at a width.
    pub fn height(&self, player: &Player, width: f32) -> f32 {
        slices::at_once(self.height_in_slices(player, width))
    }

    /// [`FigureRun::height`] with pauses.
    pub async fn height_in_slices(&self, player: &Player, width: f32) -> f32 {
        height_with(player, &self.words, self.result(), width).await
    }

    /// Returns the notes whose target the result does not draw, at the width of an article's column.
    pub async fn notes_left_out(&self, player: &Player) -> Vec<Note> {
        if self.words.notes.is_empty() {
            return Vec::new();
        }
        let size = Size::new(COLUMN, self.height_in_slices(player, COLUMN).await);
        slices::pause().await;
        let picture = player.sketch_with(self.result(), size, &Lettering::new(self.words.clone()));
        target::left_out(&picture, &self.words.notes)
    }

    pub(super) fn result(&self) -> Position {
        Position::after(Time::ZERO + self.compiled.at)
    }

    pub(super) async fn rewind(&self, player: &mut Player) {
        go_back_to(self.start(), player).await;
    }

    /// Where each scene ends.
    fn stops(&self) -> Vec<Position> {
        let script = self.compiled.runs.iter().take(1).flat_map(|run| &run.scenario.script);
        let times = ordering::set(script.map(|scripted| Time::ZERO + scripted.at));
        let shown = || times.iter().filter(|time| (self.start()..self.end()).contains(*time));
        let pauses = shown().zip(shown().skip(1)).filter(|(before, time)| **before + SCENE_GAP <= **time);
        let ends = pauses.map(|(_, time)| Time(time.0 - 1)).take(SCENES_MAX - 1);
        ordering::set(ends.chain([self.result().time, self.end()])).into_iter().map(Position::after).collect()
    }

    fn subject(&self, mut subject: Subject) -> Subject {
        let Compiled { runs, look, labels, icons, .. } = &self.compiled;
        let Look { layers, focus, select, headline, lead, .. } = look;
        let options = &mut subject.options;
        options.headline = headline.as_deref().and_then(analysis::CostMetric::from_id).or(options.headline);
        options.is_headline_implied = look.is_headline_implied;
        options.explanation = lead.clone().or(options.explanation.take());
        options.shows_details |= layers.is_none();
        options.from = self.start();
        options.is_still = !self.compiled.has_actions;
        options.has_switches = !self.switches.is_empty();
        let change = runs.get(1).and_then(|second| Change::between(&runs[0].scenario, &second.scenario));
        options.switches_keys =
            self.switches.iter().any(Switch::may_move_keys) || change.is_some_and(|it| it != Change::Assignor);
        let titles = if runs.len() > 1 { runs.iter().map(|run| run.title.clone()).collect() } else { Vec::new() };
        Subject {
            focus: focus.clone(),
            selection: select.clone(),
            labels: labels.clone(),
            icons: icons.clone(),
            titles,
            adjustable: Some(Vec::new()),
            declares_added: self.compiled.is_hand_built,
            layers: layers.clone(),
            direction: look.direction.clone(),
            leeway: Leeway::Factor,
            ..subject
        }
    }
}

/// Returns the player's run as a baseline that also has the records that are stored after the playhead.
async fn whole_baseline(player: &Player) -> Baseline {
    let mut whole = player.copy_in_view(player.view());
    whole.runs.go_in_slices(Position::after(player.runs.horizon().max(player.now())), None).await;
    Baseline { snapshot: player.snapshot(0, 0), ..whole.as_baseline() }
}

pub(super) async fn go_back_to(time: Time, player: &mut Player) {
    match time {
        Time::ZERO => player.to_start(),
        time => player.runs.go_in_slices(Position::after(time), None).await,
    }
}
