//! Finds the consume-transform-produce applications of a run, and offers one where there is none.

use std::collections::BTreeMap;

use config_keys::{Configured, Key};
use engine::pipeline;
use engine::scenario::ConsumerSpec;
use engine::scenario::{CommitOrder, ConsumerApplication};
use engine::{Command, Duration};
use moves::actions;
use picture::{Picture, marks};
use viewkit::{Find, Input, Press, Run, Subject, click, logs};

/// The consumers of one group that write to one topic.
pub struct Application {
    /// A copier can do without one, and then commits nothing.
    pub group: Option<String>,
    pub inputs: Vec<String>,
    pub output: String,
    /// At least one. Those that start during the look-ahead are included.
    pub instances: Vec<Instance>,
    /// It uses `copy_to`, so its outputs do not name their inputs and it has no transactions.
    pub is_copier: bool,
    pub is_transactional: bool,
    /// It commits the offsets of a poll before it processes the records.
    pub commits_first: bool,
    /// Its library, if that is not Java and the application commits by itself in place of auto-commit.
    pub overridden_library: Option<String>,
}

pub struct Instance {
    /// The name of its consumer.
    pub name: String,
    pub client_id: String,
    pub producer: String,
}

impl Application {
    pub fn all(run: &Run<'_>) -> Vec<Application> {
        let mut all: Vec<Application> = Vec::new();
        for consumer in run.last.consumers.iter().chain(&run.snapshot.consumers) {
            let spec = |moment| run.starts.consumer(&consumer.name, moment);
            let Some(spec) = spec(run.snapshot.moment).or_else(|| spec(run.last.moment)) else { continue };
            let Some((new, instance)) = Application::of(&spec) else { continue };
            let known = all.iter().position(|known| known.group == new.group && known.output == new.output);
            let index = known.unwrap_or(all.len());
            all.extend(known.is_none().then_some(new));
            let application = &mut all[index];
            if application.instances.iter().all(|known| known.name != instance.name) {
                application.instances.push(instance);
            }
            let assigned = spec.assign.iter().filter_map(|name| Some(logs::focused_topic(run.last, name)?.0));
            let read = consumer.positions.iter().map(|position| &*position.topic);
            for topic in spec.subscribe.iter().map(String::as_str).chain(assigned).chain(read) {
                if application.inputs.iter().all(|known| known != topic) {
                    application.inputs.push(topic.to_owned());
                }
            }
        }
        all
    }

    fn of(spec: &ConsumerSpec) -> Option<(Application, Instance)> {
        let (output, producer) = match &spec.copy_to {
            Some(copy) => (copy.topic.clone(), copy.producer.clone()),
            None => (spec.application.output_topic.clone()?, pipeline::producer_name(&spec.name)),
        };
        let commits_by_itself =
            spec.copy_to.is_none() && !spec.application.is_transactional() && !spec.is_on(Key::AutoCommit);
        let application = Application {
            group: spec.configs.get("group.id").cloned(),
            inputs: Vec::new(),
            output,
            instances: Vec::new(),
            is_copier: spec.copy_to.is_some(),
            is_transactional: spec.application.is_transactional(),
            commits_first: spec.application.commit == Some(CommitOrder::Before),
            overridden_library: spec.client.clone().filter(|client| commits_by_itself && client != "java"),
        };
        let client_id = spec.configs.get("client.id").unwrap_or(&spec.name).clone();
        Some((application, Instance { name: spec.name.clone(), client_id, producer }))
    }

    /// The one that the focus names, or else the first.
    pub fn focused<'a>(all: &'a [Application], subject: &Subject) -> Option<&'a Application> {
        let focus = subject.focus.clone().unwrap_or_default();
        (all.iter().find(|it| it.instances.iter().any(|instance| instance.name == focus || instance.producer == focus)))
            .or_else(|| all.iter().find(|it| it.group.as_ref() == Some(&focus) || it.output == focus))
            .or_else(|| all.iter().find(|it| it.inputs.contains(&focus)))
            .or(all.first())
    }

    /// Its value of the variation `transactions`.
    pub fn transactions(&self) -> &'static str {
        if self.is_transactional { "on" } else { "off" }
    }
}

/// The picture of a run without an application.
pub fn missing(input: &Input<'_>) -> Picture {
    let run = input.run();

    // Choose the input topic, preferring one that has records by the end of the run.
    let topics = run.snapshot.user_topics();
    let is_written = |name: &str| {
        let mut partitions = run.last.topics.iter().filter(|it| &*it.name == name).flat_map(|it| &it.partitions);
        partitions.any(|partition| partition.log_end_offset > 0)
    };
    let Some(topic) = topics.min_by_key(|topic| !is_written(&topic.name)) else { return logs::no_topic(input) };

    // Find unused names for the output topic and the application.
    let names = |stem: &'static str| [stem.to_owned()].into_iter().chain((2..).map(move |nth| format!("{stem}-{nth}")));
    let output = names("results").find(|name| run.last.topics.iter().all(|it| *it.name != **name)).unwrap_or_default();
    let name = run.state().unused_name(names("processor"));

    // The application is a consumer with an output topic, in a group of its own.
    let configs = [
        ("auto.offset.reset", "earliest"),
        ("group.id", name.as_str()),
        ("isolation.level", "read_committed"),
        (Key::PollRecords.name(), "6"),
    ];
    let consumer = ConsumerSpec {
        configs: BTreeMap::from_iter(configs.map(|(name, value)| (name.to_owned(), value.to_owned()))),
        application: ConsumerApplication { output_topic: Some(output.clone()), ..ConsumerApplication::default() },
        name,
        subscribe: vec![topic.name.to_string()],
        processing: Some(Duration::from_secs(1)),
        ..ConsumerSpec::default()
    };

    // Create the output topic first. If the input stays empty, add a producer too, so that there is work to do.
    let create = Command::CreateTopic {
        topic: output,
        partitions: Some(1),
        replication_factor: Some(topic.replication_factor as i32),
        assignment: None,
        configs: Default::default(),
    };
    let mut commands = vec![create, Command::Consumer(consumer)];
    if !is_written(&topic.name) {
        commands.extend(actions::add_producer(run.state(), &topic.name).commands.unwrap_or_default());
    }

    // Offer these commands only if the user may add commands.
    let offer = input
        .subject
        .may_adjust("commands")
        .then(|| Press::ADD_PIPELINE.entry("Add a pipeline", click::run(&commands)));
    let detail = "A pipeline is an application that reads one topic and writes its results to another.";
    marks::notice(input.size, "There is no pipeline", detail, offer)
}
