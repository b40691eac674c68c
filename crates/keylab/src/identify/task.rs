//! Long work as a coroutine, so that a page can do it in slices.

use std::pin::Pin;
use std::task::{Context, Poll, Waker};

/// Work that its owner advances. Dropping it cancels the work.
pub struct Task<'a, T>(Option<Pin<Box<dyn Future<Output = T> + 'a>>>);

impl<'a, T> Task<'a, T> {
    pub(super) fn new(work: impl Future<Output = T> + 'a) -> Self {
        Self(Some(Box::pin(work)))
    }

    /// Works for a few milliseconds. The call that ends the work returns its result.
    pub fn advance(&mut self) -> Option<T> {
        let Poll::Ready(result) = self.0.as_mut()?.as_mut().poll(&mut Context::from_waker(Waker::noop())) else {
            return None;
        };
        self.0 = None;
        Some(result)
    }

    /// Does all the work that is left.
    ///
    /// # Panics
    /// If [`advance`](Self::advance) has returned the result already.
    pub fn finish(mut self) -> T {
        assert!(self.0.is_some(), "the task has ended");
        loop {
            if let Some(result) = self.advance() {
                return result;
            }
        }
    }
}

/// Returns from [`Task::advance`].
pub async fn pause() {
    let mut has_paused = false;
    std::future::poll_fn(|_| if std::mem::replace(&mut has_paused, true) { Poll::Ready(()) } else { Poll::Pending })
        .await;
}
