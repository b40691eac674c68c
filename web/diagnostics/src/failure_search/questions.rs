//! Shows the questions that the user has not answered yet about their Kafka setup. Also shows the buttons that open and
//! save `logarium.toml`, the file that stores the answers.

use std::rc::Rc;

use engine::InputError;
use setup_check::{Outdated, Question};
use setup_presentation::questions::{self, Reply};
use ui::code_spans::with_code_spans;
use ui::controls::{Choice, Select, TextField};
use yew::{
    AttrValue, Callback, Html, NodeRef, Properties, classes, component, html, use_mut_ref, use_node_ref, use_state_eq,
};

use super::results::focus_inside;

/// The maximum number of choices that are shown as buttons. More choices are shown as a menu.
const BUTTONS_MAX: usize = 4;

type OnAnswer = Callback<Reply, Result<(), InputError>>;
type OnRenew = Callback<Vec<Outdated>, Result<(), InputError>>;

/// The state and callbacks that a page provides to let the user answer questions.
#[derive(Clone, PartialEq)]
pub struct Answering {
    pub replies: Vec<Reply>,
    /// Whether there are answers to save. This can be true even if no question is open.
    pub has_answers: bool,
    pub open_button: Html,
    pub on_answer: OnAnswer,
    pub on_renew: OnRenew,
    /// Called with the open questions when the user saves the answers file.
    pub on_save: Callback<Vec<Question>>,
}

#[derive(PartialEq, Properties)]
pub struct QuestionsProps {
    pub answering: Answering,
    pub open: Vec<Question>,
    pub outdated: Vec<Outdated>,
    pub is_searching: bool,
}

#[component]
pub fn Questions(QuestionsProps { answering, open, outdated, is_searching }: &QuestionsProps) -> Html {
    let (list, has_asked, node) = (use_mut_ref(Vec::new), use_mut_ref(|| false), use_node_ref());
    let mut list = list.borrow_mut();
    questions::update(&mut list, &answering.replies, open, *is_searching);
    *has_asked.borrow_mut() |= !list.is_empty();
    if !*has_asked.borrow() && !answering.has_answers {
        return Html::default();
    }
    let unanswered = Vec::from_iter(list.iter().filter(|it| it.value.is_empty()).map(|it| it.question.clone()));
    let title = match unanswered.len() {
        0 if *is_searching => "No open questions so far".to_owned(),
        0 => "No open questions".to_owned(),
        count => units::count(count, "open question"),
    };
    let (answer, section) = (answering.on_answer.clone(), node.clone());
    let on_answer = Callback::from(move |reply: Reply| {
        // Move the focus, because the row of a stale answer is about to be removed.
        if reply.question.stale.is_some() {
            focus_inside(&section, "h2");
        }
        answer.emit(reply)
    });
    let row =
        |reply: &Reply| html! { <Row key={reply.question.id.clone()} reply={reply.clone()} on_answer={&on_answer} /> };
    html! {
        <section class="setup-questions" aria-label="Questions" ref={&node}>
            <div>
                <h2 tabindex="-1">{ title }</h2>
                <p>{ "Save your answers in your repository, so that later checks can use them." }</p>
                { answering.open_button.clone() }
                <button type="button" class="button" onclick={answering.on_save.reform(move |_| unanswered.clone())}>{ "Save logarium.toml" }</button>
            </div>
            <ul>{ for list.iter().map(row) }</ul>
            <Renewal outdated={outdated.clone()} on_renew={&answering.on_renew} section={&node} />
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct RenewalProps {
    outdated: Vec<Outdated>,
    on_renew: OnRenew,
    section: NodeRef,
}

/// Suggests renewing the answers that an earlier release recorded, and then reminds the user to save them.
#[component]
fn Renewal(RenewalProps { outdated, on_renew, section }: &RenewalProps) -> Html {
    let outcome = use_state_eq(|| None::<Result<(), String>>);
    let Some(notice) = questions::outdated_notice(outdated) else {
        let reminder = "Your answers are renewed. Save logarium.toml to keep them.";
        return html! { if *outcome == Some(Ok(())) { <div class="setup-renewal"><p role="status">{ reminder }</p></div> } };
    };
    let renew = on_renew.clone();
    let answers = outdated.clone();
    let section = section.clone();
    let set_outcome = outcome.setter();
    let onclick = move |_| {
        let result = renew.emit(answers.clone()).map_err(|error| error.to_string());
        // Move the focus, because this button is about to be removed.
        if result.is_ok() {
            focus_inside(&section, "h2");
        }
        set_outcome.set(Some(result));
    };
    html! {
        <div class="setup-renewal">
            <p>{ notice }{ " Such answers still apply, but renewed ones detect more changes in your code." }</p>
            <button type="button" class="button" {onclick}>{ "Renew answers" }</button>
            if let Some(Err(reason)) = &*outcome { <p class="field-error" role="alert">{ reason }</p> }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct RowProps {
    reply: Reply,
    on_answer: OnAnswer,
}

#[component]
fn Row(RowProps { reply: Reply { question, value }, on_answer }: &RowProps) -> Html {
    let error = use_state_eq(|| None::<String>);
    let (asked, on_answer, refusal) = (question.clone(), on_answer.clone(), error.setter());
    let accept = Callback::from(move |value: AttrValue| {
        refusal.set(None);
        on_answer.emit(Reply { question: asked.clone(), value: value.to_string() }).map_err(|error| error.to_string())
    });
    let (choose, refusal) = (accept.clone(), error.setter());
    let onselect = Callback::from(move |value| refusal.set(choose.emit(value).err()));
    let words = with_code_spans(&question.text);
    html! {
        <li class={classes!(question.stale.map(|_| "is-unknown"))}>
            <p><b>{ words }</b> if question.stale.is_none() { <small>{ &question.help }</small> }</p>
            <div role="group" aria-label={question.text.replace('`', "")}>
                { choices(&question.choices, value, &onselect) }
                if question.takes_text { <TextField label="Answer" value={value.clone()} {accept} /> }
            </div>
            if let Some(reason) = &*error { <p class="field-error" role="alert">{ reason }</p> }
        </li>
    }
}

/// Renders a question's choices. Pressing the selected button again clears the answer.
fn choices(all: &[String], chosen: &str, onselect: &Callback<AttrValue>) -> Html {
    if all.len() > BUTTONS_MAX {
        let listed = all.iter().map(|choice| Choice::new(choice.clone(), choice.clone()));
        let choices: Rc<[Choice]> = [Choice::new("", "Choose…")].into_iter().chain(listed).collect();
        return html! { <Select legend="Choices" quiet=true {choices} selected={chosen.to_owned()} {onselect} /> };
    }
    let button = |choice: &String| {
        let is_chosen = choice == chosen;
        let next = AttrValue::from(if is_chosen { String::new() } else { choice.clone() });
        html! {
            <button type="button" class={classes!("button", is_chosen.then_some("primary"))} aria-pressed={is_chosen.to_string()}
                onclick={onselect.reform(move |_| next.clone())}>{ choice }</button>
        }
    };
    all.iter().map(button).collect()
}
