//! `bindgen MODULE FOLDER`: runs wasm-bindgen, and writes `main.js` and `main_bg.wasm`.

use anyhow::{Result, bail};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [module, folder] = &arguments[..] else { bail!("expected a .wasm file and a folder") };
    // The parts of a split module import the linker's exports.
    Bindgen::new()
        .web(true)?
        .input_path(module)
        .out_name("main")
        .typescript(false)
        .keep_lld_exports(true)
        .generate(folder)
}
