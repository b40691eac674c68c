//! The failure search panel beside the playground's picture.

use std::cell::RefCell;
use std::rc::Rc;

use engine::{InputError, Scenario};
use failures::Finding;
use setup_presentation::cards::Edit;
use ui::unsaved::use_unload_warning;
use yew::{Callback, Html, Properties, component, html, use_callback, use_force_update, use_memo};

use super::imports;
use super::workspace::{Workspace, use_styles};

/// A function that applies a fix to a scenario.
pub type Variation = Box<dyn Fn(&Scenario) -> Result<Scenario, InputError>>;

#[derive(Clone, PartialEq, Properties)]
pub struct PanelProps {
    pub setup: Rc<Scenario>,
    /// Whether the search should use less CPU because a failure is being replayed.
    pub is_throttled: bool,
    /// Called with the worst failure found when the search ends, unless the user has already selected a result.
    pub on_result: Option<Callback<Finding>>,
    pub on_watch: Callback<Finding>,
    pub on_apply: Callback<Variation>,
}

/// Searches for failures while the panel is mounted. Config edits in the panel do not affect the playground.
#[component]
pub fn Panel(PanelProps { setup: scenario, is_throttled, on_result, on_watch, on_apply }: &PanelProps) -> Html {
    use_styles();
    let of_run = use_memo(Rc::clone(scenario), |scenario| imports::setup(scenario).map(Rc::new));
    let edited = use_memo(Rc::clone(scenario), |_| RefCell::new((*of_run).clone()));
    let (update, current) = (use_force_update(), Rc::clone(&edited));
    let on_edit = use_callback(Rc::clone(scenario), move |edit: Edit, _| {
        let setup = current.borrow().clone()?;
        *current.borrow_mut() = Ok(Rc::new(edit.apply(&setup)?));
        update.force_update();
        Ok(())
    });
    let setup = edited.borrow().clone();
    use_unload_warning(setup != *of_run);
    // Offer "Apply" only if no config was edited here. Otherwise, the fix may not work in the playground.
    let on_apply = (setup == *of_run).then(|| {
        on_apply.reform(|remedy: failures::Remedy| -> Variation { Box::new(move |scenario| remedy.apply(scenario)) })
    });
    match setup {
        Ok(setup) => html! {
            <Workspace {setup} is_panel=true is_throttled={*is_throttled} {on_edit} {on_watch} {on_apply} on_result={on_result.clone()} />
        },
        Err(error) => html! { <p class="setup-obstacle field-error" role="alert">{ error.to_string() }</p> },
    }
}
