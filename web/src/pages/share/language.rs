//! The Share dialog's choice of a language, which applies to the embed code, the preview and the saved files.

use std::cell::RefCell;
use std::rc::Rc;

use embedding::language::{CHOICES, ENGLISH};
use messages::Language;
use ui::controls::{Choice, Select};
use yew::{AttrValue, Callback, Html, hook, html, use_effect_with, use_memo, use_state, use_state_eq};

use super::Embedded;

thread_local! {
    /// The language that the content stated when the author last chose one, and the chosen one. It outlasts the dialog.
    static LAST_CHOICE: RefCell<Option<(String, AttrValue)>> = const { RefCell::new(None) };
}

/// The language or an error message. It is `None` while the catalog loads.
pub type Loaded = Option<Result<Language, AttrValue>>;

/// Returns the tag that the author has chosen, and the callback that chooses one. An earlier choice applies unless the
/// content now states another language than it did then.
#[hook]
pub fn use_choice(embedded: &Embedded) -> (Option<AttrValue>, Callback<AttrValue>) {
    let stated = use_memo((), |()| match embedded {
        Embedded::Figure(text) => embedding::language::of_figure(text).unwrap_or_else(|| ENGLISH.to_owned()),
        Embedded::Widget(choices) => choices.language.clone(),
        Embedded::Invalid(_) | Embedded::Nothing => ENGLISH.to_owned(),
    });
    let chosen = use_state_eq(|| {
        let last = LAST_CHOICE.with_borrow(Clone::clone);
        last.filter(|(stated_then, _)| *stated_then == *stated).map(|(_, tag)| tag)
    });
    let setter = chosen.setter();
    let choose = Callback::from(move |tag: AttrValue| {
        LAST_CHOICE.set(Some((stated.to_string(), tag.clone())));
        setter.set(Some(tag));
    });
    ((*chosen).clone(), choose)
}

/// Loads the language with this tag.
#[hook]
pub fn use_loaded_language(tag: &str) -> Loaded {
    let result = use_state(|| None::<(String, Result<Language, AttrValue>)>);
    let setter = result.setter();
    use_effect_with(tag.to_owned(), move |tag| {
        // A slow response must not replace the result for a language that was selected later.
        let (tag, setter) = (tag.clone(), Rc::new(setter));
        let wanted = Rc::downgrade(&setter);
        wasm_bindgen_futures::spawn_local(async move {
            let loaded = ui::loading::languages::load(Some(&tag), None).await.map_err(|error| error.to_string().into());
            if let Some(setter) = wanted.upgrade() {
                setter.set(Some((tag, loaded)));
            }
        });
        move || drop(setter)
    });
    match &*result {
        _ if tag == ENGLISH => Some(Ok(Language::ENGLISH)),
        Some((of, loaded)) if of == tag => Some(loaded.clone()),
        _ => None,
    }
}

/// Renders the menu of languages. If a figure states another language, that one is listed too.
pub fn picker(tag: &str, onselect: Callback<AttrValue>) -> Html {
    let other = CHOICES.iter().all(|(known, _)| *known != tag).then(|| Choice::new(tag.to_owned(), tag.to_owned()));
    let choices: Rc<[Choice]> = CHOICES.iter().map(|&(tag, name)| Choice::new(tag, name)).chain(other).collect();
    html! { <Select legend="Language" quiet=true {choices} selected={tag.to_owned()} {onselect} /> }
}

/// Says how far the chosen language reaches, or why it could not be loaded.
pub fn remark(tag: &str, loaded: &Loaded) -> Html {
    html! {
        if let Some(Err(message)) = loaded {
            <p class="field-error" role="alert">{ message }</p>
        } else if tag != ENGLISH {
            <p class="hint">
                { "Figures are model-translated. The text of lessons and " }
                <a href="#/docs/languages">{ "some views" }</a>
                { " stay English." }
            </p>
        }
    }
}
