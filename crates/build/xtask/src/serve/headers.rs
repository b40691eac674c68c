//! Reads `_headers`, the file from which Netlify and Cloudflare Pages take a site's response headers.

use anyhow::{Result, bail};

const ORIGINS: &str = "Access-Control-Allow-Origin";

/// The headers that `serve` sends like the published site. It leaves out `Cache-Control`, so that edits show at once.
#[derive(Debug, Default, PartialEq)]
pub struct Headers {
    /// The origins whose pages may load the site's files.
    origins: Option<String>,
}

impl Headers {
    /// Parses the file. Any other header, or syntax that only one of the hosts has, is an error.
    pub fn parse(text: &str) -> Result<Self> {
        let mut headers = Self::default();
        let mut path = "";
        for line in text.lines().filter(|line| !line.starts_with('#') && !line.trim().is_empty()) {
            match line.trim().split_once(':') {
                _ if line.starts_with('/') => path = line.trim(),
                Some((ORIGINS, origins)) if path == "/*" => headers.origins = Some(origins.trim().to_owned()),
                Some(("Cache-Control", _)) => {}
                _ => bail!("static/_headers: cannot understand {line:?}"),
            }
        }
        Ok(headers)
    }

    /// The names and values of the headers for every response.
    pub fn all(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.origins.iter().map(|origins| (ORIGINS, origins.as_str()))
    }
}

#[cfg(test)]
mod tests {
    use super::{Headers, ORIGINS};

    #[test]
    fn the_site_can_be_embedded_from_any_origin() {
        let text = crate::files::read_text(&crate::workspace::root().join("static/_headers")).expect("the file");
        assert_eq!(Vec::from_iter(Headers::parse(&text).expect("headers").all()), [(ORIGINS, "*")]);
    }

    #[test]
    fn other_headers_and_cloudflares_own_syntax_are_refused() {
        for line in ["X-Other: 1", "! Cache-Control"] {
            let refused = Headers::parse(&format!("/*\n  {line}\n")).expect_err("not served");
            assert!(refused.to_string().contains(line), "{refused}");
        }
    }
}
