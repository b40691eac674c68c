//! The stations inside the producer: the key, its bytes, their hash, and the treatment of the sign.

use messages::{tr, trn};
use std::collections::BTreeSet;

use keymap::descriptions;
use partitioner::encoding::Encoding;
use partitioner::{HashFunction, HashValue, KeyRule, SignRule};
use parts::record::Record as Tile;
use picture::marks;
use picture::{
    Area, Color, Dash, Face, Icon, Item, ItemId, Part, Picture, Segment, Shade, Swatch, Tone, font, point, text,
};
use viewkit::{Font, Press, events, font_size, gap, logs};

use super::header;
use super::layout::{Form, Layout, ROW_TITLE_MAX};
use super::model::{Model, SendPhase, SendState};

/// No key has this color.
const SIGN: Tone = Tone::Ink;
/// Sends whose keys a caption can use to point at the key station.
const NAMED_MAX: usize = 32;

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    if layout.has_frames {
        picture.add(frames(layout));
    }
    picture.add(conveyor(model, layout));
    draw_bytes(picture, model, layout);
    match model.state {
        SendState::Failed(error) => {
            picture.add(message(layout, "error", events::exception(error), &error.message, Tone::Bad));
        }
        SendState::Blocked => {
            let detail = tr!("It is waiting for partition metadata or for space in the buffer.");
            picture.add(message(layout, "error", tr!("send() has no partition yet"), detail, Tone::Warn));
        }
        _ if model.explicit().is_some() => {
            let detail = tr!("The application sets the partition.");
            picture
                .add(message(layout, "hash", tr!("The key is not hashed"), detail, Tone::Dim).named("sign", Tone::Dim));
        }
        _ if model.is_keyless() => {}
        _ => draw_arithmetic(picture, model, layout),
    }
}

/// A station's box with the first title that fits. In a row, the last title is the only one.
pub fn station(model: &Model<'_>, layout: &Layout, phase: SendPhase, name: &str, titles: &[String]) -> Item {
    let area = layout.station(phase);
    let tone = model.tone;
    let is_active = model.record.is_some() && model.phase.min(SendPhase::Pick) == phase;
    let (body, title) = if layout.form == Form::Rows {
        let fill = if is_active { tone.shade(Shade::Wash) } else { Color::LANE };
        let title = text(area.at(0.0, 0.5).offset(6.0, 0.0), titles.last().map_or("", String::as_str));
        (Part::rect(area, 7.0).fill(fill), title.size(font_size::SMALL).bold().fit(ROW_TITLE_MAX))
    } else {
        let size = if layout.form == Form::Roomy { font_size::BODY } else { font_size::SMALL };
        let title = Font::bold(size).choose(titles, area.width - 6.0);
        let body = if is_active { marks::card(area).stroke(tone, 2.0) } else { marks::card(area) };
        (body, Font::bold(size).text(area.at(0.5, 0.0).offset(0.0, 16.0), title).middle())
    };
    let tone = if phase == SendPhase::Sign { SIGN } else { tone };
    let item = Item::new(name).with(body).with(title).named(name, tone);
    item.inside(ItemId::producer(&model.source.producer.name)).label(titles.first().cloned().unwrap_or_default())
}

fn frames(layout: &Layout) -> Item {
    let margin = if layout.form == Form::Roomy { 8.0 } else { 4.0 };
    let frame = |area: Area| Area::new(area.x - margin, area.y - 27.0, area.width + 2.0 * margin, area.height + 39.0);
    let serializer = frame(layout.station(SendPhase::Bytes));
    let partitioner = frame(layout.panel().union(layout.station(SendPhase::Pick)));
    let heading = |area: Area, name: &str| text(point(area.x + 12.0, area.y + 14.0), name).bold();
    Item::new("frames")
        .with(Part::rect(layout.card, 0.0))
        .with(Part::rect(serializer, 12.0).fill(Color::LANE))
        .with(Part::rect(partitioner, 12.0).fill(Color::LANE))
        .with(heading(serializer, tr!("Serializer")).dim().fit(serializer.width - 12.0))
        .with(heading(partitioner, tr!("Partitioner")).dim())
}

