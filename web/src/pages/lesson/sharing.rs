//! Sharing an open lesson: its Share dialog, and its links for the playground and the crash card.

use std::cell::RefCell;

use course::{LinkScenario, LinkWriter, Shared};
use player::{LessonRunner, Player};
use playground::embed::Embed;
use ui::figure::export::picture_of;
use ui::icons::Icon;
use ui::lesson::handle::LessonHandle;
use ui::loading::opening::write_link;
use ui::loading::parts::{Part, lazy};
use ui::router::{Location, Route};
use ui::session::{Rate, Subscription, use_session};
use ui::share;
use yew::{
    AttrValue, Callback, Html, Properties, UseStateHandle, component, html, use_memo, use_mut_ref, use_state_eq,
};

use crate::pages::share::{Embedded, Link, ShareDialog};
use crate::pages::tables;

/// The link to what is on screen now.
pub fn link(lesson: &LessonHandle, writer: &mut LinkWriter) -> String {
    lesson.read(|runner, player| {
        let head = Shared {
            lesson: Some(runner.lesson().slug.clone()),
            act: Some(runner.act().id.clone()),
            step: lesson.page().step.clone(),
            view: player.view().id_in_link(),
            focus: player.subject().focus.clone(),
            settings: runner.settings().clone(),
            ..Shared::new(LinkScenario::Name(runner.act().scenario.clone()))
        };
        if !runner.lesson().is_own {
            return write_link(writer, head, player);
        }
        // A link cannot name a teacher's file, so it holds the scenario and opens in the playground.
        let scenario = LinkScenario::Full(Box::new(runner.scenario().clone()));
        write_link(writer, Shared { scenario, lesson: None, act: None, step: None, ..head }, player)
    })
}

/// Keeps the crash card's link current: every few seconds while playing, and at once while paused.
pub fn keep_for_crash(lesson: &LessonHandle) -> Subscription {
    let (watched, writer) = (lesson.clone(), RefCell::default());
    let keep = move || share::keep(&link(&watched, &mut writer.borrow_mut()));
    // The session's first frame may be over already.
    keep();
    lesson.session().listen(Rate::Speech, move |_| keep())
}

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct SharingProps {
    pub lesson: LessonHandle,
}

/// A link that continues the current run in the playground.
#[component]
pub fn PlaygroundLink(props: &SharingProps) -> Html {
    use_session(props.lesson.session(), Rate::Speech);
    let writer = use_mut_ref(LinkWriter::default);
    let href = Location::new(Route::Play).with("link", link(&props.lesson, &mut writer.borrow_mut())).to_string();
    html! { <a class="text-link" {href}>{ "Open in playground" }</a> }
}

/// Pauses the lesson and opens the Share dialog, whose code is loaded then.
#[component]
pub fn ShareButton(props: &SharingProps) -> Html {
    let is_open = use_state_eq(|| false);
    let typed_title = use_state_eq(AttrValue::default);
    let (session, opener, closer) = (props.lesson.session().clone(), is_open.setter(), is_open.setter());
    let onclick = move |_| {
        session.apply(Player::pause);
        opener.set(true);
    };
    let onclose = Callback::from(move |()| closer.set(false));
    let dialog = LessonDialogProps { lesson: props.lesson.clone(), typed_title, onclose };
    html! {
        <>
            <button type="button" class="tool lesson-share" aria-haspopup="dialog" {onclick}>{ Icon::Share.html() }{ "Share" }</button>
            if *is_open { { lazy(Part::Tools, move || (tables::tools().share_lesson)(dialog.clone())) } }
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct LessonDialogProps {
    pub lesson: LessonHandle,
    pub typed_title: UseStateHandle<AttrValue>,
    pub onclose: Callback<()>,
}

/// Shares what is on screen when it opens. Only the table of [`Part::Tools`] may refer to it.
#[component]
pub fn LessonDialog(LessonDialogProps { lesson, typed_title, onclose }: &LessonDialogProps) -> Html {
    let (name, is_own) = lesson.read(|runner, _| (runner.lesson().slug.clone(), runner.lesson().is_own));
    let shared = use_memo((), |()| {
        let link = link(lesson, &mut LinkWriter::default());
        let (title, opens) = if is_own {
            ("Link to edit", "It opens this run in the playground.")
        } else {
            ("Link to the course", "It opens this step at this moment, with the other lessons.")
        };
        let fragment = Location::new(Route::Shared(link.clone())).to_string();
        let readable = lesson.read(Embed::of_lesson).filter(|_| !is_own).map(|Embed(attributes)| attributes);
        let mut embedded = Embedded::widget(readable.unwrap_or(vec![("link", link)]));

        // Whoever shares a lesson from its first step means all of it.
        if let Embedded::Widget(choices) = &mut embedded
            && !choices.lesson.is_empty()
            && lesson.read(|runner, _| is_at_first_step(runner))
        {
            choices.set_act("");
        }
        (Link { fragment, title, opens }, embedded)
    });
    let (link, embedded) = (*shared).clone();
    let session = lesson.session().clone();
    let image = Callback::from(move |()| Some(picture_of(&session)));
    html! { <ShareDialog {embedded} typed_title={typed_title.clone()} {name} link={Some(link)} image={Some(image)} onclose={onclose.clone()} /> }
}

fn is_at_first_step(runner: &LessonRunner) -> bool {
    let lesson = runner.lesson();
    let has_several_acts = lesson.acts.iter().filter(|act| !act.deeper).count() > 1;
    let first = lesson.main_path().next().map(|step| &step.id);
    has_several_acts && runner.step().map(|step| &step.id) == first
}
