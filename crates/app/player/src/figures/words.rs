//! Makes a player draw an author's words, and finds the height that its picture then needs.

use std::rc::Rc;

use figure::Words;
use picture::{Picture, Size};
use views::{Input, Subject, View, crop, header, offsets};

use super::cropping::{self, Rows};
use super::height::{self, HEIGHTS, ROOMY, TALL_HEIGHTS};
use super::lettering::{Ground, KEY_MAP_LINE, Lettering};
use crate::animation::Overlay;
use crate::player::Player;
use crate::position::Position;

/// Every later picture of the player has these words.
pub fn set_words(player: &mut Player, words: &Words) {
    player.viewport().set_overlay(Some(Rc::new(Lettering::new(words.clone()))));
}

/// Whether a picture may come to show more than its script does.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Content {
    Scripted,
    /// Scripted, but drawn by another player, whose stacked runs stay equally high.
    Step,
    Open,
}

/// The height that the picture at a position needs at a width. The player keeps how stacked runs share it.
pub async fn height_with(player: &Player, words: &Words, position: Position, width: f32, content: Content) -> f32 {
    let (view, bare) = (player.view(), Lettering::new(Words { notes: Vec::new(), ..words.clone() }));
    let draw_at = |position, height| player.sketch_with(position, Size::new(width, height), &bare);
    let (height, uneven) = if bare.draws_offsets(view) {
        (crop::bottom(&draw_at(position, HEIGHTS[0])) + offsets::GAP, Vec::new())
    } else {
        let shift = bare.shift(width, free_line(view, player.subject()));
        let draw = |position, height| draw_at(position, height + shift);
        let for_runs = |height| view.height_for_wide_runs(player.subject(), player.sides(), Size::new(width, height));
        let (usual, tall) = (HEIGHTS.map(for_runs), TALL_HEIGHTS.map(for_runs));
        // These views squeeze their rows before they leave anything out.
        let first = if matches!(view, View::Producer | View::Replication) { ROOMY } else { 0 };
        let mut subject = player.subject().clone();
        subject.options.hides_outcome = words.heading.is_some();
        let measured = player.prepared().measure(position, width, &subject);
        let height = match measured {
            Some(height) => height,
            None => height::lowest(&usual[first..], &tall, &|height| draw(position, height)).await,
        };
        let count = (usual[0] / HEIGHTS[0]) as usize;
        let rows = Rows { top: shift, count, height, may_differ: content == Content::Scripted };
        let draw_rows = |position, height: f32, uneven: &[f32]| {
            player.sketch_with(position, Size::new(width, height + shift), &bare.stacking(width, uneven))
        };
        let (used, uneven) = match content {
            Content::Scripted | Content::Step => cropping::used_height(player, position, rows, &draw_rows).await,
            Content::Open => (height, Vec::new()),
        };
        (shift + used, uneven)
    };
    slices::pause().await;
    player.viewport().set_rows(width, &uneven);
    let whole = Lettering::new(words.clone()).stacking(width, &uneven);
    whole.with_footer(height, &|height| player.sketch_with(position, Size::new(width, height), &whole))
}

fn free_line(view: View, subject: &Subject) -> f32 {
    let line = header::blank_height(subject);
    if view == View::Keys { line.map_or(0.0, |_| KEY_MAP_LINE) } else { line.unwrap_or(0.0) }
}

impl Lettering {
    fn draws_offsets(&self, view: View) -> bool {
        self.words.marks_offsets && matches!(view, View::Topic | View::Overview)
    }
}

impl Overlay for Lettering {
    fn with_rows(&self, width: f32, heights: &[f32]) -> Option<Rc<dyn Overlay>> {
        let next = self.stacking(width, heights);
        if next.rows_at(width) == self.rows_at(width) { None } else { Some(Rc::new(next)) }
    }

    fn draw_view(&self, view: View, input: &Input<'_>) -> Picture {
        let mut subject = input.subject.clone();
        subject.options.hides_outcome = self.words.heading.is_some();
        subject.options.row_heights = self.rows_at(input.size.width).to_vec();
        let sized = |size| Input { size, subject: &subject, ..*input };
        let usual = |input: &Input<'_>| view.draw(input).unwrap_or_default();
        if self.draws_offsets(view) {
            let draw = |size| offsets::draw(&sized(size), &usual);
            return self.draw(input.size, Ground { line: 0.0, height_min: 0.0, draw: &draw });
        }
        // Rows of notes must not take the room that compared runs need to be drawn together.
        let (line, Size { width, height }) = (free_line(view, &subject), input.size);
        let together = view.height_for_runs(&subject, input.runs.len(), Size::new(width, HEIGHTS[0]));
        let shift = self.shift(width, line);
        let height_min = if HEIGHTS[0] < together && together <= height - shift { together } else { 0.0 };
        let room = Size::new(width, height - shift.min(0.0));
        let draw = |size| {
            let cropped = crop::draw(size, &|size| usual(&sized(size)));
            if cropped.size.height <= room.height { cropped } else { usual(&sized(room)) }
        };
        self.draw(input.size, Ground { line, height_min, draw: &draw })
    }
}
