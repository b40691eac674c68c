//! `split MODULE FOLDER`: splits a module into `main.wasm` and its parts. `parts.json` lists the files of each part.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::{Result, anyhow, bail};
use wasm_split_cli_support::{Options, transform};

fn main() -> Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [module, folder] = &arguments[..] else { bail!("expected a .wasm file and a folder") };
    let (module, folder) = (fs::read(module)?, Path::new(folder));
    let (mut options, main) = (Options::new(&module), folder.join("main.wasm"));
    (options.output_dir, options.main_out_path) = (folder, &main);
    let loader = folder.join(options.link_name);
    let split = transform(options).map_err(|error| anyhow!("{error:?}"))?;
    // Its loader serves one instance and only fetches. `web/loading/parts.js` replaces it.
    fs::remove_file(loader)?;
    let files = |stems: Vec<String>| stems.iter().map(|stem| format!("{stem}.wasm")).collect::<Vec<_>>();
    let parts: BTreeMap<_, _> = split.prefetch_map.into_iter().map(|(name, stems)| (name, files(stems))).collect();
    Ok(fs::write(folder.join("parts.json"), serde_json::to_string(&parts)?)?)
}
