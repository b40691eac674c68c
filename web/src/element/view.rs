//! A widget with a simulation: the figure, its time bar and the lesson's step. Anything more has to be asked for.

use std::rc::Rc;

use course::Panel;
use embedding::options::{Options, Steps};
use embedding::settings;
use messages::{Language, tr};
use ui::controls;
use ui::drawer::Tab;
use ui::figure::{BarParts, Figure, Refusal, TimeBar, view_title};
use ui::glossary::TermDialog;
use ui::language::{use_author_tag, use_language};
use ui::lesson::command::StepCommand;
use ui::lesson::drawer::Drawer;
use ui::lesson::handle::{LessonHandle, use_lesson};
use ui::lesson::settings::SettingFields;
use ui::lesson::step::StepCard;
use ui::lesson::takeaway::takeaway;
use ui::lesson::waiting::Waiting;
use ui::loading::data::has_site;
use ui::loading::parts::{Part, lazy};
use ui::notices::Notices;
use ui::router::{Location, Route, open_in_new_tab};
use ui::{statistics, tables};
use views::View;
use yew::{
    AttrValue, Callback, Html, Properties, component, hook, html, use_callback, use_effect_with, use_force_update,
    use_state_eq,
};

use super::model::{Model, use_model};

#[derive(Clone, PartialEq, Properties)]
pub struct WidgetProps {
    pub model: Model,
}

/// The whole widget. A click anywhere in it gives it the focus, and with that the keys of the time bar.
#[component]
pub fn WidgetView(props: &WidgetProps) -> Html {
    statistics::rendered();
    let (_language, author) = (use_language(), use_author_tag());
    let model = &props.model;
    let generation = use_model(model);
    let (lesson, options) = (model.lesson(), model.options());
    let state = use_lesson(&lesson);
    let highlight = use_state_eq(|| None::<AttrValue>);
    let onhighlight = use_callback(highlight.setter(), |name, highlight| highlight.set(name));
    let on_action = use_callback(model.clone(), |action, model| model.perform(&action).map_err(Refusal::from));
    let on_toggle_play = use_callback(model.clone(), |(), model| {
        let toggled = model.clone();
        model.lesson().session().after_work(move || toggled.toggle_play());
    });
    let on_playground = use_playground_button(model);
    let has_steps = model.loaded().slug().is_some() && options.steps == Steps::Shown;
    let (session, label) = (lesson.session(), label(&lesson, has_steps));
    use_card(&lesson, has_steps);
    let (editable, locked) = lesson.read(|runner, player| settings::rows(runner, player, &options));
    // The steps in the cluster view refer to their panels.
    let has_drawer = has_steps && options.panels.is_none() && state.view == View::Cluster && !state.panels.is_empty();
    let tabs: Rc<[Tab]> = state.panels.iter().copied().map(Tab::Panel).collect();
    let panels = options.has_panels().then(|| {
        let (lesson, named) = (lesson.clone(), Vec::from_iter(options.panels.iter().flatten().cloned()));
        lazy(Part::Panels, move || {
            (tables::panels().named)(lesson.session(), &lesson.state().settings, &named, generation)
        })
    });
    html! {
        <>
            <Notices notices={model.notices()} />
            <div class="figure-card widget-body" tabindex="-1" data-one-picture={lesson.read(|runner, _| runner.is_one_picture()).then_some("")}>
                <div class="widget-stage" part="stage" role="group" aria-label={label.clone()}>
                    <div class="widget-controls" part="controls">
                        if !editable.is_empty() { <SettingFields lesson={lesson.clone()} controls={editable} /> }
                        if !locked.is_empty() { <SettingFields lesson={lesson.clone()} controls={locked} locked=true /> }
                        { buttons(model, &options) }
                    </div>
                    <Figure session={session.clone()} {on_action} highlight={(*highlight).clone()} {label} />
                    if options.controls.as_ref().is_none_or(|named| !named.is_empty()) {
                        <TimeBar session={session.clone()} parts={bar_parts(&options)} present={options.controls.is_none()} {on_toggle_play} {on_playground} />
                    }
                    if !has_steps { <Waiting lesson={lesson.clone()} /> }
                    if has_drawer {
                        <Drawer key={generation} lesson={lesson.clone()} {tabs} />
                    } else if has_steps && !options.named_panels().any(|panel| panel == Panel::Terminal) {
                        <StepCommand key={generation} lesson={lesson.clone()} />
                    }
                </div>
                if has_steps {
                    <StepCard key={generation} lesson={lesson.clone()} {onhighlight} is_embedded=true>
                        <div class="closing">{ lesson.read(|runner, _| takeaway(runner.lesson(), true, author)) }</div>
                    </StepCard>
                }
            </div>
            <TermDialog />
            <div class="widget-panels" lang="en">{ panels }</div>
        </>
    }
}

