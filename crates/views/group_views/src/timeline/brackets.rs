//! A bracket below a run's bars for each timeout that has put a member out of the group, and for each rebalance.

use engine::group::{ClientMemberState, GroupEvent, GroupState, GroupType, RemovalReason};
use engine::{EventKind, Time};
use moves::variation;
use picture::{Area, Face, Item, Part, Picture, Tone, font, point, text};
use viewkit::font_size;

use crate::group::Model;
use crate::ownership::{Activity, Bars, Kind, Span, TOGETHER};

pub const HEIGHT: f32 = 26.0;

struct Bracket {
    id: String,
    from: Time,
    to: Time,
    /// The longest first.
    wordings: Vec<String>,
    tone: Tone,
}

/// The timeout that expires in this activity: its config, what follows the member's name, and what did not come.
pub fn expiry(activity: &Activity<'_>) -> Option<[&'static str; 3]> {
    match &activity.event.kind {
        EventKind::Group(GroupEvent::MemberRemoved { reason: RemovalReason::SessionExpired, .. }) => {
            Some(["session.timeout.ms", "'s session expires", "a heartbeat"])
        }
        EventKind::Group(GroupEvent::ClientMemberStateChanged { state: ClientMemberState::Stale, .. }) => {
            Some(["max.poll.interval.ms", " notices the poll timeout", "poll()"])
        }
        _ => None,
    }
}

fn new_state(activity: &Activity<'_>) -> Option<GroupState> {
    let EventKind::Group(GroupEvent::GroupStateChanged { state, .. }) = &activity.event.kind else { return None };
    Some(*state)
}

/// Whether a classic group begins a rebalance that counts.
pub fn starts_rebalance(model: &Model<'_>, activity: &Activity<'_>) -> bool {
    new_state(activity) == Some(GroupState::PreparingRebalance) && activity.time() >= model.counted_from
}

/// The wait that ends in this activity. Only a classic member's own configs say how long it was.
fn timeout(model: &Model<'_>, end: &Activity<'_>) -> Option<Bracket> {
    let ([config, ending, awaited], member, to) = (expiry(end)?, end.member?, end.time());
    let (id, tone) = (format!("timeout:{}", end.event.index), model.roster.tone(member));
    if model.protocol() == GroupType::Classic {
        let spec = model.input.run().starts.consumer(model.roster.names[member], end.event.moment)?;
        let micros = variation::of_consumer(&spec, config)?.parse::<u64>().ok()?.saturating_mul(1_000);
        let brief = format!("{config}: {}", units::short_duration(micros));
        let wordings = vec![format!("{brief} without {awaited}"), brief];
        return Some(Bracket { id, from: Time(to.0.saturating_sub(micros)), to, wordings, tone });
    }
    let cause = model.past().iter().rfind(|it| it.member == end.member && it.kind.is_pinned() && it.time() < to)?;
    let wordings = vec![format!("Until {}{ending}", model.roster.label(member))];
    let bracket = Bracket { id, from: cause.time(), to, wordings, tone };
    matches!(cause.kind, Kind::Crashes | Kind::Freezes | Kind::ShutsDown | Kind::StopsPolling).then_some(bracket)
}

/// When the members have taken up what they were assigned at `stable`. What waits for the `next` rebalance is left out.
fn taken_up(model: &Model<'_>, stable: Time, next: Time) -> Time {
    let is_open = |span: &Span| (span.from..span.to).contains(&stable);
    let rows = model.ledger.rows.iter().filter(|row| !row.reserved.iter().any(is_open));
    let gaps = rows.flat_map(|row| row.stops(false)).filter(|gap| is_open(gap) && gap.to < next);
    gaps.map(|gap| gap.to).fold(stable, Time::max).min(model.input.now)
}

