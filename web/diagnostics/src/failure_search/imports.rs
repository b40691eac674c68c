//! Remembers the origin of each value in a scenario that was built from pasted text. The origins are kept in memory and
//! in the browser's storage.

use std::cell::RefCell;

use engine::{InputError, Scenario};
use import::Report;
use import::file::SCENARIO_FILE;
use setup_check::Setup;
use setup_presentation::imports::Imports;
use ui::store;

const STORED: &str = "imports";

thread_local! {
    static IMPORTS: RefCell<Imports> = RefCell::default();
}

/// Stores where each value of a pasted scenario came from. Also sets the scenario's name to the key under which these
/// origins are stored.
pub fn record(mut scenario: Scenario, report: &Report) -> Scenario {
    if report.sources != [SCENARIO_FILE] {
        with_imports(|imports| {
            imports.record(&mut scenario, report);
            // Ignore a storage error. After a reload, the search results will say that the values' origins are unknown.
            let _ = store::set(STORED, Some(&imports.stored()));
        });
    }
    scenario
}

pub fn setup(scenario: &Scenario) -> Result<Setup, InputError> {
    with_imports(|imports| imports.setup(scenario))
}

fn with_imports<R>(job: impl FnOnce(&mut Imports) -> R) -> R {
    IMPORTS.with_borrow_mut(|imports| {
        imports.load(&store::get(STORED).unwrap_or_default());
        job(imports)
    })
}
