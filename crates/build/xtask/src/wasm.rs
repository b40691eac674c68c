//! Builds the wasm module with Cargo and wasm-bindgen. For publishing, the module is also split and optimized.

mod cache;
mod glue;
pub mod pack;

use std::fs::{self, File};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use crate::effort::Effort;
use crate::steps::{Reporter, Step};
use crate::wasm_target::Toolchain;
use crate::{binary, command, cpu_time, files, node, npm, tool_cache, workspace};

const PROGRAM: &str = "logarium_wasm";
const OPTIMIZER: &str = "crates/build/xtask/scripts/optimize.mjs";

impl Effort {
    /// Returns the output folder of the development or the published wasm module.
    fn folder(self) -> PathBuf {
        workspace::web_target().join(match self {
            Self::Develop => "module-dev",
            Self::Publish => "module",
        })
    }
}

/// Builds the wasm module if it is out of date. Use [`with_module`] to read the result.
pub fn build(toolchain: Toolchain, effort: Effort, reporter: Reporter) -> Result<()> {
    let _building = lock(&effort.folder().with_extension("build-lock"))?;
    let new = effort.folder().with_extension("new");
    tool_cache::remove(&new)?;
    match effort {
        Effort::Develop => build_for_development(toolchain, reporter, &new),
        Effort::Publish => build_for_publishing(toolchain, reporter, &new),
    }
}

fn build_for_development(toolchain: Toolchain, reporter: Reporter, new: &Path) -> Result<()> {
    let (compiled, bindgen) = cpu_time::join(
        || reporter.during(Step::CompileApp, || compile(toolchain, Effort::Develop, reporter)),
        || reporter.during(Step::CompileBindgen, || binary::bindgen_with_progress(reporter)),
    );
    let (compiled, bindgen) = (compiled?, bindgen?);
    reporter.during(Step::Bind, || bind_if_changed(&compiled, &bindgen, new))
}

/// Updates the development module. wasm-bindgen runs only if Cargo has produced a new wasm file.
fn bind_if_changed(compiled: &Path, bindgen: &Path, new: &Path) -> Result<()> {
    let effort = Effort::Develop;
    let modified = fs::metadata(compiled).and_then(|file| file.modified()).context("cargo wrote no module")?;
    let inputs = format!("{modified:?} {bindgen:?} {}", include_str!("wasm/glue.rs"));
    let stamp = effort.folder().with_extension("inputs");
    if effort.folder().is_dir() && fs::read_to_string(&stamp).is_ok_and(|known| known == inputs) {
        return Ok(());
    }
    files::write(&new.join("parts.json"), b"{}")?;
    bind(compiled, new)?;
    with_module(effort, |folder| files::replace(folder, new))?;
    files::write(&stamp, inputs.as_bytes())
}

fn build_for_publishing(toolchain: Toolchain, reporter: Reporter, new: &Path) -> Result<()> {
    node::ensure()?;
    let key = cache::key(toolchain)?;
    if let Some(cached) = cache::find(&key)? {
        println!("reusing the cached wasm module, because its sources have not changed");
        files::copy_folder(&cached, new)?;
    } else {
        compile_and_split(toolchain, reporter, new)?;
        let was_edited_meanwhile = cache::key(toolchain)? != key;
        if !was_edited_meanwhile {
            cache::store(&key, new)?;
        }
    }
    with_module(Effort::Publish, |folder| files::replace(folder, new))
}

fn compile_and_split(toolchain: Toolchain, reporter: Reporter, out: &Path) -> Result<()> {
    // Much of the compilation uses only one core, so build any missing tools in parallel.
    let tools = || binary::bindgen().and_then(|_| binary::splitter());
    let (compiled, splitter) = cpu_time::join(|| compile(toolchain, Effort::Publish, reporter), tools);
    let compiled = compiled?;
    cache::ensure_key_covers(&compiled)?;
    command::run_quietly(command::new(splitter?).arg(&compiled).arg(out))?;
    bind(&out.join("main.wasm"), out)?;
    println!("shrinking the module with wasm-opt (about 1 min)");
    let packs = pack::plan(out)?;
    packs.link(out)?;
    optimize(out)?;
    packs.order(out)
}

/// Runs wasm-bindgen, and leaves `main.wasm` and `glue.js` in `out`.
fn bind(module: &Path, out: &Path) -> Result<()> {
    command::run_quietly(command::new(binary::bindgen()?).arg(module).arg(out))?;
    fs::rename(out.join("main_bg.wasm"), out.join("main.wasm")).context("wasm-bindgen wrote no module")?;
    files::write(&out.join("glue.js"), glue::as_function(&files::read_text(&out.join("main.js"))?)?.as_bytes())?;
    fs::remove_file(out.join("main.js")).context("cannot remove main.js")
}

/// Runs wasm-opt on every module in a folder.
pub fn optimize(folder: &Path) -> Result<()> {
    command::run_quietly(command::new("node").arg(OPTIMIZER).arg(npm::modules_folder("binaryen")?).arg(folder))
}

/// Calls `use_folder` with the build's output folder. The folder contains `glue.js`, `main.wasm`, `parts.json` and the
/// files listed in `parts.json`. A lock prevents other builds from replacing the folder during the call.
pub fn with_module<T>(effort: Effort, use_folder: impl FnOnce(&Path) -> Result<T>) -> Result<T> {
    let folder = effort.folder();
    let _reading = lock(&folder.with_extension("lock"))?;
    use_folder(&folder)
}

/// Acquires a file lock, which excludes other threads and other xtask processes. Dropping the file releases the lock.
fn lock(path: &Path) -> Result<File> {
    fs::create_dir_all(workspace::web_target()).context("cannot create the target folder")?;
    let file = File::create(path).and_then(|file| file.lock().map(|()| file));
    file.with_context(|| format!("cannot lock {}", path.display()))
}

fn compile(toolchain: Toolchain, effort: Effort, reporter: Reporter) -> Result<PathBuf> {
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
        .args(["rustc", "--package", "web", "--bin", PROGRAM, "--target", &target, "--profile", profile])
        .arg("--target-dir")
        .arg(workspace::web_target());
    reporter.compile(Step::CompileApp, cargo.args(split))?;
    Ok(compiled)
}
