//! A producer's settings, resolved from its library's defaults and the configs that were given.
//!
//! The `config` crate has already validated the values.

use std::collections::BTreeMap;

use config::definitions::Dialect;
use config::definitions::libraries::{Delivery, Library};
use partitioner::{Client, KeylessSettings};
use protocol::event::Codec;
use protocol::ids::Name;
use protocol::message::Acks;
use protocol::time::Duration;

use crate::backoff::{Backoff, SHORTEST_PAUSE};

#[derive(Clone, Debug, PartialEq)]
pub struct Settings {
    pub batch_size: u32,
    pub batch_records_max: u32,
    pub linger: Duration,
    pub sticky_linger: Option<Duration>,
    pub metadata_age_max: Duration,
    /// `metadata.max.idle.ms`
    pub metadata_idle_max: Duration,
    pub block_max: Duration,
    pub buffer_memory: u64,
    pub codec: Codec,
    /// Clients up to 2.5 use a different exception for an exhausted pool.
    pub has_old_pool: bool,
    /// `partitioner.availability.timeout.ms`, if it is set.
    pub availability: Option<Duration>,
    pub delivery_timeout: Duration,
    pub request_timeout: Duration,
    /// How long the client waits for a response before it disconnects: `request.timeout.ms` in Java,
    /// `socket.timeout.ms` in librdkafka.
    pub answer_timeout: Duration,
    pub retries: u32,
    /// As configured, so they may be 0. Clients use [`Settings::retry_backoff`] and [`Settings::reconnect_backoff`].
    backoff: Duration,
    backoff_max: Duration,
    reconnect_backoff: Duration,
    reconnect_backoff_max: Duration,
    pub request_size_max: u32,
    pub in_flight_max: u32,
    /// Whether a partition has at most one batch in flight.
    pub(crate) mutes_partitions: bool,
    /// Whether its Metadata requests ask the broker to create missing topics.
    pub(crate) creates_topics: bool,
    pub acks: Acks,
    pub is_idempotent: bool,
    pub transactional_id: Option<Name>,
    pub transaction_timeout: Duration,
    /// `transaction.two.phase.commit.enable`
    pub is_two_phase: bool,
    pub ignore_keys: bool,
    pub adaptive: bool,
}

impl Settings {
    /// Applies validated configs to the library's defaults.
    pub fn new(client: &Client, dialect: Dialect, configs: &BTreeMap<String, String>) -> Settings {
        let library = Library::of(client.id);
        let mut settings = Settings::defaults(library, library.delivery(configs));
        settings.has_old_pool = client.id.starts_with("java-2.4");
        for (name, value) in library.producer_defaults {
            settings.set(name, value);
        }
        for (name, value) in configs {
            settings.set(name, value);
        }
        settings.creates_topics = library.creates_topics(configs);
        if library.has_fixed_backoff && !configs.contains_key("retry.backoff.max.ms") {
            settings.backoff_max = settings.backoff;
        }
        if dialect != Dialect::Librdkafka {
            // `InFlightRequests.hasExpiredRequest` requires more than the timeout, so a response at the deadline still
            // counts.
            settings.answer_timeout = Duration(settings.request_timeout.0 + 1_000);
        }
        if dialect == Dialect::Java && !configs.contains_key("delivery.timeout.ms") {
            // KafkaProducer.configureDeliveryTimeout raises the default instead of failing.
            let least = Duration(settings.linger.0 + settings.request_timeout.0);
            settings.delivery_timeout = settings.delivery_timeout.max(least);
        }
        settings
    }

    /// The defaults of a dialect, around the values that the table of libraries has resolved.
    fn defaults(library: &Library, delivery: Delivery) -> Settings {
        let java = Settings {
            batch_size: 16_384,
            batch_records_max: u32::MAX,
            linger: Duration::from_millis(5),
            sticky_linger: None,
            metadata_age_max: Duration::from_secs(300),
            metadata_idle_max: Duration::from_secs(300),
            block_max: Duration::from_secs(60),
            buffer_memory: 33_554_432,
            codec: Codec::None,
            has_old_pool: false,
            availability: None,
            delivery_timeout: Duration::from_secs(120),
            request_timeout: Duration::from_secs(30),
            answer_timeout: Duration::from_secs(30),
            retries: delivery.retries,
            backoff: Duration::from_millis(100),
            backoff_max: Duration::from_secs(1),
            reconnect_backoff: Duration::from_millis(50),
            reconnect_backoff_max: Duration::from_secs(1),
            request_size_max: 1_048_576,
            in_flight_max: delivery.in_flight,
            mutes_partitions: library.mutes_partitions || delivery.in_flight == 1,
            creates_topics: library.producer_creates_topics,
            is_idempotent: delivery.is_idempotent,
            transactional_id: None,
            transaction_timeout: Duration::from_secs(60),
            is_two_phase: false,
            acks: delivery.acks,
            ignore_keys: false,
            adaptive: true,
        };
        match library.dialect {
            Dialect::Java => java,
            Dialect::Librdkafka => Settings {
                batch_size: 1_000_000,
                batch_records_max: 10_000,
                delivery_timeout: Duration::from_secs(300),
                answer_timeout: Duration::from_secs(60),
                reconnect_backoff: Duration::from_millis(100),
                reconnect_backoff_max: Duration::from_secs(10),
                ..java
            },
            Dialect::Other => Settings { linger: Duration::ZERO, ..java },
        }
    }

