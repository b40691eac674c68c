//! Changes consumers: how each one behaves, and how many a group has.

use engine::Scenario;
use engine::scenario::{CommitOrder, ConsumerSpec};

use crate::variation::clients::{first_group, has_client, is_member};
use crate::variation::configs::{self, AUTO_COMMIT, INSTANCE_ID, Switchable};
use crate::variation::{Protocol, assignor, transactions};

/// Gives one consumer the value of a switch, if that applies to it. `rack` is for a consumer that needs one.
pub fn set(spec: &mut ConsumerSpec, name: &str, value: &str, rack: Option<&str>) {
    match (name, value) {
        ("fetch_from", "rack") => Switchable::of_consumer(spec).enable_or("client.rack", rack.unwrap_or_default()),
        ("transactions", _) => transactions::set_of_pipeline(spec, value == "on"),
        ("commit", _) if spec.configs.contains_key("group.id") => set_commit(spec, value),
        _ if !is_member(spec) => {}
        ("protocol", _) => Protocol::ALL.iter().filter(|it| it.text() == value).for_each(|it| it.ask_for(spec)),
        ("assignor", _) => assignor::set(spec, value),
        ("membership", "static") => {
            let id = spec.name.clone();
            Switchable::of_consumer(spec).enable_or(INSTANCE_ID, &id);
        }
        ("membership", _) => Switchable::of_consumer(spec).disable(INSTANCE_ID),
        _ => {}
    }
}

fn set_commit(spec: &mut ConsumerSpec, order: &str) {
    if configs::commit_order(spec) == order {
        return;
    }
    spec.configs.remove(AUTO_COMMIT);
    spec.disabled_configs.remove(AUTO_COMMIT);
    let own = &mut spec.application;
    let disabled = &mut spec.disabled_application;
    own.commit = None;
    disabled.commit = None;

    // A transaction commits its offsets after processing.
    configs::disable_field(&mut own.transactional_id_prefix, &mut disabled.transactional_id_prefix);
    match order {
        "before" => configs::disable_field(&mut own.poll_ahead, &mut disabled.poll_ahead),
        _ => configs::enable_field(&mut own.poll_ahead, &mut disabled.poll_ahead),
    }
    match (order, own.is_pipeline()) {
        ("auto", false) | ("after", true) => {}
        ("auto", true) => configs::set(&mut spec.configs, AUTO_COMMIT, "true"),
        _ => own.commit = CommitOrder::from_text(order),
    }
}

/// Names for more members like this one: letters for "C", and "worker-2" and up for "worker-1".
pub fn names_after(like: &str) -> impl Iterator<Item = String> {
    let letters = ('A'..='Z').filter(|_| like.len() == 1).map(String::from);
    let stem = like.trim_end_matches(|sign: char| sign.is_ascii_digit()).trim_end_matches('-');
    let stem = if (2..=40).contains(&stem.len()) { stem } else { "consumer" };
    letters.chain((1 + usize::from(!like.is_empty())..).map(move |number| format!("{stem}-{number}")))
}

/// Removes the first group's last members, or adds copies of its first one. `None` without a group.
pub fn set_count(scenario: &mut Scenario, count: usize) -> Option<()> {
    let group: Vec<ConsumerSpec> = first_group(scenario).into_iter().cloned().collect();
    let first = group.first()?;
    let is_removed = |name: &str| group.iter().skip(count).any(|member| member.name == name);
    scenario.consumers.retain(|spec| !is_removed(&spec.name));
    scenario.script.retain_mut(|entry| {
        !crate::variation::clients::consumer_mut(&mut entry.command).is_some_and(|name| is_removed(name))
    });
    let mut names = names_after(&first.name);
    for _ in group.len()..count {
        let name = names.find(|name| !has_client(scenario, name))?;
        scenario.consumers.push(copy_member(first.clone(), name));
    }
    Some(())
}

/// Another member with the same configs, apart from those that identify it.
pub fn copy_member(mut spec: ConsumerSpec, name: String) -> ConsumerSpec {
    spec.configs.remove("client.id");
    let ids = spec.configs.get_mut(INSTANCE_ID).into_iter().chain(spec.disabled_configs.get_mut(INSTANCE_ID));
    ids.for_each(|id| id.clone_from(&name));
    ConsumerSpec { name, member_id: None, ..spec }
}
