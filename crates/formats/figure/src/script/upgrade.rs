//! Migrates text that was stored while figures had defaults of their own, by writing those values into it.
//!
//! It only parses, so a page can migrate a key map without the simulator.

mod edits;

use config_keys::names::{METADATA_REFRESH, POLL_RECORDS};
use engine::client::configs::ConfigLibrary;
use moves::actions::Verb;
use moves::variation::OFFSET_RESET;

use crate::options::Options;
use crate::problem::{Place, Reporter};
use crate::scope::Scope;
use crate::story::{Act, Story, Thing, When, find};
use crate::syntax::Statement;
use crate::variants::Variants;
use crate::verbs::Role;
use crate::vocabulary::SHARE_RESET;
use crate::{lines, read, sketching, syntax};
use edits::Edits;

const LIBRDKAFKA_REFRESH: &str = "topic.metadata.refresh.interval.ms";
const JOIN_DELAY: &str = "group.initial.rebalance.delay.ms";
const ACQUIRE_MODE: &str = "share.acquire.mode";
const FROM_EARLIEST: &str = "reset=earliest";

/// Returns text that has the same result with Kafka's defaults as `text` had with the former defaults of figures.
/// Lines with errors are left as they are.
pub fn with_former_defaults(text: &str) -> String {
    in_scope(text, &Scope::playground(None))
}

pub(super) fn in_scope(text: &str, scope: &Scope) -> String {
    let mut ignored = Reporter::default();
    let (mut statements, _) = lines::split(text, scope, &mut ignored);
    if statements.is_empty() || sketching::is_sketch(&statements) {
        return text.to_owned();
    }
    let variants = Variants::find(&mut statements, &mut ignored);
    let mut edits = Edits::default();
    for choices in variants.samples() {
        for side in 0..variants.sides() {
            let story = read::story(&statements, &choices, side, scope, &mut ignored);
            Upgrade::new(&story, &statements, &mut edits).run();
        }
    }
    edits.apply(text)
}

/// Collects the edits that one variant of the text needs.
struct Upgrade<'a> {
    story: &'a Story,
    /// The part of the story that sets up the initial state.
    opening: Story,
    statements: &'a [Statement],
    edits: &'a mut Edits,
}

