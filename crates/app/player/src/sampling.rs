//! Samples of a run, for a view that shows levels over time instead of single events.

use engine::{Duration, Time, Timeline};
use ordering::Order;
use run_stats::RunStats;
use slices::pause;
use views::Sample;

/// Regular samples of one run.
const SAMPLES_MAX: u64 = 48;
/// Turning points that are located exactly. Later ones are noticed at the next regular sample.
const TURNING_POINTS_MAX: usize = 8;
/// How exactly, in microseconds.
const RESOLUTION: u64 = 10_000;

/// The time between regular samples up to `end`. It divides a second or is a multiple of one, and it doubles as `end`
/// grows, so that a longer run keeps sample times of a shorter one.
pub fn interval(end: Time) -> u64 {
    let mut interval = Duration::from_millis(125).0;
    while end.0 / interval > SAMPLES_MAX {
        interval *= 2;
    }
    interval
}

async fn take(timeline: &mut Timeline<RunStats>, time: Time, before: &Sample) -> Sample {
    pause().await;
    timeline.seek(time);
    Sample::new(timeline, before)
}

/// The earliest sample up to `after` that has a turning point since `before`.
async fn locate(timeline: &mut Timeline<RunStats>, before: &Sample, mut after: Sample) -> Sample {
    let mut low = before.time.0 / RESOLUTION;
    while after.time.0.div_ceil(RESOLUTION) > low + 1 {
        let middle = low.midpoint(after.time.0.div_ceil(RESOLUTION));
        let sample = take(timeline, Time(middle * RESOLUTION), before).await;
        if sample.turning_point(before).is_some() { after = sample } else { low = middle }
    }
    after
}

/// When a run is sampled up to `end`: at regular times, and at each stop and a second before it, which makes the rates
/// there exact.
pub fn times(stops: &[Time], end: Time) -> Vec<Time> {
    let interval = interval(end);
    let mut times: Vec<u64> = (0..=end.0 / interval).map(|count| count * interval).collect();
    let stops = stops.iter().chain([&end]).filter(|stop| **stop <= end);
    times.extend(stops.flat_map(|stop| [stop.0.saturating_sub(Duration::from_secs(1).0), stop.0]));
    times.order();
    times.dedup();
    times.into_iter().map(Time).collect()
}

/// Samples at the start of the run, at these times, and at the turning points between them.
pub async fn samples(timeline: &mut Timeline<RunStats>, times: &[Time]) -> Vec<Sample> {
    let mut samples = vec![take(timeline, Time::ZERO, &Sample::default()).await];
    let mut located = 0;
    for &time in times {
        while let Some(before) = samples.last().filter(|before| before.time < time) {
            let mut sample = take(timeline, time, before).await;
            if located < TURNING_POINTS_MAX && sample.turning_point(before).is_some() {
                sample = locate(timeline, before, sample).await;
                located += 1;
            }
            samples.push(sample);
        }
    }
    samples
}
