//! Strimzi's resources.

use engine::scenario::Brokers;

use super::{build, file, pairs, read};

fn resource(kind: &str, name: &str, cluster: &str, spec: &str) -> String {
    let metadata = format!("metadata:\n  name: {name}\n  labels: {{strimzi.io/cluster: {cluster}}}");
    format!("apiVersion: kafka.strimzi.io/v1beta2\nkind: {kind}\n{metadata}\nspec: {spec}\n")
}

fn brokers(text: &str) -> String {
    let Brokers::List(brokers) = build(text).scenario.cluster.brokers else { panic!("{text}") };
    pairs(&brokers.into_iter().map(|it| (it.id, it.rack.unwrap_or_default())).collect())
}

#[test]
fn node_pools_give_brokers_and_topics_get_their_defaults() {
    let text = file("strimzi-node-pools.yaml");
    let built = build(&text);
    assert_eq!(brokers(&text), "3=zone-1 10=zone-1 11=zone-2 12=zone-3");
    assert_eq!(built.topics(), ["parcel_scans 4x3 retention.ms=604800000"]);
    assert_eq!(built.scenario.cluster.configs["min.insync.replicas"], "2");
    ["Secret depot-login", "Ephemeral", "3 zones", "listeners"].into_iter().for_each(|it| built.assert_note(it));
    assert_eq!(build(&text.replace("---\n", "")).scenario, built.scenario);
}

#[test]
fn a_list_in_json_is_not_a_scenario_file() {
    let text = r#"{"apiVersion": "v1", "kind": "List", "items": [{"apiVersion": "kafka.strimzi.io/v1",
        "kind": "KafkaTopic", "metadata": {"name": "a"}, "spec": {"partitions": 2, "replicas": 3}}]}"#;
    assert!(!crate::file::is_scenario(text));
    assert_eq!(build(text).topics(), ["a 2x3"]);
}

#[test]
fn a_node_affinity_names_the_rack() {
    let pool = "{replicas: 2, roles: [broker], template: {pod: [{key: zone, operator: In, values: [north]}]}}";
    let kafka = resource("Kafka", "a", "a", "{kafka: {replicas: 5, rack: {topologyKey: zone}}}");
    assert_eq!(brokers(&(kafka + &resource("KafkaNodePool", "p", "a", pool))), "0=north 1=north");
}

#[test]
fn one_cluster_is_built_within_the_limit() {
    let kafka = |name, count: u64| resource("Kafka", name, name, &format!("{{kafka: {{replicas: {count}}}}}"));
    let text = kafka("a", 5) + &kafka("b", 2) + &resource("KafkaTopic", "t", "b", "{}");
    assert_eq!(brokers(&text), "0= 1=");
    build(&text).assert_note("left out: Kafka a");
    assert_eq!(read(&kafka("a", 2_000_000_000)).scenario.unwrap_err().code, "import.too_large");
}

#[test]
fn any_ephemeral_volume_makes_a_broker_ephemeral() {
    let kafka = |storage: &str| resource("Kafka", "a", "a", &format!("{{kafka: {{replicas: 1, storage: {storage}}}}}"));
    let is_ephemeral = |text: &str| build(text).scenario.cluster.is_ephemeral(0);
    let (ephemeral, persistent) = (kafka("{type: ephemeral}"), kafka("{type: persistent-claim}"));
    let mixed = kafka("{type: jbod, volumes: [{type: persistent-claim}, {type: ephemeral}]}");
    assert!(is_ephemeral(&ephemeral) && is_ephemeral(&mixed) && !is_ephemeral(&persistent));
    assert!(!is_ephemeral(&(ephemeral + &persistent)), "a later resource patches an earlier one");
    build(&mixed).assert_note("both ephemeral and persistent");
}
