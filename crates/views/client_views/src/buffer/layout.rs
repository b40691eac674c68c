//! Where the parts of the buffer view go. Records flow left to right where there is room, and otherwise downward.

use picture::{Area, Size};
use viewkit::{Input, gap};

/// From this size on, a single run flows left to right.
const WIDE: Size = Size::new(900.0, 280.0);
/// The preferred height of a run without its chart.
const FLOW_HEIGHT: f32 = 300.0;
/// No run grows beyond this.
const SIZE_MAX: Size = Size::new(1_400.0, 720.0);
/// The least room for a run that flows downward.
const RUN_MIN: Size = Size::new(280.0, 130.0);
/// The least height of the tank when other parts ask for room.
const TANK_MIN: f32 = 38.0;
/// From the top of a wide layout to the middle of its pipes.
pub const PIPE_Y: f32 = 78.0;

/// The places of one run. What is `None` has no room.
pub struct Layout {
    pub is_wide: bool,
    pub title: Option<Area>,
    pub thread: Area,
    /// The gaps before and after the pool.
    pub pipes: Option<[Area; 2]>,
    /// The pool's heading, and the pool.
    pub header: Area,
    pub tank: Area,
    pub brokers: Option<Area>,
    pub chart: Option<Area>,
}

impl Layout {
    fn room(input: &Input<'_>) -> Area {
        let size = input.size;
        let height_max = SIZE_MAX.height * input.runs.len() as f32;
        let all = if size.width < 700.0 { size.area().inset(10.0, 4.0) } else { size.area().inset(16.0, 8.0) };
        Area::around(all.center(), all.width.min(SIZE_MAX.width), all.height.min(height_max))
    }

    /// The height at which a single run has all of its parts.
    pub fn height(input: &Input<'_>, has_title: bool) -> f32 {
        let brokers = input.run().last.brokers.len().min(8) as f32 * 62.0;
        let flow = if input.size.width >= WIDE.width { FLOW_HEIGHT.max(brokers + 16.0) } else { FLOW_HEIGHT };
        flow * if input.subject.shows("chart") { 1.3 } else { 1.0 } + if has_title { 18.0 } else { 0.0 }
    }

    pub fn compared_height(input: &Input<'_>) -> f32 {
        let is_beside = Layout::room(input).column(0, input.runs.len(), 28.0).width >= RUN_MIN.width;
        (Layout::height(input, true) * if is_beside { 1.0 } else { input.runs.len() as f32 }).ceil()
    }

    /// Its title, if it has one, is a line at the bottom.
    pub fn single(input: &Input<'_>, has_title: bool) -> Layout {
        let all = Layout::room(input);
        let wants_chart = input.subject.shows("chart");
        let (title, rest) = if has_title { all.split_bottom(15.0, 3.0) } else { (all, all) };
        let is_wide = input.size.width >= WIDE.width && rest.height >= WIDE.height;
        let layout = if is_wide { Layout::across(rest, wants_chart) } else { Layout::downward(rest, wants_chart) };
        Layout { title: has_title.then_some(title), ..layout }
    }

    /// One for each run that fits.
    pub fn compared(input: &Input<'_>, runs: usize) -> Vec<Layout> {
        let all = Layout::room(input);
        let titled = |area: Area| {
            let (title, rest) =
                if area.height > 300.0 { area.split_top(26.0, gap::SMALL) } else { area.split_top(22.0, 0.0) };
            Layout { title: Some(title), ..Layout::downward(rest, input.subject.shows("chart")) }
        };
        if all.column(0, runs, 28.0).width >= RUN_MIN.width {
            return (0..runs).map(|run| titled(all.column(run, runs, 28.0))).collect();
        }
        let rows = runs.min(((all.height + 6.0) / (RUN_MIN.height + 6.0)) as usize).max(1);
        (0..rows).map(|run| titled(all.row(run, rows, gap::MEDIUM))).collect()
    }

    fn across(all: Area, wants_chart: bool) -> Layout {
        let split_chart = |area: Area, has_chart: bool| {
            let (chart, above) = area.split_bottom((all.height * 0.225).floor().max(80.0), gap::MEDIUM);
            if has_chart { (Some(chart), above) } else { (None, area) }
        };
        // In a low picture the thread and the brokers need the whole height, so the chart goes between them.
        let (below, rest) = split_chart(all, wants_chart && all.height >= 356.0);
        let (thread, rest) = rest.split_left(204.0, 0.0);
        let (brokers, rest) = rest.split_right(176.0, 0.0);
        let (between, rest) = split_chart(rest, wants_chart && (310.0..356.0).contains(&all.height));
        let (inlet, rest) = rest.split_left(132.0, 0.0);
        let (outlet, pool) = rest.split_right(158.0, 0.0);
        let (header, tank) = pool.split_top(28.0, gap::SMALL);
        let pipes = Some([inlet, outlet]);
        let chart = below.or(between.map(|area| area.inset(gap::LARGE, 0.0)));
        Layout { is_wide: true, title: None, thread, pipes, header, tank, brokers: Some(brokers), chart }
    }

    fn downward(all: Area, wants_chart: bool) -> Layout {
        let is_roomy = all.height >= 420.0;
        let (thread, mut rest) = all.split_top(if is_roomy { 84.0 } else { 62.0 }, 0.0);
        let (pipe, header) = if all.height >= 220.0 { (26.0, 26.0) } else { (20.0, 20.0) };
        let spare = rest.height - header - TANK_MIN - 2.0 * pipe;
        let mut take_bottom = |height: f32, gap: f32| {
            let (area, above) = rest.split_bottom(height, gap);
            rest = above;
            area
        };
        let chart = (wants_chart && spare >= 130.0).then(|| take_bottom(if is_roomy { 88.0 } else { 64.0 }, 4.0));
        let brokers = (spare >= 48.0).then(|| take_bottom(48.0, 0.0));
        let outlet = (spare >= 0.0).then(|| take_bottom(pipe, 0.0));
        let (inlet, rest) = rest.split_top(if outlet.is_some() { pipe } else { 0.0 }, 0.0);
        let (header, tank) = rest.split_top(header, 0.0);
        let pipes = outlet.map(|outlet| [inlet, outlet]);
        Layout { is_wide: false, title: None, thread, pipes, header, tank, brokers, chart }
    }
}
