//! Shares the room among the bands of one layout.

use ordering::Order;
use picture::{Area, Size};

use super::bands::Band;
use super::block::Density;
use super::crowd::{Crowd, Request, Stand};
use super::style::{Legibility, Logs, Style};
use super::topics::{self, Column, LanePlace, Stack};
use super::{Plan, brokers};
use crate::World;

const MARGIN: f32 = 6.0;
/// The gap above the brokers and the footer.
const SECTION_GAP: f32 = 8.0;
/// The room on a producer's wire for a waiting record and its hash dial.
pub const DIAL_ROOM: f32 = 76.0;
/// The hash dials are left out if the topics would be narrower than this.
const TOPIC_WIDTH_WITH_DIALS: f32 = 380.0;
/// A tag that is wider than this stands above its lane, unless it takes only a small share of the picture's width. That
/// share is larger if the picture is short of height.
const TAG_BESIDE_MAX: f32 = 56.0;
const TAG_SHARES_MAX: [f32; 2] = [0.15, 0.25];
/// A picture grows for so many lanes, even if they stay empty.
const LANES_ALWAYS_WANTED: usize = 8;
/// A picture with short logs keeps this many free places in its longest one, and at least this width.
const FREE_PLACES: u64 = 2;
const NARROWED_WIDTH_MIN: f32 = 1_000.0;
/// A layout that does not fit at all counts as so many folded things.
const OVERFLOW: usize = 1_000_000;
/// Each density of the clients above and below the topics, with the lowest tiles that it is worth.
const DENSITIES: [(Density, f32); 4] =
    [(Density::Roomy, 44.0), (Density::Compact, 26.0), (Density::Tight, 0.0), (Density::Bare, 0.0)];

/// How things are folded if that is not enough: the density, and whether the footer and the brokers stay.
const FOLDINGS: [(Density, bool, bool); 5] = [
    (Density::Tight, true, true),
    (Density::Bare, true, true),
    (Density::Bare, false, true),
    (Density::Least, false, true),
    (Density::Least, false, false),
];

/// A layout with its sizes chosen, but without places.
#[derive(Clone)]
pub struct Draft<'a> {
    world: &'a World,
    size: Size,
    /// The width that it leaves free on each side, besides the margin.
    inset: f32,
    bands: Vec<Band>,
    /// For each band, its strip, or its columns of clients.
    crowds: Vec<Vec<Crowd<'a>>>,
    /// The gap between two bands, in which the wires run.
    gap: f32,
    has_dials: bool,
    style: Style,
    /// The lanes that may be drawn, the most important first, and those that are.
    ranked: Vec<LanePlace>,
    shown: Vec<LanePlace>,
    /// The heights of the brokers and the footer, with their gaps.
    brokers: f32,
    footer: f32,
}

impl<'a> Draft<'a> {
    pub fn new(world: &'a World, size: Size, bands: Vec<Band>) -> Draft<'a> {
        Draft::inset(world, size, bands, 0.0)
    }

    /// Shortens lanes that would stay mostly empty, and centers the picture. Everything else keeps its size.
    pub fn without_spare_width(self) -> Draft<'a> {
        let inset = self.spare_width().min(self.size.width - NARROWED_WIDTH_MIN) / 2.0;
        if !self.world.is_final || self.world.tiles.scale.is_some() || inset < SECTION_GAP {
            return self;
        }
        let narrowed = Draft::inset(self.world, self.size, self.bands.clone(), inset.floor());
        let is_as_good = narrowed.cost() <= self.cost() && narrowed.style.tile == self.style.tile;
        if is_as_good && narrowed.height() <= self.height() { narrowed } else { self }
    }

    /// The width of the places that no log will ever use.
    fn spare_width(&self) -> f32 {
        let lanes = self.world.topics.iter().flat_map(|topic| &topic.lanes);
        let longest = lanes.map(|lane| lane.content.final_end).max().unwrap_or(0);
        let needed = (longest + FREE_PLACES) as f32 * (self.style.tile.width + SECTION_GAP);
        topics::track_width(self.world, self.style, self.topic_width()) - needed
    }

