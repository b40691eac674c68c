//! Demand and capacity as bars on one scale. A capacity bar has one block for each available partition.

use picture::{Area, Item, ItemId, Part, Picture, Shade, Swatch, Tone, marks, point, text};
use units::{byte_rate, count, grouped};
use viewkit::layout::Extent;
use viewkit::{Font, Input, font_size, gap};

use super::controls;
use analysis::sizing::{Rate, Side, Sizing};

const HEADING: f32 = 30.0;
pub const FORMULA: f32 = 40.0;
pub const ROW: Extent = Extent::new(HEADING + 16.0, 80.0);
const ROW_MAX: f32 = 150.0;
/// Narrower blocks are drawn as one bar.
const BLOCK_MIN: f32 = 4.0;
/// Holds the widest round rate, so that the buttons stay under the pointer.
const STEPPER_WIDTH: f32 = 146.0;

/// What is written around one bar.
struct Words<'a> {
    id: &'a str,
    title: &'a str,
    tone: Tone,
    /// The arithmetic, longest wording first.
    sums: [String; 2],
    rate: Rate,
    /// What the rate is of, such as "per consumer".
    per: String,
    total: u64,
    is_bottleneck: bool,
}

/// The place of one bar.
struct Row {
    heading: Area,
    track: Area,
    /// The rate at the right end of the track.
    scale: u64,
}

impl Row {
    fn span(&self, from: u64, to: u64) -> Area {
        let x = |rate: u64| self.track.at((rate as f32 / self.scale as f32).min(1.0), 0.0).x;
        Area::new(x(from), self.track.y, x(to) - x(from), self.track.height)
    }
}

/// A round rate with room for the peak to double. It does not depend on the partition count.
/// Where the user can change neither the peak nor the run, the demand takes most of the track.
pub fn scale(input: &Input<'_>, model: &Sizing<'_>) -> u64 {
    if !["sizing.peak", "sizing.growth", "commands"].iter().any(|setting| input.subject.may_adjust(setting)) {
        return model.demand() * 5 / 3;
    }
    let least = model.demand().max(2 * model.peak.bytes) * 5 / 4;
    let power = 10_u64.pow(least.ilog10());
    [2, 5].into_iter().map(|digit| digit * power).find(|round| *round >= least).unwrap_or(10 * power)
}

pub fn draw(picture: &mut Picture, input: &Input<'_>, model: &Sizing<'_>, scale: u64, area: Area) {
    let pitch = (area.height / (model.sides.len() + 1) as f32).min(ROW_MAX);
    let extra = (pitch - ROW.min).max(0.0);
    let row = |index: usize| {
        let whole = Area { y: area.y + pitch * index as f32, height: pitch - 1.0 - extra * 0.3, ..area };
        let (heading, rest) = whole.split_top(HEADING, extra * 0.08);
        Row { heading, track: rest.split_right(if input.size.is_narrow() { 80.0 } else { 104.0 }, 0.0).1, scale }
    };
    draw_demand(picture, input, model, &row(0));
    for (index, side) in model.sides.iter().enumerate() {
        let tone = if model.bottleneck().id == side.id { Tone::Accent } else { Tone::Dim };
        draw_side(picture, input, model, (side, tone), &row(index + 1));
    }
    picture.explain(Swatch::Hatched, Tone::Bad, "Demand that is not met");
}

/// The partitions that the topic needs: as many as its slowest side does.
pub fn formula(model: &Sizing<'_>, line: Area) -> Item {
    let each = |term: &dyn Fn(&Side) -> String| model.sides.iter().map(term).collect::<Vec<_>>().join(", ");
    let quotients = each(&|side| format!("{} ÷ {}", byte_rate(model.demand()), byte_rate(side.rate.bytes)));
    let needs = each(&|side| grouped(model.need(side)));
    let most = count(model.need(model.bottleneck()), "partition");
    let wordings =
        [format!("Needs {most}: max({quotients})"), format!("Needs {most}: max({needs})"), format!("Needs {most}")];
    let words = Font::bold(font_size::LARGE).choose(&wordings, line.width - gap::LARGE);
    let item = Item::new("formula").with(marks::tinted_card(line.inset(0.0, 5.0), Tone::Accent));
    item.with(Font::bold(font_size::LARGE).text(line.center(), words).middle()).label(&wordings[0]).cause()
}

fn draw_demand(picture: &mut Picture, input: &Input<'_>, model: &Sizing<'_>, row: &Row) {
    let peak = byte_rate(model.peak.bytes);
    let growth = model.growth;
    let total = model.demand();
    let sums = match growth {
        1 => [format!("{peak} at the peak"), peak],
        _ => [format!("{peak} at the peak × {growth} for growth"), format!("{peak} × {growth}")],
    };
    let bar = Item::new("demand")
        .with(marks::lane(row.track))
        .with(Part::rect(row.span(0, total), 4.0).fill(Tone::Ink.shade(Shade::Soft)))
        .with(Part::rect(row.span(0, model.peak.bytes), 4.0).fill(Tone::Ink.shade(Shade::Vivid)));
    let bar = model.writers.iter().fold(bar, |bar, (name, _)| bar.named(ItemId::producer(name), Tone::Ink));
    picture.add(bar.named("demand", Tone::Ink).label(format!("Demand: {}", sums[0])).cause());
    let rate = model.peak;
    let per = "at the peak".to_owned();
    let words = Words { id: "peak", title: "Demand", tone: Tone::Ink, sums, rate, per, total, is_bottleneck: false };
    draw_words(picture, input, &words, row);
}

