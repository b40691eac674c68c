//! One producer of one run, as the buffer view sees it.

use analysis::buffer::partitions::{self, Partition};
use analysis::buffer::{self, Flow, Level, Rate, State};
use audit::FailedSends;
use config_keys::{Configured, Key};
use engine::Time;
use engine::scenario::{WhenFull, Workload};
use engine::snapshot::{ClientProcess, ProducerSnapshot};
use engine::transaction::{Call, WaitReason};
use moves::variation;
use picture::{Action, ItemId, Tone};
use viewkit::{Find, Input, Run, live};

/// Red is left to the marks on stuck partitions, and gray to free memory.
const COLORS: [u8; 10] = [0, 1, 2, 3, 6, 5, 8, 7, 9, 10];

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
    /// Into and out of the pool.
    pub rates: (Rate, Rate),
    /// Batches have been in flight for a second or more, and none was acknowledged.
    pub is_stalled: bool,
    pub failures: Option<FailedSends>,
}

impl<'a> Model<'a> {
    /// `None` if the run has no producer.
    pub fn new(input: &'a Input<'a>, side: usize) -> Option<Model<'a>> {
        // Choose the producer at the end of the look-ahead, because it may not have started yet.
        let run = &input.runs[side];
        let last = buffer::producer(run.last, input.subject.focus.as_deref())?;
        let present = run.snapshot.producer(&last.name);

        let history: Vec<_> =
            run.samples.iter().filter_map(|sample| Some((sample.time, sample.level(&last.name)?))).collect();
        let before = history.iter().rev().find(|(time, _)| *time <= input.now).map(|(_, level)| *level);
        let stats = run.timeline().observer();
        let mut level = present.map(|producer| Level::new(run.snapshot, stats, producer)).unwrap_or_default();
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
            rates: Default::default(),
            is_stalled: false,
            failures: run.audit.failed_sends().into_iter().find(|failed| failed.producer == last.name),
        };

        // A producer that has not started stays absent and has no rates.
        if present.is_some() {
            model.measure();
        }
        Some(model)
    }

    /// Sets the rates and the state by comparing with the newest sample that is old enough.
    fn measure(&mut self) {
        let now = self.input.now;
        let workload = self.run.starts.last_workload(self.name, self.run.snapshot.moment);
        let window = Flow::window(workload.as_ref());
        let earlier = self.history.iter().rev().find(|(time, _)| *time + window <= now).copied();
        let flow = Flow::measure(self.producer, workload.as_ref(), self.partitions.len(), (now, &self.level), earlier);
        self.state = flow.state;
        self.rates = flow.rates;
        self.is_stalled = flow.is_stalled;
    }

    /// The color of a partition.
    pub fn tone_of(partition: &Partition<'_>) -> Tone {
        Tone::Series(COLORS[partition.place % COLORS.len()])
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
        buffer::when_full(self.run.starts, self.name, self.run.snapshot.moment)
    }

    /// The failed sends, without those that the application repeats.
    pub fn given_up(&self) -> u64 {
        buffer::given_up(self.run.present(), self.producer, self.when_full())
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

    /// The id of an item, or a name, for this run.
    pub fn id(&self, name: &str) -> String {
        if self.side == 0 { name.to_owned() } else { format!("run{}.{name}", self.side + 1) }
    }

    /// The action that opens the producer's card, on a page that has cards.
    pub fn open_card(&self) -> Option<Action> {
        self.input.subject.changes.card(ItemId::producer(self.name))
    }

    /// Whether a stepper changes the present value of a setting, and not the value that the run starts with.
    pub fn changes_present(&self, setting: &str) -> bool {
        viewkit::live::offered(self.input, setting, &ItemId::producer(self.name)).is_some()
    }

    /// Whether its memory is librdkafka's queue, which counts messages.
    pub fn is_queue(&self) -> bool {
        buffer::is_queue(self.producer)
    }

    /// The unit in which its memory is counted.
    pub fn unit(&self) -> &'static str {
        buffer::unit(self.producer)
    }

    /// How many of that unit fit; 0 for a client whose memory is not simulated.
    pub fn capacity(&self) -> u64 {
        buffer::capacity(self.producer)
    }

    /// How many of that unit it holds.
    pub fn used(&self) -> u64 {
        if self.state == State::Absent { 0 } else { buffer::used(self.producer, &self.partitions) }
    }

    /// Its limit: "32 MiB", or "100,000 messages".
    pub fn size(&self) -> String {
        buffer::size(self.producer)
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

    /// How many records wait in the application at the time of a level.
    pub fn backlog(&self, time: Time, level: &Level) -> u64 {
        buffer::backlog(self.run.starts, self.producer, self.run.snapshot.moment, (time, level))
    }

    /// The samples up to now.
    pub fn past(&self) -> impl Iterator<Item = (Time, &Level)> {
        let sampled = self.history.iter().copied().take_while(|(time, _)| *time < self.input.now);
        sampled.chain([(self.input.now, &self.level)])
    }

    /// When its memory was first full.
    pub fn full_at(&self) -> Option<Time> {
        self.run.timeline().observer().call_waits(self.name).first_full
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
