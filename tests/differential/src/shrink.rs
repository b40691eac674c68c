//! Removes steps from a sequence for as long as the same difference remains.

use anyhow::Result;
use serde_json::Value;

/// Records some candidates at once, and returns the first that still has the difference.
pub type Attempt<'a> = dyn FnMut(&[Vec<Value>]) -> Result<Option<usize>> + 'a;

pub struct Shrinker<'a> {
    pub is_needed: fn(&[Value], usize) -> bool,
    pub at_once: usize,
    pub attempt: &'a mut Attempt<'a>,
}

impl Shrinker<'_> {
    /// The fewest steps found. `differing` is the index of the step that differed, if it was a step.
    pub fn shrink(&mut self, steps: &[Value], differing: Option<usize>) -> Result<Vec<Value>> {
        let mut steps = steps.to_vec();
        if let Some(last) = differing {
            // Many differences need only their step and what it refers to, and every try costs a run on Kafka.
            let start = self.without(&steps, last + 1..steps.len());
            if let Some((_, fewer)) = self.first_differing(&[self.without(&start, 0..last), start])? {
                steps = fewer;
            }
        }
        for width in [4, 1] {
            let mut end = steps.len();
            loop {
                let ranges = (1..=end).rev().step_by(width).map(|end| end.saturating_sub(width)..end);
                let removals = ranges.map(|range| (range.start, self.without(&steps, range)));
                let (starts, candidates): (Vec<_>, Vec<_>) =
                    removals.filter(|(_, fewer)| fewer.len() < steps.len()).unzip();
                let Some((index, fewer)) = self.first_differing(&candidates)? else { break };
                (end, steps) = (starts[index], fewer);
            }
        }
        Ok(steps)
    }

    /// Removes those steps of a range that are not needed.
    fn without(&self, steps: &[Value], range: std::ops::Range<usize>) -> Vec<Value> {
        let mut fewer = steps.to_vec();
        for index in range.rev() {
            if index < fewer.len() && !(self.is_needed)(&fewer, index) {
                fewer.remove(index);
            }
        }
        fewer
    }

    fn first_differing(&mut self, candidates: &[Vec<Value>]) -> Result<Option<(usize, Vec<Value>)>> {
        for (number, batch) in candidates.chunks(self.at_once).enumerate() {
            if let Some(index) = (self.attempt)(batch)? {
                return Ok(Some((number * self.at_once + index, batch[index].clone())));
            }
        }
        Ok(None)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_steps_that_matter_remain() {
        let steps: Vec<Value> = (0..12).map(Value::from).collect();
        let differs = |tried: &Vec<Value>| [4, 5, 9].iter().all(|index| tried.contains(&steps[*index]));
        for at_once in [1, 3] {
            let attempt = &mut |batch: &[Vec<Value>]| Ok(batch.iter().position(differs));
            let mut shrinker = Shrinker { is_needed: |steps, index| steps[index] == 1, at_once, attempt };
            assert_eq!(shrinker.shrink(&steps, Some(5)).unwrap(), [1, 4, 5, 9]);
        }
    }
}
