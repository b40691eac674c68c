//! When the claims of the `timeline` view are true.

use super::Said;

/// The cost is checked by the rules on ownership. The present state is claimed as in the `group` view.
pub fn judge(said: &Said<'_>) -> Option<bool> {
    super::group::judge(said)
}
