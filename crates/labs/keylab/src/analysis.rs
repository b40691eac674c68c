//! Computes the partitions of all keys, and the totals of a report.

use std::cell::Cell;

use crate::{
    Keys, Load, Overlap, Plan, Report, limits,
    report::{NOT_BY_KEY, pair},
};

/// The progress of long-running work, in units such as keys or bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    pub done: u64,
    pub total: u64,
}

/// Keys are partitioned for all clients and counts in blocks of this size, so that their bytes stay in the cache.
const BLOCK: usize = 1_024;

/// Partitions the keys for every client and partition count of a plan. Run it with [`slices`].
pub async fn analyze(keys: &Keys, plan: Plan, progress: &Cell<Progress>) -> Report {
    let mut analysis = Analysis::new(keys, plan);
    while analysis.done < keys.len() {
        analysis.add_block(keys);
        progress.set(Progress { done: analysis.done as u64, total: keys.len() as u64 });
        slices::pause().await;
    }
    analysis.report
}

/// A report on the first `done` keys.
struct Analysis {
    report: Report,
    placed: Vec<i32>,
    done: usize,
}

impl Analysis {
    fn new(keys: &Keys, plan: Plan) -> Self {
        let (clients, counts, total) = (plan.clients().len(), plan.counts().len(), keys.len());
        let pairs = |count: usize| vec![Overlap::default(); count * (count - 1) / 2];
        let report = Report {
            placements: plan.places().map(|_| Vec::with_capacity(total)).collect(),
            loads: plan.places().map(|place| vec![Load::default(); plan.counts()[place.count] as usize]).collect(),
            not_by_key: vec![Load::default(); clients * counts],
            agreement: vec![pairs(clients); counts],
            moves: vec![pairs(counts); clients],
            disagreement: vec![Overlap::default(); counts],
            disagrees: Vec::with_capacity(total),
            moving: Vec::with_capacity(total),
            heaviest: Vec::new(),
            plan,
        };
        Self { report, placed: Vec::new(), done: 0 }
    }

    // Not inlined into its caller, which wasm builds optimize for size.
    #[inline(never)]
    fn add_block(&mut self, keys: &Keys) {
        let end = keys.len().min(self.done + BLOCK);
        self.place(keys, end);
        self.compare(keys, end);
        (self.done..end).for_each(|key| note_heavy(&mut self.report.heaviest, keys, key));
        self.done = end;
    }

    fn place(&mut self, keys: &Keys, end: usize) {
        let block: Vec<&[u8]> = (self.done..end).map(|key| keys.key(key)).collect();
        let Report { plan, placements, loads, not_by_key, .. } = &mut self.report;
        for place in plan.places() {
            let slot = plan.slot(place);
            self.placed.clear();
            plan.clients()[place.client].partition_many(&block, plan.counts()[place.count], &mut self.placed);
            placements[slot]
                .extend(self.placed.iter().map(|partition| u16::try_from(*partition).unwrap_or(NOT_BY_KEY)));
            let (loads, not_by_key) = (&mut loads[slot][..], &mut not_by_key[slot]);
            for (partition, weight) in placements[slot][self.done..].iter().zip(&keys.weights()[self.done..]) {
                let load =
                    if *partition == NOT_BY_KEY { &mut *not_by_key } else { &mut loads[usize::from(*partition)] };
                load.add(*weight);
            }
        }
    }

    /// Compares the placements of a block, one pair of columns at a time.
    fn compare(&mut self, keys: &Keys, end: usize) {
        let block = self.done..end;
        let weights = &keys.weights()[block.clone()];
        let Report { plan, placements, agreement, moves, disagreement, disagrees, moving, .. } = &mut self.report;
        let (clients, counts) = (plan.clients().len(), plan.counts().len());
        let column = |client: usize, count: usize| &placements[client * counts + count][block.clone()];
        disagrees.resize(end, 0);
        moving.resize(end, 0);
        let (disagrees, moving) = (&mut disagrees[block.clone()], &mut moving[block.clone()]);
        for count in 0..counts {
            for (one, other) in pairs(clients) {
                let overlap = &mut agreement[count][pair(one, other, clients)];
                for_each_placed(column(one, count), column(other, count), |key, is_same| {
                    overlap.add(weights[key], is_same);
                    disagrees[key] |= u8::from(!is_same) << count;
                });
            }
            let columns: Vec<&[u16]> = (0..clients).map(|client| column(client, count)).collect();
            for key in (0..weights.len()).filter(|key| columns.iter().any(|column| column[*key] != NOT_BY_KEY)) {
                disagreement[count].add(weights[key], disagrees[key] >> count & 1 == 1);
            }
        }
        for (client, moves) in moves.iter_mut().enumerate() {
            for (from, to) in pairs(counts) {
                let overlap = &mut moves[pair(from, to, counts)];
                for_each_placed(column(client, from), column(client, to), |key, is_same| {
                    overlap.add(weights[key], !is_same);
                    moving[key] |= u16::from(!is_same) << client;
                });
            }
        }
    }
}

fn pairs(count: usize) -> impl Iterator<Item = (usize, usize)> {
    (0..count).flat_map(move |one| (one + 1..count).map(move |other| (one, other)))
}

