//! Applies the options of a `restart` or `join` action to the configs with which a client was last started.

use course::Diagnostic;
use engine::scenario::{ConsumerSpec, ProducerSpec, ShareConsumerSpec};
use engine::spelling::Spelled;
use engine::{Duration, Scenario};
use moves::variation;

use super::{clients, configs, refused};
use crate::options::Options;
use crate::problem::Reporter;
use crate::story::Story;

pub fn producer(mut spec: ProducerSpec, options: &Options) -> Result<ProducerSpec, Diagnostic> {
    let client = options.of_client();
    if let Some(library) = client.library {
        variation::set_library(&mut spec, library.value);
    }
    if let Some(transactions) = client.transactions {
        let mut alone = Scenario { producers: vec![spec], ..Scenario::empty(1) };
        let value = if transactions.value { "on" } else { "off" };
        variation::apply(&mut alone, "transactions", value).map_err(|error| refused(transactions.place, error))?;
        spec = alone.producers.remove(0);
    }
    if let Some((workload, encoding)) = spec.workload.as_mut().zip(options.of_producer().encoding) {
        workload.key_encoding = Some(encoding.value.to_owned());
    }
    spec.edit_configs(|own| {
        own.extend(configs::map(options));
        options.restore_defaults(own);
    });
    Ok(spec)
}

pub fn consumer(
    story: &Story,
    mut spec: ConsumerSpec,
    options: &Options,
    report: &mut Reporter,
) -> Result<ConsumerSpec, Diagnostic> {
    let own = options.of_consumer();
    if let Some(library) = options.of_client().library {
        variation::set_consumer_library(&mut spec, library.value);
    }
    clients::set_configs(&mut spec, options);
    if !own.topics.is_empty() || !own.assign.is_empty() {
        (spec.subscribe, spec.assign, spec.pattern, spec.re2j) = Default::default();
        match own.assign {
            [] if spec.configs.contains_key("group.id") => spec.subscribe = own.topics.to_vec(),
            [] => spec.assign = clients::assignment(story, own.topics),
            partitions => spec.assign = clients::assignment(story, partitions),
        }
    }
    spec.processing = own.processing.map(Duration).or(spec.processing);
    spec.listener.reload = own.reload.map(Duration).or(spec.listener.reload);
    spec.edit_configs(|configs| options.restore_defaults(configs));
    if options.mentions(variation::OFFSET_RESET) {
        variation::pin_default_reset(&mut spec);
    }
    clients::vary(spec, options, report)
}

pub fn share_consumer(mut spec: ShareConsumerSpec, options: &Options) -> ShareConsumerSpec {
    let own = options.of_consumer();
    if !own.topics.is_empty() {
        spec.subscribe = own.topics.to_vec();
    }
    spec.processing = own.processing.map(Duration).or(spec.processing);
    spec.configs.extend(configs::map(options));
    spec.configs.extend(own.group.map(|group| ("group.id".to_owned(), group.to_owned())));
    options.restore_defaults(&mut spec.configs);
    spec
}