impl<'a> Upgrade<'a> {
    fn new(story: &'a Story, statements: &'a [Statement], edits: &'a mut Edits) -> Upgrade<'a> {
        Upgrade { story, opening: story.opening(), statements, edits }
    }

    fn run(mut self) {
        self.initial_clients();
        self.later_clients();
        self.unset_resets();
        self.join_delay();
        self.waits_after_growth();
    }

    fn initial_clients(&mut self) {
        let grows = self.opening.acts.iter().any(Act::grows);
        for producer in self.opening.producers.clone() {
            let Some(option) = refresh(&producer.options).filter(|_| grows) else { continue };
            if self.is_declared(&producer) {
                self.edits.add_option(producer.place, option);
            } else {
                self.edits.declare(format!("producer {}", syntax::quote(&producer.name)), option);
            }
        }
        for consumer in self.opening.consumers.clone() {
            for option in of_consumer(&consumer.options, grows) {
                self.add_to_consumer(&consumer, option, grows);
            }
        }
    }

    fn add_to_consumer(&mut self, consumer: &Thing, option: String, grows: bool) {
        // A member's own options override those of its group, so the group's line is always safe.
        let group_name = consumer.options.of_consumer().group;
        let group = group_name.and_then(|name| find(&self.opening.groups, name));
        if let Some(group) = group.filter(|group| self.has_group_line(group)) {
            return self.edits.add_option(group.place, option);
        }

        // A line that names several consumers must not override what one of them has set elsewhere.
        let first_act = self.act_at(consumer.place);
        let takes_options = first_act.is_none_or(|act| act.is(Verb::AddConsumer));
        let named = self.statement_at(consumer.place).into_iter().flat_map(|statement| &statement.terms);
        let names = named.filter(|term| term.name.is_empty()).flat_map(|term| &term.values).flat_map(|it| &it.items);
        let mut others = names.filter_map(|name| find(&self.opening.consumers, name));
        if takes_options && others.all(|other| of_consumer(&other.options, grows).contains(&option)) {
            return self.edits.add_option(consumer.place, option);
        }

        // Only an undeclared consumer joins a group without naming it.
        let group = group_name.filter(|_| first_act.is_some()).map(|name| format!(" group={}", syntax::quote(name)));
        self.edits.declare(format!("consumer {}{}", syntax::quote(&consumer.name), group.unwrap_or_default()), option);
    }

    /// Handles the clients that a line creates during the run, unless they copy the configs of an earlier member.
    fn later_clients(&mut self) {
        let story = self.story;
        let grows = story.infers && story.acts.iter().any(Act::grows);
        let of_base = story.scope.names.iter().flat_map(|names| &names.consumers);
        let of_base = of_base.map(|(name, group)| (name.as_str(), group.as_deref()));
        let initial = story.consumers.iter().filter(|it| !it.is_late);
        let mut started = Vec::from_iter(of_base.chain(initial.map(|it| (&*it.name, it.options.of_consumer().group))));

        for act in &story.acts {
            let group = act.options.of_consumer().group;
            let is_model = |(name, own): &(&str, Option<&str>)| {
                act.subjects.iter().any(|subject| subject == name)
                    || (own.is_some() && (group.is_none() || *own == group))
            };
            let options = match (act.role, act.verb.does) {
                (Role::Producer, Verb::Create) => Vec::from_iter(refresh(&act.options).filter(|_| grows)),
                (Role::Consumer, Verb::Create) => of_consumer(&act.options, grows),
                (Role::Consumer, Verb::AddConsumer | Verb::Restart)
                    if !story.infers && !started.iter().any(is_model) =>
                {
                    of_consumer(&act.options, grows)
                }
                _ => Vec::new(),
            };
            options.into_iter().for_each(|option| self.edits.add_option(act.place, option));

            let field = |name: &str| act.fields.iter().find(|(own, _)| own == name).map(|(_, value)| &*value.text);
            match (act.role, act.verb.does) {
                (Role::Consumer, Verb::Create) => started.extend(act.subjects.iter().map(|name| (&**name, group))),
                (Role::Consumer, Verb::AddConsumer) => {
                    started.extend(act.subjects.iter().map(|name| (&**name, group.or(Some("group-1")))));
                }
                (_, Verb::Command) => started.extend(field("name").map(|name| (name, field("configs.group.id")))),
                _ => {}
            }
        }
    }

    /// A consumer without a group used to start at the earliest offset even with `unset=auto.offset.reset`.
    fn unset_resets(&mut self) {
        let is_affected = |it: &&Thing| it.options.of_consumer().group.is_none() && !is_librdkafka(&it.options);
        for consumer in self.story.consumers.iter().filter(is_affected) {
            let acted = self.story.acts_of(Role::Consumer, &consumer.name).map(|act| &act.options);
            let settings = acted.chain([&consumer.options]).flat_map(|options| &options.0);
            for unset in settings.filter(|setting| setting.name == "unset" && !setting.is_varied) {
                if unset.value.items.iter().any(|config| config == OFFSET_RESET) {
                    self.edits.keep_config(unset.place, OFFSET_RESET);
                    self.edits.add_option(unset.place, FROM_EARLIEST.to_owned());
                }
            }
        }
    }

    fn join_delay(&mut self) {
        let draws_joining = matches!(self.story.defaults(), "group" | "timeline" | "sequence" | "overview");
        let was_shortened = !draws_joining && !self.opening.consumers.is_empty();
        let mut consumers = self.story.consumers.iter().map(|consumer| consumer.options.of_consumer());
        let has_group = consumers.any(|consumer| consumer.group.is_some() && !consumer.is_share_consumer);
        if was_shortened && has_group && !self.story.cluster.mentions(JOIN_DELAY) {
            self.edits.declare("cluster".to_owned(), format!("{JOIN_DELAY}=100"));
        }
    }

    /// Nothing used to wait for the clients after `grow`. That matters unless they refresh their metadata every second,
    /// and read new partitions from the beginning.
    fn waits_after_growth(&mut self) {
        let story = self.story;
        let decides = |options: &Options| {
            [METADATA_REFRESH, LIBRDKAFKA_REFRESH, OFFSET_RESET].iter().any(|config| options.mentions(config))
        };
        let clients = story.producers.iter().chain(&story.consumers).map(|client| &client.options);
        if story.infers && !clients.chain(story.acts.iter().map(|act| &act.options)).any(decides) {
            return;
        }
        let has_own_end = story.options.of_figure().until.is_some();
        for (index, act) in story.acts.iter().enumerate().filter(|(_, act)| act.grows()) {
            let later = &story.acts[index + 1..];
            let pause = match later.first() {
                None if has_own_end => continue,
                Some(next) if next.is(Verb::Wait) && !matches!(next.when, When::At(_)) => continue,
                // The wait starts 100 ms after `grow`, which makes up the former pause of 2 s.
                Some(next) if !matches!(next.when, When::At(_)) => "1900ms",
                Some(_) if later.iter().all(|act| act.when != When::NextLine) => continue,
                _ => "0s",
            };
            self.edits.add_action(act.place, format!("wait {pause}"));
        }
    }

    fn is_declared(&self, client: &Thing) -> bool {
        client.place != self.story.place && self.act_at(client.place).is_none()
    }

    /// Returns the action of the statement that contains `place`.
    fn act_at(&self, place: Place) -> Option<&'a Act> {
        let start = |place| self.statement_at(place).map(|statement| statement.terms[0].place);
        let mut of_line = self.story.acts.iter().filter(|act| act.place.line == place.line);
        of_line.find(|act| start(act.place) == start(place))
    }

