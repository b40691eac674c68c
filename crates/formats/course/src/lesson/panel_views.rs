//! Turns the panels of an act that stand for a view into that view.

use super::{Act, Step};
use crate::panel::Panel;

/// Gives an act and its steps the views that their panels stand for, unless they name a view themselves. A panel
/// stays open, so the view of a step's panel holds for the rest of the act.
pub(super) fn replace_by_views(act: &mut Act) {
    let is_view = |panel: &Panel| panel.view().is_some();
    let show = |panel: Option<Panel>, view: &mut Option<String>, focus: &mut Option<String>| {
        let Some(panel) = panel.filter(|_| view.is_none()) else { return };
        *view = panel.view().map(str::to_owned);
        *focus = focus.take().or(panel.focus().map(str::to_owned));
    };
    let mut open = act.panels.iter().copied().find(is_view).filter(|_| act.view.is_none());
    // `sizing` was released as a panel beside the picture, so text about that picture keeps it.
    let unless = |open: Option<Panel>, is_kept: bool| open.filter(|panel| *panel != Panel::Sizing || !is_kept);
    // Steps inherit the act's focus, so only an act without steps takes the panel's.
    match act.steps.is_empty() {
        true => show(open, &mut act.view, &mut act.focus),
        false => show(unless(open, act.steps.iter().any(uses_picture)), &mut act.view, &mut None),
    }
    for step in &mut act.steps {
        open = step.action.iter().flat_map(|action| &action.open).copied().rfind(is_view).or(open);
        show(unless(open, uses_picture(step)), &mut step.view, &mut step.focus);
    }
}

/// Whether a caption points at an item or binds a view's fact. Other bindings have a `/` or a `:`.
fn uses_picture(step: &Step) -> bool {
    let mut bindings = step.caption.split('{').skip(1).filter_map(|rest| rest.split('}').next());
    step.caption.contains("(show:") || bindings.any(|name| !name.contains('/') && !name.contains(':'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sizing_panel_leaves_the_picture_to_text_that_uses_it() {
        let mut act: Act = serde_json::from_str(
            r#"{ "id": "a", "title": "", "scenario": "", "view": "keys", "step": [
                { "id": "opens", "caption": "{topic/t/partitions}", "action": { "open": ["sizing"] } },
                { "id": "binds", "caption": "{moved}" },
                { "id": "points", "caption": "[a](show:key:a)" }
            ] }"#,
        )
        .unwrap();
        replace_by_views(&mut act);
        assert!(act.steps.iter().map(|step| step.view.as_deref()).eq([Some("sizing"), None, None]));
    }

    #[test]
    fn a_panel_that_stands_for_a_view_shows_it_until_the_next_one_opens() {
        let mut act: Act = serde_json::from_str(
            r#"{ "id": "a", "title": "", "scenario": "", "panels": ["terminal", "coordinator-hash"], "step": [
                { "id": "first", "caption": "" },
                { "id": "opens", "caption": "", "action": { "open": ["shelf", "counter"] } },
                { "id": "own", "caption": "", "view": "cluster" },
                { "id": "last", "caption": "" }
            ] }"#,
        )
        .unwrap();
        replace_by_views(&mut act);
        assert_eq!((act.view.as_deref(), act.focus), (Some("group"), None));
        let shown: Vec<_> =
            act.steps.iter().map(|step| (step.view.as_deref().unwrap(), step.focus.as_deref())).collect();
        assert_eq!(shown, [("group", Some("coordinator:")), ("storage", None), ("cluster", None), ("storage", None)]);
    }
}
