//! Reads config files, and decides whether each is a broker's or a client's.

use crate::draft::Draft;
use crate::lines::{is_command, is_name_letter};
use crate::names::{self, Config};
use crate::reading::pause;
use crate::{Report, brokers, clients, yaml};
use console::properties::entries;

/// Configs that are read from one text.
const SETTINGS_MAX: usize = 5_000;

/// A name and a value as they are written.
#[derive(Clone, Debug)]
pub(crate) struct Setting {
    pub line: usize,
    pub name: String,
    pub value: String,
}

pub(crate) async fn read(lines: &[String], draft: &mut Draft) {
    let files = match yaml::is_yaml(lines) {
        true => vec![active_profile(yaml::documents(lines, &mut draft.report).await, &mut draft.report)],
        false => properties(lines, &mut draft.report).await,
    };
    let mut room = SETTINGS_MAX;
    for mut settings in files {
        if let Some(first) = settings.get(room) {
            draft
                .report
                .note(format!("Only {SETTINGS_MAX} configs are read. Those from line {} on are not.", first.line));
        }
        settings.truncate(room);
        room -= settings.len();
        let (client, broker) = split(names::resolve(settings, &mut draft.report).await);
        brokers::add(broker, draft).await;
        clients::add(client, draft);
    }
}

/// The settings of a properties file. The list of values that a client or broker logs at startup is a file of its own.
async fn properties(lines: &[String], report: &mut Report) -> Vec<Vec<Setting>> {
    let (mut files, mut settings) = (Vec::new(), Vec::new());
    let mut is_logged = false;
    for entry in entries(&lines.join("\n")) {
        pause().await;
        let (line, text) = (*entry.lines.start(), entry.text);
        let is_name = entry.name.chars().all(|letter| is_name_letter(letter) || "[]".contains(letter));
        // Java also takes a space as the separator, but so does any sentence.
        let is_word = !entry.name.contains('.') && !names::is_client(&entry.name);
        let is_prose =
            !text.contains(['=', ':']) && (is_word || entry.value.as_ref().is_some_and(|it| it.contains(' ')));
        match entry.value {
            _ if text.ends_with("Config values:") => {
                files.push(std::mem::take(&mut settings));
                is_logged = true;
            }
            _ if is_command(text) && !secrets::is_secret_name(&entry.name) => {
                report.skip(
                    line,
                    text,
                    "This is a command, and only its output is read. Commands run in the terminal.",
                );
            }
            Some(value) if secrets::is_secret(&entry.name, &value) && !(is_logged && value == "null") => {
                settings.push(Setting { line, name: entry.name, value });
            }
            Some(value) if is_logged && is_name => {
                let value = value.trim_start_matches("class ").trim_matches(['[', ']']).to_string();
                if !value.is_empty() && value != "null" {
                    settings.push(Setting { line, name: entry.name, value });
                }
            }
            Some(value) if is_name && !is_prose => {
                let value = bare(&entry.name, &value, report);
                settings.push(Setting { line, name: entry.name, value });
            }
            _ => report.skip(line, text, "This is neither output of a Kafka tool nor a config."),
        }
    }
    files.push(settings);
    files
}

/// Removes a comment and quotes. Java would take both as part of the value, but that is never what was meant.
fn bare(name: &str, value: &str, report: &mut Report) -> String {
    let code = [" #", "\t#"].iter().filter_map(|mark| value.find(mark)).min().map_or(value, |end| value[..end].trim());
    if code != value {
        report.note(format!("The comment after {name} was removed. Java would read it as part of the value."));
    }
    let unquoted = ['"', '\''].iter().find_map(|quote| code.strip_prefix(*quote)?.strip_suffix(*quote));
    unquoted.unwrap_or(code).to_string()
}

/// Joins the documents that apply without a Spring profile or under an active one. If none of them is about Kafka, the
/// first profile that is about Kafka is used.
fn active_profile(documents: Vec<Vec<Setting>>, report: &mut Report) -> Vec<Setting> {
    let value = |settings: &[Setting], names: &[&str]| {
        settings.iter().find(|setting| names.contains(&setting.name.as_str())).map(|setting| setting.value.clone())
    };
    let has_kafka = |settings: &[Setting]| settings.iter().any(|setting| setting.name.contains("kafka"));
    let mut joined: Vec<Setting> = Vec::new();
    for settings in documents {
        if let Some(profile) = value(&settings, &["spring.config.activate.on-profile", "spring.profiles"]) {
            let active = value(&joined, &["spring.profiles.active"]).unwrap_or_default();
            let is_used = !has_kafka(&joined) || active.split(',').any(|name| name.trim() == profile);
            report.note(format!("The Spring profile {profile} is {}.", if is_used { "used" } else { "not used" }));
            if !is_used {
                continue;
            }
        }
        joined.extend(settings);
    }
    joined
}

/// Splits a file into client configs and broker configs. Many names exist on both sides, so those that exist on only
/// one decide for the whole file, unless it has both a broker id and bootstrap servers.
fn split(configs: Vec<Config>) -> (Vec<Config>, Vec<Config>) {
    let has = |names: &[&str]| configs.iter().any(|config| names.contains(&config.name.as_str()));
    if has(&brokers::ID_NAMES) && has(&["bootstrap.servers"]) {
        return configs.into_iter().partition(Config::is_client_only);
    }
    let client_count = configs.iter().filter(|config| config.is_client_only()).count();
    let broker_count = configs.iter().filter(|config| config.is_broker_only()).count();
    if client_count > broker_count || has(&["bootstrap.servers"]) {
        (configs, Vec::new())
    } else {
        (Vec::new(), configs)
    }
}
