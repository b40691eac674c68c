//! Non-interactive uses of a figure: checking its `expect` lines and exporting its picture.
//! A key map is a picture that shows the partition of each key.

mod enlarged;
mod screen;

use course::{Diagnostic, Report};
use engine::Time;
use figure::exercise::Exercise;
use figure::{Figure, TextSize};
use keymap::{Baseline, KeyMap};
use messages::Language;
use picture::{Area, Face, Item, Paragraph, Picture, Size};
use slices::at_once;
use views::Stage;

use self::enlarged::Enlarged;
pub use self::screen::OnScreen;
use super::exercise::slides::{self, Slide};
use super::keys::{key_map, key_map_height, key_map_picture};
use super::report::FigureError;
use super::run::{FigureRun, go_back_to, section};
use super::sketches::LetteredSketch;
use super::{lead, left_out, untranslated};
use crate::annotations::without_controls;
use crate::film::Film;
use crate::lesson::check_length;
use crate::player::Player;
use crate::position::Position;

const CAPTION_SIZE: f32 = 14.0;
const MARGIN: f32 = 16.0;

/// Compiles a figure with every value of each switch (an option with several values), checks the figure's `expect`
/// lines, and warns about items that are not drawn and about a view that is not translated.
pub fn check(text: &str) -> Report {
    let warnings = |figure: Figure| {
        let mut warnings = checked(&figure)?;
        if !figure.is_exercise() {
            warnings.extend(left_out::warnings(&figure));
        }
        warnings.extend(lead::warnings(&figure));
        warnings.extend(untranslated::warning(&figure));
        Ok(warnings)
    };
    let (Ok(problems) | Err(problems)) = figure::parse_with_configs(text).and_then(warnings);
    Report { problems, ..Report::default() }
}

/// Whether a widget can show the figure. Otherwise the widget shows the figure's errors.
pub fn can_open(figure: &Figure) -> bool {
    if figure.is_exercise() {
        at_once(Exercise::new(figure, &[], section(figure))).is_ok()
    } else {
        figure.sketch().is_some() || figure.compile(&[]).is_ok()
    }
}

fn checked(figure: &Figure) -> Result<Vec<Diagnostic>, Vec<Diagnostic>> {
    let _english = Language::ENGLISH.enter();
    if figure.is_exercise() {
        let exercise = at_once(Exercise::new(figure, &[], section(figure)))?;
        return Ok([at_once(exercise.check())?, left_out::of_exercise(&exercise)].concat());
    }
    figure.check(section(figure))
}

/// A figure at one moment.
#[derive(Clone, Debug)]
pub struct Still {
    figure: Figure,
    choices: Vec<usize>,
    /// Where an animation ends. By default it ends with the figure.
    end: Option<Position>,
    drawn: Drawn,
    /// Whether a reader has had the picture on screen, so that it can give nothing away.
    was_seen: bool,
    /// The slides, if the figure is an exercise. A still picture shows the last slide.
    slides: Vec<Slide>,
    language: Language,
    text_size: TextSize,
    height_max: Option<f32>,
}

#[derive(Clone, Debug)]
enum Drawn {
    Keys(Box<KeyMap>),
    Sketch(Box<LetteredSketch>),
    Run(Box<(FigureRun, Player)>),
}

impl Still {
    /// Opens the figure at the time `at`. By default it shows the final result. `view` is the id of the view to draw.
    ///
    /// # Errors
    ///
    /// Fails if the text is invalid, an `expect` line fails, or the time is out of range.
    pub fn new(text: &str, at: Option<Time>, view: Option<&str>) -> Result<Still, FigureError> {
        let figure = figure::parse_with_configs(text)?;
        checked(&figure)?;
        at_once(Still::open(figure, at, view))
    }

    /// Returns a figure with the first value of each switch, in the current language.
    fn of(figure: Figure, drawn: Drawn) -> Still {
        Still {
            choices: Vec::new(),
            end: None,
            drawn,
            was_seen: false,
            slides: Vec::new(),
            language: Language::current(),
            text_size: figure.text_size().unwrap_or_default(),
            height_max: figure.height_max().map(|height| height as f32),
            figure,
        }
    }

    async fn open(figure: Figure, at: Option<Time>, view: Option<&str>) -> Result<Still, FigureError> {
        // Sketches and key maps need no simulation, unless another view is requested.
        let unsimulated = match LetteredSketch::of(&figure) {
            _ if view.is_some_and(|view| view != figure.view()) => None,
            Some(sketch) => Some(Drawn::Sketch(sketch.into())),
            None if figure.is_key_map() => Some(Drawn::Keys(key_map(&figure, &[], None)?.into())),
            None => None,
        };
        if let Some(drawn) = unsimulated {
            return Ok(Still::of(figure, drawn));
        }

        // An exercise is drawn from the run of its last slide.
        let slides = if figure.is_exercise() {
            slides::of(&Exercise::new(&figure, &[], section(&figure)).await?, at)?
        } else {
            Vec::new()
        };
        let run = match slides.last() {
            Some(slide) => slide.run.clone(),
            None => FigureRun::new_in_slices(&figure, &[]).await?,
        };

        // The player opens on the result, and moves only if a time is requested.
        let mut player = run.open().await;
        if let Some(at) = at {
            check_length(player.timeline(0).scenario(), at)?;
            player.seek(at);
        }
        let drawn = Drawn::Run((run, player).into());
        let mut still = Still { end: at.map(Position::after), slides, ..Still::of(figure, drawn) };
        still.set_language(still.language);
        Ok(still)
    }

