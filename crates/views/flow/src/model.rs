//! The topics in view, and the clients that write and read them.

use std::collections::BTreeMap;
use std::rc::Rc;

use analysis::followed::Followed;
use analysis::spans::Span;
use engine::event::TopicPartition;
use engine::snapshot::{ClientProcess, ConsumerSnapshot, ConsumerState, ProducerSnapshot, TimerKind};
use engine::{Command, Event, EventKind};
use litemap::LiteMap;
use moves::actions;
use moves::actions::removal::{is_removed_consumer, is_removed_producer};
use ordering::Order;
use parts::Face;
use picture::ItemId;
use viewkit::logs::{self, Bundle, Log, Topic};
use viewkit::moved::{MovedKeys, Owners};
use viewkit::split_keys::SplitKeys;
use viewkit::terms::Term;
use viewkit::{Find, Input, Run, Wait, events};

use crate::client_topics::{Reads, assigned, former_topics, group_of, reads, writes};
use crate::incidents::{self, Incident};
use crate::layers::Layers;
use crate::{process, spans, waits};
use viewkit::explain;

/// A status shows what leaves no state behind for this many microseconds.
pub const RECENT: u64 = 1_000_000;

/// Everything that the view draws, without its place.
pub struct Model<'a> {
    pub input: Input<'a>,
    pub run: &'a Run<'a>,
    /// Never empty.
    pub topics: Vec<Topic<'a>>,
    /// The names of all topics that the user can switch to.
    pub choices: Vec<&'a str>,
    pub producers: Vec<Producer<'a>>,
    /// The members of a group are neighbors.
    pub consumers: Vec<Consumer<'a>>,
    pub readers: Vec<Reader<'a>>,
    /// Records on their way to the topics in view.
    pub bundles: Vec<Bundle<'a>>,
    /// The whole logs are drawn to scale, without their records. The view decides this, `owners` and `followed`.
    pub is_scaled: bool,
    pub layers: Layers,
    pub split_keys: Rc<SplitKeys>,
    /// What the run that this one is compared with has elsewhere. Only the overview compares owners.
    pub moved: MovedKeys,
    pub owners: Owners,
    pub followed: Option<Followed<'a>>,
    /// A partition that keeps its lane however little room there is.
    pub attended: Option<(&'a str, u32)>,
    pub spans: Vec<Span<'a>>,
    /// Offsets before a reader's start that compaction has emptied.
    pub emptied: Vec<Span<'a>>,
    /// By consumer.
    pub incidents: LiteMap<&'a str, Incident<'a>>,
    /// Who reads each partition now: places in `consumers`, with their positions.
    positions: BTreeMap<(u32, &'a str), Vec<(usize, u64)>>,
}

/// A producer, which may not have started yet.
pub struct Producer<'a> {
    pub name: &'a str,
    pub now: Option<&'a ProducerSnapshot>,
    pub face: Face,
    /// The topics that it writes to at any time.
    pub topics: Vec<&'a str>,
    pub wait: Option<Wait>,
}

impl Producer<'_> {
    pub fn awaits_metadata(&self) -> bool {
        self.wait.as_ref().is_some_and(|wait| wait.kind == TimerKind::Metadata)
    }
}

/// A consumer, which may not have started yet.
pub struct Consumer<'a> {
    pub name: &'a str,
    pub now: Option<&'a ConsumerSnapshot>,
    pub face: Face,
    pub group: Option<&'a str>,
    /// Its place in `readers`.
    pub reader: usize,
    pub wait: Option<Wait>,
}

/// What has one position in a log: a group, or a consumer without one.
pub struct Reader<'a> {
    pub name: &'a str,
    pub is_group: bool,
    /// Whole topics and single partitions.
    reads: Reads<'a>,
}

impl<'a> Reader<'a> {
    /// The topics that it reads, some of them more than once.
    pub fn topics(&self) -> impl Iterator<Item = &'a str> {
        self.reads.iter().map(|(topic, _)| *topic)
    }

    pub fn has_one_topic(&self) -> bool {
        self.topics().all(|topic| Some(topic) == self.topics().next())
    }
}

