//! When the claims of the `timeline` view are true.

use super::Said;

pub fn judge(_said: &Said<'_>) -> Option<bool> {
    None
}
