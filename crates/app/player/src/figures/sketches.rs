//! Draws sketches (diagrams without a simulation). Sketches do not load the engine, so this module must not use it.

use std::cell::{OnceCell, RefCell};

use figure::{Figure, Note, Words};
use messages::Language;
use picture::{Picture, Size};
use sketch::Sketch;

use super::lettering::Lettering;
use super::notes::target;

/// The width of an article's column, for which figures are designed.
pub const COLUMN: f32 = 640.0;
/// A sketch is enlarged only if the available height exceeds the sketch's height by this factor.
const SPARE_MIN: f32 = 1.15;

/// A sketch with the author's heading and notes.
#[derive(Clone, Debug)]
pub struct LetteredSketch {
    sketch: Sketch,
    words: Words,
    language: Language,
    /// The last picture. It is cached because a widget first requests the height and then the picture.
    last: RefCell<Picture>,
    /// The cached picture at the column width, which is needed to scale the sketch for a slide.
    in_column: OnceCell<Picture>,
}

impl LetteredSketch {
    /// Returns the figure's sketch, or `None` if the figure is not a sketch.
    pub fn of(figure: &Figure) -> Option<LetteredSketch> {
        let sketch = figure.sketch()?.sketch.clone();
        let words = figure.words(None);
        let language = Language::current();
        Some(LetteredSketch { sketch, words, language, last: RefCell::default(), in_column: OnceCell::new() })
    }

    /// Returns the language of the generated text, which the author did not write. The default is the current language.
    pub fn language(&self) -> Language {
        self.language
    }

    pub fn set_language(&mut self, language: Language) {
        self.language = language;
        self.last = RefCell::default();
        self.in_column = OnceCell::new();
    }

    pub fn height(&self, width: f32) -> f32 {
        self.whole(width).size.height.ceil()
    }

    /// Draws the sketch at the given size. The sketch is scaled down if it is too tall, and scaled up to fill a slide.
    pub fn picture(&self, size: Size) -> Picture {
        let whole = self.whole(size.width);
        let is_slide = size.width > COLUMN && size.height > whole.size.height * SPARE_MIN;
        let narrower = is_slide.then(|| self.whole(COLUMN)).filter(|it| it.size.height < size.height);
        picture::scaled_to(narrower.unwrap_or(whole), size)
    }

    /// Returns the notes whose target the sketch does not draw, at the width of an article's column.
    pub fn notes_left_out(&self) -> Vec<Note> {
        if self.words.notes.is_empty() { Vec::new() } else { target::left_out(&self.whole(COLUMN), &self.words.notes) }
    }

    fn whole(&self, width: f32) -> Picture {
        let _language = self.language.enter();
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
