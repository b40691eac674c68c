//! The options of kafka-configs.sh and their valid combinations.
//!
//! Follows `ConfigCommandOptions` of 4.3.1: same checks, same order, same messages. Broker loggers and client
//! metrics are not simulated.

use std::collections::BTreeMap;

use engine::quota::{EntityType, is_address};

use super::pairs::{added, check_names};
use crate::Input;
use crate::exception::Exception;
use crate::options::{OptionSpec, Options, option};
use crate::stop::{Stop, help_or_version, rejected};

const PURPOSE: &str = "This tool helps to manipulate and describe entity config for a topic, client, user, broker, ip, client-metrics or group";

/// Every option, in name order.
pub(crate) const OPTIONS: &[OptionSpec] = &[
    option("add-config", "a=1,b=[2,3]", "Configs to set. Use square brackets around values that contain commas."),
    option("add-config-file", "file", "A properties file with configs to set."),
    option("all", "", "Describe all configs, including defaults."),
    option("alter", "", "Change settings."),
    option("bootstrap-controller", "host:port", "A controller to connect to, instead of a broker."),
    option("bootstrap-server", "host:port", "A broker to connect to."),
    option("broker", "id", "Short for --entity-type brokers --entity-name <id>."),
    option("broker-defaults", "", "The defaults of all brokers."),
    option("broker-logger", "id", "A broker's loggers. This option is not simulated."),
    option("client", "id", "Short for --entity-type clients --entity-name <id>."),
    option("client-defaults", "", "The default quotas of client ids."),
    option("client-metrics", "name", "Client metrics. This option is not simulated."),
    option("command-config", "file", "Admin client configs; ignored by this console."),
    option("delete-config", "a,b", "Configs to delete."),
    option("describe", "", "Show settings."),
    option("entity-default", "", "The defaults of the entity type."),
    option("entity-name", "name", "A topic, broker id, group, user, client id or IP address."),
    option("entity-type", "type", "topics, brokers, groups, users, clients or ips."),
    option("force", "", "No effect."),
    option("group", "id", "Short for --entity-type groups --entity-name <id>."),
    option("help", "", "Show this list."),
    option("ip", "address", "Short for --entity-type ips --entity-name <address>."),
    option("ip-defaults", "", "The default quota of IP addresses."),
    option("topic", "name", "Short for --entity-type topics --entity-name <name>."),
    option("user", "name", "Short for --entity-type users --entity-name <name>."),
    option("user-defaults", "", "The default quotas of users."),
    option("version", "", "Show Kafka's version."),
];

/// Entity types in the order in which the tool lists them.
const TYPES: [&str; 8] = ["topics", "clients", "users", "brokers", "ips", "client-metrics", "groups", "broker-loggers"];

/// Options that name an entity and its type.
const FLAGS: [(&str, &str); 8] = [
    ("topic", "topics"),
    ("client", "clients"),
    ("user", "users"),
    ("broker", "brokers"),
    ("broker-logger", "broker-loggers"),
    ("ip", "ips"),
    ("client-metrics", "client-metrics"),
    ("group", "groups"),
];

/// Options that name the defaults of a type.
const DEFAULT_FLAGS: [(&str, &str); 4] = [
    ("client-defaults", "clients"),
    ("user-defaults", "users"),
    ("broker-defaults", "brokers"),
    ("ip-defaults", "ips"),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    Describe,
    Alter,
}

/// The resource types whose configs are simulated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Topic,
    Broker,
    Group,
}

impl Kind {
    pub(super) fn name(self) -> &'static str {
        match self {
            Kind::Topic => "topic",
            Kind::Broker => "broker",
            Kind::Group => "group",
        }
    }
}

/// What a command is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum CommandTarget {
    Configs(Kind),
    /// One type, or users and clients in the order in which they were given.
    Quotas(Vec<EntityType>),
}

