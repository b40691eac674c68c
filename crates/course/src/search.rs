//! Search over lesson steps, glossary terms, and the names of configs and exceptions.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use engine::client::configs::{self, ConfigLibrary};
use engine::order::Order;

use crate::claim::cut;
use crate::glossary::Glossary;
use crate::lesson::Lesson;

/// Only this many characters of a query are read.
const QUERY_MAX: usize = 2_000;
const RESULTS_MAX: usize = 12;
const STEPS_PER_LESSON_MAX: usize = 2;

/// Where a result leads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// A lesson, at a step if one is named.
    Lesson {
        slug: String,
        /// The step's id.
        step: Option<String>,
    },
    /// A glossary term, by its slug.
    Term(String),
    /// A config. It has no page, so the result holds its description.
    Config,
}

/// An entry of the search index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub target: Target,
    /// Plain text.
    pub title: String,
    /// One line of plain text under the title.
    pub detail: String,
    /// The queries for which it ranks first, in lower case.
    finds: Vec<String>,
    /// Searchable texts in lower case, each with its weight.
    fields: Vec<(String, u32)>,
}

/// The search index, in course order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Search {
    entries: Vec<Entry>,
}

impl Search {
    /// Adds a lesson and its steps. `keywords` are more words to find the lesson by.
    pub fn add_lesson(&mut self, lesson: &Lesson, keywords: &str) {
        let target = |step: Option<&String>| Target::Lesson { slug: lesson.slug.clone(), step: step.cloned() };
        let about = [&lesson.question, &lesson.intro, &lesson.takeaway].map(String::as_str).join(" ");
        let fields = [(&*lesson.title, 60), (keywords, 18), (&about, 12), (&lesson.fine_print, 6)];
        self.add(target(None), &lesson.title, &lesson.question, &fields);
        for act in &lesson.acts {
            let (in_heading, in_caption) = if act.deeper { (30, 20) } else { (34, 24) };
            for step in &act.steps {
                let heading = step.heading.as_ref().unwrap_or(&act.title);
                let fields = [(&**heading, in_heading), (&step.caption, in_caption), (&lesson.title, 0)];
                let entry = self.add(target(Some(&step.id)), heading, &lesson.title, &fields);
                entry.finds = step.finds.iter().map(|words| words.to_lowercase()).collect();
            }
        }
    }

    /// Adds every term.
    pub fn add_glossary(&mut self, glossary: &Glossary) {
        for term in &glossary.terms {
            let fields = [(&*term.term, 50), (&term.meaning, 8)];
            self.add(Target::Term(term.slug.clone()), &term.term, &term.meaning, &fields);
        }
    }

    /// Adds every config that the simulation knows.
    pub fn add_configs(&mut self) {
        let tables = [
            ("Producer", configs::definitions(ConfigLibrary::Java)),
            ("Consumer", configs::consumer_definitions()),
            ("Topic", configs::topic_definitions()),
            ("Broker", configs::broker_definitions()),
            ("Group", configs::group_definitions()),
            ("librdkafka", configs::definitions(ConfigLibrary::Librdkafka)),
        ];
        for (owner, definitions) in tables {
            for config in definitions {
                let default = if config.default.is_empty() { "none" } else { config.default };
                let detail = format!("{owner} config. Default: {default}. {}", config.summary);
                self.add(
                    Target::Config,
                    config.name,
                    &detail,
                    &[(config.name, if config.is_modelled { 5 } else { 2 })],
                );
            }
        }
    }

    fn add(&mut self, target: Target, title: &str, detail: &str, fields: &[(&str, u32)]) -> &mut Entry {
        let fields = fields.iter().map(|(text, worth)| (plain(text).to_lowercase(), *worth)).collect();
        self.entries.push(Entry { target, title: plain(title), detail: plain(detail), finds: Vec::new(), fields });
        let last = self.entries.len() - 1;
        &mut self.entries[last]
    }

    /// The best results, best first. A pasted log line or stack trace is searched by the exceptions in it.
    pub fn find(&self, query: &str) -> Vec<&Entry> {
        let query = query.chars().take(QUERY_MAX).collect::<String>().to_lowercase();
        let words = query.split(|sign: char| !sign.is_alphanumeric() && !"._-".contains(sign));
        let words: Vec<&str> =
            words.map(|word| word.trim_matches(['.', '-'])).filter(|word| !word.is_empty()).collect();
        // The last exception of a stack trace is its root cause.
        let exceptions = words.iter().rev().filter_map(|word| word.rsplit('.').next());
        let attempts = exceptions.filter(|name| name.ends_with("exception")).map(|name| vec![name]);
        attempts
            .chain([words.clone()])
            .map(|words| self.rank(&words))
            .find(|found| !found.is_empty())
            .unwrap_or_default()
    }

    fn rank(&self, words: &[&str]) -> Vec<&Entry> {
        let mut scored: Vec<_> = self.entries.iter().filter_map(|entry| Some((entry.score(words)?, entry))).collect();
        scored.order_by_key(|(score, _)| Reverse(*score));
        let mut steps = BTreeMap::new();
        let is_new = |entry: &&Entry| match &entry.target {
            Target::Lesson { slug, step: Some(_) } => {
                *steps.entry(slug.clone()).and_modify(|count| *count += 1).or_insert(1) <= STEPS_PER_LESSON_MAX
            }
            _ => true,
        };
        scored.into_iter().map(|(_, entry)| entry).filter(is_new).take(RESULTS_MAX).collect()
    }
}

impl Entry {
    /// `None` unless every word occurs.
    fn score(&self, words: &[&str]) -> Option<u32> {
        let phrase = words.join(" ");
        if self.finds.contains(&phrase) {
            return Some(1_000);
        }
        let worth =
            |word: &&str| self.fields.iter().filter(|(text, _)| has_word(text, word)).map(|(_, worth)| *worth).max();
        let sum = words.iter().map(worth).sum::<Option<u32>>().filter(|sum| *sum > 0)?;
        Some(sum + if self.fields[0].0 == phrase { 16 } else { 0 })
    }
}

/// Whether a word of `text` starts with `word`. A long word may also be inside one, as in an exception's name.
fn has_word(text: &str, word: &str) -> bool {
    text.match_indices(word).any(|(at, _)| word.len() > 5 || !text[..at].ends_with(char::is_alphanumeric))
}

/// Markdown as plain text. A binding has no value outside its run, so it becomes an ellipsis.
fn plain(markdown: &str) -> String {
    cut(&cut(markdown, "](", ')', ""), "{", '}', "…").replace(['[', '`', '*'], "")
}
