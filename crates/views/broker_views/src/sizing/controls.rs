//! The steppers for the partition count and the rates, and the header's switches.

use analysis::sizing::{GROWTH_MAX, RATE_MAX};
use engine::limits::PARTITIONS_MAX;
use moves::variation;
use picture::{Action, Area, ButtonStyle, ButtonVariant, Control, ControlKind, Item, ItemId, Picture, Tone};
use viewkit::{Find, Font, Input, Press, buttons, click, font_size, gap, live, logs, switches};

use analysis::sizing::Sizing;

/// The values that a stepper takes in each power of ten, in tenths.
const ROUND: [u64; 10] = [10, 12, 15, 20, 25, 30, 40, 50, 60, 80];
/// Up to this many partitions, a step is one partition.
const SINGLE_STEPS_MAX: u64 = 60;
/// Holds the widest count, so that the buttons stay under the pointer.
const COUNT_WIDTH: f32 = 120.0;

fn round_numbers() -> impl DoubleEndedIterator<Item = u64> {
    (0..=RATE_MAX.ilog10()).flat_map(|power| ROUND.map(|tenths| tenths * 10_u64.pow(power) / 10))
}

fn below(value: u64) -> Option<u64> {
    round_numbers().rfind(|round| *round < value)
}

fn above(value: u64, max: u64) -> Option<u64> {
    round_numbers().find(|round| *round > value).filter(|round| *round <= max)
}

pub fn switches(input: &Input<'_>, model: &Sizing<'_>) -> Vec<Control> {
    let topics = model.run.snapshot.user_topics();
    let names: Vec<&str> = topics.map(|topic| &*topic.name).collect();
    let chooser = (names.len() > 1)
        .then(|| logs::switcher("topic", &names, &model.topic.name, input.size.width * 0.3, input.subject));
    let growth = switches::count(input, "sizing.growth", "Growth factor", model.growth as u32, GROWTH_MAX as u32);
    let setting = "sizing.second";
    let label = "Second group";
    let is_on = model.sides.len() > 2;
    let action = Action::Set(setting.to_owned(), if is_on { 0 } else { model.sides[1].rate.bytes }.to_string());
    let kind = ControlKind::Button(action, ButtonStyle::text(label, ButtonVariant::Toggle(is_on)));
    let second = input.subject.may_adjust(setting).then(|| Control::new("second-group", label, kind));
    [chooser, growth, second].into_iter().flatten().collect()
}

/// `None` if the subject does not allow the setting.
pub fn rate(input: &Input<'_>, id: &str, label: &str, rate: u64) -> Option<Control> {
    let setting = format!("sizing.{id}");
    let set = |rate: u64| Action::Set(setting.clone(), rate.to_string());
    let less = below(rate).map(set);
    let more = above(rate, RATE_MAX).map(set);
    let kind = ControlKind::Stepper { value: units::byte_rate(rate), less, more };
    input.subject.may_adjust(&setting).then(|| Control::new(setting, label, kind))
}

/// The topic's name and partition count, with the controls that change it.
pub fn draw_topic(picture: &mut Picture, input: &Input<'_>, model: &Sizing<'_>, mut line: Area) {
    let name = &*model.topic.name;
    let count = units::count(model.partitions(), "partition");
    let controls = partitions(input, model);
    let size = if input.size.is_narrow() { font_size::SMALL } else { font_size::HEADING };
    let recreates = controls.iter().any(|control| control.recreates_topic);

    // The controls are placed from right to left, and the text gets the remaining width.
    for control in controls.into_iter().rev() {
        let is_stepper = matches!(control.kind, ControlKind::Stepper { .. });
        let area;
        (area, line) =
            line.split_right(control.natural_width().max(if is_stepper { COUNT_WIDTH } else { 0.0 }), gap::SMALL);
        picture.controls.insert(0, control.at(area));
    }

    // The longest wording also mentions hidden groups, and that a new count recreates the topic.
    let mut wordings = vec![format!("{name} has {count}"), count, "Partitions".to_owned()];
    if model.hidden_groups > 0 {
        let hidden = units::count(model.hidden_groups, "faster group");
        wordings.insert(0, format!("{}; {hidden} not shown", wordings[0]));
    }
    if recreates {
        wordings.insert(0, format!("{}. Recreate it with:", wordings[0]));
    }
    let words = picture::font::first_that_fits(&wordings, size, picture::Face::Bold, line.width);
    let id = ItemId::topic(name).to_string();
    let item = Item::new(&id).with(Font::bold(size).text(line.at(0.0, 0.5), words));
    picture.add(item.named(id, Tone::Ink).label(&wordings[0]).cause());
}

/// A topic of the scenario is replayed with another count. One that commands have created or grown can only grow.
fn partitions(input: &Input<'_>, model: &Sizing<'_>) -> Vec<Control> {
    let name = &*model.topic.name;
    let count = model.partitions();
    let scenario = model.run.scenario;
    let is_first = scenario.topics.first().is_some_and(|topic| topic.name == name);
    let setting = if is_first { "partitions".to_owned() } else { format!("partitions.{name}") };

    // Small counts change by one partition, and larger counts move to the next round number.
    let less = if count <= SINGLE_STEPS_MAX { (count > 1).then(|| count - 1) } else { below(count) };
    let more = if count < SINGLE_STEPS_MAX { Some(count + 1) } else { above(count, PARTITIONS_MAX.into()) };
    let stepper = |less, more| {
        Control::new("partitions", "Partitions", ControlKind::Stepper { value: units::grouped(count), less, more })
    };

    // A live setting changes the running topic.
    if let Some(setting) = live::offered(input, "partitions", &ItemId::topic(name)) {
        let set = |count: u64| Action::Set(setting.clone(), count.to_string());
        let stepper = stepper(less.map(set), more.map(set));
        return vec![Control::new("count", "Count", ControlKind::Field { setting, prefix: String::new() }), stepper];
    }

    // While the topic has the scenario's count, the controls change the scenario.
    if variation::current(scenario, &setting) == Some(count.to_string()) {
        if !input.subject.may_adjust(&setting) {
            return Vec::new();
        }
        let set = |count: u64| Action::Set(setting.clone(), count.to_string());
        let stepper = stepper(less.map(set), more.map(set)).recreating();
        return vec![Control::new("count", "Count", ControlKind::Field { setting, prefix: String::new() }), stepper];
    }

    // Otherwise they add partitions to the running topic, because Kafka cannot remove any.
    let grow = |count: u64| {
        let topic = name.to_owned();
        let partitions = count as i32;
        click::run(&[engine::Command::CreatePartitions { topic, partitions, assignment: None }])
    };
    Vec::from_iter(buttons::has_any(input.subject).then(|| stepper(None, more.map(grow)).named(Press::growing(name))))
}
