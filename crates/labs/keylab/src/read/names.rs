//! What the name of a column says about it. Case, punctuation and camel case do not matter.

/// The name says "key". A lower rank is a likelier key column.
pub const RANK_KEY: u8 = 1;
/// The name ends in "key".
pub const RANK_ENDS_IN_KEY: u8 = 2;
/// The name says "id".
pub const RANK_ID: u8 = 4;

const KEY: &str = "key keys schlüssel schluessel clé cle clave chave chiave sleutel klucz ключ 键 キー 키";
const KEY_OWNERS: &str = "message msg record kafka partition partitioning event row routing";
const COMMON_IDS: &str = "id uuid user userid customerid accountid";
const ID: &str = "id ids uuid guid";
const ENTITIES: &str = "user username customer account tenant device order client session product merchant sensor \
                        email sku name host kunde kundennummer cliente";
/// Their ids are about the cluster, not about the records.
const INFRASTRUCTURE: &str = "partition broker schema topic leader producer cluster";
const COUNT: &str = "count counts cnt records messages msgs weight frequency freq occurrences anzahl häufigkeit aantal \
                     cantidad quantidade количество 数量 件数";
const COUNTED: &str = "record records message messages msg msgs event events row rows doc key";
const COUNT_WORDS: &str = "count cnt num number nr no n total of";
const MAYBE_COUNT: &str = "n c num total sum hits events rows requests orders volume times qty quantity nombre";
const METADATA: &str = "timestamp time ts date datetime createtime created updated at topic partition offset line index \
                        rank row broker tstype headers";
const PARTITION: &str = "partition partitionid partitionno partitionnr partitionnum partitionnumber partitionindex part p \
                         partición particion partição partizione partitie partycja 分区";
const PARTITION_OWNERS: [&str; 8] = ["kafkareceived", "kafka", "record", "message", "msg", "row", "metadata", "source"];
const OTHER: &str = "value payload status region country type amount size description comment city data";
const TOTAL: [&str; 12] = [
    "total",
    "totals",
    "subtotal",
    "sum",
    "gesamt",
    "gesamtergebnis",
    "summe",
    "totale",
    "totaal",
    "Итого",
    "合计",
    "合計",
];

/// The words of a name, in lower case. A text that is data rather than a name has none.
fn words(name: &str) -> Vec<String> {
    let name = name.trim();
    if name.len() > 80 || name.contains(['{', '=', '@']) || name.contains(": ") {
        return Vec::new();
    }
    let mut spaced = String::new();
    let mut previous = ' ';
    for character in name.chars() {
        if character.is_uppercase() && previous.is_lowercase() {
            spaced.push(' ');
        }
        spaced.extend(if character.is_alphanumeric() { character } else { ' ' }.to_lowercase());
        previous = character;
    }
    spaced.split_whitespace().map(str::to_owned).collect()
}

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// Whether two names are spellings of the same one.
pub fn is_same(one: &str, other: &str) -> bool {
    let one = words(one).concat();
    !one.is_empty() && one == words(other).concat()
}

/// How likely a column of this name holds the keys, from 0 for "key" itself.
pub fn key_rank(name: &str) -> Option<u8> {
    // A remark in parentheses, such as a type, is not part of the name.
    let words = words(name.split('(').next().unwrap_or(name));
    let (joined, last) = (words.concat(), words.last()?);
    let owned = |suffix: &str, owners: &str| joined.strip_suffix(suffix).is_some_and(|owner| is_in(owners, owner));
    if joined.contains(|it: char| it.is_ascii_digit())
        || words.len() > 4
        || is_count(name)
        || owned("id", INFRASTRUCTURE)
    {
        None
    } else if is_in(KEY, &joined) {
        Some(0)
    } else if owned("key", KEY_OWNERS) {
        Some(RANK_KEY)
    } else if last == "key" || owned("key", ENTITIES) || is_in("keyname keyvalue keystring keytext", &joined) {
        Some(RANK_ENDS_IN_KEY)
    } else if is_in(COMMON_IDS, &joined) {
        Some(3)
    } else if is_in(ID, last) || owned("id", ENTITIES) {
        Some(RANK_ID)
    } else {
        let is_numbered = ["name", "number", "no", "nr", "code"].iter().any(|suffix| owned(suffix, ENTITIES));
        (is_in(ENTITIES, &joined) || is_numbered).then_some(5)
    }
}

/// Whether the name says that the column counts records. `count(*)` and `num_messages` do, `retry_count` does not.
pub fn is_count(name: &str) -> bool {
    let words = words(name);
    let Some(first) = words.first() else { return false };
    let is_aggregate =
        is_in("count anzahl", first) && words.len() > 1 && (name.contains('(') || is_in("of von", &words[1]));
    let has = |list: &str| words.iter().any(|word| is_in(list, word));
    let is_phrase = words.iter().all(|word| is_in(COUNTED, word) || is_in(COUNT_WORDS, word))
        && has(COUNT_WORDS)
        && (has("count cnt") || has("records messages msgs events rows"));
    is_in(COUNT, &words.concat()) || is_aggregate || is_phrase || is_in("recordcount messagecount msgcount", first)
}

/// Whether the column could count records, if it is the only one besides the keys.
pub fn may_be_count(name: &str) -> bool {
    let words = words(name);
    is_in(MAYBE_COUNT, &words.concat()) || words.iter().any(|word| is_in(COUNT, word) || is_in("num total", word))
}

/// Whether the column says where or when a record was written, and so is neither key nor count.
pub fn is_metadata(name: &str) -> bool {
    name.trim() == "#" || words(name).last().is_some_and(|last| is_in(METADATA, last))
}

/// Whether the name says that the column holds a record's partition. `partition_key` does not.
pub fn is_partition(name: &str) -> bool {
    let name = words(name.split('(').next().unwrap_or(name)).concat();
    is_in(PARTITION, PARTITION_OWNERS.iter().find_map(|owner| name.strip_prefix(owner)).unwrap_or(&name))
}

/// Whether it is a common column name of any kind.
pub fn is_known(name: &str) -> bool {
    key_rank(name).is_some()
        || is_count(name)
        || may_be_count(name)
        || is_metadata(name)
        || is_in(OTHER, &words(name).concat())
}

/// Whether it labels a row of totals. This runs for every row, so most texts are ruled out quickly.
pub fn is_total(label: &str) -> bool {
    if label.len() > 24 || label.bytes().any(|byte| byte.is_ascii_digit()) {
        return false;
    }
    let label = label.trim_matches(|it: char| !it.is_alphabetic());
    label.split(' ').any(|word| TOTAL.iter().any(|total| total.eq_ignore_ascii_case(word)))
}
