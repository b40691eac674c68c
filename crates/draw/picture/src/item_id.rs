//! Item ids that have the same meaning in every view. Lessons and links store these ids as text.
//!
//! An item is a part of a picture, such as a broker or a partition.

use std::fmt;
use std::str::FromStr;

/// A shared item id, written as `KIND:NAME`, such as `broker:1`. View-specific items use other ids.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ItemId {
    Broker(u32),
    /// Something drawn inside a broker: `broker:1:PART`.
    BrokerPart(u32, String),
    Rack(String),
    Topic(String),
    /// A partition, identified by a name such as `orders-2`.
    Partition(String),
    Producer(String),
    Consumer(String),
    Group(String),
    Key(String),
    /// The network link from a client to a partition's leader, or to all brokers if `partition` is empty.
    Link {
        partition: String,
        client: String,
    },
}

/// The error for text that is not a valid [`ItemId`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UnknownItem;

impl ItemId {
    pub fn rack(name: &str) -> ItemId {
        ItemId::Rack(name.to_owned())
    }

    pub fn topic(name: &str) -> ItemId {
        ItemId::Topic(name.to_owned())
    }

    pub fn partition(name: &str) -> ItemId {
        ItemId::Partition(name.to_owned())
    }

    pub fn producer(name: &str) -> ItemId {
        ItemId::Producer(name.to_owned())
    }

    pub fn consumer(name: &str) -> ItemId {
        ItemId::Consumer(name.to_owned())
    }

    pub fn group(name: &str) -> ItemId {
        ItemId::Group(name.to_owned())
    }

    pub fn key(name: &str) -> ItemId {
        ItemId::Key(name.to_owned())
    }

    pub fn partition_of(topic: &str, number: u32) -> ItemId {
        ItemId::Partition(format!("{topic}-{number}"))
    }

    /// Returns the record key if `id` has the form `key:KEY`.
    pub fn key_in(id: &str) -> Option<&str> {
        id.strip_prefix("key:")
    }
}

impl fmt::Display for ItemId {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (kind, name) = match self {
            ItemId::Broker(id) => return write!(out, "broker:{id}"),
            ItemId::BrokerPart(id, part) => return write!(out, "broker:{id}:{part}"),
            ItemId::Link { partition, client } => return write!(out, "link:{partition}:{client}"),
            ItemId::Rack(name) => ("rack", name),
            ItemId::Topic(name) => ("topic", name),
            ItemId::Partition(name) => ("partition", name),
            ItemId::Producer(name) => ("producer", name),
            ItemId::Consumer(name) => ("consumer", name),
            ItemId::Group(name) => ("group", name),
            ItemId::Key(name) => ("key", name),
        };
        write!(out, "{kind}:{name}")
    }
}

impl From<ItemId> for String {
    fn from(id: ItemId) -> String {
        id.to_string()
    }
}

impl FromStr for ItemId {
    type Err = UnknownItem;

    fn from_str(text: &str) -> Result<ItemId, UnknownItem> {
        let (kind, name) = text.split_once(':').ok_or(UnknownItem)?;
        let number = |id: &str| id.parse::<u32>().map_err(|_| UnknownItem);
        Ok(match kind {
            "broker" => match name.split_once(':') {
                Some((id, part)) => ItemId::BrokerPart(number(id)?, part.to_owned()),
                None => ItemId::Broker(number(name)?),
            },
            "link" => {
                let (partition, client) = name.split_once(':').ok_or(UnknownItem)?;
                ItemId::Link { partition: partition.to_owned(), client: client.to_owned() }
            }
            "rack" => ItemId::rack(name),
            "topic" => ItemId::topic(name),
            "partition" => ItemId::partition(name),
            "producer" => ItemId::producer(name),
            "consumer" => ItemId::consumer(name),
            "group" => ItemId::group(name),
            "key" => ItemId::key(name),
            _ => return Err(UnknownItem),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::{ItemId, UnknownItem};

    #[test]
    fn ids_are_written_and_read_back() {
        for (text, id) in [
            ("broker:1", ItemId::Broker(1)),
            ("broker:1:disk", ItemId::BrokerPart(1, "disk".to_owned())),
            ("rack:", ItemId::rack("")),
            ("topic:orders", ItemId::topic("orders")),
            ("partition:new-orders-2", ItemId::partition_of("new-orders", 2)),
            ("producer:shop", ItemId::producer("shop")),
            ("consumer:A", ItemId::consumer("A")),
            ("group:billing", ItemId::group("billing")),
            ("key:user:7", ItemId::key("user:7")),
            ("link::shop", ItemId::Link { partition: String::new(), client: "shop".to_owned() }),
        ] {
            assert_eq!(id.to_string(), text);
            assert_eq!(ItemId::key_in(text).is_some(), matches!(id, ItemId::Key(_)));
            assert_eq!(text.parse::<ItemId>(), Ok(id));
        }
    }

    #[test]
    fn other_text_is_refused() {
        for text in ["", "broker", "broker:one", "link:shop", "segment:0", "run-1/broker:1"] {
            assert_eq!(text.parse::<ItemId>(), Err(UnknownItem), "{text}");
        }
    }
}
