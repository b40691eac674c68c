//! Merges the config files of one Spring Boot or Quarkus application. Later documents override earlier documents.
//!
//! The order follows "Externalized Configuration" in Spring Boot's reference.

use super::Parsed;
use crate::compose::Container;
use crate::draft::Draft;
use crate::sections::Section;
use crate::settings::Setting;
use crate::{Report, quarkus, spring};

/// Returns one merged file for each application, plus the files that belong to no application.
pub(super) fn join<'a>(mut files: Vec<Parsed<'a>>, draft: &mut Draft) -> Vec<Parsed<'a>> {
    add_imports(&mut files, &mut draft.report);
    files.iter().filter_map(|file| file.section.profile()).for_each(|name| draft.report.origins.add_profile(name));
    let chosen = &draft.options.profiles;
    files.sort_by_key(|file| file.section.profile().is_some());
    let mut joined = Vec::new();
    while !files.is_empty() {
        let first = files.remove(0);
        // A profile file counts as a whole application if there is no base file.
        if first.section.profile().is_some_and(|name| !chosen.is_empty() && chosen.iter().all(|it| it != name)) {
            continue;
        }
        let mut parts: Vec<Parsed<'a>> = files.extract_if(.., |other| belongs_to(other, &first)).collect();
        parts.insert(0, first);
        let is_quarkus = parts.iter().flat_map(settings).any(|setting| quarkus::is_own(&setting.name));
        parts.sort_by_key(|part| precedence(part.section, is_quarkus));
        let mut file = parts.remove(0);
        for mut part in parts {
            if let Some(profile) = part.section.profile() {
                file.first_profile.get_or_insert(file.documents.len());
                restrict(&mut part, profile, is_quarkus);
            }
            append(&mut file, part);
        }
        joined.push(file);
    }
    joined
}

/// Whether two files belong to the same application. Paths are not enough, because a browser may omit folder names. So
/// the files must also be for the same framework.
fn belongs_to(part: &Parsed, file: &Parsed) -> bool {
    let differ = |left: &Parsed, right: &Parsed| {
        is_spring(left) && settings(right).iter().any(|it| quarkus::is_about_messaging(&it.name))
    };
    part.section.is_part_of(file.section) && !differ(part, file) && !differ(file, part)
}

fn is_spring(file: &Parsed) -> bool {
    settings(file).iter().any(|it| spring::is_about_kafka(&it.name))
}

/// Returns a file's sort key. Properties override YAML in Spring Boot, but Quarkus uses the opposite order (see its
/// guide "YAML configuration").
fn precedence(section: &Section, is_quarkus: bool) -> (bool, bool, Option<usize>) {
    let endings = if is_quarkus { [".properties", ".yml", ".yaml"] } else { [".yaml", ".yml", ".properties"] };
    let format = endings.into_iter().position(|ending| section.name.ends_with(ending));
    (section.profile().is_some(), section.is_in_config_folder(), format)
}

fn settings<'a>(file: &'a Parsed<'_>) -> Vec<&'a Setting> {
    file.documents.iter().flatten().collect()
}

fn append(file: &mut Parsed, mut other: Parsed) {
    file.documents.append(&mut other.documents);
    file.about_lines.append(other.about_lines);
}

/// Makes a file such as `application-prod.yml` apply only with its profile.
fn restrict(file: &mut Parsed, profile: &str, is_quarkus: bool) {
    let line = file.section.lines.start;
    for settings in file.documents.iter_mut().filter(|settings| !settings.is_empty()) {
        if is_quarkus {
            let general = settings.iter_mut().filter(|it| !it.name.starts_with('%'));
            general.for_each(|it| it.name = format!("%{profile}.{}", it.name));
        } else {
            let name = "spring.config.activate.on-profile".to_string();
            settings.push(Setting { line, name, value: profile.to_string() });
        }
    }
}

/// Inserts each file from `spring.config.import` directly after the document that imports it.
fn add_imports(files: &mut Vec<Parsed>, report: &mut Report) {
    let mut index = 0;
    while index < files.len() {
        let mut at = 0;
        while let Some(document) = files[index].documents.get_mut(at) {
            let import = document.iter().find(|it| spring::strip(&it.name, "spring.config.import").is_some());
            let line = import.map_or(1, |setting| setting.line);
            let (locations, conditions) = (spring::take_imports(document), spring::activation(document));
            at += 1;
            for location in locations.iter().rev() {
                let Some(found) = find_import(files, index, location) else {
                    report.note(
                        "spring.config.import refers to a source that is not read. That source may override any \
                             config.",
                    );
                    files[index].documents[at - 1].push(spring::unread::import(line, location));
                    continue;
                };
                let mut imported = files.remove(found);
                index -= usize::from(found < index);
                imported.documents.retain(|settings| !settings.is_empty());
                for settings in imported.documents.iter_mut().filter(|it| spring::activation(it).is_empty()) {
                    settings.extend(conditions.iter().cloned());
                }
                imported.documents.extend(files[index].documents.split_off(at));
                append(&mut files[index], imported);
            }
        }
        index += 1;
    }
}

/// Finds an imported file by name. If several files match, returns the file that is closest to the importing file.
fn find_import(files: &[Parsed], importer: usize, location: &str) -> Option<usize> {
    let name = location.rsplit([':', '/']).next()?.split('[').next().filter(|name| !name.is_empty())?;
    let path = |at: usize| files[at].section.name.bytes();
    let named = (0..files.len()).filter(|at| *at != importer && files[*at].section.file_name() == name);
    named.max_by_key(|at| path(*at).zip(path(importer)).take_while(|(left, right)| left == right).count())
}

/// Adds the variables of each Compose service to its Spring application, and returns the unmatched services.
pub(super) fn add_variables(
    files: &mut [Parsed],
    mut containers: Vec<Container>,
    report: &mut Report,
) -> Vec<Container> {
    let applications: Vec<_> = files.iter_mut().filter(|file| is_spring(file)).collect();
    let unproven = Vec::from_iter(containers.extract_if(.., |it| it.properties.is_empty()));
    let is_only_pair = applications.len() == 1 && containers.len() == 1;
    for file in applications {
        let own = settings(file);
        let is_named = |name: &str| {
            file.section.name.split(['/', '\\']).any(|folder| folder == name)
                || own.iter().any(|it| it.name == "spring.application.name" && it.value == name)
        };
        let proven =
            containers.iter().position(|it| is_only_pair || is_named(&it.name)).map(|at| containers.remove(at));
        let likely = || unproven.iter().find(|it| is_named(&it.name) || it.is_built_from(&file.section.name)).cloned();
        let Some(Container { name, mut properties, mut variables, unread, .. }) = proven.or_else(likely) else {
            if !containers.is_empty() {
                report.note(
                    file.section.about(
                        "No Compose service has this application's name, so no environment variables are applied.",
                    ),
                );
            }
            continue;
        };
        variables.retain(|variable| own.iter().any(|it| it.value.contains(&variable.name)));
        properties.append(&mut variables);
        properties.extend(unread.map(|(line, source)| spring::unread::properties(line, &source)));
        report.note(file.section.about(&format!("The service {name} is assumed to run this application.")));
        file.documents.push(properties);
    }
    containers
}
