//! Applies the configs of one or more `server.properties` files, or of a topic.

use engine::client::configs::{broker_definitions, topic_definitions, validate_broker};

use crate::draft::{Draft, broker_id};
use crate::names::{Config, is_client, is_in};
use crate::reading::pause;

pub(crate) const ID_NAMES: [&str; 2] = ["node.id", "broker.id"];

/// The topic that gets configs which only topics have.
const TOPIC: &str = "pasted";

/// Beginnings of names about hosts, roles and directories.
const ABOUT_HOSTS: [&str; 11] = [
    "process.roles",
    "listeners",
    "listener.name.",
    "listener.security.",
    "advertised.",
    "inter.broker.listener.",
    "controller.listener.",
    "controller.quorum.",
    "log.dir",
    "metadata.log.dir",
    "zookeeper.",
];

pub(crate) fn is_about_host(name: &str) -> bool {
    ABOUT_HOSTS.iter().any(|start| name.starts_with(start))
}

pub(crate) async fn add(configs: Vec<Config>, draft: &mut Draft) {
    let is_topic_config = |config: &Config| is_in(topic_definitions(), &config.name);
    let is_broker_config = |config: &Config| is_in(broker_definitions(), &config.name);
    let is_topic_file = configs.iter().any(|config| is_topic_config(config) && !is_broker_config(config))
        && !configs.iter().any(|config| is_broker_config(config) && !is_topic_config(config));
    let files = split_files(configs);
    let mut ignored = Vec::new();
    for file in &files {
        let id = id_of(file);
        for config in file {
            pause().await;
            let (name, Some(value)) = (config.name.as_str(), &config.value) else { continue };
            let is_shared = |other: &Vec<Config>| other.iter().any(|it| it.name == name && it.value == config.value);
            let result = if is_about_host(name) {
                ignored.extend((!ignored.contains(&config.name)).then(|| config.name.clone()));
                Ok(())
            } else if is_topic_config(config) && (is_topic_file || !is_broker_config(config)) {
                draft.set_topic_config(TOPIC, name, value).inspect(|()| {
                    draft.report.found("A topic config");
                    draft.report.note(format!("The topic configs are applied to a topic called {TOPIC}."));
                })
            } else {
                let is_own = name == "broker.rack" || !files.iter().all(is_shared);
                let broker = is_own.then(|| id.unwrap_or(1));
                set(broker, name, value, draft).inspect(|()| draft.report.found("A broker config"))
            };
            if let Err(reason) = result {
                config.skip(reason, &mut draft.report);
            }
        }
    }
    draft.report.note_list("Hosts, roles and directories are not simulated, so these configs are left out", &ignored);
}

/// Sets a config of one broker, or of all.
pub(crate) fn set(broker: Option<u32>, name: &str, value: &str, draft: &mut Draft) -> Result<(), String> {
    if draft.report.dropped.catches(name, value) {
        return Ok(());
    }
    if ID_NAMES.contains(&name) {
        draft.broker(broker_id(value).ok_or(format!("{name} must be a number, 0 or greater."))?);
        return Ok(());
    }
    if !is_in(broker_definitions(), name) {
        return Err(match is_client(name) {
            true => format!("{name} is a client config, but the text is read as a broker's file."),
            false if name.contains('.') => format!("{name} is not a config of Kafka 4.3."),
            false => "This is neither output of a Kafka tool nor a config.".to_string(),
        });
    }
    validate_broker(name, value).map_err(|refusal| format!("{}.", refusal.message.trim_end_matches('.')))?;
    let replaced = match broker {
        Some(id) if name == "broker.rack" => draft.broker(id).rack.replace(value.to_string()),
        Some(id) => draft.broker(id).configs.insert(name.to_string(), value.to_string()),
        None => draft.configs.insert(name.to_string(), value.to_string()),
    };
    if replaced.is_some_and(|before| before != value) {
        draft.report.note(format!("{name} is set more than once, and the last value is used."));
    }
    Ok(())
}

fn id_of(file: &[Config]) -> Option<u32> {
    let ids = file.iter().filter(|config| ID_NAMES.contains(&config.name.as_str()));
    ids.filter_map(|config| broker_id(config.value.as_ref()?)).next_back()
}

/// With several broker ids, the text is several files. The next one starts at the first name that is repeated.
fn split_files(configs: Vec<Config>) -> Vec<Vec<Config>> {
    let last = id_of(&configs);
    if configs.chunks(1).filter_map(id_of).all(|id| Some(id) == last) {
        return vec![configs];
    }
    let (mut files, mut file) = (Vec::new(), Vec::<Config>::new());
    for config in configs.into_iter().filter(|config| config.value.is_some()) {
        if file.iter().any(|known| known.name == config.name) && id_of(&file).is_some() {
            files.push(std::mem::take(&mut file));
        }
        file.push(config);
    }
    files.push(file);
    files
}
