//! The row of large buttons that a goal's card has on a phone.

use player::{GoalButton, GoalButtons};
use yew::{Html, MouseEvent, Properties, classes, component, html, use_effect_with, use_state};

use super::handle::LessonHandle;

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct ButtonRowProps {
    pub lesson: LessonHandle,
    pub buttons: GoalButtons,
}

#[component]
pub fn ButtonRow(props: &ButtonRowProps) -> Html {
    let ButtonRowProps { lesson, buttons } = props;
    let error = use_state(|| None::<String>);
    let outdated = error.setter();
    use_effect_with(buttons.clone(), move |_| outdated.set(None));
    let button = |GoalButton { id, label, target, is_possible }: &GoalButton| {
        let (lesson, id, error) = (lesson.clone(), id.clone(), error.setter());
        let onclick = move |_: MouseEvent| {
            let pressed = lesson.apply(|runner, player| runner.press(player, &id));
            error.set(pressed.err().map(|error| error.to_string()));
        };
        let is_disabled = (!is_possible).then_some("true");
        html! { <button type="button" class="button" aria-disabled={is_disabled} {onclick}>{ label }{ " " }<b>{ target }</b></button> }
    };
    html! {
        <div class={classes!("goal-buttons", buttons.is_essential.then_some("essential"), buttons.is_essential_on_laptop.then_some("on-laptop"))} role="group" aria-label="Moves">
            { for buttons.row.iter().map(button) }
            if let Some(error) = &*error { <p class="field-error" role="alert">{ error }</p> }
        </div>
    }
}
