//! Lays out sections of rows, such as topics with their partitions. Low-priority rows are hidden if space is short.
//!
//! A length is in pixels. It is a height if the stack is vertical, and a width if the stack is horizontal.

use ordering::Order;

use super::{Extent, Span};

/// The fraction of the space that headings may use before ordinary rows are placed.
const HEADINGS_SHARE: f32 = 0.55;

/// The priority of a row, from lowest to highest. Among rows with the same variant, a lower `rank` is more important.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Priority {
    /// The row is always hidden.
    Folded,
    Idle,
    #[default]
    Normal,
    /// The row is related to something that the user has selected or interacted with.
    Preferred {
        rank: u8,
    },
    /// The row is the focus, or has the picture's [`super::Attention`]. It has priority even over the headings of other
    /// sections.
    Touched {
        rank: u8,
    },
}

#[derive(Clone, Copy, Debug)]
pub struct Row {
    pub size: Extent,
    pub priority: Priority,
}

/// Rows under a heading. If some rows are hidden, a note counts them. If all are hidden, only the heading is shown.
#[derive(Clone, Debug, Default)]
pub struct Section {
    /// The length (height or width) of the heading in pixels, or 0 if there is no heading.
    pub heading: f32,
    pub priority: Priority,
    pub rows: Vec<Row>,
    /// The free space after the rows.
    pub foot: Extent,
}

#[derive(Clone, Debug)]
pub struct Stack {
    pub sections: Vec<Section>,
    /// The distance between rows, and between sections.
    pub gap: Extent,
    /// The length (height or width) of a note about hidden rows or sections.
    pub note: f32,
    /// The maximum number of rows to draw, which limits the rendering time.
    pub rows_max: usize,
}

/// The computed layout of a stack.
#[derive(Clone, Debug, Default)]
pub struct Fitted {
    pub sections: Vec<FittedSection>,
    /// The position of the note that counts the completely hidden sections.
    pub note: Option<Span>,
    pub length: f32,
    /// How far the rows have grown, from 0 (minimum length) to 1 (preferred length).
    pub growth: f32,
}

#[derive(Clone, Debug, Default)]
pub struct FittedSection {
    /// The section's index in [`Stack::sections`].
    pub index: usize,
    pub whole: Span,
    pub heading: Span,
    /// The visible rows, each with its index in [`Section::rows`].
    pub rows: Vec<(usize, Span)>,
    /// The position of the note that counts the hidden rows.
    pub note: Option<Span>,
}

/// The visible rows of each section. `None` means that the heading is hidden too.
type Selection = Vec<Option<Vec<usize>>>;

impl Priority {
    /// Returns a sort key that puts the highest priority first.
    fn order(self) -> u32 {
        let (level, rank) = match self {
            Priority::Touched { rank } => (0, rank),
            Priority::Preferred { rank } => (1, rank),
            Priority::Normal => (2, 0),
            Priority::Idle => (3, 0),
            Priority::Folded => (4, 0),
        };
        level * 256 + u32::from(rank)
    }

    pub fn is_touched(self) -> bool {
        matches!(self, Priority::Touched { .. })
    }
}

impl Stack {
    /// Returns the stack's minimum and preferred length if space is unlimited.
    pub fn extent(&self) -> Extent {
        self.extent_of(&self.select(f32::INFINITY))
    }

    /// Lays out the stack in `room`. All rows shrink to their minimum before any row is hidden.
    pub fn fit(&self, room: f32) -> Fitted {
        // Choose the visible rows, and let them grow into the space that is left.
        let selection = self.select(room);
        let extent = self.extent_of(&selection);
        let growth = extent.growth_in(room);
        let gap = self.gap.at(growth);

        // Each call of `next` takes the next span along the stack.
        let mut start = 0.0;
        let mut next = |length: f32, gap: f32| {
            let span = Span { start, length };
            start += length + gap;
            span
        };

        // A section consists of its heading, its visible rows, a note if only some rows are hidden, and its foot.
        let mut sections = Vec::new();
        for (index, (section, shown)) in self.sections.iter().zip(&selection).enumerate() {
            let Some(shown) = shown else { continue };
            let heading = next(section.heading, if shown.is_empty() { gap } else { 0.0 });
            let rows = shown.iter().map(|row| (*row, next(section.rows[*row].size.at(growth), gap))).collect();
            let note = (1..section.rows.len()).contains(&shown.len()).then(|| next(self.note, gap));
            let end = next(section.foot.only_if(!shown.is_empty()).at(growth), 0.0).end() - gap;
            let whole = Span { length: end - heading.start, ..heading };
            sections.push(FittedSection { index, whole, heading, rows, note });
        }

        // A final note counts the sections that are hidden completely.
        let note = selection.contains(&None).then(|| next(self.note, 0.0));
        Fitted { sections, note, length: extent.at(growth), growth }
    }

    fn extent_of(&self, selection: &Selection) -> Extent {
        let note = Extent::fixed(self.note) + self.gap;
        let mut total = note.only_if(selection.contains(&None));
        for (section, shown) in self.sections.iter().zip(selection) {
            let Some(shown) = shown else { continue };
            let rows: Extent = shown.iter().map(|row| section.rows[*row].size + self.gap).sum();
            let body = rows + note.only_if(shown.len() < section.rows.len()) + section.foot;
            total = total + Extent::fixed(section.heading) + if shown.is_empty() { self.gap } else { body };
        }
        Extent::new((total.min - self.gap.min).max(0.0), total.preferred - self.gap.preferred)
    }

