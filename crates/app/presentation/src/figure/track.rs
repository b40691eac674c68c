//! Chooses the dots and labels that fit on the track of the time bar, and places the labels.

use std::ops::Range;

use ordering::Order;
use picture::{Face, Tone, font};
use player::KeyMoment;

/// The least distance between the centers of two dots, in pixels.
pub const DOT_PITCH: f32 = 13.0;
/// The least distance between two labels. Their measured widths already include some slack.
const LABEL_GAP: f32 = 6.0;
/// A wider label would not be read as belonging to one dot.
const LABEL_WIDTH_MAX: f32 = 190.0;
/// The share of its width by which a label may move aside for a neighbor.
const LABEL_SHIFT_MAX: f32 = 0.25;

/// A key moment that has room on the track.
#[derive(Clone, Debug, PartialEq)]
pub struct Dot {
    pub moment: KeyMoment,
    /// The pixels from the track's left end that its short label takes, if there is room for that.
    pub label: Option<Range<f32>>,
}

impl Dot {
    /// Whether it marks a failure or a warning.
    pub fn is_problem(&self) -> bool {
        matches!(self.moment.tone, Tone::Bad | Tone::Warn)
    }
}

/// Returns the dots for a track of `width` pixels, from left to right.
pub fn dots(moments: &[KeyMoment], width: f32) -> Vec<Dot> {
    let mut dots: Vec<Dot> = Vec::new();
    for moment in by_importance(moments) {
        let is_clear = |dot: &Dot| (dot.moment.progress - moment.progress).abs() * width >= DOT_PITCH;
        if dots.iter().all(is_clear) {
            let label = place_label(moment, &dots, width);
            let place = dots.partition_point(|dot| dot.moment.progress < moment.progress);
            dots.insert(place, Dot { moment: moment.clone(), label });
        }
    }
    dots
}

/// Sorts new labels before repeated ones, then failures before warnings before the rest, and then by time.
fn by_importance(moments: &[KeyMoment]) -> impl Iterator<Item = &KeyMoment> {
    let rank = |(index, moment): (usize, &KeyMoment)| {
        let is_same = |earlier: &KeyMoment| earlier.short_label == moment.short_label;
        let is_repeat = moment.short_label.is_some() && moments[..index].iter().any(is_same);
        let mildness = match moment.tone {
            Tone::Bad => 0,
            Tone::Warn => 1,
            _ => 2,
        };
        (is_repeat, mildness, index)
    };
    let mut ranks: Vec<(bool, u8, usize)> = moments.iter().enumerate().map(rank).collect();
    ranks.order();
    ranks.into_iter().map(|(.., index)| &moments[index])
}

/// Finds room for a label above its dot, between the labels that are already placed.
fn place_label(moment: &KeyMoment, placed: &[Dot], width: f32) -> Option<Range<f32>> {
    let needed = font::width(moment.short_label.as_ref()?, font::SIZE_MIN, Face::Sans);
    let mut free = 0.0..width;
    for dot in placed {
        match &dot.label {
            Some(label) if dot.moment.progress < moment.progress => free.start = free.start.max(label.end + LABEL_GAP),
            Some(label) => free.end = free.end.min(label.start - LABEL_GAP),
            None => {}
        }
    }
    if needed > LABEL_WIDTH_MAX.min(free.end - free.start) {
        return None;
    }

    // A label at an end of the track moves inward as far as it must, but it moves only a little for a neighbor.
    let ideal = (moment.progress * width - needed / 2.0).min(width - needed).max(0.0);
    let left = ideal.min(free.end - needed).max(free.start);
    ((left - ideal).abs() <= needed * LABEL_SHIFT_MAX).then_some(left..left + needed)
}

#[cfg(test)]
mod tests {
    use engine::Time;

    use super::*;

    fn moment(progress: f32, label: &str, tone: Tone) -> KeyMoment {
        let label = label.to_owned();
        KeyMoment { progress, time: Time::ZERO, short_label: Some(label.clone()), label, tone, is_past: true }
    }

    fn story() -> Vec<KeyMoment> {
        vec![
            moment(0.0, "librdkafka", Tone::Accent),
            moment(0.2, "Commit", Tone::Good),
            moment(0.45, "Commit", Tone::Good),
            moment(0.56, "Begin", Tone::Dim),
            moment(0.66, "A stops polling", Tone::Warn),
            moment(0.76, "B joins", Tone::Accent),
            moment(1.0, "A times out", Tone::Bad),
        ]
    }

    fn labelled(dots: &[Dot]) -> Vec<&str> {
        dots.iter().filter(|dot| dot.label.is_some()).map(|dot| dot.moment.label.as_str()).collect()
    }

    #[test]
    fn a_wide_track_labels_everything_and_a_narrow_one_keeps_the_problems() {
        assert_eq!(labelled(&dots(&story(), 1_000.0)).len(), story().len());
        assert_eq!(labelled(&dots(&story(), 330.0)), ["librdkafka", "A stops polling", "A times out"]);
    }

    #[test]
    fn at_any_width_nothing_overlaps_and_each_label_is_above_its_dot() {
        for width in (0..1_800).step_by(7).map(|width| width as f32) {
            let dots = dots(&story(), width);
            for pair in dots.windows(2) {
                assert!((pair[1].moment.progress - pair[0].moment.progress) * width >= DOT_PITCH, "at {width} px");
            }
            let mut taken = 0.0;
            for dot in &dots {
                let Some(label) = &dot.label else { continue };
                assert!(taken <= label.start && label.end <= width + 0.01, "{dot:?} at {width} px");
                let x = dot.moment.progress * width;
                assert!(label.start <= x && x <= label.end + 0.01, "{dot:?} at {width} px");
                taken = label.end;
            }
        }
    }

    #[test]
    fn of_two_dots_in_one_place_the_failure_stays() {
        let moments = [moment(0.5, "Commit", Tone::Good), moment(0.51, "Broker 1 crashed", Tone::Bad)];
        assert_eq!(Vec::from_iter(dots(&moments, 200.0).into_iter().map(|dot| dot.moment)), moments[1..]);
    }
}
