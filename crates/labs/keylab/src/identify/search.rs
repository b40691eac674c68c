//! Finds the best mapping, then a second one for the samples that it leaves, and decides what is certain.

use keymap::Mapping;
use slices::pause;

use super::{Candidate, fit::Fit, prior::Prior, screen};
use crate::samples::{Sample, least_count};
use crate::{SampleError, limits};

/// The score that chance reaches once in a million inputs.
pub const CERTAIN_BITS: f64 = 20.0;
/// The same for two scores together, which can add up in many ways.
const PAIR_BITS: f64 = 24.0;
/// What a second mapping needs if it explains every remaining sample: about 1 in 250.
const REST_BITS: f64 = 8.0;
/// A mapping that is this far behind a certain one is not listed.
const RIVAL_BITS: f64 = 10.0;
const CANDIDATES_MAX: usize = 10;

pub async fn run(samples: &[Sample<'_>], partitions: Option<u32>) -> Result<Vec<Candidate>, SampleError> {
    let least = least_count(samples);
    match partitions {
        Some(count) if !(1..=limits::PARTITIONS_MAX).contains(&count) => return Err(SampleError::Count),
        Some(count) if count < least => return Err(SampleError::CountTooLow(least - 1)),
        _ if samples.is_empty() => return Ok(Vec::new()),
        _ => {}
    }
    let prior = Prior::new(samples, partitions);
    let mut search = Search { samples, partitions, prior: &prior, fits: Vec::new() };
    search.screen(samples, &prior).await;
    let (score, best) = search.ranked(samples, &prior).await[0];
    let (mapping, left) = (best.mapping, best.unexplained(samples));
    if !left.is_empty() {
        if score >= 0.0 {
            search.screen(&left, &prior.beside(mapping)).await;
        }
        if let Some(pair) = search.pair().await {
            return Ok(vec![pair]);
        }
        if let Some(grown) = search.grown_from_one().await {
            return Ok(vec![grown]);
        }
    }
    Ok(search.singles().await)
}

struct Search<'a> {
    samples: &'a [Sample<'a>],
    partitions: Option<u32>,
    prior: &'a Prior,
    /// Never empty after screening.
    fits: Vec<Fit>,
}

