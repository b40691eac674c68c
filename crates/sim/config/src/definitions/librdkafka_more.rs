//! The rest of the configs of librdkafka 2.16.0: TLS, SASL, sockets, logging and deprecated ones.
//!
//! Names, types and ranges are those that `rd_kafka_conf_properties_show` prints. Callbacks cannot be set as text.
//! Simplified: TLS and SASL configs of clients are accepted and have no effect. There is no encryption, authentication
//! or authorization.

use super::Definition;

definitions! {
    /// Configs that are validated and never change a run, in name order.
    LIBRDKAFKA_MORE
    "api.version.fallback.ms" Int "0" range(0, 604800000) "";
    "api.version.request" Boolean "true" any "";
    "auto.commit.enable" Boolean "true" any "";
    "broker.version.fallback" String "0.10.0" any "";
    "builtin.features" String "" any "";
    "client.software.name" String "librdkafka" any "";
    "client.software.version" String "" any "";
    "consume.callback.max.messages" Int "0" range(0, 1000000) "";
    "debug" String "" any "";
    "enable.random.seed" Boolean "true" any "";
    "enable.sasl.oauthbearer.unsecure.jwt" Boolean "false" any "";
    "enable.sparse.connections" Boolean "true" any "";
    "enable.ssl.certificate.verification" Boolean "true" any "";
    "enabled_events" Int "0" range(0, 2147483647) "";
    "https.ca.location" String "" any "";
    "https.ca.pem" String "" any "";
    "internal.termination.signal" Int "0" range(0, 128) "";
    "log.connection.close" Boolean "true" any "";
    "log.queue" Boolean "false" any "";
    "log.thread.name" Boolean "true" any "";
    "offset.store.method" String "broker" one_of_ignoring_case("none", "file", "broker") "";
    "offset.store.path" String "." any "";
    "offset.store.sync.interval.ms" Int "-1" range(-1, 86400000) "";
    "plugin.library.paths" String "" any "";
    "produce.offset.report" Boolean "false" any "";
    "reconnect.backoff.jitter.ms" Int "0" range(0, 3600000) "";
    "sasl.kerberos.keytab" String "" any "";
    "sasl.kerberos.kinit.cmd" String "" any "";
    "sasl.kerberos.min.time.before.relogin" Int "60000" range(0, 86400000) "";
    "sasl.kerberos.principal" String "kafkaclient" any "";
    "sasl.kerberos.service.name" String "kafka" any "";
    "sasl.mechanism" String "GSSAPI" any "";
    "sasl.mechanisms" String "GSSAPI" any "";
    "sasl.oauthbearer.assertion.algorithm" String "RS256" one_of_ignoring_case("RS256", "ES256") "";
    "sasl.oauthbearer.assertion.claim.aud" String "" any "";
    "sasl.oauthbearer.assertion.claim.exp.seconds" Int "300" range(1, 2147483647) "";
    "sasl.oauthbearer.assertion.claim.iss" String "" any "";
    "sasl.oauthbearer.assertion.claim.jti.include" Boolean "false" any "";
    "sasl.oauthbearer.assertion.claim.nbf.seconds" Int "60" range(0, 2147483647) "";
    "sasl.oauthbearer.assertion.claim.sub" String "" any "";
    "sasl.oauthbearer.assertion.file" String "" any "";
    "sasl.oauthbearer.assertion.jwt.template.file" String "" any "";
    "sasl.oauthbearer.assertion.private.key.file" String "" any "";
    "sasl.oauthbearer.assertion.private.key.passphrase" String "" any "";
    "sasl.oauthbearer.assertion.private.key.pem" String "" any "";
    "sasl.oauthbearer.client.credentials.client.id" String "" any "";
    "sasl.oauthbearer.client.credentials.client.secret" String "" any "";
    "sasl.oauthbearer.client.id" String "" any "";
    "sasl.oauthbearer.client.secret" String "" any "";
    "sasl.oauthbearer.config" String "" any "";
    "sasl.oauthbearer.extensions" String "" any "";
    "sasl.oauthbearer.grant.type" String "client_credentials" one_of_ignoring_case("client_credentials", "urn:ietf:params:oauth:grant-type:jwt-bearer") "";
    "sasl.oauthbearer.metadata.authentication.type" String "none" one_of_ignoring_case("none", "azure_imds", "aws_iam") "";
    "sasl.oauthbearer.method" String "default" one_of_ignoring_case("default", "oidc") "";
    "sasl.oauthbearer.scope" String "" any "";
    "sasl.oauthbearer.sub.claim.name" String "sub" any "";
    "sasl.oauthbearer.token.endpoint.url" String "" any "";
    "sasl.password" String "" any "";
    "sasl.username" String "" any "";
    "socket.blocking.max.ms" Int "1000" range(1, 60000) "";
    "socket.receive.buffer.bytes" Int "0" range(0, 100000000) "";
    "socket.send.buffer.bytes" Int "0" range(0, 100000000) "";
    "ssl.ca.certificate.stores" String "Root" any "";
    "ssl.ca.location" String "" any "";
    "ssl.ca.pem" String "" any "";
    "ssl.certificate.location" String "" any "";
    "ssl.certificate.pem" String "" any "";
    "ssl.cipher.suites" String "" any "";
    "ssl.crl.location" String "" any "";
    "ssl.curves.list" String "" any "";
    "ssl.endpoint.identification.algorithm" String "https" one_of_ignoring_case("none", "https") "";
    "ssl.engine.id" String "dynamic" any "";
    "ssl.engine.location" String "" any "";
    "ssl.key.location" String "" any "";
    "ssl.key.password" String "" any "";
    "ssl.key.pem" String "" any "";
    "ssl.keystore.location" String "" any "";
    "ssl.keystore.password" String "" any "";
    "ssl.providers" String "" any "";
    "ssl.sigalgs.list" String "" any "";
    "topic.blacklist" String "" any "";
    "topic.metadata.refresh.fast.cnt" Int "10" range(0, 1000) "";
    "topic.metadata.refresh.sparse" Boolean "true" any "";
}

/// Topic-level configs, which may also be written with the prefix `topic.`.
const TOPIC_LEVEL: [&str; 18] = [
    "acks",
    "auto.commit.enable",
    "auto.commit.interval.ms",
    "auto.offset.reset",
    "compression.codec",
    "compression.level",
    "compression.type",
    "consume.callback.max.messages",
    "delivery.timeout.ms",
    "message.timeout.ms",
    "offset.store.method",
    "offset.store.path",
    "offset.store.sync.interval.ms",
    "partitioner",
    "produce.offset.report",
    "queuing.strategy",
    "request.required.acks",
    "request.timeout.ms",
];

/// `acks` for `topic.acks`; any other name stays as it is.
pub(super) fn without_topic_prefix(name: &str) -> &str {
    name.strip_prefix("topic.").filter(|rest| TOPIC_LEVEL.contains(rest)).unwrap_or(name)
}
