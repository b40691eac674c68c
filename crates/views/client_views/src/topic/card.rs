//! The card of a producer or consumer: its name and state, its buttons, and what it waits for.

use messages::{tr, trn};
use moves::actions::Verb;
use picture::{Action, Area, Dash, Icon, Item, Part, Picture, Segment, Tone, ViewChange, marks, point};
use viewkit::buttons::is_listed;
use viewkit::labels::Space;
use viewkit::status::{self, Status};
use viewkit::{Font, Input, Offers, Press, Wait, explain, font_size, logs, shapes};

use super::card_lines::{self, Lines};
use super::layout::Folded;
use super::menu_card;
use super::model::Model;
use super::waits;
use super::words::Noun;

const BUTTON: f32 = 24.0;
/// The narrowest line that holds a countdown or a notice, and the narrowest that also holds "Skip".
const BODY_MIN: f32 = 136.0;
const BODY_WITH_SKIP: f32 = 190.0;
/// The room for the icon before a status.
const ICON: f32 = 17.0;
/// The height of a small card, and the pitch of the rows of records that may follow.
pub const SMALL: f32 = 42.0;
/// Below this height, a small card has its name and its state in one line.
pub const TWO_LINES: f32 = 36.0;
pub const ONE_LINE: f32 = 26.0;
pub const COPY_PITCH: f32 = 23.0;

