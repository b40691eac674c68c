//! Parses and validates `logarium.toml`. An unknown key causes an error with its line number.

use std::ops::Range;

use engine::InputError;
use import::origins::{Owner, Side};
use import::repository::Pattern;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

use super::subject::{Address, AnswerTarget, CONSUMER, DEFAULTS, NEVER, PRODUCER};
use super::{Answer, Answers, Field, READ, REASON, VALUE, invalid};
use crate::names::{COMMIT, LIBRARY};
use crate::{rows, table};

const VERSION: &str = "1";
/// The maximum number of items in a list, such as the list of answers.
const ITEMS_MAX: usize = 2_000;
const KEYS: [&str; 7] = ["version", "exclude", "include", "cluster", PRODUCER, CONSUMER, "answer"];
const ANSWER_KEYS: [&str; 8] = ["about", PRODUCER, CONSUMER, "topic", "file", REASON, READ, VALUE];

type Item<'a> = Spanned<DeValue<'a>>;

pub(super) fn file(text: &str) -> Result<Answers, InputError> {
    let parser = Parser { text, line_ends: text.match_indices('\n').map(|(at, _)| at).collect() };
    let root = DeTable::parse(text).map_err(|error| {
        invalid(parser.line(error.span().unwrap_or_default()), format!("This is not valid TOML: {}.", error.message()))
    })?;
    if let Some(item) = root.get_ref().get("version")
        && parser.field("version", item)?.value != VERSION
    {
        let error = invalid(
            parser.line(item.span()),
            format!("This release of Logarium reads only version {VERSION} of the file."),
        );
        return Err(error.hint("Update Logarium."));
    }
    let mut answers = Answers { text: text.to_owned(), ..Answers::default() };
    for (key, item) in root.get_ref() {
        match key.get_ref().as_ref() {
            "version" => {}
            "exclude" => answers.excluded = parser.patterns("exclude", item)?,
            // Only validate these patterns. They were already applied when the files were selected.
            "include" => _ = parser.patterns("include", item)?,
            "cluster" => answers.list.push(parser.table("cluster", "[cluster]", item)?),
            kind @ (PRODUCER | CONSUMER | "answer") => {
                let header = format!("[[{kind}]]");
                for table in parser.list(item, &header)? {
                    answers.list.push(parser.table(kind, &header, table)?);
                }
            }
            other => check_name(other, parser.line(key.span()), &KEYS)?,
        }
    }
    answers.list.sort_by_key(|answer| answer.line);
    for Answer { subject, line, .. } in &answers.list {
        if let Some(first) = answers.find(subject).filter(|first| first.line != *line) {
            return Err(invalid(*line, format!("Line {} already has an answer about {subject}.", first.line)));
        }
    }
    Ok(answers)
}

struct Parser<'a> {
    text: &'a str,
    line_ends: Vec<usize>,
}

