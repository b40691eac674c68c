//! Reads the statements of one variant into a story.

mod acts;
mod brokers;
mod complete;
mod declarations;
mod directions;
mod timed;

use crate::names::{self, is_one_of, suggest, usual};
use crate::options::{self, Options};
use crate::problem::{Place, Reporter};
use crate::scope::Scope;
use crate::story::{Story, Thing};
use crate::syntax::{Picked, Statement};
use crate::vocabulary::{FIGURE, KEYWORDS, OVERVIEW, Table, VIEWS};
use crate::{limits, sketching, verbs};

pub use declarations::flag;

/// The terms of a statement, and whether a semicolon comes before it.
type Terms<'a> = (Vec<Picked<'a>>, bool);

/// One of a story's lists of named things.
#[derive(Clone, Copy)]
enum List {
    Brokers,
    Topics,
    Partitions,
    Producers,
    Groups,
    Consumers,
}

impl List {
    fn of(self, story: &mut Story) -> &mut Vec<Thing> {
        match self {
            List::Brokers => &mut story.brokers,
            List::Topics => &mut story.topics,
            List::Partitions => &mut story.partitions,
            List::Producers => &mut story.producers,
            List::Groups => &mut story.groups,
            List::Consumers => &mut story.consumers,
        }
    }

    /// What the list holds, in the plural.
    fn noun(self) -> &'static str {
        match self {
            List::Brokers => "named brokers",
            List::Topics => "topics",
            List::Partitions => "named partitions",
            List::Producers => "producers",
            List::Groups => "groups",
            List::Consumers => "consumers",
        }
    }
}

struct Reader<'a> {
    /// Whether the start of the run is settled, so that new names come into being during it.
    is_late: bool,
    story: Story,
    report: &'a mut Reporter,
}

pub fn keyword(word: &str) -> Option<&'static str> {
    KEYWORDS.iter().find(|spellings| is_one_of(word, spellings)).map(|spellings| usual(spellings))
}

pub fn story(statements: &[Statement], choices: &[usize], side: usize, scope: &Scope, report: &mut Reporter) -> Story {
    let story = Story::new(&VIEWS[0], scope.clone());
    let (mut reader, mut actions) = (Reader { is_late: false, story, report }, Vec::new());
    let (mut left_out, mut is_left_out) = (Vec::new(), false);
    for (index, statement) in statements.iter().enumerate() {
        let terms: Vec<Picked<'_>> = statement.terms.iter().map(|term| Picked::new(term, choices, side)).collect();
        let tables = [FIGURE, reader.story.view.options];
        let is_verb = |index: usize| terms.get(index).is_some_and(|term| verbs::is_verb(term.word()));
        is_left_out = terms[0].is_never() || (is_left_out && statement.is_chained);
        match keyword(terms[0].word()) {
            _ if index == 0 => reader.first_line(&terms),
            _ if is_left_out => left_out.push((terms, statement.is_chained)),
            _ if statement.is_expectation() => reader.expectation(&terms),
            _ if !terms[0].term.name.is_empty() => reader.figure_options(&terms),
            _ if !statement.is_chained && reader.is_direction(&terms) => reader.direction(&terms),
            Some(keyword) if scope.names.is_none() && !acts::is_action(keyword, &terms) => {
                reader.declare(keyword, &terms)
            }
            None if terms.len() == 2 && !is_verb(1) && options::find(terms[0].word(), &tables).is_some() => {
                let setting = options::read(terms[0].word(), terms[1], &tables, "the figure");
                reader.story.options.push(reader.report.take(setting));
            }
            _ => actions.push((terms, statement.is_chained)),
        }
    }
    let infers = reader.story.options.of_figure().infers.unwrap_or(reader.story.view != OVERVIEW);
    reader.story.infers = infers && scope.names.is_none();
    let later = reader.take_later(&mut actions);
    reader.mention_declared();
    let last = reader.acts(&actions);
    if reader.story.infers {
        reader.keep_compacted(&left_out);
    }
    reader.complete();
    reader.later_acts(&later, last);
    reader.check();
    reader.story
}

