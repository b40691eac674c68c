//! Matches each answer against what was read from the files, and computes its effect on the setup.
//! An answer is a value that the user supplies in `logarium.toml`, because it cannot be read from the files.

use engine::InputError;
use import::origins::{Origin, Owner, Place, Side};

use super::effects::{AddedClient, Effects, Mismatch, Outdated, Stale};
use super::inventory::Inventory;
use super::subject::{Address, AnswerTarget, BOTH, CONSUMER, NO, PRODUCER, YES};
use super::{Answer, Answers, Field, earlier, invalid};
use crate::edit::lacks;
use crate::edit::{Edit, Sourced};
use crate::names::*;
use crate::rows;

pub fn effects(given: &Sourced, answers: &Answers) -> Result<Effects, InputError> {
    let effects = Effects { folder: answers.folder.clone(), ..Effects::default() };
    let mut resolver = Resolver { given, inventory: Inventory::new(given, &effects), effects, topics: Vec::new() };
    let mut list = Vec::from_iter(answers.list.iter().filter(|answer| !answer.is_open()));
    list.sort_by_key(|answer| precedence(&answer.subject));
    list.iter().for_each(|answer| resolver.add_clients(answer));
    resolver.inventory = Inventory::new(given, &resolver.effects);

    // Apply the answers about clients first, because they determine which topics and kinds of client exist.
    let is_about_client = |it: &&Answer| it.subject.address().is_some_and(|it| it.0.side() != Side::Cluster);
    let (of_clients, others): (Vec<_>, Vec<_>) = list.into_iter().partition(is_about_client);
    of_clients.into_iter().for_each(|answer| resolver.follow(answer));
    let scenario = resolver.checked()?.scenario;
    resolver.topics = failures::as_searched(&scenario).topics.into_iter().map(|it| Owner::Topic(it.name)).collect();
    for answer in others {
        match answer.subject {
            AnswerTarget::Missing(side) if answer.word() == NO && !lacks(&scenario, side) => {
                resolver.mark_stale(answer, Mismatch::Unmatched)
            }
            _ => resolver.follow(answer),
        }
    }
    let absent = earlier::absent_sides(&resolver.inventory, answers, &resolver.effects, &scenario);
    resolver.effects.absent.extend(absent);
    resolver.checked()?;
    resolver.effects.stale.sort_by_key(|stale| stale.line);
    Ok(resolver.effects)
}

/// Returns the order in which answers apply. A more specific answer applies later and overrides a general answer.
fn precedence(subject: &AnswerTarget) -> u8 {
    match subject {
        AnswerTarget::Value(..) => 3,
        AnswerTarget::Configs(Address(Owner::Cluster)) => 1,
        AnswerTarget::Configs(_) => 2,
        _ => 0,
    }
}

struct Resolver<'a> {
    given: &'a Sourced,
    inventory: Inventory,
    topics: Vec<Owner>,
    effects: Effects,
}

