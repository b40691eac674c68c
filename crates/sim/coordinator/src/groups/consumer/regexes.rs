//! Resolves pattern subscriptions to topics.
//!
//! Follows `maybeUpdateRegularExpressions`, `handleRegularExpressionsResult` and `TopicRegexResolver` of Kafka 4.3.1. A
//! pattern must match the whole name, and can match internal topics. Kafka resolves on another thread; here the result
//! is ready before the member's next heartbeat.
//! Simplified: a pattern subscription can match any topic. Kafka excludes topics that the member is not authorized to
//! describe.

use std::rc::Rc;

use protocol::ids::Name;
use protocol::message::ClusterImage;
use protocol::pattern::Pattern;
use protocol::record::internal::{GroupRecord, RegexValue};
use protocol::time::Duration;

use super::heartbeat::Subscribed;
use super::{ConsumerGroup, write};
use crate::groups::effects::{Effects, GroupContext};

/// `REGEX_BATCH_REFRESH_MIN_INTERVAL_MS`.
const REFRESH_INTERVAL_MIN: Duration = Duration::from_secs(10);

impl ConsumerGroup {
    /// Handles the pattern in a member's subscription, which may be unchanged.
    pub(super) fn change_pattern(
        &mut self,
        before: Option<&Name>,
        after: Option<&Name>,
        context: &GroupContext<'_>,
        effects: &mut Effects,
    ) -> Subscribed {
        let mut subscribed = Subscribed { is_changed: before != after, ..Subscribed::default() };
        let mut is_new = false;
        if subscribed.is_changed {
            before.into_iter().for_each(|before| self.drop_pattern(before, effects));
            match after {
                Some(after) if self.patterns.get(after) == Some(&1) => is_new = true,
                Some(after) => subscribed.needs_epoch_bump = self.resolved.contains_key(after),
                None => subscribed.needs_epoch_bump = true,
            }
        }
        subscribed.has_to_resolve = self.has_to_resolve(is_new, context);
        subscribed
    }

    fn has_to_resolve(&self, is_new: bool, context: &GroupContext<'_>) -> bool {
        if self.patterns.is_empty() {
            return false;
        }
        let last = self.resolved.values().map(|resolved| (resolved.resolved, resolved.version)).max();
        let Some((time, resolved_version)) = last else { return true };
        context.now > time + REFRESH_INTERVAL_MIN
            && (is_new
                || self.patterns.len() != self.resolved.len()
                || resolved_version < version(context.image)
                || context.now > time + context.settings.regex_refresh_interval)
    }

    /// Deletes a resolved pattern that has no subscribers left.
    pub(super) fn drop_pattern(&mut self, pattern: &Name, effects: &mut Effects) {
        if !self.patterns.contains_key(pattern) && self.resolved.remove(pattern).is_some() {
            let (group, pattern) = (Rc::clone(&self.name), Rc::clone(pattern));
            write(GroupRecord::Regex { group, pattern, value: None }, effects);
        }
    }

    /// Resolves the patterns of all members.
    pub(super) fn resolve(&mut self, context: &GroupContext<'_>, effects: &mut Effects) {
        let mut is_changed = false;
        let patterns: Vec<Name> = self.patterns.keys().cloned().collect();
        for text in patterns {
            let pattern = Pattern::re2j(&text);
            let is_meant = |topic: &&Name| pattern.as_ref().is_some_and(|pattern| pattern.matches(topic));
            let topics: Vec<Name> = context.image.topics.keys().filter(is_meant).cloned().collect();
            let known = self.resolved.get(&text);
            is_changed |= known.map_or(!topics.is_empty(), |known| known.topics != topics);
            let value = RegexValue { topics, version: version(context.image), resolved: context.now };
            let value = Rc::new(value);
            let record = GroupRecord::Regex {
                group: Rc::clone(&self.name),
                pattern: Rc::clone(&text),
                value: Some(Rc::clone(&value)),
            };
            write(record, effects);
            self.resolved.insert(text, value);
        }
        let hash = self.hash_topics(context);
        if is_changed || hash != self.metadata_hash {
            self.seen = Rc::downgrade(context.image);
            self.bump(hash, effects);
        }
        self.emit_state(context, effects);
    }
}

/// The number of topics ever created. An increase means that patterns must be resolved again.
fn version(image: &ClusterImage) -> u64 {
    image.topics.values().map(|topic| topic.number + 1).max().unwrap_or(0)
}
