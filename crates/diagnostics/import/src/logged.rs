//! Reads the blocks headed `ProducerConfig values:` and the like, which Kafka's Java programs log when they start.

use slices::pause;

use crate::brokers;
use crate::clients::{self, Application};
use crate::draft::{Draft, Node};
use crate::lines::is_name_letter;
use crate::names::{self, Config, Role};
use crate::origins::{Origin, Syntax};
use crate::settings::{self, Setting};
use crate::versions::Version;

const HEADING_END: &str = "Config values:";

struct Block {
    /// The name of the class, without `Config`.
    class: String,
    settings: Vec<Setting>,
    /// The release that the program logs after the block.
    version: Option<Version>,
}

pub(crate) async fn read(lines: &mut [String], draft: &mut Draft) {
    let (mut nodes, mut others) = (Vec::new(), Vec::new());
    for Block { class, mut settings, version } in take_blocks(lines).await {
        pause().await;
        let role = match class.as_str() {
            "Producer" => Some(Role::Producer),
            "Consumer" => Some(Role::Consumer),
            "Kafka" => None,
            _ => {
                others.push(format!("{class}Config"));
                continue;
            }
        };
        settings::limit(&mut settings, draft);
        let mut configs = Vec::new();
        for Setting { line, name, value } in settings {
            pause().await;
            let value = value.trim_start_matches("class ").trim_matches(['[', ']']);
            let value = (!value.is_empty() && value != "null").then(|| value.to_string());
            configs.push(Config { role, ..Config::new(line, name, value, &mut draft.report) });
        }
        match role {
            _ if configs.is_empty() => {}
            None => {
                draft.version.add_release(version);
                nodes.push(Node::new(configs, Syntax::Output));
            }
            Some(_) => {
                // All configs are logged, in alphabetical order. Those that decide delivery lie between these.
                let first = if role == Some(Role::Producer) { "acks" } else { "auto.offset.reset" };
                let is_whole = configs.iter().any(|config| config.name == first)
                    && configs.iter().any(|config| config.name.as_str() >= "retries");
                let unseen = (!is_whole).then(|| Origin::unknown(configs[0].line, "the log is cut off"));
                let application = Application {
                    java_source: Some(clients::JAVA_SOURCE),
                    syntax: Some(Syntax::Output),
                    unseen,
                    ..Application::default()
                };
                clients::add(configs, application, draft);
            }
        }
    }
    brokers::add(nodes, brokers::SOURCE, draft).await;
    others.dedup();
    if !others.is_empty() {
        let others = crate::report::list(others);
        draft.leave_out(format!("These logged configs do not belong to a producer, a consumer or a broker: {others}."));
    }
}

async fn take_blocks(lines: &mut [String]) -> Vec<Block> {
    let (mut blocks, mut is_open) = (Vec::<Block>::new(), false);
    for (number, line) in (1..).zip(lines) {
        pause().await;
        if let Some((block, (_, version))) = blocks.last_mut().zip(line.split_once("Kafka version: ")) {
            block.version = block.version.or_else(|| Version::of_release(version));
        }
        if let Some((before, rest)) = line.split_once(HEADING_END).filter(|it| it.0.ends_with(char::is_alphabetic)) {
            let class = before.rsplit(|letter: char| !letter.is_ascii_alphanumeric()).next().unwrap_or_default();
            // A log in JSON has the whole block in one line.
            let rest = rest.replace("\\t", " ").replace("\\r", "");
            let settings = rest.split("\\n").flat_map(|part| pairs(part, number)).collect();
            blocks.push(Block { class: class.to_string(), settings, version: None });
            is_open = true;
        } else if let Some(block) = blocks.last_mut().filter(|_| is_open && !line.is_empty()) {
            let pairs = pairs(line, number);
            // Each line may start with a timestamp. A broker ends its block with the name of its logger.
            let is_entry = |it: &Setting| {
                line.trim_start().starts_with(&it.name) || it.name.contains('.') || names::is_known(&it.name)
            };
            is_open = pairs.first().is_some_and(is_entry);
            if is_open {
                block.settings.extend(pairs);
            } else if !line.trim_start().starts_with('(') {
                continue;
            }
        } else {
            continue;
        }
        line.clear();
    }
    blocks
}

/// Reads `a = 1`, and `a = 1 b = [2, 3]` from a block that has lost its line breaks.
fn pairs(text: &str, line: usize) -> Vec<Setting> {
    let mut settings = Vec::<Setting>::new();
    let mut words = text.split_whitespace().peekable();
    while let Some(word) = words.next() {
        if word.chars().all(is_name_letter) && words.next_if_eq(&"=").is_some() {
            settings.push(Setting { line, name: word.to_string(), value: String::new() });
        } else if let Some(Setting { value, .. }) = settings.last_mut() {
            value.extend([if value.is_empty() { "" } else { " " }, word]);
        }
    }
    settings
}