impl Resolver<'_> {
    /// Adds the clients that an answer defines. It does this even for a stale answer, because other answers may refer
    /// to those clients.
    fn add_clients(&mut self, answer: &Answer) {
        let here = Place { file: Some(format!("{}{}", self.effects.folder, Answers::FILE_NAME)), line: answer.line };
        match &answer.subject {
            AnswerTarget::Described(Address(owner)) => self.add_client(owner.side(), owner.name(), owner.name(), here),
            AnswerTarget::Missing(side) if answer.word() == YES => self.add_client(*side, "other", "other", here),
            AnswerTarget::Unread(path) => {
                let Some(file) = self.inventory.gaps(&answer.subject).first().and_then(|it| it.file.clone()) else {
                    return;
                };
                let name = path.trim_end_matches('/').rsplit('/').next().unwrap_or(path);
                let stem = name.split('.').find(|part| !part.is_empty()).unwrap_or(name);
                for (side, word) in [(Side::Producer, PRODUCER), (Side::Consumer, CONSUMER)] {
                    if [word, BOTH].contains(&answer.word()) {
                        self.add_client(side, path, stem, self.inventory.place_of_unread(&file));
                    }
                }
            }
            _ => {}
        }
    }

    fn add_client(&mut self, side: Side, address: &str, name: &str, place: Place) {
        let mut address = Address::of_client(side, address.to_owned());
        while !self.inventory.owners(&address).is_empty() {
            address = Address::of_client(side, format!("{}#unread", address.0.name()));
        }
        let mut name = name.replace(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_', "-");
        while self.inventory.clients.iter().any(|(owner, _)| owner.name() == name) {
            name.push_str("-2");
        }
        let Address(owner) = Address::of_client(side, name);
        self.inventory.clients.push((owner.clone(), address.clone()));
        self.effects.clients.push(AddedClient { owner, address, place });
    }

    fn owners(&self, answer: &Answer) -> Vec<Owner> {
        let mut owners = self.inventory.owners(answer.subject.address().unwrap_or(&Address(Owner::Cluster)));
        if let AnswerTarget::Described(_) = answer.subject {
            let path = Some(format!("{}{}", self.effects.folder, Answers::FILE_NAME));
            let own = self.effects.clients.iter().filter(|it| it.place.file == path && it.place.line == answer.line);
            owners = own.map(|client| client.owner.clone()).collect();
        }
        owners.retain(|owner| match owner {
            Owner::Topic(_) => self.topics.contains(owner),
            _ => !self.effects.dismissed.contains(owner),
        });
        owners
    }

    fn mark_stale(&mut self, answer: &Answer, mismatch: Mismatch) {
        self.effects.stale.push(Stale { subject: answer.subject.clone(), line: answer.line, mismatch });
    }

    fn mark_outdated(&mut self, answer: &Answer, renewed: AnswerTarget) {
        self.effects.outdated.push(Outdated { line: answer.line, subject: answer.subject.clone(), renewed });
    }

    fn follow(&mut self, answer: &Answer) {
        let (subject, owners) = (&answer.subject, self.owners(answer));
        match (self.inventory.reading(subject).filter(|_| !owners.is_empty()), &answer.read) {
            (None, _) if earlier::is_about_false_client(&self.inventory, subject) => return,
            (None, _) => return self.mark_stale(answer, Mismatch::Unmatched),
            (Some(now), Some(then)) if now == then.value => {}
            (Some(now), Some(then)) if earlier::still_holds(&self.inventory, answer, &now, &then.value) => {
                self.mark_outdated(answer, subject.clone());
            }
            (Some(_), Some(then)) => return self.mark_stale(answer, Mismatch::Changed(then.value.clone())),
            (Some(now), None) if !now.is_empty() => self.mark_stale(answer, Mismatch::Unrecorded),
            _ => {}
        }
        let gaps = Vec::from_iter(self.inventory.gaps(subject).into_iter().cloned());
        if let Some(renewed) = gaps.first().map(|gap| self.inventory.subject_of(gap)).filter(|it| it != subject) {
            self.mark_outdated(answer, renewed);
        }
        match subject {
            AnswerTarget::Client(_) => self.effects.dismissed.extend(owners.clone()),
            AnswerTarget::Configs(_) | AnswerTarget::Described(_) => {
                owners.iter().for_each(|it| self.reveal(it, answer.line))
            }
            AnswerTarget::Limit(_) if gaps.is_empty() => {
                self.effects.ignored_limits.push((subject.clone(), answer.line))
            }
            AnswerTarget::Limit(_) | AnswerTarget::Unread(_) => self.effects.closed_gaps.extend(gaps),
            AnswerTarget::Missing(side) if answer.word() == NO => self.effects.absent.push(*side),
            AnswerTarget::KafkaBug => self.effects.accepts_kafka_bug = true,
            AnswerTarget::Missing(_) | AnswerTarget::Value(..) | AnswerTarget::Profiles | AnswerTarget::Cluster => {}
        }
        for owner in &owners {
            answer.settings.iter().for_each(|field| self.set(owner, field));
        }
    }

    /// Marks all configs of a client, topic or cluster as known. It then applies the library version's defaults again.
    fn reveal(&mut self, owner: &Owner, line: usize) {
        self.effects.revealed.push((owner.clone(), line));
        let entry = self.given.origins.entry(owner, LIBRARY_VERSION).filter(|it| matches!(it.origin, Origin::Read(_)));
        let edit = entry.and_then(|it| Some(Edit::new(owner, LIBRARY_VERSION, it.value.as_ref()?)));
        self.effects
            .edits
            .extend(edit.filter(|edit| self.inventory.setup.edited([edit]).is_ok()).map(|edit| (edit, line)));
    }

    /// Records a value. A topic config that is set for the cluster applies to every topic that does not override it.
    fn set(&mut self, owner: &Owner, Field { name, value, line, .. }: &Field) {
        let is_default = *owner == Owner::Cluster && rows::find(owner, name).is_none();
        let inheriting = self.topics.iter().filter(|topic| !self.inventory.is_topics_own(topic, name));
        let owners = if is_default { inheriting.collect() } else { vec![owner] };
        self.effects.edits.extend(owners.into_iter().map(|owner| (Edit::new(owner, name, value), *line)));
    }

    /// Applies the effects so far and validates the setup. An error reports the first line that makes the setup
    /// invalid.
    fn checked(&self) -> Result<Sourced, InputError> {
        let mut setup = Sourced { scenario: failures::declared(&self.given.scenario), ..self.given.clone() };
        self.effects.reshape(&mut setup);
        let edits = &self.effects.edits;
        let with_first = |count| setup.edited(edits.iter().take(count).map(|(edit, _)| edit));
        with_first(edits.len()).map_err(|error| {
            let culprit = edits.iter().zip(1..).find(|(_, count)| with_first(*count).err().as_ref() == Some(&error));
            invalid(culprit.map_or(1, |((_, line), _)| *line), error.message).hint(error.hint)
        })
    }
}
