//! Applies Spring profiles: decides which YAML documents and profile files are active, and merges them.

use std::collections::{BTreeMap, BTreeSet};

use slices::pause;

use super::{is_about_kafka, strip};
use crate::disputes::{self, Applied};
use crate::draft::Draft;
use crate::names::{is_variable, letters};
use crate::placeholders::{Syntax, Variables};
use crate::settings::Setting;
use crate::{Report, templates};

/// The maximum length of a profile expression. This also limits its nesting depth.
const EXPRESSION_BYTES_MAX: usize = 256;
/// The maximum number of active profiles.
const PROFILES_MAX: usize = 64;
const ACTIVE: &str = "spring.profiles.active";
const DEFAULT: &str = "default";
const OPERATORS: [char; 5] = ['!', '&', '|', '(', ')'];
const INCLUDE: &str = "spring.profiles.include";
/// The names of production profiles. Their files are assumed to apply if no other profile is activated.
const PRODUCTION: [&str; 4] = ["prod", "production", "prd", "live"];

/// Returns the settings of the active profiles. If the active profile had to be guessed, it is compared with the other
/// profiles. The documents of profile files begin at index `first_profile`.
pub(super) async fn applied(documents: Vec<Vec<Setting>>, first_profile: Option<usize>, draft: &mut Draft) -> Applied {
    let (chosen, report) = (&draft.options.profiles, &mut draft.report);
    let first_profile = first_profile.unwrap_or(documents.len());
    let with_file: Vec<String> = documents[first_profile..].iter().flat_map(|it| conditions(it)).collect();
    let names = names(&documents);
    names.iter().for_each(|name| report.origins.add_profile(name));
    if !names.is_empty() {
        report.origins.add_profile(DEFAULT);
    }
    let profiles = active(&documents, &with_file, chosen, report);
    let settings = merged(documents.clone(), first_profile, &profiles, report).await;
    let has_defaults = documents.iter().flatten().all(|it| strip(&it.name, "spring.cloud.stream").is_none());
    let mut applied = Applied { variables: Variables::new(Syntax::Spring, &settings), profiles, settings };
    let (deployments, unused) = (if chosen.is_empty() { &draft.deployments[..] } else { &[] }, &mut Report::default());
    for rival in disputes::deployed(deployments, &names, report) {
        let profiles = active(&documents, &[], &rival.profiles, unused);
        let theirs = merged(documents.clone(), first_profile, &profiles, unused).await;
        applied.compare_deployed(&rival, &theirs, has_defaults);
    }
    if chosen.is_empty() && !is_activated(&documents, &applied.variables) {
        for rival in disputes::rivals(names, report) {
            let profiles = active(&documents, &[], std::slice::from_ref(&rival), unused);
            let theirs = merged(documents.clone(), first_profile, &profiles, unused).await;
            if !theirs.is_empty() {
                applied.compare(&rival, &theirs, has_defaults);
            }
        }
        // The base settings are often incomplete, so compare only the values that they actually set.
        let profiles = active(&documents, &[], &[DEFAULT.to_string()], unused);
        let general = merged(documents.clone(), first_profile, &profiles, unused).await;
        applied.compare(DEFAULT, &[applied.settings.clone(), general].concat(), has_defaults);
    }
    applied.record_disputes(report);
    let on_platform = documents.iter().filter(|document| needs_platform(document)).flatten();
    let on_platform: Vec<Setting> = applied.settings.iter().chain(on_platform).cloned().collect();
    applied.compare("on-cloud-platform", &on_platform, has_defaults);
    applied
}

/// Returns the profiles and profile groups that the documents mention.
fn names(documents: &[Vec<Setting>]) -> BTreeSet<String> {
    let lists: Vec<String> = documents.iter().flat_map(|document| conditions(document)).collect();
    let named = lists.iter().flat_map(|list| list.split(',')).flat_map(tokens);
    let groups =
        documents.iter().flatten().filter_map(|it| strip(&it.name, "spring.profiles.group")?.split('[').next());
    let is_name = |name: &&str| !name.is_empty() && name.chars().all(crate::lines::is_name_letter);
    named.chain(groups).filter(is_name).take(PROFILES_MAX * PROFILES_MAX).map(String::from).collect()
}

