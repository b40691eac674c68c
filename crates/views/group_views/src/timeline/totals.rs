//! Draws each simulation run's total rebalance cost in the selected metric, in a side panel or beside the run's title.

use engine::group::GroupType;
use messages::{tr, trn};
use parts::frame::Frame;
use picture::{Area, Item, Part, Picture, Shade, Tone, point, text};
use viewkit::{Font, font_size};

use super::COUNTS;
use super::side::{Period, Side};
use super::{brackets, ruler};
use crate::group::Model;
use crate::ownership::{self, Bars, Cause, Cost, Measure};

/// The height of the panel's heading, and the height of one row of totals.
pub const HEADING: f32 = 50.0;
pub const BLOCK: f32 = 92.0;
/// The minimum width of a column in the panel.
const COLUMN_MIN: f32 = 76.0;
/// The maximum number of membership changes listed beside a title.
const INLINE_MAX: usize = 3;

/// The cost of one membership change, or of a whole simulation run.
struct Sum {
    /// A heading such as "C joins". It is empty while future events are hidden from the learner.
    heading: String,
    tone: Tone,
    /// The cost so far, or `None` if the change has not happened yet.
    cost: Option<Cost>,
    /// The highest value that this cost reaches. The bars are scaled to it, so that they never shrink during playback.
    peak: u64,
}

