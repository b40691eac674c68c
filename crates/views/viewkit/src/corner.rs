//! A note for which the layout has kept no room.

use picture::{Area, Part, Picture, Size, Tone, font, marks};

use crate::labels::Space;

const HEIGHT: f32 = 18.0;
const MARGIN: f32 = 4.0;
/// How far a note moves to the left each time that it finds no place.
const STEP: usize = 16;

/// A pill that hides no text and no control, as far right as possible, with the first wording that fits there.
pub fn note(picture: &Picture, wordings: &[String], tone: Tone) -> Vec<Part> {
    let mut space = Space::between_words(picture);
    let pill = (0..picture.size.width as u32).step_by(STEP).find_map(|shift| {
        let room = Size::new(picture.size.width - MARGIN - shift as f32, picture.size.height);
        wordings.iter().find_map(|wording| {
            let area = free_area(room, &mut space, marks::pill_width(wording, font::SIZE_MIN))?;
            Some(marks::pill(area, wording, font::SIZE_MIN, tone, false))
        })
    });
    pill.unwrap_or_default()
}

/// The lowest free area along the right edge of the room.
fn free_area(room: Size, space: &mut Space, width: f32) -> Option<Area> {
    let left = Some(room.width - width).filter(|left| *left >= 0.0)?;
    let tops = (0..(room.height - HEIGHT - 1.0) as u32).rev();
    space.place(tops.map(|top| Area::new(left, top as f32, width, HEIGHT)))
}
