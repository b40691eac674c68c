//! An inverted index over documents that consist of passages, and its scores.
//!
//! A document scores in two ways. BM25 over all its text finds what it is about. Its passages that the query covers
//! best recognize a known symptom or log message, however much else was pasted around it.

use std::collections::HashMap;

use crate::vocabulary::Term;

/// BM25's `k1`: the weighted count at which a term gets half of its greatest score.
const SATURATION: f32 = 2.0;
/// BM25's `b`: how much a long document is discounted.
const LENGTH_DISCOUNT: f32 = 0.6;
/// Added to the number of documents, so that several common terms outweigh a rare one that matches by chance.
const RARITY_SMOOTHING: f32 = 40.0;
/// How much the BM25 score counts.
const WHOLE_TEXT: f32 = 1.5;
/// How much a document's best passages count.
const BEST_PASSAGES: [f32; 3] = [0.8, 0.3, 0.15];

/// A title, a caption, a symptom or a log message.
pub struct Passage {
    pub document: usize,
    /// The entry that it is a text of.
    pub entry: Option<usize>,
    /// How telling a match is, up to 1.
    pub weight: f32,
    pub terms: Vec<Term>,
}

#[derive(Default)]
struct Postings {
    passages: Vec<usize>,
    /// Each document with the weights of those passages added up.
    documents: Vec<(usize, f32)>,
    /// The term's weight times its rarity.
    value: f32,
}

/// What is kept of a [`Passage`].
struct Indexed {
    document: usize,
    entry: Option<usize>,
    weight: f32,
    /// The sum of its terms' values.
    value: f32,
}

/// The passages that have each term.
#[derive(Default)]
pub struct Index {
    ids: HashMap<Term, usize>,
    postings: Vec<Postings>,
    passages: Vec<Indexed>,
    lengths: Vec<f32>,
}

/// A document that matches a query.
#[derive(Clone, Default)]
pub struct Match {
    pub document: usize,
    pub score: f32,
    /// The entry and the score of each matching passage, best first.
    pub passages: Vec<(Option<usize>, f32)>,
}

impl Index {
    /// The passages must be in the order of their documents.
    pub fn new(passages: Vec<Passage>) -> Index {
        let mut index = Index::default();
        passages.into_iter().for_each(|passage| index.add(passage));
        let count = index.lengths.len() as f32;
        for postings in &mut index.postings {
            // A passing mention makes a term less common than a title does.
            let spread: f32 = postings.documents.iter().map(|(_, weight)| weight.min(1.0)).sum();
            postings.value *= ((count + RARITY_SMOOTHING) / (spread + 1.0)).ln();
            postings.passages.iter().for_each(|passage| index.passages[*passage].value += postings.value);
        }
        index
    }

    fn add(&mut self, Passage { document, entry, weight, terms }: Passage) {
        let passage = self.passages.len();
        self.passages.push(Indexed { document, entry, weight, value: 0.0 });
        self.lengths.resize(document + 1, 0.0);
        for term in terms {
            let id = *self.ids.entry(term).or_insert_with_key(|term| {
                self.postings.push(Postings { value: term.weight(), ..Postings::default() });
                self.postings.len() - 1
            });
            let postings = &mut self.postings[id];
            if postings.passages.last() == Some(&passage) {
                continue;
            }
            postings.passages.push(passage);
            self.lengths[document] += weight;
            match postings.documents.last_mut() {
                Some((last, sum)) if *last == document => *sum += weight,
                _ => postings.documents.push((document, weight)),
            }
        }
    }

    pub fn has(&self, term: &Term) -> bool {
        self.ids.contains_key(term)
    }

    /// The documents that have any of the terms, best first.
    pub fn rank(&self, terms: &[Term]) -> Vec<Match> {
        let mut ids: Vec<usize> = terms.iter().filter_map(|term| self.ids.get(term).copied()).collect();
        ids.sort_unstable();
        ids.dedup();
        let average = self.lengths.iter().sum::<f32>() / self.lengths.len() as f32;
        let mut matches =
            Vec::from_iter((0..self.lengths.len()).map(|document| Match { document, ..Match::default() }));
        let mut shared = vec![0.0; self.passages.len()];
        for postings in ids.into_iter().map(|id| &self.postings[id]) {
            postings.passages.iter().for_each(|passage| shared[*passage] += postings.value);
            for (document, count) in &postings.documents {
                let length = 1.0 + LENGTH_DISCOUNT * (self.lengths[*document] / average - 1.0);
                matches[*document].score += WHOLE_TEXT * postings.value * count / (count + SATURATION * length);
            }
        }
        for (passage, shared) in self.passages.iter().zip(shared).filter(|(_, shared)| *shared > 0.0) {
            let coverage = shared / passage.value;
            let score = shared * (coverage * passage.weight).sqrt();
            matches[passage.document].passages.push((passage.entry, score));
        }
        matches.retain(|found| found.score > 0.0);
        for found in &mut matches {
            found.passages.sort_by(|one, other| other.1.total_cmp(&one.1));
            found.score +=
                found.passages.iter().zip(BEST_PASSAGES).map(|((_, score), share)| score * share).sum::<f32>();
        }
        matches.sort_by(|one, other| other.score.total_cmp(&one.score));
        matches
    }
}
