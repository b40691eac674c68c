//! The attributes of a widget, read and checked once. Their names are checked in `element.js`, before wasm loads.

mod language;
mod reader;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use course::{Panel, Settings};
use engine::{InputError, Time};
use figure::TextSize;
use player::Sandbox;
use views::View;

pub use self::language::{LanguageOptions, WantedLanguage};
use self::reader::Reader;

/// Controls of the time bar and around it. All other names of controls are settings.
const TRANSPORT: [&str; 9] = ["play", "step", "back", "time", "speed", "reset", "undo", "branch", "link"];
/// The default controls, which are those of the time bar.
const TRANSPORT_DEFAULT: [&str; 6] = ["play", "step", "back", "time", "speed", "branch"];
/// Attributes that are settings of the same name.
const SETTINGS: [&str; 5] = ["client", "compare", "partitions", "seed", "keys"];
/// Panels that every widget has.
const PANELS: [&str; 5] = ["strip", "code", "describe", "log", "steps"];
/// Words for several locks at once.
const LOCK_WORDS: [&str; 3] = ["all", "cluster", "commands"];
/// Settings that change the cluster rather than its clients.
const CLUSTER: [&str; 5] = ["partitions", "grow", "replication_factor", "topic", "commands"];

/// Reads a number. In a browser it is `Number`, as for the element's properties.
pub type ToNumber = fn(&str) -> Option<f64>;

/// What a widget opens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    /// A lesson by its slug.
    Lesson(String),
    /// A scenario by its name.
    Scenario(String),
    /// A share link.
    Link(String),
    /// A teacher's file, which `element_lesson.js` has fetched or found inside the element.
    File {
        /// Its name, for messages.
        name: String,
        /// Its content.
        bytes: Rc<[u8]>,
        /// The link at which the element was before a crash, or before it left the document.
        resume: Option<String>,
    },
}

/// Whether a lesson's text and button are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Steps {
    /// They are.
    Shown,
    /// `steps="none"`: the play button leads through the steps instead.
    Hidden,
    /// `panels` does not list them: the widget plays the act's scenario.
    Omitted,
}

/// The attributes of a widget.
#[derive(Clone, Debug, PartialEq)]
pub struct Options {
    /// `None` if no attribute names a source.
    pub source: Option<Source>,
    /// The id of a question or challenge, which is opened instead of a source.
    pub practice: Option<String>,
    /// Figure text, which is opened instead of a source.
    pub figure: Option<String>,
    /// Set if a view by itself stands for a sandbox. The source is then its scenario.
    pub sandbox: Option<&'static Sandbox>,
    /// Id of the lesson's act; the first one by default.
    pub act: Option<String>,
    /// Id of the step to open at.
    pub step: Option<String>,
    /// Whether the lesson's steps are shown.
    pub steps: Steps,
    /// The source is the link at which the element was before a crash, or before it left the document.
    pub is_resumed: bool,
    /// Overrides the lesson's view, or the scenario's default view.
    pub view: Option<View>,
    /// What the view is about.
    pub focus: Option<String>,
    /// Overrides the layers of the lesson or the sandbox.
    pub layers: Option<Vec<String>>,
    /// Another name for the first topic.
    pub topic: Option<String>,
    /// Overrides for the scenario.
    pub settings: Settings,
    /// The same settings as they were written.
    pub setting_texts: BTreeMap<&'static str, String>,
    /// Where playing stops.
    pub until: Option<Time>,
    /// Whether playing starts again at its end.
    pub loops: bool,
    /// Where the playhead starts. A link has its own position.
    pub time: Option<Time>,
    /// Speed in thousandths.
    pub speed: Option<u32>,
    /// Whether it plays as soon as it is visible.
    pub autoplay: bool,
    /// The controls to show; `None` for the lesson's default.
    pub controls: Option<BTreeSet<String>>,
    /// What readers see but cannot change.
    pub lock: BTreeSet<String>,
    /// The panels to show; `None` for the lesson's default.
    pub panels: Option<BTreeSet<String>>,
    /// `light`, `dark`, or the system's choice.
    pub theme: Option<String>,
    /// Overrides the `text` option of a figure.
    pub text_size: Option<TextSize>,
    pub language: LanguageOptions,
}

