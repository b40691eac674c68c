//! Collects the drawn items of a sketch and their areas. A sketch is a diagram that is not simulated.

use picture::{Area, Item, Tone};

use crate::model::{End, Sketch};

/// A deviation from the author's layout, caused by a lack of space.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Compromise {
    /// The row that starts with this shape wraps onto several lines.
    RowWraps(usize),
    /// The label of this arrow did not fit, so it is shown as a footnote.
    LabelBelow(usize),
    /// This arrow crosses a shape or a text.
    ArrowCrosses(usize),
}

#[derive(Default)]
pub struct Sheet {
    pub items: Vec<Item>,
    /// The area of every shape, cell and table row.
    pub areas: Vec<(End, Area)>,
    /// Text outside the boxes and cells, which arrows must avoid.
    pub words: Vec<Area>,
    pub footnotes: Vec<String>,
    pub compromises: Vec<Compromise>,
}

fn id(thing: usize) -> String {
    format!("sketch:{thing}")
}

impl Sheet {
    /// Stores a shape's area and creates its picture item. Annotations can refer to the item by the shape's name.
    pub fn start(&mut self, sketch: &Sketch, end: End, area: Area) -> Item {
        self.areas.push((end, area));
        let thing = &sketch.things[end.thing];
        if let Some(cell) = end.cell {
            let name = format!("{}:{}", thing.name, thing.first_number() + cell as u64);
            return Item::new(format!("{}:{cell}", id(end.thing))).named(name, Tone::Ink).inside(id(end.thing));
        }
        let mut frames = std::iter::successors(thing.frame, |frame| sketch.things[*frame].frame);
        let parent = frames.find(|frame| sketch.things[*frame].is_visible_frame()).map(id);
        let label = [&[thing.called().to_owned()], &thing.details[..]].concat().join(", ");
        Item { parent, ..Item::new(id(end.thing)).named(&thing.name, Tone::Ink).label(label) }
    }

    pub fn area(&self, end: End) -> Area {
        let find = |end: End| self.areas.iter().find(|(own, _)| *own == end).expect("every thing is placed").1;
        let cells = end.cells().into_iter().flatten().map(|cell| find(End::cell(end.thing, cell)));
        cells.reduce(Area::union).unwrap_or_else(|| find(end))
    }

    /// Returns the area at which an arrow starts or ends. For a cell, the area includes the bracket labels below the
    /// cell.
    pub fn target(&self, end: End) -> Area {
        let area = self.area(end);
        let card = self.area(End::whole(end.thing));
        let is_lower_cell = |(other, below): &&(End, Area)| other.thing == end.thing && below.y > area.bottom() - 1.0;
        let floor = self.areas.iter().filter(is_lower_cell).map(|(_, below)| below.y).fold(card.bottom(), f32::min);
        let column = Area::new(area.center().x - 3.0, area.bottom(), 6.0, floor - area.bottom());
        let labels = self.words.iter().filter(|label| label.overlaps(column));
        Area { height: labels.map(|label| label.bottom()).fold(area.bottom(), f32::max) - area.y, ..area }
    }
}
