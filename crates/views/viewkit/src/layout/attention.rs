//! The things that every view folds last, because the headline, the text or the user is concerned with them.

use std::mem::discriminant;

use explain::{RunEntity, Source};
use picture::ItemId;

use super::Priority;
use crate::Input;

/// How many of the headline's partitions, or of its subjects of any other kind, get attention.
const ALIKE_MAX: usize = 24;

/// The ids and names of those things, the most important first.
#[derive(Clone, Debug, Default)]
pub struct Attention(Vec<Entry>);

#[derive(Clone, Debug)]
enum Entry {
    Item(ItemId),
    /// A name of unknown kind: the target of a note, or the `orders-0` in `marker:orders-0`.
    Name(String),
}

impl Entry {
    fn of(name: &str) -> Entry {
        match name.parse() {
            Ok(ItemId::BrokerPart(broker, _)) => Entry::Item(ItemId::Broker(broker)),
            Ok(item) => Entry::Item(item),
            Err(_) => {
                let own = name.split_once(':').map_or(name, |(_, own)| own);
                let broker = own.strip_prefix("broker-").and_then(|id| id.parse().ok());
                broker.map_or_else(|| Entry::Name(own.to_owned()), |id| Entry::Item(ItemId::Broker(id)))
            }
        }
    }

    fn is(&self, item: &ItemId) -> bool {
        use ItemId::{Consumer, Group, Key, Partition, Producer, Rack, Topic};
        match (self, item) {
            (Entry::Item(own), _) => own == item,
            (
                Entry::Name(own),
                Rack(name) | Topic(name) | Partition(name) | Producer(name) | Consumer(name) | Group(name) | Key(name),
            ) => own == name,
            (Entry::Name(_), _) => false,
        }
    }
}

impl Attention {
    pub fn new(input: &Input<'_>) -> Attention {
        let subject = input.subject;
        let named = subject.selection.iter().chain(&subject.named);
        let mut entries = Vec::new();
        if let Some(path) = &subject.path {
            entries.push(Entry::Item(ItemId::partition(&path.place.partition)));
            // On a narrow picture the card covers the clients, whose rows must not displace the record's lane.
            let count = if input.size.is_narrow() { 0 } else { ALIKE_MAX };
            entries.extend(path.stops.iter().take(count).map(|stop| Entry::Item(stop.item.clone())));
        }
        entries.extend(named.map(|name| Entry::of(name)));
        entries.extend(subject.direction.spotlight.iter().cloned().map(Entry::Item));

        // The target of the latest action must stay under the pointer. What the action has caused matters more than
        // the other things that the user has touched.
        let touched = input.run().touched;
        let (latest, earlier) = touched.split_at(touched.len().min(1));
        let headline = headline_subjects(input);
        entries.extend(latest.iter().chain(&headline).chain(earlier).cloned().map(Entry::Item));
        Attention(entries)
    }

    /// Adds partitions by their topic and number, such as those that keys have left or reached.
    #[must_use]
    pub fn with_partitions<'a>(mut self, partitions: impl Iterator<Item = (&'a str, u32)>) -> Attention {
        for (topic, number) in partitions.take(2 * ALIKE_MAX) {
            let partition = ItemId::partition_of(topic, number);
            if self.rank(&partition).is_none() {
                self.0.push(Entry::Item(partition));
            }
        }
        self
    }

    /// Returns an item's place in the list, from 1. Rank 0 is left for a view's focus.
    pub fn rank(&self, item: &ItemId) -> Option<u8> {
        let place = self.0.iter().position(|entry| entry.is(item))?;
        Some(u8::try_from(place + 1).unwrap_or(u8::MAX))
    }

    /// Returns the priority of an item's row, which is `otherwise` if nothing draws attention to the item.
    pub fn priority(&self, item: &ItemId, otherwise: Priority) -> Priority {
        self.rank(item).map_or(otherwise, |rank| Priority::Touched { rank })
    }
}

/// What the leading explanation is about. Those that hold something up come first.
fn headline_subjects(input: &Input<'_>) -> Vec<ItemId> {
    // During a question or an incident, the choice of rows would give the cause away.
    let subject = input.subject;
    if !input.shows_future || subject.symptom.is_some() || subject.options.hides_outcome {
        return Vec::new();
    }

    // Routine news changes all the time, and the rows would never hold still.
    let Some(leading) = input.leading().filter(|leading| leading.source < Source::Routine) else { return Vec::new() };

    // No picture that folds has room for more, and each item of the picture searches this list.
    let mut items: Vec<ItemId> = Vec::new();
    for alike in [&leading.blockers, &leading.subjects].into_iter().flat_map(|all| all.chunk_by(is_same_kind)) {
        items.extend(alike.iter().take(ALIKE_MAX).map(item_of));
    }
    items
}

fn is_same_kind(one: &RunEntity, other: &RunEntity) -> bool {
    discriminant(one) == discriminant(other)
}

/// The item that draws a subject of an explanation.
pub fn item_of(subject: &RunEntity) -> ItemId {
    match subject {
        RunEntity::Producer(name) => ItemId::producer(name),
        RunEntity::Consumer(name) => ItemId::consumer(name),
        RunEntity::Group(name) => ItemId::group(name),
        RunEntity::Topic(name) => ItemId::topic(name),
        RunEntity::Partition(partition) => ItemId::partition_of(&partition.topic, partition.partition),
        RunEntity::Key(name) => ItemId::key(name),
        RunEntity::Broker(id) => ItemId::Broker(*id),
    }
}
