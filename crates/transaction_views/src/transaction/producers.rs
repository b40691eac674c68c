//! The cards of the producers: name, epoch and latest calls.

use engine::snapshot::{ClientProcess, ProducerSnapshot, ProducerState};
use engine::transaction::{Call, ClientState};
use picture::{Action, Area, Dash, Face, Icon, Item, Part, Picture, Shade, Tone, font, marks, point, text};

use super::calls::{Line, Progress};
use super::chips::first_fitting;
use super::model::Model;
use super::participants::id_of;
use super::{fleet, offers};

/// The smallest card: a name and one call.
const CARD_MIN: (f32, f32) = (150.0, 42.0);
/// The width between two cards that share a transactional id.
const LINK: f32 = 200.0;

/// Draws the producers, and returns the card of each participating producer that has one.
pub fn draw(picture: &mut Picture, model: &Model<'_>, area: Area) -> Vec<Option<Area>> {
    let producers = &model.participants.producers;
    let is_linked = model.participants.has_shared_id && producers.len() == 2 && area.width >= 900.0;
    let cells = match () {
        () if is_linked => vec![area.column(0, 2, LINK), area.column(1, 2, LINK)],
        () if model.is_fleet() => fleet::grid(area, producers.len()),
        () => grid(area, producers.len()),
    };
    let shown = if cells.len() < producers.len() { cells.len() - 1 } else { producers.len() };
    let focus = model.input.subject.focus.as_deref().and_then(|name| model.participants.place(name));
    let first = focus.filter(|_| shown < producers.len()).unwrap_or(0);
    let mut cards = vec![None; producers.len()];
    for (turn, cell) in cells.iter().take(shown).enumerate() {
        let place = (first + turn) % producers.len();
        card(picture, model, place, *cell, !is_linked);
        cards[place] = Some(*cell);
    }
    if let Some(cell) = cells.get(shown).filter(|_| shown < producers.len()) {
        let more = units::count((producers.len() - shown) as u64, "more producer");
        let next = producers[(first + shown) % producers.len()].name.to_string();
        let item = Item::new("more-producers").with(Part::rect(*cell, 10.0).stroke(Tone::Wire, 1.0));
        picture.add(
            item.with(text(cell.center(), &more).size(12.0).dim().middle().fit(cell.width - 8.0))
                .label(more)
                .on_click(Action::Focus(next)),
        );
    }
    if is_linked && (model.input.shows_future || producers.iter().all(|one| model.producer(&one.name).is_some())) {
        picture.add(link(model, Area::around(area.center(), LINK, 54.0_f32.min(area.height))));
    }
    cards
}

/// Up to `count` cards.
fn grid(area: Area, count: usize) -> Vec<Area> {
    let rows_max = (((area.height + 6.0) / (CARD_MIN.1 + 6.0)) as usize).max(1);
    let columns_max = (((area.width + 6.0) / (CARD_MIN.0 + 40.0)) as usize).max(2);
    let count = count.min(rows_max * columns_max).max(1);
    let rows = if area.width < 560.0 && count <= rows_max { count } else { count.div_ceil(columns_max) };
    let columns = count.div_ceil(rows);
    let gap = if area.width < 560.0 { 6.0 } else { 10.0 };
    (0..count).map(|place| area.row(place / columns, rows, 6.0).column(place % columns, columns, gap)).collect()
}

fn link(model: &Model<'_>, area: Area) -> Item {
    let body = area.inset(26.0, 0.0);
    let id = model.participants.ids.first().copied().unwrap_or_default();
    let wire = |side: f32, place: usize| {
        Part::line(
            [area.at(side, 0.5), body.at(side, 0.5)],
            model.participants.tone(&model.participants.producers[place].name),
            2.0,
        )
    };
    Item::new("transactional-id")
        .with(marks::card(body))
        .with_all([wire(0.0, 0), wire(1.0, 1)])
        .with(text(body.at(0.5, 0.31), "Same transactional.id").size(12.0).dim().middle())
        .with(text(body.at(0.5, 0.68), id).size(14.0).bold().middle().fit(body.width - 12.0))
        .named("transactional-id", Tone::Ink)
        .label(format!("Both producers have the transactional ID {id}"))
}

