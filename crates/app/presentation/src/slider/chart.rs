//! Where the goal and the tries lie in a slider's chart. Places are shares of its width and height, from the top left.

use course::slider::Cost;
use picture::font::{self, Face};
use picture::{Area, Point, Size, point};

/// The smallest chart on any page. Labels that are apart in it are apart in a larger one.
const SMALLEST: Size = Size::new(250.0, 64.0);
const FONT_SIZE: f32 = 12.0;
const DOT_SIZE: f32 = 10.0;
/// The share of an axis that stays free at each end, so that a limit of zero still has a region.
const MARGIN: f32 = 0.1;
pub const REGION_LABEL: &str = "Goal";

#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    /// Where both limits hold.
    pub region: Area,
    /// The corner of the region at which the limits cross.
    pub limits: Point,
    /// Where the region's label has room.
    pub region_label: Option<Point>,
    /// The value of each limit, at the far end of its line.
    pub limit_labels: [(Dot, String); 2],
    pub dots: Vec<Dot>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Dot {
    pub at: Point,
    /// From there to the middle of its label, in pixels. `None` if later labels have left no room.
    pub label: Option<Point>,
}

struct Axis {
    is_log: bool,
    low: f64,
    high: f64,
    limit: f64,
    /// The end of the axis that the goal reaches to: 0 or 1.
    good_end: f32,
}

impl Axis {
    fn new(cost: &Cost, values: impl Iterator<Item = f64>) -> Axis {
        let limit = course::claim::amount(cost.limit()).unwrap_or_default();
        let (headroom, good_end) = if cost.at_most.is_some() { (2.0, 0.0) } else { (1.25, 1.0) };
        let least = (if cost.log { limit / 2.0 } else { 0.0 }, limit * headroom);
        let (low, high) = values.chain([limit]).fold(least, |(low, high), value| (value.min(low), value.max(high)));
        Axis { is_log: cost.log, low, high, limit, good_end }
    }

    fn share(&self, value: f64) -> f32 {
        let [value, low, high] =
            [value, self.low, self.high].map(|it| if self.is_log { it.max(0.0).ln_1p() } else { it });
        MARGIN + (1.0 - 2.0 * MARGIN) * ((value - low) / (high - low).max(f64::EPSILON)) as f32
    }
}

fn pixels(share: Point) -> Point {
    SMALLEST.area().at(share.x, share.y)
}

fn label_box(center: Point, label: &str) -> Area {
    Area::around(center, font::width(label, FONT_SIZE, Face::Bold) + 2.0, FONT_SIZE)
}

/// Takes the first free place around a dot, and returns the way there.
fn place_label(dot: Point, label: &str, taken: &mut Vec<Area>) -> Option<Point> {
    let (across, down) = ((label_box(dot, label).width + DOT_SIZE) / 2.0 + 2.0, (FONT_SIZE + DOT_SIZE) / 2.0 + 1.0);
    let sides = [(1.0, 0.0), (-1.0, 0.0), (0.0, -1.0), (0.0, 1.0), (0.8, -1.0), (0.8, 1.0), (-0.8, -1.0), (-0.8, 1.0)];
    let area = |way: Point| label_box(dot.offset(way.x, way.y), label);
    let is_free = |area: Area| SMALLEST.area().holds(area) && !taken.iter().any(|other| other.overlaps(area));
    let way = sides.into_iter().map(|(x, y)| point(x * across, y * down)).find(|way| is_free(area(*way)))?;
    taken.push(area(way));
    Some(way)
}

impl Chart {
    /// Each try has its label and its two costs. The last one's label is placed first.
    pub fn new(costs: [&Cost; 2], tries: &[(&str, [f64; 2])]) -> Chart {
        let [x, y] = [0, 1].map(|axis| Axis::new(costs[axis], tries.iter().map(|(_, values)| values[axis])));
        let place = |values: [f64; 2]| point(x.share(values[0]), 1.0 - y.share(values[1]));
        let (limits, far) = (place([x.limit, y.limit]), point(x.good_end, 1.0 - y.good_end));
        let (width, height) = ((far.x - limits.x).abs(), (far.y - limits.y).abs());
        let region = Area::around(limits.toward(far, 0.5), width, height);
        let mut dots: Vec<Dot> = tries.iter().map(|(_, values)| Dot { at: place(*values), label: None }).collect();
        let mut taken: Vec<Area> = dots.iter().map(|dot| Area::around(pixels(dot.at), DOT_SIZE, DOT_SIZE)).collect();
        let limit_labels = [(costs[0], point(limits.x, MARGIN)), (costs[1], point(1.0, limits.y))].map(|(cost, at)| {
            let words = format!("{} {}", if cost.at_most.is_some() { "max" } else { "min" }, cost.limit());
            (Dot { at, label: place_label(pixels(at), &words, &mut taken) }, words)
        });
        for (dot, (label, _)) in dots.iter_mut().zip(tries).rev() {
            dot.label = place_label(pixels(dot.at), label, &mut taken);
        }
        let middle = point(region.center().x, region.center().y.clamp(MARGIN, 1.0 - MARGIN));
        let words = label_box(pixels(middle), REGION_LABEL);
        let has_room = SMALLEST.area().holds(words) && !taken.iter().any(|other| other.overlaps(words));
        Chart { region, limits, region_label: has_room.then_some(middle), limit_labels, dots }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chart(tries: &[(&str, [f64; 2])]) -> Chart {
        let delay = Cost { at_most: Some("1 s".to_owned()), log: true, ..Cost::default() };
        let rate = Cost { at_least: Some("150".to_owned()), ..Cost::default() };
        Chart::new([&delay, &rate], tries)
    }

    #[test]
    fn only_a_try_within_both_limits_lies_in_the_region() {
        let chart =
            chart(&[("1", [0.0, 11.0]), ("80", [500.0, 149.0]), ("100", [990.0, 151.0]), ("500", [1_010.0, 190.0])]);
        let inside: Vec<bool> = chart.dots.iter().map(|dot| chart.region.contains(dot.at)).collect();
        assert_eq!(inside, [false, false, true, false]);
    }

    #[test]
    fn crowded_labels_stay_apart_and_the_latest_is_kept() {
        let dots = chart(&[("16 KiB", [600.0, 100.0]); 12]).dots;
        assert!(dots[0].label.is_none() && dots[11].label.is_some());
        let boxes: Vec<Area> = dots.iter().filter_map(|dot| Some(label_box(dot.label?, "16 KiB"))).collect();
        for (index, one) in boxes.iter().enumerate() {
            assert!(boxes[..index].iter().all(|other| !other.overlaps(*one)));
        }
    }
}
