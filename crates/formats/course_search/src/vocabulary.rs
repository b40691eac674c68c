//! Turns words into terms, so that different forms of a word and its synonyms match.

use std::collections::{HashMap, HashSet};

use rust_stemmers::{Algorithm, Stemmer};
use serde::Deserialize;

use crate::words;

/// The most words that a synonym can have.
const PHRASE_MAX: usize = 4;

/// `search/vocabulary.toml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct VocabularyFile {
    ignored: String,
    synonyms: Vec<String>,
}

/// What a query and a text can have in common.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Term {
    /// The stem of a word.
    Word(String),
    /// The first synonym of a word or phrase, or else its stem.
    Meaning(String),
    /// Two meanings that are next to each other, in either order.
    Pair(String),
    /// The whole name of a config or an error.
    Name(String),
}

/// Synonyms, and the words that mean nothing to a search.
pub struct Vocabulary {
    ignored: HashSet<String>,
    meanings: HashMap<Vec<String>, String>,
}

impl Term {
    /// How much a match counts, before its rarity is considered.
    pub fn weight(&self) -> f32 {
        match self {
            Term::Word(_) => 0.35,
            Term::Meaning(_) => 0.65,
            Term::Pair(_) => 0.35,
            Term::Name(_) => 1.0,
        }
    }
}

impl Vocabulary {
    pub fn new(file: &VocabularyFile) -> Vocabulary {
        let mut meanings = HashMap::new();
        for line in &file.synonyms {
            let stems = |phrase| words::split(phrase).iter().flatten().map(|word| stem(word)).collect();
            let phrases: Vec<Vec<String>> = line.split(',').map(stems).collect();
            meanings.extend(phrases.iter().map(|phrase| (phrase.clone(), phrases[0].concat())));
        }
        Vocabulary { ignored: file.ignored.split_whitespace().map(String::from).collect(), meanings }
    }

    /// The terms of what [`words::split`] has returned.
    pub fn terms(&self, names: &[Vec<String>]) -> Vec<Term> {
        let words: Vec<&String> = names.iter().flatten().collect();
        let stems: Vec<String> = words.iter().map(|word| stem(word)).collect();
        let mut terms =
            Vec::from_iter(names.iter().filter(|name| name.len() > 1).map(|name| Term::Name(name.concat())));
        let (mut previous, mut phrase_end) = (None::<&String>, 0);
        for (index, word) in words.iter().enumerate() {
            let counts = word.len() > 1 && !self.ignored.contains(*word);
            terms.extend(counts.then(|| Term::Word(stems[index].clone())));
            if index < phrase_end {
                continue;
            }
            let phrase = |length| Some((self.meanings.get(stems.get(index..index + length)?)?, length));
            let longest = (1..=PHRASE_MAX).rev().find_map(phrase);
            let Some((meaning, length)) = longest.or(counts.then_some((&stems[index], 1))) else { continue };
            phrase_end = index + length;
            terms.push(Term::Meaning(meaning.clone()));
            let neighbor = previous.replace(meaning).filter(|other| *other != meaning);
            terms.extend(neighbor.map(|other| Term::Pair(format!("{} {}", other.min(meaning), other.max(meaning)))));
        }
        terms
    }
}

fn stem(word: &str) -> String {
    Stemmer::create(Algorithm::English).stem(word).into_owned()
}
