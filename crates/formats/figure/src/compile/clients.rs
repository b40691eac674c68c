//! Builds the producers and consumers of a figure. Their options are applied by the engine's `variation` module.

use std::collections::BTreeMap;

use config_keys::names::AUTO_COMMIT;
pub use config_keys::names::TRANSACTIONAL_ID;
use course::Diagnostic;
use engine::client::libraries::{Feature, Library, caveat};
use engine::event::TopicPartition;
use engine::scenario::{Acknowledging, ConsumerSpec, ProducerSpec, ShareConsumerSpec};
use engine::spelling::{DISABLED_PREFIX, Spelled};
use engine::{Command, Duration, Scenario};
use moves::actions::Verb;
use moves::variation;
use units::SECOND;

use super::layers::BATCHES;
use super::{cluster, configs, refused};
use crate::options::{ConsumerOptions, Options};
use crate::problem::Reporter;
use crate::story::{Act, Story, find};
use crate::syntax::items;
use crate::verbs::Role;
use crate::vocabulary::SHARE_RESET;

/// Sets a config unless the author has.
fn default(configs: &mut BTreeMap<String, String>, name: &str, value: &str) {
    configs.entry(name.to_owned()).or_insert_with(|| value.to_owned());
}

/// Whether a figure is about delivery guarantees, and not only about partitioning.
fn shows_delivery(story: &Story) -> bool {
    let is_fault = |act: &Act| match act.role {
        Role::Producer => {
            [Verb::Crash, Verb::Freeze, Verb::Isolate, Verb::CutLink, Verb::DropResponse].iter().any(|it| act.is(*it))
        }
        Role::Consumer => false,
        _ => !act.grows() && !act.is(Verb::Create),
    };
    !matches!(story.view_id(), "keys" | "producer" | "topic" | "overview") || story.acts.iter().any(is_fault)
}

/// Whether the sticky partitioner picks partitions in order instead of randomly. A random choice can pick the same
/// partition twice, so the reader would see no change. This applies only if the figure sets `show=batches`.
fn draws_in_turn(story: &Story, client: &str) -> bool {
    let options = story.options.of_figure();
    story.defaults() == "producer"
        && client == "java"
        && options.seed.is_none()
        && items(options.show).iter().any(|layer| layer == BATCHES)
}

pub fn producer(
    story: &Story,
    name: &str,
    options: &Options,
    report: &mut Reporter,
) -> Result<ProducerSpec, Diagnostic> {
    let mut spec = ProducerSpec { name: name.to_owned(), ..ProducerSpec::default() };
    let makes_calls = story.infers && story.acts_of(Role::Producer, name).any(Act::needs_transactions);
    let transactions = options.of_client().transactions;
    let id = options.config_text(TRANSACTIONAL_ID);
    if transactions.is_some() || id.is_some() || makes_calls {
        let is_on = transactions.is_none_or(|transactions| transactions.value);
        let configs = if is_on { &mut spec.configs } else { &mut spec.disabled_configs };
        default(configs, TRANSACTIONAL_ID, id.unwrap_or(name));
    }
    let mut alone = Scenario { producers: vec![spec], ..Scenario::empty(1) };
    for config in options.configs().filter(|config| config.name != TRANSACTIONAL_ID) {
        let value = options.config_text(&config.name).unwrap_or_default();
        alone.producers[0].edit_configs(|configs| default(configs, &config.name, value));
    }
    for config in options.configs().filter(|config| config.is_varied && config.name != TRANSACTIONAL_ID) {
        let switched = variation::switch(
            &alone,
            &format!("producer.{}", config.name),
            options.config_text(&config.name).unwrap_or_default(),
        );
        alone = switched.map_err(|error| refused(config.place, error))?;
    }
    let mut spec = alone.producers.remove(0);
    let client = options.of_client().library.map_or("java", |library| library.value);
    variation::set_library(&mut spec, client);
    spec.random_start = draws_in_turn(story, client).then_some(0);
    check_library(story, &spec, options, report)?;
    if story.has_drain() && variation::has_producer_config(client, "batch.num.messages") {
        // Limit the requests in flight. Otherwise librdkafka never fills a batch, and the `drain` rate assumes full
        // batches.
        default(&mut spec.configs, "batch.size", "16384");
        if !spec.configs.contains_key("max.in.flight") {
            default(&mut spec.configs, "max.in.flight.requests.per.connection", "5");
        }
    }
    spec.edit_configs(|configs| options.restore_defaults(configs));
    Ok(spec)
}

