//! The verbs of the move ids by which lesson files refer to controls.

use moves::actions::Verb;
use picture::{Action, ItemId, MoveId, Segment};

/// The verb of a [`MoveId`]. It is either a [`Verb`] or one of the constants below, and never depends on a label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Press(&'static str);

macro_rules! presses {
    ($($name:ident = $verb:literal;)*) => {
        impl Press {
            $(pub const $name: Press = Press($verb);)*
        }

        const VERBS: &[&str] = &[$($verb),*];
    };
}

presses! {
    // Commands that views build themselves.
    CREATE_TOPIC = "create-topic";
    ADD_GROUP = "add-group";
    ADD_PIPELINE = "add-pipeline";
    ADD_KEYED_PRODUCER = "add-keyed-producer";
    ADD_TRANSACTIONAL_PRODUCER = "add-transactional-producer";
    SEND_KEYLESS = "send-keyless";
    SERIALIZE = "serialize";
    ENABLE_COMPACTION = "enable-compaction";
    SET_MIN_ISR = "set-min-isr";
    RESTART_WITH_ACKS = "restart-acks";
    USE_LIBRARY = "use-library";

    // Actions that do not run a simulation command.
    CLICK = "click";
    PLACE = "place";
    CHECK = "check";
    SKIP = "skip";
    RESET = "reset";
    DETAILS = "details";
    FOCUS = "focus";
    FOCUS_NEXT = "focus-next";
    NEXT_PARTITION = "next-partition";
    SHOW_RUN = "show-run";
    SHOW_NEWEST = "show-newest";
    SHOW_WHOLE_LOGS = "show-whole-logs";
    SHOW_OWNERSHIP = "show-ownership";
    SHOW_COORDINATOR = "show-coordinator";
    SHOW_LOAD = "show-load";
    SHOW_PROTOCOLS = "show-protocols";
    SHOW_FILES = "show-files";
    SHOW_RETENTION = "show-retention";
    SHOW_COMPACTION = "show-compaction";
    SHOW_GROUP_REQUESTS = "show-group-requests";
    SHOW_RECORD_REQUESTS = "show-record-requests";
    SHOW_CAUSES = "show-causes";
    CLOSE_CARD = "close-card";
    HEADLINE_DEFAULT = "headline-default";
    HEADLINE_STOPPED = "headline-stopped";
    HEADLINE_MOVED = "headline-moved";
    HEADLINE_UNREAD = "headline-unread";
}

impl Press {
    /// A menu is not a move. It has an id only to pass its target on to its entries.
    pub const MENU: Press = Press("menu");

    pub fn of(verb: Verb) -> Press {
        Press(verb.id())
    }

    /// Returns every verb that a move id can have.
    pub fn verbs() -> impl Iterator<Item = &'static str> {
        Verb::ALL.iter().map(|verb| verb.id()).chain(VERBS.iter().copied())
    }

    pub fn id(self) -> MoveId {
        MoveId::new(self.0)
    }

    /// Returns the id of this action when it is applied to the item with the id `target`.
    pub fn on(self, target: &str) -> MoveId {
        self.id().on(target)
    }

    pub fn with(self, value: &str) -> MoveId {
        self.id().with(value)
    }

    /// Returns the id of the plus button that adds partitions to an existing topic.
    pub fn growing(topic: &str) -> MoveId {
        Press::of(Verb::AddPartition).on(&ItemId::topic(topic).to_string())
    }

    /// Creates a menu entry for this action.
    pub fn entry(self, label: &str, action: Action) -> Segment {
        Segment::new(label, action).named(self)
    }

    /// Whether a move id from a lesson file has this verb.
    pub fn begins(self, written: &str) -> bool {
        MoveId::verb_in(written) == self.0
    }
}

impl From<Press> for MoveId {
    fn from(press: Press) -> MoveId {
        press.id()
    }
}
