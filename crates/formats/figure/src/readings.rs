//! Reads the values that a figure names, at its initial playback position.

use std::collections::BTreeSet;

use analysis::{Observation, Scene};
use course::{Diagnostic, Recording};
use engine::{Scenario, Time, Timeline};
use keymap::{Baseline, KeyMap};
use run_stats::RunStats;
use values::{Section, records, state};

use crate::names::is_one_of;
use crate::output::Compiled;
use crate::syntax::Term;

const HARMS: &str = "lost duplicated reordered reprocessed skipped";
/// The values that compare a later side of `vs` with the first, and any other run with its switch's previous choice.
const MOVED: [&str; 2] = ["moved_key_count", "moved_partition_count"];

/// The values of one of a figure's runs.
pub struct Readings<'a> {
    compiled: &'a Compiled,
    side: usize,
    section: &'static Section,
    is_keys_view: bool,
    /// For paths, which may ask about any event and any record.
    recording: Option<Recording>,
    /// The runs that the view's short names are about.
    shown: Option<Observation>,
    /// The run that [`MOVED`] compares with, and then this one.
    compared: Option<Observation>,
    /// The figure's key map if it needs no simulation, and the one that counts its moved keys.
    maps: Option<(KeyMap, KeyMap)>,
}

impl<'a> Readings<'a> {
    /// Simulates as much as the values in `names` need. `section` is that of the figure's `view`.
    pub async fn new(
        view: &str,
        section: &'static Section,
        (compiled, side): (&'a Compiled, usize),
        names: &[&str],
    ) -> Readings<'a> {
        let is_keys_view = view == "keys";
        let mut readings = Readings {
            compiled,
            side,
            section,
            is_keys_view,
            recording: None,
            shown: None,
            compared: None,
            maps: None,
        };
        let scenario = &compiled.runs[side].scenario;
        let is_about_key = names.iter().any(|name| may_be_about_key(name));
        if is_about_key || names.iter().any(|name| path(name, scenario).is_some()) {
            readings.recording = Recording::in_slices(scenario, &[], compiled.at).await.ok();
        }

        // A key map's values are about the difference between its runs.
        if is_about_key || names.iter().any(|name| path(name, scenario).is_none()) {
            let runs = if is_keys_view { &compiled.runs[..] } else { &compiled.runs[side..=side] };
            readings.shown = readings.observe(&Vec::from_iter(runs.iter().map(|run| &run.scenario))).await;
        }

        let other = if side > 0 { Some(&compiled.runs[0].scenario) } else { compiled.previous_choice.as_ref() };
        if let Some(other) = other
            && names.iter().any(|name| MOVED.iter().any(|moved| is_one_of(name, moved)))
        {
            readings.compared = readings.observe(&[other, scenario]).await;
        }
        readings
    }

    /// Takes the values from a figure's key map. `previous` is the map of the previous choice.
    pub fn with_map(self, map: &KeyMap, previous: Option<&KeyMap>) -> Readings<'a> {
        let earlier = previous.map(|previous| Baseline::Earlier(previous.mapping));
        let baseline = if self.side > 0 { map.baseline.clone() } else { earlier };
        Readings { maps: Some((map.clone(), KeyMap { baseline, ..map.clone() })), ..self }
    }

    async fn observe(&self, scenarios: &[&Scenario]) -> Option<Observation> {
        let mut timelines = Vec::new();
        for scenario in scenarios {
            timelines.push(played(scenario, Time::ZERO + self.compiled.at).await?);
        }
        let mut observation = Observation::new(timelines, self.section.needs).await;
        if self.section.story.looks_ahead && self.compiled.until > self.compiled.at {
            for (side, scenario) in scenarios.iter().enumerate() {
                observation.look_ahead(side, &played(scenario, Time::ZERO + self.compiled.until).await?);
            }
        }
        Some(observation)
    }

    fn scene<'s>(&'s self, observation: &'s Observation) -> Scene<'s> {
        observation.scene(self.compiled.viewpoint(), None)
    }

    /// Reads one of the view's short names, or `outcome.*`.
    pub fn named(&self, name: &str) -> Option<String> {
        if MOVED.contains(&name) {
            return self.moved(name);
        }
        let of_run = || Some(values::read(&self.scene(self.shown.as_ref()?), self.section, name)?.to_string());
        self.maps.as_ref().and_then(|(map, _)| map.value(name)).or_else(of_run)
    }

    fn moved(&self, name: &str) -> Option<String> {
        if let Some(count) = self.maps.as_ref().and_then(|(_, compared)| compared.value(name)) {
            return Some(count);
        }
        let Some(compared) = &self.compared else { return Some("0".to_owned()) };
        let scene = self.scene(compared);

        // The `keys` view compares both runs by itself, and also counts the keys that nobody has sent yet.
        let counts_unsent = self.is_keys_view && name == MOVED[0] && (self.side > 0 || !self.compiled.has_actions);
        let (scene, section) = if counts_unsent { (scene, self.section) } else { (scene.side(1), &Section::GENERAL) };
        Some(values::read(&scene, section, name)?.to_string())
    }

    pub fn scenario(&self) -> &'a Scenario {
        &self.compiled.runs[self.side].scenario
    }

    pub fn recording(&self) -> Option<&Recording> {
        self.recording.as_ref()
    }

    /// Whether the values come from a key map.
    pub fn is_key_map(&self) -> bool {
        self.is_keys_view && self.named("keys").is_some()
    }

    /// If the value `name` refers to the partition of a record key, returns that key.
    pub fn key_of(&self, name: &str) -> Option<String> {
        if let Some(key) = key_in_path(name).or(name.strip_prefix("at.")) {
            return Some(key.to_owned());
        }
        if !may_be_about_key(name) {
            return None;
        }
        let shown = self.named(if self.is_keys_view { "selected" } else { "key" });
        shown.or_else(|| Some(records::only_key(self.recording.as_ref()?.run())?.to_owned()))
    }

    /// Returns the key map's partition for a path such as `key/alice/partition`. It is valid before the key is sent.
    fn mapped_partition(&self, name: &str) -> Option<String> {
        if self.is_keys_view { self.named(&format!("at.{}", key_in_path(name)?)) } else { None }
    }

    /// Like [`path`]. In a view that has no value named `partition`, that name stands for the only key's partition.
    pub fn path(&self, name: &str) -> Option<String> {
        if is_one_of(name, "partition") && self.named("partition").is_none() {
            return self.key_of(name).map(|key| format!("key/{key}/partition"));
        }
        path(name, self.scenario())
    }

    /// Returns the actual value for a condition. For `lost=0`, this is the number of lost records.
    pub fn value(&self, Term { name, place, .. }: &Term) -> Result<String, Diagnostic> {
        let unknown = |hint: &str| place.problem(format!("This figure has no value named \"{name}\"."), hint);
        if let Some(partition) = self.mapped_partition(name) {
            return Ok(partition);
        }
        if let Some(path) = self.path(name) {
            let reading = self.recording.as_ref().and_then(|recording| recording.run().read(&path).ok());
            return reading.map(|it| it.to_string()).ok_or_else(|| unknown(&path_hint(&path)));
        }

        // Case, hyphens and underscores make no difference in figure text.
        let mut known = self.section.rows.iter().map(|row| row.name).chain(MOVED);
        let respelled = || self.named(known.find(|own| is_one_of(name, own))?);
        let value = self.named(name).or_else(respelled).or_else(|| self.named(&name.to_ascii_lowercase()));
        value.ok_or_else(|| unknown(&self.hint(name)))
    }

    fn hint(&self, name: &str) -> String {
        match &self.shown {
            _ if is_one_of(name, "partition") => "Name a key that is sent, as in key/alice/partition.".to_owned(),
            _ if is_one_of(name, "owner") => "Name the partition, as in partition/orders-0/owner.".to_owned(),
            Some(shown) => values::hint(&self.scene(shown), self.section, &Vec::from_iter(HARMS.split(' ')), name),
            None => String::new(),
        }
    }
}

