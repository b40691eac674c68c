//! Finds each client's library version in the nearest package manifest, and applies the defaults of that version.
//!
//! When a repository is checked, a client's library is marked as unknown if the files do not specify it. The same
//! applies to a producer's library version.

use std::collections::BTreeMap;

use source_code::Role;
use source_code::manifests::{Certainty, Version, is_manifest, old_versions, release};

use crate::draft::Draft;
use crate::origins::{Declaration, LIBRARY, LIBRARY_VERSION, Origin, Owner, Syntax};
use crate::paths;
use crate::sections::{Arrival, Section};

/// librdkafka's aliases for the configs whose defaults have changed between versions.
const ALIASES: [(&str, &str); 3] = [
    ("acks", "request.required.acks"),
    ("retries", "message.send.max.retries"),
    ("linger.ms", "queue.buffering.max.ms"),
];

/// The name prefixes of files that can pin a version but are not read.
const OTHER_BUILD_FILES: [&str; 8] =
    ["setup.py", "setup.cfg", "Dockerfile", "Pipfile", "environment.y", "constraints", "build.sbt", "BUILD"];

pub(super) struct Manifest<'a> {
    pub section: &'a Section,
    pub versions: Vec<Version>,
}

impl Manifest<'_> {
    /// Whether this package manifest applies to `file`. If the user selected the manifest explicitly, it also applies
    /// to pasted text and other files that have no folder.
    fn covers(&self, file: &Section) -> bool {
        let project = match paths::split(self.section.folder()) {
            (parent, "gradle" | "requirements") => parent,
            _ => self.section.folder(),
        };
        paths::is_below(&file.name, project) || self.section.arrival == Arrival::Named && file.folder().is_empty()
    }
}

pub(super) fn apply(manifests: &[Manifest], sections: &[Section], draft: &mut Draft) {
    let Draft { producers, consumers, report, .. } = draft;
    let producers = producers.iter_mut().map(|it| (Owner::Producer(it.name.clone()), &mut it.client, &mut it.configs));
    let consumers = consumers
        .iter_mut()
        .filter_map(|it| Some((Owner::Consumer(it.name.clone()), it.client.as_mut()?, &mut it.configs)));
    let origins = &mut report.origins;
    let has_build = sections.iter().any(is_build_file);
    for (owner, library, configs) in producers.chain(consumers) {
        let Some(Declaration { place, syntax, unseen, .. }) = origins.declaration(&owner).cloned() else { continue };
        let file = sections.iter().find(|section| section.has_line(place.line)).filter(|_| syntax != Syntax::Output);
        let resolved = file.map_or(Err(String::new()), |file| resolve(manifests, file, library));
        let (line, version) = match resolved {
            Ok(found) => found,
            Err(_) if origins.entry(&owner, LIBRARY_VERSION).is_some() => continue,
            Err(cause) => {
                let file = file.filter(|file| has_build || file.arrival == Arrival::Found);
                let is_guessed =
                    origins.origin(&owner, LIBRARY) == Some(&Origin::Assumed) && !matches!(syntax, Syntax::Code(_));
                if is_guessed && file.is_some_and(|file| paths::module(&file.name).is_none()) {
                    origins.record(
                        &owner,
                        LIBRARY,
                        Origin::unknown(place.line, "configs that are valid for several libraries"),
                    );
                }
                let matters = matches!(owner, Owner::Producer(_))
                    && old_versions(library).is_some()
                    && !asks_for_idempotence(configs);
                let origin =
                    if matters && file.is_some() { Origin::unknown(place.line, cause) } else { Origin::Assumed };
                origins.record(&owner, LIBRARY_VERSION, origin);
                continue;
            }
        };
        origins.record_value(&owner, LIBRARY_VERSION, version, Origin::read(line));
        let (release, is_idempotent) = (release(library, version), asks_for_idempotence(configs));
        for (role, name, value) in release.defaults {
            let applies = match owner {
                Owner::Producer(_) => role == Role::Producer && !is_idempotent,
                _ => role == Role::Consumer,
            };
            let mut names = ALIASES.iter().filter(|it| it.0 == name).map(|it| it.1).chain([name]);
            if applies && unseen.is_none() && names.all(|name| origins.entry(&owner, name).is_none()) {
                configs.insert(name.to_string(), value.to_string());
                origins.record(&owner, name, Origin::Default(format!("{library} {version}")));
            }
        }
        *library = release.row.to_string();
    }
}

fn asks_for_idempotence(configs: &BTreeMap<String, String>) -> bool {
    configs.contains_key("transactional.id")
        || configs.get("enable.idempotence").is_some_and(|it| it.eq_ignore_ascii_case("true"))
}

fn is_build_file(section: &Section) -> bool {
    is_manifest(&section.name) || OTHER_BUILD_FILES.iter().any(|name| section.file_name().starts_with(name))
}

/// Returns the line number and version of the dependency on `library`, or the reason why the version is unknown.
fn resolve<'a>(manifests: &'a [Manifest], file: &Section, library: &str) -> Result<(usize, &'a str), String> {
    let covering = manifests.iter().filter(|manifest| manifest.covers(file));
    let all = covering.flat_map(|it| it.versions.iter().map(|version| (it.section, version)));
    let (unresolved, mut resolved): (Vec<_>, Vec<_>) =
        all.filter(|(_, it)| it.library == library).partition(|(_, it)| it.certainty == Certainty::Unresolved);
    // A lock file is more exact than the manifest beside it.
    let rank = |section: &Section| (paths::closeness(&section.name, &file.name), section.name.ends_with(".lock"));
    resolved.sort_by_key(|(section, it)| (rank(section), it.certainty == Certainty::Pinned));
    let (section, nearest) = resolved.pop().ok_or("the version was not found in any manifest")?;
    let is_pinned = nearest.certainty == Certainty::Pinned;
    if let Some((open, _)) = unresolved.first().filter(|_| !is_pinned) {
        return Err(format!("{} uses a version that is defined elsewhere", open.file_name()));
    }
    let disputes = |(other, it): &(&Section, &Version)| {
        let may_win = !is_pinned || it.certainty == Certainty::Pinned && rank(other) == rank(section);
        may_win && !release(library, &it.version).is_like(&release(library, &nearest.version))
    };
    if resolved.iter().any(disputes) {
        return Err("the build files specify different versions".to_owned());
    }
    Ok((section.lines.start + nearest.line, &nearest.version))
}

/// Returns the nearest folder above the file in which there is a package manifest, such as `pom.xml`.
pub(super) fn package<'a>(manifests: &'a [Manifest], section: &Section) -> Option<&'a str> {
    let folders = manifests.iter().map(|manifest| manifest.section.folder());
    folders.filter(|folder| paths::is_below(&section.name, folder)).max_by_key(|folder| folder.len())
}
