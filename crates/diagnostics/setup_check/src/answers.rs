//! Handles `logarium.toml`, in which users supply values that cannot be read from their files. See
//! `docs/reference/answers.md`.
//!
//! Each answer has a `subject`, such as a client's config. The answer's `read` line records what the user's files
//! contained at the time. `resolve` compares that line with the current files, and applies only the answers that still
//! match. Edits modify the text in place, so that comments are preserved.

pub(crate) mod earlier;
pub(crate) mod effects;
pub(crate) mod inventory;
mod parse;
mod question;
pub(crate) mod reading;
pub(crate) mod resolve;
pub(crate) mod subject;
mod write;

use std::ops::Range;

use engine::InputError;
use import::Files;
use import::repository::{self, Pattern};

use crate::names::{COMMIT, COMMIT_STYLE, OFFSET_STORE};
use effects::Outdated;
use inventory::Inventory;
pub use question::Question;
use subject::{AnswerTarget, KEEP, REMOVE, YES};

const READ: &str = "read";
const REASON: &str = "reason";
const VALUE: &str = "value";

/// A key with its value.
#[derive(Clone, Debug, PartialEq)]
struct Field {
    name: String,
    value: String,
    line: usize,
    /// The byte range of the value in the file.
    span: Range<usize>,
}

/// One table of the file.
#[derive(Clone, Debug, PartialEq)]
struct Answer {
    subject: AnswerTarget,
    line: usize,
    /// The byte range from the table's header to its last value.
    span: Range<usize>,
    /// The id of a limit.
    reason: Option<Field>,
    read: Option<Field>,
    value: Option<Field>,
    /// The setup values that this answer sets.
    settings: Vec<Field>,
}

impl Answer {
    fn word(&self) -> &str {
        self.value.as_ref().map_or("", |field| &field.value)
    }

    /// Whether the answer states that a consumer commits a record only after it has been processed.
    fn commits_after(&self) -> bool {
        let is_timing = |name: &str| [COMMIT, COMMIT_STYLE, OFFSET_STORE].contains(&name);
        self.settings.iter().any(|field| is_timing(&field.name) && ["after", "store"].contains(&&*field.value))
    }

    fn is_open(&self) -> bool {
        self.word().is_empty() && self.settings.is_empty()
    }
}

/// A valid `logarium.toml`, and the folder that its paths are relative to.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answers {
    text: String,
    /// The folder's path. It is either empty or ends with a slash.
    folder: String,
    excluded: Vec<Pattern>,
    list: Vec<Answer>,
}

impl Answers {
    pub const FILE_NAME: &str = repository::ANSWERS_FILE;

    pub fn parse(text: &str) -> Result<Answers, InputError> {
        import::file::check_size(text.len())?;
        parse::file(&course::text_file::with_line_feeds(text))
    }

    /// Removes the answers file from `all` and parses it. A folder without that file results in empty answers.
    pub fn take(all: &mut Files) -> Result<Option<Answers>, InputError> {
        let mut files = all.take_answers();
        if files.len() > 1 {
            let paths = units::list(files.iter().map(|(folder, _)| format!("{folder}{}", Answers::FILE_NAME)));
            let error = InputError::new(
                "answers.several",
                format!("A check can use only one answers file, but there are several: {paths}."),
            );
            return Err(error.hint("Check each folder on its own."));
        }
        let Some((folder, text)) = files.pop() else { return Ok(None) };
        let answers = Answers::parse(text.strip_suffix('\n').unwrap_or(&text))?.in_folder(&folder);

        Ok(Some(answers))
    }

    /// Replaces these answers with `next`, which comes from newly added files, unless `next` is empty.
    #[must_use]
    pub fn followed_by(self, next: Answers) -> Answers {
        let keeps_folder = next.folder.is_empty() || next.is_empty() && !self.folder.is_empty();
        let folder = if keeps_folder { self.folder.clone() } else { next.folder.clone() };
        if next.is_empty() { self.in_folder(&folder) } else { next.in_folder(&folder) }
    }

    /// Parses `text` as new answers for the same folder.
    pub fn with_text(&self, text: &str) -> Result<Answers, InputError> {
        Ok(Answers::parse(text)?.in_folder(&self.folder))
    }

    #[must_use]
    pub fn in_folder(self, folder: &str) -> Answers {
        Answers { folder: folder.to_owned(), ..self }
    }

    pub fn folder(&self) -> &str {
        &self.folder
    }

    pub fn is_empty(&self) -> bool {
        self.text.trim().is_empty()
    }

    pub fn to_text(&self) -> String {
        self.text.clone()
    }

    /// Joins the files into one text, omitting the files that the answers exclude.
    pub fn leave_out(&self, files: Files) -> String {
        files.excluding(&self.folder, &self.excluded).joined()
    }