fn card(picture: &mut Picture, model: &Model<'_>, place: usize, area: Area, shows_id: bool) {
    let name = &*model.participants.producers[place].name;
    let (id, label, tone) =
        (format!("producer:{name}"), model.input.subject.label(name), model.participants.tone(name));
    let is_alone = model.participants.producers.len() == 1;
    // A link in a caption cannot contain a space.
    let item = Item::new(&id).named(id.replace(' ', "-"), if is_alone || model.is_fleet() { Tone::Ink } else { tone });
    let item = item.named("producers", Tone::Ink);
    let Some(producer) = model.producer(name) else {
        if model.input.shows_future {
            let words = text(area.center(), label).middle().dim();
            let whole = first_fitting([words.clone().then(" has not started").dim()], area.width - 12.0);
            let words = whole.unwrap_or_else(|| words.fit(area.width - 12.0));
            let outline = Part::rect(area, 12.0).stroke(Tone::Wire, 1.0).dash(Dash::Dashed);
            picture.add(
                item.with(outline)
                    .with(words)
                    .named(format!("epoch:{name}"), tone)
                    .named(format!("call:{name}"), tone)
                    .label(format!("Producer {name} has not started")),
            );
        }
        return;
    };
    let item = described(item, model, place, producer).named(format!("epoch:{name}"), tone);
    if model.is_fleet() {
        return picture
            .add(fleet::tile(item, model, place, producer, area).named(format!("call:{name}"), tone).cause());
    }
    let is_tall = area.height >= 100.0;
    let inner = area.inset(if is_tall && area.width >= 240.0 { 8.0 } else { 4.0 }, if is_tall { 7.0 } else { 2.0 });
    let (header, body) = inner.split_top(if is_tall { 32.0 } else { (inner.height / 2.0).min(24.0) }, 0.0);
    let mut room = header.inset(7.0, 0.0);
    let mut item = item.with(marks::card(area));
    if let Some(epoch) = producer.producer_epoch.filter(|_| producer.transactional_id.is_some()) {
        let size = if is_tall && model.shows_epochs() { 14.0 } else { 12.0 };
        let word = format!("Epoch {epoch}");
        let (pill, rest) =
            room.split_right(font::width(&word, size, Face::Bold) + if is_tall { 18.0 } else { 8.0 }, 4.0);
        let pill = Area::around(pill.center().offset(4.0, 0.0), pill.width, (size + 12.0).min(header.height - 3.0));
        item = item.with_all(marks::pill(
            pill,
            &word,
            size,
            if model.shows_epochs() { tone } else { Tone::Dim },
            model.shows_epochs(),
        ));
        room = rest;
    }
    item = item.with_all(title(model, producer, room, if is_tall { 15.0 } else { 13.0 }, shows_id));
    if model.calls[place].is_empty() {
        let words = if producer.sent_count > 0 { "No recent calls" } else { "No calls yet" };
        let words = text(body.at(0.0, 0.0).offset(7.0, (body.height / 2.0).min(12.0)), words).size(12.0).dim();
        item = item.with(words).named(format!("call:{name}"), tone);
    }
    picture.add(item.cause());
    calls(picture, model, place, body);
}

/// With the producer's label for screen readers, and its menu.
fn described(item: Item, model: &Model<'_>, place: usize, producer: &ProducerSnapshot) -> Item {
    let (name, label) = (&*producer.name, model.input.subject.label(&producer.name));
    let epoch = producer.producer_epoch.map(|epoch| format!(", epoch {epoch}")).unwrap_or_default();
    let called = if label == name { String::new() } else { format!(" ({label})") };
    let state = match model.is_fleet() {
        true => fleet::status(model, place, producer).0.into_iter().next(),
        false => condition(producer).map(|(word, ..)| word.to_owned()),
    };
    let state = state.map(|state| format!(", {state}")).unwrap_or_default();
    let item = item.label(format!("Producer {name}{called}{epoch}{state}")).selectable();
    offers::menu(model, producer).into_iter().fold(item, |item, (label, action)| item.offers(label, action))
}

/// What is wrong with a producer, if anything is.
pub fn condition(producer: &ProducerSnapshot) -> Option<(&'static str, Tone, Icon)> {
    let is_fenced = producer.client_error.as_ref().is_some_and(|error| error.error.contains("FENCED"));
    match producer.process {
        ClientProcess::Crashed => Some(("crashed", Tone::Bad, Icon::Bolt)),
        ClientProcess::Frozen => Some(("frozen", Tone::Warn, Icon::Pause)),
        ClientProcess::Running if is_fenced => Some(("fenced", Tone::Bad, Icon::Lock)),
        ClientProcess::Running if producer.state == ProducerState::Closed => Some(("closed", Tone::Dim, Icon::Cross)),
        ClientProcess::Running => {
            (producer.client_state == Some(ClientState::FatalError)).then_some(("failed", Tone::Bad, Icon::Cross))
        }
    }
}

/// The name, and after it the producer's condition or id. An icon says the condition where words do not fit.
fn title(model: &Model<'_>, producer: &ProducerSnapshot, room: Area, size: f32, shows_id: bool) -> Vec<Part> {
    let label = model.input.subject.label(&producer.name);
    let is_alone = model.participants.producers.len() == 1;
    let ink = if is_alone { Tone::Ink } else { model.participants.tone(&producer.name) };
    let start = |word: &str, size: f32| text(room.at(0.0, 0.5), word).size(size).bold().tone(ink);
    let after = |title: &str, word: &str| start(title, size).then(format!("\u{a0}\u{a0}{word}")).size(13.0).dim();
    let condition = condition(producer);
    let whole = match (condition, id_of(producer)) {
        (Some((word, tone, _)), _) => Some(after(label, word).bold().tone(tone)),
        _ if is_alone => Some(after("Producer", label)),
        (_, Some(id)) => (shows_id && id != label).then(|| after(label, id)),
        (_, None) => (!model.participants.ids.is_empty()).then(|| after(label, "no transactions")),
    };
    if let Some(whole) = first_fitting(whole, room.width) {
        return vec![whole.into()];
    }
    let width = room.width - if condition.is_some() { 14.0 } else { 0.0 };
    let name =
        first_fitting([start(label, size), start(label, 13.0)], width).unwrap_or_else(|| start(label, 12.0).fit(width));
    let icon = condition.map(|(_, tone, icon)| Part::icon(icon, name.at.offset(name.width() + 6.0, 0.0), 12.0, tone));
    std::iter::once(name.into()).chain(icon).collect()
}

