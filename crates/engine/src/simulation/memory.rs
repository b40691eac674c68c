//! Estimates of what a simulation holds in memory, for the timeline's limits.

use broker::Broker;
use clients::consumer::Consumer;
use clients::pipeline::Pipeline;
use clients::producer::Producer;
use clients::share_consumer::ShareConsumer;
use protocol::batch::Batch;
use protocol::command::Outcome;
use protocol::heap;
use runtime::queue::{Body, Entry};

use super::Simulation;
use super::processes::Process;

/// The estimated heap size of a share consumer.
const SHARE_CONSUMER_BYTES: usize = 6_144;

impl Simulation {
    /// An estimate of the bytes that a clone holds by itself, without the records in logs.
    pub fn own_bytes(&self) -> u64 {
        self.bytes_beyond(None)
    }

    /// The same, without what it shares with an earlier clone.
    pub(crate) fn bytes_beyond(&self, earlier: Option<&Simulation>) -> u64 {
        let entries = self.runtime.queue.entries().chain(&self.frozen).map(|entry| match &entry.body {
            Body::Message(_, payload, _) => size_of::<Entry>() as u64 + payload.own_bytes(),
            Body::Timer(_) => size_of::<Entry>() as u64,
        });
        let pipelines: usize = self.pipelines.iter().map(Pipeline::own_bytes).sum();
        let shares = self.shares.len() * (size_of::<ShareConsumer>() + SHARE_CONSUMER_BYTES);
        nodes(&self.brokers, earlier.map(|it| &it.brokers[..]), Broker::bytes_beyond)
            + nodes(&self.producers, earlier.map(|it| &it.producers[..]), Producer::bytes_beyond)
            + nodes(&self.consumers, earlier.map(|it| &it.consumers[..]), Consumer::bytes_beyond)
            + self.controller.bytes_beyond(earlier.map(|it| &it.controller))
            + self.runtime.processed.bytes_beyond(earlier.map(|it| &it.runtime.processed))
            + self.processes.iter().map(Process::own_bytes).sum::<u64>()
            + heap::tree::<(u64, Outcome)>(self.runtime.outcomes.len())
            + entries.sum::<u64>()
            + (pipelines + shares + self.drain.own_bytes()) as u64
    }

    /// The bytes of the records that clients hold, which can grow a lot between two checkpoints.
    pub(crate) fn buffered_bytes(&self) -> u64 {
        let unsent: u64 = self.producers.iter().map(Producer::unsent_bytes).sum();
        unsent + self.consumers.iter().map(Consumer::fetched_bytes).sum::<u64>()
    }

    /// The bytes of the batches that logs hold at time 0.
    pub(crate) fn preload_bytes(&self) -> u64 {
        let batches = |(_, preload): &(_, _)| storage::preload::batch_count(preload);
        // Includes the batch's entries in three replicas.
        self.plan.cluster.preloads.iter().map(batches).sum::<u64>() * (heap::shared::<Batch>(1) + 192)
    }

    /// The number of events so far.
    pub(crate) fn event_count(&self) -> u64 {
        self.runtime.events
    }
}

/// The bytes of a list of nodes, each compared with itself in an earlier list.
fn nodes<T>(list: &[T], earlier: Option<&[T]>, bytes_beyond: fn(&T, Option<&T>) -> u64) -> u64 {
    let own = list.iter().enumerate().map(|(index, node)| bytes_beyond(node, earlier.and_then(|it| it.get(index))));
    heap::list::<T>(list.len()) + own.sum::<u64>()
}
