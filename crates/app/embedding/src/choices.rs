//! The Share dialog's options for a lesson, a link or a view, and the widget attributes that they produce.

use std::collections::BTreeMap;

use course::{Control, Lesson, Settings};
use player::Sandbox;
use routes::{Location, Route};

use crate::language;
use crate::options::Options;

/// The lesson that the page opens with.
pub const FIRST_LESSON: &str = "one-key-two-libraries";
/// Attributes that are passed through from the page's URL, because the form has no field for them.
const KEPT: [&str; 12] =
    ["link", "scenario", "lesson-act", "step", "view", "focus", "t", "compare", "seed", "topic", "steps", "layers"];

/// In the URL, it stands for [`Choices::is_whole_lesson`], which is no attribute.
const WHOLE_LESSON: &str = "whole";

/// Controls that every widget supports, with their labels. A lesson may add more.
const CONTROLS: [(&str, &str); 9] = [
    ("client", "Client library"),
    ("partitions", "Partitions"),
    ("play", "Play"),
    ("step", "Step"),
    ("speed", "Speed"),
    ("reset", "Reset"),
    ("undo", "Undo"),
    ("branch", "Branches"),
    ("link", "Copy link"),
];

/// What can be locked.
pub const LOCKS: [(&str, &str); 3] = [("client", "Client library"), ("cluster", "Cluster"), ("all", "Everything")];

/// Panels that can be picked.
pub const PANELS: [(&str, &str); 5] = [
    ("steps", "Steps of the lesson"),
    ("strip", "Hash strip"),
    ("code", "Code"),
    ("describe", "kafka-topics.sh --describe"),
    ("log", "Event log"),
];

/// The default panels.
const PANELS_USUAL: [&str; 1] = ["steps"];

/// A control that can be picked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offered {
    /// Its name in the attribute.
    pub name: String,
    pub label: String,
    /// Whether the widget shows it if the attribute is absent.
    pub is_usual: bool,
}

impl Offered {
    /// Whether it is one of the widget's buttons, as opposed to a setting of the run.
    pub fn is_button(&self) -> bool {
        CONTROLS.iter().any(|(name, _)| *name == self.name && !Settings::NAMES.contains(name))
    }
}

/// The controls that can be picked for a lesson: those of every widget, then those that only the lesson has.
pub fn offered(lesson: &[Control]) -> Vec<Offered> {
    // Options without attributes give the widget's defaults.
    let (options, _) = Options::read(&BTreeMap::new(), |_| None);
    let of_all = CONTROLS.map(|(name, label)| Offered {
        name: name.to_owned(),
        label: label.to_owned(),
        is_usual: options.shows(name),
    });
    let mut offered = Vec::from(of_all);
    for control in lesson {
        let name = control.setting.split('.').next().unwrap_or_default();
        let is_left = control.embedded.as_ref().is_none_or(|left| !left.is_empty());
        let is_usual = options.shows_setting(&control.setting, is_left);
        match offered.iter_mut().find(|known| known.name == name) {
            // Settings of one kind, such as the clients of two producers, have one name.
            Some(known) => known.is_usual |= is_usual,
            None => offered.push(Offered { name: name.to_owned(), label: control.label.clone(), is_usual }),
        }
    }
    offered
}

/// The same for a sandbox, by the id of its view, or else for a widget without a lesson.
pub fn offered_without_lesson(view: &str) -> Vec<Offered> {
    let control = |name: &&str| Control {
        setting: (*name).to_owned(),
        label: name[..1].to_uppercase() + &name[1..],
        choices: Vec::new(),
        all_clients: false,
        embedded: None,
    };
    offered(&Vec::from_iter(Sandbox::of_view(view).iter().flat_map(|sandbox| sandbox.switches).map(control)))
}

