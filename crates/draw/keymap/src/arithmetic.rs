//! Draws how the selected key gets its partition: bytes, hash, sign rule and remainder.

use messages::tr;
use partitioner::encoding::Encoding;
use partitioner::{Decision, Hashed, SignRule};
use parts::record::Record;
use picture::font::{self, Face};
use picture::{Area, Dash, Icon, Item, Part, Picture, Shade, Tone, text};

use crate::map::{Key, Mapping, Route};
use crate::outcome::{Change, Outcome};
use crate::{descriptions, wording};

/// Bytes that are spelled out.
const BYTES_MAX: usize = 8;
/// The room for an arrow between two stages.
const ARROW: f32 = 34.0;

/// One mapping's decision about the key.
struct Calculation {
    mapping: Mapping,
    /// "Before", "Now" or the client's name.
    title: String,
    /// If the key was not hashed, the reason as a sentence.
    hashed: Result<Hashed, String>,
}

impl Calculation {
    fn new(key: &Key, mapping: Mapping, title: String) -> Calculation {
        let explain = |bytes: Vec<u8>| mapping.client.explain(Some(&bytes), mapping.partitions).decision;
        let hashed = match (&key.route, key.bytes(mapping.encoding).map(explain)) {
            (Route::Explicit(Some(partition)), _) => Err(tr!("The application sets partition {partition} itself.")),
            (Route::Explicit(None), _) => {
                Err(tr!("The application sets the partition of each record itself.").to_owned())
            }
            (_, Err(error)) => Err(descriptions::encoding_error(&error)),
            (_, Ok(Decision::NotHashed(why))) => Err(descriptions::not_hashed(why)),
            (_, Ok(Decision::Hashed(hashed))) => Ok(hashed),
        };
        Calculation { mapping, title, hashed }
    }

    /// "murmur2, sign bit cleared".
    fn method(&self) -> String {
        let hash = wording::hash(&self.mapping).unwrap_or_default();
        match self.hashed.as_ref().map(|hashed| hashed.sign) {
            Ok(SignRule::Unsigned) => hash.to_owned(),
            Ok(sign) => tr!("{first}, {second}", first = hash, second = descriptions::sign_rule(sign)),
            Err(_) => tr!("not by key").to_owned(),
        }
    }

    /// The last step, from the longest wording to the shortest.
    fn results(&self) -> Vec<String> {
        let hashed = match &self.hashed {
            Ok(hashed) => hashed,
            Err(reason) => return vec![reason.clone(), tr!("Not decided by the key").to_owned()],
        };
        let count = self.mapping.partitions;
        let partition = hashed.partition;
        let dividend =
            hashed.dividend.map_or(tr!("hash" as "value in a formula").to_owned(), |dividend| dividend.to_string());
        let bar = if hashed.remainder.is_some_and(|remainder| remainder < 0) { "|" } else { "" };
        let division = format!("{bar}{dividend} mod {count}{bar}");
        let short = format!("{bar}… mod {count}{bar} = P{partition}");
        vec![tr!("{division} = partition {partition}"), format!("{division} = P{partition}"), short]
    }
}

/// The workings under the baseline, if there is one, and now.
fn workings(outcome: &Outcome<'_>, key: &Key) -> (Option<Calculation>, Calculation) {
    let now = outcome.map.mapping;
    let Some(before) = outcome.changed_from() else {
        return (None, Calculation::new(key, now, wording::client(&now)));
    };
    let (old, new) = match outcome.change {
        Change::Partitions if outcome.map.stale_partitions() == Some(before.partitions) => {
            (tr!("Now").to_owned(), tr!("Later").to_owned())
        }
        Change::Partitions | Change::Other => (tr!("Before").to_owned(), tr!("Now").to_owned()),
        _ => (wording::difference(&before, &now), wording::difference(&now, &before)),
    };
    (Some(Calculation::new(key, before, old)), Calculation::new(key, now, new))
}

/// Adds the arithmetic as a row of stages if `is_staged`, otherwise as two lines of text.
pub fn add(picture: &mut Picture, outcome: &Outcome<'_>, area: Area, is_staged: bool) {
    let key = outcome.keys[outcome.selected].key;
    let (before, now) = workings(outcome, key);

    // The key's chip comes first, on the left.
    let (size, height, longest) = if is_staged { (15.0, 38.0, 170.0) } else { (13.0, 30.0, area.width * 0.22) };
    let width = (picture::Font::bold(size).width(&key.shown()) + 30.0).min(longest).max(40.0);
    let (chip, rest) = area.split_left(width, if is_staged { 0.0 } else { 9.0 });
    let chip = Record::new(key.shown(), key.style).parts(Area::around(chip.center(), width, height));
    picture.add(Item::new("arithmetic:key").with_all(chip).cause());

    // The calculation fills the remaining width. A screen reader gets it as text.
    let parts =
        if is_staged { stages(key, before.as_ref(), &now, rest) } else { lines(key, before.as_ref(), &now, rest) };
    let sentence = |calculation: &Calculation| {
        format!("{} ({}): {}", calculation.title, calculation.method(), calculation.results()[0])
    };
    let sentences: Vec<String> = before.iter().chain([&now]).map(sentence).collect();
    let label = messages::sentences(&tr!("How {key} gets its partition.", key = key.shown()), &sentences.join("; "));
    let item = Item::new("arithmetic").with(Part::rect(rest, 0.0)).with_all(parts);
    picture.add(item.named("arithmetic", key.style.tone).label(label).cause());
}

