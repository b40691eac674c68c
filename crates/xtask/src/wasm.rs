//! Builds the module that the browser loads: cargo, then wasm-bindgen, then wasm-opt.
//!
//! The flags come from the `rust` link in `web/index.html`, so that Trunk builds the same module.

use std::fs::{self, File};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};

use crate::page::{Page, Tag};
use crate::wasm_target::Toolchain;
use crate::{binary, command, site, system, tool_cache, wasm_opt, workspace};

/// How much work goes into the module.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Effort {
    /// Quick to compile, for `serve` and `--dev`.
    Develop,
    /// Small and fast, for publishing.
    Publish,
}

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
    let page = Page::read(&workspace::root().join("web/index.html"))?;
    let link = page.rust_link()?;
    let name = link.attribute("data-bin").context("the rust link of web/index.html has no data-bin")?;
    let _building = lock(&effort.folder().with_extension("build-lock"))?;
    let compiled = compile(toolchain, effort, link, name, diagnostics)?;
    let bindgen = binary::bindgen_folder()?.join("wasm-bindgen");
    let shrinks = effort == Effort::Publish && can_optimize();
    let modified = fs::metadata(&compiled).and_then(|file| file.modified()).context("cargo wrote no module")?;
    let binaryen = workspace::tool_version("binaryen")?;
    let inputs = format!("{modified:?} {bindgen:?} {shrinks} {binaryen} {}", &page.html[link.range.clone()]);
    let stamp = effort.folder().with_extension("inputs");
    if effort.folder().is_dir() && fs::read_to_string(&stamp).is_ok_and(|known| known == inputs) {
        return Ok(());
    }
    let new = effort.folder().with_extension("new");
    tool_cache::remove(&new)?;
    let mut bindgen = command::new(bindgen);
    bindgen.args(["--target", "web", "--no-typescript", "--out-name", name, "--out-dir"]).arg(&new).arg(&compiled);
    command::run_quietly(&mut bindgen)?;
    if shrinks {
        optimize(link, &new.join(format!("{name}_bg.wasm")))?;
    }
    with_module(effort, |folder| site::replace(folder, &new))?;
    site::write(&stamp, inputs.as_bytes())
}

/// Calls `use_folder` with the folder that holds `<name>.js` and `<name>_bg.wasm`. No build replaces it meanwhile.
pub fn with_module(effort: Effort, use_folder: impl FnOnce(&Path) -> Result<()>) -> Result<()> {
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

fn compile(toolchain: Toolchain, effort: Effort, link: &Tag, name: &str, diagnostics: Diagnostics) -> Result<PathBuf> {
    let attribute = match effort {
        Effort::Develop => "data-cargo-profile-dev",
        Effort::Publish => "data-cargo-profile-release",
    };
    let profile =
        link.attribute(attribute).with_context(|| format!("the rust link of web/index.html has no {attribute}"))?;
    let target = workspace::tool_version("wasm-target")?;
    let compiled = workspace::web_target().join(&target).join(profile).join(format!("{name}.wasm"));
    let duration = if compiled.exists() { "" } else { " (the first time takes several minutes)" };
    println!("compiling the app with profile {profile}{duration}");
    let mut cargo = toolchain.cargo();
    cargo
        .args(["build", "--quiet", "--package", "web", "--bin", name, "--target", &target, "--profile", profile])
        .arg("--target-dir")
        .arg(workspace::web_target());
    match diagnostics {
        Diagnostics::Print => command::run(&mut cargo)?,
        Diagnostics::Return => {
            let output = command::capture(cargo.args(["--color", "never"]))?;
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
        .args(["build", "--quiet", "--package", "tests", "--example", "bench_wasm", "--target", &target])
        .args(["--profile", "web", "--target-dir"])
        .arg(workspace::web_target());
    command::run(&mut cargo)?;
    Ok(workspace::web_target().join(target).join("web/examples/bench_wasm.wasm"))
}

/// Whether wasm-opt can run. Without Node the site is still built, with a warning.
fn can_optimize() -> bool {
    let warn = |missing: &anyhow::Error| println!("skipping wasm-opt, so the module is a third larger: {missing:#}");
    system::ensure_node().inspect_err(warn).is_ok()
}

/// Shrinks the module in place.
fn optimize(link: &Tag, module: &Path) -> Result<()> {
    let level = link.attribute("data-wasm-opt").context("the rust link of web/index.html has no data-wasm-opt")?;
    let level = format!("-O{level}");
    let parameters = link.attribute("data-wasm-opt-params").unwrap_or_default().split_whitespace();
    wasm_opt::optimize(module, &[level.as_str()].into_iter().chain(parameters).collect::<Vec<_>>(), module)
}