/// The state of the form.
#[derive(Clone, Debug, PartialEq)]
pub struct Choices {
    /// Slug of the lesson; empty if `kept` names something else to show.
    pub lesson: String,
    /// Shows every act of the lesson's main path instead of one.
    pub is_whole_lesson: bool,
    /// Attributes from the page where "Embed" was pressed that have no field in the form.
    pub kept: Vec<(&'static str, String)>,
    /// Comma-separated keys. Empty for the lesson's default.
    pub keys: String,
    /// A client id. Empty for the lesson's default.
    pub client: String,
    /// A partition count. Empty for the lesson's default.
    pub partitions: String,
    /// `auto`, `light` or `dark`.
    pub theme: String,
    /// A language tag.
    pub language: String,
    /// Whether it plays as soon as it is visible.
    pub autoplay: bool,
    /// `None` for the lesson's default controls.
    pub controls: Option<Vec<String>>,
    pub lock: Vec<&'static str>,
    pub panels: Vec<&'static str>,
}

impl Choices {
    /// A lesson with its defaults.
    pub fn new(lesson: &str) -> Choices {
        Choices {
            lesson: lesson.to_owned(),
            is_whole_lesson: false,
            kept: Vec::new(),
            keys: String::new(),
            client: String::new(),
            partitions: String::new(),
            theme: "auto".to_owned(),
            language: language::ENGLISH.to_owned(),
            autoplay: false,
            controls: None,
            lock: Vec::new(),
            panels: PANELS_USUAL.to_vec(),
        }
    }

    /// Reads the URL's query parameters, which are widget attributes.
    pub fn of(location: &Location) -> Choices {
        let option = |name| location.option(name).unwrap_or_default().to_owned();
        let kept: Vec<_> =
            KEPT.into_iter().filter_map(|name| Some((name, location.option(name)?.to_owned()))).collect();
        let has_source = option("view") == "keys"
            || Sandbox::of_view(&option("view")).is_some()
            || kept.iter().any(|(name, _)| matches!(*name, "link" | "scenario"));
        let lesson = location.option("lesson").unwrap_or(if has_source { "" } else { FIRST_LESSON });
        let words = |name| location.option(name).map(|text| text.split_whitespace());
        let picked = |name, known: &[(&'static str, &str)]| {
            let find = |word| known.iter().map(|(id, _)| *id).find(|id| *id == word);
            words(name).map(|words| words.filter_map(find).collect::<Vec<_>>())
        };
        let usual = Choices::new(lesson);
        Choices {
            kept,
            is_whole_lesson: location.option(WHOLE_LESSON).is_some(),
            theme: Some(option("theme")).filter(|theme| matches!(&**theme, "light" | "dark")).unwrap_or(usual.theme),
            language: Some(option("language")).filter(|tag| !tag.is_empty()).unwrap_or(usual.language),
            autoplay: location.option("autoplay").is_some(),
            controls: words("controls").map(|words| words.map(str::to_owned).collect()),
            lock: picked("lock", &LOCKS).unwrap_or(usual.lock),
            panels: picked("panels", &PANELS).unwrap_or(usual.panels),
            keys: option("keys"),
            client: option("client"),
            partitions: option("partitions"),
            lesson: usual.lesson,
        }
    }

    /// The URL that opens the form with these choices, apart from keys that may contain a secret.
    pub fn address(&self) -> Location {
        let attributes = self.attributes().into_iter().filter(|(name, _)| *name != "keys" || !self.has_secret());
        let whole = self.is_whole_lesson.then(|| (WHOLE_LESSON, "1".to_owned()));
        attributes.chain(whole).fold(Location::new(Route::Embed), |address, (name, value)| address.with(name, value))
    }

    /// Whether the keys may contain a secret.
    pub fn has_secret(&self) -> bool {
        secrets::redact(&self.keys).is_some()
    }

    /// The sandbox that is shown.
    fn sandbox(&self) -> Option<&'static Sandbox> {
        let (_, view) = self.kept.iter().find(|(name, _)| *name == "view")?;
        Sandbox::of_view(view).filter(|_| !self.has_source())
    }

    /// The lesson's slug, or the id of a sandbox's view. Empty for anything else.
    pub fn content(&self) -> &str {
        self.sandbox().map_or(&self.lesson, |sandbox| sandbox.view.id())
    }

    /// Shows other [content](Choices::content) from its start.
    pub fn set_content(&mut self, id: &str) {
        if !id.is_empty() && id != self.content() {
            self.is_whole_lesson = false;
            (self.lesson, self.kept) = match Sandbox::of_view(id) {
                Some(_) => (String::new(), vec![("view", id.to_owned())]),
                None => (id.to_owned(), Vec::new()),
            };
        }
    }

    /// The id of the act that is named; empty if there is none.
    pub fn act(&self) -> &str {
        self.kept.iter().find(|(name, _)| *name == "lesson-act").map_or("", |(_, id)| id)
    }

