//! The events that a widget sends to its page: those of the simulation, of steps and of predictions.

use std::cell::{Cell, RefCell};

use course::Answer;
use engine::{Event, EventKind};
use player::LessonEvent;
use serde::Serialize;
use ui::lesson::handle::LessonHandle;
use ui::session::{Rate, Session, Subscription};

use super::host::Host;
use crate::api::simulation::DescribedEvent;

/// Events of the simulation that one frame reports; at high speed the oldest are left out.
const EVENTS_MAX: usize = 200;

#[derive(Serialize)]
struct StepDetail<'a> {
    step: &'a str,
    done: bool,
}

#[derive(Serialize)]
struct PredictDetail<'a> {
    prediction: &'a str,
    answer: &'a Answer,
    correct: bool,
}

#[derive(Serialize)]
struct CompleteDetail<'a> {
    lesson: &'a str,
}

/// Reports until the subscription is dropped and the lesson is closed.
pub fn follow(host: &Host, lesson: &LessonHandle) -> Subscription {
    let listener = host.clone();
    lesson.on_event(move |lesson, event| report_lesson_event(&listener, lesson, event));
    let (host, watched) = (host.clone(), lesson.clone());
    let (reported, open_step) = (Cell::new(lesson.session().event_count(0)), RefCell::new(lesson.page().step.clone()));
    lesson.session().listen(Rate::Frame, move |_| {
        report_events(&host, watched.session(), &reported);
        let state = watched.state();
        if *open_step.borrow() != state.page.step {
            open_step.replace(state.page.step.clone());
            if let Some(step) = &state.page.step {
                host.emit("step", &StepDetail { step, done: state.completed.contains(step) });
            }
        }
    })
}

/// Reports only the events of the simulation.
pub fn follow_events(host: &Host, session: &Session) -> Subscription {
    let (host, watched, reported) = (host.clone(), session.clone(), Cell::new(session.event_count(0)));
    session.listen(Rate::Frame, move |_| report_events(&host, &watched, &reported))
}

fn report_lesson_event(host: &Host, lesson: &LessonHandle, event: &LessonEvent) {
    match event {
        LessonEvent::StepCompleted { step, .. } => host.emit("step", &StepDetail { step, done: true }),
        LessonEvent::ActCompleted { .. } if lesson.page().is_finished => {
            host.emit("complete", &CompleteDetail { lesson: &lesson.read(|runner, _| runner.lesson().slug.clone()) });
        }
        LessonEvent::Predicted { id, answer: Some(answer), verdict } => {
            host.emit("predict", &PredictDetail { prediction: id, answer, correct: verdict.as_ref() == Ok(answer) });
        }
        LessonEvent::ActCompleted { .. } | LessonEvent::Predicted { answer: None, .. } => {}
    }
}

fn report_events(host: &Host, session: &Session, reported: &Cell<u64>) {
    let first = reported.replace(session.event_count(0));
    if reported.get() > first {
        session
            .recent_from(0, first, EVENTS_MAX, &is_reported)
            .iter()
            .for_each(|event| host.emit("event", &DescribedEvent::new(event)));
    }
}

/// Fetches that return nothing are the background noise of every cluster.
fn is_reported(event: &Event) -> bool {
    match &event.kind {
        EventKind::MessageSent { message } | EventKind::MessageArrived { message } => message.is_notable,
        _ => true,
    }
}
