//! The API's exports.
//!
//! An export is always in the first download, so each only forwards to a table in one of [`ui::loading::parts`]. The scripts
//! load that part before they call it.

use diagnostics::api::{explain_logs, find_failures, import, selection};
use ui::loading::parts::{Uses, tables};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use super::simulation::Simulation;
use super::{assign, catalog, figures, identify, key_file, keys, language, lesson, picture, poster, search};

tables! {
    keys_api, LOADED_KEYS_API: &'static KeysApi;
    api, LOADED_API: &'static Api;
    draft_api, LOADED_DRAFT_API: &'static DraftApi;
    upgrade_api, LOADED_UPGRADE_API: &'static UpgradeApi;
    failures_api, LOADED_FAILURES_API: &'static FailuresApi;
    logs_api, LOADED_LOGS_API: &'static LogsApi;
    part_uses, PART_USES: Uses;
}

macro_rules! functions {
    ($Table:ident, $TABLE:ident, $table:expr => $(fn $name:ident($($argument:ident: $type:ty),*) -> $result:ty = $function:expr;)*) => {
        /// The functions behind the exports.
        pub struct $Table {
            $($name: fn($($type),*) -> $result,)*
        }

        pub(crate) static $TABLE: $Table = $Table { $($name: $function,)* };

        $(
            #[doc(hidden)]
            #[wasm_bindgen]
            pub fn $name($($argument: $type),*) -> $result {
                ($table.$name)($($argument),*)
            }
        )*
    };
}

functions! {
    KeysApi, KEYS_API, keys_api() =>
    fn api_clients() -> JsValue = keys::clients;
    fn api_partition(client: &str, key: Option<Vec<u8>>, partitions: u32) -> Result<Option<u32>, JsValue> = keys::partition;
    fn api_explain(client: &str, key: Option<Vec<u8>>, partitions: u32) -> Result<JsValue, JsValue> = keys::explain;
    fn api_partition_many(client: &str, bytes: &[u8], ends: &[u32], partitions: u32) -> Result<js_sys::Int32Array, JsValue> =
        keys::partition_many;
}

functions! {
    Api, API, api() =>
    fn api_open(scenarios: &str, lessons: &str) -> Result<(), JsValue> = catalog::open;
    fn api_scenarios() -> JsValue = catalog::scenarios;
    fn api_lessons() -> JsValue = catalog::lessons;
    fn api_search(query: &str, files: &js_sys::Array) -> Result<String, JsValue> = search::find;
    fn api_views() -> JsValue = picture::views;
    fn api_assign(assignor: &str, input: &str) -> Result<JsValue, JsValue> = assign::assign_json;
    fn api_read_keys(file: &js_sys::Uint8Array, encoding: Option<String>) -> Result<String, JsValue> = key_file::read_keys;
    fn api_identify_clients(bytes: &[u8], ends: &[u32], partitions: &[u32], count: Option<u32>) -> Result<String, JsValue> =
        identify::identify_clients;
    fn api_import_scenario(bytes: &[u8]) -> Result<String, JsValue> = import::import_scenario;
    fn api_select_files(paths: &js_sys::Array, exclude: &js_sys::Array, list: &js_sys::Function, read: &js_sys::Function) -> Result<String, JsValue> =
        selection::select_files;
    fn api_compile_figure(text: &str, choices: &[u32]) -> Result<String, JsValue> = figures::compile_figure;
    fn api_readers_copy(attribute: &str, value: &str) -> String = embedding::readers_copy::of_attribute;
    fn api_load_language(tag: Option<String>, catalog: Option<String>, warns: bool) -> js_sys::Promise = language::load;
    fn api_check_catalog(text: &str, template: &str) -> String = language::check_catalog;
    fn api_check_lesson(name: &str, bytes: &[u8], language: Option<String>) -> String = lesson::check_lesson;
    fn api_render_lesson(name: &str, bytes: &[u8], step: Option<String>, at: Option<f64>, options: &str) -> Result<String, JsValue> =
        lesson::render_lesson;
    fn api_render_gif(name: &str, bytes: &[u8], step: Option<String>, at: Option<f64>, options: &str, rasterize: &js_sys::Function) -> Result<Vec<u8>, JsValue> =
        lesson::render_gif;
    fn api_poster(lesson: &str, index: &str, sizes: &[u32]) -> Result<String, JsValue> = poster::poster;
    fn api_incident(slug: &str, index: &str, catalog: &str, item: &str, sizes: &[u32]) -> Result<String, JsValue> = poster::incident;
    fn api_sandboxes(widget_sizes: &[u32], tab_sizes: &[u32]) -> Result<String, JsValue> = poster::sandboxes;
    fn api_widget_parts() -> String = || poster::widget_parts(part_uses());
    fn api_prepared_lesson(lesson: &str) -> Result<String, JsValue> = poster::prepared;
    fn simulation_from_name(name: &str, seed: Option<f64>) -> Result<ApiSimulation, JsValue> =
        |name, seed| Simulation::from_name(name, seed).map(ApiSimulation::new);
    fn simulation_from_data(json: &str, seed: Option<f64>) -> Result<ApiSimulation, JsValue> =
        |json, seed| Simulation::from_data(json, seed).map(ApiSimulation::new);
    fn simulation_from_link(link: &str) -> Result<ApiSimulation, JsValue> =
        |link| Simulation::from_link(link).map(ApiSimulation::new);
}

