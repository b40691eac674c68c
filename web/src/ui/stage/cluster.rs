//! The cluster view of all sides of a session, scrolling inside a figure.

use std::cell::Cell;
use std::rc::Rc;

use player::Player;
use scene::comparison::{Comparison, paused_sentence};
use web_sys::Element;
use yew::{AttrValue, Html, Properties, component, html, use_effect_with, use_memo, use_node_ref};

use super::live::Live;
use super::strip::HashStrip;
use super::titles::titles;
use super::view::StageView;
use crate::ui::session::{Rate, Session, use_session};

/// Room above what has been scrolled into view, in pixels.
const SCROLL_MARGIN: f64 = 24.0;

/// What is shown.
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct ClusterProps {
    /// Whose sides.
    pub session: Session,
    /// Ids to point at.
    pub point_at: Rc<[String]>,
    /// Whether the hash strip is shown.
    pub strip: bool,
    /// What a screen reader calls the picture.
    pub label: AttrValue,
}

/// The sides next to each other, how they differ, and the hash strip.
#[component]
fn Cluster(props: &ClusterProps) -> Html {
    let ClusterProps { session, point_at, .. } = props;
    let revision = use_session(session, Rate::Table);
    let sides = session.read(Player::sides);
    let comparison = use_memo((session.clone(), revision, sides), |(session, ..)| {
        (sides == 2).then(|| Comparison::of(&session.snapshot(0), &session.snapshot(1)))
    });
    let elsewhere = comparison.as_ref().as_ref().map(|comparison| Rc::new(comparison.elsewhere()));
    let paused = session.read(|player| {
        let standstill = |side: usize| (player.timeline(side).observer().standstill(), player.now());
        paused_sentence((0..sides).map(standstill)).filter(|_| sides > 1)
    });
    // When groups are compared, it is no news that their keys land alike.
    let keys = comparison.as_ref().as_ref().filter(|one| paused.is_none() || !one.elsewhere().is_empty());
    let titles = if sides > 1 { titles(session) } else { Rc::default() };
    let side = |side: usize| {
        let title = titles.get(side).cloned();
        let label = title.clone().unwrap_or_else(|| props.label.clone());
        html! { <StageView key={side} session={session.clone()} {side} {title} {label} elsewhere={elsewhere.clone()} point_at={Rc::clone(point_at)} /> }
    };
    html! {
        <>
            if sides > 1 {
                <div class="differences">
                    if let Some(paused) = paused {
                        <strong class="difference" role="status">{ paused }</strong>
                    }
                    if let Some(comparison) = keys {
                        <strong class={if comparison.elsewhere().is_empty() { "difference agrees" } else { "difference" }} role="status">{ comparison.sentence() }</strong>
                    }
                </div>
            }
            <div class={format!("sides sides-{sides}")}>{ for (0..sides).map(side) }</div>
            if props.strip {
                <HashStrip session={session.clone()} is_pointed_at={point_at.iter().any(|id| id == "strip")} />
            }
            <Live session={session.clone()} />
        </>
    }
}

/// The same in a frame that fills its parent and scrolls to what is pointed at.
#[component]
pub fn ClusterFrame(props: &ClusterProps) -> Html {
    let frame = use_node_ref();
    use_effect_with(
        (props.session.clone(), Rc::clone(&props.point_at), frame.clone()),
        |(session, point_at, frame)| {
            // What a step points at may not be drawn yet.
            let (frame, is_pending) = (frame.clone(), Cell::new(!point_at.is_empty()));
            let subscription = session.on_frame(move |_| {
                if is_pending.get() && frame.cast().and_then(|frame| scroll_to_pointed(&frame)).is_some() {
                    is_pending.set(false);
                }
            });
            move || drop(subscription)
        },
    );
    html! {
        <div class="cluster-frame" role="group" tabindex="0" aria-label={format!("{}: cluster", props.label)} ref={frame}>
            <Cluster ..props.clone() />
        </div>
    }
}

/// Scrolls the frame, never the page. `None` if nothing is pointed at.
fn scroll_to_pointed(frame: &Element) -> Option<()> {
    let target = frame.query_selector(".point-at, .strip.pointed").ok()??.get_bounding_client_rect();
    let window = frame.get_bounding_client_rect();
    if target.top() < window.top() || target.bottom() > window.bottom() {
        frame.scroll_by_with_x_and_y(0.0, target.top() - window.top() - SCROLL_MARGIN);
    }
    Some(())
}
