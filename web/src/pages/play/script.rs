//! The Script tab, which shows the simulation run as editable text. It also shows a cheat sheet. If the script builds
//! on a base scenario, the tab shows that scenario too.

mod base;
mod source;

use std::rc::Rc;

use ui::controls::{Choice, Segments};
use ui::session::{Rate, use_selector};
use yew::{AttrValue, Html, Properties, UseReducerHandle, component, html, use_effect_with, use_state_eq};

use super::handle::Playground;
use super::preview::Check;
use super::sheets::SheetState;
use base::BaseText;
use source::{Source, cheat_sheet};

/// The minimum window width at which the panel is beside the picture and has space for the cheat sheet.
const SIDE_WIDTH_MIN: f64 = 1_000.0;
const SCRIPT: &str = "script";
const BASE: &str = "base";

#[derive(Clone, PartialEq, Properties)]
pub struct ScriptProps {
    pub playground: Playground,
    /// The state that preserves edits to the base scenario while the panel is closed.
    pub sheets: UseReducerHandle<SheetState>,
    /// The results of checking the preview. While the preview is shown, the editor lists these results instead of the
    /// live simulation's errors.
    pub check: Option<Check>,
}

#[component]
pub fn ScriptPanel(props: &ScriptProps) -> Html {
    let ScriptProps { playground, sheets, check } = props;
    let has_base = use_selector(playground, Rate::Table, |it| it.read(|bench, _| bench.script().base.is_some()));
    let has_base = has_base || sheets.draft.is_some();
    let wants_base = use_state_eq(|| sheets.draft.is_some());
    use_effect_with((sheets.draft_error.clone(), wants_base.setter()), |(error, wants_base)| {
        if error.is_some() {
            wants_base.set(true);
        }
    });
    let shows_help = use_state_eq(|| playground.draft().is_some() && window_width() >= Some(SIDE_WIDTH_MIN));
    let (shows_base, has_help) = (has_base && *wants_base, *shows_help);
    let choices: Rc<[Choice]> = [Choice::new(SCRIPT, "Your actions"), Choice::new(BASE, "Base (TOML)")].into();
    let hint = match check {
        Some(_) => "Edit the text, then press Share.",
        None => "Your actions appear here. Editing an earlier line starts a new run.",
    };
    html! {
        <div class="script">
            if has_base {
                <Segments legend="Part of the script" quiet=true {choices} selected={if shows_base { BASE } else { SCRIPT }}
                    onselect={move |part: AttrValue| wants_base.set(part == BASE)} />
            }
            if shows_base {
                <BaseText ..props.clone() />
            } else {
                <Source ..props.clone() />
                <div class="script-foot">
                    <span>{ hint }</span>
                    <button type="button" class="text-link" aria-expanded={has_help.to_string()}
                        onclick={move |_| shows_help.set(!*shows_help)}>{ "Cheat sheet" }</button>
                </div>
                if has_help { { cheat_sheet() } }
            }
        </div>
    }
}

fn window_width() -> Option<f64> {
    web_sys::window()?.inner_width().ok()?.as_f64()
}
