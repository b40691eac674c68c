//! Draws a figure's chart below its picture: values over time, up to the playhead.

use figure::{Chart, Curve, Words};
use messages::tr;
use picture::{Action, Area, Color, Dash, Font, Item, Part, Picture, Point, Shade, Size, Tone, point};
use views::Input;

const HEIGHT: f32 = 156.0;
/// The most of a low picture that the chart takes.
const SHARE_MAX: f32 = 0.4;
/// The height of the title, of the time axis, and of a curve's label.
const LINE: f32 = 20.0;
const LABEL: f32 = 16.0;
/// The most of the width that the labels take.
const LABEL_SHARE_MAX: f32 = 0.36;
/// Color means the key, so curves differ in their weight and their dashes.
const STYLES: [(Tone, Dash); 4] =
    [(Tone::Accent, Dash::Solid), (Tone::Ink, Dash::Solid), (Tone::Accent, Dash::Dashed), (Tone::Ink, Dash::Dotted)];

/// The height that a picture needs for its chart.
pub fn height(words: &Words) -> f32 {
    if words.chart.is_some() { HEIGHT } else { 0.0 }
}

/// The height that a chart gets in a picture.
pub fn height_in(size: Size) -> f32 {
    HEIGHT.min(size.height * SHARE_MAX)
}

/// A curve as it is drawn.
struct Line<'a> {
    id: String,
    curve: &'a Curve,
    /// Its value at the playhead, unless that does not exist yet.
    value: Option<u64>,
    /// What tells it from the others, such as "billing" or "2 consumers".
    name: String,
    /// `None` for the curve of an earlier run.
    style: Option<(Tone, Dash)>,
}

/// Maps times and values to the plot.
struct Scale<'a> {
    chart: &'a Chart,
    plot: Area,
    highest: u64,
}

impl Scale<'_> {
    fn at(&self, time: u64, value: u64) -> Point {
        let Chart { from, until, .. } = *self.chart;
        let across = time.saturating_sub(from) as f32 / until.saturating_sub(from).max(1) as f32;
        self.plot.at(across.min(1.0), 1.0 - (value as f32 / self.highest.max(1) as f32).min(1.0))
    }
}

pub fn draw(picture: &mut Picture, chart: &Chart, input: &Input<'_>, area: Area) {
    let now = input.now.0.clamp(chart.from, chart.until.max(chart.from));
    let lines = lines(chart, input, now);
    let highest = lines.iter().flat_map(|line| &line.curve.samples).map(|(_, value)| *value).max().unwrap_or(0);

    // The labels have their room at the right end, so that the plot holds still while it plays.
    let area = area.inset(if input.size.is_narrow() { 10.0 } else { 20.0 }, 2.0);
    let (title, rest) = area.split_top(LINE, 8.0);
    let (axis, rest) = rest.split_bottom(LINE, 0.0);
    let widest = Font::SMALL_BOLD.widest(lines.iter().map(|line| wording(line, highest)));
    let is_switched = input.subject.options.has_switches;
    let room = if is_switched { 150.0 } else { widest + 16.0 }.min(area.width * LABEL_SHARE_MAX);
    let scale = Scale { chart, plot: rest.split_right(room, 0.0).1, highest };
    picture.add(frame(&scale, &lines, title, axis));

    let playhead = scale.at(now, 0);
    let rule = Part::line([point(playhead.x, scale.plot.y), playhead], Tone::Line, 1.0);
    picture.add(Item::new("chart:playhead").with(rule));
    for (line, y) in lines.iter().zip(label_levels(&scale, &lines)).rev() {
        let Some(value) = line.value else { continue };
        picture.add(curve(&scale, line, (now, value)));
        let (font, tone) = line.style.map_or((Font::SMALL, Tone::Dim), |(tone, _)| (Font::SMALL_BOLD, tone));
        let at = point(playhead.x + 10.0, y);
        let label = font.fit(at, &[wording(line, value)], area.right() - at.x).tone(tone);
        picture.add(Item::new(format!("{}:label", line.id)).with(label).tallying());
    }
}

fn lines<'a>(chart: &'a Chart, input: &Input<'_>, now: u64) -> Vec<Line<'a>> {
    let differ = |part: fn(&str) -> &str| chart.curves.iter().any(|it| part(&it.name) != part(&chart.curves[0].name));
    let current = |(index, curve): (usize, &'a Curve)| {
        let mut words = Vec::new();
        words.extend(differ(owner).then(|| input.subject.label(owner(&curve.name)).to_owned()));
        words.extend(differ(field).then(|| field(&curve.name).replace('_', " ")));
        words.extend(input.subject.titles.get(curve.side).cloned());
        words.retain(|word| !word.is_empty());

        // The samples lie some time apart, but the label must be true for the picture above it.
        let is_drawn = curve.side < input.runs.len() && input.now.0 == now;
        let read =
            is_drawn.then(|| values::read(&input.side(curve.side).scene(), &values::Section::GENERAL, &curve.name));
        let value = read.flatten().and_then(|reading| reading.number()).or_else(|| curve.at(now));
        Line {
            id: format!("chart:curve-{index}"),
            curve,
            value,
            name: words.join(", "),
            style: Some(STYLES[index % STYLES.len()]),
        }
    };
    let earlier = |(name, curve): &'a (String, Curve)| Line {
        id: format!("chart:earlier-{name}"),
        curve,
        value: curve.at(now),
        name: name.clone(),
        style: None,
    };
    chart.curves.iter().enumerate().map(current).chain(chart.earlier.iter().map(earlier)).collect()
}

