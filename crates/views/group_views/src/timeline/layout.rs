//! Lays out the timeline view: the time axis, the simulation runs, their totals, the legend and the member list.

use picture::Area;
use viewkit::layout::Extent;
use viewkit::{Input, gap};

use super::{brackets, totals};
use crate::group::Model;
use crate::ownership::Bars;

const MARGIN: f32 = 4.0;
const RULER: f32 = 28.0;
/// The room for the edges of a run's frame, and for the gap after it.
const FRAME: f32 = 10.0;
const TITLE: Extent = Extent::new(20.0, 30.0);
/// The height of a partition's row. Even the minimum height is enough for a label.
const ROW: Extent = Extent::new(14.4, 20.0);
const ROW_MAX: f32 = 72.0;
/// The maximum number of labeled rows. Additional rows do not increase the total height.
const LABELLED_MAX: usize = 24;
const FOOTER: f32 = 24.0;
const MEMBERS: f32 = 40.0 + gap::MEDIUM;
/// The largest group for which the member list is shown.
const MEMBERS_MAX: usize = 30;
/// The minimum row height at which arriving records are drawn.
const INFLOW_HEIGHT_MIN: f32 = 8.0;
const PANEL_FROM: f32 = 800.0;

pub struct Layout {
    /// The height at which nothing has to be hidden.
    pub preferred_height: f32,
    /// The row that lists the members and their actions.
    pub members: Option<Area>,
    /// The width reserved for arriving records, to the right of the rows.
    pub inflow_width: f32,
    pub ruler: Area,
    /// For each simulation run, its frame, the area of its title and the area of its partition rows.
    pub runs: Vec<(Area, Area, Area)>,
    /// The panel of totals. If it is `None`, totals are shown beside the titles and countdowns move to the footer.
    pub panel: Option<Area>,
    pub footer: Option<Area>,
    pub has_brackets: bool,
}

impl Layout {
    /// Computes the layout. In a small picture, the brackets are hidden first, then the legend, then the row labels.
    pub fn new(input: &Input<'_>, models: &[Model<'_>]) -> Layout {
        let size = input.size;
        let count = models.len();
        let rows = models.iter().map(|model| model.ledger.rows.len()).fold(1, usize::max);

        // Work out the height at which nothing has to be hidden.
        let subject = Extent::fixed(RULER)
            + (TITLE + Extent::new(FRAME / 2.0, FRAME) + ROW * rows.clamp(2, LABELLED_MAX)) * count;
        let brackets = if models.iter().any(brackets::are_needed) { brackets::HEIGHT * count as f32 } else { 0.0 };
        let panel_min = (size.width >= PANEL_FROM).then_some(totals::HEADING + totals::BLOCK * count as f32);
        let preferred = (subject.preferred + brackets + FOOTER).max(panel_min.unwrap_or(0.0));

        // The member list is at the bottom, if there is room. The other parts are centered above it.
        let all = size.area().inset(if size.width < 700.0 { 12.0 } else { 16.0 }, MARGIN);
        let has_room = all.height - MEMBERS >= preferred.min(86.0 + 90.0 * count as f32);
        let has_members = has_room && input.subject.may_adjust("commands") && models[0].members.len() <= MEMBERS_MAX;
        let (members, all) = all.split_bottom(if has_members { MEMBERS } else { 0.0 }, 0.0);
        let tallest = preferred + (rows * count) as f32 * (ROW_MAX - ROW.preferred);
        let all = all.inset(0.0, (all.height - tallest).max(0.0) / 2.0);

        // Decide which optional parts fit. The rows get the height that is left.
        let has_panel = panel_min.is_some_and(|least| all.height >= least);
        let (panel, rest) = if has_panel { all.split_right((size.width * 0.275).min(340.0), 16.0) } else { (all, all) };
        let has_footer = !has_panel || all.height >= subject.min + FOOTER;
        let has_brackets = all.height >= subject.at(0.25) + FOOTER + brackets && brackets > 0.0;
        let (footer, rest) = rest.split_bottom(if has_footer { FOOTER } else { 0.0 }, 0.0);
        let below = if has_brackets { brackets::HEIGHT } else { 0.0 };
        let title = TITLE.at(subject.growth_in(rest.height - below * count as f32));
        let (ruler, rest) = rest.split_top(RULER, 0.0);
        let edges = FRAME * (0.5 + subject.growth_in(rest.height) / 2.0).min(1.0);
        let height = rest.height / count as f32 - title - below - edges;

        // The rows and the ruler lie between the row labels on the left and the arriving records on the right.
        let gutter = models.iter().map(|model| Bars::gutter(&model.ledger, height)).fold(0.0, f32::max);
        let has_records = !models[0].backlogs.is_empty() && height / rows as f32 >= INFLOW_HEIGHT_MIN;
        let inflow_width = if has_records { (rest.width * if count > 1 { 0.09 } else { 0.15 }).max(52.0) } else { 0.0 };
        let between = |area: Area| area.split_left(gutter, 0.0).1.split_right(inflow_width, 0.0).1;
        let run = |index: usize| {
            let whole = rest.row(index, count, 0.0);
            let (line, rows) = whole.split_top(title, 0.0);
            let frame = Area { height: whole.height - edges * 0.3, ..whole.inset(-8.0, 0.0) };
            (frame, line.split_bottom(title.min(24.0), 0.0).0, between(Area { height, ..rows }))
        };
        Layout {
            preferred_height: preferred + members.height + 2.0 * MARGIN,
            members: has_members.then_some(members.split_top(gap::MEDIUM, 0.0).1),
            inflow_width,
            ruler: between(ruler),
            runs: (0..count).map(run).collect(),
            panel: has_panel.then_some(panel),
            footer: has_footer.then_some(footer),
            has_brackets,
        }
    }
}
