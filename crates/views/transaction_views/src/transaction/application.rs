//! The application behind the Send buttons, inferred from the scenario's script.
//!
//! It handles numbered jobs, such as trips, and writes one record per job to each of its topics. After a restart or a
//! timeout it repeats the jobs that it had not finished.

use analysis::noun::noun;
use analysis::transactions::id_of;
use analysis::transactions::uneven::{OUTPUTS_MAX, scripted_outputs};
use engine::snapshot::ProducerSnapshot;
use engine::transaction::{TransactionEvent, TransactionState};
use engine::{Command, EventKind};
use messages::tr;
use moves::actions;
use viewkit::Run;

use super::calls::producer_of;
use super::excerpt;
use super::model::Model;
use viewkit::Find;

/// New records take turns among this many of a topic's lanes, which even a phone shows.
const TARGETS_MAX: usize = 2;

/// A topic that the application writes to, with the record of job 0.
pub struct Output {
    pub topic: String,
    key: String,
    value: String,
}

/// Where one producer is among the jobs.
#[derive(Clone, Copy, Default)]
pub struct Cursor {
    /// The first job that is not finished.
    first: u64,
    /// The next job of each output.
    next: [u64; OUTPUTS_MAX],
    /// The first job that has never been attempted.
    fresh: u64,
    /// The first job after those of a commit that is not decided yet.
    committing: u64,
    /// The coordinator has aborted its transaction, and the producer has not done so yet.
    pub has_timed_out: bool,
    /// The index of the event with which its process started.
    pub started: u64,
}

/// The key of job 0 where the script gives no example: "order 1" for `orders`.
pub fn first_key(topic: &str) -> String {
    format!("{} 1", noun(topic).rsplit(' ').next().unwrap_or_default())
}

/// The topics to which the script makes a producer send, or else the topic of the first lane.
pub fn outputs(model: &Model<'_>, producer: &ProducerSnapshot) -> Vec<Output> {
    let run = model.flow.run;
    let name = &*producer.name;
    // Find the scripted records with a key from all producers that have the same transactional ID.
    let id = |name: &str| run.last.producer(name).map(id_of);
    let scripted = scripted_outputs(run.scenario, &|producer| id(producer) == id(name));
    let mut outputs =
        Vec::from_iter(scripted.into_iter().map(|it| Output { topic: it.topic, key: it.key, value: it.value }));

    // Without scripted records, write to the first topic.
    if outputs.is_empty() {
        let topic = model.flow.topic().name;
        outputs.push(Output {
            topic: topic.to_owned(),
            key: first_key(topic),
            value: id(name).flatten().unwrap_or(name).to_owned(),
        });
    }
    outputs
}

/// A key without the number at its end, and that number. A key that has none counts as the first.
fn split_number(key: &str) -> (&str, u64) {
    let stem = key.trim_end_matches(|sign: char| sign.is_ascii_digit());
    key[stem.len()..].parse::<u32>().map_or((key, 1), |number| (stem, number.into()))
}

impl Output {
    pub fn key(&self, job: u64) -> String {
        let (stem, number) = split_number(&self.key);
        if job == 0 { self.key.clone() } else { format!("{stem}{}", number + job) }
    }

    /// Whether the script makes this producer send the key of a job.
    pub fn is_scripted(&self, run: &Run<'_>, name: &str, job: u64) -> bool {
        let own = self.key(job);
        let mut script = run.scenario.script.iter().map(|scripted| &scripted.command);
        script.any(|it| matches!(it, Command::Send { producer, key: Some(key), .. } if producer == name && *key == own))
    }

    fn job(&self, key: &str) -> Option<u64> {
        let (stem, first) = split_number(&self.key);
        let (other, number) = split_number(key);
        if stem == other { number.checked_sub(first) } else { None }
    }

    /// The first job's value with another amount.
    fn value(&self, job: u64) -> String {
        let (before, rest) = self.value.split_at(self.value.find(|sign: char| sign.is_ascii_digit()).unwrap_or(0));
        let after = rest.trim_start_matches(|sign: char| sign.is_ascii_digit());
        match rest[..rest.len() - after.len()].parse::<u32>() {
            _ if self.value == self.key => self.key(job),
            Ok(amount) => format!("{before}{}{after}", u64::from(amount) + job * 5 % 12),
            Err(_) => self.value.clone(),
        }
    }

