//! JSON Schemas of the types with custom serialization. All other schemas are derived.

use std::borrow::Cow;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};

use crate::size::Bytes;
use crate::time::{Duration, Time};

/// A number and a unit. The unit is validated by the parser, which accepts many spellings.
const WITH_UNIT: &str = "^ *[0-9.,]+ *[^0-9., ]+ *$";

macro_rules! inline_schema {
    ($name:ident, $schema:tt) => {
        impl JsonSchema for $name {
            fn inline_schema() -> bool {
                true
            }

            fn schema_name() -> Cow<'static, str> {
                stringify!($name).into()
            }

            fn json_schema(_: &mut SchemaGenerator) -> Schema {
                json_schema!($schema)
            }
        }
    };
}

inline_schema!(Time, { "type": "number" });
inline_schema!(Duration, { "type": "string", "pattern": WITH_UNIT, "examples": ["500 ms", "5 s", "3 min"] });
inline_schema!(Bytes, { "type": "string", "pattern": WITH_UNIT, "examples": ["16 KiB", "10 MB"] });

/// The schema of a field whose shape is not part of the API.
pub(crate) fn anything(_: &mut SchemaGenerator) -> Schema {
    Schema::default()
}
