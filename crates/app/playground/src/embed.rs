//! The attributes of a widget that shows what is on screen, and the snippets that put it into a page.

mod keyed_sends;
pub mod switches;

use std::rc::Rc;

use course::Settings;
use engine::event::TopicPartition;
use engine::scenario::Scripted;
use engine::timeline::TimedCommand;
use engine::{Command, Duration, Moment, Scenario, Timeline};
use figure::script::{Line, decimal_seconds, quote};
use player::{LessonRunner, Opening, Player, RunStats, Sandbox};

use crate::Workbench;

/// The settings that a widget has an attribute for.
const SETTINGS: [&str; 5] = ["client", "compare", "partitions", "seed", "keys"];
/// What readers without scripts see.
const FALLBACK: &str = "An interactive Kafka figure. It needs JavaScript.";

/// The attributes of a widget, in the order in which they are written. A flag has an empty value.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Embed(pub Vec<(&'static str, String)>);

impl Embed {
    /// The open lesson with its act, step, settings, view, focus and time as readable attributes. `None` if those would
    /// show another run or moment, which only a share link can hold.
    pub fn of_lesson(runner: &LessonRunner, player: &Player) -> Option<Embed> {
        let (act, step) = (runner.act(), runner.step().map(|step| step.id.clone()));
        let scenarios = [(act.scenario.clone(), runner.scenario().clone())].into();
        let opening = Opening {
            act: Some(act.id.clone()),
            step: step.clone(),
            ..Opening::new(Rc::clone(runner.lesson()), scenarios)
        };
        let (written, _) = LessonRunner::open(opening.clone()).ok()?;
        let mut attributes = vec![("lesson", runner.lesson().slug.clone()), ("lesson-act", act.id.clone())];
        attributes.extend(step.map(|step| ("step", step)));
        let mut settings = Settings::default();
        for name in SETTINGS.into_iter().filter(|name| runner.settings().get(name) != written.settings().get(name)) {
            let value = runner.settings().get(name)?;
            settings.set(name, &value).ok()?;
            attributes.push((name, value));
        }
        let (widget, mut shown) = LessonRunner::open(Opening { settings, ..opening }).ok()?;
        attributes.extend((shown.view() != player.view()).then(|| ("view", player.view().id().to_owned())));
        if shown.subject().focus != player.subject().focus {
            attributes.push(("focus", player.subject().focus.clone()?));
        }
        let state = |player: &Player| (player.runs.position(), player.timeline(0).trace_hash());
        if state(&shown) != state(player) {
            shown.seek(player.now());
            attributes.push(("t", decimal_seconds(player.now().0)));
        }
        let is_same = widget.settings() == runner.settings()
            && shown.timeline(0).commands().len() == player.timeline(0).commands().len()
            && state(&shown) == state(player);
        is_same.then_some(Embed(attributes))
    }

    /// The value of an attribute.
    pub fn get(&self, wanted: &str) -> Option<&str> {
        self.0.iter().find(|(name, _)| *name == wanted).map(|(_, value)| value.as_str())
    }

    /// The height that the widget reserves, as in `web/widget/element_box.js`. A figure's height is known only once it
    /// is drawn, so a figure gets the largest.
    pub fn reserved_height(&self) -> u32 {
        let has_run = ["lesson", "link", "scenario"].iter().any(|name| self.get(name).is_some());
        let has_text = self.get("steps") != Some("none") && self.get("panels").is_none_or(|all| all.contains("steps"));
        match has_run {
            false if self.get("figure").is_some() => 680,
            false if self.get("view") == Some(Sandbox::OVERVIEW.view.id()) => 680,
            false if self.get("view").and_then(Sandbox::of_view).is_some() => 532,
            false => 402,
            true if has_text && self.get("scenario").is_none() => 680,
            true if self.get("controls").or(self.get("lock")).is_some() => 520,
            true => 452,
        }
    }

    /// `write_lines` quotes a value of several lines, which HTML and JSX write differently.
    fn attributes(&self, write_lines: fn(&str) -> String) -> String {
        let attribute = |(name, value): &(&str, String)| match value.as_str() {
            "" if *name != "controls" && *name != "panels" => format!(" {name}"),
            value if value.contains('\n') => format!(" {name}={}", write_lines(value)),
            value => format!(" {name}=\"{}\"", html(value)),
        };
        self.0.iter().map(attribute).collect()
    }

    /// The element with its script. `site` is the URL of the site's folder, with a slash at its end.
    pub fn element(&self, site: &str) -> String {
        let attributes = self.attributes(html_lines);
        let widget = format!("<logarium-widget{attributes}>\n  {FALLBACK}\n</logarium-widget>");
        // In Markdown, a tag of several lines stays HTML only inside a block that another tag has begun.
        let block = if attributes.contains('\n') { format!("<div>\n{widget}\n</div>") } else { widget };
        format!("{}\n{block}", script(site))
    }

