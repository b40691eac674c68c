//! The events of the `followers` layer.

use engine::event::{Api, MessageView};
use engine::{Event, EventKind, NodeId};
use viewkit::Subject;

pub fn are_shown(subject: &Subject) -> bool {
    subject.shows_extra("followers")
}

/// Whether this is a follower's Fetch request, or the response to one.
pub fn is_fetch(message: &MessageView) -> bool {
    message.api == Api::Fetch && matches!((&message.from, &message.to), (NodeId::Broker { .. }, NodeId::Broker { .. }))
}

/// Leaves out the layer's events unless it is shown, and remarks unless this is a figure.
pub fn visible<'a>(events: &'a [Event], subject: &Subject) -> impl Iterator<Item = &'a Event> + Clone + use<'a> {
    let are_shown = are_shown(subject);
    let is_figure = subject.is_figure();
    events.iter().filter(viewkit::poll_timeouts::without_repeats()).filter(move |event| match event.kind {
        EventKind::LeaderElected { .. } if is_figure => true,
        _ => (are_shown || !is_of_layer(event)) && (is_figure || super::notes::remark(event).is_none()),
    })
}

fn is_of_layer(event: &Event) -> bool {
    match &event.kind {
        EventKind::MessageSent { message }
        | EventKind::MessageArrived { message }
        | EventKind::MessageLost { message } => is_fetch(message),
        EventKind::BatchReplicated { .. }
        | EventKind::HighWatermarkAdvanced { .. }
        | EventKind::FollowerHighWatermarkAdvanced { .. }
        | EventKind::IsrChanged { .. }
        | EventKind::LeaderElected { .. } => true,
        _ => false,
    }
}
