//! Races between threads whose outcome a recording does not state, and the search over them.
//!
//! A case is replayed with the usual outcome of every race. If that differs from the recording, it is replayed with the
//! other outcomes of the races that it met. The expected values never decide an outcome.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

/// Something that differs between two runs of the same script against Kafka.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Race {
    /// How many records the application appends before the Java producer's sender thread wakes up.
    SenderWakes,
    /// Followers have not fetched writes with acks 0 or 1 when the log is read.
    FollowersLag,
    /// librdkafka's abort purges the queue before the broker thread has seen the last message.
    AbortOvertakes,
    /// The script does the opposite of what it usually does before it resumes a broker: wait for reports, or not.
    UnusualWait,
    /// librdkafka's scan for timeouts comes up to a second later, so that the broker stays paused for longer.
    ScanIsLate,
    /// The script goes on before a resumed broker has been unfenced.
    ResumeIsQuick,
}

impl Race {
    fn outcome_count(self) -> usize {
        if self == Race::SenderWakes { 3 } else { 2 }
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

/// Replays until a run agrees, and returns the number of replays. The error is the difference of the first replay.
pub(super) fn search(replay: impl Fn(Rc<Races>) -> Result<(), String>) -> Result<usize, String> {
    let mut waiting = VecDeque::from([BTreeMap::new()]);
    let mut tried = BTreeSet::new();
    let mut first = None;
    while let Some(unusual) = waiting.pop_front() {
        if !tried.insert(unusual.clone()) {
            continue;
        }
        let races = Rc::new(Races { unusual, ..Races::default() });
        let Err(difference) = replay(Rc::clone(&races)) else { return Ok(tried.len()) };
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
        let found = search(|races| {
            let agrees = races.outcome(Race::SenderWakes) == 2 && races.happens(Race::FollowersLag);
            if agrees { Ok(()) } else { Err("differs".into()) }
        });
        assert_eq!(found, Ok(4));
    }

    #[test]
    fn only_races_that_were_met_are_searched_and_the_first_difference_is_reported() {
        let replays = Cell::new(0);
        let found = search(|races| {
            replays.set(replays.get() + 1);
            Err(format!("lag: {}", races.happens(Race::FollowersLag)))
        });
        assert_eq!((found, replays.get()), (Err("lag: false".into()), 2));
    }
}
