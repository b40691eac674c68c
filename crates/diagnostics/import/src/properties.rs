//! Reads the settings of a Java properties file, or of a list of environment variables.

use kafka_tools::properties::entries;
use slices::pause;

use crate::Report;
use crate::lines::{is_command, is_name_letter};
use crate::names::{self, letters};
use crate::settings::Setting;
use crate::{deciding, quarkus, spring};

/// Configs that one line is split into. The rest stays in the last value.
const CONFIGS_PER_LINE_MAX: usize = 128;

/// The settings of each document. Only Spring Boot gives a meaning to the lines `#---` that separate them.
pub(crate) async fn documents(lines: &[String], report: &mut Report) -> Vec<Vec<Setting>> {
    let (mut documents, mut settings) = (Vec::new(), Vec::new());
    let mut separators = (0..lines.len()).filter(|index| is_separator(lines, *index)).peekable();
    for entry in entries(&lines.join("\n")) {
        pause().await;
        let (line, text) = (*entry.lines.start(), entry.text);
        while separators.next_if(|index| *index < line).is_some() {
            documents.push(std::mem::take(&mut settings));
        }
        // Other programs have more characters in their names, by which they are recognized.
        let is_name = entry.name.chars().all(|letter| is_name_letter(letter) || "[]%>".contains(letter))
            || quarkus::is_own(&entry.name);
        // Java also takes a space as the separator, but so does any sentence.
        let is_word = !entry.name.contains('.') && !names::is_client(&entry.name);
        let is_prose =
            !text.contains(['=', ':']) && (is_word || entry.value.as_ref().is_some_and(|it| it.contains(' ')));
        match entry.value {
            _ if is_command(text) && !secrets::is_secret_name(&entry.name) => {
                let reason = "This is a command, and only its output is read. Commands run in the terminal.";
                report.skip(line, text, reason);
                deciding::mention_line(line, text, false, report);
            }
            Some(value) if secrets::is_secret(&entry.name, &value) => {
                settings.push(Setting { line, name: entry.name, value: secrets::HIDDEN.to_string() });
            }
            Some(value) if is_name && !is_prose => {
                for (name, value) in split_line(entry.name, &value, report) {
                    // A sentence such as `We use acks=1` is a property too.
                    if !name.contains(['.', '_']) && !names::is_known(&name) {
                        deciding::mention_line(line, &format!("{name} {value}"), false, report);
                    }
                    let value = meant(&name, value, report);
                    settings.push(Setting { line, name, value });
                }
            }
            _ => {
                report.skip(line, text, "This line is neither a config nor the output of a Kafka tool.");
                deciding::mention_line(line, text, false, report);
            }
        }
    }
    documents.push(settings);
    documents
}

/// Splits `acks=1, retries=3`, as people write it in a message. Only one of Kafka's names starts another config,
/// because a value may have commas and equals signs of its own.
fn split_line(mut name: String, value: &str, report: &mut Report) -> Vec<(String, String)> {
    const SEPARATORS: [char; 4] = [',', ';', ' ', '\t'];
    let is_config = |name: &str| names::is_known(name) || spring::is_about_kafka(name);
    let (mut pairs, mut start) = (Vec::new(), 0);
    let code = value.split('#').next().filter(|code| code.contains('=') && is_config(&name)).unwrap_or_default();
    for (at, _) in code.match_indices('=').take(CONFIGS_PER_LINE_MAX) {
        if let Some((before, next)) = code[start..at].trim_end().rsplit_once(SEPARATORS)
            && is_config(next)
        {
            let before = before.trim_end_matches(" and").trim_matches(SEPARATORS);
            pairs.push((std::mem::replace(&mut name, next.to_string()), before.to_string()));
            start = at + 1;
        }
    }
    if pairs.is_empty() {
        return vec![(name, value.to_string())];
    }
    report.note("Several configs on one line are read separately. In a properties file, each needs its own line.");
    pairs.push((name, value[start..].trim_matches(SEPARATORS).to_string()));
    pairs
}

/// After a comment line with the same mark, the dashes are a part of that comment.
fn is_separator(lines: &[String], index: usize) -> bool {
    let follows_comment = |mark| index > 0 && lines[index - 1].trim_start().starts_with(mark);
    ['#', '!'].into_iter().any(|mark| lines[index].strip_prefix(mark) == Some("---") && !follows_comment(mark))
}

/// In Java, quotes and a comment after a value are part of it. They stay in a value that may be any text. Kafka would
/// refuse any other value with them, so there they are removed. A shell removes both from a variable.
fn meant(name: &str, value: String, report: &mut Report) -> String {
    let end = [" #", "\t#"].iter().filter_map(|mark| value.find(mark)).min();
    let code = end.map_or(value.as_str(), |end| value[..end].trim());
    // A list that was copied from code keeps its commas.
    if let Some(item) = code.strip_suffix([',', ';']).filter(|_| deciding::behind(name).is_some()) {
        report.note(format!("The punctuation after the value of {name} is ignored."));
        return item.trim_matches(['"', '\'', ' ']).to_string();
    }
    let bare = ['"', '\''].iter().find_map(|quote| code.strip_prefix(*quote)?.strip_suffix(*quote)).unwrap_or(code);
    if bare == value || names::is_variable(name) {
        return bare.to_string();
    }
    let what = if bare == code { "a comment after a value" } else { "quotes" };
    let is_free_text = ["groupid", "clientid", "instanceid", "transactionalid", "idprefix", "rack"]
        .iter()
        .any(|ending| letters(name).ends_with(ending));
    if is_free_text {
        report.note(format!("Java reads {what} as part of the value. The simulation does the same for {name}."));
        return value;
    }
    report.note(format!("Java reads {what} as part of the value. For {name}, only the bare value is used."));
    bare.to_string()
}
