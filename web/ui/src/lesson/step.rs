//! One step of a lesson: its meter, its text or question, and the button that leads on.
//!
//! The button is one element for the whole lesson and is never disabled, so it keeps the keyboard focus.

use std::rc::Rc;

use course::{Form, Prediction};
use litemap::LiteMap;
use messages::tr;
use player::{GoalState, LessonRunner, Page};
use yew::{AttrValue, Callback, Component, Context, ContextHandle, Html, Properties, classes, html};

use super::frame::Frame;
use super::goal_card::help;
use super::handle::{LessonHandle, Move, Wait};
use super::history::history;
use super::question::Question;
use super::text::{return_note, text};
use super::waiting::Waiting;
use crate::icons::Icon;
use crate::language::Languages;
use course::guess::{Edit, Guess};

/// What the button does when the lesson is over.
#[derive(Clone, Debug, PartialEq)]
pub struct Onward {
    pub label: AttrValue,
    pub onclick: Callback<()>,
}

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct StepCardProps {
    /// Give the card a new `key` when this changes.
    pub lesson: LessonHandle,
    /// Receives the `show:` name under the pointer or the focus.
    #[prop_or_default]
    pub onhighlight: Callback<Option<AttrValue>>,
    /// The button at the end; without one it starts the lesson again.
    #[prop_or_default]
    pub onward: Option<Onward>,
    /// In a widget the card is no landmark, because a page may have several widgets.
    #[prop_or_default]
    pub is_embedded: bool,
    /// Shown above the text.
    #[prop_or_default]
    pub preface: Html,
    /// A closing page, shown after the last step.
    #[prop_or_default]
    pub children: Html,
}

/// What a [`StepCard`] reacts to.
pub enum Message {
    /// The lesson's state changed.
    Changed,
    /// The widget's language changed.
    Languages(Languages),
    /// The main button was pressed.
    Next,
    /// The back button was pressed.
    Back,
    /// The answer to the open question was edited.
    Edit(Edit),
}

/// The current step.
pub struct StepCard {
    page: Rc<Page>,
    /// By prediction id, so that going back loses nothing.
    guesses: LiteMap<String, Guess>,
    /// The question that was answered last. Its guess stays on screen until the next step is there.
    answered: Option<String>,
    is_waiting: bool,
    shows_closing: bool,
    frame: Frame,
    languages: Languages,
    _context: Option<ContextHandle<Languages>>,
    _watcher: Rc<dyn Fn()>,
}

impl Component for StepCard {
    type Message = Message;
    type Properties = StepCardProps;

