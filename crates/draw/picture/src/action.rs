//! What a user can ask for in a picture.

use std::rc::Rc;

use crate::commands::Commands;
use crate::record_place::RecordPlace;

/// The name by which fields and lesson files set a [`ViewChange::Query`].
pub const QUERY: &str = "storage.query";

/// What a user asks for in a picture.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    // Changes to the run.
    /// Give commands now, and play.
    Run(Commands),
    /// Give commands now, and pause, so that the changed future can be looked at.
    Insert(Commands),
    /// Change a setting, by name and value, such as `client` to `librdkafka`.
    Set(String, String),
    /// Start again from the first picture.
    Reset,

    // Moves of the playhead.
    /// Jump to just before this simulated microsecond, and play what happens then.
    Skip(u64),
    /// Pause after a queue entry, given by its time in microseconds and its sequence number.
    Seek(u64, u64),
    /// Go to the simulated time under the pointer, on an axis from the first to the second microsecond that spans the
    /// item's body.
    SeekAlong(u64, u64),

    /// Draw the same moment of the same run differently.
    View(ViewChange),

    // What the page handles by itself.
    /// Open the search of all client libraries, as [`crate::ControlKind::Libraries`] does. Choosing a library sets this
    /// setting to its id.
    FindLibrary(String),
    /// Do nothing, and show this reason. A button with this action looks disabled.
    Refuse(String),
    /// The item is a handle. Dragging it up or down leads to the items that have an [`Action::Seek`].
    Drag(Handle),
}

impl Action {
    /// Returns the action for `NAME=VALUE` from a field or a lesson file, where the name is a setting or [`QUERY`].
    pub fn assigning(name: &str, value: &str) -> Action {
        if name == QUERY {
            Action::View(ViewChange::Query(value.to_owned()))
        } else {
            Action::Set(name.to_owned(), value.to_owned())
        }
    }
}

/// A change to what a picture shows. The run and the playhead stay as they are.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ViewChange {
    /// Select the item with this id, or clear the selection if it is selected already.
    Select(String),
    /// Pause and open the card of a record or a marker, or close the card if it is open already.
    Follow(Rc<RecordPlace>),
    /// Make the view about this topic, partition, group or producer.
    Focus(String),
    /// Set an option of the view, by name and value, such as `details` to `on`.
    Show(String, String),
    /// Look up an offset or a timestamp in the storage view, or choose one of that view's pictures.
    Query(String),
    /// Make a move on a goal's board.
    Board(BoardMove),
}

/// A move on a board of tiles and bins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BoardMove {
    /// Put the tile with this name into the bin with this id.
    Place { tile: String, bin: String },
    /// Have the placement judged.
    Check,
    /// Fail this rack, or restore it if it has failed.
    Fail(String),
}

/// What dragging moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Handle {
    /// The playhead alone.
    Playhead,
    /// The user's last command, and the playhead with it.
    LastCommand,
}