    /// Returns the language in which the figure is drawn. The default is the current language.
    pub fn language(&self) -> Language {
        self.language
    }

    /// Changes the language in which the figure is drawn. An exercise's captions stay in their original language.
    pub fn set_language(&mut self, language: Language) {
        self.language = language;
        self.slides.iter_mut().for_each(|slide| slide.run.set_language(language));
        match &mut self.drawn {
            Drawn::Keys(_) => {}
            Drawn::Sketch(sketch) => sketch.set_language(language),
            Drawn::Run(both) => both.1.set_language(language),
        }
    }

    /// Overrides the figure's own `text` option.
    pub fn set_text_size(&mut self, text_size: TextSize) {
        self.text_size = text_size;
    }

    /// Returns the player, so that the caller can change the view or focus. Key maps and sketches have no player.
    pub fn player(&mut self) -> Option<&mut Player> {
        match &mut self.drawn {
            Drawn::Keys(_) | Drawn::Sketch(_) => None,
            Drawn::Run(run) => Some(&mut run.1),
        }
    }

    /// Draws the picture with its caption and without controls. The default height fits the content, up to the figure's
    /// limit.
    pub fn picture(&self, width: f32, height: Option<f32>) -> Picture {
        at_once(self.picture_in_slices(width, height))
    }

    /// [`Still::picture`] with pauses.
    pub async fn picture_in_slices(&self, width: f32, height: Option<f32>) -> Picture {
        match Enlarged::of(self, width, height).await {
            Some(enlarged) => enlarged.picture(),
            None => self.unscaled_picture(width, height),
        }
    }

    fn unscaled_picture(&self, width: f32, height: Option<f32>) -> Picture {
        let (size, caption) = self.layout(width, height);
        without_controls(with_caption(self.draw(size), &caption))
    }

    /// Draws the picture as a page does on this stage, and returns it with the factor by which the page magnifies it.
    pub fn on_stage(&self, stage: Stage) -> (Picture, f32) {
        let mut staged = self.clone();
        let room = match &mut staged.drawn {
            Drawn::Run(both) => {
                both.1.set_stage(stage);
                both.1.room()
            }
            Drawn::Keys(_) | Drawn::Sketch(_) => None,
        };
        let room = room.unwrap_or_else(|| stage.fixed());
        (without_controls(staged.draw(room.size)), room.factor)
    }

    /// Animates the figure up to its end or the requested time. If the figure has no actions, the animation instead
    /// shows each value of the first switch, or the two key mappings that the figure compares. It ends on the picture.
    pub async fn film(&self, width: f32, height: Option<f32>) -> Result<Film, FigureError> {
        match Enlarged::of(self, width, height).await {
            Some(enlarged) => enlarged.film().await,
            None => self.unscaled_film(width, height).await,
        }
    }

    async fn unscaled_film(&self, width: f32, height: Option<f32>) -> Result<Film, FigureError> {
        if let (Drawn::Run(both), false) = (&self.drawn, self.slides.is_empty()) {
            return Ok(self.film_of_slides(&both.1, width, height).await);
        }
        let (size, caption) = self.layout(width, height);
        let film = match &self.drawn {
            Drawn::Run(both) if both.0.compiled.has_actions => {
                let run = &both.0;
                let mut player = both.1.clone();
                run.rewind(&mut player).await;
                Film::playing(player, self.end.unwrap_or(Position::after(run.end())), size).await.with_cover()
            }
            _ => {
                let states = self.states().await?;
                let tallest = states.iter().map(|state| state.layout(width, height).0.height).fold(0.0, f32::max);
                let size = Size::new(width, tallest);
                Film::through(&Vec::from_iter(states.iter().map(|state| state.draw(size)))).with_cover()
            }
        };
        Ok(film.map(|picture| with_caption(picture, &caption)))
    }