/// What "Open in playground" does. An author who lists the controls gets only those.
#[hook]
fn use_playground_button(model: &Model) -> Option<Callback<()>> {
    let open = use_callback(model.clone(), |(), model| {
        open_in_new_tab(&Location::new(Route::Play).with("link", model.link()))
    });
    (has_site() && model.options().controls.is_none()).then_some(open)
}

/// Tells the runner whether a goal's card is shown, which decides where the goal's settings are.
#[hook]
fn use_card(lesson: &LessonHandle, has_steps: bool) {
    let update = use_force_update();
    let is_outdated =
        lesson.read(|runner, _| runner.step().is_some_and(|it| it.goal.is_some()) && runner.has_card() != has_steps);
    use_effect_with((lesson.clone(), has_steps, is_outdated), move |(lesson, ..)| {
        if is_outdated {
            lesson.apply(|runner, player| runner.set_has_card(player, has_steps));
            update.force_update();
        }
    });
}

fn label(lesson: &LessonHandle, has_steps: bool) -> AttrValue {
    let has_teachers_title = lesson.read(|runner, _| runner.lesson().is_custom() && !runner.lesson().title.is_empty());
    // The titles of built-in simulations are English.
    if !has_steps && !has_teachers_title && !Language::current().is_english() {
        return view_title(lesson.state().view).into();
    }
    lesson.read(|runner, _| match runner.lesson().title.as_str() {
        "" => runner.scenario().name.clone().into(),
        title => title.to_owned().into(),
    })
}

fn bar_parts(options: &Options) -> BarParts {
    BarParts {
        play: options.shows("play"),
        step: options.shows("step"),
        speed: options.shows("speed"),
        pace: true,
        branches: options.shows("branch"),
        help: false,
        is_folded: false,
    }
}

/// A figure folds its bar, unless the author has named its controls.
pub fn figure_bar_parts(options: &Options) -> BarParts {
    BarParts { is_folded: options.controls.is_none(), ..bar_parts(options) }
}

/// The buttons that the `controls` attribute can ask for.
fn buttons(model: &Model, options: &Options) -> Html {
    let offers = |name| options.shows(name) && !options.locks(name);
    let (reset, undo) = (model.clone(), model.clone());
    let onreset = move |_| reset.reset().unwrap_or_else(|error| reset.host().problem(&error, false));
    let onundo = move |_| undo.lesson().session().queue(|player| player.runs.undo(None));
    html! {
        <>
            if offers("reset") && options.sandbox.is_none() { <button type="button" class="button" onclick={onreset}>{ tr!("Reset") }</button> }
            if offers("undo") { <button type="button" class="button" onclick={onundo}>{ tr!("Undo") }</button> }
            if options.shows("link") { <CopyLink model={model.clone()} /> }
        </>
    }
}

/// A frame may not be allowed to copy; the link is then shown for copying by hand.
#[component]
fn CopyLink(props: &WidgetProps) -> Html {
    let _language = use_language();
    let result = use_state_eq(|| None::<Result<(), AttrValue>>);
    let (model, setter) = (props.model.clone(), result.setter());
    let onclick = Callback::from(move |_| {
        let (link, setter) = (AttrValue::from(model.link()), setter.clone());
        controls::copy(&link.clone(), move |worked| setter.set(Some(if worked { Ok(()) } else { Err(link) })));
    });
    html! {
        <>
            <button type="button" class="button" {onclick}>{ tr!("Copy link") }</button>
            <span class="field" role="status">
                { match (*result).clone() {
                    None => Html::default(),
                    Some(Ok(())) => tr!("Copied").into(),
                    Some(Err(link)) => html! { <input type="text" readonly=true aria-label={tr!("The link to copy")} value={link} /> },
                } }
            </span>
        </>
    }
}
