//! Checks that the drawn partition owners match the coordinator's state. It also checks that the displayed cost of a
//! rebalance is a sum of whole pauses. A pause, or "stop", is a period in which a partition has no owner.

use engine::Time;
use engine::group::GroupState;
use engine::snapshot::{ClientProcess, GroupMemberSnapshot, GroupSnapshot};
use picture::{Color, Item, Shape, Tone};

use super::screen::{Breach, Screen, own_id};
use super::state::State;

/// Very short pauses are widened to this many pixels. A pause that has ended can therefore touch the end of its bar.
const SHORT_STOP: f32 = 4.5;

pub fn check(screen: &Screen<'_>) -> Vec<Breach> {
    let ("group" | "timeline", Some(name)) = (screen.view, screen.value("group")) else { return Vec::new() };
    let mut breaches = Vec::new();
    for (number, state) in (1..).zip(screen.states) {
        let total = screen.value(&format!("run{number}.total")).filter(|_| screen.view == "timeline");
        let total = total.or(screen.value("total").filter(|_| screen.states.len() == 1));
        let is_cut =
            |total: &String| state.snapshot.share_consumers.is_empty() && !is_sum_of_stops(total, state, &name);
        breaches.extend(total.filter(is_cut).map(|total| ("cost depends on the visible range", total)));
        let Some(group) = state.snapshot.groups.iter().find(|it| *it.group == *name) else { continue };
        let bars = reserved(state, group).filter_map(|partition| screen.item(&format!("bars{number}:{partition}")));
        breaches.extend(
            bars.filter(|bar| ends_unowned(bar)).map(|bar| ("reserved, but painted as unowned", bar.id.clone())),
        );
        if screen.states.len() == 1 && state.snapshot.share_consumers.is_empty() {
            let tiles = screen.items.iter().filter(|item| is_on_removed_member(item, state, group));
            breaches.extend(tiles.map(|tile| ("tile on a removed member", tile.id.clone())));
        }
    }
    breaches
}

/// Returns whether `total` equals the combined duration of some pause and all later pauses.
fn is_sum_of_stops(total: &str, state: &State, group: &str) -> bool {
    let stops = || state.ownership.spans(group).filter(|span| span.owner.is_none());
    let sum = |start: Time| {
        stops().filter(|it| it.from >= start).map(|it| it.to.unwrap_or(state.now).since(it.from).0).sum::<u64>()
    };
    stops().map(|stop| stop.from).chain([Time::MAX]).any(|start| units::duration(sum(start)) == total)
}

/// Returns the partitions that are still assigned to a crashed or closed member of a stable group.
fn reserved(state: &State, group: &GroupSnapshot) -> impl Iterator<Item = String> {
    let has_ended = |member: &&GroupMemberSnapshot| {
        state.snapshot.consumers.iter().filter(|it| it.name == member.client).any(|it| {
            let is_closed = it.membership.as_ref().is_some_and(|own| own.is_closed);
            it.process == ClientProcess::Crashed || (is_closed && member.instance.is_some())
        })
    };
    let keepers = group.members.iter().filter(|_| group.state == GroupState::Stable).filter(has_ended);
    keepers.flat_map(|member| &member.assigned).map(ToString::to_string)
}

fn ends_unowned(bar: &Item) -> bool {
    let rectangles = bar.parts.iter().filter(|it| matches!(it.shape, Shape::Rect(..)) && it.fill.is_some());
    let painted = rectangles.filter(|it| it.bounds().width > 0.0);
    // If several parts end at the same position, the last part is drawn on top.
    let last = painted.max_by_key(|it| (it.bounds().right() * 10.0).round() as i32);
    last.is_some_and(|it| it.fill == Some(Color::from(Tone::Panel)) && it.bounds().width > SHORT_STOP)
}

fn is_on_removed_member(item: &Item, state: &State, group: &GroupSnapshot) -> bool {
    let Some(holder) = item.parent.as_deref().and_then(|id| id.strip_prefix("consumer:")) else { return false };
    let mut own = state.snapshot.consumers.iter().filter(|it| *it.name == *holder).flat_map(|it| &it.membership);
    own_id(item).starts_with("partition:")
        && own.any(|it| {
            it.group == group.group
                && group.members.iter().all(|member| member.member != it.member && *member.client != *holder)
        })
}
