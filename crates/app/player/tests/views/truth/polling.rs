//! Checks that a consumer's card shows its batch, the time since its last poll, and any callback that just started.

use engine::EventKind;
use engine::group::{ClientMemberState, GroupEvent};
use engine::snapshot::ConsumerSnapshot;
use picture::{Item, Text};

use super::screen::{Breach, Screen, texts};
use super::state::{State, is_alive};

pub fn check(screen: &Screen<'_>) -> Vec<Breach> {
    let ("consumer", [state]) = (screen.view, screen.states) else { return Vec::new() };
    let mut breaches = Vec::new();
    for consumer in state.snapshot.consumers.iter().filter(|it| is_alive(it)) {
        let Some(card) = screen.item(&format!("consumer:{}", consumer.name)) else { continue };
        let contents = screen.items_on(card);
        let says = |words: &str| contents.iter().flat_map(|it| texts(it)).any(|it| it.content().contains(words));
        let has_batch = !consumer.poll.batch.is_empty();
        let callback = callback(state, consumer).filter(|_| screen.subject.shows("callbacks"));
        let has_countdown = screen.item(&format!("countdown:poll:{}", consumer.name)).is_some();
        let rules = [
            ("batch not drawn", has_batch && contents.iter().all(|it| it.tone_as("batch").is_none())),
            (
                "poll countdown not drawn",
                !has_countdown && time_since_poll(screen, state, consumer).is_some_and(|time| !says(&time)),
            ),
            ("callback not drawn", callback.is_some_and(|name| !contents.iter().any(|it| names_call(it, name)))),
        ];
        breaches.extend(rules.into_iter().filter(|it| it.1).map(|(rule, _)| (rule, consumer.name.to_string())));
    }
    breaches
}

/// Returns the time since the last poll, if the figure requests it or the consumer will miss its poll deadline.
fn time_since_poll(screen: &Screen<'_>, state: &State, consumer: &ConsumerSnapshot) -> Option<String> {
    let member = consumer.membership.as_ref().filter(|it| it.state == ClientMemberState::Stable)?;
    let poll = &consumer.poll;
    let is_late = consumer.is_paused || member.busy_until > Some(poll.polled? + poll.interval_max?);
    let elapsed = state.now.since(poll.polled?);
    (is_late || screen.subject.shows("deadline")).then(|| units::duration(elapsed.0))
}

fn callback(state: &State, of: &ConsumerSnapshot) -> Option<&'static str> {
    let mut latest = state.events.iter().rev().take_while(|event| event.moment == state.snapshot.moment);
    latest.find_map(|event| match &event.kind {
        EventKind::Group(GroupEvent::CallbackStarted { consumer, callback, partitions, is_librdkafka, .. }) => {
            (*consumer == of.name && !partitions.is_empty()).then(|| callback.name_in(*is_librdkafka))
        }
        _ => None,
    })
}

/// Returns whether the item shows the callback's name, which may be shortened on a narrow card.
fn names_call(item: &Item, name: &str) -> bool {
    let is_shortened =
        |line: &str| line.split_once('…').is_some_and(|(start, end)| name.starts_with(start) && name.ends_with(end));
    texts(item).map(Text::content).any(|line| line.contains(name) || is_shortened(&line))
}
