//! How a widget plays: `autoplay`, the clip from `t` to `until`, `loop`, and what its play button does.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use embedding::options::{Options, Steps};
use engine::Time;
use gloo_timers::callback::Timeout;
use player::{LessonRunner, Player};
use ui::lesson::handle::LessonHandle;
use ui::session::{Rate, Session, Subscription};

/// How long the last frame of a loop stays on screen.
const HOLD_MS: u32 = 1_200;

/// A stretch of the run that plays by itself.
pub struct Clip {
    session: Session,
    start: Option<Time>,
    end: Time,
    was_playing: Cell<bool>,
    repeat: RefCell<Option<Timeout>>,
    subscription: RefCell<Option<Subscription>>,
}

impl Clip {
    /// The clip that `until` and `loop` ask for, if they do. It stops repeating when it is dropped.
    pub fn new(session: &Session, options: &Options) -> Option<Rc<Clip>> {
        let end = options.until.or_else(|| options.loops.then(|| session.read(default_end)))?;
        let start = options.time.filter(|start| *start < end);
        let clip = Rc::new(Clip {
            session: session.clone(),
            start,
            end,
            was_playing: Cell::new(false),
            repeat: RefCell::default(),
            subscription: RefCell::default(),
        });
        let watched = Rc::downgrade(&clip);
        let watch = move |_| watched.upgrade().iter().for_each(Clip::repeat_at_end);
        clip.subscription.replace(options.loops.then(|| session.listen(Rate::Frame, watch)));
        Some(clip)
    }

    /// Where it stops.
    pub fn end(&self) -> Time {
        self.end
    }

    /// Plays from the start.
    pub fn restart(&self) {
        self.session.apply(|player| match self.start {
            Some(start) => player.seek(start),
            None => player.to_start(),
        });
        self.resume();
    }

    /// Plays on, or from the start if it is at its end.
    pub fn play(&self) {
        if self.session.read(Player::now) < self.end { self.resume() } else { self.restart() }
    }

    /// Lets the replay that is under way count as one pass.
    pub fn follow_replay(&self) {
        self.was_playing.set(true);
    }

    fn resume(&self) {
        self.was_playing.set(true);
        self.session.apply(|player| player.play_until(self.end));
    }

    /// Anything that happens during the hold, such as a seek or a pause, cancels the repeat.
    fn repeat_at_end(self: &Rc<Clip>) {
        let (is_playing, now) = self.session.read(|player| (player.is_playing(), player.now()));
        if self.was_playing.replace(is_playing) && !is_playing && now >= self.end {
            let (clip, revision) = (Rc::downgrade(self), self.session.read(|player| player.runs.revision()));
            self.repeat.replace(Some(Timeout::new(HOLD_MS, move || {
                let clip = clip.upgrade().filter(|clip| clip.session.read(|player| player.runs.revision()) == revision);
                clip.iter().for_each(|clip| clip.restart());
            })));
        }
    }

    /// Pauses, also during the hold at the end of a loop.
    pub fn pause(&self) {
        self.was_playing.set(false);
        self.repeat.take();
        self.session.apply(Player::pause);
    }
}

/// A loop without `until` ends with the step that was opened, or else with the run.
fn default_end(player: &Player) -> Time {
    if player.now() > Time::ZERO { player.now() } else { player.runs.horizon() }
}

/// Plays the run, whatever the lesson's steps are; from the start if nothing is left to happen.
pub fn play(player: &mut Player) {
    if !player.play() {
        player.to_start();
        player.play();
    }
}

/// What `autoplay` does. A lesson opens at the end of a step, so that step is played again.
pub fn autoplay(runner: &mut LessonRunner, player: &mut Player, opens_at_step: bool) {
    let is_played = runner.step().and_then(|step| step.action.as_ref()).is_some_and(|offer| !offer.instant);
    match player.runs.position() {
        _ if opens_at_step && is_played => runner.toggle_play(player),
        end if opens_at_step && end.time > Time::ZERO => {
            player.to_start();
            player.play_to(end);
        }
        _ => _ = player.play(),
    }
}

/// What the play button does when there is no clip.
pub fn toggle(lesson: &LessonHandle, options: &Options) {
    let is_playing = lesson.session().read(Player::is_playing);
    match options.steps {
        Steps::Omitted if options.step.is_none() => lesson.session().toggle_play(),
        // There is no other button that leads to the next step.
        Steps::Hidden if options.step.is_none() && !is_playing => lesson.apply(LessonRunner::play_next_step),
        _ => lesson.toggle_play(),
    }
}
