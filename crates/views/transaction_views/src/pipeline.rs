//! The `pipeline` view: is each input processed exactly once?
//!
//! Records pass from the input logs through an application into its output topic. An application is the consumers of a
//! group that have `app.output.topic` or `copy_to`. The focus may name its group, an instance, a topic or a partition.
//! Compared runs are stacked. A figure is a `sheet`, which follows the records on to other applications and consumers.
//!
//! Layer: `epochs`, the transactional id and producer epoch of each instance. A lesson can also name `code`,
//! `delivered` and `effects`, which are names too.
//!
//! Names: `input`, `output`, `app`, `topic:T`, `partition:T-N`, `consumer:NAME`, `record:T-N@OFFSET`, `key:K`,
//! `repeated` (an input that was processed again, and its outputs), `duplicate`, `aborted`, `marker:COMMIT`,
//! `marker:ABORT`, `committed`, `uncommitted`, `resumed`, `commit` (the arrow), `crash`, `countdown` and `outcome`.
//!
//! Facts: `transactions` (`off` or `on`), `committed` (summed over the input partitions), `uncommitted` (inputs whose
//! output is written and whose offset is not committed) and `duplicates`. Those of the second and third run start with
//! `run2.` and `run3.`. The layer `effects` adds `attempts`, the most outputs written for one input, and
//! `attempts_committed`, the same among the inputs whose transaction has committed.

mod application;
mod beats;
mod cells;
mod commit;
mod comparison;
mod effects;
mod instances;
mod lanes;
mod layout;
mod model;
mod sheet;
mod steps;
mod summary;
mod waits;

use picture::{Action, ButtonStyle, Control, ControlKind, Picture, Segment};
use viewkit::{Definition, Input, Outcome, Press, header, switches};

use application::Application;
use layout::Layout;
use model::Model;

pub const LAYERS: &[&str] = &["epochs"];
pub const LESSON_LAYERS: &[&str] = &[crate::code::LAYER, effects::DELIVERED, effects::EFFECTS];

pub const DEFINITION: Definition =
    Definition { keeps: beats::keeps, beats: beats::beats, has_clock: false, draw, measure: None };

fn draw(input: &Input<'_>) -> Picture {
    comparison::stacked(input).unwrap_or_else(|| comparison::unstacked(input))
}

fn single(input: &Input<'_>) -> Picture {
    let all = Application::all(input.run());
    let Some(application) = Application::focused(&all, input.subject) else { return application::missing(input) };
    let model = Model::new(input, application);
    let values = [("off", "Off"), ("on", "On")];
    let transactions = switches::choice(input, "transactions", "Transactions", &values, application.transactions());
    let switches = transactions.filter(|_| !application.is_copier).into_iter().chain(chooser(&all, application));
    let layers = if application.is_copier { &[] } else { LAYERS };
    header::above(input, switches.collect(), layers, &|input| crate::code::beside(input, &|input| body(input, &model)))
}

/// A menu of the applications, if there are several.
fn chooser(all: &[Application], shown: &Application) -> Option<Control> {
    let entry = |other: &Application| {
        let instance = &other.instances[0].name;
        let topics = format!("{} to {}", units::list(&other.inputs), other.output);
        let name = Press::FOCUS.with(instance, &topics);
        Segment::new(topics, Action::Focus(instance.clone())).named(name).chosen(std::ptr::eq(other, shown))
    };
    let kind = ControlKind::Menu(all.iter().map(entry).collect(), ButtonStyle::default());
    (all.len() > 1).then(|| Control::new("application", "Application", kind).named(Press::APPLICATION_MENU))
}

fn body(input: &Input<'_>, model: &Model<'_>) -> (Picture, Outcome) {
    let mut picture = Picture::new(input.size);
    if !sheet::draw(&mut picture, input, model.application) {
        fill(&mut picture, input, model);
    }
    let outcome = summary::outcome(model);
    summary::describe(&mut picture, model, &outcome);
    (picture, outcome)
}

/// Draws one application at any size.
fn fill(picture: &mut Picture, input: &Input<'_>, model: &Model<'_>) {
    let (rows, size) = effects::place(input);
    let layout = Layout::new(size, model);
    let lanes = lanes::draw(picture, model, &layout, None);
    commit::draw(picture, model, &layout, &lanes);
    let cards = instances::draw(picture, model, &layout);
    cells::draw(picture, model, &layout, &lanes, &cards);
    rows.into_iter().for_each(|(layer, area)| effects::draw(picture, model, layer, area));
}
