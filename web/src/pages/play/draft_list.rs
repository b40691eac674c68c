//! Lists the figure editor's other drafts, each with buttons that open and delete it.

use std::rc::Rc;

use embedding::draft::stored::Drafts;
use ui::icons::Icon;
use ui::session::{Rate, use_selector};
use yew::{Html, component, hook, html};

use super::draft;
use super::focus;
use super::handle::{Playground, PlaygroundProps};

/// How much of a draft its button shows.
const EXCERPT_LINES: usize = 4;
const EXCERPT_LINE_CHARS: usize = 60;

/// Returns the drafts except the one in the editor, the most recently edited first.
#[hook]
pub fn use_other_drafts(playground: &Playground) -> Vec<String> {
    let (shown, drafts): (String, Rc<Drafts>) = use_selector(playground, Rate::Table, |playground| {
        playground.draft().map(|draft| (draft.shown_text(), draft.drafts())).unwrap_or_default()
    });
    drafts.texts().iter().filter(|text| **text != shown).cloned().collect()
}

/// Opens a draft. Its button disappears then, so the text takes the focus.
pub fn open(playground: &Playground, text: &str) {
    focus::move_to(focus::SCRIPT);
    playground.report(playground.open(draft::opening_of(text)));
}

#[component]
pub fn DraftList(PlaygroundProps { playground }: &PlaygroundProps) -> Html {
    let drafts = use_other_drafts(playground);
    let item = |text: &String| {
        let excerpt = excerpt(text);
        let onclick = {
            let (playground, text) = (playground.clone(), text.clone());
            move |_| open(&playground, &text)
        };
        let ondelete = {
            let (playground, text) = (playground.clone(), text.clone());
            move |_| delete(&playground, &text)
        };
        html! {
            <li>
                <button type="button" class="draft-text" {onclick}><span>{ &excerpt }</span></button>
                <button type="button" class="icon" aria-label={format!("Delete the draft: {excerpt}")} title="Delete this draft"
                    onclick={ondelete}>{ Icon::Close.html() }</button>
            </li>
        }
    };
    html! {
        if !drafts.is_empty() {
            <section class="drafts" aria-label="Your drafts">
                <div class="maker-head"><h2>{ "Your drafts" }</h2></div>
                <ul>{ for drafts.iter().map(item) }</ul>
            </section>
        }
    }
}

fn delete(playground: &Playground, text: &str) {
    let question = "Delete this draft? You cannot undo this.";
    if web_sys::window().is_some_and(|window| window.confirm_with_message(question) == Ok(true)) {
        focus::move_to(focus::SCRIPT);
        playground.draft().into_iter().for_each(|draft| draft.delete(text));
        playground.say(Ok("You deleted a draft.".to_owned()));
    }
}

fn excerpt(text: &str) -> String {
    let lines = text.lines().filter(|line| !line.trim().is_empty()).take(EXCERPT_LINES);
    let shortened = lines.map(|line| String::from_iter(line.chars().take(EXCERPT_LINE_CHARS)));
    Vec::from_iter(shortened).join("\n")
}
