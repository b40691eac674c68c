//! Answers the development server's requests: the site's files, the reload script and its stream of events.

use std::fs;
use std::io::{self, Cursor, Write};
use std::path::{Path, PathBuf};
use std::time::Duration;

use mime_guess::mime;
use tiny_http::{Header, Method, Request};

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

type Response = tiny_http::Response<Cursor<Vec<u8>>>;

/// Answers one request. For the event stream, this returns only when the page has gone.
pub fn answer(request: Request, live: &Live) -> io::Result<()> {
    let path = request.url().split('?').next().unwrap_or_default();
    let response = match (request.method(), path) {
        // The body of an ordinary response is buffered, which would hold back the events.
        (Method::Get, EVENTS_PATH) => return stream_events(request.into_writer(), live),
        (Method::Get | Method::Head, SCRIPT_PATH) => content(Path::new(SCRIPT_PATH), SCRIPT.into()),
        (Method::Get | Method::Head, TOKENS_PATH) => {
            content(Path::new(TOKENS_PATH), fs::read(workspace::root().join("web/styles/tokens.css"))?)
        }
        (Method::Get | Method::Head, path) => file(path, live).unwrap_or_else(|| error(404, "Not found.")),
        _ => error(501, "This server answers only GET and HEAD requests."),
    };
    send(request, response.with_header(header("Cache-Control", "no-store")))
}

/// Sends a response in one write. `Request::respond` writes the head first, and on a reused connection the body then
/// waits up to 40 ms for TCP's delayed acknowledgment.
fn send(request: Request, response: Response) -> io::Result<()> {
    let is_head = *request.method() == Method::Head;
    let mut bytes = Vec::new();
    response.raw_print(&mut bytes, request.http_version().clone(), request.headers(), is_head, None)?;
    let mut out = request.into_writer();
    out.write_all(&bytes)?;
    out.flush()
}

fn content(file: &Path, body: Vec<u8>) -> Response {
    let kind = mime_guess::from_path(file).first_or_text_plain();
    let charset = if kind.type_() == mime::TEXT { "; charset=utf-8" } else { "" };
    let content_type = header("Content-Type", &format!("{kind}{charset}"));
    // Like a static host, send the length of a large file too.
    Response::from_data(body).with_header(content_type).with_chunked_threshold(usize::MAX)
}

fn error(status: u16, message: &str) -> Response {
    Response::from_string(format!("{message}\n")).with_status_code(status)
}

fn header(name: &str, value: &str) -> Header {
    Header::from_bytes(name, value).expect("our headers and those of static/_headers are ASCII")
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
        out.flush()?;
        status = live.next_status(&status, HEARTBEAT);
    }
}

/// The response for a file of the site, or `None` if there is no such file.
fn file(path: &str, live: &Live) -> Option<Response> {
    // Read before the file: if the site changes in between, the page reloads once too often rather than too seldom.
    let version = live.status().version;
    let mut site = live.site();
    let file = locate(&site.folder, path)?;
    let is_self_contained = site::is_self_contained(path.trim_start_matches('/'));
    let is_html = file.extension().is_some_and(|extension| extension == "html");
    let bytes = if !site.is_built {
        is_html.then(|| with_reload_script(WAITING_PAGE, version).into_bytes())
    } else if is_self_contained {
        // Their own policy allows no further script, so they do not reload.
        if let Err(cause) = site.ensure_self_contained_pages() {
            return Some(error(500, &format!("{cause:#}")));
        }
        fs::read(&file).ok()
    } else if is_html {
        fs::read_to_string(&file).ok().map(|html| with_reload_script(&html, version).into_bytes())
    } else {
        fs::read(&file).ok()
    };
    let headers = site.headers.all().map(|(name, value)| header(name, value));
    Some(headers.fold(content(&file, bytes?), Response::with_header))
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

#[cfg(test)]
mod tests {
    use std::io::{Read, Write};
    use std::net::TcpStream;
    use std::path::Path;
    use std::thread;

    use super::super::headers::Headers;
    use super::{Live, answer, locate, with_reload_script};
    use crate::workspace;

    fn request(line: &str, live: &Live) -> String {
        let server = tiny_http::Server::http("127.0.0.1:0").unwrap();
        let mut connection = TcpStream::connect(server.server_addr().to_ip().unwrap()).unwrap();
        write!(connection, "{line} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n").unwrap();
        let mut response = String::new();
        thread::scope(|scope| {
            scope.spawn(|| answer(server.recv().unwrap(), live).unwrap());
            connection.read_to_string(&mut response).unwrap();
        });
        response
    }

    #[test]
    fn files_are_served_with_the_headers_and_pages_with_the_reload_script() {
        let live = Live::new(workspace::root().join("web"));
        live.site().is_built = true;
        live.site().headers = Headers::parse("/*\n  Access-Control-Allow-Origin: *").unwrap();
        let page = request("GET /?debug", &live);
        for part in
            ["200 OK", "text/html; charset=utf-8", "no-store", "Access-Control-Allow-Origin: *", "main.js", "reload.js"]
        {
            assert!(page.contains(part), "{part} is in {page}");
        }
        assert!(request("GET /__serve/reload.js?version=1", &live).contains("EventSource"));
        assert!(request("HEAD /main.js", &live).ends_with("\r\n\r\n"));
        assert!(request("GET /missing.js", &live).starts_with("HTTP/1.1 404"));
        assert!(request("GET /styles/tokens.css", &live).contains("Content-Type: text/css"));
        assert!(request("GET /../Cargo.toml", &live).starts_with("HTTP/1.1 404"));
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
