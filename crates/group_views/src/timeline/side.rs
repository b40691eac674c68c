//! One run of a comparison: its ownership intervals, its changes of membership, and what each change cost.

use std::collections::BTreeSet;

use engine::Time;
use viewkit::Input;
use viewkit::titles::{self, Title};

use super::is_pinned;
use crate::ownership::{self, Axis, Change, Cost, Kind, Ledger, Roster, Span};

/// Changes that get totals of their own. The last one takes in all that follow.
const PERIODS_MAX: usize = 8;

/// A change of membership, and the time until the next one.
pub struct Period {
    pub change: Change,
    pub cost: Cost,
    /// The microseconds that its cost will reach, as far as the picture may know.
    pub peak: u64,
}

pub struct Side {
    /// From 1.
    pub number: usize,
    pub title: Title,
    pub ledger: Ledger,
    /// What happens to members on the axis, the look-ahead included.
    pub pins: Vec<Change>,
    /// They cover the whole axis, so their costs add up to `total`.
    pub periods: Vec<Period>,
    pub total: Cost,
    /// As [`Period::peak`], for the total.
    pub peak: u64,
}

impl Side {
    pub fn all(input: &Input<'_>, roster: &Roster<'_>, axis: Axis) -> Vec<Side> {
        let horizon = if input.shows_future { axis.to } else { input.now };
        let side = |(index, (run, title))| {
            let ledger = Ledger::new(run, roster);
            let mut pins = ownership::changes(&ownership::activities(run.events(), roster), is_pinned);
            pins.retain(|pin| axis.holds(pin.time));
            let periods = periods(&ledger, &pins, axis, input.now, horizon);
            let total = ledger.cost(axis.from, Time::MAX, input.now);
            let peak = ledger.cost(axis.from, Time::MAX, horizon).unowned;
            Side { number: index + 1, title, ledger, pins, periods, total, peak }
        };
        input.runs.iter().zip(titles::of(input.runs, roster.group)).enumerate().map(side).collect()
    }
}

fn periods(ledger: &Ledger, pins: &[Change], axis: Axis, now: Time, horizon: Time) -> Vec<Period> {
    // The removal of a member that has crashed or left belongs to that crash or leave.
    let mut gone = BTreeSet::new();
    let is_new = |pin: &&Change| match pin.kind {
        Kind::Leaves | Kind::Crashes => {
            gone.extend(pin.members.iter().copied());
            true
        }
        Kind::IsRemoved => !pin.members.iter().all(|member| gone.remove(member)),
        kind => kind.is_change(),
    };
    let starts: Vec<&Change> = pins.iter().filter(is_new).take(PERIODS_MAX).collect();
    let period = |(index, change): (usize, &&Change)| {
        let from = if index == 0 { axis.from } else { change.time };
        let to = starts.get(index + 1).map_or(Time::MAX, |next| next.time);
        Period {
            change: (*change).clone(),
            cost: ledger.cost(from, to, now),
            peak: ledger.cost(from, to, horizon).unowned,
        }
    };
    starts.iter().enumerate().map(period).collect()
}

/// The members that have a bar in some run by `until`.
pub fn owners(sides: &[Side], axis: Axis, until: Time) -> Vec<usize> {
    let spans = sides.iter().flat_map(|side| &side.ledger.rows).flat_map(|row| row.within(axis.from, until));
    spans.flat_map(Span::owners).collect::<BTreeSet<_>>().into_iter().collect()
}
