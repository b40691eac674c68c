//! A challenge: its card with the goal, the fields, the actions and the help, and its row of checks.

use std::rc::Rc;

use practice::{Action, Attempt, Field, Finding};
use yew::{AttrValue, Callback, Html, classes, component, html};

use super::card::{Card, button, links};
use super::handle::{PracticeHandle, Task};
use super::view::PracticeViewProps;
use crate::ui::controls::{Choice, Segments, Select, TextField};
use crate::ui::icons::Icon;
use crate::ui::prose;

/// Choices whose labels are longer than this together go into a menu.
const SEGMENT_CHARACTERS_MAX: usize = 20;

/// The task and the means to solve it.
#[component]
pub fn ChallengeCard(props: &PracticeViewProps) -> Html {
    let (handle, task) = (&props.handle, props.handle.task());
    let Task::Challenge(attempt) = &*task else { return Html::default() };
    let (challenge, findings) = (attempt.challenge(), attempt.findings());
    let (watching, restarting) = (handle.clone(), handle.clone());
    let main = match findings.iter().find(|finding| !finding.passes).map(|finding| finding.test) {
        Some(test) => button("Watch it fail", move || watching.watch(Some(test))),
        None => props.last_button(),
    };
    let second = (!(attempt.is_solved() && props.is_embedded())).then(|| button("Reset", move || restarting.restart()));
    let passing = findings.iter().filter(|finding| finding.passes).count();
    let solved = if attempt.is_solved() { "Solved: " } else { "" };
    let meter = format!("{solved}{passing} of {} checks pass", findings.len());
    html! {
        <Card {meter} place={(0, false)} button={main} {second} is_embedded={props.is_embedded()}>
            <div class="practice-task">
                { prose(&challenge.problem) }
                <div class={classes!("practice-goal", attempt.is_solved().then_some("right"))}>{ prose(&challenge.goal) }</div>
            </div>
            <div class="practice-means">
                { for challenge.fields.iter().map(|one| field(handle, attempt, one)) }
                <div class="practice-actions">{ for challenge.actions.iter().map(|one| action(handle, one)) }</div>
                if let Some(problem) = handle.problem() { <p class="step-problem" role="alert">{ problem }</p> }
                { help(handle, attempt) }
            </div>
        </Card>
    }
}

fn field(handle: &PracticeHandle, attempt: &Attempt, field: &Field) -> Html {
    let (handle, id, label) = (handle.clone(), field.id.clone(), field.label.clone());
    let value = AttrValue::from(attempt.values().get(&id).cloned().unwrap_or_default());
    let choices: Rc<[Choice]> =
        field.choices.iter().map(|(value, label)| Choice::new(value.clone(), label.clone())).collect();
    let control = if choices.is_empty() {
        let accept = Callback::from(move |value: AttrValue| handle.set(&id, &value).map_err(|error| error.to_string()));
        html! { <TextField {label} size=12 {value} {accept} /> }
    } else {
        let onselect = Callback::from(move |value: AttrValue| handle.choose(&id, &value));
        if choices.iter().map(|choice| choice.label.len()).sum::<usize>() <= SEGMENT_CHARACTERS_MAX {
            html! { <Segments legend={label} {choices} selected={value} {onselect} /> }
        } else {
            html! { <Select legend={label} {choices} selected={value} {onselect} /> }
        }
    };
    html! { <div class="setting">{ control }</div> }
}

fn action(handle: &PracticeHandle, action: &Action) -> Html {
    let (handle, id) = (handle.clone(), action.id.clone());
    html! { <button type="button" class="button" onclick={move |_| handle.act(&id)}>{ &action.label }</button> }
}

/// Each hint holds the next one, and the last holds the solution, so they open in order.
fn help(handle: &PracticeHandle, attempt: &Attempt) -> Html {
    let (challenge, solving) = (attempt.challenge(), handle.clone());
    let solution = html! {
        <details class="practice-fold">
            <summary>{ "Worked solution" }</summary>
            { prose(&challenge.solution) }
            <p><button type="button" class="button" onclick={move |_| solving.solve()}>{ "Apply the solution" }</button></p>
            { links(&handle.item().links) }
        </details>
    };
    challenge.hints.iter().enumerate().rfold(solution, |rest, (index, hint)| {
        let title = format!("Hint {} of {}", index + 1, challenge.hints.len());
        html! { <details class="practice-fold"><summary>{ title }</summary>{ prose(hint) }{ rest }</details> }
    })
}

/// One button for each check, which plays its test.
pub fn checks(handle: &PracticeHandle, attempt: &Attempt) -> Html {
    let check = |finding: &Finding| {
        let (handle, test) = (handle.clone(), finding.test);
        let (icon, state) = if finding.passes { (Icon::Done, "Passes: ") } else { (Icon::Close, "Fails: ") };
        html! {
            <button type="button" class={classes!("practice-check", finding.passes.then_some("right"))} title="Watch this test"
                aria-current={(attempt.watched() == Some(test)).then_some("true")} onclick={move |_| handle.watch(Some(test))}>
                { icon.html() }
                <b><span class="hidden-visually">{ state }</span>{ &finding.text }</b>
                <span>{ &finding.found }</span>
            </button>
        }
    };
    html! { <div class="practice-checks" role="group" aria-label="Checks">{ for attempt.findings().iter().map(check) }</div> }
}