/// Returns the cost of each membership change. If the compared runs have different changes, more than `most`
/// changes or a rebalance with another cause, returns a single total instead.
fn sums(sides: &[Side<'_>], side: &Side<'_>, most: usize) -> Vec<Sum> {
    let Model { input, roster, .. } = side.model;
    let changes =
        |side: &Side<'_>| Vec::from_iter(side.periods.iter().map(|it| (it.change.kind, it.change.members.clone())));
    let are_alike = sides.iter().all(|other| changes(other) == changes(side));
    let has_restart = side.periods.iter().any(|period| ruler::restarts(sides, &period.change));
    // What a grown topic costs must not be blamed on the member that joined before.
    let has_other_cause = side.model.later_changes().any(|it| !it.kind.is_change() && side.model.axis.holds(it.time()));
    if !(1..=most).contains(&side.periods.len()) || !are_alike || has_restart || has_other_cause {
        return vec![Sum {
            heading: tr!("Total").into(),
            tone: Tone::Ink,
            cost: Some(side.total.cost),
            peak: side.total.peak,
        }];
    }

    // A future change is named only if the future is shown and the change has cost nothing yet.
    let sum = |(index, Period { change, tally }): (usize, &Period)| {
        let is_past = change.time <= input.now;
        let is_named = is_past || (input.shows_future && tally.cost.micros == 0);
        let (heading, tone) = if is_named {
            (change.sentence(roster), roster.tone_of(change))
        } else {
            let placeholder = if index == 0 { tr!("So far") } else { "" };
            (placeholder.to_owned(), Tone::Ink)
        };
        Sum { heading, tone, cost: (is_past || index == 0).then_some(tally.cost), peak: tally.peak }
    };
    side.periods.iter().enumerate().map(sum).collect()
}

fn item(side: &Side<'_>, sums: &[Sum]) -> Item {
    let phrase = |sum: &Sum| {
        let cost = sum.cost?;
        Some(tr!(
            "{heading}: time stopped {time}, {moved} moved",
            heading = sum.heading,
            time = cost.phrases()[0],
            moved = cost.moved
        ))
    };
    let id = format!("total:{}", side.number);
    let item = Item::new(&id).named(id, Tone::Accent).named("unowned", Tone::Accent).counting();
    let phrases = sums.iter().filter_map(phrase);
    let label = phrases.reduce(|heading, detail| tr!("{heading}. {detail}")).unwrap_or_default();
    item.label(label).inside(format!("run:{}", side.number))
}

/// Draws the side panel, with a block of totals beside each simulation run.
pub fn panel(picture: &mut Picture, sides: &[Side<'_>], area: Area) {
    let model = sides[0].model;
    let inner = area.inset(16.0, 0.0);
    let measure = ownership::measure(model.input.subject);

    // The heading names the metric and says how it is counted.
    let explanation = match measure {
        Measure::Stopped => tr!("Each partition counts once"),
        Measure::Moved => tr!("Each change of owner counts"),
        Measure::Unowned | Measure::Unread => tr!("Summed over all partitions"),
    };
    let title = Font::bold(font_size::LARGE).text(point(inner.x, area.y + 18.0), measure.title()).fit(inner.width);
    let detail = Font::SMALL.text(title.at.offset(0.0, 18.0), explanation).dim().fit(inner.width);
    let is_explained = sides.len() > 1 || model.shows(COUNTS) || model.input.subject.options.hides_outcome;
    let heading = Item::new("totals").with(Frame::default().outline(area)).with(title);
    picture.add(heading.with_all(is_explained.then_some(detail)));

    // The number of cells that fit decides whether each change has its own total. All meters share one scale.
    let blocks = inner.split_top(HEADING, 0.0).1;
    let widest = Font::BODY_BOLD.widest(sides[0].periods.iter().map(|period| period.change.sentence(model.roster)));
    let columns = ((inner.width + 12.0) / (widest.max(COLUMN_MIN) + 4.0)) as usize;
    let rows = ((blocks.height / sides.len() as f32 / BLOCK) as usize).max(1);
    let sums: Vec<Vec<Sum>> = sides.iter().map(|side| sums(sides, side, columns * rows)).collect();
    let largest = sums.iter().flatten().map(|sum| sum.peak).max().unwrap_or(0);

    // Draw a block of cells for each run.
    for (side, sums) in sides.iter().zip(&sums) {
        let block = blocks.row(side.number - 1, sides.len(), 0.0);
        let columns = sums.len().div_ceil(rows);
        let rule = Part::line([block.at(0.0, 0.0), block.at(1.0, 0.0)], Tone::Line, 1.0);
        let cells = sums.iter().enumerate().filter(|(_, sum)| !sum.heading.is_empty()).flat_map(|(index, sum)| {
            cell(side.model, sum, largest, block.row(index / columns, rows, 0.0).column(index % columns, columns, 12.0))
        });
        picture.add(item(side, sums).with(rule).with_all(cells));
    }
}

/// Draws one total in the panel, with its heading, a meter and the partition counts.
fn cell(model: &Model<'_>, sum: &Sum, largest: u64, area: Area) -> Vec<Part> {
    let line =
        |font: Font, y: f32, wordings: &[String]| font.fit(point(area.x, area.y + y), wordings, area.width + 8.0);
    let measure = ownership::measure(model.input.subject);
    let cost = sum.cost.unwrap_or_default();
    let value = measure.value(cost);
    let amount = sum.cost.map_or("–".to_owned(), |cost| measure.amount(cost));

    // The amount uses the largest font that fits. The meter below it is relative to the largest total.
    let large = [22.0, 18.0, 15.0].into_iter().map(Font::bold).find(|font| font.width(&amount) <= area.width + 8.0);
    let track = Area::new(area.x, area.y + 47.0, area.width, 10.0);
    let width = if value == 0 { 0.0 } else { (track.width * value as f32 / largest.max(value) as f32).max(6.0) };

    // The two small lines show how the time adds up, and the partition counts.
    let times =
        if measure.is_time() { cost.breakdown() } else { [tr!("{time} unread", time = cost.total()), cost.total()] };
    let [stopped, moved] = counts(model, cost);
    let counts = match measure {
        _ if !model.input.subject.shows(COUNTS) || sum.cost.is_none() => Vec::new(),
        Measure::Moved => vec![stopped, tr!("{count} stopped", count = cost.stopped)],
        // Avoid the word "stopped", because this metric ignores partitions whose owner is frozen.
        Measure::Unowned if cost.stopped == 0 => vec![tr!("None unowned, {moved}"), moved],
        _ => vec![[&*stopped, &moved].join(tr!(", " as "between details")), moved],
    };
    vec![
        line(Font::BODY_BOLD, 12.0, std::slice::from_ref(&sum.heading)).tone(sum.tone).into(),
        line(large.unwrap_or(Font::SMALL_BOLD), 33.0, &[amount])
            .tone(if value > 0 { Tone::Ink } else { Tone::Faint })
            .into(),
        Part::rect(track, 3.0).fill(Tone::Ink.shade(Shade::Wash)),
        Part::rect(Area { width, ..track }, 3.0).fill(Tone::Accent),
        line(Font::SMALL, 66.0, if cost.stopped > 0 { &times } else { &[] }).dim().into(),
        line(Font::SMALL, 81.0, &counts).dim().into(),
    ]
}

fn counts(model: &Model<'_>, cost: Cost) -> [String; 2] {
    [
        tr!("{stopped} of {total} stopped", stopped = cost.stopped, total = model.ledger.count()),
        tr!("{count} moved", count = cost.moved),
    ]
}

/// Returns a phrase such as "unread after start-up" if the total omits the group's startup or a broker outage.
fn scope(model: &Model<'_>, bars: &Bars<'_>, time: &str) -> Option<String> {
    match (model.has_outage(), bars.causes().into_iter().any(Cause::is_startup)) {
        (true, true) => Some(tr!("{time} without a consumer after start-up")),
        (true, false) => Some(tr!("{time} without a consumer")),
        (false, starts) => starts.then(|| tr!("{time} unread after start-up")),
    }
}

/// Draws totals such as "3 of 3 stopped · 2 moved" beside a run's title. Totals that the panel shows are omitted.
pub fn inline(sides: &[Side<'_>], side: &Side<'_>, bars: &Bars<'_>, line: Area, has_panel: bool) -> Item {
    let model = side.model;
    let cost = side.total.cost;
    let sums = sums(sides, side, INLINE_MAX);
    let measure = ownership::measure(model.input.subject);
    let scope = scope(model, bars, &cost.total());
    let [stopped, moved] = counts(model, cost);

    // Describe the selected metric, and one other.
    let (total, other) = match measure {
        Measure::Stopped => (stopped, moved),
        Measure::Moved => (moved, stopped),
        Measure::Unowned => (tr!("{time} unowned in total", time = cost.total()), moved),
        Measure::Unread => (scope.clone().unwrap_or_else(|| tr!("{time} unread in total", time = cost.total())), moved),
    };

    // The `counts` layer adds the number of classic rebalances and the other metric.
    let starts =
        model.past().iter().filter(|it| brackets::starts_rebalance(it, model.counted_from.min(bars.axis.start)));
    let rebalances = (model.protocol() == GroupType::Classic)
        .then(|| trn!(count = starts.count(), "{count} rebalance", "{count} rebalances"));
    let mut extras = Vec::from_iter([rebalances, (!has_panel).then_some(other)].into_iter().flatten());
    if !model.input.subject.shows(COUNTS) {
        extras.clear();
    }

    // With a panel, show only what the panel lacks.
    if has_panel {
        extras.extend((scope.is_some() && measure == Measure::Unread).then_some(total));
        let words = text(line.at(1.0, 0.5), extras.join(" · ")).dim().end();
        return Item::new(format!("counts:{}", side.number)).with(words).counting();
    }

    // The longer wordings list the cost of each change.
    let changes = Vec::from_iter(sums.iter().filter_map(|it| Some(named(&it.heading, &measure.amount(it.cost?)))));
    let mut wordings = vec![total.clone(), measure.amount(cost)];
    if changes.len() > 1 {
        let list = changes.join(tr!(", " as "between details"));
        let whole = tr!("{text} ({note})", text = total, note = list);
        wordings.splice(..0, [whole].into_iter().chain(measure.is_time().then_some(list)));
    }

    // Use the longest wording that fits beside the title, and append the extras that still fit.
    let room = line.width - Font::bold(font_size::TITLE).width(&side.title.name).min(line.width * 0.6) - 6.0;
    let tone = if measure.value(cost) > 0 { Tone::Accent } else { scope.map_or(Tone::Good, |_| Tone::Dim) };
    let mut words = Font::SMALL_BOLD.fit(line.at(1.0, 0.5), &wordings, room).tone(tone).end();
    for extra in extras {
        let longer = words.clone().then(format!(" · {extra}")).dim();
        words = if longer.width() <= room { longer } else { words };
    }
    item(side, &sums).with(words)
}

/// Puts the name of a run or a change before its cost, as in "Eager 3.0 s".
pub fn named(name: &str, cost: &str) -> String {
    tr!("{name} {cost}")
}
