//! Opens a widget with a lesson, a scenario or a link, and carries out the element's methods on a running lesson.

use std::rc::Rc;

use course::Panel;
use embedding::effect;
use embedding::options::{Options, Source, Steps};
use engine::{Command, InputError};
use messages::Language;
use player::LessonRunner;
use ui::lesson::handle::Move;
use ui::loading::parts::Part;
use ui::loading::shipped;
use ui::warnings::warn;
use yew::html;

use super::content::{Content, Mount, Mounted, Rendered, Simulation, Translated};
use super::language;
use super::load::load;
use super::model::Model;
use super::running::{Driver, Running};
use super::tables;
use super::view::WidgetView;

/// Loads what the attributes name and shows it.
pub async fn open(mut mount: Mount) -> Mounted {
    if let Some(Source::Lesson(slug)) = &mount.options.source
        && let Some(id) = shipped::incident(slug).await?
    {
        mount.options.practice = Some(id);
        Part::Tools.load().await?;
        return (tables::tools().practice)(mount).await;
    }
    let options = &mount.options;
    let Some(source) = &options.source else { return Ok(None) };
    let loaded = load(source, options).await?;
    let opening = loaded.opening(options)?;
    let is_course = loaded.is_course();
    if matches!(source, Source::Lesson(_)) {
        effect::warnings(&opening, options).iter().for_each(|warning| warn(warning));
    }
    ui::loading::prefetch::load_for(&opening).await?;
    let language = if is_course { Language::ENGLISH } else { language::load(&mount.host, options, None).await };
    if options.named_panels().any(|panel| panel == Panel::Terminal) {
        Part::Console.load().await?;
    }
    if options.has_panels() {
        Part::Panels.load().await?;
    }
    if !(mount.is_wanted)() {
        return Ok(None);
    }
    let model = language::within(language, Model::new(&mount, loaded)).await?;
    let Some(model) = model else { return Ok(None) };
    let view = html! { <WidgetView model={model.clone()} /> };
    let app = if is_course { Rendered::english(&mount, view) } else { Rendered::translated(&mount, view, language) };
    let scenario = model.lesson().read(|runner, _| runner.scenario().name.clone());
    mount.ready(model.loaded().slug(), Some(&scenario));
    Ok(Some(Rc::new(Shown { model, app })))
}

struct Shown {
    model: Model,
    app: Rendered,
}

impl Content for Shown {
    fn reset(&self) -> Result<(), InputError> {
        self.model.reset()
    }

    fn set_options(&self, options: &Options) -> Option<Result<(), InputError>> {
        self.model.options().opens_same(options).then(|| self.model.set_options(options.clone()))
    }

    fn simulation(&self) -> Option<Box<dyn Simulation>> {
        // A method sees the result of the last press of a button.
        self.model.lesson().session().finish_work();
        Some(Box::new(Running { session: self.model.lesson().session().clone(), driver: Rc::new(self.model.clone()) }))
    }

    fn answers(&self) -> Option<String> {
        self.model.answers()
    }

    fn translated(&self) -> Option<&dyn Translated> {
        (!self.model.loaded().is_course()).then_some(self)
    }
}

impl Translated for Shown {
    fn set_language(&self, language: Language) {
        self.model.lesson().set_language(language);
        self.app.set_language(language);
    }
}

impl Drop for Shown {
    fn drop(&mut self) {
        self.model.close();
    }
}

impl Driver for Model {
    fn play(&self) {
        Model::play(self);
    }

    fn pause(&self) {
        Model::pause(self);
    }

    fn turn(&self, forward: bool) -> bool {
        let (lesson, steps) = (self.lesson(), self.options().steps);
        if steps == Steps::Omitted || lesson.read(|runner, _| runner.act().steps.is_empty()) {
            return false;
        }
        if !forward {
            lesson.take(Move::Back);
            return true;
        }
        lesson.apply(LessonRunner::skip_to_result);
        lesson.take(Move::Next);
        if steps == Steps::Hidden {
            lesson.session().finish_work();
            // A prediction cannot be asked without the text, so it is skipped.
            if lesson.page().question.is_some() {
                lesson.take(Move::Next);
            }
        }
        true
    }

    fn read_command(&self, json: &str) -> Result<Command, InputError> {
        Model::read_command(self, json)
    }

    fn link(&self) -> Option<String> {
        Some(Model::link(self))
    }
}
