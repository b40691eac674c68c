//! Live play: quiet time passes in real time, and the user's actions meet the state that is on screen.

use engine::{Scenario, Time};
use picture::Action;
use player::{PaceMode, Player};
use views::View;

use crate::support::{LAPTOP, player_at, scenario};

/// A group that has nothing to read.
fn playing(view: View) -> Player {
    let quiet = Scenario { producers: Vec::new(), ..scenario("try-rebalances") };
    let mut player = player_at(&quiet, view, 12_000);
    player.set_subject(player::subjects::playground());
    player.play();
    player
}

#[test]
fn a_view_with_nothing_to_show_does_not_race_ahead() {
    let mut player = playing(View::Keys);
    player.tick(2_000_000);
    assert_eq!(player.shown_time(), Time::from_millis(14_000));
}

#[test]
fn a_change_of_view_keeps_the_time_on_screen() {
    let mut player = playing(View::Keys);
    for view in View::ALL {
        player.tick(130_000);
        let shown = player.shown_time();
        player.set_view(view);
        assert_eq!(player.shown_time(), shown, "{view:?}");
    }
}

#[test]
fn live_play_passes_the_end_of_the_scenario_and_stops_when_nobody_acts() {
    let mut player = playing(View::Keys);
    player.set_mode(PaceMode::Live);
    let seconds = (0..400).position(|_| player.tick(1_000_000).finished);
    assert!(seconds.is_some_and(|seconds| seconds >= 299), "it stopped after {seconds:?} s");
    assert!(player.now() > Time::from_millis(200_000) && player.play());
}

#[test]
fn skipping_stops_just_short_and_plays_on() {
    let mut player = playing(View::Group);
    player.picture(LAPTOP);
    player.pause();
    player.perform(&Action::Skip(90_000_000)).expect("skipping cannot fail");
    assert_eq!((player.now(), player.is_playing()), (Time(89_999_999), true));
}
