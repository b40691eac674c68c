//! `serve`: serves a development build with the published site's headers, and updates it after every edit.
//!
//! Rust sources and the site's other files are watched by separate threads, so that an edit to a stylesheet does not
//! wait for the compiler.

mod checklist;
mod headers;
mod http;
mod live;
mod watch;

use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Result, bail};
use tiny_http::{Request, Server};

use crate::effort::Effort;
use crate::steps::{Reporter, Step};
use crate::{progress, wasm, wasm_target, workspace};
use checklist::Checklist;
use live::Live;
use watch::{Kind, Watcher};

/// How many further ports to try if the requested port is in use.
const PORTS_TRIED: u16 = 50;
/// The minimum interval between progress messages in the terminal during the first build.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(3);

#[derive(clap::Args)]
pub struct Arguments {
    /// The port on 127.0.0.1. If it is taken, the next free one is used
    #[arg(long, value_name = "N", default_value_t = 8080, value_parser = clap::value_parser!(u16).range(1..))]
    port: u16,
    /// Look for edits once a second, for network folders and others that report no file events
    #[arg(long)]
    poll: bool,
}

/// Serves a progress page during the first build, and then serves the site until the process is stopped.
pub fn run(Arguments { port: wanted, poll }: Arguments) -> Result<()> {
    // The watchers start first, so that they notice edits made during the first build.
    let code = Watcher::new(workspace::root(), Kind::Code, poll)?;
    let assets = Watcher::new(workspace::root(), Kind::Assets, poll)?;
    let (server, port) = listen(wanted)?;
    if port != wanted {
        println!("port {wanted} is taken");
    }
    let address = format!("http://127.0.0.1:{port}/");
    println!("Logarium is at {address} (press Ctrl+C to stop). The page shows the build until the site is ready.");
    let live = &Live::new(workspace::root().join("target").join("serve"));
    thread::scope(|scope| {
        scope.spawn(|| answer_all(server.incoming_requests(), live));
        if compile_with_progress(live) {
            println!("The site is ready at {address} and reloads after every edit.");
        } else {
            println!("The build failed. Fix the error and save, or restart the server.");
        }
        scope.spawn(move || after_every_edit(&code, || compile(live)));
        after_every_edit(&assets, || live.refresh());
    });
    Ok(())
}

/// Gives each request a thread, so that an open event stream holds up no other request.
fn answer_all(requests: impl Iterator<Item = Request>, live: &Live) {
    thread::scope(|scope| {
        for request in requests {
            // A browser may close a connection at any time, so errors are not reported.
            scope.spawn(move || http::answer(request, live).ok());
        }
    });
}

/// Runs [`compile`], and prints the progress of each build step.
fn compile_with_progress(live: &Live) -> bool {
    let (start, mut printed) = (Instant::now(), Checklist::default());
    let mut print_changes = || {
        let current = live.status().checklist;
        for line in current.lines_since(&printed) {
            println!("{}  {line}", progress::minutes_and_seconds(start.elapsed()));
        }
        printed = current;
    };
    let is_built = progress::repeat_during(PROGRESS_INTERVAL, &mut print_changes, || compile(live));
    print_changes();
    is_built
}

/// Calls `update` after each file change. `update` returns whether the site was updated successfully.
fn after_every_edit(watcher: &Watcher, update: impl Fn() -> bool) {
    while let Some(file) = watcher.wait() {
        let start = Instant::now();
        if update() {
            println!("{} changed: updated in {:.1} s", file.display(), start.elapsed().as_secs_f64());
        }
    }
}

fn compile(live: &Live) -> bool {
    let observe = |step, state| live.observe(step, state);
    let reporter = Reporter::Observer(&observe);
    let toolchain = reporter.during(Step::FindTarget, wasm_target::ensure);
    live.compiled(toolchain.and_then(|toolchain| wasm::build(toolchain, Effort::Develop, reporter)))
}

/// Listens on the requested port, or on the next free port if it is in use.
fn listen(wanted: u16) -> Result<(Server, u16)> {
    for port in wanted..=wanted.saturating_add(PORTS_TRIED) {
        if let Ok(server) = Server::http(("127.0.0.1", port)) {
            return Ok((server, port));
        }
    }
    bail!("no port from {wanted} to {} is free: choose one with --port N", wanted.saturating_add(PORTS_TRIED))
}

#[cfg(test)]
mod tests {
    use std::io::{BufRead, BufReader, Write};
    use std::net::TcpStream;
    use std::sync::Arc;

    use super::{Live, Server, Step, answer_all, thread};
    use crate::steps::State;

    #[test]
    fn before_the_site_is_built_a_page_gets_the_progress_and_the_error() {
        let server = Server::http("127.0.0.1:0").unwrap();
        let (address, live) = (server.server_addr().to_ip().unwrap(), Arc::new(Live::new("missing".into())));
        let served = Arc::clone(&live);
        thread::spawn(move || answer_all(server.incoming_requests().take(3), &served));
        let get = |path: &str| {
            let mut connection = TcpStream::connect(address).unwrap();
            write!(connection, "GET {path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n").unwrap();
            BufReader::new(connection).lines().map(Result::unwrap)
        };
        let mut events =
            get("/__serve/events").filter_map(|line| line.strip_prefix("data: ")?.parse::<serde_json::Value>().ok());
        assert_eq!(events.next().unwrap()["steps"][0]["state"], "waiting");

        let page: String = get("/").collect();
        assert!(page.contains("Building Logarium") && page.contains("reload.js?version="), "{page}");
        assert!(get("/__serve/tokens.css").any(|line| line.contains("--paper")));
        live.observe(Step::FindTarget, State::Failed);
        assert_eq!(events.next().unwrap()["steps"][0]["state"], "failed");
        live.compiled(Err(anyhow::anyhow!("no target")));
        assert_eq!(events.next().unwrap()["error"], "no target");
    }
}
