//! Sandboxes: built-in free-play simulations for the home page, and for widgets that specify only a view.

use engine::{Duration, Time};
use views::View;

use crate::pacing::PaceMode;
use crate::player::Player;
use crate::position::Position;

/// The excerpt of a sandbox's run that the home page plays.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Highlight {
    pub from: Time,
    pub until: Time,
    /// The maximum playback time when the tab opens.
    pub display_max: Duration,
}

/// An open-ended simulation without lesson steps. Its scenario provides the initial state.
#[derive(Debug, PartialEq, Eq)]
pub struct Sandbox {
    pub title: &'static str,
    /// The name of a built-in scenario.
    pub scenario: &'static str,
    pub view: View,
    pub layers: &'static [&'static str],
    /// The settings that the user can change with switches in the picture.
    pub switches: &'static [&'static str],
    /// Whether it starts playing automatically. Otherwise it waits for the first button press.
    pub(super) runs_by_itself: bool,
    /// Whether the sandbox opens at `highlight.from`. Otherwise it opens at the scenario's `duration`.
    opens_at_highlight: bool,
    pub(super) highlight: Highlight,
}

impl Sandbox {
    pub const TRANSACTIONS: Sandbox = Sandbox {
        title: "Transactions",
        scenario: "try-transactions",
        view: View::Transaction,
        layers: &[],
        switches: &["transactions"],
        runs_by_itself: false,
        opens_at_highlight: false,
        // The transaction for trip 1 commits, and the transaction for trip 2 aborts. The visitor decides about trip 3.
        highlight: Highlight {
            from: Time::from_millis(1_399),
            until: Time::from_millis(4_000),
            display_max: Duration::from_secs(7),
        },
    };

    pub const REBALANCES: Sandbox = Sandbox {
        title: "Rebalances",
        scenario: "try-rebalances",
        view: View::Group,
        layers: &["heartbeats"],
        switches: &["protocol", "partitions"],
        runs_by_itself: true,
        opens_at_highlight: false,
        // With every protocol, B's session expires. The other members then take over its partitions and catch up.
        highlight: Highlight {
            from: Time::from_millis(104_000),
            until: Time::from_millis(120_000),
            display_max: Duration::from_secs(3),
        },
    };

    /// The playground's default simulation.
    pub const OVERVIEW: Sandbox = Sandbox {
        title: "Overview",
        scenario: "try-overview",
        view: View::Overview,
        layers: &[],
        switches: &[],
        runs_by_itself: true,
        opens_at_highlight: true,
        // A key is hashed, a transaction commits in two topics, and a partition moves to a new member.
        highlight: Highlight {
            from: Time::from_millis(12_000),
            until: Time::from_millis(16_200),
            display_max: Duration::from_secs(15),
        },
    };

    /// The sandboxes on the home page.
    pub const TABS: [&Sandbox; 2] = [&Sandbox::TRANSACTIONS, &Sandbox::REBALANCES];
    pub const ALL: [&Sandbox; 3] = [&Sandbox::TRANSACTIONS, &Sandbox::REBALANCES, &Sandbox::OVERVIEW];

    /// Returns the sandbox of the view with this id.
    pub fn of_view(id: &str) -> Option<&'static Sandbox> {
        Sandbox::ALL.into_iter().find(|sandbox| sandbox.view.id() == id)
    }
}

/// Advances a new sandbox run to the time of its first picture.
pub(super) async fn seek_first_picture(sandbox: Option<&Sandbox>, player: &mut Player) {
    if let Some(sandbox) = sandbox {
        let end = player.timeline(0).horizon();
        let first = Position::after(if sandbox.opens_at_highlight { sandbox.highlight.from } else { end });
        player.runs.go_in_slices(first, None).await;
        player.set_mode(PaceMode::Live);
    }
}
