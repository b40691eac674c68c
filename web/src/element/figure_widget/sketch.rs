//! Displays a sketch, which is a figure without a simulation.

use std::cell::RefCell;
use std::rc::Rc;

use course::Diagnostic;
use messages::{Language, tr};
use picture::{Picture, Size};
use player::figures::{FigureError, LetteredSketch, OnScreen};
use slices::Slices;
use ui::figure::{OnAction, PictureFigure};
use yew::{Callback, html};

use super::{FigureBody, Pieces, State};

struct SketchStage {
    sketch: Rc<RefCell<LetteredSketch>>,
    draw: Callback<Size, Picture>,
    warnings: Vec<Diagnostic>,
}

/// Opens the figure's sketch. Returns `None` if the figure is not a sketch.
pub fn open(state: &State) -> Option<Rc<dyn FigureBody>> {
    let sketch = Rc::new(RefCell::new(state.language.get().within(|| LetteredSketch::of(&state.figure))?));
    let drawn = Rc::clone(&sketch);
    let draw = Callback::from(move |size| drawn.borrow().picture(size));
    Some(Rc::new(SketchStage { sketch, draw, warnings: state.figure.warnings().to_vec() }))
}

impl FigureBody for SketchStage {
    fn choose(self: Rc<Self>, _: Option<&[usize]>) -> Result<(), FigureError> {
        Ok(())
    }

    fn height(&self, width: f32) -> Slices<'_, f32> {
        Slices::new(async move { self.sketch.borrow().height(width) })
    }

    fn set_language(&self, language: Language) {
        self.sketch.borrow_mut().set_language(language);
    }

    fn on_screen(&self) -> OnScreen {
        OnScreen::Sketch
    }

    fn pieces(self: Rc<Self>) -> Pieces {
        let on_action = OnAction::from(|_| Ok(()));
        let picture = html! { <PictureFigure draw={self.draw.clone()} {on_action} label={tr!("Sketch")} /> };
        let notes_left_out = self.sketch.borrow().notes_left_out();
        Pieces { picture, notes_left_out, warnings: self.warnings.clone(), ..Pieces::default() }
    }
}
