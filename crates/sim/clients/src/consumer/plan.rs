//! A validated consumer.

mod commit;
mod library;
pub mod pipeline;

use assignor::client::{Assignor, Library};
pub(crate) use commit::{CommitPlan, Committable, HandOver};
use config::definitions::libraries::{self, ConsumerBehavior};
use config::definitions::{ConfigRefusal, ConsumerValues, Effective};
use config::input::{check_label, refused};
pub use pipeline::PipelinePlan;
use protocol::error::{InputError, KafkaError};
use protocol::group::GroupType;
use protocol::ids::{Name, NodeId, TopicPartition};
pub(crate) use protocol::spec::CommitOrder;
use protocol::spec::{ConsumerSpec, Listener};
use protocol::spelling::Spelled;
use protocol::time::Duration;
use runtime::rng::Stream;

use crate::Bootstrap;
use crate::consumer::settings::ConsumerConfig;
use crate::consumer_call::Topics;
use crate::consumer_protocol::{Member, MemberSettings};
use pipeline::library_configs;

const OFFSET_RESET: &str = "auto.offset.reset";

/// A validated consumer.
#[derive(Clone, Debug)]
pub struct ConsumerPlan {
    pub name: Name,
    /// The manual assignment; empty for a consumer that subscribes.
    pub assign: Vec<Assigned>,
    /// `None` with a manual assignment, or if `subscribe` throws.
    pub subscription: Option<Topics>,
    pub behind: u64,
    pub settings: ConsumerConfig,
    /// The config warnings that the library logs at startup.
    pub warnings: Vec<String>,
    /// `client.id`; the name by default.
    pub client_id: Name,
    /// The member id that a client of the consumer protocol takes.
    pub member_id: Option<Name>,
    /// The processing time per record.
    pub processing: Duration,
    /// The producer and topic to which it forwards its records.
    pub copy_to: Option<(Name, Name)>,
    /// Its consume-transform-produce application.
    pub pipeline: Option<PipelinePlan>,
    pub(crate) commit: CommitPlan,
    pub(crate) behavior: &'static ConsumerBehavior,
    /// Whether its library drops the aborted records that a broker lists for `read_committed`.
    pub(crate) drops_aborted: bool,
    /// The assignors with which its library falls back to the classic protocol, if it does.
    fallback_assignors: Option<&'static [Assignor]>,
    /// When it starts.
    pub start: Duration,
    /// Whether it has been there since its topics were empty, which matters only with the default reset policy.
    pub(crate) is_established: bool,
    pub(crate) has_default_reset: bool,
    pub listener: Listener,
    /// The number of exceptions after which the application still polls.
    pub keep_on_error: u32,
    /// The scenario's seed, for jitter.
    pub seed: u64,
}

/// A whole topic, or one partition of it.
#[derive(Clone, Debug, PartialEq)]
pub struct Assigned {
    pub topic: Name,
    pub partition: Option<u32>,
}

/// Why a consumer cannot be created.
#[derive(Debug)]
pub enum Refusal {
    /// The input is invalid.
    Input(InputError),
    /// Kafka's constructor throws. The second field locates the cause in the input.
    Constructor(Box<KafkaError>, InputError),
}

impl From<InputError> for Refusal {
    fn from(error: InputError) -> Refusal {
        Refusal::Input(error)
    }
}

impl Refusal {
    /// Converts either case to an input error.
    pub fn input(self) -> InputError {
        match self {
            Refusal::Input(error) | Refusal::Constructor(_, error) => error,
        }
    }
}

impl ConsumerPlan {
    pub(crate) fn node(&self) -> NodeId {
        NodeId::Consumer { name: self.name.clone() }
    }

    /// `group.id`; empty without a group.
    pub(crate) fn group(&self) -> Name {
        self.settings.member.group.clone().unwrap_or_default()
    }

