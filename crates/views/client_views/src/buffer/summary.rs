//! The buffer view in words: the titles of runs, the summary and the facts.

use engine::scenario::WhenFull;
use engine::snapshot::BrokerState;
use picture::Picture;
use viewkit::sample::partitions;
use viewkit::sample::{error_name, is_refusal};

use super::model::{Model, State};
use super::{backlog, pool, thread};

/// In microseconds. Samples miss brief waits, but a call that found no memory has waited for all of `max.block.ms`.
fn longest_call(model: &Model<'_>) -> Option<u64> {
    let has_timed_out = !model.is_queue() && model.level.error.as_deref().is_some_and(is_refusal);
    let limit = has_timed_out.then(|| model.millis("max.block.ms")).flatten().map(|ms| ms.saturating_mul(1_000));
    model.longest_wait().map(|(start, end)| end.since(start).0).max(limit)
}

fn library<'a>(model: &Model<'a>) -> &'a str {
    moves::variation::value_label("client", &model.producer.client)
}

/// What sets a run apart from the others, or the producer's name if there are none.
pub fn title(model: &Model<'_>, models: &[Model<'_>]) -> String {
    let mut choices = model.run.scenario.choices.iter();
    let choice =
        choices.find(|(name, value)| models.iter().any(|other| other.run.scenario.choices.get(*name) != Some(value)));
    match choice {
        _ if models.len() == 1 => model.input.subject.label(model.name).to_owned(),
        _ if model.side < model.input.subject.titles.len() => model.input.subject.titles[model.side].clone(),
        _ if models.iter().any(|other| library(other) != library(model)) => library(model).to_owned(),
        Some((name, value)) => format!("{name}: {value}"),
        None => viewkit::titles::of(model.input, "").swap_remove(model.side).name,
    }
}

fn sentence(model: &Model<'_>, title: &str) -> String {
    let stuck = model.stuck_words().map(|[whose, _]| {
        format!(", {} of them for {whose}", units::grouped(partitions::held(&model.partitions, true)))
    });
    let memory = match model.capacity() {
        0 => "This client's memory is not simulated".to_owned(),
        _ => format!("The producer holds {}{}", pool::usage(model), stuck.unwrap_or_default()),
    };
    let [entering, leaving] = [model.rates.0, model.rates.1].map(units::grouped);
    format!(
        "{title}: {}. Each second, {entering} records enter the buffer and {leaving} leave it. {memory}.",
        thread::status(model).0
    )
}

pub fn describe(picture: &mut Picture, models: &[Model<'_>]) {
    let sentences: Vec<String> = models.iter().map(|model| sentence(model, &title(model, models))).collect();
    picture.summary = sentences.join(" ");

    // Each run has its own facts, which `Model::id` prefixes with the run's number.
    for model in models {
        let mut fact = |name: &str, value: String| picture.fact(model.id(name), value);
        let counts = [
            ("capacity", model.capacity()),
            ("used", model.used()),
            ("stuck", partitions::held(&model.partitions, true)),
            ("healthy", partitions::held(&model.partitions, false)),
            ("partitions", model.partitions.len() as u64),
            ("in", model.rates.0),
            ("out", model.rates.1),
            ("acknowledged", model.level.acknowledged),
            ("backlog", backlog::now(model)),
            ("failed", model.level.failed),
            ("dropped", model.given_up()),
            ("down", model.run.snapshot.brokers.iter().filter(|it| it.state == BrokerState::Stopped).count() as u64),
        ];
        counts.into_iter().for_each(|(name, count)| fact(name, units::grouped(count)));

        // The state and the order are reported as fixed words, and the amounts with their units.
        let (state, deadline) = match model.state {
            State::Absent => ("absent", None),
            State::Stopped(_) => ("stopped", None),
            State::Idle => ("idle", None),
            State::Flowing => ("flowing", None),
            State::Throttled(_) => ("throttled", None),
            State::Blocked(call) => ("blocked", call.deadline),
            State::Refusing => ("refusing", None),
        };
        fact("state", state.to_owned());
        let is_overtaken = model.when_full() == WhenFull::Spill && model.given_up() < model.level.failed;
        fact("order", if is_overtaken { "out of order" } else { "in order" }.to_owned());
        fact("size", model.size());
        let peak = model.past().map(|(_, level)| level.used).fold(model.level.used, f32::max);
        fact("unused", format!("{}%", ((1.0 - peak) * 100.0).round() as u32));
        fact("waited", units::duration(model.level.waited));
        fact("error", model.level.error.as_deref().map_or("none", error_name).to_owned());

        // A time becomes a fact only once it applies.
        let times = [
            ("full_at", model.full_at().map(|time| time.0)),
            ("left", deadline.map(|deadline| deadline.0.saturating_sub(model.input.now.0))),
            ("blocked", longest_call(model)),
        ];
        for (name, micros) in times {
            micros.into_iter().for_each(|micros| fact(name, units::duration(micros)));
        }
    }
}
