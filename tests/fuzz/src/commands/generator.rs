//! Makes a case from a seed by filling in `templates.json`.
//!
//! There, `"$name"` stands for one of the alternatives listed under that name, or for what [`Generator::draw`] makes.
//! A field is present half of the time if its name ends in `?`, and less often with `??`. A list repeats its only item
//! up to three times, and `{"$tuple": [...]}` is a list as written.

use std::sync::LazyLock;

use engine::client::configs::{self as tables, ConfigLibrary, Definition};
use engine::rng::Stream;
use engine::{Scenario, Simulation};
use serde_json::{Map, Value, json};

use super::configs::{self, pick};
use super::scenarios::SHIPPED;

static TEMPLATES: LazyLock<Value> =
    LazyLock::new(|| serde_json::from_str(include_str!("templates.json")).expect("the templates are JSON"));

/// The case of a seed. Consecutive seeds go through all shipped scenarios.
pub fn generate(seed: u64) -> Value {
    let (name, scenario) = SHIPPED.iter().nth(seed as usize % SHIPPED.len()).expect("there are scenarios");
    let mut generator = Generator::new(seed, scenario);
    let scenario = if generator.random.below(2) == 0 { json!(name) } else { generator.vary(scenario.clone()) };
    let mut commands = Vec::new();
    let starts = 1 + generator.random.below(4);
    for index in 0..starts + 3 + generator.random.below(28) {
        generator.now += generator.draw("gap").as_u64().unwrap_or(0);
        let command = generator.sensible(if index < starts { "start_client" } else { "command" });
        generator.remember(&command);
        commands.push(json!([generator.now, command]));
    }
    generator.now += generator.draw("rest").as_u64().unwrap_or(0);
    let calls: Vec<Value> = (0..generator.random.below(8)).map(|_| generator.draw("call")).collect();
    json!({ "scenario": scenario, "commands": commands, "until": generator.now, "steps": 3, "calls": calls })
}

/// What exists, as far as the scenario and the commands so far suggest. A wrong guess only gets a command refused.
struct Generator {
    random: Stream,
    now: u64,
    /// The command that is being made names something that does not exist.
    is_pointless: bool,
    brokers: Vec<Value>,
    /// Brokers that were stopped, paused or held.
    absent_brokers: Vec<Value>,
    topics: Vec<Value>,
    producers: Vec<Value>,
    /// Share consumers are among them.
    consumers: Vec<Value>,
    share_consumers: Vec<Value>,
    groups: Vec<Value>,
    transactional_ids: Vec<Value>,
    /// The library of the client that is being made. A template names it before its configs.
    library: ConfigLibrary,
    /// The topic config that is being changed.
    topic_config: &'static Definition,
}

impl Generator {
    fn new(seed: u64, scenario: &Value) -> Generator {
        let all = |list: &str, pointer: &str| -> Vec<Value> {
            let items = scenario.pointer(list).and_then(Value::as_array).into_iter().flatten();
            items.filter_map(|item| item.pointer(pointer).cloned()).collect()
        };
        let count = scenario["cluster"]["brokers"].as_u64().unwrap_or(1);
        let listed = all("/cluster/brokers", "/id");
        let groups = [all("/consumer", "/configs/group.id"), all("/share_consumer", "/configs/group.id")].concat();
        Generator {
            random: Stream::new(seed, "fuzz commands", ""),
            now: 0,
            is_pointless: false,
            brokers: if listed.is_empty() { (1..=count).map(Value::from).collect() } else { listed },
            absent_brokers: Vec::new(),
            topics: all("/topic", "/name"),
            producers: all("/producer", "/name"),
            consumers: [all("/consumer", "/name"), all("/share_consumer", "/name")].concat(),
            share_consumers: all("/share_consumer", "/name"),
            groups: [groups, vec![json!("g"), json!("sg")]].concat(),
            transactional_ids: [all("/producer", "/configs/transactional.id"), vec![json!("tx"), json!("tx2")]]
                .concat(),
            library: ConfigLibrary::Java,
            topic_config: &tables::topic_definitions()[0],
        }
    }