impl Options {
    /// Parses attributes. Invalid ones are ignored and returned as errors.
    pub fn read(attributes: &BTreeMap<String, String>, to_number: ToNumber) -> (Options, Vec<InputError>) {
        let mut reader = Reader { attributes, problems: Vec::new(), to_number };
        let (view, topic) = (reader.view(), reader.topic());
        // A link cannot carry a lesson with a renamed topic, so such a widget starts again instead.
        let resume = reader.text("resume").filter(|_| topic.is_none());
        let (settings, setting_texts) = reader.settings();
        let time = reader.time("t");
        let panels = reader.words("panels", &[&PANELS[..], &Panel::ALL.map(Panel::name)[..]].concat());
        let figure = reader.figure();
        let practice = reader.practice().filter(|_| figure.is_none());
        let options = Options {
            is_resumed: resume.is_some(),
            source: if practice.is_some() || figure.is_some() { None } else { reader.source(view, resume) },
            practice,
            figure,
            sandbox: reader.sandbox(),
            layers: reader.layers(view),
            act: reader.text("lesson-act"),
            step: reader.text("step"),
            steps: reader.steps(panels.as_ref()),
            view,
            focus: reader.text("focus"),
            topic,
            settings,
            setting_texts,
            time,
            until: reader.until(time),
            loops: attributes.contains_key("loop"),
            speed: reader.speed(),
            autoplay: attributes.contains_key("autoplay"),
            controls: reader.words("controls", &[&TRANSPORT[..], &setting_names()[..]].concat()),
            lock: reader
                .words("lock", &[&LOCK_WORDS[..], &TRANSPORT[..], &setting_names()[..]].concat())
                .unwrap_or_default(),
            panels,
            theme: reader.theme(),
            text_size: reader.text_size(),
            language: LanguageOptions::read(&reader),
        };
        if options.is_keys_only() {
            reader.refuse_without_simulation();
        }
        (options, reader.problems)
    }

    /// The lesson panels that `panels` names.
    pub fn named_panels(&self) -> impl Iterator<Item = Panel> {
        Panel::ALL.into_iter().filter(|panel| self.panels.as_ref().is_some_and(|named| named.contains(panel.name())))
    }

    /// Whether `panels` names something to show below the figure.
    pub fn has_panels(&self) -> bool {
        self.panels.iter().flatten().any(|name| name != "steps")
    }

    /// Whether there is a source, a practice item or a figure.
    pub fn names_content(&self) -> bool {
        self.source.is_some() || self.practice.is_some() || self.figure.is_some()
    }

    /// Whether it is the keys view by itself, without a simulation.
    pub fn is_keys_only(&self) -> bool {
        !self.names_content() && self.view == Some(View::Keys)
    }

    /// Whether both open the same place of the same files.
    pub fn opens_same(&self, other: &Options) -> bool {
        (&self.source, &self.act, &self.step, &self.topic) == (&other.source, &other.act, &other.step, &other.topic)
            && self.sandbox == other.sandbox
    }

