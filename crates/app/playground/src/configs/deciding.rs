//! Changes the config that the "Why?" panel names, as if it had always had the new value.

use engine::client::libraries::Library;
use engine::spelling::Spelled;
use engine::{Command, InputError, Observer, Scenario, Timeline};
use explain::RunEntity;

use super::{Configs, Edit, Owner, Sheet, When, change};

/// The durations that a menu chooses from, in milliseconds.
const MILLIS: [u64; 12] = [0, 5, 100, 1_000, 6_000, 10_000, 30_000, 60_000, 300_000, 900_000, 86_400_000, 604_800_000];
const COUNTS: [u64; 7] = [1, 2, 3, 5, 10, 100, 500];
const SIZES: [u64; 5] = [16_384, 65_536, 1_048_576, 33_554_432, 1_073_741_824];
/// A menu has this many smaller values, because a shorter wait shows its effect within the run.
const SMALLER_MAX: usize = 3;

/// The owner of a config that an explanation names. `None` if the run does not have it at the playhead.
pub fn owner_of<O: Observer>(run: &Timeline<O>, subject: Option<&RunEntity>) -> Option<Owner> {
    let entity = match subject {
        None => return Some(Owner::Brokers),
        Some(RunEntity::Producer(name)) => crate::Entity::Producer(name.to_string()),
        Some(RunEntity::Consumer(name)) => crate::Entity::Consumer(name.to_string()),
        Some(RunEntity::Group(name)) => crate::Entity::Group(name.to_string()),
        Some(RunEntity::Topic(name)) => crate::Entity::Topic(name.to_string()),
        Some(RunEntity::Partition(partition)) => crate::Entity::Topic(partition.topic.to_string()),
        Some(RunEntity::Broker(id)) => crate::Entity::Broker(*id),
        Some(RunEntity::Key(_)) => return None,
    };
    Owner::all(&run.snapshot(0)).into_iter().find(|owner| owner.is(&entity))
}

/// A few values for a menu, including the current one. `None` if the owner has no such config.
pub fn values<O: Observer>(run: &Timeline<O>, owner: &Owner, name: &str, current: &str) -> Option<Vec<String>> {
    // A client may have been started later, or restarted with a library that has other configs.
    let row_in = |when| Sheet::new(run, owner, when).ok()?.rows.into_iter().find(|row| row.name == name);
    let row = row_in(When::FromStart).or_else(|| row_in(When::Now))?;
    let mut values = row.choices;
    values.extend(row.suggestions.iter().map(|value| (*value).to_owned()));
    if let (true, Ok(number)) = (values.is_empty(), current.parse()) {
        values = neighbors(name, number).iter().map(u64::to_string).collect();
    }
    if !values.iter().any(|value| value == current) {
        values.insert(0, current.to_owned());
    }
    Some(values)
}

/// The usual values around a number, in order.
fn neighbors(name: &str, number: u64) -> Vec<u64> {
    let usual: &[u64] = match name.rsplit('.').next() {
        Some("ms") => &MILLIS,
        Some("bytes" | "memory" | "rate") => &SIZES,
        _ => &COUNTS,
    };
    let smaller = &usual[..usual.partition_point(|value| *value < number)];
    let larger = usual.iter().find(|value| **value > number);
    smaller[smaller.len().saturating_sub(SMALLER_MAX)..].iter().chain([&number]).chain(larger).copied().collect()
}

/// Returns `setup` with the edit applied to the owner's declaration, and to every command that starts or alters it.
/// Instances of a client that use another library than the running one stay as they are.
pub(crate) fn applied<O: Observer>(
    run: &Timeline<O>,
    setup: &Scenario,
    owner: &Owner,
    edit: &Edit,
) -> Result<Scenario, InputError> {
    // A script is not validated before it runs, so the edit is first tried by itself.
    let edits = std::slice::from_ref(edit);
    let initial = owner.initial(run.scenario()).map(|(_, library)| library);
    let library = super::values::current(run, owner).map(|(_, library, _)| library).or_else(|_| initial.clone())?;
    let is_same = |other: &Library| other.dialect == library.dialect;
    let is_declared = initial.is_ok_and(is_same);
    change(run, owner, if is_declared { When::FromStart } else { When::Now }, edits)?;

    let apply = |configs: &mut Configs| super::change::apply(edits, owner, library, configs);
    let mut next = if is_declared { owner.with_initial(setup, &apply) } else { setup.clone() };
    for scripted in &mut next.script {
        match (&mut scripted.command, owner) {
            (Command::Producer(spec), Owner::Producer(name))
                if spec.name == *name && is_same(Library::of(&spec.client)) =>
            {
                spec.edit_configs(apply)
            }
            (Command::Consumer(spec), Owner::Consumer(name))
                if spec.name == *name && is_same(Library::of_consumer(spec.client.as_deref())) =>
            {
                spec.edit_configs(apply)
            }
            (Command::ShareConsumer(spec), Owner::ShareConsumer(name)) if spec.name == *name => {
                apply(&mut spec.configs);
            }
            (Command::CreateTopic { topic, configs, .. }, Owner::Topic(name)) if topic == name => apply(configs),
            (Command::AlterTopicConfig { topic, name, value }, Owner::Topic(own))
                if topic == own && *name == edit.name =>
            {
                *value = Some(edit.value.trim().to_owned()).filter(|value| !value.is_empty());
            }
            (Command::AlterConfigs { topic, set, .. }, _) if set.contains_key(&edit.name) => {
                let altered = topic.clone().map_or(Owner::Brokers, Owner::Topic);
                if altered == *owner {
                    apply(set);
                }
            }
            _ => {}
        }
    }
    Ok(next)
}
