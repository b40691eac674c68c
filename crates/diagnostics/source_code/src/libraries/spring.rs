//! Spring for Apache Kafka, whose listener container polls and commits.

use super::commits::{COMMIT, put_timing};
use super::literals::one_of;
use super::order::{PollLoop, Timing};
use super::settings::{ASSIGNORS, CLIENT_TOPICS, GROUP, POLL_RECORDS, SHARED, TRANSACTIONAL_ID, setting};
use crate::reading::{Client, Role, Unseen, Value};
use crate::table::{Scope, Setting, Usage};

const LISTENER: &str = "@KafkaListener";

const ACK_MODE: Setting = setting(Scope::Consumer, "spring.kafka.listener.ack-mode", |mode| {
    one_of(mode, &["record", "batch", "time", "count", "count_time", "manual", "manual_immediate"])
});

/// The consumer configs in `@KafkaListener(properties = ...)`. `apply_overrides` validates them.
const OVERRIDES: Setting = setting(Scope::Consumer, "properties", |text| Some(text.to_owned()));

pub(super) const SETTINGS: &[Setting] = &[
    CLIENT_TOPICS,
    GROUP.called("groupId"),
    OVERRIDES,
    TRANSACTIONAL_ID.called("setTransactionIdPrefix"),
    TRANSACTIONAL_ID.called("transactionIdPrefix"),
];

fn apply_overrides(client: &mut Client) {
    let Some(overrides) = client.take(OVERRIDES.name) else { return };
    let (line, cause) = (overrides.line, format!("the properties of {LISTENER}"));
    let (Value::Known(text) | Value::Property(text)) = overrides.value else {
        for config in client.configs.iter_mut().filter(|config| config.name != GROUP.name) {
            config.value = Value::Unknown(cause.clone());
        }
        client.unseen = Some(Unseen { line, cause });
        return;
    };
    for (name, literal) in text.split([',', '\n']).filter_map(|entry| entry.trim().split_once(['=', ':', ' '])) {
        let mut settings = SHARED.iter().chain(&[POLL_RECORDS, ASSIGNORS]);
        if let Some(setting) = settings.find(|it| it.name == name && it.scope == Scope::Consumer) {
            let value = (setting.convert)(literal.trim_start_matches(['=', ':', ' ']));
            client.put(name, value.map_or_else(|| Value::Unknown(cause.clone()), Value::Known), line);
        }
    }
}

pub(super) fn finish(client: &mut Client, usage: &Usage) {
    apply_overrides(client);
    client.drop_unset();
    if client.role == Role::Producer {
        return;
    }
    if let Some(call) = usage.calls.iter().rfind(|call| matches!(call.name, "setAckMode" | "ackMode")) {
        client.put_argument(ACK_MODE, call, 0);
    }
    let calls = PollLoop::find(usage, &[]);
    let mut listeners = usage.calls.iter().filter(|call| call.name == LISTENER).peekable();
    client.syntax.use_line = listeners.peek().map(|listener| listener.line);
    let own = listeners.clone().map(|listener| listener.blocks).filter(|blocks| usage.made_in.contains(blocks));
    client.handlers = calls.unseen_handlers();
    client.handling = calls.handling_in(&Vec::from_iter(own));
    if let Some(line) = listeners.find_map(|listener| calls.hand_off_in(listener.blocks)) {
        put_timing(client, Timing::HandedOff, line);
    } else if let Some((timing @ (Timing::Before | Timing::Between), call)) = calls.timing(&["acknowledge"]) {
        // With `AckMode.MANUAL`, an early acknowledgment is safe: Spring commits after the whole poll is processed.
        if client.has_value(ACK_MODE.name, "manual_immediate") {
            put_timing(client, timing, call.line);
        } else if !client.has_value(ACK_MODE.name, "manual") {
            client.put_unknown(COMMIT, "an acknowledgment before processing has finished", call.line);
        }
    }
}