    /// Returns the Spring or Quarkus profiles that run in production, if an answer names them.
    pub fn profiles(&self) -> Vec<String> {
        let names = self.find(&AnswerTarget::Profiles).map_or("", Answer::word).split([',', ' ']);
        names.filter(|name| !name.is_empty()).map(str::to_owned).collect()
    }

    /// Whether the answers add a client that does not come from any file.
    pub(crate) fn adds_clients(&self) -> bool {
        self.list.iter().any(|answer| {
            matches!(
                (&answer.subject, answer.word()),
                (AnswerTarget::Described(_), _) | (AnswerTarget::Missing(_), YES)
            )
        })
    }

    /// Returns the line number of the answer that lists the production profiles.
    pub(crate) fn line_of_profiles(&self) -> Option<usize> {
        self.find(&AnswerTarget::Profiles).map(|answer| answer.line)
    }

    /// Sets the answer to a question. An empty value clears the answer. If this fails, nothing is changed.
    pub fn answer(&mut self, question: &Question, value: &str) -> Result<(), InputError> {
        let (subject, value) = (&question.subject, value.trim());
        let asked = self.with_question(question)?;
        *self = match (question.stale, value) {
            (Some(_), REMOVE) => asked.rewritten(subject, write::without)?,
            (Some(_), KEEP) => asked.with_field(subject, READ, &question.reading)?,
            _ => asked.with_field(subject, READ, &question.reading)?.with_field(subject, VALUE, value)?,
        };
        Ok(())
    }

    /// Adds missing questions to the file. It also writes a `read` line for each unanswered question and each new
    /// answer. Stale answers are not changed.
    pub(crate) fn updated(&self, inventory: &Inventory, questions: &[Question]) -> Result<Answers, InputError> {
        let mut answers = self.clone();
        if self.is_empty() {
            answers =
                self.with_text(&write::template(&inventory.reading(&AnswerTarget::Cluster).unwrap_or_default()))?;
        }
        for Answer { subject, .. } in self.list.iter().filter(|answer| answer.read.is_none() || answer.is_open()) {
            if let Some(reading) = inventory.reading(subject) {
                answers = answers.with_field(subject, READ, &reading)?;
            }
        }
        questions.iter().try_fold(answers, |answers, question| answers.with_question(question))
    }

    /// Replaces the sentence in each outdated answer about a limit by the limit's id. This loses no information, so
    /// `--init` does it unasked.
    pub fn with_limit_ids(&self, outdated: &[Outdated]) -> Result<Answers, InputError> {
        let mut answers = self.clone();
        for Outdated { subject, renewed, .. } in outdated {
            let AnswerTarget::Limit(id) = renewed else { continue };
            // A file may have only one answer about a subject.
            answers = answers.rewritten(renewed, write::without)?.with_field(subject, REASON, id)?;
        }
        Ok(answers)
    }

    /// Records the outdated answers again, so that they describe the files as they are now.
    pub(crate) fn renewed(&self, inventory: &Inventory, outdated: &[Outdated]) -> Result<Answers, InputError> {
        let mut answers = self.with_limit_ids(outdated)?;
        for Outdated { subject, .. } in outdated {
            if let Some(reading) = inventory.reading(subject) {
                answers = answers.with_field(subject, READ, &reading)?;
            }
        }
        Ok(answers)
    }

    fn find(&self, subject: &AnswerTarget) -> Option<&Answer> {
        self.list.iter().find(|answer| answer.subject == *subject)
    }

    fn with_question(&self, question: &Question) -> Result<Answers, InputError> {
        if self.find(&question.subject).is_some() || question.stale.is_some() {
            return Ok(self.clone());
        }
        let start = if self.is_empty() { write::template("") } else { self.text.clone() };
        self.with_text(&format!("{}\n\n{}", start.trim_end(), write::question(question, &self.folder)))
    }

    fn with_field(&self, subject: &AnswerTarget, name: &str, value: &str) -> Result<Answers, InputError> {
        if name == READ && !subject.has_reading() {
            return Ok(self.clone());
        }
        self.rewritten(subject, |text, answer| write::with_field(text, answer, name, value))
    }

    fn rewritten(&self, subject: &AnswerTarget, edit: impl Fn(&str, &Answer) -> String) -> Result<Answers, InputError> {
        self.find(subject).map_or_else(|| Ok(self.clone()), |answer| self.with_text(&edit(&self.text, answer)))
    }
}

/// Creates an error that refers to a line of the answers file.
pub(crate) fn invalid(line: usize, message: impl std::fmt::Display) -> InputError {
    InputError::new("answers.invalid", format!("{}:{line}: {message}", Answers::FILE_NAME))
}
