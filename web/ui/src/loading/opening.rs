//! Loads a lesson, a scenario, a teacher's file or a share link, and turns it into what a player needs.
//!
//! The result runs nothing yet. A player is made from it at the start and after each change of a setting.

use std::rc::Rc;

use course::{Act, FileError, Lesson, LinkScenario, LinkWriter, OwnLesson, Settings, Shared};
use engine::timeline::{TimedCommand, by_time};
use engine::{InputError, Moment, Scenario};
use moves::variation;
use player::{Opening, Player};

use super::shipped;
use crate::loading::parsers::load_parsers;

/// What is shown.
#[derive(Clone, Debug, PartialEq)]
pub struct Opened {
    /// The scenario as a link names it.
    pub named: LinkScenario,
    /// The scenario without any setting.
    pub scenario: Scenario,
    /// The lesson, if one was named.
    pub lesson: Option<Rc<Lesson>>,
    /// The index of the lesson's act.
    pub act: usize,
    /// Settings of the act, of the link and of the attributes, in this order.
    pub settings: Settings,
    /// Commands of the link, placed for the link's own settings; see [`Opened::sides`].
    pub commands: Vec<TimedCommand>,
    /// Where the playhead starts. The sequence number `u64::MAX` means the end of that instant.
    pub moment: Moment,
    /// Why the link may not replay exactly as it was saved. Show these with `role="status"`.
    pub notices: Vec<String>,
    /// The view that the link names.
    pub view: Option<String>,
    /// What that view is focused on.
    pub focus: Option<String>,
    /// The id of the lesson step that the link names.
    pub step: Option<String>,
    /// The scenario for which the sequence numbers of a link's commands and playhead are valid.
    placed_on: Option<Rc<Scenario>>,
}

impl Opened {
    /// The act that is shown.
    pub fn act(&self) -> Option<&Act> {
        self.lesson.as_ref().map(|lesson| &lesson.acts[self.act])
    }

    /// The scenario and the commands of each side under some settings. A side that differs from the run in the link
    /// gets the commands by time, because its entries are numbered differently.
    pub fn sides(&self, settings: &Settings) -> Result<Vec<(Scenario, Vec<TimedCommand>)>, InputError> {
        let scenarios = std::iter::once(settings.apply(&self.scenario)?).chain(settings.apply_compare(&self.scenario)?);
        let with_commands = |scenario: Scenario| {
            let commands = match self.placed_on.as_deref() {
                _ if self.is_placed_on(&scenario) => self.commands.clone(),
                Some(linked) => variation::carry(linked, &scenario, &self.commands),
                None => by_time(&self.commands),
            };
            (scenario, commands)
        };
        Ok(scenarios.map(with_commands).collect())
    }

    fn is_placed_on(&self, scenario: &Scenario) -> bool {
        self.placed_on.as_deref() == Some(scenario)
    }
}

/// The link of a player's first side at its current moment.
pub fn write_link(writer: &mut LinkWriter, head: Shared, player: &Player) -> String {
    let timeline = player.timeline(0);
    writer.write(head, timeline, |time| timeline.observer().entries_before(time))
}

/// A built lesson with its first act.
pub async fn lesson(slug: &str) -> Result<Opened, InputError> {
    act(Rc::new(shipped::lesson(slug).await?), 0).await
}

