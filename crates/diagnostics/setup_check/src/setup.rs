//! A setup: a scenario, the origin of each relevant value, and the user's edits.
//! A finding is a simulated sequence of faults that causes a delivery problem, such as a lost record.

mod answered;

use engine::scenario::TopicSpec;
use engine::{Duration, InputError, Scenario};
use failures::Finding;
use import::Pasted;
use import::fix::{Line, Mark};
use import::origins::{Entry, Origin, Origins, Owner};
use secrets::Dropped;
use serde::{Deserialize, Serialize};

use crate::answers::effects::Effects;
use crate::edit::{self, Edit, Sourced};
use crate::names::*;
use crate::table::{self, EffectiveSetup, Value};
use crate::variants::Variants;
use crate::{fix, link, probes, rows};

const STORED_VERSION: u32 = 1;

/// The inputs from which a setup is derived. Only these inputs are stored.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
struct Input {
    version: u32,
    given: Sourced,
    notes: Vec<String>,
    edits: Vec<Edit>,
    /// The changes from `logarium.toml`. The user's edits are applied after them.
    #[serde(default)]
    answered: Effects,
}

/// A Kafka setup to check. It contains values from the user's files, but not the text of those files.
#[derive(Clone, Debug, PartialEq)]
pub struct Setup {
    input: Input,
    /// The scenario with the edits applied and the script removed.
    edited: Sourced,
    values: Vec<Value>,
    /// The unknown values, except values that are unknown only because they depend on another unknown value.
    pub(crate) unknowns: Vec<Value>,
    pub(crate) variants: Variants,
}

impl Setup {
    /// Creates a setup with one Java producer and one Java consumer, both with default configs.
    pub fn blank() -> Setup {
        let mut scenario = Scenario { name: "setup".to_owned(), ..Scenario::empty(3) };
        scenario.topics.push(TopicSpec { name: "orders".to_owned(), partitions: Some(2), ..TopicSpec::default() });
        scenario.producers.push(link::producer("producer"));
        scenario.consumers.push(link::consumer("consumer", &scenario));
        Setup::new(Sourced { scenario, origins: Origins::default() }, Vec::new()).expect("the defaults are valid")
    }

    pub fn of_scenario(scenario: Scenario) -> Result<Setup, InputError> {
        let mut given = Sourced { scenario, origins: Origins::default() };
        mark_as_read(&mut given);
        Setup::new(given, Vec::new())
    }

    pub fn of_pasted(Pasted { scenario, report }: Pasted) -> Result<Setup, InputError> {
        let notes = report.all_notes();
        let mut given = Sourced { scenario: scenario?, origins: report.origins };
        if report.sources.contains(&import::file::SCENARIO_FILE) {
            mark_as_read(&mut given);
        } else {
            probes::mark_production_unknown(&mut given);
        }
        Setup::new(given, notes)
    }

    pub fn from_link(text: &str) -> Result<Setup, InputError> {
        Setup::new(link::decode(text)?, Vec::new())
    }

    pub fn from_stored(text: &str) -> Result<Setup, InputError> {
        let input = serde_json::from_str(text).ok().filter(|input: &Input| input.version == STORED_VERSION);
        let message = "The stored setup is damaged, or comes from a newer Logarium.";
        Setup::derive(input.ok_or_else(|| InputError::new("setup.stored", message))?)
    }

    /// Returns the setup for a changed scenario. Changed values are marked as set by the user. Other values keep their
    /// origin.
    pub fn with_scenario(&self, scenario: Scenario) -> Result<Setup, InputError> {
        let [before, after] = [&self.input.given.scenario, &scenario].map(|it| table::written(&failures::declared(it)));
        let mut origins = self.input.given.origins.clone();
        for (owner, name, _) in before.iter().filter(|value| !after.contains(value)) {
            origins
                .entries
                .retain(|it| it.origin.is_unknown() || it.value.is_some() || (&it.owner, &it.name) != (owner, name));
        }
        for (owner, name, _) in after.iter().filter(|value| !before.contains(value)) {
            origins.record(owner, name, Origin::Set);
        }
        let mut setup = Setup::new(Sourced { scenario, origins }, self.input.notes.clone())?;
        setup.keep_edits_of(self);
        Ok(setup)
    }