// The playground calls this in a worker, so it comes with the tools.
functions! {
    DraftApi, DRAFT_API, draft_api() =>
    fn api_check_draft(request: &str) -> Result<String, JsValue> = figures::check_draft;
}

functions! {
    UpgradeApi, UPGRADE_API, upgrade_api() =>
    fn api_upgrade_figure(text: &str) -> String = figure::script::with_former_defaults;
}

functions! {
    FailuresApi, FAILURES_API, failures_api() =>
    fn api_failures(method: &str, index: usize, text: &str) -> Result<String, JsValue> =
        |method, index, text| find_failures::call(method, index, text, catalog::scenario);
}

functions! {
    LogsApi, LOGS_API, logs_api() =>
    fn api_logs(method: &str, index: usize, bytes: &[u8]) -> Result<String, JsValue> =
        |method, index, bytes| explain_logs::call(method, index, bytes, picture::width_and_theme);
}

/// What `new Simulation` holds.
#[wasm_bindgen]
pub struct ApiSimulation(Box<dyn Methods>);

impl ApiSimulation {
    fn new(simulation: Simulation) -> ApiSimulation {
        ApiSimulation(Box::new(simulation))
    }
}

macro_rules! methods {
    ($(fn $name:ident($($argument:ident: $type:ty),*) -> $result:ty;)*) => {
        trait Methods {
            $(fn $name(&mut self, $($argument: $type),*) -> $result;)*
        }

        impl Methods for Simulation {
            $(fn $name(&mut self, $($argument: $type),*) -> $result {
                Simulation::$name(self, $($argument),*)
            })*
        }

        #[wasm_bindgen]
        impl ApiSimulation {
            $(
                #[doc(hidden)]
                pub fn $name(&mut self, $($argument: $type),*) -> $result {
                    self.0.$name($($argument),*)
                }
            )*
        }
    };
}

methods! {
    fn now() -> f64;
    fn end() -> f64;
    fn act(json: &str) -> Result<JsValue, JsValue>;
    fn advance(millis: f64) -> Result<f64, JsValue>;
    fn step() -> JsValue;
    fn step_back() -> JsValue;
    fn seek(millis: f64) -> Result<(), JsValue>;
    fn events(from: Option<f64>, to: Option<f64>, kinds: Option<Vec<String>>, limit: Option<u32>) -> Result<JsValue, JsValue>;
    fn snapshot() -> JsValue;
    fn audit() -> JsValue;
    fn explain() -> JsValue;
    fn journey(topic: &str, partition: f64, offset: f64) -> JsValue;
    fn undo() -> bool;
    fn branches() -> JsValue;
    fn open_branch(id: f64) -> Result<(), JsValue>;
    fn link() -> String;
    fn script() -> Result<String, JsValue>;
    fn notices() -> Vec<String>;
    fn console(line: &str) -> JsValue;
    fn svg(options: &str) -> Result<String, JsValue>;
    fn trace_hash() -> String;
}
