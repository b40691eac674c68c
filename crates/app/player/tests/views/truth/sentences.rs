//! What the sentences of outcome lines mean. A red headline must be one of them.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::LazyLock;

use audit::Harm;
use engine::EventKind;
use engine::snapshot::{ClientProcess, Fate, PartitionSnapshot};
use engine::transaction::TransactionState;
use regex_lite::{Captures, Regex};

use super::screen::{Screen, number};
use super::state::State;

/// A pattern, in which `#` is a number and `@` a name, and when a sentence that has it is true.
type Claim = (&'static str, fn(&Said<'_>) -> bool);

const HARMS: &[Claim] = &[
    ("^# acknowledged records? (?:was|were) lost", |it| {
        it.counts(Harm::Lost) && !it.state.audit.has_unacknowledged_loss()
    }),
    ("^# records? (?:was|were) lost", |it| it.counts(Harm::Lost)),
    ("^# records? (?:was|were) duplicated", |it| it.counts(Harm::Duplicated)),
    (r"^# \w+ (?:was|were) written twice", |it| it.counts(Harm::Duplicated)),
    (r"^# duplicate \w+ (?:was|were) written", |it| it.counts(Harm::Duplicated)),
    ("^# records? (?:was|were) reordered", |it| it.counts(Harm::Reordered)),
    ("^# records? (?:was|were) processed again", |it| it.counts(Harm::Reprocessed)),
    ("^# records? (?:was|were) skipped", |it| it.counts(Harm::Skipped)),
];

const BROKERS: &[Claim] = &[
    ("^The new leader lacks # acknowledged", |it| it.state.is_loss_decided),
    (r"^# (?:of \d+ )?partitions? cannot be read or written", |it| it.is_part_of(it.offline())),
    ("^The partition cannot be read or written", |it| it.offline() == 1),
    (r"^(\S+-\d+) (?:cannot be read or written|is offline)", |it| {
        it.partition()
            .is_none_or(|own| it.state.is_offline(own) || own.leader.is_some_and(|id| it.state.is_not_leading(id)))
    }),
    (r"^# (?:of \d+ )?partitions? (?:cannot be written|cannot take acks=all|(?:is|are) unavailable)", |it| {
        it.is_part_of(it.unwritable())
    }),
    ("^(?:The partition cannot be written|Writes with acks=all are refused|Too few replicas are in sync)", |it| {
        it.unwritable() > 0
    }),
    ("can (?:still )?be read and written", |it| it.unwritable() == 0),
    ("^No partition is under-replicated", |it| {
        it.state.count_partitions(|own| own.isr.len() + own.adding.len() < own.replicas.len()) == 0
    }),
    ("^Broker # is down", |it| !it.state.is_up(it.number(1) as u32)),
    ("^Broker # does not respond", |it| {
        !it.state.is_up(it.number(1) as u32) || it.state.is_not_leading(it.number(1) as u32)
    }),
    ("^The topic (?:was deleted|does not exist)", |it| {
        it.state.topics().all(|own| Some(&*own.name) != it.screen.fact("topic"))
    }),
    ("^@ has a value here, and @ in partition #", |it| it.is_split()),
    ("^# records? stored", |it| {
        it.is_part_of(
            it.state.partitions().map(|(_, own)| own.record_count.min(own.log_end_offset - own.log_start_offset)).sum(),
        )
    }),
    ("^# partitions? can't keep up", |it| {
        it.state.topics().any(|own| own.partitions.len() as u64 >= it.number(1))
            && it.screen.fact("missing") != Some("0")
    }),
];

