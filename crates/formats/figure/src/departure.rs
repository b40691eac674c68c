//! A config that a figure's defaults have changed, and the words for it.

use course::Diagnostic;
use messages::tr;

use crate::problem::Place;

/// A config that has the figure's default instead of Kafka's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Departure {
    pub config: &'static str,
    pub value: String,
    /// `None` if the config is unset by default.
    pub(crate) default: Option<String>,
    /// The name of the library that has this default, unless the Java client has the same.
    pub(crate) library: Option<&'static str>,
    /// The clients and groups that have the value. The cluster's name is empty.
    pub(crate) owners: Vec<String>,
    /// The index of the run, in a comparison.
    pub(crate) side: usize,
    /// Where the first owner is declared.
    pub(crate) place: Place,
}

impl Departure {
    /// Returns the config with its value, such as `auto.offset.reset=earliest`.
    pub fn setting(&self) -> String {
        format!("{}={}", self.config, self.value)
    }

    /// Returns the value and the real default, in the current language.
    pub fn text(&self) -> String {
        let setting = self.setting();
        match (&self.default, self.library) {
            // Translators: The setting is a config with its value, such as "acks=1".
            (None, _) => tr!("{setting} (not set by default)"),
            (Some(default), None) => tr!("{setting} (Kafka's default: {default})"),
            (Some(default), Some(library)) => tr!("{setting} ({library}'s default: {default})"),
        }
    }

    /// Returns what a check tells the author about it.
    pub fn remark(&self) -> Diagnostic {
        let text = messages::Language::ENGLISH.within(|| self.text());
        let line = if self.owners == [""] { "a cluster line" } else { "this line" };
        let hint =
            format!("To remove that line, set the config on {line}, or add unset={} for the default.", self.config);
        let message = format!("The result depends on the figure's {text}, so a line in the picture says so.");
        Diagnostic { severity: course::Severity::Note, ..self.place.problem(message, hint) }
    }
}
