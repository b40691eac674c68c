//! Which settings a widget offers: inside its picture, or in a row above it.

use std::rc::Rc;

use course::{Choice, Control, Lesson, Settings};
use player::{LessonRunner, Opening, Player};
use views::View;

use crate::options::Options;

/// What a widget without a lesson offers for a partition count.
const COUNTS: [&str; 5] = ["3", "4", "6", "8", "12"];
/// Settings in a shipped lesson's row unless `controls` names more.
const ROW_MAX: usize = 2;
/// The views whose pictures have controls for all their settings.
const VIEWS_WITH_CONTROLS: [View; 2] = [View::Keys, View::Producer];

/// The settings that the picture may offer controls for; `None` leaves that to the lesson.
pub fn adjustable(opening: &Opening, options: &Options) -> Option<Vec<String>> {
    if let Some(sandbox) = opening.sandbox {
        let shown = sandbox.switches.iter().copied().filter(|name| options.shows_setting(name, true));
        return Some(shown.chain(["commands"]).filter(|name| !options.locks(name)).map(str::to_owned).collect());
    }
    // Settings that the page names are in the row.
    if options.controls.is_some() {
        return Some(Vec::new());
    }
    let lesson = &opening.lesson;
    let suits_picture = |control: &Control| is_offered(control) && !lesson.limits_choices(control);
    if options.lock.is_empty() && lesson.controls.iter().all(suits_picture) {
        return None;
    }
    let mut names = used_settings(lesson);
    names.retain(|name| lesson.control(name).is_none_or(suits_picture));
    if lesson.acts.iter().all(|act| act.steps.is_empty()) {
        let producers = opening.scenarios.values().flat_map(|scenario| &scenario.producers);
        names.extend(producers.map(|producer| format!("client.{}", producer.name)));
        names.extend(Settings::NAMES.map(str::to_owned));
    }
    names.retain(|name| !options.locks(name));
    Some(names)
}

/// What a lesson offers and the page has locked.
pub fn locked(lesson: &Lesson, options: &Options) -> Vec<String> {
    used_settings(lesson).into_iter().filter(|name| options.locks(name)).collect()
}

/// Every setting that a lesson offers somewhere, and `commands`.
fn used_settings(lesson: &Lesson) -> Vec<String> {
    let mut names: Vec<String> = lesson.controls.iter().map(|control| control.setting.clone()).collect();
    for act in &lesson.acts {
        names.extend(act.controls.iter().chain(act.steps.iter().flat_map(|step| &step.controls)).flatten().cloned());
        let switches = act.steps.iter().flat_map(|step| &step.goal).flat_map(|goal| goal.switches());
        names.extend(switches.map(|(name, _)| name.to_owned()));
    }
    names.push("commands".to_owned());
    names
}

/// The settings in the row above the picture: those that can be changed, and those that are locked.
pub fn rows(runner: &LessonRunner, player: &Player, options: &Options) -> (Rc<[Control]>, Rc<[Control]>) {
    let (view, lesson) = (player.view(), runner.lesson());
    let mut shown = shown(&runner.controls(), options);
    if options.controls.is_none() {
        let has_row = !VIEWS_WITH_CONTROLS.contains(&view) && !needs_full_height(runner, view);
        // The field for keys is no switch, so it would not be recognized below.
        let is_declared = |it: &Control| lesson.is_custom() && (it.setting != "keys" || lesson.limits_choices(it));
        shown.retain(|control| has_row || is_declared(control) || options.locks(&control.setting));
    }
    shown.retain(|control| !runner.is_in_card(&control.setting) && !LessonRunner::has_switch(player, &control.setting));
    if options.controls.is_none() && !lesson.is_custom() {
        shown.truncate(ROW_MAX);
    }
    let (locked, editable): (Vec<_>, Vec<_>) = shown.into_iter().partition(|control| options.locks(&control.setting));
    (editable.into(), locked.into())
}

/// A shipped lesson's own pictures and its poster are laid out for a widget without the row.
fn needs_full_height(runner: &LessonRunner, view: View) -> bool {
    let act = runner.act();
    let mut named = act.view.iter().chain(act.steps.iter().flat_map(|step| &step.view));
    !runner.lesson().is_own && named.any(|id| id == view.id())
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
    fn a_control_is_in_the_row_unless_the_picture_has_it_or_needs_the_room() {
        let text = "title = 'T'\nview = 'topic'\ncontrol = [{ setting = 'partitions', label = 'Partitions' }]\n\
                    step = [{ caption = '', action = { run_to = '2 s', instant = true } }]\n\
                    [scenario]\ntopic = [{ name = 't', partitions = 3 }]\n\
                    producer = [{ name = 'p', workload = { topic = 't', keys = ['a'], every = '1 s' } }]";
        let own = course::OwnLesson::read("t.toml", text.as_bytes()).unwrap();
        let mut opening = Opening::of_own(&own, &|_| unreachable!()).unwrap();
        let (options, _) = Options::read(&BTreeMap::new(), |_| None);
        for is_own in [true, false] {
            Rc::make_mut(&mut opening.lesson).is_own = is_own;
            let (runner, mut player) = LessonRunner::open(opening.clone()).unwrap();
            for view in View::ALL {
                player.set_view(view);
                let controls = player.picture(player::FORMATS[0].size).map(|picture| format!("{:?}", picture.controls));
                let is_in_picture = controls.is_some_and(|controls| controls.contains("Set(\"partitions\""));
                let is_in_row = !is_in_picture && (is_own || view != View::Topic);
                assert_eq!(rows(&runner, &player, &options).0.len(), usize::from(is_in_row), "{view:?}");
            }
        }
    }

    #[test]
    fn a_sandbox_offers_what_is_neither_locked_nor_left_out() {
        let opening = player::Sandbox::REBALANCES.opening(engine::Scenario::empty(1));
        for (name, value, expected) in [
            ("lock", "", "protocol partitions commands"),
            ("lock", "partitions", "protocol commands"),
            ("lock", "commands", "protocol partitions"),
            ("lock", "cluster", "protocol"),
            ("lock", "all", ""),
            ("controls", "play partitions", "partitions commands"),
        ] {
            let (options, _) = Options::read(&[(name.to_owned(), value.to_owned())].into(), |_| None);
            assert_eq!(adjustable(&opening, &options).unwrap().join(" "), expected, "{name}={value}");
        }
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
