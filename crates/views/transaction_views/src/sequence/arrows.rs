//! Draws requests and responses: their arrows, labels, moving dots and waiting bars.

use engine::NodeId;
use engine::transaction::MarkerKind;
use picture::{Action, Area, Color, Dash, Icon, Item, Part, Picture, Shade, Tone, ViewChange, point};
use viewkit::Font;

use super::Diagram;
use super::caption::LINE;
use super::excerpt::{Inferred, Message};
use super::notes::Kind;
use super::placement::{MARKER_RADIUS, Route};
use super::scope::clock;
use super::summary::name;

pub fn draw(picture: &mut Picture, diagram: &Diagram<'_>) {
    let Diagram { excerpt, placement, .. } = diagram;
    if diagram.input.subject.shows("waits") {
        excerpt.messages.iter().for_each(|response| waits(picture, diagram, response));
    }
    let routed = || excerpt.messages.iter().filter_map(|it| Some((it, placement.spot(it.row?)?.route.as_ref()?)));
    routed().for_each(|(message, route)| arrow(picture, diagram, message, route));
    routed().for_each(|(message, route)| tag(picture, diagram, message, route));
}

/// Returns the item id of a message's label. Clicking the message selects this id.
fn id(message: &Message<'_>) -> String {
    match message.sent.zip(message.inferred) {
        Some((write, Inferred::Retry)) => format!("event:{}:retry", write.index),
        Some((append, Inferred::NextFetch | Inferred::LongPoll)) => format!("event:{}:fetch", append.index),
        None => format!("message:{}:{}", message.view.id, message.view.api),
    }
}

/// Draws bars from a request to its response, on the lifelines of the broker and of a waiting client.
fn waits(picture: &mut Picture, diagram: &Diagram<'_>, response: &Message<'_>) {
    let Diagram { frame, excerpt, placement, .. } = diagram;

    // A request that is answered as soon as it arrives has no bars.
    let Some(request) = excerpt.request_of(response) else { return };
    if request.ended == Some(response.view.sent) {
        return;
    }

    // A bar ends at the edge of the diagram if its row is not visible.
    let Some((from, to)) = request.row.zip(response.row) else { return };
    let y = |row: usize| match placement.spot(row) {
        Some(spot) => spot.area.center().y,
        None if row < placement.first => frame.rows.y,
        None => frame.rows.bottom(),
    };
    let top = y(from);
    let bottom = y(to);
    if top >= bottom {
        return;
    }

    // Each bar is darker above the playhead, to show how much of the wait has passed.
    let is_client = !matches!(response.view.to, NodeId::Broker { .. }) && !response.is_lost;
    let client = is_client.then_some(("waits", request.lanes.0, Tone::Accent));
    for (kind, lane, tone) in client.into_iter().chain([("held", request.lanes.1, Tone::Faint)]) {
        let x = frame.x(lane) - 3.5;
        let now = placement.playhead().clamp(top, bottom);
        let bar =
            |bottom: f32, shade: Shade| Part::rect(Area::new(x, top, 7.0, bottom - top), 3.5).fill(tone.shade(shade));
        picture.add(
            Item::new(format!("{kind}:{}", request.view.id)).with(bar(bottom, Shade::Tint)).with(bar(now, Shade::Soft)),
        );
    }
}

/// Returns an arrow's corner points. If a crash happens while the message is in flight, the arrow bends to end below
/// the crash.
fn course(diagram: &Diagram<'_>, message: &Message<'_>, &Route { start, end, .. }: &Route) -> Vec<picture::Point> {
    let later = diagram.excerpt.rows.iter().enumerate().skip(message.row.unwrap_or_default());
    let mut meanwhile =
        later.take_while(|(_, row)| row.moment.time < message.view.arrives && message.inferred.is_none());
    let crash = meanwhile.find(|(_, row)| row.kind() == Some(Kind::Crash));
    let Some(spot) = crash.and_then(|(index, _)| diagram.placement.spot(index)) else { return vec![start, end] };
    let back = |distance: f32| end.toward(start, distance / end.distance(start));
    let x = if message.is_lost { back(26.0).x } else { end.x };
    vec![start, back(26.0), point(x, spot.area.bottom() + 3.0)]
}

