//! The card of a question: its choices or its number field, and then the verdict with the explanation.

use practice::{Question, Verdict};
use web_sys::HtmlInputElement;
use yew::{
    Callback, Html, InputEvent, KeyboardEvent, TargetCast, UseStateHandle, classes, component, html, use_node_ref,
    use_state,
};

use super::card::{Card, button, links};
use super::handle::{PracticeHandle, Task};
use super::view::PracticeViewProps;
use crate::controls::unique_name;
use crate::prose;

/// The open question.
#[component]
pub fn QuizCard(props: &PracticeViewProps) -> Html {
    let (guess, name, form) = (use_state(String::new), use_state(unique_name), use_node_ref());
    let (handle, task) = (&props.handle, props.handle.task());
    let Task::Quiz(quiz) = &*task else { return Html::default() };
    let (question, count) = (quiz.question(), handle.item().questions.len());
    let submit = {
        let (handle, guess, form) = (handle.clone(), guess.setter(), form.clone());
        move || {
            let entered = form.cast::<web_sys::Element>().and_then(|form| entered(&form));
            handle.answer(entered.as_deref());
            if handle.problem().is_none() {
                guess.set(String::new());
            }
        }
    };
    let (next, again) = (handle.clone(), handle.clone());
    let main = match (quiz.verdict(), quiz.result()) {
        (None, _) if guess.trim().is_empty() => button("Show the answer", submit),
        (None, _) => button("Check my answer", submit),
        (Some(_), None) => button("Next question", move || next.advance()),
        (Some(_), Some(_)) => props.last_button(),
    };
    let result = quiz.result().filter(|_| !props.is_embedded());
    let second =
        result.map(|is_solved| button(if is_solved { "Start again" } else { "Try again" }, move || again.restart()));
    let meter = if count == 1 { "Question".to_owned() } else { format!("Question {} of {count}", quiz.index() + 1) };
    let inputs = if question.choices.is_empty() {
        number(handle, question, &guess, main.onclick.clone())
    } else {
        choices(question, &guess, &name)
    };
    html! {
        <Card {meter} place={(quiz.index(), quiz.verdict().is_some())} button={main} {second} is_embedded={props.is_embedded()}>
            <div aria-live="polite">
                if let Some(verdict) = quiz.verdict() {
                    <div key="verdict">{ outcome(verdict) }{ prose(&verdict.explanation) }</div>
                } else {
                    <div key={quiz.index()} ref={form}>{ prose(&question.text) }{ inputs }</div>
                }
            </div>
            if let Some(problem) = handle.problem() { <p class="field-error" role="alert">{ problem }</p> }
            if quiz.verdict().is_some() {
                <details class="practice-fold"><summary>{ "The question" }</summary>{ prose(&question.text) }</details>
                { links(&handle.item().links) }
            }
        </Card>
    }
}

/// What is chosen or typed now.
fn entered(form: &web_sys::Element) -> Option<String> {
    use wasm_bindgen::JsCast;
    let input: HtmlInputElement = form.query_selector("input:checked, input[type=text]").ok()??.dyn_into().ok()?;
    Some(input.value()).filter(|value| !value.trim().is_empty())
}

fn choices(question: &Question, guess: &UseStateHandle<String>, name: &str) -> Html {
    let choice = |(_, words): &(String, String)| {
        let (guess, chosen) = (guess.setter(), words.clone());
        html! {
            <label>
                <input type="radio" name={name.to_owned()} value={words.clone()} onchange={move |_| guess.set(chosen.clone())} />
                { words }
            </label>
        }
    };
    html! { <div class="practice-choices" role="radiogroup" aria-label="Your answer">{ for question.choices.iter().map(choice) }</div> }
}

fn number(handle: &PracticeHandle, question: &Question, guess: &UseStateHandle<String>, submit: Callback<()>) -> Html {
    let typed = guess.setter();
    let oninput = move |event: InputEvent| typed.set(event.target_unchecked_into::<HtmlInputElement>().value());
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.target_unchecked_into::<HtmlInputElement>().value().trim().is_empty() {
            // Otherwise the same key press would also click the button that gets the focus.
            event.prevent_default();
            submit.emit(());
        }
    };
    html! {
        <label class="field inline practice-number">
            { &question.unit }
            <input type="text" inputmode="numeric" size="8" autocomplete="off" value={(**guess).clone()}
                aria-invalid={handle.problem().map(|_| "true")} {oninput} {onkeydown} />
        </label>
    }
}

fn outcome(verdict: &Verdict) -> Html {
    html! {
        <div class={classes!("practice-verdict", verdict.is_right.then_some("right"))}>
            <h2>{ if verdict.is_right { "Correct: " } else { "The answer: " } }{ &verdict.correct }</h2>
            if let Some(given) = verdict.given.as_ref().filter(|_| !verdict.is_right) { <p>{ "You said: " }{ given }</p> }
        </div>
    }
}
