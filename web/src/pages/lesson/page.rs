//! Lays out an open lesson: title, step and settings beside the picture, or around it on a phone.

use std::cell::RefCell;
use std::rc::Rc;

use course::Index;
use course::index::TOUR;
use engine::Scenario;
use picture::Action;
use player::{GoalState, LessonRunner};
use ui::drawer::{DrawerAction, DrawerState, Tab};
use ui::figure::{Figure, Legend, Offered, Refusal, TimeBar, ViewTabs};
use ui::icons::Icon;
use ui::lesson::drawer::Drawer;
use ui::lesson::handle::{LessonHandle, use_lesson};
use ui::lesson::progress;
use ui::lesson::step::StepCard;
use ui::notices::Notices;
use ui::router::{AddressBar, Location};
use yew::{
    AttrValue, Html, Properties, classes, component, hook, html, use_callback, use_effect_with, use_node_ref,
    use_reducer_eq, use_state, use_state_eq,
};

use super::closing::{Closing, act_counter, onward};
use super::load::Loaded;
use super::sidebar::{Expansion, Sidebar};
use super::{address, reload, sharing};

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct LessonViewProps {
    /// The view closes the lesson when it unmounts.
    pub loaded: Loaded,
}

/// The whole page below the site's header.
#[component]
pub fn LessonView(props: &LessonViewProps) -> Html {
    let Loaded { lesson, index, notices } = &props.loaded;
    let state = use_lesson(lesson);
    use_page_effects(lesson);
    let highlight = use_state_eq(|| None::<AttrValue>);
    let notices = use_state(|| notices.clone());
    let (drawer, sidebar) = (use_reducer_eq(DrawerState::default), use_reducer_eq(Expansion::default));
    let settings_button = use_node_ref();
    let onhighlight = use_callback(highlight.setter(), |name, highlight| highlight.set(name));
    let ondismiss = use_callback(notices.setter(), |(), notices| notices.set(Vec::new()));
    let on_action =
        use_callback(lesson.clone(), |action: Action, lesson| lesson.perform(&action).map_err(Refusal::from));
    let on_toggle_play = use_callback(lesson.clone(), |(), lesson| lesson.handler(LessonRunner::toggle_play).emit(()));
    let onfineprint =
        use_callback(drawer.dispatcher(), |(), drawer| drawer.dispatch(DrawerAction::Toggle(Tab::FinePrint)));
    let ondrawer = use_callback(drawer.dispatcher(), |_, drawer| drawer.dispatch(DrawerAction::Flip));
    let onsettings = use_callback(sidebar.dispatcher(), |_, sidebar| sidebar.dispatch(None));
    let (slug, title) = lesson.read(|runner, _| (runner.lesson().slug.clone(), runner.lesson().title.clone()));
    let preface = html! { <><Notices notices={(*notices).clone()} {ondismiss} />{ act_counter(lesson) }</> };
    let session = lesson.session();
    let offered = Offered::First(lesson.read(|runner, player| runner.views(player)).into());
    html! {
        <article class={classes!("lesson", sidebar.is_open.then_some("shows-settings"))}>
            <header class="lesson-head">
                <a class="lesson-crumb" href="#/">{ Icon::Back.html() }<span>{ crumb(index, &slug) }</span></a>
                <h1>{ &title }</h1>
                <div class="lesson-head-tools">
                    <ViewTabs session={session.clone()} offered={offered.clone()} compact=true />
                    <button type="button" class="icon" aria-label="Panels" aria-expanded={drawer.open.is_some().to_string()}
                        onclick={ondrawer}>{ Icon::Drawer.html() }</button>
                    <button type="button" class="icon" aria-label="Settings" aria-expanded={sidebar.is_open.to_string()}
                        ref={settings_button.clone()} onclick={onsettings}>{ Icon::Settings.html() }</button>
                </div>
            </header>
            <StepCard lesson={lesson.clone()} {onhighlight} onward={onward(index, &slug)} {preface}>
                <Closing lesson={lesson.clone()} index={index.clone()} {onfineprint} />
            </StepCard>
            <Sidebar lesson={lesson.clone()} expansion={sidebar} opener={settings_button} />
            <section class="lesson-stage figure-card" aria-label={lesson.read(|runner, _| figure_label(runner.scenario()))} data-view={state.view.id()}>
                <div class="figure-bar"><ViewTabs session={session.clone()} {offered} /><Legend session={session.clone()} /></div>
                <Figure session={session.clone()} {on_action} highlight={(*highlight).clone()}
                    label={title.clone()} />
                <TimeBar session={session.clone()} page_keys=true present=true {on_toggle_play} />
                <Drawer lesson={lesson.clone()} state={drawer} />
            </section>
        </article>
    }
}

/// Sets the window's title, stores progress and moves, keeps the address and the crash card's link current, and closes
/// the lesson on unmount.
#[hook]
fn use_page_effects(lesson: &LessonHandle) {
    use_effect_with(lesson.clone(), |lesson| {
        if let Some(document) = web_sys::window().and_then(|window| window.document()) {
            document.set_title(&lesson.read(|runner, _| format!("{} · Logarium", runner.lesson().title)));
        }
        lesson.on_event(|lesson, _| lesson.read(|runner, _| progress::save(runner)));
        let (watched, shown) = (lesson.clone(), RefCell::new(lesson.page()));
        let here = Rc::new(RefCell::new(Location::current()));
        let keeper = reload::Keeper::new(lesson, Rc::clone(&here));
        let watcher: Rc<dyn Fn()> = Rc::new(move || {
            let (before, page) = (shown.replace(watched.page()), watched.page());
            if (&before.act, &before.step) != (&page.act, &page.step) {
                watched.read(|runner, _| address::follow(runner));
                here.replace(Location::current());
            }
            if before.goal != page.goal && page.goal.as_ref().is_some_and(|goal| goal.state == GoalState::Met) {
                watched.read(|runner, _| progress::save_goal(runner));
            }
        });
        lesson.watch(&watcher);
        let (lesson, subscription) = (lesson.clone(), sharing::keep_for_crash(lesson));
        move || {
            drop((subscription, watcher));
            drop(keeper);
            lesson.close();
        }
    });
}

/// Tells a screen reader who is writing, because not every view draws the producers.
fn figure_label(scenario: &Scenario) -> String {
    let producers: Vec<_> = scenario.producers.iter().map(|producer| producer.name.clone()).collect();
    match producers.len() {
        0 => "Simulation".to_owned(),
        1 => format!("Simulation with the producer {}", producers[0]),
        _ => format!("Simulation with the producers {}", producers.join(", ")),
    }
}

/// Such as "Transactions · Lesson 2 of 8".
pub(crate) fn crumb(index: &Index, slug: &str) -> String {
    if let Some(stop) = address::tour_stop(slug) {
        return format!("20-minute tour · Lesson {} of {}", stop + 1, TOUR.len());
    }
    let Some((group, _)) = index.listed().find(|(_, entry)| entry.slug == slug) else { return "Course".to_owned() };
    let number = group.lessons.iter().take_while(|entry| entry.slug != slug).count() + 1;
    format!("{} · Lesson\u{a0}{number}\u{a0}of\u{a0}{}", group.title, group.lessons.len())
}
