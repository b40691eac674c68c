//! Consume-transform-produce applications: a consumer and a producer that are one process.
//!
//! What such an application does is in `clients::pipeline`.

use std::rc::Rc;

use clients::consumer::plan::{ConsumerPlan, PipelinePlan};
use clients::pipeline::Pipeline;
use clients::producer::Producer;
use protocol::error::InputError;
use protocol::event::Event;
use protocol::ids::Target;
use protocol::limits::PRODUCERS_MAX;
use protocol::snapshot::ProducerState;

use super::Simulation;
use super::resolve::Act;

impl Simulation {
    /// Adds the application of the consumer that is added next, if it has one. Its producer starts just before it.
    pub(super) fn add_pipeline(&mut self, consumer: &ConsumerPlan) {
        let Some(plan) = &consumer.pipeline else { return };
        let producer = self.producers.len() as u32;
        self.producers.push(Producer::new(
            producer,
            Rc::clone(&plan.producer),
            &self.bootstrap,
            self.plan.cluster.seed,
        ));
        self.report_cut_links();
        self.runtime.start(self.moment.time + consumer.start, Target::Producer(producer));
        self.pipelines.push(Pipeline::new(self.consumers.len() as u32, producer, plan.clone()));
    }

    /// Lets every application react to what its clients have just handled.
    #[inline]
    pub(super) fn run_pipelines(&mut self, trace: &mut Vec<Event>) {
        for pipeline in &mut self.pipelines {
            let consumer = &mut self.consumers[pipeline.consumer as usize];
            let producer = &mut self.producers[pipeline.producer as usize];
            pipeline.run(consumer, producer, &mut self.runtime.open(self.moment, trace));
        }
    }

    /// The other client in the process of this one, unless that is closed.
    pub(super) fn partner(&self, client: Target) -> Option<Target> {
        self.pipelines.iter().find_map(|pipeline| {
            let (consumer, producer) = (Target::Consumer(pipeline.consumer), Target::Producer(pipeline.producer));
            let is_open = self.producers[pipeline.producer as usize].state != ProducerState::Closed;
            match client {
                _ if client == producer => Some(consumer),
                _ => (client == consumer && is_open).then_some(producer),
            }
        })
    }

    fn pipeline_of(&self, producer: u32) -> Option<&Pipeline> {
        self.pipelines.iter().find(|pipeline| pipeline.producer == producer)
    }

    /// Whether the producer of a new application can start.
    pub(super) fn check_pipeline(&self, plan: &PipelinePlan) -> Result<(), InputError> {
        if self.producers.len() >= PRODUCERS_MAX as usize {
            let text = format!("A run is limited to {PRODUCERS_MAX} producer instances.");
            return Err(InputError::new("command.too_many", text).at("name"));
        }
        match self.find_producer(&plan.producer.name) {
            Some(other) if self.pipeline_of(other).is_none() => Err(plan.name_taken("consumer")),
            _ => Ok(()),
        }
    }

    /// Rejects commands that call or replace an application's producer, which would interfere with its transactions.
    pub(super) fn unless_owned(&self, act: Act) -> Result<Act, InputError> {
        let (producer, path) = match &act {
            Act::Start(plan) => (self.find_producer(&plan.name), "name"),
            Act::Call(producer, _) | Act::SetWorkload(producer, _) => (Some(*producer), "producer"),
            _ => return Ok(act),
        };
        let Some(pipeline) = producer.and_then(|producer| self.pipeline_of(producer)) else { return Ok(act) };
        let producer = &self.producers[pipeline.producer as usize].plan.name;
        let consumer = &self.consumers[pipeline.consumer as usize].plan.name;
        let text = format!("The producer \"{producer}\" belongs to the application of consumer \"{consumer}\".");
        let hint = "Close or restart that consumer, or use another producer.";
        Err(InputError::new("command.owned_producer", text).at(path).hint(hint))
    }
}
