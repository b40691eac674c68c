//! The stages `firefox` and `webkit`: one smoke suite in the stock builds of two more browser engines.

use std::path::PathBuf;

use anyhow::{Context, Result, ensure};

use super::options::Options;
use super::report::Count;
use super::scripts::{self, TAP};
use crate::{command, node_suite, npm, system};

const NO_FIREFOX: &str = "no usable Firefox was found. Only Debian packages one that the tests can drive; Ubuntu's is \
                          a snap. Get Firefox from mozilla.org and set LOGARIUM_FIREFOX to the program";
const NO_WEBKIT: &str = "WebKitWebDriver or Xvfb was not found. They exist only for Linux, where Debian's packages are \
                         webkit2gtk-driver and xvfb";

/// Where installers put Firefox on systems that do not add it to the `PATH`.
const FIREFOX_LOCATIONS: [&str; 2] =
    ["/Applications/Firefox.app/Contents/MacOS/firefox", "C:/Program Files/Mozilla Firefox/firefox.exe"];

pub fn firefox(options: &Options) -> Result<Count> {
    let Some(program) = ensure_firefox()? else { return skip(options, "firefox", NO_FIREFOX) };
    run(options, "firefox", program)
}

pub fn webkit(options: &Options) -> Result<Count> {
    let Some(program) = ensure_webkit()? else { return skip(options, "webkit", NO_WEBKIT) };
    run(options, "webkit", program)
}

fn run(options: &Options, browser: &str, program: PathBuf) -> Result<Count> {
    npm::ensure_packages("tests/browser/smoke")?;
    let mut node = node_suite::plain(&[TAP, "tests/browser/smoke/run.mjs"], &options.site())?;
    scripts::run_cases(browser, node.arg(browser).arg(program))
}

/// A browser that cannot be installed is skipped, unless its stage was asked for by name.
fn skip(options: &Options, browser: &str, reason: &'static str) -> Result<Count> {
    ensure!(options.stages.is_empty(), reason);
    println!("  {browser} is skipped: {reason}");
    Ok(Count::default())
}

/// The path of Firefox. On Debian it is installed if it is missing.
pub fn ensure_firefox() -> Result<Option<PathBuf>> {
    find_or_install("Firefox", &["firefox-esr"], || {
        let chosen = std::env::var_os("LOGARIUM_FIREFOX").map(PathBuf::from);
        let on_path = ["firefox-esr", "firefox"].into_iter().filter_map(command::find);
        let installed = FIREFOX_LOCATIONS.into_iter().map(PathBuf::from).filter(|file| file.is_file());
        chosen.into_iter().chain(on_path.filter(|file| !system::is_snap(file))).chain(installed).next()
    })
}

/// The path of WebKitGTK's driver, which needs a display. On Debian both are installed if they are missing.
pub fn ensure_webkit() -> Result<Option<PathBuf>> {
    let find = || command::find("Xvfb").and(command::find("WebKitWebDriver"));
    find_or_install("WebKit", &["webkit2gtk-driver", "xvfb"], find)
}

fn find_or_install(name: &str, packages: &[&str], find: impl Fn() -> Option<PathBuf>) -> Result<Option<PathBuf>> {
    let found = find();
    if found.is_some() || !system::is_like("debian") || system::is_like("ubuntu") {
        return Ok(found);
    }
    system::install(name, packages)?;
    find().with_context(|| format!("{name} was installed, yet it is not on the PATH")).map(Some)
}