    /// The scenario with another seed, network and broker configs.
    fn vary(&mut self, mut scenario: Value) -> Value {
        scenario["seed"] = self.random.below(1_000).into();
        scenario["network"]["delay"] = self.draw("network_delay");
        let mut added = self.configs(tables::broker_definitions(), 4);
        if self.random.below(2) == 0 {
            added.insert("simulator.network.jitter.ms".to_string(), self.draw("jitter"));
            added.insert("simulator.network.loss.percent".to_string(), self.draw("loss"));
        }
        if self.random.below(4) == 0 {
            scenario["cluster"]["features"]["transaction.version"] = self.random.below(2).into();
            scenario["cluster"]["controller_failover"] = self.draw("duration");
        }
        if scenario["seed"].as_u64().is_some_and(|seed| seed.is_multiple_of(8)) {
            scenario["cluster"]["storage"] = "ephemeral".into();
        }
        added.into_iter().for_each(|(name, value)| scenario["cluster"]["configs"][name] = value);
        scenario
    }

    /// Draws a command, and tries again a few times if it would be refused anyway.
    fn sensible(&mut self, name: &str) -> Value {
        for _ in 0..4 {
            self.is_pointless = false;
            let command = self.draw(name);
            if !self.is_pointless && (command["name"].is_null() || is_accepted(&command)) {
                return command;
            }
        }
        self.draw(name)
    }

    fn remember(&mut self, command: &Value) {
        let name = command["name"].clone();
        match command["do"].as_str().unwrap_or_default() {
            "create_topic" => self.topics.push(command["topic"].clone()),
            "producer" => self.producers.push(name),
            "consumer" => self.consumers.push(name),
            "share_consumer" => {
                self.consumers.push(name.clone());
                self.share_consumers.push(name);
            }
            "stop_broker" | "kill_broker" | "pause_broker" | "hold_fetches" => {
                self.absent_brokers.push(command["broker"].clone());
            }
            _ => {}
        }
    }

    fn fill(&mut self, template: &Value) -> Value {
        match template {
            Value::String(text) => text.strip_prefix('$').map_or_else(|| template.clone(), |name| self.draw(name)),
            Value::Array(item) => {
                (0..pick(&[0, 1, 1, 1, 1, 1, 2, 2, 3], &mut self.random)).map(|_| self.fill(&item[0])).collect()
            }
            Value::Object(fields) => match fields.get("$tuple").and_then(Value::as_array) {
                Some(items) => items.iter().map(|item| self.fill(item)).collect(),
                None => fields.iter().filter_map(|(key, value)| self.field(key, value)).collect(),
            },
            _ => template.clone(),
        }
    }

    fn field(&mut self, key: &str, template: &Value) -> Option<(String, Value)> {
        let name = key.trim_end_matches('?');
        if self.random.below([1, 2, 6][key.len() - name.len()]) != 0 {
            return None;
        }
        let value = self.fill(template);
        if let Some(client) = value.as_str().filter(|_| name == "client").and_then(partitioner::client) {
            self.library = ConfigLibrary::of(client);
        }
        Some((name.to_string(), value))
    }

    /// A value for a placeholder.
    fn draw(&mut self, name: &str) -> Value {
        if let Some(alternatives) = TEMPLATES[name].as_array() {
            let index = self.random.below(alternatives.len() as u64) as usize;
            return self.fill(&alternatives[index]);
        }
        let random = &mut self.random;
        // Recent names are more likely, so that several commands target the same client.
        let mut known = |names: &[Value], otherwise: Value| match names.len() as u64 {
            0 => {
                self.is_pointless = true;
                otherwise
            }
            count => names[random.below(count).max(random.below(count)) as usize].clone(),
        };
        match name {
            "broker" => pick(&self.brokers, random),
            "absent_broker" => known(&self.absent_brokers, self.brokers[0].clone()),
            "producer" => known(&self.producers, json!("p0")),
            "consumer" => known(&self.consumers, json!("c0")),
            "share_consumer" => known(&self.share_consumers, json!("s0")),
            "transactional_id" => pick(&self.transactional_ids, random),
            "group" => pick(&self.groups, random),
            "topic" if self.topics.is_empty() || random.below(5) == 0 => self.draw("odd_topic"),
            "topic" => pick(&self.topics, random),
            "new_producer" => format!("p{}", random.below(3)).into(),
            "new_consumer" => format!("c{}", random.below(5)).into(),
            "new_share_consumer" => format!("s{}", random.below(3)).into(),
            "catalog_library" => {
                partitioner::clients()[random.below(partitioner::clients().len() as u64) as usize].id.into()
            }
            "past" => random.below(self.now + 1).into(),
            "broker_node" => format!("broker-{}", self.draw("broker")).into(),
            "partition_name" => format!("{}-{}", text(self.draw("topic")), self.draw("partition")).into(),
            "offsets" => {
                (0..=random.below(2)).map(|_| (text(self.draw("partition_name")), self.draw("offset"))).collect()
            }
            "replicas" => {
                let first = random.below(self.brokers.len() as u64) as usize;
                let count = self.brokers.len().min(1 + random.below(3) as usize);
                self.brokers.iter().cycle().skip(first).take(count).cloned().collect()
            }
            _ => self.draw_configs(name),
        }
    }

