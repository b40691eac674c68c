//! Divides the consumer view between the logs, the consumers' boxes (cards) and the table of processed records (the
//! ledger).

use engine::sorting::Order;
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
const TWO_COLUMNS_FROM: f32 = 590.0;
const LEDGER_COLUMN_FROM: f32 = 800.0;

pub struct Layout {
    /// The height needed to draw every section at its preferred size.
    pub preferred_height: f32,
    /// For each visible log, its index in the view's `Model` and its area.
    pub lanes: Vec<(usize, Area)>,
    /// The areas of the cards that fit, in the order of the model's members.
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
        let lane = if logs == 1 { ONLY_LANE } else { LANE };
        let extent = |(lanes, rows): (usize, usize)| lane * lanes + CARD * rows;
        let is_crowded = members > 2 || extent((logs, members)).at(0.25) > main.height;
        let columns = if is_crowded && main.width >= TWO_COLUMNS_FROM { members.clamp(1, 2) } else { 1 };
        let wanted = (logs, members.div_ceil(columns));
        let has_others = model.hidden(members, logs).iter().any(|it| it.0 > 0) || model.faulty_producer().is_some();
        let has_footnote = has_others || extent(wanted).min > main.height;
        let (footnote, main) = main.split_bottom(if has_footnote { FOOTNOTE } else { 0.0 }, 0.0);
        let has_bracket = (logs, columns) == (1, 1) && main.height >= extent(wanted).at(0.5) + BRACKET;
        let height = main.height - if has_bracket { BRACKET } else { 0.0 };

        // Two rows of cards take priority over a second log. Empty logs are hidden first.
        let rows_beside = |lanes: usize| (((height - (lane * lanes).min) / CARD.min) as usize).min(wanted.1).max(1);
        let mut shown = Vec::from_iter(0..logs);
        shown.order_by_key(|log| model.logs[*log].extent.1 == 0 && (*log > 0 || model.input.subject.focus.is_none()));
        shown.truncate(((height - (CARD * rows_beside(1).min(2)).min) / lane.min) as usize);
        shown.order();
        let lanes = shown.len();
        let rows = rows_beside(shown.len());
        let zoom = (height / extent((lanes, rows)).preferred).clamp(1.0, 1.25);
        let pitch = lane.at(extent((lanes, rows)).growth_in(height)) * zoom;
        let grid = main.split_bottom(height - lanes as f32 * pitch, 0.0).0;
        let grid = Area { height: grid.height.min(2.0 * (CARD * rows).preferred) - gap::SMALL, ..grid };
        let lane_at = |index: usize| Area { y: main.y + index as f32 * pitch, height: pitch - gap::SMALL, ..main };
        let card_at = |index| grid.row(index / columns, rows, gap::SMALL).column(index % columns, columns, gap::LARGE);
        let measured = extent((lanes.min(MEASURED_MAX.0), rows.min(MEASURED_MAX.1)));
        Layout {
            preferred_height: size.height - height + measured.preferred,
            lanes: shown.into_iter().zip((0..).map(lane_at)).collect(),
            cards: (0..members.min(rows * columns)).map(card_at).collect(),
            ledger,
            footnote: has_footnote.then_some(footnote),
            has_bracket,
        }
    }
}