impl Parser<'_> {
    fn line(&self, span: Range<usize>) -> usize {
        self.line_ends.partition_point(|end| *end < span.start) + 1
    }

    fn list<'a>(&self, item: &'a Item<'a>, example: &str) -> Result<&'a [Item<'a>], InputError> {
        match item.get_ref().as_array() {
            Some(list) if list.len() <= ITEMS_MAX => Ok(list),
            Some(_) => Err(invalid(self.line(item.span()), format!("A list is limited to {ITEMS_MAX} items."))),
            None => Err(invalid(self.line(item.span()), format!("Write this as {example}."))),
        }
    }

    fn patterns(&self, key: &str, item: &Item<'_>) -> Result<Vec<Pattern>, InputError> {
        let pattern = |item: &Item<'_>| {
            let line = self.line(item.span());
            let glob = item.get_ref().as_str().ok_or_else(|| invalid(line, "A pattern must be in quotes."))?;
            Pattern::parse(glob).map_err(|error| invalid(line, error.message).hint(error.hint))
        };
        self.list(item, &format!("{key} = [\"PATTERN\"]"))?.iter().map(pattern).collect()
    }

    fn field(&self, name: &str, item: &Item<'_>) -> Result<Field, InputError> {
        let line = self.line(item.span());
        let value = match item.get_ref() {
            DeValue::String(text) => text.trim().to_owned(),
            DeValue::Integer(number) => number.to_string(),
            DeValue::Float(number) => number.to_string(),
            DeValue::Boolean(flag) => flag.to_string(),
            _ if KEYS.contains(&name) => {
                return Err(invalid(line, format!("The list `{name}` must come before the first table.")));
            }
            _ => return Err(invalid(line, format!("`{name}` must be a string, a number, true or false."))),
        };
        Ok(Field { name: name.to_owned(), value, line, span: item.span() })
    }

    /// Returns a table's keys and values. It flattens the nested tables that TOML creates for keys with dots.
    fn fields(&self, prefix: &str, table: &DeTable<'_>) -> Result<Vec<Field>, InputError> {
        let mut fields = Vec::new();
        for (key, item) in table {
            let name = format!("{prefix}{}", key.get_ref());
            match item.get_ref().as_table().filter(|inner| !inner.is_empty()) {
                Some(inner) => fields.extend(self.fields(&format!("{name}."), inner)?),
                None => fields.push(self.field(&name, item)?),
            }
        }
        Ok(fields)
    }

    fn table(&self, kind: &str, header: &str, item: &Item<'_>) -> Result<Answer, InputError> {
        let line = self.line(item.span());
        let has_header = self.text.get(item.span()).is_some_and(|text| text.starts_with('['));
        let table = item.get_ref().as_table().filter(|_| has_header);
        let mut fields = self.fields("", table.ok_or_else(|| invalid(line, format!("Write this as {header}.")))?)?;
        let span = item.span().start..fields.iter().map(|field| field.span.end).fold(item.span().end, usize::max);
        let reason = fields.iter().find(|field| field.name == REASON).cloned();
        let (subject, value) = match kind {
            "cluster" => (AnswerTarget::Cluster, None),
            PRODUCER => (described(Side::Producer, line, &mut fields)?, None),
            CONSUMER => (described(Side::Consumer, line, &mut fields)?, None),
            _ => (subject(line, &mut fields)?, take(&mut fields, VALUE)),
        };
        let read = if subject.has_reading() { take(&mut fields, READ) } else { None };
        if let Some(extra) = fields.first().filter(|_| kind == "answer") {
            return Err(invalid(extra.line, format!("An answer about {subject} does not accept `{}`.", extra.name)));
        }
        if let Some(value) = value.as_ref().filter(|field| !field.value.is_empty()) {
            fields = settings(&subject, value)?;
        }
        fields.iter_mut().try_for_each(|field| check_setting(&subject, field))?;
        Ok(Answer { subject, line, span, reason, read, value, settings: fields })
    }
}

fn take(fields: &mut Vec<Field>, name: &str) -> Option<Field> {
    fields.iter().position(|field| field.name == name).map(|index| fields.remove(index))
}

fn check_name(name: &str, line: usize, known: &[&str]) -> Result<(), InputError> {
    if known.contains(&name) {
        return Ok(());
    }
    Err(invalid(line, format!("`{name}` is not a valid key here."))
        .hint(suggest::full_hint(name, known.iter().copied())))
}

/// Validates a setting, and normalizes the case and punctuation of its name.
fn check_setting(subject: &AnswerTarget, Field { name, value, line, .. }: &mut Field) -> Result<(), InputError> {
    let owners = match subject.address() {
        None | Some(Address(Owner::Cluster)) => vec![Owner::Cluster, Owner::Topic(String::new())],
        Some(Address(owner)) => vec![owner.clone()],
    };
    if !(owners[0].side() == Side::Consumer && table::is_of_pipeline(name)) {
        let known = || owners.iter().flat_map(rows::of).map(|row| row.name);
        let letters = |name: &str| name.replace(['.', '_', '-'], "").to_lowercase();
        let Some(meant) = known().find(|it| letters(it) == letters(name)) else {
            let error =
                invalid(*line, format!("`{name}` is not a valid key here. Use the config names of the Java client."));
            return Err(error.hint(suggest::full_hint(name, known())));
        };
        meant.clone_into(name);
    }
    match value.is_empty() {
        true => Err(invalid(*line, format!("`{name}` needs a value."))),
        false if secrets::is_secret(name, value) => Err(invalid(*line, format!("`{name}` seems to contain a secret."))),
        false => Ok(()),
    }
}

