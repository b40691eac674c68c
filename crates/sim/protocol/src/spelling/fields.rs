//! The spelled fields of clients, brokers and the cluster.

use super::{
    COMMIT, Configs, DISABLED_PREFIX, JITTER_MS, LOSS_PERCENT, OFFSET_STORE, OUTPUT_TOPIC, POLL_AHEAD, PRODUCER_PREFIX,
    RESEND, STORAGE, Spelled, TRANSACTIONAL_ID_PREFIX,
};
use crate::decimal::Decimal;
use crate::limits::{JITTER_MAX, LOSS_PER_MILLION_MAX, POLL_AHEAD_MAX};
use crate::scenario::{BrokerSpec, Scenario, Storage};
use crate::spec::{CommitOrder, ConsumerApplication, ConsumerSpec, ProducerApplication, ProducerSpec};
use crate::time::Duration;

/// The decimal places by which microseconds differ from milliseconds.
const JITTER_PLACES: u32 = 3;
/// The decimal places by which millionths differ from percent.
const LOSS_PLACES: u32 = 4;

impl ConsumerApplication {
    fn set_field(&mut self, name: &str, value: &str) -> Result<bool, &'static str> {
        if let Some(config) = name.strip_prefix(PRODUCER_PREFIX) {
            self.producer_configs.insert(config.to_owned(), value.to_owned());
            return Ok(true);
        }
        match (name, value.trim()) {
            (COMMIT, order) => self.commit = Some(CommitOrder::from_text(order).ok_or("\"before\" or \"after\"")?),
            (OFFSET_STORE, "after") => self.store_offsets = Some(true),
            (OFFSET_STORE, "off") => self.store_offsets = Some(false),
            (OFFSET_STORE, _) => return Err("\"after\" or \"off\""),
            (POLL_AHEAD, count) => {
                let count = count.parse().ok().filter(|count| *count <= POLL_AHEAD_MAX);
                self.poll_ahead = Some(count.ok_or("a number of records from 0 to 10000")?);
            }
            (OUTPUT_TOPIC, topic) => self.output_topic = Some(topic.to_owned()),
            (TRANSACTIONAL_ID_PREFIX, prefix) => self.transactional_id_prefix = Some(prefix.to_owned()),
            _ => return Ok(false),
        }
        Ok(true)
    }

    fn spelled_fields(&self) -> Configs {
        let mut fields = prefixed(PRODUCER_PREFIX, self.producer_configs.clone());
        put(&mut fields, COMMIT, self.commit.map(CommitOrder::text));
        put(&mut fields, OFFSET_STORE, self.store_offsets.map(|stores| if stores { "after" } else { "off" }));
        put(&mut fields, POLL_AHEAD, self.poll_ahead);
        put(&mut fields, OUTPUT_TOPIC, self.output_topic.as_deref());
        put(&mut fields, TRANSACTIONAL_ID_PREFIX, self.transactional_id_prefix.as_deref());
        fields
    }
}

impl ProducerApplication {
    fn set_field(&mut self, name: &str, value: &str) -> Result<bool, &'static str> {
        if name != RESEND {
            return Ok(false);
        }
        let resends = value.trim().to_ascii_lowercase().parse();
        self.resend = Some(resends.map_err(|_| "\"true\" or \"false\"")?);
        Ok(true)
    }

    fn spelled_fields(&self) -> Configs {
        let mut fields = Configs::new();
        put(&mut fields, RESEND, self.resend);
        fields
    }
}

macro_rules! spelled_client {
    ($spec:ty) => {
        impl Spelled for $spec {
            fn kafka_configs(&self) -> &Configs {
                &self.configs
            }

            fn kafka_configs_mut(&mut self) -> &mut Configs {
                &mut self.configs
            }

            fn set_field(&mut self, name: &str, value: &str) -> Result<bool, &'static str> {
                let Some(disabled) = name.strip_prefix(DISABLED_PREFIX) else {
                    return self.application.set_field(name, value);
                };
                // A disabled value has no effect, so it may be invalid.
                if self.disabled_application.set_field(disabled, value) != Ok(true) {
                    self.disabled_configs.insert(disabled.to_owned(), value.to_owned());
                }
                Ok(true)
            }

            fn clear_fields(&mut self) {
                self.application = Default::default();
                self.disabled_application = Default::default();
                self.disabled_configs.clear();
            }

            fn spelled_fields(&self) -> Configs {
                let mut disabled = self.disabled_application.spelled_fields();
                disabled.extend(self.disabled_configs.clone());
                let mut fields = self.application.spelled_fields();
                fields.extend(prefixed(DISABLED_PREFIX, disabled));
                fields
            }
        }
    };
}