    /// The settings that differ from those before, by name. One that was removed has an empty value.
    pub fn changed_settings<'a>(&'a self, before: &'a Options) -> impl Iterator<Item = (&'static str, &'a str)> {
        let changed =
            SETTINGS.into_iter().filter(|name| self.setting_texts.get(name) != before.setting_texts.get(name));
        changed.map(|name| (name, self.setting_texts.get(name).map_or("", String::as_str)))
    }

    /// Whether a control of the time bar is shown.
    pub fn shows(&self, control: &str) -> bool {
        match &self.controls {
            Some(named) => named.contains(control),
            None => TRANSPORT_DEFAULT.contains(&control),
        }
    }

    /// Whether a setting's control is shown, given whether the lesson offers it in a widget.
    pub fn shows_setting(&self, setting: &str, is_offered: bool) -> bool {
        match &self.controls {
            Some(named) => is_named(named, setting),
            None => is_offered,
        }
    }

    /// Whether readers may not change a control or a setting.
    pub fn locks(&self, name: &str) -> bool {
        let kind = kind_of(name);
        self.lock.contains("all")
            || is_named(&self.lock, name)
            || (self.lock.contains("cluster") && CLUSTER.contains(&kind))
    }
}

/// If the widget's file is figure text, makes that the attribute `figure`. [`Options::read`] leaves this out, because
/// recognizing a figure needs its vocabulary, which most widgets do not download.
pub fn adopt_figure_file(attributes: &mut BTreeMap<String, String>) {
    let reader = Reader { attributes, problems: Vec::new(), to_number: |_| None };
    if let Some(Source::File { name, bytes, .. }) = reader.file(None)
        && let Some(text) = player::figures::text_of(&name, &bytes)
    {
        attributes.remove("file");
        attributes.insert("figure".to_owned(), text);
    }
}

/// A setting is named in full or by its kind. `protocol` also names `choice.protocol`.
fn is_named(names: &BTreeSet<String>, setting: &str) -> bool {
    [setting, kind_of(setting), setting.trim_start_matches("choice.")].iter().any(|name| names.contains(*name))
}

/// `client.NAME` is controlled under the name `client`.
fn kind_of(setting: &str) -> &str {
    setting.split('.').next().unwrap_or(setting)
}

