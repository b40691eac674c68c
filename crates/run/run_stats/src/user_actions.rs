//! The user's latest commands, with the partitions that they turned out to affect.

use std::rc::Rc;

use engine::command::SCRIPT_FROM;
use engine::event::{Name, TopicPartition};
use engine::transaction::{TransactionEvent, TransactionState};
use engine::{Command, EventKind};

/// The commands that are kept.
const ACTIONS_MAX: usize = 32;
/// The partitions that are kept for each.
const PARTITIONS_MAX: usize = 16;

/// A command that is not from the scenario's script.
#[derive(Clone, Debug, PartialEq)]
pub struct UserAction {
    number: u64,
    pub command: Rc<Command>,
    /// The partition of a sent record, those of an ended transaction, or those that were added to a topic.
    pub partitions: Vec<TopicPartition>,
    pub is_pending: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct UserActions {
    /// Oldest first.
    pub latest: Rc<Vec<UserAction>>,
    /// The producer id of each producer, by which a coordinator's events refer to it.
    producer_ids: Rc<Vec<(Name, u64)>>,
}

impl UserActions {
    pub fn note(&mut self, event: &EventKind) {
        match event {
            EventKind::CommandApplied { number, command } if *number < SCRIPT_FROM => {
                let (latest, command) = (Rc::make_mut(&mut self.latest), Rc::clone(command));
                if latest.len() == ACTIONS_MAX {
                    latest.remove(0);
                }
                latest.push(UserAction { number: *number, command, partitions: Vec::new(), is_pending: true });
            }
            EventKind::CommandFinished { outcome } => {
                if let Some(action) = self.pending(&|it| it.number == outcome.command) {
                    action.is_pending = false;
                }
            }
            EventKind::PartitionsCreated { topic, before, after } => {
                let grows_it = |it: &UserAction| matches!(&*it.command, Command::CreatePartitions { topic: own, .. } if **own == **topic);
                if let Some(action) = self.pending(&grows_it) {
                    let added =
                        (*before..*after).map(|partition| TopicPartition { topic: Rc::clone(topic), partition });
                    action.partitions = added.take(PARTITIONS_MAX).collect();
                }
            }
            EventKind::Transaction(TransactionEvent::ProducerIdAssigned { producer, producer_id, .. }) => {
                let ids = Rc::make_mut(&mut self.producer_ids);
                ids.retain(|(name, id)| name != producer && id != producer_id);
                ids.push((Rc::clone(producer), *producer_id));
            }
            EventKind::Transaction(TransactionEvent::TransactionStateLogged {
                state: TransactionState::PrepareCommit | TransactionState::PrepareAbort,
                producer_id,
                partitions,
                ..
            }) => self.note_end(*producer_id, partitions),
            _ => {}
        }
    }

    /// Notes the partition of the record that the command with this number sent.
    pub fn note_send(&mut self, number: u64, partition: &TopicPartition) {
        if let Some(action) = self.pending(&|it| it.number == number) {
            action.partitions.push(partition.clone());
        }
    }

    fn note_end(&mut self, producer_id: u64, partitions: &[TopicPartition]) {
        let Some((name, _)) = self.producer_ids.iter().find(|(_, id)| *id == producer_id).cloned() else { return };
        let ends_it = |action: &UserAction| match &*action.command {
            Command::CommitTransaction { producer, .. } | Command::AbortTransaction { producer, .. } => {
                **producer == *name
            }
            _ => false,
        };
        if let Some(action) = self.pending(&ends_it) {
            action.partitions = partitions[..partitions.len().min(PARTITIONS_MAX)].to_vec();
        }
    }

    /// The oldest unfinished action that passes a test.
    fn pending(&mut self, test: &dyn Fn(&UserAction) -> bool) -> Option<&mut UserAction> {
        let index = self.latest.iter().position(|action| action.is_pending && test(action))?;
        Some(&mut Rc::make_mut(&mut self.latest)[index])
    }
}