/// The band that joins the stations, colored as far as the record has come.
fn conveyor(model: &Model<'_>, layout: &Layout) -> Item {
    let steps = [SendPhase::Key, SendPhase::Bytes, SendPhase::Hash, SendPhase::Sign, SendPhase::Pick];
    let link = |pair: &[SendPhase]| {
        let from = layout.station(pair[0]);
        let to = layout.station(pair[1]);
        let is_passed = model.phase >= pair[1];
        let band = if is_passed { model.tone.shade(Shade::Tint) } else { Tone::Ink.shade(Shade::Wash) };
        let ink = if is_passed { model.tone } else { Tone::Faint };
        if layout.form == Form::Rows {
            let on_rail = |phase: SendPhase| layout.passing_place(phase, 0).center();
            let dot = Part::circle(on_rail(pair[1]), 3.0).fill(ink);
            return [Part::line([on_rail(pair[0]).offset(0.0, 6.0), on_rail(pair[1])], band, 6.0), dot];
        }
        let gap = Area::new(from.right(), from.center().y - 7.0, to.x - from.right(), 14.0);
        [Part::rect(gap, 0.0).fill(band), Part::icon(Icon::Chevron, gap.center(), 12.0, ink)]
    };
    Item::new("conveyor").with_all(steps.windows(2).flat_map(link))
}

/// Draws the key. A caption that names a key that is drawn nowhere else points at this station.
pub fn draw_key(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let chip = layout.key_chip();
    let station = layout.station(SendPhase::Key);
    let name = |key: Option<&str>| key.map_or("keyless".to_owned(), |key| ItemId::key(key).to_string());
    let heading = match layout.form {
        Form::Rows => Font::SMALL_BOLD.text(station.at(0.0, 0.5).offset(6.0, 0.0), tr!("Key")).fit(ROW_TITLE_MAX),
        _ => Font::BODY_BOLD.text(chip.at(0.5, 0.0).offset(0.0, -14.0), tr!("Key")).middle().fit(chip.width),
    };
    // The passing record lies on the key until it leaves, and carries the words.
    let is_covered = layout.form != Form::Rows && model.phase == SendPhase::Key && model.decision().is_some();
    let label = if is_covered { "" } else { model.key_label() };
    let mut item = Item::new("key").with_all(Tile::new(label, model.style).parts(chip));
    item = item.with(heading).named(name(model.key.as_deref()), model.style.tone).cause();
    let past = model.run.past.iter().rev().filter_map(|event| model.source.sent(event)).take(NAMED_MAX);
    let future = model.run.future.iter().filter_map(|event| model.source.sent(event)).take(NAMED_MAX);
    let keys: BTreeSet<_> = past.chain(future).map(|(record, _)| logs::key_of(record)).collect();
    for key in keys.into_iter().filter(|key| *key != model.key.as_deref() && picture.tone_of(&name(*key)).is_none()) {
        item = item.named(name(key), model.run.keys.of(key).tone);
    }
    let producer = ItemId::producer(&model.source.producer.name).to_string();
    picture.add(item.label(tr!("Key: {key}", key = model.key_label())).inside(producer));
}

