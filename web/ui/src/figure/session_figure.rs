//! The figure of a running simulation, in whichever view its player shows.

use engine::Time;
use picture::{Action, ViewChange};
use views::View;
use yew::{
    AttrValue, Callback, Html, Properties, classes, component, html, use_callback, use_effect_with, use_memo,
    use_node_ref, use_state_eq,
};

use super::drag::{Dragging, hold_page_under_tiles};
use super::live::Live;
use super::observe::use_seen;
use super::picture_box::PictureBox;
use super::refusal::Refusal;
use super::replay::Previous;
use super::surface::Surface;
use super::why::{self, ConfigEditor, WhyProps};
use super::{OnAction, colors};
use crate::loading::parts::{Part, lazy};
use crate::session::{Rate, Session, use_selector};
use crate::tables;

#[derive(Clone, PartialEq, Properties)]
pub struct FigureProps {
    /// A session has at most one figure at a time.
    pub session: Session,
    /// Carries out every action except seeking. Without it, the player does.
    #[prop_or_default]
    pub on_action: Option<OnAction>,
    /// The name of the items to draw a ring around.
    #[prop_or_default]
    pub highlight: Option<AttrValue>,
    /// Whether the headline may have its "Why?" button, and a record its card.
    #[prop_or(true)]
    pub offers_why: bool,
    /// Lets the user change the config that the "Why?" panel names.
    #[prop_or_default]
    pub config_editor: Option<ConfigEditor>,
    /// What a screen reader calls the figure.
    #[prop_or(AttrValue::Static("Figure"))]
    pub label: AttrValue,
}

/// Fills its parent, which must have a size of its own.
#[component]
pub fn Figure(props: &FigureProps) -> Html {
    let session = &props.session;
    let (view, sides) =
        use_selector(session, Rate::Frame, |session| session.read(|player| (player.view(), player.sides())));
    let is_busy = use_selector(session, Rate::Always, Session::is_busy);
    let node = use_node_ref();
    use_seen(session, &node);
    use_effect_with(node.clone(), |node| node.get().iter().for_each(colors::adopt));
    use_effect_with((node.clone(), view == View::Board), |(node, is_board)| {
        let listener = node.get().filter(|_| *is_board).map(|node| hold_page_under_tiles(&node));
        move || drop(listener)
    });
    let shows_differences = view == View::Cluster && sides > 1 && session.read(|it| it.subject().titles.is_empty());
    let above = shows_differences.then(|| {
        let session = session.clone();
        lazy(Part::Panels, move || (tables::panels().differences)(&session))
    });
    session.set_offers_why(props.offers_why);
    let explained = use_state_eq(|| None::<AttrValue>);
    let is_following = use_selector(session, Rate::Always, |session| session.read(|it| it.followed().is_some()));
    let is_explaining = explained.is_some();
    let onclose = use_callback((session.clone(), explained.setter()), |(), (session, explained)| {
        explained.set(None);
        if session.read(|player| player.followed().is_some()) {
            session.apply(|player| player.set_path(None));
        }
    });
    let inputs = (session.clone(), props.on_action.clone(), explained.setter(), is_explaining);
    let on_action = use_callback(inputs, |action, (session, on_action, explained, is_explaining)| match action {
        Action::View(ViewChange::Show(name, question)) if name == views::WHY => {
            session.apply(|player| {
                player.pause_for_panel();
                player.set_path(None);
            });
            // A second press closes the panel. In compared runs the button is a menu, whose entries only open it.
            let closes = *is_explaining && session.read(|player| player.sides() == 1);
            explained.set((!closes).then(|| question.into()));
            Ok(())
        }
        Action::View(ViewChange::Follow(_)) => {
            explained.set(None);
            perform(session, None, action)
        }
        action => perform(session, on_action.as_ref(), action),
    });
    let has_panel = is_explaining || is_following;
    let why = has_panel.then(|| {
        // A changed config would reach all compared runs.
        let config_editor = if sides == 1 { props.config_editor.clone() } else { None };
        let on_action = on_action.clone();
        why::render(WhyProps {
            session: session.clone(),
            question: (*explained).clone(),
            figure: node.clone(),
            on_action,
            config_editor,
            onclose,
        })
    });
    let props = SessionPictureProps { figure: props.clone(), on_action, is_explaining };
    let picture = lazy(Part::View(view), move || html! { <SessionPicture ..props.clone() /> });
    html! {
        <div class={classes!("figure", has_panel.then_some("explaining"))} data-view={view.id()} aria-busy={is_busy.then_some("true")} ref={node}>
            <Previous session={session.clone()} />
            if let Some(above) = above { <div class="figure-panel">{ above }</div> }
            { picture }
            if let Some(why) = why { { why } }
        </div>
    }
}

/// Seeking and choosing the headline only change what the user looks at, so a lesson must not count them as moves.
fn perform(session: &Session, on_action: Option<&OnAction>, action: Action) -> Result<(), Refusal> {
    // Lessons and widgets know a change of a running producer only as its commands.
    let Some(action) = session.read(|player| player.resolve_library(action)) else { return Ok(()) };
    let chooses_headline = matches!(&action, Action::View(ViewChange::Show(name, _)) if name == views::EXPLANATION);
    match (action, on_action) {
        // The surface has narrowed the axis to the time under the pointer.
        (Action::SeekAlong(time, _), _) => {
            session.apply(|player| player.seek(Time(time)));
            Ok(())
        }
        (action, Some(on_action)) if !chooses_headline => on_action.emit(action),
        (action, _) => session.apply(|player| player.perform(&action)).map_err(Refusal::from),
    }
}

#[derive(Clone, PartialEq, Properties)]
struct SessionPictureProps {
    figure: FigureProps,
    on_action: OnAction,
    /// Whether the "Why?" panel is open.
    is_explaining: bool,
}

#[component]
fn SessionPicture(SessionPictureProps { figure: props, on_action, is_explaining }: &SessionPictureProps) -> Html {
    let session = &props.session;
    let surface = use_memo(session.clone(), |session| {
        let session = session.clone();
        Surface::catching_up(Callback::from(move |()| session.catch_up()))
    });
    let surface = Surface::clone(&surface);
    use_effect_with((session.clone(), surface.clone()), |(session, surface)| {
        let surface = surface.clone();
        surface.set_has_cards(session.read(|player| player.has_cards()));
        let subscription = session.on_frame(move |session| {
            let Some(picture) = session.picture() else { return };
            let (is_animating, selection) =
                session.read(|player| (player.is_animating(), player.subject().selection.clone()));
            session.read(|player| surface.set_records(player.may_explain(), player.followed().cloned()));
            surface.set_factor(session.factor());
            surface.show(&picture, is_animating);
            surface.set_selected(selection.as_deref());
        });
        move || drop(subscription)
    });
    let dragging = use_memo(session.clone(), |session| Dragging::new(session.clone()));
    let on_stage = use_callback(session.clone(), |stage, session| session.set_stage(stage));
    html! {
        <>
            <PictureBox {surface} {on_stage} {on_action} is_explaining={*is_explaining} dragging={Dragging::clone(&dragging)}
                highlight={props.highlight.clone()} label={props.label.clone()} />
            <Live session={session.clone()} />
        </>
    }
}
