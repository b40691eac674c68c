//! The stage of a figure that is only a key map.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use figure::{Note, Words};
use keymap::{Baseline, KeyMap};
use messages::{Language, tr};
use picture::{ItemId, Size};
use player::figures::{self, FigureError, OnScreen};
use slices::Slices;
use ui::figure::{OnAction, PictureFigure, Refusal};
use ui::language::use_language;
use yew::{Callback, Html, Properties, component, html, use_callback};

use super::{FigureBody, Pieces, State};

struct KeyStage {
    state: Rc<State>,
    map: RefCell<Rc<KeyMap>>,
    notes_left_out: Vec<Note>,
    /// The size of the tallest choice, at the latest width and in the latest language.
    reserved: Cell<Option<(Size, Language)>>,
}

pub fn open(state: Rc<State>) -> Result<Rc<dyn FigureBody>, FigureError> {
    let map = figures::key_map(&state.figure, &[], None)?;
    let notes_left_out = figures::notes_left_out_of_key_map(&map, &state.figure.words(None));
    Ok(Rc::new(KeyStage { state, map: RefCell::new(Rc::new(map)), notes_left_out, reserved: Cell::default() }))
}

impl FigureBody for KeyStage {
    fn choose(self: Rc<Self>, choices: Option<&[usize]>) -> Result<(), FigureError> {
        let _language = self.state.language.get().enter();
        let before = choices.map(|_| Rc::clone(&self.map.borrow()));
        self.map.replace(Rc::new(figures::key_map(&self.state.figure, choices.unwrap_or(&[]), before.as_deref())?));
        self.state.refit(None);
        Ok(())
    }

    fn height(&self, width: f32) -> Slices<'_, f32> {
        Slices::new(async move {
            let (figure, language) = (&self.state.figure, self.state.language.get());
            let reserved = match self.reserved.get() {
                _ if figure.switches().is_empty() => 0.0,
                Some((size, known)) if size.width == width && known == language => size.height,
                _ => figures::tallest_key_map(figure, width, language).await,
            };
            self.reserved.set(Some((Size::new(width, reserved), language)));
            language.within(|| figures::key_map_height(&self.map.borrow(), &figure.words(None), width)).max(reserved)
        })
    }

    /// The titles of a comparison are the only text that a key map stores.
    fn set_language(&self, language: Language) {
        let fresh = language.within(|| figures::key_map(&self.state.figure, &self.state.choices.borrow(), None));
        if let Ok(KeyMap { baseline: Some(Baseline::Beside(_, translated)), .. }) = fresh
            && let Some(Baseline::Beside(_, titles)) = &mut Rc::make_mut(&mut self.map.borrow_mut()).baseline
        {
            *titles = translated;
        }
    }

    fn on_screen(&self) -> OnScreen {
        OnScreen::Keys(Rc::clone(&self.map.borrow()))
    }

    fn pieces(self: Rc<Self>) -> Pieces {
        let (map, warnings) = (Rc::clone(&self.map.borrow()), self.state.figure.warnings().to_vec());
        let words = self.state.figure.words(None);
        let notes_left_out = self.notes_left_out.clone();
        let on_action = Callback::from(move |action| {
            let done = Rc::make_mut(&mut self.map.borrow_mut()).perform(&action);
            self.state.notify();
            done.map_err(Refusal::from)
        });
        let picture = html! { <LetteredKeys {map} {words} {on_action} /> };
        Pieces { picture, notes_left_out, warnings, ..Pieces::default() }
    }
}

#[derive(PartialEq, Properties)]
struct LetteredKeysProps {
    map: Rc<KeyMap>,
    words: Words,
    on_action: OnAction,
}

#[component]
fn LetteredKeys(LetteredKeysProps { map, words, on_action }: &LetteredKeysProps) -> Html {
    let _language = use_language();
    let selected = map.selected.as_ref().map(|key| ItemId::key(key).to_string());
    let shown = (Rc::clone(map), words.clone());
    let draw = use_callback(shown, |size: Size, (map, words)| figures::key_map_picture(map, words, size));
    html! { <PictureFigure {draw} on_action={on_action.clone()} {selected} label={tr!("Keys and their partitions")} /> }
}
