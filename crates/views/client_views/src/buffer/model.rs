//! One producer of one run, as the buffer view sees it.

use audit::FailedSends;
use config_keys::{Configured, Key};
use engine::scenario::{WhenFull, Workload};
use engine::snapshot::{CallSnapshot, ClientProcess, ProducerSnapshot, ProducerState};
use engine::transaction::{Call, WaitReason};
use engine::{Command, KafkaError, Time};
use moves::variation;
use picture::{Action, ItemId, Tone, ViewChange};
use viewkit::sample::partitions::{self, Partition};
use viewkit::sample::{Level, is_refusal};
use viewkit::{Find, Input, Run, live};

/// Rates are measured over at least this many microseconds.
const RATE_WINDOW: u64 = 1_000_000;

/// What the application thread is doing.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum State<'a> {
    /// The producer has not started yet.
    Absent,
    /// It is closed, crashed or frozen. A closed producer's process still runs.
    Stopped(ClientProcess),
    Idle,
    Flowing,
    /// Calls wait briefly for memory, for this percentage of the time.
    Throttled(u64),
    Blocked(&'a CallSnapshot),
    /// Calls fail at once because there is no room.
    Refusing,
}

pub struct Model<'a> {
    pub input: &'a Input<'a>,
    pub run: &'a Run<'a>,
    /// The index of its run.
    pub side: usize,
    pub name: &'a str,
    /// The producer now, or at the end of the look-ahead if it has not started yet.
    pub producer: &'a ProducerSnapshot,
    pub partitions: Vec<Partition<'a>>,
    pub level: Level,
    /// All samples of it, the look-ahead included.
    pub history: Vec<(Time, &'a Level)>,
    pub state: State<'a>,
    /// Records per second into and out of the pool.
    pub rates: (u64, u64),
    /// Batches have been in flight for a second or more, and none was acknowledged.
    pub is_stalled: bool,
    pub failures: Option<FailedSends>,
}

/// Records that found room, out of so many calls and failures.
fn accepted(sent: u64, failed: u64, error: Option<&KafkaError>) -> u64 {
    if error.is_some_and(is_refusal) { sent.saturating_sub(failed) } else { sent }
}

impl<'a> Model<'a> {
    /// `None` if the run has no producer.
    pub fn new(input: &'a Input<'a>, side: usize) -> Option<Model<'a>> {
        // Choose the producer at the end of the look-ahead, because it may not have started yet.
        let run = &input.runs[side];
        let focused =
            run.last.producers.iter().find(|producer| Some(&*producer.name) == input.subject.focus.as_deref());
        let last = focused.or(run.last.producers.first())?;
        let present = run.snapshot.producer(&last.name);

        // The current level builds on the producer's latest sample.
        let history: Vec<_> =
            run.samples.iter().filter_map(|sample| Some((sample.time, sample.level(&last.name)?))).collect();
        let before = history.iter().rev().find(|(time, _)| *time <= input.now).map(|(_, level)| *level);
        let mut level = present.map(|producer| Level::new(run.snapshot, producer, before)).unwrap_or_default();
        // The next sample may miss a batch that exists only now, and the fullest batch must never seem to shrink.
        level.fullest_batch = before.map_or(level.fullest_batch, |before| before.fullest_batch);
        let mut model = Model {
            input,
            run,
            side,
            name: &last.name,
            producer: present.unwrap_or(last),
            partitions: present.map(|producer| partitions::of(run.snapshot, producer)).unwrap_or_default(),
            level,
            history,
            state: State::Absent,
            rates: (0, 0),
            is_stalled: false,
            failures: run.audit.failed_sends().into_iter().find(|failed| failed.producer == last.name),
        };

