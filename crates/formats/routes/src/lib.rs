//! The address after the `#` as a page and its options, both ways.
//!
//! Hash routes work on any static host and below any path. Nothing here is rendered.

use std::fmt;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, PercentEncode, percent_decode_str, utf8_percent_encode};

/// The characters that are percent-encoded in a name or a value.
pub const ESCAPED: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~').remove(b',').remove(b':');

/// The slugs of the course's incidents. The site knows them before it has loaded the course, so that it can download
/// less for them. A test compares them with the course.
pub const INCIDENTS: [&str; 4] = ["keys-incident", "groups-incident", "settlement-capstone", "operations-drill"];

/// A page of the site.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Route {
    /// The first screen.
    Home,
    /// The playground.
    Play,
    /// A lesson by its slug.
    Learn(String),
    /// A lesson file from the user's computer.
    Open,
    /// A question or challenge by its id, or without one the list of them.
    Practice(String),
    /// "Check your setup", with a link to a setup or without.
    Check(String),
    /// "Explain a rebalance". Its address never carries anything from the logs.
    Logs,
    /// The key lab.
    Keys,
    /// The assignment lab.
    Assign,
    /// The sizing lab.
    Size,
    /// The playground with its script and a preview, or the options of a widget.
    Embed,
    /// A page of the documentation by its name, or without one the list of them.
    Docs(String),
    /// What is modelled.
    Model,
    /// The glossary, at a term if one is named.
    Glossary(String),
    /// A share link.
    Shared(String),
    /// None of them: the address as it was asked for.
    Unknown(String),
}

/// A page and the options that its address carries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Location {
    /// The page.
    pub route: Route,
    /// Options in their order, decoded.
    pub query: Vec<(String, String)>,
}

impl Location {
    /// A page without options.
    pub fn new(route: Route) -> Location {
        Location { route, query: Vec::new() }
    }

    /// The same with one more option.
    #[must_use]
    pub fn with(mut self, name: &str, value: impl Into<String>) -> Location {
        self.query.push((name.to_owned(), value.into()));
        self
    }

    /// Reads `#/learn/key-bytes?partitions=6`; the `#` may be missing.
    ///
    /// ```
    /// use routes::{Location, Route};
    /// let found = Location::parse("#/learn/key-bytes?partitions=6");
    /// assert_eq!(found.route, Route::Learn("key-bytes".to_owned()));
    /// assert_eq!(found.option("partitions"), Some("6"));
    /// assert_eq!(found.to_string(), "#/learn/key-bytes?partitions=6");
    /// ```
    pub fn parse(hash: &str) -> Location {
        let address = hash.trim_start_matches('#');
        let (path, query) = address.split_once('?').unwrap_or((address, ""));
        let parts: Vec<&str> = path.split('/').filter(|part| !part.is_empty()).collect();
        let route = match parts.as_slice() {
            [] => Route::Home,
            ["play"] => Route::Play,
            ["learn", slug] => Route::Learn(decode(slug)),
            ["open"] => Route::Open,
            ["practice"] => Route::Practice(String::new()),
            ["practice", id] => Route::Practice(decode(id)),
            ["check"] => Route::Check(String::new()),
            ["check", link] => Route::Check(decode(link)),
            ["logs"] => Route::Logs,
            ["keys"] => Route::Keys,
            ["assign"] => Route::Assign,
            ["size"] => Route::Size,
            ["embed"] => Route::Embed,
            ["docs"] => Route::Docs(String::new()),
            ["docs", page] => Route::Docs(decode(page)),
            ["model"] => Route::Model,
            ["glossary"] => Route::Glossary(String::new()),
            ["glossary", term] => Route::Glossary(decode(term)),
            ["s", link] => Route::Shared(decode(link)),
            _ => Route::Unknown(decode(path)),
        };
        let query = query
            .split('&')
            .filter(|pair| !pair.is_empty())
            .map(|pair| pair.split_once('=').unwrap_or((pair, "")))
            .map(|(name, value)| (decode(name), decode(value)))
            .collect();
        Location { route, query }
    }

    /// The value of an option.
    pub fn option(&self, name: &str) -> Option<&str> {
        self.query.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str())
    }

    /// Whether it names an incident, and no place in that incident's guided lesson.
    pub fn opens_incident(&self) -> bool {
        let names_place = ["act", "step", "view", "guided"].iter().any(|name| self.option(name).is_some());
        !names_place && matches!(&self.route, Route::Learn(slug) if INCIDENTS.contains(&slug.as_str()))
    }
}

