//! Puts our fonts into an SVG document, converts it to PNG if asked, and offers it as a download.

use js_sys::Array;
use picture::Theme;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Document, Element, Response};

use crate::saving::bitmap::{self, SVG, data_url};

/// The kind of file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    Svg,
    Png,
    Gif,
}

impl Format {
    pub const ALL: [Format; 3] = [Format::Svg, Format::Png, Format::Gif];

    pub fn name(self) -> &'static str {
        match self {
            Format::Svg => "SVG",
            Format::Png => "PNG",
            Format::Gif => "GIF",
        }
    }
}

/// What saving needs from the app.
pub struct Page {
    /// `[family, weight, url]` for each of our font faces.
    pub faces: fn(&Document) -> Option<Array>,
    /// Starts a download with a name, a media type and the parts of a blob.
    pub offer: fn(&str, &str, &Array),
}

impl PartialEq for Page {
    fn eq(&self, other: &Page) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Page {
    pub(super) fn offer_as(&self, name: &str, format: Format, parts: &Array) {
        let (extension, kind) = match format {
            Format::Svg => (".svg", SVG),
            Format::Png => (".png", "image/png"),
            Format::Gif => (".gif", "image/gif"),
        };
        (self.offer)(&[name, extension].concat(), kind, parts);
    }
}

/// The theme that an element has now.
pub fn theme(element: Option<&Element>) -> Theme {
    let window = web_sys::window();
    let style = window.as_ref().and_then(|window| window.get_computed_style(element?).ok()?);
    let scheme = style.and_then(|style| style.get_property_value("color-scheme").ok()).unwrap_or_default();
    let is_dark = match scheme.strip_suffix(" only").unwrap_or(&scheme) {
        "dark" => true,
        "light" | "normal" => false,
        _ => window
            .and_then(|window| window.match_media("(prefers-color-scheme: dark)").ok()?)
            .is_some_and(|it| it.matches()),
    };
    if is_dark { Theme::Dark } else { Theme::Light }
}

/// Saves a still picture. Fails if a font cannot be fetched or the browser cannot draw it.
pub async fn save(page: &Page, name: &str, document: &str, format: Format) -> Result<(), JsValue> {
    let fonts = font_rules(page, &|family| document.contains(family)).await?;
    page.offer_as(name, format, &Array::of1(&still(document, &fonts, format).await?));
    Ok(())
}

pub(super) async fn still(document: &str, font_rules: &str, format: Format) -> Result<JsValue, JsValue> {
    let document = with_fonts(document, font_rules)?;
    if format == Format::Svg { Ok(document) } else { bitmap::png(&document).await }
}

pub(super) fn with_fonts(document: &str, rules: &str) -> Result<JsValue, JsValue> {
    let (content, _) = document.rsplit_once("</svg>").ok_or("no picture")?;
    Ok([content, "<style>", rules, "</style></svg>\n"].concat().into())
}

/// A `@font-face` rule with the font itself for each face of the families that are used.
pub(super) async fn font_rules(page: &Page, is_used: &dyn Fn(&str) -> bool) -> Result<String, JsValue> {
    let window = web_sys::window().ok_or("no window")?;
    let faces = window.document().and_then(|document| (page.faces)(&document)).ok_or("no fonts")?;
    let mut rules = "[font-family*=Mono]{font-variant-ligatures:none}".to_owned();
    for face in faces.iter() {
        let [family, weight, mut url] = [0, 1, 2].map(|at| Array::from(&face).get(at).as_string().unwrap_or_default());
        if !is_used(&family) {
            continue;
        }
        // The self-contained page has its fonts as data already, and may not fetch them.
        if !url.starts_with("data:") {
            let response: Response = JsFuture::from(window.fetch_with_str(&url)).await?.unchecked_into();
            let font = Some(response).filter(Response::ok).ok_or("no font")?.blob()?;
            // A host may send a font as any type, even as one that would make the rule invalid.
            let typed_by_host = data_url(&JsFuture::from(font).await?.unchecked_into()).await?;
            url = ["data:font/woff2;base64,", typed_by_host.rsplit(',').next().unwrap_or_default()].concat();
        }
        rules += &format!("\n@font-face{{font-family:\"{family}\";font-weight:{weight};src:url({url})}}");
    }
    Ok(rules)
}