    /// A React component that uses the npm package.
    pub fn react(&self) -> String {
        let tag = format!("<logarium-widget{} />", self.attributes(template_literal));
        format!("import \"logarium\";\n\nexport function KafkaFigure() {{\n  return {tag};\n}}")
    }
}

/// The figure with the view and focus that are on screen. It opens on its result, unless the playhead has been moved
/// back before one of the user's moves.
///
/// # Errors
/// As for [`Workbench::figure_text`].
pub fn figure_on_screen(bench: &Workbench, player: &Player) -> Result<String, String> {
    let is_rewound = !player.timeline(0).later_commands().is_empty() && player.now().0 > 0;
    let text = bench.figure_text(player, player.view())?;
    let mut lines = Vec::from_iter(text.lines().map(str::to_owned));
    let at = is_rewound.then(|| ("at", format!("{}s", decimal_seconds(player.now().0))));
    // A figure can focus only on what its text names, so not on an internal topic.
    let is_named = |name: &str| text.split([' ', '\n', ',', '=', ';']).any(|word| word == name);
    let is_known = |part: &str| is_named(part) || TopicPartition::split(part).is_some_and(|(topic, _)| is_named(topic));
    let focus = player
        .subject()
        .focus
        .as_deref()
        .filter(|focus| focus.split([':', '@']).any(is_known))
        .map(|focus| ("focus", quote(focus)));
    if let Some(first) = lines.iter_mut().find(|line| !Line::new(line).terms.is_empty()) {
        for (name, value) in at.into_iter().chain(focus) {
            *first = Line::new(first).with_option(name, Some(&value));
        }
    }
    Ok(Some(lines.join("\n")).filter(|adjusted| figure::parse(adjusted).is_ok()).unwrap_or(text))
}

/// The first run as one scenario, whose script also holds every command that was given.
pub fn whole_scenario(player: &Player) -> Scenario {
    with_commands(player.timeline(0), |_| None)
}

/// The [`whole_scenario`] with each command at its position within its instant. Finding those replays parts of the run.
pub fn scenario_for_file(player: &Player) -> Scenario {
    let mut copy = player.timeline(0).clone();
    with_commands(player.timeline(0), |Moment { time, sequence }| {
        // A command without a sequence number is at the end of its instant.
        let before = sequence.checked_sub(1)?;
        copy.seek_moment(Moment { time, sequence: before });
        let is_within = copy.simulation().next_time().is_some_and(|next| next <= time);
        is_within.then(|| before - copy.observer().entries_before(time).unwrap_or(before))
    })
}

fn with_commands(run: &Timeline<RunStats>, mut position: impl FnMut(Moment) -> Option<u64>) -> Scenario {
    let mut whole = run.scenario().clone();
    for TimedCommand { moment, command } in run.commands() {
        whole.script.push(Scripted::new(Duration(moment.time.0), position(*moment), Command::clone(command)));
    }
    whole
}

/// A widget with its lesson in an attribute, which is the one form that HTML, Markdown and MDX all leave alone.
/// `lesson` must have no strings of several lines, which holds for an [`crate::recording::Export`].
pub fn inline_lesson(site: &str, lesson: &str) -> String {
    // In Markdown, the `div` begins an HTML block, and a blank line would end it.
    let lesson: String = lesson.split_inclusive('\n').filter(|line| !line.trim().is_empty()).collect();
    let lesson = lesson.replace('&', "&amp;").replace('\'', "&#39;").replace('<', "&lt;");
    let widget = format!("<logarium-widget lesson-text='\n{lesson}'>\n{FALLBACK}\n</logarium-widget>");
    format!("{}\n<div>\n{widget}\n</div>\n", script(site))
}

/// The tag that loads the widget from the site's folder.
pub fn script(site: &str) -> String {
    format!("<script type=\"module\" src=\"{}logarium.js\"></script>", html(site))
}

fn html(text: &str) -> String {
    text.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;")
}

/// Quotes text for HTML, line by line. A blank line would end an HTML block in Markdown, so its break is escaped.
fn html_lines(text: &str) -> String {
    let mut quoted = String::from('"');
    for line in html(text).split_inclusive('\n') {
        quoted += &if line.trim().is_empty() { line.replace('\n', "&#10;") } else { line.to_owned() };
    }
    quoted + "\""
}

/// Quotes text for JSX. Its compilers may join the lines of an ordinary attribute.
fn template_literal(text: &str) -> String {
    let escaped = text.replace('\\', "\\\\").replace('`', "\\`").replace("${", "\\${");
    format!("{{`{escaped}`}}")
}
