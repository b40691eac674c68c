//! The switches of the header: which producer is shown, its two timeouts, and the replication factor.

use moves::variation;
use picture::{Action, Area, ButtonStyle, Control, ControlKind, Item, Segment, text};
use viewkit::{Font, font_size, live, logs, switches};

use super::model::Model;

/// Each config with its short name and the seconds that it can be set to.
const TIMEOUTS: [(&str, &str, [u64; 4]); 2] =
    [("max.block.ms", "Block", [2, 10, 60, 300]), ("delivery.timeout.ms", "Delivery", [45, 120, 300, 900])];
const REPLICAS: &str = "replication_factor";

/// The switch of a setting, and the setting's value in a long and a short wording.
pub struct Setting(Control, [String; 2]);

pub fn settings(model: &Model<'_>) -> Vec<Setting> {
    let input = model.input;
    let run = model.run;

    // A timeout gets a menu if the client has that config and the page allows changing it.
    let timeout = |(config, short, values): (&str, &str, [u64; 4])| {
        let setting = model.setting(&format!("producer.{config}"));
        if !input.subject.may_adjust(&setting) {
            return None;
        }
        let current = model.millis(config)?;
        let entry = |seconds: u64| {
            let set = Action::Set(setting.clone(), (seconds * 1_000).to_string());
            Segment::new(units::short_duration(seconds * 1_000_000), set).chosen(current == seconds * 1_000)
        };
        let kind = ControlKind::Menu(values.map(entry).into(), ButtonStyle::default());
        let value = units::short_duration(current.saturating_mul(1_000));
        Some(Setting(
            Control::new(live::plain(&setting), config, kind),
            [config, short].map(|name| format!("{name}: {value}")),
        ))
    };

    // The replication factor can go up to the number of brokers. Changing it recreates the topic.
    let replicas = variation::current(run.scenario, REPLICAS).and_then(|current| {
        let current: u32 = current.parse().ok()?;
        let control = switches::count(input, REPLICAS, "Replicas", current, run.last.brokers.len() as u32)?;
        let control = switches::recreating(control, "replica");
        Some(Setting(control, [format!("Replication factor: {current}"), units::count(current, "replica")]))
    });
    TIMEOUTS.into_iter().filter_map(timeout).chain(replicas).collect()
}

pub fn controls(model: &Model<'_>, settings: &[Setting]) -> Vec<Control> {
    let names: Vec<&str> = model.run.last.producers.iter().map(|producer| &*producer.name).collect();
    let room = model.input.size.width * 0.3;
    let chooser = (names.len() > 1).then(|| logs::switcher("producer", &names, model.name, room, model.input.subject));
    chooser.into_iter().chain(settings.iter().map(|setting| setting.0.clone())).collect()
}

/// The producer's name and the values in force, which a closed menu does not show.
pub fn values(model: &Model<'_>, settings: &[Setting], line: Area) -> Item {
    let name = model.input.subject.label(model.name);
    let wordings = [0, 1].map(|length| {
        let name = (length == 0 || model.run.last.producers.len() > 1).then_some(name);
        name.into_iter().chain(settings.iter().map(|it| it.1[length].as_str())).collect::<Vec<_>>().join(" · ")
    });
    let words = text(line.at(0.0, 0.5), Font::SMALL.choose(&wordings, line.width));
    Item::new("title")
        .with(words.size(font_size::SMALL).dim())
        .named("title", picture::Tone::Ink)
        .label(&wordings[0])
        .cause()
}
