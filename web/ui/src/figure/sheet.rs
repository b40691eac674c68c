//! Adds generated rules to the document or a shadow root, through `sheets.js`.

use std::cell::RefCell;

use litemap::LiteMap;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(raw_module = "./host")]
extern "C" {
    #[wasm_bindgen(js_name = adoptRules)]
    fn adopt_rules(root: &web_sys::Node, rules: &JsValue);
}

thread_local! {
    static RULES: RefCell<LiteMap<&'static str, JsValue>> = RefCell::default();
}

/// Makes sure that the root of `node` has the sheet with this name. `rules` is called once per page.
pub fn adopt(node: &web_sys::Node, name: &'static str, rules: fn() -> String) {
    RULES.with_borrow_mut(|known| {
        adopt_rules(&node.get_root_node(), known.entry(name).or_insert_with(|| rules().into()))
    });
}
