//! Parses a sketch, which is a static diagram whose first line is `sketch`. Sketches have their own keywords, but they
//! use the same basic syntax, headings and notes as simulated figures.

mod arrows;
mod line;
mod placing;
mod things;

use course::{Diagnostic, Severity};
use sketch::{Arrangement, Compromise, End, Kind, Sketch};

use crate::names::{is_one_of, suggest};
use crate::options::{self, Options};
use crate::problem::{Place, Reporter};
use crate::syntax::prose::Prose;
use crate::syntax::{Picked, Statement, Term};
use crate::vocabulary::FIGURE;
use line::Line;

pub use line::is_arrow;

pub const VIEW: &str = "sketch";
pub const KEYWORDS: [&str; 10] = ["box", "store", "text", "log", "strip", "table", "frame", "row", "lifelines", "mark"];

/// A parsed sketch, with the source position of each shape and arrow for error messages.
#[derive(Clone, Debug, PartialEq)]
pub struct WrittenSketch {
    pub sketch: Sketch,
    /// For each shape, the position of the text that adds it to the layout. An entry is `None` only during parsing.
    placements: Vec<Option<Place>>,
    declarations: Vec<Place>,
    arrows: Vec<Place>,
}

pub fn is_sketch(statements: &[Statement]) -> bool {
    statements.first().is_some_and(|first| is_one_of(line::word(&first.terms[0]), VIEW))
}

pub fn caption(statements: &[Statement]) -> Option<String> {
    let last = statements.iter().rfind(|statement| is_caption(statement))?;
    Some(last.terms[0].values[0].text.clone()).filter(|text| !text.is_empty())
}

/// Parses `height`, `language` and `text`, which are the only options that the first line of a sketch accepts.
pub fn first_line(first: &Statement, report: &mut Reporter) -> Options {
    let mut given = Options::default();
    for term in &first.terms[1..] {
        if !is_one_of(&term.name, "height language text") {
            report.error(term.place.problem(
                "A sketch has no options except height, language and text.",
                "Move the rest of this line to later lines, or remove it.",
            ));
            break;
        }
        let option = options::read(&term.name, Picked::new(term, &[], 0), &[FIGURE], "a sketch");
        given.push(report.take(option));
    }
    given
}

fn is_caption(statement: &Statement) -> bool {
    statement.terms[0].name == "caption"
}

/// Returns the error for a feature that sketches do not support because it requires a simulation.
pub fn needs_run(place: Place, what: &str) -> Diagnostic {
    place.problem(
        format!("A sketch is not simulated, so it has no {what}."),
        "Use a simulated view, such as topic, instead of a sketch.",
    )
}

/// Parses a sketch in passes: declarations, then layout, then everything else. A name can be used before it is
/// declared.
pub fn read(statements: &[Statement], prose: &[Prose], report: &mut Reporter) -> WrittenSketch {
    for line in prose.iter().filter(|line| !matches!(line.keyword, "heading" | "note")) {
        report.error(needs_run(line.place, line.keyword));
    }
    let body = statements[1..].iter().filter(|statement| !is_caption(statement));
    let lines = Vec::from_iter(body.filter_map(|statement| report.take(Line::new(statement))));
    let sketch = Sketch { things: Vec::new(), arrangement: Arrangement::Rows(Vec::new()), arrows: Vec::new() };
    let mut written = WrittenSketch { sketch, placements: Vec::new(), declarations: Vec::new(), arrows: Vec::new() };
    for pass in [things::declare, placing::place, connect] {
        for line in &lines {
            report.take(pass(&mut written, line));
        }
        // Stop here, because later passes would report the rejected declarations as missing.
        if !report.errors.is_empty() {
            return written;
        }
    }
    placing::warn_of_typos(&written, report);
    report.take(placing::finish(&mut written));
    written
}

fn connect(written: &mut WrittenSketch, line: &Line) -> Result<(), Diagnostic> {
    match line.keyword {
        Some("mark") => things::mark(written, line),
        Some(_) => Ok(()),
        None => arrows::read(written, line),
    }
}

