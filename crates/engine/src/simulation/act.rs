//! Applies commands to their nodes. `resolve.rs` validates them, and the timeline records when they were given.

use std::rc::Rc;

use clients::consumer::Consumer;
use clients::consumer::plan::ConsumerPlan;
use clients::producer::Producer;
use clients::producer::calls::Calling;
use clients::producer::plan::ProducerPlan;
use protocol::command::{Command, Outcome, SCRIPT_FROM, Status};
use protocol::error::{InputError, KafkaError};
use protocol::event::{Event, EventKind, LinkState};
use protocol::ids::{NodeId, Target, TopicPartition};
use protocol::snapshot::ClientProcess;
use runtime::outbox::Outbox;

use super::Simulation;
use super::client_processes::ProcessFault;
use super::resolve::{Act, End};

impl Simulation {
    /// Applies a command now. An invalid command returns an error and changes nothing. Kafka's own errors are reported
    /// in events and in the outcome.
    pub fn act(&mut self, number: u64, command: &Command, trace: &mut Vec<Event>) -> Result<(), InputError> {
        let act = self.resolve(number, command)?;
        self.begin_entry(self.moment.time);
        self.apply(number, command, act, trace);
        self.run_pipelines(trace);
        self.send_copies(trace);
        self.positioned.follow(self.moment.time, &mut self.runtime.queue);
        Ok(())
    }

    /// Runs a scripted command. Calls on a crashed or closed client are skipped silently, and other invalid commands
    /// fail with `NOT_APPLICABLE`.
    pub(super) fn act_scripted(&mut self, index: u32, trace: &mut Vec<Event>) {
        let plan = Rc::clone(&self.plan);
        let command = &plan.script[index as usize].command;
        let number = SCRIPT_FROM + u64::from(index);
        // Java allows `flush` and `close` on a closed producer, but a scripted program ends when it closes one.
        if let Command::Flush { producer, .. } | Command::Close { producer, .. } = command
            && self.running(producer).is_err_and(|error| error.code == "command.closed_producer")
        {
            return;
        }
        match self.resolve(number, command) {
            Ok(act) => self.apply(number, command, act, trace),
            Err(error) if matches!(error.code, "command.closed_producer" | "command.client_state") => {}
            Err(error) => self.refuse(number, command, error.to_string(), trace),
        }
    }

    fn apply(&mut self, number: u64, command: &Command, act: Act, trace: &mut Vec<Event>) {
        (self.runtime.cause, self.runtime.chain) = (None, 0);
        if matches!(&act, Act::Call(producer, calling) if self.producers[*producer as usize].plan.skips(calling)) {
            self.runtime.outcomes.insert(number, Outcome { status: Status::Done, ..Outcome::pending(number) });
            return;
        }
        let mut outbox = self.runtime.open(self.moment, trace);
        outbox.emit_cause(EventKind::CommandApplied { number, command: Rc::new(command.clone()) });
        outbox.keep_cause();
        match act {
            Act::Admin(request) => self.admin.request(request, number, &mut outbox),
            Act::Raw(request) => self.admin.raw_request(request, number, &mut outbox),
            Act::Group(request) => self.admin.group_request(request, number, &mut outbox),
            Act::Consume(consumer, call) => self.consumers[consumer as usize].call(call, number, &mut outbox),
            Act::Call(producer, calling) => {
                let producer = &mut self.producers[producer as usize];
                if producer.call_librdkafka(&calling, Some(number), command.timeout_ms(), &mut outbox) {
                    return;
                }
                producer.call_and_run(calling, number, &mut outbox);
            }
            Act::StartConsumer(plan, thrown) => {
                self.add_consumer(plan);
                self.runtime.open(self.moment, trace).finish(number, thrown.map_or(Ok(None), Err));
            }
            Act::StartShare(plan) => {
                self.add_share_consumer(plan);
                self.runtime.open(self.moment, trace).finish(number, Ok(None));
            }
            Act::Share(share, call) => self.shares[share as usize].call(call, number, &mut outbox),
            Act::RefuseConsumer(error) => outbox.finish(number, Err(error)),
            at_once => {
                self.act_at_once(at_once, trace);
                self.runtime.open(self.moment, trace).finish(number, Ok(None));
            }
        }
    }

