//! What leads from the frame on screen to the next picture after a press, a jump or a changed setting.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use picture::{ARRIVAL, Item, Picture, Tween, carry_controls, ease};

use super::turn;
use crate::headline;

/// How long one picture takes to turn into another after a jump or a changed setting, in microseconds.
const USUAL: u64 = 700_000;
/// The same after a command, whose first effect must show within 300 ms.
const QUICK: u64 = 250_000;
/// The same if the command moves or resizes cards. That they begin to move is its first effect.
const REARRANGING: u64 = 600_000;
/// The time that a whole motion would take when a press hurries it to its end.
const HURRIED: u64 = 240_000;
/// How long things rest after a landing or a shift of the layout, before anything else moves them.
const REST: u64 = 30_000;
/// A card is at least this wide and high, and is rearranged if an edge moves this far.
const CARD: (f32, f32) = (100.0, 40.0);
const REARRANGED: f32 = 10.0;
/// Anything has shifted if it or its edge moves this far.
const SHIFTED: f32 = 4.0;
/// A travelling item that is this close to where it was on screen has only gone on its way.
const ONE_STEP: f32 = 60.0;

/// The rest of a motion that a press has interrupted. It plays before anything else does.
#[derive(Clone, Debug)]
pub struct Landing {
    pub tween: Tween,
    pub share: f32,
}

impl Landing {
    /// Lets real time pass. Returns the time that is left over, if everything has landed.
    pub fn tick(&mut self, micros: u64) -> Option<u64> {
        let needed = ((1.0 - self.share) * HURRIED as f32 + REST as f32) as u64;
        self.share += micros as f32 / HURRIED as f32;
        micros.checked_sub(needed)
    }

    /// The present frame, with the controls and words of the picture that follows.
    pub fn frame(&self, next: &Picture) -> Picture {
        let items = self.tween.without_controls(self.share).items;
        let controls = carry_controls(next, self.tween.end(), &items, 1.0);
        let mut frame = Picture { items, controls, ..next.clone() };
        headline::keep_controls_in_step(self.tween.end(), next, &mut frame);
        frame
    }
}

/// A picture that is turning into the present one.
#[derive(Clone, Debug)]
pub struct Blend {
    pub from: Rc<Picture>,
    elapsed: u64,
    length: u64,
    /// The ids of the items that it changes, once it has seen the next picture. The others play on undisturbed.
    changed: Option<BTreeSet<String>>,
    /// Whether playback has to wait, because its things would travel from and to places that are still moving.
    pub holds_playback: bool,
    /// Whether it moves or resizes cards.
    rearranges: bool,
    /// Whether it follows a press, which the headline has to answer in time even if cards take longer.
    is_quick: bool,
    /// Whether it leads to another view.
    pub is_turn: bool,
}

impl Blend {
    pub fn new(from: Rc<Picture>) -> Blend {
        Blend {
            from,
            elapsed: 0,
            length: USUAL,
            changed: None,
            holds_playback: false,
            rearranges: false,
            is_quick: false,
            is_turn: false,
        }
    }

    /// Makes it lead to another view. Playback waits for that.
    pub fn turn(&mut self) {
        self.is_turn = true;
        self.holds_playback = true;
        self.length = turn::LENGTH;
    }

    pub fn shorten(&mut self) {
        if self.is_turn {
            return;
        }
        self.length = QUICK;
        self.is_quick = true;
    }

    /// Lets real time pass. Returns the time that is left over, if the blend has ended.
    pub fn tick(&mut self, micros: u64) -> Option<u64> {
        self.elapsed += micros;
        self.elapsed.checked_sub(self.length + if self.holds_playback { REST } else { 0 })
    }

    pub fn has_begun(&self) -> bool {
        self.changed.is_some()
    }

    /// Pairs the records with those of `frame`, which shows another run.
    pub fn match_sends(&mut self, frame: &Picture) {
        let from = Rc::make_mut(&mut self.from);
        views::moved::match_sends(from, frame);
        if views::moved::has_marks(frame) {
            // Under the earlier headline, gliding records would look like Kafka moving stored records.
            headline::copy(frame, from);
            views::moved::clear_way(from, frame);
        }
    }