/// Whether the files set the active profiles directly, and not only as the fallback of a placeholder.
fn is_activated(documents: &[Vec<Setting>], variables: &Variables) -> bool {
    let general = documents.iter().filter(|document| conditions(document).is_empty());
    let lists = general.map(|document| items(document, ACTIVE)).rfind(|lists| !lists.is_empty());
    lists.is_some_and(|lists| lists.iter().all(|list| variables.is_certain(list)))
}

/// Merges the active documents. Later documents override earlier ones, and environment variables override all
/// documents. Profile files apply in the order in which their profiles are activated.
async fn merged(
    mut documents: Vec<Vec<Setting>>,
    first_profile: usize,
    active: &[String],
    report: &mut Report,
) -> Vec<Setting> {
    documents[first_profile..].sort_by_cached_key(|document| {
        let conditions = conditions(document);
        active.iter().position(|name| conditions.contains(name)).unwrap_or(active.len())
    });
    documents.retain(|document| !document.is_empty());
    let mut applied = BTreeMap::<String, (usize, Setting)>::new();
    for (index, document) in documents.into_iter().enumerate() {
        let is_used = applies(&document, active);
        match conditions(&document).join(",") {
            _ if needs_platform(&document) => {
                report.note("YAML documents that apply only on a cloud platform are not used.")
            }
            profile if profile.is_empty() => {}
            profile => {
                report.note(format!("The Spring profile {profile} is {}.", if is_used { "used" } else { "not used" }));
            }
        }
        for setting in document {
            pause().await;
            let is_activation =
                ["spring.profiles", "spring.config.activate"].iter().any(|it| strip(&setting.name, it).is_some());
            if !is_used || is_activation {
                report.dropped.catches(&setting.name, &setting.value);
                continue;
            }
            let key = letters(&setting.name);
            match applied.get(&key) {
                Some((_, known)) if is_variable(&known.name) && !is_variable(&setting.name) => continue,
                Some((at, known)) if *at == index && known.value != setting.value => {
                    report.note(format!("{} is set more than once, and the last value is used.", setting.name));
                }
                _ => {}
            }
            applied.insert(key, (index, setting));
        }
    }
    applied.into_values().map(|(_, setting)| setting).collect()
}

/// Removes and returns the locations in `spring.config.import`.
pub(crate) fn take_imports(document: &mut Vec<Setting>) -> Vec<String> {
    const IMPORT: &str = "spring.config.import";
    let lists = items(document, IMPORT);
    document
        .retain(|setting| strip(&setting.name, IMPORT).is_none() || secrets::is_secret(&setting.name, &setting.value));
    lists.iter().flat_map(|list| list.split(',')).take(PROFILES_MAX).map(|it| it.trim().to_string()).collect()
}

/// The settings that decide whether a document applies.
pub(crate) fn activation(document: &[Setting]) -> Vec<Setting> {
    let is_condition = |it: &&Setting| strip(&it.name, "spring.config.activate").is_some();
    document.iter().filter(is_condition).take(PROFILES_MAX).cloned().collect()
}

/// Returns the items of a list property, which is either comma-separated or indexed (`name[0]`).
fn items(settings: &[Setting], name: &str) -> Vec<String> {
    let with = |test: fn(&str) -> bool| settings.iter().filter(move |it| strip(&it.name, name).is_some_and(test));
    let lines = with(str::is_empty).next_back().into_iter().chain(with(|rest| rest.starts_with('[')));
    lines.map(|setting| setting.value.clone()).filter(|value| !value.is_empty()).collect()
}

/// The profile expressions of a document. Before version 2.4, Spring Boot had them in `spring.profiles`.
fn conditions(document: &[Setting]) -> Vec<String> {
    [items(document, "spring.config.activate.on-profile"), items(document, "spring.profiles")].concat()
}

fn needs_platform(document: &[Setting]) -> bool {
    items(document, "spring.config.activate.on-cloud-platform").iter().any(|name| letters(name) != "none")
}

fn applies(document: &[Setting], active: &[String]) -> bool {
    let conditions = conditions(document);
    let mut expressions = conditions.iter().flat_map(|list| list.split(','));
    !needs_platform(document) && (conditions.is_empty() || expressions.any(|it| holds(it, active) == Some(true)))
}

