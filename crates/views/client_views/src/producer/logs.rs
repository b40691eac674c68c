//! The topic under the producer. Its lanes are those of every other picture.

use engine::limits::PARTITIONS_MAX;
use messages::{tr, trn};
use moves::actions::{self, Verb};
use parts::Status;
use parts::record::Lettering;
use picture::{Action, Control, ControlKind, Tone};
use viewkit::buttons::is_listed;
use viewkit::logs::{self, Log, RecordIds};
use viewkit::{Countdown, Offers, Press, live};
use world::{Offsets, Wait, World};

use super::model::{Model, SendPhase, SendState};
use crate::idle;

/// From this width on, the stepper names what it counts, and from the next also what it does.
const STEPPER_WORDS_FROM: [f32; 2] = [400.0, 520.0];

/// The model of the lanes, without any client. `None` if the topic does not exist.
pub fn shared_model<'a>(model: &Model<'a>) -> Option<flow::Model<'a>> {
    let layers = flow::Layers { offsets: model.input.subject.shows("offsets"), ..flow::Layers::default() };
    let mut flow = flow::Model::new(&model.input, layers, &[model.source.topic])?;
    flow.keep_readers(&[]);
    flow.producers.clear();
    flow.consumers.clear();
    flow.readers.clear();

    // No lane awaits the newest record before its partition is picked.
    flow.bundles.retain(|bundle| Some(bundle.partition) == model.partition());
    if let SendState::Placed { partition, .. } = model.state {
        flow.attended = Some((model.source.topic, partition));
    }
    Some(flow)
}

pub fn describe(model: &Model<'_>, flow: &flow::Model<'_>, width: f32) -> World {
    let used = idle::unfolded(&model.input, &model.topic);
    let is_folded = |log: &Log<'_>| used.as_ref().is_some_and(|used| !used.contains(&log.number));
    let mut world = flow::describe(flow, &mut RecordIds::default(), &is_folded);
    world.brokers.clear();
    world.tiles.offsets = if flow.layers.offsets { Offsets::WithRoom } else { Offsets::Never };

    // The numbers of keyless records need less room than their words.
    if model.is_keyless() {
        world.tiles.lettering = Lettering::default();
        world.tiles.lettering.include(&format!("#{}", model.source.producer.sent_count), "");
    }
    let has_forms = super::forms::differ(model);
    world.lanes_mut().for_each(|lane| lane.has_note |= has_forms);

    let topic = &mut world.topics[0];
    let (stepper, note) = stepper(model, width).unzip();
    if let Some((frame, note)) = topic.frame.as_mut().zip(note.flatten()) {
        frame.note = Some(Status::new(note, Tone::Dim));
    }
    topic.controls = stepper.into_iter().chain(switcher(model, width)).collect();
    topic.wait = wait(model);
    world
}

/// While the topic has its declared partition count, the stepper recreates it. Otherwise it can only add partitions.
/// One that has no room to say so comes with a note.
fn stepper(model: &Model<'_>, width: f32) -> Option<(Control, Option<&'static str>)> {
    let topic = &model.topic;
    let count = topic.partition_count() as u32;
    let specs = &model.run.scenario.topics;
    let place = specs.iter().position(|spec| spec.name == topic.name);
    let setting = if place == Some(0) { "partitions".to_owned() } else { format!("partitions.{}", topic.name) };
    let planned = place
        .map(|place| &specs[place])
        .and_then(|spec| spec.partitions.or(spec.assignment.as_ref().map(|all| all.len() as u32)));

    let recreates = planned == Some(count) && model.input.subject.may_adjust(&setting);
    let (less, more) = if recreates {
        let set = |count: u32| Action::Set(setting.clone(), count.to_string());
        ((count > 1).then(|| set(count - 1)), (count < PARTITIONS_MAX).then(|| set(count + 1)))
    } else {
        let may_grow = is_listed(model.input.subject, Verb::AddPartition);
        let offers = Offers::of(&model.input, |state| actions::topic(state, topic.name));
        let less = live::remove_partition(&model.input, topic.name, count);
        (less, if may_grow { offers.action(Verb::AddPartition) } else { None })
    };
    less.as_ref().or(more.as_ref())?;

    let [has_noun, has_sentence] = STEPPER_WORDS_FROM.map(|least| width >= least);
    let value = match recreates {
        true if has_sentence => trn!(count, "Recreate with {count} partition", "Recreate with {count} partitions"),
        // Translators: The topic is created again with this many partitions.
        true if has_noun => tr!("Recreate with {count}"),
        false if has_noun => trn!(partitions = count, "{partitions} partition", "{partitions} partitions"),
        _ => count.to_string(),
    };
    let stepper = Control::new("partitions", tr!("Partitions"), ControlKind::Stepper { value, less, more });
    let stepper = if recreates { stepper.recreating() } else { stepper };
    let note = (recreates && !has_noun).then(|| tr!("recreate with" as "between a topic's name and a partition count"));
    Some((stepper.named(Press::growing(topic.name)), note))
}

/// A producer that writes to several topics gets a switch between them.
fn switcher(model: &Model<'_>, width: f32) -> Option<Control> {
    let written = Vec::from_iter(model.source.producer.metadata.keys().map(|topic| &**topic));
    (written.len() > 1).then(|| logs::switcher("topic", &written, model.topic.name, width * 0.4, model.input.subject))
}

/// What the producer waits for: new metadata, or else the end of `linger.ms`.
fn wait(model: &Model<'_>) -> Option<Wait> {
    if !model.input.shows_future {
        return None;
    }
    if let Some(refresh) = model.now.and_then(|now| flow::waits::metadata_refresh(model.run, now, &model.topic)) {
        return Some(refresh.described(&model.input));
    }
    let what = [tr!("linger.ms ends" as "countdown"), tr!("Sent" as "countdown")];
    let batch = model.batch.filter(|_| model.phase == SendPhase::Sent)?;
    Some(Countdown { id: "linger", what: &what, since: batch.opened, until: batch.due? }.on_owner(&model.input))
}