spelled_client!(ConsumerSpec);
spelled_client!(ProducerSpec);

impl Spelled for BrokerSpec {
    fn kafka_configs(&self) -> &Configs {
        &self.configs
    }

    fn kafka_configs_mut(&mut self) -> &mut Configs {
        &mut self.configs
    }

    fn set_field(&mut self, name: &str, value: &str) -> Result<bool, &'static str> {
        if name != STORAGE {
            return Ok(false);
        }
        self.storage = Some(storage(value)?);
        Ok(true)
    }

    fn clear_fields(&mut self) {
        self.storage = None;
    }

    fn spelled_fields(&self) -> Configs {
        let mut fields = Configs::new();
        put(&mut fields, STORAGE, self.storage.map(Storage::text));
        fields
    }
}

/// A scenario stands for its cluster, whose configs also spell the fields of the network.
impl Spelled for Scenario {
    fn kafka_configs(&self) -> &Configs {
        &self.cluster.configs
    }

    fn kafka_configs_mut(&mut self) -> &mut Configs {
        &mut self.cluster.configs
    }

    fn set_field(&mut self, name: &str, value: &str) -> Result<bool, &'static str> {
        match name {
            STORAGE => self.cluster.storage = Some(storage(value)?),
            JITTER_MS => {
                let micros = scaled(value, JITTER_PLACES, JITTER_MAX.0).ok_or("a number from 0 to 60000")?;
                self.network.jitter = Some(Duration(micros));
            }
            LOSS_PERCENT => {
                let loss = scaled(value, LOSS_PLACES, LOSS_PER_MILLION_MAX.into()).ok_or("a number from 0 to 50")?;
                self.network.loss_per_million = Some(loss as u32);
            }
            _ => return Ok(false),
        }
        Ok(true)
    }

    fn clear_fields(&mut self) {
        self.cluster.storage = None;
        self.network.jitter = None;
        self.network.loss_per_million = None;
    }

    fn spelled_fields(&self) -> Configs {
        let mut fields = Configs::new();
        put(&mut fields, STORAGE, self.cluster.storage.map(Storage::text));
        put(&mut fields, JITTER_MS, self.network.jitter.and_then(|jitter| unscaled(jitter.0, JITTER_PLACES)));
        put(&mut fields, LOSS_PERCENT, self.network.loss_per_million.and_then(|it| unscaled(it.into(), LOSS_PLACES)));
        fields
    }
}

fn storage(value: &str) -> Result<Storage, &'static str> {
    Storage::from_text(value.trim()).ok_or("\"persistent\" or \"ephemeral\"")
}

/// A decimal with its point moved `places` to the right, if that is at most `max`. The fraction is dropped.
fn scaled(text: &str, places: u32, max: u64) -> Option<u64> {
    let billionths = Decimal::parse(text.trim())?.billionths()?;
    let unit = 10_u64.pow(9 - places);
    (billionths <= max * unit).then_some(billionths / unit)
}

/// The reverse of [`scaled`].
fn unscaled(number: u64, places: u32) -> Option<String> {
    Decimal::parse(&format!("{number}e-{places}")).map(Decimal::shortest)
}

fn put(fields: &mut Configs, name: &str, value: Option<impl ToString>) {
    fields.extend(value.map(|value| (name.to_owned(), value.to_string())));
}

fn prefixed(prefix: &str, configs: Configs) -> Configs {
    let mut all = Configs::new();
    all.extend(configs.into_iter().map(|(name, value)| (format!("{prefix}{name}"), value)));
    all
}
