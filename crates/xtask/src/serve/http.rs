//! Answers the development server's requests: the site's files, the reload script and its stream of events.

use std::fs;
use std::io::{self, Cursor, Write};
use std::path::{Path, PathBuf};
use std::time::Duration;

use tiny_http::{Header, Request, Response};

use super::live::Live;
use crate::single_file;

const SCRIPT_PATH: &str = "/__serve/reload.js";
const EVENTS_PATH: &str = "/__serve/events";
const SCRIPT: &str = include_str!("reload.js");
/// Stands in for the site until a build succeeds. The reload script shows the error on it.
const PLACEHOLDER: &str = "<!doctype html><html lang=\"en\"><head><title>Logarium</title></head><body></body></html>";
/// An idle event stream repeats its last event this often, so that its thread ends after the page is closed.
const HEARTBEAT: Duration = Duration::from_secs(15);

type Answer = Response<Cursor<Vec<u8>>>;

/// Answers one request. For the event stream, this returns only when the page has gone.
pub fn answer(request: Request, live: &Live) {
    let path = request.url().split(['?', '#']).next().unwrap_or_default().to_owned();
    let sent = match path.as_str() {
        EVENTS_PATH => stream_events(request.into_writer(), live),
        SCRIPT_PATH => request.respond(content(Path::new(SCRIPT_PATH), SCRIPT.into())),
        _ => request.respond(file(&path, live)),
    };
    // A browser may close its connection at any time.
    drop(sent);
}

/// Sends the status as server-sent events, now and after every change.
fn stream_events(mut out: impl Write, live: &Live) -> io::Result<()> {
    out.write_all(b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nConnection: close\r\n\r\nretry: 500\n\n")?;
    let mut status = live.status();
    loop {
        let event = serde_json::json!({ "version": status.version.to_string(), "error": status.error() });
        write!(out, "data: {event}\n\n")?;
        out.flush()?;
        status = live.next_status(&status, HEARTBEAT);
    }
}

fn file(path: &str, live: &Live) -> Answer {
    // Read before the file: if the site changes in between, the page reloads once too often rather than too seldom.
    let version = live.status().version;
    let mut site = live.site();
    let Some(file) = locate(&site.folder, path) else {
        return text(404, "Not found.");
    };
    let is_self_contained = single_file::is_page(path.trim_start_matches('/'));
    let is_html = file.extension().is_some_and(|extension| extension == "html");
    let bytes = if !site.is_built {
        is_html.then(|| with_reload_script(PLACEHOLDER, version).into_bytes())
    } else if is_self_contained {
        // Their own policy allows no further script, so they do not reload.
        if let Err(error) = site.ensure_self_contained_pages() {
            return text(500, &format!("{error:#}"));
        }
        fs::read(&file).ok()
    } else if is_html {
        fs::read_to_string(&file).ok().map(|html| with_reload_script(&html, version).into_bytes())
    } else {
        fs::read(&file).ok()
    };
    let Some(bytes) = bytes else {
        return text(404, "Not found.");
    };
    let headers = site.headers.for_path(path).into_iter().filter_map(|(name, value)| header(name, value));
    headers.fold(content(&file, bytes), Response::with_header)
}

/// Adds the reload script to a page. It is a file of the same origin, which the site's policy allows.
fn with_reload_script(html: &str, version: u128) -> String {
    let script = format!("<script type=\"module\" src=\"{SCRIPT_PATH}?version={version}\"></script>\n");
    let (before, after) = html.split_at(html.find("</head>").unwrap_or(html.len()));
    [before, &script, after].concat()
}

fn content(file: &Path, bytes: Vec<u8>) -> Answer {
    let headers = [header("Content-Type", content_type(file)), header("Cache-Control", "no-store")];
    // Without chunks the length is known, and the page can show how much of the module has loaded.
    let response = Response::from_data(bytes).with_chunked_threshold(usize::MAX);
    headers.into_iter().flatten().fold(response, Response::with_header)
}

fn text(status: u16, message: &str) -> Answer {
    Response::from_string(format!("{message}\n")).with_status_code(status)
}

/// The file for a URL path, or `None` if the path leads out of `folder`.
fn locate(folder: &Path, url: &str) -> Option<PathBuf> {
    let inside = url.trim_start_matches('/');
    if inside.split('/').any(|part| part == "..") || inside.contains(['\\', '%', ':']) {
        return None;
    }
    let path = folder.join(inside);
    Some(if path.is_dir() || inside.is_empty() { path.join("index.html") } else { path })
}

fn content_type(path: &Path) -> &'static str {
    match path.extension().and_then(|extension| extension.to_str()).unwrap_or_default() {
        "html" => "text/html; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "wasm" => "application/wasm",
        "json" => "application/json",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "webmanifest" => "application/manifest+json",
        "woff2" => "font/woff2",
        "csv" => "text/csv; charset=utf-8",
        _ => "text/plain; charset=utf-8",
    }
}

fn header(name: &str, value: &str) -> Option<Header> {
    Header::from_bytes(name, value).ok()
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::{locate, with_reload_script};

    fn check(url: &str, expected: Option<&str>) {
        assert_eq!(locate(Path::new("/site"), url).as_deref(), expected.map(Path::new), "{url}");
    }

    #[test]
    fn only_files_of_the_site_are_found() {
        check("/a/b.js", Some("/site/a/b.js"));
        check("/../secret", None);
        check("/a/%2e%2e/secret", None);
    }

    #[test]
    fn a_page_gets_the_reload_script_with_its_version() {
        let script = "<script type=\"module\" src=\"/__serve/reload.js?version=7\"></script>\n";
        assert_eq!(with_reload_script("<head></head><p>", 7), format!("<head>{script}</head><p>"));
        assert_eq!(with_reload_script("<p>", 7), format!("<p>{script}"));
    }
}
