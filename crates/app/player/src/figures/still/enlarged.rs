//! Exports a figure with large text: it is laid out for a smaller size, and then scaled up.

use picture::{Picture, Size, font};
use views::Stage;

use super::{Drawn, FigureError, Film, Still};
use crate::figures::lettering::{is_legible, smallest_text};

/// A slide's width in relation to its height.
const SLIDE_ASPECT: f32 = 16.0 / 9.0;
/// The factors that are tried after the full one. At the usual width of 800 pixels, the first one keeps a wide layout.
const SMALLER_FACTORS: [f32; 3] = [1.425, 1.25, 1.125];
/// The shapes that are tried for a picture that is too tall for a slide.
const LOW_ASPECTS: [f32; 2] = [3.0 / 2.0, 4.0 / 3.0];
/// Text must grow by this factor to be worth another layout.
const NOTICEABLE_GAIN: f32 = 1.1;

pub struct Enlarged {
    /// A copy whose height limit and layers suit the smaller size.
    still: Still,
    layout_width: f32,
    layout_height: Option<f32>,
    /// The size that was asked for.
    width: f32,
    height: Option<f32>,
    factor: f32,
}

impl Enlarged {
    /// Chooses the magnification, with pauses. Returns `None` if the figure is not magnified.
    ///
    /// With less width, a view may stack its parts. A slide then shrinks the taller picture by more than its text has
    /// grown, so a smaller factor can give larger text.
    pub async fn of(still: &Still, width: f32, height: Option<f32>) -> Option<Enlarged> {
        let factor_max = still.text_size.factor(width);
        if factor_max <= 1.0 {
            return None;
        }
        // A narrow picture is not made to fill a slide.
        if Size::new(width, 0.0).is_narrow() {
            return Some(Enlarged::by(factor_max, still, width, height));
        }

        // Once a picture fills the slide's width, a smaller factor cannot give larger text.
        let mut tried = Vec::new();
        let smaller = SMALLER_FACTORS.into_iter().filter(|factor| *factor < factor_max);
        for factor in [factor_max].into_iter().chain(smaller) {
            let enlarged = Enlarged::by(factor, still, width, height);
            let picture = enlarged.picture();
            tried.push((text_on_slide(&picture), enlarged));
            slices::pause().await;
            if picture.size.width >= picture.size.height * SLIDE_ASPECT && height.is_none() {
                break;
            }
        }
        let normal_picture = still.unscaled_picture(width, height);
        let normal = text_on_slide(&normal_picture);
        let best = |tried: &[(f32, Enlarged)]| tried.iter().map(|(text, _)| *text).fold(normal, f32::max);

        // A picture that already fills the slide's height gets larger text only by dropping detail. A low
        // comparison would drop one of its runs.
        let is_comparison = matches!(&still.drawn, Drawn::Run(both) if both.1.sides() > 1);
        let may_be_lowered = height.is_none() && !is_comparison;
        for aspect in LOW_ASPECTS {
            let low_height = (width / aspect).ceil();
            let exceeds_limit = still.height_max.is_some_and(|limit| low_height > limit);
            if !may_be_lowered || exceeds_limit || best(&tried) >= normal * NOTICEABLE_GAIN {
                break;
            }
            slices::pause().await;
            let enlarged = Enlarged::by(factor_max, still, width, Some(low_height));
            let picture = enlarged.still.unscaled_picture(enlarged.layout_width, enlarged.layout_height);
            if shows_as_much(&picture, &normal_picture) {
                tried.push((text_on_slide(&enlarged.scale_up(picture)), enlarged));
            }
        }

        // The first one wins that is about as good as the best, and no worse than normal text.
        let least = (best(&tried) / NOTICEABLE_GAIN).max(normal);
        tried.into_iter().find(|(text, _)| *text >= least).map(|(_, enlarged)| enlarged)
    }

    fn by(factor: f32, still: &Still, width: f32, height: Option<f32>) -> Enlarged {
        let shrink = |length: f32| (length / factor).floor();
        let layout_width = shrink(width);
        let layout_height = height.map(shrink);
        let still = Still { height_max: still.height_max.map(shrink), ..still.clone() };

        // As on a slide, detail that the author did not ask for goes before anything is folded.
        if let Drawn::Run(both) = &still.drawn {
            let (size, _) = still.layout(layout_width, layout_height);
            both.1.set_stage(Stage { size, is_slide: true });
        }
        Enlarged { still, layout_width, layout_height, width, height, factor }
    }

    pub fn picture(&self) -> Picture {
        self.scale_up(self.still.unscaled_picture(self.layout_width, self.layout_height))
    }

    pub async fn film(&self) -> Result<Film, FigureError> {
        let film = self.still.unscaled_film(self.layout_width, self.layout_height).await?;
        Ok(film.map(|picture| self.scale_up(picture)))
    }

    fn scale_up(&self, picture: Picture) -> Picture {
        let height = self.height.unwrap_or((picture.size.height * self.factor).ceil());
        picture::scaled_to(picture, Size::new(self.width, height))
    }
}

/// Whether a picture has all the notes and records of another, and folds no more things than that.
fn shows_as_much(picture: &Picture, other: &Picture) -> bool {
    let notes = |picture: &Picture| picture.items.iter().filter(|item| item.id.starts_with("figure-note")).count();
    let records = |picture: &Picture| picture.items.iter().filter(|item| item.record.is_some()).count();
    let folded = |picture: &Picture| -> u64 {
        picture.items.iter().flat_map(|item| &item.omissions).map(|omission| omission.count).sum()
    };
    let keeps_all = notes(picture) >= notes(other) && records(picture) >= records(other);
    keeps_all && folded(picture) <= folded(other) && is_legible(picture)
}

/// Returns the size of the smallest text if the picture is fitted to a slide, as a share of the slide's height.
fn text_on_slide(picture: &Picture) -> f32 {
    let slide_height = picture.size.height.max(picture.size.width / SLIDE_ASPECT);
    smallest_text(picture).unwrap_or(font::SIZE_MIN) / slide_height
}
