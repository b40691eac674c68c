//! Reports each poll timeout once. With KIP-848, librdkafka turns stale at the timeout, and again when it has left.

use engine::group::ClientMemberState::{Leaving, Stale};
use engine::group::GroupEvent::ClientMemberStateChanged;
use engine::{Event, EventKind};

/// Whether a consumer that is already stale leaves. A view must keep these events for [`without_repeats`].
pub fn is_stale_leave(event: &Event) -> bool {
    matches!(event.kind, EventKind::Group(ClientMemberStateChanged { before: Stale, state: Leaving, .. }))
}

/// A filter for events in their order. It drops the step from stale to leaving, and the one back.
pub fn without_repeats() -> impl FnMut(&&Event) -> bool + Clone {
    let mut left = None;
    move |event| match event.kind {
        _ if is_stale_leave(event) => {
            left = Some(event.moment);
            false
        }
        EventKind::Group(ClientMemberStateChanged { state: Stale, .. }) => left.take() != Some(event.moment),
        _ => true,
    }
}
