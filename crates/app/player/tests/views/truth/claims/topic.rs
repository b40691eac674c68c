//! When the claims of the `topic` view are true.

use super::Said;

pub fn judge(_said: &Said<'_>) -> Option<bool> {
    None
}
