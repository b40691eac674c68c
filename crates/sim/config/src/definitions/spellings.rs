//! The spellings of typed fields, described like configs for the editors and checks that list them among Kafka's.

use protocol::limits::POLL_AHEAD_MAX;
use protocol::spelling::{COMMIT, OFFSET_STORE, OUTPUT_TOPIC, POLL_AHEAD, RESEND, STORAGE, TRANSACTIONAL_ID_PREFIX};

use super::{Definition, Kind, Valid};

/// How a consumer's application commits and polls.
pub const CONSUMER_SPELLINGS: &[Definition] = &[
    text(
        COMMIT,
        Valid::OneOf(&["before", "after"]),
        "Not a Kafka config: the application commits offsets before or after it processes each poll.",
    ),
    text(
        OFFSET_STORE,
        Valid::OneOf(&["off", "after"]),
        "Not a Kafka config: the application stores each offset for auto-commit after it processes the record.",
    ),
    Definition {
        kind: Kind::Int,
        default: "0",
        ..text(
            POLL_AHEAD,
            Valid::Range { min: 0, max: Some(POLL_AHEAD_MAX as i64) },
            "Not a Kafka config: a framework keeps polling until this many records are queued for processing.",
        )
    },
];

/// How a consumer's application writes its output.
pub const PIPELINE_SPELLINGS: &[Definition] = &[
    text(OUTPUT_TOPIC, Valid::NonEmpty, "Not a Kafka config: the application writes each polled record to this topic."),
    text(
        TRANSACTIONAL_ID_PREFIX,
        Valid::NonEmpty,
        "Not a Kafka config: the application uses transactions to write records and commit offsets.",
    ),
];

/// What a producer's application does.
pub const PRODUCER_SPELLINGS: &[Definition] = &[Definition {
    kind: Kind::Boolean,
    default: "false",
    ..text(
        RESEND,
        Valid::Any,
        "Not a Kafka config: a framework resends a failed record, up to the number of times set by retries.",
    )
}];

/// A broker's storage.
pub const BROKER_SPELLINGS: &[Definition] = &[Definition {
    default: "persistent",
    ..text(
        STORAGE,
        Valid::OneOf(&["persistent", "ephemeral"]),
        "Not a Kafka config: a broker with ephemeral storage always restarts with an empty disk.",
    )
}];

const fn text(name: &'static str, valid: Valid, summary: &'static str) -> Definition {
    Definition { name, kind: Kind::String, default: "", valid, summary, is_modelled: true, alias_of: None }
}
