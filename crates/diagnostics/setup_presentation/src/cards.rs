//! Groups a setup's values into three cards: producer, topic and cluster, and consumer.
//! A finding is a simulated sequence of faults that causes a delivery problem, such as a lost record.

use engine::InputError;
use failures::Finding;
use import::origins::{Origin, Owner, Side};
use setup_check::{Setup, Value, names};

use super::controls::{self, Control};
use super::paths::short_place;

#[derive(Clone, Debug, PartialEq)]
pub struct Card {
    pub title: &'static str,
    /// The clients or topics to choose from.
    pub owners: Vec<Owner>,
    pub shown: Option<Owner>,
    pub rows: Vec<Row>,
    /// The rows under "More".
    pub more: Vec<Row>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub value: Value,
    pub control: Control,
    /// Whether this value is a cause of the selected finding.
    pub is_blamed: bool,
    /// Whether the value can be reverted. A value from a link or from the playground has no earlier value.
    pub can_undo: bool,
}

/// A change that the user makes to a setup.
pub enum Edit {
    Set { owner: Owner, name: String, value: String },
    Unset { owner: Owner, name: String },
    AddConsumer,
    TryRemedy(Box<Finding>),
}

impl Edit {
    pub fn apply(&self, setup: &Setup) -> Result<Setup, InputError> {
        let mut setup = setup.clone();
        match self {
            Edit::Set { owner, name, value } => setup.set(owner, name, value.trim())?,
            Edit::Unset { owner, name } => setup.unset(owner, name),
            Edit::AddConsumer => setup.add_consumer(),
            Edit::TryRemedy(finding) => setup.try_remedy(finding)?,
        }
        Ok(setup)
    }
}

impl Card {
    /// Builds the card for the `picked` client or topic. If none is picked, the card shows a client or topic that the
    /// finding mentions, or else one that has an unknown value.
    pub fn new(setup: &Setup, side: Side, picked: Option<&Owner>, finding: Option<&Finding>) -> Card {
        let mut owners = setup.owners();
        owners.retain(|owner| owner.side() == side && *owner != Owner::Cluster);
        let finding_of = |owner: &Owner| finding.filter(|finding| takes_part(owner, finding));
        let rank = |owner: &&Owner| (picked != Some(*owner), finding_of(owner).is_none(), !has_unknown(setup, owner));
        let shown = owners.iter().min_by_key(rank).cloned();
        let is_on_card = |value: &&Value| match &value.owner {
            Owner::Cluster if value.name == names::AWAY => side == Side::Consumer && shown.is_some(),
            Owner::Cluster => side == Side::Cluster,
            owner => Some(owner) == shown.as_ref(),
        };
        let row = |value: &Value| Row {
            value: value.clone(),
            control: controls::control(setup, value),
            can_undo: value.origin == Origin::Set && setup.is_edited(&value.owner, &value.name),
            is_blamed: finding_of(&value.owner).is_some_and(|finding| finding.story.blamed.contains(&value.name)),
        };
        let mut more = Vec::from_iter(setup.values().iter().filter(is_on_card).map(row));
        let (title, main) = layout(side);
        let take = |name: &&str| more.iter().position(|row| row.value.name == *name).map(|index| more.remove(index));
        Card { title, rows: main.iter().filter_map(take).collect(), more, owners, shown }
    }
}

fn layout(side: Side) -> (&'static str, &'static [&'static str]) {
    match side {
        Side::Producer => ("Producer", &[names::LIBRARY, names::ACKS, names::IDEMPOTENCE, names::RETRIES]),
        Side::Cluster => (
            "Topic and cluster",
            &[names::HOST, names::REPLICATION_FACTOR, names::MIN_ISR, names::UNCLEAN, names::STORAGE],
        ),
        Side::Consumer => ("Consumer", &[names::LIBRARY, names::COMMIT_STYLE, names::RESET, names::PROCESSING]),
    }
}

pub fn has_unknown(setup: &Setup, owner: &Owner) -> bool {
    setup.values().iter().any(|value| value.owner == *owner && value.origin.is_unknown())
}

fn takes_part(owner: &Owner, finding: &Finding) -> bool {
    let scenario = &finding.replay.scenario;
    match owner {
        Owner::Producer(name) => scenario.producers.iter().any(|producer| producer.name == *name),
        Owner::Topic(name) => scenario.topics.iter().any(|topic| topic.name == *name),
        Owner::Consumer(name) => scenario.consumers.iter().any(|consumer| consumer.name == *name),
        Owner::Cluster => true,
    }
}

impl Row {
    pub fn label(&self) -> &str {
        controls::label(&self.value.name)
    }

    /// Returns where the value comes from, in a few words.
    pub fn origin(&self, setup: &Setup) -> String {
        match &self.value.origin {
            Origin::Read(Some(place)) => short_place(place, &setup.origins().files),
            Origin::Read(None) => "read".to_owned(),
            Origin::Default(whose) => format!("{whose} default"),
            Origin::Assumed => "assumed".to_owned(),
            Origin::Set => "set by you".to_owned(),
            Origin::Unknown { cause, .. } => format!("Unknown: {cause}"),
        }
    }
}
