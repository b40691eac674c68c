//! A prediction: its question with the ways to answer, and its result. It has no form, which a sandbox would block.

use std::collections::BTreeSet;

use course::former_progress::FormerQuestion;
use course::{Answer, Form};
use messages::tr;
use player::LessonRunner;
use web_sys::HtmlInputElement;
use yew::{AttrValue, Callback, Html, InputEvent, KeyboardEvent, Properties, TargetCast, component, html};

use crate::language::{use_author_tag, use_language};
use crate::prose;
use course::guess::{Edit, Guess, outcome};

/// Numbers up to this one get a button each; a larger range gets a text field.
const NUMBER_BUTTONS_MAX: u64 = 12;

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct QuestionProps {
    /// The question, in Markdown.
    pub text: AttrValue,
    /// The kind of answer.
    pub form: Form,
    /// What has been entered.
    pub guess: Guess,
    /// Receives each change.
    pub onedit: Callback<Edit>,
    /// Called on Enter in the text field.
    pub onsubmit: Callback<()>,
}

/// The question and its choices. The step's button submits the answer.
#[component]
pub fn Question(props: &QuestionProps) -> Html {
    let (_language, author) = (use_language(), use_author_tag());
    let chosen = props.guess.chosen.as_ref();
    let button = |label: String, is_on: bool, edit: Edit| {
        let onclick = props.onedit.reform(move |_| edit.clone());
        html! { <button type="button" class="button" aria-pressed={is_on.to_string()} {onclick}>{ label }</button> }
    };
    let choice = |label: String, answer: Answer| button(label, chosen == Some(&answer), Edit::Choose(answer));
    let choices: Html = match &props.form {
        Form::YesNo => [(tr!("Yes"), true), (tr!("No"), false)]
            .into_iter()
            .map(|(label, is)| choice(label.into(), Answer::YesNo(is)))
            .collect(),
        Form::Choice(choices) => choices.iter().map(|text| choice(text.clone(), Answer::choice(text))).collect(),
        Form::Number(max) if *max <= NUMBER_BUTTONS_MAX => {
            (0..=*max).map(|number| choice(number.to_string(), Answer::Number(number))).collect()
        }
        Form::Number(max) => number_field(*max, props),
        Form::Keys(keys) => {
            let has = |key: &String| matches!(chosen, Some(Answer::Keys(keys)) if keys.contains(key));
            let keys = keys.iter().map(|key| button(key.clone(), has(key), Edit::Toggle(key.clone())));
            keys.chain([choice(tr!("None" as "no keys").to_owned(), Answer::Keys(BTreeSet::new()))]).collect()
        }
    };
    html! {
        <div class="question" lang={author}>
            { prose(&props.text) }
            <div class="question-choices" role="group" aria-label={tr!("Your answer")}>{ choices }</div>
        </div>
    }
}

fn number_field(max: u64, props: &QuestionProps) -> Html {
    let Guess { typed, error, .. } = &props.guess;
    let oninput =
        props.onedit.reform(|event: InputEvent| Edit::Type(event.target_unchecked_into::<HtmlInputElement>().value()));
    let onkeydown = props.onsubmit.filter_reform(|event: KeyboardEvent| {
        // Otherwise the same key press would also click the button that gets the focus.
        (event.key() == "Enter").then(|| event.prevent_default())
    });
    html! {
        <>
            <label class="field inline">
                { tr!("A number from 0 to {max}") }
                <input type="text" inputmode="numeric" size="6" autocomplete="off" value={typed.clone()}
                    aria-invalid={error.is_some().then_some("true")} {oninput}
                    onkeydown={move |event| _ = onkeydown.emit(event)} />
            </label>
            if let Some(error) = error { <p class="field-error" role="alert">{ error }</p> }
        </>
    }
}

/// The result of a prediction in one line, which opens to show the question and the explanation.
pub fn verdict(runner: &LessonRunner, id: &str) -> Html {
    let lesson = runner.lesson();
    let (given, computed) = (runner.progress().answered(&lesson.slug, id), runner.verdicts().of(&lesson.slug, id));
    let Some(prediction) = lesson.prediction(id).filter(|_| given.is_some() || computed.is_some()) else {
        return Html::default();
    };
    let (is_right, sentence) = outcome(given, computed);
    // A computed answer is explained by the picture; a given one only by its author's text.
    let open = matches!(prediction.compute, course::Question::Given { .. })
        && !prediction.after.is_empty()
        && prediction.replies().is_empty();
    let class = if is_right { "verdict right" } else { "verdict" };
    if let Some(reply) = given.and_then(|given| prediction.reply(given)) {
        return html! {
            <div key={id} class={format!("{class} reply")}>
                <b>{ if is_right { tr!("You were right.") } else { tr!("Not quite.") } }{ " " }</b>{ prose(reply) }{ prose(&prediction.after) }
            </div>
        };
    }
    html! {
        <details key={id} {class} {open}>
            <summary>{ sentence }</summary>
            { prose(&prediction.question) }
            { prose(&prediction.after) }
        </details>
    }
}

/// The stored result of a question that is no longer asked.
pub fn former_verdict(runner: &LessonRunner, question: &FormerQuestion) -> Html {
    let slug = &runner.lesson().slug;
    let given = runner.progress().answered(slug, &question.id);
    let (is_right, sentence) = outcome(given, runner.verdicts().of(slug, &question.id));
    html! {
        <details key={question.id.as_str()} class={if is_right { "verdict right" } else { "verdict" }}>
            <summary>{ sentence }</summary>
            <p>{ &question.text }</p>
        </details>
    }
}
