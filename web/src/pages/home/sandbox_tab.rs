//! A tab with a run to play with. It loads when it is first opened, and keeps its run while another tab is open.

use std::rc::Rc;

use engine::InputError;
use player::{HomeTab, LessonRunner, Player, Sandbox};
use ui::figure::{Figure, Refusal, icon};
use ui::lesson::handle::LessonHandle;
use ui::loading::{prefetch, shipped};
use ui::session::{Rate, use_selector};
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::{
    Html, MouseEvent, Properties, TargetCast, component, html, use_callback, use_effect_with, use_memo, use_state,
};

enum State {
    Unopened,
    Loading,
    Running(LessonHandle),
    Failed(InputError),
}

impl Drop for State {
    fn drop(&mut self) {
        if let State::Running(lesson) = self {
            lesson.close();
        }
    }
}

async fn load(sandbox: &'static Sandbox) -> Result<LessonHandle, InputError> {
    let opening = HomeTab::new(sandbox).opening(shipped::scenario(sandbox.scenario).await?);
    prefetch::load_for(&opening).await?;
    LessonHandle::open_in_slices(opening).await
}

/// The entry point of [`ui::loading::parts::Part::Tab`].
pub fn tab(sandbox: &'static Sandbox, is_open: bool) -> Html {
    html! { <SandboxTab {sandbox} {is_open} /> }
}

#[derive(PartialEq, Properties)]
struct SandboxTabProps {
    sandbox: &'static Sandbox,
    is_open: bool,
}

/// A closed tab has no figure, and without a figure on screen a session stands still.
#[component]
fn SandboxTab(&SandboxTabProps { sandbox, is_open }: &SandboxTabProps) -> Html {
    let state = use_state(|| State::Unopened);
    let (setter, retry) = (state.setter(), state.setter());
    use_effect_with(is_open && matches!(*state, State::Unopened), move |&is_wanted| {
        if is_wanted {
            setter.set(State::Loading);
            spawn_local(async move { setter.set(load(sandbox).await.map_or_else(State::Failed, State::Running)) });
        }
    });
    match &*state {
        _ if !is_open => Html::default(),
        State::Running(lesson) => html! { <Run lesson={lesson.clone()} {sandbox} /> },
        State::Failed(error) => html! {
            <div class="part-waiting" role="alert">
                <p>{ error.to_string() }</p>
                <button type="button" class="button" onclick={move |_| retry.set(State::Unopened)}>{ "Try again" }</button>
            </div>
        },
        _ => html! { <p class="showcase-note" role="status">{ "Loading the simulation …" }</p> },
    }
}

#[derive(PartialEq, Properties)]
struct RunProps {
    lesson: LessonHandle,
    sandbox: &'static Sandbox,
}

#[component]
fn Run(RunProps { lesson, sandbox }: &RunProps) -> Html {
    let is_playing = use_selector(lesson.session(), Rate::Frame, |session| session.read(Player::is_playing));
    let (path, verb) = if is_playing { ("M5.5 3v10M10.5 3v10", "Pause") } else { ("M4.5 2.5v11l9-5.5z", "Play") };
    let onclick = lesson.handler(LessonRunner::toggle_play);
    let tab = use_memo((), |()| HomeTab::new(sandbox));
    let is_rewound = use_state(|| false);
    let shown = Rc::clone(&tab);
    let set_rewound = is_rewound.setter();
    use_effect_with(lesson.clone(), move |lesson| {
        lesson.apply_in_slices(async move |runner: &mut LessonRunner, player: &mut Player| {
            shown.show(runner, player).await;
        });
        lesson.session().after_work(move || set_rewound.set(true));
    });
    let on_action = use_callback(lesson.clone(), move |action, lesson| {
        let tab = Rc::clone(&tab);
        let perform =
            async move |runner: &mut LessonRunner, player: &mut Player| tab.perform(runner, player, &action).await;
        lesson.try_at_first(perform).map_err(Refusal::from)
    });
    // A control with an action is left to `on_action`, because a switch starts a replay of its own.
    let interrupt = use_callback(lesson.clone(), |event: MouseEvent, lesson| {
        let target = event.target_dyn_into::<Element>();
        if target.and_then(|target| target.closest(".picture-svg, [aria-haspopup]").ok()?).is_some() {
            lesson.session().apply(Player::skip_replay);
        }
    });
    html! {
        <>
            <button type="button" class="showcase-play" aria-label={verb} title={verb} {onclick}>{ icon(path) }</button>
            <div class="showcase-run" onclick={interrupt}>
                // Until the run has been rewound, the figure would show the end of the animation.
                if *is_rewound {
                    <Figure session={lesson.session().clone()} {on_action} label={sandbox.title} />
                }
            </div>
        </>
    }
}
