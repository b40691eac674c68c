//! The playground's two generic editors: one for all configs, one for all commands.
//!
//! Their models are `playground::configs` and `playground::commands`.

mod command_picker;
mod config_editor;
mod input;
mod store;

pub use command_picker::CommandPicker;
pub use config_editor::ConfigEditor;
pub use input::error_text;
pub use store::{Store, use_store};

/// Applies a change to the run as one undo step.
pub type OnChange = yew::Callback<playground::Change, Result<(), engine::InputError>>;
