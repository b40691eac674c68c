//! The card of a producer or consumer: its name and state, its buttons, and what it waits for.

use messages::{tr, trn};
use moves::actions::Verb;
use picture::{Action, Area, Dash, Icon, Item, Part, Picture, Segment, Tone, marks};
use viewkit::buttons::is_listed;
use viewkit::labels::Space;
use viewkit::status::{self, Status};
use viewkit::{Font, Input, Offers, Press, Wait, explain, font_size, shapes};

use super::layout::Folded;
use super::menu_card::{self, Lines};
use super::model::Model;
use super::waits;
use super::words::Noun;

/// From this width on, a line holds two things.
const WIDE: f32 = 150.0;
/// From this height on, the buttons of a wide card have their own row.
pub const WITH_BUTTONS: f32 = 84.0;
const BUTTON: f32 = 24.0;
/// The narrowest line that holds a countdown or a notice.
const BODY_MIN: f32 = WIDE - 12.0;
/// The room for the icon before a status.
const ICON: f32 = 17.0;
/// The height of a card with only a name and a state, and the pitch of the rows of records that may follow.
pub const BRIEF: f32 = 42.0;
pub const COPY_PITCH: f32 = 23.0;

/// The part that a client or a broker has in the leading explanation, if that is a problem.
pub fn part(input: &Input<'_>, subject: &explain::Subject) -> Option<status::Part> {
    let all = input.explanations();
    // Most pictures have no problem, and each card would otherwise copy the leading explanation.
    all.iter().find(|it| it.color >= explain::Color::Amber && it.subjects.contains(subject))?;
    let is_problem = input.leading()?.color >= explain::Color::Amber;
    if is_problem { status::part(input, subject) } else { None }
}

/// What a card says.
pub struct Client<'a> {
    pub id: String,
    pub name: &'a str,
    /// What a screen reader says.
    pub label: String,
    /// Follows the name if there is room.
    pub suffix: Option<&'a str>,
    pub tone: Tone,
    pub status: Status,
    pub has_ended: bool,
    /// Whether it blocks or waits in a problem that the headline reports.
    pub part: Option<status::Part>,
    /// An error or a callback.
    pub notice: Option<Status>,
    pub wait: Option<&'a Wait>,
    pub offers: Offers,
    /// Further entries of its menu.
    pub menu: Vec<Segment>,
    /// The most important first.
    pub buttons: &'a [&'a [Verb]],
}

/// The parts of a card. Those without room have no width.
#[derive(Default)]
pub struct Card {
    area: Area,
    name: Area,
    status: Area,
    /// A line for the client's details. A countdown or a notice takes their place.
    pub body: Area,
    buttons: Area,
}

impl Card {
    pub fn new(area: Area, has_buttons: bool) -> Card {
        let is_wide = area.width >= WIDE;
        let inner = area.inset(if area.width >= 200.0 { 10.0 } else { 6.0 }, 0.0);
        let line = |y: f32, height: f32| Area::around(inner.at(0.5, y), inner.width, height);
        let none = Area::default();
        let (name, status, body, buttons) = match area.height {
            WITH_BUTTONS.. if is_wide && has_buttons => {
                (line(0.18, 16.0), line(0.18, 16.0), line(0.47, 22.0), line(0.8, BUTTON))
            }
            60.0.. if has_buttons => (line(0.18, 16.0), line(0.44, 16.0), none, line(0.77, BUTTON)),
            52.0.. if is_wide && !has_buttons => (line(0.27, 16.0), line(0.27, 16.0), line(0.69, 22.0), none),
            60.0.. => (line(0.19, 16.0), line(0.45, 16.0), line(0.77, 20.0), none),
            46.0.. if has_buttons && !is_wide => (line(0.23, 16.0), line(0.68, 16.0), none, line(0.68, BUTTON)),
            36.0.. => (line(0.29, 16.0), line(0.72, 16.0), none, line(0.5, BUTTON)),
            _ => (line(0.5, 16.0), line(0.5, 16.0), none, line(0.5, BUTTON.min(area.height - 2.0))),
        };
        Card { area, name, status, body, buttons }
    }

    /// A card with its name and state at the top, and no body.
    pub fn brief(area: Area) -> Card {
        Card { area, ..Card::new(Area { x: area.x + 2.0, y: area.y, width: area.width - 2.0, height: BRIEF }, false) }
    }

    /// A card with the button for its menu beside the name. A countdown takes the line of the status, which moves
    /// beside the name, so that the card keeps its size.
    pub fn with_menu(picture: &mut Picture, input: &Input<'_>, client: &Client<'_>, area: Area, lines: Lines) -> Card {
        let mut name = Area { width: lines.name.width + 4.0, ..lines.name };
        menu_card::place_more(picture, input, (&client.id, client.name), &mut name);
        let card = Card { area, name, status: name, ..Card::default() };
        match lines.status {
            line if line.width == 0.0 => card,
            line if client.wait.is_some() && line.width >= BODY_MIN && line.height >= menu_card::COUNTDOWN => {
                Card { body: line, ..card }
            }
            line => Card { status: line, ..card },
        }
    }

