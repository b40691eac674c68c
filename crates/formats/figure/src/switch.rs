//! A figure's switch, and the words for it and for its values.

mod owner;

use messages::tr;
use moves::variation;

use self::owner::Owner;
use crate::names::is_one_of;
use crate::problem::Place;
use crate::story::Story;
use crate::syntax::{Picked, Term};
use crate::vocabulary::CONSUMER;
use crate::{options, verbs};

/// The options whose values have several spellings, and a name of their own on the rest of the site.
const NAMED_OPTIONS: &str = "client assignor protocol membership";

/// The fewest values of a slider.
const SLIDER_FROM: usize = 5;

/// A choice that the reader can make.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Switch {
    /// Such as "Partitions", or the name of a config. It is English; see [`Switch::shown_label`].
    pub label: String,
    /// As the author wrote them.
    pub values: Vec<String>,
    /// The name of the option or config, in lower case. Empty for a time, a name or a verb.
    option: String,
    /// The values in their usual spelling.
    usual_values: Vec<String>,
    owner: Option<Owner>,
    place: Place,
}

impl Switch {
    pub(crate) fn new(term: &Term) -> Switch {
        let named = options::find(&term.name, &[CONSUMER]).map(|(name, _)| name);
        let named = named.filter(|name| is_one_of(name, NAMED_OPTIONS));
        let mut values = Vec::new();
        let mut usual_values = Vec::new();
        for value in &term.values {
            let setting = named.and_then(|name| options::read(name, Picked { term, value }, &[CONSUMER], "").ok());
            usual_values.push(match setting.filter(|setting| Some(setting.name.as_str()) == named) {
                Some(setting) if setting.value.items.len() > 1 => setting.value.items.join(","),
                Some(setting) => setting.value.text,
                // Only its quotes tell this text from a missing key.
                None if value.is_quoted && value.text == "null" => "\"null\"".to_owned(),
                None => value.text.clone(),
            });
            values.push(value.text.clone());
        }
        let option = named.map_or_else(|| term.name.to_ascii_lowercase(), str::to_owned);
        Switch { label: label(term), values, option, usual_values, owner: None, place: term.place }
    }

    /// Whether it is drawn as a slider, because it has many values and all of them are amounts.
    pub fn is_slider(&self) -> bool {
        let is_amount =
            |value: &String| value.starts_with(|first: char| first.is_ascii_digit()) && !value.contains(',');
        self.values.len() >= SLIDER_FROM && self.values.iter().all(is_amount)
    }

    /// Whether its values are partition counts, libraries or partitioners.
    pub fn may_move_keys(&self) -> bool {
        self.option == "client" || self.option.contains("partition")
    }

    /// Looks up what the switch belongs to, unless an earlier story has shown that.
    pub(crate) fn find_owner(&mut self, story: &Story) {
        let Some((owner, option)) = Owner::at(story, self.place).filter(|_| self.owner.is_none()) else { return };
        // An action's arguments, as in `orders grow 4 | 6`, are written without their names.
        if self.option.is_empty() {
            option.clone_into(&mut self.option);
        }
        self.owner = Some(owner);
    }

    /// Returns its label in the current language, such as "Library of producer shop". The parts are the text before the
    /// owner's name, the name, and the text after it.
    pub fn shown_label(&self) -> [String; 3] {
        let (written, suffix) = self.label.split_at(self.label.find(" (").unwrap_or(self.label.len()));
        let setting = match self.option.as_str() {
            "" => variation::label(written),
            "client" => variation::label("library"),
            config if is_config(config) => config.to_owned(),
            option => variation::label(&option.replace('-', "_")),
        };
        match &self.owner {
            Some(owner) => owner.label(&setting),
            None => [setting + suffix, String::new(), String::new()],
        }
    }

    /// Returns a value in the current language. Libraries and assignors have their names. Other keywords are
    /// translated, and English shows them as written.
    pub fn shown_value(&self, index: usize) -> String {
        let usual = self.usual_values[index].as_str();
        if matches!(self.option.as_str(), "client" | "assignor") {
            return Vec::from_iter(usual.split(',').map(|item| variation::value_label(&self.option, item))).join(", ");
        }
        let word = usual.to_ascii_lowercase();
        let translated = match word.as_str() {
            _ if messages::Language::current().is_english() => None,
            "never" if self.label.starts_with("Time") => Some(tr!("never" as "value")),
            _ if self.label.starts_with("Action") => {
                verbs::Role::ALL.iter().find_map(|role| role.verb(&word)).map(|verb| verb.does.label())
            }
            "default" if is_config(&self.option) => Some(tr!("default" as "value")),
            _ => self.variation().and_then(|variation| variation.title(&word)),
        };
        let written = if self.variation().is_some() { &self.values[index] } else { usual };
        translated.unwrap_or(written).to_owned()
    }

    /// Returns the name of the run that has a value, as it reads after "with": "librdkafka", "4 partitions",
    /// "round-robin" or "acks=1".
    pub fn phrase(&self, index: usize) -> String {
        let value = &self.usual_values[index];
        match (self.option.as_str(), value.as_str()) {
            ("" | "client", _) => self.shown_value(index),
            ("assignor", _) if value != "default" => self.shown_value(index).to_ascii_lowercase(),
            ("partitions" | "members", _) => variation::title(&self.option, value),
            // Translators: These are used within sentences, such as "Was here with eager rebalancing".
            ("protocol", "eager") => tr!("eager rebalancing").to_owned(),
            ("protocol", "cooperative") => tr!("cooperative rebalancing").to_owned(),
            ("protocol", "consumer") => "KIP-848".to_owned(),
            (option, _) => format!("{option}={value}"),
        }
    }

    /// Returns the name of the run that has a value, as it reads above the run's picture.
    pub(crate) fn heading(&self, index: usize) -> String {
        let value = &self.usual_values[index];
        match self.variation() {
            Some(variation) => variation::title(variation.name, &value.to_ascii_lowercase()),
            None => variation::title(&self.option.replace('-', "_"), value),
        }
    }

    fn variation(&self) -> Option<&'static variation::Switch> {
        variation::Switch::find(&self.option.replace('-', "_"))
    }
}

pub fn is_config(name: &str) -> bool {
    name.contains('.') || is_one_of(name, "acks retries")
}

fn label(term: &Term) -> String {
    let (name, first) = (term.name.to_ascii_lowercase(), &term.values[0].text);
    match name.as_str() {
        "" if units::parse_duration(first).is_some() || is_one_of(first, "never") => "Time".to_owned(),
        "" if verbs::is_verb(first) => "Action".to_owned(),
        "" if crate::names::broker(first).is_some() => "Broker".to_owned(),
        "" => "Choice".to_owned(),
        _ if is_config(&name) => name,
        _ => {
            let mut label = name.replace(['-', '_'], " ");
            label.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
            label
        }
    }
}