    /// Shows an act from its start, or the whole main path if `id` is empty.
    pub fn set_act(&mut self, id: &str) {
        self.is_whole_lesson = id.is_empty();
        self.kept.retain(|(name, _)| !matches!(*name, "lesson-act" | "step" | "view" | "focus" | "layers" | "t"));
        if !id.is_empty() {
            self.kept.insert(0, ("lesson-act", id.to_owned()));
        }
    }

    /// Names the act that the widget would open, so that a snippet keeps it when the lesson's acts are reordered.
    pub fn name_act(&mut self, lesson: &Lesson) {
        if self.is_whole_lesson || !self.act().is_empty() {
            return;
        }
        let step = self.kept.iter().find(|(name, _)| *name == "step").map(|(_, id)| id);
        let of_step = lesson.acts.iter().find(|act| act.steps.iter().any(|known| Some(&known.id) == step));
        let act = of_step.unwrap_or(&lesson.acts[0]);
        self.kept.insert(0, ("lesson-act", act.id.clone()));
    }

    /// Shows the run of a share link, which has its own lesson, settings, view and time, but no layers.
    pub fn set_link(&mut self, link: String) {
        if let Some(sandbox) = self.sandbox().filter(|_| self.kept.iter().all(|(name, _)| *name != "layers")) {
            self.kept
                .push(("layers", if sandbox.layers.is_empty() { "none".to_owned() } else { sandbox.layers.join(" ") }));
        }
        self.kept.retain(|(name, _)| matches!(*name, "steps" | "layers"));
        self.kept.insert(0, ("link", link));
        (self.lesson, self.keys, self.client, self.partitions) = Default::default();
    }

    /// Whether the widget simulates, as opposed to being the keys view by itself.
    pub fn has_run(&self) -> bool {
        self.has_source() || self.sandbox().is_some()
    }

    fn has_source(&self) -> bool {
        !self.lesson.is_empty() || self.kept.iter().any(|(name, _)| matches!(*name, "link" | "scenario"))
    }

    /// Validates and sets the keys.
    pub fn set_keys(&mut self, text: &str) -> Result<(), String> {
        Settings::default().set("keys", text).map_err(|error| error.to_string())?;
        self.keys = text.trim().to_owned();
        Ok(())
    }

    /// Validates and sets the partition count.
    pub fn set_partitions(&mut self, text: &str) -> Result<(), String> {
        Settings::default().set("partitions", text.trim()).map_err(|error| error.to_string())?;
        self.partitions = text.trim().to_owned();
        Ok(())
    }

    /// Whether a control is picked.
    pub fn has(&self, control: &Offered) -> bool {
        self.controls.as_ref().map_or(control.is_usual, |named| named.contains(&control.name))
    }

    /// Selects or deselects a control.
    pub fn pick(&mut self, name: &str, is_on: bool, offered: &[Offered]) {
        let is_wanted = |control: &&Offered| if control.name == name { is_on } else { self.has(control) };
        let wanted = offered.iter().filter(is_wanted).map(|control| control.name.clone()).collect();
        self.controls = Some(wanted);
        self.fit(offered);
    }

    /// Drops controls that are not offered. A selection that equals the default is cleared, because another lesson has
    /// other defaults.
    pub fn fit(&mut self, offered: &[Offered]) {
        // Keep the order of `offered`, so that equal selections give equal text.
        let named: Vec<String> =
            offered.iter().filter(|control| self.has(control)).map(|control| control.name.clone()).collect();
        let is_usual = offered.iter().all(|control| self.has(control) == control.is_usual);
        self.controls = (!is_usual).then_some(named);
    }

