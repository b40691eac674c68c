//! Removes steps from a sequence for as long as the same difference remains.

use anyhow::Result;
use serde_json::Value;

/// How the simulator differs from a recording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The index of the step; none for the final state.
    pub step: Option<usize>,
    pub text: String,
}

impl Difference {
    /// Reads a verdict of the conformance runner, such as `step 3 cli: saw.exit expected 1, got 0`.
    pub fn parse(verdict: &str) -> Difference {
        let numbered = verdict.strip_prefix("step ").and_then(|rest| rest.split_once(' '));
        match numbered.and_then(|(number, text)| Some((number.parse().ok()?, text))) {
            Some((step, text)) => Difference { step: Some(step), text: text.to_owned() },
            None => Difference { step: None, text: verdict.to_owned() },
        }
    }
}

/// The fewest steps found for which `differs` holds; none if it does not even hold for the steps that differed before.
pub fn shrink(
    steps: &[Value],
    difference: &Difference,
    mut differs: impl FnMut(&[Value]) -> Result<bool>,
) -> Result<Option<Vec<Value>>> {
    let mut steps = steps[..difference.step.map_or(steps.len(), |step| step + 1)].to_vec();
    // Most differences need only the last step and what it refers to, and every try costs a run on Kafka.
    let mut least = steps.clone();
    for index in (0..least.len().saturating_sub(1)).rev() {
        if !is_needed(&least, index) {
            least.remove(index);
        }
    }
    if differs(&least)? {
        return Ok(Some(least));
    }
    if !differs(&steps)? {
        return Ok(None);
    }
    for index in (0..steps.len()).rev() {
        let fewer = [&steps[..index], &steps[index + 1..]].concat();
        if !is_needed(&steps, index) && differs(&fewer)? {
            steps = fewer;
        }
    }
    Ok(Some(steps))
}

/// Whether a step creates a producer or one of the fixed topics that a later step names. Kafka's clients would wait a
/// minute for a missing topic.
fn is_needed(steps: &[Value], index: usize) -> bool {
    let (step, later) = (&steps[index], &steps[index + 1..]);
    if step["do"] == "producer" {
        return later.iter().any(|other| other["p"] == step["p"]);
    }
    let is_fixed_topic = step["args"][0] == "--create" && step["args"][3] == "--replica-assignment";
    let names = |other: &Value, topic: &str| {
        let text = other.to_string();
        let mut words = text.split(|sign: char| !sign.is_alphanumeric() && !"._-".contains(sign));
        words.any(|word| word == topic || word.rsplit_once('-').is_some_and(|(name, _)| name == topic))
    };
    is_fixed_topic && step["args"][2].as_str().is_some_and(|topic| later.iter().any(|other| names(other, topic)))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_the_steps_that_matter_remain() {
        let create = |topic| json!({ "args": ["--create", "--topic", topic, "--replica-assignment", "1"] });
        let send = json!({ "do": "send", "p": "A", "topic": "t" });
        let steps =
            [create("t"), create("u"), json!({ "do": "producer", "p": "A" }), json!(1), json!(2), send, json!(3)];
        let difference = Difference::parse("step 5 send: saw.offset expected 1, got 0");
        let differs = |tried: &[Value]| Ok(tried.contains(&steps[4]) && tried.contains(&steps[5]));
        let expected = [0, 2, 4, 5].map(|index| steps[index].clone()).to_vec();
        assert_eq!(shrink(&steps, &difference, differs).unwrap(), Some(expected));
        assert_eq!(shrink(&steps, &difference, |_| Ok(false)).unwrap(), None);
    }
}