/// The part that a client or a broker has in the leading explanation, if that is a problem.
pub fn part(input: &Input<'_>, subject: &explain::RunEntity) -> Option<status::Part> {
    let all = input.explanations();
    // Most pictures have no problem, and each card would otherwise copy the leading explanation.
    all.iter().find(|it| it.color >= explain::Color::Amber && it.subjects.contains(subject))?;
    let leading = input.leading().filter(|leading| leading.color >= explain::Color::Amber)?;

    // Clients that have the same problem by themselves, such as two paused consumers, must look alike.
    let is_alike = |other: &explain::Explanation| other.kind == leading.kind && other.waiters.is_empty();
    let shares_problem = all.iter().any(|other| is_alike(other) && other.blockers.contains(subject));
    let is_shown = input.subject.symptom.is_none() && leading.waiters.is_empty();
    status::part(input, subject).or((shares_problem && is_shown).then_some(status::Part::Blocks))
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
    /// A small card has its name and its state at the top. A list of records may follow them.
    pub fn small(area: Area) -> Card {
        let margin = if area.width >= 200.0 { 10.0 } else { 6.0 };
        let top = Area::new(area.x + 2.0, area.y, area.width - 2.0, area.height.min(SMALL)).inset(margin, 0.0);
        let line = |y: f32| Area::around(top.at(0.5, y), top.width, 16.0);
        let [name, status] = if area.height >= TWO_LINES { [0.29, 0.72] } else { [0.5, 0.5] };
        Card { area, name: line(name), status: line(status), ..Card::default() }
    }

    /// A large card in `topic`. Its state stands beside its name unless it has a line of its own.
    pub fn large(area: Area, lines: Lines) -> Card {
        let status = if lines.status.width > 0.0 { lines.status } else { lines.name };
        let [body, buttons] = lines.rows;
        let buttons = Area::around(buttons.center(), buttons.width, buttons.height.min(BUTTON));
        Card { area, name: lines.name, status, body, buttons }
    }

    /// A large card in the overview, with the button for its menu beside the name. A countdown takes the line of the
    /// status, which moves beside the name, so that the card keeps its size.
    pub fn with_menu(picture: &mut Picture, input: &Input<'_>, client: &Client<'_>, area: Area, lines: Lines) -> Card {
        let mut name = Area { width: lines.name.width + 4.0, ..lines.name };
        menu_card::place_more(picture, input, (&client.id, client.name), &mut name);
        let card = Card { area, name, status: name, ..Card::default() };
        match lines.status {
            line if line.width == 0.0 => card,
            line if client.wait.is_some() && line.width >= BODY_MIN && line.height >= card_lines::COUNTDOWN => {
                Card { body: line, ..card }
            }
            line => Card { status: line, ..card },
        }
    }

    /// Whether a countdown or a notice takes the place of the client's details.
    pub fn is_body_taken(&self, client: &Client<'_>) -> bool {
        self.has_body() && (client.wait.is_some() || client.notice.is_some())
    }

    /// Whether the body can hold a countdown. On a card with buttons, that includes its Skip button.
    fn has_body(&self) -> bool {
        self.body.width >= if self.buttons.width > 0.0 { BODY_WITH_SKIP } else { BODY_MIN }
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
    pub fn draw(self, picture: &mut Picture, input: &Input<'_>, client: &Client<'_>, details: Vec<Part>) {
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
        let has_body = self.has_body();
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
                let name = Press::SKIP.with(&wait.id);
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
        let label = notes.fold(client.label.clone(), |label, note| {
            tr!("{first}, {second}", first = label, second = note.wordings[0])
        });
        picture.add(item.label(label).selectable());

        // A full countdown is drawn on top of the card.
        if has_body && let Some(wait) = client.wait {
            wait.draw(picture, input, self.body);
        }
    }

    /// Places the buttons that go beside the text, and keeps the text clear of them.
    pub fn place_inline_buttons(
        &mut self,
        picture: &mut Picture,
        item: (&str, &str),
        offers: &Offers,
        buttons: &[&[Verb]],
    ) {
        let row = Area::around(point(self.name.center().x, self.area.center().y), self.name.width, BUTTON);
        let rest = offers.place(picture, item, buttons, row, (row.width * 0.55).min(row.width - 56.0));
        self.reserve(row.split_left(rest.width, 0.0).1);
    }

    fn place_buttons(&self, picture: &mut Picture, input: &Input<'_>, client: &Client<'_>, wait: Option<&Wait>) {
        if self.buttons.width == 0.0 {
            return;
        }

        // A countdown that has no line of its own has its Skip button at the left end of the row.
        let row = Area { x: self.buttons.x - 4.0, width: self.buttons.width + 4.0, ..self.buttons };
        let skip = wait.and_then(|wait| wait.with_countdown(|it| it.skip(input, tr!("Skip"))));
        let skip = skip.filter(|skip| skip.natural_width() + 60.0 <= row.width);
        let keep = skip.as_ref().map_or(0.0, |skip| skip.natural_width() + 4.0);
        picture.controls.extend(skip.map(|skip| skip.at(Area { width: keep - 4.0, ..self.buttons })));

        let mut buttons = client.buttons.to_vec();
        buttons.retain(|verbs| verbs.iter().any(|verb| is_listed(input.subject, *verb)));
        client.offers.place(picture, (&client.id, client.name), &buttons, row, keep);
    }

    fn heading(&self, client: &Client<'_>, status: &Status) -> Vec<Part> {
        // A crashed client has an icon before its name.
        let has_crashed = client.has_ended && client.status.tone == Tone::Bad;
        let mut icon =
            has_crashed.then(|| Part::icon(Icon::Bolt, self.name.at(0.0, 0.5).offset(5.0, 0.0), 13.0, Tone::Bad));
        let mut room = self.name.split_left(if has_crashed { 14.0 } else { 0.0 }, 0.0).1;
        let size =
            if self.area.height >= 60.0 && self.area.width >= 200.0 { font_size::LARGE } else { font_size::BODY };
        let tone = if has_crashed { Tone::Bad } else { client.tone };

        // A label such as "Consumer A" is shortened to the client's name at its end, instead of being cut.
        let last_word = client.name.rsplit(' ').next().unwrap_or_default();
        let is_own_name = client.id.split_once(':').is_some_and(|(_, own)| own == last_word);
        let name =
            if is_own_name && Font::bold(size).width(client.name) > room.width { last_word } else { client.name };
        let mut title = Font::bold(size).text(room.at(0.0, 0.5), name).tone(tone);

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
        let mut suffixes = client.suffix.iter().flat_map(|suffix| [format!(" · {suffix}"), format!(" {suffix}")]);
        if let Some(suffix) = suffixes.find(|it| title.width() + Font::SMALL.width(it) <= room.width) {
            title = title.then(suffix).size(font_size::SMALL).dim();
        }
        [title.fit(room.width).into(), state.tone(status.tone).into()].into_iter().chain(icon).collect()
    }
}

/// Keeps the place of a client that starts later. In the overview, the outline says whose place it is.
pub fn reserved(model: &Model<'_>, id: &str, name: &str, area: Area, tone: Tone) -> Item {
    let item = logs::reserved(id, area, tone, model.input.shows_future);
    if !model.layers.whole_system || !model.input.shows_future {
        return item;
    }
    let name = model.input.subject.label(name);
    let wordings = [tr!("{name} starts later"), name.to_owned()];
    item.with(Font::SMALL.centered(area.inset(6.0, 0.0), &wordings).dim()).label(&wordings[0])
}

/// Draws the notes on folded clients. `client` describes the one at a place in the model, as [`rest`] needs it.
/// `state` gives the wordings of what the clients at some places are doing.
pub fn draw_folded<'a>(
    picture: &mut Picture,
    model: &Model<'_>,
    noun: Noun,
    notes: &[Folded],
    client: &dyn Fn(usize) -> (&'a str, Tone, bool),
    state: &dyn Fn(&[usize]) -> Vec<String>,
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
            Some(place) if model.layers.whole_system => {
                let group = if matches!(noun, Noun::Consumer) { collapsed_group(model, note) } else { None };
                unfolding(item, note, group.unwrap_or(client(*place).0), &state(&note.places))
            }
            _ => item,
        });
    }
}

