//! Parses the values of a widget's attributes, with a message for each mistake.

use std::collections::{BTreeMap, BTreeSet};

use course::Settings;
use engine::{InputError, Time, limits};
use figure::TextSize;
use player::Sandbox;
use views::View;

use super::{SETTINGS, Source, Steps, ToNumber};

/// Bounds of the attribute `speed`, in thousandths.
const SPEED: std::ops::RangeInclusive<f64> = 100.0..=100_000.0;
/// Besides the settings.
const NOT_FOR_FIGURES: &str = "lesson scenario link practice lesson-act view focus layers topic panels lock";

/// Reads one attribute at a time, and collects what is wrong.
pub struct Reader<'a> {
    pub attributes: &'a BTreeMap<String, String>,
    pub problems: Vec<InputError>,
    pub to_number: ToNumber,
}

impl Reader<'_> {
    /// The value of an attribute without space around it; an empty one counts as absent.
    pub fn text(&self, name: &str) -> Option<String> {
        let text = self.attributes.get(name)?.trim();
        (!text.is_empty()).then(|| text.to_string())
    }

    /// The id of a question or challenge. It wins over the other things to show.
    pub fn practice(&mut self) -> Option<String> {
        let id = self.text("practice")?;
        if let Some(other) = ["lesson", "scenario", "link", "src"].into_iter().find(|name| self.text(name).is_some()) {
            let message = "A widget can show only one thing at a time.".to_string();
            self.refuse("practice", message, format!("Remove either the practice or the {other} attribute."));
        }
        Some(id)
    }

    /// Figure text wins over every attribute that says what to show.
    pub fn figure(&mut self) -> Option<String> {
        // Not trimmed, so that lines and columns are those that the author sees.
        let text = self.text("figure").and(self.attributes.get("figure"))?.clone();
        for name in NOT_FOR_FIGURES.split(' ').chain(SETTINGS) {
            if self.text(name).is_some() {
                let message = format!("The {name} attribute does not apply to a figure.");
                self.refuse(name, message, "Remove it. The figure's text defines what is shown.".to_owned());
            }
        }
        Some(text)
    }

    fn refuse(&mut self, attribute: &'static str, message: String, hint: String) {
        let error = InputError::new("widget.attribute", message).at(attribute).hint(hint);
        self.problems.push(error);
    }

    /// `file` has one character for each byte. Neither it nor `file-name` is an attribute of the element.
    pub fn file(&self, resume: Option<String>) -> Option<Source> {
        let bytes = self.attributes.get("file")?.chars().map(|byte| byte as u8).collect();
        Some(Source::File { name: self.text("file-name")?, bytes, resume })
    }

    /// The link to `resume` replaces any other source, but it cannot hold the lesson in a file.
    pub fn source(&mut self, view: Option<View>, resume: Option<String>) -> Option<Source> {
        let file = self.file(resume.clone());
        if file.is_none() && resume.is_some() {
            return resume.map(Source::Link);
        }
        let found: Vec<Source> = [
            file,
            self.text("link").map(|link| Source::Link(link_text(&link))),
            self.text("lesson").map(Source::Lesson),
            self.text("scenario").map(Source::Scenario),
            self.sandbox().map(|sandbox| Source::Scenario(sandbox.scenario.to_owned())),
        ]
        .into_iter()
        .flatten()
        .collect();
        match found.len() {
            0 if view == Some(View::Keys) => {}
            0 => self.refuse(
                "lesson",
                "This widget has nothing to show.".to_string(),
                "Add a figure, lesson, src, scenario, link or practice attribute, or set view to keys, transaction or group."
                    .to_string(),
            ),
            1 => {}
            _ => self.refuse(
                "lesson",
                "A widget can show only one thing at a time.".to_string(),
                "Keep only one of these: the lesson attribute, the scenario attribute, the link attribute, or your \
                 own lesson file.".to_string(),
            ),
        }
        found.into_iter().next()
    }

    pub fn sandbox(&self) -> Option<&'static Sandbox> {
        let has_source =
            ["lesson", "scenario", "link", "practice", "file-name"].iter().any(|name| self.text(name).is_some());
        Sandbox::of_view(&self.text("view")?).filter(|_| !has_source)
    }

    /// Without a `view`, it is not known yet which views will be shown, so the layers of any view are valid.
    pub fn layers(&mut self, view: Option<View>) -> Option<Vec<String>> {
        let mut known = vec!["none", "all"];
        for other in View::ALL.into_iter().filter(|other| view.is_none_or(|view| view == *other)) {
            for layer in other.layers() {
                if !known.contains(layer) {
                    known.push(layer);
                }
            }
        }
        let named = self.words("layers", &known)?;
        let layers = known.into_iter().skip(2).filter(|layer| named.contains("all") || named.contains(*layer));
        Some(layers.map(str::to_owned).collect())
    }

    pub fn settings(&mut self) -> (Settings, BTreeMap<&'static str, String>) {
        let (mut settings, mut texts) = (Settings::default(), BTreeMap::new());
        for name in SETTINGS {
            let Some(text) = self.text(name) else { continue };
            match settings.set_attribute(name, &text) {
                Ok(()) => _ = texts.insert(name, text),
                Err(error) => self.problems.push(error),
            }
        }
        (settings, texts)
    }

    pub fn view(&mut self) -> Option<View> {
        let id = self.text("view")?;
        if View::from_id(&id).is_none() {
            let hint = course::suggest::hint(&id, View::ALL.map(View::id));
            self.refuse("view", format!("There is no view \"{id}\"."), hint);
        }
        View::from_id(&id)
    }

    pub fn topic(&mut self) -> Option<String> {
        let name = self.text("topic")?;
        let message = match keymap::KeyMap::default().set("topic", &name) {
            Err(error) => error.message,
            Ok(()) if self.text("link").is_some() => {
                "The topic attribute cannot rename a topic in a share link. Remove topic or link.".to_owned()
            }
            Ok(()) => return Some(name),
        };
        self.refuse("topic", message, String::new());
        None
    }

    pub fn steps(&mut self, panels: Option<&BTreeSet<String>>) -> Steps {
        match self.text("steps").as_deref() {
            Some("none") => return Steps::Hidden,
            Some(other) => {
                let hint = "Write steps=\"none\" to hide the lesson's text, or step=\"ID\" to open at a step.";
                self.refuse("steps", format!("steps=\"{other}\" is not valid."), hint.to_owned());
            }
            None => {}
        }
        if panels.is_none_or(|named| named.contains("steps")) { Steps::Shown } else { Steps::Omitted }
    }

    pub fn until(&mut self, start: Option<Time>) -> Option<Time> {
        let (until, start) = (self.time("until")?, start.unwrap_or(Time::ZERO));
        if until <= start {
            self.refuse("until", format!("until ({until}) must be later than t ({start})."), String::new());
        }
        (until > start).then_some(until)
    }

    pub fn refuse_without_simulation(&mut self) {
        for name in ["lesson-act", "step", "t", "until"] {
            if self.text(name).is_some() {
                let message = format!(
                    "The {name} attribute needs a simulation, but view=\"keys\" alone does not run a simulation."
                );
                self.refuse(name, message, "Remove this attribute, or add a lesson or scenario attribute.".to_owned());
            }
        }
    }

    fn number(&mut self, name: &'static str, range: std::ops::RangeInclusive<f64>, expected: &str) -> Option<f64> {
        let text = self.text(name)?;
        let number = (self.to_number)(&text).filter(|number| range.contains(number));
        if number.is_none() {
            let message = format!("{name}=\"{text}\" is not {expected}.");
            self.refuse(name, message, String::new());
        }
        number
    }

    pub fn time(&mut self, name: &'static str) -> Option<Time> {
        let last = limits::TIME_MAX.0 as f64 / 1e6;
        let seconds = self.number(name, 0.0..=last, "a time in seconds, such as \"12.4\"")?;
        Some(Time((seconds * 1e6).round() as u64))
    }

    pub fn speed(&mut self) -> Option<u32> {
        let (slowest, fastest) = (SPEED.start() / 1e3, SPEED.end() / 1e3);
        let factor = self.number("speed", slowest..=fastest, "a number from 0.1 to 100")?;
        Some((factor * 1e3).round() as u32)
    }

    pub fn theme(&mut self) -> Option<String> {
        let text = self.text("theme")?;
        if ["auto", "light", "dark"].contains(&text.as_str()) {
            return Some(text);
        }
        let hint = course::suggest::hint(&text, ["auto", "light", "dark"]);
        self.refuse("theme", format!("There is no theme \"{text}\"."), hint);
        None
    }

    pub fn text_size(&mut self) -> Option<TextSize> {
        let name = self.text("text")?;
        let size = TextSize::from_name(&name);
        if size.is_none() {
            let hint = course::suggest::hint(&name, TextSize::ALL.map(TextSize::name));
            self.refuse("text", format!("There is no text size \"{name}\"."), hint);
        }
        size
    }

    /// A list of names separated by spaces or commas; an absent attribute is no list, an empty one an empty list.
    pub fn words(&mut self, attribute: &'static str, known: &[&str]) -> Option<BTreeSet<String>> {
        let text = self.attributes.get(attribute)?.clone();
        let mut words = BTreeSet::new();
        for word in text.split([' ', ',', '\n', '\t']).filter(|word| !word.is_empty()) {
            if known.contains(&word) || (matches!(attribute, "controls" | "lock") && is_full_setting(word)) {
                words.insert(word.to_string());
                continue;
            }
            let hint = course::suggest::hint(word, known.iter().copied());
            self.refuse(attribute, format!("\"{word}\" is not a valid name in the {attribute} attribute."), hint);
        }
        Some(words)
    }
}

/// Whether a word is a setting with a dot in its name, such as `producer.acks`.
fn is_full_setting(word: &str) -> bool {
    let is_kind = |kind: &str| word.len() > kind.len() && word.starts_with(kind);
    Settings::NAMES.iter().any(|name| name.strip_suffix("NAME").map_or(*name == word, is_kind))
}

/// The link itself, also if a whole address was pasted.
fn link_text(given: &str) -> String {
    given.rsplit("#/s/").next().unwrap_or(given).to_string()
}
