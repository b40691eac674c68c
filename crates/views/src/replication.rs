//! When is a record safe and visible?

use crate::registry::Definition;

pub const DEFINITION: Definition = crate::topic::DEFINITION;
