//! Lays out one partition's log (a lane). If the height is limited, the brackets are hidden first, then the labels, and
//! then the offsets.

use picture::Area;
use viewkit::{Find, Font, gap};

use super::detail::Detail;
use super::model::Model;
use super::partition::Partition;
use super::{chips, spans};

/// The heights of a partition's log. `FLAT` fits a title and record keys. `PLAIN` also fits values and offsets.
pub const FLAT: f32 = 41.0;
const PLAIN: f32 = 76.0;
const FLAGS: f32 = 22.0;
/// The height of an empty log that has the outlines of two moved keys.
const OUTLINED: f32 = 62.0;
/// The maximum height of a record. A taller lane has more padding.
const CELL_MAX: f32 = 74.0;

/// The areas within one lane. A hidden row is less than a pixel high.
#[derive(Clone, Copy)]
pub struct Lane {
    /// The row with the title on the left, and notes about arriving writes on the right.
    pub header: Area,
    /// The background of the log.
    pub band: Area,
    /// The brackets over transactions.
    pub spans: Area,
    /// The row of offsets above the records, used if the footer shows text instead.
    pub ruler: Area,
    pub cells: Area,
    pub footer: Area,
    /// The end of the log's background, for the keys that the compared run has in this partition.
    pub margin: Area,
    /// The row below the log for the label of the last stable offset.
    pub flags: Area,
    /// The area beside the lane for a rejected write and the red bar that shows that its producer is fenced.
    pub side: Option<Area>,
}

/// Returns the height of the row for the last stable offset's label. With more than two partitions, the height is 0
/// unless this partition still has an open transaction at the end of the simulation.
fn flags_height(model: &Model<'_>, partition: &Partition<'_>) -> f32 {
    let last = model.input.run().last.partition(&partition.at.topic, partition.at.partition);
    let stays_open = last.is_some_and(|last| last.last_stable_offset < last.high_watermark) && !model.has_buttons;
    if model.has_transactions() && (model.partitions.len() <= 2 || stays_open) { FLAGS } else { 0.0 }
}

pub fn height(model: &Model<'_>, partition: &Partition<'_>, detail: Detail) -> f32 {
    let annotated = PLAIN + gap::TIGHT + flags_height(model, partition);
    let complete = annotated + gap::SMALL + spans::height(model);
    let has_outlines = model.moved.partitions().any(|place| place == (&*partition.at.topic, partition.at.partition));
    match detail {
        _ if partition.is_idle() && has_outlines && detail > Detail::Compact => OUTLINED,
        _ if partition.is_idle() && model.partitions.len() > 2 => FLAT,
        Detail::Least | Detail::Compact => FLAT,
        Detail::Plain => PLAIN + gap::TIGHT,
        Detail::Annotated => annotated,
        // Many logs do without padding, which would add up to enough height to keep the picture from being magnified.
        Detail::Full if model.has_buttons && model.partitions.len() > 2 => annotated,
        Detail::Full => annotated + gap::SMALL,
        Detail::Complete => complete,
        Detail::Roomy => complete + if model.is_flow() { 80.0 } else { 40.0 },
    }
}

/// Returns the least width at which a lane shows the key of every record of the run.
pub fn width(model: &Model<'_>, partition: &Partition<'_>) -> f32 {
    let key = Font::SMALL_BOLD.widest(partition.records.values().map(|record| chips::key_of(record)));
    let markers = partition.markers.len() as u64;
    let records = partition.final_offset.saturating_sub(markers);
    let marker = if model.shows_epochs() { 70.0 } else { 50.0 };
    let side = if partition.ever_rejects { 120.0 } else { 0.0 };
    let record = (key + 20.0).max(44.0).max(model.moved.tag_width() + 6.0);
    (records as f32 * record + markers as f32 * marker + 12.0).max(220.0) + side + model.moved.margin_width(f32::MAX)
}

impl Lane {
    pub fn new(model: &Model<'_>, partition: &Partition<'_>, area: Area) -> Lane {
        let side_width = if partition.ever_rejects { (area.width * 0.28).clamp(96.0, 240.0) } else { 0.0 };
        let (side, area) = area.split_bottom(gap::TIGHT, 0.0).1.split_right(side_width, 0.0);
        let mut plain = area.height;
        let [flags, spans] = [flags_height(model, partition), spans::height(model)].map(|wanted| {
            let granted = if plain - wanted >= PLAIN - 1.0 { wanted } else { 0.0 };
            plain -= granted;
            granted
        });
        let (header, rest) = area.split_top((plain * 0.24).clamp(18.0, 36.0), 0.0);
        let (flags, band) = rest.split_bottom(flags, 0.0);
        let (margin, slots) = band.split_right(model.moved.margin_width(band.width), 0.0);
        let (spans, log) = slots.split_top(spans, 0.0);
        let padding = (log.height * 0.14 - 4.0).clamp(2.0, 10.0);
        let (footer, log) = match log.height {
            46.0.. => log.split_bottom((log.height * 0.28).clamp(18.0, 22.0), 0.0),
            // When producers fence each other, show epochs instead of values. This only fits if there is no lane below.
            34.0.. if model.shows_epochs() && model.partitions.len() == 1 => log.split_bottom(15.0, 0.0),
            _ => log.split_bottom(0.0, padding),
        };
        let has_ruler = model.labels_fates() && log.height >= 72.0;
        let log = log.split_top(padding, 0.0).1.inset(padding.max(4.0), 0.0);
        let ruler_height = if has_ruler { 18.0 } else { 0.0 };
        let excess = (log.height - ruler_height - CELL_MAX).max(0.0) / 2.0;
        let (ruler, cells) = log.inset(0.0, excess).split_top(ruler_height, 0.0);
        let footer = Area { y: footer.y - excess, ..footer };
        Lane { header, band, spans, ruler, cells, footer, margin, flags, side: partition.ever_rejects.then_some(side) }
    }
}
