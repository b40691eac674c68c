//! The address of the site in a snippet, which other people's browsers must be able to reach.

use std::net::Ipv4Addr;

/// What a snippet has in place of a local address, as the guides do.
pub const PLACEHOLDER: &str = "https://course.example/logarium/";

/// The folder of the page at `href`, with a slash at its end, or [`PLACEHOLDER`] if only its author can reach it.
pub fn folder(href: &str) -> String {
    let page = href.split(['#', '?']).next().unwrap_or_default();
    let host = page.strip_prefix("https://").or(page.strip_prefix("http://")).and_then(|rest| rest.split('/').next());
    match page.rsplit_once('/') {
        Some((folder, _)) if host.is_some_and(|host| !is_local(host)) => format!("{folder}/"),
        _ => PLACEHOLDER.to_owned(),
    }
}

fn is_local(host: &str) -> bool {
    let name = host.split(':').next().unwrap_or(host);
    ["[::1]", "[::]"].iter().any(|local| host.starts_with(local))
        || name.rsplit('.').next() == Some("localhost")
        || name.parse().is_ok_and(|address: Ipv4Addr| address.is_loopback() || address.is_unspecified())
}

/// What to tell whoever copies a snippet; empty if it works as it is.
pub fn advice(snippet: &str) -> &'static str {
    match snippet.contains(PLACEHOLDER) {
        true => "Replace course.example/logarium with the address where you publish Logarium.",
        false => "",
    }
}
