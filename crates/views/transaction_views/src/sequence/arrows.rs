//! Requests and responses: their arrows and names, the dots that travel along them, and the bars of those who wait.

use engine::NodeId;
use engine::transaction::MarkerKind;
use picture::{Action, Area, Color, Dash, Icon, Item, Part, Picture, Shade, Tone, marks, point, text};
use viewkit::font_size;

use super::Diagram;
use super::excerpt::{Inferred, Message};
use super::placement::{LINE, Route};
use super::scope::clock;
use super::summary::name;

/// How far along a level arrow its message rests while it is in flight.
const IN_FLIGHT: f32 = 0.1;

pub fn draw(picture: &mut Picture, diagram: &Diagram<'_>) {
    let Diagram { excerpt, placement, .. } = diagram;
    if diagram.input.subject.shows("waits") {
        excerpt.messages.iter().for_each(|response| waits(picture, diagram, response));
    }
    let routed =
        || excerpt.messages.iter().zip(&placement.routes).filter_map(|(it, route)| Some((it, route.as_ref()?)));
    routed().for_each(|(message, route)| arrow(picture, diagram, message, route));
    routed().for_each(|(message, route)| tag(picture, diagram, message, route));
}

/// The id of a message's name, which is what a click selects.
fn id(message: &Message<'_>) -> String {
    match message.sent.zip(message.inferred) {
        Some(((write, _), Inferred::Retry)) => format!("event:{}:retry", write.index),
        Some(((append, _), Inferred::NextFetch | Inferred::LongPoll)) => format!("event:{}:fetch", append.index),
        None => format!("message:{}:{}", message.view.id, message.view.api),
    }
}

/// Bars from a request to its response, on the lifeline of the broker that holds it and of a client that waits for it.
fn waits(picture: &mut Picture, diagram: &Diagram<'_>, response: &Message<'_>) {
    let Diagram { frame, excerpt, placement, participants, .. } = diagram;
    let Some(request) = excerpt.request_of(response) else { return };
    let row_of = |message: &Message<'_>| message.sent.map(|(_, row)| row);
    if request.ends == row_of(response) || (frame.is_level && request.ended == Some(response.view.sent)) {
        return;
    }
    let y = |row: usize| match placement.spot(row) {
        Some(spot) => spot.area.center().y,
        None if row < placement.first => frame.rows.y,
        None => frame.rows.bottom(),
    };
    let is_client = !matches!(response.view.to, NodeId::Broker { .. }) && !response.is_lost;
    let bars = [
        ("held", request.lanes.1, request.ends.zip(row_of(response)), Tone::Faint),
        ("waits", request.lanes.0, row_of(request).zip(response.ends).filter(|_| is_client), Tone::Accent),
    ];
    for (kind, lane, rows, tone) in bars {
        let Some((top, bottom)) = rows.map(|(from, to)| (y(from), y(to))).filter(|(top, bottom)| top < bottom) else {
            continue;
        };
        let (x, now) = (frame.x(lane, participants.lanes.len()) - 3.5, placement.playhead().clamp(top, bottom));
        let bar =
            |bottom: f32, shade: Shade| Part::rect(Area::new(x, top, 7.0, bottom - top), 3.5).fill(tone.shade(shade));
        picture.add(
            Item::new(format!("{kind}:{}", request.view.id)).with(bar(bottom, Shade::Tint)).with(bar(now, Shade::Soft)),
        );
    }
}

