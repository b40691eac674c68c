//! Lays out the logs from top to bottom. If space is short, the brackets that mark ranges such as the lag are hidden
//! first. Logs without offset labels are hidden next. Spare height goes to the cells and the arrows.

use picture::{Area, point};
use viewkit::Input;
use viewkit::layout::{Span, spread};
use viewkit::logs::{Log, Topic};

use super::flags::{self, Card, Flag, Kind};
use super::members;
use super::strip::Strip;

const LOGS_MAX: usize = 16;
/// The gap between the flags (offset labels) in a row.
const SPACING: f32 = 4.0;
const NOTE: f32 = 20.0;
/// The most that spare height adds to a log, and to the arrows of its labels.
const GROWTH_MAX: f32 = 30.0;

/// How a layout uses the height.
#[derive(Clone, Copy, Default)]
struct Spacing {
    /// Whether there are brackets and wide gaps.
    is_roomy: bool,
    /// The height that is added to each log.
    growth: f32,
    /// The blank height above the first log.
    top: f32,
}

#[derive(Default)]
pub struct Layout<'a> {
    pub strips: Vec<Strip<'a>>,
    pub cards: Vec<Card>,
    /// The name and the frame of each group beside the logs.
    pub groups: Vec<(String, Area)>,
    /// The area of the note about hidden logs, and the number of hidden logs.
    pub note: Option<(Area, usize)>,
    pub height: f32,
    spacing: Spacing,
}

impl<'a> Layout<'a> {
    /// Returns the layout that fills the height, as far as its parts may grow.
    pub fn spread(input: &Input<'a>) -> Layout<'a> {
        let least = Layout::new(input);
        if least.note.is_some() || least.strips.is_empty() {
            return least;
        }
        let logs = Vec::from_iter(least.strips.iter().map(|strip| strip.log.clone()));

        // A log and the arrows below it grow alike. The rest of the height is shared above and below.
        let spare = (input.size.height - least.height).max(0.0);
        let growth = (spare / (3 * logs.len()) as f32).min(GROWTH_MAX).floor();
        let top = ((spare - growth * (2 * logs.len()) as f32) * 0.4).floor();
        Layout::of_logs(input, &logs, 0, Spacing { growth, top, ..least.spacing })
    }

    /// Returns the layout of the least height, with as much as fits.
    pub fn new(input: &Input<'a>) -> Layout<'a> {
        let run = input.run();
        let mut logs = Vec::from_iter(run.scenario.topics.iter().flat_map(|spec| Topic::new(run, &spec.name).lanes()));
        let total = logs.len();
        let mut is_roomy = true;
        if total > LOGS_MAX {
            logs.retain(|log| !flags::of(input, log).is_empty());
            logs.truncate(LOGS_MAX);
        }
        loop {
            let layout = Layout::of_logs(input, &logs, total - logs.len(), Spacing { is_roomy, ..Spacing::default() });
            if layout.height <= input.size.height + 0.5 || logs.is_empty() {
                return layout;
            }
            if !is_roomy {
                logs.remove(logs.iter().rposition(|log| flags::of(input, log).is_empty()).unwrap_or(logs.len() - 1));
            }
            is_roomy = false;
        }
    }

    fn of_logs(input: &Input<'a>, logs: &[Log<'a>], hidden: usize, spacing: Spacing) -> Layout<'a> {
        let page = input.size.area().inset(if input.size.is_narrow() { 8.0 } else { 16.0 }, 2.0);

        // With several logs, the consumers may get their own column beside the logs.
        let beside = if logs.len() > 1 { members::width(input, page.width) } else { None };
        let (side, column) = beside.map_or((page, page), |width| page.split_right(width, members::GAP));

        // Stack the logs. Position labels go into the side column if there is one, and the other labels go below.
        let mut layout = Layout { spacing, ..Layout::default() };
        let mut top = page.y + spacing.top;
        let mut wired = Vec::new();
        let gap = if spacing.is_roomy { 12.0 } else { 6.0 };
        for (place, log) in logs.iter().enumerate() {
            let strip = Strip::new(input, log, logs, Area { y: top, ..column }, spacing.is_roomy, spacing.growth);
            let mut lane = strip.area;
            let mut below = Vec::new();
            for flag in strip.flags.iter().rev() {
                if beside.is_some() && flag.kind == Kind::Position {
                    lane.height += gap;
                    let tip = strip.tip(flag);
                    wired.push(Card::new(flag, side, vec![lane.at(1.0, 1.0), point(tip.x, lane.bottom()), tip]));
                } else if beside.is_none() || flag.kind != Kind::LogEnd || place + 1 == logs.len() {
                    below.insert(0, flag);
                }
            }
            top = layout.place_flags(&strip, &below, lane, 1.5 * gap) + gap;
            layout.strips.push(strip);
        }

        // The note about hidden logs goes below both columns.
        top = top.max(members::place(&wired, side, &mut layout.cards, &mut layout.groups));
        let note = (hidden > 0).then_some((Area { y: top, height: NOTE, ..page }, hidden));
        Layout { note, height: note.map_or(top, |(area, _)| area.bottom()), ..layout }
    }

    /// Places the offset labels in rows below a log, each near its offset. Returns the y coordinate of the bottom edge.
    fn place_flags(&mut self, strip: &Strip<'_>, mut flags: &[&Flag], lane: Area, arrow: f32) -> f32 {
        let mut bottom = lane.bottom() + self.spacing.growth;
        while !flags.is_empty() {
            let fits = |count: &usize| flags[..*count].iter().map(|it| it.width() + SPACING).sum::<f32>() <= lane.width;
            let (own, rest) = flags.split_at((1..=flags.len()).take_while(fits).count().max(1));
            let row = Area { y: bottom + arrow, height: own.iter().map(|it| it.height()).fold(0.0, f32::max), ..lane };
            let wanted = |it: &&Flag| Span { start: strip.tip(it).x - it.width() / 2.0 - row.x, length: it.width() };
            let mut spans = Vec::from_iter(own.iter().map(wanted));
            spread(&mut spans, SPACING, row.width);
            for (flag, span) in own.iter().zip(spans) {
                let area = span.column_of(row);
                let tip = strip.tip(flag);
                let tail = point(tip.x.clamp(area.x + 12.0, area.right() - 12.0), area.y);
                self.cards.push(Card::new(flag, area, vec![tail, tip]));
            }
            flags = rest;
            bottom = row.bottom();
        }
        bottom
    }
}