    fn draw_configs(&mut self, name: &str) -> Value {
        let dynamic = || {
            let of_brokers = tables::broker_definitions().iter().filter(|it| tables::is_dynamic(it.name));
            of_brokers.chain(tables::dynamic_only_definitions()).collect::<Vec<_>>()
        };
        match name {
            "topic_configs" => self.configs(tables::topic_definitions(), 4).into(),
            "group_configs" => self.configs(tables::group_definitions(), 3).into(),
            "dynamic_configs" => self.configs(dynamic(), 3).into(),
            "dynamic_config_name" => configs::one(&dynamic(), &mut self.random).name.into(),
            "topic_config_name" => {
                self.topic_config = configs::one(&Vec::from_iter(tables::topic_definitions()), &mut self.random);
                self.topic_config.name.into()
            }
            "topic_config_value" => configs::value(self.topic_config, &mut self.random).into(),
            "producer_configs" => self.configs(tables::definitions(self.library), 4).into(),
            "consumer_configs" if self.library == ConfigLibrary::Librdkafka => {
                self.configs(tables::librdkafka_consumer_definitions(), 4).into()
            }
            "consumer_configs" => self.configs(tables::consumer_definitions(), 4).into(),
            "transactional_configs" => {
                self.extend("producer_configs", json!({ "transactional.id": "$transactional_id" }))
            }
            "member_configs" => {
                let own =
                    json!({ "group.id": "$group", "group.protocol??": "consumer", "auto.offset.reset?": "earliest" });
                self.extend("consumer_configs", own)
            }
            "application_configs" => {
                let own = json!({
                    "app.output.topic": "$any_topic", "app.transactional.id.prefix?": "tx-", "enable.auto.commit": "false",
                });
                let mut all = self.extend("member_configs", own);
                let of_producer = self.configs(tables::definitions(self.library), 2);
                of_producer.into_iter().for_each(|(name, value)| all[format!("app.producer.{name}")] = value);
                all
            }
            "share_configs" => {
                self.library = ConfigLibrary::Java;
                self.extend(
                    "consumer_configs",
                    json!({ "group.id": "$group", "share.acknowledgement.mode?": "explicit" }),
                )
            }
            _ => panic!("the templates use the unknown name ${name}"),
        }
    }

    fn configs<'a>(&mut self, table: impl IntoIterator<Item = &'a Definition>, count_max: u64) -> Map<String, Value> {
        configs::some(&Vec::from_iter(table), count_max, &mut self.random)
    }

    /// The configs of a placeholder, with those of a template on top.
    fn extend(&mut self, name: &str, template: Value) -> Value {
        let mut all = self.draw(name);
        for (name, value) in self.fill(&template).as_object().into_iter().flatten() {
            all[name] = value.clone();
        }
        all
    }
}

/// Whether an empty cluster takes the command without an error. Nothing runs.
fn is_accepted(command: &Value) -> bool {
    let command = inputs::command_from_value(command.clone()).expect("the templates make well-formed commands");
    let mut simulation = Simulation::new(&Scenario::empty(1)).expect("an empty cluster is valid");
    simulation.act(0, &command, &mut Vec::new()).is_ok() && simulation.outcome(0).is_none_or(|it| it.error.is_none())
}

fn text(value: Value) -> String {
    value.as_str().unwrap_or_default().to_string()
}
