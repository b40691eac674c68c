//! A line at regular intervals during long work, since compilers and test runners can be silent for minutes.

use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::{Duration, Instant};

const INTERVAL: Duration = Duration::from_secs(30);

/// Runs `work`, and says regularly that `name` is still running.
pub fn during<T>(name: &str, work: impl FnOnce() -> T) -> T {
    let start = Instant::now();
    during_all(|| vec![(name, start)], work)
}

/// The same for work with several parts. `running` lists the unfinished ones, each with the time when it started.
pub fn during_all<'a, T>(running: impl Fn() -> Vec<(&'a str, Instant)> + Send, work: impl FnOnce() -> T) -> T {
    // Standard error, because scripts read the standard output of some commands.
    repeat_during(INTERVAL, move || eprintln!("{}", line(&running(), Instant::now())), work)
}

/// Runs `work`, and calls `tick` at every interval until it ends.
pub fn repeat_during<T>(interval: Duration, mut tick: impl FnMut() + Send, work: impl FnOnce() -> T) -> T {
    thread::scope(|scope| {
        // Dropping the sender ends the thread, also when `work` panics.
        let (_working, ended) = mpsc::channel::<()>();
        scope.spawn(move || {
            while ended.recv_timeout(interval) == Err(RecvTimeoutError::Timeout) {
                tick();
            }
        });
        work()
    })
}

pub fn minutes_and_seconds(time: Duration) -> String {
    format!("{} min {:02} s", time.as_secs() / 60, time.as_secs() % 60)
}

fn line(running: &[(&str, Instant)], now: Instant) -> String {
    let describe =
        |(name, start): &(&str, Instant)| format!("{name} ({})", minutes_and_seconds(now.duration_since(*start)));
    format!("still running: {}", Vec::from_iter(running.iter().map(describe)).join(", "))
}

#[cfg(test)]
mod tests {
    use super::{Duration, Instant, line, mpsc, repeat_during};

    #[test]
    fn the_line_says_what_runs_and_for_how_long() {
        let start = Instant::now();
        let running = [("native", start), ("site", start + Duration::from_secs(120))];
        let expected = "still running: native (2 min 05 s), site (0 min 05 s)";
        assert_eq!(line(&running, start + Duration::from_secs(125)), expected);
    }

    #[test]
    fn ticks_repeat_until_the_work_ends() {
        let (tick, ticks) = mpsc::channel();
        let seen =
            repeat_during(Duration::from_millis(1), move || tick.send(()).unwrap(), || ticks.iter().take(3).count());
        assert_eq!(seen, 3);
    }
}
