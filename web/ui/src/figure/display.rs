//! Puts frames on screen: as SVG at rest, and on a worker's canvas while they move.

use picture::Picture;
use wasm_bindgen::JsValue;
use web_sys::{Element, Node};

use super::canvas::Canvas;
use super::painter::Painter;
use crate::frame_loop::Throttle;
use crate::theme;

/// Hidden behind the canvas, the SVG follows at this interval: it is what gets printed, searched and touched.
const SVG_INTERVAL_MS: f64 = 400.0;
/// Following costs style and layout for each element, so a picture with more parts than this follows less often.
const SVG_PARTS: usize = 120;
const LARGE_SVG_INTERVAL_MS: f64 = 2_400.0;
/// How often the canvas looks for another theme or zoom while things move.
const ADAPT_INTERVAL_MS: f64 = 800.0;

/// Both ways of showing one figure's picture.
pub struct Display {
    svg: Element,
    painter: Painter,
    /// After an error, the SVG shows every frame.
    canvas: Option<Result<Canvas, JsValue>>,
    /// Our own pages make the canvas for their first picture. A course page may have many widgets that never move.
    prepares: bool,
    was_moving: bool,
    svg_throttle: Throttle,
    adapt_throttle: Throttle,
}

impl Display {
    /// Takes over an empty `<svg>`.
    pub fn new(svg: Element) -> Option<Display> {
        Some(Display {
            painter: Painter::new(svg.clone())?,
            prepares: svg.get_root_node().node_type() == Node::DOCUMENT_NODE,
            svg,
            canvas: None,
            was_moving: false,
            svg_throttle: Throttle::default(),
            adapt_throttle: Throttle::default(),
        })
    }

    /// Shows a frame. `is_moving` says that more frames follow.
    pub fn show(&mut self, picture: &Picture, is_moving: bool) {
        let is_on_canvas = self.show_on_canvas(picture, is_moving).unwrap_or_else(|error| {
            self.canvas = Some(Err(error));
            false
        });
        let parts: usize = picture.items.iter().map(|item| item.parts.len()).sum();
        if self.svg_throttle.is_due(if parts > SVG_PARTS { LARGE_SVG_INTERVAL_MS } else { SVG_INTERVAL_MS })
            || !is_on_canvas
        {
            self.painter.paint(picture);
        }
    }

    fn show_on_canvas(&mut self, picture: &Picture, is_moving: bool) -> Result<bool, JsValue> {
        let begins = !std::mem::replace(&mut self.was_moving, is_moving);
        let is_wanted = is_moving || (self.prepares && !picture.items.is_empty());
        // With reduced motion, pictures change only a few times a second.
        let is_first = self.canvas.is_none() && is_wanted && !theme::reduced_motion();
        if is_first {
            self.canvas = Some(Canvas::new(&self.svg));
        }
        let Some(Ok(canvas)) = &mut self.canvas else { return Ok(false) };
        canvas.send(picture)?;
        if is_first || (is_moving && (self.adapt_throttle.is_due(ADAPT_INTERVAL_MS) || begins)) {
            canvas.adapt(picture.size)?;
        }
        canvas.reveal(picture.size, is_moving)
    }
}