const PRODUCERS: &[Claim] = &[
    ("^# (?:sends? failed|records? (?:failed|was dropped|were dropped))", |it| it.is_part_of(it.state.failed_sends())),
    ("^(?:A write failed|The record was not sent)", |it| it.state.failed_sends() > 0),
    ("^The producer has crashed", |it| {
        it.state.snapshot.producers.iter().any(|own| own.process == ClientProcess::Crashed)
    }),
    ("^# records? acknowledged", |it| it.number(1) <= it.acknowledged()),
    ("^# of # keys? (?:is|are) now in (two|several) partitions", |it| it.counts_split_keys()),
    ("^Key @ went to partition #", |it| it.is_routed()),
    ("^@ has an? @(?: record)? but no @(?: record)?$", |it| {
        it.copies(it.name(1), it.name(2)) > 0 && it.copies(it.name(1), it.name(3)) == 0
    }),
    (r"^The @(?: record)? of @ was written (?:twice|\d+ times)", |it| it.copies(it.name(2), it.name(1)) > 1),
    ("^No transaction is open", |it| !it.has_transaction(TransactionState::Ongoing)),
    ("is (?:stuck|written but not committed)", |it| it.has_transaction(TransactionState::Ongoing)),
    (r"^# of \d+ producers are fenced", |it| {
        it.state.snapshot.producers.iter().filter(|own| own.transactional_id.is_some()).count() as u64 > it.number(1)
    }),
];

const CONSUMERS: &[Claim] = &[
    ("received the .+ of @ twice", |it| {
        it.state.read_twice().any(|read| read.record.key_text.as_deref() == Some(it.name(1)))
    }),
    ("^(?:Consumer )?@ (?:has )?crashed", |it| it.is(ClientProcess::Crashed)),
    ("^(?:Consumer )?@ (?:is frozen|froze)", |it| it.is(ClientProcess::Frozen)),
    (" cannot join.*: @$", |it| it.state.audit.refusals().iter().any(|own| own.error_name() == it.name(1))),
    ("^@ has stopped reading", |it| it.state.live_consumers().iter().all(|own| own.0 != it.name(1))),
    ("roup @ has no consumer", |it| it.state.live_consumers().iter().all(|own| own.1 != Some(it.name(1)))),
    ("^All # partitions are being read", |it| it.read() >= it.number(1)),
    ("^# records? (?:was|were) processed once and committed", |it| it.is_committed()),
    ("^Both partitions are being read", |it| it.read() >= 2),
    ("^The partition is being read", |it| it.read() >= 1),
    ("^Every partition has a consumer", |it| it.state.partitions().all(|(name, _)| it.state.is_read(&name, None))),
];

/// Whether a sentence is true. `None` if it makes no known claim.
pub fn judge(sentence: &str, state: &State, screen: &Screen<'_>) -> Option<bool> {
    static ALL: LazyLock<Vec<(Regex, &Claim)>> = LazyLock::new(|| {
        let compile = |pattern: &str| Regex::new(&pattern.replace('#', r"([\d,]+)").replace('@', r"(\S+)"));
        let claims = [HARMS, BROKERS, PRODUCERS, CONSUMERS].into_iter().flatten();
        claims.map(|claim| (compile(claim.0).expect("the pattern is valid"), claim)).collect()
    });
    // Matching takes longer than drawing, and sentences repeat.
    thread_local!(static MATCHED: RefCell<BTreeMap<String, Option<usize>>> = RefCell::default());
    let find = || ALL.iter().position(|(pattern, _)| pattern.is_match(sentence));
    let index = MATCHED.with_borrow_mut(|matched| *matched.entry(sentence.to_owned()).or_insert_with(find))?;
    let (pattern, (_, holds)) = &ALL[index];
    Some(holds(&Said { parts: pattern.captures(sentence)?, state, screen }))
}

/// A sentence that matches a claim's pattern.
struct Said<'a> {
    parts: Captures<'a>,
    state: &'a State,
    screen: &'a Screen<'a>,
}