    /// Its member of the consumer protocol. `instance` numbers the consumers of one name.
    pub(crate) fn member(&self, instance: u32) -> Member {
        let config = &self.settings.member;
        let owner = format!("{}/{instance}", self.name);
        let settings = MemberSettings {
            group: self.group(),
            id: self.member_id.clone().unwrap_or_else(|| Stream::new(self.seed, "member id", &owner).uuid()),
            instance: config.instance.clone(),
            client_id: Name::clone(&self.client_id),
            rack: self.settings.rack.clone(),
            assignor: config.remote_assignor.clone(),
            poll_interval: config.poll_interval_max,
            has_poll_timeout: config.has_poll_timeout,
            library: config.library,
            // librdkafka commits after its callback.
            commits: config.auto_commit.is_some() && !self.is_librdkafka(),
            retry_backoff: config.retry_backoff,
        };
        Member::new(settings, Stream::new(self.seed, "heartbeat backoff", &owner))
    }

    /// Switches to the classic protocol if the cluster lacks the consumer protocol and the library can fall back.
    ///
    /// Simplified: when franz-go has to fall back to the classic protocol, it does so at startup. The real library
    /// falls back after its first heartbeat is rejected.
    pub(crate) fn negotiate_protocol(mut self, bootstrap: &Bootstrap) -> ConsumerPlan {
        let member = &mut self.settings.member;
        let is_refused = member.is_consumer_protocol() && !bootstrap.has_consumer_protocol;
        if let Some(defaults) = self.fallback_assignors.filter(|_| is_refused) {
            let chosen = member.remote_assignor.take().and_then(|name| Assignor::from_name(&name));
            member.assignors = chosen.map_or_else(|| defaults.to_vec(), |assignor| vec![assignor]);
            member.protocol = GroupType::Classic;
            self.warnings
                .push("falling back to standard consumer group management due to lack of broker support".into());
        }
        self
    }

    pub(crate) fn is_librdkafka(&self) -> bool {
        self.settings.member.library == Library::Librdkafka
    }

    /// Validates a consumer of a scenario; `path` is its place in the input. What `subscribe` would throw is an
    /// error too.
    pub fn new(spec: &ConsumerSpec, path: &str, seed: u64) -> Result<ConsumerPlan, InputError> {
        let (plan, thrown) = ConsumerPlan::started(spec, path, seed).map_err(Refusal::input)?;
        match thrown {
            Some(error) => Err(InputError::new("scenario.consumer", error.to_string()).at(path)),
            None => Ok(plan),
        }
    }