    /// Finds out what changes. `frame` is the first frame to blend into, and `still` is where its motion began.
    pub fn begin(&mut self, frame: &Picture, still: &Picture, may_wait: bool) {
        let [before, playing, resting] = [&*self.from, frame, still].map(by_id);
        let is_changed = |id: &&str| match (before.get(id), playing.get(id), resting.get(id)) {
            (Some(old), Some(new), _) if old.is_moving && new.is_moving => {
                let bodies = old.body().zip(new.body());
                let growth = bodies.map_or(0.0, |(old, new)| (old.width - new.width).hypot(old.height - new.height));
                old.position().distance(new.position()) > ONE_STEP || growth > SHIFTED
            }
            (Some(old), _, Some(new)) => !old.looks_like(new),
            (old, _, new) => old.is_some() || new.is_some(),
        };
        let ids = self.from.items.iter().chain(&still.items).map(|item| item.id.as_str());
        self.changed = Some(ordering::set(ids.filter(is_changed).map(str::to_owned)));

        if !may_wait || self.is_turn {
            return;
        }

        // A thing that is about to be delivered must first take its new form, or make way for its successor.
        let is_due = |old: &Rc<Item>| {
            let is_on_its_way = old.floats || !resting.contains_key(old.id.as_str());
            is_on_its_way && old.motion.from.is_some() && is_changed(&old.id.as_str())
        };
        self.holds_playback = self.from.items.iter().any(is_due);

        // Find how far the layout shifts. A thing that only goes on its way is no part of that.
        for old in self.from.items.iter().filter(|old| is_changed(&old.id.as_str())) {
            let Some(new) = resting.get(old.id.as_str()) else { continue };
            self.holds_playback |= old.position().distance(new.position()) > SHIFTED;
            let Some((old, new)) = old.body().zip(new.body()) else { continue };
            let shift = old.at(0.0, 0.0).distance(new.at(0.0, 0.0)).max(old.at(1.0, 1.0).distance(new.at(1.0, 1.0)));
            self.holds_playback |= shift > SHIFTED;
            if old.width >= CARD.0 && old.height >= CARD.1 && shift > REARRANGED {
                self.length = self.length.max(REARRANGING);
                self.rearranges = true;
            }
        }
    }

    /// The frame on the way to `target`. Controls and words answer at once; only the items take their time.
    pub fn frame(&self, target: &Picture) -> Picture {
        if self.is_turn {
            return turn::frame(&self.from, target, self.elapsed as f32 / self.length as f32);
        }
        let is_changed = |item: &Item| self.changed.as_ref().is_none_or(|changed| changed.contains(&item.id));
        let [before, present] = [&*self.from, target].map(by_id);
        let kept = self
            .from
            .items
            .iter()
            .filter_map(|old| if is_changed(old) { Some(old) } else { present.get(old.id.as_str()).copied() });
        let added = target.items.iter().filter(|new| !is_changed(new) && !before.contains_key(new.id.as_str()));
        let from = Picture { items: kept.chain(added).cloned().collect(), ..Picture::new(target.size) };

        // A record that the new layout brings into view has arrived long ago, so it appears once its lane is in place.
        let mut to = target.clone();
        for item in to.items.iter_mut().filter(|item| self.rearranges && item.record.is_some() && !item.floats) {
            if is_changed(item) && !item.is_moving && !before.contains_key(item.id.as_str()) {
                let motion = &mut Rc::make_mut(item).motion;
                motion.from = None;
                motion.is_cause = false;
            }
        }

        // A new thing need not wait, unless things have to make way for it.
        if !self.holds_playback && !self.rearranges {
            let is_new = |item: &Item| is_changed(item) && !before.contains_key(item.id.as_str());
            let added = to.items.iter_mut().filter(|item| is_new(item) && item.motion.from.is_none());
            added.for_each(|item| Rc::make_mut(item).motion.is_cause = true);
        }

        let share = self.elapsed as f32 / self.length as f32;
        let items = Tween::new(Rc::new(from), Rc::new(to)).without_controls(share).items;
        let controls = carry_controls(target, &self.from, &items, 1.0 - ease(share));
        let mut frame = Picture { items, controls, ..target.clone() };

        // The headline confirms the press, so it does not wait for the cards to arrive.
        let is_answer_due = self.is_quick && self.elapsed as f32 >= QUICK as f32 * ARRIVAL;
        if self.rearranges && is_answer_due {
            headline::copy(target, &mut frame);
        }
        headline::keep_controls_in_step(&self.from, target, &mut frame);
        frame
    }
}

fn by_id(picture: &Picture) -> BTreeMap<&str, &Rc<Item>> {
    ordering::map(picture.items.iter().map(|item| (item.id.as_str(), item)))
}
