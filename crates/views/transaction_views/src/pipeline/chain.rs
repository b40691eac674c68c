//! The applications that the picture is about, and how far each has got in its inputs.

use analysis::pipeline::{Application, Flow, Source};
use engine::event::{Record, TopicPartition};
use parts::record::Record as Tile;
use viewkit::logs::Topic;
use viewkit::{Input, names};

const CHAIN_MAX: usize = 4;

pub struct Chain<'a> {
    pub flow: flow::Model<'a>,
    /// Each reads the output of the one before. There is at least one.
    pub stages: Vec<Stage<'a>>,
}

pub struct Stage<'a> {
    pub application: &'a Application,
    pub progress: Flow<'a>,
}

impl<'a> Chain<'a> {
    /// `None` while none of the topics exists.
    pub fn new(input: &Input<'a>, first: &'a Application, all: &'a [Application]) -> Option<Chain<'a>> {
        let mut applications = vec![first];
        let mut output = &first.output;
        while applications.len() < CHAIN_MAX
            && applications.iter().all(|earlier| !earlier.inputs.contains(output))
            && let Some(next) = all.iter().find(|it| it.inputs == [&**output])
        {
            applications.push(next);
            output = &next.output;
        }

        let run = input.run();
        let stage = |application: &&'a Application| {
            let logs = application.inputs.iter().flat_map(|name| Topic::new(run, name).lanes());
            let partitions = logs.map(|log| TopicPartition { topic: log.topic.into(), partition: log.number });
            Stage { application, progress: Flow::new(run.present(), application, partitions.collect()) }
        };
        let topics = applications.iter().flat_map(|it| it.inputs.iter().chain([&it.output])).map(String::as_str);
        let layers = flow::Layers { applications: true, commits: true, ..flow::Layers::default() };
        let mut flow = flow::Model::new(input, layers, &names::distinct(topics))?;
        flow.spans.retain(|span| matches!(span.kind, analysis::spans::Kind::Harmed(_)));

        // A phone has no room for the producers of the input.
        if input.size.is_narrow() {
            let instances = Vec::from_iter(all.iter().flat_map(|application| &application.instances));
            flow.producers.retain(|producer| instances.iter().any(|instance| instance.producer == producer.name));
        }
        Some(Chain { flow, stages: applications.iter().map(stage).collect() })
    }

    /// An input or an output as a tile. One without a key is known by the offset of the input.
    pub fn tile(&self, record: &Record, (_, offset): Source) -> Tile {
        let tile = flow::records::tile(&self.flow, record);
        if record.key_text.is_some() { tile } else { Tile::new(format!("#{offset}"), tile.style) }
    }
}