    /// Validates a consumer that starts now. Also returns the exception that its `subscribe` throws, if any.
    pub fn started(spec: &ConsumerSpec, path: &str, seed: u64) -> Result<(ConsumerPlan, Option<KafkaError>), Refusal> {
        check_label(&spec.name, &format!("{path}.name"))?;
        spec.check_spellings(path)?;
        let row = library::find(spec, path)?;
        let is_librdkafka = row.is_librdkafka();
        let library = row.consumer_names();
        let rejected = |refusal: ConfigRefusal| {
            let error = refused(&refusal, format!("{path}.configs.\"{}\"", refusal.name));
            if refusal.is_by_kafka() {
                return Refusal::Constructor(Box::new(refusal.kafka_error()), error);
            }
            Refusal::Input(error)
        };
        let (Effective { configs, ignored }, mut settings) = read_configs(spec).map_err(rejected)?;
        library::set_timeouts(row, &mut settings.member);
        library::set_queue_limits(row, &mut settings);
        library::check_features(row, spec, &settings, path)?;
        let isolation_warning = library::isolation_warning(row, &settings);
        let unknown = ignored.into_iter().map(|warning| warning.text);
        if is_librdkafka {
            check_librdkafka(spec, path)?;
        }
        let topics = topics(spec, settings.member.group.is_some(), path)?;
        check_membership(spec, &settings, topics.is_some(), path)?;
        let pipeline = PipelinePlan::new(spec, &settings.member, path)?;
        let writes = spec.copy_to.is_some() || pipeline.is_some();
        let thrown = topics.as_ref().and_then(|topics| settings.member.check_subscription(topics).err());
        let name = Name::from(spec.name.as_str());
        let style = row.commit;
        let plan = ConsumerPlan {
            assign: spec.assign.iter().map(|text| assigned(text)).collect(),
            subscription: topics.filter(|_| thrown.is_none()),
            behind: spec.behind.unwrap_or(0),
            client_id: settings.client_id.clone().unwrap_or_else(|| Name::clone(&name)),
            commit: CommitPlan::new(spec, style, &mut settings.member, path)?,
            settings,
            warnings: unknown.chain(ConsumerValues::ignored(library, &configs)).chain(isolation_warning).collect(),
            member_id: spec.member_id.as_deref().map(Name::from),
            processing: spec.processing.unwrap_or_default().max(processing_min(writes)),
            copy_to: spec.copy_to.as_ref().map(|to| (Name::from(&*to.producer), Name::from(&*to.topic))),
            pipeline,
            behavior: &row.consumer,
            drops_aborted: row.has(libraries::Feature::ReadCommitted),
            fallback_assignors: row.falls_back_to_classic.then_some(row.assignors),
            start: spec.start.unwrap_or_default(),
            is_established: spec.established && !spec.configs.contains_key(OFFSET_RESET),
            has_default_reset: !spec.configs.contains_key(OFFSET_RESET),
            listener: spec.listener.clone(),
            keep_on_error: spec.keep_on_error.unwrap_or(0),
            seed,
            name,
        };
        Ok((plan, thrown))
    }

    /// The minimum processing time per record.
    pub fn processing_min(&self) -> Duration {
        processing_min(self.copy_to.is_some() || self.pipeline.is_some())
    }

    /// Whether it needs a poll loop, because it does more than read a manual assignment.
    pub fn is_consumer(&self) -> bool {
        self.settings.member.group.is_some()
            || self.subscription.is_some()
            || self.processing > Duration::ZERO
            || self.copy_to.is_some()
    }
}

/// Checks the configs that a consumer passes to its library, as that library's constructor does.
pub fn check_consumer(spec: &ConsumerSpec) -> Result<(), ConfigRefusal> {
    read_configs(spec).map(drop)
}

fn read_configs(spec: &ConsumerSpec) -> Result<(Effective, ConsumerConfig), ConfigRefusal> {
    let library = libraries::Library::of_consumer(spec.client.as_deref());
    let read = if library.is_librdkafka() { ConsumerConfig::librdkafka } else { ConsumerConfig::new };
    let effective = Effective::consumer(library.consumer_names(), &library_configs(spec))?;
    let mut configs = library.with_consumer_defaults(&effective.configs);

    // A scenario's consumer without a group resets to the earliest offset, which an established one does not need.
    if let Some(default) = library.consumer_default(OFFSET_RESET).filter(|_| spec.established) {
        configs.entry(OFFSET_RESET.to_owned()).or_insert(default);
    }
    let settings = read(&configs)?;
    Ok((effective, settings))
}

/// An application that writes must take time for each record. Otherwise a cycle of them would loop forever at one
/// instant.
fn processing_min(writes: bool) -> Duration {
    if writes { Duration::from_millis(1) } else { Duration::ZERO }
}

/// Rejects the kinds of subscription that librdkafka does not support.
fn check_librdkafka(spec: &ConsumerSpec, path: &str) -> Result<(), InputError> {
    let field = [("pattern", &spec.pattern), ("re2j", &spec.re2j)].into_iter().find(|(_, given)| given.is_some());
    let Some((field, _)) = field else { return Ok(()) };
    let text = "librdkafka takes a pattern as a topic name that starts with ^.";
    let error = InputError::new("scenario.consumer", text).at(format!("{path}.{field}"));
    Err(error.hint("Write subscribe = [\"^orders-.*\"]."))
}

