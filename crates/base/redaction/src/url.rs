//! Finds the credentials in URLs: the part before `@`, and secret query parameters.
//!
//! A URL parser would miss the ones that matter. People do not percent-encode their passwords, so `/`, `@`, `#` and `?`
//! appear in them, and the URL may be part of a record, a list or a command line.

use std::ops::Range;

use crate::names::{HIDDEN, is_secret_name};

/// Parameters that are secret in a URL, although a config or a variable of that name is not.
const SECRET_PARAMETERS: [&str; 7] = ["auth", "hmac", "jwt", "key", "sas", "sig", "signature"];
/// What follows a scheme, also as JSON may escape it.
const SCHEME_ENDS: [&str; 2] = ["://", ":\\/\\/"];
/// Oracle's JDBC URLs continue with `user/password@`.
const ORACLE_SCHEME_ENDS: [&str; 2] = [":oracle:thin:", ":oracle:oci:"];
/// What may end a host: the start of a path, or the punctuation of the text around the URL.
const HOST_ENDS: [char; 10] = ['/', '?', '#', ',', ';', '|', '\\', '\'', ')', '}'];

/// The text with [`HIDDEN`] in place of the credentials in its URLs; `None` if there are none.
///
/// ```
/// let hidden = redaction::hide_url_credentials("GET https://app:x7/a@example.org/v1?token=abc&page=2");
/// assert_eq!(hidden.as_deref(), Some("GET https://***@example.org/v1?token=***&page=2"));
/// ```
pub fn hide_url_credentials(text: &str) -> Option<String> {
    let (mut hidden, mut done) = (String::new(), 0);
    for range in credentials(text) {
        hidden.extend([&text[done..range.start], HIDDEN]);
        done = range.end;
    }
    (done > 0).then(|| hidden + &text[done..])
}

/// The places of the credentials that are not hidden yet, in order.
pub(crate) fn credentials(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut schemes = scheme_ends(text).peekable();
    while let Some(scheme) = schemes.next() {
        let start = scheme.end;
        let url = &text[start..schemes.peek().map_or(text.len(), |next| next.start.max(start))];
        let url = url.split(|letter: char| letter.is_whitespace() || letter == '"').next().unwrap_or_default();
        let is_oracle = ORACLE_SCHEME_ENDS.contains(&&text[scheme]);
        let host = if is_oracle { url.rfind('@') } else { user_info_end(url) }.unwrap_or(0);
        found.push(start..start + host);
        found.extend(secret_parameters(&url[host..]).map(|value| start + host + value.start..start + host + value.end));
    }
    found.retain(|range| !range.is_empty() && text[range.clone()] != *HIDDEN);
    found
}

fn scheme_ends(text: &str) -> impl Iterator<Item = Range<usize>> {
    text.match_indices(':').filter_map(|(at, _)| {
        SCHEME_ENDS
            .iter()
            .chain(&ORACLE_SCHEME_ENDS)
            .find(|end| text[at..].starts_with(*end))
            .map(|end| at..at + end.len())
    })
}

/// The `@` before the host. If the URL starts with a plausible host instead, any `@` belongs to what follows that.
fn user_info_end(url: &str) -> Option<usize> {
    let first = url.split(HOST_ENDS).next().unwrap_or_default();
    let is_host = is_host_and_port(first) && !is_numeric_password(first, &url[first.len()..]);
    if is_host || first.strip_prefix(HIDDEN).is_some_and(|rest| rest.starts_with('@')) {
        return None;
    }
    // An e-mail address in a query is not the host.
    let is_in_query = |at: usize| {
        url[..at].rsplit_once('@').is_some_and(|(_, after)| {
            after.split_once('?').is_some_and(|(path, query)| path.contains('.') && query.contains('='))
        })
    };
    let mut signs = url.match_indices('@').map(|(at, _)| at);
    let first = signs.next()?;
    Some(signs.take_while(|at| !is_in_query(*at)).last().unwrap_or(first))
}

/// `app:1234/x@host` is more likely a login than the path `/x@host` on a host without a domain.
fn is_numeric_password(first: &str, rest: &str) -> bool {
    let is_one_segment = |segment: &str| segment.len() > 1 && !segment[1..].contains(['/', '=', ',']);
    let is_bare_name = first.split_once(':').is_some_and(|(name, _)| !name.contains(['.', '[']) && name != "localhost");
    is_bare_name && rest.starts_with(['/', '#', '?']) && rest.split_once('@').is_some_and(|(it, _)| is_one_segment(it))
}

