//! The arguments of kafka-features.sh, read as argparse4j reads them.

use crate::options::{not_a_number, unabbreviated};

/// The commands, in the tool's order.
pub(crate) const COMMANDS: [&str; 6] =
    ["describe", "upgrade", "downgrade", "disable", "version-mapping", "feature-dependencies"];

const FLAGS: [&str; 3] = ["--help", "--dry-run", "--unsafe"];

/// The options that may follow a command, or precede it.
fn options_of(command: &str) -> &'static [&'static str] {
    match command {
        "describe" => &["--help", "--node-id"],
        "upgrade" => &["--help", "--metadata", "--release-version", "--feature", "--dry-run"],
        "downgrade" => &["--help", "--metadata", "--release-version", "--feature", "--dry-run", "--unsafe"],
        "disable" => &["--help", "--feature", "--dry-run", "--unsafe"],
        "version-mapping" => &["--help", "--release-version"],
        "feature-dependencies" => &["--help", "--feature"],
        _ => &["--help", "--bootstrap-server", "--bootstrap-controller", "--command-config"],
    }
}

/// A command line that the parser accepts.
#[derive(Default)]
pub(super) struct Arguments<'a> {
    pub(super) command: &'a str,
    given: Vec<(&'a str, &'a str)>,
}

impl<'a> Arguments<'a> {
    /// Stops at `--help`. The error is the parser's message.
    pub(super) fn read(words: &'a [String]) -> Result<Arguments<'a>, String> {
        let mut arguments = Arguments::default();
        let mut rest = words.iter().map(String::as_str);
        while let Some(word) = rest.next() {
            if arguments.command.is_empty() && !word.starts_with('-') {
                arguments.command = unabbreviated(word, &COMMANDS)?;
                if !COMMANDS.contains(&arguments.command) {
                    return Err(format!("invalid choice: '{word}' (choose from '{}')", COMMANDS.join("', '")));
                }
                continue;
            }
            let (name, inline) = word.split_once('=').map_or((word, None), |(name, value)| (name, Some(value)));
            let known = options_of(arguments.command);
            let name = if name == "-h" { "--help" } else { unabbreviated(name, known)? };
            if !known.contains(&name) {
                return Err(format!("unrecognized arguments: '{word}'"));
            }
            let value = if FLAGS.contains(&name) { Some("") } else { inline.or_else(|| rest.next()) };
            let value = value.filter(|value| !value.starts_with("--"));
            let value = value.ok_or_else(|| format!("argument {name}: expected one argument"))?;
            if name == "--node-id" && value.parse::<i32>().is_err() {
                return Err(not_a_number("node-id", value, "Integer"));
            }
            arguments.given.push((name, value));
            if name == "--help" {
                return Ok(arguments);
            }
        }
        match arguments.command {
            "" => Err("too few arguments".to_string()),
            "feature-dependencies" if !arguments.has("--feature") => Err("argument --feature is required".to_string()),
            _ => Ok(arguments),
        }
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.last(name).is_some()
    }

    pub(super) fn last(&self, name: &str) -> Option<&'a str> {
        self.all(name).pop()
    }

    pub(super) fn all(&self, name: &str) -> Vec<&'a str> {
        self.given.iter().filter(|(given, _)| *given == name).map(|(_, value)| *value).collect()
    }
}