/// Reads a teacher's file, and loads the shipped scenarios that it names.
///
/// # Errors
/// The first mistake that is found without playing the steps.
pub async fn own(name: &str, bytes: &[u8]) -> Result<(OwnLesson, Opening), FileError> {
    let parsers = load_parsers().await.map_err(|error| FileError::new(name, error))?;
    let own = match (parsers.read_own)(name, bytes) {
        Err(error) if error.cause.code == course::own::NEEDS_COMPILER => {
            super::parts::Part::FigurePlayer.load().await.map_err(|error| FileError::new(name, error))?;
            (parsers.read_own_with)(name, bytes, super::parsers::figure_compiler())?
        }
        read => read?,
    };
    let mut found = Vec::new();
    for name in own.lesson.scenarios() {
        if own.scenario.as_ref().is_none_or(|inline| inline.name != name) {
            found.push((name, shipped::scenario(name).await));
            if matches!(found.last(), Some((_, Err(_)))) {
                break;
            }
        }
    }
    let find = |wanted: &str| match found.iter().find(|(name, _)| *name == wanted) {
        Some((_, result)) => result.clone(),
        None => Err(InputError::new("scenario.unknown", format!("There is no scenario \"{wanted}\"."))),
    };
    let opening = (parsers.open_own)(&own, &find)?;
    Ok((own, opening))
}

/// An act of a lesson, by index.
pub async fn act(lesson: Rc<Lesson>, place: usize) -> Result<Opened, InputError> {
    let act = &lesson.acts[place];
    let scenario = scenario(&act.scenario).await?;
    let settings = act.settings.clone();
    Ok(Opened { lesson: Some(Rc::clone(&lesson)), act: place, settings, ..scenario })
}

/// A scenario file by its name.
pub async fn scenario(name: &str) -> Result<Opened, InputError> {
    Ok(Opened { named: LinkScenario::Name(name.to_string()), ..full_scenario(&shipped::scenario(name).await?) })
}

/// What a share link names, with its commands and playhead placed.
///
/// # Errors
/// The link is damaged, or its lesson, its scenario or one of its settings does not exist or does not fit.
pub async fn shared(link: &str) -> Result<Opened, InputError> {
    let parsers = load_parsers().await?;
    let shared = (parsers.decode_link)(link)?;
    let opened = named_in(&shared).await?;
    let replay = (parsers.replay_link)(&shared, &opened.scenario)?;
    let mut notices = [opened.notices.clone(), replay.notices].concat();
    let mut step = shared.step;
    let is_gone = |id: &mut String| opened.act().is_some_and(|act| act.steps.iter().all(|step| step.id != *id));
    if let Some(id) = step.take_if(is_gone) {
        notices.push(format!("This part of the lesson has no step \"{id}\", so another step is shown."));
    }
    Ok(Opened {
        settings: Settings { compare: replay.compare, ..shared.settings },
        commands: replay.commands,
        moment: replay.moment,
        notices,
        view: shared.view,
        focus: shared.focus,
        step,
        placed_on: Some(Rc::new(replay.scenario)),
        ..opened
    })
}

/// The lesson, act and scenario that a link names, without its settings and commands. If the lesson no longer has the
/// act, it is the link's scenario alone, with a notice.
///
/// # Errors
/// The lesson or the scenario does not exist.
pub async fn named_in(shared: &Shared) -> Result<Opened, InputError> {
    let mut notices = Vec::new();
    if let Some(slug) = &shared.lesson {
        let lesson = Rc::new(shipped::lesson(slug).await?);
        if let Some(place) = course::link::find_act(&lesson, shared) {
            return act(lesson, place).await;
        }
        let title = lesson.title.replace('`', "");
        notices.push(format!("This part of the lesson \"{title}\" was removed, so its run opens without the text."));
    }
    let opened = match &shared.scenario {
        LinkScenario::Name(name) => scenario(name).await?,
        LinkScenario::Full(full) => full_scenario(full),
    };
    Ok(Opened { notices, ..opened })
}

/// A scenario that has no file.
pub fn full_scenario(scenario: &Scenario) -> Opened {
    Opened {
        named: LinkScenario::Full(Box::new(scenario.clone())),
        scenario: scenario.clone(),
        lesson: None,
        act: 0,
        settings: Settings::default(),
        commands: Vec::new(),
        moment: Moment::default(),
        notices: Vec::new(),
        view: None,
        focus: None,
        step: None,
        placed_on: None,
    }
}
