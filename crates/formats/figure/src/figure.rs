//! A parsed figure, with methods to compile and check it.
//! A switch is an option with several values, such as `acks=1 | all`, from which the reader chooses.

use course::Diagnostic;
use keymap::KeyMap;
use suggest::did_you_mean;
use values::Section;

use crate::names::usual;
use crate::output::Compiled;
use crate::problem::{Place, Reporter};
use crate::readings::Readings;
use crate::scope::Scope;
use crate::sketching::{self, WrittenSketch};
use crate::story::{DirectionLine, Story};
use crate::switch::Switch;
use crate::syntax::prose::Prose;
use crate::syntax::{self, Picked, Statement};
use crate::variants::Variants;
use crate::vocabulary::VIEWS;
use crate::words::{self, Words};
use crate::{TextSize, compile, direction, expect, keys, latecomers, lines, read, verbs};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Figure {
    pub(crate) statements: Vec<Statement>,
    pub(crate) prose: Vec<Prose>,
    pub(crate) variants: Variants,
    scope: Scope,
    view: &'static str,
    /// The views that `view` lines name.
    later_views: Vec<&'static str>,
    /// Each caption, with the index of the section that it is written in.
    captions: Vec<(Option<usize>, String)>,
    height_max: Option<u32>,
    text_size: Option<TextSize>,
    language: Option<String>,
    focus: Option<String>,
    leads: Vec<String>,
    is_key_map: bool,
    has_panels: bool,
    hides_things: bool,
    sketch: Option<WrittenSketch>,
    warnings: Vec<Diagnostic>,
}

/// Whether `text` looks like a figure (valid or not) rather than TOML or JSON.
pub fn is_figure(text: &str) -> bool {
    let lines = text
        .split(['\n', '\r'])
        .map(|line| line.trim_matches(|sign: char| sign.is_whitespace() || syntax::INVISIBLE.contains(&sign)));
    let mut lines = lines.filter(|line| !line.is_empty() && !line.starts_with(['#', '`'])).peekable();
    let is_data = |line: &str| {
        !line.starts_with(char::is_alphanumeric)
            || line.split_once('=').is_some_and(|(name, _)| !name.trim().contains(char::is_whitespace))
    };
    let Some(first) = lines.peek().filter(|line| !is_data(line)) else { return false };
    let views: Vec<&str> = VIEWS.iter().map(|view| usual(view.spellings)).chain([sketching::VIEW]).collect();
    let is_statement = |line: &str| {
        let words: Vec<&str> = line.split_whitespace().take(2).collect();
        matches!(words[..], [first, second] if read::keyword(first).is_some() || verbs::is_verb(second))
    };
    did_you_mean(first.split(|sign: char| !sign.is_alphanumeric()).next().unwrap_or_default(), &views).is_some()
        || lines.take(20).take_while(|line| !is_data(line)).any(is_statement)
}

/// Parses a figure and validates every value of its switches. Kafka configs are checked later, during compilation.
pub fn parse(text: &str) -> Result<Figure, Vec<Diagnostic>> {
    parse_and(text, Scope::default(), |_, _| {})
}

/// Like [`parse`], but also reports invalid Kafka configs. This requires the simulator's config tables.
pub fn parse_with_configs(text: &str) -> Result<Figure, Vec<Diagnostic>> {
    parse_in(text, Scope::default())
}

pub(crate) fn parse_in(text: &str, scope: Scope) -> Result<Figure, Vec<Diagnostic>> {
    parse_and(text, scope, compile::check_configs)
}

