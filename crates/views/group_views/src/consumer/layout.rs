//! Divides the consumer view between the logs, the consumers' boxes (cards) and the table of processed records (the
//! ledger).

use picture::{Area, Size};
use viewkit::gap;
use viewkit::layout::Extent;

use super::model::Model;

/// The heights of the sections, including their gaps.
const LANE: Extent = Extent::new(42.0, 62.0);
const ONLY_LANE: Extent = Extent::new(42.0, 84.0);
const CARD: Extent = Extent::new(94.0, 130.0);
const BRACKET: f32 = 32.0;
const FOOTNOTE: f32 = 18.0;
/// The preferred height includes at most this many logs and this many rows of cards.
const MEASURED_MAX: (usize, usize) = (12, 6);
/// The widths from which two cards may share a row, and from which they always do.
const TWO_COLUMNS_FROM: f32 = 590.0;
const WIDE_FROM: f32 = 900.0;
/// With room to spare, logs and cards grow to these multiples of their preferred heights.
const LANE_GROWTH_MAX: f32 = 1.5;
const CARD_GROWTH_MAX: f32 = 2.25;
const LEDGER_COLUMN_FROM: f32 = 800.0;

pub struct Layout {
    /// The height needed to draw every section at its preferred size.
    pub preferred_height: f32,
    /// The areas of the logs that fit.
    pub lanes: Vec<Area>,
    /// The areas of the cards that fit.
    pub cards: Vec<Area>,
    /// The area of the table of processed records. It is a column in a wide picture and one line in a narrow picture.
    pub ledger: Area,
    pub footnote: Option<Area>,
    /// Whether there is space below a single log for captions, or for a bracket that connects the log to the first
    /// consumer.
    pub has_bracket: bool,
}

impl Layout {
    pub fn new(size: Size, model: &Model<'_>) -> Layout {
        let logs = model.logs.len();
        let members = model.members.len();
        let all = size.area().inset(if size.is_narrow() { 10.0 } else { 20.0 }, 3.0);
        // Troubleshooting exercises need the full table of processed records, because it marks repeated keys.
        let has_column =
            size.width >= LEDGER_COLUMN_FROM || (model.input.subject.symptom.is_some() && !size.is_narrow());
        let (ledger, main) = if has_column {
            all.split_right((size.width * 0.2).clamp(168.0, 204.0), 20.0)
        } else {
            all.split_bottom(20.0, 2.0)
        };

        // Decide how many columns of cards there are, and which optional rows.
        let lane = if logs == 1 { ONLY_LANE } else { LANE };
        let extent = |(lanes, rows): (usize, usize)| lane * lanes + CARD * rows;
        let is_crowded = members > 2 || extent((logs, members)).at(0.25) > main.height;
        let columns =
            if main.width >= if is_crowded { TWO_COLUMNS_FROM } else { WIDE_FROM } { members.clamp(1, 2) } else { 1 };
        let wanted = (logs, members.div_ceil(columns));
        let has_others = model.hidden(members, logs).iter().any(|it| it.0 > 0) || model.faulty_producer().is_some();
        let has_footnote = has_others || extent(wanted).min > main.height;
        let (footnote, main) = main.split_bottom(if has_footnote { FOOTNOTE } else { 0.0 }, 0.0);
        let has_bracket = (logs, columns) == (1, 1) && main.height >= extent(wanted).at(0.5) + BRACKET;
        let height = main.height - if has_bracket { BRACKET } else { 0.0 };

        // Two rows of cards take priority over a second log.
        let rows_beside = |lanes: usize| (((height - (lane * lanes).min) / CARD.min) as usize).min(wanted.1).max(1);
        let lanes = logs.min(((height - (CARD * rows_beside(1).min(2)).min) / lane.min) as usize);
        let rows = rows_beside(lanes);

        // Logs and cards grow into the spare height. What is left over becomes a margin above and below them.
        let zoom = (height / extent((lanes, rows)).preferred).clamp(1.0, LANE_GROWTH_MAX);
        let pitch = lane.at(extent((lanes, rows)).growth_in(height)) * zoom;
        let grid_height = (height - lanes as f32 * pitch).min(CARD_GROWTH_MAX * (CARD * rows).preferred);
        let main = main.inset(0.0, (height - lanes as f32 * pitch - grid_height) / 2.0);
        let grid = Area { y: main.bottom() - grid_height, height: grid_height - gap::SMALL, ..main };
        let lane_at = |index: usize| Area { y: main.y + index as f32 * pitch, height: pitch - gap::SMALL, ..main };
        let card_at = |index| grid.row(index / columns, rows, gap::SMALL).column(index % columns, columns, gap::LARGE);
        let measured = extent((lanes.min(MEASURED_MAX.0), rows.min(MEASURED_MAX.1)));
        Layout {
            preferred_height: size.height - height + measured.preferred,
            lanes: (0..lanes).map(lane_at).collect(),
            cards: (0..members.min(rows * columns)).map(card_at).collect(),
            ledger,
            footnote: has_footnote.then_some(footnote),
            has_bracket,
        }
    }
}