/// The subscription; `None` with a manual assignment.
fn topics(spec: &ConsumerSpec, is_member: bool, path: &str) -> Result<Option<Topics>, InputError> {
    let shared = |text: &String| Name::from(text.as_str());
    let named = (!spec.subscribe.is_empty()).then(|| Topics::Named(spec.subscribe.iter().map(shared).collect()));
    let pattern = spec.pattern.as_ref().map(|pattern| Topics::Pattern(shared(pattern)));
    let re2j = spec.re2j.as_ref().map(|pattern| Topics::Re2j(shared(pattern)));
    let ways = [!spec.assign.is_empty(), named.is_some(), pattern.is_some(), re2j.is_some()];
    match ways.iter().filter(|way| **way).count() {
        1 => Ok(named.or(pattern).or(re2j)),
        0 if is_member => {
            let text = "A consumer needs something to read: topics, a pattern, or partitions.";
            Err(InputError::new("scenario.consumer", text)
                .at(format!("{path}.subscribe"))
                .hint("Write subscribe = [\"events\"]."))
        }
        0 => {
            Err(InputError::new("scenario.consumer", "A consumer without a group needs topics or partitions to read.")
                .at(format!("{path}.assign"))
                .hint("Write assign = [\"events\"]."))
        }
        _ => {
            let text = "A consumer takes only one of assign, subscribe, pattern and re2j. Remove the others.";
            Err(InputError::new("scenario.consumer", text).at(path))
        }
    }
}

/// Rejects fields that do not apply to this kind of consumer.
fn check_membership(
    spec: &ConsumerSpec,
    settings: &ConsumerConfig,
    subscribes: bool,
    path: &str,
) -> Result<(), InputError> {
    let error = |field: &str, text: &str| Err(InputError::new("scenario.consumer", text).at(format!("{path}.{field}")));
    let is_consumer_protocol = settings.member.is_consumer_protocol();
    if spec.behind.is_some() && settings.member.group.is_some() {
        return error("behind", "The `behind` field cannot be used in a group. Remove `behind` or group.id.");
    }
    if !subscribes && spec.listener != Listener::default() {
        return error("listener", "A rebalance listener needs a subscription. Use subscribe instead of assign.");
    }
    match spec.member_id.as_deref() {
        Some("") => error("member_id", "The member id must not be empty."),
        Some(_) if !is_consumer_protocol => error(
            "member_id",
            "In the classic protocol the coordinator picks the member id. Set group.protocol to consumer.",
        ),
        _ => Ok(()),
    }
}

/// A partition that `assign` names.
pub(crate) fn plan_assigned(partition: &TopicPartition) -> Assigned {
    Assigned { topic: Name::clone(&partition.topic), partition: Some(partition.partition) }
}

