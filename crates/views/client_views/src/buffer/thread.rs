//! The application thread: what its call does, the countdown of a blocked call, and the last error.

use analysis::buffer::State;
use analysis::errors::error_name;
use engine::scenario::WhenFull;
use engine::snapshot::ClientProcess;
use engine::transaction::{Call, WaitReason};
use moves::actions;
use moves::actions::Verb;
use picture::{Area, Face, Icon, Item, ItemId, Part, Picture, Point, Shade, Tone, font, marks, point, text};
use viewkit::{Countdown, Font, Input, Offers, font_size, gap};

use super::layout::{Layout, PIPE_Y};
use super::model::Model;

/// The width of the name and the timeouts in a strip.
const CORNER: f32 = 190.0;

/// What the thread does, and why.
pub fn status(model: &Model<'_>) -> (String, String) {
    let call = model.call();
    let (status, detail) = match model.state {
        State::Absent => ("Not started".to_owned(), "The producer starts later"),
        State::Stopped(ClientProcess::Crashed) => ("Crashed".to_owned(), "It sends nothing"),
        State::Stopped(ClientProcess::Frozen) => ("Frozen".to_owned(), "It sends nothing"),
        State::Stopped(ClientProcess::Running) => ("Closed".to_owned(), "It sends nothing"),
        State::Idle => ("Idle".to_owned(), "It has nothing to send"),
        State::Flowing if model.longest_wait().is_some() => (format!("{call} returns again"), "It was blocked earlier"),
        State::Flowing if model.is_full() => (format!("{call} returns at once"), "Memory is freed just in time"),
        State::Flowing => (format!("{call} returns at once"), ""),
        State::Throttled(percent) => {
            return (format!("{call} blocks briefly"), format!("The thread waits {percent}% of the time"));
        }
        State::Blocked(waiting) => (
            format!("Blocked in {call}"),
            match waiting.reason {
                WaitReason::Metadata => "Waiting for the topic's metadata",
                WaitReason::Buffer => "Waiting for free memory",
                WaitReason::Coordinator => "Waiting for the coordinator",
                WaitReason::Batches => "Waiting for acknowledgments",
            },
        ),
        State::Refusing => (
            format!("{call} fails at once"),
            match model.when_full() {
                WhenFull::Drop => "The application drops the record",
                WhenFull::Retry => "The application polls and retries",
                WhenFull::Spill => "The application defers the record",
            },
        ),
    };
    (status, detail.to_owned())
}

/// The config that limits a blocked call, with its value.
fn limit(model: &Model<'_>) -> Option<String> {
    let State::Blocked(call) = model.state else { return None };
    let millis = call.deadline?.since(call.since).millis();
    (!model.is_queue() && !matches!(call.call, Call::Flush | Call::Close)).then(|| format!("max.block.ms={millis}"))
}

/// The name of the last error, what it has cost, and its color.
fn failure<'a>(model: &'a Model<'_>) -> Option<(&'a str, String, Tone)> {
    let error = model.level.error.as_deref().or(model.failures.as_ref().map(|failed| &failed.last_error))?;
    let (cost, tone) = match (model.given_up(), model.when_full()) {
        (0, _) if model.failures.is_none() => ("The call failed".to_owned(), Tone::Bad),
        (0, WhenFull::Spill) => ("Records deferred".to_owned(), Tone::Dim),
        (0, _) => ("Records retried".to_owned(), Tone::Dim),
        (failed, _) => (format!("{} failed", units::count(failed, "record")), Tone::Bad),
    };
    Some((error_name(error), cost, tone))
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let area = layout.thread;
    let tone = model.tone();
    let (status, detail) = status(model);
    let is_tinted = !layout.is_wide && matches!(tone, Tone::Warn | Tone::Bad);
    let body = if is_tinted { marks::tinted_card(area, tone) } else { marks::card(area) };
    let failed = failure(model).map(|(name, count, _)| format!(" {count}: {name}.")).unwrap_or_default();
    let label = format!("Application thread of {}: {status}. {detail}.{failed}", model.input.subject.label(model.name));
    let mut item = Item::new(model.id("thread")).with(body).named(model.id("thread"), tone);
    item.click = model.open_card();
    picture.add(item.named(ItemId::producer(model.name), tone).label(label));
    if layout.is_wide { card(picture, model, area) } else { strip(picture, model, area) }
}