    /// Applies a command that completes immediately.
    fn act_at_once(&mut self, act: Act, trace: &mut Vec<Event>) {
        let mut outbox = self.runtime.open(self.moment, trace);
        match act {
            Act::SetWorkload(producer, workload) => {
                self.producers[producer as usize].set_workload(workload, &mut outbox);
            }
            Act::ResumeWorkload(producer, plan) => self.producers[producer as usize].resume_workload(plan, &mut outbox),
            Act::Disconnect(producer) => self.producers[producer as usize].disconnect(&mut outbox),
            Act::DropResponse(producer) => self.losing_response.push(producer),
            Act::Purge(producer, in_flight) => self.producers[producer as usize].purge(in_flight, &mut outbox),
            Act::Poll(producer) => self.producers[producer as usize].poll(&mut outbox),
            Act::SetPolling(producer, polls) => self.producers[producer as usize].set_polling(polls, &mut outbox),
            Act::Start(plan) => self.replace_producer(plan, trace),
            Act::Client(target, fault) => {
                for client in [target].into_iter().chain(self.partner(target)) {
                    self.signal_client(client, fault, trace);
                }
            }
            Act::AddBroker(id) => self.add_broker(id, trace),
            Act::StartBroker(number) => self.start_process(number, trace),
            Act::StopBroker(number) => self.shut_down_process(number, trace),
            Act::KillBroker(number) => self.stop_process(number, false, trace),
            Act::PauseBroker(number) => self.pause_process(number, trace),
            Act::ResumeBroker(number) => self.resume_process(number, trace),
            Act::SetLink(from, to, state) => self.set_link(&from, &to, state, trace),
            Act::SlowDisk(number, time) => self.brokers[number as usize].set_produce_time(time),
            Act::SetBatchTime(time, is_stalled) => self.set_drain(time, is_stalled, trace),
            Act::HoldFetches(number) => {
                let id = self.brokers[number as usize].id();
                self.brokers[number as usize].hold_fetches();
                self.withdraw_fetches(id);
            }
            Act::FetchOnce(number) => self.brokers[number as usize].fetch_once(&mut outbox),
            Act::ReleaseFetches(number) => self.brokers[number as usize].release_fetches(&mut outbox),
            Act::Seek(consumer, partition, offset) => {
                self.consumers[consumer as usize].seek(&partition, offset, &mut outbox);
            }
            Act::StopShare(share) => self.shares[share as usize].stop_poll(&mut outbox),
            Act::ResumeShare(share) => self.shares[share as usize].resume_poll(&mut outbox),
            Act::StopPoll(consumer) => self.consumers[consumer as usize].stop_poll(&mut outbox),
            Act::ResumePoll(consumer) => self.consumers[consumer as usize].resume_poll(&mut outbox),
            Act::RollSegment(partition) => self.on_replicas(&partition, trace, |broker, partition, outbox| {
                broker.roll_segment(partition, outbox);
            }),
            Act::CleanLog(partition) => self.on_replicas(&partition, trace, |broker, partition, outbox| {
                broker.clean_log(partition, outbox);
            }),
            Act::Admin(_)
            | Act::Raw(_)
            | Act::Group(_)
            | Act::Consume(..)
            | Act::Call(..)
            | Act::StartConsumer(..)
            | Act::StartShare(_)
            | Act::Share(..)
            | Act::RefuseConsumer(_) => {
                unreachable!("`apply` handles these")
            }
        }
    }

    /// Reports and skips a command that a change of the scenario has made invalid.
    pub(crate) fn skip_command(&mut self, number: u64, command: &Command, trace: &mut Vec<Event>) {
        let reason = self.resolve(number, command).err().map_or_else(String::new, |error| error.to_string());
        self.begin_entry(self.moment.time);
        self.refuse(number, command, reason, trace);
    }

    fn refuse(&mut self, number: u64, command: &Command, reason: String, trace: &mut Vec<Event>) {
        let mut outbox = self.runtime.open(self.moment, trace);
        outbox.emit_cause(EventKind::CommandApplied { number, command: Rc::new(command.clone()) });
        outbox.finish(number, Err(KafkaError::new("NOT_APPLICABLE", "", reason)));
    }

    /// Adds a producer that starts at this instant.
    pub(super) fn add_producer(&mut self, plan: Rc<ProducerPlan>) -> u32 {
        let number = self.producers.len() as u32;
        self.producers.push(Producer::new(number, plan, &self.bootstrap, self.plan.cluster.seed));
        self.report_cut_links();
        self.runtime.start(self.moment.time, Target::Producer(number));
        number
    }