/// "events" is a topic and "events-2" a partition of it.
fn assigned(text: &str) -> Assigned {
    match TopicPartition::split(text) {
        Some((topic, number)) => Assigned { topic: topic.into(), partition: Some(number) },
        None => Assigned { topic: text.into(), partition: None },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn spec(change: impl FnOnce(&mut ConsumerSpec)) -> ConsumerSpec {
        let mut spec = ConsumerSpec { name: "c".into(), subscribe: vec!["orders".into()], ..ConsumerSpec::default() };
        spec.configs.insert("group.id".into(), "g".into());
        change(&mut spec);
        spec
    }

    fn refused(change: impl FnOnce(&mut ConsumerSpec)) -> String {
        ConsumerPlan::new(&spec(change), "consumer[0]", 1).unwrap_err().to_string()
    }

    #[test]
    fn a_member_is_planned_with_what_it_was_given() {
        let plan = ConsumerPlan::new(&spec(|_| {}), "consumer[0]", 1).unwrap();
        assert_eq!(plan.subscription, Some(Topics::Named(vec!["orders".into()])));
        assert_eq!(&*plan.client_id, "c");
        assert!(plan.is_consumer());
        let named = spec(|spec| {
            spec.configs.insert("client.id".into(), "other".into());
            spec.configs.insert("group.protocol".into(), "consumer".into());
            spec.member_id = Some("m".into());
        });
        let plan = ConsumerPlan::new(&named, "consumer[0]", 1).unwrap();
        assert_eq!((&*plan.client_id, plan.member_id.as_deref()), ("other", Some("m")));
    }

    #[test]
    fn application_configs_are_validated() {
        let cases: [(&[(&str, &str)], &str); 5] = [
            (&[("app.offset.store", "before")], "must be \"after\""),
            (&[("app.offset.store", "after"), ("enable.auto.offset.store", "true")], "must be false"),
            (&[("app.poll.ahead", "-1")], "from 0 to 10000"),
            (&[("app.poll.ahead", "10001")], "from 0 to 10000"),
            (&[("app.poll.ahead", "5"), ("app.commit", "before")], "not simulated"),
        ];
        for (configs, part) in cases {
            let text = refused(|spec| {
                spec.client = Some("librdkafka".into());
                spec.configs.extend(configs.iter().map(|(name, value)| (name.to_string(), value.to_string())));
                spec.read_spellings();
            });
            assert!(text.contains(part), "{text}");
        }
    }

    #[test]
    fn invalid_specs_are_rejected() {
        let check = |text: String, part: &str| assert!(text.contains(part), "{text}");
        check(refused(|spec| spec.pattern = Some("o.*".into())), "only one of");
        check(refused(|spec| spec.assign = vec!["orders".into()]), "only one of");
        check(refused(|spec| spec.subscribe.clear()), "something to read");
        let with_bad_pattern = |spec: &mut ConsumerSpec| {
            spec.subscribe.clear();
            spec.pattern = Some("orders-(".into());
        };
        check(refused(with_bad_pattern), "PatternSyntaxException");
        check(refused(|spec| spec.configs.clear()), "you must provide a valid group.id");
        check(refused(|spec| spec.behind = Some(1)), "cannot be used in a group");
        check(refused(|spec| spec.member_id = Some("m".into())), "Set group.protocol");
        check(refused(|spec| spec.client = Some("jaba".into())), "no client \"jaba\"");
        check(refused(|spec| spec.client = Some("pykafka".into())), "only as a producer");
        let by_pattern = |spec: &mut ConsumerSpec| {
            spec.client = Some("librdkafka".into());
            spec.subscribe.clear();
            spec.pattern = Some("o.*".into());
        };
        check(refused(by_pattern), "a topic name that starts with ^");
        let with_listener = |spec: &mut ConsumerSpec| {
            spec.assign = std::mem::take(&mut spec.subscribe);
            spec.listener.commit_in_lost = true;
        };
        check(refused(with_listener), "listener needs a subscription");
    }

    #[test]
    fn what_kafka_throws_is_data_for_a_consumer_that_is_started() {
        let late = spec(|spec| drop(spec.configs.insert("session.timeout.ms".into(), "3000".into())));
        let Err(Refusal::Constructor(error, input)) = ConsumerPlan::started(&late, "consumer", 1) else {
            panic!("it is refused by the constructor");
        };
        assert_eq!(error.exception, "KafkaException");
        let cause = error.cause.map(|cause| cause.to_string());
        let text = "IllegalArgumentException: Heartbeat must be set lower than the session timeout";
        assert_eq!(cause.as_deref(), Some(text));
        assert!(input.to_string().contains(text), "{input}");
        let re2j = spec(|spec| {
            spec.subscribe.clear();
            spec.re2j = Some("o.*".into());
        });
        let (plan, thrown) = ConsumerPlan::started(&re2j, "consumer", 1).unwrap();
        assert_eq!(plan.subscription, None, "the consumer is there, and subscribes to nothing");
        assert_eq!(thrown.map(|error| error.exception).as_deref(), Some("UnsupportedOperationException"));
    }
}