    /// Sends the record of a job. That is the script's record if it has one, so that a retry repeats it exactly.
    pub fn send(&self, model: &Model<'_>, name: &str, job: u64) -> Command {
        let own = self.key(job);
        let mut script = model.input.run().scenario.script.iter().map(|scripted| &scripted.command);
        let scripted = script.find(|command| match command {
            Command::Send { topic, key: Some(key), .. } => *topic == self.topic && *key == own,
            _ => false,
        });
        let mut command = scripted.cloned().unwrap_or_else(|| {
            let logs = model.flow.topics.iter().filter(|topic| topic.name == self.topic).flat_map(|topic| topic.logs());
            let lanes = Vec::from_iter(logs.filter(|log| !model.is_folded(log)).take(TARGETS_MAX));
            let lane = lanes.iter().cycle().nth(job as usize % TARGETS_MAX);
            actions::record(name, &self.topic, Some(&own), Some(&self.value(job)), lane.map(|log| log.number))
        });
        if let Command::Send { producer, .. } = &mut command {
            name.clone_into(producer);
        }
        command
    }
}

impl Cursor {
    /// A producer takes over from those with its transactional id when it starts, and then knows only its own calls.
    pub fn of(model: &Model<'_>, producer: &ProducerSnapshot, outputs: &[Output]) -> Cursor {
        // Find the producer's latest start.
        let history = excerpt::history(model.flow.run);
        let start = history.iter().rfind(
            |event| matches!(&event.kind, EventKind::ProducerStarted { producer: name, .. } if *name == producer.name),
        );
        let mut cursor = Cursor { started: start.map_or(0, |event| event.index), ..Cursor::default() };

        // Replay the history, skipping the events of other producers unless this one took over their work.
        let id = id_of(producer);
        for event in history {
            let is_inherited = |name| event.index < cursor.started && model.producer(name).map(id_of) == Some(id);
            if producer_of(event).is_some_and(|name| *name != *producer.name && !is_inherited(name)) {
                continue;
            }
            match &event.kind {
                EventKind::ProducerStarted { .. } => cursor.resume(cursor.first),
                EventKind::CommandApplied { command, .. } => cursor.call(command, outputs, id.is_some()),
                EventKind::Transaction(TransactionEvent::TransactionTimedOut { transactional_id, .. })
                    if id == Some(transactional_id) =>
                {
                    cursor.resume(cursor.first);
                    cursor.has_timed_out = true;
                }
                EventKind::Transaction(TransactionEvent::TransactionStateLogged {
                    transactional_id, state, ..
                }) if id == Some(transactional_id) && *state == TransactionState::PrepareCommit => {
                    cursor.first = cursor.first.max(cursor.committing);
                    cursor.next = cursor.next.map(|next| next.max(cursor.first));
                }
                _ => {}
            }
        }
        cursor
    }

    fn call(&mut self, command: &Command, outputs: &[Output], is_transactional: bool) {
        match command {
            Command::Send { topic, key: Some(key), .. } => {
                for (next, output) in self.next.iter_mut().zip(outputs).filter(|(_, output)| output.topic == *topic) {
                    *next = output.job(key).map_or(*next, |job| job + 1);
                }
                self.fresh = self.fresh.max(self.end());
                if !is_transactional {
                    self.first = self.next(self.next_output(outputs));
                }
            }
            Command::CommitTransaction { .. } => self.committing = self.end(),
            Command::AbortTransaction { .. } => self.resume(self.end()),
            _ => {}
        }
    }

    fn resume(&mut self, job: u64) {
        self.first = job;
        self.next = [job; OUTPUTS_MAX];
        self.has_timed_out = false;
    }

    fn end(&self) -> u64 {
        self.next.into_iter().fold(0, u64::max)
    }

    /// The job whose record an output gets next.
    pub fn next(&self, output: usize) -> u64 {
        self.next[output]
    }

    pub fn has_attempted(&self, job: u64) -> bool {
        job < self.fresh
    }

    /// The output that is furthest behind.
    pub fn next_output(&self, outputs: &[Output]) -> usize {
        (0..outputs.len()).min_by_key(|output| self.next[*output]).unwrap_or(0)
    }

    /// The words for what it is doing, long and short, and the job that follows them.
    pub fn activity(&self, is_in_transaction: bool) -> ([&'static str; 2], u64) {
        if self.end() > self.first {
            // Translators: A job's key, such as "trip 3", follows these labels. They may end with a colon.
            ([tr!("Working on" as "before a key"), tr!("On" as "before a key")], self.end() - 1)
        } else if is_in_transaction && !self.has_timed_out {
            ([tr!("Beginning" as "before a key"), tr!("On" as "before a key")], self.first)
        } else if self.has_attempted(self.first) {
            ([tr!("Will retry" as "before a key"), tr!("Retry" as "before a key")], self.first)
        } else {
            ([tr!("Ready for" as "before a key"), tr!("Next:" as "before a key")], self.first)
        }
    }
}
