//! The end of a lesson: its takeaway and where to go from there. Also the list of acts.

use std::rc::Rc;

use course::index::TOUR;
use course::{Act, Index};
use player::{LessonRunner, Player};
use ui::code_spans::with_code_spans;
use ui::icons::Icon;
use ui::lesson::handle::{LessonHandle, use_lesson};
use ui::lesson::step::Onward;
use ui::lesson::takeaway::takeaway;
use ui::router::{AddressBar, Location, Route};
use yew::{Callback, Html, Properties, component, html};

use super::{address, sharing};

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct ClosingProps {
    pub lesson: LessonHandle,
    pub index: Rc<Index>,
    /// Called to show the fine print.
    pub onfineprint: Callback<()>,
}

/// The page after the last step.
#[component]
pub fn Closing(props: &ClosingProps) -> Html {
    let ClosingProps { lesson, index, onfineprint } = props;
    use_lesson(lesson);
    lesson.read(|runner, _| {
        let content = runner.lesson();
        let deeper: Vec<&Act> = content.acts.iter().filter(|act| act.deeper && act.is_listed()).collect();
        html! {
            <div class="closing">
                { takeaway(content, false, None) }
                if !deeper.is_empty() {
                    <h3>{ "Go deeper" }</h3>
                    <ul class="acts">{ for deeper.iter().map(|act| act_item(lesson, runner, act, &Callback::noop())) }</ul>
                }
                <p class="closing-links">
                    if !content.fine_print.is_empty() {
                        <button type="button" class="text-link" onclick={onfineprint.reform(|_| ())}>{ "Read the fine print" }</button>
                    }
                    <sharing::PlaygroundLink lesson={lesson.clone()} />
                    if let Some(next) = index.neighbors(&content.slug).1.filter(|_| address::tour_stop(&content.slug).is_none()) {
                        <a class="text-link" href={Location::new(Route::Learn(next.slug.clone())).to_string()}>
                            { format!("Next: {}", next.title) }
                        </a>
                    }
                </p>
            </div>
        }
    })
}

/// The step button at the end: on to the next lesson, or back to the course after the last one.
pub fn onward(index: &Index, slug: &str) -> Onward {
    let lesson = |slug: &str| Location::new(Route::Learn(slug.to_owned()));
    let (label, location) = match (address::tour_stop(slug).map(|stop| TOUR.get(stop + 1)), index.neighbors(slug).1) {
        (Some(Some(next)), _) => ("Continue the tour", lesson(next).with("tour", "1")),
        (Some(None), _) => ("Finish the tour", Location::new(Route::Home)),
        (None, Some(next)) => ("Start the next lesson", lesson(&next.slug)),
        (None, None) => ("Back to the course", Location::new(Route::Home)),
    };
    Onward { label: label.into(), onclick: Callback::from(move |()| location.go()) }
}

/// A list item that opens an act and says whether it is finished.
pub fn act_item(lesson: &LessonHandle, runner: &LessonRunner, act: &Act, onopen: &Callback<()>) -> Html {
    let onclick = {
        let (lesson, id, onopen) = (lesson.clone(), act.id.clone(), onopen.clone());
        Callback::from(move |_| {
            let id = id.clone();
            let open = async move |runner: &mut LessonRunner, player: &mut Player| {
                runner.open_act_in_slices(player, &id).await
            };
            if lesson.try_at_first(open).is_ok() {
                onopen.emit(());
            }
        })
    };
    let is_finished = is_finished(runner, act);
    html! {
        <li key={act.id.clone()}>
            <button type="button" class="text-link" aria-current={(runner.act().id == act.id).then_some("true")} {onclick}>
                { if is_finished { Icon::Done.html() } else { Icon::Forward.html() } }
                <span>{ with_code_spans(&act.title) }</span>
                if is_finished { <span class="hidden-visually">{ " (finished)" }</span> }
            </button>
        </li>
    }
}

/// For a lesson whose acts are checks: how many of those on the main path have passed.
pub fn act_counter(lesson: &LessonHandle) -> Html {
    lesson.read(|runner, _| {
        let acts = Vec::from_iter(runner.lesson().acts.iter().filter(|act| !act.deeper));
        let passed = acts.iter().filter(|act| is_finished(runner, act)).count();
        html! {
            if runner.lesson().counts_acts {
                <p class="act-counter" role="status">{ format!("{passed} of {} checks passed", acts.len()) }</p>
            }
        }
    })
}

fn is_finished(runner: &LessonRunner, act: &Act) -> bool {
    act.steps.iter().all(|step| runner.progress().is_complete(&runner.lesson().slug, &step.id))
}
