//! Reads a large text in slices, so that a page can draw in between.
//!
//! The readers are `async` only so that the compiler keeps their place at each [`pause`]. There is no executor.

use std::pin::Pin;
use std::task::{Context, Poll, Waker};

use crate::Pasted;

/// Pauses between two calls of `has_time`, which may cost more than reading a line.
const PAUSES_PER_CHECK: usize = 16;

/// A text that is being read. Dropping it cancels that.
pub struct Reading(Option<Pin<Box<dyn Future<Output = Pasted>>>>);

impl Reading {
    /// Nothing is read before [`Reading::advance`].
    pub fn new(text: String) -> Reading {
        Reading(Some(Box::pin(async move { crate::read_all(&text).await })))
    }

    /// Reads a little, and then for as long as `has_time` returns true. The call that finishes returns the result.
    pub fn advance(&mut self, has_time: &dyn Fn() -> bool) -> Option<Pasted> {
        let future = self.0.as_mut()?;
        loop {
            for _ in 0..PAUSES_PER_CHECK {
                if let Poll::Ready(pasted) = future.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
                    self.0 = None;
                    return Some(pasted);
                }
            }
            if !has_time() {
                return None;
            }
        }
    }
}

/// A place where a slice may end. Every loop over the lines or configs of a text has one.
pub(crate) async fn pause() {
    let mut has_paused = false;
    std::future::poll_fn(|_| if std::mem::replace(&mut has_paused, true) { Poll::Ready(()) } else { Poll::Pending })
        .await;
}
