//! Config changes, which are offered only after a search with them.

use failures::Kind;

use crate::search::{finish, setup, start};

#[test]
fn a_remedy_holds_in_a_new_search_and_names_its_cost() {
    for (name, runs, kind, change, cost) in [
        ("acks-1", 25, Kind::Lost, "acks=all", "2 faults can now stop writes"),
        ("unclean-election", 25, Kind::Lost, "unclean.leader.election.enable=false", "can now stop writes"),
        ("retries", 25, Kind::Duplicated, "enable.idempotence=true", "no disadvantage"),
        ("pipeline", 10, Kind::Duplicated, "transactions", "more requests"),
    ] {
        let mut search = start(&setup(name), runs);
        while search.step() {}
        assert_eq!(search.report().finding(kind).unwrap().remedy, None);
        search.search_remedies_for(&[kind]);
        let remedy = finish(search).finding(kind).unwrap().remedy.clone().unwrap();
        assert_eq!((Vec::from_iter(remedy.changes.iter().map(|it| &*it.text)), remedy.runs), (vec![change], runs));
        assert!(remedy.cost.contains(cost), "{name}: {}", remedy.cost);
        assert_eq!(finish(start(&remedy.apply(&setup(name)).unwrap(), runs)).finding(kind), None);
    }
}

#[test]
fn a_change_that_is_not_enough_is_not_offered() {
    let mut scenario = setup("unclean-election");
    scenario.producers = setup("acks-0").producers;
    let mut search = start(&scenario, 25);
    search.search_remedies_for(&[Kind::Lost]);
    let remedy = finish(search).findings.remove(0).remedy.unwrap();
    assert_eq!(
        Vec::from_iter(remedy.changes.iter().map(|it| &*it.text)),
        ["acks=all", "unclean.leader.election.enable=false"]
    );
}

#[test]
fn a_remedy_says_what_a_bug_in_kafka_can_still_do() {
    let mut scenario = setup("skipped-marker");
    scenario.consumers[0].application.transactional_id_prefix = None;
    let mut search = start(&scenario, 70);
    search.search_remedies_for(&[Kind::Duplicated]);
    let cost = finish(search).finding(Kind::Duplicated).unwrap().remedy.clone().unwrap().cost;
    assert!(cost.contains("A bug in Kafka 4.3.1 can still write a record twice"), "{cost}");
}
