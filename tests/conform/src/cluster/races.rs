//! Races between threads whose outcome a recording does not state, and the search over them.
//!
//! A case is replayed with the usual outcome of every race. If that differs from the recording, it is replayed with the
//! other outcomes of the races that it met. The expected values never decide an outcome.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

pub(super) use crate::draw::Race;
use crate::draw::{Draw, Match};

impl Race {
    fn outcome_count(self) -> usize {
        match self {
            Race::Jitter => 6,
            Race::TimerPhase => 5,
            Race::LastLeader => 4,
            Race::SenderWakes => 3,
            _ => 2,
        }
    }
}

/// The outcomes of one replay.
#[derive(Debug, Default)]
pub(super) struct Races {
    unusual: BTreeMap<Race, usize>,
    met: RefCell<BTreeSet<Race>>,
}

impl Races {
    /// The number of the outcome in this replay; 0 is the usual one.
    pub fn outcome(&self, race: Race) -> usize {
        self.met.borrow_mut().insert(race);
        self.unusual.get(&race).copied().unwrap_or(0)
    }

    /// For a race with two outcomes: whether the unusual one happens.
    pub fn happens(&self, race: Race) -> bool {
        self.outcome(race) == 1
    }
}

/// Replays one draw, or else searches until a run agrees. The error is the difference of the first replay.
pub(super) fn search(draw: Option<&Draw>, replay: impl Fn(Rc<Races>) -> Result<(), String>) -> Result<Match, String> {
    if let Some(draw) = draw {
        let races = Rc::new(Races { unusual: draw.races.clone(), ..Races::default() });
        return replay(races).map(|()| Match { draw: draw.clone(), replays: 1 });
    }
    let mut waiting = VecDeque::from([BTreeMap::new()]);
    let mut tried = BTreeSet::new();
    let mut first = None;
    while let Some(unusual) = waiting.pop_front() {
        if !tried.insert(unusual.clone()) {
            continue;
        }
        let races = Rc::new(Races { unusual, ..Races::default() });
        let Err(difference) = replay(Rc::clone(&races)) else {
            return Ok(Match { draw: Draw { races: races.unusual.clone(), ..Draw::default() }, replays: tried.len() });
        };
        first.get_or_insert(difference);
        for race in races.met.take() {
            for outcome in 1..race.outcome_count() {
                let mut other = races.unusual.clone();
                other.insert(race, outcome);
                waiting.push_back(other);
            }
        }
    }
    Err(first.unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::{Race, search};

    #[test]
    fn a_race_that_only_an_unusual_outcome_leads_to_is_searched_too() {
        let found = search(None, |races| {
            let agrees = races.outcome(Race::SenderWakes) == 2 && races.happens(Race::FollowersLag);
            if agrees { Ok(()) } else { Err("differs".into()) }
        });
        assert_eq!(found.map(|found| found.replays), Ok(4));
    }

    #[test]
    fn only_races_that_were_met_are_searched_and_the_first_difference_is_reported() {
        let replays = Cell::new(0);
        let found = search(None, |races| {
            replays.set(replays.get() + 1);
            Err(format!("lag: {}", races.happens(Race::FollowersLag)))
        });
        assert_eq!((found, replays.get()), (Err("lag: false".into()), 2));
    }
}
