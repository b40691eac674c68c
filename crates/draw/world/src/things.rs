//! What is true at one moment, as plain data.
//!
//! Each thing has an [`Item`] without parts, which holds its id, its names, its label and its actions. Whatever decides
//! a size must describe the whole run, so that the picture holds still.

use std::ops::Range;

use parts::bookmark::Bookmark;
use parts::frame::Frame;
use parts::record::{Lettering, Record};
use parts::wire::Look;
use parts::{Face, Status, client, lane, row, tag};
use picture::marks::KeyStyle;
use picture::{Control, Direction, Item, Tone};

/// Decides what is folded first: a lower number stays longer, and `None` is never drawn.
pub type Rank = Option<u16>;

#[derive(Clone, Debug, Default)]
pub struct World {
    pub topics: Vec<Topic>,
    /// Every client is in one. A client that stands alone has a group without a frame.
    pub groups: Vec<Group>,
    pub brokers: Vec<Broker>,
    pub tiles: Tiles,
    /// Whether a countdown can have a button, for which each status then leaves room.
    pub has_controls: bool,
    /// Whether nothing that the reader does can lengthen its logs, so that lanes need not be much longer than those.
    pub is_final: bool,
    /// Whether a task depends on the buttons of the clients, which then stay however little room there is.
    pub needs_buttons: bool,
    /// Whether a lane rejects a record at any time, which then needs room on its wire.
    pub has_rejections: bool,
    /// Whether the picture folds lanes that stay empty rather than grow for them.
    pub spares_empty_lanes: bool,
    /// Whether it stands beside a picture of another run, and must have the same layout whatever its logs hold.
    pub is_compared: bool,
    /// The height below everything else that the view draws in itself, if it can be spared.
    pub footer: f32,
    /// The same if the lanes are short of room.
    pub low_footer: f32,
    /// Whether lanes and clients are folded to keep the footer.
    pub needs_footer: bool,
    /// Its topics stand for the brokers that have replicas of one partition. Only the first has offsets, and the titles
    /// leave the column of the tags to the wires between them.
    pub is_replicated: bool,
}

impl World {
    /// Stacks the lanes of some topics without any frame, in the place of the first. Each lane keeps its key.
    pub fn stack(&mut self, places: &[usize]) {
        let Some(&first) = places.iter().min() else { return };
        let new_place = |old: usize| match places.contains(&old) {
            true => first,
            false => old - places.iter().filter(|place| **place != first && **place < old).count(),
        };

        // The lanes take over the names of their topics.
        let mut topics: Vec<Topic> = Vec::new();
        for (place, mut topic) in std::mem::take(&mut self.topics).into_iter().enumerate() {
            if places.contains(&place) {
                for lane in &mut topic.lanes {
                    lane.item.names.extend(topic.item.names.iter().cloned());
                    lane.item.parent = None;
                }
                topic = Topic { item: Item::new(format!("lanes:{}", topic.name)), frame: None, is_bare: true, ..topic };
            }
            match topics.get_mut(new_place(place)) {
                Some(stack) => stack.lanes.append(&mut topic.lanes),
                None => topics.push(topic),
            }
        }
        self.topics = topics;

        for group in &mut self.groups {
            for used in [&mut group.reads, &mut group.writes] {
                *used = (0..self.topics.len()).filter(|new| used.iter().any(|old| new_place(*old) == *new)).collect();
            }
            for client in &mut group.members {
                for mut connection in std::mem::take(&mut client.connections) {
                    connection.topic = new_place(connection.topic);
                    let is_same = |other: &&mut Connection| {
                        (other.topic, other.is_writing) == (connection.topic, connection.is_writing)
                    };
                    match client.connections.iter_mut().find(is_same) {
                        Some(other) => other.lanes.append(&mut connection.lanes),
                        None => client.connections.push(connection),
                    }
                }
            }
        }
    }

    /// Returns it without the clients and brokers that an author has no use for.
    #[must_use]
    pub fn directed(mut self, direction: &Direction) -> World {
        if direction.unused.is_empty() {
            return self;
        }
        self.brokers.retain(|broker| !direction.leaves_out(&broker.item));
        self.groups.retain_mut(|group| {
            let was_empty = group.members.is_empty();
            group.members.retain(|client| !direction.leaves_out(&client.item));
            was_empty || !group.members.is_empty()
        });
        let has_readers = self.groups.iter().any(|group| !group.reads.is_empty());
        for lane in self.lanes_mut() {
            lane.marks.retain(|mark| !direction.leaves_out(&mark.item));
            lane.brackets.retain(|bracket| !direction.leaves_out(&bracket.item));
            lane.is_read &= has_readers || !lane.marks.is_empty();
        }
        self
    }

    pub fn lanes_mut(&mut self) -> impl Iterator<Item = &mut Lane> {
        self.topics.iter_mut().flat_map(|topic| &mut topic.lanes)
    }

