//! Tests of a widget's attributes and the figure editor's draft.

mod built_in_lessons;
mod custom_lessons;
mod editor_checks;
mod editor_draft;
mod readers_copies;
mod released_scenarios;
mod stored_drafts;
