//! The track of the time bar: key moments as labelled dots, and a playhead that is moved without Yew.

use std::cell::{Cell, RefCell};
use std::ops::Range;
use std::rc::Rc;

use messages::tr;
use picture::{Action, Color, Tone};
use player::{KeyMoment, Player};
use presentation::figure::time_bar::clock;
use presentation::figure::track::{Dot, dots};
use web_sys::{Element, HtmlElement};
use yew::{
    Callback, Html, KeyboardEvent, NodeRef, PointerEvent, Properties, classes, component, html, use_effect_with,
    use_memo,
};

use super::observe::use_width;
use crate::frame_loop::Throttle;
use crate::language::use_language;
use crate::session::{Rate, Session, use_selector};

/// While playing, the playhead and the time follow in the same frames as tables and lists.
const INTERVAL_MS: f64 = 100.0;
/// A pointer within this many pixels of a dot snaps to it.
const REACH: f64 = 8.0;
/// The labels begin this many pixels above the middle of the track. A pointer on a label snaps to its dot.
const LABELS_FROM: f64 = 11.0;

#[derive(Clone, PartialEq, Properties)]
pub struct TrackProps {
    pub session: Session,
    pub marks: Option<Html>,
}

fn key_moments(session: &Session) -> Vec<KeyMoment> {
    session.query(Player::key_moments)
}

fn breaks(session: &Session) -> Vec<Range<f32>> {
    session.query(Player::time_bar_breaks)
}

/// The time and the whole sentence of a dot.
fn description(session: &Session, moment: &KeyMoment) -> String {
    format!("{} · {}", session.language().within(|| clock(moment.time, false)), moment.label)
}

/// A dot and its label. A dot that the playhead has not reached is hollow.
fn draw_dot(session: &Session, dot: &Dot) -> Html {
    let KeyMoment { progress, tone, is_past, short_label, .. } = &dot.moment;
    let color = Color::from(*tone);
    let text_tone = if dot.is_problem() { *tone } else { Tone::Dim };
    let (class, radius) = if *is_past { (color.class("fill"), "5") } else { (color.class("stroke"), "3.5") };
    html! {
        <g>
            <circle class={classes!(class, (!is_past).then_some("ahead"))} cx={percent(*progress)} cy="50%" r={radius}>
                <desc>{ description(session, &dot.moment) }</desc>
            </circle>
            if let (Some(label), Some(words)) = (&dot.label, short_label) {
                <text class={Color::from(text_tone).class("fill")} x={(label.start.midpoint(label.end) as i32).to_string()} y="50%" dy="-13">{ words }</text>
            }
        </g>
    }
}

fn draw_break(part: &Range<f32>) -> Html {
    html! { <line class="track-break" x1={percent(part.start)} x2={percent(part.end)} y1="50%" y2="50%" /> }
}

/// The slider and the simulated time.
#[component]
pub fn Track(props: &TrackProps) -> Html {
    let _language = use_language();
    let session = &props.session;
    let moments = use_selector(session, Rate::Table, key_moments);
    let breaks = use_selector(session, Rate::Table, breaks);
    let slider = use_memo((), |()| Slider::default());
    let width = *use_width(&slider.track);
    {
        let slider = Rc::clone(&slider);
        use_effect_with(session.clone(), move |session| {
            slider.show(session);
            let subscription = session.on_frame(move |session| slider.show(session));
            move || drop(subscription)
        });
    }
    let pointer = |handle: fn(&Slider, &Session, &PointerEvent)| {
        let (slider, session) = (Rc::clone(&slider), session.clone());
        Callback::from(move |event| handle(&slider, &session, &event))
    };
    let (keyed, lang) = (session.clone(), session.view_language().tag());
    // The first values are part of the markup, because the effect that keeps them current may run later.
    let first = use_memo((), |()| session.read(|player| player.shown_time().millis().to_string()));
    html! {
        <>
            <div class="track" role="slider" tabindex="0" aria-label={tr!("Simulated time")} aria-valuemin="0" aria-valuenow={(*first).clone()}
                ref={slider.track.clone()} onkeydown={move |event| on_key(&keyed, &event)}
                onpointerdown={pointer(Slider::press)} onpointermove={pointer(Slider::hover)}
                onpointerup={pointer(Slider::release)} onpointercancel={pointer(Slider::release)}>
                <svg aria-hidden="true" {lang}>
                    <rect class="track-line" width="100%" y="50%" height="4" rx="2" />
                    <rect class="track-fill" y="50%" height="4" rx="2" ref={slider.fill.clone()} />
                    <g>{ for breaks.iter().map(draw_break) }</g>
                    <g class="track-dots">{ for dots(&moments, width as f32).iter().map(|dot| draw_dot(session, dot)) }</g>
                    <rect class="track-head" y="50%" width="8" height="22" rx="4" ref={slider.head.clone()} />
                </svg>
                { props.marks.clone() }
                <span class="track-label" {lang} aria-hidden="true" ref={slider.label.clone()} />
            </div>
            <span class="readout" ref={slider.readout.clone()} />
        </>
    }
}