    /// The client that has this name among those for captions.
    pub fn client_mut(&mut self, name: &str) -> Option<&mut Client> {
        let mut clients = self.groups.iter_mut().flat_map(|group| &mut group.members);
        clients.find(|client| client.item.tone_as(name).is_some())
    }
}

/// What all records of a picture have to show. They share one size.
#[derive(Clone, Copy, Debug, Default)]
pub struct Tiles {
    pub lettering: Lettering,
    /// Whether any record has a key or a value to show. Blank tiles stay small.
    pub has_keys: bool,
    pub offsets: Offsets,
    /// The logs fold rather than shrink their records to bars.
    pub needs_keys: bool,
    /// The logs fold rather than lose their values.
    pub needs_values: bool,
    /// The logs have no known end, so their length decides nothing.
    pub is_open_ended: bool,
    /// Draws the logs as bars without records, on which so many offsets fill a lane.
    pub scale: Option<u64>,
    /// The most bookmarks that a lane has at any time.
    pub bookmarks: usize,
    /// The rows of brackets that a lane needs. The first shares its row with the bookmarks.
    pub bracket_rows: u8,
    /// Whether a [`Limit`] needs its caption.
    pub names_limits: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Offsets {
    Never,
    #[default]
    WithRoom,
    Always,
}

#[derive(Clone, Debug)]
pub struct Topic {
    pub item: Item,
    /// What a focus calls it.
    pub name: String,
    /// `None` while nothing may show that the topic will exist.
    pub frame: Option<Frame>,
    /// It has no frame at any time, and needs no room for a title.
    pub is_bare: bool,
    /// Whether the view draws bands across its lanes, which need a row for their titles.
    pub has_bands: bool,
    /// For the right end of its title's line, the most important first.
    pub controls: Vec<Control>,
    pub badge: Option<(Item, Status)>,
    pub wait: Option<Wait>,
    pub lanes: Vec<Lane>,
}

#[derive(Clone, Debug)]
pub struct Lane {
    pub item: Item,
    pub key: LaneKey,
    /// What a focus calls it.
    pub name: String,
    pub rank: Rank,
    /// `None` while it only reserves its room.
    pub state: Option<lane::State>,
    pub exists: bool,
    pub tag: Option<(String, tag::State)>,
    pub content: row::Content,
    /// The first offset that has not been deleted.
    pub start: u64,
    pub record_count: u64,
    /// How many of the last offsets of `content` only other replicas have.
    pub behind: u64,
    /// The height below it that the view draws in itself.
    pub foot: f32,
    /// Whether it has a bookmark at any time.
    pub is_read: bool,
    /// Whether the view writes into the free places, which then have no dots.
    pub has_note: bool,
    /// The style of the record that is on its way here.
    pub awaited: Option<KeyStyle>,
    /// What stands above some offsets instead of their numbers. Each has its wordings, the longest first.
    pub headings: Vec<(u64, Vec<String>)>,
    /// In the order of their offsets.
    pub marks: Vec<Mark>,
    pub limits: Vec<Limit>,
    /// The most important first.
    pub brackets: Vec<Bracket>,
}

impl Topic {
    pub fn new(item: Item, name: &str, frame: Option<Frame>) -> Topic {
        Topic {
            item,
            name: name.to_owned(),
            frame,
            is_bare: false,
            has_bands: false,
            controls: Vec::new(),
            badge: None,
            wait: None,
            lanes: Vec::new(),
        }
    }
}

impl Lane {
    /// A lane that only reserves its room.
    pub fn new(item: Item, key: LaneKey, name: &str, rank: Rank, content: row::Content) -> Lane {
        Lane {
            item,
            key,
            name: name.to_owned(),
            rank,
            state: None,
            exists: false,
            tag: None,
            content,
            start: 0,
            record_count: 0,
            behind: 0,
            foot: 0.0,
            is_read: false,
            has_note: false,
            awaited: None,
            headings: Vec::new(),
            marks: Vec::new(),
            limits: Vec::new(),
            brackets: Vec::new(),
        }
    }

