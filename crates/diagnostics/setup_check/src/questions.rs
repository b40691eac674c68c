//! Generates a question for each piece of missing information that blocks a check. `logarium.toml` stores the answers.

use engine::InputError;
use engine::client::libraries::LIBRARIES;
use failures::{BlindSpot, Kind};
use import::origins::{Gap, Origin, Owner, Side, TOO_MANY_CONFIGS};

use crate::answers::effects::{Mismatch, Stale};
use crate::answers::inventory::Inventory;
use crate::answers::reading::Form;
use crate::answers::subject::{AnswerTarget, DEFAULTS, IGNORE, KAFKA_BUG, KEEP, NEVER, REMOVE};
use crate::answers::{Answers, Question};
use crate::distinct::distinct;
use crate::names::*;
use crate::rows;
use crate::setup::Setup;
use crate::table::Value;

/// Something that the user can settle in `logarium.toml`.
#[derive(Clone, Debug, PartialEq)]
pub enum OpenPoint {
    Stale(Stale),
    Gap(Gap),
    Value(Value),
    BlindSpot(BlindSpot),
    Absent(Side),
    /// The problem was found through the bug in Kafka, which the user may accept.
    KafkaBug,
}

/// Returns the questions for the user, without duplicates. If an answer no longer matches the files, the question is
/// whether to keep that answer.
pub fn ask(setup: &Setup, stale: &[Stale], points: &[(Kind, OpenPoint)]) -> Vec<Question> {
    if stale.is_empty() && points.is_empty() {
        return Vec::new();
    }
    let asker = Asker { setup, inventory: setup.inventory() };
    let mut questions = Vec::from_iter(stale.iter().map(|stale| asker.about_stale(stale)));
    for (kind, point) in points {
        let Some(question) = asker.about(point) else { continue };
        match questions.iter_mut().find(|known| known.subject == question.subject) {
            Some(known) if known.harms.contains(kind) => {}
            Some(known) => known.harms.push(*kind),
            None => questions.push(Question { harms: vec![*kind], ..question }),
        }
    }
    questions.sort_by_key(|question| matches!(question.subject, AnswerTarget::Missing(_)));
    questions
}

/// Returns the questions that the user has answered by editing the setup's values, with their answers.
fn settled_by_edits(setup: &Setup) -> Vec<(Question, String)> {
    let settled = |Value { owner, name, value, .. }: &Value| {
        let mut before = setup.clone();
        before.unset(owner, name);
        let unknown = before.value(owner, name).filter(|it| it.origin.is_unknown())?;
        let asker = Asker { setup: &before, inventory: before.inventory() };
        Some((asker.about_value(unknown, "The files do not contain this value."), value.clone()?))
    };
    setup.values().iter().filter(|it| setup.is_edited(&it.owner, &it.name)).filter_map(settled).collect()
}

impl Answers {
    /// Returns the text of `logarium.toml` as `--init` writes it, with missing questions and `read` lines added.
    pub fn with_questions(&self, setup: &Setup, questions: &[Question]) -> Result<Answers, InputError> {
        self.updated(&setup.inventory(), questions)
    }

    /// Adds an answer for each unknown value that has been set in the setup's table.
    pub fn with_edits_of(mut self, setup: &Setup) -> Result<Answers, InputError> {
        settled_by_edits(setup).iter().try_for_each(|(question, value)| self.answer(question, value))?;
        Ok(self)
    }
}

fn texts<'a>(words: impl IntoIterator<Item = &'a &'a str>) -> Vec<String> {
    words.into_iter().map(|word| (*word).to_owned()).collect()
}

struct Asker<'a> {
    setup: &'a Setup,
    inventory: Inventory,
}

