//! `setup`: makes every tool that any command needs, so that later commands need no network.
//!
//! The other commands do not require it: each makes what it needs itself.

use anyhow::Result;

use crate::test::smoke;
use crate::{binary, chromium, command, node, npm, progress, system, trunk, wasm_target};

/// Makes one thing and says where it is.
type Step = fn() -> Result<String>;

/// Installs and builds what is missing and says where it is.
pub fn run() -> Result<()> {
    println!("fetching the crates of Cargo.lock (about 1 min the first time)");
    command::run(command::cargo().args(["fetch", "--locked", "--quiet"]))?;
    let steps: [(&str, Step); 10] = [
        ("C compiler", || system::ensure_c_compiler().map(|()| "installed".into())),
        ("wasm target", || wasm_target::ensure().map(|toolchain| format!("{toolchain:?} toolchain"))),
        ("wasm-bindgen", || binary::bindgen().map(|path| path.display().to_string())),
        ("module splitter", || binary::splitter().map(|path| path.display().to_string())),
        ("Node", || node::ensure().map(|()| "installed".into())),
        ("npm packages", || {
            npm::modules_folder("binaryen")?;
            npm::modules_folder("esbuild")?;
            npm::ensure_dev_packages()?;
            command::run_quietly(command::new("node").arg("tests/wasm/scorm_schemas.mjs")).map(|()| "installed".into())
        }),
        ("Chromium", || chromium::ensure().map(|path| path.display().to_string())),
        ("Firefox", || {
            npm::ensure_packages("tests/browser/smoke")?;
            Ok(smoke::ensure_firefox()?.map_or_else(|| "not found".into(), |path| path.display().to_string()))
        }),
        (
            "WebKit",
            || Ok(smoke::ensure_webkit()?.map_or_else(|| "not found".into(), |path| path.display().to_string())),
        ),
        ("trunk", || trunk::ensure().map(|path| path.display().to_string())),
    ];
    for (name, step) in steps {
        println!("{name}: {}", progress::during(name, step)?);
    }
    Ok(())
}
