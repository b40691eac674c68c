//! What a player shows: the view, its subject, and the picture that is on screen.

mod animating;
mod blend;
mod building;
mod fitting;
mod turn;

use std::rc::Rc;

use picture::{Action, Picture, Size};
use views::{Baseline, Subject, View};

use crate::animation::{DrawOptions, Overlay, Rehearsal};
use crate::annotations::Annotations;
use crate::cursor::Cursor;
use crate::headline::HeadlineHold;
use crate::pacing::PaceMode;
use crate::position::Position;
use crate::runs::Runs;
use blend::{Blend, Landing};
use building::Building;
use fitting::{Fitting, Validity};

/// The size at which a picture is drawn when only its words are needed.
const SIZE_DEFAULT: Size = Size::new(1_012.0, 480.0);

/// How the run is drawn.
#[derive(Clone, Debug, Default)]
struct ViewOptions {
    view: View,
    subject: Subject,
    baseline: Option<Rc<Baseline>>,
    hides_future: bool,
    annotations: Annotations,
    overlay: Option<Rc<dyn Overlay>>,
    size: Option<Size>,
}

#[derive(Clone, Debug, Default)]
pub struct Viewport {
    options: ViewOptions,
    fitting: Fitting,
    mode: PaceMode,
    pub is_motion_reduced: bool,
    rehearsal: Option<Rc<Rehearsal>>,
    /// Takes the place of the rehearsal during a replay, which it paces as one step.
    replay: Option<Rc<Rehearsal>>,
    /// The replay is the highlight of a home tab.
    is_highlight: bool,
    /// Made when it is needed, and dropped when the run or the view changes.
    cursor: Option<Cursor>,
    /// The next cursor, while there is none.
    building: Building,
    /// No cursor is made, because a copy of the player is making it in slices.
    pub is_held: bool,
    /// The last picture that was handed out, and whether it is still the right one.
    shown: Option<Rc<Picture>>,
    is_current: bool,
    landing: Option<Landing>,
    blend: Option<Blend>,
    /// The next picture is of another run, in which the same sends may have other ids.
    matches_sends: bool,
    headline: HeadlineHold,
    /// The next change of the width comes from a panel, and not from the window.
    expects_new_width: bool,
}

impl ViewOptions {
    fn for_drawing(&self) -> DrawOptions<'_> {
        DrawOptions {
            view: self.view,
            size: self.size.unwrap_or(SIZE_DEFAULT),
            subject: &self.subject,
            baseline: self.baseline.as_deref(),
            shows_future: !self.hides_future,
            annotations: &self.annotations,
            overlay: self.overlay.as_deref(),
        }
    }
}

impl Viewport {
    /// A copy in another view, which has drawn nothing yet.
    pub fn in_view(&self, view: View) -> Viewport {
        let options = ViewOptions { view, annotations: Annotations::default(), ..self.options.clone() };
        let mut copy = Viewport { options, rehearsal: self.rehearsal.clone(), ..Viewport::default() };
        copy.set_subject(self.options.subject.clone());
        copy
    }

    pub fn view(&self) -> View {
        self.options.view
    }

    pub fn set_view(&mut self, view: View) {
        self.options.view = view;
        self.forget_room();
        self.invalidate();
        self.blend.iter_mut().for_each(Blend::turn);
    }

    pub fn set_subject(&mut self, mut subject: Subject) {
        subject.options.offers_why = self.options.subject.options.offers_why;
        self.doubt_room_for(&subject);
        // Beats depend on the focus, the labels, the layers, the colors of keys, the faults and the language.
        let Subject { focus, labels, layers, options, earlier_keys, faults, language, .. } = &self.options.subject;
        if subject.icons == self.options.subject.icons
            && (&subject.focus, &subject.labels, &subject.layers, &subject.options) == (focus, labels, layers, options)
            && subject.earlier_keys == *earlier_keys
            && subject.direction == self.options.subject.direction
            && subject.faults == *faults
            && subject.language == *language
        {
            self.redraw();
        } else {
            self.invalidate();
        }
        self.options.subject = subject;
    }

    /// The choice outlasts every subject, because it depends on the page and not on what is drawn.
    pub fn set_offers_why(&mut self, offers_why: bool) {
        if std::mem::replace(&mut self.options.subject.options.offers_why, offers_why) != offers_why {
            self.cursor.iter_mut().for_each(Cursor::redraw);
            self.touch();
        }
    }

    pub fn may_explain(&self) -> bool {
        let ViewOptions { subject, hides_future, annotations, .. } = &self.options;
        let is_secret = *hides_future || annotations.is_goal_unmet || subject.symptom.is_some();
        subject.options.offers_why && !is_secret
    }

