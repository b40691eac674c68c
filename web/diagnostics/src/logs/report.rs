//! Shows one incident from the logs, with its diagnosis, timeline and events.
//!
//! An incident is what the logs show about one consumer group or transactional id.

use std::rc::Rc;

use client_logs::incident::Incident;
use log_report::wording;
use picture::{Action, Size, ViewChange};
use ui::controls::{Choice, Select};
use ui::figure::PictureFigure;
use ui::figure::observe::use_width;
use web_sys::HtmlElement;
use yew::{
    AttrValue, Callback, Html, Properties, classes, component, html, use_callback, use_effect_with, use_node_ref,
    use_state_eq,
};

use super::events::{Events, SelectionProps, severity};
use super::next_steps::NextSteps;

/// The timeline is laid out for this width until its box has been measured.
const WIDTH_MIN: u32 = 240;

#[derive(PartialEq, Properties)]
pub struct ReportProps {
    /// The incidents, with the most severe first.
    pub incidents: Vec<Rc<Incident>>,
}

#[component]
pub fn Report(ReportProps { incidents }: &ReportProps) -> Html {
    let (chosen, event, card) = (use_state_eq(|| 0_usize), use_state_eq(|| None::<usize>), use_node_ref());
    use_effect_with(card.clone(), |card| {
        // Move the focus here, because the button that the user pressed no longer exists. Focusing fails only if the
        // element has been removed from the document.
        let _ = card.cast::<HtmlElement>().map(|card| card.focus());
    });
    let onselect = use_callback(event.setter(), |index: usize, event| event.set(Some(index)));
    let on_incident = use_callback((chosen.setter(), event.setter()), |index: AttrValue, (chosen, event)| {
        event.set(None);
        chosen.set(index.parse().unwrap_or(0));
    });
    let Some(incident) = incidents.get(*chosen) else { return Html::default() };
    let selection =
        SelectionProps { incident: Rc::clone(incident), selected: event.unwrap_or(incident.main_event), onselect };
    html! {
        <>
            if incidents.len() > 1 { { picker(incidents, *chosen, on_incident) } }
            <div class={classes!("logs-card", "logs-report", incident.timeline.is_none().then_some("is-list"))}>
                <div class="logs-main">
                    <div class="logs-diagnosis" tabindex="-1" ref={card}>{ diagnosis(incident) }</div>
                    if incident.timeline.is_some() {
                        <Timeline ..selection.clone() />
                    } else if !wording::is_of_producer(incident) {
                        <p class="hint">{ "A timeline can be drawn only if the log lines have timestamps." }</p>
                    }
                    <NextSteps incident={Rc::clone(incident)} />
                </div>
                <Events ..selection />
            </div>
        </>
    }
}

fn picker(incidents: &[Rc<Incident>], chosen: usize, onselect: Callback<AttrValue>) -> Html {
    let choice = |(index, incident): (usize, &Rc<Incident>)| {
        let cause = if incident.certain { incident.main.label() } else { "Not certain" };
        Choice::new(index.to_string(), format!("{}: {cause}", wording::subject(incident)))
    };
    let choices: Rc<[Choice]> = incidents.iter().enumerate().map(choice).collect();
    let legend = format!("{}, most severe first", units::count(incidents.len(), "incident"));
    html! { <Select {legend} {choices} selected={chosen.to_string()} {onselect} /> }
}

fn diagnosis(incident: &Incident) -> Html {
    html! {
        <div class={classes!("logs-headline", severity(incident.main, incident.certain))}>
            <span class="logs-badge" aria-hidden="true">{ if incident.certain { "!" } else { "?" } }</span>
            <h2>{ &incident.headline }</h2>
            <p>{ &incident.detail }</p>
            if !incident.certain {
                <div class="logs-doubt">
                    <h2>{ wording::doubt(&incident.candidates) }</h2>
                    <p>{ incident.missing.clone().unwrap_or_default() }</p>
                </div>
            }
        </div>
    }
}

#[component]
fn Timeline(SelectionProps { incident, selected, onselect }: &SelectionProps) -> Html {
    let node = use_node_ref();
    let width = *use_width(&node);
    let draw = use_callback((Rc::clone(incident), *selected), |size: Size, (incident, selected)| {
        log_report::timeline(incident, *selected, size.width).unwrap_or_default()
    });
    let on_action = use_callback(onselect.clone(), |action: Action, onselect| {
        if let Action::View(ViewChange::Select(id)) = action
            && let Some(index) = log_report::event_of_item(&id)
        {
            onselect.emit(index);
        }
        Ok(())
    });
    let height = draw.emit(Size::new(width.max(WIDTH_MIN) as f32, 0.0)).size.height;
    use_effect_with((node.clone(), height), |(node, height)| {
        // Ignore the result. `set_property` fails only on read-only styles, and an inline style is writable.
        let _ = node.cast::<HtmlElement>().map(|node| node.style().set_property("height", &format!("{height}px")));
    });
    html! { <div class="logs-timeline" ref={node}><PictureFigure {draw} {on_action} label="Ownership timeline" /></div> }
}
