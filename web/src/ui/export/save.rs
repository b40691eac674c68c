//! Puts our fonts into an SVG document, converts it to PNG if asked, and offers it as a download.

use js_sys::{Array, Promise};
use picture::Theme;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobPropertyBag, FileReader, HtmlCanvasElement, Response};

use crate::ui::controls::save_blob;
use crate::ui::figure::fonts;

/// Pixels of a PNG for each CSS pixel.
const SCALE: f64 = 2.0;
/// Safari's limit for a canvas.
const PIXELS_MAX: f64 = 16e6;
const SVG: &str = "image/svg+xml";

#[wasm_bindgen]
extern "C" {
    type Image;
    #[wasm_bindgen(constructor)]
    fn new() -> Image;
    #[wasm_bindgen(method, setter)]
    fn set_src(image: &Image, url: &str);
    #[wasm_bindgen(method)]
    fn decode(image: &Image) -> Promise;
    #[wasm_bindgen(method, getter)]
    fn width(image: &Image) -> f64;
    #[wasm_bindgen(method, getter)]
    fn height(image: &Image) -> f64;

    type Context;
    #[wasm_bindgen(method, catch, js_name = drawImage)]
    fn draw(context: &Context, image: &Image, x: u32, y: u32, width: u32, height: u32) -> Result<(), JsValue>;
}

/// The kind of file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    Svg,
    Png,
}

/// The theme that the page has now.
pub fn theme() -> Theme {
    let window = web_sys::window();
    let chosen = window.as_ref().and_then(|window| window.document()?.document_element()?.get_attribute("data-theme"));
    let is_dark = match chosen.as_deref() {
        Some("dark") => true,
        Some("light") => false,
        _ => window
            .and_then(|window| window.match_media("(prefers-color-scheme: dark)").ok()?)
            .is_some_and(|it| it.matches()),
    };
    if is_dark { Theme::Dark } else { Theme::Light }
}

/// Fails if a font cannot be fetched or the browser cannot draw the picture.
pub async fn save(name: &str, document: &str, format: Format) -> Result<(), JsValue> {
    let (content, _) = document.rsplit_once("</svg>").ok_or("no picture")?;
    let document = [content, "<style>", &font_rules(document).await?, "</style></svg>\n"].concat();
    let parts = Array::of1(&document.into());
    match format {
        Format::Svg => save_blob(&format!("{name}.svg"), SVG, &parts),
        Format::Png => save_blob(&format!("{name}.png"), "image/png", &Array::of1(&png(&parts).await?)),
    }
    Ok(())
}

/// A `@font-face` rule with the font itself for each face of the families that the document names.
async fn font_rules(document: &str) -> Result<String, JsValue> {
    let window = web_sys::window().ok_or("no window")?;
    let faces = window.document().and_then(|page| fonts::our_faces(&page)).ok_or("no fonts")?;
    let mut rules = "[font-family*=Mono]{font-variant-ligatures:none}".to_owned();
    for face in faces.iter() {
        let [family, weight, mut url] = [0, 1, 2].map(|at| Array::from(&face).get(at).as_string().unwrap_or_default());
        if !document.contains(&family) {
            continue;
        }
        // The self-contained page has its fonts as data already, and may not fetch them.
        if !url.starts_with("data:") {
            let response: Response = JsFuture::from(window.fetch_with_str(&url)).await?.unchecked_into();
            let font = Some(response).filter(Response::ok).ok_or("no font")?.blob()?;
            url = data_url(&JsFuture::from(font).await?.unchecked_into()).await?;
        }
        rules += &format!("\n@font-face{{font-family:\"{family}\";font-weight:{weight};src:url({url})}}");
    }
    Ok(rules)
}

async fn data_url(blob: &Blob) -> Result<String, JsValue> {
    let reader = FileReader::new()?;
    let ended = Promise::new(&mut |resolve, _| reader.set_onloadend(Some(&resolve)));
    reader.read_as_data_url(blob)?;
    JsFuture::from(ended).await?;
    Ok(reader.result()?.as_string().ok_or("unreadable")?)
}

async fn png(svg_parts: &Array) -> Result<JsValue, JsValue> {
    let options = BlobPropertyBag::new();
    options.set_type(SVG);
    let image = Image::new();
    image.set_src(&data_url(&Blob::new_with_str_sequence_and_options(svg_parts, &options)?).await?);
    JsFuture::from(image.decode()).await?;
    let scale = SCALE.min((PIXELS_MAX / (image.width() * image.height())).sqrt());
    let page = web_sys::window().and_then(|window| window.document()).ok_or("no document")?;
    let canvas: HtmlCanvasElement = page.create_element("canvas")?.unchecked_into();
    canvas.set_width((image.width() * scale) as u32);
    canvas.set_height((image.height() * scale) as u32);
    let context: Context = canvas.get_context("2d")?.ok_or("no canvas")?.unchecked_into();
    context.draw(&image, 0, 0, canvas.width(), canvas.height())?;
    let encoded = Promise::new(&mut |resolve, reject| {
        if let Err(error) = canvas.to_blob(&resolve) {
            let _ = reject.call1(&JsValue::NULL, &error);
        }
    });
    Ok(Some(JsFuture::from(encoded).await?).filter(JsValue::is_object).ok_or("too large")?)
}
