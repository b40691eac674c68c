//! Tests switching client libraries, and the default configs that the playground shows for each library.

use engine::client::libraries::{Acks, LIBRARIES, Library, caveat};
use engine::scenario::{Plan, ProducerPlan};
use engine::{Scenario, Time, Timeline};
use moves::variation;
use playground::configs::{Owner, Sheet, When};
use playground::{Entity, cards};

use crate::Page;

fn scenario(client: &str) -> Scenario {
    let text = format!("name = 'a'\ntopic = [{{ name = 't' }}]\n{client}");
    course::scenario_from_text(&text).unwrap_or_else(|error| panic!("{error}"))
}

#[test]
fn every_producer_runs_with_the_values_that_are_shown() {
    let java = scenario("producer = [{ name = 'p' }]");
    for client in partitioner::clients() {
        for (name, value) in [("client.id", "p"), ("acks", "1"), ("enable.idempotence", "true")] {
            let mut scenario = variation::switch(&java, "client", client.id).unwrap();
            scenario.producers[0].configs.insert(name.to_owned(), value.to_owned());
            let running = ProducerPlan::new(&scenario.producers[0], "").unwrap().settings;
            let acks = match running.acks {
                Acks::None => "0",
                Acks::Leader => "1",
                Acks::All => "all",
            };
            let mut timeline = Timeline::new(scenario.clone(), ()).unwrap();
            timeline.advance_to(Time::ZERO);
            assert_eq!(variation::acks_of(&timeline.snapshot(0).producers[0]), acks);
            let sheet = Sheet::new(&timeline, &Owner::Producer("p".to_owned()), When::FromStart).unwrap();
            for (config, used) in [
                ("acks", acks.to_owned()),
                ("enable.idempotence", running.is_idempotent.to_string()),
                ("retries", running.retries.to_string()),
                ("max.in.flight.requests.per.connection", running.in_flight_max.to_string()),
                ("linger.ms", running.linger.millis().to_string()),
                ("request.timeout.ms", running.request_timeout.millis().to_string()),
                ("delivery.timeout.ms", running.delivery_timeout.millis().to_string()),
            ] {
                let case = format!("{config} of {} with {name}={value}", client.id);
                assert_eq!(variation::of_producer(&scenario.producers[0], config).as_ref(), Some(&used), "{case}");
                if Library::of(client.id).has_producer_config(config) {
                    let row = sheet.rows.iter().find(|row| row.name == config).unwrap();
                    assert_eq!(row.own.as_ref().unwrap_or(&row.fallback), &used, "{case}");
                }
            }
        }
    }
}

#[test]
fn a_group_keeps_its_configs_through_every_library() {
    let java = scenario(
        "[[consumer]]\nname = 'A'\nclient = 'java'\nsubscribe = ['t']\n[consumer.configs]\n'group.id' = 'g'
        'partition.assignment.strategy' = 'RoundRobinAssignor'\n'auto.offset.reset' = 'none'
        'fetch.max.wait.ms' = '50'\n'default.api.timeout.ms' = '9000'",
    );
    for library in LIBRARIES {
        let switched = variation::switch(&java, "client.g", library.id).unwrap();
        assert_eq!(Plan::new(&switched).err(), None, "{}", library.id);
        assert_eq!(variation::current(&switched, "client.g").as_deref(), Some(library.id));
        assert_eq!(variation::current(&switched, "assignor").as_deref(), Some("roundrobin"));
        assert_eq!(variation::switch(&switched, "client.A", "java").unwrap(), java);
    }
}

#[test]
fn cards_switch_libraries_and_say_what_is_not_modelled() {
    let mut page = Page::example("shop");
    page.wait(8);
    let group = Entity::Group(page.state().groups[0].group.to_string());
    let mut switch = |entity: &Entity, library: &str| {
        let commands = cards::switch_library(&page.player, entity, library);
        page.bench.give(&mut page.player, commands)
    };
    assert!(switch(&group, "pykafka").unwrap_err().message.contains("only as a producer"));
    switch(&group, "librdkafka").unwrap();
    switch(&Entity::Producer("web-shop".to_owned()), "pykafka").unwrap();
    page.wait(12);
    let mut members = page.state().consumers.into_iter().filter_map(|consumer| consumer.membership);
    assert!(members.any(|member| member.is_librdkafka && !member.owned.is_empty()));
    assert_eq!(page.card("producer:web-shop").caveat, caveat("pykafka"));
}