    /// Animates each step, with the step's text as the caption. If `last` is drawn otherwise than its step
    /// says, so are all steps.
    async fn film_of_slides(&self, last: &Player, width: f32, height: Option<f32>) -> Film {
        let is_overridden = self.slides.last().is_some_and(|slide| {
            let look = &slide.run.compiled.look;
            last.view().id() != look.view || last.subject().focus != look.focus || last.subject().layers != look.layers
        });

        // All frames have the same size, so first find the tallest picture and the tallest caption.
        let mut shots = Vec::new();
        let mut needed = 0.0;
        let mut below = 0.0;
        for (index, slide) in self.slides.iter().enumerate() {
            let is_last = index + 1 == self.slides.len();
            let mut player = if is_last { last.clone() } else { slide.run.open().await };
            let end = self.end.filter(|_| is_last).unwrap_or(Position::after(slide.run.end().min(last.now())));
            let caption = caption(&slide.caption, width, height.or(self.height_max));
            if is_overridden {
                player.set_view(last.view());
                player.set_subject(last.subject().clone());
            }
            player.set_language(last.language());
            needed = slide.run.height(&player, width).max(needed);
            below = caption_height(&caption).max(below);
            shots.push((slide, player, end, caption));
        }
        let size = Size::new(width, self.view_height(height, below, &|| needed));

        // Play each slide from its start. A slide whose picture would reveal the answer shows a cover instead.
        let mut film = Film::default();
        for (slide, mut player, end, caption) in shots {
            go_back_to(slide.start.min(end.time), &mut player).await;
            let part = if slide.is_hidden {
                Film::through(&[self.language.within(|| slides::cover(size, &slide.clues))])
            } else {
                Film::playing(player, end, size).await
            };
            // A later result could give away an answer, so the cover is the result of the first step.
            let part = if film.frames().is_empty() && !self.was_seen { part.with_cover() } else { part };
            let whole = Size::new(width, size.height + below);
            film.append(part.map(|picture| Picture { size: whole, ..with_caption(picture, &caption) }), &slide.caption);
        }
        if self.was_seen { film.with_cover() } else { film }
    }

    async fn states(&self) -> Result<Vec<Still>, FigureError> {
        let mut state = self.clone();
        let mut states = Vec::new();

        // Without a switch, only a key map that compares two mappings has a state before the current one.
        let Some(switch) = self.figure.switches().first() else {
            if let Drawn::Keys(map) = &mut state.drawn
                && let Some(Baseline::Earlier(mapping) | Baseline::Beside(mapping, _)) = map.baseline.take()
            {
                map.reserved_partitions = map.mapping.partitions;
                map.mapping = mapping;
                states.push(state);
            }
            states.push(self.clone());
            return Ok(states);
        };

        // Step through the other values of the first switch, each with what has changed, and back to the chosen one.
        let chosen = self.choices.first().copied().unwrap_or(0);
        states.push(self.clone());
        for value in (chosen + 1..switch.values.len()).chain(0..chosen) {
            let choices = [&[value], self.choices.get(1..).unwrap_or_default()].concat();
            match &mut state.drawn {
                Drawn::Keys(map) => **map = key_map(&self.figure, &choices, Some(map))?,
                Drawn::Sketch(_) => {}
                Drawn::Run(both) => {
                    let (run, player) = &mut **both;
                    *run = FigureRun::new_in_slices(&self.figure, &choices).await?;
                    run.show(player, true).await;
                }
            }
            state.set_language(self.language);
            states.push(state.clone());
        }
        states.push(self.clone());
        Ok(states)
    }

    /// Returns the size of the view, and the lines of the caption below it.
    fn layout(&self, width: f32, height: Option<f32>) -> (Size, Paragraph) {
        let _language = self.language.enter();
        let words = self.slides.last().map(|slide| slide.caption.as_str()).or(self.figure.caption());
        let lines = caption(words.unwrap_or_default(), width, height.or(self.height_max));
        let needed = || match &self.drawn {
            Drawn::Keys(map) => key_map_height(map, &self.figure.words(None), width),
            Drawn::Sketch(sketch) => sketch.height(width),
            Drawn::Run(both) => both.0.height(&both.1, width),
        };
        (Size::new(width, self.view_height(height, caption_height(&lines), &needed)), lines)
    }

    /// Returns the height available above the caption. `asked` overrides the figure's own height limit.
    fn view_height(&self, asked: Option<f32>, caption: f32, needed: &dyn Fn() -> f32) -> f32 {
        match asked {
            Some(height) => height - caption,
            None => needed().min(self.height_max.unwrap_or(f32::INFINITY) - caption),
        }
    }

    fn draw(&self, size: Size) -> Picture {
        let _language = self.language.enter();
        if let Some(slide) = self.slides.last().filter(|slide| slide.is_hidden) {
            return slides::cover(size, &slide.clues);
        }
        match &self.drawn {
            Drawn::Keys(map) => key_map_picture(map, &self.figure.words(None), size),
            Drawn::Sketch(sketch) => sketch.picture(size),
            Drawn::Run(both) => both.1.sketch(both.1.runs.position(), size),
        }
    }
}

fn caption(words: &str, width: f32, height: Option<f32>) -> Paragraph {
    let mut lines = Paragraph::new(words, CAPTION_SIZE, Face::Sans, width - 2.0 * MARGIN);
    height.into_iter().for_each(|height| lines.limit(height / 2.0));
    lines
}

fn caption_height(caption: &Paragraph) -> f32 {
    if caption.lines.is_empty() { 0.0 } else { caption.height() + MARGIN }
}

fn with_caption(mut picture: Picture, caption: &Paragraph) -> Picture {
    let area = Area::new(MARGIN, picture.size.height + 6.0, picture.size.width - 2.0 * MARGIN, caption.height());
    picture.size.height += caption_height(caption);
    for (row, line) in caption.texts(area).enumerate() {
        picture.add(Item::new(format!("figure-caption:{row}")).with(line.dim()));
    }
    picture
}
