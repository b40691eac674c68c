//! The keyboard shortcuts of the time bar. Fields and native controls keep their own keys.

use gloo_events::{EventListener, EventListenerOptions};
use player::Player;
use presentation::figure::time_bar::next_speed;
use wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget, KeyboardEvent};

use super::time_bar::TimeBarProps;

/// Listens on the whole page if the bar asks for that, and otherwise in the card around `bar`.
pub fn listen(props: &TimeBarProps, bar: Element, open_help: impl Fn() + 'static) -> Option<EventListener> {
    let scope: EventTarget = match props.page_keys {
        true => bar.owner_document()?.into(),
        false => bar.closest(".figure-card").ok()?.unwrap_or(bar).into(),
    };
    let props = props.clone();
    let options = EventListenerOptions::enable_prevent_default();
    Some(EventListener::new_with_options(&scope, "keydown", options, move |event| {
        let Some(event) = event.dyn_ref::<KeyboardEvent>().filter(|event| is_free(event)) else { return };
        if event.key() == "?" {
            open_help();
        } else if !perform(&props, &event.key(), event.shift_key()) {
            return;
        }
        // A deck of slides around a widget listens to the same keys.
        event.prevent_default();
        event.stop_propagation();
    }))
}

/// True if the key is a shortcut of one of the bar's parts.
fn perform(props: &TimeBarProps, key: &str, has_shift: bool) -> bool {
    let TimeBarProps { session, parts, .. } = props;
    let is_forward = matches!(key, "ArrowRight" | "]");
    match key {
        " " if parts.play => props.toggle_play(),
        "ArrowLeft" | "ArrowRight" if has_shift => session.queue(move |player| player.next_mark(is_forward)),
        "ArrowLeft" | "ArrowRight" => session.queue(move |player| player.step_beat(is_forward)),
        "[" | "]" if parts.speed => {
            session.queue(move |player| player.transport.set_speed(next_speed(player.transport.speed(), is_forward)))
        }
        "Home" => session.queue(Player::to_start),
        _ => return false,
    }
    true
}

/// Whether nothing else has a use for this key.
fn is_free(event: &KeyboardEvent) -> bool {
    // Many layouts type brackets with AltGr or Option.
    let is_bracket = matches!(event.key().as_str(), "[" | "]") && event.alt_key();
    if event.default_prevented() || event.meta_key() || (!is_bracket && (event.ctrl_key() || event.alt_key())) {
        return false;
    }
    // Inside a shadow root the event's target is the host; the path begins with the real one.
    let Ok(target) = event.composed_path().get(0).dyn_into::<Element>() else { return true };
    let owners = match event.key().as_str() {
        " " => "input, select, textarea, dialog, button, a, summary",
        _ => "input, select, textarea, dialog, [role=menu], [role=tablist]",
    };
    !matches!(target.closest(owners), Ok(Some(_)))
}
