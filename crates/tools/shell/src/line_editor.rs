//! The terminal's line editor: what each key does. It neither runs nor renders anything.

use kafka_tools::Activity;

use crate::session::Awaited;

/// The input line and its completions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Prompt {
    /// The input, which has several lines if the command is continued.
    pub line: String,
    /// The completions to choose from.
    pub choices: Vec<String>,
    /// A command that reads lines, and those that were typed for it so far.
    pub reading: Option<Reading>,
    /// Enter was pressed in the middle of a command.
    pub is_incomplete: bool,
    /// The terminal did not take the line, because a command is still running.
    pub is_refused: bool,
    /// How far back the line was recalled from; 0 if it is new.
    back: usize,
    /// Whether the next Tab leaves the field.
    leaves: bool,
}

/// A command that runs only once its input has ended, such as `cat > file`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    pub command: String,
    /// The lines so far.
    pub lines: Vec<String>,
}

impl Reading {
    /// The command with its lines under it, as a text that the console runs.
    pub fn text(&self) -> String {
        let lines = self.lines.iter().map(String::as_str);
        // A typed line is input even if it looks like a command.
        let end = crate::session::has_command(&self.lines.join("\n")).then_some("^D");
        std::iter::once(self.command.as_str()).chain(lines).chain(end).collect::<Vec<_>>().join("\n")
    }
}

/// A key with its modifiers.
#[derive(Clone, Copy, Debug, Default)]
pub struct Key<'a> {
    /// Its name in the browser.
    pub name: &'a str,
    /// Whether Shift is held.
    pub is_shifted: bool,
    /// Whether Control is held.
    pub is_control: bool,
}

/// What the editor needs from its terminal.
pub struct Surroundings<'a> {
    /// What the tab's command is doing.
    pub activity: Activity,
    /// The line that was run so many lines ago, from 1.
    pub recall: &'a dyn Fn(usize) -> Option<String>,
    /// The completions for a line.
    pub candidates: &'a dyn Fn(&str) -> Vec<String>,
    /// What a text still needs before it can run.
    pub awaits: &'a dyn Fn(&str) -> Awaited,
}

/// What a key does besides changing the line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pressed {
    /// The browser's default action applies.
    Untouched,
    /// The editor consumed the key.
    Used,
    /// The text goes to the terminal: a command with the lines that it reads under it, or a line for a producer.
    Run(String),
    /// The input of the running producer ends, after this last line unless it is empty.
    EndInput(String),
    /// The running command is stopped.
    Interrupt,
}

impl Prompt {
    /// The prompt after something was typed.
    pub fn typed(&self, line: String) -> Prompt {
        let is_incomplete = self.is_incomplete && line.contains('\n');
        Prompt { line, reading: self.reading.clone(), is_incomplete, ..Prompt::default() }
    }

    /// The prompt after the terminal has refused its text.
    pub fn refused(self) -> Prompt {
        Prompt { is_refused: true, ..self }
    }

    /// The prompt after a key.
    pub fn press(&self, key: Key<'_>, around: &Surroundings<'_>) -> (Prompt, Pressed) {
        // In an edited text of several lines, the arrows move the cursor.
        let recalls = self.back > 0 || !self.line.contains('\n');
        let is_record = around.activity == Activity::Reading;
        match key.name {
            "Enter" if key.is_shifted => (self.clone(), Pressed::Untouched),
            "c" if key.is_control && around.activity != Activity::Done => (self.clone(), Pressed::Interrupt),
            "c" if key.is_control => (Prompt::default(), Pressed::Used),
            "Enter" if is_record => (Prompt::default(), Pressed::Run(self.line.clone())),
            "d" if key.is_control && is_record => (Prompt::default(), Pressed::EndInput(self.line.clone())),
            _ if is_record => (self.clone(), Pressed::Untouched),
            "Enter" => self.entered(around.awaits),
            "d" if key.is_control && self.reading.is_some() => self.end_input(),
            "ArrowUp" if recalls => (self.recalled(self.back + 1, around.recall), Pressed::Used),
            "ArrowDown" if recalls => (self.recalled(self.back.saturating_sub(1), around.recall), Pressed::Used),
            "Escape" => (Prompt { leaves: true, choices: Vec::new(), ..self.clone() }, Pressed::Untouched),
            // To avoid a keyboard trap, Tab leaves the field on an empty line, after Escape, or without completions.
            "Tab" if !key.is_shifted && !self.leaves && !self.line.is_empty() && self.reading.is_none() => {
                match completed(&self.line, &(around.candidates)(&self.line)) {
                    Some(found) => (Prompt { choices: found.choices, ..self.typed(found.line) }, Pressed::Used),
                    None => (self.clone(), Pressed::Untouched),
                }
            }
            _ => (self.clone(), Pressed::Untouched),
        }
    }

