//! `practice="C9"`: a question, challenge or prompt as a widget, and the events that report its result.

use std::rc::Rc;

use embedding::options::Options;
use engine::InputError;
use serde::Serialize;
use yew::{Callback, Html, Properties, classes, component, html};

use super::content::{Content, Mount, Mounted, Rendered, Simulation};
use super::host::Host;
use super::simulation_widget::Running;
use crate::ui::glossary::TermDialog;
use crate::ui::practice::board::Board;
use crate::ui::practice::desk::{Desk, Given, Report, use_desk};

#[derive(Serialize)]
struct PredictDetail<'a> {
    prediction: &'a str,
    practice: &'a str,
    part: usize,
    answer: Given,
    correct: bool,
}

#[derive(Serialize)]
struct CompleteDetail<'a> {
    lesson: &'a str,
    practice: &'a str,
    correct: bool,
}

/// Loads the item that the attributes name and shows it.
pub async fn open(mount: Mount) -> Mounted {
    let Some(id) = &mount.options.practice else { return Ok(None) };
    let desk = Desk::load(id, reporter(mount.host.clone())).await?;
    if !(mount.is_wanted)() {
        desk.close();
        return Ok(None);
    }
    let app = Rendered::new(&mount, PracticeWidgetProps { desk: desk.clone() });
    let scenario = desk.guide().map(|guide| guide.read(|runner, _| runner.scenario().name.clone()));
    mount.ready(None, scenario.as_deref());
    Ok(Some(Rc::new(Shown { desk, _app: app })))
}

struct Shown {
    desk: Desk,
    _app: Rendered<PracticeWidget>,
}

impl Content for Shown {
    fn reset(&self) -> Result<(), InputError> {
        self.desk.restart();
        Ok(())
    }

    fn set_options(&self, options: &Options) -> Option<Result<(), InputError>> {
        options.practice.as_ref().filter(|id| id.eq_ignore_ascii_case(&self.desk.entry().id)).map(|_| Ok(()))
    }

    fn simulation(&self) -> Option<Box<dyn Simulation>> {
        Some(Box::new(Running { guide: self.desk.guide()?, model: None }))
    }
}

impl Drop for Shown {
    fn drop(&mut self) {
        self.desk.close();
    }
}

/// Sends an item's results to the page.
pub fn reporter(host: Host) -> Callback<(String, Report)> {
    Callback::from(move |(id, report): (String, Report)| match report {
        Report::Answered { part, answer, is_right } => {
            host.emit("predict", &PredictDetail { prediction: &id, practice: &id, part, answer, correct: is_right });
        }
        Report::Completed(correct) => host.emit("complete", &CompleteDetail { lesson: &id, practice: &id, correct }),
    })
}

#[derive(Clone, PartialEq, Properties)]
pub struct PracticeWidgetProps {
    pub desk: Desk,
}

/// The whole widget. A click anywhere in it gives it the focus, and with that the keys of the time bar.
#[component]
pub fn PracticeWidget(props: &PracticeWidgetProps) -> Html {
    let desk = props.desk.clone();
    let revision = use_desk(&desk);
    let class = classes!("figure-card", "widget-body", "practice", desk.guide().is_none().then_some("no-picture"));
    html! { <><div {class} tabindex="-1"><Board {desk} {revision} /></div><TermDialog /></> }
}