impl Said<'_> {
    fn name(&self, part: usize) -> &str {
        self.parts[part].trim_matches(['"', '“', '”'])
    }

    fn number(&self, part: usize) -> u64 {
        number(&self.parts[part]).expect("the pattern matches a number")
    }

    fn counts(&self, harm: Harm) -> bool {
        self.number(1) == self.state.audit.count(harm)
    }

    /// A view may be about one of several topics or producers. Otherwise its number is the total.
    fn is_part_of(&self, total: u64) -> bool {
        let has_parts = self.state.topics().count() > 1 || self.state.snapshot.producers.len() > 1;
        self.number(1) == total || (has_parts && self.number(1) < total)
    }

    fn is(&self, process: ClientProcess) -> bool {
        self.state.clients().get(self.name(1)) == Some(&process)
    }

    fn partition(&self) -> Option<&PartitionSnapshot> {
        self.state.partitions().find(|(name, _)| name == self.name(1)).map(|(_, partition)| partition)
    }

    fn offline(&self) -> u64 {
        self.state.count_partitions(|partition| self.state.is_offline(partition))
    }

    fn unwritable(&self) -> u64 {
        self.state.count_partitions(|partition| self.state.is_unwritable(partition))
    }

    /// The partitions that have a leader, and a live consumer in the picture's group.
    fn read(&self) -> u64 {
        let online = self.state.partitions().filter(|(_, partition)| !self.state.is_offline(partition));
        online.filter(|(name, _)| self.state.is_read(name, self.screen.fact("group"))).count() as u64
    }

    /// With `acks=0` a broker acknowledges nothing.
    fn acknowledged(&self) -> u64 {
        let producers = self.state.snapshot.producers.iter();
        let waiting = producers.filter(|it| it.configs.get("acks").is_none_or(|acks| &**acks != "0"));
        waiting.map(|producer| producer.acknowledged_count).sum()
    }

    /// The picture's group has committed every record that can be read, and at least as many as the sentence says.
    fn is_committed(&self) -> bool {
        let groups =
            self.state.snapshot.group_offsets.iter().filter(|it| Some(&*it.group) == self.screen.fact("group"));
        let offsets = || groups.clone().flat_map(|group| &group.committed);
        let committed = |name: &str| offsets().find(|it| it.0.to_string() == name).map_or(0, |it| it.1);
        self.state.partitions().all(|(name, log)| committed(&name).max(log.log_start_offset) >= log.high_watermark)
            && self.number(1) <= offsets().map(|it| it.1).sum()
    }

    fn is_routed(&self) -> bool {
        self.state.events.iter().any(|event| {
            let EventKind::RecordPartitioned { record, partition, .. } = &event.kind else { return false };
            record.key_text.as_deref() == Some(self.name(1)) && u64::from(partition.partition) == self.number(2)
        })
    }

    /// The key is in several partitions, and has this latest value in the one that is named.
    fn is_split(&self) -> bool {
        let latest = Vec::from_iter(self.state.partitions().filter_map(|(_, log)| {
            let entry = log.records.iter().rfind(|it| it.record.key_text.as_deref() == Some(self.name(1)))?;
            Some((entry.record.value.as_deref()?, u64::from(log.partition)))
        }));
        latest.len() > 1 && latest.contains(&(self.name(2), self.number(3)))
    }

    /// A key that is split only by hand does not count.
    fn counts_split_keys(&self) -> bool {
        let mut split = self.state.keys.iter().filter(|key| key.routed.len() > 1);
        [self.number(1), self.number(2)] == [split.clone().count() as u64, self.state.keys.len() as u64]
            && split.all(|key| key.stored.len() == 2) == (self.name(3) == "two")
    }

    fn has_transaction(&self, state: TransactionState) -> bool {
        self.state.snapshot.transactions.iter().any(|transaction| transaction.state == state)
    }

    /// The records with a key, aborted ones aside, in the topic of a noun such as "fare".
    fn copies(&self, key: &str, noun: &str) -> usize {
        let records =
            self.state.partitions().filter(|(name, _)| name.starts_with(noun)).flat_map(|(_, it)| &it.records);
        let kept = records.filter(|it| it.origin.is_none_or(|origin| origin.fate != Some(Fate::Aborted)));
        kept.filter(|it| it.record.key_text.as_deref() == Some(key)).count()
    }
}
