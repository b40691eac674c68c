//! Client quotas: limits for users, client ids and IP addresses.
//!
//! A quota is set with [`Command::AlterConfigs`], without a topic or a broker. Its key is the path of its entity and
//! then its name, such as `users/alice/clients/<default>/producer_byte_rate`. In a name, `%`, `/` and `<` are
//! percent-encoded.
//!
//! Simplified: client quotas are validated, stored and described, but no client is throttled. They are sent in an
//! IncrementalAlterConfigs request; Kafka uses AlterClientQuotas.
//!
//! ```
//! use protocol::quota::{Entity, EntityType};
//!
//! let entity = Entity::new([(EntityType::Client, Some("loader".to_string()))]).expect("a client id");
//! let key = entity.key("producer_byte_rate");
//! assert_eq!(key, "clients/loader/producer_byte_rate");
//! assert_eq!(Entity::split_key(&key), Some((entity, "producer_byte_rate")));
//! ```

use std::collections::BTreeMap;
use std::fmt;

use ordering::Order;

use crate::command::Command;
use crate::decimal::Decimal;

/// Stands for the default entity of a type in a key.
const DEFAULT: &str = "<default>";
/// Characters of a name that are encoded in a key, in the order of encoding.
const ESCAPES: [(&str, &str); 3] = [("%", "%25"), ("/", "%2F"), ("<", "%3C")];

/// What a quota can apply to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EntityType {
    /// An authenticated principal.
    User,
    /// A `client.id`.
    Client,
    /// The address that a connection comes from.
    Ip,
}

impl EntityType {
    /// The type with this name in keys and in `--entity-type`: `users`, `clients` or `ips`.
    pub fn named(name: &str) -> Option<EntityType> {
        [EntityType::User, EntityType::Client, EntityType::Ip].into_iter().find(|kind| kind.plural() == name)
    }

    /// Its name in keys and in `--entity-type`.
    pub fn plural(self) -> &'static str {
        match self {
            EntityType::User => "users",
            EntityType::Client => "clients",
            EntityType::Ip => "ips",
        }
    }

    /// The names of the quotas that it can have.
    pub fn quotas(self) -> &'static [&'static str] {
        match self {
            EntityType::Ip => &["connection_creation_rate"],
            _ => &["consumer_byte_rate", "controller_mutation_rate", "producer_byte_rate", "request_percentage"],
        }
    }
}

/// A user, a client id, a client id of one user, or an IP address.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Entity(Vec<(EntityType, Option<String>)>);

impl Entity {
    /// The entity with these parts; a part without a name is the default of its type. `None` if the types cannot be
    /// combined or a name is empty.
    pub fn new(parts: impl IntoIterator<Item = (EntityType, Option<String>)>) -> Option<Entity> {
        let mut parts: Vec<_> = parts.into_iter().collect();
        parts.order_by_key(|(kind, _)| *kind);
        let is_combination = matches!(parts[..], [_] | [(EntityType::User, _), (EntityType::Client, _)]);
        (is_combination && parts.iter().all(|(_, name)| name.as_deref() != Some(""))).then_some(Entity(parts))
    }

    /// Its types and names, the user first.
    pub fn parts(&self) -> &[(EntityType, Option<String>)] {
        &self.0
    }

    /// The key of one of its quotas.
    pub fn key(&self, quota: &str) -> String {
        let encode = |name: &String| ESCAPES.iter().fold(name.clone(), |name, (plain, code)| name.replace(plain, code));
        let mut key = String::new();
        for (kind, name) in &self.0 {
            key.push_str(&format!("{}/{}/", kind.plural(), name.as_ref().map_or(DEFAULT.to_string(), encode)));
        }
        key + quota
    }

    /// The entity and the quota name of a key, if it has the form that [`Entity::key`] writes.
    pub fn split_key(key: &str) -> Option<(Entity, &str)> {
        let decode =
            |name: &str| ESCAPES.iter().rev().fold(name.to_string(), |name, (plain, code)| name.replace(code, plain));
        let (path, quota) = key.rsplit_once('/')?;
        let mut words = path.splitn(4, '/');
        let mut parts = Vec::new();
        while let Some(kind) = words.next() {
            let name = words.next()?;
            parts.push((EntityType::named(kind)?, (name != DEFAULT).then(|| decode(name))));
        }
        let entity = Entity::new(parts)?;
        (entity.key(quota) == key).then_some((entity, quota))
    }

    /// The command that sets and deletes quotas of this entity.
    pub fn alter(&self, set: &BTreeMap<String, String>, delete: &[String]) -> Command {
        Command::AlterConfigs {
            topic: None,
            broker: None,
            set: ordering::map(set.iter().map(|(quota, value)| (self.key(quota), value.clone()))),
            delete: delete.iter().map(|quota| self.key(quota)).collect(),
        }
    }
}

impl fmt::Display for Entity {
    /// As kafka-configs.sh prints it: `user-principal 'alice', the default client-id`.
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, (kind, name)) in self.0.iter().enumerate() {
            let separator = if index == 0 { "" } else { ", " };
            let kind = match kind {
                EntityType::User => "user-principal",
                EntityType::Client => "client-id",
                EntityType::Ip => "ip",
            };
            match name {
                Some(name) => write!(out, "{separator}{kind} '{name}'")?,
                None => write!(out, "{separator}the default {kind}")?,
            }
        }
        Ok(())
    }
}

/// Whether these changes of an [`Command::AlterConfigs`] without a topic or a broker are quotas.
pub fn has_quota_keys(set: &BTreeMap<String, String>, delete: &[String]) -> bool {
    let is_quota = |key: &String| key.split_once('/').is_some_and(|(kind, _)| EntityType::named(kind).is_some());
    set.keys().chain(delete).any(is_quota)
}

/// Whether a text is a number, which every quota value must be.
pub fn is_number(value: &str) -> bool {
    Decimal::parse(value.trim()).is_some()
}

/// Whether an IP entity may have this name.
/// Simplified: the only host name that an IP quota accepts is `localhost`. Kafka accepts any name that resolves.
pub fn is_address(name: &str) -> bool {
    name == "localhost" || name.parse::<core::net::IpAddr>().is_ok()
}

/// The quotas of one entity.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quotas {
    pub entity: Entity,
    /// Names and values in name order. A value is written as Java prints a double, such as `1024.0`.
    pub values: Vec<(String, String)>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_name_survives_in_a_key() {
        for name in ["CN=a/O=b", "<default>", "100%2F", "clients"] {
            let entity = Entity::new([(EntityType::Client, None), (EntityType::User, Some(name.into()))]).unwrap();
            assert_eq!(Entity::split_key(&entity.key("q")), Some((entity, "q")), "{name}");
        }
    }

    #[test]
    fn malformed_keys_name_no_entity() {
        for key in ["q", "users/q", "users//q", "users/a%/q", "ips/a/users/b/q", "clients/a/users/b/q", "topics/a/q"] {
            assert_eq!(Entity::split_key(key), None, "{key}");
        }
    }
}
