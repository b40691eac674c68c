//! Lays out the rows at the bottom of the topic view: the read order of the selected key, and the brokers.

use engine::Snapshot;
use engine::snapshot::BrokerState;
use picture::{Area, ItemId};
use viewkit::gap;

use super::Layout;
use super::logs::Logs;
use crate::topic::model::Model;
use crate::topic::racks::Racks;
use crate::topic::{brokers, follow, followers};

/// The minimum height of the broker row, including its gap.
pub const BROKERS: f32 = 36.0;
/// The minimum height of the logs, even if the broker row is required.
const LOGS_MIN: f32 = 70.0;
/// The read order of the selected key is shown only if at least this height remains for the logs.
const FOLLOWED_LOGS_MIN: f32 = 120.0;

/// Below this picture height, the rows have their lowest form.
const ROOMY: f32 = 400.0;

/// The height of the rows that list the selected key's records, with the gap above them.
pub fn arrivals_height(model: &Model<'_>) -> f32 {
    follow::rows_height(model, model.input.size.height >= ROOMY).map_or(0.0, |rows| rows + gap::LARGE)
}

/// The height of each row with the gap above it, or 0 for a row that is left out.
pub struct Footer {
    arrivals: f32,
    brokers: f32,
    broker_key: f32,
}

impl Footer {
    /// Chooses which footer rows to show. The rows and the logs must fit in the height `room`.
    pub fn new(model: &Model<'_>, logs: &Logs<'_, '_>, room: f32) -> Footer {
        let least = logs.least_height();
        let is_roomy = model.input.size.height >= ROOMY;
        let kept = if model.topics.len() > 1 { least } else { least.min(FOLLOWED_LOGS_MIN) };
        let wanted = arrivals_height(model);
        let arrivals = if room - wanted >= kept { wanted } else { 0.0 };

        let room = room - arrivals;
        // If the logs barely fit or already overflow, hide one more log to make space for the brokers. Do this only if
        // there are no consumers.
        let can_spare = |height: f32| {
            room - height >= logs.legible_height() || (room - BROKERS / 2.0 < least && model.readers.is_empty())
        };

        // The broker row grows if the logs can spare the height. Racks need even more.
        let two_lines = brokers::TWO_LINES + gap::LARGE;
        let has_coordinators = !model.run.last.groups.is_empty() || !model.run.last.transactions.is_empty();
        let wants_two_lines = model.layers.whole_system && (has_coordinators || model.may_command());
        let may_grow = is_roomy && !model.is_compact();
        let with_lists = followers::CARD_HEIGHT + gap::LARGE;
        let is_wide = model.input.size.width >= followers::CARD_WIDTH_MIN * model.run.last.brokers.len() as f32;
        let row = if model.layers.followers && is_wide && can_spare(with_lists) {
            with_lists
        } else if may_grow && wants_two_lines && !model.input.size.is_narrow() && can_spare(two_lines) {
            two_lines
        } else if may_grow && can_spare(44.0) {
            44.0
        } else {
            BROKERS
        };
        let racks = Racks::new(&model.input).map(|racks| racks.height() + gap::LARGE);
        let height = racks.filter(|height| room - height >= least).unwrap_or(row);

        // The overview always shows the brokers. The topic view shows them only if they matter and fit.
        let is_drawn = model.layers.whole_system
            || (room - height >= least.min(LOGS_MIN) && (are_needed(model) || (matter(model) && can_spare(row))));
        let has_key = is_drawn && model.has_small_cards() && model.layers.replicas && can_spare(height + 22.0);
        Footer { arrivals, brokers: if is_drawn { height } else { 0.0 }, broker_key: if has_key { 22.0 } else { 0.0 } }
    }

    pub fn height(&self) -> f32 {
        self.arrivals + self.brokers + self.broker_key
    }

    /// Places the rows below `top`. If the user can add clients, the rows are fixed to the bottom of the page instead.
    pub fn place(&self, layout: &mut Layout<'_>, model: &Model<'_>, page: Area, top: f32) {
        let mut bottom = if model.has_controls() { page.bottom() - self.height() } else { top };
        [layout.arrivals, layout.brokers, layout.broker_key] =
            [self.arrivals, self.brokers, self.broker_key].map(|height| {
                let row = Area { y: bottom + gap::LARGE, height: height - gap::LARGE, ..page };
                bottom += height;
                (height > 0.0).then_some(row)
            });
        layout.bottom = top + self.height();
    }
}

fn is_about_clients(model: &Model<'_>) -> bool {
    model.producers.iter().any(|producer| model.is_focused(producer.name))
        || model.consumers.iter().any(|consumer| model.is_focused(consumer.name))
        || model.readers.iter().any(|reader| model.is_focused(reader.name))
        || model.is_scaled
        || model.followed.is_some()
}

/// Whether to show the brokers even if that hides some logs, for example because one is selected or named in the text.
fn are_needed(model: &Model<'_>) -> bool {
    let subject = model.input.subject;
    let is_broker = |name: &String| matches!(name.parse(), Ok(ItemId::Broker(_) | ItemId::BrokerPart(..)));
    let has_all_controls = subject.adjustable.is_none() && model.may_command();
    subject.selection.iter().chain(&subject.named).any(is_broker)
        || (has_all_controls && model.topics.len() == 1 && !is_about_clients(model))
}

/// Whether to show the brokers if there is enough space, for example because a broker is down.
fn matter(model: &Model<'_>) -> bool {
    let run = model.run;
    let has_broker_down = |snapshot: &Snapshot| snapshot.brokers.iter().any(|it| it.state != BrokerState::Running);
    let is_of_interest = if model.has_small_cards() {
        model.layers.replicas && (model.layers.contents || !is_about_clients(model))
    } else {
        run.snapshot.brokers.len() > 1 && !is_about_clients(model)
    };
    is_of_interest || has_broker_down(run.snapshot) || (model.input.shows_future && has_broker_down(run.last))
}