    fn inset(world: &'a World, size: Size, bands: Vec<Band>, inset: f32) -> Draft<'a> {
        let with_gap = |height: f32| if height > 0.0 { height + SECTION_GAP } else { 0.0 };
        let mut draft = Draft {
            world,
            size,
            inset,
            bands,
            crowds: Vec::new(),
            gap: 0.0,
            has_dials: false,
            style: Style::default(),
            ranked: ranked_lanes(world),
            shown: Vec::new(),
            brokers: 0.0,
            footer: 0.0,
        };
        let tag = topics::widest_tag(world, parts::tag::HEIGHT);
        let [roomy_ladder, ladder] =
            TAG_SHARES_MAX.map(|share| Style::ladder(world.tiles, tag > TAG_BESIDE_MAX.max(share * size.width)));

        // The clients and the brokers become denser until all lanes fit.
        for (density, tile_min) in DENSITIES {
            draft.brokers = with_gap(brokers::height(world, draft.page().width, density));
            draft.footer = with_gap(if density <= Density::Compact { world.footer } else { world.low_footer });
            draft.place_clients(density, f32::MAX);
            draft.shown.clone_from(&draft.ranked);
            let fitting = draft.fitting(if density <= Density::Compact { &roomy_ladder } else { &ladder });
            if fitting.iter().any(|style| style.tile.height >= tile_min) && draft.choose_style(&fitting) {
                return draft;
            }
        }

        // Replicas have to be seen together, so the last strip of clients gives up its buttons for them.
        if world.is_replicated && draft.bands.len() == 2 {
            draft.place_clients(Density::Least, f32::MAX);
            let fitting = draft.fitting(&ladder);
            if draft.choose_style(&fitting) {
                return draft;
            }
        }

        // A footer that nothing depends on gives way before any lane or client does.
        if !world.needs_footer && std::mem::take(&mut draft.footer) > 0.0 {
            for density in [Density::Tight, Density::Bare] {
                draft.place_clients(density, f32::MAX);
                let fitting = draft.fitting(&ladder);
                if draft.choose_style(&fitting) {
                    return draft;
                }
            }
        }

        // Groups give up their frames to keep all members in sight, unless a frame has a button.
        let has_additions = world.groups.iter().any(|group| group.addition.is_some());
        if !has_additions && draft.fold(Density::Bare, &ladder) && draft.hidden_clients() == 0 {
            let bare = draft.clone();
            let is_tight_enough = draft.fold(Density::Tight, &ladder) && draft.hidden_clients() == 0;
            return if is_tight_enough { draft } else { bare };
        }
        for (density, keeps_footer, keeps_brokers) in FOLDINGS {
            draft.footer = if keeps_footer { draft.footer } else { 0.0 };
            draft.brokers = if keeps_brokers { draft.brokers } else { 0.0 };
            if draft.fold(density, &ladder) {
                break;
            }
        }
        draft
    }

    fn page(&self) -> Area {
        self.size.area().inset(self.inset + if self.size.is_narrow() { 9.0 } else { 16.0 }, MARGIN)
    }

    /// The height for the bands.
    fn room(&self) -> f32 {
        self.page().height - self.brokers - self.footer
    }

    /// Gives the strips up to half of the room, and the lanes what remains. Returns whether a lane fits.
    fn fold(&mut self, density: Density, ladder: &[Style]) -> bool {
        let lowest = &ladder[ladder.len() - 1..];
        self.shown.clone_from(&self.ranked);
        self.style = lowest[0];
        let lanes: f32 = self.bands.iter().map(|band| self.topics_height(band, 0.0)).sum();
        self.place_clients(density, self.room() - lanes.min(self.room() * 0.55));
        while self.fitting(lowest).is_empty() {
            if self.shown.len() <= 1 {
                self.choose_style(lowest);
                return false;
            }
            self.shown.pop();
        }
        self.refill(lowest);
        let fitting = self.fitting(ladder);
        self.choose_style(&fitting)
    }

    /// Takes back the folded lanes that fit after all, because they are in a column beside the one that was too high.
    fn refill(&mut self, lowest: &[Style]) {
        if !self.bands.iter().any(|band| matches!(band, Band::Topics { columns, .. } if columns.len() > 1)) {
            return;
        }
        for index in self.shown.len()..self.ranked.len() {
            self.shown.push(self.ranked[index]);
            if self.fitting(lowest).is_empty() {
                self.shown.pop();
            }
        }
    }

    /// Lays out all clients. The strips and their gaps take at most `limit` together.
    fn place_clients(&mut self, density: Density, limit: f32) {
        let world = self.world;
        let width = self.page().width;
        self.gap = match density {
            Density::Roomy => 36.0,
            Density::Compact => 22.0,
            Density::Tight => 16.0,
            Density::Bare | Density::Least => 14.0,
        };
        let strip_count = self.bands.iter().filter(|band| matches!(band, Band::Clients(_))).count();
        let mut left = limit - self.gap * (self.bands.len() - 1) as f32;
        let mut crowds = vec![Vec::new(); self.bands.len()];
        let mut strips = 0.0;

        // Producers come first and need least, so what they leave goes to the consumers.
        let places = self.bands.iter().enumerate().filter_map(|(index, band)| match band {
            Band::Clients(groups) => Some((index, groups)),
            Band::Topics { .. } => None,
        });
        for (done, (index, groups)) in places.enumerate() {
            let share = left / (strip_count - done) as f32;
            let strip = Request { world, groups, stand: Stand::Strip, density, width }.fold_to(share);
            left -= strip.area.height;
            strips += strip.area.height + self.gap;
            crowds[index].push(strip);
        }

        // Only one band has clients beside its topics, and they can be as high as it.
        for (index, band) in self.bands.iter().enumerate() {
            let Band::Topics { columns, beside } = band else { continue };
            let share = match columns.len() {
                _ if world.groups.iter().any(|group| group.is_subject) => 0.43,
                1 => 0.25,
                _ => 0.15,
            };
            let width = (width * share).max(140.0);
            let column = |(place, groups): (usize, &Vec<usize>)| {
                let stand = match place {
                    0 => Stand::First,
                    _ if place < columns.len() => Stand::Between,
                    _ => Stand::Last,
                };
                fit_column(Request { world, groups, stand, density: Density::Roomy, width }, self.room() - strips)
            };
            crowds[index].extend(beside.iter().enumerate().map(column));
        }
        self.crowds = crowds;

        let writers = self
            .crowds
            .first()
            .and_then(|crowds| crowds.first())
            .filter(|_| matches!(self.bands[0], Band::Topics { .. }));
        self.has_dials = writers.is_some_and(|crowd| crowd.clients.iter().any(|placed| placed.client.dial.is_some()));
        self.has_dials &= self.topic_width() >= TOPIC_WIDTH_WITH_DIALS;
    }

    /// The gaps before and after a column of clients that stands at a place in its band.
    fn gaps_around(&self, place: usize, count: usize) -> (f32, f32) {
        let width = self.size.width / count as f32;
        let before = if place == 0 { 0.0 } else { (width * 0.045).clamp(28.0, 70.0) };
        let dial = match place {
            0 if self.has_dials => DIAL_ROOM,
            0 if self.world.has_rejections => DIAL_ROOM * 0.6,
            _ => 0.0,
        };
        let after = if place == count { 0.0 } else { (width * 0.06).clamp(36.0, 96.0) + dial };
        (before, after)
    }

    /// The width of the columns of topics in a band.
    fn width_in(&self, band: usize) -> Option<f32> {
        let Band::Topics { columns, .. } = &self.bands[band] else { return None };
        let taken = |(place, crowd): (usize, &Crowd<'_>)| {
            let (before, after) = self.gaps_around(place, columns.len());
            let is_between = place > 0 && place < columns.len();
            match crowd.is_empty() {
                true if is_between => 2.0 * SECTION_GAP,
                true => 0.0,
                false => before + crowd.area.width + after,
            }
        };
        let clients: f32 = self.crowds[band].iter().enumerate().map(taken).sum();
        Some((self.page().width - clients) / columns.len() as f32)
    }

    fn topic_width(&self) -> f32 {
        (0..self.bands.len()).filter_map(|band| self.width_in(band)).fold(self.size.width, f32::min)
    }

    fn column<'b>(&'b self, topics: &'b [usize]) -> Column<'a, 'b> {
        Column { world: self.world, topics, shown: &self.shown, style: self.style }
    }

