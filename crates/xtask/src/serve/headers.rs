//! Reads `_headers`, the file from which static hosts take a site's response headers.

use anyhow::{Result, bail, ensure};

const POLICY: &str = "Content-Security-Policy";
const ORIGINS: &str = "Access-Control-Allow-Origin";

/// The headers that the published site is served with.
#[derive(Debug, Default, PartialEq)]
pub struct Headers {
    policy: String,
    /// The origins whose pages may load the site's files.
    origins: Option<String>,
    /// Pages that carry a policy of their own.
    without_policy: Vec<String>,
}

impl Headers {
    /// Parses the file. A header that `serve` would not send is an error.
    pub fn parse(text: &str) -> Result<Self> {
        let mut headers = Self::default();
        let mut path = "";
        for line in text.lines().filter(|line| !line.starts_with('#') && !line.trim().is_empty()) {
            match line.trim().split_once(':') {
                _ if line.starts_with('/') => path = line.trim(),
                Some((POLICY, policy)) if path == "/*" => policy.trim().clone_into(&mut headers.policy),
                Some((ORIGINS, origins)) if path == "/*" => headers.origins = Some(origins.trim().to_owned()),
                None if line.trim() == format!("! {POLICY}") => headers.without_policy.push(path.to_owned()),
                _ => bail!("static/_headers: cannot understand {line:?}"),
            }
        }
        ensure!(!headers.policy.is_empty(), "static/_headers has no {POLICY} for /*");
        Ok(headers)
    }

    /// The names and values of the headers for a URL path.
    pub fn for_path(&self, path: &str) -> Vec<(&'static str, &str)> {
        let has_policy = !self.policy.is_empty() && !self.without_policy.iter().any(|page| page == path);
        let policy = has_policy.then_some((POLICY, self.policy.as_str()));
        policy.into_iter().chain(self.origins.as_deref().map(|origins| (ORIGINS, origins))).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::{Headers, ORIGINS, POLICY};

    #[test]
    fn headers_name_the_policy_and_its_exceptions() {
        let text =
            "# why\n/*\n  Content-Security-Policy: default-src 'none'\n/embed.html\n  ! Content-Security-Policy\n";
        let headers = Headers::parse(text).expect("headers");
        assert_eq!(headers.for_path("/index.html"), [(POLICY, "default-src 'none'")]);
        assert_eq!(headers.for_path("/embed.html"), []);
    }

    #[test]
    fn the_site_can_be_embedded_from_any_origin() {
        let text = crate::site::read_text(&crate::workspace::root().join("static/_headers")).expect("the file");
        assert!(Headers::parse(&text).expect("headers").for_path("/logarium.js").contains(&(ORIGINS, "*")));
    }

    #[test]
    fn a_header_that_is_not_served_is_refused() {
        let refused = Headers::parse("/*\n  X-Other: 1\n").expect_err("not served");
        assert!(refused.to_string().contains("X-Other"), "{refused}");
    }
}
