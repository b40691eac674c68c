//! The text and buttons above an exercise's picture. Unavailable buttons are not removed, so the keyboard focus is not
//! lost.

use std::rc::Rc;

use course::Answer;
use messages::tr;
use picture::{Face, font};
use player::figures::{AnswerChoice, ExercisePage, Feedback};
use player::{GoalState, LessonRunner};
use ui::icons::Icon;
use ui::lesson::goal_card::{GoalCard, Press, help};
use ui::lesson::handle::Move;
use ui::loading::languages::spoken;
use web_sys::HtmlElement;
use yew::{Callback, Html, MouseEvent, classes, html};

use super::ExerciseStage;
use crate::element::running::Driver;

/// If a choice is wider than this many pixels, the choices form a list below the question.
const SHORT_CHOICE_WIDTH: f32 = 110.0;

pub fn header(stage: &Rc<ExerciseStage>, page: &ExercisePage, switches: Html) -> Html {
    let Feedback { verdict, is_good, detail } = &page.feedback;
    let is_running = stage.lesson.state().wait.is_some()
        || stage.lesson.page().is_running
        || page.goal_state() == Some(GoalState::Showing);
    let state = match page.is_asking {
        _ if is_running => "running",
        true => "question",
        false => "resting",
    };
    let has_long_choice =
        page.choices.iter().any(|choice| font::width(&choice.label, 14.0, Face::Sans) > SHORT_CHOICE_WIDTH);
    let moving = Rc::clone(stage);
    // The action is simulated later, so `ExerciseStage` reports any error.
    let onpress = Callback::from(move |Press { id, .. }| {
        if let Some(made) = figure::exercise::Move::from_id(&id) {
            moving.make(made);
        }
    });
    html! {
        <>
            <div class="exercise" part="steps" data-step={page.id.clone()} data-state={state} tabindex="-1" ref={stage.heading.clone()}>
                if let Some(goal) = &page.goal {
                    <GoalCard goal={goal.clone()} {onpress}>{ switches.clone() }</GoalCard>
                } else {
                    <div class="exercise-row">
                        <p class="exercise-text" lang={stage.state.author_tag()} dir="auto" aria-live="polite">{ &page.text }</p>
                        if !page.choices.is_empty() {
                            <div class={classes!("exercise-choices", has_long_choice.then_some("is-list"))} role="group" aria-label={tr!("Your answer")}>
                                { for page.choices.iter().map(|own| choice(stage, page, own)) }
                            </div>
                        }
                    </div>
                }
                <div class="exercise-row">
                    <p class="exercise-feedback" role="status">
                        <b class={classes!(is_good.map(tone))}>{ *verdict }</b>{ " " }<span dir="auto">{ spoken(detail, stage.state.language.get()) }</span>
                    </p>
                    { buttons(stage, page) }
                </div>
            </div>
            if page.goal.is_none() { { switches } }
        </>
    }
}

fn tone(is_good: bool) -> &'static str {
    if is_good { "is-right" } else { "is-wrong" }
}

fn on(stage: &Rc<ExerciseStage>, is_enabled: bool, act: impl Fn(&ExerciseStage) + 'static) -> Callback<MouseEvent> {
    let stage = Rc::clone(stage);
    Callback::from(move |_| {
        // A quick second press must not act on a step that has not been shown yet.
        if is_enabled && stage.lesson.state().wait.is_none() {
            stage.state.refusal.take();
            act(&stage);
        }
    })
}

fn choice(
    stage: &Rc<ExerciseStage>,
    page: &ExercisePage,
    AnswerChoice { text, label, is_chosen, is_right }: &AnswerChoice,
) -> Html {
    let (id, answer) = (page.id.clone(), Answer::choice(text));
    let onclick =
        on(stage, page.is_asking, move |stage| stage.lesson.take(Move::Answer(id.clone(), Some(answer.clone()))));
    let mark = is_right.filter(|is_right| *is_right || *is_chosen);
    let icon = mark.map(|is_right| if is_right { Icon::Done.html() } else { Icon::Close.html() });
    html! {
        <button type="button" class={classes!("button", mark.map(tone))} aria-pressed={is_chosen.to_string()}
            aria-disabled={(!page.is_asking).then_some("true")} {onclick}>{ icon.unwrap_or_default() }<span lang={stage.state.author_tag()} dir="auto">{ label }</span></button>
    }
}

fn buttons(stage: &Rc<ExerciseStage>, page: &ExercisePage) -> Html {
    let button = |class: &'static str, label: &str, is_enabled: bool, act: fn(&ExerciseStage)| {
        let (is_disabled, onclick) = ((!is_enabled).then_some("true"), on(stage, is_enabled, act));
        html! { <button type="button" class={classes!("button", class)} aria-disabled={is_disabled} {onclick}>{ label }</button> }
    };
    // "Show me" costs the learner a point. To prevent accidental clicks, it never takes the position of another button.
    let onward = match page.goal_state() {
        _ if page.is_pending || page.goal_state() == Some(GoalState::Showing) => {
            button("exercise-next", tr!("Skip"), true, next)
        }
        Some(GoalState::Open) => button("exercise-next", tr!("Next"), false, next),
        _ if page.is_asking => button("exercise-next", tr!("Next"), false, next),
        _ if page.number < page.count => button("exercise-next primary", tr!("Next"), true, next),
        _ => button("exercise-next", tr!("Start again"), true, ExerciseStage::restart),
    };
    let hinted = Rc::clone(stage);
    let on_hint = Callback::from(move |_| hinted.after_moves(LessonRunner::hint));
    html! {
        <div class="exercise-buttons">
            <span class="exercise-score">{ progress(stage, page) }</span>
            if let Some(goal) = &page.goal {
                { help(goal, on_hint, on(stage, true, try_again)) }
                { button("exercise-show", tr!("Show me"), goal.state == GoalState::Open, |stage| stage.lesson.take(Move::Next)) }
            }
            if page.count > 1 {
                { button("exercise-back", tr!("Back"), page.number > 1, |stage| _ = stage.turn(false)) }
                { onward }
            }
        </div>
    }
}

fn next(stage: &ExerciseStage) {
    let before = stage.page();
    stage.turn(true);
    let exercise = stage.exercise.exercise();
    let asks =
        exercise.sections.get(before.number).is_some_and(|it| matches!(it.task, figure::exercise::Task::Ask { .. }));
    if asks && !before.is_pending {
        focus_top(stage);
    }
}

fn try_again(stage: &ExerciseStage) {
    stage.lesson.apply_in_slices(LessonRunner::try_again_in_slices);
    focus_top(stage);
}

/// Focuses the heading, so that Tab leads to the choices or the action buttons.
fn focus_top(stage: &ExerciseStage) {
    if let Some(top) = stage.heading.cast::<HtmlElement>() {
        // An element with a tab index can always take the focus.
        let _ = top.focus();
    }
}

fn progress(stage: &ExerciseStage, page: &ExercisePage) -> String {
    let marks = stage.lesson.read(|runner, _| stage.scorecard.borrow_mut().update(runner).clone());
    match stage.lesson.page().is_finished && marks.max() > 0 {
        // Translators: The learner's score at the end of an exercise.
        true => tr!("{score} of {total} right", score = marks.score(), total = marks.max()),
        false if page.count > 1 => tr!("Step {step} of {steps}", step = page.number, steps = page.count),
        false => String::new(),
    }
}