    fn topics_height(&self, band: &Band, air: f32) -> f32 {
        let Band::Topics { columns, .. } = band else { return 0.0 };
        columns.iter().map(|topics| self.column(topics).height(air)).fold(0.0, f32::max)
    }

    fn band_height(&self, band: usize, air: f32) -> f32 {
        let crowds = self.crowds[band].iter().map(|crowd| crowd.area.height);
        crowds.fold(self.topics_height(&self.bands[band], air), f32::max)
    }

    fn bands_height(&self, air: f32) -> f32 {
        (0..self.bands.len()).map(|band| self.band_height(band, air) + self.gap).sum::<f32>() - self.gap
    }

    /// Those of some styles that are low enough.
    fn fitting(&mut self, ladder: &[Style]) -> Vec<Style> {
        let mut fitting = ladder.to_vec();
        fitting.retain(|style| {
            self.style = *style;
            self.bands_height(0.0) <= self.room() + 0.5
        });
        fitting
    }

    /// Takes the best of some styles that are low enough, and returns whether there is one.
    fn choose_style(&mut self, fitting: &[Style]) -> bool {
        let chosen = self.with_logs(|logs| logs.choose(fitting));
        self.style = chosen.unwrap_or(self.style);
        chosen.is_some()
    }

    fn with_logs<T>(&self, judge: impl FnOnce(&Logs<'_>) -> T) -> T {
        let width = self.topic_width();
        let lanes = self.shown.iter().map(|(topic, index)| &self.world.topics[*topic].lanes[*index]);
        let track = |style: Style| topics::track_width(self.world, style, width);
        judge(&Logs { tiles: self.world.tiles, lanes: lanes.collect(), track: &track })
    }

    /// The height that it uses.
    pub fn height(&self) -> f32 {
        self.bands_height(0.0) + self.brokers + self.footer + 2.0 * MARGIN
    }

    fn hidden_clients(&self) -> usize {
        let hidden = self.crowds.iter().flatten().flat_map(|crowd| &crowd.hidden);
        hidden.filter(|(group, member)| self.world.groups[*group].members[*member].rank.is_some()).count()
    }

    /// How many things that could be drawn are not.
    pub fn losses(&self) -> usize {
        let is_missed = |(topic, index): &LanePlace| {
            let is_empty = self.world.topics[*topic].lanes[*index].content.final_end == 0;
            !(is_empty && self.world.spares_empty_lanes && self.ranked.len() > LANES_ALWAYS_WANTED)
        };
        let lanes = self.ranked.iter().filter(|key| !self.shown.contains(key) && is_missed(key));
        let sections =
            usize::from(self.footer < self.world.footer) + usize::from(self.brokers == 0.0) * self.world.brokers.len();
        let overflow = if self.height() > self.size.height + 1.0 { OVERFLOW } else { 0 };
        lanes.count() + self.hidden_clients() + sections + overflow
    }

    /// What to compare layouts by. Less is better.
    pub fn cost(&self) -> (usize, Legibility) {
        (self.losses(), self.with_logs(|logs| logs.legibility(self.style)))
    }

    /// Places the bands. Spare height goes between the lanes, then between the bands, and then around them.
    pub fn into_plan(mut self) -> Plan<'a> {
        let page = self.page();
        let air_max = (self.style.above() + 6.0).min(self.style.tile.height * 0.5) as u8;
        let mut airs = (1..=air_max).rev().map(f32::from);
        let air = airs.find(|air| self.bands_height(*air) <= self.room()).unwrap_or(0.0);
        let spare = (self.room() - self.bands_height(air)).max(0.0);
        let growth = (spare / (self.bands.len() + 1) as f32).min(24.0);
        let around = spare - growth * (self.bands.len() - 1) as f32;

        let mut stack = Stack::default();
        let mut top = page.y + around / 2.0;
        let mut footer_bottom = None;
        for band in 0..self.bands.len() {
            let area = Area { y: top, height: self.band_height(band, air), ..page };
            self.place_band(band, area, air, &mut stack);
            top = area.bottom() + self.gap + growth;

            // The footer of replicas names an offset, so no client comes between it and them.
            if self.world.is_replicated
                && matches!(self.bands[band], Band::Topics { .. })
                && band + 1 < self.bands.len()
            {
                footer_bottom = Some(area.bottom() + self.footer);
                top += self.footer;
            }
        }

        // The brokers stand at the bottom. So does the footer, unless it belongs to the lanes.
        let clients_bottom = self.crowds.iter().flatten().map(|crowd| crowd.area.bottom()).fold(0.0, f32::max);
        let free = (page.y + self.room() - clients_bottom).clamp(0.0, around / 2.0);
        let footer_rise = if self.world.needs_footer { free } else { 0.0 };
        let section = |bottom: f32, height: f32| {
            (height > 0.0).then_some(Area { y: bottom - height + SECTION_GAP, height: height - SECTION_GAP, ..page })
        };
        Plan {
            world: self.world,
            size: self.size,
            style: self.style,
            stack,
            has_dials: self.has_dials,
            is_whole: self.losses() == 0,
            brokers: section(page.bottom(), self.brokers),
            footer: section(footer_bottom.unwrap_or(page.bottom() - self.brokers - footer_rise), self.footer),
            crowds: self.crowds.into_iter().flatten().collect(),
        }
    }