fn draw_bytes(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    // The station's menu offers the other encodings.
    let titles = [tr!("Turn it into bytes"), tr!("Serialize"), tr!("Bytes")].map(str::to_owned);
    let mut item = station(model, layout, SendPhase::Bytes, "serializer", &titles);
    for (encoding, action) in header::encodings(model).into_iter().filter(|(it, _)| Some(*it) != model.encoding()) {
        let name = Press::SERIALIZE.with(&encoding.id());
        let label = tr!("Serialize as {encoding}", encoding = descriptions::encoding(encoding));
        item = item.offers(Segment::new(label, action).named(name));
    }

    // Except in a row, a footer holds the serializer switch, or else names the encoding.
    let mut content = layout.content(SendPhase::Bytes);
    let encoding = match model.encoding() {
        Some(Encoding::Utf8) => "UTF-8",
        Some(other) => descriptions::encoding(other),
        None => tr!("bytes" as "key encoding"),
    };
    if layout.form != Form::Rows {
        let (footer, rest) = content.split_bottom(if layout.form == Form::Roomy { 28.0 } else { 26.0 }, gap::TIGHT);
        content = rest;
        let wordings = [tr!("{encoding}, shown in hex"), tr!("{encoding}, in hex"), encoding.to_owned()];
        let is_hex = model.encoding() == Some(Encoding::Hex);
        let note = Font::SMALL.choose(&wordings[if is_hex { 2 } else { 0 }..], footer.width);
        match header::serializer_control(model, footer.inset(-6.0, 0.0)) {
            Some(control) => picture.controls.push(control),
            None if model.key.is_some() => item = item.with(Font::SMALL.text(footer.center(), note).dim().middle()),
            None => {}
        }
    }

    // The station is an empty outline until the record arrives. A missing or empty key is shown as a word.
    let bytes = model.bytes().filter(|bytes| !bytes.is_empty());
    if model.phase < SendPhase::Bytes {
        let empty = Area::around(content.center(), content.width, content.height.min(28.0) - 4.0);
        picture.add(item.with(Part::rect(empty, 6.0).stroke(Tone::Wire, 1.0).dash(Dash::Dashed)));

        // A row has no footer, so nothing else would show the choice of another encoding.
        if layout.form == Form::Rows && model.key.is_some() && model.record.is_none() {
            let name = Item::new(format!("encoding:{encoding}")).with(Font::SMALL.centered(empty, &[encoding]).dim());
            picture.add(name.inside("serializer").cause());
        }
        return;
    }
    let Some(bytes) = bytes else {
        let word = if model.key.is_some() { byte_count(0) } else { "null".to_owned() };
        let word = text(content.center(), word).mono().dim().middle();
        return picture
            .add(item.label(tr!("{label}: {value}", label = tr!("Serializer"), value = word.content())).with(word));
    };

    // Any other key is shown as one cell per byte.
    if has_schema_id(model) {
        picture.explain(Swatch::Outline, Tone::Ink, tr!("Schema id"));
    }
    let hex: Vec<String> = bytes.iter().take(64).map(|byte| format!("{byte:02x}")).collect();
    let label = tr!(
        "{label}: {first}, {second}",
        label = tr!("Serializer"),
        first = byte_count(bytes.len()),
        second = hex.join(" ")
    );
    picture.add(item.with_all(byte_cells(model, bytes, content)).label(label));
}

fn byte_count(bytes: usize) -> String {
    trn!(bytes, "{bytes} byte", "{bytes} bytes")
}

/// The number of bytes before an Avro key: the magic byte and the schema id.
const AVRO_HEADER: usize = 5;

fn has_schema_id(model: &Model<'_>) -> bool {
    matches!(model.encoding(), Some(Encoding::AvroString { .. }))
}

/// The bytes in hex, under their characters if there is room. What does not fit is counted in the last cell.
fn byte_cells(model: &Model<'_>, bytes: &[u8], area: Area) -> Vec<Part> {
    let tone = model.tone;

    // Spread the bytes evenly over the rows that fit. If some are left out, their count takes the last two cells.
    // A short Avro key that would be cramped has its magic byte and schema id on a row of their own.
    let is_cramped = area.width < 26.0 * bytes.len() as f32;
    let has_header_row = has_schema_id(model) && is_cramped && area.height >= 36.0 && bytes.len() <= 2 * AVRO_HEADER;
    let columns = ((area.width / 19.0) as usize).max(3);
    let columns = if has_header_row { columns.min(AVRO_HEADER) } else { columns };
    let has_letters = bytes.len() <= columns && area.height >= 44.0;
    let rows = bytes.len().div_ceil(columns).min((area.height / 18.0) as usize).max(1);
    let columns = if has_header_row { columns } else { columns.min(bytes.len().div_ceil(rows)) };
    let shown = if bytes.len() > rows * columns { rows * columns - 2 } else { bytes.len() };

    // The grid is centered, or left-aligned in a low area. Larger cells get a larger font.
    let pitch = (area.width / columns as f32).min(44.0);
    let height =
        (area.height / rows as f32).min(if has_letters { (area.height - 22.0).clamp(27.0, 36.0) } else { 28.0 });
    let center = area.center().offset(0.0, if has_letters { 10.0 } else { 0.0 });
    let mut grid = Area::around(center, pitch * columns as f32, height * rows as f32);
    grid.x = if area.height < 30.0 { area.x } else { grid.x };
    let cell =
        |index: usize| grid.row(index / columns, rows, 0.0).column(index % columns, columns, 0.0).inset(1.0, 1.0);
    let size = match pitch {
        32.0.. if height >= 27.0 => font_size::HEADLINE,
        24.0.. if height >= 24.0 => font_size::LARGE,
        _ => font_size::SMALL,
    };

    // The four bytes of a schema id are outlined. The bytes of a number get no characters.
    let mut parts = Vec::new();
    for (index, byte) in bytes[..shown].iter().enumerate() {
        let cell = cell(index);
        let body = Part::rect(cell, 5.0).fill(tone.shade(Shade::Tint));
        parts.push(if has_schema_id(model) && (1..AVRO_HEADER).contains(&index) {
            body.fill(Tone::Panel).stroke(Tone::Ink, 1.25).dash(Dash::Dashed)
        } else {
            body
        });
        parts.push(Font::sans(size).text(cell.center(), format!("{byte:02x}")).mono().middle().into());
        if has_letters
            && byte.is_ascii_graphic()
            && !matches!(model.encoding(), Some(Encoding::Int32 | Encoding::Int64))
        {
            let letter = text(cell.at(0.5, 0.0).offset(0.0, -11.0), char::from(*byte).to_string());
            parts.push(letter.size(font_size::LARGE).mono().bold().tone(tone).middle().into());
        }
    }

    if shown < bytes.len() {
        let rest = cell(shown).union(cell(shown + 1));
        let count = Font::SMALL.text(rest.center(), format!("+{}", bytes.len() - shown)).dim().middle();
        parts.push(count.fit(rest.width).into());
    }
    parts
}