    fn new(mut given: Sourced, notes: Vec<String>) -> Result<Setup, InputError> {
        // The importer does not put this default into the scenario. Add it here, or the search would assume three
        // replicas.
        if let Some(factor) = given.noted(&Owner::Cluster, DEFAULT_FACTOR).map(str::to_owned) {
            given.scenario.cluster.configs.entry(DEFAULT_FACTOR.to_owned()).or_insert(factor);
        }
        engine::Simulation::new(&given.scenario)?;
        Setup::derive(Input { version: STORED_VERSION, given, notes, edits: Vec::new(), answered: Effects::default() })
    }

    fn derive(input: Input) -> Result<Setup, InputError> {
        let mut declared =
            Sourced { scenario: failures::declared(&input.given.scenario), origins: input.given.origins.clone() };
        input.answered.reshape(&mut declared);
        let edits = Vec::from_iter(input.answered.edits.iter().map(|(edit, _)| edit).chain(&input.edits).cloned());
        let edited = restore_refused(declared.edited(&edits)?, &edits);
        let edited = probes::settle_production(edited);
        let mut values = table::values(&edited)?;
        let unknowns = Vec::from_iter(
            values
                .iter()
                .filter(|it| it.origin.is_unknown() && ![COMMIT_STYLE, PRODUCTION].contains(&&*it.name))
                .cloned(),
        );
        let unvaried = if edits.is_empty() && !input.answered.changes_clients() {
            &input.given.scenario
        } else {
            &edited.scenario
        };
        let variants = Variants::new(&edited, &unknowns, unvaried);
        mark_dependent(&mut values, &unknowns, &variants)?;
        Ok(Setup { input, edited, values, unknowns, variants })
    }

    /// Returns a share link that contains the setup's values, but no information about files.
    pub fn link(&self) -> Result<String, InputError> {
        link::encode(&self.edited, !self.effects().stale.is_empty())
    }

    pub fn stored(&self) -> String {
        let mut input = self.input.clone();
        Dropped::default().scrub_scenario(&mut input.given.scenario);
        serde_json::to_string(&input).expect("a setup is made of text, numbers and lists")
    }

    pub fn origins(&self) -> &Origins {
        &self.edited.origins
    }

    /// Returns what the importer has guessed or left out.
    pub fn notes(&self) -> &[String] {
        &self.input.notes
    }

    pub fn scenario(&self) -> &Scenario {
        &self.edited.scenario
    }

    pub fn values(&self) -> &[Value] {
        &self.values
    }

    pub fn value(&self, owner: &Owner, name: &str) -> Option<&Value> {
        self.values.iter().find(|it| it.owner == *owner && it.name == name)
    }

    pub fn owners(&self) -> Vec<Owner> {
        self.values.chunk_by(|one, other| one.owner == other.owner).map(|values| values[0].owner.clone()).collect()
    }

    pub(crate) fn away(&self) -> Option<Duration> {
        units::parse_duration(self.edited.noted(&Owner::Cluster, AWAY)?).map(Duration)
    }

    /// Sets a value. Fails without changing anything if Kafka or the client rejects the value.
    pub fn set(&mut self, owner: &Owner, name: &str, value: &str) -> Result<(), InputError> {
        let result = self.add_edits(vec![Edit::new(owner, name, value)]);
        if result.is_ok() || name != LIBRARY {
            return result;
        }
        // The new library may not support a config that was set for the old library, so drop such edits.
        let mut setup = Setup::derive(Input { edits: vec![Edit::new(owner, name, value)], ..self.input.clone() })?;
        setup.keep_edits(self.input.edits.iter().filter(|it| !is_overruled(it, owner, name)));
        *self = setup;
        Ok(())
    }