fn draw_side(picture: &mut Picture, input: &Input<'_>, model: &Sizing<'_>, (side, tone): (&Side, Tone), row: &Row) {
    let id = side.id;
    let rate = side.rate;
    let total = model.capacity(side);
    let demand = model.demand();
    let blocks = total / rate.bytes;
    let each = byte_rate(rate.bytes);
    let is_bottleneck = model.bottleneck().id == id;

    // The arithmetic multiplies the available partitions by the rate of each.
    let need =
        if input.subject.shows("need") { format!(", needs {}", grouped(model.need(side))) } else { String::new() };
    let most = if side.id != "produce" { "up to " } else { "" };
    let sums =
        [format!("{most}{}", count(blocks, side.unit)), grouped(blocks)].map(|it| format!("{it} × {each}{need}"));

    // The bar shows the capacity of this side.
    let filled =
        Part::rect(row.span(0, total), 4.0).fill(tone.shade(if is_bottleneck { Shade::Solid } else { Shade::Strong }));
    let bar = Item::new(id).with(marks::lane(row.track)).with(filled).named(id, tone);
    let (bar, role) = if is_bottleneck { (bar.named("bottleneck", tone), ", the bottleneck") } else { (bar, "") };
    picture.add(bar.label(format!("{}{role}: {} ({})", side.title, byte_rate(total), sums[0])).cause());

    // Lines divide the track into one block per partition, unless the blocks would be too narrow.
    let edge = |rate: u64, beyond: f32| {
        let x = row.span(0, rate).right();
        [point(x, row.track.y - beyond), point(x, row.track.bottom() + beyond)]
    };
    if row.span(0, rate.bytes).width >= BLOCK_MIN && rate.bytes < row.scale {
        let lines =
            (1..row.scale.div_ceil(rate.bytes)).map(|nth| Part::line(edge(nth * rate.bytes, 0.0), Tone::Panel, 1.0));
        picture.add(Item::new(format!("blocks:{id}")).with_all(lines).cause());
    }

    // An arrow shows that the capacity goes beyond the scale.
    if total > row.scale {
        let end = row.track.at(1.0, 0.5);
        let ink = if is_bottleneck { Tone::Panel } else { Tone::Ink };
        let arrow = Part::arrow([end.offset(-20.0, 0.0), end.offset(-4.0, 0.0)], ink, 2.0);
        picture.add(Item::new(format!("beyond:{id}")).with(arrow));
    }

    // The demand that is not met is hatched, up to the line that marks the demand.
    if total < demand {
        let gap = row.span(total, demand);
        let parts = [Part::rect(gap, 0.0).fill(Tone::Bad.shade(Shade::Wash)), Part::hatch(gap, 0.0, Tone::Bad)];
        let item = Item::new(format!("shortfall:{id}")).with_all(parts).named("shortfall", Tone::Bad);
        picture.add(item.label(format!("{} short of the demand", byte_rate(demand - total))).inside(id).cause());
    }
    picture.add(Item::new(format!("target:{id}")).with(Part::line(edge(demand, 1.0), Tone::Ink, 3.0)).cause());
    let words =
        Words { id, title: &side.title, tone, sums, rate, per: format!("per {}", side.unit), total, is_bottleneck };
    draw_words(picture, input, &words, row);
}

fn draw_words(picture: &mut Picture, input: &Input<'_>, words: &Words<'_>, row: &Row) {
    let mut line = row.heading;
    let mut item = Item::new(format!("words:{}", words.id));
    let is_wide = line.width >= 760.0;

    // The stepper for the rate takes the right end of the heading, if the rate may be changed.
    let label = format!("{}: rate {}", words.title, words.per);
    if let Some(stepper) = controls::rate(input, words.id, &label, words.rate.bytes) {
        let area;
        (area, line) = line.split_right(stepper.natural_width().max(STEPPER_WIDTH), gap::SMALL);
        picture.controls.push(stepper.at(area.inset(0.0, 1.0)));
        if !input.size.is_narrow() {
            let caption = text(line.at(1.0, 0.5).offset(-4.0, 0.0), &words.per).dim().end();
            line.width -= caption.width() + 8.0;
            item = item.with(caption);
        }
    }

    // A wide heading has the title and the arithmetic on one line, and a narrow heading on two.
    let (size, small, y) =
        if is_wide { (font_size::TITLE, font_size::BODY, 0.5) } else { (font_size::SMALL, font_size::SMALL, 0.25) };
    let marks: &[&str] = if words.is_bottleneck { &[" · bottleneck", " · limit"] } else { &[""] };
    let titles: Vec<String> = marks.iter().map(|mark| format!("{}{mark}", words.title)).collect();
    let title = Font::bold(size)
        .fit(line.at(0.0, y), &titles, if is_wide { line.width * 0.55 } else { line.width })
        .tone(words.tone);
    let at = if is_wide { title.at.offset(title.width() + 6.0, 0.0) } else { line.at(0.0, 0.75) };
    let note = if words.rate.is_assumed { " (assumed rate)" } else { "" };
    let [long, short] = &words.sums;
    let least = if words.rate.is_assumed { "assumed rate" } else { short.rsplit(", ").next().unwrap_or(short) };
    let sums = [format!("{long}{note}"), format!("{short}{note}"), least.to_owned()];
    let sum = Font::sans(small).fit(at, &sums, line.right() - at.x).dim();

    // The total is to the right of the track.
    let size = if input.size.is_narrow() || row.track.height < 20.0 { font_size::SMALL } else { font_size::TITLE };
    let total = Font::bold(size).text(point(row.heading.right(), row.track.center().y), byte_rate(words.total)).end();
    let total = total.tone(words.tone).fit(row.heading.right() - row.track.right());
    picture.add(item.with(title).with(sum).with(total).cause());
}