fn described(side: Side, line: usize, fields: &mut Vec<Field>) -> Result<AnswerTarget, InputError> {
    let name = take(fields, "name").filter(|it| !it.value.is_empty() && fields.iter().any(|it| it.name == LIBRARY));
    let name = name.ok_or_else(|| invalid(line, "A client needs a `name` and a `library`."))?;
    Ok(AnswerTarget::Described(Address::of_client(side, name.value)))
}

/// Removes and parses the keys that identify the subject of an `[[answer]]` table.
fn subject(line: usize, fields: &mut Vec<Field>) -> Result<AnswerTarget, InputError> {
    fields.iter().try_for_each(|field| check_name(&field.name, field.line, &ANSWER_KEYS))?;
    let about = take(fields, "about").ok_or_else(|| invalid(line, "An answer needs the key `about`."))?;
    let mut selected = |key| take(fields, key).map(|field| field.value);
    let owner = selected(PRODUCER).map(Owner::Producer).or_else(|| selected(CONSUMER).map(Owner::Consumer));
    let mut candidates = if let Some(owner) = owner.or_else(|| selected("topic").map(Owner::Topic)) {
        subjects_of(&Address(owner), &about.value)
    } else if let Some(only) =
        selected("file").map(AnswerTarget::Unread).or_else(|| selected(REASON).map(AnswerTarget::Limit))
    {
        vec![only]
    } else {
        let general = Side::CLIENTS
            .map(AnswerTarget::Missing)
            .into_iter()
            .chain([AnswerTarget::Profiles, AnswerTarget::KafkaBug]);
        general.chain(subjects_of(&Address(Owner::Cluster), &about.value)).collect()
    };
    check_name(&about.value, about.line, &Vec::from_iter(candidates.iter().map(AnswerTarget::about)))?;
    candidates.retain(|subject| subject.about() == about.value);
    Ok(candidates.remove(0))
}

fn subjects_of(address: &Address, about: &str) -> Vec<AnswerTarget> {
    let names = rows::of(&address.0).map(|row| row.name).chain(table::is_of_pipeline(about).then_some(about));
    let values = names.map(|name| AnswerTarget::Value(address.clone(), name.to_owned()));
    let client = (address.0.side() != Side::Cluster).then(|| AnswerTarget::Client(address.clone()));
    values.chain([AnswerTarget::Configs(address.clone())]).chain(client).collect()
}

/// Validates the `value` of an answer, and returns the settings that the answer specifies.
fn settings(subject: &AnswerTarget, value: &Field) -> Result<Vec<Field>, InputError> {
    let setting = |name: &str, text: &str| Field { name: name.to_owned(), value: text.to_owned(), ..value.clone() };
    let refuse = |expected: &str| invalid(value.line, format!("The answer about {subject} must be {expected}."));
    match subject {
        // A consumer that never commits, like one that commits late, repeats records and skips none by a commit.
        AnswerTarget::Value(_, name) if name == COMMIT && value.value == NEVER => Ok(vec![setting(name, "after")]),
        AnswerTarget::Value(_, name) => Ok(vec![setting(name, &value.value)]),
        AnswerTarget::Configs(_) if value.value != DEFAULTS => {
            let pairs = value.value.split_whitespace().map(|pair| pair.trim_end_matches(',').split_once('='));
            let fields: Option<_> = pairs.map(|pair| pair.map(|(name, text)| setting(name, text))).collect();
            fields.ok_or_else(|| refuse("\"defaults\", or NAME=VALUE pairs with spaces between them"))
        }
        _ if subject.words().is_empty() || subject.words().contains(&value.value.as_str()) => Ok(Vec::new()),
        _ => Err(refuse(&units::alternatives(subject.words()))),
    }
}
