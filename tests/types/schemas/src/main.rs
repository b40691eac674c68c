//! Prints the JSON Schemas of the public Rust types. `tests/types/generate.mjs` makes the published files from them.

use course::own::LessonFile;
use engine::command::RawRequest;
use engine::event::BatchView;
use engine::share::RecordRange;
use engine::snapshot::RecordOrigin;
use engine::timeline::BranchInfo;
use engine::{Command, Event, EventKind, Moment, Outcome, Scenario, Snapshot};
use schemars::generate::SchemaSettings;
use schemars::transform::ReplacePrefixItems;
use schemars::{JsonSchema, Schema};
use serde_json::json;
use views::View;

/// What the JavaScript API takes.
type Inputs = (Scenario, Command, RawRequest);
/// What it returns.
type Outputs = (Event, Outcome, Snapshot, BranchInfo, Flattened);
/// Types that only appear flattened into others, but have a name in `logarium.d.ts`.
type Flattened = (EventKind, Moment, BatchView, RecordOrigin, RecordRange);

fn main() {
    // Editors and json-schema-to-typescript support draft 7 best, and both read a description beside a `$ref`.
    let settings =
        SchemaSettings::draft07().with(|settings| settings.transforms = vec![Box::new(ReplacePrefixItems::default())]);
    let schemas = json!({
        "inputs": schema::<Inputs>(settings.clone()),
        "outputs": schema::<Outputs>(settings.clone().for_serialize()),
        "lesson": schema::<LessonFile>(settings.clone()),
        "scenario": schema::<Scenario>(settings),
        "views": {
            "description": "A way to draw a simulation.",
            "oneOf": View::ALL.map(|view| json!({ "const": view.id(), "description": view.title() })),
        },
    });
    println!("{schemas}");
}

fn schema<T: JsonSchema>(settings: SchemaSettings) -> Schema {
    settings.into_generator().into_root_schema_for::<T>()
}
