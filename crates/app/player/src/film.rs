//! The frames of an animation for a file, at the pace of the screen and without controls.

use std::rc::Rc;

use figure::TextSize;
use picture::{Picture, Size, scaled_to, tween};
use slices::pause;
use views::Stage;

use crate::annotations::{Annotations, without_controls};
use crate::player::Player;
use crate::position::Position;
use crate::terminal::Terminal;
use crate::transport::Transport;

const FRAME_MS: u32 = 80;
/// How long the start of a run stays, and how long a result does.
const START_MS: u32 = 600;
const RESULT_MS: u32 = 2_000;
/// How long the copy of the result at the start stays. In a loop it follows the result itself.
const COVER_MS: u32 = 1_000;
/// How long it takes to read one character of a caption.
const CHARACTER_MS: u32 = 50;
/// A run with more frames plays faster.
const FRAMES_MAX: usize = 300;
/// The frames from one result to the next.
const TWEEN_FRAMES: u32 = 14;
/// The width for which a run with large text is laid out. In less, the overview would fold its partitions.
const LARGE_LAYOUT_WIDTH: f32 = 640.0;
/// The room above and below a saved picture.
const MARGIN: f32 = 10.0;

/// Pictures of one size, each with the milliseconds that it stays.
#[derive(Clone, Debug, Default)]
pub struct Film(Vec<(Picture, u32)>);

impl Film {
    /// The size unless another is asked for.
    pub const SIZE: Size = Size::new(800.0, 480.0);

    pub fn frames(&self) -> &[(Picture, u32)] {
        &self.0
    }

    /// Each result turns into the next.
    pub fn through(results: &[Picture]) -> Film {
        let mut film = Film::default();
        for (index, result) in results.iter().enumerate() {
            film.add(result.clone(), RESULT_MS);
            let Some(next) = results.get(index + 1) else { break };
            for frame in 1..TWEEN_FRAMES {
                film.add(tween(result, next, frame as f32 / TWEEN_FRAMES as f32), FRAME_MS);
            }
        }
        film
    }

    /// Plays the time bar up to the playhead, or to the end of the step that is playing. A playhead at the start
    /// gives all that the time bar can reach.
    pub async fn leading_to(mut player: Player, width: f32, height: Option<f32>) -> Film {
        let mut end = player.transport.stop().unwrap_or(player.runs.position());
        player.viewport().is_held = false;
        player.prepare().await;
        player.seek_progress(0.0);
        if player.runs.has_reached(end) {
            player.seek_progress(1.0);
            end = player.runs.position();
            player.seek_progress(0.0);
        }
        let needed =
            player.view().height_for_runs(player.subject(), player.sides(), Size::new(width, Film::SIZE.height));
        Film::playing(player, end, Size::new(width, height.unwrap_or(needed))).await.with_cover()
    }

    /// The player's picture at rest, laid out for a file of this size.
    pub fn still(mut player: Player, size: Size) -> Film {
        remove_buttons(&mut player);
        Film::through(&[player.sketch(player.runs.position(), size)])
    }

    /// The film that leads to the player's picture, in the usual size.
    pub async fn of_run(mut player: Player) -> Film {
        remove_buttons(&mut player);
        // The detail of a large screen would not fit.
        player.set_stage(Stage { size: Film::SIZE, is_slide: false });
        Film::leading_to(player, Film::SIZE.width, None).await
    }

    /// Adds room above and below every frame. On a page, the figure's card provides that room.
    pub fn with_margin(self) -> Film {
        self.map(|mut picture| {
            picture.size.height += 2.0 * MARGIN;
            for item in &mut picture.items {
                Rc::make_mut(item).shift.y += MARGIN;
            }
            picture
        })
    }

    /// The player's present picture as [`TextSize::Large`] draws it, or with `plays` the film that leads to it.
    pub async fn with_large_text(mut player: Player, plays: bool) -> Film {
        remove_buttons(&mut player);
        let small = Size::new(LARGE_LAYOUT_WIDTH, Film::SIZE.height);
        let factor = TextSize::Large.factor(small.width);
        player.set_stage(Stage { size: small, is_slide: true });
        let height = player.view().height_for_runs(player.subject(), player.sides(), small);
        let film = if plays {
            Film::leading_to(player, small.width, Some(height)).await
        } else {
            Film::through(&[player.sketch(player.runs.position(), Size::new(small.width, height))])
        };
        film.map(|picture| scaled_to(picture, Size::new(small.width * factor, (height * factor).ceil())))
    }

    /// Puts the result first too. Mail programs and printed slides show only the first frame, and a run starts empty.
    pub(crate) fn with_cover(mut self) -> Film {
        if let [(first, _), .., (result, _)] = self.0.as_slice()
            && first.items != result.items
        {
            self.0.insert(0, (result.clone(), COVER_MS));
        }
        self
    }

    /// Plays from the playhead to a position.
    pub(crate) async fn playing(mut player: Player, end: Position, size: Size) -> Film {
        // A film looks the same whatever the user's speed, terminal, motion preference and hint are.
        player.transport = Transport::default();
        player.terminal = Terminal::default();
        player.set_reduced_motion(false);
        let annotations = Annotations { hinted: None, ..player.viewport().annotations().clone() };
        player.viewport().set_annotations(Annotations { callout: None, ..annotations.clone() });

        // Start playing, without a blend from the previous picture.
        player.play_to(end);
        player.prepare().await;
        player.viewport().cut();

        // Take one picture per frame. At the limit, drop every second picture and continue at twice the speed.
        let mut pictures = Vec::new();
        let mut micros = u64::from(FRAME_MS) * 1_000;
        while player.is_playing() {
            pictures.extend(player.exported_picture(size));
            player.tick(micros);
            if pictures.len() == FRAMES_MAX {
                pictures = pictures.into_iter().step_by(2).collect();
                micros = micros.saturating_mul(2);
            }
            pause().await;
        }

        // The first picture stays longer, so that the viewer can take it in.
        let mut film = Film::default();
        for (index, picture) in pictures.into_iter().enumerate() {
            film.add(Rc::unwrap_or_clone(picture), if index == 0 { START_MS } else { FRAME_MS });
        }

        // Only the result has the callout.
        player.viewport().set_annotations(annotations);
        film.add(player.sketch(end, size), RESULT_MS);
        film
    }

    /// Adds another film, whose result stays long enough to read its caption.
    pub(crate) fn append(&mut self, other: Film, caption: &str) {
        self.0.extend(other.0);
        if let Some((_, millis)) = self.0.last_mut() {
            *millis = (*millis).max(caption.chars().count() as u32 * CHARACTER_MS);
        }
    }

    pub(crate) fn map(self, change: impl Fn(Picture) -> Picture) -> Film {
        Film(self.0.into_iter().map(|(picture, millis)| (change(picture), millis)).collect())
    }

    fn add(&mut self, picture: Picture, millis: u32) {
        let picture = without_controls(picture);
        match self.0.last_mut() {
            Some((last, stay)) if last.items == picture.items => *stay += millis,
            _ => self.0.push((picture, millis)),
        }
    }
}

/// A file has no buttons, so they need no room.
fn remove_buttons(player: &mut Player) {
    let mut subject = player.subject().clone();
    subject.options.buttons = Some(Vec::new());
    player.set_subject(subject);
}
