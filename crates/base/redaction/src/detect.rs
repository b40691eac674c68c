//! The definition of a secret: by the name of a config, or by what its value contains.

use crate::names::{HIDDEN, is_name_letter, is_secret_name};
use crate::url;

/// Whether a config must not be kept: its name is that of a secret, or its value contains a private key, a JAAS
/// login, `password=…` or a URL with credentials. A value that has been replaced by [`HIDDEN`] counts too.
pub fn is_secret(name: &str, value: &str) -> bool {
    is_secret_name(name)
        || value == HIDDEN
        || secret_start(value, &['=']).is_some()
        || has_login_before_host(name, value)
}

/// Free text up to its first secret, followed by [`HIDDEN`]; `None` if it has no secret. The rest is cut off because
/// nothing tells where a value ends in text that could not be parsed.
pub fn redact(text: &str) -> Option<String> {
    secret_start(text, &['=', ':', ',']).map(|start| format!("{}{HIDDEN}", &text[..start]))
}

/// The byte at which the first secret inside a text starts.
fn secret_start(text: &str, separators: &[char]) -> Option<usize> {
    let markers = [text.find("-----BEGIN "), text.find("LoginModule ").map(|at| at + "LoginModule ".len())];
    let in_url = url::credentials(text).first().map(|range| range.start);
    markers.into_iter().chain([assigned_secret(text, separators), in_url]).flatten().min()
}

/// The byte after the first separator that follows the name of a secret.
fn assigned_secret(text: &str, separators: &[char]) -> Option<usize> {
    let mut start = 0;
    for part in text.split_inclusive(separators) {
        start += part.len();
        let before = part.strip_suffix(separators)?.trim_end_matches([' ', '\t', '"', '\'', '\\']);
        if before.rsplit(|letter| !is_name_letter(letter)).next().is_some_and(is_secret_name) {
            return Some(start);
        }
    }
    None
}

/// In a config that holds addresses, a login needs no scheme and may contain blanks.
fn has_login_before_host(name: &str, value: &str) -> bool {
    let before_query = value.split('?').next().unwrap_or(value);
    [".servers", ".broker.list", ".url"].iter().any(|end| name.ends_with(end)) && before_query.contains('@')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn secrets_are_recognized_with_any_prefix_case_and_separator() {
        let names = "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config listener.name.internal.ssl.keystore.key
            producer.override.sasl.jaas.config SASL.JAAS.CONFIG Sasl.JaaS.Config KAFKA_SSL_KEYSTORE_PASSWORD
            spring.kafka.ssl.key-store-password sslKeyPassword saslJaasConfig sasl.password ssl.key.pem ssl_key
            sasl.oauthbearer.client.secret sasl.oauthbearer.config sasl.oauthbearer.assertion.private.key.pem
            SCRAM-SHA-256 basic.auth.user.info schema.registry.basic.auth.user.info bearer.auth.token
            password.encoder.old.secret delegation.token.master.key aws.secret.access.key ssl.key.password=x";
        for name in names.split_whitespace() {
            assert!(is_secret_name(name), "{name}");
        }
    }

    #[test]
    fn configs_with_similar_names_are_not_secret() {
        let configs = [
            ("ssl.key.location", "/etc/kafka/client.key"),
            ("ssl.keystore.type", "PEM"),
            ("password.encoder.iterations", "4096"),
            ("basic.auth.credentials.source", "USER_INFO"),
            ("listener.name.x.scram-sha-256.sasl.login.class", "com.example.Login"),
            ("sasl.enabled.mechanisms", "SCRAM-SHA-256,SCRAM-SHA-512"),
            ("sasl.oauthbearer.token.endpoint.url", "https://example.org:8443/token?tenant=a@b"),
            ("ssl.principal.mapping.rules", "RULE:^CN=(.*?),OU=.*$/$1/"),
            ("bootstrap.servers", "secret:9092,token:9092"),
            ("group.id", "password"),
            ("cache.bypass", "true"),
        ];
        for (name, value) in configs {
            assert!(!is_secret(name, value), "{name}");
        }
    }

    #[test]
    fn a_value_can_be_secret_under_any_name() {
        assert!(is_secret("sasl.jass.config", "a.PlainLoginModule required user_admin=\"x\";"));
        assert!(is_secret("plugin.options", "user=a;Password = x"));
        assert!(is_secret("plugin.identity", "-----BEGIN PRIVATE KEY-----\nMIIE"));
        assert!(is_secret("schema.registry.url", "https://a:x@example.org"));
        assert!(is_secret("bootstrap.servers", "one:9092,a:x@two:9092"));
    }

    #[test]
    fn free_text_is_cut_off_at_its_first_secret() {
        assert_eq!(redact("a=1,ssl.key.password=x,b=2").as_deref(), Some("a=1,ssl.key.password=***"));
        assert_eq!(redact("{\"sasl.password\": \"x\"}").as_deref(), Some("{\"sasl.password\":***"));
        assert_eq!(redact("put(\"sasl.password\", \"x\")").as_deref(), Some("put(\"sasl.password\",***"));
        assert_eq!(redact("größe=1, linger.ms=5"), None);
    }
}
