//! Replays a group recording: runs each step at its time, and collects results and events.
//!
//! `verbs.rs` maps verbs to commands.

use std::collections::{BTreeMap, VecDeque};

use engine::event::EventKind;
use engine::group::{Callback, CommitKind, GroupEvent};
use engine::snapshot::ConsumerSnapshot;
use engine::{Command, Duration, Event, Outcome, Time, Timeline};
use serde_json::{Map, Value, json};

use super::recording::{Recording, Seen};
use super::setup::Log;
use super::{errors, library, setup, states};
use crate::draw::Draw;

/// The sampling interval for group state. Samples fall midway between tenths of a second.
const SAMPLES: Duration = Duration::from_millis(100);
const FIRST_SAMPLE: Time = Time::from_millis(50);

/// The retry delay for a call whose member is busy.
const AGAIN: Duration = Duration::from_millis(10);

/// A topic that no recording has.
const OTHER_TOPIC: &str = "elsewhere";

/// A scheduled action.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Plan {
    Sample,
    /// A member calls again after a pause.
    Resume(String),
    /// The first waiting call of a member.
    Call(String),
    Step(usize),
    /// A member whose first `poll` is late starts to poll.
    FirstPoll(String),
    /// Another client creates an unrelated topic.
    OtherTopic,
}

/// A member's application.
#[derive(Debug, Default)]
pub(super) struct Application {
    /// Steps that wait until it is free.
    pub waiting: VecDeque<usize>,
    /// Its process is frozen.
    pub is_frozen: bool,
    /// It makes no calls until then.
    pub pauses_until: Option<Time>,
    /// A call that has not returned.
    pub blocked_by: Option<u64>,
    /// Its next callback of that kind is slow, and is reported as such.
    pub slow_revoked: bool,
    /// It was closed or killed.
    pub is_gone: bool,
    /// It uses librdkafka.
    pub is_library: bool,
    /// It has a callback for commits.
    pub has_commit_callback: bool,
    /// Its most recently reported assignment.
    pub owned: Vec<String>,
    /// For each owned partition, the offset after the last record consumed since it was assigned.
    pub read: BTreeMap<String, u64>,
    /// Its pending commits, each with the verb that requested it.
    pub commits: VecDeque<(u64, String)>,
}

/// A call whose outcome is waited for.
#[derive(Debug)]
pub(super) struct Asked {
    pub member: String,
    pub verb: String,
}

/// A recording that is being replayed.
pub(super) struct Play<'a> {
    pub recording: &'a Recording,
    pub timeline: Timeline<Log>,
    pub seen: Vec<Seen>,
    pub applications: BTreeMap<String, Application>,
    pub asked: BTreeMap<u64, Asked>,
    /// Whether the producer of `produce` steps has started.
    pub has_producer: bool,
    pub draw: &'a Draw,
    /// The members that led the group, each with the time at which it was first seen to.
    pub leaders: Vec<(u64, String)>,
    /// The member whose links are slow now.
    slow: Option<&'a str>,
    agenda: BTreeMap<(Time, u64), Plan>,
    planned: u64,
}

