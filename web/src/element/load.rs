//! Loads what the attributes name, and turns it into the opening of a lesson runner.

use std::collections::BTreeMap;
use std::rc::Rc;

use course::own::MISSPELLED_TOPIC;
use course::{Lesson, LinkScenario, Settings};
use embedding::options::{Options, Source, Steps};
use embedding::topic;
use engine::{InputError, Moment, Scenario};
use player::Opening;
use ui::loading::opening::{self, Opened};
use ui::loading::parsers::{load_parsers, parsers};
use ui::loading::shipped;
use ui::warnings::warn;
use views::View;

/// All that a widget needs to start, and to start again.
#[derive(Clone, Debug)]
pub struct Loaded {
    opened: Opened,
    /// The lesson, or one without steps around the scenario.
    lesson: Rc<Lesson>,
    scenarios: BTreeMap<String, Scenario>,
    /// The text of a teacher's file.
    text: Option<Rc<str>>,
    is_link: bool,
    is_renamed: bool,
}

/// Fetches the lesson with all its scenarios, the scenario, or what the link or the file names.
pub async fn load(source: &Source, options: &Options) -> Result<Loaded, InputError> {
    let mut loaded = match source {
        Source::Lesson(slug) => Loaded::shipped(opening::lesson(slug).await?).await?,
        Source::Scenario(name) => Loaded::shipped(opening::scenario(name).await?).await?,
        Source::Link(link) => Loaded { is_link: true, ..Loaded::shipped(opening::shared(link).await?).await? },
        Source::File { name, bytes, resume } => Loaded::own(name, bytes, resume.as_deref(), options).await?,
    };
    loaded.check_place(options)?;
    if let Some(name) = options.topic.as_ref().filter(|_| !loaded.is_link) {
        loaded.rename_topic(name, options).await?;
    }
    Ok(loaded)
}

/// The page's author wrote both the lesson and the attributes, so the text holds under their settings.
fn following_attributes(lesson: &Lesson, options: &Options) -> Rc<Lesson> {
    let mut lesson = lesson.clone();
    for step in lesson.acts.iter_mut().flat_map(|act| &mut act.steps) {
        step.follows.extend(options.setting_texts.keys().chain(&["keys"]).map(|name| (*name).to_owned()));
    }
    Rc::new(lesson)
}

impl Loaded {
    async fn shipped(opened: Opened) -> Result<Loaded, InputError> {
        let lesson = opened.lesson.clone().unwrap_or_else(|| Rc::new(Lesson::around(&opened.scenario.name)));
        let mut scenarios = BTreeMap::new();
        for name in lesson.scenarios() {
            let scenario =
                if opened.lesson.is_some() { opening::scenario(name).await?.scenario } else { opened.scenario.clone() };
            scenarios.insert(name.to_owned(), scenario);
        }
        Ok(Loaded { opened, lesson, scenarios, text: None, is_link: false, is_renamed: false })
    }

    async fn own(name: &str, bytes: &[u8], resume: Option<&str>, options: &Options) -> Result<Loaded, InputError> {
        let (own, Opening { lesson, scenarios, .. }) = opening::own(name, bytes).await?;
        let lesson = following_attributes(&lesson, options);
        let scenario_of = |act: usize| scenarios.get(&lesson.acts[act].scenario);
        // The file may have changed since the link was made. It then opens at its start.
        let link = resume.and_then(|link| {
            let shared = (parsers().decode_link)(link).ok()?;
            let act = lesson.acts.iter().position(|act| shared.act.as_ref() == Some(&act.id))?;
            matches!(&shared.scenario, LinkScenario::Full(saved) if Some(&**saved) == scenario_of(act))
                .then_some((link, act))
        });
        let mut opened = match link {
            Some((link, _)) => opening::shared(link).await?,
            None => opening::full_scenario(scenario_of(0).unwrap_or(&Scenario::empty(1))),
        };
        (opened.lesson, opened.act) = (own.title().map(|_| Rc::clone(&lesson)), link.map_or(0, |(_, act)| act));
        let misspelled = own.warnings.iter().filter(|error| error.cause.code == MISSPELLED_TOPIC);
        own.notices.iter().for_each(|notice| warn(notice));
        misspelled.for_each(|warning| warn(&warning.to_string()));
        let text = Some(own.text().into());
        Ok(Loaded { opened, lesson, scenarios, text, is_link: link.is_some(), is_renamed: false })
    }

    /// The slug of the lesson; `None` for a bare scenario.
    pub fn slug(&self) -> Option<&str> {
        self.opened.lesson.as_ref().map(|lesson| lesson.slug.as_str())
    }

    /// Whether it is a lesson of the course, which is always in English.
    pub fn is_course(&self) -> bool {
        self.slug().is_some() && !self.lesson.is_own
    }

    /// Whether it opens at the moment of a share link.
    pub fn is_link(&self) -> bool {
        self.is_link
    }

    /// How the run may differ from the one that the link saved.
    pub fn notices(&self) -> &[String] {
        &self.opened.notices
    }