    /// Sets several values. A key `NAME` applies to all clients or topics. A key `OWNER/NAME` applies to only one of
    /// them.
    pub fn set_all(&mut self, values: &[(String, String)]) -> Result<(), InputError> {
        let (general, specific): (Vec<_>, Vec<_>) = values.iter().partition(|(key, _)| !key.contains('/'));
        let mut edits = Vec::new();
        for (key, value) in general.into_iter().chain(specific) {
            let (wanted, name) = key.rsplit_once('/').map_or((None, key.as_str()), |(owner, name)| (Some(owner), name));
            let is_for_consumers = rows::find(&Owner::Consumer(String::new()), name).is_some();
            if is_for_consumers && self.owners_with(None, name).is_err() {
                self.add_consumer();
            }
            edits.extend(self.owners_with(wanted, name)?.iter().map(|owner| Edit::new(owner, name, value)));
        }
        if edits.is_empty() { Ok(()) } else { self.add_edits(edits) }
    }

    fn owners_with(&self, wanted: Option<&str>, name: &str) -> Result<Vec<Owner>, InputError> {
        let mut owners = self.owners();
        if let Some(wanted) = wanted {
            let hint = suggest::full_hint(wanted, owners.iter().map(Owner::name));
            owners.retain(|owner| owner.name() == wanted);
            if owners.is_empty() {
                let message = format!("The setup has no client or topic called \"{wanted}\".");
                return Err(InputError::new("setup.owner", message).at("set").hint(hint));
            }
        }
        let hint = suggest::hint(name, owners.iter().flat_map(rows::of).map(|row| row.name));
        owners.retain(|owner| rows::find(owner, name).is_some() || self.value(owner, name).is_some());
        if owners.is_empty() {
            let message =
                format!("\"{name}\" is not a value that the check uses for {}.", wanted.unwrap_or("the setup"));
            return Err(InputError::new("setup.name", message).at("set").hint(hint));
        }
        Ok(owners)
    }

    fn add_edits(&mut self, edits: Vec<Edit>) -> Result<(), InputError> {
        let mut input = self.input.clone();
        input.edits.retain(|old| !edits.iter().any(|new| is_overruled(old, &new.owner, &new.name)));
        input.edits.extend(edits);
        *self = Setup::derive(input)?;
        Ok(())
    }

    /// Whether the value has an edit that [`Setup::unset`] can revert.
    pub fn is_edited(&self, owner: &Owner, name: &str) -> bool {
        self.input.edits.iter().any(|it| is_overruled(it, owner, name))
    }

    /// Reverts an edit, and any other edits that are invalid without it.
    pub fn unset(&mut self, owner: &Owner, name: &str) {
        if let Ok(mut setup) = Setup::derive(Input { edits: Vec::new(), ..self.input.clone() }) {
            setup.keep_edits(self.input.edits.iter().filter(|it| !is_overruled(it, owner, name)));
            *self = setup;
        }
    }

    /// Applies the edits of an earlier setup, except for values that have since changed in the files.
    pub fn keep_edits_of(&mut self, earlier: &Setup) {
        let before = Setup::derive(Input { edits: Vec::new(), ..earlier.input.clone() }).ok();
        let still_applies = |Edit { owner, name, .. }: &&Edit| {
            let (old, new) = (before.as_ref().and_then(|it| it.value(owner, name)), self.value(owner, name));
            let is_stated = new.is_some_and(|it| matches!(it.origin, Origin::Read(_) | Origin::Set));
            self.owners().contains(owner) && (old == new || !is_stated)
        };
        let edits = Vec::from_iter(earlier.input.edits.iter().filter(still_applies));
        self.keep_edits(edits.into_iter());
    }

