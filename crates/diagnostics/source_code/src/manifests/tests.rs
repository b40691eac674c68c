//! Tests reading package manifests, and the defaults of each library version.

use super::{release, versions};

#[track_caller]
fn check(name: &str, text: &str, expected: &str) {
    let found = versions(name, text).into_iter().map(|it| format!("{}: {} {}", it.line, it.library, it.version));
    assert_eq!(Vec::from_iter(found).join("; "), expected, "{text}");
}

#[test]
fn maven_follows_properties_and_precedence() {
    let boot = "<parent><artifactId>spring-boot-starter-parent</artifactId><version>2.3.1.RELEASE</version></parent>";
    let clients = |rest: &str| format!("<dependency><artifactId>kafka-clients</artifactId>{rest}</dependency>");
    let managed = "1: java 2.x (from Spring Boot 2.3.1)";
    for (rest, expected) in [
        (clients(""), managed),
        (clients("<version>3.6.1</version>"), "2: java 3.6.1"),
        (clients("<version>6.2.0-ccs</version>"), "2: java 2.x (from Confluent Platform 6.2.0)"),
        (clients("<version>3.6.1</version><scope>test</scope>"), managed),
        (format!("<!-- {} -->", clients("<version>3.6.1</version>")), managed),
        (format!("<profiles>{}</profiles>", clients("<version>3.6.1</version>")), managed),
        (clients("<version>[3.0,)</version>"), "2: java "),
        (clients("<version>${a}</version>") + "\n<properties><a>${b}</a><b>2.8.2</b></properties>", "3: java 2.8.2"),
        (clients("<version>${a}</version>") + "<properties><a>${a}</a></properties>", "2: java "),
        ("<properties><kafka.version>3.1.0</kafka.version></properties>".to_owned(), "2: java 3.1.0"),
    ] {
        check("shop/pom.xml", &format!("<project>{boot}\n{rest}</project>"), expected);
    }
}

#[test]
fn gradle_follows_variables_and_catalogs() {
    for (text, expected) in [
        ("implementation 'org.apache.kafka:kafka-clients:2.8.0'", "1: java 2.8.0"),
        ("compile group: 'org.apache.kafka', name: 'kafka_2.12', version: '1.1.0'", "1: java 1.1.0"),
        ("val k = \"3.7.0\"\napi(\"org.apache.kafka:kafka-clients:$k\")", "1: java 3.7.0"),
        ("id 'org.springframework.boot' version '2.6.4'", "1: java 3.0.0 (from Spring Boot 2.6.4)"),
        ("id 'org.springframework.boot' version '2.6.4'\next['kafka.version'] = '3.2.0'", "2: java 3.2.0"),
        ("api 'org.springframework.boot:spring-boot-starter-web'", ""),
        ("// api 'org.apache.kafka:kafka-clients:2.8.0'\n/*\napi 'org.apache.kafka:kafka-clients:2.8.0'\n*/", ""),
        ("testImplementation 'org.apache.kafka:kafka-clients:2.8.0'", ""),
        ("api 'org.apache.kafka:kafka-clients:+'", "1: java "),
    ] {
        check("build.gradle", text, expected);
    }
    let catalog = "[versions]\nk = \"3.9.0\"\n[libraries]\n\
                   kafka-clients = { module = \"org.apache.kafka:kafka-clients\", version.ref = \"k\" }";
    check("gradle/libs.versions.toml", catalog, "2: java 3.9.0");
    check("gradle.properties", "kafka_version=2.7.0", "1: java 2.7.0");
}

#[test]
fn only_a_bounded_range_gives_a_version() {
    for (text, expected) in [
        ("flask==3.0.0\nKafka_Python==2.0.2 ; python_version >= '3.8'", "2: kafka-python 2.0.2"),
        ("kafka-python>=2.0.2 ; python_version < '4'\naiokafka\n# confluent-kafka==1.0.0", ""),
        ("kafka-python<3", "1: kafka-python 2.x"),
        ("kafka-python-ng", "1: kafka-python 2.0.x (from kafka-python-ng)"),
        ("confluent-kafka[avro]~=2.3", "1: confluent-kafka-python 2.3.x"),
    ] {
        check("requirements/base.txt", text, expected);
    }
    check("pyproject.toml", "dependencies = [\"a==1\", \"kafka-python (>=2.1.5,<3)\"]", "1: kafka-python 2.1.5");
    check("pyproject.toml", "aiokafka = { extras = [\"lz4\"], version = \"^0.10.0\" }", "1: aiokafka 0.10.0");
    check("Pipfile", "aiokafka = \"*\"\nkafka-python = \"==1.4.7\"", "2: kafka-python 1.4.7");
    check("uv.lock", "[[package]]\nname = \"kafka-python\"\nversion = \"2.2.15\"", "3: kafka-python 2.2.15");
    check("package.json", r#"{"dependencies":{"kafkajs":"^1.16.0","node-rdkafka":">=2"}}"#, "1: kafkajs 1.16.0");
    check(
        "go.mod",
        "require (\n\tgithub.com/IBM/sarama v1.43.0\n\tgithub.com/twmb/franz-go/pkg/kmsg v1.8.0\n)",
        "2: sarama 1.43.0",
    );
    let project = "<Project>\n<PackageReference Include=\"Confluent.Kafka\" Version=\"1.4.3\" /></Project>";
    check("Shop.csproj", project, "2: confluent-kafka-dotnet 1.4.3");
}

#[test]
fn old_releases_have_their_own_defaults() {
    for (library, version, expected) in [
        ("java", "2.0 or older (from Spring Boot 2.1.3)", "java-2.4 retries=0"),
        ("java", "2.x (from Spring Boot 2.3.1)", "java-2.4"),
        ("java", "3.1.0", "java-3 enable.idempotence=false"),
        ("java", "3.1.1", "java-3"),
        ("java-3", "4.0.0", "java"),
        ("kafka-python", "2.0.2", "kafka-python acks=1 enable.idempotence=false retries=0 session.timeout.ms=10000"),
        ("kafka-python", "2.2.0", "kafka-python acks=1 enable.idempotence=false session.timeout.ms=10000"),
        ("kafka-python", "3.0.0", "kafka-python"),
        ("confluent-kafka-go", "1.4.2", "confluent-kafka-go retries=2 session.timeout.ms=10000"),
        ("librdkafka", "0.11.6", "librdkafka acks=1 retries=2 session.timeout.ms=30000"),
        ("kafkajs", "1.16.0", "kafkajs"),
    ] {
        let release = release(library, version);
        let defaults = release.defaults.iter().map(|(_, name, value)| format!(" {name}={value}"));
        assert_eq!(release.row.to_owned() + &String::from_iter(defaults), expected);
    }
}
