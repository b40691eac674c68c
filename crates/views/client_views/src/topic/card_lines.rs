//! Divides a large client card into lines: its name, its state and two rows. A low card leaves some of them out.
//!
//! | Card | First row | Second row |
//! |---|---|---|
//! | A producer in the overview | Library and Send | Commit and Abort |
//! | A consumer in the overview | Partitions | The records read last |
//! | A producer in `topic` | Library and records sent | Buttons |
//! | A consumer in `topic` | Partitions and the records read last | Buttons |

use moves::actions::Verb;
use picture::Area;
use viewkit::buttons::is_listed;
use viewkit::layout::{Extent, Priority, Row, Section, Stack};

use super::model::{Model, Producer};

/// The height of an overview's card when the cards are arranged in a row. It shows the name and one more line.
pub const IN_ROW: Extent = Extent::new(54.0, 61.0);
/// The height of a status line that can hold a countdown.
pub const COUNTDOWN: f32 = 20.0;
const NAME: Extent = Extent::new(20.0, 28.0);
const DETAILS: Extent = Extent::new(23.0, 27.0);
const BUTTONS: Extent = Extent::new(25.0, 33.0);
const PADDING: Extent = Extent::new(1.0, 5.0);
const NEEDED: Priority = Priority::Touched { rank: 0 };
/// From this width on, a card in `topic` has its state beside its name.
pub const WIDE: f32 = 150.0;
/// Up to this many consumers keep their buttons however low the picture is.
const WITH_BUTTONS_MAX: usize = 4;
/// From this width on, a producer's buttons need no row of their own.
pub const INLINE_BUTTONS: f32 = 300.0;
const HEIGHT_MIN: f32 = 28.0;

/// What the buttons of a producer in `topic` can do.
const PRODUCER_VERBS: [Verb; 8] = [
    Verb::Send,
    Verb::Commit,
    Verb::Close,
    Verb::Crash,
    Verb::Restart,
    Verb::Unfreeze,
    Verb::StopSending,
    Verb::ResumeSending,
];
/// The buttons of a consumer in `topic`. Each shows the first of its verbs that is offered.
pub const CRASH: &[Verb] = &[Verb::Crash, Verb::Restart];
pub const PAUSE: &[Verb] = &[Verb::StopPolling, Verb::ResumePolling, Verb::Unfreeze];
pub const PACE: &[Verb] = &[Verb::SlowDown, Verb::SpeedUp];
pub const SEEK: &[Verb] = &[Verb::Rewind];

/// The lines that a card wants under its name. Unused lines have zero height.
pub struct Wanted {
    /// The line spacing, from 0 (minimum) to 1 (preferred).
    growth: f32,
    status: Row,
    rows: [Row; 2],
}

/// The areas of a card's lines. Lines that do not fit have zero width.
#[derive(Clone, Copy)]
pub struct Lines {
    pub name: Area,
    pub status: Area,
    pub rows: [Area; 2],
}

pub fn of_producer(model: &Model<'_>, producer: &Producer<'_>, width: f32) -> Wanted {
    if !model.layers.whole_system {
        // A very wide card has its buttons beside its name.
        let has_buttons =
            model.may_command() && PRODUCER_VERBS.iter().any(|verb| is_listed(model.input.subject, *verb));
        let has_button_row = has_buttons && width < INLINE_BUTTONS;
        let details = Row { size: DETAILS.only_if(width >= WIDE), priority: Priority::Idle };
        return Wanted::new(model, width, [details, Row { size: BUTTONS.only_if(has_button_row), priority: NEEDED }]);
    }
    let buttons = BUTTONS.only_if(model.may_command());
    let last = model.run.last.producers.iter().find(|last| *last.name == *producer.name);
    let is_transactional = last.is_some_and(|last| last.transactional_id.is_some());
    let ending = Row { size: buttons.only_if(is_transactional), priority: Priority::Normal };
    Wanted::new(model, width, [Row { size: buttons, priority: NEEDED }, ending])
}

pub fn of_consumer(model: &Model<'_>, width: f32) -> Wanted {
    let rows = if model.layers.whole_system {
        let last_read = DETAILS.only_if(model.layers.last_read && width >= WIDE);
        [Row { size: DETAILS, priority: NEEDED }, Row { size: last_read, priority: Priority::Idle }]
    } else {
        let mut verbs = [CRASH, PAUSE, PACE, SEEK].into_iter().flatten();
        let buttons = BUTTONS.only_if(model.may_command() && verbs.any(|verb| is_listed(model.input.subject, *verb)));
        // Many cards fit only without their buttons. Their menus have the same actions.
        let priority = if model.consumers.len() <= WITH_BUTTONS_MAX { NEEDED } else { Priority::Normal };
        [Row { size: DETAILS, priority: Priority::Idle }, Row { size: buttons, priority }]
    };
    Wanted::new(model, width, rows)
}

impl Wanted {
    fn new(model: &Model<'_>, width: f32, rows: [Row; 2]) -> Wanted {
        let status = if model.is_compact() {
            Row { size: Extent::new(16.0, COUNTDOWN), priority: Priority::Idle }
        } else if model.layers.whole_system {
            Row { size: Extent::fixed(COUNTDOWN), priority: Priority::Idle }
        } else {
            Row { size: Extent::fixed(16.0).only_if(width < WIDE), priority: NEEDED }
        };
        Wanted { growth: if model.is_compact() { 0.35 } else { 1.0 }, status, rows }
    }

    pub fn height(&self) -> Extent {
        let lines = [self.status, self.rows[0], self.rows[1]];
        let all = NAME + lines.iter().map(|line| line.size).sum() + PADDING;

        // A card that has a status line keeps at least one line under its name.
        let needed: f32 = lines.iter().filter(|line| line.priority == NEEDED).map(|line| line.size.min).sum();
        let least = (NAME + PADDING).min + needed.max(self.status.size.min);
        Extent::new(least.max(HEIGHT_MIN), all.at(self.growth))
    }

    pub fn lines(&self, card: Area) -> Lines {
        let rows = vec![Row { size: NAME, priority: NEEDED }, self.status, self.rows[0], self.rows[1]];
        let sections = vec![Section { rows, foot: PADDING, ..Section::default() }];
        let fitted = Stack { sections, gap: Extent::ZERO, note: 0.0, rows_max: usize::MAX }.fit(card.height + 0.01);

        // Lines that were left out may leave some height, which is shared above and below.
        let margin = if card.width >= 190.0 { 11.0 } else { 7.0 };
        let inner = card.inset(margin, (card.height - fitted.length).max(0.0) / 2.0);
        let mut lines = [Area::default(); 4];
        for (line, span) in fitted.sections.iter().flat_map(|it| &it.rows).filter(|(_, span)| span.length > 0.0) {
            lines[*line] = span.row_of(inner);
        }
        let [name, status, first, second] = lines;
        let padded = |row: Area| row.inset(0.0, 0.5 + 2.0 * fitted.growth);
        Lines { name, status, rows: [first, second].map(padded) }
    }
}
