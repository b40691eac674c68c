//! Decides which format a config file has, before anything in it is interpreted.

use engine::InputError;

use crate::draft::Draft;
use crate::report::{Report, unreadable};
use crate::settings::{self, Setting};
use crate::{compose, names, plain, properties, spring, unsupported, yaml};

/// Reads the lines that are not tool output. They may hold a tree, in YAML or JSON, and properties beside it.
pub(crate) async fn read(mut lines: Vec<String>, draft: &mut Draft) -> Result<(), InputError> {
    let by_text = unsupported::by_text(&lines).await;
    // What is said about single lines would only mislead if the format is then refused.
    let mut about_lines = Report::default();
    let trees = match yaml::take(&mut lines).await {
        None => Vec::new(),
        Some(yaml) => match yaml::documents(yaml, &mut about_lines).await {
            Ok(trees) => trees,
            Err(error) => return Err(by_text.map_or(error, |format| refuse(format, &mut draft.report))),
        },
    };
    let mut documents = properties::documents(&lines, &mut about_lines).await;
    documents.iter_mut().for_each(|settings| settings::limit(settings, draft));
    let (compose_files, mut trees): (Vec<_>, Vec<_>) = trees.into_iter().partition(compose::is_compose);
    if !compose_files.is_empty() {
        // Variables beside a Compose file are its `.env` file.
        let take = |settings: &mut Vec<Setting>| {
            settings.extract_if(.., |it| compose::is_env_name(&it.name)).collect::<Vec<_>>()
        };
        let env: Vec<Setting> = documents.iter_mut().flat_map(take).collect();
        compose::read(&compose_files, &env, draft).await;
        trees.extend(compose_files.iter().filter_map(spring_part));
    }
    let mut is_unknown_tree = false;
    for tree in &trees {
        let mut settings = Vec::new();
        tree.flatten("", 1, &mut settings);
        settings::limit(&mut settings, draft);
        is_unknown_tree |= is_nested(tree) && !has_kafka_names(&settings);
        documents.push(settings);
    }
    let first_tree = documents.len() - trees.len();
    let by_text = by_text.filter(|_| compose_files.is_empty());
    match recognize(&documents, by_text) {
        Format::Unsupported(format) => return Err(refuse(format, &mut draft.report)),
        Format::Plain if is_unknown_tree => {
            let message = "This YAML or JSON is not a Compose file, a Spring Boot config or a list of Kafka's configs.";
            return Err(unreadable(message.to_string()));
        }
        Format::Plain => {
            // An empty value in a tree is null.
            documents[first_tree..].iter_mut().for_each(|settings| settings.retain(|it| !it.value.is_empty()));
            plain::read(documents.concat(), draft).await;
        }
        Format::Spring { prefix } => {
            documents.iter_mut().flatten().for_each(|setting| setting.name.insert_str(0, prefix));
            read_broker_beside_spring(&mut documents[..first_tree], draft).await;
            spring::read(documents, draft).await;
        }
    }
    about_lines.notes.iter().for_each(|note| draft.report.note(note));
    draft.report.skipped.append(&mut about_lines.skipped);
    Ok(())
}

enum Format {
    /// Kafka's own names.
    Plain,
    /// With what its names lack, if it was copied from the middle of a file.
    Spring {
        prefix: &'static str,
    },
    Unsupported(&'static str),
}

fn recognize(documents: &[Vec<Setting>], by_text: Option<&'static str>) -> Format {
    let names: Vec<&str> = documents.iter().flatten().map(|setting| setting.name.as_str()).collect();
    if let Some(format) = unsupported::on_spring(&names) {
        return Format::Unsupported(format);
    }
    // A Spring application may have any other properties, but its file may also be a part of a manifest.
    if names.iter().any(|name| spring::is_about_kafka(name)) {
        return by_text
            .filter(|it| unsupported::wraps_files(it))
            .map_or(Format::Spring { prefix: "" }, Format::Unsupported);
    }
    match by_text.or_else(|| unsupported::by_names(&names)) {
        Some(format) => Format::Unsupported(format),
        None => spring::missing_prefix(&names).map_or(Format::Plain, |prefix| Format::Spring { prefix }),
    }
}

fn refuse(format: &'static str, report: &mut Report) -> InputError {
    report.unsupported = Some(format);
    unreadable(format!("This looks like {format}, which Logarium does not read."))
}

/// The `application.yml` that was pasted below a Compose file, in the same document.
fn spring_part(tree: &yaml::Node) -> Option<yaml::Node> {
    let entries: Vec<_> = tree.entries().iter().filter(|entry| entry.key.starts_with("spring")).cloned().collect();
    (!entries.is_empty()).then(|| yaml::Node::Map(entries.into()))
}

fn is_nested(tree: &yaml::Node) -> bool {
    let has_keys =
        |node: &yaml::Node| node.entries().iter().any(|it| !it.key.is_empty() || !it.value.entries().is_empty());
    tree.entries().iter().any(|entry| has_keys(&entry.value))
}

/// Whether at least half of the names are Kafka's. A few can match by chance.
fn has_kafka_names(settings: &[Setting]) -> bool {
    2 * settings.iter().filter(|it| names::is_known(&plain::translate(&it.name).0)).count() >= settings.len()
}

/// Takes the configs of a `server.properties` that was pasted together with an application's file.
async fn read_broker_beside_spring(documents: &mut [Vec<Setting>], draft: &mut Draft) {
    for settings in documents {
        if settings.iter().any(|setting| names::ID_NAMES.contains(&setting.name.as_str())) {
            let own = settings.extract_if(.., |setting| names::is_server(&setting.name)).collect();
            plain::read(own, draft).await;
        }
    }
}
