//! Determines which version of kafka-clients a Maven or Gradle build uses.

use super::number::Number;
use super::version::{Certainty, Version};

/// The declarations that can determine the version, in order of precedence.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Source {
    Clients,
    /// `kafka.version`, which overrides the version that Spring Boot manages.
    Property,
    SpringBoot,
    /// Another artifact of Apache Kafka.
    Kafka,
    SpringKafka,
}

impl Source {
    /// Classifies an artifact or a plugin by its name.
    pub fn of(artifact: &str) -> Option<Source> {
        Some(match artifact {
            "kafka-clients" => Source::Clients,
            "kafka-streams" => Source::Kafka,
            "spring-kafka" => Source::SpringKafka,
            "spring-boot-starter-parent"
            | "spring-boot-starter-kafka"
            | "spring-boot-dependencies"
            | "spring-boot-gradle-plugin"
            | "org.springframework.boot" => Source::SpringBoot,
            _ if artifact.starts_with("kafka_") => Source::Kafka,
            _ => return None,
        })
    }
}

pub(super) struct Dependency<'a> {
    pub source: Source,
    pub requirement: &'a str,
    pub line: usize,
}

/// Maps versions of a product, such as Spring Boot, to kafka-clients versions. Each entry applies until the next entry.
type Generations = &'static [([u32; 3], &'static str)];

const SPRING_BOOT: Generations = &[([2, 2, 0], "2.x"), ([2, 6, 0], "3.0.0"), ([2, 6, 5], "3.x"), ([4, 0, 0], "4.x")];
const SPRING_KAFKA: Generations =
    &[([2, 3, 0], "2.x"), ([2, 8, 0], "3.0.0"), ([2, 8, 4], "3.0.x"), ([2, 9, 0], "3.x"), ([4, 0, 0], "4.x")];
/// Maps Confluent Platform versions to kafka-clients versions. Judging by their release dates, 7.0.0 and 7.0.1 lack the
/// idempotence fix of Kafka 3.0.1.
const CONFLUENT: Generations = &[([5, 1, 0], "2.x"), ([7, 0, 0], "3.0.0"), ([7, 0, 2], "3.x"), ([8, 0, 0], "4.x")];

impl Dependency<'_> {
    fn clients_version(&self) -> Option<String> {
        let number = Number::of_requirement(self.requirement)?;
        let (product, generations) = match self.source {
            Source::SpringBoot => ("Spring Boot", SPRING_BOOT),
            Source::SpringKafka => ("spring-kafka", SPRING_KAFKA),
            _ if ["-ccs", "-ce"].iter().any(|end| self.requirement.ends_with(end)) => ("Confluent Platform", CONFLUENT),
            _ => return Some(number.to_string()),
        };
        let generation = generations.iter().rfind(|(since, _)| number.0 >= *since).map_or("2.0 or older", |it| it.1);
        Some(format!("{generation} (from {product} {number})"))
    }
}

/// Returns the kafka-clients version from the dependency with the highest precedence.
pub(super) fn version(dependencies: &[Dependency]) -> Option<Version> {
    let deciding = dependencies.iter().min_by_key(|dependency| dependency.source)?;
    let version = deciding.clients_version();
    let certainty = match deciding.source {
        _ if version.is_none() => Certainty::Unresolved,
        Source::Clients | Source::Property => Certainty::Pinned,
        Source::SpringBoot | Source::Kafka | Source::SpringKafka => Certainty::Indirect,
    };
    Some(Version { library: "java", version: version.unwrap_or_default(), line: deciding.line, certainty })
}