impl Search<'_> {
    async fn screen(&mut self, samples: &[Sample<'_>], prior: &Prior) {
        for mapping in screen::shortlist(samples, prior).await {
            if self.fits.iter().all(|fit| fit.mapping != mapping) {
                self.fits.push(Fit::of(mapping, self.samples).await);
            }
        }
    }

    async fn ranked(&self, samples: &[Sample<'_>], prior: &Prior) -> Vec<(f64, &Fit)> {
        let mut ranked = Vec::new();
        for fit in &self.fits {
            ranked.push((fit.score(samples, prior), fit));
            pause().await;
        }
        ranked.sort_by(|one, other| other.0.total_cmp(&one.0));
        ranked
    }

    /// The mapping that explains what `first` does not, with its score.
    async fn partner(&self, first: &Fit) -> Option<(f64, &Fit)> {
        let left = first.unexplained(self.samples);
        let (score, second) = self.ranked(&left, &self.prior.beside(first.mapping)).await[0];
        let missed = second.unexplained(&left).len();
        let is_resized = Mapping { partitions: first.mapping.partitions, ..second.mapping } == first.mapping;
        let needed = match missed {
            // Records beyond the first count already show that the topic has grown.
            0 if is_resized && left.len() > 1 && first.mapping.partitions < least_count(&left) => 0.0,
            0 => REST_BITS,
            _ => CERTAIN_BITS,
        };
        (score >= needed && second.is_credible(&left, missed)).then_some((score, second))
    }

    async fn pair(&self) -> Option<Candidate> {
        let samples = self.samples;
        let (first_score, first) = self.ranked(samples, self.prior).await[0];
        let (second_score, second) = self.partner(first).await?;
        // The best single mapping can be a compromise between the real two, such as a count that divides both.
        let left = second.unexplained(samples);
        let revised = self.partner(second).await.map(|(_, fit)| fit);
        let first = revised.filter(|fit| fit.matched(&left) > first.matched(&left)).unwrap_or(first);
        let missed = first.unexplained(&left).len();
        let certain = first_score + second_score >= PAIR_BITS;
        let rank = |fit: &Fit| (fit.mapping.partitions, fit.matched(samples));
        let (main, rest) = if rank(second) > rank(first) { (second, first) } else { (first, second) };
        let is_possible = self.partitions.is_none_or(|count| count == main.mapping.partitions);
        if !is_possible || first_score < 0.0 || missed == left.len() || !first.is_credible(samples, missed) {
            return None;
        }
        Some(self.candidate(main, rest, certain).await)
    }

    /// With one partition every hash matches, so that count has no score. It shows as a surplus in partition 0.
    async fn grown_from_one(&mut self) -> Option<Candidate> {
        let higher: Vec<Sample<'_>> = self.samples.iter().copied().filter(|sample| sample.partition > 0).collect();
        if (1..self.samples.len() / 3).contains(&higher.len()) {
            self.screen(&higher, self.prior).await;
        }
        let (score, main) = self.ranked(&higher, self.prior).await[0];
        let surplus_bits = main.unexplained(self.samples).len() as f64 * f64::from(main.mapping.partitions).log2();
        let fits = self.prior.counts.contains(&main.mapping.partitions) && main.unexplained(&higher).is_empty();
        if !fits || score < CERTAIN_BITS || surplus_bits < REST_BITS || !main.is_credible(&higher, 0) {
            return None;
        }
        let before = Fit::of(Mapping { partitions: 1, ..main.mapping }, self.samples).await;
        Some(self.candidate(main, &before, true).await)
    }

    async fn candidate(&self, main: &Fit, rest: &Fit, certain: bool) -> Candidate {
        let rest = Some(rest.writer(&main.unexplained(self.samples)).await).filter(|rest| rest.matched > 0);
        Candidate { writer: main.writer(self.samples).await, certain, rest }
    }

    async fn singles(&self) -> Vec<Candidate> {
        let samples = self.samples;
        let mut ranked = Vec::new();
        for (score, fit) in self.ranked(samples, self.prior).await {
            ranked.push((
                score,
                fit,
                score >= CERTAIN_BITS && fit.is_credible(samples, fit.unexplained(samples).len()),
            ));
            pause().await;
        }
        let is_current = |fit: &Fit| self.prior.counts.contains(&fit.mapping.partitions);
        match (ranked.iter().copied().find(|(.., certain)| *certain), self.partitions) {
            // The records are older than the given count, so nothing confirms who writes now.
            (Some((_, best, _)), Some(partitions)) if !is_current(best) => {
                let now = Fit::of(Mapping { partitions, ..best.mapping }, samples).await;
                return vec![self.candidate(&now, best, false).await];
            }
            (Some((top, best, _)), _) => ranked.retain(|(score, fit, _)| {
                (top - RIVAL_BITS..=top).contains(score) && (is_current(fit) || !is_current(best))
            }),
            (None, _) => {
                ranked.retain(|(_, fit, _)| is_current(fit));
                ranked.sort_by_cached_key(|(_, fit, _)| fit.unexplained(samples).len());
            }
        }
        let mut candidates: Vec<Candidate> = Vec::new();
        for (_, fit, certain) in ranked {
            let is_listed = |Candidate { writer, .. }: &Candidate| {
                writer.clients.iter().any(|client| Mapping { client, ..writer.mapping } == fit.mapping)
            };
            if candidates.len() < CANDIDATES_MAX && !candidates.iter().any(is_listed) {
                candidates.push(Candidate { writer: fit.writer(samples).await, certain, rest: None });
            }
        }
        candidates
    }
}
