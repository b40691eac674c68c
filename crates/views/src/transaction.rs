//! The `transaction` view.

use picture::{Picture, marks};

use crate::{Definition, Input};

pub const DEFINITION: Definition = Definition { keeps: |_| false, beats: |_| Vec::new(), has_clock: false, draw };

fn draw(input: &Input<'_>) -> Picture {
    marks::notice(input.size, "This view is not drawn yet", "Open the cluster view.", None)
}