    /// The offset that its next record will have.
    pub fn end(&self) -> u64 {
        self.content.end - self.behind
    }
}

/// A bookmark at an offset.
#[derive(Clone, Debug)]
pub struct Mark {
    pub item: Item,
    pub offset: u64,
    pub bookmark: Bookmark,
    /// The id of the consumer whose position it is. If that stands below a single lane, its wire starts here.
    pub client: Option<String>,
    /// Wordings of what stands beside it, the longest first.
    pub caption: Vec<String>,
}

/// A line across a lane, such as the last stable offset.
#[derive(Clone, Debug)]
pub struct Limit {
    pub item: Item,
    pub offset: u64,
    pub caption: Status,
}

/// A bracket under some offsets.
#[derive(Clone, Debug)]
pub struct Bracket {
    pub item: Item,
    pub offsets: Range<u64>,
    pub caption: Status,
}

#[derive(Clone, Debug, Default)]
pub struct Group {
    pub frame: Option<(Item, Frame)>,
    /// The button that adds a member.
    pub addition: Option<Control>,
    pub members: Vec<Client>,
    pub is_reader: bool,
    /// The places in [`World::topics`] of what it reads and writes at any time.
    pub reads: Vec<usize>,
    pub writes: Vec<usize>,
    /// The most tags that a member has at any time, and the longest name on them.
    pub tag_count: usize,
    pub widest_tag: String,
    /// How many of the records that they have read its members show.
    pub held_count: usize,
    /// Whether those stay in sight when there is only a line for the rest of each member.
    pub needs_copies: bool,
    /// A status that has to be readable in one line.
    pub widest_status: String,
    /// The picture is about it, so it takes more room.
    pub is_subject: bool,
    /// The width on the right of its members that the view draws in itself, if they stand in a column.
    pub gutter: f32,
}

#[derive(Clone, Debug)]
pub struct Client {
    pub item: Item,
    /// What a focus calls it.
    pub key: String,
    pub rank: Rank,
    pub name: String,
    pub face: Face,
    /// `None` while it only reserves its room.
    pub state: Option<client::State>,
    pub has_started: bool,
    pub is_selected: bool,
    pub status: Option<Status>,
    pub wait: Option<Wait>,
    pub tags: Vec<Tag>,
    /// What it has read last, the oldest first.
    pub copies: Vec<Copy>,
    /// The most important first.
    pub buttons: Vec<Control>,
    pub dial: Option<Dial>,
    pub sending: Option<Sending>,
    pub connections: Vec<Connection>,
}

impl Client {
    /// A client that only reserves its room.
    pub fn new(item: Item, key: &str, name: &str, face: Face, rank: Rank) -> Client {
        Client {
            item,
            key: key.to_owned(),
            rank,
            name: name.to_owned(),
            face,
            state: None,
            has_started: false,
            is_selected: false,
            status: None,
            wait: None,
            tags: Vec::new(),
            copies: Vec::new(),
            buttons: Vec::new(),
            dial: None,
            sending: None,
            connections: Vec::new(),
        }
    }

    /// Removes its buttons and its menu, in a view whose question is not about it.
    pub fn take_actions(&mut self) {
        self.buttons.clear();
        self.item.menu.clear();
    }
}

/// A countdown, which takes the place of a status.
#[derive(Clone, Debug)]
pub struct Wait {
    pub item: Item,
    /// The share of the time that remains.
    pub left: f32,
    pub wordings: Vec<String>,
    pub skip: Option<Control>,
}

/// A partition beside a consumer or in a broker.
#[derive(Clone, Debug)]
pub struct Tag {
    pub item: Item,
    /// Its names, the longest first.
    pub wordings: Vec<String>,
    pub state: tag::State,
    /// The id of the tag from which an arrow leads here.
    pub source: Option<String>,
    /// Its place in an [`crate::Assignment`], which can also show a note below it.
    pub key: LaneKey,
    pub note: Option<Status>,
    /// The note that says where it has come from, if its source is not drawn.
    pub origin: Option<Status>,
}

impl Tag {
    pub fn new(item: Item, wordings: Vec<String>, state: tag::State) -> Tag {
        Tag { item, wordings, state, source: None, key: (0, 0), note: None, origin: None }
    }
}

/// A lane, by the place of its topic among those in view and its number.
pub type LaneKey = (usize, u32);

/// A record that a consumer has read.
#[derive(Clone, Debug)]
pub struct Copy {
    pub item: Item,
    pub record: Record,
    pub source: (LaneKey, u64),
    /// The id under which it travels, if it has just been read.
    pub traveling: Option<String>,
}

/// A producer's partitioner.
#[derive(Clone, Debug)]
pub struct Dial {
    pub item: Item,
    /// The key that it has just sent to a lane.
    pub decision: Option<(KeyStyle, LaneKey)>,
    /// The lines above it, each with its wordings. Their number stays the same.
    pub lines: Vec<Vec<String>>,
    /// The wordings of the same in one line.
    pub brief: Vec<String>,
    pub tone: Tone,
}

/// The records that have left a producer's application, but are not in a log yet.
#[derive(Clone, Debug)]
pub struct Sending {
    /// The first is drawn. The others wait behind it, so that they go on from there.
    pub items: Vec<Item>,
    pub record: Record,
}

/// The wires between a client and one topic.
#[derive(Clone, Debug)]
pub struct Connection {
    pub topic: usize,
    pub is_writing: bool,
    /// What is drawn if there is no wire for each lane.
    pub whole: Wire,
    pub lanes: Vec<(LaneKey, Wire)>,
}

#[derive(Clone, Debug)]
pub struct Wire {
    pub item: Item,
    pub look: Look,
}

#[derive(Clone, Debug)]
pub struct Broker {
    pub item: Item,
    pub rank: u16,
    pub frame: Frame,
    pub rack: Option<(Item, String)>,
    pub wait: Option<Wait>,
    pub tags: Vec<Tag>,
    /// The wordings of what stands for the tags if they do not fit.
    pub summary: Vec<String>,
    pub buttons: Vec<Control>,
}
