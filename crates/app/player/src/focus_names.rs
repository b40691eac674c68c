//! The names that a view can be focused on.

use engine::{Command, Timeline};
use ordering::Order;
use run_stats::RunStats;

/// The topics, partitions, groups, producers and transactional ids of a run, and
/// those that its scenario will start later.
pub fn focus_names(run: &Timeline<RunStats>) -> Vec<String> {
    let snapshot = run.snapshot(0);
    let scenario = run.scenario();

    // Start with what exists at the playhead.
    let mut names: Vec<String> = snapshot.topics.iter().map(|topic| topic.name.to_string()).collect();
    names.extend(snapshot.groups.iter().map(|group| group.group.to_string()));
    names.extend(snapshot.producers.iter().map(|producer| producer.name.to_string()));
    names.extend(snapshot.transactions.iter().map(|transaction| transaction.transactional_id.to_string()));

    // Add what the scenario's clients, its script and the user's commands create at any time.
    let starts = scenario.producers.iter().cloned().map(Command::Producer);
    let starts = starts.chain(scenario.consumers.iter().cloned().map(Command::Consumer));
    let starts = starts.chain(scenario.share_consumers.iter().cloned().map(Command::ShareConsumer));
    let given = run.commands().iter().map(|timed| Command::clone(&timed.command));
    for command in starts.chain(scenario.script.iter().map(|scripted| scripted.command.clone())).chain(given) {
        match command {
            Command::Producer(mut spec) => {
                names.extend(spec.configs.remove("transactional.id").into_iter().chain([spec.name]))
            }
            Command::Consumer(mut spec) => names.extend(spec.configs.remove("group.id")),
            Command::ShareConsumer(mut spec) => names.extend(spec.configs.remove("group.id")),
            Command::CreateTopic { topic, .. } => names.push(topic),
            _ => {}
        }
    }

    // Add the declared topics with their partitions, and the partitions that exist now.
    for topic in &scenario.topics {
        names.push(topic.name.clone());
        names.extend((0..topic.partitions.unwrap_or(1)).map(|partition| format!("{}-{partition}", topic.name)));
    }
    for topic in &snapshot.topics {
        names.extend(topic.partitions.iter().map(|partition| format!("{}-{}", topic.name, partition.partition)));
    }

    names.order();
    names.dedup();
    names
}
