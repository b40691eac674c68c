//! Changes a setting of an open lesson. The host page is the page that embeds the lesson as a widget.

use course::{Choice, Control, Settings};
use engine::{InputError, Time};
use moves::variation;
use picture::Action;
use slices::{at_once, pause};

use super::attempt::Turn;
use super::by_hand;
use super::runner::LessonRunner;
use crate::conflicts::refuse_conflict;
use crate::player::Player;
use crate::replay::recreates_topic;

/// A valid change of a setting.
pub(super) struct SettingChange {
    /// The user's own settings after the change.
    own: Settings,
    /// A player at time 0, with the new settings and the commands of the old run.
    carried: Player,
}

impl LessonRunner {
    /// Changes a setting at the learner's request, and replays the run to show the effect.
    pub(super) async fn choose(&mut self, player: &mut Player, name: &str, value: &str) -> Result<(), InputError> {
        let action = Action::Set(name.to_owned(), value.to_owned());
        let is_next_step = !self.has_open_goal() && by_hand::is_next_step(&self.stage, player, &action);
        if !is_next_step {
            self.check_choice(player, name, value)?;
        }
        let earlier = self.stage.before_setting(player, name, value);
        if is_next_step {
            self.take_by_hand(player).await;
        } else {
            self.set_in_slices(player, name, value).await?;
        }
        player.replay_against_in_slices(&earlier).await;
        Ok(())
    }

    /// Returns the client's error if the value conflicts with another config that the learner can change.
    pub(super) fn check_choice(&self, player: &Player, name: &str, value: &str) -> Result<(), InputError> {
        let can_change = |other: &str| {
            let is_locked = self.stage.opening.locked.iter().any(|locked| locked == other);
            let has_control = self.controls().iter().any(|control| control.setting == other);
            (has_control && !is_locked) || self.is_in_card(other) || LessonRunner::has_switch(player, other)
        };
        refuse_conflict(&player.setup_of(player.timeline(0)), name, value, &can_change)
    }

    /// Whether a control restarts the simulation with a different topic layout, instead of altering the existing topic.
    pub fn recreates_topic(&self, player: &Player, control: &Control) -> bool {
        let recreates = |choice: &Choice| {
            let mut settings = self.stage.settings.clone();
            settings.set(&control.setting, &choice.value).is_ok()
                && settings.apply(self.scenario()).is_ok_and(|it| recreates_topic(player.timeline(0).scenario(), &it))
        };
        match control.setting.split('.').next() {
            // The key map stores no records.
            _ if player.view() == views::View::Keys => false,
            Some("partitions" | "replication_factor") => true,
            Some("choice") => control.choices.iter().any(recreates),
            _ => false,
        }
    }

    /// Changes a setting and shows the same step again. If the user has run commands, or if there is no current step,
    /// the run keeps its commands and its time.
    ///
    /// # Errors
    ///
    /// Fails without changing anything if the value is invalid.
    pub fn set(&mut self, player: &mut Player, name: &str, value: &str) -> Result<(), InputError> {
        at_once(self.set_in_slices(player, name, value))
    }

    /// [`LessonRunner::set`] with pauses. An invalid value is refused before the first pause.
    pub(super) async fn set_in_slices(
        &mut self,
        player: &mut Player,
        name: &str,
        value: &str,
    ) -> Result<(), InputError> {
        player.skip_replay();

        // In a goal, changing a setting is one of the learner's actions.
        if self.goal.is_some() {
            return self.take_turn(player, &Turn::Act(Action::assigning(name, value))).await;
        }

        let SettingChange { own, carried } = self.plan_setting(player, name, value)?;
        let has_commands = !carried.timeline(0).commands().is_empty();
        // `grow` changes the commands of the steps, so the steps must be replayed.
        let keeps_run = self.stage.place.step.is_none() || (self.stage.detour.is_forked(player) && name != "grow");

        // Replaying the step resets the player, so remember what is on screen.
        let before = player.as_baseline();
        let view = player.view();
        let subject = player.subject().clone();
        let now = player.now();
        let is_playing = player.is_playing();
        pause().await;
        self.replay_to(player, self.stage.place, own).await?;

        // A run that is kept continues at the same time, with its commands under the new setting.
        if keeps_run {
            player.replace_runs(carried);
            if now > Time::ZERO || has_commands {
                player.runs.seek_in_slices(now).await;
            }
            if is_playing {
                player.play();
            }
        }

        // Show the new run against the old one, in the same view as before.
        player.show_against(Some(before));
        player.set_subject(subject);
        self.bind_text(player, view).await;
        self.annotate(player);
        Ok(())
    }

    /// Checks a new value of a setting, outside a goal. Nothing is simulated yet.
    pub(super) fn plan_setting(
        &mut self,
        player: &Player,
        name: &str,
        value: &str,
    ) -> Result<SettingChange, InputError> {
        let run = player.timeline(0);
        self.stage.opening.declare_added(run.commands());
        let written = self.stage.script().written_settings(self.stage.place.step);
        let own = self.stage.detour.own.switched(&written, self.scenario(), name, value)?;
        let settings = written.with(&own);
        let commands = variation::carry(&player.setup_of(run), &settings.apply(self.scenario())?, run.commands());
        let carried = self.stage.script().player(&settings, &commands)?;
        Ok(SettingChange { own, carried })
    }

    /// Changes a setting for the host page. Unlike a learner's change, it also applies to the following steps.
    ///
    /// # Errors
    ///
    /// Fails without changing anything if the value is invalid.
    pub fn configure(&mut self, player: &mut Player, name: &str, value: &str) -> Result<(), InputError> {
        let kept = self.stage.detour.kept.switched(
            &self.stage.script().written_settings(self.stage.place.step),
            self.scenario(),
            name,
            value,
        )?;
        if self.goal.is_some() {
            at_once(self.replay(player, self.stage.place, kept.clone(), !self.has_open_goal()))?;
        } else {
            self.set(player, name, value)?;
        }
        self.stage.detour.kept = kept;
        Ok(())
    }
}
