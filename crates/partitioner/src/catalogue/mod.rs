//! The catalogue of clients whose partitioning rules are known, and lookup by id.
//!
//! Entries are plain data. Adding a client takes one entry and its test vectors.

mod dotnet_php;
mod erlang;
mod go;
mod java;
mod javascript;
mod librdkafka;
mod python;
mod ruby;
mod rust;

use crate::{EmptyRule, HashFunction, HashInput, KeyRule, KeylessRule, NullRule, Over, SignRule, Start};

/// One client library (or framework, binding or gateway) with one of its partitioners.
///
/// The string fields are descriptions for display. The rule fields determine the behavior.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Client {
    /// A stable kebab-case id: the library, followed by a partitioner or version where needed.
    pub id: &'static str,
    /// A short label, for example `Java` or `librdkafka · murmur2_random`.
    pub name: &'static str,
    /// The library's official name.
    pub library: &'static str,
    /// The language of the programs that use it.
    pub language: &'static str,
    /// The versions that this entry applies to.
    pub versions: &'static str,
    /// The class, function or config that selects the partitioner.
    pub partitioner: &'static str,
    /// Whether this is the library's default partitioner in these versions.
    pub is_default: bool,
    /// What happens to a record with a key.
    pub keyed: &'static str,
    /// What happens to a record without a key.
    pub null_key: &'static str,
    /// What happens to a record whose key has 0 bytes.
    pub empty_key: &'static str,
    /// A caveat or other remark. May be empty.
    pub note: &'static str,
    /// The id of the library's main entry. All variants of a library share it, so that a picker can group them.
    pub family: &'static str,
    /// The rule for a key of at least one byte.
    pub key_rule: KeyRule,
    /// The rule for a key of 0 bytes.
    pub empty_rule: EmptyRule,
    /// The rule for a missing key.
    pub null_rule: NullRule,
    /// The rule for every record whose key does not determine the partition.
    pub keyless: KeylessRule,
}

const GROUPS: [&[Client]; 9] = [
    java::CLIENTS,
    librdkafka::CLIENTS,
    go::CLIENTS,
    javascript::CLIENTS,
    python::CLIENTS,
    ruby::CLIENTS,
    erlang::CLIENTS,
    rust::CLIENTS,
    dotnet_php::CLIENTS,
];

static CATALOGUE: [Client; count()] = gathered();

/// Every client, grouped by language family.
///
/// ```
/// let defaults = partitioner::clients().iter().filter(|client| client.is_default).count();
/// assert!(defaults > 30);
/// ```
pub fn clients() -> &'static [Client] {
    &CATALOGUE
}

/// Looks up a client by id.
///
/// ```
/// assert_eq!(partitioner::client("sarama").map(|client| client.language), Some("Go"));
/// assert_eq!(partitioner::client("Sarama"), None);
/// ```
pub fn client(id: &str) -> Option<&'static Client> {
    CATALOGUE.iter().find(|client| client.id == id)
}

impl Client {
    /// The entry whose rules apply when this client runs with configs that may name another partitioner.
    pub fn with_configs<'c>(&'static self, config: impl Fn(&str) -> Option<&'c str>) -> &'static Client {
        let named = config("partitioner").or_else(|| config("partitioner.class")).and_then(|value| match value {
            _ if value.ends_with("RoundRobinPartitioner") => client("java-round-robin"),
            "consistent_random" => client("librdkafka"),
            _ => client(&alloc::format!("librdkafka-{value}")),
        });
        let ignores_keys =
            config("partitioner.ignore.keys").is_some_and(|value| value.trim().eq_ignore_ascii_case("true"));
        named.or_else(|| client("java-ignore-keys").filter(|_| ignores_keys)).unwrap_or(self)
    }
}

const fn count() -> usize {
    let (mut total, mut group) = (0, 0);
    while group < GROUPS.len() {
        total += GROUPS[group].len();
        group += 1;
    }
    total
}

const fn gathered() -> [Client; count()] {
    let mut all = [GROUPS[0][0]; count()];
    let (mut next, mut group) = (0, 0);
    while group < GROUPS.len() {
        let mut index = 0;
        while index < GROUPS[group].len() {
            all[next] = GROUPS[group][index];
            next += 1;
            index += 1;
        }
        group += 1;
    }
    all
}

// Descriptions and rules that several entries share.

const AS_JAVA: &str = "(murmur2 & 0x7fffffff) % n";
const MURMUR2_UNSIGNED: &str = "murmur2 % n, unsigned: not Java's placement unless n is a power of two";
const CRC32_UNSIGNED: &str = "crc32 % n, unsigned";
const CRC32_NEGATED: &str = "crc32 % n, signed, a negative result negated";
const FNV1A_NEGATED: &str = "fnv1a % n, signed, a negative result negated";
const FNV1A_MASK: &str = "(fnv1a & 0x7fffffff) % n";
const FNV1A_UNSIGNED: &str = "fnv1a % n, unsigned";
const HASHED: &str = "hashed like any key";
const IGNORED: &str = "key ignored";

const MURMUR2_MASK_RULE: KeyRule = hash(HashFunction::Murmur2, SignRule::Mask);
const MURMUR2_UNSIGNED_RULE: KeyRule = hash(HashFunction::Murmur2, SignRule::Unsigned);
const CRC32_UNSIGNED_RULE: KeyRule = hash(HashFunction::Crc32, SignRule::Unsigned);
const CRC32_NEGATED_RULE: KeyRule = hash(HashFunction::Crc32, SignRule::SignedNegate);
const FNV1A_NEGATED_RULE: KeyRule = hash(HashFunction::Fnv1a, SignRule::SignedNegate);
const FNV1A_MASK_RULE: KeyRule = hash(HashFunction::Fnv1a, SignRule::Mask);
const FNV1A_UNSIGNED_RULE: KeyRule = hash(HashFunction::Fnv1a, SignRule::Unsigned);

const RANDOM_ALL: KeylessRule = KeylessRule::Random { over: Over::All };
const RANDOM_AVAILABLE: KeylessRule = KeylessRule::Random { over: Over::Available };
const ROUND_ROBIN_ALL: KeylessRule = round_robin(Start::Zero, Over::All);

const fn hash(function: HashFunction, sign: SignRule) -> KeyRule {
    KeyRule::Hash { function, sign, input: HashInput::Bytes }
}

const fn round_robin(start: Start, over: Over) -> KeylessRule {
    KeylessRule::RoundRobin { start, over, doubled: false }
}
