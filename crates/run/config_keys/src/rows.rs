//! Looks up rows of the table.

use crate::harm::{HarmKind, OF_READS, OF_WRITES};
use crate::owner::{Owner, Side};
pub use crate::row::{Listed, Row, Scope};
pub use crate::table::ALL;
use crate::table::STORING;
use crate::table::names::{ACKS, AUTO_COMMIT, AUTO_STORE, COMMIT, OFFSET_STORE, RESET};

/// The configs that a consumer's commit style sums up, the most telling first.
pub const COMMIT_CONFIGS: [&str; 4] = [COMMIT, OFFSET_STORE, AUTO_STORE, AUTO_COMMIT];

/// The rows that the setup check can list for an owner.
pub fn of(owner: &Owner) -> impl Iterator<Item = &'static Row> + Clone + use<> {
    let scope = match owner {
        Owner::Producer(_) => Scope::Producer,
        Owner::Topic(_) => Scope::Topic,
        Owner::Cluster => Scope::Cluster,
        Owner::Consumer(_) => Scope::Consumer,
    };
    ALL.iter().filter(move |row| row.scope == scope && row.listed != Listed::Never)
}

pub fn find(owner: &Owner, name: &str) -> Option<&'static Row> {
    of(owner).find(|row| row.name == name)
}

/// The harms that anything on a side can decide.
pub fn decided_by(side: Side) -> &'static [HarmKind] {
    match side {
        Side::Producer => &OF_WRITES,
        Side::Cluster => STORING,
        Side::Consumer => &OF_READS,
    }
}

/// A value as the Java client spells it.
pub fn normalized(name: &str, value: &str) -> String {
    match (name, value.trim().to_ascii_lowercase().as_str()) {
        (ACKS, "-1" | "all") => "all",
        (RESET, "earliest" | "smallest" | "beginning") => "earliest",
        (RESET, "latest" | "largest" | "end") => "latest",
        (_, "true") => "true",
        (_, "false") => "false",
        _ => value.trim(),
    }
    .to_owned()
}
