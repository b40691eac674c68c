//! Turns transactions on and off.
//!
//! That concerns a scenario's pipelines. Without any, it concerns the producers that have or had a `transactional.id`,
//! or else all that can have one. Switched off, an application skips its transactional calls, so they stay in the run.

use engine::scenario::{CommitOrder, ConsumerSpec, ProducerSpec, Scripted};
use engine::{Command, Duration, Scenario};
use ordering::Order;

use crate::variation::calls::Program;
use crate::variation::clients::{consumers, producers, producers_mut, script};
use crate::variation::configs::{self, AUTO_COMMIT, Switchable, TRANSACTIONAL_ID, has_id, prevents_transactions};

pub fn current(scenario: &Scenario) -> Option<&'static str> {
    let is_on = (pipelines(scenario).map(|spec| spec.application.is_transactional()).max())
        .or_else(|| concerned(scenario).map(|spec| spec.configs.contains_key(TRANSACTIONAL_ID)).max())?;
    Some(if is_on { "on" } else { "off" })
}

fn pipelines(scenario: &Scenario) -> impl Iterator<Item = &ConsumerSpec> {
    consumers(scenario).filter(|spec| spec.application.is_pipeline())
}

/// The producers that the switch applies to.
pub fn concerned(scenario: &Scenario) -> impl Iterator<Item = &ProducerSpec> {
    let (has_pipelines, has_ids) = (pipelines(scenario).next().is_some(), producers(scenario).any(has_id));
    let forwards = |name: &str| consumers(scenario).flat_map(|spec| &spec.copy_to).any(|to| to.producer == name);
    producers(scenario).filter(move |spec| {
        !has_pipelines
            && has_id(spec) == has_ids
            && configs::has_producer_config(&spec.client, TRANSACTIONAL_ID)
            && !forwards(&spec.name)
    })
}

pub fn set_of_pipeline(spec: &mut ConsumerSpec, is_on: bool) {
    if !spec.application.is_pipeline() {
        return;
    }
    let is_auto_commit = |name: &str, value: &str| name == AUTO_COMMIT && value == "true";
    let is_early = |order: &mut CommitOrder| *order == CommitOrder::Before;
    let own = &mut spec.application;
    let disabled = &mut spec.disabled_application;
    if is_on {
        let group = spec.configs.get("group.id").map_or("app", String::as_str);
        configs::enable_field(&mut own.transactional_id_prefix, &mut disabled.transactional_id_prefix);
        own.transactional_id_prefix.get_or_insert_with(|| format!("{group}-"));
        configs::disable_field(&mut own.commit.take_if(is_early), &mut disabled.commit);
        Switchable::of_consumer(spec).disable_if(&is_auto_commit);
        Switchable::of_output(spec).disable_if(&prevents_transactions);
    } else {
        configs::disable_field(&mut own.transactional_id_prefix, &mut disabled.transactional_id_prefix);
        configs::enable_field(&mut own.commit, &mut disabled.commit.take_if(is_early));
        Switchable::of_consumer(spec).enable_if(&is_auto_commit);
        Switchable::of_output(spec).enable_if(&prevents_transactions);
    }
}

/// Turns a producer's transactions on, with `id` unless it had its own, or off.
pub fn set_of_producer(spec: &mut ProducerSpec, id: Option<&str>) {
    if let Some(id) = id {
        if let (false, Some(workload)) = (has_id(spec), &mut spec.workload) {
            workload.records_per_transaction.get_or_insert(workload.burst.unwrap_or(1));
        }
        Switchable::of_producer(spec).enable_or(TRANSACTIONAL_ID, id);
        Switchable::of_producer(spec).disable_if(&prevents_transactions);
    } else if spec.configs.contains_key(TRANSACTIONAL_ID) {
        Switchable::of_producer(spec).disable(TRANSACTIONAL_ID);
        Switchable::of_producer(spec).enable_if(&prevents_transactions);
    }
}

pub fn set_of_producers(scenario: &mut Scenario, is_on: bool) {
    let mut names: Vec<String> = concerned(scenario).map(|spec| spec.name.clone()).collect();
    names.order();
    names.dedup();
    let needs_calls = is_on && !producers(scenario).any(has_id);
    for name in &names {
        let instances = producers_mut(scenario).filter(|spec| spec.name == *name && (needs_calls || has_id(spec)));
        instances.for_each(|spec| set_of_producer(spec, is_on.then_some(name)));
        if needs_calls {
            add_calls(scenario, name);
        }
    }
}

/// Puts a producer's scripted sends into transactions.
fn add_calls(scenario: &mut Scenario, name: &str) {
    let mut program = Program::new(name, &mut script(scenario));
    let declared = scenario.producers.iter().find(|spec| spec.name == name && scenario.includes(&spec.only));
    let start = declared.map(|spec| Scripted {
        at: Duration::ZERO,
        after_entries: None,
        command: Command::Producer(spec.clone()),
        only: spec.only.clone(),
    });
    let mut entries = std::mem::take(&mut scenario.script);
    entries.order_by_key(|entry| entry.at);
    let mut complete = |Scripted { at, after_entries, command, only }| {
        program.complete(command).into_iter().map(move |command| Scripted {
            at,
            after_entries,
            command,
            only: only.clone(),
        })
    };
    // The scenario itself starts a declared producer.
    scenario.script.extend(start.into_iter().flat_map(&mut complete).skip(1));
    for entry in entries {
        if scenario.includes(&entry.only) {
            scenario.script.extend(complete(entry))
        } else {
            scenario.script.push(entry)
        }
    }
}
