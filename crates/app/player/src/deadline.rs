//! A timer that expires after the end of the run, as the last dot of the time bar.

use explain::{Color, Explanation, Next};
use picture::Tone;
use views::Input;

use crate::key_moment::KeyMoment;
use crate::scale::DEADLINE_PLACE;

/// The next event of the leading explanation, or else of the first problem that has one.
///
/// `input` is that of the run's end. The dot thus stays where it is while the playhead moves.
pub fn pending(input: &Input<'_>) -> Option<KeyMoment> {
    let next_of_problem = |explanation: &Explanation| {
        let is_later = explanation.until() > Some(input.now);
        if explanation.color >= Color::Amber && is_later { explanation.next.clone() } else { None }
    };
    let leading = input.leading();
    let all = input.explanations();
    let Next { timer, event, .. } = leading.iter().chain(all.iter()).find_map(next_of_problem)?;
    Some(KeyMoment {
        progress: DEADLINE_PLACE,
        time: timer.until,
        label: event.clone(),
        short_label: Some(event),
        tone: Tone::Warn,
        is_past: false,
    })
}