fn parse_and(text: &str, scope: Scope, check: fn(&Story, &mut Reporter)) -> Result<Figure, Vec<Diagnostic>> {
    let bytes_max = scope.limits().text_bytes;
    if text.len() > bytes_max {
        let message = format!("The figure is too long. The limit is {} bytes.", units::grouped(bytes_max));
        return Err(vec![
            Place::START.problem(message, "Use ranges such as user-1..50, or split it into several figures."),
        ]);
    }
    let mut report = Reporter::default();
    let (mut statements, prose) = lines::split(text, &scope, &mut report);
    if statements.is_empty() {
        report.error(Place::START.problem("The figure is empty.", "Start with a view, as in: keys alice,bob"));
    }
    if sketching::is_sketch(&statements) {
        let first = sketching::first_line(&statements[0], &mut report);
        let options = first.of_figure();
        let sketch = Some(sketching::read(&statements, &prose, &mut report));
        words::check(&prose, 1, &mut report);
        return Ok(Figure {
            prose,
            view: sketching::VIEW,
            captions: Vec::from_iter(sketching::caption(&statements).map(|text| (None, text))),
            height_max: options.height,
            text_size: options.text_size,
            language: options.language.map(str::to_owned),
            sketch,
            warnings: report.finish()?,
            ..Figure::default()
        });
    }
    let variants = Variants { names: words::sides(&prose).to_vec(), ..Variants::find(&mut statements, &mut report) };
    words::check(&prose, variants.sides(), &mut report);
    let mut figure = Figure { statements, prose, variants, scope, is_key_map: true, ..Figure::default() };
    for choices in figure.variants.samples() {
        let sides = figure.read(&choices, &mut report);
        sides.iter().for_each(|story| check(story, &mut report));
        figure.variants.switches.iter_mut().for_each(|switch| switch.find_owner(&sides[0]));
        figure.view = sides[0].view_id();
        figure.later_views = sides[0].directions.iter().filter_map(DirectionLine::view_id).collect();
        if choices.is_empty() {
            figure.captions = captions(&sides[0], &figure.prose);
        }
        figure.height_max = sides[0].options.of_figure().height;
        figure.text_size = sides[0].options.of_figure().text_size;
        figure.language = sides[0].options.of_figure().language.map(str::to_owned);
        figure.focus = sides[0].options.of_figure().focus.map(|value| value.text.clone());
        let lead = sides[0].options.of_figure().lead.map(str::to_owned);
        figure.leads.extend(lead.filter(|lead| !figure.leads.contains(lead)));
        figure.has_panels |= !compile::panels(&sides[0]).is_empty() || direction::shows_panel(&sides[0]);
        figure.hides_things |= direction::hides_things(&sides[0]);
        figure.is_key_map &= keys::suffices(&sides);
        if figure.view == "keys" {
            report.take(keys::map(&sides));
        }
    }
    if let Some(third) =
        figure.variants.versus.as_ref().and_then(|term| term.values.get(2)).filter(|_| figure.view == "keys")
    {
        report.error(
            third
                .place
                .problem("The keys view can compare only two values.", "Use | instead of vs to make this a switch."),
        );
    }
    Ok(Figure { warnings: report.finish()?, ..figure })
}

fn captions(story: &Story, prose: &[Prose]) -> Vec<(Option<usize>, String)> {
    let written = story.options.0.iter().filter(|option| option.name == "caption");
    written.map(|option| (words::section_at(prose, option.place.line), option.value.text.clone())).collect()
}

