//! A record's card: the steps of its journey as rows, and the path that the picture highlights for them.

mod heading;
mod neighbors;
mod path;

use std::rc::Rc;

use engine::event::{RecordId, TopicPartition};
use engine::{Moment, Scenario};
use journey::{Journey, Place, Step};
use messages::{Language, clock, tr};
use picture::RecordPlace;
use player::{Player, Position};
use views::path::Path;

pub use heading::{Badge, Heading};
pub use journey::Kind;
pub use neighbors::{Direction, neighbor};

/// The rows of further groups and lone consumers are folded.
const READERS_MAX: usize = 3;

/// One step of the journey.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The step's index in the journey.
    pub index: usize,
    pub kind: Kind,
    /// Its time, or the words for a step that has not happened.
    pub when: String,
    pub title: String,
    pub detail: String,
    /// Whether it has a time, to which a press seeks.
    pub has_time: bool,
    /// Whether it has happened at the playhead.
    pub is_reached: bool,
    /// Whether the playhead has gone back to it.
    pub is_current: bool,
}

/// What the card shows, in the player's language.
#[derive(Clone, Debug, PartialEq)]
pub struct Content {
    pub heading: Heading,
    pub rows: Vec<Row>,
    /// How many groups and lone consumers are left out.
    pub folded_count: usize,
}

/// What a journey was computed for.
#[derive(Clone, Debug)]
struct Origin {
    place: Rc<RecordPlace>,
    scenario: Scenario,
    command_count: usize,
    language: Language,
    shown_run: usize,
    /// Where the playhead was. The journey has the steps up to there.
    present: Position,
}

/// How a card relates to the player now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    Current,
    /// The journey has to be computed again.
    Outdated,
    /// Another run has taken the place of the record's, so the same offset may hold any record.
    Gone,
}

/// A computed journey. Its rows stay while the user looks at earlier moments.
#[derive(Clone, Debug)]
pub struct Card {
    origin: Origin,
    journey: Journey,
    heading: Heading,
    /// The step that the user or a replay has gone to. Several steps may share its moment.
    visited: Option<usize>,
    shows_all_readers: bool,
}

impl Card {
    /// Computes the journey of the followed record on a copy of its run, with pauses. The caller runs the work in the
    /// player's language. The work returns `None` if nothing has been written at that place.
    pub fn compute(player: &Player) -> Option<impl Future<Output = Option<Card>> + use<>> {
        let place = Rc::clone(player.followed()?);
        let timeline = player.runs.timelines().get(place.run)?.clone();
        let (topic, partition) = TopicPartition::split(&place.partition)?;
        let wanted = Place {
            partition: TopicPartition { topic: topic.into(), partition },
            offset: place.offset,
            record: place.identity.map(|(producer, number)| RecordId { producer, number }),
        };
        let styles = player.key_styles(place.run);
        let origin = Origin {
            place,
            scenario: timeline.scenario().clone(),
            command_count: timeline.commands().len(),
            language: player.language(),
            shown_run: player.subject().options.shown_run,
            present: player.runs.position(),
        };
        Some(async move {
            let journey = journey::journey(&timeline, &wanted).await?;
            let heading = Heading::of(&origin.place, &journey, &styles);
            Some(Card { origin, journey, heading, visited: None, shows_all_readers: false })
        })
    }

    /// Takes over what the user has unfolded in the card that this one replaces.
    pub fn succeed(&mut self, earlier: &Card) {
        self.shows_all_readers = earlier.shows_all_readers && earlier.origin.place == self.origin.place;
    }

    pub fn standing(&self, player: &Player) -> Standing {
        let Origin { place, command_count, language, shown_run, present, .. } = &self.origin;
        if player.followed() != Some(place) {
            return Standing::Outdated;
        }
        if !self.is_of_run(player) || player.subject().options.shown_run != *shown_run {
            return Standing::Gone;
        }
        let run = player.timeline(place.run);
        let has_gone_on = run.moment().sequence > present.moment(place.run).sequence;
        if has_gone_on || run.commands().len() != *command_count || player.language() != *language {
            return Standing::Outdated;
        }
        Standing::Current
    }