/// Returns the active profiles, in order. If the files activate none, this assumes a production profile that has its
/// own file (`with_file`). If there is no such profile and the base files have no Kafka settings, it assumes the first
/// profile with Kafka settings.
fn active(documents: &[Vec<Setting>], with_file: &[String], chosen: &[String], report: &mut Report) -> Vec<String> {
    let general: Vec<&[Setting]> = documents.iter().map(Vec::as_slice).filter(|it| conditions(it).is_empty()).collect();
    let variables = Variables::new(Syntax::Spring, &general.concat());
    let named = |name: &str| -> Vec<String> {
        let mut written = general.iter().map(|document| items(document, name)).filter(|list| !list.is_empty());
        // The `spring.profiles.include` lists are combined. For any other property, only the last list applies.
        let lists: Vec<String> =
            if name == INCLUDE { written.flatten().collect() } else { written.next_back().unwrap_or_default() };
        // Ignore a list that depends on an unset variable.
        let lists = lists.into_iter().filter(|list| variables.is_complete(list));
        let lists: Vec<String> = lists.map(|list| variables.expand(&list)).collect();
        let names = lists.iter().flat_map(|list| list.split(',')).map(str::trim);
        // Maven replaces `@name@` when it builds the application.
        names.filter(|name| !name.is_empty() && templates::cause(name).is_none()).map(String::from).collect()
    };
    let with_groups = |mut open: Vec<String>| {
        let mut active: Vec<String> = Vec::new();
        open.reverse();
        while let Some(name) = open.pop().filter(|_| active.len() < PROFILES_MAX) {
            if !active.contains(&name) {
                open.extend(named(&format!("spring.profiles.group.{}", name.to_lowercase())).into_iter().rev());
                active.push(name);
            }
        }
        active
    };
    let chosen = [named(INCLUDE), if chosen.is_empty() { named(ACTIVE) } else { chosen.to_vec() }].concat();
    if !chosen.is_empty() {
        return with_groups(chosen);
    }
    let defaults = Some(named("spring.profiles.default")).filter(|names| !names.is_empty());
    let production = with_file.iter().map(String::as_str).find(|name| defaults.is_none() && PRODUCTION.contains(name));
    let active = with_groups(defaults.unwrap_or_else(|| vec![DEFAULT.to_string()]));
    let about_kafka = || documents.iter().filter(|document| document.iter().any(|it| is_about_kafka(&it.name)));
    let conditions = about_kafka().flat_map(|document| conditions(document)).next().unwrap_or_default();
    let first = tokens(conditions.split(',').next().unwrap_or_default()).into_iter().find(|token| *token != "(");
    match production.or(first.filter(|_| !about_kafka().any(|document| applies(document, &active)))) {
        Some(name) => {
            report.note(format!("The file does not say which Spring profile is active, so {name} is assumed."));
            with_groups(vec![name.to_string()])
        }
        None => active,
    }
}

fn tokens(expression: &str) -> Vec<&str> {
    let parts = expression.split_inclusive(OPERATORS).flat_map(|part| {
        let (name, operator) = part.split_at(part.trim_end_matches(OPERATORS).len());
        [name.trim(), operator]
    });
    parts.filter(|token| !token.is_empty()).collect()
}

/// Evaluates an expression such as `live & !(eu | us)`. `None` if it is malformed.
fn holds(expression: &str, active: &[String]) -> Option<bool> {
    let tokens = tokens(Some(expression).filter(|it| it.len() <= EXPRESSION_BYTES_MAX)?);
    let (value, rest) = chain(&tokens, active)?;
    rest.is_empty().then_some(value)
}

/// Evaluates a chain such as `a & b & c`, and also returns the remaining tokens. Spring requires parentheses to mix `&`
/// and `|`.
fn chain<'a>(tokens: &'a [&'a str], active: &[String]) -> Option<(bool, &'a [&'a str])> {
    let (mut value, mut rest) = operand(tokens, active)?;
    let operator = rest.first().copied().filter(|token| ["&", "|"].contains(token));
    while operator.is_some() && rest.first().copied() == operator {
        let (next, after) = operand(&rest[1..], active)?;
        (value, rest) = (if operator == Some("&") { value && next } else { value || next }, after);
    }
    Some((value, rest))
}

fn operand<'a>(tokens: &'a [&'a str], active: &[String]) -> Option<(bool, &'a [&'a str])> {
    match tokens.split_first()? {
        (&"!", rest) => operand(rest, active).map(|(value, rest)| (!value, rest)),
        (&"(", rest) => chain(rest, active).and_then(|(value, rest)| Some((value, rest.strip_prefix(&[")"])?))),
        (&("&" | "|" | ")"), _) => None,
        (name, rest) => Some((active.iter().any(|it| it == name), rest)),
    }
}
