//! Names a control for lesson files, apart from the label that it is drawn with.

mod table;

use moves::actions::Verb;
use picture::{Action, ItemId, MoveId, MoveName, Segment};

/// A row of the table of moves: the verb of a [`MoveId`], and the label that its control was released with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Press {
    verb: &'static str,
    alias: &'static str,
}

impl Press {
    pub fn of(verb: Verb) -> Press {
        Press { verb: verb.id(), alias: verb.alias() }
    }

    pub fn id(self) -> MoveId {
        MoveId::new(self.verb)
    }

    pub fn alias(self) -> &'static str {
        self.alias
    }

    /// The move on the item with this id.
    pub fn on(self, target: &str) -> MoveName {
        MoveName::from(self).on(target)
    }

    /// The plus button of a stepper that adds partitions to a running topic.
    pub fn growing(topic: &str) -> MoveName {
        Press::PARTITION_COUNT.on(&ItemId::topic(topic).to_string())
    }

    /// With `words` in the placeholder of the alias.
    pub fn about(self, words: &str) -> MoveName {
        MoveName { id: self.id(), alias: self.alias.replace("{}", words) }
    }

    /// With a value, which the alias spells as `words`.
    pub fn with(self, value: &str, words: &str) -> MoveName {
        MoveName { id: self.id().with(value), ..self.about(words) }
    }

    /// An entry of a menu that makes this move.
    pub fn entry(self, label: &str, action: Action) -> Segment {
        Segment::new(label, action).named(self)
    }

    /// Whether a name in a file starts with this verb or this alias.
    pub fn begins(self, written: &str) -> bool {
        written.split([':', '@']).next() == Some(self.verb) || written.starts_with(self.alias)
    }
}

impl From<Press> for MoveName {
    fn from(press: Press) -> MoveName {
        MoveName { id: press.id(), alias: press.alias.to_owned() }
    }
}