/// The latest calls, the newest highlighted.
fn calls(picture: &mut Picture, model: &Model<'_>, place: usize, area: Area) {
    let (name, lines) = (&*model.participants.producers[place].name, &model.calls[place]);
    let rows = ((area.height / 19.0) as usize).max(1);
    let rows = if area.height >= 88.0 { rows.min((area.height / 22.0) as usize) } else { rows };
    let shown = &lines[lines.len().saturating_sub(rows)..];
    for (row, line) in shown.iter().enumerate() {
        let is_last = row + 1 == shown.len();
        let cell = area.row(row, rows, 0.0);
        let tone = if line.exception().is_some() { Tone::Bad } else { model.participants.tone(name) };
        let words = match line.exception() {
            Some(exception) => format!("{}() failed with {exception}", line.call.method()),
            None if line.progress == Progress::Waiting => format!("{}() is waiting", line.call.method()),
            None => format!("{}() returned", line.call.method()),
        };
        let item = Item::new(format!("call:{}", line.event))
            .with(Part::rect(cell, 7.0).fill(tone.shade(Shade::Tint)).opacity(if is_last { 0.8 } else { 0.0 }))
            .with_all(line_parts(line, cell.inset(7.0, 0.0), tone, is_last, model.shows_epochs()))
            .label(words)
            .cause()
            .inside(format!("producer:{name}"));
        picture.add(if is_last { item.named(format!("call:{name}"), tone) } else { item });
    }
}

fn line_parts(line: &Line<'_>, area: Area, tone: Tone, is_last: bool, shows_epochs: bool) -> Vec<Part> {
    let method = line.call.method();
    let verb = method.trim_end_matches("Transactions").trim_end_matches("Transaction").trim_end_matches("To");
    let code = match (line.count, line.key) {
        (1, Some(key)) => format!("{method}({key});"),
        (1, None) => format!("{method}();"),
        (count, _) => format!("{method}() × {count}"),
    };
    let size = if area.width >= 240.0 && area.height >= 21.0 { 13.0 } else { 12.0 };
    let styled = |code: &str| {
        let code = text(area.at(0.0, 0.5), code).size(size).mono();
        if is_last { code.bold().tone(tone) } else { code.dim() }
    };
    let note = |word: &str| {
        text(area.at(1.0, 0.5), word).size(12.0).end().tone(if is_last || shows_epochs { tone } else { Tone::Dim })
    };
    if let Some(exception) = line.exception() {
        // "KafkaException" would say nothing without its suffix.
        let short = exception.strip_suffix("Exception").filter(|stem| stem.len() > 8).unwrap_or(exception);
        let errors = [exception, short].map(|word| note(word).bold().tone(Tone::Bad));
        let pairs = [(&*code, 0), (&*code, 1), (verb, 0), (verb, 1), ("", 0), ("", 1)]
            .map(|(code, error)| (styled(code), errors[error].clone()));
        let fitting = pairs.into_iter().find(|(code, error)| code.width() + error.width() + 6.0 <= area.width);
        let (code, error) = fitting.unwrap_or_else(|| (styled(""), errors[1].clone().fit(area.width)));
        return vec![code.into(), error.into()];
    }
    let word = match (line.progress, line.epoch.filter(|_| shows_epochs), line.offset) {
        _ if line.then_froze => "then froze".to_owned(),
        (Progress::Waiting, ..) => if line.call == Call::Send { "sending" } else { "waiting" }.to_owned(),
        (_, Some(epoch), _) => format!("got epoch {epoch}"),
        (_, _, Some(offset)) => format!("offset {offset}"),
        _ => if is_last && line.call != Call::Send { "returned" } else { "" }.to_owned(),
    };
    let short = if line.call == Call::Send { code.clone() } else { verb.to_owned() };
    let code =
        first_fitting([styled(&code)], area.width - 16.0).unwrap_or_else(|| styled(&short).fit(area.width - 16.0));
    let note = first_fitting([note(&word)], area.width - code.width() - 18.0).unwrap_or_else(|| note(""));
    let icon = if line.progress == Progress::Waiting { Icon::Clock } else { Icon::Check };
    let icon = Part::icon(icon, point(area.right() - note.width() / 1.05 - 9.0, area.center().y), 12.0, tone);
    vec![code.into(), note.into(), icon.opacity(if is_last && !line.then_froze { 1.0 } else { 0.0 })]
}