        // A producer that has not started stays absent and has no rates.
        if present.is_some() {
            model.measure();
        }
        Some(model)
    }

    /// Sets the rates and the state from what has happened in the last second.
    fn measure(&mut self) {
        let now = self.input.now;
        let level = &self.level;

        // The rates compare the current level with the newest sample that is at least a second old.
        let blank = Level::default();
        let earlier = self.history.iter().rev().find(|(time, _)| now.0 >= time.0 + RATE_WINDOW);
        let (span, before) = earlier.map_or((now.0.max(1), &blank), |(time, level)| (now.0 - time.0, *level));
        let sent = level.sent.saturating_sub(before.sent);
        let failed = level.failed.saturating_sub(before.failed);
        let taken = accepted(sent, failed, level.error.as_deref());
        let acknowledged = level.acknowledged.saturating_sub(before.acknowledged);
        self.rates = (per_second(taken, span), per_second(acknowledged, span));

        // The first state that applies wins, so a stopped or blocked producer never counts as flowing.
        let waited = level.waited.saturating_sub(before.waited);
        let call = self.producer.calls.first();
        let is_waiting = call.is_some_and(|call| call.reason == WaitReason::Buffer);
        self.state = match (self.producer.process, call) {
            (process @ (ClientProcess::Crashed | ClientProcess::Frozen), _) => State::Stopped(process),
            _ if self.producer.state == ProducerState::Closed => State::Stopped(ClientProcess::Running),
            (_, Some(call)) if level.blocked.is_some() || (is_waiting && acknowledged == 0) => State::Blocked(call),
            _ if is_waiting || (waited > 0 && level.used > 0.9) => State::Throttled((waited * 100 / span).clamp(1, 99)),
            _ if taken < sent && level.used > 0.9 => State::Refusing,
            _ if sent > 0 => State::Flowing,
            _ => State::Idle,
        };

        // A pool that stays full takes in what it lets out. It does so in bursts, which would make the number jitter.
        let stays_full = before.was_full && before.used > 0.9;
        if matches!(self.state, State::Throttled(_)) && stays_full && failed == 0 && level.stuck == 0.0 {
            self.rates.0 = self.rates.1;
        }
        // So does one that holds no more than the batches being filled and sent.
        let is_shallow = |level: &Level| level.used * self.capacity() as f32 <= 2.0 * self.partitions.len() as f32;
        let keeps_up = acknowledged > 0 && before.acknowledged > 0 && is_shallow(level) && is_shallow(before);
        if self.state == State::Flowing && keeps_up && failed == 0 && level.unreachable == 0 {
            self.rates.1 = self.rates.0;
        }

        // The producer is stalled if it had batches in flight at both times and nothing was acknowledged in between.
        let is_running = self.producer.process == ClientProcess::Running;
        self.is_stalled =
            is_running && level.is_in_flight && before.is_in_flight && level.acknowledged == before.acknowledged;
    }

    /// The color of its state.
    pub fn tone(&self) -> Tone {
        match self.state {
            State::Stopped(ClientProcess::Crashed) => Tone::Bad,
            State::Refusing if self.given_up() > 0 => Tone::Bad,
            State::Absent | State::Stopped(_) | State::Idle => Tone::Dim,
            State::Flowing => Tone::Good,
            State::Throttled(_) | State::Blocked(_) | State::Refusing => Tone::Warn,
        }
    }

    /// Whether it holds records that cannot be delivered now.
    pub fn is_held_up(&self) -> bool {
        let is_cut = self.partitions.iter().any(|partition| !partition.is_reachable && partition.held > 0);
        self.is_stalled || (is_cut && !matches!(self.state, State::Stopped(_)))
    }

    /// What the application does with a record that a full queue refuses.
    pub fn when_full(&self) -> WhenFull {
        let workload = self.run.starts.last_workload(self.name, self.run.snapshot.moment);
        workload.map(|workload| workload.when_full).unwrap_or_default()
    }

    /// The failed sends, without those that the application repeats.
    pub fn given_up(&self) -> u64 {
        let Some(failed) = &self.failures else { return 0 };
        let is_own_send =
            |command: &&Command| matches!(command, Command::Send { producer, .. } if producer == self.name);
        let repeated = match self.when_full() {
            WhenFull::Drop => 0,
            _ if self.is_queue() || !is_refusal(&failed.last_error) => failed.queue_full_count,
            // A Java workload does not repeat a record by itself, so its scenario has to script the calls.
            _ => self.run.scenario.script.iter().map(|it| &it.command).filter(is_own_send).count() as u64,
        };
        failed.count.saturating_sub(repeated)
    }

    /// A config of the producer in milliseconds, or its default. `None` if its library has no such config.
    pub fn millis(&self, config: &str) -> Option<u64> {
        let spec = |snapshot: &engine::Snapshot| self.run.starts.producer(self.name, snapshot.moment);
        match spec(self.run.snapshot).or_else(|| spec(self.run.last)) {
            Some(spec) => variation::of_producer(&spec, config)?.parse().ok(),
            None => self.producer.configs.get(config)?.parse().ok(),
        }
    }

    /// Its `compression.type`, if it compresses.
    pub fn codec(&self) -> Option<String> {
        self.producer.effective(Key::Compression).filter(|codec| codec != "none")
    }

    /// Its limit in bytes, or in messages for a queue.
    pub fn limit(&self) -> u64 {
        if self.is_queue() { self.capacity() } else { self.producer.buffer.total_bytes }
    }

    /// The id of an item, or a name or fact, for this run.
    pub fn id(&self, name: &str) -> String {
        if self.side == 0 { name.to_owned() } else { format!("run{}.{name}", self.side + 1) }
    }

    /// The action that opens the producer's card, on a page that has cards.
    pub fn open_card(&self) -> Option<Action> {
        self.input
            .subject
            .options
            .opens_cards
            .then(|| Action::View(ViewChange::Select(ItemId::producer(self.name).to_string())))
    }

    /// Whether its memory is librdkafka's queue, which counts messages.
    pub fn is_queue(&self) -> bool {
        self.producer.buffer.messages.is_some()
    }

    /// The unit in which its memory is counted.
    pub fn unit(&self) -> &'static str {
        if self.is_queue() { "message" } else { "batch" }
    }

    /// How many of that unit fit; 0 for a client whose memory is not simulated.
    pub fn capacity(&self) -> u64 {
        let buffer = &self.producer.buffer;
        buffer.messages.map_or(buffer.total_bytes / u64::from(buffer.buffer_bytes.max(1)), |(most, _)| most)
    }

    /// How many of that unit it holds.
    pub fn used(&self) -> u64 {
        let queued = if self.state == State::Absent { None } else { self.producer.buffer.messages };
        queued.map_or_else(|| self.partitions.iter().map(|partition| partition.held).sum(), |(_, queued)| queued)
    }

    /// Its limit: "32 MiB", or "100,000 messages".
    pub fn size(&self) -> String {
        if self.is_queue() {
            units::count(self.capacity(), self.unit())
        } else {
            units::memory(self.producer.buffer.total_bytes)
        }
    }

    pub fn is_full(&self) -> bool {
        match self.state {
            State::Throttled(_) | State::Refusing => true,
            State::Blocked(call) if call.reason == WaitReason::Buffer => true,
            _ => self.level.used >= 1.0,
        }
    }

    /// The call that the application makes, as its library names it.
    pub fn call(&self) -> String {
        match self.state {
            State::Blocked(call) if call.call != Call::Send => format!("{}()", call.call.method()),
            _ if self.is_queue() => "produce()".to_owned(),
            _ => "send()".to_owned(),
        }
    }

    /// Records that have entered the pool up to a level.
    pub fn entered(level: &Level) -> u64 {
        accepted(level.sent, level.failed, level.error.as_deref())
    }

    /// The samples up to now.
    pub fn past(&self) -> impl Iterator<Item = (Time, &Level)> {
        let sampled = self.history.iter().copied().take_while(|(time, _)| *time < self.input.now);
        sampled.chain([(self.input.now, &self.level)])
    }

    /// When its memory was first full.
    pub fn full_at(&self) -> Option<Time> {
        self.past().find(|(_, level)| level.was_full).map(|(time, _)| time)
    }

    /// The start and the end of each blocked call so far, oldest first.
    pub fn waits(&self) -> Vec<(Time, Time)> {
        let ends = self.past().skip(1).map(|(time, _)| time).chain([self.input.now]);
        let sampled = self.past().zip(ends).filter_map(|((_, level), end)| {
            // The next sample may come well after the call has timed out.
            level.blocked.as_ref().map(|call| (call.since, call.deadline.map_or(end, |deadline| deadline.min(end))))
        });
        let mut waits: Vec<(Time, Time)> = Vec::new();
        for wait in sampled {
            waits.pop_if(|earlier| earlier.0 == wait.0);
            waits.push(wait);
        }
        waits
    }

    pub fn longest_wait(&self) -> Option<(Time, Time)> {
        self.waits().into_iter().max_by_key(|(start, end)| end.since(*start))
    }

    pub fn label(&self, partition: &Partition<'_>) -> String {
        self.run.partition_name(partition.topic, partition.number)
    }

    /// The stuck partitions in words, such as "P5, which has no leader", and in short.
    pub fn stuck_words(&self) -> Option<[String; 2]> {
        let stuck: Vec<_> = self.partitions.iter().filter(|partition| partition.is_stuck).collect();
        let names = match stuck.len() {
            0 => return None,
            1 | 2 => units::list(stuck.iter().map(|partition| self.label(partition))),
            count => format!("{count} partitions"),
        };
        let reason = match (stuck.iter().any(|partition| partition.has_leader), stuck.len()) {
            (true, _) => "can't be reached",
            (false, 1) => "has no leader",
            (false, _) => "have no leader",
        };
        Some([format!("{names}, which {reason}"), names])
    }

    /// What the scenario has it send.
    pub fn workload(&self) -> Option<&'a Workload> {
        self.run.scenario.producers.iter().find(|spec| spec.name == self.name)?.workload.as_ref()
    }

    /// Returns the setting that a control changes. In the playground, it applies to this producer.
    pub fn setting(&self, name: &str) -> String {
        live::setting(self.input, name, &ItemId::producer(self.name))
    }

    /// The actions that halve and double a setting within a range, or `None` if it may not be changed.
    pub fn scaling(&self, setting: &str, value: u64, range: (u64, u64), unit: &str) -> Option<[Option<Action>; 2]> {
        let setting = &self.setting(setting);
        let set = |value: u64| Action::Set(setting.to_owned(), format!("{value}{unit}"));
        let half = (value / 2).min(range.1);
        let double = value.saturating_mul(2);
        let may_adjust = self.input.runs.len() == 1 && self.input.subject.may_adjust(setting);
        may_adjust.then(|| [(half >= range.0).then(|| set(half)), (double <= range.1).then(|| set(double))])
    }
}

/// A count per second, to two significant digits: records leave in batches, so more digits would only flicker.
fn per_second(count: u64, micros: u64) -> u64 {
    let rate = (count as f64 * 1e6 / micros.max(1) as f64).round() as u64;
    let step = 10_u64.pow(rate.max(10).ilog10() - 1);
    (rate + step / 2) / step * step
}
