//! The frame that questions, challenges and prompts share. It looks like a lesson's step.

use practice::Link;
use yew::{AttrValue, Component, Context, Html, Properties, classes, html};

use crate::icons::Icon;
use crate::lesson::frame::Frame;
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
    /// A goal's Hint and Try again.
    #[prop_or_default]
    pub help: Html,
    /// The main button is then a plain one.
    #[prop_or_default]
    pub has_open_goal: bool,
    /// In a widget the card is no landmark, because a page may have several widgets.
    pub is_embedded: bool,
    /// The text and the controls.
    pub children: Html,
}

#[derive(Default)]
pub struct Card {
    frame: Frame,
}

impl Component for Card {
    type Message = ();
    type Properties = CardProps;

    fn create(_: &Context<Self>) -> Card {
        Card::default()
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &CardProps) -> bool {
        self.frame.note_focus();
        self.frame.has_new_text |= ctx.props().place != before.place;
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let CardProps { meter, button, second, help, has_open_goal, is_embedded, children, .. } = ctx.props();
        let plain = |it: &Onward| html! { <button type="button" class="button" onclick={it.onclick.reform(|_| ())}>{ &it.label }</button> };
        html! {
            <section class={classes!("step", "practice-card", has_open_goal.then_some("has-goal"))} part="steps" aria-label="Exercise" role={is_embedded.then_some("group")} ref={self.frame.root.clone()}>
                <p class="step-meter" role="status"><span>{ meter }</span></p>
                <div class="step-text" role="group" aria-label="Exercise text" tabindex="0" ref={self.frame.text.clone()}>
                    if *is_embedded && !is_sandboxed() { <Unsaved only={Work::Progress} /> }
                    { children.clone() }
                </div>
                <div class="step-buttons">
                    { second.as_ref().map(plain) }{ help.clone() }
                    <button type="button" class={classes!("button", "step-next", (!has_open_goal).then_some("primary"))} ref={self.frame.button.clone()} onclick={button.onclick.reform(|_| ())}>
                        <span>{ &button.label }</span>{ Icon::Forward.html() }
                    </button>
                </div>
            </section>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        self.frame.rendered();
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
