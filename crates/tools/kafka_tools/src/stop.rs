//! Why a tool ends before its work is done.
//!
//! How an exception is printed differs from tool to tool, so that is left to each of them.

use engine::InputError;

use crate::Printed;
use crate::exception::Exception;
use crate::options::{OptionSpec, parser_error, usage};

/// The end of a tool's run, other than success.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Stop {
    /// An exception that the tool prints in its own way.
    Failed(Exception),
    /// A text and nothing else (`TerseException`).
    Terse(String),
    /// Invalid options: prints a message and the option list to standard error, with status 1.
    Usage(String),
    /// The output of `--help` or `--version`, on standard output with status 0.
    Answered(String),
    /// An error of the simulator, not of Kafka.
    Refused(InputError),
}

impl From<Exception> for Stop {
    fn from(exception: Exception) -> Stop {
        Stop::Failed(exception)
    }
}

impl Stop {
    /// The class and text of an exception of the tools' own.
    pub(crate) fn of_tools(class: &str, message: impl Into<String>) -> Stop {
        Stop::Failed(Exception::of_tools(class, message))
    }

    /// Prints the cases that all tools handle alike. Otherwise returns the exception.
    pub(crate) fn print(self, options: &[OptionSpec], printed: &mut Printed) -> Option<Exception> {
        printed.exit = 1;
        match self {
            Stop::Failed(exception) => return Some(exception),
            Stop::Terse(text) => printed.stderr.push_str(&format!("{text}\n")),
            Stop::Usage(text) => printed.stderr.push_str(&format!("{text}\n{}", usage(options))),
            Stop::Refused(error) => printed.stderr.push_str(&format!("{error}\n")),
            Stop::Answered(text) => {
                printed.exit = 0;
                printed.stdout.push_str(&text);
            }
        }
        None
    }
}

/// Ends a tool with the parser's exception for an error text of `Options`.
pub(crate) fn rejected(text: String) -> Stop {
    Stop::Failed(parser_error(&text))
}

/// `CommandLineUtils.maybePrintHelpOrVersion`: without any argument, with `--help` or with `--version`.
pub(crate) fn help_or_version(words: &[String], has: impl Fn(&str) -> bool, purpose: &str) -> Result<(), Stop> {
    if words.is_empty() || has("help") {
        return Err(Stop::Usage(purpose.to_string()));
    }
    if has("version") {
        return Err(Stop::Answered(format!("{}\n", engine::version::KAFKA)));
    }
    Ok(())
}
