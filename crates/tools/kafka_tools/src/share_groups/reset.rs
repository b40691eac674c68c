//! `--reset-offsets`: computes a share group's new start offsets and optionally applies them.
//!
//! Only an empty group can be reset. Resetting a missing group creates it.

use engine::{Command, Observer};

use super::describe::{known, offsets};
use crate::Printed;
use crate::consumer_groups::{Logs, Service, alter, hash, print_plans};
use crate::java_order::hash_order;
use crate::options::Options;
use crate::stop::{Stop, rejected};

/// Computes and sets the start offsets.
pub(super) fn reset<O: Observer>(
    service: &mut Service<'_, O>,
    options: &Options,
    printed: &mut Printed,
) -> Result<(), Stop> {
    let id = options.text("group").map_err(rejected)?.unwrap_or_default().to_string();
    let found = service.coordinated(std::slice::from_ref(&id), "describeShareGroups");
    let snapshot = found.map_err(|error| Stop::Terse(error.text().to_string()))?;
    if known(&snapshot, &id).is_ok_and(|group| !group.members.is_empty()) {
        return Err(Stop::Terse(format!("Share group '{id}' is not empty.")));
    }
    let logs = Logs { snapshot: &snapshot };
    let names = match options.has("topic") {
        true => logs.named(options.all("topic"))?,
        false => offsets(&snapshot, &id).into_iter().map(|known| known.partition.clone()).collect(),
    };
    logs.check(&names)?;
    let wanted = hash_order(logs.offsets(service, names, options, printed)?, |(name, _)| hash(name));
    if options.has("execute") {
        alter(service, &wanted, |offsets| Command::AlterShareGroupOffsets { group: id.clone(), offsets })?;
    }
    print_plans(&[(id, wanted)], printed);
    Ok(())
}
