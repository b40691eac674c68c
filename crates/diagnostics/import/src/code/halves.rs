//! Links a KafkaJS client that is created in one file to the calls on that client in other files.

use config_keys::names::RESET;
use source_code::{Language, Role};

use super::client::{Client, Scope};
use super::releases::{Manifest, package};
use crate::clients::{self, Application};
use crate::draft::Draft;

/// Adds a client that uses no framework, unless another client in `all` already represents it.
pub(super) fn add(client: &Client, all: &[Client], manifests: &[Manifest], scope: &Scope, draft: &mut Draft) {
    if !is_script(client) {
        return client.add(scope, draft);
    }
    let home = package(manifests, client.section);
    let is_related = |other: &&Client| {
        is_script(other) && other.found.role == client.found.role && package(manifests, other.section) == home
    };
    let related = Vec::from_iter(all.iter().filter(is_related));
    if only_holds_values(client, &related) {
        return;
    }
    let (users, makers): (Vec<&Client>, Vec<&Client>) = related
        .iter()
        .filter(|it| it.found.is_made_elsewhere() || it.found.is_constructed())
        .partition(|it| it.found.is_made_elsewhere());
    match (&makers[..], client.found.is_made_elsewhere()) {
        ([maker], true) if is_kafkajs(maker) => join(maker, client, scope, draft),
        ([maker], false)
            if std::ptr::eq(*maker, client) && is_kafkajs(client) && !users.is_empty() && !client.found.is_used() => {}
        // A call without options adds no information about the client.
        ([_, ..], true) if client.found.configs.is_empty() => {}
        _ => client.add(scope, draft),
    }
}

/// Whether this is only a config object whose configs a KafkaJS client already reports as unknown.
fn only_holds_values(Client { found, .. }: &Client, related: &[&Client]) -> bool {
    let takes =
        |it: &Client, name: &str| it.found.configs.iter().any(|it| it.name == name) && it.found.is_unknown(name);
    let is_bare = !found.is_constructed()
        && found.library != Some("kafkajs")
        && found.unseen.is_none()
        && !found.configs.is_empty();
    is_bare && related.iter().any(|it| is_kafkajs(it) && found.configs.iter().all(|config| takes(it, &config.name)))
}

fn is_script(client: &Client) -> bool {
    matches!(Language::of_file(&client.section.name), Some(Language::JavaScript | Language::TypeScript))
}

fn is_kafkajs(client: &Client) -> bool {
    client.found.library == Some("kafkajs")
}

fn join(maker: &Client, user: &Client, scope: &Scope, draft: &mut Draft) {
    let (mut configs, mut own) = (maker.configs(scope, &mut draft.report), user.configs(scope, &mut draft.report));
    // In KafkaJS, `acks` is set per `send()` call, and the reset policy is set per `subscribe()` call.
    let without_subscription = if user.found.subscribes() { &mut configs } else { &mut own };
    without_subscription.retain(|config| config.name != RESET);
    configs.retain(|config| config.name != "acks" && own.iter().all(|it| it.name != config.name));
    configs.extend(own);
    let (made, used) = (maker.application(scope), user.application(scope));
    let mut application = Application { channel: used.channel, republishes: used.republishes, ..made };
    if !used.topics.is_empty() {
        (application.topics, application.topic_line) = (used.topics, used.line);
    }
    // Suggested fixes point to the calls of a consumer, but to the constructor options of a producer.
    if user.found.role == Role::Consumer {
        (application.line, application.syntax) = (used.line, used.syntax);
    }
    clients::add(configs, application, draft);
}
