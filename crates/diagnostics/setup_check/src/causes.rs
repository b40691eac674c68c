//! Groups the affected clients by the fix that they need, and locates each client in the user's files.

use failures::{Culprit, Cure, Kind};
use import::origins::{Owner, Place};

use crate::distinct::distinct;
use crate::rows;
use crate::setup::Setup;

/// A set of clients that have the same delivery problem and need the same fix.
#[derive(Clone, Debug, PartialEq)]
pub struct Cause {
    pub kind: Kind,
    /// Whether Kafka is meant to behave like this.
    pub is_normal: bool,
    /// The affected clients. Each location points to the value that causes the problem, or to the client itself. If a
    /// topic has no producer, the topic is listed instead.
    pub clients: Vec<(Owner, Option<Place>)>,
    /// Sentences that explain what happened in the simulation runs.
    pub explanations: Vec<String>,
    /// How the simulated setup differed from the user's files, such as "on three replicas".
    pub condition: Option<&'static str>,
    /// The usual fix for this problem. It has not been tested on this setup.
    pub cure: Option<Cure>,
    /// The locations of the topic configs, broker configs and `logarium.toml` answers that cause the problem.
    pub places: Vec<Place>,
}

/// Returns the causes of a problem. `reports` has one entry for each guess of the unknown config values. The first
/// guess uses the values that protect records best, such as `acks=all`.
pub fn of(kind: Kind, setup: &Setup, reports: &[failures::Report]) -> Vec<Cause> {
    let mut culprits = Vec::from_iter(reports[0].culprits.iter().filter(|it| it.kind == kind));
    prefer(&mut culprits, |culprit| is_certain(culprit, setup, reports));
    if matches!(kind, Kind::Unavailable | Kind::Undelivered) {
        prefer(&mut culprits, |culprit| culprit.client.is_some());
    }
    let key = |it: &Culprit| (it.is_normal, it.cure.clone(), it.condition);
    let cause = |shared| {
        let alike = Vec::from_iter(culprits.iter().filter(|it| key(it) == shared));
        let (is_normal, cure, condition) = shared;
        let mut clients = distinct(alike.iter().map(|it| locate(it, setup)));
        clients.sort_by(|(one, _), (other, _)| one.cmp(other));
        let explanations = distinct(alike.iter().filter_map(|it| it.explanation.clone()));
        let places =
            distinct(alike.iter().flat_map(|it| [place_in_cluster(it, setup), place_of_answer(it, setup)]).flatten());
        Cause { kind, is_normal, clients, explanations, condition, cure, places }
    };
    distinct(culprits.iter().map(|it| key(it))).into_iter().map(cause).collect()
}

/// Keeps the culprits that pass `test`. If none passes, all are kept.
fn prefer(culprits: &mut Vec<&Culprit>, test: impl Fn(&Culprit) -> bool) {
    if culprits.iter().any(|it| test(it)) {
        culprits.retain(|it| test(it));
    }
}

/// Whether the client has the problem regardless of the guesses that were made for unknown values.
fn is_certain(culprit: &Culprit, setup: &Setup, reports: &[failures::Report]) -> bool {
    let owner = owner(culprit, setup);
    let is_stand_in = |name: &String| {
        let is_varied = rows::find(&owner, name).is_some_and(|row| setup.variants.rows.contains(&row));
        !is_varied && setup.unknowns.iter().any(|it| it.owner == owner && it.name == *name)
    };
    let is_same = |other: &Culprit| (other.kind, &other.client) == (culprit.kind, &culprit.client);
    reports.iter().all(|report| report.culprits.iter().any(is_same))
        && setup.origins().gaps.iter().all(|gap| gap.cannot_start.as_ref() != Some(&owner))
        && !culprit.blamed.as_ref().is_some_and(is_stand_in)
}

fn owner(culprit: &Culprit, setup: &Setup) -> Owner {
    match culprit.client.clone() {
        Some(name) if setup.scenario().producers.iter().any(|it| it.name == name) => Owner::Producer(name),
        Some(name) => Owner::Consumer(name),
        None => culprit.topic.clone().map_or(Owner::Cluster, Owner::Topic),
    }
}

fn locate(culprit: &Culprit, setup: &Setup) -> (Owner, Option<Place>) {
    let owner = owner(culprit, setup);
    let of_value = culprit.blamed.as_ref().and_then(|name| setup.value(&owner, name)?.origin.place());
    let place = of_value.or_else(|| Some(&setup.origins().declaration(&owner)?.place)).cloned();
    (owner, place)
}

fn place_in_cluster(culprit: &Culprit, setup: &Setup) -> Option<Place> {
    let (name, owners) = (culprit.blamed.as_ref()?, [Owner::Topic(culprit.topic.clone()?), Owner::Cluster]);
    let value = owners.iter().find_map(|owner| setup.value(owner, name))?;
    let declared = || [&value.owner, &Owner::Cluster].into_iter().find_map(|it| setup.origins().declaration(it));
    value.origin.place().or_else(|| Some(&declared()?.place)).cloned()
}

fn place_of_answer(culprit: &Culprit, setup: &Setup) -> Option<Place> {
    let name = culprit.blamed.as_ref()?;
    let owners = [owner(culprit, setup), Owner::Cluster].into_iter().chain(culprit.topic.clone().map(Owner::Topic));
    owners.filter(|it| rows::find(it, name).is_some()).find_map(|it| setup.place_of_answer(&it, name))
}
