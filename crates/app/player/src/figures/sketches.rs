//! A figure that is a sketch. Nothing here may reach the engine, which its widget does not download.

use std::cell::RefCell;

use figure::{Figure, Words};
use picture::{Picture, Size};
use sketch::Sketch;

use super::lettering::Lettering;

/// A sketch with the author's heading and notes.
#[derive(Clone, Debug)]
pub struct LetteredSketch {
    sketch: Sketch,
    words: Words,
    /// A widget asks for the height first, and then for the picture.
    last: RefCell<Picture>,
}

impl LetteredSketch {
    /// `None` for any other figure.
    pub fn of(figure: &Figure) -> Option<LetteredSketch> {
        let sketch = figure.sketch()?.sketch.clone();
        Some(LetteredSketch { sketch, words: figure.words(None), last: RefCell::default() })
    }

    pub fn height(&self, width: f32) -> f32 {
        self.whole(width).size.height.ceil()
    }

    /// It shrinks if the size is lower than [`LetteredSketch::height`].
    pub fn picture(&self, size: Size) -> Picture {
        sketch::fitted(self.whole(size.width), size.height)
    }

    fn whole(&self, width: f32) -> Picture {
        let mut last = self.last.borrow_mut();
        if last.size.width != width {
            *last = Lettering::new(self.words.clone()).around(sketch::draw(&self.sketch, width).picture);
        }
        last.clone()
    }
}
