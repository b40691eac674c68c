//! Reads a Compose file. Each service that runs Kafka becomes one node, configured by that service's variables.

mod images;
mod service;

use std::collections::BTreeMap;

use engine::limits::BROKERS_MAX;
use engine::scenario::Storage;
use engine::spelling::STORAGE;
use slices::pause;

use crate::draft::{Draft, Node};
use crate::names::Config;
use crate::origins::{self, Origin, REPLICATION_FACTOR, Side};
use crate::placeholders::{Syntax, Variables};
use crate::report::list;
use crate::settings::{self, Setting};
use crate::topics::Declared;
use crate::versions::Version;
use crate::{brokers, deciding};
use crate::{spring, yaml};
use images::Image;
use service::Service;

/// The name of this input format in the report.
pub(crate) const SOURCE: &str = "A Compose file";

/// The maximum number of services to read.
const SERVICES_MAX: usize = 256;

/// The other input files, by name. For a `.env` file, the value is the list of its variables.
pub(crate) type Beside = BTreeMap<String, Vec<Setting>>;

/// The environment of a service that runs a Spring application. A service with unreadable variables is also included.
#[derive(Clone)]
pub(crate) struct Container {
    pub name: String,
    /// The service's build context folder.
    pub context: Option<String>,
    /// The variables that set Spring's properties.
    pub properties: Vec<Setting>,
    /// The remaining variables, which the application's files may refer to.
    pub variables: Vec<Setting>,
    /// Set if the service loads variables from a missing file or other source. Contains the line number and the
    /// source's name.
    pub unread: Option<(usize, String)>,
}

impl Container {
    fn of(service: &Service, env: &Variables, draft: &mut Draft) -> Option<Container> {
        let (mut properties, mut variables): (Vec<Setting>, Vec<Setting>) =
            service.environment.iter().cloned().partition(|it| it.name.to_lowercase().starts_with("spring"));
        if properties.is_empty() && service.unread.is_none() {
            return None;
        }
        for setting in properties.iter_mut().chain(&mut variables) {
            let config = env.is_complete(&setting.value).then(|| env.config(setting, &setting.name, &mut draft.report));
            let known = config.filter(|config| !config.origin.is_unknown()).and_then(|config| config.value);
            // Write an unknown value as `$NAME`. Spring expands only `${NAME}`, so the value stays unknown.
            setting.value = known.unwrap_or(format!("${}", setting.name));
        }
        let unread = service.unread.clone().map(|source| (service.line, source));
        Some(Container { name: service.name.clone(), context: service.context.clone(), properties, variables, unread })
    }

    /// Returns the service's Spring properties. This is used if the application's own config files are not in the
    /// input.
    pub fn into_document(mut self) -> Vec<Setting> {
        self.properties.extend(self.unread.map(|(line, source)| spring::unread::properties(line, &source)));
        self.properties
    }

    /// Whether a file may be in the folder that the service is built from.
    pub fn is_built_from(&self, path: &str) -> bool {
        let folder = self.context.as_deref().and_then(|it| it.trim_end_matches(['/', '.']).rsplit('/').next());
        folder.is_some_and(|folder| folder.is_empty() || path.split(['/', '\\']).any(|own| own == folder))
    }

    pub fn has_clients(&self) -> bool {
        self.properties.iter().any(|setting| spring::is_about_client(&setting.name))
    }
}

/// Whether a document is a Compose file, some of its services, or the body of one service.
pub(crate) fn is_compose(tree: &yaml::Node) -> bool {
    let has_image = |node: &yaml::Node| {
        tree.get("services").is_some() && node.get("image").is_some_and(|it| it.entries().is_empty())
    };
    service::all(tree).iter().any(|entry| service::is_service(&entry.value) || has_image(&entry.value))
}

/// Whether a name looks like an environment variable: it contains no lowercase letters or dots.
pub(crate) fn is_env_name(name: &str) -> bool {
    !name.contains(|letter: char| letter.is_ascii_lowercase() || letter == '.')
}