fn lines(key: &Key, before: Option<&Calculation>, now: &Calculation, area: Area) -> Vec<Part> {
    let size = if area.width >= 330.0 { 13.0 } else { 12.0 };

    // Each calculation has alternative wordings of one line, longest first.
    let titled = |calculation: &Calculation| {
        let title = &calculation.title;
        let results = calculation.results();
        let hash = wording::hash(&calculation.mapping).map(|hash| format!("{title} ({hash}): {}", results[0]));
        // Of a client with a partitioner in brackets, the partitioner says more.
        let client = wording::client(&calculation.mapping);
        let bracketed = client.strip_suffix(')').and_then(|client| client.split_once(" ("));
        let variant = match bracketed {
            Some((_, partitioner)) if client == *title => partitioner,
            _ => title.as_str(),
        };
        let short = font::fit(variant, size, Face::Bold, area.width * 0.48);
        let wordings = results.iter().take(2).map(|result| tr!("{label}: {value}", label = title, value = result));
        hash.into_iter()
            .chain(wordings)
            .chain(results.iter().map(|result| tr!("{label}: {value}", label = short, value = result)))
            .collect()
    };

    // The two lines show why the key is not hashed, or both calculations, or the hash and then the remainder.
    let (first, second): (Vec<String>, Vec<String>) = match (before, &now.hashed) {
        (_, Err(reason)) => {
            let lines = font::wrap(reason, size, Face::Sans, area.width, 2);
            let y = |row: usize| (row as f32 - (lines.len() as f32 - 1.0) / 2.0) * 18.0;
            let line = |(row, line)| text(area.at(0.0, 0.5).offset(0.0, y(row)), line).size(size).dim().into();
            return lines.iter().enumerate().map(line).collect();
        }
        (Some(before), Ok(_)) => (titled(before), titled(now)),
        (None, Ok(hashed)) => {
            let function = wording::hash(&now.mapping).unwrap_or_default();
            let hash = tr!("{function} hash {hash}", hash = hashed.raw);
            (
                vec![
                    tr!("{first}, {second}", first = hash, second = descriptions::sign_rule(hashed.sign)),
                    now.method(),
                    hash,
                ],
                now.results(),
            )
        }
    };

    // The second line is bold because it holds the current result.
    let line = |wordings: &[String], face: Face, y: f32| {
        text(area.at(0.0, 0.5).offset(0.0, y), font::first_that_fits(wordings, size, face, area.width)).size(size)
    };
    vec![line(&first, Face::Sans, -9.0).dim().into(), line(&second, Face::Bold, 9.0).bold().tone(key.style.tone).into()]
}

/// The steps that both workings have in common, as a caption and a value each.
fn shared_steps(key: &Key, before: Option<&Calculation>, now: &Calculation) -> Vec<(String, String)> {
    // With different encodings, the calculations differ from the first step on.
    let encoding = now.mapping.encoding;
    if before.is_some_and(|old| old.mapping.encoding != encoding) {
        return Vec::new();
    }

    // The first step shows the serialized key in hex.
    let Ok(bytes) = key.bytes(encoding) else { return Vec::new() };
    let digits: Vec<String> = bytes.iter().take(BYTES_MAX).map(|byte| format!("{byte:02x}")).collect();
    let digits = if bytes.is_empty() { tr!("none" as "bytes").to_owned() } else { digits.join(" ") };
    let is_text = encoding == Encoding::Utf8 && bytes == key.text.as_bytes();
    let caption = if is_text { tr!("UTF-8 bytes") } else { tr!("Serialized bytes") };
    let mut steps = vec![(caption.to_owned(), digits + if bytes.len() > BYTES_MAX { " …" } else { "" })];

    // The hash and the sign rule are shared only if both calculations use the same client.
    let has_one_hash = before.is_none_or(|old| old.mapping.client.id == now.mapping.client.id);
    if has_one_hash && let Ok(hashed) = &now.hashed {
        let function = wording::hash(&now.mapping).unwrap_or_default();
        steps.push((tr!("{function} hash"), font::fit(&hashed.raw, 15.0, Face::Mono, 150.0)));
        let sign_step = match hashed.sign {
            SignRule::Mask => Some(tr!("Sign bit cleared")),
            SignRule::AbsFirst => Some(tr!("Negated if negative")),
            SignRule::AbsMinZero => Some(tr!("Absolute value")),
            _ => None,
        };
        if let (Some(caption), Some(dividend)) = (sign_step, hashed.dividend) {
            steps.push((caption.to_owned(), dividend.to_string()));
        }
    }
    steps
}

