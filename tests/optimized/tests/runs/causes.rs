//! Causes lead back across messages and timers, and a response names its request.

use std::collections::BTreeMap;

use engine::event::{Api, EventKind};
use engine::group::GroupEvent;
use engine::{Command, Event, Simulation, Time};

const GROUP: &str = r#"
    name = "causes"
    cluster = { brokers = [{ id = 1 }] }
    topic = [{ name = "orders", partitions = 2 }, { name = "__consumer_offsets", partitions = 1, replication_factor = 1 }]
    consumer = [{ name = "A", subscribe = ["orders"], configs = { "group.id" = "g" } }]
"#;

fn simulation() -> Simulation {
    Simulation::new(&inputs::scenario_from_toml(GROUP).unwrap()).unwrap()
}

fn chain<'a>(trace: &'a [Event], event: &'a Event) -> Vec<&'a Event> {
    std::iter::successors(Some(event), |event| event.cause.map(|cause| &trace[cause as usize])).collect()
}

#[test]
fn a_rebalance_leads_back_to_the_command_that_started_a_consumer() {
    let (mut simulation, mut trace) = (simulation(), Vec::new());
    simulation.run_until(Time::from_millis(10_000), &mut trace);
    let mut spec = inputs::scenario_from_toml(GROUP).unwrap().consumers.remove(0);
    spec.name = "B".to_owned();
    let first = trace.len();
    simulation.act(1, &Command::Consumer(spec), &mut trace).unwrap();
    simulation.run_until(Time::from_millis(20_000), &mut trace);

    assert!(trace.iter().all(|event| event.cause.is_none_or(|cause| cause < event.index)));
    let is_change = |event: &&Event| matches!(event.kind, EventKind::Group(GroupEvent::GroupStateChanged { .. }));
    let causes = chain(&trace, trace[first..].iter().find(is_change).unwrap());
    let is_join =
        |event: &&Event| matches!(&event.kind, EventKind::MessageSent { message } if message.api == Api::JoinGroup);
    assert!(causes.iter().any(is_join), "{causes:#?}");
    assert!(matches!(causes.last().unwrap().kind, EventKind::CommandApplied { number: 1, .. }), "{causes:#?}");
}

#[test]
fn every_response_names_a_request_that_went_the_other_way() {
    let (mut simulation, mut requests, mut generations) = (simulation(), BTreeMap::new(), Vec::new());
    while let Some(next) = simulation.peek().filter(|next| next.time < Time::from_millis(10_000)) {
        if let Some(message) = next.message {
            let details = simulation.message_details(message.id).unwrap();
            if !message.is_response {
                requests.insert(message.id, (message.api, message.to.clone()));
            } else if message.api != Api::BrokerRegistration {
                assert_eq!(requests.remove(&details.request.unwrap()), Some((message.api, message.from.clone())));
            }
            if message.api == Api::JoinGroup && message.is_response {
                let generation = details.fields.into_iter().find(|(name, _)| *name == "generation_id");
                generations.push(details.error.or(generation.map(|(_, value)| value)).unwrap());
            }
        }
        simulation.step(&mut Vec::new());
    }
    assert_eq!(generations[generations.len() - 2..], ["MEMBER_ID_REQUIRED", "1"]);
}