fn unknown_line(word: &str, place: Place) -> Diagnostic {
    if is_one_of(word, "expect") {
        return needs_run(place, "expect");
    }
    let hint = format!("{} To draw an arrow, put spaces around it: a -> b", suggest(word, &KEYWORDS));
    place.problem(format!("A line in a sketch cannot start with \"{word}\"."), hint)
}

fn check_limit(count: usize, limit: usize, what: &str, place: Place) -> Result<(), Diagnostic> {
    if count <= limit {
        return Ok(());
    }
    Err(place.problem(format!("A sketch can have at most {limit} {what}."), "Remove some, or split the sketch."))
}

impl WrittenSketch {
    /// Returns the warning for a layout problem that occurs at the given width.
    pub fn warning(&self, compromise: Compromise, width: u32) -> Diagnostic {
        let (place, what, hint) = match compromise {
            Compromise::RowWraps(thing) => (
                self.placements[thing].unwrap_or(Place::START),
                "this row is too wide, so it wraps",
                "Put fewer shapes in the row, or use shorter text.",
            ),
            Compromise::LabelBelow(arrow) => (
                self.arrows[arrow],
                "this label does not fit, so it is shown as a footnote",
                "Shorten it, or use fewer arrows.",
            ),
            Compromise::ArrowCrosses(arrow) => (
                self.arrows[arrow],
                "this arrow crosses another part of the sketch",
                "Put the two shapes that it connects next to each other.",
            ),
        };
        Diagnostic { severity: Severity::Warning, ..place.problem(format!("At a width of {width} px, {what}."), hint) }
    }

    fn find(&self, name: &str) -> Option<usize> {
        self.sketch.things.iter().position(|thing| thing.name == name)
    }

    /// Resolves a list of references to shapes or cells. Adjacent cells are merged into one endpoint.
    fn ends(&self, list: &Term) -> Result<Vec<End>, Diagnostic> {
        let mut ends: Vec<End> = Vec::new();
        for reference in &line::single(list)?.items {
            // In `orders:1,3`, the 3 also refers to a cell of `orders`.
            let is_number = reference.parse::<u64>().is_ok() && self.find(reference).is_none();
            let owner = ends.last().filter(|last| is_number && last.cell.is_some());
            let prefix = owner.map(|last| format!("{}:", self.sketch.things[last.thing].name)).unwrap_or_default();
            let end = self.end(&(prefix + reference), list.place)?;
            let next = |last: &End| Some(End::cell(last.thing, last.cells()?.end() + 1));
            match ends.last_mut().filter(|last| next(last) == Some(end)) {
                Some(last) => last.further += 1,
                None => ends.push(end),
            }
        }
        Ok(ends)
    }

    /// Resolves a reference to a shape (`orders`) or to a cell (`orders:3`).
    fn end(&self, reference: &str, place: Place) -> Result<End, Diagnostic> {
        if let Some(thing) = self.find(reference) {
            return Ok(End::whole(thing));
        }
        let (name, number) = reference.rsplit_once(':').unwrap_or((reference, ""));
        let Some(thing) = self.find(name) else {
            let names = Vec::from_iter(self.sketch.things.iter().map(|thing| thing.name.as_str()));
            let hint = suggest::did_you_mean(name, &names).unwrap_or("Declare it, or put it in a row.".to_owned());
            return Err(place.problem(format!("The sketch has no \"{name}\"."), hint));
        };
        let count = match &self.sketch.things[thing].kind {
            Kind::Cells(cells) => cells.texts.len() as u64,
            Kind::Table(rows) => rows.len() as u64,
            _ => return Err(place.problem(format!("\"{name}\" has no cells."), "Leave out the number.")),
        };
        let first = self.sketch.things[thing].first_number();
        match number.parse::<u64>().ok().filter(|number| (first..first + count).contains(number)) {
            Some(number) => Ok(End::cell(thing, (number - first) as usize)),
            None => {
                let hint = format!("Use a number from {first} to {}.", first + count - 1);
                Err(place.problem(format!("The sketch has no \"{reference}\"."), hint))
            }
        }
    }
}
