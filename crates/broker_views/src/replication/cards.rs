//! Draws the cards above the replicas.

use engine::order::Order;
use picture::{Area, Face, Item, Part, Picture, Text, Tone, marks, text};

use super::clients::Card;
use super::layout::{Form, Layout};
use super::wording::fitting;

const CHECKLIST_WIDTH: f32 = 216.0;
const CHECKLIST_LINES: usize = 3;

pub fn draw(picture: &mut Picture, layout: &Layout, cards: &[Card]) {
    for (card, area) in cards.iter().zip(&layout.cards) {
        let mut inner = area.inset(if layout.form == Form::Narrow { 7.0 } else { 13.0 }, 0.0);
        let has_checklist = !card.checklist.is_empty() && inner.width >= CHECKLIST_WIDTH + 200.0;
        let list = inner.split_right(CHECKLIST_WIDTH - 6.0, 0.0).0.inset(-3.0, 7.0);
        inner.width -= if has_checklist { CHECKLIST_WIDTH } else { 0.0 };
        let size = if area.height > 80.0 { 21.0 } else { 15.0 };
        let body = if card.tone == Tone::Bad { marks::tinted_card(*area, card.tone) } else { marks::card(*area) };
        let item = Item::new(&card.id)
            .with(body)
            .with(title(card, inner, if layout.form == Form::Narrow { 12.0 } else { 13.0 }))
            .with(fitting(inner.at(0.0, 0.49), &card.headlines, size, Face::Bold, inner.width).tone(card.tone))
            .with(fitting(inner.at(0.0, 0.76), &card.details, 12.0, Face::Sans, inner.width).dim());
        let longest = |wordings: &[String]| wordings.first().cloned().unwrap_or_default();
        let name = card.titles.first().map(|(bold, plain)| format!("{bold}{plain}")).unwrap_or_default();
        let label = format!("{name}: {}. {}", longest(&card.headlines), longest(&card.details));
        let item = item.named(&card.id, card.tone).label(label).counting();
        picture.add(card.menu.iter().cloned().fold(item, |item, (label, action)| item.offers(label, action)));
        if has_checklist {
            picture.add(checklist(card, list));
        }
    }
}

fn title(card: &Card, area: Area, size: f32) -> Text {
    let at = area.at(0.0, 0.21);
    let titles: Vec<Text> =
        card.titles.iter().map(|(bold, plain)| text(at, bold).size(size).bold().then(plain).size(12.0).dim()).collect();
    let title = titles.iter().find(|title| title.width() <= area.width).or(titles.last());
    title.cloned().unwrap_or_else(|| text(at, "")).fit(area.width)
}

/// If not all lines fit, the replicas that are waited for are kept.
fn checklist(card: &Card, area: Area) -> Item {
    let mut lines: Vec<_> = card.checklist.iter().collect();
    if lines.len() > CHECKLIST_LINES {
        lines.order_by_key(|(_, _, tone)| *tone == Tone::Good);
    }
    let mut item = Item::new(format!("checklist:{}", card.id)).with(marks::lane(area));
    let count = lines.len().min(CHECKLIST_LINES);
    for (index, (icon, words, tone)) in lines.into_iter().take(count).enumerate() {
        let at = area.inset(0.0, 3.0).row(index, count, 0.0).at(0.0, 0.5);
        let line =
            text(at.offset(30.0, 0.0), words).size(12.0).tone(if *tone == Tone::Good { Tone::Ink } else { *tone });
        item = item.with(Part::icon(*icon, at.offset(16.0, 0.0), 13.0, *tone)).with(line.fit(area.width - 34.0));
    }
    item
}
