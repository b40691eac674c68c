//! The controls in the header of the `group` and `timeline` views.

use config_keys::names::{GROUP_ID, POLL_RECORDS};
use engine::scenario::ConsumerSpec;
use engine::snapshot::{ClientProcess, GroupSnapshot};
use messages::tr;
use moves::variation::Protocol;
use picture::{
    Action, ButtonStyle, ButtonVariant, Control, ControlKind, Item, ItemId, Picture, Size, ViewChange, point,
};
use viewkit::options::HEADLINE;
use viewkit::{Find, Font, Input, Press, live, switches};

use super::Measure;

const PARTITIONS_MAX: u32 = 12;
const CAPTION: f32 = 16.0;
/// The minimum picture height at which the caption is shown.
const CAPTION_FROM: f32 = 330.0;

const CLASSIC_ASSIGNORS: [(&str, &str); 4] = [
    ("range", "Range"),
    ("roundrobin", "Round-robin"),
    ("sticky", "Sticky"),
    ("cooperative-sticky", "Cooperative sticky"),
];
const SERVER_ASSIGNORS: [(&str, &str); 2] = [("uniform", "Uniform"), ("range", "Range")];

/// Returns the value and the label of each rebalance protocol.
fn protocols() -> [(&'static str, &'static str); 3] {
    [("eager", tr!("Eager")), ("cooperative", tr!("Cooperative")), ("consumer", "KIP-848")]
}

/// Converts a segmented control into a menu, which needs less space.
fn folded(control: Control) -> Control {
    let ControlKind::Segments(values) = control.kind else { return control };
    Control { kind: ControlKind::Menu(values, ButtonStyle::text(&control.label, ButtonVariant::Plain)), ..control }
}

fn unselected(mut control: Control) -> Control {
    if let ControlKind::Segments(values) = &mut control.kind {
        values.iter_mut().for_each(|value| value.is_on = false);
    }
    control
}

/// Returns the setting that a control changes. In the playground, it applies to the group or to its first topic.
fn setting_of(input: &Input<'_>, group: &str, name: &str) -> String {
    let run = input.run();
    let first_topic = || {
        let member = run.starts.latest_member(group, run.snapshot.moment)?;
        run.starts.consumer(member, run.snapshot.moment)?.subscribe.into_iter().next()
    };
    let topic = if name == "partitions" { first_topic() } else { None };
    live::setting(input, name, &topic.map_or_else(|| ItemId::group(group), ItemId::Topic))
}

/// Returns the controls for settings such as the assignor. Settings that differ between the compared simulation runs
/// are omitted.
pub fn variations(input: &Input<'_>, group: &str) -> Vec<Control> {
    let setting = |name: &str| setting_of(input, group, name);

    // A setting has a current value only if all runs agree on it.
    let current = |name: &str| {
        let mut values = input.runs.chunks(1).map(|runs| live::current(&Input { runs, ..*input }, &setting(name)));
        let first = values.next()?;
        values.all(|other| other == first).then_some(first)?
    };

    // After a member has migrated, the initial protocol and assignor no longer describe the group.
    let has_migrated = migrated_group(input).is_some();
    // Live controls show the present values, but no single value describes a group whose members differ.
    let shown = input.run().snapshot.group(group);
    let is_migrating = shows_present(input, group) && has_migrated && shown.is_some_and(|it| is_mixed(input, it));
    let choice = |name: &str, label: &str, values: &[(&str, &str)]| {
        let switch = switches::choice(input, &setting(name), label, values, &current(name)?)?;
        Some(match name {
            "protocol" | "assignor" if is_migrating => unselected(switch),
            "protocol" | "assignor" if has_migrated => switches::outdated(switch),
            _ => switch,
        })
    };

    let assignors = current("protocol")
        .map(|protocol| if protocol == "consumer" { &SERVER_ASSIGNORS[..] } else { &CLASSIC_ASSIGNORS });
    let count = current("partitions").and_then(|count| count.parse().ok());
    // Few lessons need these controls, so they are shown only on request.
    let on_request = |control: &Control| input.subject.adjustable.iter().flatten().any(|name| *name == control.id);
    let commits =
        [("auto", tr!("Automatically")), ("before", tr!("Before processing")), ("after", tr!("After processing"))];
    let batches = [("500", "500"), ("100", "100"), ("10", "10")];
    let all = [
        current("assignor").and_then(|_| choice("protocol", tr!("Protocol"), &protocols())),
        count
            .and_then(|count| switches::count(input, &setting("partitions"), tr!("Partitions"), count, PARTITIONS_MAX))
            .map(|stepper| switches::recreating(stepper, "partition")),
        assignors.and_then(|assignors| choice("assignor", tr!("Assignor"), assignors)).map(folded),
        choice("membership", tr!("Membership"), &[("dynamic", tr!("Dynamic")), ("static", tr!("Static"))]).map(folded),
        choice("commit", tr!("Commit" as "setting"), &commits).filter(on_request).map(folded),
        choice("consumer.max.poll.records", POLL_RECORDS, &batches).filter(on_request),
    ];
    all.into_iter().flatten().collect()
}

