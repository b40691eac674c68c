//! A validated producer.

mod workload;

use std::collections::BTreeMap;
use std::rc::Rc;

use config::definitions::libraries::{Feature, Library};
use config::definitions::{ConfigRefusal, Dialect, Effective, Warning};
use config::input::{check_label, refused, unknown_client};
use config::view::shared_configs;
use partitioner::Client;
use protocol::error::InputError;
use protocol::ids::Name;
use protocol::snapshot::Pipeline;
use protocol::spec::ProducerSpec;
use protocol::spelling::Spelled;
use protocol::time::Duration;

use super::calls::Calling;
use super::settings::Settings;

pub(crate) use self::workload::remainder;
pub use workload::WorkloadPlan;
pub use workload::{KeySource, Pace, check_total_rate, encode_key, shown};

const METADATA_AGE: &str = "metadata.max.age.ms";
const TRANSACTIONAL_ID: &str = "transactional.id";

/// A validated producer.
#[derive(Clone, Debug)]
pub struct ProducerPlan {
    pub name: Name,
    /// The catalog entry that the spec names.
    pub(crate) client: &'static Client,
    /// The entry whose rules apply once `partitioner` or `partitioner.class` is taken into account.
    pub rules: &'static Client,
    pub(crate) library: &'static Library,
    pub dialect: Dialect,
    pub settings: Settings,
    pub configs: BTreeMap<Name, Name>,
    /// The application that owns it, if it has a consumer.
    pub pipeline: Option<Pipeline>,
    pub(crate) warnings: Vec<Warning>,
    pub workload: Option<Rc<WorkloadPlan>>,
    pub(crate) metadata_age: Duration,
    pub(crate) random_start: Option<u32>,
    /// Its application has transactions switched off.
    skips_transactions: bool,
    /// A framework sends failed records again.
    pub resends: bool,
}

impl ProducerPlan {
    /// Whether its library is built on librdkafka.
    pub fn is_librdkafka(&self) -> bool {
        self.dialect == Dialect::Librdkafka
    }

    /// Validates a producer. `path` is its location in the input.
    pub fn new(spec: &ProducerSpec, path: &str) -> Result<ProducerPlan, InputError> {
        check_label(&spec.name, &format!("{path}.name"))?;
        spec.check_spellings(path)?;
        let client = partitioner::client(&spec.client)
            .ok_or_else(|| unknown_client(&spec.client).at(format!("{path}.client")))?;
        let library = Library::of(client.id);
        let dialect = library.dialect;
        let rejected = |refusal: ConfigRefusal| refused(&refusal, format!("{path}.configs.\"{}\"", refusal.name));
        let Effective { mut configs, ignored: mut warnings } =
            library.effective_producer(&spec.configs).map_err(rejected)?;
        let used = shared_configs(&configs);
        let adjusted = library.check_producer(&configs).map_err(rejected)?;
        configs.extend(adjusted.iter().map(|warning| (warning.name.to_string(), warning.value.clone())));
        warnings.extend(adjusted);
        warnings.extend(lacks_transactions(spec, library));
        let settings = Settings::new(client, dialect, &configs);
        let mut metadata_age = spec.metadata_age.unwrap_or_default();
        // Switching to a library that refreshes more often must not make a scenario invalid.
        let is_of_library = library.producer_defaults.iter().any(|own| own.0 == METADATA_AGE);
        if is_of_library && !configs.contains_key(METADATA_AGE) {
            metadata_age = metadata_age.min(settings.metadata_age_max);
        }
        if metadata_age > settings.metadata_age_max {
            let text = format!(
                "The metadata cannot be older than {}, the interval at which the client refreshes it.",
                settings.metadata_age_max
            );
            return Err(InputError::new("scenario.metadata_age", text).at(format!("{path}.metadata_age")));
        }
        let mut plan = ProducerPlan {
            name: spec.name.as_str().into(),
            client,
            rules: client.with_configs(|name| configs.get(name).map(String::as_str)),
            library,
            dialect,
            // A failed record dooms its transaction, so there is nothing to gain from another attempt.
            resends: resends(spec, dialect, path)? && settings.transactional_id.is_none(),
            skips_transactions: settings.transactional_id.is_none()
                && spec.disabled_configs.contains_key(TRANSACTIONAL_ID),
            settings,
            configs: used,
            pipeline: None,
            warnings,
            workload: None,
            metadata_age,
            random_start: spec.random_start,
        };
        if let Some(workload) = &spec.workload {
            let path = format!("{path}.workload");
            plan.workload = Some(plan.admit(WorkloadPlan::new(workload, &path)?, &path)?);
        }
        Ok(plan)
    }

    /// A workload as this producer runs it, or the reason why it cannot.
    pub fn admit(&self, mut workload: WorkloadPlan, path: &str) -> Result<Rc<WorkloadPlan>, InputError> {
        if self.skips_transactions {
            (workload.records_per_transaction, workload.init_on_fence) = (None, false);
        }
        if workload.records_per_transaction.is_some()
            && let Err(reason) = self.library.require(Feature::Transactions)
        {
            return Err(InputError::new("scenario.workload", reason).at(format!("{path}.records_per_transaction")));
        }
        workload.check_producer(self.settings.transactional_id.is_some(), path)?;
        Ok(Rc::new(workload))
    }

    /// Whether its application leaves this call out, because transactions are switched off.
    pub fn skips(&self, calling: &Calling) -> bool {
        use Calling::{AbortTransaction, BeginTransaction, CommitTransaction, InitTransactions, SendOffsets};
        self.skips_transactions
            && matches!(
                calling,
                InitTransactions | BeginTransaction | CommitTransaction | AbortTransaction | SendOffsets(_)
            )
    }
}

/// Checks the configs that a producer passes to its library, as that library's constructor does.
pub fn check_producer(spec: &ProducerSpec) -> Result<(), ConfigRefusal> {
    Library::of(&spec.client).check_producer(&spec.configs).map(drop)
}

/// Explains why a switch to this library has turned the application's transactions off.
fn lacks_transactions(spec: &ProducerSpec, library: &Library) -> Option<Warning> {
    let value = spec.disabled_configs.get(TRANSACTIONAL_ID)?.clone();
    let reason = library.require(Feature::Transactions).err()?;
    let text = format!("{reason} The producer sends its records without them.");
    Some(Warning { name: TRANSACTIONAL_ID.to_owned(), value, text })
}

fn resends(spec: &ProducerSpec, dialect: Dialect, path: &str) -> Result<bool, InputError> {
    if spec.application.resends() && dialect != Dialect::Java {
        let text = "An application that resends records is simulated only for the Java client.";
        return Err(InputError::new("scenario.config", text).at(format!("{path}.application.resend")));
    }
    Ok(spec.application.resends())
}
