//! Where are the bytes?

use crate::registry::Definition;

pub const DEFINITION: Definition = crate::topic::DEFINITION;
