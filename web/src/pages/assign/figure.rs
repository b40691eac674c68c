//! The lab's picture: the `group` view's cards and tiles at the current step, with a lane for each assignor.

use std::rc::Rc;

use assignlab::{Assignor, Settings, Side};
use picture::{Action, Size};
use presentation::assign_lab::steps::step_title;
use ui::controls::{Choice, Segments};
use ui::figure::SavableFigure;
use views::assignments::{self, LANES_MAX};
use yew::{AttrValue, Html, Properties, component, html, use_callback, use_state_eq};

#[derive(Clone, PartialEq, Properties)]
pub struct FigureProps {
    /// The history and the assignors to compare.
    pub settings: Rc<Settings>,
}

/// The step's title and the picture. Assignors that do not fit one picture are split into client and broker side.
#[component]
pub fn AssignmentFigure(props: &FigureProps) -> Html {
    let side = use_state_eq(|| AttrValue::Static("client"));
    let mut assignors = props.settings.shown.clone();
    let is_split = assignors.len() > LANES_MAX;
    assignors.retain(|assignor| !is_split || (assignor.side() == Side::Member) == (*side == "client"));
    let draw =
        use_callback((props.settings.clone(), assignors), |size: Size, (settings, assignors): &(_, Vec<Assignor>)| {
            assignments::draw(settings, assignors, size)
        });
    let on_action = use_callback((), |_: Action, ()| Ok(()));
    let onselect = use_callback(side.setter(), |value: AttrValue, side| side.set(value));
    let choices: Rc<[Choice]> = [Choice::new("client", "Client-side"), Choice::new("broker", "Broker-side")].into();
    html! {
        <>
            <div class="lab-bar">
                <h2>{ step_title(props.settings.history.step()) }</h2>
                if is_split {
                    <Segments legend="Assignors" {choices} selected={(*side).clone()} {onselect} />
                }
            </div>
            <SavableFigure {draw} {on_action} label="Consumers and their partitions" name="assignment" />
        </>
    }
}
