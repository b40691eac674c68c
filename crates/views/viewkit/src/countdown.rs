//! A countdown on a waiting client or broker: a ring, the time that is left, and "Skip ahead".

use engine::snapshot::{Timer, TimerKind};
use engine::{Duration, Time};
use messages::tr;
use picture::Segment;
use picture::{Action, Area, ButtonStyle, ButtonVariant, Control, ControlKind, Item, Part, Picture, Point, Tone};

use crate::{Font, Input, Press, gap};

/// A shorter wait is over before a button could be pressed.
const SKIP_MIN: u64 = 10_000;

/// Its name for captions is `countdown`.
#[derive(Clone, Copy, Debug)]
pub struct Countdown<'a> {
    /// Unique among the picture's countdowns, such as `session:B`.
    pub id: &'a str,
    /// What will happen, longest wording first, such as "B's session expires". It is followed by "in 31 s".
    pub what: &'a [&'a str],
    pub since: Time,
    pub until: Time,
}

/// A timer of the engine, with the words for its countdown.
#[derive(Clone, Debug, PartialEq)]
pub struct Wait {
    pub kind: TimerKind,
    /// Such as `session:B`. Lessons use it to name the "Skip ahead" button.
    pub id: String,
    /// What will happen, longest wording first.
    pub what: Vec<String>,
    pub since: Time,
    pub until: Time,
}

impl Wait {
    /// For a countdown that is drawn on the timer's owner.
    pub fn on_owner(timer: &Timer, id: String) -> Wait {
        let what = explain::countdown::on_owner(timer.kind).into_iter().map(str::to_owned).collect();
        Wait { kind: timer.kind, id, what, since: timer.since, until: timer.until }
    }

    /// For a countdown that stands apart from its owner, and so names it.
    pub fn naming(timer: &Timer, id: String, owner: &str) -> Wait {
        let what = explain::countdown::naming(timer.kind, owner).into();
        Wait { kind: timer.kind, id, what, since: timer.since, until: timer.until }
    }

    /// Calls `read` with its countdown.
    pub fn with_countdown<T>(&self, read: impl FnOnce(&Countdown<'_>) -> T) -> T {
        let what = Vec::from_iter(self.what.iter().map(String::as_str));
        read(&Countdown { id: &self.id, what: &what, since: self.since, until: self.until })
    }

    /// See [`Countdown::on_owner`].
    pub fn described(&self, input: &Input<'_>) -> world::Wait {
        self.with_countdown(|countdown| countdown.on_owner(input))
    }

    /// See [`Countdown::attach`].
    pub fn attach(&self, input: &Input<'_>, client: &mut world::Client) {
        self.with_countdown(|countdown| countdown.attach(input, client));
    }

    /// See [`Countdown::draw`].
    pub fn draw(&self, picture: &mut Picture, input: &Input<'_>, area: Area) {
        self.with_countdown(|countdown| countdown.draw(picture, input, area));
    }
}

impl Countdown<'_> {
    /// Draws it from the left of an area of at least 110 x 22 px. From a height of 42 px it takes two lines. Nothing is
    /// drawn while a prediction is open.
    pub fn draw(&self, picture: &mut Picture, input: &Input<'_>, area: Area) {
        if !input.shows_future {
            return;
        }
        let is_stacked = area.height >= 42.0;
        let (ring, rest) = area.split_left(if is_stacked { 32.0 } else { 18.0 }, gap::MEDIUM);
        let fits = |skip: &Control| (is_stacked || rest.width >= 230.0) && skip.natural_width() <= rest.width;
        let skip = self.skip(input, tr!("Skip ahead")).filter(fits).or_else(|| self.skip(input, tr!("Skip")));
        let width = skip.as_ref().map_or(0.0, Control::natural_width);
        let (button, line) = if is_stacked && skip.is_some() {
            Area::around(rest.center(), rest.width, 42.0).split_bottom(24.0, 0.0)
        } else {
            Area::around(rest.center(), rest.width, rest.height.min(26.0)).split_right(width, gap::TIGHT)
        };
        if width <= rest.width
            && let Some(skip) = skip
        {
            picture.controls.push(skip.at(Area { width, ..button }));
        }
        picture.add(self.item(input.now, ring, line));
    }

