//! The options that control what a topic picture shows. The `topic` view and the overview differ only in these options.
//!
//! A card is the box that represents a client. A layer is an optional part of the picture.

use viewkit::Subject;

/// What a client's card shows besides its name and its state.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum CardForm {
    /// Shows the records that a consumer has read, if there are only a few. The cards of a group share a frame.
    Brief,
    /// Shows the client's partitions, its most recently read records, and what it is waiting for.
    #[default]
    Detailed,
    /// Like `Detailed`, with buttons for API calls and faults.
    WithButtons,
    /// Shows a producer's library and API calls, or a consumer's partitions. A menu lets the user inject faults.
    WithMenu,
}

#[derive(Clone, Copy, Default)]
pub struct Layers {
    pub cards: CardForm,
    /// Shows every topic, client and broker, even if the view is asked to focus on one of them.
    pub whole_system: bool,
    /// Avoids hiding items that the user has recently interacted with.
    pub follows_user: bool,
    /// Shows buttons that open the Add menu while there is no topic.
    pub invites_building: bool,
    /// Shows offset labels on records and consumer positions. A single log always shows them.
    pub offsets: bool,
    /// Shows a progress bar (track) under a log for each group or consumer. Otherwise, positions are drawn as dots.
    pub tracks: bool,
    /// Shows the follower replicas on each broker.
    pub replicas: bool,
    /// Shows a group's state and its rebalance callbacks.
    pub states: bool,
    /// Shows values and delivery states under the keys, and shows keys inside logs that are drawn to scale.
    pub contents: bool,
    /// Marks the unprocessed records, including those that were already polled.
    pub backlog: bool,
    /// Draws lines to all partitions in a producer's metadata, including partitions that it has not written to.
    pub unused_routes: bool,
    /// Shows the hash calculation that picks a record's partition.
    pub hashing: bool,
    /// Shows open transactions and the last stable offset.
    pub transactions: bool,
    /// Marks the keys that are stored in more than one partition.
    pub split_keys: bool,
    /// Reports such keys with the claim `keys-split`.
    pub claims_split_keys: bool,
}

impl Layers {
    pub fn of_topic(subject: &Subject) -> Layers {
        let cards = match (viewkit::buttons::has_any(subject), subject.options.has_brief_cards) {
            (true, _) => CardForm::WithButtons,
            (false, true) => CardForm::Brief,
            (false, false) => CardForm::Detailed,
        };
        // Small cards have no space for details, so the logs show record values and the backlog.
        let has_brief_cards = cards == CardForm::Brief;
        let claims_split_keys = subject.options.marks_split_keys || subject.names_layer("split-keys");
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
            // In an incident, the marks would give the cause away.
            split_keys: claims_split_keys || subject.symptom.is_none(),
            claims_split_keys,
            ..Layers::default()
        }
    }

    /// Returns the options for the cluster overview. Optional layers, such as `offsets`, are off unless requested.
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
            claims_split_keys: true,
            ..Layers::default()
        }
    }

    pub fn has_brief_cards(self) -> bool {
        self.cards == CardForm::Brief
    }

    pub fn has_menus(self) -> bool {
        self.cards == CardForm::WithMenu
    }

    /// Whether cards can contain controls. Controls must not move when a client or partition is added.
    pub fn has_controls(self) -> bool {
        matches!(self.cards, CardForm::WithButtons | CardForm::WithMenu)
    }
}
