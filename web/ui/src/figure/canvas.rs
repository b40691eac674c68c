//! The canvas that shows a picture while it moves. A worker draws on it, which spares the page's thread the style,
//! layout and paint of SVG in every frame.

use std::cell::Cell;
use std::rc::Rc;

use js_sys::Array;
use messages::Language;
use picture::{Mirror, Picture, Size, markup};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CssStyleDeclaration, Element, HtmlCanvasElement};

use super::fonts;
use super::worker::Channel;

/// A higher device pixel ratio costs memory with no visible gain.
const PIXEL_RATIO_MAX: f64 = 3.0;

/// A canvas just before an `<svg>`. It is removed when it is dropped.
pub struct Canvas {
    element: HtmlCanvasElement,
    worker: Channel,
    mirror: Mirror,
    /// The lists of sans and mono fonts.
    families: [String; 2],
    /// The language whose fonts the worker has been given.
    language: Option<Language>,
    /// For each of the mirror's colors, the style of an element that is filled with it.
    probes: Vec<CssStyleDeclaration>,
    /// The colors last sent to the worker.
    colors: Vec<String>,
    scale: (Size, f64),
    /// Changes of scale that the worker has not drawn yet.
    pending: Rc<Cell<u32>>,
    is_shown: bool,
}

impl Canvas {
    /// Fails in a browser without `OffscreenCanvas`, and if a host has chosen fonts that the worker cannot load.
    pub fn new(svg: &Element) -> Result<Canvas, JsValue> {
        let document = svg.owner_document().ok_or("no document")?;
        let style = computed(svg)?;
        let [sans, mono] = ["--sans", "--mono"].map(|name| style.get_property_value(name).unwrap_or_default());
        let faces = fonts::faces(&document, [&sans, &mono]).ok_or("other fonts")?;
        let element: HtmlCanvasElement = document.create_element("canvas")?.unchecked_into();
        element.set_class_name("picture-canvas");
        element.set_attribute("aria-hidden", "true")?;
        let offscreen = element.transfer_control_to_offscreen()?;
        let pending = Rc::new(Cell::new(0_u32));
        let drawn = Rc::clone(&pending);
        let worker = Channel::open(&offscreen, &faces, move || drawn.set(drawn.get().saturating_sub(1)))?;
        svg.before_with_node_1(&element)?;
        let (mirror, probes, colors, scale) = Default::default();
        let families = [sans, mono];
        Ok(Canvas {
            element,
            worker,
            mirror,
            families,
            language: None,
            probes,
            colors,
            scale,
            pending,
            is_shown: false,
        })
    }

    /// Catches up with the theme and the zoom. This makes the browser compute styles, so it is not for every frame.
    pub fn adapt(&mut self, size: Size) -> Result<(), JsValue> {
        if self.scale.0 != size {
            self.element.style().set_property("width", &format!("{}px", markup::number(size.width)))?;
            self.element.style().set_property("height", &format!("{}px", markup::number(size.height)))?;
        }
        // A host may have scaled the page, as slides do.
        let zoom = self.element.get_bounding_client_rect().width() / f64::from(size.width).max(1.0);
        let density = web_sys::window().map_or(1.0, |window| window.device_pixel_ratio());
        let ratio = ((zoom * density * 100.0).round() / 100.0).clamp(1.0, PIXEL_RATIO_MAX);
        if self.send_colors(0)? | (std::mem::replace(&mut self.scale, (size, ratio)) != (size, ratio)) {
            self.pending.set(self.pending.get() + 1);
            self.worker.post("scale", &Array::of3(&size.width.into(), &size.height.into(), &ratio.into()))?;
        }
        Ok(())
    }

    /// Sends a picture to the worker. With resting pictures too, the canvas is up to date when a motion begins.
    pub fn send(&mut self, picture: &Picture) -> Result<(), JsValue> {
        if self.worker.has_failed() {
            return Err("the worker has failed".into());
        }
        if self.language.replace(picture.language) != Some(picture.language) {
            // Unlike SVG, the worker's canvas does not inherit `lang`, which selects the system's Chinese fonts.
            let fallbacks = picture::fallback_fonts(picture.language.tag());
            let [sans, mono] = self.families.each_ref().map(|list| JsValue::from(format!("{list}{fallbacks}")));
            self.worker.post("families", &Array::of2(&sans, &mono))?;
        }
        let Some(changes) = self.mirror.changes(picture) else { return Ok(()) };
        self.add_probes()?;
        self.worker.post("changes", &changes.into())
    }

    /// Shows the canvas in place of the SVG if that is wanted and it has been drawn at this size. Returns whether it is shown.
    pub fn reveal(&mut self, size: Size, is_wanted: bool) -> Result<bool, JsValue> {
        let is_shown = is_wanted && self.pending.get() == 0 && self.scale.0 == size;
        if std::mem::replace(&mut self.is_shown, is_shown) != is_shown {
            self.element.toggle_attribute_with_force("data-shown", is_shown)?;
        }
        Ok(is_shown)
    }

    fn add_probes(&mut self) -> Result<(), JsValue> {
        let known = self.probes.len();
        for color in &self.mirror.colors()[known..] {
            let probe = self.element.owner_document().ok_or("no document")?.create_element("i")?;
            probe.set_class_name(&color.class("fill"));
            self.element.append_child(&probe)?;
            self.probes.push(computed(&probe)?);
        }
        self.send_colors(known).map(drop)
    }

    /// Reads the probes from index `first` on, and returns whether a color has changed.
    fn send_colors(&mut self, first: usize) -> Result<bool, JsValue> {
        let colors = self.probes[first..].iter().map(|probe| probe.get_property_value("fill"));
        let colors: Vec<String> = colors.collect::<Result<_, _>>()?;
        if self.colors[first..] == colors {
            return Ok(false);
        }
        self.colors.truncate(first);
        self.colors.extend(colors);
        let list: Array = self.colors.iter().map(JsValue::from).collect();
        self.worker.post("colors", &list)?;
        Ok(true)
    }
}

impl Drop for Canvas {
    fn drop(&mut self) {
        self.element.remove();
    }
}

/// Whether the text of a picture is set in our own font. A host can choose another.
pub fn has_own_font(svg: &Element) -> bool {
    let families = computed(svg).and_then(|style| style.get_property_value("--sans"));
    families.is_ok_and(|families| fonts::is_ours(&families))
}

pub(super) fn computed(element: &Element) -> Result<CssStyleDeclaration, JsValue> {
    Ok(web_sys::window().ok_or("no window")?.get_computed_style(element)?.ok_or("no style")?)
}
