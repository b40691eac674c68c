//! A tab that shows a few seconds of a lesson, paused at the moment that makes its point.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use engine::{InputError, Time};
use player::{LessonRunner, Opening, Player};
use wasm_bindgen_futures::spawn_local;
use yew::{Html, Properties, component, html, use_callback, use_effect_with, use_state};

use crate::loading::opening;
use crate::ui::figure::{Figure, icon};
use crate::ui::session::{Rate, Session, use_selector};

/// An excerpt of a lesson's first act. Its text is accurate throughout.
#[derive(Debug, PartialEq, Eq)]
pub struct Clip {
    /// The lesson's slug.
    pub lesson: &'static str,
    /// The step at whose end it opens.
    step: &'static str,
    pub(crate) headline: &'static str,
    pub(crate) detail: &'static str,
    /// The button's label while there is more to play, and at the end.
    pub(crate) finish: &'static str,
    replay: &'static str,
    start: Time,
    end: Time,
}

/// One marker has landed and the other is on its way.
pub const COMMIT: Clip = Clip {
    lesson: "commit-in-two-phases",
    step: "first-marker",
    headline: "A commit is a marker in every partition",
    detail: "A read_committed consumer sees a record only after the marker behind it has landed.",
    finish: "Finish the commit",
    replay: "Replay the commit",
    start: Time::from_millis(1_900),
    end: Time::from_millis(8_000),
};

/// One member has given up a partition that the new member does not own yet.
pub const REBALANCE: Clip = Clip {
    lesson: "consumer-protocol-rebalance",
    step: "b-revokes",
    headline: "A rebalance hands partitions over",
    detail: "When a consumer joins, others give up partitions for it. Nobody reads a partition in between.",
    finish: "Finish the rebalance",
    replay: "Replay the rebalance",
    start: Time::from_millis(15_000),
    end: Time::from_millis(22_000),
};

impl Clip {
    /// The runner only sets up the view, its time axis and its pace. The tab then plays without steps.
    async fn load(&self) -> Result<Player, InputError> {
        let opened = opening::lesson(self.lesson).await?;
        let lesson = opened.lesson.expect("a lesson was asked for");
        let scenarios = [(lesson.acts[opened.act].scenario.clone(), opened.scenario)].into();
        let opening = self.opening(Opening::new(lesson, scenarios));
        crate::loading::prefetch::load_for(&opening).await?;
        Ok(LessonRunner::open(opening)?.1)
    }

    /// Where the clip opens, given the start of its lesson.
    pub(crate) fn opening(&self, start: Opening) -> Opening {
        Opening { step: Some(self.step.to_owned()), adjustable: Some(Vec::new()), ..start }
    }

    fn toggle(&self, player: &mut Player) {
        if player.is_playing() {
            return player.pause();
        }
        if player.now() >= self.end {
            player.seek(self.start);
        }
        player.play_until(self.end);
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct RunTabProps {
    /// Give the tab another `key` with another clip.
    pub clip: &'static Clip,
}

/// The headline, the button and the figure.
#[component]
pub fn RunTab(props: &RunTabProps) -> Html {
    let loaded = use_state(|| None::<Result<Session, InputError>>);
    let setter = loaded.setter();
    use_effect_with(props.clip, move |&clip| {
        let (open, is_gone) = (Rc::new(RefCell::new(None::<Session>)), Rc::new(Cell::new(false)));
        let (opened, has_left) = (Rc::clone(&open), Rc::clone(&is_gone));
        spawn_local(async move {
            let player = clip.load().await;
            if !has_left.get() {
                let session = player.map(Session::new);
                opened.replace(session.clone().ok());
                setter.set(Some(session));
            }
        });
        move || {
            is_gone.set(true);
            open.take().iter().for_each(Session::close);
        }
    });
    let clip = props.clip;
    let session = loaded.as_ref().and_then(|loaded| loaded.as_ref().ok());
    html! {
        <>
            <div class="showcase-head">
                <div><h2>{ clip.headline }</h2><p>{ clip.detail }</p></div>
                if let Some(session) = session { <PlayButton session={session.clone()} {clip} /> }
            </div>
            { match &*loaded {
                None => html! { <p class="showcase-note" role="status">{ "Loading the simulation …" }</p> },
                Some(Ok(session)) => html! { <Figure session={session.clone()} label={clip.headline} /> },
                Some(Err(error)) => html! { <p class="showcase-note field-error" role="alert">{ error.to_string() }</p> },
            } }
        </>
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct PlayButtonProps {
    session: Session,
    clip: &'static Clip,
}

#[component]
fn PlayButton(props: &PlayButtonProps) -> Html {
    let clip = props.clip;
    // The time is selected only at rest, so that playing does not render.
    let paused_at = use_selector(&props.session, Rate::Frame, |session| {
        session.read(|player| (!player.is_playing()).then(|| player.now()))
    });
    let (path, label) = match paused_at {
        None => ("M5.5 3v10M10.5 3v10", "Pause"),
        Some(now) if now < clip.end => ("M4.5 2.5v11l9-5.5z", clip.finish),
        Some(_) => ("M2.5 3v3.5H6M2.9 6.5A5.5 5.5 0 1 1 2.7 9.5", clip.replay),
    };
    let onclick = use_callback(props.clone(), |_, props| props.session.apply(|player| props.clip.toggle(player)));
    html! { <button type="button" class="button primary" {onclick}>{ icon(path) }{ label }</button> }
}
