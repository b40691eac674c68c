//! The gallery of example figures in the figure editor.

use embedding::choices::FIRST_LESSON;
use embedding::draft::{Example, examples, script_of};
use playground::Opening;
use ui::session::{Rate, use_selector};
use yew::{Html, component, html};

use super::draft_list::{self, DraftList, use_other_drafts};
use super::handle::PlaygroundProps;

#[component]
pub fn Gallery(PlaygroundProps { playground }: &PlaygroundProps) -> Html {
    let text = use_selector(playground, Rate::Table, |it| it.read(|bench, _| bench.script().text.clone()));
    let restore = use_other_drafts(playground).into_iter().next().map(|latest| {
        let playground = playground.clone();
        move |_| draft_list::open(&playground, &latest)
    });
    let opener = playground.clone();
    let open = yew::Callback::from(move |text: String| {
        opener.report(opener.open(Opening::of_script(script_of(&text))));
    });
    let card = |example: Example| {
        html! {
            <button type="button" aria-pressed={(example.text == text).to_string()} onclick={open.reform(move |_| example.text.to_owned())}>
                <svg viewBox="0 0 110 42" aria-hidden="true">{ for example.icon.into_iter().enumerate().map(bars) }</svg>
                { example.title }
            </button>
        }
    };
    html! {
        <div class="maker-gallery">
            <div class="maker-head">
                <h2>{ "Start from an example" }</h2>
                if let Some(onclick) = restore { <button type="button" class="text-link" {onclick}>{ "Restore your earlier text" }</button> }
                <a href="#/docs/hosts">{ "Set up your site" }</a>
                <a href={format!("#/embed?lesson={FIRST_LESSON}")}>{ "Embed a lesson" }</a>
            </div>
            <div class="maker-examples" role="group" aria-label="Examples">{ for examples().into_iter().map(card) }</div>
            <DraftList playground={playground.clone()} />
        </div>
    }
}

fn bars((row, cells): (usize, &str)) -> Html {
    let mut end = 0;
    let bars = cells.as_bytes().chunk_by(u8::eq).filter_map(|run| {
        let (x, width) = (end, run.len() * 10);
        end += width;
        (run[0] != b' ').then(|| html! {
            <rect data-color={char::from(run[0]).to_string()} x={x.to_string()} y={(row * 15).to_string()} width={(width - 1).to_string()} height="12" rx="3" />
        })
    });
    bars.collect()
}