    fn set(&mut self, name: &str, value: &str) {
        let number = || value.trim().parse::<u64>().ok();
        let capped = || number().map(|number| number.min(u64::from(u32::MAX)) as u32);
        let millis = || number().map(Duration::from_millis);
        let flag = || value.trim().eq_ignore_ascii_case("true");
        match name {
            "batch.size" => assign(&mut self.batch_size, capped().map(|size| size.max(1))),
            "batch.num.messages" => assign(&mut self.batch_records_max, capped().map(|count| count.max(1))),
            "linger.ms" | "queue.buffering.max.ms" => assign(&mut self.linger, decimal_millis(value)),
            "sticky.partitioning.linger.ms" => self.sticky_linger = millis().or(self.sticky_linger),
            "metadata.max.age.ms" | "topic.metadata.refresh.interval.ms" => {
                assign(&mut self.metadata_age_max, millis())
            }
            "compression.type" | "compression.codec" => self.codec = Codec::of(value.trim()),
            "buffer.memory" => assign(&mut self.buffer_memory, number()),
            "metadata.max.idle.ms" => assign(&mut self.metadata_idle_max, millis()),
            "partitioner.availability.timeout.ms" => {
                self.availability = millis().filter(|timeout| *timeout > Duration::ZERO);
            }
            "max.block.ms" => assign(&mut self.block_max, millis()),
            "delivery.timeout.ms" | "message.timeout.ms" => assign(&mut self.delivery_timeout, millis()),
            "request.timeout.ms" => assign(&mut self.request_timeout, millis()),
            "socket.timeout.ms" => assign(&mut self.answer_timeout, millis()),
            "retry.backoff.ms" => assign(&mut self.backoff, millis()),
            "retry.backoff.max.ms" => assign(&mut self.backoff_max, millis()),
            "reconnect.backoff.ms" => assign(&mut self.reconnect_backoff, millis()),
            "reconnect.backoff.max.ms" => assign(&mut self.reconnect_backoff_max, millis()),
            "max.request.size" | "message.max.bytes" => assign(&mut self.request_size_max, capped()),
            "transactional.id" => self.transactional_id = Some(value.into()),
            "transaction.timeout.ms" => assign(&mut self.transaction_timeout, millis()),
            "transaction.two.phase.commit.enable" => self.is_two_phase = flag(),
            "partitioner.ignore.keys" => self.ignore_keys = flag(),
            "partitioner.adaptive.partitioning.enable" => self.adaptive = flag(),
            _ => {}
        }
    }

    /// `retry.backoff.ms` and `retry.backoff.max.ms`.
    pub fn retry_backoff(&self) -> Backoff {
        Backoff::limited(self.backoff, self.backoff_max)
    }

    /// `retry.backoff.ms` alone. librdkafka applies the limit only after it has added the jitter.
    pub(crate) fn unlimited_backoff(&self) -> Duration {
        self.backoff.max(SHORTEST_PAUSE)
    }

    /// `reconnect.backoff.ms` and `reconnect.backoff.max.ms`.
    pub fn reconnect_backoff(&self) -> Backoff {
        Backoff::new(self.reconnect_backoff, self.reconnect_backoff_max)
    }

    /// The configs for partitioning records without a key.
    pub fn keyless(&self) -> KeylessSettings {
        KeylessSettings {
            batch_size: self.batch_size,
            adaptive: self.adaptive,
            linger_us: self.linger.0,
            sticky_linger_us: self.sticky_linger.map(|linger| linger.0),
            metadata_refresh_us: self.metadata_age_max.0,
            ..KeylessSettings::default()
        }
    }
}

fn assign<T>(target: &mut T, value: Option<T>) {
    if let Some(value) = value {
        *target = value;
    }
}

/// librdkafka's linger may have decimals ("0.5").
fn decimal_millis(text: &str) -> Option<Duration> {
    let (whole, decimals) = text.trim().split_once('.').unwrap_or((text.trim(), ""));
    let whole: u64 = whole.parse().ok()?;
    let micros: u64 = format!("{decimals:0<3.3}").parse().ok()?;
    Some(Duration(whole.saturating_mul(1_000).saturating_add(micros)))
}
