//! The ways in which a simulation or a tool can add to the key map.

use std::ops::Range;

use picture::{Area, Picture};

use crate::wording::Headline;

/// What a simulation adds to the picture.
pub trait Overlay {
    /// May replace the headline with something more important.
    fn revise(&self, _picture: &mut Picture, headline: Headline) -> Headline {
        headline
    }

    /// May count the keys that were seen in some partitions, in place of those that the mapping puts there.
    fn keys_in(&self, _partitions: Range<u32>) -> Option<usize> {
        None
    }

    /// May give a partition the name that it has in other pictures.
    fn partition_name(&self, _number: u32) -> Option<String> {
        None
    }

    /// May draw in the line that names the producer. Returns the part of it that is left.
    fn draw_wait(&self, _picture: &mut Picture, line: Area) -> Area {
        line
    }
}

impl Overlay for () {}
