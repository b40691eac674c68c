//! The names of configs, variables and parameters that hold secrets.

/// Stands in for the value of a secret in text that is shown.
pub const HIDDEN: &str = "***";

/// A name is secret if it ends with one of these, even inside a word (`truststorepassword`).
const SECRET_SUFFIXES: [&str; 4] = ["password", "passwd", "passphrase", "secret"];

/// A name is secret if its last words are one of these. Matching the end covers every prefix, such as
/// `listener.name.internal.plain.`, `producer.override.` or `KAFKA_`.
const SECRET_ENDINGS: [&str; 27] = [
    // Kafka's configs of type PASSWORD that no suffix covers.
    "jaas.config",
    "keystore.key",
    "keystore.certificate.chain",
    "truststore.certificates",
    "secret.key",
    "master.key",
    // librdkafka.
    "pem",
    "ssl.key",
    "oauthbearer.config",
    // Credentials in kafka-configs.sh and kafka-storage.sh.
    "scram.sha.256",
    "scram.sha.512",
    // Schema registries, connectors and cloud plug-ins.
    "user.info",
    "userinfo",
    "token",
    "api.key",
    "apikey",
    "access.key",
    "account.key",
    "private.key",
    "secretkey",
    "credential",
    "credentials",
    "authorization",
    "license",
    "pass",
    "pw",
    "pwd",
];

/// Whether a config of this name holds a secret. Case does not matter, and words may be separated by dots,
/// underscores, dashes or capitals.
pub fn is_secret_name(name: &str) -> bool {
    let words = dotted(leading_name(name));
    let ends_with_words = |ending: &&str| words.strip_suffix(ending).is_some_and(|rest| rest.ends_with('.'));
    SECRET_SUFFIXES.iter().any(|suffix| words.ends_with(suffix)) || SECRET_ENDINGS.iter().any(ends_with_words)
}

/// The name that a text starts with. A mistyped entry can have its value in its name (`"ssl.key.password=x"`).
pub fn leading_name(text: &str) -> &str {
    let text = text.trim_start_matches(|letter| !is_name_letter(letter));
    text.split(|letter| !is_name_letter(letter)).next().unwrap_or_default()
}

pub(crate) fn is_name_letter(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || matches!(letter, '.' | '_' | '-')
}

/// `.ssl.key.password` for `SSL_KEY_PASSWORD`, `ssl-key-password` and `sslKeyPassword`.
fn dotted(name: &str) -> String {
    // A name in mixed case that has separators is not camel case: `Sasl.JaaS.Config`.
    let is_camel_case = !name.contains(['.', '_', '-']);
    let mut words = String::from(".");
    let mut follows_lowercase = false;
    for letter in name.chars() {
        let is_separator = !letter.is_ascii_alphanumeric();
        let starts_word = is_camel_case && follows_lowercase && letter.is_ascii_uppercase();
        if (is_separator || starts_word) && !words.ends_with('.') {
            words.push('.');
        }
        if !is_separator {
            words.push(letter.to_ascii_lowercase());
        }
        follows_lowercase = letter.is_ascii_lowercase();
    }
    words
}