fn stages(key: &Key, before: Option<&Calculation>, now: &Calculation, area: Area) -> Vec<Part> {
    let mut steps = shared_steps(key, before, now);
    let follows_hash = steps.len() > 1;
    let results: Vec<&Calculation> = before.into_iter().chain([now]).collect();

    // The result boxes need a minimum width, so the first step is dropped if the row is too narrow.
    let least = if follows_hash { 190.0 } else { 300.0 } * results.len() as f32;
    let width = |(caption, value): &(String, String)| {
        font::width(caption, 12.0, Face::Sans).max(font::width(value, 15.0, Face::Mono)) + ARROW
    };
    let needed = |steps: &[(String, String)]| steps.iter().map(width).sum::<f32>() + ARROW;
    if !steps.is_empty() && needed(&steps) + least > area.width {
        steps.remove(0);
    }

    // The result boxes go on the right, and the steps are spread over the remaining width.
    let most = if now.hashed.is_ok() { least * 1.2 } else { area.width };
    let (boxes, mut rest) = area.split_right((area.width - needed(&steps)).min(most), 0.0);
    let gap = ARROW + (rest.width - needed(&steps)) / (steps.len() + 1) as f32;
    let arrow = |area: Area| Part::icon(Icon::Arrow, area.at(0.0, 0.5).offset(gap / 2.0, 0.0), 14.0, Tone::Faint);
    let mut parts = vec![arrow(rest)];
    for step in &steps {
        let at = rest.at(0.0, 0.5).offset(gap, 0.0);
        parts.push(text(at.offset(0.0, -11.0), &step.0).size(12.0).dim().into());
        parts.push(text(at.offset(0.0, 9.0), &step.1).size(15.0).mono().into());
        rest = rest.split_left(width(step) - ARROW, gap).1;
        parts.push(arrow(rest));
    }

    // Each calculation gets a result box. The current one is last.
    for (index, calculation) in results.iter().enumerate() {
        let area = boxes.column(index, results.len(), 10.0);
        parts.extend(result(calculation, area, key.style.tone, index + 1 == results.len(), follows_hash));
    }
    parts
}

/// A box with the remainder. If the hash is not among the stages before it, the box names it.
fn result(calculation: &Calculation, area: Area, tone: Tone, is_now: bool, follows_hash: bool) -> [Part; 3] {
    // The current result is filled, and the baseline's result is dashed.
    let body = Part::rect(area, 10.0).stroke(tone.shade(Shade::Vivid), 1.0);
    let (body, ink) =
        if is_now { (body.fill(tone.shade(Shade::Tint)), tone) } else { (body.dash(Dash::Dashed), Tone::Dim) };

    // The box does not repeat what the stages before it already show.
    let mut titles = vec![calculation.title.clone()];
    let mut results = calculation.results();
    match &calculation.hashed {
        Ok(hashed) if follows_hash => {
            let count = calculation.mapping.partitions;
            let partition = hashed.partition;
            let is_negated = hashed.remainder.is_some_and(|remainder| remainder < 0);
            let division = if is_negated { tr!("mod {count}, negated") } else { format!("mod {count}") };
            results = vec![tr!("{division} = partition {partition}"), format!("{division} = P{partition}")];
        }
        Ok(_) => {
            let methods = [calculation.method(), wording::hash(&calculation.mapping).unwrap_or_default().to_owned()];
            titles
                .splice(..0, methods.map(|method| tr!("{label}: {value}", label = calculation.title, value = method)));
        }
        Err(_) => {}
    }

    // Both lines use the longest wording that fits.
    let at = area.at(0.0, 0.5).offset(14.0, 0.0);
    let room = area.width - 20.0;
    let size = if calculation.hashed.is_ok() { 15.0 } else { 13.0 };
    let face = if is_now { Face::Bold } else { Face::Sans };
    let title =
        text(at.offset(0.0, -11.0), font::first_that_fits(&titles, 12.0, Face::Sans, room)).size(12.0).tone(ink);
    let value = text(at.offset(0.0, 9.0), font::first_that_fits(&results, size, face, room)).size(size).tone(ink);
    [body, title.into(), if is_now { value.bold() } else { value }.into()]
}