    /// As the countdown on its owner.
    pub fn on_owner(&self, input: &Input<'_>) -> world::Wait {
        let wordings = self.wordings(input.now);
        let item = Item::new(format!("countdown:{}", self.id)).named("countdown", Tone::Warn).label(&wordings[0]);
        world::Wait { item, left: self.share_left(input.now), wordings, skip: self.skip(input, tr!("Skip")) }
    }

    /// Gives it to a client, whose menu can skip ahead too, because the button may find no room.
    pub fn attach(&self, input: &Input<'_>, client: &mut world::Client) {
        client.wait = Some(self.on_owner(input));
        if input.subject.may_adjust("commands") && input.now < self.until {
            let entry = Segment::new(tr!("Skip ahead"), Action::Skip(self.until.0));
            client.item.menu.push(entry.named(Press::SKIP.with(self.id)));
        }
    }

    /// The ring and the words, without a button.
    pub(crate) fn item(&self, now: Time, ring: Area, line: Area) -> Item {
        let wordings = self.wordings(now);
        let item = Item::new(format!("countdown:{}", self.id))
            .with_all(self.ring(now, ring.center(), ring.width / 2.0 - 2.0))
            .with(Font::SMALL_BOLD.left(line, &wordings).tone(Tone::Warn));
        item.named("countdown", Tone::Warn).label(&wordings[0]).counting()
    }

    /// Its texts, longest first. The last is only the time.
    pub fn wordings(&self, now: Time) -> Vec<String> {
        // An expired timer stays until its effect arrives, such as the response to a metadata request.
        if now >= self.until {
            // Translators: A countdown that has run out. The event is the same as in "{event} in {time}".
            return self.what.iter().map(|event| tr!("{event} now")).chain([tr!("Now").to_owned()]).collect();
        }
        let left = self.time_left(now);
        // Translators: A countdown. The event is a sentence such as "B's session expires", and the time is "31 s".
        let with_time = |event| tr!("{event} in {time}", time = left);
        self.what.iter().map(with_time).chain([left.clone()]).collect()
    }

    /// "31 s", rounded up to whole seconds.
    pub fn time_left(&self, now: Time) -> String {
        let left = self.until.0.saturating_sub(now.0);
        let is_long = self.until.since(self.since) >= Duration::from_secs(2);
        let Duration(step) = if is_long { Duration::from_secs(1) } else { Duration::from_millis(1) };
        messages::short_duration(left.div_ceil(step) * step)
    }

    /// The share of the wait that remains.
    pub fn share_left(&self, now: Time) -> f32 {
        let whole = self.until.0.saturating_sub(self.since.0).max(1);
        (self.until.0.saturating_sub(now.0) as f32 / whole as f32).min(1.0)
    }

    /// A ring that empties as time passes.
    pub fn ring(&self, now: Time, center: Point, radius: f32) -> [Part; 2] {
        parts::client::ring(center, radius, self.share_left(now))
    }

    /// The button that goes to its end, where the user may act.
    pub fn skip(&self, input: &Input<'_>, text: &str) -> Option<Control> {
        let kind = ControlKind::Button(Action::Skip(self.until.0), ButtonStyle::text(text, ButtonVariant::Link));
        let what = self.what.first()?;
        let name = Press::SKIP.with(self.id);
        (input.subject.may_adjust("commands") && input.now.0 + SKIP_MIN <= self.until.0).then(|| {
            Control::new(format!("skip:{}", self.id), tr!("Skip ahead: {event}", event = what), kind).named(name)
        })
    }
}
