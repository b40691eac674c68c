//! Answers the development server's requests: the site's files, the reload script and its stream of events.
//!
//! Each connection carries one request, so an open event stream never holds up another request.

use std::fs;
use std::io::{self, BufRead, Write};
use std::path::{Path, PathBuf};
use std::time::Duration;

use super::live::Live;
use crate::{site, workspace};

const SCRIPT_PATH: &str = "/__serve/reload.js";
const EVENTS_PATH: &str = "/__serve/events";
const SCRIPT: &str = include_str!("reload.js");
const WAITING_PAGE: &str = include_str!("waiting.html");
/// The site's colors, for the waiting page.
const TOKENS_PATH: &str = "/__serve/tokens.css";
/// An idle event stream repeats its last event this often, so that its thread ends after the page is closed.
const HEARTBEAT: Duration = Duration::from_secs(15);
/// The most that a request's line and headers may take, in bytes.
const REQUEST_LIMIT: u64 = 1 << 20;

struct Response {
    status: &'static str,
    headers: Vec<(&'static str, String)>,
    body: Vec<u8>,
}

impl Response {
    fn content(file: &Path, body: Vec<u8>) -> Self {
        Self { status: "200 OK", headers: vec![("Content-Type", content_type(file).into())], body }
    }

    fn error(status: &'static str, message: &str) -> Self {
        Self { status, ..Self::content(Path::new("error.txt"), format!("{message}\n").into()) }
    }

    fn not_found() -> Self {
        Self::error("404 Not Found", "Not found.")
    }

    fn head(&self) -> String {
        let headers: String = self.headers.iter().map(|(name, value)| format!("{name}: {value}\r\n")).collect();
        let (status, length) = (self.status, self.body.len());
        format!(
            "HTTP/1.1 {status}\r\n{headers}Content-Length: {length}\r\nCache-Control: no-store\r\nConnection: close\r\n\r\n"
        )
    }
}

/// Reads one request and answers it. For the event stream, this returns only when the page has gone.
pub fn answer(request: impl BufRead, mut out: impl Write, live: &Live) -> io::Result<()> {
    let lines = request.take(REQUEST_LIMIT).lines().take_while(|line| !line.as_ref().is_ok_and(String::is_empty));
    let head: Vec<String> = lines.collect::<io::Result<_>>()?;
    let mut words = head.first().into_iter().flat_map(|line| line.split(' '));
    let (method, path) = (words.next(), words.next().and_then(|url| url.split('?').next()));
    let response = match (method, path) {
        (Some("GET"), Some(EVENTS_PATH)) => return stream_events(out, live),
        (Some("GET" | "HEAD"), Some(SCRIPT_PATH)) => Response::content(Path::new(SCRIPT_PATH), SCRIPT.into()),
        (Some("GET" | "HEAD"), Some(TOKENS_PATH)) => {
            Response::content(Path::new(TOKENS_PATH), fs::read(workspace::root().join("web/styles/tokens.css"))?)
        }
        (Some("GET" | "HEAD"), Some(path)) => file(path, live),
        _ => Response::error("501 Not Implemented", "This server answers only GET and HEAD requests."),
    };
    out.write_all(response.head().as_bytes())?;
    if method == Some("HEAD") { Ok(()) } else { out.write_all(&response.body) }
}

/// Sends the status as server-sent events, now and after every change.
fn stream_events(mut out: impl Write, live: &Live) -> io::Result<()> {
    out.write_all(b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nConnection: close\r\n\r\nretry: 500\n\n")?;
    let mut status = live.status();
    loop {
        let steps = status.checklist.to_json();
        let event =
            serde_json::json!({ "version": status.version.to_string(), "error": status.error(), "steps": steps });
        out.write_all(format!("data: {event}\n\n").as_bytes())?;
        status = live.next_status(&status, HEARTBEAT);
    }
}

fn file(path: &str, live: &Live) -> Response {
    // Read before the file: if the site changes in between, the page reloads once too often rather than too seldom.
    let version = live.status().version;
    let mut site = live.site();
    let Some(file) = locate(&site.folder, path) else {
        return Response::not_found();
    };
    let is_self_contained = site::is_self_contained(path.trim_start_matches('/'));
    let is_html = file.extension().is_some_and(|extension| extension == "html");
    let bytes = if !site.is_built {
        is_html.then(|| with_reload_script(WAITING_PAGE, version).into_bytes())
    } else if is_self_contained {
        // Their own policy allows no further script, so they do not reload.
        if let Err(error) = site.ensure_self_contained_pages() {
            return Response::error("500 Internal Server Error", &format!("{error:#}"));
        }
        fs::read(&file).ok()
    } else if is_html {
        fs::read_to_string(&file).ok().map(|html| with_reload_script(&html, version).into_bytes())
    } else {
        fs::read(&file).ok()
    };
    let Some(bytes) = bytes else {
        return Response::not_found();
    };
    let mut response = Response::content(&file, bytes);
    response.headers.extend(site.headers.all().map(|(name, value)| (name, value.to_owned())));
    response
}

/// Adds the reload script to a page. It is a file of the same origin, which the site's policy allows.
fn with_reload_script(html: &str, version: u128) -> String {
    let script = format!("<script type=\"module\" src=\"{SCRIPT_PATH}?version={version}\"></script>\n");
    let (before, after) = html.split_at(html.find("</head>").unwrap_or(html.len()));
    [before, &script, after].concat()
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
        "webp" => "image/webp",
        "webmanifest" => "application/manifest+json",
        "woff2" => "font/woff2",
        "csv" => "text/csv; charset=utf-8",
        _ => "text/plain; charset=utf-8",
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::super::headers::Headers;
    use super::{Live, answer, locate, with_reload_script};
    use crate::workspace;

    fn request(line: &str, live: &Live) -> String {
        let mut response = Vec::new();
        answer(format!("{line} HTTP/1.1\r\nHost: localhost\r\n\r\n").as_bytes(), &mut response, live).unwrap();
        String::from_utf8(response).unwrap()
    }

    #[test]
    fn files_are_served_with_the_headers_and_pages_with_the_reload_script() {
        let live = Live::new(workspace::root().join("web"));
        live.site().is_built = true;
        live.site().headers = Headers::parse("/*\n  Access-Control-Allow-Origin: *").unwrap();
        let page = request("GET /?debug", &live);
        for part in ["200 OK", "text/html", "Access-Control-Allow-Origin: *", "main.js", "reload.js"] {
            assert!(page.contains(part), "{part} is in {page}");
        }
        assert!(request("GET /__serve/reload.js?version=1", &live).contains("EventSource"));
        assert!(request("HEAD /main.js", &live).ends_with("\r\n\r\n"));
        assert!(request("GET /missing.js", &live).starts_with("HTTP/1.1 404"));
        assert!(request("POST /", &live).starts_with("HTTP/1.1 501"));
    }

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
