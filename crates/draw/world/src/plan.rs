//! Decides where everything stands. Records get as much room as the clients can spare, and what then does not fit is
//! folded by its rank.

mod bands;
pub(crate) mod block;
pub(crate) mod brokers;
pub(crate) mod crowd;
mod draft;
mod routes;
pub(crate) mod style;
pub(crate) mod topics;

use picture::{Area, Size};

use crate::{LaneKey, World};
use crowd::{Crowd, PlacedClient};
use draft::Draft;
pub(crate) use routes::Bearing;
use style::{Legibility, Style};
pub use topics::{BAND_TITLE, PlacedLane};
use topics::{PlacedTopic, Stack};

/// A picture asks for no more height than this, as long as it then folds nothing.
const USUAL_HEIGHT: f32 = 440.0;
const USUAL_NARROW_HEIGHT: f32 = 520.0;
/// Otherwise it asks for up to this, and beyond that it folds after all.
const HEIGHT_MAX: f32 = 1_400.0;
const HEIGHT_STEP: f32 = 80.0;

/// The places of a world's things.
#[derive(Clone, Debug)]
pub struct Plan<'a> {
    pub(crate) world: &'a World,
    pub(crate) size: Size,
    pub(crate) style: Style,
    pub(crate) stack: Stack<'a>,
    pub(crate) crowds: Vec<Crowd<'a>>,
    /// Whether the producers have room for their hash dials.
    pub(crate) has_dials: bool,
    pub(crate) brokers: Option<Area>,
    /// The room for [`World::footer`], if it could be spared.
    pub footer: Option<Area>,
    /// Whether no lane and no client had to be folded.
    pub is_whole: bool,
}

impl<'a> Plan<'a> {
    pub fn new(world: &'a World, size: Size) -> Plan<'a> {
        best_draft(world, size).without_spare_width().into_plan()
    }

    /// The height that a world needs at a width.
    pub fn measure(world: &World, width: f32) -> f32 {
        let usual = if Size::new(width, 0.0).is_narrow() { USUAL_NARROW_HEIGHT } else { USUAL_HEIGHT };
        let at = |height: f32| best_draft(world, Size::new(width, height));
        let modest = at(usual);
        if modest.losses() == 0 || at(HEIGHT_MAX).losses() > 0 {
            return modest.height().ceil();
        }
        let mut taller = (1..).map(|step| at(usual + HEIGHT_STEP * step as f32));
        taller.find(|draft| draft.losses() == 0).map_or(usual, |draft| draft.height().ceil())
    }

    /// The lanes that are drawn, from top to bottom.
    pub fn lanes(&self) -> &[PlacedLane<'a>] {
        &self.stack.lanes
    }

    pub fn lane(&self, key: LaneKey) -> Option<&PlacedLane<'a>> {
        self.stack.lanes.iter().find(|lane| lane.key == key)
    }

    /// The area of all lanes.
    pub fn logs(&self) -> Area {
        self.stack.lanes.iter().map(|lane| lane.area).reduce(Area::union).unwrap_or_default()
    }

    /// The circle of the client with this id.
    pub fn avatar(&self, id: &str) -> Option<Area> {
        let block = &self.client(id)?.block;
        Some(Area::around(block.center, 2.0 * block.radius, 2.0 * block.radius))
    }

    /// The room for bands across the lanes of this lane's topic, from the top of their titles on.
    pub fn bands(&self, lane: &PlacedLane<'_>) -> Area {
        self.topic(lane.topic).map_or(lane.area, |topic| topic.bands)
    }

    /// The frame around a lane.
    pub fn frame(&self, lane: &PlacedLane<'_>) -> Area {
        self.topic(lane.topic).map_or(lane.area, |topic| topic.frame)
    }

    /// The row for the hidden partitions of a lane's topic.
    pub fn note(&self, lane: &PlacedLane<'_>) -> Option<Area> {
        self.topic(lane.topic)?.note
    }

    /// The size of a record.
    pub fn tile(&self) -> Size {
        self.style.tile
    }

    pub(crate) fn topic(&self, place: usize) -> Option<&PlacedTopic> {
        self.stack.topics.iter().find(|topic| topic.place == place)
    }

    pub(crate) fn clients(&self) -> impl Iterator<Item = &PlacedClient<'a>> + Clone {
        self.crowds.iter().flat_map(|crowd| &crowd.clients)
    }

    pub(crate) fn client(&self, id: &str) -> Option<&PlacedClient<'a>> {
        self.clients().find(|placed| placed.client.item.id == id)
    }
}

/// The first layout in which everything can be read, or else the one that loses least.
fn best_draft(world: &World, size: Size) -> Draft<'_> {
    let mut candidates = bands::candidates(world, size).into_iter();
    let mut best = Draft::new(world, size, candidates.next().unwrap_or_default());
    for bands in candidates {
        if best.cost() == (0, Legibility::Whole) {
            break;
        }
        let draft = Draft::new(world, size, bands);
        if draft.cost() < best.cost() {
            best = draft;
        }
    }
    best
}
