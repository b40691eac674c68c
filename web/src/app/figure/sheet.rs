//! Adds generated rules to the document or a shadow root. The site's policy allows constructed style sheets only.

use std::cell::RefCell;
use std::collections::BTreeMap;

use js_sys::{Array, Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};

thread_local! {
    static SHEETS: RefCell<BTreeMap<&'static str, JsValue>> = RefCell::default();
}

/// Makes sure that the root of `node` has the sheet with this name. `rules` is called once per page.
pub fn adopt(node: &web_sys::Node, name: &'static str, rules: fn() -> String) {
    // Every browser that runs our wasm has constructed sheets.
    let _ = sheet(name, rules).and_then(|sheet| add(&node.get_root_node(), &sheet));
}

fn add(root: &JsValue, sheet: &JsValue) -> Result<(), JsValue> {
    let property = JsValue::from_str("adoptedStyleSheets");
    let adopted = Array::from(&Reflect::get(root, &property)?);
    if !adopted.includes(sheet, 0) {
        adopted.push(sheet);
        Reflect::set(root, &property, &adopted)?;
    }
    Ok(())
}

fn sheet(name: &'static str, rules: fn() -> String) -> Result<JsValue, JsValue> {
    if let Some(sheet) = SHEETS.with_borrow(|sheets| sheets.get(name).cloned()) {
        return Ok(sheet);
    }
    let constructor: Function = Reflect::get(&js_sys::global(), &"CSSStyleSheet".into())?.dyn_into()?;
    let sheet = Reflect::construct(&constructor, &Array::new())?;
    let replace: Function = Reflect::get(&sheet, &"replaceSync".into())?.dyn_into()?;
    replace.call1(&sheet, &rules().into())?;
    SHEETS.with_borrow_mut(|sheets| sheets.insert(name, sheet.clone()));
    Ok(sheet)
}
