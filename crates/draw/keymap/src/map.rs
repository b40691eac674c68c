//! What the view shows, as a plain value.

use partitioner::Client;
use partitioner::encoding::{Encoding, EncodingError};
use picture::ItemId;
use picture::marks::KeyStyle;

pub(crate) const SAMPLE_KEYS: [&str; 16] = [
    "alice", "bob", "carol", "dave", "erin", "frank", "grace", "heidi", "ivan", "judy", "kai", "lena", "mia", "noah",
    "omar", "priya",
];

/// Some keys, how they are mapped to partitions, and what that is compared with.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyMap {
    /// In the order of their columns, without duplicates.
    pub keys: Vec<Key>,
    /// How many more keys exist that are neither drawn nor counted.
    pub omitted: u64,
    /// The topic's name, if it has one.
    pub topic: Option<String>,
    /// Where the keys are now.
    pub mapping: Mapping,
    /// Where their outlines are.
    pub baseline: Option<Baseline>,
    /// The key whose arithmetic is shown. Without one it is the first key that moved.
    pub selected: Option<String>,
    /// The keys that get a named column next after the selected key if there is no room for all, in that order.
    pub attended: Vec<String>,
    /// The controls that are offered.
    pub controls: Controls,
    /// The producer that sends the keys, in a simulation.
    pub producer: Option<Producer>,
    /// Room is kept for this many partitions.
    pub reserved_partitions: u32,
    /// Whether the partitions that room is kept for are drawn as outlines.
    pub shows_reserved: bool,
    /// Whether the text says what the dots for records mean, for a picture that no lesson or caption explains.
    pub explains_records: bool,
    /// Whether keys that are too many for a column each may stand side by side in their partitions, on several lines.
    pub may_wrap: bool,
    /// Whether a figure's reader has switched to this map, so that its headline stays below the author's heading.
    pub follows_switch: bool,
}

/// One key.
#[derive(Clone, Debug, PartialEq)]
pub struct Key {
    /// What the application passes to the serializer.
    pub text: String,
    /// Its color and sign.
    pub style: KeyStyle,
    /// What decides its partition.
    pub route: Route,
    /// The partition of each record that was sent with it, oldest first.
    pub records: Vec<u32>,
}

/// What decides the partition of a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Route {
    /// The partitioner, from the text in the mapping's encoding.
    Text,
    /// The partitioner, from these bytes.
    Bytes(Vec<u8>),
    /// The application: always this partition, or a different one from record to record.
    Explicit(Option<u32>),
}

/// Everything besides the key that decides a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mapping {
    /// The client library and its partitioner.
    pub client: &'static Client,
    /// At least 1.
    pub partitions: u32,
    /// The key serializer.
    pub encoding: Encoding,
}

/// The mapping that the current one is compared with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Baseline {
    /// It was in use before, so keys have moved.
    Earlier(Mapping),
    /// It was in use in the previous run of a simulation, which a switch has replaced along with its records.
    OtherRun(Mapping),
    /// It is in use at the same time, in a second run or by another producer, so keys differ.
    Beside(Mapping, Option<Producer>),
}

/// Which controls the picture offers. Each sets the setting of the same name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Controls {
    /// A toggle between common client libraries.
    pub client: bool,
    /// A stepper for the partition count.
    pub partitions: bool,
    /// A field that adds a key.
    pub keys: bool,
}

/// A producer of a simulation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Producer {
    /// Its name in the scenario.
    pub name: String,
    /// What it is called in the picture.
    pub label: String,
    /// The partition count in its metadata, which can lag behind the topic's.
    pub known_partitions: Option<u32>,
    /// The setting that changes its client.
    pub client_setting: String,
}

impl Default for KeyMap {
    /// Sixteen short names, sent by Java to three partitions, with every control.
    fn default() -> KeyMap {
        KeyMap {
            keys: Key::styled(SAMPLE_KEYS.map(str::to_owned)),
            omitted: 0,
            topic: None,
            mapping: Mapping::default(),
            baseline: None,
            selected: None,
            attended: Vec::new(),
            controls: Controls { client: true, partitions: true, keys: true },
            producer: None,
            reserved_partitions: 0,
            shows_reserved: false,
            explains_records: false,
            may_wrap: false,
            follows_switch: false,
        }
    }
}

impl Default for Mapping {
    fn default() -> Mapping {
        let client = partitioner::client("java").expect("java is in the catalogue");
        Mapping { client, partitions: 3, encoding: Encoding::Utf8 }
    }
}

impl KeyMap {
    pub(crate) fn before(&self) -> Option<Mapping> {
        let (Baseline::Earlier(mapping) | Baseline::OtherRun(mapping) | Baseline::Beside(mapping, _)) =
            self.baseline.as_ref()?;
        Some(*mapping)
    }

    /// Returns the partition count that the producer still uses, if its metadata lags behind the topic.
    pub fn stale_partitions(&self) -> Option<u32> {
        self.producer.as_ref()?.known_partitions.filter(|known| *known != self.mapping.partitions)
    }

    pub(crate) fn partition_id(&self, partition: u32) -> String {
        ItemId::partition_of(self.topic.as_deref().unwrap_or("topic"), partition).to_string()
    }
}

impl Key {
    /// A key that the partitioner places, without records.
    pub fn new(text: String, style: KeyStyle) -> Key {
        Key { text, style, route: Route::Text, records: Vec::new() }
    }

    pub(crate) fn styled(texts: impl IntoIterator<Item = String>) -> Vec<Key> {
        texts.into_iter().enumerate().map(|(index, text)| Key::new(text, KeyStyle::nth(index))).collect()
    }

    pub(crate) fn id(&self) -> String {
        ItemId::key(&self.text).to_string()
    }

    /// The text on its chip. A blank key is quoted, so that there is something to see.
    pub(crate) fn shown(&self) -> String {
        if self.text.trim().is_empty() { format!("\"{}\"", self.text) } else { self.text.clone() }
    }

    pub(crate) fn bytes(&self, encoding: Encoding) -> Result<Vec<u8>, EncodingError> {
        match &self.route {
            Route::Bytes(bytes) => Ok(bytes.clone()),
            Route::Text | Route::Explicit(_) => encoding.encode(&self.text),
        }
    }
}

impl Mapping {
    /// The partition of a key; `None` if it has no fixed one.
    pub fn partition(&self, key: &Key) -> Option<u32> {
        match (&key.route, self.encoding) {
            (Route::Explicit(partition), _) => partition.filter(|partition| *partition < self.partitions),
            (Route::Text, Encoding::Utf8) => self.client.partition(Some(key.text.as_bytes()), self.partitions),
            _ => self.client.partition(Some(&key.bytes(self.encoding).ok()?), self.partitions),
        }
    }
}
