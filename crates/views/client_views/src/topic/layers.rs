//! What a picture of topics includes. The `topic` view and the overview differ only in these values.

use viewkit::Subject;

/// What a client's card holds besides its name and its state.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum CardForm {
    /// All that a consumer has read, if that is little. The cards of a group share a frame.
    Brief,
    /// Its partitions, the records that it read last, and what it waits for.
    #[default]
    Detailed,
    /// The same, and buttons for its calls and faults.
    WithButtons,
    /// A producer's library and calls, or a consumer's partitions. Faults are in a menu.
    WithMenu,
}

#[derive(Clone, Copy, Default)]
pub struct Layers {
    pub cards: CardForm,
    /// Every topic, client and broker, whatever the focus is.
    pub whole_system: bool,
    /// What the user has just touched stays in sight.
    pub follows_user: bool,
    /// Without a topic, buttons that open the Add menu.
    pub invites_building: bool,
    /// Offsets on records and on tracks. A single log always has them.
    pub offsets: bool,
    /// A track under a log for each group or consumer. Without tracks, a position is a dot on the log's edge.
    pub tracks: bool,
    /// The followers on each broker.
    pub replicas: bool,
    /// A group's state and its rebalance callbacks.
    pub states: bool,
    /// Values and delivery states under the keys, and the keys within a log that is drawn to scale.
    pub contents: bool,
    /// Bands for the records that are still to be processed, which include those that were already polled.
    pub backlog: bool,
    /// Wires to the partitions that a producer knows and has not written to.
    pub unused_routes: bool,
    /// The arithmetic that picks a record's partition.
    pub hashing: bool,
    /// Open transactions, and the last stable offset.
    pub transactions: bool,
    /// Marks on the keys that are stored in more than one partition.
    pub split_keys: bool,
}

impl Layers {
    pub fn of_topic(subject: &Subject) -> Layers {
        let cards = match (viewkit::buttons::has_any(subject), subject.options.has_brief_cards) {
            (true, _) => CardForm::WithButtons,
            (false, true) => CardForm::Brief,
            (false, false) => CardForm::Detailed,
        };
        // What brief cards leave out is said in the logs, which may grow for it.
        let has_brief_cards = cards == CardForm::Brief;
        Layers {
            cards,
            follows_user: subject.options.follows_user,
            offsets: subject.shows("offsets"),
            tracks: true,
            replicas: subject.shows("replicas"),
            states: subject.shows("states"),
            contents: has_brief_cards,
            backlog: has_brief_cards,
            unused_routes: !has_brief_cards,
            split_keys: subject.options.marks_split_keys || subject.names_layer("split-keys"),
            ..Layers::default()
        }
    }

    /// The overview has no Details switch, so its further layers are off unless they are asked for.
    pub fn of_overview(subject: &Subject) -> Layers {
        let wants_all = subject.layers.is_none() && subject.options.shows_details;
        let shows = |layer| wants_all || subject.names_layer(layer);
        Layers {
            cards: CardForm::WithMenu,
            whole_system: true,
            follows_user: true,
            invites_building: subject.options.opens_cards,
            offsets: shows("offsets"),
            tracks: shows("offsets"),
            replicas: shows("replicas"),
            hashing: true,
            transactions: true,
            split_keys: true,
            ..Layers::default()
        }
    }

    pub fn has_brief_cards(self) -> bool {
        self.cards == CardForm::Brief
    }

    pub fn has_menus(self) -> bool {
        self.cards == CardForm::WithMenu
    }

    /// Whether cards may hold controls, which have to keep their places when something is added.
    pub fn has_controls(self) -> bool {
        matches!(self.cards, CardForm::WithButtons | CardForm::WithMenu)
    }
}
