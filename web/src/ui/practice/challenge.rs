//! A challenge: its card with the goal, the fields, the actions and the help, and its row of checks.

use std::rc::Rc;

use practice::{Action, Attempt, Field, Finding};
use yew::{AttrValue, Callback, Html, classes, component, html};

use super::board::BoardProps;
use super::card::{Card, button, links};
use super::desk::{Desk, Task};
use crate::ui::controls::{Choice, Segments, Select, TextField};
use crate::ui::icons::Icon;
use crate::ui::prose;

/// Choices whose labels are longer than this together go into a menu.
const SEGMENT_CHARACTERS_MAX: usize = 20;

/// The task and the means to solve it.
#[component]
pub fn ChallengeCard(props: &BoardProps) -> Html {
    let (desk, task) = (&props.desk, props.desk.task());
    let Task::Challenge(attempt) = &*task else { return Html::default() };
    let (challenge, findings) = (attempt.challenge(), attempt.findings());
    let (watching, restarting) = (desk.clone(), desk.clone());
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
                { for challenge.fields.iter().map(|one| field(desk, attempt, one)) }
                <div class="practice-actions">{ for challenge.actions.iter().map(|one| action(desk, one)) }</div>
                if let Some(problem) = desk.problem() { <p class="step-problem" role="alert">{ problem }</p> }
                { help(desk, attempt) }
            </div>
        </Card>
    }
}

fn field(desk: &Desk, attempt: &Attempt, field: &Field) -> Html {
    let (desk, id, label) = (desk.clone(), field.id.clone(), field.label.clone());
    let value = AttrValue::from(attempt.values().get(&id).cloned().unwrap_or_default());
    let choices: Rc<[Choice]> =
        field.choices.iter().map(|(value, label)| Choice::new(value.clone(), label.clone())).collect();
    let control = if choices.is_empty() {
        let accept = Callback::from(move |value: AttrValue| desk.set(&id, &value).map_err(|error| error.to_string()));
        html! { <TextField {label} size=12 {value} {accept} /> }
    } else {
        let onselect = Callback::from(move |value: AttrValue| desk.choose(&id, &value));
        if choices.iter().map(|choice| choice.label.len()).sum::<usize>() <= SEGMENT_CHARACTERS_MAX {
            html! { <Segments legend={label} {choices} selected={value} {onselect} /> }
        } else {
            html! { <Select legend={label} {choices} selected={value} {onselect} /> }
        }
    };
    html! { <div class="setting">{ control }</div> }
}

fn action(desk: &Desk, action: &Action) -> Html {
    let (desk, id) = (desk.clone(), action.id.clone());
    html! { <button type="button" class="button" onclick={move |_| desk.act(&id)}>{ &action.label }</button> }
}

/// Each hint holds the next one, and the last holds the solution, so they open in order.
fn help(desk: &Desk, attempt: &Attempt) -> Html {
    let (challenge, solving) = (attempt.challenge(), desk.clone());
    let solution = html! {
        <details class="practice-fold">
            <summary>{ "Worked solution" }</summary>
            { prose(&challenge.solution) }
            <p><button type="button" class="button" onclick={move |_| solving.solve()}>{ "Apply the solution" }</button></p>
            { links(&desk.item().links) }
        </details>
    };
    challenge.hints.iter().enumerate().rfold(solution, |rest, (index, hint)| {
        let title = format!("Hint {} of {}", index + 1, challenge.hints.len());
        html! { <details class="practice-fold"><summary>{ title }</summary>{ prose(hint) }{ rest }</details> }
    })
}

/// One button for each check, which plays its test.
pub fn checks(desk: &Desk, attempt: &Attempt) -> Html {
    let check = |finding: &Finding| {
        let (desk, test) = (desk.clone(), finding.test);
        let (icon, state) = if finding.passes { (Icon::Done, "Passes: ") } else { (Icon::Close, "Fails: ") };
        html! {
            <button type="button" class={classes!("practice-check", finding.passes.then_some("right"))} title="Watch this test"
                aria-current={(attempt.watched() == Some(test)).then_some("true")} onclick={move |_| desk.watch(Some(test))}>
                { icon.html() }
                <b><span class="hidden-visually">{ state }</span>{ &finding.text }</b>
                <span>{ &finding.found }</span>
            </button>
        }
    };
    html! { <div class="practice-checks" role="group" aria-label="Checks">{ for attempt.findings().iter().map(check) }</div> }
}