    fn has_group_line(&self, group: &Thing) -> bool {
        let keyword = self.statement_at(group.place).and_then(|it| read::keyword(&it.terms[0].values[0].text));
        matches!(keyword, Some("group" | "pipeline" | "share-group")) && self.is_declared(group)
    }

    fn statement_at(&self, place: Place) -> Option<&'a Statement> {
        let start = |statement: &Statement| (statement.terms[0].place.line, statement.terms[0].place.column);
        let count = self.statements.partition_point(|statement| start(statement) <= (place.line, place.column));
        self.statements[..count].last()
    }
}

/// Returns the former defaults that a consumer's options leave open.
fn of_consumer(options: &Options, grows: bool) -> Vec<String> {
    let own = options.of_consumer();
    let unless_set = |config: &str, option: String| (!options.mentions(config)).then_some(option);
    if !own.is_share_consumer {
        let reset = unless_set(OFFSET_RESET, FROM_EARLIEST.to_owned());
        return reset.into_iter().chain(refresh(options).filter(|_| grows)).collect();
    }
    let mut missing = Vec::from_iter(unless_set(SHARE_RESET, FROM_EARLIEST.to_owned()));
    if own.processing.is_some() {
        missing.extend(unless_set(ACQUIRE_MODE, format!("{ACQUIRE_MODE}=record_limit")));
        missing.extend(unless_set(POLL_RECORDS, format!("{POLL_RECORDS}=1")));
    }
    missing
}

/// Returns the option that makes a client refresh its metadata every second, unless the author has decided that.
fn refresh(options: &Options) -> Option<String> {
    let config = if is_librdkafka(options) { LIBRDKAFKA_REFRESH } else { METADATA_REFRESH };
    let is_decided = options.mentions(config) || options.config(METADATA_REFRESH).is_some();
    (!is_decided).then(|| format!("{config}=1s"))
}

fn is_librdkafka(options: &Options) -> bool {
    let client = options.of_client().library.and_then(|library| partitioner::client(library.value));
    client.is_some_and(|client| ConfigLibrary::of(client) == ConfigLibrary::Librdkafka)
}
