//! The ways between clients and lanes, which the wires show and the records take.

use parts::wire;
use picture::{Area, Point, point};

use super::block::Side;
use super::crowd::{Crowd, PlacedClient};
use super::draft::DIAL_ROOM;
use super::topics::PlacedTopic;
use super::{PlacedLane, Plan};

/// How far a rail runs from its topic's frame, and how far from that the wires meet.
const RAIL: f32 = 7.0;
/// With more lanes, a fan of wires cannot be followed.
const FAN_MAX: usize = 12;
/// The same for the wires of several fans, which cross each other.
const CROSSING_MAX: usize = 4;
/// The least distance between the end of a writer's wire and the middle of a bookmark.
const FLAG_DISTANCE: f32 = 24.0;
/// How far a record's badge reaches above it.
const BADGE_ROOM: f32 = 9.0;

/// Where a client stands, seen from a topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bearing {
    Left,
    Right,
    Above,
    Below,
}

impl PlacedClient<'_> {
    /// Its block, or its group's frame.
    fn outline(&self) -> Area {
        self.frame.unwrap_or(self.block.area)
    }

    /// Where a wire from a topic on this side reaches it. That is its avatar, unless words are in the way.
    fn port(&self, topic: Bearing) -> Point {
        let block = &self.block;
        let reach = block.radius + 5.0;
        let x = if block.is_card { block.area.center().x } else { block.center.x };
        let is_bare = self.frame.is_none() && block.buttons.is_empty() && !block.is_card;
        match topic {
            Bearing::Left if block.side == Side::Left => point(block.area.x, block.center.y),
            Bearing::Left => block.center.offset(-reach, 0.0),
            Bearing::Right if block.side == Side::Right => point(self.outline().right() + 2.0, block.center.y),
            Bearing::Right => block.center.offset(reach, 0.0),
            Bearing::Above => point(x, self.outline().y - 2.0),
            Bearing::Below if is_bare => block.center.offset(0.0, reach - 1.0),
            Bearing::Below => point(x, self.outline().bottom() + 2.0),
        }
    }
}

impl<'a> Plan<'a> {
    pub(crate) fn bearing(&self, client: &PlacedClient<'_>, topic: &PlacedTopic) -> Bearing {
        let own = client.outline();
        if self.is_in_column(client) {
            if own.x < topic.frame.x { Bearing::Left } else { Bearing::Right }
        } else if own.y < topic.frame.y {
            Bearing::Above
        } else {
            Bearing::Below
        }
    }

