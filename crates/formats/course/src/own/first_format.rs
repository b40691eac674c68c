//! Recognizes a lesson file of the first release (2b72a79), and converts it to the current format.
//!
//! That format had no headings, views or bindings. The conversion writes out what it implied.

use serde_json::Value;

use crate::lesson::{Act, Lesson, StepAction};
use crate::panel::Panel;
use crate::stored::{fields, items};
use crate::template::{escape_braces, names};

/// The fields of one kind of table in the first format, which refused all others.
struct Table {
    required: &'static [&'static str],
    optional: &'static [&'static str],
}

const LESSON: Table = Table {
    required: &["slug", "title", "group", "question", "intro", "fine_print", "code", "act"],
    optional: &["control", "prediction", "counts_acts", "check", "constant"],
};
const ACT: Table = Table { required: &["id", "title", "scenario"], optional: &["settings", "panels", "step", "later"] };
const STEP: Table = Table { required: &["id", "caption"], optional: &["action", "point_at", "done", "ask", "later"] };
const ACTION: Table = Table {
    required: &[],
    optional: &["label", "settings", "reset", "open", "commands", "console", "step_to", "run_to", "run"],
};

/// A name in braces that starts like this is a binding, and cannot be a placeholder such as `orders-{shard}`.
const BINDING_PREFIXES: [&str; 11] = [
    "setting.",
    "topic/",
    "partition/",
    "replica/",
    "record/",
    "broker/",
    "producer/",
    "consumer/",
    "transaction/",
    "group/",
    "share/",
];

impl Table {
    fn matches(&self, table: &Value) -> bool {
        let is_known = |name: &str| self.required.contains(&name) || self.optional.contains(&name);
        self.required.iter().all(|name| table.get(name).is_some()) && fields(table).all(|(name, _)| is_known(name))
    }
}

/// Whether a parsed file has every field that the first format required, and nothing that came later.
pub(super) fn matches(file: &Value) -> bool {
    let is_step = |step: &Value| {
        let mut texts = [&step["caption"], &step["action"]["label"]].into_iter().filter_map(Value::as_str);
        STEP.matches(step) && ACTION.matches(&step["action"]) && !texts.any(has_later_syntax)
    };
    let is_act = |act: &Value| ACT.matches(act) && items(&act["step"]).iter().all(is_step);
    LESSON.matches(file) && items(&file["act"]).iter().all(is_act)
}

fn has_later_syntax(text: &str) -> bool {
    let is_binding = |name: &String| {
        let source = name.rsplit_once(" @").map_or(name.as_str(), |(_, source)| source);
        BINDING_PREFIXES.iter().any(|prefix| source.starts_with(prefix))
    };
    text.contains("](show:") || names(text).iter().any(is_binding)
}

/// Converts a prepared lesson, in which the panels that stand for a view have already set that view.
pub(super) fn convert(lesson: &mut Lesson) {
    for act in &mut lesson.acts {
        if !act.steps.is_empty() {
            act.view.get_or_insert_with(|| "cluster".to_owned());
        }
        for step in &mut act.steps {
            step.heading = Some(act.title.clone());
            step.texts_mut().for_each(|text| *text = escape_braces(text));
            step.claims.clear();
        }
        keep_panels_open(act);
    }
}

/// A panel stayed open until a step opened another one, and a command line opened the terminal.
fn keep_panels_open(act: &mut Act) {
    let mut open = act.panels.iter().copied().find(|panel| panel.view().is_none());
    for step in &mut act.steps {
        let terminal = step.action.as_ref().and_then(|action| action.console.as_ref()).map(|_| Panel::Terminal);
        open = step.panel().or(terminal).or(open);
        if open != step.panel() {
            // An instant action needs no button, so an act still opens on a first step that had none.
            step.action.get_or_insert_with(|| StepAction { instant: true, ..StepAction::default() }).open.extend(open);
        }
    }
}
