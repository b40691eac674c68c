//! Exports an exercise as pictures with captions. The export ends at a question or goal that is not solved.
//! An exercise is a figure with steps, questions or goals. Each of these is one section of the exercise.

use engine::{InputError, Time};
use figure::Words;
use figure::exercise::{Exercise, RunExcerpt, Section, Task};
use messages::tr;
use picture::{Face, Item, Picture, Size, font, text};

use crate::figures::run::FigureRun;

const CLUE_SIZE: f32 = 17.0;
const CLUE_SPACING: f32 = 28.0;
const CLUE_LINES_MAX: usize = 3;

#[derive(Clone, Debug)]
pub struct Slide {
    pub run: FigureRun,
    /// The simulated time at which the slide's animation begins.
    pub start: Time,
    pub caption: String,
    /// Whether the picture is hidden because it would reveal the answer.
    pub is_hidden: bool,
    /// The lines to draw in place of a hidden picture.
    pub clues: Vec<String>,
}

/// Creates a drawable run with the figure's heading and notes. If `words` is set, the notes of the section that it
/// identifies are added.
pub fn run_of(exercise: &Exercise, words: Option<usize>, take: &RunExcerpt) -> Result<FigureRun, InputError> {
    let mut run = FigureRun::of(&exercise.figure, take.compiled.clone())?;
    run.words = Words { chart: run.words.chart, ..exercise.figure.words(words) };
    Ok(run)
}

/// Returns the heading and notes for a question. The view's headline is hidden, because it often reveals the answer.
pub fn question_words(exercise: &Exercise, Section { task, scene, .. }: &Section) -> Words {
    let asked_key = if let Task::Ask { key, .. } = task { key.clone() } else { None };
    Words { asked_key, chart: scene.compiled.chart.clone(), ..without_headline(exercise.figure.words(None)) }
}

/// Hides the view's headline. A heading written by the author is kept.
pub fn without_headline(words: Words) -> Words {
    Words { heading: Some(words.heading.unwrap_or_default()), ..words }
}

/// Draws the clues, or else a question mark, in place of a picture that would reveal the answer.
pub fn cover(size: Size, clues: &[String]) -> Picture {
    let summary = tr!("The picture is hidden, because it shows the answer.").to_owned();
    let mut picture = Picture { size, summary, ..Picture::default() };
    let center = size.area().center();
    if clues.is_empty() {
        picture.add(Item::new("cover").with(text(center, "?").size(64.0).middle().dim()));
        return picture;
    }
    let wrap = |clue: &String| font::wrap(clue, CLUE_SIZE, Face::Sans, size.width - 32.0, CLUE_LINES_MAX);
    let lines = Vec::from_iter(clues.iter().flat_map(wrap));
    let top = center.offset(0.0, (1.0 - lines.len() as f32) / 2.0 * CLUE_SPACING);
    let line = |(row, line)| text(top.offset(0.0, row as f32 * CLUE_SPACING), line).size(CLUE_SIZE).middle();
    picture.add(Item::new("cover").with_all(lines.iter().enumerate().map(line)).label(clues.join(" ")));
    picture
}

/// Returns at least one slide. If `at` is set, the slides include answers and solutions up to that time.
pub fn of(exercise: &Exercise, at: Option<Time>) -> Result<Vec<Slide>, InputError> {
    let mut slides: Vec<Slide> = Vec::new();
    for (index, section) in exercise.sections.iter().enumerate() {
        let is_posed = at.is_none() && !matches!(section.task, Task::Step);
        let slide = slide(exercise, index, is_posed, slides.last())?;

        // The export ends at the first unsolved section, or at the section that reaches the requested time.
        let is_last = is_posed || at.is_some_and(|at| at <= slide.run.end());
        slides.push(slide);
        if is_last {
            break;
        }
    }
    Ok(slides)
}

/// Returns the slides up to the section at index `last`. `is_open` says that its question or goal is not solved yet.
pub fn up_to(exercise: &Exercise, last: usize, is_open: bool) -> Result<Vec<Slide>, InputError> {
    let mut slides: Vec<Slide> = Vec::new();
    for index in 0..=last {
        slides.push(slide(exercise, index, is_open && index == last, slides.last())?);
    }
    Ok(slides)
}

/// Returns the slide of one section. If it `is_posed`, it shows the run before the section's actions.
fn slide(exercise: &Exercise, index: usize, is_posed: bool, before: Option<&Slide>) -> Result<Slide, InputError> {
    let section = &exercise.sections[index];
    let (words, take) = if is_posed { (None, &section.scene) } else { (Some(index), &section.result) };
    let mut run = run_of(exercise, words, take)?;

    // An open question lists its choices. Its clues go in the caption, unless they replace the picture.
    let (caption, is_hidden, clues) = match &section.task {
        Task::Ask { hides_scene, clues, .. } if is_posed => {
            run.words = question_words(exercise, section);
            let mut parts = vec![format!("{} ({})", section.text, section.task.choice_labels().join(" / "))];
            if !hides_scene {
                parts.extend(clues.iter().cloned());
            }
            (parts.join(" "), *hides_scene, clues.clone())
        }
        _ => (section.text.clone(), false, Vec::new()),
    };
    let caption = exercise.figure.caption_in(words).map_or(caption.clone(), |own| format!("{caption} — {own}"));

    // The animation continues from where the previous slide ended.
    let start = before.map_or(run.start(), |before| before.run.end().clamp(run.start(), run.end()));
    Ok(Slide { run, start, caption, is_hidden, clues })
}
