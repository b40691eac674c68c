//! A finding's faults on the time bar.

use yew::{Html, html};

/// In pixels, a little more than the average of the labels' font.
const CHARACTER_WIDTH: f32 = 6.6;
const GAP: f32 = 10.0;

/// The content of an SVG that covers a track of this width. Each fault has a place from 0 to 1 and a label. If the labels
/// do not fit, only their numbers are shown.
pub fn marks(faults: &[(f32, &str)], width: f32) -> Html {
    let mut labels = Vec::from_iter(faults.iter().zip(1..).map(|((_, label), number)| format!("{number} · {label}")));
    let mut needed: f32 = labels.iter().map(|label| room(label)).sum();
    if needed > width {
        labels = (1..=faults.len()).map(|number| number.to_string()).collect();
        needed = labels.iter().map(|label| room(label)).sum();
    }
    let mut taken = -GAP;
    let mark = |((place, _), label): (&(f32, &str), String)| {
        let (x, own) = (place * width, room(&label));
        let left = (x - own / 2.0).min(width - needed).max(taken);
        (taken, needed) = (left + own, needed - own);
        html! { <g><circle cx={format!("{x:.0}")} cy="50%" r="5" /><text x={format!("{:.0}", left + own / 2.0)} y="4">{ label }</text></g> }
    };
    faults.iter().zip(labels).map(mark).collect()
}

fn room(label: &str) -> f32 {
    label.chars().count() as f32 * CHARACTER_WIDTH + GAP
}
