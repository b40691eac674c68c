//! The summary, the legend and the facts of the replication view.

use picture::{Picture, Swatch, Tone};
use units::{bytes, grouped};

use super::clients::{Card, Link};
use super::election::Election;
use super::model::{Model, Replica};
use super::status::PENDING;
use super::wording::{self, ids, records};

pub fn describe(picture: &mut Picture, model: &Model<'_>, cards: &[Card]) {
    add_legend(picture, model);

    // The facts about each row and each producer are reported even after the topic is deleted.
    let partition = &model.survey.partition;
    picture.fact("partition", partition);
    for replica in &model.replicas {
        let id = replica.id;
        picture.fact(format!("broker.{id}"), id);
        picture.fact(format!("log_end.{id}"), grouped(replica.end()));
        picture.fact(format!("behind.{id}"), grouped(model.behind(replica)));
        picture.fact(format!("size.{id}"), bytes(replica.log.map_or(0, |log| log.size_bytes)));
        picture.fact(format!("diverges.{id}"), replica.diverges.map_or("none".to_owned(), grouped));
    }
    for card in cards {
        if let Some(name) = card.producer() {
            picture.fact(format!("error.{name}"), if let Link::Failed(error) = &card.link { error } else { "none" });
        }
    }
    let Some(state) = model.state else {
        picture.summary = format!("{} and all of its replicas were deleted.", partition.topic);
        return;
    };

    // The other facts describe the partition as a whole.
    let down = model.ids(Replica::is_down);
    let isr = model.ids(|replica| replica.is_in_sync);
    let unreplicated = model.end.saturating_sub(model.high_watermark);
    let throttle = model.replicas.iter().find_map(|replica| model.throttle(replica));
    picture.fact("leader", ids(state.leader.as_slice()));
    picture.fact("leader_epoch", state.leader_epoch);
    picture.fact("election", model.election.map_or("none", Election::id));
    picture.fact("replicas", state.replicas.len());
    picture.fact("in_sync", isr.len());
    picture.fact("min_isr", state.min_isr);
    for (name, brokers) in [("isr", &isr), ("down", &down), ("adding", &state.adding), ("removing", &state.removing)] {
        picture.fact(name, ids(brokers));
    }
    picture.fact("high_watermark", grouped(model.high_watermark));
    picture.fact("log_end", grouped(model.end));
    picture.fact("unreplicated", grouped(unreplicated));
    picture.fact("throttle", throttle.map_or("none".to_owned(), units::byte_rate));
    picture.fact("throttled", if model.has_throttle() { "yes" } else { "no" });
    picture.fact("copied", model.copied_percent().map_or("none".to_owned(), |percent| format!("{percent}%")));

    // The summary names the leader and the ISR, and says what consumers can see.
    let Some(leader) = state.leader else {
        picture.summary = format!("{partition} has no leader, so clients cannot write to it or read from it.");
        return;
    };
    let leads = if model.is_served() { "leads" } else { "is down, but is still the leader of" };
    let enough = if model.has_enough() { String::new() } else { format!(", fewer than the {} needed", state.min_isr) };
    let hidden = match unreplicated {
        0 => "every record is visible".to_owned(),
        count => format!("consumers cannot see {} yet", records(count)),
    };
    picture.summary = format!(
        "Broker {leader} {leads} {partition}, with {} in sync{enough}. The high watermark is {}, so {hidden}.",
        wording::brokers(&isr),
        grouped(model.high_watermark)
    );
}

fn add_legend(picture: &mut Picture, model: &Model<'_>) {
    picture.explain(Swatch::Filled, Tone::Accent, "Replicated");
    let pending = if model.shows("watermark") { "Above the high watermark" } else { "Not replicated yet" };
    picture.explain(Swatch::Hatched, PENDING, pending);
    picture.explain(Swatch::Outline, PENDING, "Not fetched");
    if model.shows_epochs() {
        picture.explain(Swatch::Hatched, Tone::Bad, "Divergent");
    }
    if model.survey.has_single_fetches {
        picture.explain(Swatch::Dot, Tone::Accent, "A follower's own high watermark");
    }
}