    /// Whether the player still has the record's run.
    pub fn is_of_run(&self, player: &Player) -> bool {
        let run = player.runs.timelines().get(self.origin.place.run);
        run.is_some_and(|run| *run.scenario() == self.origin.scenario)
    }

    pub fn unfold_readers(&mut self) {
        self.shows_all_readers = true;
    }

    pub fn content(&self, player: &Player) -> Content {
        let _language = self.origin.language.enter();
        let playhead = self.playhead(player);
        let current = self.current(playhead);
        let is_gone = self.is_gone();

        // Readers are listed in the order of their first steps.
        let mut readers = Vec::new();
        let mut rows = Vec::new();
        for (index, step) in self.journey.steps.iter().enumerate() {
            let reader = reader_of(step);
            if reader.is_some() && !readers.contains(&reader) {
                readers.push(reader);
            }
            let is_folded = readers.iter().position(|known| *known == reader).is_some_and(|at| at >= READERS_MAX);
            if is_folded && !self.shows_all_readers {
                continue;
            }
            let when = match step.moment {
                Some(moment) => clock(moment.time.0, 3),
                None if is_gone => tr!("Never").to_owned(),
                None => tr!("Not yet").to_owned(),
            };
            rows.push(Row {
                index,
                kind: step.kind,
                when,
                title: step.title.clone(),
                detail: step.detail.clone(),
                has_time: step.moment.is_some(),
                is_reached: has_happened(step, playhead),
                is_current: current == Some(index),
            });
        }
        let folded_count = if self.shows_all_readers { 0 } else { readers.len().saturating_sub(READERS_MAX) };
        Content { heading: self.heading.clone(), rows, folded_count }
    }

    /// What the picture highlights at the playhead.
    pub fn path(&self, player: &Player) -> Path {
        let _language = player.view().language(player.language()).enter();
        path::of(self, self.playhead(player))
    }

    /// Pauses at a step, if it has happened.
    pub fn visit(&mut self, player: &mut Player, index: usize) {
        if let Some(moment) = self.journey.steps.get(index).and_then(|step| step.moment) {
            self.visited = Some(index);
            player.glide_to(Position::in_run(self.origin.place.run, moment));
            player.set_path(Some(self.path(player)));
        }
    }

    /// Pauses where the journey was computed, which is the latest moment that the card has seen.
    pub fn return_to_present(&mut self, player: &mut Player) {
        self.visited = None;
        player.glide_to(self.origin.present);
    }

    fn playhead(&self, player: &Player) -> Moment {
        player.runs.timelines().get(self.origin.place.run).map(engine::Timeline::moment).unwrap_or_default()
    }

    /// The step at the playhead, unless the playhead is at the present.
    fn current(&self, playhead: Moment) -> Option<usize> {
        let steps = &self.journey.steps;
        let is_at = |index: &usize| steps[*index].moment.is_some_and(|moment| moment.sequence == playhead.sequence);
        let is_in_past = playhead.sequence < self.origin.present.moment(self.origin.place.run).sequence;
        let latest = || steps.iter().rposition(|step| has_happened(step, playhead)).filter(|_| is_in_past);
        self.visited.filter(is_at).or_else(latest)
    }

    /// Whether the record has left the log for good, so that nobody can read it any more.
    fn is_gone(&self) -> bool {
        let is_about_storing = |step: &&Step| matches!(step.kind, Kind::Stored | Kind::Deleted | Kind::Lost);
        self.journey.steps.iter().rfind(is_about_storing).is_some_and(|step| step.kind != Kind::Stored)
    }
}

fn has_happened(step: &Step, playhead: Moment) -> bool {
    step.moment.is_some_and(|moment| moment.sequence <= playhead.sequence && moment.time <= playhead.time)
}

/// The group or the lone consumer that a step of reading is about.
fn reader_of(step: &Step) -> Option<&explain::RunEntity> {
    if !matches!(step.kind, Kind::Read | Kind::Unread | Kind::Skipped) {
        return None;
    }
    step.subjects.iter().find(|subject| matches!(subject, explain::RunEntity::Group(_))).or(step.by.as_ref())
}