    /// The lesson and the scenario as a share link names them. A file or a renamed topic is not the site's.
    pub fn link_names(&self, scenario: &str) -> (Option<String>, LinkScenario) {
        match self.scenarios.get(scenario).filter(|_| self.is_renamed || self.lesson.is_own) {
            Some(own) => (None, LinkScenario::Full(Box::new(own.clone()))),
            None if self.slug().is_some() => (self.slug().map(str::to_owned), LinkScenario::Name(scenario.to_owned())),
            None => (None, self.opened.named.clone()),
        }
    }

    /// Where the attributes say to start. They win over a link.
    pub fn opening(&self, options: &Options) -> Result<Opening, InputError> {
        let mut start = match options.sandbox.zip(self.scenarios.values().next()) {
            Some((sandbox, scenario)) => sandbox.opening(scenario.clone()),
            None => Opening::new(Rc::clone(&self.lesson), self.scenarios.clone()),
        };
        (start.act, start.step) = (options.act.clone(), options.step.clone());
        (start.view, start.focus) = (options.view, options.focus.clone());
        start.settings = options.settings.clone();
        start.only_act = start.act.is_some();
        let names_place = options.act.is_some() || options.step.is_some();
        if self.is_link && (options.is_resumed || !names_place) {
            self.resume(&mut start, options)?;
        } else if start.step.is_none() && options.steps != Steps::Omitted {
            start.step = options.until.or(options.time).and_then(|time| start.step_at(time));
        }
        Ok(start)
    }

    fn resume(&self, start: &mut Opening, options: &Options) -> Result<(), InputError> {
        let link = &self.opened;
        let over = if options.is_resumed { Settings::default() } else { options.settings.clone() };
        start.settings = link.settings.with(&over);
        start.act = link.act().map(|act| act.id.clone());
        start.step = link.step.clone().filter(|id| {
            link.act().is_some_and(|act| act.steps.iter().any(|step| step.ids().any(|known| known == id)))
        });
        start.view = start.view.or(link.view.as_deref().and_then(View::from_id));
        start.focus = start.focus.take().or(link.focus.clone());
        // With different settings the queue entries are numbered differently, so only the time is still valid.
        let is_same_run = start.settings == link.settings || link.moment == Moment::default();
        let moment = if is_same_run { link.moment } else { Moment { sequence: u64::MAX, ..link.moment } };
        let has_settings = Settings { compare: None, ..link.settings.clone() } != Settings::default();
        if link.lesson.is_none() && !self.lesson.is_own && start.sandbox.is_none() && !has_settings {
            return start.continue_run(&link.commands, moment);
        }
        if over.compare.is_none() {
            // Here the settings do not reach a group that only the link's commands start.
            start.settings.compare = course::link::comparison(&start.settings, &link.scenario);
        }
        start.saved = link.sides(&start.settings)?.into_iter().next().map(|(_, commands)| (commands, moment));
        Ok(())
    }

    fn check_place(&self, options: &Options) -> Result<(), InputError> {
        let Some(slug) = self.slug() else {
            let Some(step) = &options.step else { return Ok(()) };
            let message = format!("step=\"{step}\" names a step of a lesson, but this widget shows no lesson.");
            return Err(InputError::new("widget.attribute", message).at("step"));
        };
        let Some(act) = options.act.as_deref().filter(|act| self.lesson.act(act).is_none()) else { return Ok(()) };
        let hint = course::suggest::hint(act, self.lesson.acts.iter().map(|act| act.id.as_str()));
        Err(InputError::new("widget.unknown_act", format!("The lesson \"{slug}\" has no act \"{act}\"."))
            .at("act")
            .hint(hint))
    }

    /// Renames the first topic of the act that is opened, in every scenario and in the lesson's text.
    async fn rename_topic(&mut self, new: &str, options: &Options) -> Result<(), InputError> {
        let refused = |reason: String| {
            InputError::new("widget.attribute", format!("The topic cannot be renamed to \"{new}\". {reason}"))
                .at("topic")
        };
        let act = options.act.as_deref().and_then(|id| self.lesson.act(id)).or(self.lesson.acts.first());
        let first = act.and_then(|act| self.scenarios.get(&act.scenario)?.topics.first());
        let old = first.ok_or_else(|| refused("The scenario has no topic.".to_owned()))?.name.clone();
        for scenario in self.scenarios.values_mut() {
            let json = serde_json::to_string(scenario).map_err(|error| refused(error.to_string()))?;
            *scenario = course::read::json(&topic::rename(&json, &old, new)).map_err(|error| refused(error.message))?;
        }
        if let Some(text) = &self.text {
            let renamed = opening::own("the renamed lesson", topic::rename(text, &old, new).as_bytes()).await;
            let (own, start) = renamed.map_err(|error| refused(error.cause.message))?;
            self.lesson = following_attributes(&start.lesson, options);
            self.scenarios.extend(own.scenario.map(|inline| (inline.name.clone(), inline)));
        } else if let Some(slug) = self.slug() {
            let text = topic::rename(&shipped::source(slug).await?, &old, new);
            let mut lesson = (load_parsers().await?.lesson)(&text)?;
            // An act or its scenario may be named like the topic.
            for (renamed, act) in lesson.acts.iter_mut().zip(&self.lesson.acts) {
                renamed.id.clone_from(&act.id);
                renamed.scenario.clone_from(&act.scenario);
            }
            self.lesson = Rc::new(lesson);
        }
        self.is_renamed = true;
        Ok(())
    }
}
