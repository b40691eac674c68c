//! Offers a consume-transform-produce application where there is none.

use config_keys::Key;
use engine::scenario::ConsumerApplication;
use engine::scenario::ConsumerSpec;
use engine::{Command, Duration};
use moves::actions;
use picture::{Picture, marks};
use viewkit::{Find, Input, Press, click, logs};

/// The picture of a run without an application.
pub fn draw(input: &Input<'_>) -> Picture {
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
        configs: ordering::map(configs.map(|(name, value)| (name.to_owned(), value.to_owned()))),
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