/// Validated options.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Arguments {
    pub(super) action: Action,
    pub(super) subject: CommandTarget,
    /// A name for each type: empty for the default entity, missing for all entities.
    pub(super) names: Vec<String>,
    pub(super) shows_all: bool,
    pub(super) set: BTreeMap<String, String>,
    /// The names in `set`, in the order in which they were typed.
    pub(super) typed: Vec<String>,
    pub(super) delete: Vec<String>,
}

impl Arguments {
    /// Parses the arguments.
    pub(super) fn read(words: &[String], input: &Input) -> Result<Arguments, Stop> {
        let options = Options::read(OPTIONS, words).map_err(rejected)?;
        help_or_version(words, |name| options.has(name), PURPOSE)?;
        let action = match (options.has("alter"), options.has("describe")) {
            (true, false) => Action::Alter,
            (false, true) => Action::Describe,
            _ => {
                let text = "Command must include exactly one action: --describe, --alter";
                return Err(Stop::Usage(text.to_string()));
            }
        };
        options.exclude("describe", &["alter", "add-config", "delete-config"]).map_err(Stop::Usage)?;
        let types = types(&options);
        check_types(&options, &types)?;
        let names = names(&options);
        check_names_of(&options, &types, &names)?;
        check_action(&options, &types, &names)?;
        let subject = match types[0].as_str() {
            "topics" => CommandTarget::Configs(Kind::Topic),
            "brokers" => CommandTarget::Configs(Kind::Broker),
            "groups" => CommandTarget::Configs(Kind::Group),
            "users" | "clients" | "ips" => {
                CommandTarget::Quotas(types.iter().filter_map(|kind| EntityType::named(kind)).collect())
            }
            other => {
                let text =
                    format!("{other} configs are not simulated. Use topics, brokers, groups, users, clients or ips.");
                return Err(Stop::Terse(text));
            }
        };
        options.text("bootstrap-server").map_err(rejected)?;
        if action == Action::Alter && types.len() != names.len() {
            return Err(wrong("An entity name must be specified for every entity type"));
        }
        let mut set = BTreeMap::new();
        let (mut typed, mut delete) = (Vec::new(), Vec::new());
        if action == Action::Alter {
            if let Some(file) = options.text("add-config-file").map_err(rejected)? {
                set = input.properties(file).map_err(Stop::Failed)?;
                typed.extend(set.keys().cloned());
            }
            if let Some(pairs) = options.text("add-config").map_err(rejected)? {
                for (name, value) in added(pairs)? {
                    if set.insert(name.clone(), value).is_none() {
                        typed.push(name);
                    }
                }
            }
            check_names(set.keys())?;
            let listed = options.all("delete-config").iter().flat_map(|list| list.split(','));
            delete = listed.filter(|name| !name.is_empty()).map(|name| name.trim().to_string()).collect();
        }
        Ok(Arguments { action, subject, names, shows_all: options.has("all"), set, typed, delete })
    }
}

/// An `IllegalArgumentException`.
pub(super) fn wrong(text: impl Into<String>) -> Stop {
    Stop::Failed(Exception::of_argument(text))
}

fn types(options: &Options) -> Vec<String> {
    let given = options.all("entity-type").iter().cloned();
    let flags = FLAGS.iter().chain(&DEFAULT_FLAGS).filter(|(flag, _)| options.has(flag));
    given.chain(flags.map(|(_, kind)| kind.to_string())).collect()
}

/// Names belong to types by their position, so `--entity-name` and `--entity-default` keep their order.
fn names(options: &Options) -> Vec<String> {
    let mut named = options.all("entity-name").iter().cloned();
    let given = options.names().filter_map(|option| match option {
        "entity-name" => named.next(),
        "entity-default" => Some(String::new()),
        _ => None,
    });
    let flags = FLAGS.iter().flat_map(|(flag, _)| options.all(flag).iter().cloned());
    let default_flags = DEFAULT_FLAGS.iter().filter(|(flag, _)| options.has(flag)).map(|_| String::new());
    given.chain(flags).chain(default_flags).collect()
}

