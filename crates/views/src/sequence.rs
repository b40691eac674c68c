//! Which requests, in which order?

use crate::registry::Definition;

pub const DEFINITION: Definition = crate::topic::DEFINITION;