impl Reader<'_> {
    fn error(&mut self, place: Place, message: impl Into<String>, hint: impl Into<String>) {
        self.report.error(place.problem(message, hint));
    }

    fn things_max(&self) -> usize {
        self.story.scope.limits().things
    }

    fn first_line(&mut self, terms: &[Picked<'_>]) {
        let terms = if terms.len() > 1 && is_one_of(terms[0].word(), "view") { &terms[1..] } else { terms };
        let (word, place) = (&terms[0].value.text, terms[0].term.place);
        let known: Vec<&str> = VIEWS.iter().map(|view| view.spellings).chain([sketching::VIEW]).collect();
        self.story.place = place;
        let Some(view) = VIEWS.iter().find(|view| is_one_of(terms[0].word(), view.spellings)) else {
            return self.error(
                place,
                format!("The first line must name a view, and \"{word}\" is not one."),
                suggest(word, &known),
            );
        };
        self.story.view = view;
        if terms[0].term.values.len() > 1 {
            self.error(place, "A figure can have only one view.", "Write a figure for each view.");
        }
        let bare = terms[1..].iter().take_while(|it| it.term.name.is_empty()).count();
        let (words, rest) = terms[1..].split_at(bare);
        match words {
            [] => {}
            [first, ..] if self.story.view_id() == "keys" => {
                let mut value = first.value.clone();
                value.items = words.iter().flat_map(|word| word.value.items.clone()).collect();
                self.story
                    .options
                    .push(options::read("keys", Picked { value: &value, ..*first }, &[view.options], "").ok());
            }
            [first, ..] => {
                let hint = format!("Write \"{word}\" on its own line, and put the declarations below it.");
                return self.error(first.term.place, "The first line takes only the view and its options.", hint);
            }
        }
        self.figure_options(rest);
    }

    fn figure_options(&mut self, terms: &[Picked<'_>]) {
        let owner = format!("the {} view", self.story.view_id());
        let options = self.options(terms, &[FIGURE, self.story.view.options], &owner);
        self.story.options.extend(&options);
        // The first line of a cluster figure doubles as the cluster's declaration.
        self.story.cluster.extend(&options);
    }

    fn options(&mut self, terms: &[Picked<'_>], tables: &[Table], owner: &str) -> Options {
        let mut options = Options::default();
        for picked in terms {
            let (place, text) = (picked.term.place, &picked.value.text);
            if !picked.term.name.is_empty() {
                options.push(self.report.take(options::read(&picked.term.name, *picked, tables, owner)));
            } else if let Some((name, value)) = declarations::flag(picked.word(), tables) {
                options.imply(name, value, place);
            } else {
                let flag = suggest::did_you_mean(text, &["transactional", "idempotent", "compact", "static"]);
                let hint = match options::find(text, tables) {
                    Some(_) => format!("Write {text}=VALUE."),
                    None => flag.unwrap_or(
                        "Write options as name=value. Separate list items with commas, and separate actions with \
                             semicolons."
                            .to_owned(),
                    ),
                };
                self.error(place, format!("\"{text}\" is not expected here."), hint);
                // What follows is probably its value, which may be a secret.
                break;
            }
        }
        options
    }

    fn expectation(&mut self, terms: &[Picked<'_>]) {
        if let Some(bare) = terms[usize::from(terms.len() > 1)..].iter().find(|it| it.term.name.is_empty()) {
            self.error(
                bare.term.place,
                "An expectation needs a name and a value.",
                "Write it like this: expect lost=0",
            );
        }
    }

    /// Adds a thing to one of the story's lists, or more options to one that is there.
    fn add(&mut self, list: List, name: &str, place: Place, options: &Options) {
        let (things_max, is_late) = (self.things_max(), self.is_late);
        let things = list.of(&mut self.story);
        if let Some(thing) = things.iter_mut().find(|thing| thing.name == name) {
            if !is_late || thing.place.line == place.line {
                thing.options.extend(options);
            }
        } else if things.len() == things_max {
            self.error(place, format!("A figure can have at most {things_max} {}.", list.noun()), "Use fewer names.");
        } else if name.is_empty() || name.len() > limits::NAME_BYTES {
            self.error(
                place,
                format!("A name must be 1 to {} bytes long.", limits::NAME_BYTES),
                "Choose another name.",
            );
        } else {
            things.push(Thing { name: name.to_owned(), place, options: options.clone(), is_late });
        }
    }

    /// Like `add`, with a warning if the name is new and looks like a typo.
    fn mention(&mut self, list: List, name: &str, place: Place) {
        let things = list.of(&mut self.story);
        if things.len() < limits::THINGS
            && things.iter().all(|thing| thing.name != name)
            && let Some(near) = things.iter().find(|thing| names::is_typo_of(name, &thing.name))
        {
            let message = format!("\"{name}\" is not declared, but it is similar to \"{}\".", near.name);
            self.report.warn(place.problem(message, format!("Did you mean \"{}\"? If not, declare it.", near.name)));
        }
        self.add(list, name, place, &Options::default());
    }

    fn mention_target(&mut self, name: &str, place: Place) {
        let (topic, partition) = self.story.target(name);
        self.mention(List::Topics, topic, place);
        if partition.is_some() {
            self.add(List::Partitions, name, place, &Options::default());
        }
    }

    /// Makes the topics, partitions and groups exist that some options name.
    fn mention_all(&mut self, options: &Options) {
        for setting in &options.0 {
            for name in setting.value.items.iter().take(self.things_max() + 1) {
                match setting.name.as_str() {
                    "topic" | "assign" => self.mention_target(name, setting.value.place),
                    "topics" | "to" => self.mention(List::Topics, name, setting.value.place),
                    "group" => self.mention(List::Groups, name, setting.value.place),
                    _ => {}
                }
            }
        }
    }
}
