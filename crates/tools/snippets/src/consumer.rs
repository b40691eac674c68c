//! Generates example code for a consumer from its client library's template.

mod templates;

use config_keys::names::AUTO_COMMIT;
use engine::client::libraries::Library;
use engine::scenario::ConsumerSpec;
use engine::snapshot::{ClientProcess, ConsumerSnapshot};
use engine::spelling::Spelled;

use crate::program::{Program, Step, quoted};
use crate::{CodeLine, Language, chosen, comment_sign};

/// The configs whose effective values are listed in a comment below the example code.
const DECIDING: [&str; 3] = ["auto.offset.reset", "isolation.level", "partition.assignment.strategy"];

/// Returns the programming languages in which a consumer's code can be shown, with the default first.
pub fn consumer_languages(spec: &ConsumerSpec) -> Vec<Language> {
    let library = Library::of_consumer(spec.client.as_deref()).id;
    crate::languages(library).into_iter().filter(|language| templates::of(library, *language).is_some()).collect()
}

/// Returns a consumer's example code. The templates only subscribe, process and commit. For a consumer that does more,
/// the result only lists its configs.
pub fn consumer_code(language: Option<Language>, spec: &ConsumerSpec, state: &ConsumerSnapshot) -> Vec<CodeLine> {
    let library = Library::of_consumer(spec.client.as_deref());
    let has_extras = spec.application.poll_ahead.is_some() || spec.application.is_pipeline();
    let is_plain = !spec.subscribe.is_empty() && spec.copy_to.is_none() && !has_extras;
    let has_calls = |template: &&str| !spec.application.stores_offsets() || template.contains("store|");
    let found = chosen(language, library.id)
        .filter(|_| is_plain)
        .and_then(|language| Some((language, templates::of(library.id, language).filter(has_calls)?)));
    let mut program = match found {
        Some((_, template)) => filled(template, spec, library),
        None => settings(spec, library),
    };
    add_defaults(&mut program, comment_sign(found.map(|(language, _)| language)), spec, library);
    program.highlighted(running(state))
}

fn running(state: &ConsumerSnapshot) -> Option<Step> {
    match &state.membership {
        _ if state.process == ClientProcess::Crashed || state.error.is_some() => None,
        Some(member) if member.is_closed => None,
        Some(member) if member.busy_until.is_some() => Some(Step::Process),
        _ => (!state.is_paused).then_some(Step::Poll),
    }
}

fn commits_automatically(spec: &ConsumerSpec) -> bool {
    match spec.configs.get(AUTO_COMMIT) {
        Some(value) => value.eq_ignore_ascii_case("true"),
        None => spec.application.commit.is_none() && !spec.application.is_pipeline(),
    }
}

/// The configs that the application passes to its library.
fn configs(spec: &ConsumerSpec, library: &Library) -> Vec<(String, String)> {
    let mut configs = spec.configs.clone();
    configs.retain(|name, _| name != "group.id" && name != "bootstrap.servers");
    if spec.application.commit.is_some() {
        configs.insert(AUTO_COMMIT.to_owned(), "false".to_owned());
    }
    if spec.application.stores_offsets() && library.is_librdkafka() {
        configs.insert("enable.auto.offset.store".to_owned(), "false".to_owned());
    }
    // The Java client requires an assignor's fully qualified class name, although the simulator does not.
    if let Some(list) = configs.get_mut(DECIDING[2]).filter(|list| library.name == "Java" && !list.contains('.')) {
        let classes = list.split(',').map(|class| format!("org.apache.kafka.clients.consumer.{}", class.trim()));
        *list = Vec::from_iter(classes).join(",");
    }
    configs.into_iter().collect()
}

fn filled(template: &str, spec: &ConsumerSpec, library: &Library) -> Program {
    let group = quoted(spec.configs.get("group.id").map_or("", String::as_str));
    let topics = Vec::from_iter(spec.subscribe.iter().map(|topic| quoted(topic))).join(", ");
    let applies = |tag: &str| match tag {
        "before" | "after" => spec.application.commit.is_some_and(|order| order.text() == tag),
        "store" => spec.application.stores_offsets(),
        "auto" => commits_automatically(spec),
        "manual" => !commits_automatically(spec),
        _ => true,
    };
    let mut program = Program::default();
    for line in template.lines() {
        let (tags, text) = line.split_once('|').unwrap_or(("", line));
        let text = text.replace("$topics", &topics).replace("$group", &group);
        match tags {
            _ if !tags.split(' ').all(applies) => {}
            "config" => {
                for (name, value) in configs(spec, library) {
                    program.lines(&text.replace("$name", &quoted(&name)).replace("$value", &quoted(&value)));
                }
            }
            _ if tags.ends_with("process") => _ = program.step(Step::Process, text),
            _ if tags.ends_with("poll") => _ = program.step(Step::Poll, text),
            _ => _ = program.lines(&text),
        }
    }
    program
}

fn settings(spec: &ConsumerSpec, library: &Library) -> Program {
    let mut program = Program::default();
    program
        .lines(&format!("# Example code is not available for this {} consumer. These are its settings.", library.name));
    let enabled =
        ConsumerSpec { configs: spec.configs.clone(), application: spec.application.clone(), ..Default::default() };
    for (name, value) in enabled.spelled_configs() {
        program.lines(&format!("{name}: {value}"));
    }
    let sources = spec.subscribe.iter().chain(&spec.assign).chain(&spec.pattern).chain(&spec.re2j);
    program.step(Step::Poll, format!("poll {}", Vec::from_iter(sources.map(String::as_str)).join(", ")));
    program.step(Step::Process, "process the records");
    program
}

fn add_defaults(program: &mut Program, sign: &str, spec: &ConsumerSpec, library: &Library) {
    if !spec.configs.contains_key("group.id") {
        return;
    }
    program.lines(&format!("\n{sign} In effect with {}:", library.title()));
    for (name, value) in library.with_consumer_defaults(&spec.configs) {
        if DECIDING.contains(&name.as_str()) {
            program.lines(&format!("{sign}   {name}={value}"));
        }
    }
    let changes_store = spec.application.stores_offsets() || spec.configs.contains_key("enable.auto.offset.store");
    if commits_automatically(spec) && !changes_store {
        program.lines(&format!("{sign}   commits {}", library.commit.summary()));
    }
}
