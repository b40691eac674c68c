//! Renders a challenge, an exercise in which the learner's solution must pass several tests. Its box (card) contains
//! the goal, the input fields, the actions and the hints. A separate row shows which checks pass.

use std::rc::Rc;

use course::Move;
use player::GoalPage;
use practice::{Attempt, Field, Test};
use yew::{AttrValue, Callback, Html, classes, component, html, use_state};

use super::card::{Card, button, links};
use super::handle::{PracticeHandle, Task};
use super::view::PracticeViewProps;
use crate::controls::{Choice, Segments, Select, TextField};
use crate::lesson::goal_card::{GoalCard, Press, checklist, help};
use crate::prose;

/// The maximum total label length for showing choices as buttons. Longer choices are shown as a menu.
const SEGMENT_CHARACTERS_MAX: usize = 20;

/// Renders a challenge's task and its controls.
#[component]
pub fn ChallengeCard(props: &PracticeViewProps) -> Html {
    // On a phone, the controls can be expanded over the picture until the next action.
    let expanded_at = use_state(|| None::<u32>);
    let (revision, is_expanded) = (props.revision, *expanded_at == Some(props.revision));
    let toggle = move |_| expanded_at.set((!is_expanded).then_some(revision));
    let (handle, task) = (&props.handle, props.handle.task());
    let Task::Challenge(attempt) = &*task else { return Html::default() };
    let (challenge, page) = (attempt.challenge(), attempt.page());
    let (hinting, solving, restarting) = (handle.clone(), handle.clone(), handle.clone());
    let main = if page.is_over() {
        props.last_button()
    } else {
        button("Show me", move || solving.with_console(PracticeHandle::solve))
    };
    let help = help(page, Callback::from(move |_| hinting.hint()), Callback::from(move |_| restarting.restart()));
    // Hide "Try again" in a widget after the challenge ends, because the main button then does the same.
    let help = if page.is_over() && props.is_embedded() { Html::default() } else { help };
    // Omit the checks from the card, because they are already shown above the picture.
    let goal = GoalPage { checks: Vec::new(), ..page.clone() };
    let explanation = attempt.explanation().map(|text| prose(&text)).unwrap_or_default();
    let (reseeding, problem) = (handle.clone(), handle.problem());
    let passing = page.checks.iter().filter(|check| check.is_met).count();
    let meter =
        format!("{}{passing} of {} checks pass", if page.is_over() { "Solved: " } else { "" }, page.checks.len());
    html! {
        <Card {meter} place={(0, page.is_over())} button={main} {help} has_open_goal={!page.is_over()} is_embedded={props.is_embedded()}>
            <button type="button" class="button practice-expand" aria-expanded={is_expanded.to_string()} onclick={toggle}>
                { if is_expanded { "Back to the picture" } else { "All controls" } }
            </button>
            <GoalCard {goal} {explanation} onpress={onpress(handle.clone())}>
                <div class="practice-means">{ for challenge.fields.iter().map(|one| field(handle, attempt, one)) }</div>
            </GoalCard>
            if let Some(test) = attempt.watched().filter(|_| attempt.is_incident()) {
                <p class="incident-story"><b>{ "On screen: " }</b>{ &challenge.tests[test].story }</p>
            }
            if attempt.is_incident() {
                <button type="button" class="text-link incident-another" onclick={move |_| reseeding.next_incident()}>{ "Another incident" }</button>
            }
            if page.is_over() || page.hint.is_some() { { links(&handle.item().links) } }
            <div class="practice-feedback">
                if handle.is_waiting() {
                    <div class="step-waiting" role="status"><p>{ "Loading the terminal …" }</p><progress aria-hidden="true" /></div>
                }
                if let Some(problem) = problem { <p class="step-problem" role="alert">{ problem }</p> }
            </div>
        </Card>
    }
}

fn field(handle: &PracticeHandle, attempt: &Attempt, field: &Field) -> Html {
    let label =
        if field.recreates_topic { picture::Control::recreating_label(&field.label) } else { field.label.clone() };
    let (handle, id) = (handle.clone(), field.id.clone());
    let value = AttrValue::from(attempt.values().get(&id).cloned().unwrap_or_default());
    let choices: Rc<[Choice]> =
        field.choices.iter().map(|(value, label)| Choice::new(value.clone(), label.clone())).collect();
    let control = if choices.is_empty() {
        let accept = Callback::from(move |value: AttrValue| handle.set(&id, &value).map_err(|error| error.to_string()));
        html! { <TextField {label} size=12 {value} {accept} /> }
    } else {
        let onselect = Callback::from(move |value: AttrValue| handle.make(Move::Set(&id, &value)));
        if choices.iter().map(|choice| choice.label.len()).sum::<usize>() <= SEGMENT_CHARACTERS_MAX {
            html! { <Segments legend={label} {choices} selected={value} {onselect} /> }
        } else {
            html! { <Select legend={label} {choices} selected={value} {onselect} /> }
        }
    };
    let hinted = attempt.page().hints_at(&field.id).then_some("hinted");
    html! { <div class={classes!("setting", field.recreates_topic.then_some("recreates"), hinted)}>{ control }</div> }
}

/// Returns the handler for action buttons. An action may have to wait for the console to load, so errors are reported
/// later through `handle`.
fn onpress(handle: PracticeHandle) -> Callback<Press> {
    Callback::from(move |Press { id, .. }| {
        let item = handle.item();
        let Some(action) = item.challenge.as_ref().and_then(|challenge| challenge.action(&id)) else { return };
        let runs_a_tool = !action.console.is_empty();
        let press = move |handle: &PracticeHandle| handle.make(Move::Press(&id));
        if runs_a_tool {
            handle.with_console(press);
        } else {
            press(&handle);
        }
    })
}

/// Renders the checks, grouped by test. Each group has a button that plays its test.
pub fn checks(handle: &PracticeHandle, attempt: &Attempt) -> Html {
    let of_test = |(index, test): (usize, &Test)| {
        let handle = handle.clone();
        html! {
            <div class="practice-test">
                { checklist(&attempt.checks_of(index)) }
                <button type="button" title="Watch this test" aria-label={format!("Watch this test: {}", test.story)}
                    aria-current={(attempt.watched() == Some(index)).then_some("true")} onclick={move |_| handle.watch(Some(index))} />
            </div>
        }
    };
    html! { <div class="practice-checks" role="group" aria-label="Checks">{ for attempt.challenge().tests.iter().enumerate().map(of_test) }</div> }
}
