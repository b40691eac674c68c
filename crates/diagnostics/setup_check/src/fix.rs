//! Converts a fix to edits of the setup's values, and finds the line to change in the user's files.

use engine::{InputError, Scenario};
use import::fix::{Line, Request};
use import::origins::{Origin, Owner};

use crate::edit::{self, Edit, Sourced};
use crate::names::*;
use crate::rows;
use crate::table::{self, EffectiveSetup};

/// Returns the edits that turn `before` into `after`. Defaults that change as a side effect are omitted.
pub fn edits(before: &Scenario, after: &Scenario) -> Result<Vec<Edit>, InputError> {
    let (old, new) = (EffectiveSetup::new(before)?, EffectiveSetup::new(after)?);
    let mut edits = Vec::new();
    for owner in new.owners() {
        let library = edit::library(&new.scenario, &owner);
        let configs = edit::configs(&new.scenario, &owner).unwrap_or_default();
        let keys = Vec::from_iter(configs.keys());
        let is_written = |name: &&str| {
            library.is_none() || *name == AUTO_COMMIT || keys.iter().any(|key| edit::is_same(library, key, name))
        };
        let listed = rows::of(&owner).map(|row| row.name).filter(is_written);
        for name in listed.chain(keys.iter().map(|key| key.as_str()).filter(|key| table::is_of_pipeline(key))) {
            let changed = new.value(&owner, name).filter(|value| Some(value) != old.value(&owner, name).as_ref());
            edits.extend(changed.map(|value| Edit::new(&owner, name, &value)));
        }
    }
    Ok(edits)
}

pub fn lines(edits: &[Edit], given: &Sourced) -> Vec<Line> {
    let written = table::written(&given.scenario);
    let mut hunks: Vec<Vec<Line>> = Vec::new();
    // A new commit call or offset-store call is shown next to the poll call. List these edits last.
    let (calls, configs): (Vec<_>, Vec<_>) = edits.iter().partition(|it| [COMMIT, OFFSET_STORE].contains(&&*it.name));
    for edit in configs.into_iter().chain(calls) {
        let (owner, name) = target(edit, given);
        let old = written.iter().find(|(own, key, _)| own == owner && key == name).map(|(.., value)| value.as_str());
        let hunk = import::fix::write(&given.origins, &Request { owner, name, old, new: &edit.value });
        // Skip duplicates, because one line can configure several topics or consumers.
        if !hunks.contains(&hunk) {
            hunks.push(hunk);
        }
    }
    hunks.sort_by_key(|hunk| hunk.first().and_then(|line| line.place.clone()).map(|place| (place.file, place.line)));
    hunks.concat()
}

/// Returns which config to change in the files. If a topic is not declared there, the broker default is used.
fn target<'a>(Edit { owner, name, .. }: &'a Edit, given: &'a Sourced) -> (&'a Owner, &'a str) {
    let library = edit::library(&given.scenario, owner);
    let read = |owner: &Owner, name: &str| {
        let entry =
            given.origins.entries.iter().rfind(|it| it.owner == *owner && edit::is_same(library, &it.name, name));
        entry.filter(|it| matches!(it.origin, Origin::Read(_) | Origin::Unknown { .. }))
    };
    if let Some(entry) = read(owner, name) {
        return (owner, &entry.name);
    }
    let is_declared = |owner| given.origins.declaration(owner).is_some();
    match (owner, table::broker_names(name).first()) {
        (Owner::Topic(_), Some(default)) if !is_declared(owner) && is_declared(&Owner::Cluster) => {
            (&Owner::Cluster, default)
        }
        _ => (owner, name),
    }
}
