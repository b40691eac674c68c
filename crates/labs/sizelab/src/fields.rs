//! The inputs of the sizing lab by name, as its form and its address have them.

use engine::InputError;

use crate::{COUNT_MAX, Milli, Sizing};

/// The names of the inputs, in the order of the address.
pub const FIELDS: [&str; 8] =
    ["peak", "produce", "consume", "growth", "second", "replication_factor", "brokers", "count"];

/// The largest number of brokers, and so of replicas.
const BROKERS_MAX: u32 = 1_000_000;

impl Sizing {
    /// Reads the inputs of an address, with a sentence for each value that cannot be read and keeps its default.
    ///
    /// Whether the inputs fit together is for [`Sizing::plan`] to say, once all of them have been read.
    pub fn from_fields<'a>(fields: impl IntoIterator<Item = (&'a str, &'a str)>) -> (Sizing, Vec<String>) {
        let mut sizing = Sizing::default();
        let mut problems = Vec::new();
        for (name, text) in fields {
            if let Err(InputError { message, .. }) = sizing.set(name, text) {
                let instead = sizing.get(name).map_or("It is ignored".into(), |kept| format!("Using {kept} instead"));
                problems.push(format!("The value of \"{name}\" in the address cannot be used. {message} {instead}."));
            }
        }
        (sizing, problems)
    }

    /// An input as text that [`Sizing::set`] reads back exactly; `None` if it is not set.
    pub fn get(&self, name: &str) -> Option<String> {
        let exact = |number: Milli| {
            let text = format!("{}.{:03}", number.0 / 1_000, number.0 % 1_000);
            text.trim_end_matches('0').trim_end_matches('.').to_owned()
        };
        match name {
            "peak" => Some(exact(self.peak)),
            "produce" => Some(exact(self.produce)),
            "consume" => Some(exact(self.consume)),
            "growth" => Some(exact(self.growth)),
            "second" => self.second_consume.map(exact),
            "replication_factor" => Some(self.replication_factor.to_string()),
            "brokers" => Some(self.brokers.to_string()),
            "count" => self.chosen.map(|count| count.to_string()),
            _ => None,
        }
    }

    /// Sets one input from text. It is checked by itself, not against the other inputs.
    pub fn set(&mut self, name: &str, text: &str) -> Result<(), InputError> {
        let rate = || Milli::parse_rate(text).and_then(positive);
        match name {
            "peak" => self.peak = rate()?,
            "produce" => self.produce = rate()?,
            "consume" => self.consume = rate()?,
            "growth" => self.growth = Milli::parse(text.trim().trim_end_matches(['x', '×'])).and_then(positive)?,
            "second" if text.trim().is_empty() => self.second_consume = None,
            "second" => self.second_consume = Some(rate()?),
            "replication_factor" => self.replication_factor = count(text, BROKERS_MAX)?,
            "brokers" => self.brokers = count(text, BROKERS_MAX)?,
            "count" => self.chosen = Some(count(text, COUNT_MAX)?),
            _ => {
                let message = format!("The sizing lab has no input \"{name}\".");
                return Err(InputError::new("sizing.unknown", message));
            }
        }
        Ok(())
    }
}

fn positive(number: Milli) -> Result<Milli, InputError> {
    if number.0 > 0 { Ok(number) } else { Err(InputError::new("sizing.zero", "The value must be greater than 0.")) }
}

fn count(text: &str, max: u32) -> Result<u32, InputError> {
    let whole = Milli::parse(text).ok().filter(|number| number.0.is_multiple_of(1_000));
    let count = whole.and_then(|number| u32::try_from(number.0 / 1_000).ok());
    count.filter(|count| (1..=max).contains(count)).ok_or_else(|| {
        InputError::new("sizing.number", format!("\"{}\" is not a whole number from 1 to {max}.", text.trim()))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(query: &str) -> (Sizing, Vec<String>) {
        Sizing::from_fields(query.split('&').filter_map(|pair| pair.split_once('=')))
    }

    #[test]
    fn inputs_are_not_checked_against_the_defaults_of_later_ones() {
        let (sizing, problems) = read("peak=10000&produce=100&consume=50&growth=2&replication_factor=7&brokers=9");
        assert_eq!((sizing.plan().map(|plan| plan.recommended), problems), (Ok(400), Vec::new()));
    }

    #[test]
    fn what_is_written_reads_back() {
        let sizing =
            Sizing { peak: Milli(2_500), chosen: Some(48), second_consume: Some(Milli(9_125)), ..Sizing::default() };
        let pairs = FIELDS.map(|name| format!("{name}={}", sizing.get(name).unwrap_or_default()));
        assert_eq!(read(&pairs.join("&")), (sizing, Vec::new()));
    }

    #[test]
    fn a_value_that_cannot_be_read_is_named() {
        let (sizing, problems) = read("peak=sixty&brokers=0&peek=1&consume=1,5");
        assert_eq!(sizing, Sizing { consume: Milli(1_500), ..Sizing::default() });
        let expected = ["\"sixty\" is not a number with at most three decimals. Using 60", "\"brokers\"", "\"peek\""];
        assert_eq!(problems.len(), expected.len());
        assert!(problems.iter().zip(expected).all(|(problem, part)| problem.contains(part)), "{problems:?}");
    }
}
