//! Parses the shell's commands by recursive descent. Words are in `parser/words.rs`, redirections in
//! `parser/redirects.rs`.

mod compound;
mod redirects;
mod words;

use crate::limits::NESTING_MAX;
use crate::syntax::{
    Assignment, Command, Condition, DECLARATIONS, Kind, Pipeline, Redirect, Script, Value, Word, leading_name,
};
use redirects::OpenHereDocument;

/// Reserved words that end a list of commands.
const CLOSERS: [&str; 8] = ["do", "done", "then", "elif", "else", "fi", "esac", "}"];

/// Why a text is not a command. The messages are those of bash, where bash has one.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct SyntaxError {
    pub message: String,
    /// More lines could make it right.
    pub is_incomplete: bool,
}

type Parsed<T> = Result<T, SyntaxError>;

/// Where a command was copied from.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Dialect {
    /// cmd.exe or PowerShell: a backslash separates folders, and `%NAME%` is a variable.
    pub is_windows: bool,
    /// A terminal session: the further lines of a command may start with the prompt `> `.
    pub has_prompts: bool,
}

pub(crate) struct Parser<'a> {
    rest: &'a str,
    dialect: Dialect,
    depth: usize,
    here_documents: Vec<OpenHereDocument>,
    /// The text ended after a backslash or inside a here-document. Bash runs such a command all the same.
    pub is_cut_short: bool,
}

impl<'a> Parser<'a> {
    pub(crate) fn new(text: &'a str, dialect: Dialect) -> Parser<'a> {
        Parser { rest: text, dialect, depth: 0, here_documents: Vec::new(), is_cut_short: false }
    }

    /// What has not been parsed.
    pub(crate) fn rest(&self) -> &'a str {
        self.rest
    }

    /// The commands up to the first line end that is not inside one, with their here-documents.
    pub(crate) fn line(&mut self) -> Parsed<Script> {
        let mut script = Script::new();
        loop {
            self.skip_blanks();
            if self.rest.is_empty() || self.eat("\n") {
                self.read_here_documents()?;
                return Ok(script);
            }
            self.and_or(&mut script)?;
        }
    }

    /// Commands up to a closing reserved word, a `)` or the end of the text.
    fn list(&mut self) -> Parsed<Script> {
        self.nested(|parser| {
            let mut script = Script::new();
            loop {
                parser.skip_lines()?;
                if parser.rest.is_empty() || parser.is_at_closer() {
                    return Ok(script);
                }
                parser.and_or(&mut script)?;
            }
        })
    }

    fn is_at_closer(&self) -> bool {
        self.rest.starts_with(')') || self.rest.starts_with(";;") || CLOSERS.contains(&self.peek_word())
    }

    /// Pipelines joined by `&&` and `||`, and the `;` or `&` after them.
    fn and_or(&mut self, script: &mut Script) -> Parsed<()> {
        let mut condition = Condition::Any;
        loop {
            let mut pipeline = self.pipeline(condition)?;
            condition = if self.eat("&&") {
                Condition::Success
            } else if self.eat("||") {
                Condition::Failure
            } else {
                pipeline.is_background = self.eat("&");
                let is_ended = pipeline.is_background || self.is_at_closer() || self.eat(";");
                script.push(pipeline);
                let is_ended = is_ended || self.rest.is_empty() || self.rest.starts_with('\n');
                return if is_ended { Ok(()) } else { Err(self.unexpected()) };
            };
            script.push(pipeline);
            self.skip_lines()?;
        }
    }

    fn pipeline(&mut self, condition: Condition) -> Parsed<Pipeline> {
        let is_negated = self.eat_word("!");
        let mut commands = Vec::new();
        loop {
            let mut command = self.command()?;
            let is_piped = !self.rest.starts_with("||") && self.eat("|");
            if is_piped && self.eat("&") {
                command.redirects.push(Redirect::Duplicate { descriptor: 2, target: 1 });
            }
            commands.push(command);
            if !is_piped {
                return Ok(Pipeline { condition, is_negated, is_background: false, commands });
            }
            self.skip_lines()?;
        }
    }

    /// A command and the blanks after it.
    fn command(&mut self) -> Parsed<Command> {
        self.skip_blanks();
        if self.is_at_closer() {
            return Err(self.unexpected());
        }
        let Some(kind) = compound::parse(self)? else { return self.simple() };
        let mut redirects = Vec::new();
        while redirects::parse(self, &mut redirects)? {}
        Ok(Command { kind, redirects })
    }

    fn simple(&mut self) -> Parsed<Command> {
        let (mut assignments, mut words, mut redirects) = (Vec::new(), Vec::new(), Vec::new());
        let mut takes_assignments = true;
        loop {
            if redirects::parse(self, &mut redirects)? {
                continue;
            }
            if takes_assignments && let Some(assignment) = self.assignment()? {
                assignments.push(assignment);
                continue;
            }
            let Some(word) = self.word()? else { break };
            if words.is_empty() {
                takes_assignments = word.literal().is_some_and(|name| DECLARATIONS.contains(&name.as_str()));
            }
            words.push(word);
        }
        if assignments.is_empty() && words.is_empty() && redirects.is_empty() {
            return Err(self.unexpected());
        }
        Ok(Command { kind: Kind::Simple { assignments, words }, redirects })
    }

