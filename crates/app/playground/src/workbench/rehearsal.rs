//! Makes a move on copies, so that the user's first click does not wait for the compiler.
//!
//! Browsers compile a wasm function when it is first called. Reading a command and writing its line into the script
//! call so many functions that the first click would take several times as long as any later one.

use engine::InputError;
use picture::{Action, Picture};
use player::Player;
use slices::{Slices, pause_before_long_piece};

use super::Workbench;
use super::commands::{self, ApplyOptions};
use crate::deeds;

impl Workbench {
    /// Returns the work of pressing the first button in `picture` that gives a command. It changes nothing, and results
    /// in the script as it would be afterwards. Returns `None` if the picture has no such button.
    pub fn rehearse_move(
        &self,
        player: &Player,
        picture: &Picture,
    ) -> Option<Slices<'static, Result<String, InputError>>> {
        let mut actions = picture.controls.iter().flat_map(|control| control.actions());
        let action = actions.find(|action| matches!(action, Action::Run(_)))?.clone();
        let (mut player, mut document) = (player.clone(), self.setup.document.clone());
        Some(Slices::new(async move {
            let given = views::click::commands(&action).to_vec();
            pause_before_long_piece().await;
            drop(deeds::sentence(&player, &given));
            commands::give(&mut player, &mut document, &given, ApplyOptions { wording: None, starts_step: false })?;
            Ok(document.script.text.clone())
        }))
    }
}