    /// Attributes in the order in which they are written; those that change nothing are left out.
    pub fn attributes(&self) -> Vec<(&'static str, String)> {
        let mut attributes = Vec::new();
        let add = |attributes: &mut Vec<_>, name, value: &str, usual: &str| {
            if value != usual {
                attributes.push((name, value.to_owned()));
            }
        };
        add(&mut attributes, "lesson", &self.lesson, "");
        attributes.extend(self.kept.iter().cloned());
        add(&mut attributes, "keys", &self.keys, "");
        add(&mut attributes, "client", &self.client, "");
        add(&mut attributes, "partitions", &self.partitions, "");
        if let Some(named) = &self.controls {
            // An empty list is still written, because it hides all controls.
            attributes.push(("controls", named.join(" ")));
        }
        add(&mut attributes, "lock", &self.lock.join(" "), "");
        add(&mut attributes, "panels", &self.panels.join(" "), &PANELS_USUAL.join(" "));
        add(&mut attributes, "theme", &self.theme, "auto");
        if self.autoplay {
            attributes.push(("autoplay", String::new()));
        }
        add(&mut attributes, "language", &self.language, language::ENGLISH);
        attributes
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(change: impl Fn(&mut Choices), element: &str, frame: &str) {
        let mut choices = Choices::new("key-bytes");
        change(&mut choices);
        let embed = playground::embed::Embed(choices.attributes());
        assert!(embed.element("https://x/").contains(element), "{embed:?}");
        let address = crate::frame::address("https://x/", "Title", &embed.0);
        assert!(crate::frame::iframe(&address, "Title", embed.reserved_height()).contains(frame), "{embed:?}");
    }

    #[test]
    fn only_what_was_picked_is_written() {
        check(
            |_| (),
            "<logarium-widget lesson=\"key-bytes\">",
            "https://x/frame.html?lesson=key-bytes&amp;height=fill\"",
        );
    }

    #[test]
    fn a_sandbox_is_a_view_by_itself() {
        check(|choices| choices.set_content("group"), "<logarium-widget view=\"group\">", "height=\"532\"");
        let keep = |choices: &mut Choices| {
            choices.set_content("transaction");
            choices.set_link("abc".into());
        };
        check(keep, "<logarium-widget link=\"abc\" layers=\"none\">", "?link=abc&amp;layers=none");
    }

    #[test]
    fn every_choice_is_an_attribute_and_a_part_of_the_query() {
        check(
            |choices| {
                choices.client = "sarama".into();
                choices.controls = Some(vec!["play".into(), "step".into()]);
                choices.lock = vec!["cluster"];
                choices.autoplay = true;
                choices.panels = vec!["log"];
            },
            "client=\"sarama\" controls=\"play step\" lock=\"cluster\" panels=\"log\" autoplay>",
            "?lesson=key-bytes&amp;client=sarama&amp;controls=play+step&amp;lock=cluster&amp;panels=log&amp;autoplay=\"",
        );
    }

    /// What the attribute says after boxes were ticked or unticked, on a lesson that offers keys, and the client only
    /// on its own page.
    #[track_caller]
    fn check_controls(clicks: &[(&str, bool)], expected: Option<&str>) {
        let control = |setting: &str, embedded: Option<Vec<String>>| Control {
            setting: setting.into(),
            label: "Label".into(),
            choices: Vec::new(),
            all_clients: false,
            embedded,
        };
        let offered = offered(&[control("client.billing-job", Some(Vec::new())), control("keys", None)]);
        let mut choices = Choices::new("key-bytes");
        for (name, is_on) in clicks {
            choices.pick(name, *is_on, &offered);
        }
        let attributes = choices.attributes();
        let found = attributes.iter().find(|(name, _)| *name == "controls").map(|(_, value)| value.as_str());
        assert_eq!(found, expected, "{clicks:?}");
    }

    #[test]
    fn a_click_on_a_control_keeps_the_others_as_the_widget_shows_them() {
        check_controls(&[], None);
        check_controls(&[("undo", true)], Some("play step speed undo branch keys"));
        check_controls(&[("client", true), ("play", false)], Some("client step speed branch keys"));
        check_controls(&[("keys", false)], Some("play step speed branch"));
        check_controls(&[("keys", false), ("keys", true)], None);
        let all = ["play", "step", "speed", "branch", "keys"].map(|name| (name, false));
        check_controls(&all, Some(""));
    }

    #[test]
    fn another_lesson_keeps_only_controls_that_it_offers() {
        let mut choices = Choices::new("key-bytes");
        choices.controls = Some(["play", "step", "speed", "branch", "keys"].map(str::to_owned).into());
        choices.fit(&offered(&[]));
        assert_eq!(choices.controls, None);
    }

    #[test]
    fn a_partition_count_is_checked_before_it_is_taken_over() {
        let mut choices = Choices::new("key-bytes");
        assert!(choices.set_partitions("many").is_err());
        assert_eq!(choices.set_partitions(" 6 "), Ok(()));
        assert_eq!(choices.partitions, "6");
    }
}
