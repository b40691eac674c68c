//! Translates a goal's card when it is shown.
//!
//! The runner stores actions and attempts in English, so that stored progress does not depend on the language.
//! Their translations are derived from their move ids.

use course::Move;
use messages::{Language, tr};
use moves::actions::Verb;
use moves::variation;
use views::Press;

use super::card::GoalPage;
use super::made::{self, MadeMove};
use super::stage::ActState;
use super::tries::Try;

impl ActState {
    /// Returns the card in the runner's language.
    pub fn translated(&self, mut page: GoalPage) -> GoalPage {
        page.language = self.language();
        let _language = page.language.enter();
        let attempt = self.taken.attempt.as_ref();
        page.clock = page.clock.and_then(|_| attempt?.clock());
        page.shortfall = page.shortfall.as_ref().map(|_| page.describe_shortfall());
        // An exercise words its own actions.
        if page.language.is_english() || self.opening.director.is_some() {
            return page;
        }
        for button in &mut page.buttons.row {
            if let Some((label, target)) = self.words_and_target(&button.id) {
                button.label = label;
                button.target = if button.target.is_empty() { String::new() } else { target };
            }
        }
        for label in &mut page.shown {
            let made = attempt.and_then(|attempt| attempt.moves.iter().find(|made| made.label == *label));
            made.into_iter().for_each(|made| *label = self.label_of(made));
        }
        page.tries.iter_mut().for_each(|tried| self.translate_try(tried));
        page
    }

    /// Returns an action's label in the current language.
    pub fn label_of(&self, made: &MadeMove) -> String {
        let translated = if Language::current().is_english() { None } else { self.label(&made.written) };
        translated.unwrap_or_else(|| made.label.clone())
    }

    fn translate_try(&self, tried: &mut Try) {
        // A selection or a command line is listed alone.
        let is_alone = tried.moves.last().is_some_and(|id| Press::CLICK.begins(id) || id.starts_with('$'));
        let listed = &tried.moves[if is_alone { tried.moves.len() - 1 } else { 0 }..];
        let labels = Vec::from_iter(listed.iter().map_while(|id| self.label(id)));
        if labels.len() == listed.len() {
            tried.label = made::summary_of_labels(&labels);
        }
        if tried.is_judged {
            tried.result = tried.describe_result(self.script().slider(self.place.step), tried.was_late());
        }
    }

    fn label(&self, id: &str) -> Option<String> {
        let (words, target) = self.words_and_target(id)?;
        Some(if target.is_empty() { words } else { format!("{words} ({target})") })
    }

    /// Returns the label of a move and the name of its target. Returns `None` for a move that only an English view has.
    fn words_and_target(&self, id: &str) -> Option<(String, String)> {
        let slider = self.script().slider(self.place.step);
        let words = match Move::read(id) {
            Move::Wait => tr!("Wait" as "action").to_owned(),
            Move::Type(outline) => made::command_label(outline),
            Move::Press("$") => tr!("Command").to_owned(),
            Move::Set(name, value) => MadeMove::setting(self.lesson(), slider, name, value).label,
            Move::Press(_) => match slider.and_then(|slider| Some((slider.label(), slider.stop_of(id)?))) {
                Some((label, stop)) => tr!("{label}: {value}", value = stop.label),
                None => {
                    let (action, target) = id.split_once('@').unwrap_or((id, ""));
                    return Some((action_label(action)?, self.target_name(target)));
                }
            },
        };
        Some((words, String::new()))
    }

    fn target_name(&self, item: &str) -> String {
        match item.split_once(':').unwrap_or_default() {
            ("broker", broker) => tr!("Broker {broker}"),
            (_, name) => self.act().labels.get(name).map_or(name, String::as_str).to_owned(),
        }
    }
}

/// Returns the label of a move id that has no target, such as `send:orders`.
fn action_label(action: &str) -> Option<String> {
    let (verb, value) = action.split_once(':').unwrap_or((action, ""));
    let is = |press: Press| press.id().verb == verb;
    let label = match Verb::from_id(verb) {
        Some(verb) => verb.label(),
        None if is(Press::SKIP) => return Some(tr!("Skip ahead").to_owned()),
        None if is(Press::USE_LIBRARY) => return Some(variation::value_label("client", value).to_owned()),
        None if is(Press::CLICK) || verb.is_empty() => tr!("Select" as "action"),
        None if is(Press::SEND_KEYLESS) => tr!("Send without a key"),
        None if is(Press::SERIALIZE) => tr!("Serializer"),
        None if is(Press::CREATE_TOPIC) => tr!("Create a topic"),
        None if is(Press::ADD_GROUP) => tr!("Add a consumer group"),
        None if is(Press::ADD_KEYED_PRODUCER) => tr!("Send records with keys"),
        None if is(Press::ADD_TRANSACTIONAL_PRODUCER) => tr!("Add a transactional producer"),
        None => return None,
    };
    Some(if value.is_empty() { label.to_owned() } else { tr!("{label}: {value}") })
}