/// Returns the control that selects which rebalance cost the headline shows. `default` is the label of the option that
/// shows no metric.
pub fn headline(input: &Input<'_>, current: Option<Measure>, default: Option<&str>) -> Option<Control> {
    let measures = [
        (Some(Measure::Stopped), Press::HEADLINE_STOPPED, "stopped", tr!("Stopped" as "partitions")),
        (Some(Measure::Moved), Press::HEADLINE_MOVED, "moved", tr!("Moved" as "partitions")),
        (Some(Measure::Unread), Press::HEADLINE_UNREAD, "unread", tr!("Time unread")),
    ];
    let choices = default.map(|label| (None, Press::HEADLINE_DEFAULT, "", label)).into_iter().chain(measures);
    let segments = choices.map(|(measure, press, value, label)| {
        press
            .entry(label, Action::View(ViewChange::Show(HEADLINE.to_owned(), value.to_owned())))
            .chosen(measure == current)
    });
    let control = Control::new(HEADLINE, tr!("Show" as "setting"), ControlKind::Segments(segments.collect()));
    input.subject.may_adjust(HEADLINE).then(|| if default.is_some() { folded(control) } else { control })
}

/// Returns the first group in which a member has restarted with a different rebalance protocol.
fn migrated_group<'a>(input: &Input<'a>) -> Option<&'a GroupSnapshot> {
    let run = input.run();
    let restarted = run.starts.restarted_consumers(run.snapshot.moment);
    let candidates = run.scenario.consumers.iter().filter(|first| restarted.contains(&&*first.name));
    let member = candidates.filter(|first| run.scenario.includes(&first.only)).find(|first| {
        let latest = run.starts.consumer(&first.name, run.snapshot.moment);
        latest.is_some_and(|latest| Protocol::of_member(&latest) != Protocol::of_member(first))
    })?;
    let id = member.configs.get(GROUP_ID)?;
    run.snapshot.group(id)
}

/// Returns how each running member of a group was started.
fn running_members(input: &Input<'_>, group: &GroupSnapshot) -> Vec<ConsumerSpec> {
    let run = input.run();
    let running = run.snapshot.consumers.iter().filter(|consumer| consumer.process == ClientProcess::Running);
    let mut members = Vec::from_iter(running.filter_map(|it| run.starts.consumer(&it.name, run.snapshot.moment)));
    members.retain(|member| member.configs.get(GROUP_ID).is_some_and(|id| **id == *group.group));
    members
}

/// Whether a group's members use different rebalance protocols.
fn is_mixed(input: &Input<'_>, group: &GroupSnapshot) -> bool {
    let members = running_members(input, group);
    members.windows(2).any(|pair| Protocol::of_member(&pair[0]) != Protocol::of_member(&pair[1]))
}

/// Describes the group's current assignor and each member's protocol, in a long and a short form.
fn migration(input: &Input<'_>, group: &GroupSnapshot) -> [String; 2] {
    let members = running_members(input, group);
    let assignor = if group.assignor.is_empty() { tr!("none" as "assignor") } else { &group.assignor };
    let short = tr!("Assignor of {group} now: {assignor}", group = group.group);
    let mut long = short.clone();
    for (protocol, label) in protocols() {
        let users = members.iter().filter(|member| Protocol::of_member(member).text() == protocol);
        let names = Vec::from_iter(users.map(|member| member.name.as_str()));
        if !names.is_empty() {
            let names = names.join(tr!(", " as "list separator"));
            long.push_str(" · ");
            long.push_str(&tr!("{label}: {value}", value = names));
        }
    }
    [long, short]
}

/// Returns a long and a short caption with the current values of the settings that are hidden in menus.
fn values(input: &Input<'_>, group: &str) -> Option<[String; 2]> {
    let value = |name: &str| {
        let setting = setting_of(input, group, name);
        if input.subject.may_adjust(&setting) { live::current(input, &setting) } else { None }
    };
    let assignor = value("assignor")?;
    let membership = value("membership")?;
    let membership =
        if membership == "static" { tr!("static" as "membership") } else { tr!("dynamic" as "membership") };
    let wordings = [tr!("Assignor: {assignor} · Membership: {membership}"), format!("{assignor} · {membership}")];
    // Live controls show the present protocol, so it needs a caption only while members differ.
    let migrated = migrated_group(input).filter(|migrated| !shows_present(input, group) || is_mixed(input, migrated));
    (input.runs.len() == 1).then(|| migrated.map_or(wordings, |group| migration(input, group)))
}

/// Returns the height of the caption that [`with_values`] adds to the picture.
pub fn values_height(input: &Input<'_>, group: &str) -> f32 {
    values(input, group).map_or(0.0, |_| CAPTION)
}

/// Draws a picture, and a caption below it that lists the values of the settings.
pub fn with_values(input: &Input<'_>, group: &str, draw: &dyn Fn(&Input<'_>) -> Picture) -> Picture {
    let wordings = if input.size.height >= CAPTION_FROM { values(input, group) } else { None };
    let Some(wordings) = wordings else { return draw(input) };
    let Size { width, height } = input.size;
    let mut picture = draw(&Input { size: Size::new(width, height - CAPTION), ..*input });
    let line = Font::SMALL.fit(point(width / 2.0, height - 9.0), &wordings, width - 24.0);
    picture.add(Item::new("values").with(line.dim().middle()).cause());
    picture
}

/// Whether the group's switches show its present values, and not those that the run starts with.
fn shows_present(input: &Input<'_>, group: &str) -> bool {
    viewkit::live::offered(input, "protocol", &picture::ItemId::group(group)).is_some()
}