/// Whether the rebalance that follows these activities hands out what the previous one has just revoked.
fn is_second_round(earlier: &[Activity<'_>]) -> bool {
    let Some(last) = earlier.iter().rposition(|it| new_state(it).is_some()) else { return false };
    earlier[last..].iter().any(|it| it.kind == Kind::GivesUp && it.time().since(earlier[last].time()).0 <= TOGETHER)
}

/// Each lasts until its assignment is in use, the group is empty, or the next one begins. A second round gets `reason`.
fn rebalances(model: &Model<'_>, reason: &str) -> Vec<Bracket> {
    let (past, mut brackets) = (model.past(), Vec::new());
    let ends = |it: &&Activity<'_>| new_state(it).is_some_and(|state| state != GroupState::CompletingRebalance);
    for (index, start) in past.iter().enumerate().filter(|(_, it)| starts_rebalance(model, it)) {
        let stable = past[index + 1..].iter().find(ends).map_or(model.input.now, Activity::time);
        let next = model.activities.iter().skip(index + 1).find(|it| starts_rebalance(model, it));
        let (from, to) = (start.time(), taken_up(model, stable, next.map_or(Time::MAX, Activity::time)));
        let reason = if is_second_round(&past[..index]) { reason } else { "" };
        let (id, wordings) =
            (format!("rebalance:{}", start.event.index), vec![format!("Rebalance {}{reason}", brackets.len() + 1)]);
        brackets.push(Bracket { id, from, to, wordings, tone: Tone::Dim });
    }
    if let [only] = &mut brackets[..] {
        only.wordings = vec!["Rebalance".to_owned()];
    }
    brackets
}

/// Adds a bracket if it has room beside the others. Its label may slide to the right.
fn place(items: &mut Vec<Item>, bars: &Bars<'_>, bracket: &Bracket) -> Option<()> {
    let (left, right, top) = (bars.axis.x(bracket.from), bars.axis.x(bracket.to), bars.area.bottom() + 2.0);
    let is_free = |area: Area| items.iter().flat_map(|it| &it.parts).all(|part| !part.bounds().overlaps(area));
    let fits = |words: &&String| font::width(words, font_size::SMALL, Face::Bold) <= right - left;
    let words = bracket.wordings.iter().find(fits).or(bracket.wordings.last())?;
    let label = text(point(left, top + 17.0), words).size(font_size::SMALL).bold().middle().fit(bars.area.width);
    // Only a timeout's label may be cut.
    if bracket.tone == Tone::Dim && font::width(words, font_size::SMALL, Face::Bold) > bars.area.width {
        return None;
    }
    let slid = |share: f32| {
        let mut label = label.clone();
        label.at.x = bars.axis.keep_inside((left + right) / 2.0 + share * label.width(), label.width());
        label
    };
    let label =
        [0.0, 0.125, 0.25, 0.375, 0.5].into_iter().map(slid).find(|label| is_free(label.bounds().inset(-4.0, 0.0)))?;
    // A bracket may begin where another ends.
    if !is_free(Area::new(left + 3.0, top, (right - left - 6.0).max(1.0), 6.0)) {
        return None;
    }
    let brace = [point(left, top), point(left, top + 6.0), point(right, top + 6.0), point(right, top)];
    let item = Item::new(format!("{}:{}", bars.id, bracket.id)).label(&bracket.wordings[0]);
    items.push(item.with(Part::line(brace, bracket.tone, 1.5)).with(label.tone(bracket.tone)));
    Some(())
}

/// Timeouts come first. Rebalances are drawn only if all of them have room.
pub fn draw(picture: &mut Picture, model: &Model<'_>, bars: &Bars<'_>) {
    let mut items = Vec::new();
    for bracket in model.past().iter().filter(|it| bars.axis.holds(it.time())).filter_map(|end| timeout(model, end)) {
        place(&mut items, bars, &bracket);
    }
    let timeout_count = items.len();
    for reason in [" waits for all to rejoin, then assigns", " waits for all to rejoin", " reassigns", ""] {
        let mut shown = rebalances(model, reason).into_iter().filter(|it| bars.axis.from < it.to);
        if shown.all(|bracket| place(&mut items, bars, &bracket).is_some()) {
            break;
        }
        items.truncate(timeout_count);
    }
    items.into_iter().for_each(|item| picture.add(item));
}