impl<'a> Play<'a> {
    pub fn new(recording: &'a Recording, draw: &'a Draw) -> Result<Play<'a>, String> {
        let timeline = setup::timeline(recording, draw)?;
        timeline.observer().has_news.set(true);
        let mut play = Play {
            recording,
            timeline,
            seen: Vec::new(),
            applications: BTreeMap::new(),
            asked: BTreeMap::new(),
            has_producer: false,
            draw,
            leaders: Vec::new(),
            slow: None,
            agenda: BTreeMap::new(),
            planned: 0,
        };
        play.sample();
        play.plan(FIRST_SAMPLE, Plan::Sample);
        for (number, step) in recording.steps.iter().enumerate() {
            // A simulated member needs no time to start, so it joins when the real one had reached its coordinator.
            let at_ms = step.arguments["connected_ms"].as_u64().unwrap_or(step.at_ms);
            play.plan(Time::from_millis(at_ms + draw.delay(number)), Plan::Step(number));
        }
        if let Some(at) = draw.other_topic {
            play.plan(Time::from_millis(at), Plan::OtherTopic);
        }
        Ok(play)
    }

    fn plan(&mut self, at: Time, plan: Plan) {
        self.agenda.insert((at, self.planned), plan);
        self.planned += 1;
    }

    /// Runs until a time; steps that are due then are done.
    pub fn run_to(&mut self, until: Time) -> Result<(), String> {
        while let Some((key, plan)) = self.agenda.first_key_value().map(|(key, plan)| (*key, plan.clone())) {
            if key.0 > until {
                break;
            }
            self.agenda.remove(&key);
            self.pass_to(key.0);
            self.carry_out(plan)?;
        }
        self.pass_to(until);
        Ok(())
    }

    fn carry_out(&mut self, plan: Plan) -> Result<(), String> {
        match plan {
            Plan::Sample => {
                self.sample();
                self.plan(self.timeline.now() + SAMPLES, Plan::Sample);
            }
            // A new member has no links until it has joined.
            Plan::Step(number) if self.recording.steps[number].verb == "join" => {
                self.begin(number)?;
                self.set_slow_member(number)?;
            }
            Plan::Step(number) => {
                self.set_slow_member(number)?;
                self.begin(number)?;
            }
            Plan::FirstPoll(consumer) => drop(self.submit(Command::ResumePoll { consumer })?),
            Plan::Call(member) => self.call_next(&member)?,
            Plan::Resume(member) => {
                self.act(Command::ResumePoll { consumer: member.clone() })?;
                self.saw(&member, "poll_resumed", json!({}));
                self.application(&member).pauses_until = None;
                self.call_next(&member)?;
            }
            Plan::OtherTopic => drop(self.submit(Command::CreateTopic {
                topic: OTHER_TOPIC.to_owned(),
                partitions: Some(1),
                replication_factor: Some(1),
                assignment: None,
                configs: BTreeMap::new(),
            })?),
        }
        self.look();
        Ok(())
    }

    /// Restores the links that were slow during the previous step, and slows down those that the draw names now.
    fn set_slow_member(&mut self, step: usize) -> Result<(), String> {
        let next = self.draw.slow.get(&step).map(|(member, millis)| (member.as_str(), *millis));
        let before = std::mem::replace(&mut self.slow, next.map(|(member, _)| member));
        for (member, millis) in before.map(|member| (member, 0)).into_iter().chain(next) {
            for command in setup::slow_links(self.recording, member, millis) {
                self.submit(command)?;
            }
        }
        Ok(())
    }

    /// Keeps a new member from polling for as long as the draw says.
    pub fn delay_first_poll(&mut self, member: &str) -> Result<(), String> {
        if self.draw.first_poll > 0 {
            self.submit(Command::StopPoll { consumer: member.to_owned() })?;
            let at = self.timeline.now() + Duration::from_millis(self.draw.first_poll);
            self.plan(at, Plan::FirstPoll(member.to_owned()));
        }
        Ok(())
    }

    /// Advances simulated time and records all events.
    fn pass_to(&mut self, until: Time) {
        while self.timeline.peek().is_some_and(|next| next.time <= until) && self.timeline.step_entry() {
            self.look();
        }
        if self.timeline.now() < until {
            self.timeline.advance_to(until);
            self.look();
        }
    }

    /// Runs a step, or queues it behind its member's waiting steps.
    fn begin(&mut self, number: usize) -> Result<(), String> {
        let step = &self.recording.steps[number];
        let place = |difference: String| format!("step {number} {}: {difference}", step.verb);
        let Some(member) = step.arguments["member"].as_str() else {
            return self.perform(number).map(drop).map_err(place);
        };
        if matches!(step.verb.as_str(), "join" | "crash" | "freeze" | "thaw") {
            return self.perform(number).map(drop).map_err(place);
        }
        self.application(member).waiting.push_back(number);
        self.call_next(member)
    }

    /// Makes the queued calls of an idle member.
    fn call_next(&mut self, member: &str) -> Result<(), String> {
        while let Some(number) = self.application(member).waiting.front().copied() {
            if self.application(member).is_gone {
                self.application(member).waiting.clear();
                break;
            }
            if !self.is_free(member) {
                self.plan(self.timeline.now() + AGAIN, Plan::Call(member.to_owned()));
                break;
            }
            let verb = &self.recording.steps[number].verb;
            let has_answer =
                self.perform(number).map_err(|difference| format!("step {number} {verb}: {difference}"))?;
            if !has_answer {
                self.plan(self.timeline.now() + AGAIN, Plan::Call(member.to_owned()));
                break;
            }
            self.application(member).waiting.pop_front();
            self.look();
        }
        Ok(())
    }

    /// Whether a member can make a call: it is neither in another call nor stopped.
    fn is_free(&mut self, member: &str) -> bool {
        let application = self.application(member);
        !application.is_frozen && application.pauses_until.is_none() && application.blocked_by.is_none()
    }

    /// Whether a member's application is in no callback.
    pub fn is_outside_callbacks(&self, member: &str) -> bool {
        let now = self.timeline.now();
        let membership = self.consumer(member).and_then(|consumer| consumer.membership);
        membership.is_none_or(|own| own.callback.is_none() && own.busy_until.is_none_or(|busy_until| busy_until <= now))
    }

    /// Starts a pause in which a member makes no call.
    pub fn pause(&mut self, member: &str, time: Duration) {
        let until = self.timeline.now() + time;
        self.application(member).pauses_until = Some(until);
        self.plan(until, Plan::Resume(member.to_owned()));
    }

    pub fn application(&mut self, member: &str) -> &mut Application {
        self.applications.entry(member.to_owned()).or_default()
    }

    pub fn consumer(&self, name: &str) -> Option<ConsumerSnapshot> {
        self.timeline.snapshot(0).consumers.into_iter().find(|consumer| *consumer.name == *name)
    }

    /// Submits a command that may complete later.
    pub fn submit(&mut self, command: Command) -> Result<u64, String> {
        let number = self.timeline.submit(command).map_err(|error| error.to_string())?;
        Ok(number)
    }

    /// Submits a command that completes immediately.
    pub fn act(&mut self, command: Command) -> Result<Outcome, String> {
        self.timeline.act(command).map_err(|error| error.to_string())
    }

    /// Notes something that was seen now.
    pub fn saw(&mut self, member: &str, event: &str, fields: Value) {
        self.saw_at(self.timeline.now(), member, event, fields);
    }

    pub(super) fn saw_at(&mut self, at: Time, member: &str, event: &str, fields: Value) {
        let Value::Object(fields) = fields else { unreachable!("fields are named") };
        let seen = Seen { at_ms: at.millis(), member: member.to_owned(), event: event.to_owned(), fields };
        self.seen.push(seen);
    }

    /// Samples the group as an Admin client would.
    fn sample(&mut self) {
        if !self.timeline.observer().has_news.take() {
            return;
        }
        let snapshot = self.timeline.snapshot(0);
        if let Some(leader) = states::leader(&snapshot, &self.recording.group)
            && self.leaders.last().is_none_or(|(_, last)| last != leader)
        {
            self.leaders.push((self.timeline.now().millis(), leader.to_owned()));
        }
        let Some(mut fields) = states::sample(&snapshot, &self.recording.group) else { return };
        if self.recording.is_library {
            library::add_assignor(&mut fields, &snapshot, &self.recording.group);
        }
        let last = self.seen.iter().rfind(|seen| seen.event == "state");
        if last.is_none_or(|last| last.fields != fields) {
            self.saw("", "state", Value::Object(fields));
        }
    }

    /// Turns what has happened into what a recorder would have seen.
    pub fn look(&mut self) {
        let events = self.timeline.observer().events.take();
        events.iter().for_each(|event| self.look_at(event));
    }

    fn look_at(&mut self, event: &Event) {
        let at = event.moment.time;
        match &event.kind {
            EventKind::Group(group) if self.is_of_library(group) => self.look_at_library(at, group),
            EventKind::Group(group) => self.look_at_group(at, group),
            EventKind::RecordsRead { consumer, partition, first_offset, records } => {
                if let Some(last) = records.len().checked_sub(1) {
                    let read = &mut self.application(consumer).read;
                    read.insert(partition.to_string(), first_offset + last as u64 + 1);
                    let batch = json!([partition.to_string(), first_offset, first_offset + last as u64]);
                    self.saw_at(at, consumer, "records", json!({ "batches": [batch], "count": records.len() }));
                }
            }
            EventKind::CommandFinished { outcome } => self.finished(at, outcome),
            _ => {}
        }
    }

    fn look_at_group(&mut self, at: Time, event: &GroupEvent) {
        match event {
            GroupEvent::CallbackStarted { consumer, callback, partitions, generation, owned, .. } => {
                let name = match callback {
                    Callback::Revoked => "revoked",
                    Callback::Lost => "lost",
                    Callback::Assigned => "assigned",
                };
                let mut fields = json!({ "partitions": names(partitions), "generation": generation });
                if *callback == Callback::Assigned {
                    fields["owns"] = json!(names(owned));
                }
                self.saw_at(at, consumer, name, fields);
            }
            GroupEvent::CallbackReturned { consumer, callback: Callback::Revoked, .. } => {
                let began = self.seen.iter().rfind(|seen| seen.member == **consumer && seen.event == "revoked");
                let took = began.map_or(0, |began| at.millis() - began.at_ms);
                if took > 0 && std::mem::take(&mut self.application(consumer).slow_revoked) {
                    self.saw_at(at, consumer, "revoked_returned", json!({}));
                }
            }
            GroupEvent::PollFailed { consumer, error, .. } => {
                self.saw_at(at, consumer, "poll_error", Value::Object(errors::thrown(error)));
            }
            GroupEvent::CommitReturned { consumer, how, offsets, error, .. } => {
                let Some(how) = self.committer(consumer, *how) else { return };
                let mut fields = error.as_deref().map_or_else(Map::new, errors::thrown);
                if error.is_none() && !offsets.is_empty() && how != "commit_async" {
                    fields.insert("offsets".into(), positions(offsets));
                }
                if !matches!(how.as_str(), "commit_at" | "commit_async") {
                    fields.insert("generation".into(), json!(self.generation(consumer)));
                }
                fields.insert("how".into(), json!(how));
                let event = if error.is_some() { "commit_failed" } else { "committed" };
                self.saw_at(at, consumer, event, Value::Object(fields));
            }
            GroupEvent::ConsumerClosed { consumer } if !self.application(consumer).is_gone => {
                self.application(consumer).is_gone = true;
                self.saw_at(at, consumer, "closed", json!({}));
            }
            _ => {}
        }
    }

    /// `groupMetadata().generationId()`: a member that has left keeps the last one that it received.
    fn generation(&self, member: &str) -> i64 {
        let membership = self.consumer(member).and_then(|consumer| consumer.membership);
        let present = membership.map_or(-1, |own| i64::from(own.generation));
        if present > 0 {
            return present;
        }
        let relevant = self.seen.iter().filter(|seen| seen.member == member);
        relevant.filter_map(|seen| seen.fields.get("generation")?.as_i64()).max().unwrap_or(-1)
    }

    /// The origin of a commit, as the recordings name it. Automatic commits are not reported.
    pub(super) fn committer(&mut self, consumer: &str, how: CommitKind) -> Option<String> {
        let called = match how {
            CommitKind::Auto => return None,
            CommitKind::InRevoked => return Some("commit_in_revoked".to_owned()),
            CommitKind::InLost => return Some("commit_in_lost".to_owned()),
            CommitKind::Sync => false,
            CommitKind::Async => true,
        };
        let commits = &mut self.application(consumer).commits;
        let place = commits.iter().position(|(_, verb)| (verb == "commit_async") == called)?;
        commits.remove(place).map(|(_, verb)| verb)
    }

    /// A call has returned.
    fn finished(&mut self, at: Time, outcome: &Outcome) {
        let Some(Asked { member, verb }) = self.asked.remove(&outcome.command) else { return };
        let application = self.application(&member);
        if application.blocked_by == Some(outcome.command) {
            application.blocked_by = None;
        }
        let is_commit = verb.starts_with("commit_");
        let is_reported = !application.commits.iter().any(|(command, _)| *command == outcome.command);
        match &outcome.error {
            // A commit that produced a result has already been reported.
            Some(error) if is_commit && !is_reported => {
                application.commits.retain(|(command, _)| *command != outcome.command);
                let mut fields = if application.is_library { library::raised(error) } else { errors::thrown(error) };
                fields.insert("how".into(), json!(verb));
                self.saw_at(at, &member, "commit_failed", Value::Object(fields));
            }
            Some(_) if is_commit => {}
            Some(error) => {
                let mut fields = errors::thrown(error);
                fields.insert("call".into(), json!(verb));
                self.saw_at(at, &member, "call_failed", Value::Object(fields));
            }
            None if verb == "unsubscribe" => self.saw_at(at, &member, "unsubscribed", json!({})),
            None => {}
        }
    }
}

pub(super) fn names(partitions: &[engine::event::TopicPartition]) -> Vec<String> {
    partitions.iter().map(ToString::to_string).collect()
}

pub(super) fn positions(offsets: &[(engine::event::TopicPartition, u64)]) -> Value {
    offsets.iter().map(|(partition, offset)| (partition.to_string(), json!(offset))).collect::<Map<_, _>>().into()
}
