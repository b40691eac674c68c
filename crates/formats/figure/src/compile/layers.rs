//! Chooses the layers (optional details) that a figure draws. If the figure lists none, it uses the view's default
//! layers and the layers that its options and actions imply.
//!
//! Headings and notes never imply a layer, because they may be in any language. `expect` lines are also ignored.

use moves::actions;

use crate::names::is_one_of;
use crate::options::SHARES_OFFSET;
use crate::story::Story;
use crate::syntax::{Value, items};
use crate::verbs::Role;

/// `layers=all` leaves this layer out.
const SPLIT_KEYS: &str = "split-keys";
/// Every `sequence` figure has these layers, so that a whole run fits in one picture.
const SEQUENCE_FORM: [&str; 2] = ["summary", "roles"];
/// A `topic` figure has this whatever it lists.
pub const OF_EVERY_TOPIC: &str = "backlog";
/// A figure has this if a consumer stays at a fixed offset.
const POSITIONS: &str = "positions";
/// In a `replication` figure, `isr` implies `history`.
const ISR: &str = "isr";
const HISTORY: &str = "history";
pub const BATCHES: &str = "batches";
/// With more partitions than this, the `batches` layer is too large to show by default.
const QUEUES_MAX: u32 = 6;
const BATCH_CONFIGS: [&str; 6] =
    ["linger.ms", "batch.size", "compression.type", "buffer.memory", "max.in.flight.requests.per.connection", "acks"];
const RETENTION_CONFIGS: [&str; 3] = ["retention.ms", "retention.bytes", "remote.storage.enable"];

/// Returns the layers to draw, or `None` to draw all layers.
pub fn of(sides: &[Story]) -> Option<Vec<String>> {
    let (view, options) = (sides[0].view, sides[0].options.of_figure());
    let named = items(options.layers);
    let mut layers = match named {
        [] => view.usual_layers.split_whitespace().chain(implied(sides)).map(str::to_owned).collect(),
        _ => listed(named, view.layers),
    };
    layers.extend(listed(&shown(&sides[0]), view.layers));
    if sides[0].view_id() == "sequence" {
        layers.extend(SEQUENCE_FORM.map(str::to_owned));
    }
    if sides[0].view_id() == "topic" {
        layers.push(OF_EVERY_TOPIC.to_owned());
    }
    let has_resting_consumer = sides[0].consumers.iter().any(|consumer| consumer.options.of_consumer().rests());
    if has_resting_consumer && matches!(sides[0].view_id(), "topic" | "overview") {
        layers.push(POSITIONS.to_owned());
    }
    let has = |name: &str| layers.iter().any(|layer| layer == name);
    if has(ISR) && !has(HISTORY) {
        layers.push(HISTORY.to_owned());
    }
    if listed(named, "all").is_empty() {
        return Some(layers);
    }
    layers.iter().any(|layer| layer == SPLIT_KEYS).then(|| view.layers.split(' ').map(str::to_owned).collect())
}

/// Returns what the `show` options name.
pub fn shown(story: &Story) -> Vec<String> {
    story.options.0.iter().filter(|it| it.name == "show").flat_map(|it| it.value.items.clone()).collect()
}

/// Returns the canonical spelling of each item that is in `known`.
pub fn listed(items: &[String], known: &str) -> Vec<String> {
    items.iter().filter_map(|item| known.split(' ').find(|name| is_one_of(item, name))).map(str::to_owned).collect()
}

fn implied(sides: &[Story]) -> Vec<&'static str> {
    let any = |test: fn(&Story) -> bool| sides.iter().any(test);
    let all = |test: fn(&Story) -> bool| sides.iter().all(test);
    let candidates = match sides[0].view_id() {
        "sequence" => vec![("followers", any(sets_acks))],
        "topic" => vec![
            ("replicas", any(mentions_brokers)),
            ("offsets", any(is_about_commits)),
            ("no-lag", all(is_only_about_positions)),
        ],
        "transaction" => vec![("epochs", any(shares_transactional_id)), ("ids", any(chooses_producer_id))],
        "consumer" => vec![
            ("deadline", any(|story| sets_consumer_config(story, "max.poll.interval.ms"))),
            ("heartbeats", any(|story| sets_consumer_config(story, "session.timeout.ms"))),
        ],
        "producer" => vec![(BATCHES, any(is_about_batches) && all(has_few_queues))],
        "replication" => vec![("min-isr", any(sets_min_isr)), ("clients", any(|story| !story.consumers.is_empty()))],
        "storage" => vec![
            ("zones", any(limits_cleaner)),
            ("compaction", any(is_compacted) && !all(is_compacted)),
            ("retention", any(limits_retention) && (!all(limits_retention) || any(changes_retention))),
        ],
        _ => Vec::new(),
    };
    candidates.into_iter().filter_map(|(layer, is_implied)| is_implied.then_some(layer)).collect()
}

