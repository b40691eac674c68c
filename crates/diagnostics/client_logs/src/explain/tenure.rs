//! Determines which member id a client had at each line of its log.

use std::collections::{BTreeMap, BTreeSet};

use super::line::{Line, SEARCH_MAX, stem};
use crate::observation::{Fact, Library, Reason};

/// A leave request reaches the coordinator within this time.
const REQUEST_MS: i64 = 2_000;
/// A client that sends no leave request is removed, or notices its removal, within about one session timeout.
const SESSION_MS: i64 = 60_000;

/// The state of one client, based on its earlier lines.
#[derive(Clone, Default)]
struct Client<'a> {
    id: Option<&'a str>,
    stay: usize,
    starting: bool,
    /// The timeout that ended the client's membership.
    timeout: Option<Line<'a>>,
}

/// Sets the `id`, `stay`, `starting` and `interleaved` fields of each line that a client logged.
pub fn trace(lines: &mut [Line], logs: usize) {
    join_continuations(lines);
    let interleaved = interleaved_logs(lines);
    let own_ids = lines.iter().filter(|line| !line.is_broker()).filter_map(|line| Some((line.id?, line.log)));
    let mut writers = BTreeMap::from_iter(own_ids);
    let instances = BTreeSet::from_iter(lines.iter().filter_map(Line::instance_id));
    let mut clients = vec![Client::default(); logs];
    for index in 0..lines.len() {
        let mut line = lines[index];
        if line.is_broker() {
            continue;
        }
        let client = &mut clients[line.log];
        line.interleaved = interleaved.contains(&line.log);
        client.follow(&line);
        if !line.interleaved || matches!(line.fact(), Fact::Added(_) | Fact::Assignment { .. }) {
            line.id = client.id;
        }
        if line.id.is_none() {
            let fits = |id: &str| match (writers.get(id), stem(id), line.source.client_id.as_deref()) {
                (Some(&log), ..) => log == line.log,
                (None, Some(stem), Some(client_id)) => match line.instance_id() {
                    Some(instance) => stem == instance,
                    None => stem == client_id || instances.contains(stem),
                },
                _ => true,
            };
            line.id = counterpart(lines, index, &instances, fits);
            writers.extend(line.id.map(|id| (id, line.log)));
            client.id = line.id.or(client.id);
        }
        line.stay = client.stay;
        line.starting = client.starting && !line.interleaved;
        if line.is_admission() || matches!(line.fact(), Fact::Added(_)) {
            (client.starting, client.timeout) = (false, None);
        }
        lines[index] = line;
    }
}

impl<'a> Client<'a> {
    fn follow(&mut self, line: &Line<'a>) {
        match line.fact() {
            Fact::Started => *self = Self { stay: self.stay + 1, starting: true, ..Self::default() },
            Fact::Rejoining(Reason::MemberIdRequired) if !self.starting => {
                *self = Self { stay: self.stay + 1, starting: true, ..Self::default() };
            }
            Fact::PollTimeout { .. } | Fact::HeartbeatsUnanswered => {
                if line.id.is_none() && self.timeout.is_some_and(|earlier| !is_same_timeout(&earlier, line)) {
                    *self = Self { stay: self.stay + 1, ..Self::default() };
                }
                self.timeout = Some(*line);
            }
            // kafka-python 2.0 never logs its member id, and Sarama logs it only when a session ends.
            Fact::Joined { .. } if line.source.library == Library::Other && line.id.is_none() => {
                *self = Self { stay: self.stay + 1, ..Self::default() };
            }
            Fact::Rejoining(Reason::AlreadyRebalancing) if line.source.library == Library::Other => {
                self.id = line.id.or(self.id);
            }
            _ => {}
        }
        if line.id.is_some() {
            self.starting |= self.id.is_some() && self.id != line.id;
            self.id = line.id;
        }
    }
}

