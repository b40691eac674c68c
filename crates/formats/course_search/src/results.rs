//! Builds the indexes from the site's files, and lists the results of a query.

use std::collections::HashMap;

use serde::Deserialize;

use crate::entry::{Entry, Target};
use crate::index::{Index, Match, Passage};
use crate::spellings::Spellings;
use crate::vocabulary::{Term, Vocabulary};
use crate::words;

/// The files of the site whose texts [`Search::new`] takes.
pub const FILES: [&str; 3] = ["search/entries.json", "search/symptoms.toml", "search/vocabulary.toml"];

/// Only this many characters of a query are read. The cause of a long stack trace is at its end.
const QUERY_MAX: usize = 50_000;
/// A query with more words was pasted, so its unknown words are names and not typos.
const TYPED_WORDS_MAX: usize = 6;
const LESSONS_MAX: usize = 8;
const DEFINITIONS_MAX: usize = 4;
const DOCS_MAX: usize = 3;
/// This many lessons come before the definitions that the query does not name exactly.
const LEADING_LESSONS: usize = 3;
/// A result needs this share of the best score.
const SHARE_MIN: f32 = 0.2;

/// The weights of passages. Titles of lessons, symptoms and known log messages have 1.
const HEADING: f32 = 0.5;
const RUN_ERROR: f32 = 0.4;
const PROSE: f32 = 0.2;

/// A lesson's table in `search/symptoms.toml`. Each line of a text is one phrase.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Symptoms {
    /// Related words, for symptoms that no phrase foresees.
    #[serde(default)]
    words: String,
    symptoms: String,
    #[serde(default)]
    logs: String,
}

/// The search index.
pub struct Search {
    entries: Vec<Entry>,
    vocabulary: Vocabulary,
    spellings: Spellings,
    /// Each document is a lesson with its steps.
    lessons: Index,
    /// The entry of each of those documents.
    lesson_entries: Vec<usize>,
    /// Each document is a glossary term, a config or a tool.
    definitions: Index,
    /// Each document is a page of the manual with its sections.
    manual: Index,
    /// The entries that a whole query names: steps by their `finds`, and all others by their title.
    named: HashMap<String, Vec<usize>>,
}

impl Search {
    /// Takes the texts of [`FILES`]. Among the entries, the steps of a lesson follow it.
    ///
    /// # Errors
    /// Says which file is damaged.
    pub fn new(files: [&str; 3]) -> Result<Search, String> {
        Search::with_manual(files, Vec::new())
    }

