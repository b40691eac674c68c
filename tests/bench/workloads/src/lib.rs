//! The engine's benchmarks. The same source runs natively and in wasm, against this engine and the reference's.
//!
//! `cargo xtask bench` runs each round in a new process, and compares the results.

pub mod scenarios;

use allocator as _;
use engine::rng::Stream;
use engine::{Observer, Time, Timeline};

use scenarios::{busy, everyday, loaded, partitioned, run_with_failure, with_group};

const HOUR_MS: u64 = 3_600_000;
const SEEKS: usize = 300;
const FRAME_MS: usize = 16;

/// What a platform provides.
pub trait Host {
    /// A clock, in milliseconds.
    fn now_ms(&self) -> f64;
    /// The most memory that the process has held so far.
    fn peak_bytes(&self) -> f64;
    /// Prints one figure.
    fn report(&self, name: &str, value: f64);
}

/// Measures one case, such as `loaded 50` or `audited loaded 50`; false if there is no such case.
pub fn measure(case: &str, host: &dyn Host) -> bool {
    if let Some(case) = case.strip_prefix("audited ") {
        return measure_with::<audit::Audit>(case, host);
    }
    measure_with::<()>(case, host)
}

fn measure_with<O: Observer + Default>(case: &str, host: &dyn Host) -> bool {
    let start = |scenario| Timeline::new(scenario, O::default()).expect("the measured cluster is valid");
    let mut words = case.split(' ');
    let name = words.next().unwrap_or_default();
    let numbers: Vec<u32> = words.filter_map(|word| word.parse().ok()).collect();
    let millis = |seconds: u32| u64::from(seconds) * 1_000;
    let (started, bytes_before) = (host.now_ms(), host.peak_bytes());
    let mut timeline = match (name, &numbers[..]) {
        ("loaded", &[seconds]) => advanced(start(loaded()), [millis(seconds)]),
        ("consumed", &[seconds]) => advanced(start(with_group(loaded())), [millis(seconds)]),
        ("everyday", &[seconds]) => advanced(start(everyday()), (0..=millis(seconds)).step_by(FRAME_MS)),
        ("seek", []) => advanced(start(busy()), [HOUR_MS]),
        ("partitions", &[brokers, partitions, rate]) => {
            let mut timeline = start(partitioned(brokers, partitions, rate));
            run_with_failure(&mut timeline);
            timeline
        }
        ("endless", []) => {
            let (mut timeline, limit) = (start(loaded()), engine::limits::PLAYER_BYTES_MAX);
            timeline.advance_within(engine::limits::TIME_MAX, limit);
            host.report("limit-bytes", limit as f64);
            timeline
        }
        _ => return false,
    };
    host.report("ms", host.now_ms() - started);
    host.report("bytes", host.peak_bytes() - bytes_before);
    host.report("checkpoint-bytes", timeline.checkpoint_bytes() as f64);
    host.report("entries", timeline.moment().sequence as f64);
    let topics = timeline.snapshot(0).topics;
    host.report("records", topics.iter().flat_map(|topic| &topic.partitions).map(|it| it.record_count as f64).sum());
    if name == "seek" {
        seek(&mut timeline, host);
    }
    // The process ends next, and freeing a million records would only delay that.
    std::mem::forget(timeline);
    true
}

fn advanced<O: Observer>(mut timeline: Timeline<O>, millis: impl IntoIterator<Item = u64>) -> Timeline<O> {
    for millis in millis {
        timeline.advance_to(Time::from_millis(millis));
    }
    timeline
}

/// Seeks to random times in the hour.
fn seek(timeline: &mut Timeline<impl Observer>, host: &dyn Host) {
    let mut random = Stream::new(1, "seek", "");
    let timed = |_| {
        let (time, started) = (Time(random.below(HOUR_MS * 1_000)), host.now_ms());
        timeline.seek(time);
        host.now_ms() - started
    };
    let mut millis: Vec<f64> = (0..SEEKS).map(timed).collect();
    millis.sort_by(f64::total_cmp);
    for (name, percent) in [("seek-p50-ms", 50), ("seek-p95-ms", 95), ("seek-max-ms", 100)] {
        host.report(name, millis[(SEEKS - 1) * percent / 100]);
    }
}