    fn select(&self, room: f32) -> Selection {
        // Every row that is not folded is a candidate.
        let mut rows = Vec::new();
        for (index, section) in self.sections.iter().enumerate() {
            rows.extend(section.rows.iter().enumerate().map(|(place, row)| (row.priority, index, Some(place))));
        }
        rows.retain(|(priority, ..)| *priority != Priority::Folded);

        // If all candidates fit, their priorities do not matter. Without a heading, a section needs a row to be seen.
        let is_seen = |section: &Section| section.heading > 0.0 || section.rows.is_empty();
        let mut everything = Selection::from_iter(self.sections.iter().map(|it| is_seen(it).then(Vec::new)));
        rows.iter().for_each(|(_, section, row)| everything[*section].get_or_insert_default().extend(row));
        if rows.len() <= self.rows_max && self.extent_of(&everything).min <= room + 0.01 {
            return everything;
        }

        // Add headings and rows in order of importance, and undo each addition that does not fit.
        let mut selection: Selection = vec![None; self.sections.len()];
        let mut count: usize = 0;
        for (_, section, row) in self.by_importance(rows, room) {
            let before = selection[section].clone();
            selection[section].get_or_insert_default().extend(row);
            let more = count + usize::from(row.is_some());
            if more <= self.rows_max && self.extent_of(&selection).min <= room {
                count = more;
            } else {
                selection[section] = before;
            }
        }

        // The selected rows are drawn in their original order.
        selection.iter_mut().flatten().for_each(|shown| shown.order_by_key(|row| *row as u32));
        selection
    }

    /// Returns the headings and rows in the order in which space is allocated to them.
    fn by_importance(&self, mut rows: Vec<Candidate>, room: f32) -> Vec<Candidate> {
        let titled = self.sections.iter().enumerate().filter(|(_, section)| section.heading > 0.0);
        let mut headings = Vec::from_iter(titled.map(|(index, section)| (section.priority, index, None)));
        for candidates in [&mut rows, &mut headings] {
            candidates.order_by_key(|(priority, ..)| priority.order());
        }
        let mut left = room * HEADINGS_SHARE;
        let is_early = |(priority, section, _): &&Candidate| {
            left -= self.sections[*section].heading + self.gap.min;
            left >= 0.0 && *priority != Priority::Idle
        };
        let (early, late) = headings.split_at(headings.iter().take_while(is_early).count());
        let (touched, others) = rows.split_at(rows.partition_point(|(priority, ..)| priority.is_touched()));
        let (busy, idle) = others.split_at(others.partition_point(|(priority, ..)| *priority != Priority::Idle));
        [touched, early, busy, late, idle].concat()
    }
}

/// A row or heading to place: its priority, section index and row index (`None` for a heading).
type Candidate = (Priority, usize, Option<usize>);

#[cfg(test)]
mod tests {
    use super::Priority::{Folded, Idle, Normal, Touched};
    use super::*;

    fn stack(sections: &[&[Priority]]) -> Stack {
        let section = |priorities: &&[Priority]| Section {
            heading: 20.0,
            rows: priorities.iter().map(|&priority| Row { size: Extent::new(30.0, 50.0), priority }).collect(),
            ..Section::default()
        };
        Stack { sections: sections.iter().map(section).collect(), gap: Extent::new(2.0, 4.0), note: 10.0, rows_max: 9 }
    }

    fn shown(stack: &Stack, room: f32) -> Vec<Vec<usize>> {
        stack.fit(room).sections.iter().map(|section| section.rows.iter().map(|(row, _)| *row).collect()).collect()
    }

    #[test]
    fn rows_shrink_before_they_fold() {
        let stack = stack(&[&[Normal; 3]]);
        assert_eq!(stack.extent(), Extent::new(114.0, 178.0));
        assert_eq!([500.0, 146.0, 114.0].map(|room| stack.fit(room).sections[0].rows[2].1.length), [50.0, 40.0, 30.0]);
        assert_eq!(shown(&stack, 113.0), [[0, 1]]);
    }

    #[test]
    fn idle_rows_fold_first_and_touched_rows_last() {
        let stack = stack(&[&[Idle, Normal, Folded], &[Idle, Idle, Touched { rank: 0 }]]);
        assert_eq!(shown(&stack, 900.0), [vec![0, 1], vec![0, 1, 2]]);
        assert_eq!(shown(&stack, 130.0), [[1], [2]]);
        assert_eq!(shown(&stack, 90.0), [vec![], vec![2]]);
        assert_eq!(shown(&stack, 75.0), [[2]]);
    }

    #[test]
    fn whatever_is_folded_has_a_note_within_the_room() {
        let stack = stack(&[&[Normal, Idle, Normal, Normal][..]; 7]);
        for room in (10..900).map(|room| room as f32) {
            let fitted = stack.fit(room);
            assert_eq!(fitted.note.is_some(), fitted.sections.len() < 7);
            let mut spans = Vec::new();
            for section in &fitted.sections {
                assert_eq!(section.note.is_some(), (1..4).contains(&section.rows.len()));
                spans.push(section.heading);
                spans.extend(section.rows.iter().map(|(_, span)| *span).chain(section.note));
            }
            spans.extend(fitted.note.into_iter().chain([Span { start: room, length: 0.0 }]));
            assert!(spans.windows(2).all(|pair| pair[0].end() <= pair[1].start + 0.01), "{room}");
        }
    }
}