/// Simulates a scenario up to and including a time, with pauses.
pub async fn played(scenario: &Scenario, time: Time) -> Option<Timeline<RunStats>> {
    let mut run = Timeline::with_commands(scenario.clone(), Vec::new(), RunStats::default()).ok()?;
    play_to(&mut run, time).await;
    Some(run)
}

/// Simulates a run further, up to and including a time, with pauses.
pub async fn play_to(run: &mut Timeline<RunStats>, time: Time) {
    while run.peek().is_some_and(|next| next.time <= time) && run.step_entry() {
        slices::pause_at_entry(run.moment().sequence).await;
    }
    run.seek(time);
}

/// Returns the key in a path such as `key/alice/partition`.
fn key_in_path(name: &str) -> Option<&str> {
    name.strip_prefix("key/")?.strip_suffix("/partition")
}

/// Whether `name` is a key's partition in some view.
pub fn may_be_about_key(name: &str) -> bool {
    is_one_of(name, "partition") || name.starts_with("at.") || is_key_partition(name)
}

/// Whether `name` is a path such as `key/alice/partition`.
pub fn is_key_partition(name: &str) -> bool {
    key_in_path(name).is_some()
}

/// Explains why a path matches nothing, and lists the fields that can follow its start.
fn path_hint(path: &str) -> String {
    let (parts, paths) = (Vec::from_iter(path.split('/')), state::paths());
    // Each part in capitals stands for a name.
    let starts_with = |prefix: &str| {
        let is_match = |(index, own): (usize, &str)| {
            parts.get(index).is_some_and(|part| *part == own || own.starts_with(char::is_uppercase))
        };
        prefix.split('/').enumerate().all(is_match)
    };
    let matching = Vec::from_iter(paths.iter().filter(|(prefix, _)| starts_with(prefix)));
    let Some(length) = matching.iter().map(|(prefix, _)| prefix.split('/').count()).max() else {
        let kinds = BTreeSet::from_iter(paths.iter().filter_map(|(prefix, _)| prefix.split('/').next()));
        return format!("A path such as partition/orders-0/owner starts with {}.", units::alternatives(kinds));
    };
    let longest = matching.iter().filter(|(prefix, _)| prefix.split('/').count() == length);
    let fields = Vec::from_iter(longest.flat_map(|(_, fields)| fields).copied());
    let (start, field) = (parts[..length].join("/"), parts[length..].join("/"));
    match parts[0] {
        "key" if field == "partition" => format!("No record with the key {} has been sent by this time.", parts[1]),
        _ if fields.contains(&field.as_str()) => format!("Check that {start} exists at this time, and has this field."),
        _ => {
            let near = ::suggest::did_you_mean(&field, &fields).map(|hint| hint + " ").unwrap_or_default();
            format!("{near}After {start}/, write {}.", units::alternatives(fields))
        }
    }
}

/// Returns the path that reads `name` from the simulation, or `None` if the value comes from the view instead.
pub fn path(name: &str, scenario: &Scenario) -> Option<String> {
    let lower = name.to_ascii_lowercase();
    let group = scenario.consumers.iter().find_map(|consumer| consumer.configs.get("group.id"));
    match group {
        _ if name.contains('/') => Some(name.to_owned()),
        _ if is_one_of(name, HARMS) => Some(format!("audit/{lower}")),
        Some(group) if is_one_of(name, "members idle") => Some(format!("group/{group}/{lower}")),
        _ => None,
    }
}