    /// Adds a consumer that starts at this instant.
    pub(super) fn add_consumer(&mut self, plan: Rc<ConsumerPlan>) {
        self.add_pipeline(&plan);
        let number = self.consumers.len() as u32;
        let mut own_plan = ConsumerPlan::clone(&plan);
        own_plan.inherit_start(&self.consumers);
        let mut consumer = Consumer::new(number, own_plan, &self.bootstrap);
        consumer.inherit_first_reads(&self.consumers);
        self.consumers.push(consumer);
        let start = self.moment.time + plan.start;
        self.runtime.start(start, Target::Consumer(number));
    }

    /// Redeploys a producer. The old instance closes, and the new one inherits its record of each key's partition.
    fn replace_producer(&mut self, plan: Rc<ProducerPlan>, trace: &mut Vec<Event>) {
        let before = self.find_producer(&plan.name);
        let new = self.add_producer(plan);
        if let Some(before) = before {
            let keys = self.producers[before as usize].remembered_keys();
            self.producers[new as usize].remember_keys(keys);
            let (earlier, added) = self.producers.split_at_mut(new as usize);
            added[0].inherit_workload(&earlier[before as usize]);
            match self.producers[before as usize].process {
                ClientProcess::Running => {}
                ClientProcess::Crashed => return,
                // A frozen process cannot shut down cleanly, so kill it.
                ClientProcess::Frozen => {
                    return self.signal_client(Target::Producer(before), ProcessFault::Crash, trace);
                }
            }
            let mut outbox = self.runtime.open(self.moment, trace);
            self.producers[before as usize].end_workload();
            self.producers[before as usize].call(Calling::Close(None), None, &mut outbox);
            self.producers[before as usize].run(&mut outbox);
        }
    }

    /// Calls a function for every replica of a partition on a running broker.
    fn on_replicas(
        &mut self,
        partition: &TopicPartition,
        trace: &mut Vec<Event>,
        mut does: impl FnMut(&mut broker::Broker, &TopicPartition, &mut Outbox),
    ) {
        let mut outbox = self.runtime.open(self.moment, trace);
        for (broker, process) in self.brokers.iter_mut().zip(&self.processes) {
            if process.is_running() {
                does(broker, partition, &mut outbox);
            }
        }
    }

    /// Lets each producer know which brokers would ignore or refuse an attempt to connect.
    pub(super) fn report_cut_links(&mut self) {
        for producer in &mut self.producers {
            let node = producer.node();
            let is_cut = |id: &u32| self.runtime.links.is_cut(&node, &NodeId::Broker { id: *id });
            producer.set_unreachable(ordering::set(self.runtime.brokers.iter().copied().filter(is_cut)));
        }
        self.report_refusing_brokers();
    }

    /// Cuts, restores or slows a link.
    /// Simplified: followers fetch again as soon as a cut link is restored. In Kafka the connection can take up to
    /// `replica.socket.timeout.ms` to recover.
    fn set_link(&mut self, from: &End, to: &End, state: LinkState, trace: &mut Vec<Event>) {
        let before = self.runtime.links.state(&from.node, &to.node);
        self.runtime.links.set(&from.node, &to.node, state);
        self.report_cut_links();
        let mut outbox = self.runtime.open(self.moment, trace);
        if before != state {
            let (from, to) = (from.node.clone(), to.node.clone());
            outbox.emit_cause(EventKind::LinkChanged { from, to, link: state });
        }
        let now = self.moment.time;
        if let (Some(one), Some(other)) = (from.broker, to.broker) {
            for (follower, leader) in [(one, other), (other, one)] {
                let (follower_id, leader_id) =
                    (self.brokers[follower as usize].id(), self.brokers[leader as usize].id());
                if state == LinkState::Cut {
                    self.brokers[leader as usize].withdraw_fetch(follower_id, now);
                } else if before == LinkState::Cut {
                    self.brokers[follower as usize].restart_fetcher(leader_id, &mut outbox);
                }
            }
        }
        for (end, other) in [(from, to), (to, from)] {
            if end.broker.is_some() && other.broker.is_none() && (before == LinkState::Cut) != (state == LinkState::Cut)
            {
                self.silence(&end.node, Some(&other.node), state == LinkState::Cut, trace);
            }
            if let (Some(broker), NodeId::Controller) = (end.broker, &other.node) {
                self.update_controller_contact(broker, trace);
            }
        }
    }
}