fn arrow(picture: &mut Picture, diagram: &Diagram<'_>, message: &Message<'_>, route: &Route) {
    let (now, id, view) = (diagram.placement.playhead(), id(message), message.view);
    let Route { start, end, .. } = *route;
    let moment = diagram.input.run().snapshot.moment;
    // A frozen process does not take what has reached it.
    let has_arrived = view.arrives < moment.time || message.ended.is_some_and(|it| it <= moment);
    let has_ended = end.y < now && (!diagram.frame.is_level || has_arrived);
    let share = ((now - start.y) / (end.y - start.y).max(1.0)).clamp(0.0, 1.0);
    let share = if diagram.frame.is_level && !has_ended { share * IN_FLIGHT } else { share };
    let head = start.toward(end, share);
    let is_selected = diagram.input.subject.selection.as_ref() == Some(&id);
    let width = if is_selected { 3.0 } else { 1.5 };
    let dash = if message.is_response() { Dash::Dashed } else { Dash::Solid };
    let line = |to, color: Color, is_seen: bool| {
        Part::line([start, to], color, width).dash(dash).opacity(f32::from(u8::from(is_seen)))
    };
    let (faint, own) = (Tone::Faint.shade(Shade::Strong), message.tone.into());
    // The head is a part of its own, because it is never dashed.
    let tip = [end.toward(start, 2.0 / end.distance(start).max(2.0)), end];
    let tip =
        (route.is_complete && !message.is_lost).then(|| Part::arrow(tip, if has_ended { own } else { faint }, width));
    let mut item = Item::new(format!("line:{id}"))
        .with(line(end, faint, !has_ended))
        .with(line(head, own, share > 0.0))
        .with_all(tip)
        .with_all(diagram.frame.is_level.then(|| Part::circle(start, 2.5).fill(if share > 0.0 { own } else { faint })))
        .on_click(Action::Select(id.clone()));
    item = item
        .named(format!("{}:{}", if message.is_response() { "response" } else { "request" }, view.api), message.tone);
    if message.is_lost && route.is_complete {
        let tone = if has_ended { Tone::Bad } else { Tone::Faint };
        item = item.with(Part::icon(Icon::Cross, end, 14.0, tone)).named("lost", Tone::Bad);
    }
    if route.tag.is_none() {
        item = item.label(spoken(diagram, message));
    }
    picture.add(diagram.finish(item, message.sent.map(|(event, _)| event)));
    if start.y < now && !has_ended {
        let parts = match view.end.filter(|_| !view.markers.is_empty()) {
            Some(marker) => marks::marker(head, 9.0, marker == MarkerKind::Commit),
            None => vec![Part::circle(head, 5.5).fill(message.tone).stroke(Tone::Panel, 1.5)],
        };
        let dot = Item::new(format!("dot:{id}")).with_all(parts).on_click(Action::Select(id));
        picture.add(dot.enters_from(start).exits_along([point(end.x, end.y.min(now))]).floating());
    }
}

fn tag(picture: &mut Picture, diagram: &Diagram<'_>, message: &Message<'_>, route: &Route) {
    let Some((area, words)) = &route.tag else { return };
    let now = diagram.placement.playhead();
    let ground = if area.y > now { Color::LANE } else { Tone::Panel.into() };
    let tone = |tone: Tone| if route.start.y > now { Tone::Faint } else { tone };
    let at = |line: usize| area.at(0.5, (line as f32 + 0.5) / route.lines.len().max(1) as f32);
    let name = text(at(0), words).size(font_size::SMALL).middle().tone(tone(message.tone));
    let is_quiet = (message.tone == Tone::Dim && !diagram.frame.is_level) || route.start.y > now;
    let mut name = if is_quiet { name } else { name.bold() };
    if let Some(rest) = route.lines.first().filter(|rest| !rest.is_empty()) {
        name = name.then(rest).size(font_size::SMALL).tone(tone(Tone::Ink));
    }
    let below = route.lines.iter().enumerate().skip(1);
    let below = below.map(|(nth, line)| text(at(nth), line).size(font_size::SMALL).middle().tone(tone(Tone::Ink)));
    let mut item = Item::new(id(message)).with(Part::rect(*area, 6.0)).label(spoken(diagram, message)).selectable();
    for line in [name].into_iter().chain(below) {
        // The measured width has slack, which would leave gaps in the arrow.
        let cover = Area::around(line.at, (line.width() * 0.91 + 6.0).min(area.width), LINE - 1.0);
        item = item.with(Part::rect(cover, 6.0).fill(ground)).with(line);
    }
    picture.add(diagram.finish(item, message.sent.map(|(event, _)| event)));
}

fn spoken(diagram: &Diagram<'_>, message: &Message<'_>) -> String {
    let (input, view) = (diagram.input, message.view);
    let kind = if view.is_response { format!("response, {},", message.wordings[0]) } else { "request".to_owned() };
    let (kind, sent) = match message.sent.zip(message.inferred) {
        Some(((write, _), Inferred::Retry)) => ("retry", write.moment),
        Some(((append, _), Inferred::NextFetch)) => ("request", append.moment),
        Some(((_, row), Inferred::LongPoll)) => ("request", diagram.excerpt.rows[row].moment),
        None => (&*kind, view.sent),
    };
    let [from, to] = [message.lanes.0, message.lanes.1].map(|lane| name(input, &diagram.participants.lanes[lane].node));
    let state = if sent > input.run().snapshot.moment { ", still to come" } else { "" };
    format!(
        "{}: {} {kind} from {from} to {to}{}{state}",
        clock(sent.time),
        view.api,
        if message.is_lost { ", lost" } else { "" }
    )
}
