//! Writes a config change in the syntax of the file that it belongs in.

pub(crate) mod spelling;

use engine::spelling::STORAGE;
use engine::spelling::{COMMIT, OFFSET_STORE};

use crate::origins::{Origin, Origins, Owner, Place, REPLICATION_FACTOR, Spelling, Syntax};

/// A line of a diff.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The position of the line. For a new config, this is the position of the client or topic that it is added to.
    pub place: Option<Place>,
    pub mark: Mark,
    pub text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// An enclosing key, or an instruction that is not a config change.
    Context,
    Removed,
    Added,
}

pub struct Request<'a> {
    pub owner: &'a Owner,
    pub name: &'a str,
    pub old: Option<&'a str>,
    pub new: &'a str,
}

fn line(place: Option<&Place>, mark: Mark, text: impl Into<String>) -> Line {
    Line { place: place.cloned(), mark, text: text.into() }
}

pub fn write(origins: &Origins, request: &Request) -> Vec<Line> {
    let Request { owner, name, old, new } = *request;
    let origin = origins.entry(owner, name).map(|entry| &entry.origin);
    let (read_at, declaration) = (origin.and_then(Origin::place), origins.declaration(owner));
    let old = old.filter(|_| matches!(origin, Some(Origin::Read(_))));
    let (place, syntax) = (read_at.or(declaration.map(|it| &it.place)), declaration.map(|it| &it.syntax));
    // If the code reads the value from a properties file, the fix changes that file.
    let is_elsewhere = read_at.zip(declaration).is_some_and(|(place, it)| place.file != it.place.file);
    if let (Some(Syntax::Code(code)), Some(place), false) = (syntax, place, is_elsewhere) {
        let place =
            &Place { line: code.config_line.filter(|_| read_at.is_none()).unwrap_or(place.line), ..place.clone() };
        let old = old.or(code.spelled_default(name).filter(|default| *default != new));
        let lines = in_code(code, place, &Request { old, ..*request });
        if lines.iter().any(|line| line.mark == Mark::Added) {
            return lines;
        }
    }
    if let Some(lines) = beyond_configs(request, syntax, place) {
        return lines;
    }
    let spelling = origins.spellings.iter().find(|it| Some(&it.place) == read_at && it.name == name);
    match (spelling, syntax) {
        (_, Some(Syntax::Output)) if matches!(owner, Owner::Topic(_) | Owner::Cluster) => vec![with_tool(request)],
        (Some(Spelling { lead, tail, .. }), _) => {
            // In JSON, replacing a number such as `1` with `all` requires adding quotes.
            let needs_quotes = new == "all" && lead.trim_end().ends_with("\":");
            let new = if needs_quotes { "\"all\"" } else { new };
            let removed = line(place, Mark::Removed, format!("{lead}{}{tail}", old.unwrap_or("…")));
            vec![removed, line(place, Mark::Added, format!("{lead}{new}{tail}"))]
        }
        (None, _) => {
            let is_near = |it: &&Spelling| place.is_some_and(|place| place.file == it.place.file);
            addition(request, syntax, place, origins.spellings.iter().find(is_near))
        }
    }
}

fn in_code(code: &source_code::Syntax, place: &Place, request: &Request) -> Vec<Line> {
    let spelled = |value: &str, mark| {
        let at = |own: Option<usize>| Place { line: own.unwrap_or(place.line), ..place.clone() };
        Vec::from_iter(code.spell(request.name, value).into_iter().map(|it| line(Some(&at(it.line)), mark, it.text)))
    };
    [request.old.map(|old| spelled(old, Mark::Removed)).unwrap_or_default(), spelled(request.new, Mark::Added)].concat()
}

