//! The switches in the header of both views.

use config_keys::names::{GROUP_ID, POLL_RECORDS};
use engine::snapshot::{ClientProcess, GroupSnapshot};
use moves::variation::{self, Protocol};
use picture::{Action, ButtonStyle, ButtonVariant, Control, ControlKind, Face, Item, Picture, Size, font, point, text};
use viewkit::options::HEADLINE;
use viewkit::{Input, Outcome, Press, font_size, switches};

use super::cost::Measure;

const PARTITIONS_MAX: u32 = 12;
const CAPTION: f32 = 16.0;
/// A lower picture has no caption.
const CAPTION_FROM: f32 = 330.0;
const PROTOCOLS: [(&str, &str); 3] = [("eager", "Eager"), ("cooperative", "Cooperative"), ("consumer", "KIP-848")];
const CLASSIC_ASSIGNORS: [(&str, &str); 4] = [
    ("range", "Range"),
    ("roundrobin", "Round-robin"),
    ("sticky", "Sticky"),
    ("cooperative-sticky", "Cooperative sticky"),
];
const SERVER_ASSIGNORS: [(&str, &str); 2] = [("uniform", "Uniform"), ("range", "Range")];

/// The same choice as a menu, which takes less room.
fn folded(control: Control) -> Control {
    let ControlKind::Segments(values) = control.kind else { return control };
    Control { kind: ControlKind::Menu(values, ButtonStyle::text(&control.label, ButtonVariant::Plain)), ..control }
}

/// The variations that apply. One in which compared runs differ has no switch.
pub fn variations(input: &Input<'_>) -> Vec<Control> {
    let current = |name: &str| {
        let mut values = input.runs.iter().map(|run| variation::current(run.scenario, name));
        let first = values.next()?;
        values.all(|other| other == first).then_some(first)?
    };
    let has_migrated = migrated_group(input).is_some();
    let choice = |name: &str, label: &str, values: &[(&str, &str)]| {
        let switch = switches::choice(input, name, label, values, &current(name)?)?;
        Some(if has_migrated && matches!(name, "protocol" | "assignor") { switches::outdated(switch) } else { switch })
    };
    let assignors = current("protocol")
        .map(|protocol| if protocol == "consumer" { &SERVER_ASSIGNORS[..] } else { &CLASSIC_ASSIGNORS });
    let count = current("partitions").and_then(|count| count.parse().ok());
    // These matter to few lessons, so only a subject that names them gets them.
    let on_request = |control: &Control| input.subject.adjustable.iter().flatten().any(|name| *name == control.id);
    let commits = [("auto", "Automatically"), ("before", "Before processing"), ("after", "After processing")];
    let batches = [("500", "500"), ("100", "100"), ("10", "10")];
    let all = [
        current("assignor").and_then(|_| choice("protocol", "Protocol", &PROTOCOLS)),
        count
            .and_then(|count| switches::count(input, "partitions", "Partitions", count, PARTITIONS_MAX))
            .map(|stepper| switches::recreating(stepper, "partition")),
        assignors.and_then(|assignors| choice("assignor", "Assignor", assignors)).map(folded),
        choice("membership", "Membership", &[("dynamic", "Dynamic"), ("static", "Static")]).map(folded),
        choice("commit", "Commit", &commits).filter(on_request).map(folded),
        choice("consumer.max.poll.records", POLL_RECORDS, &batches).filter(on_request),
    ];
    all.into_iter().flatten().collect()
}

/// Picks the measure. `default` labels the headline that the view has without one.
pub fn headline(input: &Input<'_>, current: Option<Measure>, default: Option<&str>) -> Option<Control> {
    let segment = |measure: Option<Measure>, value: &str, label: &str| {
        let press = match measure {
            None => Press::HEADLINE_DEFAULT,
            Some(Measure::Stopped) => Press::HEADLINE_STOPPED,
            Some(Measure::Moved) => Press::HEADLINE_MOVED,
            Some(Measure::Unread | Measure::Unowned) => Press::HEADLINE_UNREAD,
        };
        press.entry(label, Action::Show(HEADLINE.to_owned(), value.to_owned())).chosen(measure == current)
    };
    let measures = Measure::CHOICES.map(|(measure, value, label)| segment(Some(measure), value, label));
    let first = default.map(|label| segment(None, "", label));
    let control =
        Control::new(HEADLINE, "Headline", ControlKind::Segments(first.into_iter().chain(measures).collect()))
            .named(Press::HEADLINE_CHOICES);
    input.subject.may_adjust(HEADLINE).then(|| if default.is_some() { folded(control) } else { control })
}

/// The first group in which a member has restarted with another protocol.
fn migrated_group<'a>(input: &Input<'a>) -> Option<&'a GroupSnapshot> {
    let run = input.run();
    let member = run.scenario.consumers.iter().filter(|first| run.scenario.includes(&first.only)).find(|first| {
        let latest = run.starts.consumer(&first.name, run.snapshot.moment);
        latest.is_some_and(|latest| Protocol::of_member(&latest) != Protocol::of_member(first))
    })?;
    let id = member.configs.get(GROUP_ID)?;
    run.snapshot.groups.iter().find(|group| *group.group == **id)
}

/// The assignor that a group uses now, and the protocol of each member. The longer wording comes first.
fn migration(input: &Input<'_>, group: &GroupSnapshot) -> [String; 2] {
    let run = input.run();
    let running = run.snapshot.consumers.iter().filter(|consumer| consumer.process == ClientProcess::Running);
    let mut members = Vec::from_iter(running.filter_map(|it| run.starts.consumer(&it.name, run.snapshot.moment)));
    members.retain(|member| member.configs.get(GROUP_ID).is_some_and(|id| **id == *group.group));
    let assignor = if group.assignor.is_empty() { "none" } else { &group.assignor };
    let short = format!("Assignor of {} now: {assignor}", group.group);
    let mut long = short.clone();
    for (protocol, label) in PROTOCOLS {
        let users = members.iter().filter(|member| Protocol::of_member(member).text() == protocol);
        let names = Vec::from_iter(users.map(|member| member.name.as_str()));
        if !names.is_empty() {
            long.push_str(&format!(" · {label}: {}", names.join(", ")));
        }
    }
    [long, short]
}

/// Draws a picture above a line with the values of the switches that are folded into menus.
pub fn with_values(input: &Input<'_>, draw: &dyn Fn(&Input<'_>) -> (Picture, Outcome)) -> (Picture, Outcome) {
    let value = |name: &str| variation::current(input.run().scenario, name).filter(|_| input.subject.may_adjust(name));
    let has_room = input.runs.len() == 1 && input.size.height >= CAPTION_FROM;
    let (Some(assignor), Some(membership), true) = (value("assignor"), value("membership"), has_room) else {
        return draw(input);
    };
    let Size { width, height } = input.size;
    let (mut picture, outcome) = draw(&Input { size: Size::new(width, height - CAPTION), ..*input });
    let wordings = [format!("Assignor: {assignor} · Membership: {membership}"), format!("{assignor} · {membership}")];
    let wordings = migrated_group(input).map_or(wordings, |group| migration(input, group));
    let words = font::first_that_fits(&wordings, font_size::SMALL, Face::Sans, width - 24.0);
    picture.add(
        Item::new("values")
            .with(text(point(width / 2.0, height - 9.0), words).size(font_size::SMALL).dim().middle())
            .cause(),
    );
    (picture, outcome)
}
