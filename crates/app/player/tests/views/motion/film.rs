//! Plays a case as a page does, and keeps every frame.
//!
//! A case has the format of [`Case`], but its waits are in real time, during which the view goes on playing. A `bare`
//! case runs in the playground, and any other in a widget. Three more presses exist: `play`, `pause`, and `seek`, whose
//! wait is the simulated time to go to.

use std::collections::BTreeSet;
use std::rc::Rc;

use engine::Time;
use picture::{Picture, Size};
use player::{LessonRunner, Opening, PaceMode, Player};
use views::{Stage, Subject};

use crate::presses::case::{Case, Press, Setup};
use crate::presses::{offers, session};

pub const PLAY: &str = "play";
const PAUSE: &str = "pause";
const SEEK: &str = "seek";
pub const FRAME_MS: u64 = 20;

pub struct Film {
    runner: LessonRunner,
    player: Player,
    stage: Size,
    /// The frames since the last seek, [`FRAME_MS`] apart.
    pub frames: Vec<Rc<Picture>>,
    /// The index of the first frame after each press.
    pub presses: Vec<usize>,
    /// The index of the first frame after each keyframe that playback has reached.
    pub keyframes: Vec<usize>,
    /// For each frame, whether it is played at a pace that skips quiet periods.
    pub is_skipping: Vec<bool>,
}

impl Film {
    pub fn open(setup: &Setup) -> Film {
        let name = setup.scenario.as_str();
        let (scenario, start) = session::scenario(name);
        let lesson = Rc::new(course::Lesson::around(name));
        let opening = Opening { view: Some(setup.view), ..Opening::new(lesson, [(name.to_owned(), scenario)].into()) };
        let (runner, mut player) = LessonRunner::open(opening).expect("it opens");
        if setup.is_bare {
            player.set_subject(Subject { layers: Some(Vec::new()), ..player::subjects::playground() });
            player.set_mode(PaceMode::Live);
        }
        player.set_stage(Stage { size: setup.size, is_slide: false });
        let mut film = Film {
            runner,
            player,
            stage: setup.size,
            frames: Vec::new(),
            presses: Vec::new(),
            keyframes: Vec::new(),
            is_skipping: Vec::new(),
        };
        film.begin_at(start);
        film
    }

    /// Returns the first press that is not offered, if there is one.
    pub fn of(case: &Case) -> Result<Film, String> {
        let mut film = Film::open(&case.setup);
        case.presses.iter().try_for_each(|press| film.press(press))?;
        Ok(film)
    }

    pub fn view(&self) -> &'static str {
        self.player.view().id()
    }

    pub fn picture(&self) -> &Picture {
        self.frames.last().expect("a film begins with a frame")
    }

    /// The names of the consumers with `isolation.level=read_committed`.
    pub fn committed_readers(&self) -> BTreeSet<String> {
        let consumers = self.player.snapshot(0, 0).consumers;
        consumers.iter().filter(|it| it.is_read_committed).map(|it| it.name.to_string()).collect()
    }

    pub fn press(&mut self, press: &Press) -> Result<(), String> {
        match press.name.as_str() {
            SEEK => {
                self.begin_at(Time::from_millis(press.wait_ms));
                return Ok(());
            }
            PLAY => drop(self.player.play()),
            PAUSE => self.player.pause(),
            name => {
                let offer = offers::find(self.picture(), name).ok_or(name)?;
                // A refused press changes nothing, and the tests of presses check its reason.
                drop(self.runner.perform(&mut self.player, &offer.action));
            }
        }
        self.presses.push(self.frames.len());
        for _ in 0..press.wait_ms / FRAME_MS {
            let moment = self.player.timeline(0).moment();
            self.player.tick(FRAME_MS * 1_000);
            if self.player.timeline(0).moment() != moment {
                self.keyframes.push(self.frames.len());
            }
            self.shoot();
        }
        Ok(())
    }

    fn begin_at(&mut self, time: Time) {
        self.player.pause();
        self.player.seek(time);
        self.shoot();
        while self.player.is_animating() {
            self.player.tick(1_000_000);
        }
        self.frames.clear();
        self.presses.clear();
        self.keyframes.clear();
        self.is_skipping.clear();
        self.shoot();
    }

    fn shoot(&mut self) {
        let size = self.player.room().map_or(self.stage, |room| room.size);
        self.frames.push(self.player.picture(size).expect("every view is linked"));
        self.is_skipping.push(self.player.is_playing() && self.player.mode() == PaceMode::Elastic);
    }
}
