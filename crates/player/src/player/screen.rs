//! What a player shows: the view, its subject, and the picture that is on screen.

use std::rc::Rc;

use picture::{Picture, Size, tween};
use views::{Baseline, Subject, View};

use crate::projector::Projector;
use crate::reel::{Look, Rehearsal};

/// How long one picture takes to turn into another after a jump or a changed setting, in microseconds.
const BLEND: u64 = 700_000;
/// The size at which a picture is drawn when only its words are needed.
const SIZE_DEFAULT: Size = Size::new(1_012.0, 480.0);

/// How the run is drawn.
#[derive(Clone, Debug, Default)]
pub struct Framing {
    pub view: View,
    pub subject: Subject,
    pub baseline: Option<Rc<Baseline>>,
    pub hides_future: bool,
    pub size: Option<Size>,
}

#[derive(Clone, Debug, Default)]
pub struct Screen {
    pub framing: Framing,
    pub is_motion_reduced: bool,
    pub rehearsal: Option<Rc<Rehearsal>>,
    /// Made when it is needed, and dropped when the run or the view changes.
    pub projector: Option<Projector>,
    /// No projector is made, because a copy of the player is making it in slices.
    pub is_held: bool,
    /// The runs have jumped since the projector last looked.
    pub has_jumped: bool,
    /// The last picture that was handed out, and whether it is still the right one.
    shown: Option<Rc<Picture>>,
    is_current: bool,
    /// The picture that is turning into the current one, and for how long it has.
    blend: Option<(Rc<Picture>, u64)>,
}

impl Framing {
    pub fn look(&self) -> Look<'_> {
        Look {
            view: self.view,
            size: self.size.unwrap_or(SIZE_DEFAULT),
            subject: &self.subject,
            baseline: self.baseline.as_deref(),
            shows_future: !self.hides_future,
        }
    }
}

impl Screen {
    /// The playhead has moved.
    pub fn touch(&mut self) {
        self.is_current = false;
    }

    /// Lets what is on screen travel to whatever is drawn next.
    pub fn blend(&mut self) {
        self.blend = self.shown.clone().filter(|_| !self.is_motion_reduced).map(|shown| (shown, 0));
        self.touch();
    }

    /// Shows the next picture at once.
    pub fn cut(&mut self) {
        (self.blend, self.shown) = (None, None);
    }

    /// The framing has changed, but not what happens.
    pub fn redraw(&mut self) {
        self.projector.iter_mut().for_each(Projector::redraw);
        self.blend();
    }

    /// What happens has changed.
    pub fn invalidate(&mut self) {
        self.projector = None;
        self.blend();
    }

    pub fn is_blending(&self) -> bool {
        self.blend.is_some()
    }

    /// Lets real time pass for the blend; whether there was one.
    pub fn tick(&mut self, micros: u64) -> bool {
        let Some((from, elapsed)) = self.blend.take() else { return false };
        self.blend = (elapsed + micros < BLEND).then_some((from, elapsed + micros));
        self.touch();
        true
    }

    pub fn picture(&mut self, size: Size) -> Option<Rc<Picture>> {
        if self.framing.size.replace(size) != Some(size) {
            self.cut();
        }
        if self.is_current && self.shown.is_some() {
            return self.shown.clone();
        }
        let mut picture = self.projector.as_mut()?.picture(self.framing.look(), self.is_motion_reduced);
        self.blend.take_if(|(from, _)| from.items == picture.items);
        if let Some((from, elapsed)) = &self.blend {
            // Controls and words answer at once; only the items take their time.
            let items = tween(from, &picture, *elapsed as f32 / BLEND as f32).items;
            picture = Rc::new(Picture { items, ..Picture::clone(&picture) });
        }
        (self.shown, self.is_current) = (Some(picture), true);
        self.shown.clone()
    }
}