    /// Calls `read` with the input of the picture that the present motion began with.
    pub fn read_input<T>(&mut self, read: impl FnOnce(&views::Input<'_>) -> T) -> Option<T> {
        let cursor = self.cursor.as_mut()?;
        let position = cursor.position();
        Some(cursor.animation.with_input(position, None, self.options.for_drawing(), read))
    }

    pub fn mode(&self) -> PaceMode {
        self.mode
    }

    pub fn set_mode(&mut self, mode: PaceMode) {
        self.mode = mode;
        self.invalidate();
    }

    pub fn baseline(&self) -> Option<Baseline> {
        self.options.baseline.as_deref().cloned()
    }

    pub fn set_baseline(&mut self, baseline: Option<Baseline>) {
        self.matches_sends = baseline.is_some();
        self.options.baseline = baseline.map(Rc::new);
        self.redraw();
    }

    /// Returns whether that is a change.
    pub fn set_hides_future(&mut self, hides_future: bool) -> bool {
        let is_change = std::mem::replace(&mut self.options.hides_future, hides_future) != hides_future;
        if is_change {
            self.redraw();
        }
        is_change
    }

    pub fn annotations(&self) -> &Annotations {
        &self.options.annotations
    }

    /// They change at once, or with the blend that is under way.
    pub fn set_annotations(&mut self, annotations: Annotations) {
        self.options.annotations = annotations;
        self.cursor.iter_mut().for_each(Cursor::forget_annotations);
        self.touch();
    }

    pub fn set_overlay(&mut self, overlay: Option<Rc<dyn Overlay>>) {
        self.options.overlay = overlay;
        self.fitting.doubt(Validity::Doubtful);
        self.redraw();
    }

    pub fn has_rehearsal(&self) -> bool {
        self.rehearsal.is_some()
    }

    pub fn set_rehearsal(&mut self, rehearsal: Option<Rehearsal>) {
        self.rehearsal = rehearsal.map(Rc::new);
        self.fitting.doubt(Validity::Doubtful);
        self.invalidate();
    }

    /// The view's own description of the present.
    pub fn summary(&mut self) -> Option<String> {
        Some(self.cursor.as_mut()?.last_still(self.options.for_drawing()).summary.clone())
    }

    /// The resting picture at a position.
    pub fn still(&mut self, position: Position) -> Option<Rc<Picture>> {
        Some(self.cursor.as_mut()?.still((position, None), self.options.for_drawing()))
    }

    /// The same at any size, without changing what is on screen. `overlay` stands in for its own.
    pub fn sketch(&mut self, position: Position, size: Size, overlay: Option<&dyn Overlay>) -> Option<Picture> {
        let own = self.options.for_drawing();
        let options = DrawOptions { size, overlay: overlay.or(own.overlay), ..own };
        let mut picture = self.cursor.as_mut()?.animation.draw(position, None, options);
        options.annotations.apply(&mut picture);
        Some(picture)
    }

    /// The height that `measure` finds for a subject at a position and a width.
    pub fn measure(
        &mut self,
        position: Position,
        width: f32,
        subject: &Subject,
        measure: &dyn Fn(&views::Input<'_>) -> Option<f32>,
    ) -> Option<f32> {
        let options = DrawOptions { size: Size::new(width, 0.0), subject, ..self.options.for_drawing() };
        self.cursor.as_mut()?.animation.with_input(position, None, options, measure)
    }

    /// The playhead has moved.
    fn touch(&mut self) {
        self.is_current = false;
    }

    /// Lets what is on screen travel to whatever is drawn next, including its headline.
    pub fn blend(&mut self) {
        let from = self.landing.as_ref().map(|landing| landing.tween.end()).or(self.shown.as_ref());
        let is_turn = self.blend.as_ref().is_some_and(|blend| blend.is_turn);
        self.blend = if self.is_motion_reduced { None } else { from.cloned().map(Blend::new) };
        if is_turn {
            self.blend.iter_mut().for_each(Blend::turn);
        }
        self.headline.release();
        self.touch();
    }

    /// Like [`Viewport::blend`], but the records on screen disappear at once.
    pub fn blend_without_records(&mut self) {
        self.landing = None;
        if let Some(shown) = &mut self.shown {
            Rc::make_mut(shown).items.retain(|item| item.record.is_none() && !item.floats);
        }
        self.blend();
    }

    /// Lets the picture travel to its next width, where it would otherwise jump.
    pub fn expect_new_width(&mut self) {
        self.expects_new_width = true;
    }

    /// Shows the next picture at once.
    pub fn cut(&mut self) {
        self.landing = None;
        self.blend = None;
        self.shown = None;
        self.headline = HeadlineHold::default();
    }

    /// The options have changed, but not what happens.
    fn redraw(&mut self) {
        self.cursor.iter_mut().for_each(Cursor::redraw);
        self.blend();
    }

    /// What happens has changed.
    pub fn invalidate(&mut self) {
        self.discard_animation();
        self.blend();
    }

    /// Playback goes on past the end of the animation. The user has done nothing, so the headline keeps its time.
    pub fn extend(&mut self) {
        let headline = self.headline.clone();
        self.invalidate();
        self.headline = headline;
    }

    fn discard_animation(&mut self) {
        self.cursor = None;
        self.building.discard();
    }

    /// Shortens the blend that has just begun.
    pub fn shorten_blend(&mut self) {
        self.blend.iter_mut().for_each(Blend::shorten);
    }

    pub fn is_blending(&self) -> bool {
        self.blend.is_some() || self.landing.is_some()
    }

    /// Completes the present motion before `action` changes the run, so that nothing on its way has to turn back.
    pub fn land_before(&mut self, runs: &mut Runs, action: &Action) {
        let options = self.options.for_drawing();
        let is_undisturbed = !self.is_motion_reduced && self.shown.is_some() && self.landing.is_none();
        let Some(cursor) = self.cursor.as_mut().filter(|_| is_undisturbed) else { return };
        let Some((tween, share)) = cursor.motion_before(action, options) else { return };
        self.move_cursor(runs, |cursor, _| cursor.go_to_keyframe(cursor.reached() + 1));
        // While the layout shifts, the frame is not on the motion's route, so the next blend starts from that frame.
        self.blend.take_if(|blend| !blend.holds_playback);
        if self.blend.is_none() {
            self.landing = Some(Landing { tween, share });
        }
    }

    /// Compares a new blend with the picture that it leads to, as soon as there is an animation.
    pub fn begin_blend(&mut self) {
        let Some(cursor) = &mut self.cursor else { return };
        let matches_sends = std::mem::take(&mut self.matches_sends);
        let Some(blend) = self.blend.as_mut().filter(|blend| !blend.has_begun()) else { return };
        let options = self.options.for_drawing();
        let frame = cursor.picture(options, self.is_motion_reduced);
        if matches_sends {
            blend.match_sends(&frame);
        }
        // A lesson's steps and the highlight of a home tab have their own durations.
        let may_wait = !cursor.animation.is_lesson || (self.replay.is_some() && !self.is_highlight);
        blend.begin(&frame, &cursor.last_still(options), may_wait);
        self.blend.take_if(|blend| blend.from.items == frame.items);
    }

    /// Lets real time pass for the headline, the landing and the blend. Returns the part of it in which playback goes
    /// on.
    pub fn tick(&mut self, mut micros: u64) -> u64 {
        if self.headline.is_holding() || self.is_blending() {
            self.headline.tick(micros);
            self.touch();
        }
        if let Some(landing) = &mut self.landing {
            let Some(left) = landing.tick(micros) else { return 0 };
            self.landing = None;
            micros = left;
        }
        let Some(blend) = &mut self.blend else { return micros };
        let left = blend.tick(micros);
        let played = if blend.holds_playback { left.unwrap_or(0) } else { micros };
        self.blend.take_if(|_| left.is_some());
        played
    }

    /// The present frame. With `holds_headline`, a headline stays until there has been time to read it.
    pub fn picture(&mut self, size: Size, holds_headline: bool) -> Option<Rc<Picture>> {
        if self.options.size.replace(size) != Some(size) {
            self.cut();
        }
        let ends_hold = self.headline.is_holding() && !holds_headline;
        if self.is_current && self.shown.is_some() && !ends_hold {
            return self.shown.clone();
        }
        self.begin_blend();
        let cursor = self.cursor.as_mut()?;
        let options = self.options.for_drawing();
        let mut picture = cursor.picture(options, self.is_motion_reduced);
        if self.is_highlight {
            // A press skips to the result first, so a button must offer what is possible there.
            cursor.adopt_final_actions(&mut Rc::make_mut(&mut picture).controls, options);
        }
        if let Some(landing) = &self.landing {
            picture = Rc::new(landing.frame(&picture));
        } else if let Some(blend) = &self.blend {
            picture = Rc::new(blend.frame(&picture));
        }
        let picture = self.headline.apply(picture, holds_headline);
        self.shown = Some(picture);
        self.is_current = true;
        self.shown.clone()
    }
}