impl Asker<'_> {
    fn question(&self, subject: AnswerTarget, text: impl Into<String>, help: impl Into<String>) -> Question {
        let owners = subject.address().map(|address| self.inventory.owners(address)).unwrap_or_default();
        Question {
            id: subject.id(),
            text: text.into(),
            help: help.into(),
            place: owners.first().and_then(|owner| self.inventory.place(owner)).cloned(),
            harms: Vec::new(),
            choices: texts(subject.words()),
            takes_text: subject.words().is_empty(),
            stale: None,
            reading: self.inventory.reading(&subject).unwrap_or_default(),
            subject,
        }
    }

    fn about(&self, point: &OpenPoint) -> Option<Question> {
        let cut_files = &self.setup.origins().cut_files;
        Some(match point {
            OpenPoint::Stale(stale) => self.about_stale(stale),
            OpenPoint::Gap(Gap { cannot_start: Some(owner), reason, .. }) => self.about_conflict(owner, reason),
            OpenPoint::Gap(gap @ Gap { file: Some(file), .. }) => {
                self.about_unread(self.inventory.subject_of(gap), file)
            }
            OpenPoint::Gap(Gap { id, reason, .. }) if id == TOO_MANY_CONFIGS && !cut_files.is_empty() => {
                let files = suggest::listed(&Vec::from_iter(cut_files.iter().map(String::as_str)));
                let help = "Otherwise, list large files that do not configure Kafka under `exclude`.";
                let text = format!("{reason} Can the rest of {files} be ignored?");
                self.question(self.inventory.limit(id), text, help)
            }
            OpenPoint::Gap(gap) => self.about_limit(self.inventory.subject_of(gap), &gap.reason),
            OpenPoint::BlindSpot(spot) => self.about_limit(self.inventory.limit(&spot.id), &spot.reason),
            OpenPoint::Value(value) => self.about_unknown(value)?,
            OpenPoint::Absent(side) => {
                // The question about the unread file comes first, because the client may be in that file.
                if self.setup.origins().gaps.iter().any(|gap| gap.file.is_some() && gap.sides.contains(side)) {
                    return None;
                }
                let client = if *side == Side::Producer { "producer" } else { "consumer group" };
                let help = "Answer \"no\" if there is none. If you answer \"yes\", you will be asked for the \
                            client's library and configs.";
                self.question(
                    AnswerTarget::Missing(*side),
                    format!("No {client} was found. Is there one to check?"),
                    help,
                )
            }
            OpenPoint::KafkaBug => {
                let text =
                    format!("A bug in Kafka ({KAFKA_BUG}) can affect your transactions. Do you accept this risk?");
                let help = "If a partition has no leader when a transaction ends, Kafka 4.3.1 does not write the \
                            marker to it. If you answer \"accept\", a problem that occurs only through this bug \
                            is still listed, but does not count as found.";
                self.question(AnswerTarget::KafkaBug, text, help)
            }
        })
    }

    fn about_limit(&self, subject: AnswerTarget, reason: &str) -> Question {
        let help = "If you answer \"ignore\", the results cover only what was searched.";
        self.question(subject, format!("{reason} Can this be ignored?"), help)
    }

    /// Describes a client or topic, such as "the producer in producer.go:40".
    fn name(&self, owner: &Owner) -> String {
        let address = self.inventory.address(owner);
        let is_unnamed =
            owner.side() != Side::Cluster || self.setup.origins().unnamed_topics.contains_key(owner.name());
        match self.inventory.place(owner).filter(|_| is_unnamed) {
            Some(place) => format!("the {} in {place}", address.role()),
            None => address.to_string(),
        }
    }

    fn about_unknown(&self, value @ Value { owner, origin, .. }: &Value) -> Option<Question> {
        let origins = self.setup.origins();
        if origins.gaps.iter().any(|gap| gap.cannot_start.as_ref() == Some(owner)) {
            return None;
        }
        let cause = match origin {
            Origin::Unknown { cause, place: Some(place) } => {
                format!("Logarium cannot determine the value in {place} ({cause}).")
            }
            Origin::Unknown { cause, place: None } => format!("Logarium cannot determine the value ({cause})."),
            _ => "The files do not contain this value.".to_owned(),
        };
        if origins.depends_on_profile(origin) {
            let help = format!("{cause} Separate several profiles with commas.");
            let question = self.question(AnswerTarget::Profiles, "Which profile is active in production?", help);
            return Some(Question { choices: origins.profiles.clone(), place: origin.place().cloned(), ..question });
        }
        let hides = |owner: &&Owner| origins.declaration(owner).is_some_and(|it| it.unseen.as_ref() == Some(origin));
        Some(match [owner, &Owner::Cluster].into_iter().find(hides) {
            Some(owner) => self.about_configs(owner, origin, &cause),
            None => self.about_value(value, &cause),
        })
    }

    fn about_value(&self, Value { owner, name, .. }: &Value, cause: &str) -> Question {
        let who = self.name(owner);
        let (text, advice) = match name.as_str() {
            LIBRARY => (format!("Which library does {who} use?"), " For a wrapper, name the library that it wraps."),
            LIBRARY_VERSION => (
                format!("Which version of its library does {who} use?"),
                " Enter a version such as \"2.8.1\". For a framework or wrapper, enter the version of the Kafka \
                 client that it uses.",
            ),
            COMMIT => (
                format!("Does {who} commit a record before or after it has been processed?"),
                " Answer \"before\" if a commit can overtake unfinished work, such as work in another thread. A \
                 consumer that never commits is checked like one that commits afterwards.",
            ),
            REPUBLISHES => (
                format!("Does {who} produce output records from the records that it reads, without a transaction?"),
                "",
            ),
            _ => (format!("What is `{name}` for {who} in production?"), ""),
        };
        let choices = match name.as_str() {
            LIBRARY_VERSION => texts(&["newest"]),
            COMMIT => texts(&["after", "before", NEVER]),
            LIBRARY => texts(LIBRARIES.iter().map(|library| &library.id)),
            _ => texts(rows::find(owner, name).into_iter().flat_map(|row| row.samples)),
        };
        let subject = AnswerTarget::Value(self.inventory.address(owner), name.clone());
        let takes_text = ![LIBRARY, ACKS, COMMIT].contains(&name.as_str()) && !choices.iter().any(|it| it == "true");
        Question { choices, takes_text, ..self.question(subject, text, format!("{cause}{advice}")) }
    }

    fn about_configs(&self, owner: &Owner, unseen: &Origin, cause: &str) -> Question {
        let hidden = self.setup.unknowns.iter().filter(|it| it.origin == *unseen && it.owner.side() == owner.side());
        let example = match owner.side() {
            Side::Producer => "acks=all retries=5",
            Side::Cluster => "replication.factor=3 min.insync.replicas=2",
            Side::Consumer => "auto.offset.reset=earliest enable.auto.commit=false",
        };
        let help = format!(
            "{cause} These configs affect the result: {}. List the configs that are set, as in \"{example}\". All \
             other configs keep their defaults.",
            units::list(distinct(hidden.map(|it| &it.name)))
        );
        let text = format!("Which configs does {} set? Use the Java config names.", self.name(owner));
        Question {
            choices: texts(&[DEFAULTS]),
            ..self.question(AnswerTarget::Configs(self.inventory.address(owner)), text, help)
        }
    }

    fn about_conflict(&self, owner: &Owner, reason: &str) -> Question {
        let text = format!("{reason} Which configs does {} really have?", self.name(owner));
        let help = "Fix the code, or list the correct configs as NAME=VALUE pairs. Use the Java config names.";
        self.question(AnswerTarget::Configs(self.inventory.address(owner)), text, help)
    }

    fn about_unread(&self, subject: AnswerTarget, file: &str) -> Question {
        let gaps = self.inventory.gaps(&subject);
        let sides = distinct(gaps.iter().flat_map(|gap| gap.sides.iter().copied()));
        let mut help = distinct(gaps.iter().map(|gap| gap.reason.as_str())).join(" ");
        if sides.contains(&Side::Cluster) {
            help += " If the file configures production brokers or topics, first enter those values under [cluster].";
        }
        let place = Some(self.inventory.place_of_unread(file));
        if sides == [Side::Cluster] {
            let text = format!(
                "{file} may configure brokers or topics. Can it be ignored after you copy its values to \
                     [cluster]?"
            );
            return Question { place, choices: texts(&[IGNORE]), ..self.question(subject, text, help) };
        }
        help += " If the file contains a client, you will be asked for its library and configs. Answer \"ignore\" if the \
             file is not deployed, or if your other answers already include its configs.";
        Question {
            place,
            ..self.question(subject, format!("Does {file} have a producer or consumer that was not read?"), help)
        }
    }

    fn about_stale(&self, Stale { subject, line, mismatch }: &Stale) -> Question {
        let reading = self.inventory.reading(subject).unwrap_or_default();
        let now = Form::Current.without_checksum(&reading);
        let earlier = self.inventory.reading_in(Form::Earlier, subject).unwrap_or_default();
        let change = |then: &str| match subject {
            _ if then != now && then != Form::Earlier.without_checksum(&earlier) => {
                format!("Logarium previously found \"{then}\", but now finds \"{now}\"")
            }
            AnswerTarget::Unread(_) => "its Kafka code, or a value that it uses, has changed".to_owned(),
            _ => "the code or config that it describes has changed".to_owned(),
        };
        let (problem, help) = match mismatch {
            Mismatch::Changed(then) => (
                format!(
                    "is stale: {}. Is the answer still correct?",
                    change(Form::Current.without_checksum(Form::Earlier.without_checksum(then)))
                ),
                "To keep the answer, delete its `read` line and run --init. Otherwise remove the answer.".to_owned(),
            ),
            Mismatch::Unrecorded => (
                format!("has no `read` line. Logarium found \"{now}\" when it read your files. Is the answer correct?"),
                "To keep the answer, run --init, which adds its `read` line.".to_owned(),
            ),
            Mismatch::Unmatched => (
                "is stale: it matches nothing. Can it be removed?".to_owned(),
                format!("Remove it, or correct it if something was renamed.{}", self.alternatives(subject)),
            ),
        };
        let choices = texts(if *mismatch == Mismatch::Unmatched { &[REMOVE][..] } else { &[KEEP, REMOVE] });
        let text = format!("The answer about {subject} in {}:{line} {problem}", Answers::FILE_NAME);
        Question { stale: Some(*line), choices, takes_text: false, ..self.question(subject.clone(), text, help) }
    }

    /// Returns a sentence that lists the valid names, for an answer that refers to an unknown client or topic.
    fn alternatives(&self, subject: &AnswerTarget) -> String {
        let Some(wanted) = subject.address() else { return String::new() };
        let addresses = distinct(self.setup.owners().iter().map(|owner| self.inventory.address(owner)));
        let names = Vec::from_iter(addresses.iter().filter(|it| it.role() == wanted.role()).map(|it| it.0.name()));
        if names.is_empty() {
            String::new()
        } else {
            format!(" The {}s are: {}.", wanted.role(), suggest::listed(&names))
        }
    }
}