    /// Keeps the right end of the lines free that would reach into `taken`.
    pub fn reserve(&mut self, taken: Area) {
        let space = Space::unbounded().avoiding([taken]);
        let lines = [&mut self.name, &mut self.status, &mut self.body, &mut self.buttons];
        for line in lines.into_iter().filter(|line| !space.is_free(**line)) {
            line.width = (taken.x - line.x).max(0.0);
        }
    }

    /// Draws the card. `details` are for the [body](Card::body).
    pub fn draw(mut self, picture: &mut Picture, input: &Input<'_>, client: &Client<'_>, details: Vec<Part>) {
        // The background shows the most serious state of the client.
        let body = match (client.status.tone, client.tone) {
            (Tone::Bad, _) => marks::tinted_card(self.area, Tone::Bad).stroke(Tone::Bad, 1.5),
            _ if client.part == Some(status::Part::Blocks) => {
                marks::tinted_card(self.area, Tone::Warn).stroke(Tone::Warn, 1.75)
            }
            (_, tone) if client.part == Some(status::Part::Waits) => {
                let outline = if tone == Tone::Ink { Tone::Dim } else { tone };
                marks::card(self.area).stroke(outline, 1.25).dash(Dash::Dashed)
            }
            _ if client.has_ended => marks::card(self.area).dash(Dash::Dashed),
            (Tone::Warn, Tone::Ink) => marks::card(self.area).stroke(Tone::Warn, 1.25),
            (_, Tone::Ink) => marks::card(self.area),
            (_, tone) => marks::tinted_card(self.area, tone),
        };
        let mut item = client.offers.attach(Item::new(&client.id).with(body).named(&client.id, client.tone));
        item.menu.extend_from_slice(&client.menu);

        // Without space for a body, a countdown or a notice replaces the status.
        let has_body = self.body.width >= BODY_MIN;
        let brief_wait = if has_body { None } else { client.wait };
        self.place_buttons(picture, input, client, brief_wait);
        let countdown = brief_wait.map(|wait| waits::status(wait, input.now));
        let brief_notice = if has_body || client.has_ended { None } else { client.notice.as_ref() };
        let replacement = countdown.as_ref().or(brief_notice);

        // The response to a press comes first.
        let is_response = client.status.tone == Tone::Accent;
        let status = if is_response { &client.status } else { replacement.unwrap_or(&client.status) };
        item = item.with_all(self.heading(client, status));

        // The body shows a notice or the details. A countdown that has no body offers to skip ahead in the menu.
        match (client.wait, &client.notice) {
            (Some(wait), _) if input.subject.may_adjust("commands") && !has_body && input.now < wait.until => {
                let name = Press::SKIP.with(&wait.id, "");
                item = item.offers(Segment::new(tr!("Skip ahead"), Action::Skip(wait.until.0)).named(name));
            }
            (None, Some(notice)) if has_body => {
                item = item.with(Font::SMALL.left(self.body, &notice.wordings).tone(notice.tone));
            }
            (None, None) => item = item.with_all(details),
            _ => {}
        }

        // Screen readers hear the notice and the short countdown after the card's own label.
        item.names.extend(brief_wait.map(|_| ("countdown".to_owned(), Tone::Warn)));
        let notes = client.notice.iter().chain(&countdown);
        let label = notes.fold(client.label.clone(), |label, note| format!("{label}, {}", note.wordings[0]));
        picture.add(item.label(label).selectable());

        // A full countdown is drawn on top of the card.
        if has_body && let Some(wait) = client.wait {
            wait.draw(picture, input, self.body);
        }
    }

    fn place_buttons(&mut self, picture: &mut Picture, input: &Input<'_>, client: &Client<'_>, wait: Option<&Wait>) {
        let row = Area { x: self.buttons.x - 4.0, width: self.buttons.width + 4.0, ..self.buttons };
        let has_own_row = row.y + 0.5 >= self.status.bottom() && self.buttons.width > 0.0;
        let skip = if has_own_row {
            wait.and_then(|wait| wait.with_countdown(|it| it.skip(input, tr!("Skip"))))
        } else {
            None
        };
        let skip = skip.filter(|skip| skip.natural_width() + 36.0 <= row.width);
        let keep = match &skip {
            Some(skip) => skip.natural_width() + 4.0,
            None if has_own_row => 0.0,
            None if self.name == self.status => (row.width * 0.72).max(60.0),
            None => row.width * 0.45,
        };
        picture.controls.extend(skip.map(|skip| skip.at(Area { width: keep - 4.0, ..self.buttons })));
        let mut buttons = client.buttons.to_vec();
        buttons.retain(|verbs| verbs.iter().any(|verb| is_listed(input.subject, *verb)));
        let rest = client.offers.place(picture, (&client.id, client.name), &buttons, row, keep);
        self.reserve(row.split_left(rest.width, 0.0).1);
    }

