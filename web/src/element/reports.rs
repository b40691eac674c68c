//! The events that a widget sends to its page: those of the simulation, of steps, of predictions and of scores.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use course::Answer;
use engine::{Event, EventKind};
use player::{LessonEvent, Marks, Scorecard};
use serde::Serialize;
use ui::lesson::handle::LessonHandle;
use ui::session::{Rate, Session, Subscription};

use super::host::Host;
use super::scores;
use crate::js::event::DescribedEvent;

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
    score: usize,
    max: usize,
}

/// A widget's score, which outlasts a reset. It has none if it shows no steps.
pub type SharedScorecard = Option<Rc<RefCell<Scorecard>>>;

/// Reports until the subscription is dropped and the lesson is closed.
pub fn follow(host: &Host, lesson: &LessonHandle, card: SharedScorecard) -> Subscription {
    let (listener, scoring) = (host.clone(), card.is_some().then(|| follow_score(host, lesson, card.clone())));
    lesson.on_event(move |lesson, event| report_lesson_event(&listener, lesson, event, &card));
    let (host, watched) = (host.clone(), lesson.clone());
    let (reported, open_step) = (Cell::new(lesson.session().event_count(0)), RefCell::new(lesson.page().step.clone()));
    lesson.session().listen(Rate::Frame, move |_| {
        // The subscription owns the watcher.
        let _scoring = &scoring;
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

/// Reports the score now, and each change for as long as the result is kept.
fn follow_score(host: &Host, lesson: &LessonHandle, card: SharedScorecard) -> Rc<dyn Fn()> {
    let (host, watched, reported) = (host.clone(), lesson.clone(), Cell::new(None::<(Marks, bool)>));
    let watcher: Rc<dyn Fn()> = Rc::new(move || {
        let now = (marks(&watched, &card), watched.page().is_finished);
        if reported.take().as_ref() != Some(&now) {
            let points = card.as_ref().map(|card| {
                let card = card.borrow();
                watched.read(|runner, _| scores::Points { ids: card.ids(runner), responses: card.responses(runner) })
            });
            scores::report(&host, &now.0, &points.unwrap_or_default(), now.1);
        }
        reported.set(Some(now));
    });
    watcher();
    lesson.watch(&watcher);
    watcher
}

fn marks(lesson: &LessonHandle, card: &SharedScorecard) -> Marks {
    card.as_ref().map(|card| lesson.read(|runner, _| card.borrow_mut().update(runner).clone())).unwrap_or_default()
}

fn report_lesson_event(host: &Host, lesson: &LessonHandle, event: &LessonEvent, card: &SharedScorecard) {
    match event {
        LessonEvent::StepCompleted { step, .. } => host.emit("step", &StepDetail { step, done: true }),
        LessonEvent::ActCompleted { .. } if lesson.page().is_finished => {
            let (slug, marks) = (lesson.read(|runner, _| runner.lesson().slug.clone()), marks(lesson, card));
            host.emit("complete", &CompleteDetail { lesson: &slug, score: marks.score(), max: marks.max() });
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
