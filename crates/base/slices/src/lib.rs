//! Long work that its caller can interrupt.
//!
//! Such work is an `async fn` that awaits [`pause`] between small pieces and waits for nothing else. So it needs no
//! executor and no clock, and it does the same whether it runs [`at_once`] or in [`Slices`] of any length.

use std::cell::Cell;
use std::pin::{Pin, pin};
use std::task::{Context, Poll, Waker};

/// Queue entries between two pauses. They take well under a millisecond in a lesson's cluster.
const ENTRIES_PER_PAUSE: u64 = 32;
/// Each of a run's first entries is followed by a pause. The browser compiles a function at its first call, so these
/// entries take milliseconds each.
const SLOW_ENTRIES: u64 = 128;

thread_local! {
    static IS_LONG_PIECE_NEXT: Cell<bool> = const { Cell::new(false) };
}

/// A place where work may be interrupted.
#[must_use = "a pause must be awaited"]
#[derive(Debug)]
pub struct Pause {
    is_due: bool,
}

/// Lets the caller interrupt the work here. No `RefCell` that others use may be borrowed.
pub fn pause() -> Pause {
    Pause { is_due: true }
}

/// The same before a piece that may take as long as a whole slice, such as drawing a picture.
pub async fn pause_before_long_piece() {
    IS_LONG_PIECE_NEXT.set(true);
    pause().await;
    IS_LONG_PIECE_NEXT.set(false);
}

/// Tells the `has_time` function of [`Slices::work`] whether a long piece comes next. A caller that has used part of
/// its time should then end its slice.
pub fn is_long_piece_next() -> bool {
    IS_LONG_PIECE_NEXT.get()
}

/// [`pause`] in a loop over queue entries, where only some rounds pause.
pub fn pause_at_entry(sequence: u64) -> Pause {
    Pause { is_due: sequence < SLOW_ENTRIES || sequence.is_multiple_of(ENTRIES_PER_PAUSE) }
}

/// How many more queue entries are processed until [`pause_at_entry`] pauses.
pub fn entries_until_pause(sequence: u64) -> usize {
    if sequence < SLOW_ENTRIES { 1 } else { (ENTRIES_PER_PAUSE - sequence % ENTRIES_PER_PAUSE) as usize }
}

impl Future for Pause {
    type Output = ();

    fn poll(mut self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<()> {
        if std::mem::take(&mut self.is_due) { Poll::Pending } else { Poll::Ready(()) }
    }
}

/// Runs work to completion.
pub fn at_once<T>(work: impl Future<Output = T>) -> T {
    let mut work = pin!(work);
    loop {
        if let Poll::Ready(result) = work.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            return result;
        }
    }
}

/// Work that is under way. Dropping it cancels the work.
pub struct Slices<'a, T>(Pin<Box<dyn Future<Output = T> + 'a>>);

impl<'a, T> Slices<'a, T> {
    /// Nothing is done until the first slice.
    pub fn new(work: impl Future<Output = T> + 'a) -> Slices<'a, T> {
        Slices(Box::pin(work))
    }

    /// Runs to the next pause, and continues while `has_time` returns true. Must not be called again after it has
    /// returned the result.
    pub fn work(&mut self, has_time: &dyn Fn() -> bool) -> Option<T> {
        loop {
            if let Poll::Ready(result) = self.0.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
                return Some(result);
            }
            let continues = has_time();
            IS_LONG_PIECE_NEXT.set(false);
            if !continues {
                return None;
            }
        }
    }
}

impl<T> std::fmt::Debug for Slices<'_, T> {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        out.write_str("Slices")
    }
}
