//! Parses `do` commands and timed declarations. For example, `5s topic orders` creates a topic after 5 seconds.
//!
//! The option `infer=off` stops the parser from deriving the initial state from later actions. With that option, the
//! timed lines are read last and in time order, so that a line cannot affect an earlier line.

use super::acts::{self, Sentence};
use super::{List, Reader, Terms};
use crate::names::is_one_of;
use crate::options::Options;
use crate::problem::{Place, Reporter};
use crate::story::{Act, Story, Thing, When, find};
use crate::syntax::{Picked, items};
use crate::verbs::{COMMAND, CREATE, Role, is_verb};
use crate::vocabulary::OVERVIEW;

/// The options that are part of a cluster's initial state.
const INITIAL_OPTIONS: &str = "id coordinator offset committed fetch_from placement";

impl Reader<'_> {
    /// Removes and returns the lines that happen after the start. A line without a time uses the previous line's time.
    pub(super) fn take_later<'a>(&self, lines: &mut Vec<Terms<'a>>) -> Vec<Terms<'a>> {
        if self.story.infers {
            return Vec::new();
        }
        let (mut time, mut later) = (self.story.scope.names.as_ref().map(|_| 0), Vec::new());
        for line in std::mem::take(lines) {
            time = acts::time(&mut &line.0[..], &mut Reporter::default()).map(|(time, _)| time).or(time);
            match time {
                Some(time) => later.push((time, line)),
                None => lines.push(line),
            }
        }
        later.sort_by_cached_key(|(time, _)| *time);
        later.into_iter().map(|(_, line)| line).collect()
    }

    pub(super) fn later_acts<'a>(&mut self, lines: &'a [Terms<'a>], mut last: Option<Sentence<'a>>) {
        self.is_late = true;
        self.add_known_names();
        for line in lines {
            if !self.has_room(self.story.acts.len(), line) {
                return;
            }
            if let Some(sentence) = self.read_sentence(line, last.as_slice()) {
                self.introduce_subjects(&sentence);
                self.push_act(&sentence);
                last = Some(sentence);
            }
        }
    }

    fn add_known_names(&mut self) {
        let (names, none) = (self.story.scope.names.clone().unwrap_or_default(), Options::default());
        names.topics.iter().for_each(|name| self.add(List::Topics, name, Place::START, &none));
        names.producers.iter().for_each(|name| self.add(List::Producers, name, Place::START, &none));
        names.consumers.iter().for_each(|(name, group)| self.add_member(name, group.as_deref(), Place::START));
    }

    fn add_member(&mut self, name: &str, group: Option<&str>, place: Place) {
        let mut options = Options::default();
        if let Some(group) = group.filter(|group| !group.is_empty()) {
            self.add(List::Groups, group, place, &options);
            options.imply("group", group, place);
        }
        self.add(List::Consumers, name, place, &options);
    }

    /// Builds the action for a declaration or a `do` line. Other lines are returned unchanged. Returns `None` on error.
    pub(super) fn without_verb<'a>(&mut self, mut sentence: Sentence<'a>) -> Option<Sentence<'a>> {
        let first = sentence.terms[0].word();
        let act = match super::keyword(first) {
            None if !self.story.infers && is_one_of(first, COMMAND.spellings) => self.command(sentence.terms)?,
            Some(keyword) if self.is_declaration(keyword, &sentence) => self.creation(keyword, sentence.terms)?,
            _ => return Some(sentence),
        };
        (sentence.subjects, sentence.verb, sentence.ready) = (act.subjects.clone(), String::new(), Some(act));
        Some(sentence)
    }

    /// Whether a line is a timed declaration, such as `5s topic orders`. Returns false if it is also a valid action.
    fn is_declaration(&self, keyword: &str, sentence: &Sentence<'_>) -> bool {
        let is_timed = matches!(sentence.when, When::At(_)) || self.story.scope.names.is_some();
        let only_has_options = sentence.verb == "set" && !sentence.terms.iter().any(|term| is_verb(term.word()));
        // With `infer=off`, whether the topic still exists is known only during the simulation.
        let subject = &sentence.subjects[0];
        let alters =
            is_one_of(subject, "cluster") || (self.story.infers && find(&self.story.topics, subject).is_some());
        let is_action = if only_has_options { alters } else { is_verb(&sentence.verb) };
        is_timed && !is_action && !matches!(keyword, "expect" | "caption")
    }

    fn creation(&mut self, keyword: &str, terms: &[Picked<'_>]) -> Option<Act> {
        let (role, list) = match keyword {
            "topic" => (Role::Topic, List::Topics),
            "producer" => (Role::Producer, List::Producers),
            "broker" if is_one_of(terms[0].word(), "broker") => (Role::Broker, List::Brokers),
            "consumer" | "group" | "share-group" | "pipeline" => (Role::Consumer, List::Consumers),
            _ => {
                let hint = "Remove the time from this line, or edit the scenario that the script starts from.";
                self.error(
                    terms[0].term.place,
                    "This line describes the initial state, so it cannot be used during a run.",
                    hint,
                );
                return None;
            }
        };
        let mut declared = self.declared_alone(keyword, terms);
        let things = std::mem::take(list.of(&mut declared));
        let Thing { place, options, .. } = things.first()?.clone();
        let is_initial = |name: &str| is_one_of(name, INITIAL_OPTIONS) || (role == Role::Broker && name != "label");
        if let Some(option) = options.0.iter().find(|option| is_initial(&option.name)) {
            let message = format!("Only a {keyword} that exists from the start can have the option {}.", option.name);
            self.error(option.place, message, "Remove this option, or remove the time at the start of the line.");
        }
        let was_late = std::mem::replace(&mut self.is_late, true);
        things.iter().for_each(|thing| self.add(list, &thing.name, place, &options));
        declared.groups.iter().for_each(|it| self.add(List::Groups, &it.name, place, &it.options));
        self.is_late = was_late;
        self.mention_all(&options);
        Some(Act { options, ..Act::new(place, role, things.into_iter().map(|thing| thing.name).collect(), &CREATE) })
    }

    /// Returns a `Story` that contains only this declaration. Generated names do not clash with existing names.
    fn declared_alone(&mut self, keyword: &str, terms: &[Picked<'_>]) -> Story {
        let mut story = Story::new(OVERVIEW, self.story.scope.clone());
        let named = items(terms.get(1).filter(|it| it.term.name.is_empty()).map(|it| it.value));
        story.consumers.extend(self.story.consumers.iter().filter(|it| !named.contains(&it.name)).cloned());
        story.groups.extend(self.story.groups.iter().map(|it| Thing { name: String::new(), ..it.clone() }));
        let (consumers, groups) = (story.consumers.len(), story.groups.len());
        let mut reader = Reader { is_late: false, story, report: self.report };
        reader.declare(keyword, terms);
        reader.story.consumers.drain(..consumers);
        reader.story.groups.drain(..groups);
        reader.complete_groups();
        reader.story
    }

    /// Parses a `do` line. Its fields are checked later, during compilation, because that needs the simulator's types.
    fn command(&mut self, terms: &[Picked<'_>]) -> Option<Act> {
        let (place, kind) = (terms[0].term.place, terms.get(1).map_or("", |term| term.word()));
        if kind.is_empty() || terms[2..].iter().any(|it| it.term.name.is_empty()) {
            let hint = "Write it like this: 5s do cut_link from=broker-1 to=broker-2";
            self.error(place, "A do line needs a command name, followed by the command's fields as name=value.", hint);
            return None;
        }
        let mut fields = Vec::from_iter(terms[1..].iter().map(|it| (it.term.name.clone(), it.value.clone())));
        fields[0].0 = COMMAND.spellings.to_owned();
        let field = |name: &str| fields.iter().find(|(own, _)| own == name).map(|(_, value)| value.text.as_str());
        let (was_late, none) = (std::mem::replace(&mut self.is_late, true), Options::default());
        match (kind, field("name"), field("topic").filter(|name| crate::names::is_topic_name(name))) {
            ("create_topic" | "send", _, Some(topic)) => self.add(List::Topics, topic, place, &none),
            ("producer", Some(name), _) => self.add(List::Producers, name, place, &none),
            ("consumer" | "share_consumer", Some(name), _) => self.add_member(name, field("configs.group.id"), place),
            _ => {}
        }
        self.is_late = was_late;
        Some(Act { fields, ..Act::new(place, Role::Cluster, vec!["cluster".to_owned()], &COMMAND) })
    }
}
