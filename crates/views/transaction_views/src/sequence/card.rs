//! The card of the selection: the fields of a message, or the causes of an event.

use engine::Event;
use engine::event::MessageView;
use picture::{Action, Area, Control, Face, Item, Part, Picture, Segment, Tone, ViewChange, font, marks, point};
use units::count;
use viewkit::{Font, Input, Press, font_size, gap};

use super::scope::{clock, sent};
use super::summary::name;

const LINE: f32 = 16.0;
const BUTTON_HEIGHT: f32 = 30.0;
const WHY: &str = "Why did this happen?";

pub struct Card<'a> {
    event: &'a Event,
    /// `None` while it shows the fields of a message.
    causes: Option<Vec<Event>>,
}

fn button(id: &str, entry: Segment, place: impl Fn(f32) -> Area) -> Control {
    let control = entry.into_button(id);
    Control { area: place(control.natural_width()), ..control }
}

impl<'a> Card<'a> {
    /// The selection is `message:ID` or `event:INDEX`, followed by anything.
    pub fn selected(input: &Input<'a>) -> Option<Card<'a>> {
        let mut words = input.subject.selection.as_deref()?.split(':');
        let kind = words.next()?;
        let number = words.next()?.parse::<u64>().ok()?;
        let run = input.run();
        let mut events = run.past.iter().chain(if input.shows_future { run.future } else { &[] });
        match kind {
            "message" => {
                Some(Card { event: events.find(|it| sent(it).is_some_and(|it| it.id == number))?, causes: None })
            }
            "event" => {
                let event = events.find(|event| event.index == number)?;
                Some(Card { event, causes: Some(run.archive.causes(event)) })
            }
            _ => None,
        }
    }

    /// Whether it shows causes, and this event is not one of them.
    pub fn leaves_out(&self, event: Option<&Event>) -> bool {
        let is_it = |other: &Event| event.is_some_and(|event| event.index == other.index);
        self.causes.as_ref().is_some_and(|causes| !causes.iter().chain([self.event]).any(is_it))
    }

    pub fn draw(&self, picture: &mut Picture, input: &Input<'_>, area: Area) {
        let (head, body) = area.inset(12.0, 8.0).split_top(BUTTON_HEIGHT, gap::SMALL);
        let selection = input.subject.selection.clone().unwrap_or_default();
        let close = Press::CLOSE_CARD.entry("Close", Action::View(ViewChange::Select(selection)));
        let close = button("close", close, |width| head.split_right(width, 0.0).0);
        let message = if self.causes.is_none() { sent(self.event) } else { None };
        let kind = |message: &MessageView| if message.is_response { "response" } else { "request" };
        let titles = message.map_or_else(
            || [WHY.to_owned(), "Why?".to_owned()],
            |message| [format!("{} {}", message.api, kind(message)), message.api.to_string()],
        );
        let title = Font::BODY_BOLD.left(head.split_right(close.area.width, 4.0).1, &titles);
        let card = Item::new("card").with(marks::card(area)).with(title);
        picture.add(card.label(titles[0].clone()).cause());
        picture.controls.push(close);
        let Some(message) = message else { return self.draw_causes(picture, body) };
        let (foot, body) = body.split_bottom(BUTTON_HEIGHT + 2.0, gap::SMALL);
        let why =
            Press::SHOW_CAUSES.entry(WHY, Action::View(ViewChange::Select(format!("event:{}", self.event.index))));
        picture.controls.push(button("why", why, |width| Area { width, height: BUTTON_HEIGHT, ..foot }));
        draw_fields(picture, input, message, body);
    }

    fn draw_causes(&self, picture: &mut Picture, mut rest: Area) {
        let causes = self.causes.as_deref().unwrap_or_default();
        for (nth, event) in [self.event].into_iter().chain(causes).enumerate() {
            // If this entry would leave no line for a remark, end the list with the number of remaining entries.
            let sentence = event.description();
            let lines = font::wrap(&sentence, font_size::SMALL, Face::Sans, rest.width - 16.0, 4);
            let height = LINE * (lines.len() + 1) as f32;
            if height + LINE > rest.height {
                let remaining = (causes.len() + 1 - nth) as u64;
                return picture.add(remark(rest, &format!("and {}", count(remaining, "earlier cause"))));
            }

            // Draw the entry with a line to the next cause. Clicking it moves the playhead to its event.
            let area;
            (area, rest) = rest.split_top(height, 5.0);
            let at = |line: usize| point(area.x + 16.0, area.y + LINE * (line as f32 + 0.5));
            let when = format!("{}{}", if nth == 0 { "At " } else { "Because at " }, clock(event.moment.time));
            let dot = at(0).offset(-11.0, 0.0);
            let link = Part::line([dot, point(dot.x, area.bottom() + 8.0)], Tone::Wire, 1.5);
            let item = Item::new(format!("cause:{}", event.index))
                .with(Part::rect(area, 0.0))
                .with_all((nth < causes.len()).then_some(link))
                .with(Part::circle(dot, 4.0).fill(if nth == 0 { Tone::Ink } else { Tone::Accent }))
                .with(Font::SMALL_BOLD.text(at(0), &when).fit(area.width - 16.0))
                .with_all(lines.iter().enumerate().map(|(line, words)| Font::SMALL.text(at(line + 1), words).dim()))
                .on_click(Action::Seek(event.moment.time.0, event.moment.sequence));
            picture.add(item.label(format!("{when}: {sentence}")).inside("card"));
        }

        // Say that there are no causes, so that the card does not look incomplete.
        if causes.is_empty() && rest.height >= LINE {
            picture.add(remark(rest, "No earlier event caused it."));
        }
    }
}

fn remark(rest: Area, words: &str) -> Item {
    let line = Font::SMALL.text(point(rest.x + 16.0, rest.y + LINE / 2.0), words).dim().fit(rest.width - 16.0);
    Item::new("card-remark").with(line).label(words).inside("card")
}

fn draw_fields(picture: &mut Picture, input: &Input<'_>, message: &MessageView, mut rest: Area) {
    let details = input.run().archive.details(message);
    let route =
        [("From", name(input, &message.from)), ("To", name(input, &message.to)), ("Sent at", clock(message.sent.time))];
    for (nth, (field, value)) in route.iter().chain(&details.fields).enumerate() {
        // A gap and a monospace font set the protocol fields apart from the route.
        let is_field = nth >= route.len();
        if nth == route.len() {
            rest = rest.split_top(8.0, 0.0).1;
        }
        let at = |line: usize| point(rest.x, rest.y + LINE * (line as f32 + 0.5));
        let key = Font::SMALL.text(at(0), field).dim();
        let key = if is_field { key.mono() } else { key }.fit(rest.width);

        // A value stands beside its name if it fits there, and below it otherwise.
        let is_beside = key.width() + 10.0 + Font::SMALL.width(value) <= rest.width;
        let lines = font::wrap(value, font_size::SMALL, Face::Sans, rest.width, 3);
        let height = LINE * if is_beside { 1.0 } else { (lines.len() + 1) as f32 } + 2.0;

        // If the space runs out, end the list with the number of remaining fields.
        let left = route.len() + details.fields.len() - nth;
        if height + if left > 1 { LINE } else { 0.0 } > rest.height {
            return picture.add(remark(rest, &format!("and {}", count(left, "more field"))));
        }

        // Draw the value right-aligned, and in red if it contains the error.
        let has_error = details.error.as_ref().is_some_and(|error| value.contains(error));
        let tone = if has_error { Tone::Bad } else { Tone::Ink };
        let line = |(line, words): (usize, &String)| {
            Font::SMALL.text(at(line + usize::from(!is_beside)).offset(rest.width, 0.0), words).tone(tone).end()
        };
        let item = Item::new(format!("field:{nth}")).with(key).with_all(lines.iter().enumerate().map(line));
        picture.add(item.label(format!("{field}: {value}")).inside("card"));
        rest = rest.split_top(height, 0.0).1;
    }
}
