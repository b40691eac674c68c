//! What the descriptions of producers, consumers and their records have in common.

use engine::snapshot::TransactionSnapshot;
use messages::tr;
use parts::Status;
use parts::client::State;
use picture::{ItemId, Tone};
use world::Client;

use crate::model::Model;

/// The id of the avatar that a producer's records come from. That of an application is its consumer's.
pub fn avatar_id(model: &Model<'_>, place: usize) -> String {
    match model.application(place) {
        Some(consumer) => ItemId::consumer(model.consumers[consumer].name).into(),
        None => ItemId::producer(model.producers[place].name).into(),
    }
}

/// The id of the request that ends a transaction.
pub fn request_id(transaction: &TransactionSnapshot) -> String {
    format!("end-request:{}", transaction.transactional_id)
}

/// A client that has not started only reserves its room. A picture of the whole system says that it will come.
pub fn starting_later(model: &Model<'_>, mut client: Client) -> Client {
    if model.layers.all_topics && model.input.shows_future && client.rank.is_some() {
        client.state = Some(State::Absent);
        client.status = Some(Status::new(tr!("Not started yet"), Tone::Dim).or(tr!("Later")));
        client.item = client.item.label(tr!("{name} starts later", name = client.name));
    }
    client
}
