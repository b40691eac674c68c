//! Connects a goal's card to the lesson's state and actions. A goal is a task that the learner solves in the
//! simulation, and its card is the box that shows the task.

use std::rc::Rc;

use player::{GoalPage, LessonRunner, Player};
use yew::{AttrValue, Callback, Html, classes, html};

use super::goal_card::{GoalCard, Press};
use super::handle::LessonHandle;
use super::settings::SettingFields;
use crate::loading::parts::{Part, lazy, tables};

/// A function that renders the slider for a lesson's current goal.
pub type SliderPanel = fn(&LessonHandle) -> Html;

tables! {
    slider_panel, SLIDER_PANEL: SliderPanel;
}

/// Renders a goal's card. It includes the goal's slider and any settings that cannot be changed in the picture.
pub fn card(
    lesson: &LessonHandle,
    goal: &GoalPage,
    explanation: Html,
    onhighlight: &Callback<Option<AttrValue>>,
) -> Html {
    let (sliding, pressing) = (lesson.clone(), lesson.clone());
    let slider = goal.slider.is_some().then(|| lazy(Part::Slider, move || slider_panel()(&sliding)));
    let onpress = Callback::from(move |Press { id, onend }| {
        let press =
            async move |runner: &mut LessonRunner, player: &mut Player| runner.press_in_slices(player, &id).await;
        pressing.try_in_slices(press, onend);
    });
    let rows = goal.settings.len() + goal.hidden_settings.len() + usize::from(!goal.buttons.row.is_empty());
    html! {
        <GoalCard goal={goal.clone()} {explanation} {onpress} {onhighlight}>
            { slider }
            <div class={classes!("goal-settings", (rows > 2).then_some("many"))}>
                <SettingFields lesson={lesson.clone()} controls={Rc::from(goal.settings.clone())} />
                <div class="goal-narrow"><SettingFields lesson={lesson.clone()} controls={Rc::from(goal.hidden_settings.clone())} /></div>
            </div>
        </GoalCard>
    }
}