fn sets_acks(story: &Story) -> bool {
    story.producers.iter().any(|producer| producer.options.config_text("acks").is_some())
}

fn shares_transactional_id(story: &Story) -> bool {
    let ids = Vec::from_iter(story.producers.iter().filter_map(|it| it.options.config_text("transactional.id")));
    ids.iter().enumerate().any(|(index, id)| ids[..index].contains(id))
}

fn chooses_producer_id(story: &Story) -> bool {
    story.producers.iter().flat_map(|producer| &producer.options.0).any(|setting| is_one_of(&setting.name, "id"))
}

fn sets_consumer_config(story: &Story, config: &str) -> bool {
    story.consumers.iter().any(|consumer| consumer.options.config_text(config).is_some())
}

fn mentions_brokers(story: &Story) -> bool {
    let declared = story.topics.iter().chain(&story.partitions).map(|thing| &thing.options).chain([&story.cluster]);
    let mut settings = declared.flat_map(|options| &options.0);
    story.has_note_on_broker
        || !story.brokers.is_empty()
        || story.acts.iter().any(|act| act.role == Role::Broker || act.is(actions::Verb::KillLeader))
        || settings.any(|setting| is_one_of(&setting.name, "brokers racks replicas leader"))
}

/// Whether the figure says when consumers commit, or makes one go back to its committed offsets.
fn is_about_commits(story: &Story) -> bool {
    let mut settings = story.consumers.iter().flat_map(|consumer| &consumer.options.0);
    let verbs = [actions::Verb::CommitOffsets, actions::Verb::Crash, actions::Verb::Restart, actions::Verb::Rewind];
    settings.any(|setting| is_one_of(&setting.name, "commit committed enable.auto.commit auto.commit.interval.ms"))
        || story.acts.iter().any(|act| act.role == Role::Consumer && verbs.iter().any(|verb| act.is(*verb)))
}

/// Whether the figure only shows consumers at fixed offsets, so that committed offsets are irrelevant.
fn is_only_about_positions(story: &Story) -> bool {
    let count =
        |name| story.consumers.iter().flat_map(|it| &it.options.0).filter(|it| is_one_of(&it.name, name)).count();
    count("offset") > 1
        && count(SHARES_OFFSET) == 0
        && count("committed") == 0
        && story.section_lines.is_empty()
        && listed(&shown(story), "offsets").is_empty()
}

/// Whether the figure is about batching, and not only about how keys are hashed.
fn is_about_batches(story: &Story) -> bool {
    let sets = |name: &&str| story.producers.iter().any(|producer| producer.options.config(name).is_some());
    let mut sends = story.acts.iter().filter(|act| act.role == Role::Producer).map(|act| act.options.of_send());
    let has_keyless = sends.any(|it| !it.topics.is_empty() && it.keys.is_none_or(Value::is_null));
    has_keyless || BATCH_CONFIGS.iter().any(sets) || story.topics.len() > 1
}

fn has_few_queues(story: &Story) -> bool {
    story.producers.len() == 1 && story.topics.iter().map(|it| story.partition_count(it)).sum::<u32>() <= QUEUES_MAX
}

/// Returns every value that the figure's declarations and actions set for a topic config.
fn values<'a>(story: &'a Story, config: &'a str) -> impl Iterator<Item = &'a str> {
    let declared = story.topics.iter().chain(&story.brokers).map(|thing| &thing.options);
    let all = declared.chain(story.acts.iter().map(|act| &act.options)).chain([&story.cluster]);
    all.filter_map(move |options| options.config_text(config))
}

fn sets_min_isr(story: &Story) -> bool {
    values(story, "min.insync.replicas").next().is_some()
}

fn limits_cleaner(story: &Story) -> bool {
    ["min.compaction.lag.ms", "min.cleanable.dirty.ratio"].iter().any(|config| values(story, config).next().is_some())
}

fn is_compacted(story: &Story) -> bool {
    story.topics.iter().any(|topic| topic.options.of_topic().compact == Some(true))
        || values(story, "cleanup.policy").any(|policy| policy.contains("compact"))
}

fn limits_retention(story: &Story) -> bool {
    RETENTION_CONFIGS.iter().any(|config| values(story, config).any(|value| value != "-1"))
}

/// Whether an action changes a retention config. If so, segment ages and sizes are relevant before the change too.
fn changes_retention(story: &Story) -> bool {
    story.acts.iter().any(|act| RETENTION_CONFIGS.iter().any(|config| act.options.config(config).is_some()))
}
