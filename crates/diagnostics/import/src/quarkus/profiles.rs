//! Decides which properties of a Quarkus application apply.

use std::collections::{BTreeMap, BTreeSet};

use crate::Report;
use crate::disputes::{self, Applied};
use crate::draft::Draft;
use crate::placeholders::{Syntax, Variables};
use crate::settings::Setting;

/// Profiles that can be active at once.
const PROFILES_MAX: usize = 64;
/// The settings that name the active profiles, in falling priority.
const SELECTORS: [&str; 3] = ["QUARKUS_PROFILE", "quarkus.profile", "mp.config.profile"];

/// The profiles and the rest of a name such as `%dev,test.kafka.acks`.
pub(super) fn split(name: &str) -> (Option<&str>, &str) {
    let parts = name.strip_prefix('%').and_then(|name| name.split_once('.'));
    parts.map_or((None, name), |(profiles, rest)| (Some(profiles), rest))
}

/// Unless the user or the files choose a profile, the one that is used is compared with the application's own others.
pub(super) fn applied(all: &[Setting], draft: &mut Draft) -> Applied {
    let (chosen, report) = (&draft.options.profiles, &mut draft.report);
    let lists = all.iter().filter_map(|setting| split(&setting.name).0);
    let mut names: BTreeSet<String> = lists.flat_map(|list| list.split(',')).map(|it| it.trim().to_string()).collect();
    names.iter().for_each(|name| report.origins.add_profile(name));
    if !names.is_empty() || !chosen.is_empty() {
        report.origins.add_profile("prod");
    }
    let profiles = active(all, chosen, report);
    let settings = merged(all.to_vec(), &profiles, report);
    let mut applied = Applied { variables: Variables::new(Syntax::Quarkus, &settings), profiles, settings };
    let (deployments, unused) = (if chosen.is_empty() { &draft.deployments[..] } else { &[] }, &mut Report::default());
    for rival in disputes::deployed(deployments, &names, report) {
        let profiles = active(all, &rival.profiles, unused);
        applied.compare_deployed(&rival, &merged(all.to_vec(), &profiles, unused), false);
    }
    let selector = SELECTORS.iter().find_map(|name| all.iter().rfind(|setting| setting.name == *name));
    if chosen.is_empty() && !selector.is_some_and(|it| applied.variables.is_certain(&it.value)) {
        // Only `quarkus dev` activates this one.
        names.remove("dev");

        for rival in disputes::rivals(names, report) {
            let profiles = active(all, std::slice::from_ref(&rival), unused);
            applied.compare(&rival, &merged(all.to_vec(), &profiles, unused), false);
        }
    }
    applied.record_disputes(report);
    applied
}

/// The settings that apply, each name once and without its profile. A profile's value overrides a general one.
fn merged(settings: Vec<Setting>, active: &[String], report: &mut Report) -> Vec<Setting> {
    let (mut applied, mut unused) = (BTreeMap::<String, (usize, Setting)>::new(), BTreeSet::new());
    for setting in settings {
        let (profiles, name) = split(&setting.name);
        report.dropped.catches(name, &setting.value);
        let Some(rank) = rank(profiles, active) else {
            unused.extend(profiles.map(String::from));
            continue;
        };
        // In YAML, the key `~` holds the value of a name that also has children.
        let name = name.trim_end_matches(".~").to_string();
        if applied.get(&name).is_none_or(|(known, _)| *known <= rank) {
            applied.insert(name.clone(), (rank, Setting { name, ..setting }));
        }
    }
    if !unused.is_empty() || applied.values().any(|(rank, _)| *rank > 0) {
        report
            .note(format!("The Quarkus profile {} is used. Set quarkus.profile to choose another.", active.join(",")));
    }
    report.note_list("These Quarkus profiles are not used", &Vec::from_iter(unused));
    applied.into_values().map(|(_, setting)| setting).collect()
}

/// The priority of a property; `None` if it does not apply.
fn rank(profiles: Option<&str>, active: &[String]) -> Option<usize> {
    let Some(profiles) = profiles else { return Some(0) };
    let index = active.iter().rposition(|name| profiles.split(',').any(|it| it.trim() == name))?;
    Some(2 * index + if profiles.contains(',') { 1 } else { 2 })
}

/// In rising priority. A packaged application runs with `prod`, but if that has no channel, one that has is assumed.
fn active(settings: &[Setting], chosen: &[String], report: &mut Report) -> Vec<String> {
    let variables = Variables::new(Syntax::Quarkus, settings);
    let named = |name: &str| -> Option<Vec<String>> {
        let list = &settings.iter().rfind(|it| it.name == name)?.value;
        let names = || variables.expand(list).split(',').take(PROFILES_MAX).map(|it| it.trim().to_string()).collect();
        (!list.is_empty() && variables.is_complete(list)).then(names)
    };
    let chosen = if chosen.is_empty() { SELECTORS.into_iter().find_map(named) } else { Some(chosen.to_vec()) };
    let chosen = chosen.unwrap_or_else(|| {
        let default = vec!["prod".to_string()];
        let channels = || settings.iter().filter(|it| super::is_about_messaging(&it.name)).map(|it| split(&it.name).0);
        match channels().flatten().find_map(|profiles| profiles.split(',').next()) {
            Some(first) if channels().all(|profiles| rank(profiles, &default).is_none()) => {
                report.note(format!("The Quarkus profile prod has no channel, so {first} is assumed."));
                vec![first.to_string()]
            }
            _ => default,
        }
    });
    let own_parent = chosen.iter().find_map(|name| named(&format!("%{name}.quarkus.config.profile.parent")));
    [own_parent.or_else(|| named("quarkus.config.profile.parent")).unwrap_or_default(), chosen].concat()
}
