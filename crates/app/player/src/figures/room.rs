//! Computes the space for a figure's picture in an article's column. The lengths match `web/styles/widget.css`.

use figure::Figure;
use picture::{Face, Paragraph, Size};

use super::sketches::COLUMN;

/// The combined height of the widget's border and the picture's margins.
const FRAME: f32 = 10.0;
const TIME_BAR: f32 = 50.0;
/// The height of a row of switches, which usually fits two switches.
const SWITCH_ROW: f32 = 48.0;
/// The room that is kept for the bar with the result before a switch.
const PREVIOUS_RESULT: f32 = 24.0;
/// The height of an exercise's card with a short task, its buttons and space for a reply.
const CARD: f32 = 190.0;
const CAPTION_LINE: f32 = 22.5;
const CAPTION_PADDING: f32 = 17.0;
const PICTURE_MIN: f32 = 100.0;

/// Returns the width that the picture is laid out for. With large text, that is less than the column's.
pub fn width(figure: &Figure) -> f32 {
    (COLUMN / factor(figure)).floor()
}

/// Returns how much the figure is magnified in the column.
pub fn factor(figure: &Figure) -> f32 {
    figure.text_size().unwrap_or_default().factor(COLUMN)
}

/// Returns the picture's size. The height is `needed`, unless the figure's `height` option leaves less space.
pub fn of_picture(figure: &Figure, needed: f32, has_time_bar: bool) -> Size {
    let width = width(figure);
    let Some(height_max) = figure.height_max() else { return Size::new(width, needed) };
    let caption_lines =
        figure.captions().map(|words| Paragraph::new(words, 15.0, Face::Sans, width - 32.0).lines.len());
    let caption = caption_lines.max().map_or(0.0, |lines| lines as f32 * CAPTION_LINE + CAPTION_PADDING);
    let switches = figure.switches().len().div_ceil(2) as f32 * SWITCH_ROW;
    let time_bar = if has_time_bar { TIME_BAR } else { 0.0 };
    let previous = if has_time_bar && switches > 0.0 { PREVIOUS_RESULT } else { 0.0 };
    let card = if figure.is_exercise() { CARD } else { 0.0 };
    let left = height_max as f32 / factor(figure) - FRAME - caption - switches - time_bar - previous - card;
    Size::new(width, needed.min(left.max(PICTURE_MIN)))
}
