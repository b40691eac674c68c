//! The controls of a picture as real buttons and fields.

use picture::{Action, Control, ControlKind};
use web_sys::HtmlInputElement;
use yew::{Callback, Html, KeyboardEvent, MouseEvent, Properties, TargetCast, component, html, use_node_ref};

use super::placed::use_area;
use super::surface::Surface;
use super::{OnAction, aria, icon};

const MINUS: &str = "M3.5 8h9";
const PLUS: &str = "M3.5 8h9M8 3.5v9";

#[derive(Clone, PartialEq, Properties)]
pub struct ControlBoxProps {
    /// What is rendered. Handlers look the control up again in the current frame.
    pub control: Control,
    /// Whether its last action was refused.
    pub is_invalid: bool,
    pub surface: Surface,
    pub on_action: OnAction,
}

/// A control at its place in the picture.
#[component]
pub fn ControlBox(props: &ControlBoxProps) -> Html {
    let Control { id, label, area, kind } = &props.control;
    let node = use_node_ref();
    use_area(&node, *area);
    let content = match kind {
        ControlKind::Button(..) | ControlKind::Menu(..) | ControlKind::Libraries { .. } => html! {
            <button type="button" class="picture-button" onclick={props.press(0)}>{ label }</button>
        },
        ControlKind::Segments(segments) => html! {
            <div class="segmented" role="group" aria-label={label.clone()}>
                { for segments.iter().enumerate().map(|(index, segment)| html! {
                    <button type="button" aria-pressed={aria(segment.is_on)} onclick={props.press(index)}>{ &segment.label }</button>
                }) }
            </div>
        },
        // `aria-disabled` rather than `disabled`, so that the focus stays on a button that reaches its limit.
        ControlKind::Stepper { value, less, more } => html! {
            <div class="segmented picture-stepper" role="group" aria-label={label.clone()}>
                <button type="button" aria-label={format!("Decrease {label}")} aria-disabled={aria(less.is_none())} onclick={props.press(0)}>{ icon(MINUS) }</button>
                <output>{ value }</output>
                <button type="button" aria-label={format!("Increase {label}")} aria-disabled={aria(more.is_none())} onclick={props.press(1)}>{ icon(PLUS) }</button>
            </div>
        },
        ControlKind::Field { .. } => html! {
            <input class="picture-field" type="text" aria-label={label.clone()} placeholder={label.clone()} aria-invalid={aria(props.is_invalid)}
                enterkeyhint="go" autocomplete="off" autocapitalize="off" spellcheck="false" onkeydown={props.submit()} />
        },
    };
    html! { <div class="placed picture-control" data-control={id.clone()} ref={node}>{ content }</div> }
}

impl ControlBoxProps {
    /// Carries out what `choose` finds in the control as it is now. True if that was accepted.
    fn perform(&self, choose: impl FnOnce(&ControlKind) -> Option<Action>) -> bool {
        let picture = self.surface.picture();
        let Some(control) = picture.controls.iter().find(|control| control.id == self.control.id) else { return false };
        choose(&control.kind)
            .is_some_and(|action| self.surface.perform(&control.id, control.area, action, &self.on_action))
    }

    /// For the control's button with this index.
    fn press(&self, index: usize) -> Callback<MouseEvent> {
        let props = self.clone();
        Callback::from(move |_| {
            props.perform(|kind| match kind {
                ControlKind::Button(action, _) => Some(action.clone()),
                ControlKind::Segments(segments) => segments.get(index).map(|segment| segment.action.clone()),
                ControlKind::Stepper { less, more, .. } => [less, more].get(index).and_then(|action| (*action).clone()),
                _ => None,
            });
        })
    }

    /// A sandboxed frame cannot submit a form, so Enter is handled here.
    fn submit(&self) -> Callback<KeyboardEvent> {
        let props = self.clone();
        Callback::from(move |event: KeyboardEvent| {
            let Some(field) = event.target_dyn_into::<HtmlInputElement>() else { return };
            let typed = field.value();
            if event.key() != "Enter" || event.is_composing() || typed.is_empty() {
                return;
            }
            let is_accepted = props.perform(|kind| match kind {
                ControlKind::Field { setting, prefix } => {
                    Some(Action::Set(setting.clone(), format!("{prefix}{typed}")))
                }
                _ => None,
            });
            if is_accepted {
                field.set_value("");
            }
        })
    }
}