/// The commands that were given a moment ago, the latest first.
pub fn recent_commands<'a>(input: &Input<'a>) -> impl Iterator<Item = &'a Command> + use<'a> {
    let now = input.now.0;
    input
        .run()
        .past
        .iter()
        .rev()
        .take_while(move |event| now < event.moment.time.0 + RECENT)
        .filter_map(events::command)
}

impl<'a> Model<'a> {
    /// `None` without a topic to show.
    pub fn new(input: &Input<'a>, layers: Layers, names: &[&'a str]) -> Option<Model<'a>> {
        let moved = MovedKeys::new(input, &|topic| names.contains(&topic));
        let topics = names.iter().map(|name| moved.topic(input.run(), name)).collect();
        Model::of_topics(input, layers, topics, moved)
    }

    /// Whether the user can switch to a topic that is not in view.
    pub fn has_other_topics(&self) -> bool {
        self.choices.len() > self.topics.len()
    }

    /// How many topics are left out for lack of room, or because one is drawn to scale.
    pub fn hidden_topics(&self) -> usize {
        let focus = self.input.subject.focus.as_deref().unwrap_or_default();
        let hidden = self.choices.iter().filter(|name| self.topics.iter().all(|topic| topic.name != **name));
        if logs::focused_topic(self.run.last, focus).is_some() { 0 } else { hidden.count() }
    }

    fn of_topics(input: &Input<'a>, layers: Layers, topics: Vec<Topic<'a>>, moved: MovedKeys) -> Option<Model<'a>> {
        let run = input.run();
        if topics.iter().all(|topic| topic.now.is_none() && (topic.lane_count() == 0 || !input.shows_future)) {
            return None;
        }

        // The topic view shows a producer if it writes to a topic in view, or to no existing topic.
        let is_shown = |name: &str| topics.iter().any(|topic| topic.name == name);
        let is_missing = |name: &str| logs::focused_topic(run.last, name).is_none();
        let is_in_view = |used: &[&str]| used.iter().all(|it| is_missing(it)) || used.iter().any(|it| is_shown(it));
        let producer_now = |last: &ProducerSnapshot| run.snapshot.producer(&last.name);
        let producer = |last: &'a ProducerSnapshot| Producer {
            name: &last.name,
            now: producer_now(last),
            face: Face::default(),
            topics: writes(run.scenario, last),
            wait: None,
        };

        // The overview shows every producer that the user has not removed.
        let is_removed = |last: &ProducerSnapshot| {
            input.subject.may_adjust("commands")
                && is_removed_producer(run.last, last)
                && producer_now(last).is_some_and(|now| is_removed_producer(run.snapshot, now))
        };
        let producers = run.last.producers.iter().filter(|last| !(layers.all_topics && is_removed(last))).map(producer);

        // Start with the fields that depend only on the input.
        let mut model = Model {
            input: *input,
            run,
            choices: run.snapshot.user_topics().map(|topic| &*topic.name).collect(),
            producers: producers.filter(|it| layers.all_topics || is_in_view(&it.topics)).collect(),
            consumers: Vec::new(),
            readers: Vec::new(),
            bundles: logs::bundles(input).into_iter().filter(|bundle| is_shown(bundle.topic)).collect(),
            is_scaled: false,
            layers,
            split_keys: run.split_keys(),
            moved,
            owners: Owners::default(),
            followed: None,
            attended: None,
            spans: Vec::new(),
            emptied: Vec::new(),
            incidents: incidents::open(input),
            positions: BTreeMap::new(),
            topics,
        };

        // The order matters: the faces depend on the consumers.
        model.find_consumers();
        model.choose_faces();
        model.find_waits();
        let is_drawn = |name: &str| model.readers.iter().any(|reader| reader.name == name);
        (model.spans, model.emptied) = spans::find(run, &model.topics, &is_drawn);
        Some(model)
    }

    fn find_consumers(&mut self) {
        let run = self.run;
        let mut running = LiteMap::new_vec();
        for now in &run.snapshot.consumers {
            running.insert(&*now.name, now);
        }
        let mut specs = LiteMap::new_vec();
        for spec in &run.scenario.consumers {
            specs.insert(spec.name.as_str(), spec);
        }
        let mut places = LiteMap::new_vec();
        for last in &run.last.consumers {
            let name = &*last.name;
            let now = running.get(name).copied();

            // Combine what the consumer reads at the end of the run, what it reads now and what the scenario says.
            let mut read = reads(last);
            read.extend(now.into_iter().flat_map(reads));
            let planned = specs.get(name).into_iter().flat_map(|spec| spec.subscribe.iter().chain(&spec.assign));
            read.extend(planned.filter_map(|source| logs::focused_topic(run.last, source)));
            let mut topics = Vec::from_iter(read.iter().map(|(topic, _)| *topic));
            if topics.is_empty() {
                topics = former_topics(run, last);
            }

            // The overview omits only removed consumers. The topic view omits those that read only other topics.
            let is_in_view = topics.is_empty() || self.topics.iter().any(|topic| topics.contains(&topic.name));
            let is_removed =
                || is_removed_consumer(run.last, last) && now.is_some_and(|now| is_removed_consumer(run.snapshot, now));
            let is_drawn = if self.layers.all_topics { !is_removed() } else { is_in_view };
            if !is_drawn {
                continue;
            }

            // The members of a group share one reader. A consumer without a group is a reader of its own.
            let group = group_of(last).or(now.and_then(group_of));
            let reader = *places.entry((group.is_some(), group.unwrap_or(name))).or_insert(self.readers.len());
            if reader == self.readers.len() {
                let name = group.unwrap_or(name);
                let is_group = group.is_some();
                self.readers.push(Reader { name, is_group, reads: Reads::new() });
            }
            self.readers[reader].reads.extend(read);
            self.consumers.push(Consumer { name, now, face: Face::default(), group, reader, wait: None });
        }

        // Put the members of each group next to each other, and then index their positions by partition.
        self.consumers.order_by_key(|consumer| consumer.reader);
        for (place, consumer) in self.consumers.iter().enumerate() {
            for (topic, partition, position) in consumer.now.into_iter().flat_map(assigned) {
                self.positions.entry((partition, topic)).or_default().push((place, position));
            }
        }
    }

    /// The consumers choose first, because their letters also stand on their bookmarks.
    fn choose_faces(&mut self) {
        let subject = self.input.subject;
        let consumers = self.consumers.iter_mut().map(|consumer| (consumer.name, &mut consumer.face));
        let producers = self.producers.iter_mut().map(|producer| (producer.name, &mut producer.face));
        let clients = Vec::from_iter(consumers.chain(producers));
        let faces = subject.faces(&Vec::from_iter(clients.iter().map(|(name, _)| *name)));
        for ((_, own), face) in clients.into_iter().zip(faces) {
            *own = face;
        }
    }

    fn find_waits(&mut self) {
        if !self.input.shows_future {
            return;
        }
        for place in 0..self.producers.len() {
            self.producers[place].wait = self.producers[place]
                .now
                .filter(|now| !self.conceals(ItemId::producer(&now.name)))
                .and_then(|now| waits::of_producer(self.run, &self.topics, now));
        }
        for place in 0..self.consumers.len() {
            let now = self.consumers[place].now.filter(|now| !self.conceals(ItemId::consumer(&now.name)));
            let now = now.filter(|now| !self.run.is_resting(now));
            self.consumers[place].wait = now.and_then(|now| waits::of_consumer(&self.input, now, self.is_plain()));
        }
    }

    /// In an incident, what goes on inside a client would name the cause, so it is drawn only for the selected one.
    pub fn conceals(&self, client: impl ToString) -> bool {
        self.input.subject.symptom.is_some() && self.input.subject.selection != Some(client.to_string())
    }

    /// Whether a consumer has ended, and its group no longer keeps partitions for it.
    pub fn is_gone(&self, consumer: &ConsumerSnapshot) -> bool {
        let own = consumer.membership.as_ref().map(|membership| &membership.member);
        let mut members = self.run.snapshot.groups.iter().flat_map(|group| &group.members);
        // A concealed card cannot explain why a removed member still claims its partitions.
        let is_concealed = own.is_some() && self.conceals(ItemId::consumer(&consumer.name));
        (actions::has_ended(consumer) || is_concealed) && members.all(|member| Some(&member.member) != own)
    }

    /// Whether a consumer still has partitions that its group has taken away, because it has not polled since.
    pub fn has_lost_partitions(&self, consumer: &ConsumerSnapshot) -> bool {
        match consumer.state {
            ConsumerState::TimedOut => true,
            ConsumerState::Frozen | ConsumerState::NotPolling => {
                consumer.is_subscribed && !self.run.snapshot.is_member(&consumer.name)
            }
            _ => false,
        }
    }

    /// The number of records in a log. Transaction markers are not records.
    pub fn record_count(&self, log: &Log<'_>) -> u64 {
        let partition = TopicPartition { topic: log.topic.into(), partition: log.number };
        log.state.map_or(0, |state| explain::record_count(self.run.timeline().evidence(), &partition, state))
    }

    /// Whether the beat may be an assignment. A new owner reports position 0 until it has fetched the committed offset.
    pub fn is_assigning(&self) -> bool {
        self.cued().is_some_and(|event| matches!(event.kind, EventKind::Group(_)))
    }

    /// The event of the beat that is being drawn.
    pub fn cued(&self) -> Option<&'a Event> {
        let cue = self.input.cue?;
        self.run.past.iter().rfind(|event| event.index <= cue.event)
    }

    /// The first of a topic's new partitions, while no running producer knows of it.
    pub fn first_unused(&self, topic: &Topic<'_>) -> Option<u32> {
        let running = self.producers.iter().filter_map(|producer| producer.now).filter(|now| process::is_running(now));
        let known = *running.filter_map(|now| now.metadata.get(topic.name)).max()?;
        let is_new = (1..topic.partition_count()).contains(&(known as usize));
        (is_new && topic.log(known).end == 0 && self.input.shows_future).then_some(known)
    }

    /// The topic that the summary and the controls are about.
    pub fn topic(&self) -> &Topic<'a> {
        &self.topics[0]
    }

    /// The topics that the user can add partitions to.
    pub fn main_topics(&self) -> &[Topic<'a>] {
        if self.layers.all_topics { &self.topics } else { &self.topics[..1] }
    }

    /// The place of the consumer that may share its avatar with a producer: in a pipeline, or if both have one label.
    pub fn application(&self, producer: usize) -> Option<usize> {
        // The producer's buttons need an avatar of their own, unless they are in its card.
        if self.may_command() && !self.layers.producer_controls && !self.layers.applications {
            return None;
        }
        let last = self.run.last.producer(self.producers[producer].name)?;
        let subject = self.input.subject;
        let own = engine::pipeline::consumer_of(last);
        let may_be_namesake = !self.layers.all_topics && !self.may_command() && self.topics.len() > 1;
        let is_namesake = |name: &str| may_be_namesake && subject.label(name) == subject.label(&last.name);
        self.consumers.iter().position(|it| Some(it.name) == own || is_namesake(it.name))
    }

    /// Leaves out the bookmarks of all other readers.
    pub fn keep_readers(&mut self, names: &[&str]) {
        self.readers.iter_mut().filter(|reader| !names.contains(&reader.name)).for_each(|reader| reader.reads.clear());
        self.spans.retain(|span| span.reader.is_none_or(|reader| names.contains(&reader)));
    }

    pub fn place_of_producer(&self, name: &str) -> Option<usize> {
        self.producers.iter().position(|producer| producer.name == name)
    }

    pub fn is_share_group(&self, reader: usize) -> bool {
        self.run.last.share_consumers.iter().any(|member| *member.group == *self.readers[reader].name)
    }

    pub fn selected_key(&self) -> Option<&'a str> {
        ItemId::key_in(self.input.subject.selection.as_deref()?)
    }

    /// The places of the readers that read this log.
    pub fn readers_of(&self, log: &Log<'a>) -> impl Iterator<Item = usize> {
        let whole = (log.topic, None);
        let single = (log.topic, Some(log.number));
        let reads = move |reader: &Reader<'a>| reader.reads.contains(&whole) || reader.reads.contains(&single);
        (0..self.readers.len()).filter(move |place| reads(&self.readers[*place]))
    }

    /// The consumers of a reader that are assigned this log, by place, with their positions.
    pub fn owners(&self, log: &Log<'a>, reader: usize) -> impl Iterator<Item = (usize, u64)> {
        let all = self.positions.get(&(log.number, log.topic)).into_iter().flatten().copied();
        all.filter(move |(place, _)| self.consumers[*place].reader == reader)
    }

    /// The one of [`Model::owners`] that counts. A frozen or crashed consumer may not know that it was replaced.
    pub fn owner(&self, log: &Log<'a>, reader: usize) -> Option<(usize, u64)> {
        let (place, position) = self.owner_of((log.topic, log.number), reader)?;
        let committed = match self.consumers[place].group {
            Some(group) if position == 0 && self.is_assigning() => self.committed(group, log),
            _ => None,
        };
        Some((place, committed.unwrap_or(position)))
    }

    /// The same by a partition's topic and number, with the position as the consumer reports it.
    pub fn owner_of(&self, (topic, number): (&'a str, u32), reader: usize) -> Option<(usize, u64)> {
        let is_stopped =
            |place: usize| self.consumers[place].now.is_none_or(|now| now.process != ClientProcess::Running);
        let has_incident = |place: usize| self.incidents.contains_key(self.consumers[place].name);
        let all = self.positions.get(&(number, topic))?.iter().copied();
        let owners = all.filter(|(place, _)| self.consumers[*place].reader == reader);
        let has_lost = |place: usize| self.consumers[place].now.is_some_and(|now| self.has_lost_partitions(now));
        // Most partitions have one owner, which needs no ranking.
        let rank = |(place, _): &(usize, u64)| (is_stopped(*place) || has_incident(*place), has_lost(*place));
        owners.reduce(|best, next| if rank(&next) < rank(&best) { next } else { best })
    }

    /// The offset that is selected in every log.
    pub fn selected_offset(&self) -> Option<u64> {
        self.input.subject.selection.as_deref()?.strip_prefix("offset:")?.parse().ok()
    }

    /// A group's committed offset in a log.
    pub fn committed(&self, group: &str, log: &Log<'_>) -> Option<u64> {
        let offsets = self.run.snapshot.group_offsets.iter().find(|offsets| &*offsets.group == group)?;
        let of_log = |(partition, _): &&(TopicPartition, u64)| log.is(partition);
        offsets.committed.iter().find(of_log).map(|(_, offset)| *offset)
    }

    /// How many readable records of the topics in view lie at or after a consumer's positions.
    pub fn lag(&self, consumer: &ConsumerSnapshot) -> u64 {
        self.topics.iter().map(|topic| analysis::topics::lag(self.run.snapshot, consumer, topic.name)).sum()
    }

    /// Whether there is a single log, in the basic form.
    pub fn is_plain(&self) -> bool {
        self.is_single() && !self.layers.commits && !self.layers.all_topics
    }

    /// Whether there is a single log.
    pub fn is_single(&self) -> bool {
        self.topics.len() == 1 && self.topic().lane_count() == 1
    }

    /// The place of a topic among those in view.
    pub fn place_of_topic(&self, name: &str) -> Option<usize> {
        self.topics.iter().position(|topic| topic.name == name)
    }

    /// One of the topics that a client uses now, if none of them is in view.
    pub fn elsewhere<'b>(&self, used: &[&'b str]) -> Option<&'b str> {
        let is_in_view = used.iter().any(|name| self.place_of_topic(name).is_some());
        used.iter().copied().find(|name| !is_in_view && self.choices.contains(name))
    }

    /// The log of a lane.
    pub fn log(&self, (topic, number): world::LaneKey) -> Log<'a> {
        self.topics[topic].log(number)
    }

    /// Whether a step's text or a figure's note points at something whose name starts like this.
    pub fn is_named(&self, start: &str) -> bool {
        self.input.subject.named.iter().any(|name| name.starts_with(start))
    }

    /// Whether the picture may use a term.
    pub fn knows(&self, term: Term) -> bool {
        term.is_known(&self.input.subject.viewpoint())
    }

    /// The consumers of a reader that have started.
    pub fn members(&self, reader: usize) -> impl Iterator<Item = &'a ConsumerSnapshot> {
        self.consumers.iter().filter(move |consumer| consumer.reader == reader).filter_map(|consumer| consumer.now)
    }

    /// Whether the user may give commands.
    pub fn may_command(&self) -> bool {
        viewkit::buttons::has_any(self.input.subject)
    }

    /// Whether the focus names this client or group.
    pub fn is_focused(&self, name: &str) -> bool {
        self.input.subject.focus.as_deref() == Some(name)
    }
}
