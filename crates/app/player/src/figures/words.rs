//! Adds an author's heading and notes to a player's pictures, and computes the resulting height.

use std::rc::Rc;

use figure::Words;
use messages::Language;
use picture::{Picture, Size};
use views::{Input, SIZE_MIN, Subject, View, header};

use super::chart;
use super::lettering::{BasePicture, Headline, KEY_MAP_LINE, Lettering};
use super::notes::target;
use crate::animation::Overlay;
use crate::player::Player;
use crate::position::Position;

/// The maximum height of a simulation's picture. The view collapses content that does not fit.
const RUN_HEIGHT_MAX: f32 = 2_000.0;

/// Sets the heading and notes for all pictures that the player draws from now on.
pub fn set_words(player: &mut Player, words: &Words) {
    player.viewport().set_overlay(Some(Rc::new(Lettering::new(words.clone()))));
}

/// Returns a height that fits the view during the whole run. It includes the heading and the notes shown at `result`.
pub async fn height_with(player: &Player, words: &Words, result: Position, width: f32) -> f32 {
    let view = player.view();
    let lettering = Lettering::new(words.clone());
    let bare = lettering.bare();
    let draw = |height| player.sketch_with(result, Size::new(width, height), &bare);
    let subject = bare.subject(view, player.subject());
    let mut height = 0.0_f32;
    let mut positions = vec![Position::after(subject.options.from), Position::after(player.runs.horizon()), result];
    positions.dedup();
    for position in positions {
        slices::pause().await;
        let needed = player.prepared().measure(position, width, &subject, &|input| view.measure(input));
        height = height.max(needed.unwrap_or(SIZE_MIN.height));
    }
    let height = height.min(RUN_HEIGHT_MAX * player.sides() as f32);
    lettering.with_room_for_notes(height + bare.shift(width, headline(view, &subject)), &draw) + chart::height(words)
}

/// Says whether the player's run is one that the reader has switched to.
pub(super) fn set_follows_switch(player: &mut Player, follows_switch: bool) {
    let mut subject = player.subject().clone();
    subject.options.follows_switch = follows_switch;
    player.set_subject(subject);
}

fn headline(view: View, subject: &Subject) -> Headline {
    match header::blank_height(subject) {
        _ if !subject.options.hides_outcome => Headline::Kept,
        Some(_) if view == View::Keys => Headline::Removed(KEY_MAP_LINE),
        height => Headline::Removed(height.unwrap_or(0.0)),
    }
}

impl Lettering {
    /// Returns a copy that adds only the heading.
    fn bare(&self) -> Lettering {
        Lettering::new(Words { notes: Vec::new(), chart: None, ..self.words.clone() })
    }

    fn subject(&self, view: View, subject: &Subject) -> Subject {
        let mut subject = subject.clone();
        subject.options.hides_outcome = !self.words.shows_headline(subject.options.follows_switch);
        subject.options.asked_key.clone_from(&self.words.asked_key);
        subject.options.tries_low_height = true;
        subject.named.extend(self.words.notes.iter().map(|note| note.target.clone()));
        let language = view.language(subject.language);
        for (side, title) in subject.titles.iter_mut().enumerate() {
            language.within(|| self.words.titles.of(side)).into_iter().for_each(|shown| *title = shown);
        }
        subject
    }
}

impl Overlay for Lettering {
    fn draw_view(&self, view: View, input: &Input<'_>) -> Picture {
        let subject = self.subject(view, input.subject);
        let sized = |size| Input { size, subject: &subject, ..*input };
        let draw = |input: &Input<'_>| view.draw(input).unwrap_or_default();
        let in_english = |size| {
            let subject = Subject { language: Language::ENGLISH, ..subject.clone() };
            Language::ENGLISH.within(|| draw(&Input { size, subject: &subject, ..*input }))
        };
        let ground = BasePicture {
            headline: headline(view, &subject),
            height_min: view.height_for_runs(&subject, input.runs.len(), Size { width: f32::INFINITY, ..SIZE_MIN }),
            measure: &|| view.measure(&sized(input.size)).unwrap_or(input.size.height),
            draw: &|size| target::with_names(draw(&sized(size)), &self.words.notes, &|| in_english(size)),
        };
        let Some(plotted) = &self.words.chart else { return self.draw(input.size, ground) };
        let (below, above) = input.size.area().split_bottom(chart::height_in(input.size), 0.0);
        let mut picture = Picture { size: input.size, ..self.draw(above.size(), ground) };
        subject.language.within(|| chart::draw(&mut picture, plotted, &sized(input.size), below));
        picture
    }

    fn measure_view(&self, view: View, input: &Input<'_>) -> Option<f32> {
        let subject = self.subject(view, input.subject);
        let width = input.size.width;
        let needed = view.measure(&Input { subject: &subject, ..*input })?;
        let bare = self.bare();
        let draw = |height| bare.draw_view(view, &Input { size: Size::new(width, height), ..*input });
        Some(
            self.with_room_for_notes(needed + self.shift(width, headline(view, &subject)), &draw)
                + chart::height(&self.words),
        )
    }

    fn missing_notes(&self, picture: &Picture) -> u64 {
        target::left_out(picture, &self.words.notes).len() as u64
    }
}
