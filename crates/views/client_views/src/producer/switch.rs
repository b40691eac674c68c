//! The last station: a switch that sends the record down the pipe of its partition.

use messages::tr;
use partitioner::{Client, KeylessRule, SignRule};
use picture::{Dash, Item, Part, Picture, Shade, Tone, text};
use viewkit::{Font, font_size};

use super::layout::{Form, Layout};
use super::model::{Model, SendPhase};
use super::stations::station;

/// A client's rule for records without a key, in a long and a short wording.
pub fn keyless_titles(client: Option<&Client>) -> [&'static str; 2] {
    use KeylessRule as Rule;
    match client.map(|client| client.keyless) {
        Some(Rule::RoundRobin { .. }) => [tr!("Round robin"), tr!("In turn" as "short step title")],
        Some(Rule::Random { .. } | Rule::RandomTwice) => [tr!("Random partition"), tr!("Random" as "short step title")],
        Some(Rule::LeastBytes) => [tr!("Least used partition"), tr!("Least used" as "short step title")],
        Some(Rule::First | Rule::Given) => [tr!("Fixed partition"), tr!("Fixed" as "short step title")],
        _ => [tr!("Sticky partition"), tr!("Sticky" as "short step title")],
    }
}

/// Titles of the station, the longest first, and the formula before its result.
fn wording(model: &Model<'_>) -> (Vec<String>, Option<String>) {
    let owned = |titles: &[&str]| titles.iter().map(|title| (*title).to_owned()).collect::<Vec<_>>();
    if model.explicit().is_some() {
        return (
            owned(&[tr!("Use the given partition"), tr!("Explicit partition"), tr!("Explicit" as "short step title")]),
            None,
        );
    }
    if model.is_keyless() {
        return (owned(&keyless_titles(model.client)), None);
    }
    let is_negated = model.hashed().is_some_and(|hashed| hashed.sign == SignRule::SignedNegate);
    let modulo = format!("mod {}", model.divisor());
    if is_negated {
        let titles = owned(&[tr!("Remainder without its sign"), tr!("Absolute remainder"), &modulo]);
        (titles, Some(format!("|{modulo}| =")))
    } else {
        let titles = owned(&[tr!("Take the remainder"), tr!("Remainder"), &modulo]);
        (titles, Some(format!("{modulo} =")))
    }
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let (titles, formula) = wording(model);
    let content = layout.content(SendPhase::Pick);
    let tone = model.tone;

    // The result is a question mark until the partition is known. An explicit partition is known from the start.
    let partition = model.partition();
    let result = partition.map(i64::from).or(model.explicit()).map_or("?".to_owned(), |number| number.to_string());
    let name = result.parse().map_or("?".to_owned(), |number| model.run.partition_name(model.topic.name, number));
    let formula = formula.map_or(name.clone(), |formula| format!("{formula} {result}"));
    let mut item = station(model, layout, SendPhase::Pick, "modulo", &titles);
    item = item.label(tr!("{label}: {value}", label = titles[0], value = formula));

    // A row names the partition only if it has no outlets. A box shows the formula, and an arm to the chosen outlet.
    let ink = if partition.is_some() { tone } else { Tone::Faint };
    let chosen = partition.map(|partition| layout.index_of(partition));
    if layout.form == Form::Rows {
        let line = text(content.at(0.0, 0.5), name).bold().tone(ink).fit(content.width);
        picture.add(item.with_all(layout.outlet_pitch.is_none().then_some(line)));
    } else {
        let size = if layout.form == Form::Roomy { 21.0 } else { 17.0 };
        let size = if Font::bold(size).width(&formula) <= content.width { size } else { font_size::BODY };
        let line = Font::bold(size).text(content.at(0.5, 0.0).offset(0.0, 10.0), formula).tone(ink).middle();
        let pivot = content.at(0.5, 0.0).offset(0.0, if layout.form == Form::Roomy { 37.0 } else { 31.0 });
        let spoke = |index: usize| Part::line([pivot, layout.outlet(index)], Tone::Wire, 1.5).dash(Dash::Dotted);
        picture.add(item.with(line.fit(content.width)).with_all((0..outlet_count(model, layout)).map(spoke)));
        let tip = chosen.map_or(pivot, |index| layout.outlet(index));
        let hub =
            Part::circle(pivot, 6.0).fill(Tone::Panel).stroke(if chosen.is_some() { tone } else { Tone::Wire }, 4.0);
        let arm = Item::new("arm").with(Part::circle(pivot, 1.0)).with(Part::line([pivot, tip], tone, 6.0));
        picture.add(arm.with(hub).cause());
    }

    // The outlets are added last, so that they cover the ends of the spokes.
    picture.add(outlets(model, layout, chosen));
}

fn outlet_count(model: &Model<'_>, layout: &Layout) -> usize {
    match layout.outlet_pitch {
        Some(_) => model.topic.partition_count(),
        None => usize::from(layout.form != Form::Rows),
    }
}

/// A numbered circle for each partition, or a single plain one if there are too many.
fn outlets(model: &Model<'_>, layout: &Layout, chosen: Option<usize>) -> Item {
    let largest = if layout.form == Form::Rows { 10.0 } else { 13.0 };
    let radius = layout.outlet_pitch.map_or(7.0, |pitch| (pitch / 2.0 - 1.0).min(largest));
    let outlet = |index: usize| {
        let is_chosen = chosen.is_some_and(|chosen| chosen == index || layout.outlet_pitch.is_none());
        let at = layout.outlet(index);
        let number = layout.outlet_pitch.map(|_| index.to_string()).unwrap_or_default();
        let number = Font::SMALL.text(at, number).middle();
        let circle = Part::circle(at, radius);
        if is_chosen {
            [circle.fill(model.tone.shade(Shade::Text)), number.bold().tone(Tone::Panel).into()]
        } else {
            [circle.fill(Tone::Panel).stroke(Tone::Wire, 1.0), number.dim().into()]
        }
    };
    let item = Item::new("outlets").with(Part::rect(layout.station(SendPhase::Pick), 0.0));
    item.with_all((0..outlet_count(model, layout)).flat_map(outlet))
}
