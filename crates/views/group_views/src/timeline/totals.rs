//! What each run has cost, by the chosen measure: in a panel beside the bars, or in the titles' lines on a phone.

use engine::group::GroupType;
use picture::{Area, Color, Face, Item, Part, Picture, Shade, Text, Tone, font, point, text};
use viewkit::{Input, font_size, gap};

use super::side::Side;
use super::{COUNTS, brackets, ruler};
use crate::group::Model;
use crate::ownership::{Axis, Cost, Measure, Roster, Span, reserved, unowned};

/// The least height that a run needs in the panel.
pub const BLOCK_MIN: f32 = 92.0;
/// The most height that one sum takes.
const CELL_MAX: f32 = 136.0;
/// The least width of a column in the panel.
const COLUMN_MIN: f32 = 76.0;

/// One sum of one run.
struct Sum {
    /// "C joins"; empty while the future is hidden.
    heading: String,
    /// Replaces a heading that does not fit: "3 join".
    brief: Option<String>,
    tone: Tone,
    /// `None` before its change has happened.
    cost: Option<Cost>,
    /// Meters are scaled to the largest of these, so that they only grow.
    peak: u64,
}

/// A sum for each change if all runs have the same few changes, and otherwise one sum in all.
fn sums(input: &Input<'_>, roster: &Roster<'_>, sides: &[Side<'_>], side: &Side<'_>, most: usize) -> Vec<Sum> {
    let description =
        |side: &Side<'_>| side.periods.iter().map(|period| period.change.sentence(roster)).collect::<Vec<_>>();
    if !(1..=most).contains(&side.periods.len()) || sides.iter().any(|other| description(other) != description(side)) {
        return vec![Sum {
            heading: "Total".to_owned(),
            brief: None,
            tone: Tone::Ink,
            cost: Some(side.total.cost),
            peak: side.total.peak,
        }];
    }
    let sums = side.periods.iter().enumerate().map(|(index, period)| {
        let is_past = period.change.time <= input.now;
        if !is_past && (!input.shows_future || period.tally.cost.micros > 0) {
            let heading = if index == 0 { "So far" } else { "" };
            return Sum {
                heading: heading.to_owned(),
                brief: None,
                tone: Tone::Ink,
                cost: (index == 0).then_some(period.tally.cost),
                peak: period.tally.peak,
            };
        }
        let heading = period.change.sentence(roster);
        Sum {
            heading,
            brief: Some(period.change.brief(roster)),
            tone: ruler::tone(roster, &period.change),
            cost: (is_past || index == 0).then_some(period.tally.cost),
            peak: period.tally.peak,
        }
    });
    sums.collect()
}

fn item(side: &Side<'_>, sums: &[Sum]) -> Item {
    let phrase = |sum: &Sum| {
        let cost = sum.cost?;
        Some(format!("{}: time stopped {}, {} moved", sum.heading, cost.phrases()[0], cost.moved))
    };
    let id = format!("total:{}", side.number);
    let item = Item::new(&id).named(id, Tone::Bad).named("unowned", Tone::Bad).counting();
    item.label(sums.iter().filter_map(phrase).collect::<Vec<_>>().join(". ")).inside(format!("run:{}", side.number))
}

/// How to read the figures, in a long and a short wording.
fn explanation(measure: Measure) -> [&'static str; 2] {
    match measure {
        Measure::Stopped => ["Each partition counts once", "counted once each"],
        Measure::Moved => ["Each change of owner counts", "changes of owner"],
        Measure::Unowned | Measure::Unread => ["Added up over all partitions", "sum over partitions"],
    }
}

/// The panel, with a block beside each run.
pub fn panel(picture: &mut Picture, input: &Input<'_>, roster: &Roster<'_>, sides: &[Side<'_>], area: Area) {
    let inner = area.inset(if area.width < 240.0 { 12.0 } else { 18.0 }, 0.0);
    let measure = Measure::of(input.subject);
    let title = text(point(inner.x, area.y + 18.0), measure.title()).size(font_size::LARGE).bold().fit(inner.width);
    let details = explanation(measure);
    let detail =
        text(title.at.offset(0.0, 18.0), font::first_that_fits(&details, font_size::SMALL, Face::Sans, inner.width))
            .size(font_size::SMALL)
            .dim();
    picture.add(Item::new("totals").with(Part::rect(area, 12.0).fill(Color::LANE)).with(title).with(detail));
    let blocks = inner.split_top(50.0, 0.0).1;
    let headings =
        sides[0].periods.iter().map(|period| font::width(&period.change.sentence(roster), font_size::BODY, Face::Bold));
    let columns = (((inner.width + 20.0) / (headings.fold(COLUMN_MIN, f32::max) + 12.0)) as usize).max(1);
    let rows = ((blocks.height / sides.len() as f32 / BLOCK_MIN) as usize).max(1);
    let sums: Vec<Vec<Sum>> = sides.iter().map(|side| sums(input, roster, sides, side, columns * rows)).collect();
    let largest = sums.iter().flatten().map(|sum| sum.peak).max().unwrap_or(0);
    for (side, sums) in sides.iter().zip(&sums) {
        let block = blocks.row(side.number - 1, sides.len(), 0.0);
        let rule = Part::line([block.at(0.0, 0.0), block.at(1.0, 0.0)], Tone::Line, 1.0);
        let columns = sums.len().div_ceil(rows);
        let rows = sums.len().div_ceil(columns);
        let block = Area { height: block.height.min(CELL_MAX * rows as f32), ..block };
        let cells = sums.iter().enumerate().filter(|(_, sum)| !sum.heading.is_empty()).flat_map(|(index, sum)| {
            let area = block.row(index / columns, rows, 0.0).column(index % columns, columns, 12.0);
            cell(input, sum, side.ledger.count(), largest, area)
        });
        picture.add(item(side, sums).with(rule).with_all(cells));
    }
}

/// The heading, the sum, a meter and the counts, as large as fits.
fn cell(input: &Input<'_>, sum: &Sum, partitions: usize, largest: u64, area: Area) -> Vec<Part> {
    let height = area.height - 8.0;
    let is_roomy = height >= 116.0;
    let [heading, number, meter, counts] = if is_roomy { [19.0, 46.0, 66.0, 90.0] } else { [12.0, 33.0, 47.0, 66.0] };
    let at = |y: f32| point(area.x, area.y + y);
    let small = |y: f32, wordings: &[String]| {
        text(at(y), font::first_that_fits(wordings, font_size::SMALL, Face::Sans, area.width + 8.0))
            .size(font_size::SMALL)
            .dim()
    };
    let (measure, cost) = (Measure::of(input.subject), sum.cost.unwrap_or_default());
    let (Cost { stopped, moved, .. }, value) = (cost, measure.value(cost));
    let amount = sum.cost.map_or("–".to_owned(), |cost| measure.amount(cost));
    let figure =
        |size: f32| text(at(number), &amount).size(size).bold().tone(if value > 0 { Tone::Ink } else { Tone::Faint });
    let mut figures = [28.0, 22.0, 18.0, 15.0].into_iter().skip(usize::from(!is_roomy)).map(figure);
    let room = area.width + 8.0;
    let figure = figures.find(|figure| figure.width() <= room).unwrap_or_else(|| figure(12.0).fit(room));
    let track = Area::new(area.x, area.y + meter, area.width, 10.0);
    let width = if value == 0 { 0.0 } else { (track.width * value as f32 / largest.max(value) as f32).max(6.0) };
    let [fill, stripes] = unowned(Area { width, ..track }, 3.0);
    let titles = [&sum.heading, sum.brief.as_ref().unwrap_or(&sum.heading)];
    let title = font::first_that_fits(&titles, font_size::BODY, Face::Bold, area.width + 8.0);
    let mut parts = vec![
        text(at(heading), title).bold().tone(sum.tone).into(),
        figure.into(),
        Part::rect(track, 3.0).fill(Tone::Ink.shade(Shade::Wash)),
        fill,
        if value == 0 { stripes.opacity(0.0) } else { stripes },
    ];
    let time = match measure.is_time() {
        true => cost.breakdown().to_vec(),
        false => vec![format!("{} unread in total", cost.total()), format!("{} unread", cost.total()), cost.total()],
    };
    let count = match measure {
        _ if !input.subject.shows(COUNTS) => Vec::new(),
        Measure::Moved => vec![format!("{stopped} of {partitions} stopped"), format!("{stopped} stopped")],
        // This measure leaves out a partition whose owner hangs, which has stopped too.
        Measure::Unowned if stopped == 0 => vec![format!("None unowned, {moved} moved"), format!("{moved} moved")],
        _ => vec![format!("{stopped} of {partitions} stopped, {moved} moved"), format!("{moved} moved")],
    };
    let lines = [if stopped > 0 { time } else { Vec::new() }, count];
    let lines = lines.iter().zip([counts, counts + 15.0]).filter(|(_, y)| y + 7.0 <= height + 7.0);
    parts.extend(lines.map(|(wordings, y)| small(y, if sum.cost.is_some() { wordings } else { &[] }).into()));
    parts
}

/// A run's sums at the right end of its title's line: "C joins 0.6 s · B leaves 4.0 s".
pub fn inline(input: &Input<'_>, roster: &Roster<'_>, sides: &[Side<'_>], side: &Side<'_>, line: Area) -> Item {
    let measure = Measure::of(input.subject);
    let write = |sums: &[Sum], has_headings: bool| {
        let add = |line: Text, (sum, cost): (&Sum, Cost)| {
            let gap = if line.width() > 0.0 { " · " } else { "" };
            let lead = if has_headings { format!("{gap}{} ", sum.heading) } else { gap.to_owned() };
            let amount = measure.amount(cost);
            let tone = if measure.value(cost) > 0 { Tone::Bad } else { Tone::Dim };
            line.then(lead)
                .size(font_size::SMALL)
                .dim()
                .then(amount)
                .size(font_size::SMALL)
                .bold()
                .tone(if has_headings { tone } else { sum.tone })
        };
        sums.iter().filter_map(|sum| Some((sum, sum.cost?))).fold(text(line.at(1.0, 0.5), "").end(), add)
    };
    let titles = sides.iter().map(|side| font::width(&side.title.name, font_size::LARGE, Face::Bold));
    let room = line.width - titles.fold(0.0, f32::max).min(line.width * 0.45) - 6.0;
    let fits = |&(most, has_headings): &(usize, bool)| {
        sides.iter().all(|side| write(&sums(input, roster, sides, side, most), has_headings).width() <= room)
    };
    let (most, has_headings) = [(3, true), (3, !measure.is_time())].into_iter().find(fits).unwrap_or((0, true));
    let sums = sums(input, roster, sides, side, most);
    item(side, &sums).with(write(&sums, has_headings).fit(room))
}

/// How often a classic group has begun to rebalance on the time bar.
fn rebalances(model: &Model<'_>) -> Option<String> {
    let starts = model.past().iter().filter(|activity| brackets::starts_rebalance(model, activity));
    (model.protocol() == GroupType::Classic).then(|| units::count(starts.count(), "rebalance"))
}

/// Whether a broker has stopped, so that a partition may have gone unread although it had an owner.
pub fn has_outage(model: &Model<'_>) -> bool {
    model.input.run().past.iter().any(|event| ruler::broker_stop(event).is_some())
}

/// What the time unread covers. It leaves out a partition's first start-up, and the time without a leader.
fn scope(model: &Model<'_>, axis: Axis) -> Option<&'static str> {
    match (has_outage(model), has_startup(model, axis, true)) {
        (true, true) => Some("without a consumer after start-up"),
        (true, false) => Some("without a consumer"),
        (false, starts) => starts.then_some("unread after start-up"),
    }
}

/// Whether a first start-up is drawn, or a later one.
fn has_startup(model: &Model<'_>, axis: Axis, is_first: bool) -> bool {
    let is_drawn = |span: &&Span| axis.from < span.to && span.from <= model.input.now;
    model.ledger.rows.iter().any(|row| row.startups.iter().filter(is_drawn).any(|it| row.opens_with(it) == is_first))
}

/// A run's total at the right end of its title's line, and the other counts that fit: "3 of 3 stopped · 2 moved".
pub fn in_words(model: &Model<'_>, side: &Side<'_>, axis: Axis, line: Area) -> Item {
    let (subject, cost) = (model.input.subject, side.total.cost);
    let (stopped, moved) =
        (format!("{} of {} stopped", cost.stopped, side.ledger.count()), format!("{} moved", cost.moved));
    let (measure, scope) = (Measure::of(subject), scope(model, axis));
    let (chosen, other) = match measure {
        Measure::Stopped => (stopped, moved),
        Measure::Moved => (moved, stopped),
        Measure::Unowned => (format!("{} unowned in total", cost.total()), moved),
        Measure::Unread => (format!("{} {}", cost.total(), scope.unwrap_or("unread in total")), moved),
    };
    let room = line.width - font::width(&side.title.name, font_size::TITLE, Face::Bold).min(line.width * 0.52) - 8.0;
    let tone = if measure.value(cost) > 0 { Tone::Bad } else { scope.map_or(Tone::Good, |_| Tone::Dim) };
    let mut words = text(line.at(1.0, 0.5), chosen).bold().tone(tone).end();
    for count in [rebalances(model), Some(other)].into_iter().flatten().filter(|_| subject.shows(COUNTS)) {
        let longer = words.clone().then(format!(" · {count}")).dim();
        words = if longer.width() <= room { longer } else { words };
    }
    let sum = Sum { heading: "Total".to_owned(), brief: None, tone, cost: Some(cost), peak: 0 };
    item(side, &[sum]).with(words.fit(room))
}

/// What the stripes mean, and that the axis is not to scale.
pub fn legend(models: &[Model<'_>], axis: Axis, is_dense: bool, line: Area) -> Item {
    let (mut item, mut room) = (Item::new("totals"), Area::new(line.x, line.y + 8.0, line.width, 12.0));
    let small = |at, words: &str| text(at, words).size(font_size::SMALL).dim();
    if axis.widened().next().is_some() {
        let warning = small(room.at(1.0, 0.5), "Short stops are not to scale").end();
        room.width -= warning.width();
        item = item.with(warning);
    }
    let rows = models.iter().flat_map(|model| &model.ledger.rows);
    let held = rows.flat_map(|row| row.reserved.iter().chain(&row.stalls));
    let holder = held.filter(|span| span.from <= models[0].input.now).find_map(|span| span.owner);
    let [starts, has_loads] = [true, false].map(|is_first| models.iter().any(|it| has_startup(it, axis, is_first)));
    let keys = [
        Some((None, if has_loads && is_dense { "No owner, or still loading" } else { "No owner" })),
        (has_loads && !is_dense).then_some((Some(Tone::Bad), "Owner loads its state")),
        holder.map(|member| (Some(models[0].roster.tone(member)), "Assigned, but not read")),
        (starts && !is_dense).then_some((Some(Tone::Dim), "Start-up")),
    ];
    for (tone, meaning) in keys.into_iter().flatten() {
        let (swatch, rest) = room.split_left(20.0, gap::MEDIUM);
        let words = small(rest.at(0.0, 0.5), meaning);
        if words.width() <= rest.width {
            room = rest.split_left(words.width(), gap::LARGE).1;
            item = item.with_all(tone.map_or(unowned(swatch, 3.0), |tone| reserved(swatch, 3.0, tone))).with(words);
        }
    }
    item
}

/// What the red and the sums mean, for a picture without the panel.
pub fn key(measure: Measure, line: Area) -> Item {
    let (swatch, room) = Area::new(line.x, line.y + 5.0, line.width, 12.0).split_left(20.0, gap::MEDIUM);
    let wordings = match measure {
        Measure::Moved => ["No owner. The total counts changes of owner".to_owned(), "No owner".to_owned()],
        _ => [format!("{}: {}", measure.title(), explanation(measure)[1]), measure.title().to_owned()],
    };
    let words = text(room.at(0.0, 0.5), font::first_that_fits(&wordings, font_size::SMALL, Face::Sans, room.width))
        .size(font_size::SMALL)
        .dim();
    Item::new("totals").with_all(unowned(swatch, 3.0)).with(words)
}
