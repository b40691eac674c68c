//! A text as it was copied from a tutorial or a terminal: commands, mixed with prompts, typed input and old output.

use std::sync::LazyLock;

use regex_lite::Regex;
use secrets::is_secret;

use super::commands;
use crate::parser::{Dialect, Parser, SyntaxError};
use crate::script_lines::{self, Surroundings};
use crate::syntax::{Script, leading_name};

/// Prompts that cannot be the start of a command.
const PROMPTS: [&str; 9] = [
    r"[$%❯›λ»](?: |$)",
    // oh-my-zsh.
    r"➜(?:  \S+ +(?:git:\(\S+\) (?:✗ )?)?| )",
    // Red Hat, and Confluent's images.
    r"\[[^\] ]+@[^\]]+\] ?[$#%]",
    // Debian, zsh, fish and Bitnami's images.
    r"(?:I have no name!|[\w.-]+)@[\w.-]+(?:[: ][^$#%>]*)?[$#%>](?: |$)",
    // Alpine, and older macOS.
    r"[\w.-]+:(?:[~/][^ $#]*|\S+ [\w.-]+)[$#](?: |$)",
    r"(?:ba|z)?sh-[\d.]+[$#]",
    r"[~/][^ $]*\$(?: |$)",
    // PowerShell and cmd.exe.
    r"PS(?: [^>]*)?>",
    r"[A-Za-z]:\\(?:[^> ]| +[^-> ])*>",
];

static PROMPT: LazyLock<Regex> = LazyLock::new(|| {
    // A virtual environment puts its name before the prompt.
    Regex::new(&format!(r"^\s*(?:\([\w.-]+\) )?(?:{})\s*", PROMPTS.join("|"))).expect("the prompts are valid")
});

/// What is a prompt only if a command follows: `> `, `kafka% `, `/opt/kafka # `.
static POSSIBLE_PROMPT: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r"^\s*(?:[~/]\S* [$#%] |[^\s#=]*[$%#>] |>)\s*").expect("the prompts are valid"));

/// Characters of a line in which a prompt is looked for.
const PROMPT_CHARS_MAX: usize = 200;
/// Bytes after an assignment in which a use of its variable is looked for.
const LOOK_AHEAD_BYTES: usize = 1_000;

/// The part of a text that has not been run yet.
pub(super) struct Snippet {
    text: String,
    at: usize,
    /// A prompt was seen, so lines without one are what the commands printed when the text was copied.
    has_prompts: bool,
    /// `# ` is root's prompt, because the text would otherwise hold nothing but comments.
    has_root_prompts: bool,
    /// Lines of old output that were skipped.
    pub skipped: usize,
    /// The text ended in the middle of a command that can run all the same.
    pub is_cut_short: bool,
    /// A producer's input was ended by a line that looks like a shell command.
    pub has_cut_records: bool,
}

impl Snippet {
    pub(super) fn new(text: &str) -> Snippet {
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
        let first = text.lines().find(|line| !line.trim().is_empty()).unwrap_or_default();
        let has_root_prompts = first.trim_start().strip_prefix("# ").is_some_and(is_kafka_command)
            && !text.lines().any(|line| is_clearly_command(after_prompt(line, false).unwrap_or(line)));
        Snippet {
            text,
            at: 0,
            has_prompts: false,
            has_root_prompts,
            skipped: 0,
            is_cut_short: false,
            has_cut_records: false,
        }
    }

    /// What has not been taken yet.
    pub(super) fn rest(&self) -> &str {
        &self.text[self.at..]
    }

    /// Moves past a prompt, and past lines of old output. False at the end of the text.
    pub(super) fn seek_command(&mut self) -> bool {
        while let Some(whole) = self.text[self.at..].split_inclusive('\n').next() {
            let line = whole.trim_end_matches('\n');
            if let Some(command) = after_prompt(line, self.has_root_prompts) {
                self.has_prompts = true;
                self.at += line.len() - command.len();
                return true;
            }
            let is_noise = line.trim().is_empty() || line.trim_start().starts_with("```") || ends_input(line);
            let is_output = self.has_prompts && !is_clearly_command(line) && !line.trim_start().starts_with('#');
            if !is_noise && !is_output {
                return true;
            }
            self.skipped += usize::from(!is_noise);
            self.at += whole.len();
        }
        false
    }

    /// Parses the commands of the line that [`Snippet::seek_command`] found.
    pub(super) fn parse_line(&mut self) -> Result<Script, SyntaxError> {
        let line = self.rest().lines().next().unwrap_or_default();
        let is_windows = line.split([' ', '"']).any(|word| word.ends_with(".bat"))
            || (line.contains(":\\") && (line.starts_with("cd ") || line.starts_with("set ")));
        let mut parser = Parser::new(self.rest(), Dialect { is_windows, has_prompts: self.has_prompts });
        let script = parser.line()?;
        let (at, is_cut_short) = (self.text.len() - parser.rest().len(), parser.is_cut_short);
        (self.at, self.is_cut_short) = (at, is_cut_short);
        Ok(script)
    }

    /// Takes one line, with its line feed.
    pub(super) fn take_line(&mut self) -> String {
        let line = self.rest().split_inclusive('\n').next().unwrap_or_default().to_string();
        self.at += line.len();
        if line.is_empty() || line.ends_with('\n') { line } else { line + "\n" }
    }

    /// Takes a producer's records. Unless prompts or `^C` show where they end, they end at a clear shell command.
    pub(super) fn take_records(&mut self, arguments: &[String]) -> String {
        let is_separator = |word: &String| word.ends_with("key.separator==") || word == "-K=" || word == "=";
        let command = self.find_command(arguments.iter().any(is_separator));
        self.has_cut_records |= command.is_some();
        self.take_input_before(command.unwrap_or(self.text.len()))
    }

