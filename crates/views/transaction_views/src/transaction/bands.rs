//! Aligns the records of each transaction across its partitions, with its markers in one column, and draws a band
//! behind them. Transactions that interleave have no bands.

use std::ops::Range;
use std::rc::Rc;

use analysis::transactions::{self, fate, marker_in};
use engine::snapshot::{Fate, LogRecord};
use engine::transaction::MarkerKind;
use messages::tr;
use ordering::Order;
use parts::frame::Frame;
use parts::row::{self, Columns};
use picture::{Area, Font, Item, Picture, Tone};
use viewkit::logs::Log;
use world::{BAND_TITLE, Lane, Plan, World};

use super::model::{Model, partition};

/// The most offsets of one log that get a column, before its end and after it.
const OFFSETS_MAX: u64 = 40;

/// One transaction.
pub struct Band {
    id: String,
    producer_id: u64,
    /// The producer of its first record.
    producer: Option<Rc<str>>,
    /// Those that it has by now.
    columns: Range<usize>,
    marker_column: Option<usize>,
    /// The kind of its markers, once the first one is written.
    ending: Option<MarkerKind>,
    /// Whether a partition still lacks its marker.
    is_open: bool,
}

/// One offset of a lane. It has no entry if its record was compacted.
struct Slot<'a> {
    lane: usize,
    entry: Option<&'a LogRecord>,
    micros: u64,
    is_future: bool,
}

/// The first offset of a log that gets a column, and the slots from there on, as far as the look-ahead knows them.
fn slots<'a>(model: &Model<'a>, index: usize, lane: &Lane, log: &Log<'a>) -> (u64, Vec<Slot<'a>>) {
    let is_listed = transactions::Log::new(model.flow.run.scenario, model.flow.run.snapshot, partition(log)).lists_all;
    let listed = if is_listed { log.start } else { log.records.first().map_or(log.end, |entry| entry.offset) };
    let first = listed.max(lane.content.first).max(log.end.saturating_sub(OFFSETS_MAX)).min(log.end);

    let last = model.last(log).records();
    let find = |records: &'a [LogRecord], offset: u64| {
        records.binary_search_by_key(&offset, |entry| entry.offset).ok().map(|place| &records[place])
    };
    let present = (first..log.end).map(|offset| (find(log.records, offset), false));
    let future = (log.end..log.end + OFFSETS_MAX).map_while(|offset| Some((Some(find(last, offset)?), true)));
    let mut micros = 0;
    let slot = |(entry, is_future): (Option<&'a LogRecord>, bool)| {
        micros = entry.map_or(0, |entry| entry.appended.time.0).max(micros);
        Slot { lane: index, entry, micros, is_future }
    };
    (first, present.chain(future).map(slot).collect())
}

/// Hands out columns in the order in which the offsets were written.
#[derive(Default)]
struct Grid {
    /// For each lane, the column of each of its slots.
    places: Vec<Vec<usize>>,
    /// No later slot stands before this column.
    floor: usize,
    is_narrow: Vec<bool>,
    bands: Vec<Band>,
}

impl Grid {
    /// Returns `None` if the slot lies inside another producer's transaction.
    fn place(&mut self, slot: &Slot<'_>, name: &str) -> Option<()> {
        let count = self.is_narrow.len();
        let origin = slot.entry.and_then(|entry| entry.origin).filter(|origin| origin.is_transactional);
        let marker = slot.entry.and_then(marker_in);
        let latest = self.bands.last().map(|band| (band.producer_id, band.marker_column.is_some()));
        match (origin, latest) {
            (Some(origin), Some((id, has_ended))) if origin.producer_id == id && (marker.is_some() || !has_ended) => {}
            (_, Some((_, false))) if slot.entry.is_some() => return None,
            (Some(origin), _) => {
                let entry = slot.entry?;
                self.floor = count;
                self.bands.push(Band {
                    id: format!("span:{name}@{}", entry.offset),
                    producer_id: origin.producer_id,
                    producer: marker.is_none().then(|| entry.record.producer.clone()),
                    columns: count..count,
                    marker_column: None,
                    ending: None,
                    is_open: false,
                });
            }
            (None, _) => {}
        }

        let mut column = self.places[slot.lane].last().map_or(0, |last| last + 1).max(self.floor);
        if let Some(band) = self.bands.last_mut().filter(|_| origin.is_some()) {
            if marker.is_some() {
                let own = self.places[slot.lane].last().map_or(0, |last| last + 1);
                column = own.max(*band.marker_column.get_or_insert(count));
                self.floor = column + 1;
            }
            if !slot.is_future {
                band.columns.end = band.columns.end.max(column + 1);
                band.ending = band.ending.or(marker);
                band.is_open |= slot.entry.and_then(fate) == Some(Fate::Open);
            }
        }
        self.is_narrow.resize(count.max(column + 1), true);
        self.is_narrow[column] &= marker.is_some();
        self.places[slot.lane].push(column);
        Some(())
    }
}