/// Titles of the sign station, the longest first.
fn sign_titles(sign: SignRule, is_digest: bool) -> Vec<&'static str> {
    match sign {
        _ if is_digest => vec![tr!("Use the whole digest"), tr!("All 160 bits"), tr!("Digest")],
        SignRule::Mask => vec![tr!("Clear the sign bit"), tr!("Clear sign bit"), tr!("Sign bit" as "short step title")],
        SignRule::Unsigned => vec![tr!("Read it as unsigned"), tr!("Unsigned" as "short step title")],
        SignRule::AbsFirst | SignRule::AbsMinZero | SignRule::NaiveAbs => {
            vec![tr!("Take the absolute value"), tr!("Absolute" as "short step title")]
        }
        SignRule::SignedNegate | SignRule::Floor | SignRule::Signed => {
            // Translators: A short step title has room for about 9 characters.
            vec![tr!("Keep the sign"), tr!("Signed" as "short step title")]
        }
    }
}

fn draw_arithmetic(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    // Before a key has been hashed, the stations show the client's rule.
    let hashed = model.hashed();
    let planned = model.client.and_then(|client| match client.key_rule {
        KeyRule::Hash { function, sign, .. } => Some((function, sign)),
        KeyRule::Ignored(_) | KeyRule::NotReproducible(_) => None,
    });
    let Some((function, sign)) = hashed.map(|hashed| (hashed.function, hashed.sign)).or(planned) else { return };

    // Each station has alternative titles and a value. If there is no dividend, the sign station repeats the hash.
    let name = descriptions::hash_function(function);
    let is_digest = function == HashFunction::Sha1;
    let short = if function.label().len() <= 7 { name } else { tr!("Hash") };
    let hash_titles = [tr!("Hash with {function}", function = name), name.to_owned(), short.to_owned()];
    let sign_titles: Vec<String> = sign_titles(sign, is_digest).iter().map(|title| (*title).to_owned()).collect();
    let raw = hashed.map(|hashed| match hashed.value {
        HashValue::Word(bits) => (bits, hashed.raw.clone()),
        HashValue::Digest([a, b, c, d, ..]) => (u32::from_be_bytes([a, b, c, d]), hashed.raw.clone()),
    });
    let dividend = hashed.and_then(|hashed| hashed.dividend).map(|number| (number as u32, number.to_string()));
    let stations = [
        (SendPhase::Hash, "hash", &hash_titles[..], raw.clone()),
        (SendPhase::Sign, "sign", &sign_titles[..], dividend.or(raw)),
    ];

    // A station shows its value only once the record has reached it.
    let has_sign = sign.reads_signed() && !is_digest;
    for (phase, name, titles, value) in stations {
        let value = if model.phase >= phase { value } else { None };
        let mut item = station(model, layout, phase, name, titles);
        if let Some((_, number)) = &value {
            item = item.label(tr!("{label}: {value}", label = titles[0], value = number));
        }
        picture.add(item.with_all(bits(model, layout, phase, value, has_sign)));
    }

    picture.explain(Swatch::Filled, model.tone, tr!("Bit is 1"));
    if has_sign {
        picture.explain(Swatch::Filled, SIGN, tr!("Sign bit"));
    }
}