impl Figure {
    /// Returns the id of the figure's view.
    pub fn view(&self) -> &'static str {
        self.view
    }

    /// Returns the ids of all views that the figure draws, starting with its own.
    pub fn views(&self) -> impl Iterator<Item = &'static str> {
        [self.view].into_iter().chain(self.later_views.iter().copied())
    }

    /// Returns the caption as plain text. In an exercise, it is the one above the first section.
    pub fn caption(&self) -> Option<&str> {
        self.caption_in(None)
    }

    /// Returns the caption of the section at index `step`, or else the one above the first section.
    pub fn caption_in(&self, step: Option<usize>) -> Option<&str> {
        let (_, text) = self.captions.iter().rfind(|(section, _)| section.is_none() || *section == step)?;
        (!text.is_empty()).then_some(text)
    }

    /// Returns the captions of all sections.
    pub fn captions(&self) -> impl Iterator<Item = &str> {
        self.captions.iter().filter_map(|(section, _)| self.caption_in(*section))
    }

    /// Returns the maximum height of the whole figure in pixels, if the author has set one.
    pub fn height_max(&self) -> Option<u32> {
        self.height_max
    }

    /// Returns the size of the text, if the author has set one.
    pub fn text_size(&self) -> Option<TextSize> {
        self.text_size
    }

    /// Returns the language tag on the first line, if the author has set one.
    pub fn language(&self) -> Option<&str> {
        self.language.as_deref()
    }

    /// Returns the name of the item that the view focuses on, if the author has set one.
    pub fn focus(&self) -> Option<&str> {
        self.focus.as_deref()
    }

    /// Returns each value that the author has given to `lead`.
    pub fn leads(&self) -> &[String] {
        &self.leads
    }

    /// Returns a title for the figure: its heading, its caption, or the text of its first step, question or goal.
    pub fn title(&self) -> Option<String> {
        let task = self.prose.iter().find(|prose| prose.starts_section());
        let caption = self.caption().map(str::to_owned);
        let texts = [self.words(None).heading, caption, task.map(|task| task.text.text.clone())];
        texts.into_iter().flatten().find(|text| !text.trim().is_empty())
    }

    /// Returns the heading and notes for the section at index `step`, including any that precede the first section.
    pub fn words(&self, step: Option<usize>) -> Words {
        let words = words::of(&self.prose, step);
        let variants = || Variants { names: words.sides.clone(), ..self.variants.clone() };
        let titles = crate::variants::Titles(self.variants.versus.as_ref().map(|_| variants().into()));

        // The view's headline could be about something that the author has hidden.
        let heading = words.heading.or(self.hides_things.then(String::new));
        Words { heading, titles, ..words }
    }

    /// Whether the figure shows a panel, such as the terminal.
    pub fn has_panels(&self) -> bool {
        self.has_panels
    }

    pub fn warnings(&self) -> &[Diagnostic] {
        &self.warnings
    }

    pub fn switches(&self) -> &[Switch] {
        &self.variants.switches
    }

    /// Returns the first choices, and those that differ from them in one switch.
    pub fn samples(&self) -> Vec<Vec<usize>> {
        self.variants.samples()
    }

    /// Returns every combination of the switches' values, or `None` if there are more than `count_max`.
    pub fn combinations(&self, count_max: usize) -> Option<Vec<Vec<usize>>> {
        let mut combinations = vec![Vec::new()];
        for switch in self.switches() {
            for start in std::mem::take(&mut combinations) {
                combinations.extend((0..switch.values.len()).map(|value| [&start[..], &[value]].concat()));
            }
            if combinations.len() > count_max {
                return None;
            }
        }
        Some(combinations)
    }

    /// Whether [`Figure::key_map`] can show the whole figure, so that no simulation is needed.
    pub fn is_key_map(&self) -> bool {
        self.is_key_map && !self.is_exercise()
    }

    /// Returns the sketch (a static diagram), if the figure is one. A sketch cannot be compiled into a scenario.
    pub fn sketch(&self) -> Option<&WrittenSketch> {
        self.sketch.as_ref()
    }

    /// Whether the figure is played as an [`Exercise`](crate::exercise::Exercise).
    pub fn is_exercise(&self) -> bool {
        self.prose.iter().any(|prose| matches!(prose.keyword, "step" | "ask" | "goal" | "hint"))
    }

    /// Returns the maximum score, which is one point for each question and each goal.
    pub fn points(&self) -> usize {
        self.prose.iter().filter(|prose| matches!(prose.keyword, "ask" | "goal")).count()
    }

    pub fn key_map(&self, choices: &[usize]) -> Result<KeyMap, Vec<Diagnostic>> {
        keys::map(&self.sides(choices)?).map_err(|problem| vec![problem])
    }

    /// Compiles the figure. `choices` contains the index of each switch's selected value. A missing index means 0.
    pub fn compile(&self, choices: &[usize]) -> Result<Compiled, Vec<Diagnostic>> {
        slices::at_once(self.compile_in_slices(choices))
    }

    /// Like [`Figure::compile`], but yields regularly, because compiling simulates the figure up to its last action.
    pub async fn compile_in_slices(&self, choices: &[usize]) -> Result<Compiled, Vec<Diagnostic>> {
        let report = Reporter { errors: Vec::new(), warnings: self.warnings.clone() };
        compile::compile(&self.sides(choices)?, &self.variants, report).await
    }

    /// Compiles every value of every switch, and checks the `expect` lines. Returns all warnings. An exercise has [its
    /// own check](crate::exercise::Exercise::check). `section` has the values of the figure's view.
    ///
    /// # Errors
    ///
    /// Returns the errors, followed by any warnings, because a warning may explain a failed `expect`.
    pub fn check(&self, section: &'static Section) -> Result<Vec<Diagnostic>, Vec<Diagnostic>> {
        if self.sketch.is_some() {
            return Ok(self.warnings.clone());
        }
        let mut report = Reporter::default();
        for choices in self.variants.samples() {
            let compiled = self.compile(&choices).map_err(|errors| errors.into_iter().for_each(|it| report.error(it)));
            let Ok(mut compiled) = compiled else { continue };
            compiled.warnings.iter().for_each(|warning| report.warn(warning.clone()));
            if choices.is_empty() {
                slices::at_once(compiled.plot(section))?;
            }
            let map = self.is_key_map.then(|| self.key_map(&choices)).transpose()?;
            let terms = self.statements.iter().filter(|it| it.is_expectation()).flat_map(|it| &it.terms[1..]);
            let terms = terms.filter(|term| choices.is_empty() || term.switch == Some(choices.len() - 1));

            // The counts of moved keys and partitions compare a choice with the one before it.
            let counts_moves = terms.clone().any(|term| term.name.to_ascii_lowercase().starts_with("moved_"));
            let previous =
                choices.split_last().filter(|_| counts_moves).map(|(last, rest)| [rest, &[last - 1]].concat());
            let previous_map = previous.as_ref().filter(|_| self.is_key_map).and_then(|it| self.key_map(it).ok());
            let previous_runs = previous.and_then(|previous| self.compile(&previous).ok()).map(|it| it.runs);
            compiled.previous_choice = previous_runs.and_then(|runs| Some(runs.into_iter().next()?.scenario));

            let names = Vec::from_iter(terms.clone().map(|term| term.name.as_str()));
            for side in 0..compiled.runs.len() {
                let expected: Vec<Picked<'_>> = terms.clone().map(|term| Picked::new(term, &choices, side)).collect();
                let mut readings = slices::at_once(Readings::new(self.view, section, (&compiled, side), &names));
                if let Some(map) = &map {
                    readings = readings.with_map(map, previous_map.as_ref());
                }
                let title = (compiled.runs.len() > 1 && map.is_none()).then_some(compiled.runs[side].title.as_str());
                expect::compare(&expected, &readings, title, &mut report);
            }
        }
        let warnings = report.warnings.clone();
        report.finish().map_err(|errors| [errors, warnings].concat())
    }

    fn read(&self, choices: &[usize], report: &mut Reporter) -> Vec<Story> {
        (0..self.variants.sides())
            .map(|side| read::story(&self.statements, choices, side, &self.scope, report))
            .collect()
    }

    pub(crate) fn sides(&self, choices: &[usize]) -> Result<Vec<Story>, Vec<Diagnostic>> {
        if self.sketch.is_some() {
            return Err(vec![sketching::needs_run(Place::START, "scenario")]);
        }
        let mut report = Reporter::default();
        for (index, choice) in choices.iter().enumerate() {
            if *choice >= self.switches().get(index).map_or(1, |switch| switch.values.len()) {
                let message = format!("choices[{index}] is {choice}, but the figure has no such choice.");
                report.error(
                    Place::START.problem(message, "For each switch, pass the index of a value, starting from 0."),
                );
            }
        }
        let mut sides = self.read(choices, &mut report);
        let sections = self.prose.iter().filter(|prose| prose.starts_section());
        for story in &mut sides {
            story.has_note_on_broker = words::has_note_on_broker(&self.prose);
            story.section_lines = sections.clone().map(|section| section.place.line).collect();
            latecomers::add_joins(story, &self.prose);
        }
        report.finish().map(|_| sides)
    }
}
