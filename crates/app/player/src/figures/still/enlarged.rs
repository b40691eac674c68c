//! Exports a figure with large text: it is laid out for a smaller size, and then scaled up.

use picture::{Picture, Size};
use views::Stage;

use super::{Drawn, FigureError, Film, Still};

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
    /// Returns `None` if the figure is not magnified at this width.
    pub fn of(still: &Still, width: f32, height: Option<f32>) -> Option<Enlarged> {
        let factor = still.text_size.factor(width);
        if factor <= 1.0 {
            return None;
        }
        let shrink = |length: f32| (length / factor).floor();
        let layout_width = shrink(width);
        let layout_height = height.map(shrink);
        let still = Still { height_max: still.height_max.map(shrink), ..still.clone() };

        // As on a slide, detail that the author did not ask for goes before anything is folded.
        if let Drawn::Run(both) = &still.drawn {
            let (size, _) = still.layout(layout_width, layout_height);
            both.1.set_stage(Stage { size, is_slide: true });
        }
        Some(Enlarged { still, layout_width, layout_height, width, height, factor })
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