    fn create(ctx: &Context<Self>) -> StepCard {
        let link = ctx.link().clone();
        let watcher: Rc<dyn Fn()> = Rc::new(move || link.send_message(Message::Changed));
        ctx.props().lesson.watch(&watcher);
        let (languages, _context) = ctx.link().context(ctx.link().callback(Message::Languages)).unzip();
        StepCard {
            page: ctx.props().lesson.page(),
            guesses: LiteMap::new(),
            answered: None,
            is_waiting: false,
            shows_closing: false,
            frame: Frame::default(),
            languages: languages.unwrap_or_default(),
            _context,
            _watcher: watcher,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        let (lesson, _language) = (&ctx.props().lesson, self.languages.widget.enter());
        self.frame.note_focus();
        let before = self.place();
        if matches!(message, Message::Next | Message::Back) {
            // What a button does depends on where the last press has led.
            lesson.session().finish_work();
        }
        self.follow(lesson);
        match message {
            Message::Changed => {}
            Message::Languages(languages) => self.languages = languages,
            // An impatient second press must not give away a goal that has not been on screen.
            Message::Next if self.place() != before && self.page.goal.as_ref().is_some_and(|goal| !goal.is_over()) => {}
            Message::Next => self.next(ctx.props()),
            Message::Back if self.shows_closing => self.shows_closing = false,
            Message::Back if self.page.can_go_back => lesson.take(Move::Back),
            Message::Back => {}
            Message::Edit(edit) => {
                if let Some(id) = &self.page.question {
                    self.guesses.entry(id.clone()).or_default().edit(edit);
                }
            }
        }
        self.follow(lesson);
        self.frame.has_new_text |= self.place() != before;
        true
    }

    fn changed(&mut self, _: &Context<Self>, _: &StepCardProps) -> bool {
        self.frame.note_focus();
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let _language = self.languages.widget.enter();
        let (page, lesson) = (&self.page, &ctx.props().lesson);
        let goal = page.goal.as_ref().filter(|_| page.question.is_none() && !self.shows_closing);
        let is_open = goal.is_some_and(|goal| !goal.is_over());
        let is_turn = goal.is_some_and(|goal| goal.state == GoalState::Open);
        let is_primary = !is_open && self.guess().is_none_or(|guess| !guess.is_empty());
        let has_history = !ctx.props().is_embedded && !self.shows_closing;
        let history = has_history.then(|| history(lesson, goal.map_or(&[], |goal| &goal.tries)));
        let can_go_back = page.can_go_back || self.shows_closing;
        html! {
            <section class={classes!("step", is_open.then_some("has-goal"), is_turn.then_some("has-turn"))} part="steps" aria-label={tr!("Lesson step")} ref={self.frame.root.clone()}
                data-act={page.act.clone()} data-step={page.step.clone()} data-state={self.state_name()}
                role={ctx.props().is_embedded.then_some("group")}>
                { meter(page, self.shows_closing) }
                <div class="step-text" role="group" aria-label={tr!("Step text")} tabindex="0" ref={self.frame.text.clone()}>
                    { ctx.props().preface.clone() }
                    <div aria-live="polite">{ self.content(ctx) }</div>
                </div>
                { history.unwrap_or_default() }
                <Waiting lesson={ctx.props().lesson.clone()} />
                <div class="step-buttons">
                    <button type="button" class="button step-back" aria-label={tr!("Previous step")}
                        aria-disabled={(!can_go_back).then_some("true")}
                        onclick={ctx.link().callback(|_| Message::Back)}>{ Icon::Back.html() }</button>
                    { goal.map(|goal| help(goal, lesson.handler(LessonRunner::hint), lesson.move_handler(Move::TryAgain))) }
                    <button type="button" class={classes!("button", is_primary.then_some("primary"), "step-next")}
                        ref={self.frame.button.clone()} aria-busy={self.is_waiting.then_some("true")}
                        onclick={ctx.link().callback(|_| Message::Next)}>
                        <span>{ self.label(ctx.props()) }</span>{ Icon::Forward.html() }
                        // Every goal has the same labels, and the focus stays here from one to the next.
                        if goal.is_some() { <span class="hidden-visually">{ format!(" {}", tr!("(step {step})", step = page.number)) }</span> }
                    </button>
                </div>
            </section>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        self.frame.rendered();
    }
}

impl StepCard {
    fn follow(&mut self, lesson: &LessonHandle) {
        let page = lesson.page();
        self.shows_closing &= page.next.is_none() && (&page.act, &page.step) == (&self.page.act, &self.page.step);
        self.page = page;
        self.is_waiting = matches!(lesson.state().wait, Some(Wait::Simulation | Wait::Download(_)));
        if let Some(id) = self.answered.take_if(|_| !self.is_waiting) {
            self.guesses.remove(&id);
        }
    }

    /// Changes when other text replaces the current one.
    fn place(&self) -> (String, Option<String>, Option<String>, bool) {
        (self.page.act.clone(), self.page.step.clone(), self.page.question.clone(), self.shows_closing)
    }

    fn state_name(&self) -> &'static str {
        match &*self.page {
            _ if self.is_waiting => "running",
            _ if self.shows_closing => "end",
            Page { question: Some(_), .. } => "question",
            Page { is_running: true, .. } => "running",
            Page { goal: Some(goal), .. } if goal.state == GoalState::Showing => "running",
            _ => "resting",
        }
    }

    fn guess(&self) -> Option<Guess> {
        self.page.question.as_ref().map(|id| self.guesses.get(id).cloned().unwrap_or_default())
    }

    fn has_closing_ahead(&self, props: &StepCardProps) -> bool {
        !self.shows_closing && props.children != Html::default()
    }

    fn label(&self, props: &StepCardProps) -> AttrValue {
        match (self.guess(), &self.page.next, &props.onward) {
            (Some(guess), ..) if guess.is_empty() => tr!("Skip the question").into(),
            (Some(_), ..) => tr!("Check my answer").into(),
            (None, Some(label), _) => label.clone().into(),
            _ if self.has_closing_ahead(props) => tr!("Wrap up").into(),
            (None, None, Some(onward)) => onward.label.clone(),
            (None, None, None) => tr!("Start again").into(),
        }
    }

    fn next(&mut self, props: &StepCardProps) {
        let lesson = &props.lesson;
        if let Some((prediction, form)) = asked(lesson, &self.page) {
            let guess = self.guesses.entry(prediction.id.clone()).or_default();
            match guess.answer(&form) {
                Ok(answer) => {
                    self.answered = Some(prediction.id.clone());
                    lesson.take(Move::Answer(prediction.id, answer));
                }
                Err(error) => guess.error = Some(error),
            }
        } else if self.page.next.is_some() {
            lesson.take(Move::Next);
        } else if self.has_closing_ahead(props) {
            if let Some(id) = self.page.step.as_ref().filter(|_| !self.page.is_finished && self.page.goal.is_none()) {
                // Skips to the end of the step, which completes it. The id is the runner's own, so it is known.
                let _ = lesson.apply(|runner, player| runner.open_step(player, id));
            }
            self.shows_closing = true;
        } else if let Some(onward) = &props.onward {
            onward.onclick.emit(());
        } else {
            lesson.apply(LessonRunner::forget);
        }
    }

    fn content(&self, ctx: &Context<Self>) -> Html {
        let (StepCardProps { lesson, onhighlight, children, .. }, page) = (ctx.props(), &self.page);
        if self.shows_closing {
            return children.clone();
        }
        if let (Some((prediction, form)), Some(guess)) = (asked(lesson, page), self.guess()) {
            let (onedit, onsubmit) = (ctx.link().callback(Message::Edit), ctx.link().callback(|()| Message::Next));
            return html! {
                <div key="question">
                    <h2>{ tr!("Make a prediction") }</h2>
                    { return_note(page) }
                    <Question text={prediction.question} {form} {guess} {onedit} {onsubmit} />
                </div>
            };
        }
        text(lesson, page, onhighlight, self.languages.author.as_ref())
    }
}

/// The prediction that is being asked, and the kind of answer that it takes under the current settings.
fn asked(lesson: &LessonHandle, page: &Page) -> Option<(Prediction, Form)> {
    lesson.read(|runner, player| {
        let prediction = runner.lesson().prediction(page.question.as_ref()?)?;
        Some((prediction.clone(), prediction.form(player.timeline(0).scenario())))
    })
}

fn meter(page: &Page, is_over: bool) -> Html {
    let text = match page.number {
        _ if is_over => tr!("Finished" as "lesson").to_owned(),
        0 => tr!("Introduction").to_owned(),
        number => tr!("Step {step} of {steps}", step = number, steps = page.count),
    };
    let pip = |number: usize| html! { <i class={classes!((number <= page.number).then_some("on"))} /> };
    html! { <p class="step-meter"><span>{ text }</span>{ for (1..=page.count).map(pip) }</p> }
}
