//! Combines the lines of a config dump or a partition list into one `Fact`. Incomplete lists are ignored.

use std::collections::{BTreeMap, VecDeque};

use super::author::Author;
use super::statement::{Fragment, Statement};
use super::stream::{Item, Stream};
use super::template::present;
use crate::observation::{Fact, Partition, Role};

/// The maximum number of unrelated lines between two lines of one librdkafka list.
const INTERLEAVED_MAX: usize = 64;

/// The version and configs that a client logged at startup.
#[derive(Clone, Default)]
pub struct Startup {
    pub version: Option<String>,
    /// The value and line number of each config.
    pub configs: BTreeMap<&'static str, (String, u32)>,
}

/// Merges each multi-line message into one item. Returns the version and configs that each client last logged.
pub fn join(stream: &mut Stream) -> BTreeMap<usize, Startup> {
    let mut rest = Rest(std::mem::take(&mut stream.items).into());
    let mut startups: BTreeMap<usize, Startup> = BTreeMap::new();
    let mut last_started = None;
    while let Some(mut item) = rest.0.pop_front() {
        let Statement::Fragment(fragment) = &item.statement else {
            stream.items.push(item);
            continue;
        };
        let fact = match fragment {
            Fragment::Dump(role) => {
                let startup = rest.dump();
                last_started = startup.author(*role).map(|author| stream.writer(author));
                let Some(writer) = last_started else { continue };
                startups.insert(writer, startup);
                item.writer = writer;
                Some(Fact::Started)
            }
            Fragment::Version(version) => {
                let named = Some(item.writer).filter(|writer| stream.writers[*writer].author.is_named());
                if let Some(writer) = named.or(last_started) {
                    startups.entry(writer).or_default().version = Some(version.clone());
                }
                None
            }
            Fragment::Block => rest.block(&mut item),
            Fragment::List(count) => {
                rest.partitions(item.writer, *count).map(|assigned| Fact::Assignment { assigned, owned: None })
            }
            Fragment::Plan(count) => rest.plan(item.writer, *count),
            _ => None,
        };
        stream.items.extend(fact.map(|fact| Item { statement: Statement::Fact(fact), ..item }));
    }
    startups
}

impl Startup {
    fn author(&self, role: Role) -> Option<Author> {
        let id = |name: &str| present(&self.configs.get(name)?.0).map(str::to_owned);
        let author = Author {
            role,
            client_id: Some(id("client.id")?),
            group: id("group.id"),
            instance_id: id("group.instance.id"),
            transactional_id: id("transactional.id"),
            ..Author::default()
        };
        (!author.is_bystander()).then_some(author)
    }
}

/// The items that have not been read yet.
struct Rest(VecDeque<Item>);

impl Rest {
    /// Removes the next item if it is part of a multi-line message and `read` accepts it. If `writer` is set, only that
    /// client's items are considered.
    fn take<T>(&mut self, writer: Option<usize>, read: impl Fn(&Fragment, &Item) -> Option<T>) -> Option<T> {
        let index = self.0.iter().take(INTERLEAVED_MAX).position(|item| writer.is_none_or(|it| it == item.writer))?;
        let Statement::Fragment(fragment) = &self.0[index].statement else { return None };
        let value = read(fragment, &self.0[index])?;
        self.0.remove(index);
        Some(value)
    }

    /// Reads one config dump. Dumps are alphabetical, so a name that is out of order starts the next dump.
    fn dump(&mut self) -> Startup {
        let (mut startup, mut last) = (Startup::default(), "");
        while let Some((name, value)) = self.take(None, |fragment, item| match fragment {
            Fragment::Config { name, value } if *name >= last => Some((*name, (value.clone(), item.line))),
            _ => None,
        }) {
            startup.configs.insert(name, value);
            last = name;
        }
        startup
    }

    fn block(&mut self, header: &mut Item) -> Option<Fact> {
        header.member_id =
            self.take(None, |fragment, item| item.member_id.clone().filter(|_| *fragment == Fragment::BlockMember));
        let assigned = self.take(None, |fragment, _| match fragment {
            Fragment::BlockAssigned(partitions) => Some(partitions.clone()),
            _ => None,
        })?;
        let owned = self.take(None, |fragment, _| match fragment {
            Fragment::BlockOwned(partitions) => Some(partitions.clone()),
            _ => None,
        });
        Some(Fact::Assignment { assigned, owned })
    }

    fn partitions(&mut self, writer: usize, count: usize) -> Option<Vec<Partition>> {
        let mut partitions = Vec::new();
        while partitions.len() < count {
            partitions.push(self.take(Some(writer), |fragment, _| match fragment {
                Fragment::Listed(partition) => Some(partition.clone()),
                _ => None,
            })?);
        }
        partitions.sort_unstable();
        partitions.windows(2).all(|pair| pair[0] != pair[1]).then_some(partitions)
    }

    fn plan(&mut self, writer: usize, member_count: usize) -> Option<Fact> {
        let mut members = Vec::new();
        while members.len() < member_count {
            let (member, count) = self.take(Some(writer), |fragment, item| match fragment {
                Fragment::PlanMember(count) => Some((item.member_id.clone()?, *count)),
                _ => None,
            })?;
            members.push((member, self.partitions(writer, count)?));
        }
        Some(Fact::GroupAssignment(members))
    }
}
