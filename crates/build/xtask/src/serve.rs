//! `serve`: serves a development build with the published site's headers, and updates it after every edit.
//!
//! Rust sources and the site's other files are watched by separate threads, so that an edit to a stylesheet does not
//! wait for the compiler.

mod headers;
mod http;
mod live;
mod watch;

use std::io::BufReader;
use std::net::TcpListener;
use std::thread;
use std::time::Instant;

use anyhow::{Context, Result, bail};

use crate::effort::Effort;
use crate::wasm::{self, Diagnostics};
use crate::wasm_target::{self, Toolchain};
use crate::{progress, workspace};
use live::Live;
use watch::{Kind, Watcher};

const DEFAULT_PORT: u16 = 8080;
/// How many ports after the requested one are tried.
const PORTS_TRIED: u16 = 50;

/// Builds the site, then serves it until the process is stopped.
pub fn run(arguments: &[String]) -> Result<()> {
    let wanted = port(arguments)?;
    let toolchain = wasm_target::ensure()?;
    let live = &Live::new(workspace::root().join("target").join("serve"));
    // The watchers start first, so that they notice edits made during the first build.
    let mut code = Watcher::new(workspace::root(), Kind::Code);
    let mut assets = Watcher::new(workspace::root(), Kind::Assets);
    progress::during("the first build", || compile(toolchain, live));
    let (listener, port) = listen(wanted)?;
    if port != wanted {
        println!("port {wanted} is taken");
    }
    println!("Logarium is at http://127.0.0.1:{port}/ and reloads after every edit (press Ctrl+C to stop)");
    thread::scope(|scope| {
        scope.spawn(move || after_every_edit(&mut code, || compile(toolchain, live)));
        scope.spawn(move || after_every_edit(&mut assets, || live.refresh()));
        for connection in listener.incoming().flatten() {
            // A browser may close a connection at any time, so errors are not reported.
            scope.spawn(move || http::answer(BufReader::new(&connection), &connection, live).ok());
        }
    });
    Ok(())
}

/// Calls `update` after each edit. It returns whether the site now shows the edit.
fn after_every_edit(watcher: &mut Watcher, update: impl Fn() -> bool) {
    loop {
        let file = watcher.wait();
        let start = Instant::now();
        if update() {
            println!("{} changed: updated in {:.1} s", file.display(), start.elapsed().as_secs_f64());
        }
    }
}

fn compile(toolchain: Toolchain, live: &Live) -> bool {
    live.compiled(wasm::build(toolchain, Effort::Develop, Diagnostics::Return))
}

fn port(arguments: &[String]) -> Result<u16> {
    match arguments {
        [] => Ok(DEFAULT_PORT),
        [option, value] if option == "--port" => {
            value.parse().with_context(|| format!("--port {value}: expected a number from 1 to 65535"))
        }
        _ => bail!("serve takes only --port N"),
    }
}

/// The wanted port, else the next free one.
fn listen(wanted: u16) -> Result<(TcpListener, u16)> {
    for port in wanted..=wanted.saturating_add(PORTS_TRIED) {
        if let Ok(listener) = TcpListener::bind(("127.0.0.1", port)) {
            return Ok((listener, port));
        }
    }
    bail!("no port from {wanted} to {} is free: choose one with --port N", wanted.saturating_add(PORTS_TRIED))
}