/// Reads Compose files. Later files override the services of earlier files, as with several `-f` options.
pub(crate) async fn read(files: &[yaml::Node], env: &[Setting], beside: &Beside, draft: &mut Draft) -> Vec<Container> {
    let mut variables = Variables::new(Syntax::Compose, env);
    variables.unread = draft.report.unread_file(".env");
    let mut services = service::read(files, &variables, draft).await;
    for service in &mut services {
        pause().await;
        service.link(beside, draft);
        settings::limit(&mut service.environment, draft);
    }
    for Setting { name, value, .. } in services.iter().flat_map(|service| &service.environment).chain(env) {
        pause().await;
        draft.report.dropped.catches(name, value);
    }
    leave_out_inactive(&mut services, &variables.expand("${COMPOSE_PROFILES:-}"), draft);
    let (mut nodes, mut others, mut applications) = (Vec::new(), Vec::new(), Vec::new());
    for service in services {
        if let Some(image) = Image::of_node(&service) {
            draft.version.add_release(Version::of_image(&service.image));
            let node = node(&service, image, &variables, draft).await;
            let count = service.replicas.min(BROKERS_MAX as usize + 1).min(SERVICES_MAX.saturating_sub(nodes.len()));
            nodes.extend(std::iter::repeat_n(node, count));
            continue;
        }
        let container = Container::of(&service, &variables, draft);
        if let Some(container) = container.as_ref().filter(|it| !it.properties.is_empty()) {
            others.extend((!container.has_clients()).then_some(service.name));
        } else {
            if service.command.contains("kafka-topics") {
                let name = &service.name;
                draft.report.note(format!(
                    "The commands of {name} are not run. To create its topics, run those commands in the \
                         terminal."
                ));
            }
            mention_client_configs(&service, draft);
            others.push(service.name);
        }
        applications.extend(container);
    }
    draft.report.found(SOURCE);
    if nodes.is_empty() && !applications.iter().any(Container::has_clients) {
        draft.leave_out(format!("No service of this Compose file runs an Apache Kafka broker: {}.", list(others)));
        return applications;
    }
    draft.report.note_list("These services are not Kafka brokers, so they are left out", &others);
    brokers::add(nodes, SOURCE, draft).await;
    applications
}

/// Removes the services whose `profiles` are not active. If no broker would remain, activates the first broker's
/// profile.
fn leave_out_inactive(services: &mut Vec<Service>, active: &str, draft: &mut Draft) {
    let starts = |service: &Service, active: &str| {
        service.profiles.is_empty() || active.split(',').any(|name| service.profiles.iter().any(|it| it == name.trim()))
    };
    let nodes = || services.iter().filter(|service| Image::of_node(service).is_some());
    let mut active = active.to_string();
    if let Some(first) = nodes().next().filter(|_| !nodes().any(|service| starts(service, &active))) {
        active.clone_from(&first.profiles[0]);
        draft.report.note(format!("No broker starts without a Compose profile, so the profile {active} is used."));
    }
    let inactive: Vec<String> = services.extract_if(.., |it| !starts(it, &active)).map(|it| it.name).collect();
    draft.report.note_list("These services start only with another Compose profile, so they are left out", &inactive);
}

/// Records variables that an application may pass to a Kafka client. Tools such as Kafka UIs are ignored.
fn mention_client_configs(service: &Service, draft: &mut Draft) {
    let is_tool = ["confluentinc/", "connect", "kafka-ui", "akhq"].iter().any(|word| service.image.contains(word));
    for Setting { line, name, .. } in
        service.environment.iter().filter(|it| !is_tool && !it.name.starts_with("CONNECT_"))
    {
        if let Some(config) = deciding::behind(name).filter(|config| config.side() != Side::Cluster) {
            deciding::mention(config, *line, name.starts_with("MP_MESSAGING_"), &mut draft.report);
        }
    }
}