/// Returns the group whose members a note replaces all of, unless it is the focus already. A click asks for that group,
/// because a focus on one member would keep that member's card in place of those that matter later.
fn collapsed_group<'a>(model: &Model<'a>, note: &Folded) -> Option<&'a str> {
    let first = &model.consumers[*note.places.first()?];
    let members = (0..model.consumers.len()).filter(|place| model.consumers[*place].reader == first.reader);
    first.group.filter(|group| members.eq(note.places.iter().copied()) && !model.is_focused(group))
}

/// Makes a note bring a client into sight. It says what the clients are doing if there is room. A short one says that
/// it shows more, because "+2" would look like a button that adds two.
fn unfolding(mut item: Item, note: &Folded, client: &str, states: &[String]) -> Item {
    let (Some(omission), [_, caption]) = (item.omissions.first(), &mut item.parts[..]) else { return item };
    let link = trn!(count = omission.count, "Show {count} more", "Show {count} more");
    let wordings = [states, &[link]].concat();
    if note.group_count == 0
        && let Some(words) = Font::SMALL.whole(note.area.center(), &wordings, note.area.width - 4.0)
    {
        *caption = words.middle().tone(Tone::Accent).into();
    }
    item.on_click(Action::View(ViewChange::Focus(client.to_owned())))
}

/// The card for the clients without one: each has a name, a tone and whether it has started.
pub fn rest(noun: Noun, area: Area, hidden: Vec<(&str, Tone, bool)>, group_count: usize) -> Item {
    let count = hidden.iter().filter(|(_, _, has_started)| *has_started).count();
    let label = shapes::more(count, noun.id());
    let brief = format!("+{}", noun.count(count));
    let longest = match group_count {
        0 => label.clone(),
        groups => {
            let count = format!("+{}", trn!(groups, "{groups} group", "{groups} groups"));
            tr!("{first}, {second}", first = count, second = brief)
        }
    };
    let wordings = [longest, brief, trn!(more = count, "{more} more", "{more} more"), format!("+{count}")];
    let mut item = Item::new(format!("more-{}s", noun.id())).omitting(count as u64, noun.id());
    if count > 0 && group_count > 0 {
        item = item.omitting(group_count as u64, "group");
    }
    item.names = hidden.iter().map(|(name, tone, _)| (format!("{}:{name}", noun.id()), *tone)).collect();
    match count {
        0 => item.with(Part::rect(area, 10.0)),
        _ => {
            item.with(marks::lane(area)).with(Font::SMALL.centered(area.inset(3.0, 0.0), &wordings).dim()).label(label)
        }
    }
}
