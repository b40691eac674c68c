//! Describes the transaction view for screen readers.

use analysis::transactions::deliveries::Deliveries;
use engine::transaction::TransactionState;
use messages::{tr, trn};

use super::model::Model;
use super::{consumers, fence};

/// Gives the state, followed by a rejected write, or by what the consumers have received.
pub fn describe(model: &Model<'_>) -> String {
    let news = match fence::rejections(model).last() {
        Some(rejection) => {
            let partition = rejection.partition;
            let producer = model.input.subject.label(&rejection.record.producer);
            Some(tr!("{partition} rejected a write from {producer} with {error}.", error = rejection.error.error))
        }
        None => received(model),
    };
    messages::paragraph(&Vec::from_iter([state_sentence(model)].into_iter().chain(news)))
}

fn received(model: &Model<'_>) -> Option<String> {
    let clause = |is_read_committed: bool| {
        let consumers = model.flow.consumers.iter().filter_map(|consumer| consumer.now);
        let members = Vec::from_iter(consumers.filter(|now| now.is_read_committed == is_read_committed));
        let deliveries = Deliveries::new(&model.logs, &members, is_read_committed);
        let level = consumers::level(is_read_committed);
        let has_news = !members.is_empty() && !deliveries.receipts.is_empty();
        has_news.then(|| tr!("{level} has {records}", records = deliveries.received))
    };
    let clauses = Vec::from_iter([true, false].into_iter().filter_map(clause));
    // Translators: {received} is a list of clauses such as "read_committed has 2".
    (!clauses.is_empty()).then(|| tr!("Of the records written, {received}.", received = messages::list(&clauses)))
}

fn markers_due(model: &Model<'_>) -> u64 {
    model.logs.iter().filter(|log| model.marker_due(&log.at).is_some()).count() as u64
}

fn state_sentence(model: &Model<'_>) -> String {
    // If the coordinator has no state, say why.
    let Some(known) = model.log.latest() else {
        let sentence = if model.ids.is_empty() {
            tr!("No producer has a transactional.id, so each record is written separately.")
        } else {
            tr!("The coordinator has no state yet: no call to initTransactions() has succeeded.")
        };
        return sentence.to_owned();
    };

    // Otherwise, describe the transactional ID that changed last.
    let id = &known.transactional_id;
    let epoch = known.epoch.unwrap_or(0);
    match known.state {
        TransactionState::Ongoing => trn!(
            partitions = known.partitions.len(),
            "The transaction of {id} is open in {partitions} partition.",
            "The transaction of {id} is open in {partitions} partitions."
        ),
        TransactionState::PrepareCommit | TransactionState::PrepareAbort => {
            let decision = match known.state {
                TransactionState::PrepareCommit => {
                    tr!("The coordinator has decided to commit the transaction of {id}.")
                }
                _ => tr!("The coordinator has decided to abort the transaction of {id}."),
            };
            let progress = match markers_due(model) {
                0 => tr!("The markers are being replicated.").to_owned(),
                markers => {
                    trn!(markers, "It must still write {markers} marker.", "It must still write {markers} markers.")
                }
            };
            messages::sentences(&decision, &progress)
        }
        TransactionState::CompleteCommit => {
            tr!("The last transaction of {id} was committed. The epoch is {epoch}.")
        }
        TransactionState::CompleteAbort => {
            tr!("The last transaction of {id} was aborted. The epoch is {epoch}.")
        }
        _ => tr!("The transactional ID {id} is at epoch {epoch}, with no open transaction."),
    }
}
