//! Builds variants: copies of a setup in which sample values replace the unknown values.
//!
//! All clients and topics use the same sample for a config, because each of them is searched separately.

use std::collections::BTreeSet;

use engine::Scenario;

use crate::edit::{Edit, Sourced};
use crate::names::{COMMIT, LIBRARY_VERSION};
use crate::probes::Probe;
use crate::rows::{self, Row};
use crate::table::Value;

/// The maximum number of sample combinations. If there are more, variant N uses only the Nth sample of every config.
const COMBINATIONS_MAX: usize = 9;

/// One sample value for each varied config.
type Combination = Vec<&'static str>;

#[derive(Clone, Debug, PartialEq)]
pub struct Variant {
    pub samples: Combination,
    pub scenario: Scenario,
    pub probes: Vec<(Probe, Scenario)>,
    /// The version numbers that were used for the sample of `library.version`.
    versions: BTreeSet<String>,
}

impl Variant {
    fn new(samples: Combination, varied: Sourced, unknowns: &[Value]) -> Variant {
        let probes = Probe::ALL.into_iter().filter_map(|probe| Some((probe, probe.scenario(&varied)?))).collect();
        let open = unknowns.iter().filter(|it| it.name == LIBRARY_VERSION);
        let versions = open.filter_map(|it| varied.noted(&it.owner, &it.name)).map(String::from).collect();
        Variant { samples, scenario: varied.scenario, probes, versions }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Variants {
    pub rows: Vec<&'static Row>,
    /// The variants of the setup, starting with the safest config values. The list is never empty.
    pub list: Vec<Variant>,
    /// Whether the list contains every combination of samples that the clients accept.
    is_complete: bool,
    /// Whether a consumer without a group stores its offsets in an unknown way. Sample values cannot cover that case.
    pub has_standalone: bool,
}

impl Variants {
    /// Builds one copy of the setup per combination of sample values. If none is valid, only `unvaried` is used.
    pub fn new(setup: &Sourced, unknowns: &[Value], unvaried: &Scenario) -> Variants {
        let (standalone, unknowns): (Vec<_>, Vec<_>) =
            unknowns.iter().cloned().partition(|it| setup.is_standalone(&it.owner));
        let mut rows: Vec<&'static Row> = Vec::new();
        for row in unknowns.iter().filter_map(|it| rows::find(&it.owner, &it.name)) {
            if !row.samples.is_empty() && !rows.contains(&row) {
                rows.push(row);
            }
        }
        let is_complete = combination_count(&rows) <= COMBINATIONS_MAX;
        let combinations = if is_complete { all_combinations(&rows) } else { side_by_side(&rows) };
        let variant = |samples: Combination| {
            vary(setup, &unknowns, &rows, &samples).map(|varied| Variant::new(samples, varied, &unknowns))
        };
        let mut list = Vec::from_iter(combinations.into_iter().filter(|it| !it.is_empty()).filter_map(variant));
        if list.is_empty() {
            rows.clear();
            list.push(Variant { scenario: unvaried.clone(), ..Variant::new(Vec::new(), setup.clone(), &[]) });
        }
        Variants { rows, list, is_complete, has_standalone: !standalone.is_empty() }
    }

    /// Whether the variants include every combination of samples for these configs.
    pub fn covers(&self, rows: &[&'static Row]) -> bool {
        let columns = Vec::from_iter((0..self.rows.len()).filter(|column| rows.contains(&self.rows[*column])));
        let project = |variant: &Variant| Vec::from_iter(columns.iter().map(|column| variant.samples[*column]));
        let tried = BTreeSet::from_iter(self.list.iter().map(project));
        let possible = combination_count(&Vec::from_iter(columns.iter().map(|column| self.rows[*column])));
        rows.iter().all(|row| row.is_exhaustive && self.rows.contains(row))
            && !(self.has_standalone && rows.iter().any(|row| row.name == COMMIT))
            && (self.is_complete || tried.len() == possible)
    }

    /// Formats a variant's samples for these configs, such as `acks=1, retries=0`.
    pub fn label(&self, variant: &Variant, rows: &[&'static Row]) -> String {
        let shown = self.rows.iter().zip(&variant.samples).filter(|(row, _)| rows.contains(row));
        let versions = Vec::from_iter(variant.versions.iter().cloned()).join("/");
        let pair = |(row, sample): (&&Row, &&str)| match row.name {
            LIBRARY_VERSION => format!("{LIBRARY_VERSION}={versions}"),
            name => format!("{name}={sample}"),
        };
        Vec::from_iter(shown.map(pair)).join(", ")
    }
}

fn combination_count(rows: &[&Row]) -> usize {
    rows.iter().fold(1, |count, row| count.saturating_mul(row.samples.len()))
}

fn all_combinations(rows: &[&Row]) -> Vec<Combination> {
    rows.iter().fold(vec![Vec::new()], |starts, row| {
        starts.iter().flat_map(|start| row.samples.iter().map(|sample| [&start[..], &[*sample]].concat())).collect()
    })
}

/// Returns combinations in which the Nth combination uses the Nth sample of every config.
fn side_by_side(rows: &[&Row]) -> Vec<Combination> {
    let longest = rows.iter().map(|row| row.samples.len()).max().unwrap_or(0);
    (0..longest).map(|index| rows.iter().map(|row| row.samples[index.min(row.samples.len() - 1)]).collect()).collect()
}

/// Applies the samples, skipping clients that reject them. Returns `None` if a sample could not be applied anywhere.
fn vary(setup: &Sourced, unknowns: &[Value], rows: &[&Row], samples: &[&str]) -> Option<Sourced> {
    let edit = |Value { owner, name, .. }: &Value| {
        let column = rows.iter().position(|row| Some(*row) == rows::find(owner, name))?;
        Some(Edit::new(owner, name, samples[column]))
    };
    let edits = Vec::from_iter(unknowns.iter().filter_map(edit));
    if let Ok(varied) = setup.edited(&edits) {
        return Some(varied);
    }
    let (mut varied, mut unused) = (setup.clone(), rows.to_vec());
    for of_owner in edits.chunk_by(|one, other| one.owner == other.owner) {
        if let Ok(next) = varied.edited(of_owner) {
            varied = next;
            unused.retain(|row| of_owner.iter().all(|edit| Some(*row) != rows::find(&edit.owner, &edit.name)));
        }
    }
    unused.is_empty().then_some(varied)
}
