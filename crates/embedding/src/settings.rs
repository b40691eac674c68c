//! Which settings a widget offers: inside its picture, or in a row above it.

use std::rc::Rc;

use course::{Choice, Control, Settings};
use player::Opening;
use views::View;

use crate::options::Options;

/// What a widget without a lesson offers for a partition count.
const COUNTS: [&str; 5] = ["3", "4", "6", "8", "12"];
/// Settings in the row unless `controls` names more.
const ROW_MAX: usize = 2;

/// The settings that the picture may offer controls for; `None` leaves that to the lesson.
pub fn adjustable(opening: &Opening, options: &Options) -> Option<Vec<String>> {
    // Settings that the page names are in the row.
    if options.controls.is_some() {
        return Some(Vec::new());
    }
    let lesson = &opening.lesson;
    if options.lock.is_empty() && lesson.controls.iter().all(is_offered) {
        return None;
    }
    let mut names: Vec<String> =
        lesson.controls.iter().filter(|control| is_offered(control)).map(|control| control.setting.clone()).collect();
    if lesson.acts.iter().all(|act| act.steps.is_empty()) {
        let producers = opening.scenarios.values().flat_map(|scenario| &scenario.producers);
        names.extend(producers.map(|producer| format!("client.{}", producer.name)));
        names.extend(Settings::NAMES.into_iter().chain(["commands"]).map(str::to_owned));
    }
    names.retain(|name| !options.locks(name));
    Some(names)
}

/// The settings in the row above the picture: those that can be changed, and those that are locked.
pub fn rows(lesson: &[&Control], options: &Options, view: View) -> (Rc<[Control]>, Rc<[Control]>) {
    let mut shown = shown(lesson, options);
    if options.controls.is_none() {
        // The other views have controls of their own.
        shown.retain(|control| view == View::Cluster || options.locks(&control.setting));
        shown.truncate(ROW_MAX);
    }
    let (locked, editable): (Vec<_>, Vec<_>) = shown.into_iter().partition(|control| options.locks(&control.setting));
    (editable.into(), locked.into())
}

fn is_offered(control: &Control) -> bool {
    control.embedded.as_ref().is_none_or(|left| !left.is_empty())
}

/// What the page names, or else what the lesson offers in a widget, in the order of the lesson.
fn shown(lesson: &[&Control], options: &Options) -> Vec<Control> {
    let offered = lesson.iter().filter(|control| options.shows_setting(&control.setting, is_offered(control)));
    let mut shown: Vec<Control> = offered.copied().map(in_a_widget).collect();
    for (setting, label) in [
        ("client", "Client library"),
        ("compare", "Compare with"),
        ("partitions", "Partitions"),
        ("seed", "Seed"),
        ("keys", "Keys"),
    ] {
        let is_named = options.controls.as_ref().is_some_and(|named| named.contains(setting));
        if is_named && shown.iter().all(|control| control.setting != setting) {
            shown.push(usual(setting, label));
        }
    }
    shown
}

/// A lesson's control with the choices that are left in a widget.
fn in_a_widget(control: &Control) -> Control {
    let mut control = control.clone();
    if let Some(left) = control.embedded.as_ref().filter(|left| !left.is_empty()) {
        control.choices.retain(|choice| left.contains(&choice.value));
        control.all_clients = false;
    }
    control
}

fn usual(setting: &str, label: &str) -> Control {
    let counts = COUNTS.iter().map(|count| Choice { value: (*count).to_string(), label: None });
    Control {
        setting: setting.to_string(),
        label: label.to_string(),
        choices: if setting == "partitions" { counts.collect() } else { Vec::new() },
        all_clients: matches!(setting, "client" | "compare"),
        embedded: None,
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    /// Settings and numbers of choices of what is shown.
    #[track_caller]
    fn check(attributes: &[(&str, &str)], expected: &[(&str, usize)]) {
        let choice = |value: &str| Choice { value: value.into(), label: None };
        let lesson = [
            Control {
                setting: "client".into(),
                label: "Client".into(),
                choices: vec![choice("java"), choice("librdkafka"), choice("sarama")],
                all_clients: true,
                embedded: Some(vec!["java".into(), "librdkafka".into()]),
            },
            Control {
                setting: "keys".into(),
                label: "Keys".into(),
                choices: Vec::new(),
                all_clients: false,
                embedded: Some(Vec::new()),
            },
        ];
        let attributes: BTreeMap<String, String> =
            attributes.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect();
        let (options, _) = Options::read(&attributes, |text| text.parse().ok());
        let found = shown(&lesson.each_ref(), &options);
        let found: Vec<(&str, usize)> =
            found.iter().map(|control| (control.setting.as_str(), control.choices.len())).collect();
        assert_eq!(found, expected);
    }

    #[test]
    fn a_widget_shows_what_the_lesson_leaves_it() {
        check(&[("lesson", "a")], &[("client", 2)]);
    }

    #[test]
    fn a_page_that_names_controls_gets_exactly_these() {
        check(&[("lesson", "a"), ("controls", "keys play")], &[("keys", 0)]);
        check(&[("lesson", "a"), ("controls", "partitions client")], &[("client", 2), ("partitions", 5)]);
        check(&[("lesson", "a"), ("controls", "play")], &[]);
    }
}
