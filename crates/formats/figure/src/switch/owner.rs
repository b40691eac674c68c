//! Finds the producer, consumer, topic or group whose option a switch changes.

use messages::{tr, trn};

use crate::options::Options;
use crate::problem::Place;
use crate::story::{Story, Thing};
use crate::verbs::Role;

/// A label lists at most this many names, so that it fits on a phone.
const NAMES_MAX: usize = 3;
/// Stands for the names in a translated label, which is then split around them.
const NAMES: &str = "\u{1}";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Producer,
    Consumer,
    Topic,
    Group,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Owner {
    kind: Kind,
    /// Several things can share a line. Never empty.
    names: Vec<String>,
}

/// Returns the name of the option that is written at `place`.
fn option_at(options: &Options, place: Place) -> Option<&str> {
    options.0.iter().find(|setting| setting.place == place).map(|setting| setting.name.as_str())
}

impl Owner {
    /// Returns the owner of the option at `place`, and the option's name.
    pub fn at(story: &Story, place: Place) -> Option<(Owner, &str)> {
        // Groups come first, because their members have their options too.
        for (kind, things) in [
            (Kind::Group, &story.groups),
            (Kind::Topic, &story.topics),
            (Kind::Producer, &story.producers),
            (Kind::Consumer, &story.consumers),
        ] {
            // What only the first line implies has no name that the author has chosen.
            let owns = |thing: &&Thing| thing.place != story.place && option_at(&thing.options, place).is_some();
            if let Some(first) = things.iter().find(owns) {
                let names = things.iter().filter(owns).map(|thing| thing.name.clone()).collect();
                return Some((Owner { kind, names }, option_at(&first.options, place)?));
            }
        }
        let (act, option) = story.acts.iter().find_map(|act| Some((act, option_at(&act.options, place)?)))?;
        let kind = match act.role {
            Role::Producer => Kind::Producer,
            Role::Consumer => Kind::Consumer,
            Role::Topic => Kind::Topic,
            _ => return None,
        };
        Some((Owner { kind, names: act.subjects.clone() }, option))
    }

    /// Returns the label of one of its settings: the text before its name, the name, and the text after it.
    pub fn label(&self, setting: &str) -> [String; 3] {
        let count = self.names.len();
        let name = NAMES;
        let label = match self.kind {
            // Translators: The label of a switch, such as "Library of producer shop".
            Kind::Producer => trn!(count, "{setting} of producer {name}", "{setting} of producers {name}"),
            Kind::Consumer => trn!(count, "{setting} of consumer {name}", "{setting} of consumers {name}"),
            Kind::Topic => trn!(count, "{setting} of topic {name}", "{setting} of topics {name}"),
            Kind::Group => tr!("{setting} of group {name}"),
        };
        let names = match &self.names[..] {
            [first, .., last] if count > NAMES_MAX => format!("{first} … {last}"),
            names => names.join(", "),
        };
        let (before, after) = label.split_once(NAMES).unwrap_or((&label, ""));
        [before.to_owned(), names, after.to_owned()]
    }
}
