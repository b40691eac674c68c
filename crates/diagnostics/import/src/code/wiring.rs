//! Combines the properties, factories, listeners and templates of a Spring application into Kafka clients.

use slices::pause;
use source_code::Framework;

use super::client::{Client, Scope, SpringFile};
use crate::clients::{self, Application};
use crate::draft::Draft;
use crate::names::{self, Config, Role};
use crate::origins::{Origin, Side};
use crate::sections::Arrival;
use crate::{deciding, paths, spring, statuses};

const ROLES: [Role; 2] = [Role::Producer, Role::Consumer];
const ACK_MODE: &str = "spring.kafka.listener.ack-mode";

/// Adds the clients that `spring.kafka` configures but that do not appear in the code. A file that sets only the
/// bootstrap address adds no client, unless it is the only input.
pub(super) fn add_configured(file: &SpringFile, in_code: &[&Client], draft: &mut Draft) {
    let Some((configs, application)) = &file.boot.clients else { return };
    let line_of = |role| configs.iter().filter(|it| clients::role(it) == Some(role)).map(|it| it.line).min();
    if in_code.is_empty() {
        if file.section.is_alone || !application.topics.is_empty() || ROLES.into_iter().any(|it| line_of(it).is_some())
        {
            clients::add(configs.clone(), application.clone(), draft);
        }
        return;
    }
    draft.report.found(spring::SOURCE);
    for role in ROLES {
        let is_shown = in_code.iter().any(|it| it.role() == role && (it.is_default_factory || is_on_properties(it)));
        // Only `producer.*` or `consumer.*` properties prove that such a client exists. Shared properties do not.
        let own = Vec::from_iter(configs.iter().filter(|it| it.role == Some(role) && it.is_set()));
        let Some(line) = own.iter().map(|it| it.line).min().filter(|_| !is_shown) else { continue };
        let is_deciding = own.iter().any(|it| deciding::named(&it.name).is_some());
        let is_whole =
            file.section.arrival == Arrival::Found || !is_deciding && paths::module(&file.section.name).is_some();
        if is_whole {
            let cause =
                format!("This file configures a {}, but no code that uses these properties was found.", role.noun());
            let side = if role == Role::Producer { Side::Producer } else { Side::Consumer };
            statuses::not_read(file.section, &[side], &cause, &mut draft.report);
        } else {
            let library = Some(("java", Origin::read(line)));
            clients::add(
                of_role(configs, role),
                Application { library, role: Some(role), ..application.clone() },
                draft,
            );
        }
    }
}

fn is_on_properties(client: &Client) -> bool {
    client.found.framework == Some(Framework::SpringBoot)
}

fn of_role(configs: &[Config], role: Role) -> Vec<Config> {
    configs.iter().filter(|config| clients::role(config).is_none_or(|it| it == role)).cloned().collect()
}

/// Adds the clients in one application's code. A listener may use any consumer factory, and a template may use any
/// producer factory.
pub(super) async fn add(clients: &[&Client<'_>], scope: &Scope<'_>, draft: &mut Draft) {
    for role in ROLES {
        let (factories, users): (Vec<&Client>, _) =
            clients.iter().filter(|it| it.role() == role).partition(|it| it.is_factory);
        let mut users = distinct(users);
        if !factories.iter().any(|factory| factory.is_default_factory) {
            users.drain(..).for_each(|user| add_layers(&[user], scope, draft));
        }
        // Use each factory, listener and template at least once. A listener or template that overrides configs is
        // combined with every factory.
        for (index, factory) in factories.iter().enumerate() {
            if users.is_empty() {
                add_layers(&[factory], scope, draft);
            }
            for (at, user) in users.iter().enumerate() {
                pause().await;
                if at == index % users.len() || at % factories.len() == index || overrides(user) {
                    add_layers(&[factory, user], scope, draft);
                }
            }
        }
    }
}

fn overrides(user: &Client) -> bool {
    user.found.unseen.is_some() || user.found.configs.iter().any(|it| !names::is_id(&it.name) && it.name != ACK_MODE)
}

/// Removes redundant listeners and templates, such as a second class that uses the same template.
fn distinct<'a>(mut users: Vec<&'a Client<'a>>) -> Vec<&'a Client<'a>> {
    users.sort_by_key(|user| user.found.topics.is_empty());
    let mut kept: Vec<&Client> = Vec::new();
    for user in users {
        let is_plain = user.found.unseen.is_none() && user.found.configs.iter().all(|it| it.name == ACK_MODE);
        let covers =
            |other: &&Client| !overrides(other) && user.found.topics.iter().all(|it| other.found.topics.contains(it));
        if !is_plain || user.republishes.is_some() || !kept.iter().any(covers) {
            kept.push(user);
        }
    }
    kept
}

/// Merges the configs in `layers` and adds the resulting client. Later layers override earlier layers.
fn add_layers(layers: &[&Client], scope: &Scope, draft: &mut Draft) {
    let (mut configs, mut application) = base(layers[0], scope);
    for layer in layers {
        let (own, top) = (layer.configs(scope, &mut draft.report), layer.application(scope));
        configs.retain(|config| own.iter().all(|it| it.name != config.name));
        if let Some(unseen) = top.unseen {
            configs.iter_mut().filter(|config| config.is_set()).for_each(|config| config.origin = unseen.clone());
            application.unseen = Some(unseen);
        }
        if !top.topics.is_empty() {
            (application.topics, application.topic_line) = (top.topics, top.line);
        }
        application.channel = top.channel;
        application.republishes = top.republishes.or(application.republishes);
        configs.extend(own);
    }
    let mode = configs.extract_if(.., |config| config.name == ACK_MODE).next();
    if mode.is_some() || application.commits.is_none() {
        application.commits = Some(spring::commits(mode.as_ref()));
    }
    clients::add(configs, application, draft);
}

/// Returns the base configs that the code overrides. For a listener or a template these are the application's
/// properties, so suggested fixes point there.
fn base(client: &Client, scope: &Scope) -> (Vec<Config>, Application) {
    let own = client.application(scope);
    if !is_on_properties(client) {
        return (Vec::new(), own);
    }
    let Some((configs, application)) = scope.boot().and_then(|boot| boot.clients.as_ref()) else {
        let missing = scope.is_incomplete.then(|| Origin::unknown(client.line(), "the application's properties"));
        return (
            Vec::new(),
            Application { unseen: scope.boot().and_then(|boot| boot.unseen.clone()).or(missing), ..own },
        );
    };
    let configs = of_role(configs, client.role());
    let mut application = Application { library: own.library, role: own.role, ..application.clone() };
    if client.is_factory || configs.is_empty() {
        (application.line, application.syntax) = (own.line, own.syntax);
    }
    (configs, application)
}
