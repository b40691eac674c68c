//! Lets a large text be read in slices, so that a page can draw in between.
//!
//! The readers are `async` only so that the compiler keeps their place at each [`pause`]. There is no executor.

use std::task::Poll;

/// A place where a slice may end. Every loop over the lines or configs of a text has one.
pub(crate) async fn pause() {
    let mut has_paused = false;
    std::future::poll_fn(|_| if std::mem::replace(&mut has_paused, true) { Poll::Ready(()) } else { Poll::Pending })
        .await;
}