    fn place_band(&mut self, band: usize, area: Area, air: f32, stack: &mut Stack<'a>) {
        let (Band::Topics { columns, .. }, Some(width)) = (self.bands[band].clone(), self.width_in(band)) else {
            return self.crowds[band][0].shift(area.x, area.y);
        };

        // Place the topics first, so that the clients can be level with their lanes.
        let first_topic = stack.topics.len();
        let mut lefts = Vec::new();
        let mut left = area.x;
        for (place, crowd) in self.crowds[band].iter().enumerate() {
            let (before, after) = self.gaps_around(place, columns.len());
            lefts.push(left + before);
            if !crowd.is_empty() {
                left += before + crowd.area.width + after;
            } else if place > 0 {
                left += 2.0 * SECTION_GAP;
            }
            let Some(topics) = columns.get(place) else { continue };
            let column = self.column(topics);
            let drop = if columns.len() > 1 { 0.0 } else { (area.height - column.height(air)) / 2.0 };
            column.place(Area::new(left, area.y + drop, width, area.height), air, stack);
            left += width;
        }

        let lanes = stack.topics[first_topic..].iter().map(|topic| topic.lanes).reduce(Area::union).unwrap_or(area);
        let lowest = if self.bands.len() == 1 { self.page().y + self.room() } else { area.bottom() };
        let highest = if self.bands.len() == 1 { self.page().y } else { area.y };
        let frames = stack.topics[first_topic..].iter().map(|topic| topic.frame).reduce(Area::union).unwrap_or(area);
        for (crowd, left) in self.crowds[band].iter_mut().zip(lefts) {
            // The subject of a picture stands beside the topics as their equal.
            let is_subject = crowd.frames.iter().any(|frame| self.world.groups[frame.group].is_subject);
            if is_subject {
                crowd.stretch(frames.height);
            }
            let middle = if is_subject { frames } else { lanes }.center().y;
            let top = (middle - crowd.middle()).min(lowest - crowd.area.height).max(highest);
            crowd.shift(left, top);
        }
    }
}