    /// Takes the lines that were typed into a command: up to `^C`, `^D`, the next prompt or the next Kafka command.
    pub(super) fn take_input(&mut self) -> String {
        self.take_input_before(self.text.len())
    }

    fn starts_next_command(&self, line: &str) -> bool {
        let prompted = after_prompt(line, self.has_root_prompts);
        let is_next_prompt = !line.starts_with('>') && prompted.is_some_and(is_command) && self.has_prompts;
        is_next_prompt || is_kafka_command(prompted.unwrap_or(line))
    }

    /// The first byte of the line at which a shell command or a code fence ends a producer's input.
    fn find_command(&self, has_equals_separator: bool) -> Option<usize> {
        let (mut at, mut is_set_apart, mut found) = (self.at, false, None);
        for whole in self.rest().split_inclusive('\n') {
            let line = whole.trim_end_matches('\n');
            if self.starts_next_command(line) {
                break;
            }
            if ends_input(line) {
                return None;
            }
            let following = &self.text[at + whole.len()..];
            let following = &following[..following.floor_char_boundary(LOOK_AHEAD_BYTES)];
            let around = Surroundings { following, is_set_apart, has_equals_separator };
            let prompted = after_prompt(line, self.has_root_prompts).filter(|_| !line.starts_with('>'));
            let is_never_record = line.trim_start().starts_with("```") || script_lines::is_sensitive(line);
            if is_never_record || script_lines::is_command(prompted.unwrap_or(line), around) {
                // These end the input even before a `^C`. A secret must never become a record.
                if is_never_record || prompted.is_some() || is_secret("", line) {
                    return found.or(Some(at));
                }
                found = found.or((!self.has_prompts).then_some(at));
            }
            is_set_apart = line.trim().is_empty() || script_lines::is_comment(line);
            at += whole.len();
        }
        found
    }

    fn take_input_before(&mut self, end: usize) -> String {
        let (mut lines, mut has_last_mark) = (Vec::<&str>::new(), false);
        for whole in self.text[self.at..].split_inclusive('\n') {
            let line = whole.trim_end_matches('\n');
            if self.at == end || self.starts_next_command(line) {
                // Blank lines and comments before the next command belong to it.
                while let Some(last) = lines.pop_if(|last| last.trim().is_empty() || script_lines::is_comment(last)) {
                    self.at -= last.len() + 1;
                }
                break;
            }
            self.at += whole.len();
            if ends_input(line) {
                has_last_mark = line.starts_with('>');
                break;
            }
            lines.push(line);
        }
        // The console producer prints `>` before each line that it reads.
        let all_start_with = |mark: &&str| lines.iter().all(|line| line.starts_with(mark) || line.trim() == ">");
        let mark = ["> ", ">"].into_iter().find(all_start_with).unwrap_or_default();
        lines.pop_if(|last| !mark.is_empty() && !has_last_mark && last.trim() == ">");
        lines.into_iter().flat_map(|line| [line.get(mark.len()..).unwrap_or_default(), "\n"]).collect()
    }
}

/// Whether a line of a producer's input would be taken for a shell command.
pub(crate) fn has_command(input: &str) -> bool {
    Snippet::new(input).find_command(false).is_some()
}

/// The first line of a text that is run, without its prompt.
pub(super) fn first_command(text: &str) -> Option<String> {
    let mut snippet = Snippet::new(text);
    snippet.seek_command().then(|| snippet.take_line())
}

/// The rest of a line that starts with a prompt.
fn after_prompt(line: &str, has_root_prompts: bool) -> Option<&str> {
    let start = &line[..line.char_indices().nth(PROMPT_CHARS_MAX).map_or(line.len(), |(at, _)| at)];
    if !start.contains(['$', '%', '#', '>', '❯', '›', 'λ', '»', '➜']) {
        return None;
    }
    if line.trim_start().starts_with('#') {
        return line.trim_start().strip_prefix("# ").filter(|command| has_root_prompts && is_clearly_command(command));
    }
    let after = |prompt: &Regex| prompt.find(start).map(|found| &line[found.end()..]);
    after(&PROMPT).or_else(|| after(&POSSIBLE_PROMPT).filter(|command| is_command(command)))
}

fn ends_input(line: &str) -> bool {
    let line = line.trim_start_matches(['>', ' ']);
    line.starts_with("^C") || line.starts_with("^D")
}

/// Whether a line starts a Kafka tool, directly or through a wrapper or a pipe.
fn is_kafka_command(line: &str) -> bool {
    let mut words = line.split_whitespace();
    let Some(first) = words.next() else { return false };
    if commands::tool(first).is_some() {
        // A record or a topic may have the name of a tool.
        return words.next().is_some() || first.ends_with(".sh");
    }
    let leads_to_tool = commands::is_wrapper(first) || ["echo", "printf", "seq", "cat"].contains(&first);
    leads_to_tool && words.any(|word| commands::tool(word).is_some())
}

/// Whether a line is unlikely to be the output of a command.
fn is_clearly_command(line: &str) -> bool {
    let first = line.split_whitespace().next().unwrap_or_default();
    let name = leading_name(first);
    let assigns = !name.is_empty() && first[name.len()..].starts_with('=') && name == name.to_ascii_uppercase();
    assigns || is_kafka_command(line) || ["echo", "printf", "cat", "export", "sleep", "cd"].contains(&first)
}

/// Whether a line starts with something that this shell can run.
pub(super) fn is_command(line: &str) -> bool {
    let first = line.split_whitespace().next().unwrap_or_default();
    is_clearly_command(line)
        || commands::tool(first).is_some()
        || first == "for"
        || commands::names().any(|name| name == first)
}
