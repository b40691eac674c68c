//! Tracks property sources that are missing from the input, such as an imported file.
//!
//! A marker setting is added to the document that refers to the source. The source therefore matters only if that
//! document is active.

use crate::deciding;
use crate::disputes::Applied;
use crate::names::{is_variable, letters};
use crate::origins::Origin;
use crate::settings::Setting;

const OF_PROPERTIES: &str = "unread source of properties";
const OF_VARIABLES: &str = "unread source of variables";

/// Returns the marker for a source that may set any property.
pub(crate) fn properties(line: usize, source: &str) -> Setting {
    Setting { line, name: OF_PROPERTIES.to_string(), value: source.to_string() }
}

/// Returns the marker for a source that only supplies values for placeholders.
fn variables(line: usize, source: &str) -> Setting {
    Setting { line, name: OF_VARIABLES.to_string(), value: source.to_string() }
}

/// Returns the marker for a `spring.config.import` location. It omits the location, which may contain credentials.
pub(crate) fn import(line: usize, location: &str) -> Setting {
    let has_only_variables = [".env", "secret", "vault", "configtree:"].iter().any(|word| location.contains(word));
    if has_only_variables { variables(line, "spring.config.import") } else { properties(line, "spring.config.import") }
}

/// Marks a value as unknown if an unread source may override it. Returns the origin to use for unset configs.
pub(super) fn apply(Applied { settings, variables, .. }: &mut Applied) -> Option<Origin> {
    let sources: Vec<Setting> =
        settings.extract_if(.., |it| [OF_PROPERTIES, OF_VARIABLES].contains(&&*it.name)).collect();
    variables.unread = Some(sources.first()?.value.clone());
    let source = sources.iter().find(|source| source.name == OF_PROPERTIES)?;
    let cause = format!("may come from {}", source.value);
    for Setting { name, value, .. } in settings.iter().filter(|setting| !is_variable(&setting.name)) {
        if deciding::named(name).is_some_and(|config| !config.is_harmful(&variables.expand(value))) {
            variables.doubts.insert(letters(name), cause.clone());
        }
    }
    Some(Origin::unknown(source.line, cause))
}