/// The lanes that may be drawn, the most important first.
fn ranked_lanes(world: &World) -> Vec<LanePlace> {
    let mut ranked = Vec::new();
    for (place, topic) in world.topics.iter().enumerate() {
        ranked.extend(topic.lanes.iter().enumerate().filter_map(|(index, lane)| Some((lane.rank?, (place, index)))));
    }
    ranked.order_by_key(|(rank, _)| *rank);
    ranked.into_iter().map(|(_, key)| key).collect()
}

/// A column of clients at the first density at which it fits a height. At the last, it folds.
fn fit_column<'a>(request: Request<'a, '_>, height: f32) -> Crowd<'a> {
    if request.groups.is_empty() {
        return Crowd::default();
    }
    let all = request.ranked();
    let whole = |density| Some(Request { density, ..request }.place(&all)).filter(|crowd| crowd.area.height <= height);
    let folded =
        |density| Some(Request { density, ..request }.fold_to(height)).filter(|crowd| crowd.area.height <= height);
    let has_frames = request.groups.iter().any(|group| request.world.groups[*group].frame.is_some());
    [Density::Roomy, Density::Compact, Density::Tight]
        .into_iter()
        .find_map(whole)
        .or_else(|| if has_frames { folded(Density::Tight) } else { None })
        .or_else(|| folded(Density::Bare))
        .unwrap_or_else(|| Request { density: Density::Least, ..request }.fold_to(height))
}