impl fmt::Display for Location {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.route {
            Route::Home => write!(out, "#/")?,
            Route::Play => write!(out, "#/play")?,
            Route::Learn(slug) => write!(out, "#/learn/{}", encode(slug))?,
            Route::Practice(id) if id.is_empty() => write!(out, "#/practice")?,
            Route::Practice(id) => write!(out, "#/practice/{}", encode(id))?,
            Route::Open => write!(out, "#/open")?,
            Route::Check(link) if link.is_empty() => write!(out, "#/check")?,
            Route::Check(link) => write!(out, "#/check/{}", encode(link))?,
            Route::Logs => write!(out, "#/logs")?,
            Route::Keys => write!(out, "#/keys")?,
            Route::Assign => write!(out, "#/assign")?,
            Route::Size => write!(out, "#/size")?,
            Route::Embed => write!(out, "#/embed")?,
            Route::Docs(page) if page.is_empty() => write!(out, "#/docs")?,
            Route::Docs(page) => write!(out, "#/docs/{}", encode(page))?,
            Route::Model => write!(out, "#/model")?,
            Route::Glossary(term) if term.is_empty() => write!(out, "#/glossary")?,
            Route::Glossary(term) => write!(out, "#/glossary/{}", encode(term))?,
            Route::Shared(link) => write!(out, "#/s/{}", encode(link))?,
            Route::Unknown(path) => write!(out, "#{path}")?,
        }
        for (index, (name, value)) in self.query.iter().enumerate() {
            let separator = if index == 0 { '?' } else { '&' };
            write!(out, "{separator}{}={}", encode(name), encode(value))?;
        }
        Ok(())
    }
}

/// Percent-decodes. An invalid escape stays as it is.
fn decode(text: &str) -> String {
    percent_decode_str(&text.replace('+', " ")).decode_utf8_lossy().into_owned()
}

fn encode(text: &str) -> PercentEncode<'_> {
    utf8_percent_encode(text, ESCAPED)
}

#[cfg(test)]
mod tests {
    use super::{Location, Route};

    fn check(hash: &str, route: Route, options: &[(&str, &str)]) {
        let found = Location::parse(hash);
        assert_eq!(found.route, route, "{hash}");
        let query: Vec<_> = found.query.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
        assert_eq!(query, options, "{hash}");
        assert_eq!(Location::parse(&found.to_string()), found, "{hash} comes back");
    }

    #[test]
    fn every_page_has_an_address() {
        check("", Route::Home, &[]);
        check("#/", Route::Home, &[]);
        check("#/play?s=1.abc", Route::Play, &[("s", "1.abc")]);
        check("#/learn/key-bytes", Route::Learn("key-bytes".into()), &[]);
        check(
            "#/keys?clients=java,librdkafka&partitions=6",
            Route::Keys,
            &[("clients", "java,librdkafka"), ("partitions", "6")],
        );
        check("#/assign?members=A,B::a", Route::Assign, &[("members", "A,B::a")]);
        check("#/practice", Route::Practice(String::new()), &[]);
        check("#/practice/C9", Route::Practice("C9".into()), &[]);
        check("#/check", Route::Check(String::new()), &[]);
        check("#/check/AbC-_1", Route::Check("AbC-_1".into()), &[]);
        check("#/logs", Route::Logs, &[]);
        check("#/open", Route::Open, &[]);
        check("#/embed", Route::Embed, &[]);
        check("#/docs", Route::Docs(String::new()), &[]);
        check("#/docs/api?section=errors", Route::Docs("api".into()), &[("section", "errors")]);
        check("#/model", Route::Model, &[]);
        check("#/glossary", Route::Glossary(String::new()), &[]);
        check("#/glossary/offset", Route::Glossary("offset".into()), &[]);
        check("#/s/AbC-_1", Route::Shared("AbC-_1".into()), &[]);
    }

    #[test]
    fn an_unknown_address_is_kept_for_the_reader() {
        check("#/learn", Route::Unknown("/learn".into()), &[]);
        check("#/nowhere/at/all", Route::Unknown("/nowhere/at/all".into()), &[]);
    }

    #[test]
    fn options_survive_odd_characters() {
        check("#/keys?key=a%26b%3Dc%20%C3%A9&bad=%zz", Route::Keys, &[("key", "a&b=c é"), ("bad", "%zz")]);
    }
}
