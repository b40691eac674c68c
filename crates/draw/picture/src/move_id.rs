//! Move ids: the stable names that lesson files use for user actions. They are separate from the displayed labels, so
//! the labels can change freely.

use std::fmt;

/// The verb of an action that changes a setting. It is omitted from the text form of the id.
const SET: &str = "set";

/// An action's stable id. It is either `VERB[:VALUE][@ITEM]`, such as `kill@broker:1`, or `SETTING=VALUE`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MoveId {
    pub verb: &'static str,
    /// Distinguishes actions with the same verb and target.
    pub value: Option<String>,
    /// The id of the item that the action applies to.
    pub target: Option<String>,
}

impl MoveId {
    pub fn new(verb: &'static str) -> MoveId {
        MoveId { verb, value: None, target: None }
    }

    pub fn setting(name: &str, value: &str) -> MoveId {
        MoveId::new(SET).with(&format!("{name}={value}"))
    }

    /// Returns the verb of an id in a lesson file, such as `kill` for `kill@broker:1`.
    pub fn verb_in(written: &str) -> &str {
        written.split([':', '@']).next().unwrap_or(written)
    }

    #[must_use]
    pub fn with(self, value: &str) -> MoveId {
        MoveId { value: Some(value.to_owned()), ..self }
    }

    /// Sets the target, unless the id already has one.
    #[must_use]
    pub fn on(self, target: &str) -> MoveId {
        MoveId { target: self.target.or_else(|| Some(target.to_owned())), ..self }
    }

    /// Whether `written`, a name from a lesson file, refers to this id. `written` may omit the value, the target or
    /// both. It may also shorten the target at a colon, as `click@time:2000ms` does for `click@time:2000ms:88`.
    pub fn matches(&self, written: &str) -> bool {
        if self.verb == SET {
            return self.value.as_deref() == Some(written);
        }
        let Some(rest) = written.strip_prefix(self.verb) else { return false };
        let after_value = self.value.as_deref().and_then(|value| rest.strip_prefix(':')?.strip_prefix(value));
        let rest = after_value.unwrap_or(rest);
        let omitted = rest.strip_prefix('@').and_then(|start| self.target.as_deref()?.strip_prefix(start));
        rest.is_empty() || omitted.is_some_and(|omitted| omitted.is_empty() || omitted.starts_with(':'))
    }
}

impl fmt::Display for MoveId {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.value {
            Some(setting) if self.verb == SET => return out.write_str(setting),
            Some(value) => write!(out, "{}:{value}", self.verb)?,
            None => out.write_str(self.verb)?,
        }
        self.target.as_ref().map_or(Ok(()), |target| write!(out, "@{target}"))
    }
}

#[cfg(test)]
mod tests {
    use super::MoveId;

    #[test]
    fn only_whole_parts_of_an_id_can_be_left_out() {
        let id = MoveId::new("send").with("fares").on("producer:app");
        assert_eq!(id.to_string(), "send:fares@producer:app");
        for written in ["send", "send:fares", "send@producer", "send@producer:app", "send:fares@producer:app"] {
            assert!(id.matches(written), "{written}");
        }
        for written in [
            "",
            "sen",
            "send-keyless",
            "send:",
            "send:fare",
            "send:fares2",
            "send@",
            "send@prod",
            "send@producer:app-2",
        ] {
            assert!(!id.matches(written), "{written}");
        }
    }

    #[test]
    fn a_setting_is_written_without_a_verb() {
        let id = MoveId::setting("producer.acks", "all");
        assert_eq!(id.to_string(), "producer.acks=all");
        assert!(id.matches("producer.acks=all") && !id.matches("set"));
    }
}
