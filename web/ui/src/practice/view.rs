//! The parts of an open item: its card, a challenge's checks, and the picture. The page and the widget lay them out.

use std::rc::Rc;

use course::Panel;
use picture::Action;
use yew::{Callback, Html, Properties, UseReducerHandle, classes, component, html, use_reducer};

use super::challenge::{ChallengeCard, checks};
use super::handle::{PracticeHandle, Task};
use super::incident::evidence_bar;
use super::prompt::PromptCard;
use super::quiz::QuizCard;
use crate::drawer::{DrawerState, Tab};
use crate::figure::{BarParts, Figure, Legend, Offered, Refusal, TimeBar, ViewTabs};
use crate::lesson::drawer::Drawer;
use crate::lesson::handle::LessonHandle;
use crate::lesson::step::Onward;

/// Properties of [`PracticeView`] and of the cards.
#[derive(Clone, PartialEq, Properties)]
pub struct PracticeViewProps {
    pub handle: PracticeHandle,
    /// Changes when the item's state does.
    pub revision: u32,
    /// Where the button leads at the end. A widget has none, and starts again instead.
    #[prop_or_default]
    pub onward: Option<Onward>,
}

impl PracticeViewProps {
    /// Whether this is a widget.
    pub(super) fn is_embedded(&self) -> bool {
        self.onward.is_none()
    }

    /// The button at the end.
    pub(super) fn last_button(&self) -> Onward {
        let handle = self.handle.clone();
        let restart = || Onward { label: "Start again".into(), onclick: Callback::from(move |()| handle.restart()) };
        self.onward.clone().unwrap_or_else(restart)
    }
}

/// Everything below the title.
#[component]
pub fn PracticeView(props: &PracticeViewProps) -> Html {
    let handle = &props.handle;
    let drawer = use_reducer(DrawerState::default);
    let (card, strip) = match &*handle.task() {
        Task::Quiz(_) => (html! { <QuizCard ..props.clone() /> }, None),
        Task::Challenge(attempt) => (html! { <ChallengeCard ..props.clone() /> }, Some(checks(handle, attempt))),
        Task::Prompt => (html! { <PromptCard ..props.clone() /> }, None),
    };
    html! { <>{ card }{ strip }{ handle.lesson().map(|lesson| figure_section(props, &lesson, &drawer)) }</> }
}

/// While a question is open there is no time bar and no other view, because they would give the answer away.
fn figure_section(props: &PracticeViewProps, lesson: &LessonHandle, drawer: &UseReducerHandle<DrawerState>) -> Html {
    let item = props.handle.item();
    let (handle, session, is_embedded) = (&props.handle, lesson.session(), props.is_embedded());
    let (is_asking, story) = match &*handle.task() {
        Task::Quiz(quiz) => (quiz.verdict().is_none(), None),
        Task::Challenge(attempt) => {
            (false, attempt.watched().map(|test| (attempt.passes(test), attempt.challenge().tests[test].story.clone())))
        }
        Task::Prompt => (false, None),
    };
    let (acting, playing, leaving) = (lesson.clone(), lesson.clone(), handle.clone());
    let on_action = Callback::from(move |action: Action| acting.perform(&action).map_err(Refusal::from));
    let on_toggle_play = Callback::from(move |()| playing.toggle_play());
    let panels = item.challenge.as_ref().map(|challenge| challenge.panels.clone());
    let tabs: Rc<[Tab]> = match panels {
        Some(panels) if is_embedded => {
            panels.into_iter().map(Tab::Panel).chain(item.incident.is_some().then_some(Tab::Inspector)).collect()
        }
        Some(panels) => {
            let own = panels.into_iter().filter(|panel| *panel != Panel::Terminal).map(Tab::Panel);
            own.chain([Tab::Panel(Panel::Terminal), Tab::Events, Tab::Configs, Tab::Inspector]).collect()
        }
        None if is_embedded || is_asking => Rc::default(),
        None => [Tab::Events, Tab::Inspector].into(),
    };
    let offered = Offered::First(lesson.read(|runner, player| runner.views(player)).into());
    let parts = BarParts { help: !is_embedded, branches: false, ..BarParts::ALL };
    let place = if is_embedded { classes!("widget-stage") } else { classes!("lesson-stage", "figure-card") };
    html! {
        <section class={classes!(place, "practice-stage")} part="stage" aria-label="Simulation" role={is_embedded.then_some("group")}>
            if let Some(incident) = &item.incident {
                { evidence_bar(handle, incident, session, drawer) }
            } else if let Some((passes, story)) = story {
                <div class="practice-story">
                    <p role="status"><b>{ if passes { "Passing test: " } else { "Failing test: " } }</b>{ story }</p>
                    <button type="button" class="button" onclick={move |_| leaving.watch(None)}>{ "Close the test" }</button>
                </div>
            } else if !is_embedded {
                <div class="figure-bar">
                    if !is_asking { <ViewTabs session={session.clone()} {offered} /> }
                    <Legend session={session.clone()} />
                </div>
            }
            <Figure session={session.clone()} {on_action} offers_why=false label={handle.entry().title.clone()} />
            if is_asking {
                <p class="practice-waiting">{ "Paused until you answer" }</p>
            } else {
                <TimeBar session={session.clone()} {parts} page_keys={!is_embedded} {on_toggle_play} />
            }
            if !tabs.is_empty() { <Drawer lesson={lesson.clone()} {tabs} state={drawer.clone()} /> }
        </section>
    }
}
