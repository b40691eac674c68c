//! Builds the module that the browser loads: cargo, then wasm-bindgen. For publishing, it is also split and optimized.

mod glue;
pub mod pack;

use std::fs::{self, File};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use crate::effort::Effort;
use crate::wasm_target::Toolchain;
use crate::{binary, command, files, node, npm, tool_cache, workspace};

const PROGRAM: &str = "logarium_wasm";
const OPTIMIZER: &str = "crates/build/xtask/scripts/optimize.mjs";
const STREAMS: &str = "web/loading/streams.js";

impl Effort {
    /// The folder with the last module that was built with this effort.
    fn folder(self) -> PathBuf {
        workspace::web_target().join(match self {
            Self::Develop => "module-dev",
            Self::Publish => "module",
        })
    }
}

/// Where the compiler's messages go.
#[derive(Clone, Copy)]
pub enum Diagnostics {
    /// To the terminal, as they appear.
    Print,
    /// Into the returned error, so that a page can show them.
    Return,
}

/// Brings the module up to date; [`with_module`] gives access to it. The steps after cargo run only if it changed.
pub fn build(toolchain: Toolchain, effort: Effort, diagnostics: Diagnostics) -> Result<()> {
    let _building = lock(&effort.folder().with_extension("build-lock"))?;
    if effort == Effort::Publish {
        node::ensure()?;
    }
    let compiled = compile(toolchain, effort, diagnostics)?;
    let bindgen = binary::bindgen()?;
    let splitter = (effort == Effort::Publish).then(binary::splitter).transpose()?;
    let modified = fs::metadata(&compiled).and_then(|file| file.modified()).context("cargo wrote no module")?;
    let optimizer = (workspace::tool_version("binaryen")?, scripts()?);
    let steps = [include_str!("wasm/glue.rs"), include_str!("wasm/pack.rs")];
    let inputs = format!("{modified:?} {bindgen:?} {splitter:?} {optimizer:?} {steps:?}");
    let stamp = effort.folder().with_extension("inputs");
    if effort.folder().is_dir() && fs::read_to_string(&stamp).is_ok_and(|known| known == inputs) {
        return Ok(());
    }
    let new = effort.folder().with_extension("new");
    tool_cache::remove(&new)?;
    let main = new.join("main.wasm");
    match &splitter {
        Some(splitter) => command::run_quietly(command::new(splitter).arg(&compiled).arg(&new))?,
        None => files::write(&new.join("parts.json"), b"{}")?,
    }
    command::run_quietly(command::new(bindgen).arg(if splitter.is_some() { &main } else { &compiled }).arg(&new))?;
    fs::rename(new.join("main_bg.wasm"), &main).context("wasm-bindgen wrote no module")?;
    files::write(&new.join("glue.js"), glue::as_function(&files::read_text(&new.join("main.js"))?)?.as_bytes())?;
    fs::remove_file(new.join("main.js")).context("cannot remove main.js")?;
    if effort == Effort::Publish {
        println!("shrinking the module with wasm-opt (about 1 min)");
        let packs = pack::plan(&new)?;
        packs.link(&new)?;
        optimize(&new)?;
        packs.encode(&new)?;
    }
    with_module(effort, |folder| files::replace(folder, &new))?;
    files::write(&stamp, inputs.as_bytes())
}

/// The text of every script that shapes the published module.
fn scripts() -> Result<Vec<String>> {
    let (root, folder) = (workspace::root(), workspace::root().join(pack::SCRIPTS));
    let of_packs = files::relative(&folder)?.into_iter().map(|name| folder.join(name));
    of_packs.chain([root.join(OPTIMIZER), root.join(STREAMS)]).map(|path| files::read_text(&path)).collect()
}

/// Runs wasm-opt on every module in a folder.
pub fn optimize(folder: &Path) -> Result<()> {
    command::run_quietly(command::new("node").arg(OPTIMIZER).arg(npm::modules_folder("binaryen")?).arg(folder))
}

/// Calls `use_folder` with the folder that holds `glue.js`, `main.wasm`, `parts.json` and the files that it lists. No
/// build replaces it meanwhile.
pub fn with_module<T>(effort: Effort, use_folder: impl FnOnce(&Path) -> Result<T>) -> Result<T> {
    let folder = effort.folder();
    let _reading = lock(&folder.with_extension("lock"))?;
    use_folder(&folder)
}

/// Waits for a lock that is shared with other threads and other runs of xtask. Dropping the file releases it.
fn lock(path: &Path) -> Result<File> {
    fs::create_dir_all(workspace::web_target()).context("cannot create the target folder")?;
    let file = File::create(path).and_then(|file| file.lock().map(|()| file));
    file.with_context(|| format!("cannot lock {}", path.display()))
}

fn compile(toolchain: Toolchain, effort: Effort, diagnostics: Diagnostics) -> Result<PathBuf> {
    let (profile, split): (_, &[&str]) = match effort {
        Effort::Develop => ("web-dev", &[]),
        Effort::Publish => ("web", &["--features", "split", "--", "-Clink-arg=--emit-relocs"]),
    };
    let target = workspace::tool_version("wasm-target")?;
    let compiled = workspace::web_target().join(&target).join(profile).join(format!("{PROGRAM}.wasm"));
    let duration = if compiled.exists() { "" } else { " (the first time takes several minutes)" };
    println!("compiling the app with profile {profile}{duration}");
    let mut cargo = toolchain.cargo();
    cargo
        .args(["rustc", "--quiet", "--package", "web", "--bin", PROGRAM, "--target", &target, "--profile", profile])
        .arg("--target-dir")
        .arg(workspace::web_target());
    match diagnostics {
        Diagnostics::Print => command::run(cargo.args(split))?,
        Diagnostics::Return => {
            let output = command::capture(cargo.args(["--color", "never"]).args(split))?;
            ensure!(output.success, "the app does not compile\n\n{}", output.text.trim_end());
            eprint!("{}", output.text);
        }
    }
    Ok(compiled)
}

/// Builds the bench's plain module with the settings of the published one; its path.
pub fn bench_module(toolchain: Toolchain) -> Result<PathBuf> {
    let target = workspace::tool_version("wasm-target")?;
    println!("compiling the bench's module (about 3 min)");
    let mut cargo = toolchain.cargo();
    cargo
        .args(["build", "--quiet", "--package", "bench", "--example", "bench_wasm", "--target", &target])
        .args(["--profile", "web", "--target-dir"])
        .arg(workspace::web_target());
    command::run(&mut cargo)?;
    Ok(workspace::web_target().join(target).join("web/examples/bench_wasm.wasm"))
}
