//! Writes an answer's `read` line, which records what the user's files contained when the answer was given.
//!
//! Users store these lines in `logarium.toml`, so changing either form makes existing answers stale.

use std::collections::BTreeSet;

use import::origins::{Origin, Owner, PollLoops, Side};

use super::inventory::Inventory;
use super::subject::AnswerTarget;
use crate::distinct::distinct;
use crate::names::*;
use crate::rows::COMMIT_CONFIGS;
use crate::table::Value;

/// The two ways to write a `read` line.
#[derive(Clone, Copy, PartialEq)]
pub enum Form {
    /// Fixed words and names from the code, such as `unknown:${ACKS} #97ea93f2`.
    Current,
    /// English phrases, and a checksum that does not cover poll loops. This form is read but no longer written.
    Earlier,
}

impl Form {
    /// Returns the text between the description and the checksum.
    fn separator(self) -> &'static str {
        if self == Form::Current { " #" } else { " with checksum " }
    }

    pub fn without_checksum(self, reading: &str) -> &str {
        reading.rsplit_once(self.separator()).map_or(reading, |(words, _)| words)
    }
}

impl Inventory {
    /// Returns the text for the `read` line of an answer, or `None` if its subject does not exist.
    pub fn reading(&self, subject: &AnswerTarget) -> Option<String> {
        self.reading_in(Form::Current, subject)
    }

    pub fn reading_in(&self, form: Form, subject: &AnswerTarget) -> Option<String> {
        let of_loops = self.checksum_of_loops(subject).filter(|sum| form == Form::Current && *sum != 0);
        let sums = self.checksum(form, subject).into_iter().chain(of_loops);
        let checksum = sums.reduce(u32::wrapping_add).map(|sum| format!("{}{sum:08x}", form.separator()));
        Some(self.in_words(form, subject)? + &checksum.unwrap_or_default())
    }

    /// Handlers change often, so they count only for an answer that says what the application does with a record.
    fn checksum_of_loops(&self, subject: &AnswerTarget) -> Option<u32> {
        let loops = self.poll_loops(subject)?;
        let is_about_handlers = [COMMIT, COMMIT_STYLE, OFFSET_STORE, REPUBLISHES].contains(&subject.about());
        let of_handlers = if is_about_handlers { loops.handlers_checksum } else { 0 };
        Some(loops.checksum.wrapping_add(of_handlers))
    }

    /// Returns the poll loops that an answer describes, if it describes any.
    pub fn poll_loops(&self, subject: &AnswerTarget) -> Option<&PollLoops> {
        let address = match subject {
            AnswerTarget::Value(address, name) if is_about_loop(name) => address,
            AnswerTarget::Configs(address) => address,
            _ => return None,
        };
        let owner = self.owners(address).pop().filter(|owner| owner.side() == Side::Consumer)?;
        self.setup.origins.poll_loops.get(self.place(&owner)?.file.as_ref()?)
    }

    /// Returns a checksum of the source lines that an answer describes, so that changes to them can be detected.
    fn checksum(&self, form: Form, subject: &AnswerTarget) -> Option<u32> {
        let origins = &self.setup.origins;
        let of_file = |file: &Option<String>| Some(origins.fingerprints.get(file.as_ref()?)?.checksum);
        let (owner, name) = match subject {
            AnswerTarget::Unread(_) => return of_file(&self.gaps(subject).first()?.file),
            AnswerTarget::Value(address, name) => (self.owners(address).pop()?, Some(name)),
            AnswerTarget::Configs(address) => (self.owners(address).pop()?, None),
            _ => return None,
        };
        if self.added.contains(&owner) {
            return of_file(&self.place(&owner)?.file);
        }
        let values = self.values.iter().filter(|it| it.owner == owner && name.is_none_or(|name| it.name == *name));
        let unseen = self.setup.unseen(&owner).filter(|_| name.is_none());
        let own = Vec::from_iter(values.map(|it| &it.origin).chain(unseen));
        let of_names = origins.name_checksums.iter().filter(|_| form == Form::Current);
        let sums =
            origins.checksums.iter().chain(of_names).filter(|(origin, _)| own.contains(&origin)).map(|(_, sum)| *sum);
        BTreeSet::from_iter(sums).into_iter().reduce(u32::wrapping_add)
    }