async fn node(service: &Service, image: Image, variables: &Variables, draft: &mut Draft) -> Node {
    let mut node = Node {
        service: Some(service.name.clone()),
        configs: configs(service, image, variables, draft).await,
        line: service.environment.first().map_or(service.line, |setting| setting.line),
        syntax: origins::Syntax::Variables { prefix: image.prefix(service).to_string() },
        unseen: service.unread.as_ref().map(|source| Origin::unknown(service.line, format!("may come from {source}"))),
    };
    let is_unconfigured = node.configs.iter().all(|config| matches!(config.origin, Origin::Default(_)));
    let folders = node.value("log.dirs").or(node.value("log.dir")).unwrap_or(image.log_dirs(is_unconfigured));
    let holds_logs = |mount: &str| {
        let mount = mount.split(':').next().unwrap_or(mount).trim_end_matches('/');
        folders.split(',').any(|folder| format!("{}/", folder.trim()).starts_with(&format!("{mount}/")))
    };
    if let Some(&(line, _)) = service.tmpfs.iter().find(|(_, mount)| holds_logs(mount)) {
        draft
            .report
            .note("A tmpfs is lost when its container stops, so brokers that use a tmpfs restart with no data.");
        node.configs.push(Config::implied(line, STORAGE, Storage::Ephemeral.text(), Origin::read(line)));
    }
    node
}

/// Returns the configs that the container would write to its `server.properties` at startup.
async fn configs(service: &Service, image: Image, variables: &Variables, draft: &mut Draft) -> Vec<Config> {
    let (mut configs, mut unused) = (Vec::new(), Vec::new());
    for setting in &service.environment {
        pause().await;
        match image.config(&setting.name, service) {
            Ok(Some(name)) => configs.push(variables.config(setting, &name, &mut draft.report).unless_empty()),
            Ok(None) if setting.name == "KAFKA_CREATE_TOPICS" && image == Image::Other => {
                if let Err(reason) = create_topics(setting.line, &variables.expand(&setting.value), draft) {
                    draft.report.gap(
                        "unread-topic-list",
                        &[Side::Cluster],
                        format!("{} could not be read. {reason}", setting.name),
                    );
                    setting.skip(reason, draft);
                }
            }
            Ok(None) => unused.push(setting.name.clone()),
            Err(reason) => setting.skip(reason, draft),
        }
    }
    draft.report.note_list("These variables are not broker configs, so they are left out", &unused);
    // The container's shell fills in `$${NAME}` from the service's own variables.
    let mut own = service.environment.clone();
    own.iter_mut().for_each(|setting| setting.value = variables.expand(&setting.value));
    let own = Variables::new(Syntax::Compose, &own);
    for (name, value) in service.overrides() {
        pause().await;
        let setting = Setting { line: service.line, name: name.to_string(), value };
        configs.retain(|config| config.name != name);
        configs.push(own.config(&setting, name, &mut draft.report));
    }
    let mut defaults = image.single_replica_defaults(configs.is_empty()).to_vec();
    defaults.retain(|name| configs.iter().all(|config| config.name != *name));
    let defaults: Vec<String> = defaults.into_iter().map(String::from).collect();
    draft.report.note_list("The server.properties file in the container image sets these configs to 1", &defaults);
    let default = |name: &String| Config::implied(service.line, name, "1", Origin::Default("the image".to_string()));
    configs.extend(defaults.iter().map(default));
    configs
}

/// Parses `KAFKA_CREATE_TOPICS` of the `wurstmeister/kafka` image: `name:partitions:replicas:cleanup.policy,...`.
fn create_topics(line: usize, list: &str, draft: &mut Draft) -> Result<(), String> {
    for entry in list.split(',').map(str::trim).filter(|entry| !entry.is_empty()) {
        let parts: Vec<&str> = entry.split(':').collect();
        let [name, partitions, factor, policy @ ..] = &parts[..] else {
            return Err("Expected name:partitions:replicas for each topic.".to_string());
        };
        let declared = Declared {
            line,
            name: name.to_string(),
            partitions: Some(partitions.to_string()),
            factor: Some(draft.config(line, REPLICATION_FACTOR, factor)),
            configs: Vec::from_iter(policy.first().map(|policy| draft.config(line, "cleanup.policy", policy))),
            syntax: origins::Syntax::Output,
            unseen: None,
        };
        declared.add(draft);
    }
    Ok(())
}