    fn assignment(&mut self) -> Parsed<Option<Assignment>> {
        let name = leading_name(self.rest);
        let after = &self.rest[name.len()..];
        let appends = after.starts_with("+=");
        let Some(rest) = after[usize::from(appends)..].strip_prefix('=').filter(|_| !name.is_empty()) else {
            return Ok(None);
        };
        self.rest = rest;
        let value = if self.eat("(") {
            let mut items = Vec::new();
            self.skip_lines()?;
            while let Some(item) = self.word()? {
                items.push(item);
                self.skip_lines()?;
            }
            self.expect(")")?;
            Value::Array(items)
        } else {
            Value::Scalar(words::parse(self, words::Mode::Plain)?)
        };
        Ok(Some(Assignment { name: name.to_string(), appends, value }))
    }

    /// The next word, unless an operator or the end of the line comes first.
    fn word(&mut self) -> Parsed<Option<Word>> {
        self.skip_blanks();
        let word = words::parse(self, words::Mode::Plain)?;
        Ok((!word.0.is_empty()).then_some(word))
    }

    fn required_word(&mut self) -> Parsed<Word> {
        let word = self.word()?;
        word.ok_or_else(|| if self.rest.is_empty() { near("newline") } else { self.unexpected() })
    }

    /// Skips blanks, line continuations and a comment.
    fn skip_blanks(&mut self) {
        loop {
            self.rest = self.rest.trim_start_matches(is_blank);
            if self.rest.starts_with('#') {
                self.rest = &self.rest[self.rest.find('\n').unwrap_or(self.rest.len())..];
            }
            // cmd.exe continues a line with a caret, and PowerShell with a backquote.
            if !self.eat_continuation(&['\\', '^', '`']) {
                return;
            }
        }
    }

    /// Takes one of `marks` at the end of a line. Web pages often add blanks after it, which bash would not accept.
    fn eat_continuation(&mut self, marks: &[char]) -> bool {
        let Some(after) = self.rest.strip_prefix(marks).map(|after| after.trim_start_matches(is_blank)) else {
            return false;
        };
        if !after.is_empty() && !after.starts_with('\n') {
            return false;
        }
        self.is_cut_short |= after.is_empty();
        self.rest = after.strip_prefix('\n').unwrap_or(after);
        // `> plan.txt` on a line of its own is a redirection, but `> --topic` is a prompt.
        let prompted = [">>", ">", "More?"].iter().find_map(|prompt| self.rest.strip_prefix(prompt));
        if let Some(line) = prompted.filter(|line| !line.starts_with('-') && line.trim_start().starts_with('-')) {
            self.rest = line;
        }
        true
    }

    /// Skips blanks and line ends inside a command.
    fn skip_lines(&mut self) -> Parsed<()> {
        self.skip_blanks();
        while self.eat("\n") {
            self.read_here_documents()?;
            if self.dialect.has_prompts {
                self.eat("> ");
            }
            self.skip_blanks();
        }
        Ok(())
    }

    fn read_here_documents(&mut self) -> Parsed<()> {
        std::mem::take(&mut self.here_documents).into_iter().try_for_each(|open| open.read_body(self))
    }

    /// The unquoted text up to the next blank or operator, for recognizing reserved words.
    fn peek_word(&self) -> &'a str {
        &self.rest[..self.rest.find(ends_word).unwrap_or(self.rest.len())]
    }

    fn eat(&mut self, token: &str) -> bool {
        self.rest.strip_prefix(token).map(|rest| self.rest = rest).is_some()
    }

    fn eat_word(&mut self, reserved: &str) -> bool {
        self.skip_blanks();
        self.peek_word() == reserved && self.eat(reserved)
    }

    fn expect(&mut self, token: &str) -> Parsed<()> {
        if self.eat(token) { Ok(()) } else { Err(self.unexpected()) }
    }

    fn expect_word(&mut self, reserved: &str) -> Parsed<()> {
        if self.eat_word(reserved) { Ok(()) } else { Err(self.unexpected()) }
    }

    fn unexpected(&self) -> SyntaxError {
        let operator = ["&&", "||", ";;"].into_iter().find(|operator| self.rest.starts_with(operator));
        match (self.rest.chars().next(), self.peek_word()) {
            (None, _) => SyntaxError { message: "syntax error: unexpected end of file".into(), is_incomplete: true },
            (Some('\n'), _) => near("newline"),
            (Some(letter), "") => near(operator.unwrap_or(&letter.to_string())),
            (_, word) => near(&secrets::redact(word).unwrap_or_else(|| word.to_string())),
        }
    }

    fn nested<T>(&mut self, parse: impl FnOnce(&mut Self) -> Parsed<T>) -> Parsed<T> {
        if self.depth >= NESTING_MAX {
            return Err(invalid(format!("this terminal allows at most {NESTING_MAX} levels of nesting")));
        }
        self.depth += 1;
        let parsed = parse(self);
        self.depth -= 1;
        parsed
    }

    /// A parser for a piece that was cut out of this one's text.
    fn inner<'b>(&self, text: &'b str) -> Parser<'b> {
        Parser { depth: self.depth, ..Parser::new(text, Dialect::default()) }
    }
}

/// Includes the no-break spaces of web pages.
fn is_blank(letter: char) -> bool {
    letter.is_whitespace() && letter != '\n'
}

fn ends_word(letter: char) -> bool {
    letter.is_whitespace() || "|&;<>()".contains(letter)
}

fn invalid(message: String) -> SyntaxError {
    SyntaxError { message, is_incomplete: false }
}

fn near(token: &str) -> SyntaxError {
    invalid(format!("syntax error near unexpected token `{token}'"))
}

fn unclosed(closer: char) -> SyntaxError {
    SyntaxError { message: format!("unexpected EOF while looking for matching `{closer}'"), is_incomplete: true }
}
