//! Divides the sequence view into headings, rows, the footer and a box with details of the selected item.
//!
//! A lifeline is the vertical line of one participant.

use picture::{Area, Size};
use viewkit::gap;

const GUTTER: f32 = 62.0;
/// The least height of the headings.
const HEADER_LOW: f32 = 42.0;
/// The minimum distance between lifelines.
const PITCH_MIN: f32 = 82.0;
/// The height of a line of configs below the headings.
pub const CONFIG_LINE: f32 = 18.0;

pub const PLAYHEAD_HEIGHT: f32 = 26.0;

const CARD_WIDTH: (f32, f32) = (250.0, 330.0);
/// The minimum width at which the details card is shown beside the rows instead of replacing them.
const CARD_BESIDE_MIN: f32 = 600.0;

/// The spacing and level of detail of the rows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Density {
    /// Message contents are above their arrows, and idle time leaves a gap.
    #[default]
    Roomy,
    /// Labels are drawn on their arrows, an arrow may share a row with its effect, and API calls are hidden.
    Tight,
    /// Like `Tight`, but configs and the labels of ordinary responses are hidden too.
    Bare,
}

#[derive(Debug, Default)]
pub struct Frame {
    pub header: Area,
    pub rows: Area,
    pub footer: Area,
    pub card: Option<Area>,
    pub shows_rows: bool,
    /// The width of the timestamp column, or 0 in a narrow picture.
    pub gutter: f32,
    pub lanes: usize,
    /// The configs below the headings, each with the first and last lifeline that it applies to.
    pub configs: Vec<(String, usize, usize)>,
    pub density: Density,
    /// Whether the playhead has no room for buttons, so that the rows come close to its line.
    pub has_thin_playhead: bool,
    /// Extra spacing between rows, which fills spare height.
    pub slack: f32,
}

impl Frame {
    pub fn new(size: Size, has_card: bool) -> Frame {
        let is_beside = has_card && size.width >= CARD_BESIDE_MIN;
        let width = (size.width * 0.3).clamp(CARD_WIDTH.0, CARD_WIDTH.1);
        let (card, diagram) = if is_beside { size.area().split_right(width, 0.0) } else { (size.area(), size.area()) };
        let is_narrow = diagram.width < 620.0;
        let (header, rest) = diagram.split_top(if is_narrow { HEADER_LOW } else { 48.0 }, gap::TIGHT);
        let (footer, rows) = rest.split_bottom(24.0, 0.0);
        let card = has_card.then(|| card.inset(8.0, 8.0));
        let gutter = if is_narrow { 0.0 } else { GUTTER };
        Frame { header, rows, footer, card, shows_rows: is_beside || !has_card, gutter, ..Frame::default() }
    }

    pub fn set_density(&mut self, density: Density) {
        self.configs.retain(|_| density != Density::Bare);
        let y = self.header.bottom() + gap::TIGHT + self.configs.len() as f32 * CONFIG_LINE;
        self.density = density;
        self.rows = Area { y, height: self.footer.y - y, ..self.rows };
    }

    /// Gives the rows the height that the headings and the playhead can spare.
    pub fn shrink_margins(&mut self) {
        self.header.height = HEADER_LOW;
        self.has_thin_playhead = true;
    }

    pub fn playhead_height(&self) -> f32 {
        if self.has_thin_playhead { 14.0 } else { PLAYHEAD_HEIGHT }
    }

    pub fn is_narrow(&self) -> bool {
        self.gutter == 0.0
    }

    pub fn lanes_max(&self) -> usize {
        ((self.rows.width - self.gutter) / PITCH_MIN) as usize
    }

    pub fn pitch(&self) -> f32 {
        (self.rows.width - self.gutter) / self.lanes.max(2) as f32
    }

    /// Returns the x coordinate of a lifeline.
    pub fn x(&self, lane: usize) -> f32 {
        self.gutter + self.pitch() * (lane as f32 + 0.5)
    }

    /// Shifts an area horizontally so that it is inside the diagram.
    pub fn inside(&self, area: Area) -> Area {
        Area { x: area.x.min(self.rows.right() - 3.0 - area.width).max(self.gutter + 3.0), ..area }
    }
}