/// Visits the keys that have a fixed partition in both columns, and says whether the partitions are equal.
fn for_each_placed(one: &[u16], other: &[u16], mut visit: impl FnMut(usize, bool)) {
    for (key, (one, other)) in one.iter().zip(other).enumerate() {
        if *one != NOT_BY_KEY && *other != NOT_BY_KEY {
            visit(key, one == other);
        }
    }
}

/// Keeps the heaviest keys sorted. Ties go to the earlier key.
fn note_heavy(heaviest: &mut Vec<u32>, keys: &Keys, key: usize) {
    let weight = keys.weight(key);
    let full = heaviest.len() == limits::HEAVIEST_MAX;
    if full && heaviest.last().is_some_and(|last| keys.weight(*last as usize) >= weight) {
        return;
    }
    let at = heaviest.partition_point(|known| keys.weight(*known as usize) >= weight);
    heaviest.insert(at, key as u32);
    heaviest.truncate(limits::HEAVIEST_MAX);
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::analyze;
    use crate::{Keys, ParseOptions, Parser, Place, Plan, Report};

    fn keys(text: &str) -> Keys {
        let mut parser = Parser::new(ParseOptions::default());
        parser.feed(text.as_bytes()).unwrap();
        parser.finish().unwrap().keys
    }

    /// The keys behind the published percentages.
    fn users() -> Keys {
        keys(&(0..20_000).map(|number| format!("user-{number}\n")).collect::<String>())
    }

    fn report(keys: &Keys, clients: &[&str], counts: &[u32]) -> Report {
        slices::at_once(analyze(keys, Plan::new(clients, counts).unwrap(), &Cell::default()))
    }

    #[track_caller]
    fn check(report: &Report, from: u32, to: u32, moved: u64, percent: &str) {
        let position = |wanted| report.plan().counts().iter().position(|count| *count == wanted).unwrap();
        let moves = report.moves(0, position(from), position(to));
        assert_eq!((moves.keys.part, moves.keys.to_string().as_str()), (moved, percent), "{from} to {to}");
        assert_eq!(moves.records, moves.keys);
    }

    #[test]
    fn published_shares_of_keys_move_when_a_topic_grows() {
        let report = report(&users(), &["java"], &[3, 4, 6, 7, 8, 12, 16]);
        check(&report, 3, 6, 9_935, "49.68%");
        check(&report, 3, 4, 14_994, "74.97%");
        check(&report, 6, 8, 14_939, "74.70%");
        check(&report, 6, 12, 10_053, "50.27%");
        check(&report, 12, 16, 14_920, "74.60%");
        check(&report, 6, 7, 17_217, "86.09%");
    }

    #[test]
    fn published_shares_of_keys_agree_between_clients() {
        let users = users();
        let all = report(&users, &["java", "librdkafka", "librdkafka-murmur2_random", "platformatic"], &[6, 8]);
        assert_eq!(all.agreement(0, 0, 1).keys.to_string(), "16.95%");
        assert_eq!(all.agreement(0, 1, 0), all.agreement(0, 0, 1));
        assert_eq!(all.agreement(0, 0, 2).keys.to_string(), "100.00%");
        // Reading murmur2 as unsigned moves half of all keys, but none if the count is a power of two.
        assert_eq!(all.agreement(0, 0, 3).keys.to_string(), "49.92%");
        assert_eq!(all.agreement(1, 0, 3).keys.to_string(), "100.00%");
        let thirty = keys(&(1..=30).map(|number| format!("user-{number}\n")).collect::<String>());
        assert_eq!(report(&thirty, &["java", "librdkafka"], &[6]).agreement(0, 0, 1).keys.part, 7);
    }

    #[test]
    fn slices_report_their_progress_and_give_the_same_report() {
        let keys = keys(&(0..2_500).map(|number| format!("user-{number}\n")).collect::<String>());
        let clients = ["java", "librdkafka", "kafka-go", "sarama"];
        let progress = Cell::default();
        let mut work = slices::Slices::new(analyze(&keys, Plan::new(&clients, &[1, 3, 10]).unwrap(), &progress));
        for done in [1_024, 2_048, 2_500] {
            assert_eq!(work.work(&|| false), None);
            assert_eq!(progress.get().done, done);
        }
        assert_eq!(work.work(&|| false), Some(report(&keys, &clients, &[1, 3, 10])));
    }

    #[test]
    fn loads_add_up_and_keys_without_a_fixed_partition_are_counted_separately() {
        let keys = keys("key,count\na,5\nb,0\n\"\",7\nc,5\n");
        let report = report(&keys, &["java", "librdkafka", "kafka-go"], &[3]);
        for (client, (placed, apart)) in [(17, 0), (10, 7), (0, 17)].into_iter().enumerate() {
            let place = Place { client, count: 0 };
            let records: u64 = report.loads(place).iter().map(|load| load.records).sum();
            assert_eq!((records, report.not_by_key(place).records), (placed, apart), "client {client}");
        }
        assert_eq!(report.agreement(0, 0, 1).keys.whole, 3, "the empty key is not compared");
        assert_eq!(report.agreement(0, 0, 2).keys.to_string(), "none");
        assert_eq!(report.heaviest(), [2, 0, 3, 1]);
        let java = Place { client: 0, count: 0 };
        let busiest = report.loads(java).iter().map(|load| load.records).max();
        assert_eq!(Some(report.busiest_percent(java)), busiest.map(|records| records * 300 / 17));
    }
}