/// The thing that a path is about, such as "billing" in `group/billing/lag`.
fn owner(name: &str) -> &str {
    name.split_once('/').and_then(|(_, rest)| rest.rsplit_once('/')).map_or("", |(owner, _)| owner)
}

fn field(name: &str) -> &str {
    name.rsplit('/').next().unwrap_or(name)
}

fn wording(line: &Line<'_>, value: u64) -> String {
    let value = messages::grouped(value);
    match line.style {
        _ if line.name.is_empty() => value,
        Some(_) => tr!("{label}: {value}", label = line.name),
        // Translators: The label of an earlier curve in a chart, such as "22 with 1 consumer".
        None => tr!("{value} with {run}", run = line.name),
    }
}

/// The title and the time axis. A click on it moves the playhead.
fn frame(Scale { chart, plot, .. }: &Scale<'_>, lines: &[Line<'_>], title: Area, axis: Area) -> Item {
    let first = &chart.curves[0].name;
    let shared =
        |part: fn(&str) -> &str| chart.curves.iter().all(|it| part(&it.name) == part(first)).then(|| part(first));
    let words = Vec::from_iter([shared(owner), shared(field)].into_iter().flatten().filter(|word| !word.is_empty()));
    let heading = words.join(" ").replace('_', " ");
    let values = Vec::from_iter(lines.iter().filter_map(|line| Some(wording(line, line.value?)))).join("; ");

    let time = |micros: u64, x: f32| {
        let words = if micros == 0 { "0".to_owned() } else { messages::short_duration(micros) };
        Font::SMALL.text(point(x, axis.center().y + 1.0), words).dim()
    };
    let item = Item::new("chart").named("chart", Tone::Accent).with(Part::rect(*plot, 0.0));
    let item = item.with(Part::line([plot.at(0.0, 1.0), plot.at(1.0, 1.0)], Tone::Wire, 1.0));
    let item = item.with(Font::BODY_BOLD.left(title, &[&heading]));
    let item = item.with_all([time(chart.from, plot.x), time(chart.until, plot.right()).end()]);
    item.label(tr!("Chart of {heading}: {values}")).on_click(Action::SeekAlong(chart.from, chart.until))
}

fn curve(scale: &Scale<'_>, line: &Line<'_>, (now, value): (u64, u64)) -> Item {
    // The samples after the playhead rest on it. The line then keeps its number of points, and bends smoothly.
    let tip = scale.at(now, value);
    let place = |(time, value): &(u64, u64)| if *time < now { scale.at(*time, *value) } else { tip };
    let points = Vec::from_iter(line.curve.samples.iter().map(place));
    let item = Item::new(&line.id).with(Part::rect(scale.plot, 0.0));
    let Some((tone, dash)) = line.style else { return item.with(Part::line(points, Tone::Dim, 1.5).opacity(0.55)) };

    let outline = [&[point(points[0].x, scale.plot.bottom())], &points[..], &[scale.at(now, 0)]].concat();
    let wash: Color = tone.shade(Shade::Wash);
    let is_alone = scale.chart.curves.len() == 1;
    let item = item.with_all(is_alone.then(|| Part::line(outline, wash, 0.0).fill(wash)));
    item.with(Part::line(points, tone, 2.5).dash(dash)).with(Part::circle(tip, 4.5).fill(tone))
}

/// The height of each line's label: beside its tip, but pushed apart from the others.
fn label_levels(scale: &Scale<'_>, lines: &[Line<'_>]) -> Vec<f32> {
    let mut order = Vec::from_iter(0..lines.len());
    ordering::Order::order_by_key(&mut order[..], |index| (lines[*index].value, usize::MAX - index));
    let mut levels = vec![0.0; lines.len()];
    let mut floor = scale.plot.bottom() - LABEL / 2.0;
    for (rank, index) in order.into_iter().enumerate() {
        let ceiling = scale.plot.y + LABEL * (lines.len() - 1 - rank) as f32;
        levels[index] = scale.at(0, lines[index].value.unwrap_or(0)).y.max(ceiling).min(floor);
        floor = levels[index] - LABEL;
    }
    levels
}