/// 32 bits and the number that they stand for; empty cells until the record gets here.
fn bits(
    model: &Model<'_>,
    layout: &Layout,
    phase: SendPhase,
    value: Option<(u32, String)>,
    has_sign: bool,
) -> Vec<Part> {
    let content = layout.content(phase);
    let is_row = layout.form == Form::Rows;

    // In a row, the bits form one line with the first bit set apart. Otherwise they form four lines of eight.
    let (line, grid) =
        if is_row { content.split_right(82.0, gap::SMALL) } else { content.split_bottom(20.0, gap::TIGHT) };
    let grid = if is_row {
        Area::around(grid.center(), grid.width, 14.0)
    } else {
        Area::around(grid.center(), grid.width.min(grid.height * 2.25), grid.height)
    };
    let cell = |bit: usize| {
        if !is_row {
            grid.row(bit / 8, 4, 2.5).column(bit % 8, 8, 2.5)
        } else if bit == 0 {
            grid.split_left(11.0, 0.0).0.inset(0.0, -1.0)
        } else {
            grid.split_left(11.0, gap::TIGHT).1.column(bit - 1, 31, 1.0)
        }
    };

    // The most significant bit comes first, and the bits that are 1 are colored.
    let is_set = |bit: usize| value.as_ref().is_some_and(|(word, _)| (word >> (31 - bit)) & 1 == 1);
    let paint = |bit: usize| {
        let fill = if is_set(bit) { model.tone.shade(Shade::Strong) } else { Tone::Ink.shade(Shade::Wash) };
        Part::rect(cell(bit), if is_row { 1.0 } else { 3.0 }).fill(fill)
    };
    let mut parts: Vec<Part> = (0..32).map(paint).collect();
    let Some((_, number)) = &value else { return parts };

    // The sign bit is highlighted and shows its digit.
    if has_sign {
        let area = if is_row { cell(0) } else { Area::around(cell(0).center().offset(-1.5, -1.5), 17.0, 17.0) };
        let (fill, ink) = if is_set(0) { (Shade::Text, Tone::Panel) } else { (Shade::Tint, SIGN) };
        parts.push(Part::rect(area, 4.0).fill(SIGN.shade(fill)).stroke(SIGN, 1.0));
        parts.push(
            Font::SMALL.text(area.center(), u8::from(is_set(0)).to_string()).mono().bold().middle().tone(ink).into(),
        );
    }

    // The number's minus sign has the same color as the sign bit.
    let size = (line.width / 6.8).clamp(12.0, 16.0).floor();
    let (minus, digits) = number.strip_prefix('-').map_or(("", number.as_str()), |digits| ("-", digits));
    let number =
        Font::sans(size).text(line.center(), minus).mono().bold().tone(SIGN).then(digits).mono().fit(line.width);
    parts.push(if is_row { picture::Text { at: line.at(1.0, 0.5), ..number.end() } } else { number.middle() }.into());
    parts
}

/// A heading and a sentence in place of the hash and sign stations.
fn message(layout: &Layout, name: &str, heading: &str, detail: &str, tone: Tone) -> Item {
    let area = layout.panel();
    let is_row = layout.form == Form::Rows;
    let body = match tone {
        Tone::Dim => marks::card(area).dash(Dash::Dashed),
        _ => marks::tinted_card(area, tone),
    };
    let room = area.width - 14.0;
    let pitch = if is_row { 14.6 } else { 17.0 };
    let count = ((area.height / pitch).round() as usize).saturating_sub(1).clamp(1, 4);
    let lines = font::wrap(detail, font_size::SMALL, Face::Sans, room, count);
    let at = |row: usize| area.center().offset(0.0, (row as f32 - lines.len() as f32 / 2.0) * pitch);
    let title = text(at(0), heading)
        .size(if is_row { font_size::SMALL } else { font_size::BODY })
        .bold()
        .tone(tone)
        .middle()
        .fit(room);
    let lines = lines.iter().enumerate().map(|(row, line)| Font::SMALL.text(at(row + 1), line).dim().middle());
    let item = Item::new(format!("message:{name}")).with(body).with(title).with_all(lines);
    item.named(name, tone).label(tr!("{heading}. {detail}"))
}
