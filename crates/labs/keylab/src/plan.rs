//! The clients and partition counts to compare. A plan is independent of the keys.

use partitioner::{Client, client, clients};
use thiserror::Error;

use crate::limits;

/// A validated list of clients and partition counts.
#[derive(Clone, Debug, PartialEq)]
pub struct Plan {
    clients: Vec<&'static Client>,
    counts: Vec<u32>,
}

/// One client at one partition count, as positions in a [`Plan`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Place {
    /// Position in [`Plan::clients`].
    pub client: usize,
    /// Position in [`Plan::counts`].
    pub count: usize,
}

/// Why a plan is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum PlanError {
    #[error("choose at least one client")]
    NoClient,
    #[error("choose at least one partition count")]
    NoCount,
    /// A client that the catalogue does not have.
    #[error("there is no client \"{id}\"{}", hint(*similar))]
    UnknownClient {
        id: String,
        /// The most similar id in the catalogue.
        similar: Option<&'static str>,
    },
    /// A partition count outside the supported range.
    #[error("the partition count must be from 1 to {max}, not {count}", max = limits::PARTITIONS_MAX)]
    CountOutOfRange { count: u32 },
    /// Too many clients, partition counts or combinations of them.
    #[error("the lab compares at most {max_clients} clients, {max_counts} partition counts and {max_places} combinations; you chose {clients} × {counts}",
        max_clients = limits::CLIENTS_MAX, max_counts = limits::COUNTS_MAX, max_places = limits::PLACES_MAX)]
    TooMuch { clients: usize, counts: usize },
}

fn hint(similar: Option<&str>) -> String {
    similar.map_or_else(String::new, |id| format!("; did you mean \"{id}\"?"))
}

impl Plan {
    /// A plan for these client ids from the catalogue. Duplicates are removed, and the counts are sorted.
    ///
    /// # Errors
    /// A list is empty or too long, a client is unknown, or a count is out of range.
    pub fn new<S: AsRef<str>>(ids: &[S], counts: &[u32]) -> Result<Self, PlanError> {
        let mut chosen: Vec<&'static Client> = Vec::new();
        for id in ids.iter().map(AsRef::as_ref) {
            let client =
                client(id).ok_or_else(|| PlanError::UnknownClient { id: id.to_owned(), similar: similar_id(id) })?;
            if !chosen.iter().any(|known| known.id == client.id) {
                chosen.push(client);
            }
        }
        let mut counts = counts.to_vec();
        counts.sort_unstable();
        counts.dedup();
        if let Some(count) = counts.iter().copied().find(|count| !(1..=limits::PARTITIONS_MAX).contains(count)) {
            return Err(PlanError::CountOutOfRange { count });
        }
        match (chosen.len(), counts.len()) {
            (0, _) => Err(PlanError::NoClient),
            (_, 0) => Err(PlanError::NoCount),
            (clients, of)
                if clients > limits::CLIENTS_MAX || of > limits::COUNTS_MAX || clients * of > limits::PLACES_MAX =>
            {
                Err(PlanError::TooMuch { clients, counts: of })
            }
            _ => Ok(Self { clients: chosen, counts }),
        }
    }

    /// The clients, in the given order.
    pub fn clients(&self) -> &[&'static Client] {
        &self.clients
    }

    /// The partition counts, ascending.
    pub fn counts(&self) -> &[u32] {
        &self.counts
    }

    /// Every pair of a client and a count, client by client.
    pub fn places(&self) -> impl Iterator<Item = Place> + use<> {
        let (clients, counts) = (self.clients.len(), self.counts.len());
        (0..clients).flat_map(move |client| (0..counts).map(move |count| Place { client, count }))
    }

    /// Whether both indexes are in range.
    pub fn has(&self, place: Place) -> bool {
        place.client < self.clients.len() && place.count < self.counts.len()
    }

    pub(crate) fn slot(&self, place: Place) -> usize {
        assert!(self.has(place), "the place is one of this plan's");
        place.client * self.counts.len() + place.count
    }
}

/// The catalogue id that shares the longest prefix with `id`, if that has at least three letters.
fn similar_id(id: &str) -> Option<&'static str> {
    let id = id.to_lowercase();
    let shared = |other: &str| other.bytes().zip(id.bytes()).take_while(|(a, b)| a == b).count();
    let best = clients().iter().map(|client| (shared(client.id), client.id)).rev().max_by_key(|(length, _)| *length);
    best.filter(|(length, _)| *length >= 3).map(|(_, id)| id)
}

#[cfg(test)]
mod tests {
    use super::Plan;

    #[track_caller]
    fn check(ids: &[&str], counts: &[u32], expected: &str) {
        let text = match Plan::new(ids, counts) {
            Ok(plan) => {
                let ids: Vec<_> = plan.clients().iter().map(|client| client.id).collect();
                format!("{} {:?}", ids.join(" "), plan.counts())
            }
            Err(error) => error.to_string(),
        };
        assert_eq!(text, expected);
    }

    #[test]
    fn repeated_clients_and_counts_count_once() {
        check(&["java", "librdkafka", "java"], &[12, 6, 12], "java librdkafka [6, 12]");
    }

    #[test]
    fn an_invalid_plan_says_why() {
        check(&[], &[6], "choose at least one client");
        check(&["java"], &[], "choose at least one partition count");
        check(&["librdkafak"], &[6], "there is no client \"librdkafak\"; did you mean \"librdkafka\"?");
        check(&["xyz"], &[6], "there is no client \"xyz\"");
        check(&["java"], &[6, 0], "the partition count must be from 1 to 10000, not 0");
        check(
            &["java"],
            &[1, 2, 3, 4, 5, 6, 7, 8, 9],
            "the lab compares at most 12 clients, 8 partition counts and 40 combinations; you chose 1 × 9",
        );
    }
}