    /// The prompt after the input of a command has ended.
    pub fn end_input(&self) -> (Prompt, Pressed) {
        let Some(mut reading) = self.reading.clone() else { return (self.clone(), Pressed::Untouched) };
        if !self.line.is_empty() {
            reading.lines.extend(self.line.lines().map(str::to_owned));
        }
        (Prompt::default(), Pressed::Run(reading.text()))
    }

    fn entered(&self, awaits: &dyn Fn(&str) -> Awaited) -> (Prompt, Pressed) {
        if let Some(mut reading) = self.reading.clone() {
            // An empty line is a record too.
            reading.lines.extend(self.line.split('\n').map(str::to_owned));
            return (Prompt { reading: Some(reading), ..Prompt::default() }, Pressed::Used);
        }
        match awaits(&self.line) {
            // The browser inserts the line break.
            Awaited::Syntax => (Prompt { is_incomplete: true, ..self.clone() }, Pressed::Untouched),
            Awaited::Input => {
                let reading = Reading { command: self.line.trim_end().to_owned(), lines: Vec::new() };
                (Prompt { reading: Some(reading), ..Prompt::default() }, Pressed::Used)
            }
            Awaited::Nothing => (Prompt::default(), Pressed::Run(self.line.clone())),
        }
    }

    fn recalled(&self, back: usize, recall: &dyn Fn(usize) -> Option<String>) -> Prompt {
        if self.reading.is_some() {
            return self.clone();
        }
        match recall(back) {
            Some(line) if back > 0 => Prompt { back, ..self.typed(line) },
            _ if back == 0 => Prompt::default(),
            _ => self.clone(),
        }
    }
}

/// The result of tab completion.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Completion {
    /// The line, completed as far as it is unambiguous.
    line: String,
    /// The completions to choose from. Empty if one was applied.
    choices: Vec<String>,
}

/// Completes the last word of a line; nothing if no word fits.
fn completed(line: &str, candidates: &[String]) -> Option<Completion> {
    let start = line.trim_end_matches(|letter: char| !letter.is_whitespace()).len();
    let (before, typed) = line.split_at(start);
    let first = candidates.first()?;
    if let [only] = candidates {
        // A config name is directly followed by its value.
        let blank = if only.ends_with('=') { "" } else { " " };
        return Some(Completion { line: format!("{before}{only}{blank}"), choices: Vec::new() });
    }
    let shared = candidates.iter().map(|other| shared_start(first, other)).min().unwrap_or(0);
    let word = if shared > typed.len() { &first[..shared] } else { typed };
    Some(Completion { line: format!("{before}{word}"), choices: candidates.to_vec() })
}

