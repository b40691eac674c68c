//! The lab's main inputs: the changes so far, a step back or forward, and the changes that can come next.

use std::rc::Rc;

use assignlab::{Change, Member, SAMPLES, Step};
use presentation::assign_lab::steps::{add_consumer, add_partition, step_title};
use ui::controls::{Choice, Select, copy};
use web_sys::HtmlInputElement;
use yew::{
    AttrValue, Callback, FocusEvent, Html, MouseEvent, Properties, TargetCast, classes, component, html, use_state_eq,
};

use super::lab::{Lab, View};

/// Consumers that get a button to remove them here. All of them have one in the list of consumers.
const LEAVERS: usize = 6;

/// The inputs beside the picture.
pub fn history(lab: &Lab, view: &View) -> Html {
    let history = &view.settings.history;
    let at = history.at();
    let next = history.next().map_or_else(|| "Next".to_owned(), |change| format!("Next: {change}"));
    html! {
        <section class="lab-inputs" aria-label="Changes to the group">
            if let Some(error) = &view.error { <p class="lab-error" role="alert">{ error }</p> }
            <div class="assign-stepper">
                <button class="button" disabled={at == 0} onclick={lab.doing(|lab| lab.go_by(-1))}>{ "Back" }</button>
                <button class="button primary" disabled={history.next().is_none()} onclick={lab.doing(|lab| lab.go_by(1))}>{ next }</button>
            </div>
            <div class="lab-row" role="group" aria-label="Change the group">{ acts(lab, view) }</div>
            if history.step().plan.topics.len() > 1 {
                <label class="check">
                    <input type="checkbox" checked={view.settings.has_links} onclick={lab.doing(Lab::toggle_links)} />
                    { "Mark where equal partition numbers are apart" }
                </label>
            }
            <h2>{ "Steps" }</h2>
            <ol class="assign-steps">{ for history.steps().iter().enumerate().map(|(place, step)| step_button(lab, at, place, step)) }</ol>
            <div class="lab-row">
                <button class="button" disabled={!view.can_undo} onclick={lab.doing(Lab::undo)}>{ "Undo" }</button>
                <button class="button" disabled={at == 0} title="Drop the other steps and keep the current group" onclick={lab.doing(Lab::start_here)}>{ "Start from here" }</button>
                <CopyLink lab={lab.clone()} />
            </div>
            { samples(lab) }
        </section>
    }
}

fn step_button(lab: &Lab, at: usize, place: usize, step: &Step) -> Html {
    let later = (place > at).then_some("later");
    html! {
        <li key={place}>
            <button class={classes!("assign-step", later)} aria-current={(place == at).then_some("step")} onclick={lab.doing(move |lab| lab.go(place))}>
                <span class="assign-number">{ place + 1 }</span>{ step_title(step) }
            </button>
        </li>
    }
}

/// Buttons that add a consumer, add a partition to the first topic, and remove a consumer.
fn acts(lab: &Lab, view: &View) -> Html {
    let plan = &view.settings.history.step().plan;
    let remove = |member: &Member| {
        let (text, change) = (format!("Remove {}", member.id), Change::Leave { member: member.id.clone() });
        html! { <button key={text.clone()} class="button" onclick={lab.doing(move |lab| lab.try_act(change.clone()))}>{ text }</button> }
    };
    html! {
        <>
            <button class="button" onclick={lab.doing(|lab| lab.try_act_on(add_consumer))}>{ "Add a consumer" }</button>
            if !plan.topics.is_empty() {
                <button class="button" onclick={lab.doing(|lab| lab.try_act_on(add_partition))}>{ "Add a partition" }</button>
            }
            <>{ for plan.members.iter().take(LEAVERS).map(remove) }</>
        </>
    }
}

/// The menu of examples.
fn samples(lab: &Lab) -> Html {
    let onselect = {
        let lab = lab.clone();
        Callback::from(move |value: AttrValue| {
            if let Some((_, link)) = value.parse().ok().and_then(|place: usize| SAMPLES.get(place)) {
                lab.open_sample(link);
            }
        })
    };
    let choices = SAMPLES.iter().enumerate().map(|(place, (title, _))| Choice::new(place.to_string(), *title));
    let sample = lab.sample();
    let own = sample.is_none().then(|| Choice::new("", "Your own group"));
    let selected = sample.map(|place| place.to_string()).unwrap_or_default();
    html! { <Select legend="Example" choices={choices.chain(own).collect::<Rc<[_]>>()} {selected} {onselect} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct CopyLinkProps {
    lab: Lab,
}

/// Copies the link, or shows it for manual copying if the browser denies clipboard access.
#[component]
fn CopyLink(props: &CopyLinkProps) -> Html {
    let copied = use_state_eq(|| None::<Option<String>>);
    let onclick = {
        let (lab, copied) = (props.lab.clone(), copied.clone());
        Callback::from(move |_: MouseEvent| {
            let page = web_sys::window().and_then(|window| window.location().href().ok()).unwrap_or_default();
            let link = format!("{}{}", page.split('#').next().unwrap_or_default(), lab.location());
            let (copied, by_hand) = (copied.clone(), link.clone());
            copy(&link, move |is_done| copied.set(Some((!is_done).then_some(by_hand))));
        })
    };
    let select = Callback::from(|event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select());
    html! {
        <>
            <button class="button" {onclick}>{ "Copy link" }</button>
            <span role="status">{ match &*copied {
                None => Html::default(),
                Some(None) => html! { "Copied." },
                Some(Some(link)) => html! {
                    <label class="field inline">{ "Copy it from here:" }<input class="mono" readonly=true value={link.clone()} onfocus={select} /></label>
                },
            } }</span>
        </>
    }
}