fn setting_names() -> Vec<&'static str> {
    let mut kinds = BTreeSet::new();
    kinds.extend(Settings::NAMES.iter().map(|name| kind_of(name)));
    kinds.into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Attributes as `name=value` lines; the paths of what is wrong.
    #[track_caller]
    fn check(attributes: &str, problems: &[&str]) -> Options {
        let attributes = attributes
            .lines()
            .map(|line| line.split_once('=').unwrap_or((line, "")))
            .map(|(name, value)| (name.trim().to_string(), value.to_string()))
            .collect();
        let (options, found) = Options::read(&attributes, |text| text.parse().ok());
        let paths: Vec<&str> = found.iter().map(|error| error.path.as_str()).collect();
        assert_eq!(paths, problems, "{found:?}");
        options
    }

    #[test]
    fn a_widget_has_one_source() {
        assert_eq!(check("lesson=key-bytes", &[]).source, Some(Source::Lesson("key-bytes".into())));
        assert_eq!(check("link=https://x/#/s/abc", &[]).source, Some(Source::Link("abc".into())));
        assert_eq!(check("lesson=a\nscenario=b", &["lesson"]).source, Some(Source::Lesson("a".into())));
        assert_eq!(check("client=java", &["lesson"]).source, None);
        assert_eq!(check("lesson=a\nresume=abc", &[]).source, Some(Source::Link("abc".into())));
        let file = Source::File { name: "a.toml".into(), bytes: [0xff, b'x'].into(), resume: Some("abc".into()) };
        assert_eq!(check("file-name=a.toml\nfile=\u{ff}x\nresume=abc", &[]).source, Some(file));
        check("file-name=a.toml\nfile=x\nlesson=a", &["lesson"]);
    }

    #[test]
    fn a_practice_item_takes_the_place_of_a_source() {
        assert_eq!(check("practice=C9", &[]).practice.as_deref(), Some("C9"));
        assert_eq!(check("practice=C9\nlesson=a", &["practice"]).source, None);
    }

    #[test]
    fn figure_text_comes_from_its_attribute_or_a_file() {
        for (file, is_figure) in [("keys a,b", true), ("title = 'keys'", false)] {
            let mut attributes = [("file-name".into(), "a.txt".into()), ("file".into(), file.into())].into();
            adopt_figure_file(&mut attributes);
            let (options, _) = Options::read(&attributes, |_| None);
            assert_eq!((options.figure.as_deref(), options.source.is_none()), (is_figure.then_some(file), is_figure));
        }
        check("figure=keys a\nlesson=a\npartitions=4\nautoplay", &["lesson", "partitions"]);
    }

    #[test]
    fn values_out_of_range_are_told_and_left_out() {
        let options = check("lesson=a\nt=-1\nspeed=1000\ntheme=night", &["t", "speed", "theme"]);
        assert_eq!((options.time, options.speed, options.theme), (None, None, None));
        let options = check("lesson=a\nt=12.4\nspeed=0.1", &[]);
        assert_eq!((options.time, options.speed), (Some(Time(12_400_000)), Some(100)));
    }

    #[test]
    fn controls_and_locks_are_names() {
        let options = check("lesson=a\ncontrols=client partitions play step\nlock=cluster", &[]);
        assert!(options.shows("play") && !options.shows("time"));
        assert!(options.shows_setting("client.billing-job", false) && !options.shows_setting("seed", true));
        assert!(options.locks("partitions") && !options.locks("client"));
        check("lesson=a\ncontrols=clients", &["controls"]);
        check("lesson=a\npanels=log strip hash-steps\nlock=everything", &["lock"]);
    }

    #[test]
    fn the_keys_view_needs_no_source() {
        assert!(check("view=keys\nkeys=a,b\ntopic=orders", &[]).is_keys_only());
        assert!(!check("view=keys\nlesson=a", &[]).is_keys_only());
        check("view=topic", &["lesson"]);
        check("view=keys\nuntil=3", &["until"]);
    }

    #[test]
    fn two_views_by_themselves_open_a_sandbox() {
        let options = check("view=group\npartitions=4", &[]);
        assert_eq!(options.source, Some(Source::Scenario("try-rebalances".into())));
        assert_eq!(check("view=transaction\nresume=abc", &[]).sandbox, Some(&Sandbox::TRANSACTIONS));
        assert!(!options.opens_same(&check("view=group\nscenario=try-rebalances", &[])));
        assert_eq!(check("view=group\nlesson=a", &[]).sandbox, None);
    }

    #[test]
    fn layers_are_those_of_the_view() {
        assert_eq!(check("lesson=a", &[]).layers, None);
        assert_eq!(check("lesson=a\nlayers=none", &[]).layers, Some(Vec::new()));
        assert_eq!(check("lesson=a\nlayers=history", &[]).layers, Some(vec!["history".to_owned()]));
        assert_eq!(check("view=group\nlayers=all", &[]).layers.unwrap(), View::Group.layers());
        check("view=transaction\nlayers=heartbeats", &["layers"]);
    }

    #[test]
    fn mistakes_in_the_attributes_of_a_figure_are_named() {
        check("lesson=a\nview=kyes\ntopic=my topic\nsteps=3\nt=5\nuntil=4", &["view", "topic", "steps", "until"]);
        assert_eq!(check("lesson=a\nsteps=none", &[]).steps, Steps::Hidden);
        assert_eq!(check("lesson=a\npanels=hash-steps", &[]).steps, Steps::Omitted);
    }

    #[test]
    fn a_view_is_not_a_panel() {
        for name in ["shelf", "timeline", "storage"] {
            assert_eq!(check(&format!("scenario=a\npanels={name}"), &["panels"]).view, None);
        }
    }

    #[test]
    fn without_a_list_a_widget_shows_only_its_time_bar() {
        let options = check("lesson=a", &[]);
        assert!(options.shows("play") && options.shows("branch") && !options.shows("reset"));
        assert!(options.shows_setting("client", true) && !options.shows_setting("client", false));
    }
}