/// Returns the fix for something that is not a Kafka config, such as commit timing or storage.
fn beyond_configs(request: &Request, syntax: Option<&Syntax>, place: Option<&Place>) -> Option<Vec<Line>> {
    let step = |text: String| Some(vec![line(None, Mark::Context, text)]);
    let replace = |old: &str, new: &str| Some(vec![line(place, Mark::Removed, old), line(place, Mark::Added, new)]);
    let has_framework =
        matches!(syntax, Some(Syntax::Keys { prefix }) if prefix.starts_with("spring.") || prefix.starts_with("mp."));
    match request.name {
        // Without auto-commit, Spring and SmallRye already commit after processing.
        COMMIT if has_framework && request.old.is_none() => Some(Vec::new()),
        COMMIT => step("In your code: commit after the records of each poll are processed.".to_owned()),
        OFFSET_STORE => step("In your code: store each offset after its record is processed.".to_owned()),
        STORAGE if syntax == Some(&Syntax::Strimzi) => replace("type: ephemeral", "type: persistent-claim"),
        STORAGE => step("Give each broker a persistent volume.".to_owned()),
        "brokers" => step(format!("Run {} brokers.", request.new)),
        _ => None,
    }
}

/// Returns a fix that changes a running cluster with Kafka's command-line tools.
fn with_tool(Request { owner, name, new, .. }: &Request) -> Line {
    let entity = match owner {
        Owner::Topic(topic) if *name == REPLICATION_FACTOR => {
            return line(
                None,
                Mark::Context,
                format!("Use kafka-reassign-partitions.sh to change the replication factor of {topic} to {new}."),
            );
        }
        Owner::Topic(topic) => format!("topics --entity-name {topic}"),
        _ if engine::client::configs::is_dynamic(name) => "brokers --entity-default".to_owned(),
        _ => return line(None, Mark::Added, format!("{name}={new}")),
    };
    let command = format!("kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type {entity}");
    line(None, Mark::Added, format!("{command} --add-config {name}={new}"))
}

/// Returns the lines that add a new config to a file. `neighbor` is an existing config in that file.
fn addition(
    request: &Request,
    syntax: Option<&Syntax>,
    place: Option<&Place>,
    neighbor: Option<&Spelling>,
) -> Vec<Line> {
    let Request { owner, name, new, .. } = *request;
    let file = place.and_then(|place| place.file.as_deref()).unwrap_or_default();
    let lead = neighbor.map(|it| it.lead.as_str());
    let is_yaml = lead.map_or(file.ends_with(".yml") || file.ends_with(".yaml"), |lead| lead.contains(':'));
    let text = match syntax {
        Some(Syntax::Keys { prefix }) if file.ends_with(".json") => format!("\"{prefix}{name}\": \"{new}\","),
        Some(Syntax::Keys { prefix }) if is_yaml => return nested(prefix, &format!("{name}: {new}"), place),
        Some(Syntax::Keys { prefix }) => format!("{prefix}{name}={new}"),
        Some(Syntax::Variables { prefix }) => {
            let variable = format!("{prefix}{}", name.to_uppercase().replace('.', "_"));
            let dash = if lead.is_some_and(|lead| lead.starts_with("- ")) { "- " } else { "" };
            if is_yaml { format!("{variable}: \"{new}\"") } else { format!("{dash}{variable}={new}") }
        }
        Some(Syntax::Strimzi) if name == REPLICATION_FACTOR => {
            return nested("spec", &format!("replicas: {new}"), place);
        }
        Some(Syntax::Strimzi) => {
            let path = if *owner == Owner::Cluster { "spec.kafka.config" } else { "spec.config" };
            return nested(path, &format!("{name}: {new}"), place);
        }
        Some(Syntax::Terraform) if name == REPLICATION_FACTOR => format!("replication_factor = {new}"),
        Some(Syntax::Terraform) => {
            let (block, text) = match owner {
                Owner::Cluster => ("In the cluster's configuration:", format!("{name}={new}")),
                _ => ("config = {", format!("  \"{name}\" = \"{new}\"")),
            };
            return vec![line(place, Mark::Context, block), line(place, Mark::Added, text)];
        }
        Some(Syntax::Code(_)) => {
            return vec![line(place, Mark::Context, format!("Set the option that corresponds to {name}={new}."))];
        }
        Some(Syntax::Output) | None => format!("{name}={new}"),
    };
    vec![line(place, Mark::Added, text)]
}

/// Formats a YAML entry below its enclosing keys.
fn nested(path: &str, entry: &str, place: Option<&Place>) -> Vec<Line> {
    let keys = path.split_terminator('.').map(|key| (Mark::Context, format!("{key}:")));
    let entries = keys.chain([(Mark::Added, entry.to_owned())]).enumerate();
    entries.map(|(depth, (mark, text))| line(place, mark, "  ".repeat(depth) + &text)).collect()
}
