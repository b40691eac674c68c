//! Places the "Why?" button and the menu of other situations beside the headline.

use explain::{Explanation, Source};
use messages::{tr, trn};
use picture::{Action, Area, ButtonStyle, ButtonVariant, Control, ControlKind, Item, Segment, Shape, Text};

use crate::options::EXPLANATION;
use crate::{Input, Outcome};

/// The id of the "Why?" button, and the name in its [`Action::Show`]. The action's value is an explanation's id.
pub const WHY: &str = "why";
/// The id of the menu of other situations.
pub const MORE: &str = "more-explanations";

const GAP: f32 = 6.0;
const HEIGHT: f32 = 24.0;
/// On the detail line, a button must stay clear of the headline's text.
const LOW_HEIGHT: f32 = 19.0;
/// To make room for the buttons, the headline gives up at most a third of its characters.
const KEPT_SHARE_MIN: f32 = 0.66;

/// The explanation that "Why?" opens: the headline's own, or else the leading one if anything is going on.
fn explained(input: &Input<'_>, outcome: &Outcome) -> Option<Explanation> {
    let leading = input.leading()?;
    match outcome.kind {
        // The view has passed over the leading explanation.
        Some(kind) if kind != leading.kind => input.explanations().iter().find(|other| other.kind == kind).cloned(),
        Some(_) => Some(leading),
        None => (leading.source != Source::Healthy).then_some(leading),
    }
}

/// Returns "Why?", followed by the menu if other situations hold. It is empty if they would give something away.
fn buttons(input: &Input<'_>, outcome: &Outcome) -> Vec<Control> {
    let subject = input.subject;
    let is_secret = !input.shows_future || subject.symptom.is_some();
    if !subject.options.offers_why || subject.options.hides_outcome || is_secret {
        return Vec::new();
    }
    let Some(leading) = explained(input, outcome) else { return Vec::new() };
    let id = leading.id();
    let mut entries = Vec::new();
    for other in input.explanations().iter() {
        if other.source < Source::Routine && other.id() != id {
            entries.push(Segment::new(&other.headline[0], Action::Show(EXPLANATION.to_owned(), other.id())));
        }
    }
    let mut buttons = vec![Control::new(WHY, tr!("Why?"), ControlKind::button(Action::Show(WHY.to_owned(), id)))];
    if !entries.is_empty() {
        // Translators: A menu beside the headline, which lists the other things that are going on.
        let label = trn!(situations = entries.len(), "{situations} more", "{situations} more");
        let style = ButtonStyle { variant: ButtonVariant::Link, ..ButtonStyle::default() };
        buttons.push(Control::new(MORE, label, ControlKind::Menu(entries, style)));
    }
    buttons
}

fn width(buttons: &[Control]) -> f32 {
    buttons.iter().map(|button| GAP + button.natural_width()).sum()
}

/// The headline's text, or for `index` 1 that of the detail line.
fn text_of(item: &Item, index: usize) -> Option<&Text> {
    let mut texts = item.parts.iter().filter_map(|part| match &part.shape {
        Shape::Text(text) => Some(text),
        _ => None,
    });
    texts.nth(index)
}

/// Lines the buttons up after a text, at the height of `row`.
fn line_up(buttons: &[Control], text: Option<&Text>, row: Area) -> Vec<Control> {
    // A text's measured width has enough slack to serve as the first gap.
    let mut x = text.map_or(row.x, |text| text.at.x + text.width()) + 2.0;
    let mut placed = Vec::new();
    for button in buttons {
        let width = button.natural_width();
        placed.push(button.clone().at(Area { x: x.floor(), width, ..row }));
        x += width + GAP;
    }
    placed
}

/// Draws the headline and its detail line, and places the buttons that belong to them.
pub fn headline(input: &Input<'_>, outcome: &Outcome, line: Area, detail: Option<Area>) -> (Item, Vec<Control>) {
    let plain = outcome.item("outcome", line, detail);
    let buttons = buttons(input, outcome);
    let Some(full) = text_of(&plain, 0).filter(|_| !buttons.is_empty()) else { return (plain, Vec::new()) };
    let row = line.inset(0.0, (line.height - HEIGHT) / 2.0);

    // The buttons follow the headline if that keeps `share` of its length, in one of its whole wordings.
    let beside = |buttons: &[Control], share: f32| {
        if full.at.x + full.width() + width(buttons) <= line.right() {
            return Some((plain.clone(), line_up(buttons, Some(full), row)));
        }
        let item = outcome.item("outcome", Area { width: line.width - width(buttons), ..line }, detail);
        let text = text_of(&item, 0)?;
        let words = text.content();
        let is_long_enough = words.chars().count() as f32 >= full.content().chars().count() as f32 * share;
        let placed = line_up(buttons, Some(text), row);
        (is_long_enough && outcome.headline.contains(&words)).then_some((item, placed))
    };
    // Otherwise they follow the detail line, which the panel repeats in full.
    let below = |buttons: &[Control]| {
        let detail = detail?;
        let item = outcome.item("outcome", line, Some(Area { width: detail.width - width(buttons), ..detail }));
        let row = Area { y: detail.bottom() - LOW_HEIGHT, height: LOW_HEIGHT, ..detail };
        let placed = line_up(buttons, text_of(&item, 1), row);
        Some((item, placed))
    };
    let (why, more) = buttons.split_at(1);
    let apart = || {
        let (_, mut placed) = beside(why, 1.0)?;
        let (item, menu) = below(more)?;
        // The two rows are too close for one button to stand above the other.
        let is_clear = menu.iter().all(|menu| !menu.area.overlaps(placed[0].area));
        let is_same = text_of(&item, 0) == Some(full) && placed[0].area.x >= full.at.x + full.width();
        placed.extend(menu);
        (is_clear && is_same).then_some((item, placed))
    };
    let arranged = beside(&buttons, KEPT_SHARE_MIN)
        .or_else(apart)
        .or_else(|| below(&buttons))
        .or_else(|| beside(why, KEPT_SHARE_MIN));
    arranged.unwrap_or((plain, Vec::new()))
}