fn card(picture: &mut Picture, model: &Model<'_>, area: Area) {
    let inner = area.inset(8.0, 8.0);
    let tone = model.tone();
    let (status, detail) = status(model);

    // The upper part shows where the records come from, the call as code, and what the call is doing.
    let line = |y: f32, words: &str| text(point(inner.center().x, area.y + y), words).middle();
    let call = model.call();
    let code =
        font::first_that_fits(&[format!("producer.{call};"), call], font_size::BODY, Face::MonoBold, inner.width - 8.0);
    let size = if Font::bold(font_size::HEADING).width(&status) <= inner.width { font_size::HEADING } else { 12.5 };
    let details = font::wrap(&detail, font_size::SMALL, Face::Sans, inner.width, 2);
    let details = details.iter().zip([132.0, 147.0]).map(|(words, y)| line(y, words).size(font_size::SMALL).dim());
    let source = match model.backlog(model.input.now, &model.level) {
        0 => line(50.0, "for each record:").size(font_size::SMALL).dim(),
        waiting => line(50.0, &format!("{} waiting", units::count(waiting, "record")))
            .size(font_size::SMALL)
            .bold()
            .tone(Tone::Warn),
    };
    let marked = Area::around(point(inner.center().x, area.y + PIPE_Y), inner.width, 30.0);
    let item = Item::new(model.id("status"))
        .with(Part::rect(marked, 8.0).fill(tone.shade(Shade::Tint)))
        .with(line(PIPE_Y, &code).mono().bold().tone(tone))
        .with(line(22.0, "Application thread").size(font_size::LARGE).bold())
        .with(source.fit(inner.width))
        .with(line(112.0, &status).size(size).bold().tone(tone).fit(inner.width));
    picture.add(item.with_all(details));

    // The middle holds a countdown or a button if there is one, and otherwise an icon for the state.
    let (error, rest) = inner.split_bottom(40.0, gap::TIGHT);
    let (config, rest) = rest.split_bottom(18.0, gap::SMALL);
    let room = rest.split_top(152.0, 0.0).1;
    if !remedy(picture, model, Area::around(room.center(), room.width, 44.0)) {
        sign(picture, model, room.center(), room.height / 2.0);
    }

    // The bottom shows the config that limits a blocked call, and the last error.
    if let Some(limit) = limit(model) {
        let words = Font::SMALL.text(config.center(), limit).mono().dim().middle().fit(config.width);
        picture.add(Item::new(model.id("limit")).with(words));
    }
    if let Some((name, count, tone)) = failure(model) {
        let line = |y: f32, words: &str| Font::SMALL.text(error.at(0.5, y), words).middle().tone(Tone::Panel);
        let item = Item::new(model.id("error")).with(Part::rect(error, 8.0).fill(tone.shade(Shade::Text)));
        let room = error.width - 6.0;
        picture.add(item.with(line(0.3, name).mono().bold().fit(room)).with(line(0.7, &count).fit(room)));
    }
}

