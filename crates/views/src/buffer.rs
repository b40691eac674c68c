//! Why does `send()` block?

use crate::registry::Definition;

pub const DEFINITION: Definition = crate::topic::DEFINITION;