/// Reports configs and features that the producer's library does not support, or that are not simulated for it.
fn check_library(
    story: &Story,
    spec: &ProducerSpec,
    options: &Options,
    report: &mut Reporter,
) -> Result<(), Diagnostic> {
    let (library, client) = (options.of_client().library, spec.client.as_str());
    let given = spec.spelled_configs();
    let is_lacking = |name: &str| {
        !variation::has_producer_config(client, name)
            && [name.to_owned(), format!("{DISABLED_PREFIX}{name}")].iter().any(|it| given.contains_key(it))
    };
    if let Some(setting) = library.filter(|_| is_lacking(TRANSACTIONAL_ID)) {
        let checked = Library::of(client).require(Feature::Transactions);
        checked.map_err(|text| setting.value_place.problem(text, "Use another client, such as java or librdkafka."))?;
    }
    if let Some((setting, text)) = library.zip(caveat(client)).filter(|_| shows_delivery(story)) {
        report.warn(
            setting.value_place.problem(text, "Do not use this figure to judge the library's delivery guarantees."),
        );
    }
    // If the figure compares libraries, an unknown config may be meant for another library, so it is allowed. A config
    // for a missing feature still causes a warning, because it changes the result.
    let is_notable =
        |name: &str| library.is_none_or(|it| !it.is_varied) || Library::of(client).why_lacking(name).is_some();
    for config in options.configs().filter(|it| is_lacking(&it.name) && is_notable(&it.name)) {
        report.warn(config.place.problem(
            format!("{} has no effect on the {client} producer.", config.name),
            "Remove it, or choose another client.",
        ));
    }
    Ok(())
}

/// Returns the topics that a consumer reads. The default is all topics. If the figure has pipelines, a pipeline reads
/// all topics except the output topics, and an ordinary consumer reads only the output topics.
pub fn topics(story: &Story, options: &Options) -> Vec<String> {
    let own = options.of_consumer();
    if !own.topics.is_empty() {
        return own.topics.to_vec();
    }
    let outputs: Vec<&str> = story.consumers.iter().filter_map(|it| it.options.of_consumer().output).collect();
    let names = story.topics.iter().map(|topic| topic.name.clone());
    names.filter(|name| outputs.is_empty() || outputs.contains(&name.as_str()) != own.output.is_some()).collect()
}

/// Returns the names for a consumer's `assign` list. A topic name such as `retry-1` looks like a partition, so it is
/// expanded to `retry-1-0`, `retry-1-1` and so on.
pub fn assignment(story: &Story, names: &[String]) -> Vec<String> {
    let mut assigned = Vec::new();
    for name in names {
        match find(&story.topics, name).filter(|_| TopicPartition::split(name).is_some()) {
            Some(topic) => assigned.extend((0..story.partition_count(topic)).map(|number| format!("{name}-{number}"))),
            None => assigned.push(name.clone()),
        }
    }
    assigned
}

pub fn processing(options: &Options) -> Option<Duration> {
    let own = options.of_consumer();
    own.processing.or(own.output.is_some().then_some(SECOND)).map(Duration)
}

pub fn set_configs(spec: &mut ConsumerSpec, options: &Options) {
    let own = options.of_consumer();
    for (name, value) in configs::map(options).into_iter().filter(|(name, _)| !configs::is_of_group(name)) {
        if own.output.is_some() && configs::is_of_output(&name) {
            spec.application.producer_configs.insert(name, value);
        } else {
            spec.edit_configs(|configs| drop(configs.insert(name, value)));
        }
    }
    spec.configs.extend(own.group.map(|group| ("group.id".to_owned(), group.to_owned())));
    if let Some(topic) = own.output {
        spec.application.output_topic = Some(topic.to_owned());
    }
}

