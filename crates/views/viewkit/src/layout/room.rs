//! The rule by which every picture fills its stage: it is magnified as far as it still fits, and gets no more detail.
//! What is left over goes to the view, which spreads its rows.

use std::cell::LazyCell;

use picture::Size;

use crate::{Subject, buttons};

/// The most that a picture is magnified on a stage of up to [`SCREEN_WIDTH`]. The limit grows with wider stages.
const FACTOR_MAX: f32 = 1.5;
const SCREEN_WIDTH: f32 = 1_920.0;
/// Factors are multiples of this step, so that a small change to the run does not change the picture's scale.
const FACTOR_STEP: f32 = 0.125;
/// On a page, a smaller factor is not worth a change of scale.
const PAGE_FACTOR_MIN: f32 = 1.25;
/// A magnified picture keeps a laptop's width if it has buttons, and otherwise that of an article's column.
const WIDTH_WITH_BUTTONS: f32 = 1_340.0;
const COLUMN: Size = Size::new(636.0, 400.0);

/// The box in which a picture is shown.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stage {
    pub size: Size,
    /// Whether the picture is read from afar: on a slide, in Present, or with `text=large`.
    pub is_slide: bool,
}

/// How a picture uses its stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Room {
    /// How much the picture is magnified.
    pub factor: f32,
    /// The size that the view lays itself out for.
    pub size: Size,
}

/// Tries a view at other sizes.
pub trait Probe {
    /// The height that the view needs at this width.
    fn height(&self, room: &Room) -> f32;
    /// How many things the picture leaves out, such as folded partitions. This draws the picture.
    fn losses(&self, room: &Room) -> u64;
}

impl Room {
    fn new(stage: Size, factor: f32) -> Room {
        Room { factor, size: Size::new((stage.width / factor).floor(), (stage.height / factor).floor()) }
    }

    /// Whether the view needs no more height than it has here.
    pub fn fits(&self, probe: &dyn Probe) -> bool {
        probe.height(self) <= self.size.height + 0.5
    }
}

impl Stage {
    /// The room of a picture whose content is not measured, such as a lesson's or a key map's.
    pub fn fixed(self) -> Room {
        let on_slide = (self.size.width / COLUMN.width).min(self.size.height / COLUMN.height).max(1.0);
        Room::new(self.size, if self.is_slide { on_slide } else { self.size.zoom() })
    }

    /// Chooses the largest factor at which the picture still fits.
    pub fn fit(self, subject: &Subject, probe: &dyn Probe) -> Room {
        let width_min = if buttons::has_any(subject) && !self.is_slide { WIDTH_WITH_BUTTONS } else { COLUMN.width };
        let limit = FACTOR_MAX * (self.size.width / SCREEN_WIDTH).max(1.0);
        let least = if self.is_slide { 1.0 + FACTOR_STEP } else { PAGE_FACTOR_MIN };
        self.largest(least, limit.min(self.size.width / width_min), probe)
    }

    /// After a panel has taken a part of the stage, keeps as much of the factor as the rest allows.
    pub fn fit_beside_panel(self, factor: f32, probe: &dyn Probe) -> Room {
        self.largest(1.0 + FACTOR_STEP, factor.min(self.size.width / COLUMN.width), probe)
    }

    fn largest(self, least: f32, most: f32, probe: &dyn Probe) -> Room {
        let plain = Room::new(self.size, 1.0);
        let steps = (most / FACTOR_STEP) as u32;
        let factors = (0..=steps).rev().map(|step| step as f32 * FACTOR_STEP).take_while(|factor| *factor >= least);
        let mut fitting = factors.map(|factor| Room::new(self.size, factor)).filter(|room| room.fits(probe));

        // A view that cannot show everything may ask for less height than it could use. No size is worth a thing that
        // the picture would have shown.
        let plain_losses = LazyCell::new(|| probe.losses(&plain));
        fitting.find(|room| probe.losses(room) <= *plain_losses).unwrap_or(plain.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A view that is 600 px high, and that hides a thing below this width.
    struct Rows(f32);

    impl Probe for Rows {
        fn height(&self, _: &Room) -> f32 {
            600.0
        }

        fn losses(&self, room: &Room) -> u64 {
            u64::from(room.size.width < self.0)
        }
    }

    fn factor(width: f32, height: f32, probe: &Rows) -> f32 {
        Stage { size: Size::new(width, height), is_slide: false }.fit(&Subject::default(), probe).factor
    }

    #[test]
    fn a_picture_grows_as_far_as_it_fits() {
        let sizes = [(1_900.0, 700.0), (1_900.0, 760.0), (1_900.0, 2_000.0), (2_100.0, 2_000.0), (1_340.0, 2_000.0)];
        assert_eq!(sizes.map(|(width, height)| factor(width, height, &Rows(0.0))), [1.0, 1.25, 1.375, 1.5, 1.0]);
    }

    #[test]
    fn a_panel_takes_only_the_magnification_that_it_must() {
        let stage = Stage { size: Size::new(1_518.0, 892.0), is_slide: false };
        assert_eq!(stage.fit_beside_panel(1.375, &Rows(0.0)).factor, 1.375);
        assert_eq!(stage.fit_beside_panel(1.375, &Rows(1_300.0)).factor, 1.125);
    }

    #[test]
    fn a_picture_does_not_grow_at_the_cost_of_a_thing() {
        assert_eq!(factor(1_900.0, 2_000.0, &Rows(1_800.0)), 1.0);
    }
}
