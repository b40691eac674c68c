//! Determines which client wrote a line that does not identify its client, such as a stack trace.

use std::collections::BTreeMap;
use std::mem::discriminant;

use super::author::Author;
use super::statement::Statement;
use super::stream::{Item, Stream, Writer};
use crate::observation::{Fact, Library, Role};

/// Assigns each line without a client id to a client, if exactly one client matches. Such a line is dropped if a client
/// has logged the same kind of event itself.
pub fn attribute(stream: &mut Stream) {
    let Stream { items, writers, .. } = stream;
    let known = Known::new(items, writers);
    items.retain_mut(|item| {
        let Statement::Fact(fact) = &item.statement else { return false };
        let author = &writers[item.writer].author;
        let other_client = known.only_other_client(author, writers);
        let writer = match &author.client_id {
            _ if is_complete(&writers[item.writer]) => Some(item.writer),
            Some(client_id) => known.by_client_id.get(&(author.role, client_id.as_str())).copied().flatten(),
            None if author.role == Role::Broker => {
                item.member_id.as_ref().and_then(|member| known.by_member_id.get(member).copied()).or(Some(item.writer))
            }
            None if other_client.is_some() => other_client,
            None if known.kinds.iter().any(|kind| is_same_kind(kind, fact)) => None,
            None => match (known.by_kind.get(&(author.role, author.library)), fact) {
                // Without a client id, these lines could come from any thread of a listener container.
                (Some(_), Fact::Added(_) | Fact::Revoked(_) | Fact::Lost(_)) => None,
                (Some(Some(only)), _) => Some(*only),
                _ => Some(item.writer),
            },
        };
        item.writer = writer.unwrap_or(item.writer);
        writer.is_some()
    });
}

/// Whether the log lines contain enough ids to identify the client or broker that wrote them.
pub fn is_complete(Writer { author, .. }: &Writer) -> bool {
    let has_subject = author.group.is_some() || author.transactional_id.is_some();
    match author.library {
        Library::Java => author.is_named() && has_subject,
        Library::Librdkafka => author.is_named(),
        Library::Other => has_subject,
    }
}

fn is_same_kind(one: &Fact, other: &Fact) -> bool {
    match one {
        Fact::ProducerFailed(_) => one == other,
        Fact::Rejoining(reason) => matches!(other, Fact::Rejoining(it) if discriminant(it) == discriminant(reason)),
        _ => discriminant(one) == discriminant(other),
    }
}

/// Lookup tables for the identified clients and brokers in a log. `None` means that several of them match.
#[derive(Default)]
struct Known<'a> {
    by_kind: BTreeMap<(Role, Library), Option<usize>>,
    by_client_id: BTreeMap<(Role, &'a str), Option<usize>>,
    /// For each member id, the index in `writers` of the broker log that mentions the id.
    by_member_id: BTreeMap<String, usize>,
    /// One example of each kind of fact that the clients logged.
    kinds: Vec<Fact>,
}

impl<'a> Known<'a> {
    fn new(items: &[Item], writers: &'a [Writer]) -> Known<'a> {
        let mut known = Known::default();
        for (index, Writer { author, .. }) in writers.iter().enumerate().filter(|(_, writer)| is_complete(writer)) {
            let client_id = author.client_id.as_deref().unwrap_or_default();
            known.by_kind.entry((author.role, author.library)).and_modify(|it| *it = None).or_insert(Some(index));
            known.by_client_id.entry((author.role, client_id)).and_modify(|it| *it = None).or_insert(Some(index));
        }
        for item in items.iter().filter(|item| is_complete(&writers[item.writer])) {
            if writers[item.writer].author.role == Role::Broker {
                known.by_member_id.extend(item.member_id.clone().map(|member| (member, item.writer)));
            } else if let Statement::Fact(fact) = &item.statement
                && !known.kinds.iter().any(|kind| is_same_kind(kind, fact))
            {
                known.kinds.push(fact.clone());
            }
        }
        known
    }

    /// Returns the log's only client that uses neither Java nor librdkafka, if `author` could be that client. Some of
    /// these libraries copy Java's messages, so `author` may have been mistaken for a Java client.
    fn only_other_client(&self, author: &Author, writers: &[Writer]) -> Option<usize> {
        let only = (*self.by_kind.get(&(author.role, Library::Other))?)?;
        let has_its_wording = author.library == Library::Other
            || (author.library == Library::Java && !self.by_kind.contains_key(&(author.role, Library::Java)));
        (has_its_wording && (author.group.is_none() || author.group == writers[only].group)).then_some(only)
    }
}