    fn crowd_of(&self, client: &PlacedClient<'_>) -> Option<&Crowd<'a>> {
        self.crowds.iter().find(|crowd| crowd.clients.iter().any(|own| std::ptr::eq(own, client)))
    }

    fn is_in_column(&self, client: &PlacedClient<'_>) -> bool {
        self.crowd_of(client).is_some_and(|crowd| !crowd.is_strip)
    }

    /// Whether other clients stand between a client in a strip and its topic, so that a wire would cross them.
    pub(crate) fn is_behind_others(&self, client: &PlacedClient<'_>, side: Bearing) -> bool {
        let own = client.outline();
        let Some(crowd) = self.crowd_of(client) else { return false };
        let note = crowd.note.filter(|note| (note.x - 12.0..note.right() + 12.0).contains(&client.block.center.x));
        let mut peers = crowd.clients.iter().map(PlacedClient::outline).chain(note);
        peers.any(|other| if side == Bearing::Above { other.y >= own.bottom() } else { other.bottom() <= own.y })
    }

    /// Whether the clients on one side of a topic share a rail, in place of a fan of wires each.
    pub(crate) fn has_rail(&self, topic: &PlacedTopic, is_writing: bool) -> bool {
        let lanes = self.lanes().iter().filter(|lane| lane.topic == topic.place).count();
        let users = self.user_count(topic.place, is_writing);
        lanes > FAN_MAX || (lanes > 1 && users > 1 && lanes * users > CROSSING_MAX)
    }

    /// The number of groups that write to a topic, or that read it.
    fn user_count(&self, topic: usize, is_writing: bool) -> usize {
        let lists = self.world.groups.iter().map(|group| if is_writing { &group.writes } else { &group.reads });
        lists.filter(|topics| topics.contains(&topic)).count()
    }

    /// The middle and the radius of a producer's hash dial.
    pub(crate) fn dial(&self, client: &PlacedClient<'_>) -> Option<(Point, f32)> {
        let block = &client.block;
        let has_dial = self.has_dials && client.client.dial.is_some() && block.side != Side::Right;
        let radius = block.radius * 0.8;
        let x = (block.center.x + block.radius + DIAL_ROOM).max(block.area.right() + radius + 4.0);
        (has_dial && block.area.right() < self.stack.topics.first()?.frame.x)
            .then_some((point(x, block.center.y), radius))
    }

    /// Where a producer's records wait until they are sent: at the start of its wires, unless its words are there.
    pub(crate) fn waiting_place(&self, client: &PlacedClient<'_>) -> Area {
        let block = &client.block;
        if block.side == Side::Right {
            return block.waiting;
        }
        let frames = self.stack.topics.iter().map(|topic| topic.frame.x).filter(|x| *x > block.area.right());
        let frame = frames.fold(self.size.width, f32::min);
        let start = client.port(Bearing::Right);
        let end = self.dial(client).map_or(frame - 2.0 * RAIL, |(center, radius)| center.x - radius);
        let width = (end - start.x - 2.0).min(self.tile().width.max(44.0));
        let height = self.tile().height.min(block.radius * 1.6).max(20.0);
        Area::around(start.offset(width / 2.0, 0.0), width, height)
    }

    /// Where a record rests that a lane has refused: at the end of its producer's wire, or else with that producer.
    pub fn doorstep(&self, producer: &str, lane: &PlacedLane<'_>) -> Option<Area> {
        let client = self.clients().find(|placed| placed.client.item.tone_as(producer).is_some())?;
        let waiting = self.waiting_place(client);
        let door = self.topic(lane.topic)?.frame.x - 4.0;
        let width = self.tile().width.clamp(62.0, 76.0);
        let height = self.tile().height.min(46.0);

        // Among several writers, it would seem to belong to the one that is nearest to the lane.
        let level = client.block.center.y.max(client.block.area.y + height / 2.0 + BADGE_ROOM);
        let y = if self.user_count(lane.topic, true) > 1 { level } else { lane.area.center().y };
        let step = Area::around(point(door - width / 2.0 - 2.0, y), width, height);
        let is_free = self.clients().all(|other| {
            let block = &other.block;
            [block.name, block.status].iter().chain(&block.buttons).all(|words| !words.overlaps(step.inset(0.0, -10.0)))
        });
        Some(if is_free && step.x >= client.block.center.x + client.block.radius && client.block.side != Side::Right {
            step
        } else {
            waiting
        })
    }

    /// The way from an avatar to a point on a broker. It passes the topics on their left.
    pub fn way_to_broker(&self, avatar: Area, end: Point) -> Vec<Point> {
        let start = avatar.at(1.0, 0.5).offset(5.0, 0.0);
        let frames = self.stack.topics.iter().map(|topic| topic.frame.x);
        let x = frames.filter(|x| *x > start.x).reduce(f32::min).map_or(3.0, |x| x - 3.0 * RAIL);
        let start = if x < start.x { avatar.at(0.5, 1.0) } else { start };
        vec![start, point(x, start.y), point(x, end.y), end]
    }

    /// Where the wires of a rail meet.
    fn rail_port(&self, topic: &PlacedTopic, side: Bearing) -> Point {
        let x = if side == Bearing::Left { topic.frame.x - 2.0 * RAIL } else { topic.frame.right() + 2.0 * RAIL };
        point(x, topic.lanes.center().y)
    }

    fn lane_end(lane: &PlacedLane<'_>, side: Bearing) -> Point {
        if side == Bearing::Left { lane.area.at(0.0, 0.5).offset(-3.0, 0.0) } else { lane.area.at(1.0, 0.5) }
    }

    /// The way from a rail's port to one lane.
    pub(crate) fn branch(&self, topic: &PlacedTopic, lane: &PlacedLane<'_>, side: Bearing) -> Vec<Point> {
        let port = self.rail_port(topic, side);
        let end = Plan::lane_end(lane, side);
        let x = port.x + RAIL.copysign(end.x - port.x);
        vec![port, point(x, port.y), point(x, end.y), end]
    }

    /// Whether another topic lies between a client and a topic.
    fn is_blocked(&self, from: Point, topic: &PlacedTopic, side: Bearing) -> bool {
        let own = topic.frame;
        self.stack.topics.iter().map(|other| other.frame).any(|other| match side {
            Bearing::Left => from.x < other.x && other.right() < own.x,
            Bearing::Right => own.right() < other.x && other.right() < from.x,
            Bearing::Above => from.y < other.y && other.bottom() < own.y && other.x == own.x,
            Bearing::Below => own.bottom() < other.y && other.bottom() < from.y && other.x == own.x,
        })
    }

    /// The way from a client to a topic as a whole, or to one of its lanes.
    pub(crate) fn way(
        &self,
        client: &PlacedClient<'_>,
        topic: &PlacedTopic,
        lane: Option<&PlacedLane<'_>>,
        is_writing: bool,
    ) -> Vec<Point> {
        let side = self.bearing(client, topic);
        match side {
            Bearing::Left | Bearing::Right => self.way_across(client, topic, lane, (side, is_writing)),
            Bearing::Above | Bearing::Below => self.way_down(client, topic, (side, is_writing)),
        }
    }

    fn way_across(
        &self,
        client: &PlacedClient<'_>,
        topic: &PlacedTopic,
        lane: Option<&PlacedLane<'_>>,
        (side, is_writing): (Bearing, bool),
    ) -> Vec<Point> {
        let facing = if side == Bearing::Left { Bearing::Right } else { Bearing::Left };
        let has_rail = self.has_rail(topic, is_writing);
        let mut start = client.port(facing);

        // A rail's wire to a group ends at its frame, and the letters on the bookmarks say who reads what.
        if let Some(frame) = client.frame.filter(|_| has_rail && lane.is_none() && side == Bearing::Right) {
            start = frame.at(0.0, 0.5);
        }
        let mut points = Vec::new();
        if let Some((center, radius)) = self.dial(client).filter(|_| is_writing && side == Bearing::Left) {
            points.push(start);
            start = center.offset(radius * 0.5, 0.0);
        }
        let end = match lane {
            Some(lane) if !has_rail => Plan::lane_end(lane, side),
            None if !has_rail => {
                let row = topic.note.unwrap_or(topic.lanes);
                point(if side == Bearing::Left { topic.frame.x } else { topic.frame.right() }, row.center().y)
            }
            _ => self.rail_port(topic, side),
        };

        // A wire passes above the topics that lie in its way.
        if self.is_blocked(start, topic, side) {
            let turn = RAIL.copysign(end.x - start.x);
            let top = self.stack.topics.iter().map(|other| other.frame.y).fold(f32::MAX, f32::min) - 4.0;
            let near = self.rail_port(topic, side).x - turn;
            let far =
                if side == Bearing::Left { client.outline().right().max(start.x) } else { client.outline().x } + turn;
            points.extend([start, point(far, start.y), point(far, top), point(near, top), point(near, end.y), end]);
        } else if is_writing {
            points.extend(wire::across(start, end));
        } else {
            points.extend(wire::across(end, start).into_iter().rev());
        }
        if let Some(lane) = lane.filter(|_| has_rail) {
            points.extend(self.branch(topic, lane, side).into_iter().skip(1));
        }
        points
    }

    fn way_down(
        &self,
        client: &PlacedClient<'_>,
        topic: &PlacedTopic,
        (side, is_writing): (Bearing, bool),
    ) -> Vec<Point> {
        let frame = topic.frame;
        let (facing, edge, away) = match side {
            Bearing::Above => (Bearing::Below, frame.y - 2.0, 1.0),
            _ => (Bearing::Above, frame.bottom() + 1.0, -1.0),
        };
        let mut start = client.port(facing);
        let is_service = client.client.connections.iter().any(|other| other.is_writing != is_writing);
        if is_service && side == Bearing::Below {
            start.x += if is_writing { 7.0 } else { -7.0 };
        }

        // A wire passes beside the topics that lie in its way.
        if self.is_blocked(start, topic, side) {
            let (x, edge) = if is_writing { (frame.x - 6.0, frame.x) } else { (frame.right() + 6.0, frame.right()) };
            let turn = start.y + 5.0 * away;
            let y = topic.lanes.center().y;
            return vec![start, point(start.x, turn), point(x, turn), point(x, y), point(edge, y)];
        }

        // A group's wire ends in the middle of its frame. That of a single lane's reader starts at its bookmark.
        if let Some(group) = client.frame.filter(|_| self.world.topics[topic.place].lanes.len() > 1) {
            start.x = group.center().x;
        }
        let mut end = point(start.x.clamp(frame.x + 24.0, frame.right() - 24.0), edge);
        let mut lanes = self.lanes().iter().filter(|lane| lane.topic == topic.place);
        if let (Some(only), None, false, Bearing::Below) = (lanes.next(), lanes.next(), is_writing, side) {
            let has_words_below = topic.note.is_some() || self.style.bracket_rows > 0;
            let mut flags = only.lane.marks.iter().zip(self.flags(only));
            let own = flags.find(|(mark, _)| mark.client.as_ref() == Some(&client.client.item.id));
            end =
                own.map_or(end, |(_, flag)| point(flag.center().x, if has_words_below { edge } else { flag.bottom() }));
        }

        // A writer's wire must not seem to point at a bookmark.
        if is_writing && side == Bearing::Below {
            let last = self.lanes().iter().rfind(|lane| lane.topic == topic.place);
            let flags = last.map(|lane| self.flags(lane)).unwrap_or_default();
            let is_clear = |x: &f32| flags.iter().all(|flag| (flag.center().x - x).abs() >= FLAG_DISTANCE);
            let nearby = [0.0, -1.0, 1.0, -2.0, 2.0].map(|steps| end.x + steps * FLAG_DISTANCE * 1.5);
            let mut on_frame = nearby.into_iter().filter(|x| (frame.x + 24.0..=frame.right() - 24.0).contains(x));
            end.x = on_frame.find(is_clear).unwrap_or(end.x);
        }
        if is_writing { wire::down(start, end) } else { wire::down(end, start).into_iter().rev().collect() }
    }
}