/// Gives the lanes of the first topic their columns. Returns the transactions, including those that are still to come.
pub fn align(model: &Model<'_>, world: &mut World) -> Vec<Band> {
    if model.ids.is_empty() || model.flow.moved.has_any() {
        return Vec::new();
    }
    let topic = &mut world.topics[0];
    let mut lanes = Vec::from_iter(topic.lanes.iter_mut().filter(|lane| lane.rank.is_some()));
    let logs = Vec::from_iter(lanes.iter().map(|lane| model.flow.log(lane.key)));
    let mut firsts = Vec::new();
    let mut all = Vec::new();
    for (index, (lane, log)) in lanes.iter().zip(&logs).enumerate() {
        let (first, own) = slots(model, index, lane, log);
        firsts.push(first);
        all.extend(own);
    }
    all.order_by_key(|slot| slot.micros);
    let mut grid = Grid { places: vec![Vec::new(); lanes.len()], ..Grid::default() };
    if !all.iter().all(|slot| grid.place(slot, &logs[slot.lane].name).is_some()) {
        return Vec::new();
    }

    // A lane needs its next column too while something is on its way there.
    let has_earlier = firsts.iter().any(|first| *first > 0);
    let final_end = logs.iter().map(|log| log.final_end).fold(1, u64::max);
    let mut needed = 0;
    for (index, mut places) in grid.places.into_iter().enumerate() {
        let count = (logs[index].end - firsts[index]) as usize;
        let after_last = places[..count].last().map_or(0, |last| last + 1);
        let next = places.get(count).copied().unwrap_or(after_last.max(grid.floor));
        let is_awaiting = lanes[index].awaited.is_some() || model.marker_due(&partition(&logs[index])).is_some();
        needed = needed.max(if is_awaiting { next + 1 } else { after_last });
        places.truncate(count);
        let is_narrow = grid.is_narrow.clone();
        let columns = Columns { first: firsts[index], places, next, is_narrow, needed: None, has_earlier, final_end };
        lanes[index].content.columns = Some(columns);
    }
    lanes.iter_mut().flat_map(|lane| &mut lane.content.columns).for_each(|columns| columns.needed = Some(needed));
    topic.has_bands = true;
    grid.bands
}

/// Draws the bands behind the lanes, and returns the ids of those that have a marker.
pub fn draw(picture: &mut Picture, model: &Model<'_>, plan: &Plan<'_>, bands: &[Band]) -> Vec<String> {
    let lanes = Vec::from_iter(plan.lanes().iter().filter(|lane| lane.topic == 0));
    let Some(first) = lanes.first().filter(|_| lanes.iter().all(|lane| !lane.row.columns.is_empty())) else {
        return Vec::new();
    };
    let room = plan.bands(first);
    let margin = row::gap(plan.tile().width) / 2.0 - 1.0;
    let mut place = picture.items.iter().position(|item| item.id == first.lane.item.id).unwrap_or(0);
    let mut ended = Vec::new();
    for band in bands {
        let Some(mut span) = first.row.across(band.columns.clone()) else { continue };

        // A transaction that began in the fold reaches into it.
        if first.row.columns.first().is_some_and(|(column, _)| *column > band.columns.start) {
            let fold = first.row.area.split_left(span.x - first.row.area.x, 0.0).0;
            span = span.union(fold);
        }
        let area = Area { y: room.y, height: room.height, ..span.inset(-margin, 0.0) };
        picture.items.insert(place, Rc::new(item(model, band, area)));
        place += 1;
        ended.extend(band.ending.map(|_| band.id.clone()));
    }
    ended
}

fn item(model: &Model<'_>, band: &Band, area: Area) -> Item {
    let (state, tone) = match (band.ending, band.is_open) {
        (None, _) => (tr!("open" as "transaction"), Tone::Accent),
        (Some(MarkerKind::Commit), true) => (tr!("committing" as "transaction"), Tone::Accent),
        (Some(MarkerKind::Abort), true) => (tr!("aborting" as "transaction"), Tone::Accent),
        (Some(MarkerKind::Commit), false) => (tr!("committed" as "transaction"), Tone::Good),
        (Some(MarkerKind::Abort), false) => (tr!("aborted" as "transaction"), Tone::Dim),
    };

    // Among several producers, the title says whose transaction it is.
    let producer = band.producer.as_deref().filter(|_| model.flow.producers.len() > 1).map(|name| model.title(name));
    let named = producer.map(|name| tr!("{label}: {value}", label = name, value = state));
    let wordings = Vec::from_iter(named.into_iter().chain([state.to_owned()]));
    let label = match producer {
        Some(producer) => tr!("Transaction of {producer}: {state}"),
        None => tr!("Transaction: {state}"),
    };
    let middle = area.at(0.5, 0.0).offset(0.0, BAND_TITLE / 2.0 + 2.0);
    let title = Font::BODY_BOLD.whole(middle, &wordings, area.width - 4.0);
    let title = title.or_else(|| Font::SMALL_BOLD.whole(middle, &wordings, area.width));
    let outline = Frame::default().outline(area);
    Item::new(&band.id).with(outline).with_all(title.map(|title| title.middle().tone(tone))).label(label)
}
