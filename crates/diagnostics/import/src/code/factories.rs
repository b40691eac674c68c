//! Links a config object in one file to the client that uses it in another file, so that they count as one client.

use source_code::{Config, Effects, Value};

use super::client::Client;
use super::releases::{Manifest, package};
use crate::{deciding, paths};

fn may_take(client: &Client, object: &Client, manifests: &[Manifest]) -> bool {
    let (own, other) = (client.section, object.section);
    let is_open = client.found.is_constructed() && !client.found.is_bare && client.found.unseen.is_some();
    let is_object = object.found.is_bare && !object.found.is_used() && !object.found.is_made_elsewhere();
    let is_near = || {
        own.name != other.name
            && paths::extension(&own.name) == paths::extension(&other.name)
            && package(manifests, own) == package(manifests, other)
    };
    is_open && is_object && client.found.role == object.found.role && is_near()
}

/// Finds the function in another file that builds the client's configs, such as `KafkaConfig.props()`. Adds the
/// function to `effects` and returns its index in `all`.
pub(super) fn supply(client: &Client, all: &[Client], manifests: &[Manifest], effects: &mut Effects) -> Option<usize> {
    let call = client.found.unseen.as_ref()?.cause.strip_suffix("()")?;
    let mut called = all.iter().enumerate().filter_map(|(index, object)| {
        let (factory, (stem, _)) = (object.found.factory.as_ref()?, object.section.file_name().rsplit_once('.')?);
        let is_named =
            call.split_once('.') == Some((stem, &factory.name)) && object.found.library == client.found.library;
        (is_named && may_take(client, object, manifests)).then_some((index, factory))
    });
    let (index, factory) = called.next().filter(|_| called.next().is_none())?;
    effects.add_factory(call, factory);
    Some(index)
}

/// Links a config object to the clients that may use it, and returns whether there are any. A client may use the object
/// if it has no known value for any of the object's relevant configs.
///
/// The object's values are added to the message about the client's unknown configs. Editing the object therefore
/// invalidates the values that the user supplied in `logarium.toml`.
pub(super) fn absorb(object: &Client, clients: &mut [Client], manifests: &[Manifest]) -> bool {
    let known = object.found.configs.iter().filter_map(|Config { name, value, .. }| match value {
        Value::Known(value) if deciding::named(name).is_some() => Some((name, format!("{name}={value}"))),
        _ => None,
    });
    let (names, values): (Vec<_>, Vec<_>) = known.unzip();
    let mut is_absorbed = false;
    for client in clients {
        let is_taker = may_take(client, object, manifests) && names.iter().all(|name| client.found.is_unknown(name));
        is_absorbed |= is_taker;
        if let Some(unseen) = client.found.unseen.as_mut().filter(|_| is_taker && !values.is_empty()) {
            unseen.cause += &format!(", perhaps with {} from {}", values.join(" "), object.section.file_name());
        }
    }
    is_absorbed
}
