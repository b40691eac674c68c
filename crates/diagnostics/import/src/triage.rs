//! Removes code, package manifests, docs and scripts from the input before configs and tool output are parsed.
//! Tool output is what Kafka's command-line tools print, such as `kafka-topics.sh --describe`.

use engine::InputError;
use slices::pause;
use source_code::manifests;

use crate::code::{self, Code};
use crate::report::Report;
use crate::sections::{Arrival, Section};
use crate::{clues, deployments, paths, statuses, unsupported};

/// Extracts code, manifests, docs and scripts, and clears their `lines`. `written` contains the original lines.
pub(crate) async fn take<'a>(
    written: &[&str],
    lines: &mut [String],
    sections: &'a [Section],
    report: &mut Report,
) -> (Code<'a>, Vec<InputError>) {
    let (mut code, mut refusals) = (Code::among(written, sections).await, Vec::new());
    let has_text = |section: &Section| written[section.lines.clone()].iter().any(|line| !line.trim().is_empty());
    let is_only_docs = sections.iter().filter(|it| has_text(it)).all(|it| paths::is_documentation(&it.name));
    for section in sections {
        pause().await;
        let (path, own, lines) = (&section.name, &written[section.lines.clone()], &mut lines[section.lines.clone()]);
        let script = (paths::is_script(path) && !section.is_alone).then_some("a script");
        match (&section.arrival, paths::other_language(&paths::extension(path)).or(script)) {
            (Arrival::Skipped(cause), _) if !has_text(section) => statuses::skip(section, cause, report),
            (Arrival::Unread { sides, cause }, _) => statuses::refuse(section, sides, cause, report),
            _ if !has_text(section) || paths::answers_folder(path).is_some() => {}
            _ if paths::is_documentation(path) && !is_only_docs => statuses::skip(section, "documentation", report),
            _ if manifests::is_manifest(path) && !section.is_alone => code.add_manifest(section, own, report),
            (Arrival::Found, _) if only_activates_profiles(path, own) => statuses::read(section, report),
            (_, Some(format)) => {
                refusals.push(unsupported::refuse(format, section, &clues::of_file(path, own), report));
            }
            _ => {
                statuses::read(section, report);
                for snippet in code::snippets(path, own) {
                    snippet.indices().for_each(|index| lines[index].clear());
                    refusals.extend(code.add_snippet(section, &snippet, report));
                }
                continue;
            }
        }
        lines.fill(String::new());
    }
    code.link(report).await;
    (code, refusals)
}

fn only_activates_profiles(path: &str, lines: &[&str]) -> bool {
    let is_config = paths::has_extension(path, &["properties", "yml", "yaml"]);
    let may_configure =
        || paths::holds_variables(path) || is_config && lines.iter().any(|it| clues::mentions_kafka(it));
    !deployments::of_file(path, lines).is_empty() && !may_configure() && clues::of_file(path, lines).is_empty()
}
