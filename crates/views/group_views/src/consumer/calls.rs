//! Draws a consumer's latest calls and rebalance callbacks, with the results of their commits.

use analysis::errors::error_name;
use engine::group::{Callback, CommitKind, GroupEvent};
use engine::{Command, Event, EventKind};
use messages::tr;
use picture::{Area, Item, ItemId, Part, Tone};
use viewkit::{Font, events};

use super::member::Member;
use super::model::Model;

pub const CALLBACKS: &str = "callbacks";

const CALLS_MAX: usize = 4;
const SEPARATOR: &str = ", ";

fn requested(command: &Command) -> Option<(&str, &'static str)> {
    Some(match command {
        Command::CloseConsumer { consumer, .. } => (consumer, "close()"),
        Command::CommitSync { consumer, .. } => (consumer, "commitSync()"),
        Command::Seek { consumer, .. } => (consumer, "seek()"),
        Command::SeekToBeginning { consumer, .. } => (consumer, "seekToBeginning()"),
        Command::SeekToEnd { consumer, .. } => (consumer, "seekToEnd()"),
        _ => return None,
    })
}

fn call(event: &Event, name: &str, shows_callbacks: bool) -> Option<(String, Tone)> {
    // Calls that the application makes, such as `seek()`, are commands.
    let EventKind::Group(event) = &event.kind else {
        let (own, call) = requested(events::command(event)?)?;
        return (own == name).then(|| (call.to_owned(), Tone::Dim));
    };

    // Callbacks, errors and the commits made inside callbacks are group events.
    match event {
        GroupEvent::CallbackStarted { consumer, callback, partitions, is_librdkafka, .. }
            if &**consumer == name && shows_callbacks && !partitions.is_empty() =>
        {
            let tone = if *callback == Callback::Assigned { Tone::Dim } else { Tone::Ink };
            Some((callback.name_in(*is_librdkafka).to_owned(), tone))
        }
        GroupEvent::CommitReturned { consumer, error: Some(error), .. }
        | GroupEvent::PollFailed { consumer, error, .. }
            if &**consumer == name =>
        {
            Some((error_name(error).to_owned(), Tone::Bad))
        }
        GroupEvent::CommitReturned { consumer, how: CommitKind::InRevoked | CommitKind::InLost, offsets, .. }
            if &**consumer == name && shows_callbacks && !offsets.is_empty() =>
        {
            Some((
                tr!("committed {offset}", offset = messages::list_at_most(offsets.iter().map(|it| it.1), 2)),
                Tone::Accent,
            ))
        }
        _ => None,
    }
}

/// The calls since the consumer last started, oldest first.
pub struct Calls(Vec<(String, Tone)>);

impl Calls {
    /// Returns a consumer's calls, or `None` if there are no calls to show.
    pub fn of(model: &Model<'_>, member: &Member<'_>) -> Option<Calls> {
        let starts =
            |event: &Event| matches!(events::command(event), Some(Command::Consumer(it)) if it.name == member.name);
        let own = model.input.run().past.iter().rev().take_while(|event| !starts(event));
        let shows_callbacks = model.input.subject.shows(CALLBACKS);
        let mut calls =
            Vec::from_iter(own.filter_map(|event| call(event, member.name, shows_callbacks)).take(CALLS_MAX));
        calls.reverse();

        (!calls.is_empty()).then_some(Calls(calls))
    }

    fn joined_from(&self, first: usize) -> String {
        Vec::from_iter(self.0[first..].iter().map(|call| call.0.as_str())).join(SEPARATOR)
    }

    /// Draws the latest calls that fit in a line.
    pub fn item(&self, member: &Member<'_>, area: Area) -> Item {
        let item =
            Item::new(format!("calls:{}", member.name)).with(self.line(area)).named(CALLBACKS, Tone::Ink).cause();
        item.label(tr!("Latest calls: {calls}", calls = self.joined_from(0))).inside(ItemId::consumer(member.name))
    }

    fn line(&self, area: Area) -> Part {
        let last = self.0.len() - 1;
        let fits = |first: &usize| Font::SMALL.width(&self.joined_from(*first)) + 1.0 <= area.width;
        let mut line = Font::SMALL.text(area.at(0.0, 0.5), "");
        for (index, (words, tone)) in self.0.iter().enumerate().skip((0..last).find(fits).unwrap_or(last)) {
            line = line.then(format!("{words}{}", if index < last { SEPARATOR } else { "" })).tone(*tone);
        }
        line.fit(area.width).into()
    }
}