/// Whether two lines report the same poll timeout. Applications and the Java client log it again at the next poll.
fn is_same_timeout(earlier: &Line, later: &Line) -> bool {
    match (earlier.fact(), later.fact()) {
        (
            Fact::PollTimeout { exceeded_by_ms: first, is_echo: was_echo, .. },
            Fact::PollTimeout { exceeded_by_ms: Some(second), is_echo, .. },
        ) => {
            // Different text alone is weak evidence of a repeated report, because log formats can append varying
            // fields.
            let is_reworded = was_echo != is_echo
                || first.is_none()
                || (earlier.observation.text != later.observation.text && later.time_ms.is_none());
            first.is_none_or(|first| first == *second) && (is_reworded || later.is_within(REQUEST_MS, earlier.time_ms))
        }
        _ => later.is_within(REQUEST_MS, earlier.time_ms),
    }
}

/// Joins logs that were split across files. If a log has no member id and no startup line, and exactly one earlier log
/// has the same client id, the two are treated as one log.
fn join_continuations(lines: &mut [Line]) {
    let is_distinct = |line: &&Line| line.id.is_some() || *line.fact() == Fact::Started;
    let distinct = BTreeSet::from_iter(lines.iter().filter(is_distinct).map(|line| line.log));
    let mut turns: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for line in lines.iter().filter(|line| line.source.client_id.is_some()) {
        let logs = turns.entry((&line.source.client_id, &line.source.pod)).or_default();
        if logs.last() != Some(&line.log) {
            logs.push(line.log);
        }
    }
    let origins = BTreeMap::from_iter(turns.values().filter_map(|logs| match logs[..] {
        [first, second] if distinct.contains(&first) && !distinct.contains(&second) => Some((second, first)),
        _ => None,
    }));
    for line in lines {
        line.log = origins.get(&line.log).copied().unwrap_or(line.log);
    }
}

/// Finds the logs that several clients write to. In such a log, an earlier member id reappears after a newer one.
fn interleaved_logs(lines: &[Line]) -> BTreeSet<usize> {
    let mut latest = BTreeMap::new();
    let mut seen = BTreeSet::new();
    let mut interleaved = BTreeSet::new();
    for line in lines.iter().filter(|line| !line.is_broker()) {
        let Some(id) = line.id else { continue };
        if latest.insert(line.log, id) != Some(id) && !seen.insert((line.log, id)) {
            interleaved.insert(line.log);
        }
    }
    interleaved
}

/// Finds the nearest line about the same event as `lines[index]`, and returns the member id in that line.
fn counterpart<'a>(
    lines: &[Line<'a>],
    index: usize,
    instances: &BTreeSet<&str>,
    fits: impl Fn(&str) -> bool,
) -> Option<&'a str> {
    let line = &lines[index];
    let soon = |other: &Line, window_ms| !line.is_beyond(window_ms, other.time_ms);
    let is_replacement = |other: &Line| matches!(other.fact(), Fact::MemberReplaced { .. });
    let reports: &dyn Fn(&Line) -> bool = match line.fact() {
        Fact::PollTimeout { .. } | Fact::Leaving(_) | Fact::Rejoining(Reason::PollTimeout) => &|other| {
            let is_static = other.id.and_then(stem).is_some_and(|stem| instances.contains(stem));
            // With KIP-848, librdkafka stops its heartbeats, and leaves only once its rebalance callback has run.
            let is_deferred = line.source.library == Library::Librdkafka && other.id.and_then(stem).is_none();
            let ends_stay = other.is_expiry() || is_replacement(other) || other.is_leave();
            let is_removal = (is_static || is_deferred) && ends_stay && other.time_ms >= line.time_ms;
            (other.is_leave() && soon(other, REQUEST_MS)) || (is_removal && soon(other, SESSION_MS))
        },
        Fact::InstanceFenced => {
            &|other| (other.fact() == line.fact() || is_replacement(other)) && soon(other, SESSION_MS)
        }
        Fact::InstanceRefused => &|other| other.fact() == line.fact() && soon(other, REQUEST_MS),
        Fact::Evicted | Fact::HeartbeatsUnanswered => &|other| {
            (other.is_expiry() || (other.is_leave() && other.time_ms <= line.time_ms)) && soon(other, SESSION_MS)
        },
        _ => return None,
    };
    let around = index.saturating_sub(SEARCH_MAX)..lines.len().min(index + SEARCH_MAX);
    let matching = around.filter(|&other| reports(&lines[other]) && lines[other].id.is_some_and(&fits));
    lines[matching.min_by_key(|&other| (line.distance_ms(lines[other].time_ms), other.abs_diff(index)))?].id
}
