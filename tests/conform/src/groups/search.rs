//! The search for a draw under which a replay matches a group recording.
//!
//! It changes one input at a time near the first difference, and continues from any draw that moves the difference
//! later. The first round varies ids and the start times of steps (`draws.rs`), the second latencies (`latencies.rs`).

use std::collections::VecDeque;

use super::recording::Recording;
use super::{draws, latencies};
use crate::draw::{Draw, Match};

/// The most replays in each of the two rounds.
const REPLAYS_PER_ROUND: usize = 400;

/// Differences within the same period of this length, in milliseconds, count as the same one.
const PROGRESS: u64 = 1_000;

/// How a replay differed from its recording.
#[derive(Clone, Debug, Default)]
pub(super) struct Miss {
    /// The time of the first difference in the recording.
    pub at_ms: u64,
    pub text: String,
    /// The member that led the replayed group at that time.
    pub leader: Option<String>,
    /// When each member saw something in the replay.
    pub events: Vec<(String, u64)>,
}

/// The draws that one round tries.
pub(super) struct Round {
    /// How many fresh starts there are.
    pub starts: u64,
    /// A fresh start, for when nothing near the difference helps.
    pub start: fn(&Recording, u64) -> Draw,
    /// What to try after a draw that got further than any before.
    pub after_progress: fn(&Recording, &Draw, &Miss) -> Vec<Draw>,
    /// What to try after a fresh start that got equally far.
    pub after_start: fn(&Recording, &Draw, &Miss) -> Vec<Draw>,
}

/// Looks for a draw with no difference. The error is the difference of the replay that got furthest.
pub(super) fn search(recording: &Recording, replay: impl Fn(&Draw) -> Result<(), Miss>) -> Result<Match, String> {
    let draw = Draw::default();
    let Err(miss) = replay(&draw) else { return Ok(Match { draw, replays: 1 }) };
    let mut search = Search { recording, replay: &replay, tried: vec![draw.clone()], best: (draw, miss) };
    for round in [draws::round(recording), latencies::round()] {
        if let Some(draw) = search.play(&round) {
            return Ok(Match { draw, replays: search.tried.len() });
        }
    }
    Err(search.best.1.text)
}

struct Search<'a> {
    recording: &'a Recording,
    replay: &'a dyn Fn(&Draw) -> Result<(), Miss>,
    tried: Vec<Draw>,
    /// The first draw that got as far as any.
    best: (Draw, Miss),
}

impl Search<'_> {
    fn play(&mut self, round: &Round) -> Option<Draw> {
        let recording = self.recording;
        let limit = self.tried.len() + REPLAYS_PER_ROUND - 1;
        let mut open: VecDeque<Draw> = (round.after_progress)(recording, &self.best.0, &self.best.1).into();
        let mut starts = (0..round.starts).map(|number| (round.start)(recording, number));
        while self.tried.len() < limit {
            let is_start = open.is_empty();
            let draw = open.pop_front().or_else(|| starts.next())?;
            if self.tried.contains(&draw) {
                continue;
            }
            self.tried.push(draw.clone());
            let Err(miss) = (self.replay)(&draw) else { return Some(draw) };
            let [reached, best] = [miss.at_ms, self.best.1.at_ms].map(|at| at / PROGRESS);
            if reached > best {
                open = (round.after_progress)(recording, &draw, &miss).into();
                self.best = (draw, miss);
            } else if is_start && reached == best {
                open = (round.after_start)(recording, &draw, &miss).into();
            }
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use serde_json::json;

    use super::{Draw, Miss, REPLAYS_PER_ROUND, Recording, search};

    fn recording() -> Recording {
        let join = |at: u64, member: &str| json!({ "at_ms": at, "do": "join", "member": member, "topics": ["t"] });
        let leave = json!({ "at_ms": 9_000, "do": "leave", "member": "A" });
        let revoked = json!({ "at_ms": 9_040, "event": "revoked", "member": "A", "partitions": ["t-0"] });
        let case = json!({ "group": "g", "configs": {}, "topics": {}, "final": {}, "saw": [revoked],
                           "steps": [join(0, "A"), join(3_000, "B"), leave] });
        Recording::read(&case).unwrap()
    }

    /// Whether the search finds a draw that `judge` accepts. Its error is the time of the difference.
    fn is_found(judge: impl Fn(&Draw) -> Result<(), u64>) -> bool {
        let replays = Cell::new(0);
        let replay = |draw: &Draw| {
            replays.set(replays.get() + 1);
            judge(draw).map_err(|at_ms| Miss { at_ms, ..Miss::default() })
        };
        let found = search(&recording(), replay);
        assert!(replays.get() <= 2 * REPLAYS_PER_ROUND, "{}", replays.get());
        found.inspect(|found| assert_eq!(found.replays, replays.get())).is_ok()
    }

    #[test]
    fn inputs_are_found_one_after_the_other() {
        assert!(is_found(|draw| match (draw.delay(1), draw.delay(2), draw.seed) {
            (30.., 100, 5) => Ok(()),
            (30.., 100, _) => Err(12_000),
            (30.., ..) => Err(9_000),
            _ => Err(3_000),
        }));
    }

    #[test]
    fn a_leave_is_tried_at_its_recorded_time() {
        assert!(is_found(|draw| if draw.delay(2) == 40 { Ok(()) } else { Err(3_000) }));
    }

    #[test]
    fn a_slow_member_is_found() {
        let is_slow = |draw: &Draw| draw.slow.get(&1).is_some_and(|(member, _)| member == "A");
        assert!(is_found(|draw| if is_slow(draw) { Ok(()) } else { Err(3_000) }));
    }

    #[test]
    fn the_search_gives_up_and_keeps_to_its_bounds() {
        assert!(!is_found(|_| Err(3_000)));
        assert!(!is_found(|draw| Err(3_000 + draw.delay(1))));
        assert!(!is_found(|draw| if draw.delay(0) > 900 { Ok(()) } else { Err(3_000) }));
    }
}