    fn heading(&self, client: &Client<'_>, status: &Status) -> Vec<Part> {
        // A crashed client has an icon before its name.
        let has_crashed = client.has_ended && client.status.tone == Tone::Bad;
        let mut icon =
            has_crashed.then(|| Part::icon(Icon::Bolt, self.name.at(0.0, 0.5).offset(5.0, 0.0), 13.0, Tone::Bad));
        let mut room = self.name.split_left(if has_crashed { 14.0 } else { 0.0 }, 0.0).1;
        let size =
            if self.area.height >= 66.0 && self.area.width >= 200.0 { font_size::LARGE } else { font_size::BODY };
        let tone = if has_crashed { Tone::Bad } else { client.tone };
        let mut title = Font::bold(size).text(room.at(0.0, 0.5), client.name).tone(tone);

        // The status is at the right end of the name's line, unless it has a line of its own.
        let words = |room: f32| Font::SMALL.choose(&status.wordings, room);
        let state = if self.name == self.status {
            let state = words((room.width - title.width() - 4.0).max(room.width * 0.38));
            let state = Font::SMALL.text(room.at(1.0, 0.5), state).end();
            room.width -= state.width() + 4.0;
            state
        } else {
            // An icon never costs words.
            let chosen = words(self.status.width);
            let has_icon = icon.is_none() && Font::SMALL.width(&chosen) + ICON <= self.status.width;
            let mut start = self.status.at(0.0, 0.5);
            if has_icon && let Some(own) = status.icon {
                icon = Some(Part::icon(own, start.offset(6.0, 0.0), 13.0, status.tone));
                start = start.offset(ICON, 0.0);
            }
            Font::SMALL.text(start, chosen)
        };

        // The suffix is shown only if it fits in full.
        let suffix = client.suffix.map(|suffix| format!(" · {suffix}"));
        if let Some(suffix) = suffix.filter(|it| title.width() + Font::SMALL.width(it) <= room.width) {
            title = title.then(suffix).size(font_size::SMALL).dim();
        }
        [title.fit(room.width).into(), state.tone(status.tone).into()].into_iter().chain(icon).collect()
    }
}

/// Draws the notes on folded clients. `client` describes the one at a place in the model, as [`rest`] needs it.
pub fn draw_folded<'a>(
    picture: &mut Picture,
    model: &Model<'_>,
    noun: Noun,
    notes: &[Folded],
    client: &dyn Fn(usize) -> (&'a str, Tone, bool),
) {
    let last = notes.iter().flat_map(|note| &note.places).max();
    let focused = last.and_then(|last| (0..*last).find(|place| model.is_focused(client(*place).0)));
    for (index, note) in notes.iter().enumerate() {
        let mut item =
            rest(noun, note.area, note.places.iter().map(|place| client(*place)).collect(), note.group_count);
        if index > 0 {
            item.id += &format!(":{index}");
        }
        // Each click brings the next of them into sight.
        let next = note.places.iter().find(|place| Some(**place) > focused).or(note.places.first());
        picture.add(match next {
            Some(place) if model.layers.whole_system => unfolding(item, note, client(*place).0),
            _ => item,
        });
    }
}

/// Makes a note bring a client into sight. A short one says so, because "+2" would look like a button that adds two.
fn unfolding(mut item: Item, note: &Folded, client: &str) -> Item {
    let (Some(omission), [_, caption]) = (item.omissions.first(), &mut item.parts[..]) else { return item };
    let link = Font::SMALL
        .text(note.area.center(), trn!(count = omission.count, "Show {count} more", "Show {count} more"))
        .middle();
    if note.group_count == 0 && link.width() <= note.area.width {
        *caption = link.tone(Tone::Accent).into();
    }
    item.on_click(Action::Focus(client.to_owned()))
}

/// The card for the clients without one: each has a name, a tone and whether it has started.
pub fn rest(noun: Noun, area: Area, hidden: Vec<(&str, Tone, bool)>, group_count: usize) -> Item {
    let count = hidden.iter().filter(|(_, _, has_started)| *has_started).count();
    let label = shapes::more(count, noun.id());
    let brief = format!("+{}", noun.count(count));
    let longest = match group_count {
        0 => label.clone(),
        groups => format!("+{}, {brief}", trn!(groups, "{groups} group", "{groups} groups")),
    };
    let wordings = [longest, brief, trn!(more = count, "{more} more", "{more} more"), format!("+{count}")];
    let mut item = Item::new(format!("more-{}s", noun.id())).omitting(count as u64, noun.id());
    item.names = hidden.iter().map(|(name, tone, _)| (format!("{}:{name}", noun.id()), *tone)).collect();
    match count {
        0 => item.with(Part::rect(area, 10.0)),
        _ => {
            item.with(marks::lane(area)).with(Font::SMALL.centered(area.inset(3.0, 0.0), &wordings).dim()).label(label)
        }
    }
}
