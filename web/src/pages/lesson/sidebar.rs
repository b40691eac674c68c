//! The settings below a step: two in view, and behind "More settings" the rest, the list of acts and the tools.

use std::rc::Rc;

use course::{Control, Lesson};
use player::{LessonRunner, Player};
use presentation::settings::{applies_to, comparison};
use ui::icons::Icon;
use ui::lesson::handle::{LessonHandle, Move, use_lesson};
use ui::lesson::progress;
use ui::lesson::question::{former_verdict, verdict};
use ui::lesson::settings::SettingFields;
use web_sys::HtmlElement;
use yew::{
    Callback, Html, KeyboardEvent, NodeRef, Properties, Reducible, UseReducerHandle, component, html, use_node_ref,
};

use super::closing::act_item;
use super::sharing::{PlaygroundLink, ShareButton};

/// The number of settings that are visible without "More settings".
const VISIBLE_MAX: usize = 2;

/// Whether "More settings" is open. The action `None` toggles it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Expansion {
    pub is_open: bool,
}

impl Reducible for Expansion {
    type Action = Option<bool>;

    fn reduce(self: Rc<Self>, wanted: Option<bool>) -> Rc<Self> {
        Rc::new(Expansion { is_open: wanted.unwrap_or(!self.is_open) })
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct SidebarProps {
    pub lesson: LessonHandle,
    /// Whether everything is shown.
    pub expansion: UseReducerHandle<Expansion>,
    /// The button that opens it on a phone, where it is hidden while closed.
    pub opener: NodeRef,
}

/// The settings and tools.
#[component]
pub fn Sidebar(props: &SidebarProps) -> Html {
    let SidebarProps { lesson, expansion, opener } = props;
    use_lesson(lesson);
    let toggle = use_node_ref();
    let onclose = {
        let (expansion, buttons) = (expansion.dispatcher(), [toggle.clone(), opener.clone()]);
        Callback::from(move |()| {
            expansion.dispatch(Some(false));
            // The phone's button takes the focus only where it is displayed.
            buttons.iter().filter_map(NodeRef::cast::<HtmlElement>).for_each(|button| drop(button.focus()));
        })
    };
    let onkeydown = onclose.filter_reform(|event: KeyboardEvent| (event.key() == "Escape").then_some(()));
    let ontoggle = if expansion.is_open {
        onclose.reform(|_| ())
    } else {
        let expansion = expansion.dispatcher();
        Callback::from(move |_| expansion.dispatch(Some(true)))
    };
    let (visible, rest) = lesson.read(controls);
    html! {
        <section class="lesson-settings" aria-label="Settings and tools" onkeydown={move |event| _ = onkeydown.emit(event)}>
            <SettingFields lesson={lesson.clone()} controls={visible} />
            <div class="settings-bar">
                <button type="button" class="tool" aria-expanded={expansion.is_open.to_string()} ref={toggle} onclick={ontoggle}>
                    { Icon::Settings.html() }{ if expansion.is_open { "Fewer settings" } else { "More settings" } }
                </button>
                <ShareButton lesson={lesson.clone()} />
            </div>
            <div class="more-settings" hidden={!expansion.is_open}>
                if expansion.is_open {
                    <SettingFields lesson={lesson.clone()} controls={rest} />
                    { tools(lesson, &onclose) }
                }
                { lesson.read(|runner, _| outline(lesson, runner, &onclose)) }
            </div>
        </section>
    }
}

/// The controls that are always visible, and the others.
pub(crate) fn controls(runner: &LessonRunner, player: &Player) -> (Rc<[Control]>, Rc<[Control]>) {
    let mut visible: Vec<Control> = runner
        .panel_controls(player)
        .into_iter()
        .filter(|control| applies_to(&control.setting, runner.scenario()))
        .cloned()
        .collect();
    // A goal has its settings in the picture or in its card.
    let is_goal = runner.step().is_some_and(|step| step.goal.is_some());
    let mut rest = visible.split_off(if is_goal { 0 } else { visible.len().min(VISIBLE_MAX) });
    if runner.lesson().control("compare").is_none() {
        rest.push(comparison(runner.settings(), runner.scenario()));
    }
    (visible.into(), rest.into())
}

fn tools(lesson: &LessonHandle, onclose: &Callback<()>) -> Html {
    let onforget = {
        let (lesson, onclose) = (lesson.clone(), onclose.clone());
        Callback::from(move |_| {
            lesson.read(|runner, _| progress::forget(runner));
            lesson.apply(LessonRunner::forget);
            onclose.emit(());
        })
    };
    html! {
        <div class="lesson-tools">
            <button type="button" class="text-link" onclick={lesson.move_handler(Move::Reset)}>{ "Reset the settings" }</button>
            <PlaygroundLink lesson={lesson.clone()} />
            <button type="button" class="text-link" data-present="">{ "Present" }</button>
            <button type="button" class="text-link" onclick={onforget}>{ "Start the lesson again" }</button>
        </div>
    }
}

/// The acts, the progress in them and the results of the predictions made so far.
fn outline(lesson: &LessonHandle, runner: &LessonRunner, onclose: &Callback<()>) -> Html {
    let Lesson { slug, acts, predictions, .. } = &**runner.lesson();
    let acts = || acts.iter().filter(|act| act.is_listed());
    let steps = || acts().flat_map(|act| &act.steps);
    let completed = steps().filter(|step| runner.progress().is_complete(slug, &step.id)).count();
    let (goals, stored) = (steps().filter(|step| step.goal.is_some()).count(), progress::goals());
    let met = steps().filter(|step| !runner.lesson().is_own && stored.is_complete(slug, &step.id)).count();
    let is_made = |id: &str| runner.verdicts().of(slug, id).is_some();
    let current = predictions.iter().filter(|one| is_made(&one.id)).map(|one| verdict(runner, &one.id));
    let former = runner.former_questions().iter().filter(|one| is_made(&one.id)).map(|one| former_verdict(runner, one));
    let made: Vec<Html> = current.chain(former).collect();
    html! {
        <>
            <h2>{ "In this lesson" }<span>{ format!("{completed} of {} steps done", steps().count()) }</span></h2>
            <ul class="acts">{ for acts().map(|act| act_item(lesson, runner, act, onclose)) }</ul>
            if met > 0 { <h2>{ "Goals" }<span>{ format!("{met} of {goals} solved by you") }</span></h2> }
            if !made.is_empty() {
                <h2>{ "Your predictions" }</h2>
                <div>{ for made }</div>
            }
        </>
    }
}
