//! Helpers that read the visible items, text and numbers of a picture.

use std::rc::Rc;

use explain::Explanation;
use picture::{Action, Area, Control, Item, Picture, Shape, Text, ViewChange};
use player::Values;
use views::Subject;

use super::play::Stop;
use super::state::State;

/// A regular expression that is compiled once.
macro_rules! pattern {
    ($text:expr) => {{
        static PATTERN: std::sync::LazyLock<regex_lite::Regex> =
            std::sync::LazyLock::new(|| regex_lite::Regex::new($text).expect("the pattern is valid"));
        &*PATTERN
    }};
}
pub(crate) use pattern;

/// The name of a broken rule, and the details of the violation.
pub type Breach = (&'static str, String);

/// The part of a picture under one headline, and the simulation runs that this part shows.
pub struct Screen<'a> {
    pub view: &'static str,
    pub picture: &'a Picture,
    pub items: Vec<&'a Item>,
    pub states: &'a [State],
    /// The ranked list of each of those runs.
    pub explanations: &'a [Rc<[Explanation]>],
    values: &'a Values,
    pub subject: &'a Subject,
    is_figure: bool,
}

impl<'a> Screen<'a> {
    /// Returns one screen per simulation run if the runs are drawn separately, and otherwise a single screen.
    pub fn all(stop: &'a Stop, picture: &'a Picture) -> Vec<Screen<'a>> {
        let side_of = |item: &Item| item.id.strip_prefix("run-")?.split_once('/')?.0.parse::<usize>().ok();
        let visible = || picture.items.iter().map(|item| &**item).filter(|item| item.opacity > 0.0);
        let is_split = visible().any(|item| side_of(item).is_some() && item.id.ends_with("/outcome"));
        let is_figure = !stop.subject.may_adjust("commands");
        let screen = |(side, states): (usize, &'a [State])| {
            let explanations = &stop.explanations[side..side + states.len()];
            let items = visible().filter(|item| !is_split || side_of(item).unwrap_or(0) == side).collect();
            Screen {
                view: stop.view,
                picture,
                items,
                states,
                explanations,
                values: &stop.values,
                subject: &stop.subject,
                is_figure,
            }
        };
        stop.states.chunks(if is_split { 1 } else { stop.states.len() }).enumerate().map(screen).collect()
    }

    pub fn value(&self, name: &str) -> Option<String> {
        self.values.read(name).map(|reading| reading.to_string())
    }

    /// Returns whether a control selects the named item. Always false for a figure, which is exported without controls.
    pub fn has_switch_to(&self, name: &str) -> bool {
        let mut actions = self.picture.controls.iter().flat_map(Control::actions);
        !self.is_figure && actions.any(|action| matches!(action, Action::View(ViewChange::Focus(own)) if own == name))
    }

    pub fn item(&self, id: &str) -> Option<&'a Item> {
        self.items.iter().copied().find(|item| own_id(item) == id)
    }

    /// Returns the items whose center is inside `below`.
    pub fn items_on(&self, below: &Item) -> Vec<&'a Item> {
        let (area, middle) = (below.bounds(), |item: &Item| Area::around(item.bounds().center(), 0.0, 0.0));
        self.items.iter().copied().filter(|item| area.holds(middle(item))).collect()
    }

    pub fn lines(&self) -> impl Iterator<Item = String> {
        self.items.iter().flat_map(|item| texts(item)).map(Text::content)
    }
}

pub fn texts(item: &Item) -> impl Iterator<Item = &Text> {
    let visible = item.parts.iter().filter(|part| part.opacity > 0.0);
    visible.filter_map(|part| if let Shape::Text(text) = &part.shape { Some(text) } else { None })
}

/// Returns an item's id without the prefix of its run.
pub fn own_id(item: &Item) -> &str {
    item.id.split_once('/').filter(|(run, _)| !run.contains(':')).map_or(&item.id, |(_, id)| id)
}

/// Returns the words and names in a text.
pub fn words(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|sign: char| !sign.is_alphanumeric() && !"-_.…".contains(sign));
    words.map(|word| word.trim_end_matches('.')).filter(|word| !word.is_empty())
}

/// Returns the numbers that an item shows, such as "2,048". Ignores digits in names such as "P0" or "orders-0".
pub fn numbers(item: &Item) -> Vec<u64> {
    let line = Vec::from_iter(texts(item).map(Text::content)).join(" ").replace(',', "");
    words(&line).filter_map(|word| word.parse().ok()).collect()
}

/// Whether a note shows the number of omitted items. Indirect forms also count: two numbers that add up to that number,
/// a form such as "5 of 12", or a total that includes the omitted items.
pub fn shows_count(item: &Item, count: u64) -> bool {
    let (shown, total) = (numbers(item), item.omissions.iter().map(|it| it.count).sum());

    // A fold names or counts its offsets, and those may include deleted ones.
    let is_fold = item.omissions.iter().any(|it| it.noun == "offset")
        && match shown[..] {
            [first, last] => last + 1 >= first + count,
            [only] => count == 1 || only >= count,
            _ => false,
        };
    shown.contains(&count)
        || shown.contains(&total)
        || is_fold
        || shown.windows(2).any(|pair| pair[0] + pair[1] == count || pair[0] + count == pair[1])
}

/// Parses a number such as "2,048".
pub fn number(text: &str) -> Option<u64> {
    text.replace(',', "").parse().ok()
}
