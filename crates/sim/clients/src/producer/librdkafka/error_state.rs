//! The errors that outlast the call or the response that raised them.

use protocol::error::{ErrorFlags, KafkaError};
use runtime::outbox::Outbox;

#[derive(Clone, Debug, Default)]
pub(super) struct ErrorState {
    fatal: Option<KafkaError>,
    /// An error requires the queues to be purged.
    pub purge_wanted: bool,
    /// The error of the last transactional call that had no command.
    pub thrown: Option<KafkaError>,
}

impl ErrorState {
    /// Once this is set, the producer is unusable.
    pub fn fatal(&self) -> Option<&KafkaError> {
        self.fatal.as_ref()
    }

    /// Returns the error with its flag. Only the first one is kept, and purges the queues.
    pub fn set_fatal(&mut self, error: KafkaError) -> KafkaError {
        let error = error.flagged(ErrorFlags { is_fatal: true, ..ErrorFlags::default() });
        if self.fatal.is_none() {
            self.purge_wanted = true;
            self.fatal = Some(error.clone());
        }
        error
    }

    /// Returns the result of a transactional call to the application.
    pub fn end_command(&mut self, command: Option<u64>, error: Option<KafkaError>, outbox: &mut Outbox) {
        let Some(command) = command else {
            self.thrown = error;
            return;
        };
        match error {
            None => outbox.finish(command, Ok(None)),
            Some(error) => outbox.throw(command, error),
        }
    }
}
