//! Faults in a cluster of three brokers and its links. `recovery.rs` repairs them.

use engine::rng::Stream;
use engine::{Command, Duration};

/// A broker or a link fails or recovers.
pub(super) fn fault(random: &mut Stream, clients: &[&str]) -> Command {
    let broker = random.below(3) as u32 + 1;
    match random.below(16) {
        0 | 1 => Command::KillBroker { broker },
        2 => Command::StopBroker { broker },
        3..=5 => Command::StartBroker { broker },
        6 => Command::PauseBroker { broker },
        7 | 8 => Command::ResumeBroker { broker },
        9 => Command::CutLink { from: node(random, clients), to: node(random, clients) },
        10 | 11 => Command::HealLink { from: node(random, clients), to: node(random, clients) },
        12 => Command::SlowLink {
            from: node(random, clients),
            to: node(random, clients),
            delay: Duration(random.below(1_500_000)),
        },
        13 => Command::HoldFetches { broker },
        14 => Command::ReleaseFetches { broker },
        _ => Command::FetchOnce { broker },
    }
}

fn node(random: &mut Stream, clients: &[&str]) -> String {
    match random.below(8) {
        0 => "controller".to_string(),
        1..=3 => clients[random.below(clients.len() as u64) as usize].to_string(),
        _ => format!("broker-{}", random.below(3) + 1),
    }
}
