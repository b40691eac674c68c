//! A figure that is a sketch. Nothing here may reach the engine, which its widget does not download.

use std::cell::{OnceCell, RefCell};

use figure::{Figure, Words};
use picture::{Picture, Size};
use sketch::Sketch;

use super::lettering::Lettering;

/// The column of an article, which figures are written for.
pub const COLUMN: f32 = 640.0;
/// How much higher than a sketch its room must be for it to grow.
const SPARE_MIN: f32 = 1.15;

/// A sketch with the author's heading and notes.
#[derive(Clone, Debug)]
pub struct LetteredSketch {
    sketch: Sketch,
    words: Words,
    /// A widget asks for the height first, and then for the picture.
    last: RefCell<Picture>,
    /// A slide needs this width as well as its own.
    in_column: OnceCell<Picture>,
}

impl LetteredSketch {
    /// `None` for any other figure.
    pub fn of(figure: &Figure) -> Option<LetteredSketch> {
        let sketch = figure.sketch()?.sketch.clone();
        Some(LetteredSketch { sketch, words: figure.words(None), last: RefCell::default(), in_column: OnceCell::new() })
    }

    pub fn height(&self, width: f32) -> f32 {
        self.whole(width).size.height.ceil()
    }

    /// It shrinks if the size is lower than [`LetteredSketch::height`], and grows to fill a slide.
    pub fn picture(&self, size: Size) -> Picture {
        let whole = self.whole(size.width);
        let is_slide = size.width > COLUMN && size.height > whole.size.height * SPARE_MIN;
        let narrower = is_slide.then(|| self.whole(COLUMN)).filter(|it| it.size.height < size.height);
        sketch::fitted(narrower.unwrap_or(whole), size)
    }

    fn whole(&self, width: f32) -> Picture {
        let draw = || Lettering::new(self.words.clone()).around(sketch::draw(&self.sketch, width).picture);
        if width == COLUMN {
            return self.in_column.get_or_init(draw).clone();
        }
        let mut last = self.last.borrow_mut();
        if last.size.width != width {
            *last = draw();
        }
        last.clone()
    }
}
