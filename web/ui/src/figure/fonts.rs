//! Finds the files of our fonts in the page's `@font-face` rules, for a worker and for saved pictures.

use js_sys::{Array, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CssFontFaceRule, CssStyleSheet, Document, Url};

/// How the names of the families in `fonts.css` begin.
const OURS: &str = "Logarium ";

/// Whether a list of families begins with one of ours.
pub fn is_ours(families: &str) -> bool {
    unquoted(families).starts_with(OURS)
}

/// `[family, weight, url]` for each face. `None` unless each list of families begins with one of ours.
pub fn faces(document: &Document, lists: [&str; 2]) -> Option<Array> {
    if !lists.into_iter().all(is_ours) {
        return None;
    }
    our_faces(document)
}

/// `[family, weight, url]` for each of our faces, whichever families the page uses.
pub fn our_faces(document: &Document) -> Option<Array> {
    let sheets = ["styleSheets", "adoptedStyleSheets"].map(|name| Reflect::get(document, &name.into()));
    let mut sheets = sheets.into_iter().flatten().flat_map(|list| Array::from(&list));
    sheets.find_map(|sheet| in_sheet(document, sheet.unchecked_ref()))
}

/// Our sheet has only `@font-face` rules. A host's sheet from another origin cannot be read, and is not ours.
fn in_sheet(document: &Document, sheet: &CssStyleSheet) -> Option<Array> {
    let rules = sheet.css_rules().ok().filter(|rules| rules.length() > 0)?;
    let base = sheet.href().ok().flatten().or_else(|| document.base_uri().ok().flatten())?;
    let face = |index| {
        let style = rules.item(index)?.dyn_into::<CssFontFaceRule>().ok()?.style();
        let [family, weight, source] =
            ["font-family", "font-weight", "src"].map(|name| style.get_property_value(name).unwrap_or_default());
        let family = Some(unquoted(&family)).filter(|family| family.starts_with(OURS))?;
        let url = Url::new_with_base(unquoted(source.strip_prefix("url(")?.split_once(')')?.0), &base).ok()?;
        Some(JsValue::from(Array::of3(&family.into(), &weight.into(), &url.href().into())))
    };
    (0..rules.length()).map(face).collect()
}

fn unquoted(text: &str) -> &str {
    text.trim().trim_matches(['"', '\''])
}