/// Returns the command that starts a consumer. An [established](super::established) one reads every record.
pub fn consumer(
    story: &Story,
    name: &str,
    options: &Options,
    is_established: bool,
    report: &mut Reporter,
) -> Result<Command, Diagnostic> {
    let own = options.of_consumer();
    let mut spec = ConsumerSpec { name: name.to_owned(), processing: processing(options), ..ConsumerSpec::default() };
    set_configs(&mut spec, options);
    match (own.assign, own.group.is_some() && !own.rests()) {
        ([], true) => spec.subscribe = topics(story, options),
        ([], false) => spec.assign = assignment(story, &topics(story, options)),
        (partitions, _) => spec.assign = assignment(story, partitions),
    }
    if own.is_share_consumer {
        return Ok(Command::ShareConsumer(share_consumer(spec, options)));
    }
    let library = options.of_client().library.map(|library| library.value);
    spec.client = library.map(str::to_owned);
    spec.listener.reload = own.reload.map(Duration);
    // A pipeline is a static member, so that it gets its partitions back as soon as it restarts.
    if own.output.is_some() && Library::of_consumer(library).has(Feature::StaticMembership) {
        default(&mut spec.configs, "group.instance.id", name);
    }
    if let Some(setting) = own.fetches_from_rack {
        let problem = || setting.place.problem("The cluster has no racks.", "Add a line such as: cluster racks=a,b,c");
        default(&mut spec.configs, "client.rack", &cluster::brokers(story).swap_remove(0).rack.ok_or_else(problem)?);
    }
    if let Some(setting) = options.of_client().transactions.filter(|_| own.output.is_none()) {
        return Err(setting.place.problem(
            "Only producers and pipelines can use transactions.",
            "Use isolation=read_committed, or add to=TOPIC to make this consumer a pipeline.",
        ));
    }
    spec.edit_configs(|configs| options.restore_defaults(configs));
    if is_established {
        spec.established = true;
    } else {
        variation::pin_default_reset(&mut spec);
    }
    vary(spec, options, report).map(Command::Consumer)
}

pub fn vary(spec: ConsumerSpec, options: &Options, report: &mut Reporter) -> Result<ConsumerSpec, Diagnostic> {
    let mut alone = Scenario { consumers: vec![spec], ..Scenario::empty(1) };
    let switches = options.0.iter().filter(|it| it.name != "fetch_from" && variation::Switch::find(&it.name).is_some());
    // Later lines override earlier lines. Within a line, an option with alternatives (`|` or `vs`) overrides the
    // others.
    let mut switches: Vec<_> = switches.collect();
    switches.sort_by_key(|it| (it.place.line, it.is_varied, it.name != "protocol"));
    for setting in switches {
        match &setting.value.items[..] {
            _ if setting.value.text == "manual" => default(&mut alone.consumers[0].configs, AUTO_COMMIT, "false"),
            [_] => variation::apply(&mut alone, &setting.name, &setting.value.text)
                .map_err(|error| refused(setting.place, error))?,
            list => {
                variation::ask_for_assignors(&mut alone.consumers[0], &Vec::from_iter(list.iter().map(String::as_str)))
            }
        }
    }
    let own = options.of_consumer();
    if let (Some(assignor), Some(protocol)) = (own.assignor, own.protocol)
        && assignor.place.line == protocol.place.line
        && !(assignor.is_varied || protocol.is_varied || variation::works_with(assignor.value, protocol.value))
    {
        let message =
            format!("The {} assignor needs another protocol, so this protocol option is overridden.", assignor.value);
        report.warn(protocol.place.problem(message, "Remove either the assignor option or the protocol option."));
    }
    let spec = alone.consumers.remove(0);
    for name in ["session.timeout.ms", "heartbeat.interval.ms"] {
        if let Some(config) = options.config(name).filter(|_| !spec.configs.contains_key(name)) {
            let message =
                format!("{name} has no effect with protocol=consumer, because the broker controls this value.");
            report.warn(config.place.problem(
                message,
                format!("Set group.consumer.{name} and group.consumer.min.{name} on a cluster line."),
            ));
        }
    }
    Ok(spec)
}

fn share_consumer(spec: ConsumerSpec, options: &Options) -> ShareConsumerSpec {
    // A share consumer has no application, and the engine says so if the line describes one.
    let mut configs = spec.spelled_configs();
    let ConsumerSpec { name, subscribe, processing, .. } = spec;
    let ConsumerOptions { release_every, reject_every, .. } = options.of_consumer();
    if release_every.or(reject_every).is_some() {
        default(&mut configs, "share.acknowledgement.mode", "explicit");
    }
    options.restore_defaults(&mut configs);
    let acknowledge = Acknowledging { release_every, reject_every, ..Acknowledging::default() };
    ShareConsumerSpec { name, subscribe, configs, processing, acknowledge, ..ShareConsumerSpec::default() }
}

/// Returns the command that sets the group-level configs in a consumer's options, if there are any.
pub fn group_configs(options: &Options, is_established: bool) -> Option<Command> {
    let own = options.of_consumer();
    let mut set = configs::map(options);
    set.retain(|name, _| configs::is_of_group(name));
    // A share group has no positions of its own members, so only this config can start it at the beginning.
    if own.is_share_consumer && is_established {
        default(&mut set, SHARE_RESET, "earliest");
    }
    options.restore_defaults(&mut set);
    let group = own.group.filter(|_| !set.is_empty())?.to_owned();
    Some(Command::AlterGroupConfigs { group, set, delete: Vec::new() })
}