    fn in_words(&self, form: Form, subject: &AnswerTarget) -> Option<String> {
        Some(match subject {
            AnswerTarget::Value(address, name) => self.read_value(form, self.owners(address).first()?, name),
            AnswerTarget::Configs(address) | AnswerTarget::Client(address) => {
                self.read_owner(form, self.owners(address).first()?)
            }
            AnswerTarget::Unread(_) => {
                let file = self.gaps(subject).first()?.file.as_ref()?;
                let words = match form {
                    Form::Current => "unread",
                    Form::Earlier if self.setup.origins.fingerprints.contains_key(file) => "Kafka lines",
                    Form::Earlier => "not read",
                };
                words.to_owned()
            }
            AnswerTarget::Profiles => self.setup.origins.profiles.join(", "),
            AnswerTarget::Cluster => {
                let of_brokers =
                    |it: &&Value| it.owner.side() == Side::Cluster && !self.is_topics_own(&it.owner, &it.name);
                let read = self.values.iter().filter(of_brokers).filter(|it| matches!(it.origin, Origin::Read(_)));
                distinct(read.map(|it| format!("{}={}", it.name, self.read_value(form, &it.owner, &it.name))))
                    .join(", ")
            }
            AnswerTarget::KafkaBug | AnswerTarget::Missing(_) | AnswerTarget::Limit(_) | AnswerTarget::Described(_) => {
                String::new()
            }
        })
    }

    fn read_value(&self, form: Form, owner: &Owner, name: &str) -> String {
        let row = self.value(owner, name);
        let value = self.setup.noted(owner, name).or(row.and_then(|it| it.value.as_deref())).unwrap_or_default();
        match (row.map(|it| &it.origin), form) {
            (Some(Origin::Read(_) | Origin::Set), _) => value.to_owned(),
            (Some(Origin::Default(_)), Form::Current) => format!("default:{value}"),
            (Some(Origin::Default(_)), Form::Earlier) => format!("{value} by default"),
            (Some(Origin::Unknown { cause, .. }), _) => self.read_unknown(form, cause),
            (Some(Origin::Assumed) | None, Form::Current) => "unset".to_owned(),
            (Some(Origin::Assumed) | None, Form::Earlier) => "not set".to_owned(),
        }
    }

    /// The current form keeps only the words of `cause` that are quoted from the files, so `cause` can be reworded.
    fn read_unknown(&self, form: Form, cause: &str) -> String {
        let cause = self.portable(cause);
        if form == Form::Earlier {
            return format!("unknown ({cause})");
        }
        let is_english = |word: &str| word.chars().skip(1).all(|it| it.is_lowercase() || "'-".contains(it));
        let words = cause.split(' ').map(|word| word.trim_end_matches([',', ':', '.']));
        Vec::from_iter(["unknown"].into_iter().chain(words.filter(|word| !is_english(word)))).join(":")
    }

    /// Describes the explicit values of a client or topic. A routine library upgrade does not change the result.
    fn read_owner(&self, form: Form, owner: &Owner) -> String {
        let unseen = self.setup.unseen(owner);
        let is_stated = |it: &&Value| {
            let is_only_hidden = Some(&it.origin) == unseen && self.setup.origins.entry(owner, &it.name).is_none();
            matches!(it.origin, Origin::Read(_) | Origin::Unknown { .. }) && !is_only_hidden
        };
        let names = self.values.iter().filter(|it| it.owner == *owner).filter(is_stated).map(|it| it.name.as_str());
        let names = names.filter(|name| ![LIBRARY_VERSION, COMMIT_STYLE, PRODUCTION, REPUBLISHES].contains(name));
        let mut parts = Vec::from_iter(names.map(|name| format!("{name}={}", self.read_value(form, owner, name))));
        if let Some(Origin::Unknown { cause, .. }) = unseen {
            parts.push(format!("others {}", self.read_unknown(form, cause)));
        }
        parts.join(", ")
    }
}

/// Whether the value `name` describes what a consumer's poll loop does.
fn is_about_loop(name: &str) -> bool {
    COMMIT_CONFIGS.contains(&name) || [COMMIT_STYLE, REPUBLISHES].contains(&name)
}
