//! Says what is going on in a simulation, and why.
//!
//! Every view takes its headline from the list that [`explain`] returns, and so do the "Why?" panel and the JavaScript
//! API. The list has four sources:
//!
//! | Module | Source | Comes from |
//! |---|---|---|
//! | `harms` | Lost, duplicated, skipped, reordered or reprocessed records | The audit, and what had happened before |
//! | `events` | Changes of ownership, leadership or a transaction, and actions | The last three seconds of history |
//! | `waits` | Who waits for whom, and the errors that clients have received | The snapshot's client states and timers |
//! | `facts` | Split keys, hot keys and uneven assignments | Logs and assignments |
//!
//! An explanation names a cause only if the run proves it. Otherwise it says what happened, and stops.

#[macro_use]
mod run;

mod aspects;
mod causes;
pub mod comparison;
pub mod countdown;
mod events;
mod explanation;
mod facts;
mod find;
mod harms;
mod kind;
mod logs;
mod origins;
mod ranking;
mod rebalance;
mod receipt;
mod scope;
pub mod split_keys;
mod waits;

pub use aspects::Aspects;
pub use explanation::{Cause, Color, Config, Explanation, Next, RunEntity, as_sentence};
pub use find::Find;
pub use harms::headlines as harm_headlines;
pub use kind::{Kind, Source};
pub use logs::record_count;
pub use receipt::{RECEIPT_SHOWN, receipt};
pub use run::{Naming, RECENT, Sources};
pub use scope::Scope;

/// Returns everything that is going on at a timeline's present moment, most important first.
pub fn explain_all(timeline: &engine::Timeline<run_stats::RunStats>) -> Vec<Explanation> {
    let snapshot = &timeline.snapshot(0).with_share_members();
    let sources = Sources { timeline, snapshot, keys: &Default::default(), naming: Naming::default() };
    explain(sources, &Scope::of(Aspects::ALL))
}

/// Returns what is going on, most important first, in the current language. A healthy run has an entry too, unless the
/// scope has no aspects.
pub fn explain(sources: Sources<'_>, scope: &Scope) -> Vec<Explanation> {
    let mut run = run::RunFacts::new(sources, scope);
    let caught_up = scope.follows_batches.then(|| run.audit.caught_up(run.timeline.evidence()));
    run.audit = caught_up.as_ref().unwrap_or(run.audit);

    let mut found = Vec::new();
    harms::add(&run, &mut found);
    if scope.aspects != Aspects::NONE {
        waits::add(&run, &mut found);
        events::add(&run, &mut found);
        facts::add(&run, &mut found);
    }
    found.retain(|explanation| scope.includes(explanation));
    for explanation in &mut found {
        let producers = explanation.subjects.iter().filter(|subject| matches!(subject, RunEntity::Producer(_)));
        let applications: Vec<&str> = producers.filter_map(|producer| run.application_of(&producer.name())).collect();
        for application in applications {
            explanation.about(RunEntity::consumer(application));
        }
    }
    ranking::rank(found, run.now, run.timeline.commands())
}