fn strip(picture: &mut Picture, model: &Model<'_>, area: Area) {
    // The icon goes on the left. The name and the timeouts go on the right if there is room.
    let (round, room) = area.inset(6.0, 3.0).split_left(area.height - 22.0, gap::LARGE);
    sign(picture, model, round.center(), round.width / 2.0);
    let (corner, rest) = room.split_right(CORNER, gap::SMALL);
    let is_named = rest.width >= 360.0;
    let room = if is_named { rest } else { room };
    if is_named {
        picture.add(name_and_timeouts(model, corner));
    }

    // A countdown or a button takes the place of the middle line.
    let middle = Area { width: room.width.min(300.0), ..Area::around(room.at(0.5, 0.52), room.width, 22.0) };
    let has_remedy = remedy(picture, model, middle);

    // The first line is the status, with the application's backlog if that fits.
    let (status, detail) = status(model);
    let (large, small) = if area.height > 70.0 { (18.0, 13.0) } else { (14.0, 12.0) };
    let waiting = Some(model.backlog(model.input.now, &model.level)).filter(|waiting| *waiting > 0).map(units::grouped);
    let longer = waiting.map(|waiting| format!("{status}, {waiting} waiting"));
    let status = longer.filter(|longer| Font::bold(large).width(longer) <= room.width).unwrap_or(status);

    // The last line is the error, or else the call's time limit unless the corner already shows it.
    let unshown_limit = if is_named { None } else { limit(model) };
    let last = match (failure(model), unshown_limit) {
        (Some((name, count, tone)), _) => {
            let wordings = [format!("{name}: {count}"), name.to_owned()];
            Some(Font::bold(small).fit(room.at(0.0, 0.86), &wordings, room.width).tone(tone))
        }
        (None, limit) => {
            limit.map(|limit| Font::sans(small).text(room.at(0.0, 0.86), limit).mono().dim().fit(room.width))
        }
    };

    let item = Item::new(model.id("status"))
        .with(Font::bold(large).text(room.at(0.0, 0.17), status).tone(model.tone()).fit(room.width))
        .with_all((!has_remedy).then(|| Font::sans(small).text(room.at(0.0, 0.52), detail).dim().fit(room.width)));
    picture.add(item.with_all(last));
}

/// Says what the strip stands for, with the timeouts that are set or running.
fn name_and_timeouts(model: &Model<'_>, area: Area) -> Item {
    let set = |name: &str| model.producer.configs.get(name).map(|value| format!("{name}={value}"));
    let timeouts = [limit(model).or_else(|| set("max.block.ms")), set("delivery.timeout.ms")];
    let line = |y: f32, words: &str| Font::SMALL.text(area.at(0.98, y), words).end();
    let lines = timeouts.iter().flatten().zip([0.52, 0.84]).map(|(words, y)| line(y, words).fit(area.width));
    Item::new(model.id("limit")).with(line(0.2, "Application thread").bold()).with_all(lines)
}

fn sign(picture: &mut Picture, model: &Model<'_>, center: Point, radius: f32) {
    let icon = match model.state {
        State::Blocked(_) | State::Absent | State::Idle => Icon::Clock,
        State::Stopped(_) => Icon::Bolt,
        State::Flowing => Icon::Check,
        State::Throttled(_) => Icon::Pause,
        State::Refusing => Icon::Cross,
    };
    let tone = model.tone();
    let radius = radius.min(36.0) - 2.0;
    let (fill, ink) = if model.state == State::Refusing { (Shade::Text, Tone::Panel) } else { (Shade::Tint, tone) };
    let disc = Part::circle(center, radius).fill(tone.shade(fill));
    picture.add(Item::new(model.id("sign")).with(disc).with(Part::icon(icon, center, radius, ink)));
}

/// Draws what ends the thread's standstill, if anything does: the countdown of its call, or a button.
fn remedy(picture: &mut Picture, model: &Model<'_>, area: Area) -> bool {
    match model.state {
        State::Blocked(call) => {
            let Some(until) = call.deadline else { return false };
            // Each call has its own ring, so that a new countdown does not wind the last one back.
            let id = model.id(&call.since.0.to_string());
            let what = format!("{} times out", model.call());
            // The config gives this deadline, so a prediction may build on it. Only skipping would give the answer
            // away.
            let known = Input { shows_future: true, ..*model.input };
            let controls = picture.controls.len();
            Countdown { id: &id, what: &[&what, "Timeout"], since: call.since, until }.draw(picture, &known, area);
            if !model.input.shows_future {
                picture.controls.truncate(controls);
            }
            true
        }
        State::Stopped(_) if model.side == 0 => {
            let offers = Offers::of(model.input, |state| actions::producer(state, model.name, None))
                .on(ItemId::producer(model.name));
            let title = model.input.subject.label(model.name);
            let Some(button) = offers.button("thread", title, &[Verb::Restart, Verb::Unfreeze]) else { return false };
            picture.controls.push(button.at(Area::around(area.center(), 96.0, area.height.min(30.0))));
            true
        }
        _ => false,
    }
}
