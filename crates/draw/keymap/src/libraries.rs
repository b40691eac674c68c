//! Finds client libraries in the catalogue by language or name.

use ordering::Order;
use partitioner::Client;

/// The libraries that most people look for, which are listed first.
const POPULAR: [&str; 11] = [
    "java",
    "confluent-kafka-python",
    "kafka-python",
    "kafkajs",
    "node-rdkafka",
    "sarama",
    "franz-go",
    "kafka-go",
    "confluent-kafka-dotnet",
    "librdkafka",
    "rust-rdkafka",
];

/// Frameworks that leave partitioning to a library of the catalogue: its id, their name and their language.
const WRAPPERS: [(&str, &str, &str); 3] = [
    ("java", "Spring for Apache Kafka", "Java"),
    ("java", "Alpakka Kafka", "Scala"),
    ("kafkajs", "NestJS", "JavaScript"),
];

/// Other words for a language, and the languages that use its libraries.
const SYNONYMS: [(&str, &str); 8] = [
    ("Java", "jvm kotlin scala clojure"),
    ("JavaScript", "js ts typescript node nodejs node.js"),
    ("Go", "golang"),
    ("Python", "py"),
    ("C#", "csharp .net dotnet"),
    ("C++", "cpp"),
    ("Ruby", "rails"),
    ("Erlang", "elixir"),
];

/// A library that was found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Match {
    /// The value for the `client` setting. A framework has the id of the library that it wraps, so ids can repeat.
    pub id: &'static str,
    pub name: String,
    pub language: &'static str,
}

/// The libraries that match every word of the query, the best match first. An empty query finds all of them.
pub fn search(query: &str) -> Vec<Match> {
    let query = query.trim().to_ascii_lowercase();
    let own = partitioner::clients().iter().map(|client| (client, client.name, client.language));
    let wrappers =
        WRAPPERS.iter().filter_map(|(id, name, language)| Some((partitioner::client(id)?, *name, *language)));
    let mut found = Vec::new();
    for (client, name, language) in own.chain(wrappers) {
        let names = format!("{name} {} {} {language}", client.id, client.library).to_ascii_lowercase();
        let mut words = query.split([' ', '-', '_', '/', '@']).filter(|word| !word.is_empty());
        let is_exact = name.eq_ignore_ascii_case(&query);
        if is_exact || words.all(|word| matches(word, &names, language)) {
            found.push(((!is_exact, rank(client, name)), Match { id: client.id, name: name.to_owned(), language }));
        }
    }
    found.order_by_key(|(rank, _)| *rank);
    found.into_iter().map(|(_, found)| found).collect()
}

/// Popular libraries, then frameworks, then other libraries, then older versions and optional partitioners.
fn rank(client: &Client, name: &str) -> usize {
    if name != client.name {
        return POPULAR.len();
    }
    let popular = POPULAR.iter().position(|id| *id == client.id);
    popular.unwrap_or(POPULAR.len() + 1 + usize::from(client.id != client.family))
}

fn matches(word: &str, names: &str, languages: &str) -> bool {
    let is_in = |languages: &str, language: &str| languages.split(", ").any(|it| it.eq_ignore_ascii_case(language));
    let synonyms = SYNONYMS.iter().filter(|(language, _)| is_in(languages, language));
    let mut synonyms = synonyms.flat_map(|(_, synonyms)| synonyms.split(' '));
    // A language's name matches only as a whole, so that "java" does not find JavaScript.
    if partitioner::clients().iter().any(|client| is_in(client.language, word)) {
        return is_in(languages, word) || synonyms.any(|synonym| synonym == word);
    }
    let is_named = match word.len() {
        ..3 => names.split([' ', '-']).any(|name| name.starts_with(word)),
        _ => names.contains(word),
    };
    is_named || synonyms.any(|synonym| synonym.starts_with(word))
}
