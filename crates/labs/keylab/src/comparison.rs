//! What the lab's picture shows: the first keys under one client and partition count, compared with the previous choice.

use keymap::{Baseline, Controls, Key, KeyMap, Mapping, Route};
use partitioner::Client;
use picture::marks::KeyStyle;

use crate::{KeyEncoding, Keys, Plan, limits};

/// Characters of a key that its chip can show at most.
const LABEL_LENGTH_MAX: usize = 48;

/// A client and a partition count of a [`Plan`], and the pair that was shown before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// Where the keys are.
    pub now: Mapping,
    /// Where their outlines are.
    pub before: Option<Mapping>,
}

impl Comparison {
    /// The plan's second client against its first one or, with one client, its second count against its first one.
    pub fn opening(plan: &Plan) -> Comparison {
        let now = Mapping { client: plan.clients()[0], partitions: plan.counts()[0], ..Mapping::default() };
        let first = Comparison { now, before: None };
        match (plan.clients(), plan.counts()) {
            ([_, client, ..], _) => first.with_client(client),
            (_, [_, count, ..]) => first.with_partitions(*count),
            _ => first,
        }
    }

    /// After a switch to another client.
    #[must_use]
    pub fn with_client(self, client: &'static Client) -> Comparison {
        self.with(Mapping { client, ..self.now })
    }

    /// After a switch to another partition count.
    #[must_use]
    pub fn with_partitions(self, partitions: u32) -> Comparison {
        self.with(Mapping { partitions, ..self.now })
    }

    fn with(self, now: Mapping) -> Comparison {
        if now == self.now { self } else { Comparison { now, before: Some(self.now) } }
    }

    /// After the plan has changed: shows the client or count that was added, and starts over if one in use was removed.
    #[must_use]
    pub fn following(self, old: &Plan, new: &Plan) -> Comparison {
        let is_kept =
            |mapping: Mapping| new.clients().contains(&mapping.client) && new.counts().contains(&mapping.partitions);
        if !is_kept(self.now) || !self.before.is_none_or(is_kept) {
            return Comparison::opening(new);
        }
        let client = new.clients().iter().find(|client| !old.clients().contains(client));
        match (client, new.counts().iter().find(|count| !old.counts().contains(count))) {
            (Some(client), _) => self.with_client(client),
            (_, Some(count)) => self.with_partitions(*count),
            _ => self,
        }
    }

    /// How many of the first keys the picture counts.
    pub fn sample_size(keys: &Keys) -> usize {
        let mut bytes = 0;
        let fits = |index: &usize| {
            bytes += keys.key(*index).len();
            bytes <= limits::PICTURE_KEY_BYTES_MAX
        };
        (0..keys.len().min(limits::PICTURE_KEYS_MAX)).take_while(fits).count()
    }

    /// The input of the `keys` view. It takes the same time for a thousand keys as for a million.
    pub fn key_map(self, keys: &Keys, encoding: KeyEncoding) -> KeyMap {
        let key = |index: usize| {
            let label = label(&encoding.show(keys.key(index)), format_args!("line {}", keys.line(index)));
            Key { route: Route::Bytes(keys.key(index).to_vec()), ..Key::new(label, KeyStyle::nth(index)) }
        };
        let count = Comparison::sample_size(keys);
        KeyMap {
            keys: (0..count).map(key).collect(),
            omitted: (keys.len() - count) as u64,
            mapping: self.now,
            baseline: self.before.map(Baseline::Earlier),
            controls: Controls { client: false, partitions: false, keys: false },
            ..KeyMap::default()
        }
    }
}

/// The text is also the chip's id, so a key that cannot be shown verbatim gets its index to stay unique.
pub(crate) fn label(text: &str, place: std::fmt::Arguments<'_>) -> String {
    let visible = |letter: char| if letter.is_control() { '␣' } else { letter };
    let shown: String = text.chars().take(LABEL_LENGTH_MAX).map(visible).collect();
    if shown == text { shown } else { format!("{shown}… ({place})") }
}
