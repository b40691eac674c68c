//! Adds a client to the setup that is being imported, and records where each of its values comes from.

use std::collections::BTreeMap;

use engine::client::libraries::Library;
use engine::limits::{CONSUMERS_MAX, PRODUCERS_MAX};
use engine::scenario::{ConsumerSpec, ProducerSpec, Workload};
use engine::spelling::COMMIT;

use super::{Application, ROLE_IN_PREFIX};
use crate::Report;
use crate::draft::Draft;
use crate::names::{self, Config, Role};
use crate::origins::{LIBRARY, Origin, Origins, Owner, REPUBLISHES, Side, Syntax, TOPIC};

/// The group of a consumer that has no `group.id`.
const GUESSED_GROUP: &str = "group";

pub(super) struct Client<'a> {
    pub role: Role,
    pub line: usize,
    pub library: (&'static str, Origin),
    pub configs: BTreeMap<String, Config>,
    pub application: &'a Application,
}

impl Client<'_> {
    pub fn add(mut self, draft: &mut Draft) -> Vec<Owner> {
        self.settle_names(draft);
        let owners = match self.role {
            Role::Producer => Vec::from_iter(self.add_producer(draft)),
            Role::Consumer => self.add_consumers(draft),
        };
        for owner in &owners {
            self.record(owner, &mut draft.report.origins);
            if self.application.has_refused_acks && self.application.unseen.is_none() {
                self.refuse_acks(owner, &mut draft.report);
            }
        }
        owners
    }

    fn name(&self) -> &str {
        self.application.channel.as_deref().unwrap_or(self.role.noun())
    }

    /// Marks unknown ids and serializers as assumed instead of unknown, because they do not affect delivery.
    fn settle_names(&mut self, draft: &Draft) {
        let stand_in = draft.client_name(self.name()).replace(|letter| !crate::lines::is_name_letter(letter), "-");
        for config in self.configs.values_mut().filter(|config| config.origin.is_unknown()) {
            if names::is_id(&config.name) && config.name != "client.id" {
                config.value.get_or_insert(stand_in.clone());
            }
            if names::is_id(&config.name) || config.name.ends_with("serializer") {
                config.origin = Origin::Assumed;
            }
        }
        self.configs.retain(|_, config| config.is_set());
    }

    fn values(&self) -> BTreeMap<String, String> {
        self.configs.values().filter_map(|config| Some((config.name.clone(), config.value.clone()?))).collect()
    }

    fn add_producer(&self, draft: &mut Draft) -> Option<Owner> {
        if draft.producers.len() >= PRODUCERS_MAX as usize {
            draft.report.note_gap(
                "too-many-producers",
                &[Side::Producer],
                format!("Only the first {PRODUCERS_MAX} producers are imported."),
            );
            return None;
        }
        let configs = self.values();
        let name = draft.client_name(configs.get("client.id").map_or(self.name(), String::as_str));
        // An empty workload records the producer's topic, which the failure search needs.
        let workload = |topic: &String| Workload { topic: topic.clone(), count: Some(0), ..Workload::default() };
        draft.producers.push(ProducerSpec {
            name: name.clone(),
            client: self.library.0.to_string(),
            configs,
            workload: self.application.topics.first().map(workload),
            ..Default::default()
        });
        Some(Owner::Producer(name))
    }

    fn add_consumers(&mut self, draft: &mut Draft) -> Vec<Owner> {
        if self.application.is_standalone {
            let cause = "it has no group, so a restart skips or repeats records unless it keeps its own offsets";
            self.configs.insert(COMMIT.to_string(), Config::unknown(self.line, COMMIT, cause));
        } else if self.values().get("group.id").is_none_or(String::is_empty) {
            let group = Config::implied(self.line, "group.id", GUESSED_GROUP, Origin::Assumed);
            self.configs.insert(group.name.clone(), group);
            draft.report.note(format!("The consumer has no group.id, so its group is called {GUESSED_GROUP}."));
        }
        let (count, mut owners) = (self.application.concurrency.unwrap_or(1).max(1), Vec::new());
        for number in 0..count {
            if draft.consumers.len() >= CONSUMERS_MAX as usize {
                let reason = format!("Only the first {CONSUMERS_MAX} consumers are imported.");
                if number == 0 {
                    draft.report.gap("too-many-consumers", &[Side::Consumer], &reason);
                }
                draft.report.note(reason);
                break;
            }
            let mut configs = self.values();
            // Spring adds a numeric suffix to these ids when a listener has several consumers.
            for name in ["client.id", "group.instance.id"].into_iter().filter(|_| count > 1) {
                configs.entry(name.to_string()).and_modify(|id| id.push_str(&format!("-{number}")));
            }
            let name = draft.client_name(configs.get("client.id").map_or(self.name(), String::as_str));
            owners.push(Owner::Consumer(name.clone()));
            draft.consumers.push(ConsumerSpec {
                name,
                pattern: self.application.pattern.clone(),
                client: Some(self.library.0.to_string()),
                subscribe: self.application.topics.clone(),
                configs,
                ..ConsumerSpec::default()
            });
        }
        owners
    }

    fn refuse_acks(&self, owner: &Owner, report: &mut Report) {
        let mut real = self.values();
        real.insert("acks".to_string(), "1".to_string());
        if let (Some(acks), Err(refusal)) =
            (self.configs.get("acks"), Library::of(self.library.0).check_producer(&real))
        {
            report.origins.record_value(owner, "acks", "1", acks.origin.clone());
            report.cannot_start(owner, &refusal.to_string());
        }
    }

    fn record(&self, owner: &Owner, origins: &mut Origins) {
        let Application { syntax, unseen, topics, pattern, channel, .. } = self.application;
        let noun = self.role.noun();
        let syntax = match syntax.clone().unwrap_or(Syntax::keys("")) {
            Syntax::Keys { prefix } => Syntax::keys(prefix.replace(ROLE_IN_PREFIX, noun)),
            Syntax::Variables { prefix } => {
                Syntax::Variables { prefix: prefix.replace(ROLE_IN_PREFIX, &noun.to_uppercase()) }
            }
            other => other,
        };
        origins.declare(owner, self.line, syntax, unseen.clone());
        origins.record(owner, LIBRARY, self.library.1.clone());
        if let Some(origin) = self.application.republishes.clone().filter(|_| !self.application.is_standalone) {
            origins.record_value(owner, REPUBLISHES, "true", origin);
        }
        let is_named = pattern.is_some() || !topics.is_empty() && (self.role == Role::Producer || channel.is_some());
        let topic_line = self.application.topic_line.unwrap_or(self.line);
        origins.record(owner, TOPIC, if is_named { Origin::read(topic_line) } else { Origin::Assumed });
        for Config { name, origin, .. } in self.configs.values() {
            // A framework default counts as unknown if a config source that we could not read may override it.
            let is_default = matches!(origin, Origin::Default(_)) && !engine::spelling::is_spelling(name);
            origins.record(owner, name, unseen.as_ref().filter(|_| is_default).unwrap_or(origin).clone());
        }
    }
}