/// The length of the common prefix in bytes, at a character boundary.
fn shared_start(left: &str, right: &str) -> usize {
    left.char_indices()
        .zip(right.chars())
        .find(|((_, left), right)| left != right)
        .map_or(left.len().min(right.len()), |((at, _), _)| at)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LINES: [&str; 2] = ["second", "first"];

    fn press(prompt: &Prompt, key: Key<'_>) -> (Prompt, Pressed) {
        press_during(Activity::Done, prompt, key)
    }

    fn press_during(activity: Activity, prompt: &Prompt, key: Key<'_>) -> (Prompt, Pressed) {
        let around = Surroundings {
            activity,
            recall: &|back| back.checked_sub(1).and_then(|back| LINES.get(back)).map(|line| (*line).to_owned()),
            candidates: &|_| vec!["kafka-topics.sh".to_owned()],
            awaits: &|line| match line {
                "producer" => Awaited::Input,
                _ => crate::Shell::default().awaits(line),
            },
        };
        prompt.press(key, &around)
    }

    fn key(name: &str) -> Key<'_> {
        Key { name, ..Key::default() }
    }

    fn check(typed: &str, keys: &[&str], line: &str, last: Pressed) {
        let (mut prompt, mut pressed) = (Prompt::default().typed(typed.into()), Pressed::Untouched);
        for name in keys {
            (prompt, pressed) = press(&prompt, key(name));
        }
        assert_eq!((prompt.line.as_str(), pressed), (line, last), "{keys:?}");
    }

    #[test]
    fn arrows_recall_lines_and_come_back_to_an_empty_one() {
        check("kafka-to", &["ArrowUp"], "second", Pressed::Used);
        check("kafka-to", &["ArrowUp", "ArrowUp", "ArrowUp"], "first", Pressed::Used);
        check("kafka-to", &["ArrowUp", "ArrowUp", "ArrowDown"], "second", Pressed::Used);
        check("kafka-to", &["ArrowUp", "ArrowDown"], "", Pressed::Used);
        // Between lines the arrows move the cursor.
        check("a \\\nb", &["ArrowUp"], "a \\\nb", Pressed::Untouched);
    }

    #[test]
    fn tab_completes_and_can_always_be_left() {
        check("kafka-to", &["Tab"], "kafka-topics.sh ", Pressed::Used);
        check("kafka-to", &["Escape", "Tab"], "kafka-to", Pressed::Untouched);
        check("kafka-to", &["Enter", "Tab"], "", Pressed::Untouched);
        check("kafka-to", &["Enter"], "", Pressed::Run("kafka-to".into()));
    }

    #[test]
    fn a_command_goes_on_after_a_backslash() {
        check("kafka-topics.sh \\", &["Enter"], "kafka-topics.sh \\", Pressed::Untouched);
        check("kafka-topics.sh \\\n--list", &["Enter"], "", Pressed::Run("kafka-topics.sh \\\n--list".into()));
    }

    #[test]
    fn an_open_here_document_continues_until_it_is_closed_or_discarded() {
        let (open, pressed) = press(&Prompt::default().typed("cat <<EOF".into()), key("Enter"));
        assert_eq!((open.is_incomplete, pressed), (true, Pressed::Untouched));
        let closed = "cat <<EOF\na\nEOF";
        assert_eq!(press(&open.typed(closed.into()), key("Enter")), (Prompt::default(), Pressed::Run(closed.into())));
        let interrupt = Key { name: "c", is_control: true, ..Key::default() };
        assert_eq!(press(&open.typed("cat <<EOF\na".into()), interrupt), (Prompt::default(), Pressed::Used));
    }

    #[test]
    fn a_producer_reads_lines_until_the_input_ends() {
        let (mut prompt, mut pressed) = press(&Prompt::default().typed("producer".into()), key("Enter"));
        assert_eq!(pressed, Pressed::Used);
        for line in ["a:1", "", "b:2"] {
            (prompt, pressed) = press(&prompt.typed(line.into()), key("Enter"));
            assert_eq!((prompt.line.as_str(), &pressed), ("", &Pressed::Used));
        }
        let control = Key { name: "d", is_control: true, ..Key::default() };
        let (after, pressed) = press(&prompt.typed("c:3".into()), control);
        assert_eq!((after, pressed), (Prompt::default(), Pressed::Run("producer\na:1\n\nb:2\nc:3".into())));
        let (after, pressed) = press(&prompt, Key { name: "c", ..control });
        assert_eq!((after, pressed), (Prompt::default(), Pressed::Used));
    }

    #[test]
    fn keys_go_to_a_running_command() {
        let (typed, control) = (Prompt::default().typed("it's".into()), |name| Key { is_control: true, ..key(name) });
        let reading = |key| press_during(Activity::Reading, &typed, key);
        assert_eq!(reading(key("Enter")), (Prompt::default(), Pressed::Run("it's".into())));
        assert_eq!(reading(key("Tab")), (typed.clone(), Pressed::Untouched));
        assert_eq!(reading(control("d")), (Prompt::default(), Pressed::EndInput("it's".into())));
        assert_eq!(press_during(Activity::Waiting, &typed, control("c")), (typed.clone(), Pressed::Interrupt));
    }

    #[test]
    fn a_word_is_completed_as_far_as_there_is_one_way() {
        let check = |line: &str, candidates: &[&str], expected: Option<(&str, usize)>| {
            let candidates: Vec<String> = candidates.iter().map(|word| (*word).to_owned()).collect();
            let found = completed(line, &candidates);
            assert_eq!(found.as_ref().map(|found| (found.line.as_str(), found.choices.len())), expected, "{line}");
        };
        check("kafka-t", &["kafka-topics.sh", "kafka-transactions.sh"], Some(("kafka-t", 2)));
        check("kafka-to", &["kafka-topics.sh"], Some(("kafka-topics.sh ", 0)));
        check("x --topic ", &["orders", "orders-v2"], Some(("x --topic orders", 2)));
        check("x --config ret", &["retention.ms="], Some(("x --config retention.ms=", 0)));
        check("ls ", &[], None);
    }
}
