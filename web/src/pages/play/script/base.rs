//! A script's base scenario as TOML. What is typed stays until it is applied or discarded.

use course::scenario_file::with_line;
use engine::InputError;
use ui::session::{Rate, use_selector};
use web_sys::HtmlTextAreaElement;
use yew::{Html, InputEvent, NodeRef, TargetCast, component, html, use_memo, use_node_ref};

use super::ScriptProps;
use crate::pages::play::handle::Playground;
use crate::pages::play::sheets::SheetAction;

#[component]
pub fn BaseText(ScriptProps { playground, sheets: state, .. }: &ScriptProps) -> Html {
    let area = use_node_ref();
    let base = use_selector(playground, Rate::Speech, |it| it.read(|bench, _| bench.script().base.clone()));
    let own = use_memo(base, |base| base.as_deref().map(course::scenario_to_toml).unwrap_or_default());
    let text = state.draft.clone().unwrap_or_else(|| own.to_string().into());
    let sheets = state.dispatcher();
    let oninput = move |event: InputEvent| {
        sheets.dispatch(SheetAction::Draft(
            Some(event.target_unchecked_into::<HtmlTextAreaElement>().value().into()),
            None,
        ));
    };
    let sheets = state.dispatcher();
    let discard = move |_| sheets.dispatch(SheetAction::Draft(None, None));
    let onapply = {
        let (playground, sheets, area) = (playground.clone(), state.dispatcher(), area.clone());
        move |_| {
            let text = area.cast::<HtmlTextAreaElement>().map(|area| area.value()).unwrap_or_default();
            match apply(&playground, &text) {
                Ok(()) => sheets.dispatch(SheetAction::Draft(None, None)),
                Err(error) => sheets.dispatch(SheetAction::Draft(Some(text.into()), Some(error))),
            }
        }
    };
    html! {
        <div class="script-base">
            <textarea ref={area.clone()} aria-label="Base scenario" spellcheck="false" autocomplete="off" autocapitalize="off" wrap="off"
                value={text} aria-invalid={state.draft_error.is_some().then_some("true")} aria-describedby="scenario-text-error" {oninput} />
            <div id="scenario-text-error" role="alert">{ for state.draft_error.iter().map(|error| problem(error, &area)) }</div>
            <p class="hint">{ "Applying a change starts a new run." }</p>
            <p class="button-row">
                <button type="button" class="button primary" onclick={onapply}>{ "Apply" }</button>
                <button type="button" class="button" onclick={discard} disabled={state.draft.is_none()}>{ "Discard my changes" }</button>
            </p>
        </div>
    }
}

fn apply(playground: &Playground, text: &str) -> Result<(), InputError> {
    let (scenario, dropped) = course::read_scenario(text)?;
    playground.update(|bench, player| {
        bench.replace_scenario(player, scenario).map_err(|error| with_line(text, error))?;
        bench.note_dropped(&dropped);
        Ok(())
    })
}

/// The error, and a button that leads to its line.
fn problem(error: &InputError, area: &NodeRef) -> Html {
    let button = line(error).map(|line| {
        let area = area.clone();
        let onclick = move |_| area.cast().iter().for_each(|area| select_line(area, line));
        html! { <button type="button" class="button" {onclick}>{ format!("Go to line {line}") }</button> }
    });
    html! { <p class="field-error">{ error.to_string() }{ " " }{ button }</p> }
}

/// The line that an error names, from 1.
fn line(error: &InputError) -> Option<usize> {
    let rest = error.path.strip_prefix("line ")?;
    rest.split(|letter: char| !letter.is_ascii_digit()).next()?.parse().ok()
}

fn select_line(area: &HtmlTextAreaElement, line: usize) {
    let text = area.value();
    // The browser counts UTF-16 code units.
    let units = |line: &str| u32::try_from(line.encode_utf16().count()).unwrap_or(u32::MAX);
    let start: u32 = text.split('\n').take(line.saturating_sub(1)).map(|line| units(line) + 1).sum();
    let end = start + text.split('\n').nth(line.saturating_sub(1)).map_or(0, units);
    // Focus and selection fail only for an element that has left the document.
    let _ = area.focus();
    let _ = area.set_selection_range(start, end);
}
