//! Adds the declarations that a story implies, such as a default topic, and checks that the story is consistent. A
//! story is a parsed figure with one value chosen for each option that has alternatives.

use moves::actions;

use super::{List, Reader};
use crate::names::{is_one_of, is_topic_name, suggest};
use crate::options::{Options, SHARES_OFFSET};
use crate::problem::Place;
use crate::story::{Thing, When, find};
use crate::verbs::Role;
use crate::vocabulary::PANELS;

impl Reader<'_> {
    pub(super) fn complete(&mut self) {
        self.complete_groups();
        let (place, own) = (self.story.place, self.story.options.clone());
        let only = |names: &str| Options(own.0.iter().filter(|it| is_one_of(&it.name, names)).cloned().collect());
        let infers = self.story.infers;
        let needs_topic = self.story.view_id() != "cluster" || !self.story.consumers.is_empty();
        if (infers && needs_topic) || !only("topic partitions").0.is_empty() {
            let first = self.story.topics.first().map_or("events", |topic| &topic.name);
            let name = own.of_figure().topic.unwrap_or(first).to_owned();
            self.add(List::Topics, &name, place, &only("partitions"));
        }
        if (infers && self.story.view_id() == "keys") || !only("client encoding").0.is_empty() {
            let name = self.story.producers.first().map_or("app", |producer| &producer.name).to_owned();
            self.add(List::Producers, &name, place, &only("client encoding"));
        }
        if self.story.topics.is_empty()
            && let Some(consumer) = self.story.consumers.first()
        {
            let message = format!("{} has no topic to read when the run starts.", consumer.name);
            self.error(consumer.place, message, "Declare a topic, or add topics=NAME.");
        }
        self.choose_brokers();
    }

    pub(super) fn check(&mut self) {
        self.check_topics();
        self.check_display();
        crate::direction::check(&self.story, self.report);
        self.check_subject();
        self.check_rates();
    }

    /// Puts a consumer into the first group.
    pub(super) fn enroll(&mut self, name: &str, place: Place) {
        let mut options = Options::default();
        options.imply("group", self.story.groups.first().map_or("group-1", |group| &group.name), place);
        self.add(List::Consumers, name, place, &options);
    }

    /// The members of a group, which gets one if it has none.
    pub(super) fn members(&mut self, group: &str, place: Place) -> Vec<String> {
        let members = self.story.consumers.iter().filter(|it| it.options.of_consumer().group == Some(group));
        let mut names: Vec<String> = members.map(|it| it.name.clone()).collect();
        if names.is_empty() {
            let mut options = Options::default();
            options.imply("group", group, place);
            names.push(format!("{group}-1"));
            self.add(List::Consumers, &names[0], place, &options);
        }
        names
    }

    pub(super) fn complete_groups(&mut self) {
        let is_about_groups = matches!(self.story.defaults(), "group" | "timeline" | "consumer");
        for consumer in self.story.consumers.clone() {
            let (name, place, options) = (&consumer.name, consumer.place, &consumer.options);
            let acts = self
                .story
                .acts_of(Role::Consumer, name)
                .any(|act| !act.is(actions::Verb::AddConsumer) && !act.is(actions::Verb::Create));
            let own = options.of_consumer();
            let has_group_switch = own.protocol.or(own.assignor).or(own.membership).is_some() || own.commit.is_some();
            let has_application = own.output.is_some() || own.processing.is_some() || own.reload.is_some();
            let needs_group = acts
                || own.committed.is_some()
                || has_group_switch
                || has_application
                || options.of_client().coordinator.is_some();
            if own.group.is_none() && is_about_groups {
                self.enroll(name, place);
            } else if own.group.is_none() && needs_group {
                let mut alone = Options::default();
                alone.imply("group", name, place);
                self.add(List::Consumers, name, place, &alone);
            }
            if find(&self.story.producers, name).is_some() {
                self.error(
                    place,
                    format!("\"{name}\" is both a producer and a consumer."),
                    "Use different names for the producer and the consumer.",
                );
            }
        }
        for group in self.story.groups.clone() {
            let members = self.members(&group.name, group.place);
            let counted = group.options.of_group().members.map_or(usize::MAX, |count| count as usize);
            for name in members.iter().skip(counted) {
                if let Some(act) =
                    self.story.acts_of(Role::Consumer, name).next().filter(|act| !act.is(actions::Verb::AddConsumer))
                {
                    let message = format!(
                        "\"{name}\" is not one of the members that members={counted} creates, so the group starts \
                         with one extra member."
                    );
                    self.report
                        .warn(act.place.problem(message, format!("Use a member's name, such as {}.", members[0])));
                }
            }
            self.pass_on_options(&group);
        }
    }

    /// Gives the members of a group the options of its line.
    fn pass_on_options(&mut self, group: &Thing) {
        let is_member = |thing: &Thing| thing.options.of_consumer().group == Some(&group.name);
        let is_placed = |thing: &Thing| {
            let own = thing.options.of_consumer();
            own.has_offset() || own.is_share_consumer || !own.assign.is_empty()
        };

        // Several members cannot all rest at one offset, because they would read the same records.
        let of_group = group.options.of_consumer();
        let unplaced_count = self.story.consumers.iter().filter(|it| is_member(it) && !is_placed(it)).count();
        let subscribes = of_group.assign.is_empty() && !of_group.is_share_consumer;
        let is_shared = of_group.has_offset() && subscribes && unplaced_count > 1;

        for member in self.story.consumers.iter_mut().filter(|it| is_member(it)) {
            if is_shared && !is_placed(member) {
                member.options.imply(SHARES_OFFSET, "on", group.place);
            }
            member.options.0.splice(..0, group.options.0.clone());
        }
    }

    fn check_topics(&mut self) {
        let story = &self.story;
        for topic in &story.topics {
            let (name, count) = (&topic.name, story.partition_count(topic));
            if !is_topic_name(name) {
                self.report.error(topic.place.problem(
                    format!("\"{name}\" is not a valid topic name."),
                    "Use ASCII letters, digits, '.', '_' and '-'.",
                ));
            }
            let grows = story.acts_of(Role::Topic, name).any(|act| act.grows());
            for (number, partition) in story.partitions_of(name) {
                let options = partition.options.of_partition();
                if number >= count && !(grows && partition.options.0.is_empty()) {
                    let message = format!(
                        "{name} has {}, so {} does not exist.",
                        units::count(count, "partition"),
                        partition.name
                    );
                    self.report.error(partition.place.problem(
                        message,
                        "Partitions are numbered from 0. Increase partitions=, or remove that option.",
                    ));
                }
                if let [id @ (2..)] = options.replicas
                    && options.leader.is_none()
                {
                    let hint = format!(
                        "For more replicas, list broker ids, as in replicas=1,2,3. If you want only one replica, \
                             add leader={id}."
                    );
                    self.report.warn(
                        partition.place.problem(format!("This partition has one replica, on broker {id}."), hint),
                    );
                }
                if let Some(leader) = options.leader
                    && !options.replicas.is_empty()
                    && !options.replicas.contains(&leader.value)
                {
                    self.report.error(
                        leader.place.problem(
                            "The leader is not one of the replicas.",
                            "List broker ids, as in replicas=2,3,1.",
                        ),
                    );
                }
            }
        }
    }

    fn check_display(&mut self) {
        let options = self.story.options.of_figure();
        let layers = self.story.view.layers;
        let shows_coordinator = options.focus.is_some_and(|focus| focus.text.starts_with("coordinator:"));
        let lacks_coordinator = self.story.view_id() == "group" && !shows_coordinator;
        let lists = [
            (options.layers, "layer", format!("all none {layers}")),
            (options.show, "panel or layer", format!("{PANELS} {layers}")),
        ];
        for (list, noun, known) in lists {
            let Some(list) = list else { continue };
            if let Some(item) = list.items.iter().find(|item| !is_one_of(item, &known)) {
                let message = format!("\"{item}\" is not a {noun} of the {} view.", self.story.view_id());
                self.report
                    .error(list.place.problem(message, suggest(item, &Vec::from_iter(known.split_whitespace()))));
            }
            if lacks_coordinator && list.items.iter().any(|item| is_one_of(item, "offsets")) {
                let message = "The group view lists offsets only in the picture of the coordinator.";
                let hint = "Add focus=coordinator:GROUP with the name of your group, or use the topic view.";
                self.report.error(list.place.problem(message, hint));
            }
        }
        for (early, late, message) in [
            (options.from, options.until, r#""from" is later than "until"."#),
            (options.at, options.until, r#""at" is later than "until"."#),
            (options.from, options.at, r#""from" is later than "at"."#),
        ] {
            if let (Some(early), Some(late)) = (early, late)
                && early.value > late.value
            {
                self.report.error(early.place.problem(message, "Use an earlier time."));
            }
        }
        let until = options.until.filter(|_| !self.story.scope.is_playground).map_or(u64::MAX, |until| until.value);
        for act in self.story.acts.iter().filter(|act| matches!(act.when, When::At(time) if time > until)) {
            self.report.warn(
                act.place.problem("The figure ends before this action.", "Increase until=, or remove that option."),
            );
        }
    }

    /// Warns of `Mb/s`, which usually means bits but counts bytes here.
    fn check_rates(&mut self) {
        let story = &self.story;
        let of_brokers = story.brokers.iter().map(|broker| &broker.options);
        let of_acts = story.acts.iter().map(|act| &act.options);
        for options in of_brokers.chain(of_acts).chain([&story.cluster]) {
            for setting in options.0.iter().filter(|it| it.rate.is_some() && units::may_mean_bits(&it.value.text)) {
                let message = format!("\"{}\" is read as bytes, not bits.", setting.value.text);
                self.report.warn(setting.value.place.problem(
                    message,
                    "If you mean bytes, write a capital B. If you mean bits, also divide the number by 8.",
                ));
            }
        }
    }

    /// Warns if the view has nothing to draw.
    fn check_subject(&mut self) {
        let story = &self.story;
        let sends = story.acts.iter().any(|act| act.role == Role::Producer);
        let has_pipeline = story.consumers.iter().any(|it| it.options.of_consumer().output.is_some());
        let (what, line) = match story.view_id() {
            _ if story.scope.is_playground => return,
            "group" | "timeline" | "consumer" if story.consumers.is_empty() => ("consumer group", "group A,B"),
            "producer" | "buffer" if !sends => ("records", "p send orders alice,bob"),
            "sequence" if !sends && story.consumers.is_empty() => ("requests", "p send orders alice"),
            "transaction" if !sends && !has_pipeline => ("transaction", "p begin; send orders alice; commit"),
            "pipeline" if !has_pipeline => ("pipeline", "pipeline billing from=orders to=invoices"),
            _ => return,
        };
        self.report.warn(
            story.place.problem(format!("This figure has no {what} to show."), format!("Add a line such as: {line}")),
        );
    }
}