fn check_types(options: &Options, types: &[String]) -> Result<(), Stop> {
    let twice: Vec<&str> =
        (1..types.len()).filter(|end| types[..*end].contains(&types[*end])).map(|end| types[end].as_str()).collect();
    if !twice.is_empty() {
        return Err(wrong(format!("Duplicate entity type(s) specified: {}", twice.join(","))));
    }
    if !options.has("bootstrap-server") && !options.has("bootstrap-controller") {
        return Err(wrong("Either --bootstrap-server or --bootstrap-controller must be specified."));
    }
    if let Some(unknown) = types.iter().find(|kind| !TYPES.contains(&kind.as_str())) {
        return Err(wrong(format!(
            "Invalid entity type {unknown}, the entity type must be one of {} with a --bootstrap-server or --bootstrap-controller argument",
            TYPES.join(", ")
        )));
    }
    if types.is_empty() {
        return Err(wrong("At least one entity type must be specified"));
    }
    let is_pair = types.len() == 2 && ["users", "clients"].iter().all(|kind| types.iter().any(|given| given == kind));
    if types.len() > 1 && !is_pair {
        return Err(wrong("Only 'users' and 'clients' entity types may be specified together"));
    }
    Ok(())
}

fn check_names_of(options: &Options, types: &[String], names: &[String]) -> Result<(), Stop> {
    let is_long = ["entity-name", "entity-type", "entity-default"].iter().any(|name| options.has(name));
    if is_long && FLAGS.iter().chain(&DEFAULT_FLAGS).any(|(flag, _)| options.has(flag)) {
        return Err(wrong("--entity-{type,name,default} should not be used in conjunction with specific entity flags"));
    }
    for (flag, _) in FLAGS {
        options.text(flag).map_err(rejected)?;
    }
    if options.has("bootstrap-server") && options.has("bootstrap-controller") {
        return Err(wrong("Only one of --bootstrap-server or --bootstrap-controller can be specified"));
    }
    if let Some(name) = names.iter().find(|name| types[0] == "ips" && !name.is_empty() && !is_address(name)) {
        return Err(wrong(format!("The entity name for ips must be a valid IP or resolvable host, but it is: {name}")));
    }
    let is_broker = types.iter().any(|kind| kind == "brokers" || kind == "broker-loggers");
    match names.iter().find(|name| is_broker && !name.is_empty() && name.parse::<i32>().is_err()) {
        Some(name) => {
            Err(wrong(format!("The entity name for {} must be a valid integer broker id, but it is: {name}", types[0])))
        }
        None => Ok(()),
    }
}

fn check_action(options: &Options, types: &[String], names: &[String]) -> Result<(), Stop> {
    let has_defaults = types.iter().any(|kind| ["users", "clients", "brokers", "ips"].contains(&kind.as_str()));
    let is_named = names.iter().any(|name| !name.is_empty());
    let listed = types.join(",");
    if options.has("describe") {
        if !has_defaults && options.has("entity-default") {
            return Err(wrong(format!("--entity-default must not be specified with --describe of {listed}")));
        }
        if types.iter().any(|kind| kind == "broker-loggers") && !is_named {
            return Err(wrong(format!("An entity name must be specified with --describe of {listed}")));
        }
        return Ok(());
    }
    if has_defaults && names.is_empty() {
        return Err(wrong(
            "An entity-name or default entity must be specified with --alter of users, clients, brokers or ips",
        ));
    }
    if !has_defaults && !is_named {
        return Err(wrong(format!("An entity name must be specified with --alter of {listed}")));
    }
    if options.has("add-config") && options.has("add-config-file") {
        return Err(wrong("Only one of --add-config or --add-config-file must be specified"));
    }
    if !["add-config", "add-config-file", "delete-config"].iter().any(|name| options.has(name)) {
        return Err(wrong(
            "At least one of --add-config, --add-config-file, or --delete-config must be specified with --alter",
        ));
    }
    Ok(())
}
