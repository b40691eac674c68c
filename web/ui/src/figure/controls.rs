//! The controls of a picture as real buttons and fields.

use messages::{Language, tr};
use picture::{Action, ButtonStyle, ButtonVariant, Control, ControlKind, ViewChange};
use web_sys::{Element, HtmlInputElement};
use yew::{
    Callback, Html, KeyboardEvent, MouseEvent, Properties, TargetCast, classes, component, html, use_effect_with,
    use_node_ref,
};

use super::menu::focus;
use super::placed::use_area;
use super::surface::Surface;
use super::{LibraryPicker, OnAction, aria, icon};
use crate::icons::Icon;

const MINUS: &str = "M3.5 8h9";
const PLUS: &str = "M3.5 8h9M8 3.5v9";

#[derive(Clone, PartialEq, Properties)]
pub struct ControlBoxProps {
    /// What is rendered. Handlers look the control up again in the current frame.
    pub control: Control,
    /// The picture's language.
    pub language: Language,
    /// Whether its last action was refused.
    pub is_invalid: bool,
    /// Whether its menu or its panel is open.
    pub is_open: bool,
    pub surface: Surface,
    pub on_action: OnAction,
}

/// A control at its place in the picture.
#[component]
pub fn ControlBox(props: &ControlBoxProps) -> Html {
    let _language = props.language.enter();
    let Control { id, label, area, kind, .. } = &props.control;
    let node = use_node_ref();
    use_area(&node, *area);
    use_effect_with(node.clone(), |node| {
        let control = node.cast::<Element>();
        move || _ = control.and_then(|control| hand_focus_on(&control))
    });
    let content = match kind {
        ControlKind::Button(_, style) | ControlKind::Menu(_, style) => props.button(style),
        ControlKind::Libraries { setting } => {
            let (props, setting) = (props.clone(), setting.clone());
            let pick = move |id: &'static str| _ = props.perform(|_| Some(Action::Set(setting.clone(), id.to_owned())));
            html! { <LibraryPicker onpick={Callback::from(pick)} /> }
        }
        ControlKind::Segments(segments) => html! {
            <div class="segmented" role="group" aria-label={label.clone()}>
                { for segments.iter().enumerate().map(|(index, segment)| html! {
                    <button type="button" aria-pressed={aria(segment.is_on)} onclick={props.press(index)}>{ &segment.label }</button>
                }) }
            </div>
        },
        // `aria-disabled` rather than `disabled`, so that the focus stays on a button that reaches its limit.
        ControlKind::Stepper { value, less, more } => html! {
            <div class={classes!("segmented", "picture-stepper", props.control.recreates_topic.then_some("recreates"))} role="group" aria-label={label.clone()}>
                <button type="button" aria-label={tr!("Decrease {label}")} aria-disabled={aria(less.is_none())} onclick={props.press(0)}>{ icon(MINUS) }</button>
                <output>{ value }</output>
                <button type="button" aria-label={tr!("Increase {label}")} aria-disabled={aria(more.is_none())} onclick={props.press(1)}>{ icon(PLUS) }</button>
            </div>
        },
        ControlKind::Field { .. } => html! {
            <input class="picture-field" type="text" aria-label={label.clone()} placeholder={label.clone()} aria-invalid={aria(props.is_invalid)}
                enterkeyhint="go" autocomplete="off" autocapitalize="off" spellcheck="false" onkeydown={props.submit()} />
        },
    };
    html! { <div class="placed picture-control" data-control={id.clone()} ref={node}>{ content }</div> }
}

/// When a control with the keyboard focus goes away, as "Skip ahead" does, the focus stays in the picture.
fn hand_focus_on(control: &Element) -> Option<()> {
    control.query_selector(":focus-visible").ok()??;
    focus(control.closest(".picture-box").ok()??.query_selector(".picture-tree").ok()?);
    Some(())
}

impl ControlBoxProps {
    fn button(&self, style: &ButtonStyle) -> Html {
        let Control { id, label, kind, .. } = &self.control;
        let text = self.control.text();
        let is_menu = match kind {
            // On a page without cards, an item's "…" button opens the item's menu.
            ControlKind::Button(Action::View(ViewChange::Select(item)), _) => {
                style.icon == Some(picture::Icon::More) && !self.surface.has_card(item)
            }
            _ => matches!(kind, ControlKind::Menu(..)),
        };
        let (class, is_pressed) = match style.variant {
            ButtonVariant::Plain => ("picture-button", None),
            ButtonVariant::Primary => ("picture-button filled", None),
            ButtonVariant::Link if text.is_empty() => ("picture-button borderless dim", None),
            ButtonVariant::Link => ("picture-button borderless", None),
            ButtonVariant::Placeholder => ("picture-button dashed", None),
            ButtonVariant::Toggle(is_on) => ("picture-button", Some(aria(is_on))),
        };
        // A menu's text may be its current value, which a screen reader has to say too.
        let name = if is_menu && !label.contains(text) { format!("{label}, {text}") } else { label.clone() };
        let opens = is_menu || id == views::WHY;
        let (surface, id) = (self.surface.clone(), id.clone());
        let onclick = if is_menu { Callback::from(move |_| surface.toggle_menu(&id)) } else { self.press(0) };
        html! {
            <button type="button" {class} aria-label={(text != label).then_some(name)} title={text.is_empty().then(|| label.clone())}
                aria-pressed={is_pressed} aria-haspopup={is_menu.then_some("menu")} aria-expanded={opens.then(|| aria(self.is_open))}
                aria-disabled={matches!(kind, ControlKind::Button(Action::Refuse(_), _)).then_some("true")} {onclick}>
                { style.icon.map(|it| icon(it.path())) }{ text }
                if is_menu && !text.is_empty() { { Icon::Down.html() } }
            </button>
        }
    }

    /// Carries out what `choose` finds in the control as it is now. True if that was accepted.
    fn perform(&self, choose: impl FnOnce(&ControlKind) -> Option<Action>) -> bool {
        let picture = self.surface.latest_picture();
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
                ControlKind::Field { setting, prefix } => Some(Action::assigning(setting, &format!("{prefix}{typed}"))),
                _ => None,
            });
            if is_accepted {
                field.set_value("");
            }
        })
    }
}