    /// Applies the valid edits and drops the invalid edits.
    fn keep_edits<'a>(&mut self, edits: impl Iterator<Item = &'a Edit>) {
        let edits = Vec::from_iter(edits.cloned());
        if self.add_edits(edits.clone()).is_err() {
            edits.into_iter().for_each(|edit| drop(self.add_edits(vec![edit])));
        }
    }

    /// Adds a Java consumer with default configs that subscribes to all topics.
    pub fn add_consumer(&mut self) {
        let (mut input, mut name) = (self.input.clone(), "consumer".to_owned());
        while self.values.iter().any(|it| it.owner.name() == name) {
            name.push_str("-2");
        }
        let consumer = link::consumer(&name, &failures::as_searched(self.scenario()));
        input.given.scenario.consumers.push(consumer);
        if let Ok(setup) = Setup::derive(input) {
            *self = setup;
        }
    }

    /// Applies the fix of a finding.
    pub fn try_remedy(&mut self, finding: &Finding) -> Result<(), InputError> {
        self.add_edits(self.remedy_edits(finding)?)
    }

    /// Returns the fix of a finding as changed lines, in the syntax of the user's files.
    pub fn fix(&self, finding: &Finding) -> Vec<Line> {
        let edits = self.remedy_edits(finding).unwrap_or_default();
        let reminders = edits.iter().filter_map(|Edit { owner, name, value }| {
            let place = Some(self.place_of_answer(owner, name)?);
            Some(Line { place, mark: Mark::Context, text: format!("Then update this answer to {name}={value}.") })
        });
        fix::lines(&edits, &self.input.given).into_iter().chain(reminders).collect()
    }

    fn remedy_edits(&self, finding: &Finding) -> Result<Vec<Edit>, InputError> {
        let scenario = &self.variants.list[0].scenario;
        finding.remedy.as_ref().map_or(Ok(Vec::new()), |remedy| fix::edits(scenario, &remedy.apply(scenario)?))
    }
}

/// Whether an edit no longer applies once this value is set or unset.
fn is_overruled(edit: &Edit, owner: &Owner, name: &str) -> bool {
    let dependent: &[&str] = match name {
        LIBRARY => &[LIBRARY_VERSION],
        COMMIT_STYLE => &rows::COMMIT_CONFIGS,
        _ => &[],
    };
    edit.owner == *owner && (edit.name == name || dependent.contains(&edit.name.as_str()))
}

/// Marks every value as read from a file. This is used for scenario files, where the user wrote every value.
fn mark_as_read(given: &mut Sourced) {
    for (owner, name, _) in table::written(&failures::declared(&given.scenario)) {
        if given.origins.entry(&owner, &name).is_none() {
            given.origins.record(&owner, &name, Origin::Read(None));
        }
    }
}

/// Handles the values that the importer omitted because a client cannot start with them. They are restored once edits
/// resolve the conflict, and are unknown until then.
fn restore_refused(mut setup: Sourced, edits: &[Edit]) -> Sourced {
    for owner in Vec::from_iter(setup.origins.gaps.iter().filter_map(|gap| gap.cannot_start.clone())) {
        let is_refused = |it: &Entry| it.owner == owner && it.value.is_some() && !edit::NOTED.contains(&&*it.name);
        let refused = Vec::from_iter(setup.origins.entries.iter().filter(|it| is_refused(it)).cloned());
        let again =
            Vec::from_iter(refused.iter().filter_map(|it| Some(Edit::new(&owner, &it.name, it.value.as_ref()?))));
        let is_edited = edits.iter().any(|it| it.owner == owner) && edit::configs(&setup.scenario, &owner).is_some();
        if is_edited && let Ok(restored) = setup.edited(&again) {
            setup = restored;
            refused.into_iter().for_each(|entry| setup.origins.record(&owner, &entry.name, entry.origin));
            setup.origins.gaps.retain(|gap| gap.cannot_start.as_ref() != Some(&owner));
            continue;
        }
        for entry in setup.origins.entries.iter_mut().filter(|it| is_refused(it)) {
            let cause = format!("cannot start with {}", entry.value.as_deref().unwrap_or_default());
            entry.origin = Origin::Unknown { cause, place: entry.origin.place().cloned() };
        }
    }
    setup
}

/// Marks defaults as unknown if they depend on an unknown value. For example, Java's idempotence depends on `acks`.
fn mark_dependent(values: &mut [Value], unknowns: &[Value], variants: &Variants) -> Result<(), InputError> {
    for variant in variants.list.iter().filter(|variant| !variant.samples.is_empty()) {
        let ran = EffectiveSetup::new(&variant.scenario)?;
        for value in values.iter_mut().filter(|it| matches!(it.origin, Origin::Default(_))) {
            let causes = Vec::from_iter(unknowns.iter().filter(|it| it.owner == value.owner).map(|it| &it.name));
            if !causes.is_empty() && ran.value(&value.owner, &value.name).is_some_and(|it| Some(it) != value.value) {
                let cause = format!("depends on {}", units::list(causes));
                (value.value, value.origin) = (None, Origin::Unknown { cause, place: None });
            }
        }
    }
    Ok(())
}