/// `app:12` and `Zm9v` are more likely the start of credentials than a host.
fn is_host_and_port(text: &str) -> bool {
    if text.starts_with('[') {
        return !text.contains('@');
    }
    let (host, port) = text.split_once(':').unwrap_or((text, "80"));
    let is_port = port.parse::<u16>().is_ok_and(|port| matches!(port, 80 | 443 | 1_000..));
    let is_name = host.chars().all(|letter| letter.is_alphanumeric() || matches!(letter, '.' | '-' | '_'));
    is_port && is_name && (host.contains('.') || !host.contains(char::is_uppercase))
}

/// The values of secret parameters in a query, in a fragment, or after a semicolon as in JDBC.
fn secret_parameters(url: &str) -> impl Iterator<Item = Range<usize>> {
    const SEPARATORS: [char; 4] = ['?', '&', ';', '#'];
    let mut done = 0;
    std::iter::from_fn(move || {
        loop {
            done += url[done..].find(SEPARATORS)? + 1;
            let parameter = url[done..].split(SEPARATORS).next().unwrap_or_default();
            if let Some((name, _)) = parameter.split_once('=').filter(|(name, _)| is_secret_parameter(name)) {
                let start = done + name.len() + 1;
                // A quote at the end closes the text around the URL.
                let value = url[start..].split(['&', ';']).next().unwrap_or_default();
                done = start + value.trim_end_matches(['\'', '\\', ',', ')', ']', '}', '>']).len();
                return Some(start..done);
            }
        }
    })
}

fn is_secret_parameter(name: &str) -> bool {
    let lower = name.to_ascii_lowercase();
    let last_word = lower.rsplit(['-', '_', '.']).next().unwrap_or_default();
    // `partition_key` and `sort_key` are not credentials.
    let is_listed = SECRET_PARAMETERS.contains(&last_word) && (last_word != "key" || lower == "key");
    is_listed || is_secret_name(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(text: &str, expected: &str) {
        assert_eq!(hide_url_credentials(text).as_deref(), Some(expected));
        assert_eq!(hide_url_credentials(expected), None);
    }

    #[test]
    fn a_password_may_contain_any_punctuation() {
        let users = "app:x app:x7/y app:/y app:12/y app:1234/y app:a@b app:a@b.c/d app:a:b app:a#b app:a?b app:a,b app:a;b app:it's \
                     app:a/b+c== app:%2F app:pä€ app:<a> :x token Zm9v/YmFy ann@example.org:x ann.lee:7/x ${USER}:${PASS}";
        for user in users.split_whitespace() {
            check(&format!("see https://{user}@example.org:8081/v1 now"), "see https://***@example.org:8081/v1 now");
        }
    }

    #[test]
    fn the_text_around_credentials_is_kept() {
        check("jdbc:oracle:thin:app/x@db:1521:shop", "jdbc:oracle:thin:***@db:1521:shop");
        check("jdbc:oracle:thin://app:x@db", "jdbc:oracle:thin://***@db");
        check("https://a:b@one,https://c:d@two", "https://***@one,https://***@two");
        check(r#"{"db":"redis://:x@cache","to":"a@b.org"}"#, r#"{"db":"redis://***@cache","to":"a@b.org"}"#);
        check(r"https:\/\/a:b@example.org\/v1", r"https:\/\/***@example.org\/v1");
        check("https://a:b@example.org/find?mail=a@b.org", "https://***@example.org/find?mail=a@b.org");
    }

    #[test]
    fn secret_parameters_are_hidden() {
        check("'https://h/?a=1&api_key=x#y&b=2&sig=z'", "'https://h/?a=1&api_key=***&b=2&sig=***'");
        check("jdbc:sqlserver://db:1433;user=a;Password=x;ssl=1", "jdbc:sqlserver://db:1433;user=a;Password=***;ssl=1");
        check("https://h/?X-Amz-Signature=x", "https://h/?X-Amz-Signature=***");
        check("https://h/done#access_token=x", "https://h/done#access_token=***");
    }

    #[test]
    fn a_url_without_credentials_is_left_alone() {
        let texts = "https://example.org/@ann https://example.org:8443/t?tenant=a@b http://localhost/users/a@b.org \
                     http://registry:8081/u/a@b http://example.org,ann@example.org PLAINTEXT://:9092,1@kafka:9093 \
                     http://[::1]:8080/a@b file:///home/a@b https://h/?sort_key=a&token= ann@example.org a:// ://";
        for text in texts.split_whitespace() {
            assert_eq!(hide_url_credentials(text), None, "{text}");
        }
    }
}
