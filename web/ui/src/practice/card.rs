//! The frame that questions, challenges and prompts share. It looks like a lesson's step.

use practice::Link;
use web_sys::{Element, HtmlElement};
use yew::{AttrValue, Component, Context, Html, NodeRef, Properties, classes, html};

use crate::icons::Icon;
use crate::lesson::step::Onward;
use crate::router::{Location, Route};
use crate::unsaved::{Unsaved, Work};

#[derive(Clone, PartialEq, Properties)]
pub struct CardProps {
    /// How far the learner is.
    pub meter: AttrValue,
    /// The text scrolls to its top when this changes.
    pub place: (usize, bool),
    /// The main button.
    pub button: Onward,
    /// A button before it.
    #[prop_or_default]
    pub second: Option<Onward>,
    /// An open goal's Hint button. The main button is then a plain one.
    #[prop_or_default]
    pub hint: Option<Onward>,
    /// In a widget the card is no landmark, because a page may have several widgets.
    pub is_embedded: bool,
    /// The text and the controls.
    pub children: Html,
}

/// The main button is one element throughout. It gets the focus when the control that had it is gone.
#[derive(Default)]
pub struct Card {
    root: NodeRef,
    text: NodeRef,
    button: NodeRef,
    had_focus: bool,
    has_new_text: bool,
}

impl Card {
    fn has_focus(&self) -> bool {
        self.root.cast::<Element>().is_some_and(|root| root.matches(":focus-within") == Ok(true))
    }
}

impl Component for Card {
    type Message = ();
    type Properties = CardProps;

    fn create(_: &Context<Self>) -> Card {
        Card::default()
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &CardProps) -> bool {
        self.had_focus |= self.has_focus();
        self.has_new_text |= ctx.props().place != before.place;
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let CardProps { meter, button, second, hint, is_embedded, children, .. } = ctx.props();
        let plain = |it: &Onward| html! { <button type="button" class="button" onclick={it.onclick.reform(|_| ())}>{ &it.label }</button> };
        html! {
            <section class={classes!("step", "practice-card", hint.is_some().then_some("has-goal"))} part="steps" aria-label="Exercise" role={is_embedded.then_some("group")} ref={self.root.clone()}>
                <p class="step-meter" role="status"><span>{ meter }</span></p>
                <div class="step-text" role="group" aria-label="Exercise text" tabindex="0" ref={self.text.clone()}>
                    if *is_embedded && !is_sandboxed() { <Unsaved only={Work::Progress} /> }
                    { children.clone() }
                </div>
                <div class="step-buttons">
                    { second.as_ref().map(plain) }{ hint.as_ref().map(plain) }
                    <button type="button" class={classes!("button", "step-next", hint.is_none().then_some("primary"))} ref={self.button.clone()} onclick={button.onclick.reform(|_| ())}>
                        <span>{ &button.label }</span>{ Icon::Forward.html() }
                    </button>
                </div>
            </section>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if let Some(text) = self.text.cast::<Element>().filter(|_| std::mem::take(&mut self.has_new_text)) {
            text.set_scroll_top(0);
        }
        if std::mem::take(&mut self.had_focus)
            && !self.has_focus()
            && let Some(button) = self.button.cast::<HtmlElement>()
        {
            // A button can always take the focus.
            let _ = button.focus();
        }
    }
}

/// A sandboxed frame never has storage, and reports results to the page around it instead.
fn is_sandboxed() -> bool {
    web_sys::window().is_some_and(|window| window.origin() == "null")
}

/// A button's label and what it does.
pub fn button(label: &'static str, onclick: impl Fn() + 'static) -> Onward {
    Onward { label: label.into(), onclick: (move |()| onclick()).into() }
}

/// Links to the lesson steps that teach an item.
pub fn links(links: &[Link]) -> Html {
    let link = |link: &Link| {
        let address = Location::new(Route::Learn(link.lesson.clone())).with("step", &link.step);
        html! { <li><a class="text-link" href={address.to_string()}>{ &link.text }</a></li> }
    };
    html! { <div class="practice-links"><h2>{ "See it in the course" }</h2><ul>{ for links.iter().map(link) }</ul></div> }
}