/// The nodes that change in every frame, and the state of a drag.
#[derive(Default)]
struct Slider {
    track: NodeRef,
    fill: NodeRef,
    head: NodeRef,
    label: NodeRef,
    readout: NodeRef,
    shown_text: RefCell<String>,
    throttle: Throttle,
    /// While the playhead is held: whether it was playing before.
    held: Cell<Option<bool>>,
    /// The latest drag position. There is at most one seek per frame.
    wanted: Rc<Cell<Option<f32>>>,
}

impl Slider {
    fn show(&self, session: &Session) {
        let is_playing = session.read(Player::is_playing);
        if !self.throttle.is_due(INTERVAL_MS) && is_playing {
            return;
        }
        let (progress, now, horizon) =
            session.query(|player| (player.progress(), player.shown_time(), player.runs.horizon()));
        set(&self.fill, "width", &percent(progress));
        set(&self.head, "x", &percent(progress));
        let text = format!("t = {}", session.language().within(|| clock(now, is_playing)));
        if is_playing && *self.shown_text.borrow() == text {
            return;
        }
        set(&self.track, "aria-valuemax", &horizon.max(now).millis().to_string());
        set(&self.track, "aria-valuenow", &now.millis().to_string());
        set(&self.track, "aria-valuetext", &text);
        self.readout.get().iter().for_each(|readout| super::painter::set_text(readout, &text));
        self.shown_text.replace(text);
        if !is_playing && self.track.cast::<Element>().is_some_and(|track| track.matches(":focus-visible") == Ok(true))
        {
            let moments = key_moments(session);
            self.name(session, moments.iter().rfind(|moment| moment.progress <= progress + f32::EPSILON));
        }
    }

    /// Shows the tooltip of a key moment.
    fn name(&self, session: &Session, moment: Option<&KeyMoment>) {
        let Some(label) = self.label.cast::<HtmlElement>() else { return };
        label.set_text_content(moment.map(|moment| description(session, moment)).as_deref());
        let _ = label.style().set_property("--at", &percent(moment.map_or(0.0, |moment| moment.progress)));
    }

    fn press(&self, session: &Session, event: &PointerEvent) {
        if event.button() != 0 {
            return;
        }
        // A second finger finds it paused, but not by the user.
        self.held.set(self.held.get().or(Some(session.read(Player::is_playing))));
        if let Some(track) = self.track.cast::<Element>() {
            // Without capture a drag ends at the edge of the track, which is harmless.
            let _ = track.set_pointer_capture(event.pointer_id());
        }
        session.queue(Player::pause);
        self.hover(session, event);
    }

    fn hover(&self, session: &Session, event: &PointerEvent) {
        let Some(track) = self.track.cast::<Element>() else { return };
        let area = track.get_bounding_client_rect();
        let place = ((f64::from(event.client_x()) - area.left()) / area.width().max(1.0)).clamp(0.0, 1.0);
        let dots = dots(&key_moments(session), track.client_width() as f32);
        let distance = |dot: &Dot| (f64::from(dot.moment.progress) - place).abs() * area.width();
        let is_among_labels = f64::from(event.client_y()) < area.top() + area.height() / 2.0 - LABELS_FROM;
        let x = place as f32 * track.client_width() as f32;
        let is_on_label = |dot: &Dot| is_among_labels && dot.label.as_ref().is_some_and(|label| label.contains(&x));
        let near = dots.iter().filter(|dot| distance(dot) <= REACH || is_on_label(dot));
        let nearest = near.min_by(|one, other| distance(one).total_cmp(&distance(other))).map(|dot| &dot.moment);
        self.name(session, nearest);
        // A deadline after the end of the run has no place to seek to.
        let horizon = session.read(|player| player.runs.horizon());
        if let Some(&KeyMoment { time, .. }) = nearest.filter(|moment| moment.time > horizon)
            && event.type_() == "pointerdown"
        {
            self.held.set(None);
            return session.queue(move |player| player.perform(&Action::Skip(time.0)));
        }
        let place = match nearest {
            Some(moment) if event.type_() == "pointerdown" => moment.progress,
            _ => place as f32,
        };
        if self.held.get().is_some() && self.wanted.replace(Some(place)).is_none() {
            let wanted = Rc::clone(&self.wanted);
            session.queue(move |player| wanted.take().map(|place| player.seek_progress(place)));
        }
    }

    fn release(&self, session: &Session, _: &PointerEvent) {
        if self.held.take() == Some(true) {
            // Playing at the end would go beyond it.
            session.queue(|player| player.progress() < 1.0 && player.play());
        }
    }
}

fn on_key(session: &Session, event: &KeyboardEvent) {
    let change = match event.key().as_str() {
        _ if event.shift_key() || event.alt_key() || event.meta_key() => return,
        "ArrowRight" | "ArrowUp" => 0.01,
        "ArrowLeft" | "ArrowDown" => -0.01,
        "PageUp" => 0.1,
        "PageDown" => -0.1,
        "End" => 1.0,
        _ => return,
    };
    event.prevent_default();
    session.queue(move |player| {
        let progress: f32 = player.progress() + change;
        player.seek_progress(progress.clamp(0.0, 1.0));
    });
}

fn set(node: &NodeRef, name: &str, value: &str) {
    if let Some(element) = node.cast::<Element>() {
        // The names are valid constants.
        let _ = element.set_attribute(name, value);
    }
}

fn percent(share: f32) -> String {
    format!("{:.2}%", share * 100.0)
}
