//! Share links of an open lesson: to copy, to open in the playground, and for the crash card.

use std::cell::RefCell;

use course::{LinkScenario, LinkWriter, Shared};
use playground::embed::Embed;
use ui::controls::copy;
use ui::figure::export::{Attributes, ExportMenu, run_of};
use ui::icons::Icon;
use ui::lesson::handle::{LessonHandle, use_lesson};
use ui::loading::opening::write_link;
use ui::router::{Location, Route};
use ui::session::{Rate, Subscription, use_session};
use ui::share;
use yew::{AttrValue, Callback, Html, Properties, component, html, use_mut_ref, use_state};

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

/// Returns the attributes of a widget that shows what is on screen then.
pub fn embed(lesson: &LessonHandle) -> Callback<(), Attributes> {
    let lesson = lesson.clone();
    Callback::from(move |()| match lesson.read(Embed::of_lesson) {
        Some(Embed(attributes)) if !lesson.read(|runner, _| runner.lesson().is_own) => attributes,
        _ => vec![("link", link(&lesson, &mut LinkWriter::default()))],
    })
}

/// The menu that saves or embeds the picture.
pub fn export_menu(lesson: &LessonHandle) -> Html {
    let (session, name) = (lesson.session().clone(), lesson.read(|runner, _| runner.lesson().slug.clone()));
    let svg = Callback::from(move |theme| session.svg(theme));
    html! {
        <ExportMenu {name} {svg} source={run_of(lesson.session().clone())} embed={embed(lesson)}>
            <button type="button" data-present="">{ "Present" }</button>
        </ExportMenu>
    }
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
    html! { <a class="text-link" {href}>{ "Open in the playground" }</a> }
}

/// A button that copies the link. If the browser refuses, the link is shown for copying by hand.
#[component]
pub fn CopyLink(props: &SharingProps) -> Html {
    let state = use_lesson(&props.lesson);
    // The result holds for the state in which the button was pressed.
    let copied = use_state(|| None);
    let onclick = {
        let (lesson, copied) = (props.lesson.clone(), copied.setter());
        Callback::from(move |_| {
            let address = AttrValue::from(share::absolute(&link(&lesson, &mut LinkWriter::default())));
            let (state, copied) = (lesson.state(), copied.clone());
            copy(&address.clone(), move |worked| copied.set(Some((state, (!worked).then_some(address)))));
        })
    };
    let result = copied.as_ref().filter(|(then, _)| *then == state).map(|(_, refused)| refused);
    html! {
        <>
            <span class="copied" role="status">{ matches!(result, Some(None)).then_some("Copied") }</span>
            <button type="button" class="tool" {onclick}>{ Icon::Link.html() }{ "Copy link" }</button>
            if let Some(Some(address)) = result {
                <label class="field" role="status">
                    { "The browser did not allow copying. Here is the link:" }
                    <input type="text" readonly=true value={address.clone()} />
                </label>
            }
        </>
    }
}
