//! Previews the figure editor's script in a real widget, and runs the same checks as `logarium check`.

mod checker;

use course::Diagnostic;
use embedding::draft::checking::{self, Response};
use embedding::draft::without_secrets;
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use yew::{AttrValue, Callback, Component, Context, Html, NodeRef, Properties, html};

use super::handle::TYPING_PAUSE_MS;
pub use checker::Checker;

/// The id by which the Present button finds the widget.
pub const WIDGET_ID: &str = "maker-widget";
/// How long a preview may keep simulating after a key press. A fast preview can finish in this time, so it stays
/// visible while the user types.
const GRACE_MS: u32 = 300;

/// The current results of checking the text.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Check {
    pub problems: Vec<Diagnostic>,
    pub is_running: bool,
    /// Whether the widget shows the current text.
    pub is_drawn: bool,
    /// Whether the drawn figure has a panel, which is often out of sight.
    pub has_panels: bool,
}

#[derive(PartialEq, Properties)]
pub struct PreviewProps {
    pub text: String,
    pub on_check: Callback<Check>,
}

pub enum Message {
    Paused,
    Checked(Response),
    WidgetReady,
    CancelWidget,
}

#[derive(Default)]
pub struct Preview {
    /// The last text that could be drawn.
    drawn: AttrValue,
    is_stale: bool,
    checker: Checker,
    check: Check,
    pause: Option<Timeout>,
    node: NodeRef,
    is_simulating: bool,
    grace: Option<Timeout>,
    ready_listener: Option<EventListener>,
}

impl Component for Preview {
    type Message = Message;
    type Properties = PreviewProps;

    fn create(ctx: &Context<Self>) -> Preview {
        ui::loading::widget::want_widget();
        ctx.link().send_message(Message::Paused);
        Preview::default()
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &PreviewProps) -> bool {
        let send_after = |delay_ms, message: Message| {
            let link = ctx.link().clone();
            Some(Timeout::new(delay_ms, move || link.send_message(message)))
        };
        self.checker.cancel();
        (self.check.is_running, self.check.is_drawn) = (false, false);
        let is_example = checking::of_example(&ctx.props().text).is_some();
        self.pause = send_after(if is_example { 0 } else { TYPING_PAUSE_MS }, Message::Paused);
        if self.is_simulating && self.grace.is_none() {
            self.grace = send_after(GRACE_MS, Message::CancelWidget);
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        ctx.props().on_check.emit(self.check.clone());
        if let (None, Some(node)) = (&self.ready_listener, self.node.get()) {
            let link = ctx.link().clone();
            self.ready_listener =
                Some(EventListener::new(&node, "logarium-ready", move |_| link.send_message(Message::WidgetReady)));
        }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        let (text, link) = (&ctx.props().text, ctx.link());
        match message {
            Message::Paused => {
                self.check.is_running = true;
                match checking::of_example(text) {
                    Some(responses) => link.send_message_batch(responses.map(Message::Checked).into()),
                    None => self.checker.check(text, link.callback(Message::Checked)),
                }
            }
            Message::Checked(Response::CanDraw(true)) => {
                let text = AttrValue::from(without_secrets(text));
                self.is_simulating |= text != self.drawn;
                self.check.has_panels = figure::parse(&text).is_ok_and(|figure| figure.has_panels());
                (self.drawn, self.is_stale, self.check.is_drawn, self.grace) = (text, false, true, None);
            }
            Message::Checked(Response::CanDraw(false)) => self.is_stale = true,
            Message::Checked(Response::Problems(found)) => {
                (self.check.problems, self.check.is_running) = (found, false)
            }
            Message::WidgetReady => (self.is_simulating, self.grace) = (false, None),
            Message::CancelWidget => (self.drawn, self.is_simulating, self.grace) = (AttrValue::default(), false, None),
        }
        true
    }

    fn view(&self, _: &Context<Self>) -> Html {
        html! {
            <section class="maker-preview" aria-label="Preview" tabindex="0" ref={self.node.clone()}>
                <p class="maker-stale" hidden={!self.is_stale}>{ "Fix the text to update the preview." }</p>
                if !self.drawn.is_empty() { <logarium-widget id={WIDGET_ID} figure={self.drawn.clone()} /> }
            </section>
        }
    }
}
