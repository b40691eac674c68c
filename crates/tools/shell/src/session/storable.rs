//! Decides whether a text that was run in the terminal may be stored.
//!
//! A value can reach a tool through an option, a file or a variable, so there is no telling which words are configs.
//! A text is therefore stored only if every value in it has a name that is known to be harmless.

use secrets::{HIDDEN, hide_url_credentials, is_known, is_secret_name};

use super::{commands, snippet};
use crate::script_lines::{self, Surroundings};
use crate::syntax::leading_name;

/// The properties of the console tools' readers and formatters start with these.
const TOOL_PROPERTIES: [&str; 8] =
    ["parse.", "print.", "key.separator", "line.separator", "headers.", "null.", "ignore.error", "value.deserializer"];
/// Digits of a number that is a count and not a PIN.
const COUNT_DIGITS_MAX: usize = 3;

/// Whether a text, as [`super::without_secrets`] returns it, can hold neither the value of an unknown config nor the
/// arguments of a program that the shell does not have.
///
/// ```
/// assert!(shell::is_storable("kcat -b localhost -P -t orders -X acks=1"));
/// assert!(!shell::is_storable("echo encryption.key=hunter2 >> client.properties"));
/// ```
pub fn is_storable(text: &str) -> bool {
    let joined = text.replace(" = ", "=");
    let mut words = joined.split(|letter: char| letter.is_whitespace() || ",;\"'()[]".contains(letter));
    let starts_with_command = snippet::first_command(text).is_none_or(|line| !is_unknown_program(&line));
    starts_with_command
        && hide_url_credentials(text).is_none()
        && words.all(is_harmless_word)
        && text.lines().all(is_harmless_line)
}

fn is_harmless_word(word: &str) -> bool {
    let Some((name, value)) = word.split_once('=') else {
        let is_unknown_entry = word.strip_suffix(':').is_some_and(|name| name.contains('.') && !is_known(name));
        let is_secret_option = word.starts_with("--") && is_secret_name(word);
        return !is_unknown_entry && !is_secret_option;
    };
    if name.starts_with("--") {
        return is_harmless_word(name) && is_harmless_word(value);
    }
    let name = name.strip_prefix("-X").unwrap_or(name);
    let is_count = (1..=COUNT_DIGITS_MAX).contains(&value.len()) && value.bytes().all(|byte| byte.is_ascii_digit());
    !name.contains(char::is_alphabetic)
        || value == HIDDEN
        || (is_known(name) && !is_secret_name(name))
        || TOOL_PROPERTIES.iter().any(|start| name.starts_with(start))
        || (leading_name(name) == name && (is_count || script_lines::is_usual_variable(name)))
}

/// A properties file may also separate a name from its value with a colon or a blank.
fn is_harmless_line(line: &str) -> bool {
    let first = line.trim_start().split([' ', '\t', ':', '=']).next().unwrap_or_default();
    let is_dotted_name = first.contains('.') && first.chars().all(|it| it.is_alphanumeric() || "._-".contains(it));
    let is_entry = is_dotted_name && first.len() > 1 && !line.contains('=') && commands::tool(first).is_none();
    let around = Surroundings { following: "", is_set_apart: false, has_equals_separator: false };
    let is_foreign = script_lines::is_command(line, around) && is_unknown_program(line);
    !is_foreign && (!is_entry || is_known(first))
}

fn is_unknown_program(line: &str) -> bool {
    let first = line.split_whitespace().next().unwrap_or_default();
    let is_syntax = first.contains(['=', '$', '(', '{']) || ["while", "until", "if", "case", "#"].contains(&first);
    let logs_in = commands::is_wrapper(first) && line.split_whitespace().any(|word| word == "login");
    logs_in || !(is_syntax || first.is_empty() || snippet::is_command(line))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ordinary_commands_are_stored() {
        let texts = [
            "$ bin/kafka-topics.sh --bootstrap-server=kafka.example.org:9092 --create --config retention.ms=5",
            "export BROKER=localhost:9092; n=3; for i in 1 2; do echo $i; done",
            "kafka-console-producer.sh --reader-property parse.key=true --reader-property key.separator=:\nann:hello",
            "cat > f <<EOF\nacks = all\nlinger.ms: 5\nsasl.password=***\nEOF",
        ];
        for text in texts {
            assert!(is_storable(text), "{text}");
        }
    }

    #[test]
    fn a_value_under_an_unknown_name_is_not_stored() {
        let texts = [
            "kafka-configs.sh --add-config=num.io.threads=9,plugin.salt=x",
            "kcat -Xsalt=x",
            "export SIGNING_SEED='x'",
            "echo 'plugin.salt: x' > f",
            "cat > f <<EOF\nplugin.salt x\nEOF",
            "cat > f <<EOF\nsalt = x\nEOF",
            "cd kafka\ncurl -u admin:x localhost",
            "redis-cli -a x",
            "docker login -p x",
            "kafka-topics.sh --password x",
        ];
        for text in texts {
            assert!(!is_storable(text), "{text}");
        }
    }
}
