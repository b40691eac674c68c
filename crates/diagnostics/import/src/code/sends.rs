//! Decides whether a consumer in source code produces output records for the records that it reads.

use source_code::{Handling, Role};

use super::client::Client;
use super::releases::{Manifest, package};
use crate::origins::Origin;
use crate::paths;
use crate::sections::{Arrival, Section};

/// The name prefixes of functions that probably send records.
const VERBS: [&str; 6] = ["send", "publish", "produce", "emit", "forward", "writemessage"];
/// The maximum number of calls per consumer that are looked up in other files.
const CALLS_MAX: usize = 16;

/// Determines whether a consumer produces output records. Returns the evidence as an `Origin`, or `None` if the
/// consumer seems to send nothing. `texts` are the source files.
pub(super) fn trace(
    consumer: &Client,
    all: &[Client],
    manifests: &[Manifest],
    texts: &[(&Section, String)],
) -> Option<Origin> {
    let own = consumer.section;
    let names = match &consumer.found.handling {
        Handling::Contained => return None,
        Handling::Sends { line } => return Some(Origin::read(own.lines.start + line)),
        Handling::Delegates(names) => names,
    };
    let is_near = |other: &Section| {
        paths::may_share_module(&other.name, &own.name) && package(manifests, other) == package(manifests, own)
    };
    // A producer that writes only to the consumer's own topics supplies the input, and is not an output.
    let is_source =
        |topics: &[String]| !topics.is_empty() && topics.iter().all(|it| consumer.found.topics.contains(it));
    let mut producers =
        all.iter().filter(|it| it.found.role == Role::Producer && !is_source(&it.found.topics)).peekable();
    producers.peek()?;
    let is_verb = |name: &String| VERBS.iter().any(|verb| name.to_lowercase().starts_with(verb));
    let is_defined = |name: &String| {
        let (definition, call) = (format!(" {name}("), format!(".{name}("));
        let defines = |(file, text): &(&Section, String)| {
            text.contains(&definition) && (file.name != own.name || text.contains(&call))
        };
        texts.iter().any(defines)
    };
    // A folder search skips files without clients, so assume that any call could reach a producer through one of them.
    let may_reach = || own.arrival == Arrival::Found || names.iter().take(CALLS_MAX).any(is_defined);
    let is_likely = names.iter().any(is_verb) || producers.any(|it| is_near(it.section)) && may_reach();
    is_likely
        .then(|| Origin::unknown(consumer.line(), "the consumed records are passed to code that may use a producer"))
}