fn arrow(picture: &mut Picture, diagram: &Diagram<'_>, message: &Message<'_>, route: &Route) {
    let now = diagram.placement.playhead();
    let id = id(message);
    let view = message.view;
    let course = course(diagram, message, route);
    let start = route.start;
    let corner = course[course.len() - 2];
    let end = course[course.len() - 1];

    // Work out how far the message has traveled at the playhead.
    let moment = diagram.input.run().snapshot.moment;
    // Check the arrival time too, because a message can arrive at a frozen process, which does not handle it.
    let has_arrived = view.arrives < moment.time || message.ended.is_some_and(|it| it <= moment);
    let is_sent = start.y < now;
    let head = route.head;
    let has_ended = is_sent && has_arrived;

    // Draw the whole course faintly, and the traveled part in the message's color.
    let is_selected = diagram.input.subject.selection.as_ref() == Some(&id);
    let width = if is_selected { 3.0 } else { 1.5 };
    let dash = if message.is_response() { Dash::Dashed } else { Dash::Solid };
    let line = |points: &[_], color: Color, is_seen: bool| {
        Part::line(points, color, width).dash(dash).opacity(f32::from(u8::from(is_seen)))
    };
    let faint = Tone::Faint.shade(Shade::Strong);
    let own = message.tone.into();
    // The arrowhead is a separate shape, because it is never dashed.
    let tip = [end.toward(corner, 2.0 / end.distance(corner).max(2.0)), end];
    let tip = (!message.is_lost).then(|| Part::arrow(tip, if has_ended { own } else { faint }, width));
    let travelled = if has_ended { course.clone() } else { vec![start, if is_sent { head } else { start }] };
    let mut item = Item::new(format!("line:{id}"))
        .with(line(&course, faint, !has_ended))
        .with(line(&travelled, own, is_sent))
        .with_all(tip)
        .with(Part::circle(start, 2.5).fill(if is_sent { own } else { faint }))
        .on_click(Action::View(ViewChange::Select(id.clone())));

    // Name the arrow for lessons, and mark a loss. Without a caption, the arrow itself needs the accessible label.
    let kind = if message.is_response() { "response" } else { "request" };
    item = item.named(format!("{kind}:{}", view.api), message.tone);
    if message.is_lost {
        let tone = if has_ended { Tone::Bad } else { Tone::Faint };
        item = item.with(Part::icon(Icon::Cross, end, 14.0, tone)).named("lost", Tone::Bad);
    }
    if route.caption.lines.is_empty() {
        item = item.label(spoken(diagram, message));
    }
    picture.add(diagram.finish(item, message.sent));

    // A message in flight is a dot on its arrow, or a transaction marker if it carries one.
    if is_sent && !has_ended {
        let parts = if !view.markers.is_empty()
            && let Some(marker) = view.end
        {
            parts::record::marker(
                picture::Area::around(head, 2.0 * MARKER_RADIUS - 2.0, 2.0 * MARKER_RADIUS - 2.0),
                marker == MarkerKind::Commit,
            )
            .to_vec()
        } else {
            vec![Part::circle(head, 5.5).fill(message.tone).stroke(Tone::Panel, 1.5)]
        };
        let dot = Item::new(format!("dot:{id}")).with_all(parts).on_click(Action::View(ViewChange::Select(id)));
        picture.add(dot.enters_from(start).exits_along(&course[1..]));
    }
}

fn tag(picture: &mut Picture, diagram: &Diagram<'_>, message: &Message<'_>, route: &Route) {
    let Route { tag: area, caption, .. } = route;
    let Some(rest) = caption.lines.first() else { return };
    let now = diagram.placement.playhead();
    let ground = if area.y > now { Color::LANE } else { Tone::Panel.into() };
    let tone = |tone: Tone| if route.start.y > now { Tone::Faint } else { tone };
    let at = |line: usize| area.at(0.5, (line as f32 + 0.5) / caption.lines.len() as f32);
    let name = Font::SMALL.text(at(0), &caption.name).middle().tone(tone(message.tone));
    let name = if route.start.y > now { name } else { name.bold() }.then(rest).tone(tone(Tone::Ink));
    let below = caption.lines.iter().enumerate().skip(1);
    let below = below.map(|(nth, line)| Font::SMALL.text(at(nth), line).middle().tone(tone(Tone::Ink)));
    let mut item = Item::new(id(message)).with(Part::rect(*area, 6.0)).label(spoken(diagram, message)).selectable();
    for line in [name].into_iter().chain(below) {
        // Text widths are overestimated, so shrink the background to avoid gaps in the arrow.
        let cover = Area::around(line.at, (line.width() * 0.91 + 6.0).min(area.width), LINE - 1.0);
        item = item.with(Part::rect(cover, 6.0).fill(ground)).with(line);
    }
    picture.add(diagram.finish(item, message.sent));
}

fn spoken(diagram: &Diagram<'_>, message: &Message<'_>) -> String {
    let input = diagram.input;
    let view = message.view;
    let kind = if view.is_response { format!("response, {},", message.wordings[0]) } else { "request".to_owned() };
    let (kind, sent) = match message.inferred.zip(message.ended) {
        Some((inferred, moment)) => (if inferred == Inferred::Retry { "retry" } else { "request" }, moment),
        None => (&*kind, view.sent),
    };
    let [from, to] = [message.lanes.0, message.lanes.1].map(|lane| name(input, &diagram.participants.lanes[lane].node));
    let state = if sent > input.run().snapshot.moment { ", still to come" } else { "" };
    let lost = if message.is_lost { ", lost" } else { "" };
    format!("{}: {} {kind} from {from} to {to}{lost}{state}", clock(sent.time), view.api)
}