    /// Like [`Search::new`], but also searches the entries that [`Entry::of_docs`] has returned.
    ///
    /// # Errors
    /// Says which file is damaged.
    pub fn with_manual([entries, symptoms, vocabulary]: [&str; 3], manual: Vec<Entry>) -> Result<Search, String> {
        let damaged = |file: usize, error: &dyn std::fmt::Display| format!("{} cannot be read: {error}", FILES[file]);
        let mut entries: Vec<Entry> = serde_json::from_str(entries).map_err(|error| damaged(0, &error))?;
        entries.extend(manual);
        let symptoms: HashMap<String, Symptoms> = toml::from_str(symptoms).map_err(|error| damaged(1, &error))?;
        let vocabulary = Vocabulary::new(&toml::from_str(vocabulary).map_err(|error| damaged(2, &error))?);
        let (mut spellings, mut named) = (Spellings::default(), HashMap::<_, Vec<_>>::new());
        let (mut lessons, mut lesson_entries, mut definitions) = (Vec::new(), Vec::new(), Vec::<Passage>::new());
        let mut manual = Vec::<Passage>::new();
        for (id, entry) in entries.iter().enumerate() {
            let mut texts = Vec::from_iter(texts(entry).into_iter().map(|(text, weight)| (Some(id), text, weight)));
            if let Target::Lesson(slug) = &entry.target {
                lesson_entries.push(id);
                let known = symptoms
                    .get(slug)
                    .into_iter()
                    .flat_map(|known| known.symptoms.lines().chain(known.logs.lines()).chain([&*known.words]));
                texts.extend(known.map(|line| (None, line, 1.0)));
            }
            let (passages, starts_document) = match entry.target {
                Target::Step(..) if lessons.is_empty() => return Err(damaged(0, &"a step comes before its lesson")),
                Target::Lesson(_) => (&mut lessons, true),
                Target::Step(..) => (&mut lessons, false),
                Target::Docs(_, ref section) => (&mut manual, section.is_none()),
                Target::Term(_) | Target::Config | Target::Tool(_) => (&mut definitions, true),
            };
            let document = passages.last().map_or(0, |last| last.document + usize::from(starts_document));
            for (entry, text, weight) in texts {
                let names = words::split(text);
                spellings.add(&names);
                passages.push(Passage { document, entry, weight, terms: vocabulary.terms(&names) });
            }
            let is_named_by_title = !matches!(entry.target, Target::Step(..) | Target::Docs(..));
            // "In-sync replicas (ISR)" has two names.
            let titles = entry.title.split('(').chain([&*entry.title]).filter(|_| is_named_by_title);
            for name in titles.chain(entry.finds.iter().map(String::as_str)) {
                named.entry(words::split(name).concat().concat()).or_default().push(id);
            }
        }
        let [lessons, definitions, manual] = [lessons, definitions, manual].map(Index::new);
        Ok(Search { entries, vocabulary, spellings, lessons, lesson_entries, definitions, manual, named })
    }

    /// The results, best first. A lesson appears once, as its step that fits best.
    pub fn find(&self, query: &str) -> Vec<&Entry> {
        let names = self.read(query);
        let terms = self.vocabulary.terms(&names);
        if terms.is_empty() {
            // Every word of "what is Kafka" is too common to rank by, but one of them still names entries.
            let named = names.iter().filter_map(|name| self.named.get(&name.concat())).flatten();
            return distinct(named.map(|id| &self.entries[*id]).collect(), LESSONS_MAX);
        }
        let named = self.named.get(&names.concat().concat()).into_iter().flatten().map(|id| &self.entries[*id]);
        let (mut lessons, mut definitions): (Vec<_>, Vec<_>) = named.partition(|entry| entry.target.lesson().is_some());
        let is_defined = !definitions.is_empty();
        let is_named = is_defined || !lessons.is_empty();
        let ranked_lessons = self.lessons.rank(&terms);
        let lesson_score = ranked_lessons.first().map_or(0.0, |found| found.score);
        lessons.extend(best(ranked_lessons).map(|found| self.place(&found, &names)));
        let others = best(self.definitions.rank(&terms)).filter_map(|found| found.passages.first()?.0);
        definitions.extend(others.map(|id| &self.entries[id]));

        let mut results = distinct(lessons, LESSONS_MAX);
        let mut definitions = distinct(definitions, DEFINITIONS_MAX).into_iter();
        if is_defined && let Some(definition) = definitions.next() {
            let is_taught = !results.is_empty() && terms.iter().all(|term| self.lessons.has(term));
            results.insert(usize::from(is_taught), definition);
        }
        let rest = results.split_off(results.len().min(LEADING_LESSONS + usize::from(is_defined)));

        let [mut better, mut worse] = self.find_docs(&terms, names.len() == 1, lesson_score);
        if is_named {
            worse.splice(..0, better.drain(..));
        }
        better.into_iter().chain(results).chain(definitions).chain(worse).chain(rest).collect()
    }

