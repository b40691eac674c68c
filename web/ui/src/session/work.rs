//! Long changes of a session's player, made in slices so that the page stays responsive.
//!
//! The work is done on a copy, which replaces the player at the end. Meanwhile the player is paused and can be read.
//! Any other change waits for the work or finishes it first, so changes keep their order and their results.

use std::rc::Rc;

use player::{EarlierRuns, Player};
use slices::Slices;
use yew::Callback;

use super::{Inner, Session};
use crate::frame_loop::{self, SLICE_MS};
use crate::loading::parts::Part;

/// How long work that nobody waits for may take in one frame.
const IDLE_SLICE_MS: f64 = 8.0;

/// The changed player, and what to do once it is in place.
pub type Changed = (Player, Box<dyn FnOnce()>);

/// Work that is under way.
pub(super) struct Work {
    slices: Slices<'static, Option<Changed>>,
    /// Nobody waits for it, so any change cancels it.
    is_idle: bool,
}

impl Session {
    /// Changes the player in slices. The first one runs now, which is all that a small change needs.
    pub fn apply_in_slices(&self, change: impl FnOnce(Player) -> Slices<'static, Option<Changed>>) {
        let (player, is_copy) = self.apply(|player| {
            if player.terminal.is_idle() {
                return (player.hand_over(), true);
            }
            // A running command cannot be copied, so the player itself is changed, without a break.
            (std::mem::replace(player, player.clone()), false)
        });
        self.0.work.replace(Some(Work { slices: change(player), is_idle: false }));
        let has_time = frame_loop::time_slice(SLICE_MS);
        self.0.work_while(&|| !is_copy || has_time());
    }

    /// Works on a copy of the player while nothing else happens. Does nothing unless the session is at rest.
    pub fn work_while_idle(&self, work: impl FnOnce(Player) -> Slices<'static, Option<Changed>>) {
        if self.0.work.borrow().is_none() && self.read(|player| !player.is_animating() && player.terminal.is_idle()) {
            self.0.work.replace(Some(Work { slices: work(self.read(Player::clone)), is_idle: true }));
            frame_loop::wake();
        }
    }

    /// Handles input now, or once the change that is under way is done. Unlike finishing that, it blocks nothing.
    pub fn after_work(&self, input: impl FnOnce() + 'static) {
        if self.0.is_changing() { self.0.waiting.borrow_mut().push(Box::new(input)) } else { input() }
    }

    /// An event handler that waits, as [`Session::after_work`] does.
    pub fn waiting_handler<E>(&self, input: impl Fn() + Clone + 'static) -> Callback<E> {
        let session = self.clone();
        Callback::from(move |_| session.after_work(input.clone()))
    }

    /// Completes a change that is under way, for a caller that needs its result now.
    pub fn finish_work(&self) {
        // A listener may start another change.
        while self.0.is_changing() {
            self.0.work_while(&|| true);
        }
    }

    /// Calls `finish` before anything changes the player. An owner that prepares another run outside the session can
    /// then install that run first.
    pub fn before_each_change(&self, finish: impl Fn() + 'static) {
        self.0.before_change.replace(Some(Rc::new(finish)));
    }

    /// Notes whether the owner is preparing another run outside the session.
    pub fn set_expects_change(&self, expects_change: bool) {
        self.0.expects_change.set(expects_change);
    }

    /// Whether the picture on screen is about to be replaced by the result of work that is under way.
    pub fn is_busy(&self) -> bool {
        self.0.is_changing() || self.0.is_looking_ahead.get() || self.0.expects_change.get()
    }

    /// Completes all work and paints its result now, if the picture on screen does not show the latest change.
    pub fn catch_up(&self) {
        if self.is_busy() || self.0.is_dirty.get() {
            self.apply(|_| ());
            self.paint(self.0.draw());
        }
    }

    /// Shows another view as soon as it has looked ahead.
    pub fn show_view(&self, view: views::View) {
        if !Part::View(view).is_loaded() {
            return self.apply(|player| player.set_view(view));
        }
        self.apply_in_slices(|mut player| {
            Slices::new(async move {
                player.set_view(view);
                player.prepare().await;
                Some((player, Box::new(|| ()) as Box<dyn FnOnce()>))
            })
        });
    }

    /// Starts the replay of a changed setting as soon as it is prepared. The last picture stays on screen meanwhile.
    pub fn replay_against(&self, earlier: EarlierRuns) {
        self.apply_in_slices(|mut player| {
            Slices::new(async move {
                player.replay_against_in_slices(&earlier).await;
                Some((player, Box::new(|| ()) as Box<dyn FnOnce()>))
            })
        });
    }

    /// If the view that is shown has just loaded, lets it look ahead in slices before its figure asks for a picture.
    pub(super) fn notice_loaded_view(&self) {
        if !self.0.is_changing() && self.read(Player::is_unprepared) {
            self.show_view(self.read(Player::view));
        }
    }
}

impl Inner {
    /// Whether the user waits for a change.
    pub(super) fn is_changing(&self) -> bool {
        self.work.borrow().as_ref().is_some_and(|work| !work.is_idle)
    }

    pub(super) fn has_work(&self) -> bool {
        self.work.borrow().as_ref().is_some_and(|work| !work.is_idle || self.places.is_seen())
    }

    pub(super) fn announce_change(&self) {
        // The callback may change the player itself, so nothing stays borrowed.
        let finish = self.before_change.borrow().clone();
        if let Some(finish) = finish {
            finish();
        }
    }

    pub(super) fn cancel_idle_work(&self) {
        self.work.borrow_mut().take_if(|work| work.is_idle);
    }

    /// The work of one frame.
    pub(super) fn work_one_slice(&self) {
        self.work_while(&frame_loop::time_slice(if self.is_changing() { SLICE_MS } else { IDLE_SLICE_MS }));
    }

    fn work_while(&self, has_time: &dyn Fn() -> bool) {
        let Some(mut work) = self.work.take() else { return };
        let language = self.player.borrow().language();
        match language.within(|| work.slices.work(has_time)) {
            None => drop(self.work.replace(Some(work))),
            Some(None) => {}
            Some(Some((player, then))) => {
                self.player.replace(player);
                // Time spent on the work does not count as playback time.
                self.last_frame_ms.set(None);
                self.changed();
                then();
            }
        }
        // Input may start another change, for which the rest waits in turn.
        while !self.is_changing() && !self.waiting.borrow().is_empty() {
            let input = self.waiting.borrow_mut().remove(0);
            input();
        }
    }
}
