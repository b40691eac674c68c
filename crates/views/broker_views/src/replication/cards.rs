//! Draws the cards above the replicas.

use messages::tr;
use picture::{Area, Item, Picture, Text, Tone, marks, text};
use viewkit::{Font, font_size};

use super::actions::SEND;
use super::clients::Card;
use super::layout::{Form, Layout};
use crate::buttons::{self, ICON_WIDTH};

pub fn draw(picture: &mut Picture, layout: &Layout, cards: &[Card]) {
    for (card, area) in cards.iter().zip(&layout.cards) {
        let mut inner = area.inset(if layout.form == Form::Narrow { 7.0 } else { 13.0 }, 0.0);
        let width = if inner.width >= 190.0 { 72.0 } else { ICON_WIDTH };
        let title_room = inner.width - draw_button(picture, card, *area, width);
        inner.width = if width > ICON_WIDTH { title_room } else { inner.width };
        let size = match area.height {
            80.0.. => 21.0,
            56.0.. => 15.0,
            _ => 13.0,
        };
        let body = if card.tone == Tone::Bad { marks::tinted_card(*area, card.tone) } else { marks::card(*area) };
        let item = Item::new(&card.id)
            .with(body)
            .with(title(card, Area { width: title_room, ..inner }, layout.form))
            .with(Font::bold(size).fit(inner.at(0.0, 0.51), &card.headlines, inner.width).tone(card.tone))
            .with(Font::SMALL.fit(inner.at(0.0, 0.81), &card.details, inner.width).dim());
        picture.add(finish(card, item));
    }
}

/// Puts a producer's button on the top right corner of its card. Returns the width taken.
pub fn draw_button(picture: &mut Picture, card: &Card, area: Area, width: f32) -> f32 {
    let place = if width > ICON_WIDTH {
        Area::new(area.right() - width - 8.0, area.y + 6.0, width, 26.0)
    } else {
        Area::new(area.right() - width, area.y - 3.0, width, 21.0)
    };
    let name = card.producer().unwrap_or_else(|| card.id.clone());
    let Some(button) = buttons::first_of(&card.offers, (&card.id, &name), &SEND, place) else { return 0.0 };
    picture.controls.push(button);
    width
}

/// Gives a card's item its name, label and menu.
pub fn finish(card: &Card, item: Item) -> Item {
    let longest = |wordings: &[String]| wordings.first().cloned().unwrap_or_default();
    let name = card.titles.first().map(|(bold, plain)| format!("{bold}{plain}")).unwrap_or_default();
    let heading = tr!("{label}: {value}", label = name, value = longest(&card.headlines));
    let label = tr!("{heading}. {detail}", detail = longest(&card.details));
    let mut item = card.offers.attach(item).named(&card.id, card.tone).label(label).counting();
    item.menu.extend(card.menu.iter().cloned());
    item
}

fn title(card: &Card, area: Area, form: Form) -> Text {
    let at = area.at(0.0, 0.2);
    let font = if form == Form::Narrow { Font::SMALL_BOLD } else { Font::BODY_BOLD };
    let titles = card.titles.iter().map(|(bold, plain)| font.text(at, bold).then(plain).size(font_size::SMALL).dim());
    let title = titles.reduce(|longer, shorter| if longer.width() <= area.width { longer } else { shorter });
    title.unwrap_or_else(|| text(at, "")).fit(area.width)
}