    /// Returns the sections of the manual that match better than the best lesson, and those that match worse.
    fn find_docs(&self, terms: &[Term], is_one_name: bool, lesson_score: f32) -> [Vec<&Entry>; 2] {
        // For a name that only the manual has, such as `known_partitions`, matches of its single words do not count.
        let is_only_in_manual = |term| self.manual.has(term) && !self.lessons.has(term) && !self.definitions.has(term);
        let (terms, lesson_score) = match terms {
            [name @ Term::Name(_), ..] if is_one_name && is_only_in_manual(name) => (&terms[..1], 0.0),
            _ => (terms, lesson_score),
        };
        let pages = best(self.manual.rank(terms)).filter(|found| found.score >= lesson_score * SHARE_MIN);
        let (better, worse): (Vec<_>, Vec<_>) = pages.take(DOCS_MAX).partition(|found| found.score > lesson_score);
        let best_section = |found: Match| Some(&self.entries[found.passages.first()?.0?]);
        [better, worse].map(|pages| pages.into_iter().filter_map(best_section).collect())
    }

    fn is_known(&self, term: &Term) -> bool {
        [&self.lessons, &self.definitions, &self.manual].iter().any(|index| index.has(term))
    }

    fn read(&self, query: &str) -> Vec<Vec<String>> {
        let mut names = words::split(&query.chars().take(QUERY_MAX).collect::<String>());
        let count = names.len();
        for (place, name) in names.iter_mut().enumerate().filter(|_| count <= TYPED_WORDS_MAX) {
            let terms = self.vocabulary.terms(std::slice::from_ref(name));
            let mut telling = terms.iter().filter(|term| matches!(term, Term::Meaning(_) | Term::Name(_)));
            let is_unknown = telling.any(|term| !self.is_known(term));
            if is_unknown && let Some(repaired) = self.spellings.repair(name, place + 1 == count) {
                name.clone_from(repaired);
            }
        }
        names
    }

    /// Where to open a lesson: at a step that `finds` a name in the query, at the best step, or else at its start.
    fn place(&self, found: &Match, names: &[Vec<String>]) -> &Entry {
        let lesson = &self.entries[self.lesson_entries[found.document]];
        // The last exception of a stack trace is its root cause.
        let named = names.iter().rev().filter(|name| name.len() > 1).filter_map(|name| self.named.get(&name.concat()));
        let named =
            named.flatten().map(|id| &self.entries[*id]).find(|entry| entry.target.lesson() == lesson.target.lesson());
        let close = found.passages.iter().take_while(|(_, score)| *score >= found.passages[0].1 * SHARE_MIN / 2.0);
        named.or(close.filter_map(|(id, _)| *id).map(|id| &self.entries[id]).next()).unwrap_or(lesson)
    }
}

/// The texts of an entry, each with its weight.
fn texts(entry: &Entry) -> Vec<(&str, f32)> {
    let (title, detail, text) = (&*entry.title, &*entry.detail, &*entry.text);
    let mut texts = match entry.target {
        Target::Lesson(_) => vec![(title, 1.0), (detail, HEADING), (text, HEADING)],
        Target::Docs(_, None) => vec![(title, 1.0), (detail, HEADING), (text, PROSE)],
        Target::Step(..) | Target::Docs(_, Some(_)) => vec![(title, HEADING), (text, PROSE)],
        Target::Term(_) | Target::Tool(_) => vec![(title, 1.0), (detail, PROSE)],
        Target::Config => vec![(title, PROSE)],
    };
    texts.extend(entry.finds.iter().map(|text| (&**text, 1.0)));
    texts.extend(entry.errors.iter().map(|text| (&**text, RUN_ERROR)));
    texts
}

fn best(matches: Vec<Match>) -> impl Iterator<Item = Match> {
    let least = matches.first().map_or(0.0, |first| first.score * SHARE_MIN);
    matches.into_iter().take_while(move |found| found.score >= least)
}

/// The first entries, without a second one of the same lesson or definition.
fn distinct(entries: Vec<&Entry>, limit: usize) -> Vec<&Entry> {
    let mut kept: Vec<&Entry> = Vec::new();
    for entry in entries {
        let lesson = entry.target.lesson();
        let is_same = |other: &&Entry| *other == entry || (lesson.is_some() && other.target.lesson() == lesson);
        if kept.len() < limit && !kept.iter().any(is_same) {
            kept.push(entry);
        }
    }
    kept
}
