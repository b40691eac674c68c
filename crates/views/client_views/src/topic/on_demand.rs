//! The code for layers that only the overview has. The `topic` view reaches it through [`OVERVIEW`] alone, so that a
//! lesson does not download it.

use engine::snapshot::ProducerSnapshot;
use parts::Status;
use picture::{Control, Picture};
use viewkit::moved::{self, Owners};
use viewkit::{Input, Offers};
use world::{Dial, Group, Plan};

use super::model::Model;
use super::{blank, brokers, hashing, notes, producers};

/// Returns a producer's controls, given its id and its name.
type Controls = fn(&Model<'_>, (&str, &str), &ProducerSnapshot, &Offers) -> Vec<Control>;

pub struct OnDemand {
    pub dial: fn(&Model<'_>, &str) -> Dial,
    pub producer_controls: Controls,
    pub placeholders: fn(&Model<'_>) -> Vec<Group>,
    pub coordinated: fn(&Input<'_>, u32) -> Option<Status>,
    pub former_owners: fn(&Input<'_>) -> Owners,
    pub draw_requests: fn(&mut Picture, &Model<'_>, &Plan<'_>),
}

pub static OVERVIEW: OnDemand = OnDemand {
    dial: hashing::dial,
    producer_controls: producers::full_controls,
    placeholders: blank::placeholders,
    coordinated: brokers::coordinated,
    former_owners: moved::owners,
    draw_requests: notes::draw_requests,
};
