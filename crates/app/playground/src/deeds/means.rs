//! Separates the commands that a user asked for from those that are only a means to that end.

use engine::Command;

/// Returns the commands of one action without those that only prepare or complete another of them.
pub fn ends(action: &[Command]) -> Vec<&Command> {
    // Clients are restarted, unsubscribed or closed only so that they do not create the deleted topic again.
    if let Some(deletion) = action.iter().find(|command| matches!(command, Command::DeleteTopic { .. })) {
        return vec![deletion];
    }
    let indexes = (0..action.len()).filter(|&index| !is_means(&action[index], &action[..index], &action[index + 1..]));
    indexes.map(|index| &action[index]).collect()
}

fn is_means(command: &Command, earlier: &[Command], later: &[Command]) -> bool {
    let starts_later = |name: &str| later.iter().any(|other| started(other) == Some(name));
    let closes_among = |others: &[Command], name: &str| others.iter().any(|other| closed(other) == Some(name));
    let sends_later = later.iter().any(|other| matches!(other, Command::Send { .. }));
    match command {
        // A restart stops the client first.
        Command::CloseConsumer { consumer, .. } => starts_later(consumer),
        // A consumer without a group also exits after it has closed.
        Command::Crash { client } => starts_later(client) || closes_among(earlier, client),
        // Only a running client can close.
        Command::Thaw { client } => closes_among(later, client),
        Command::InitTransactions { producer, .. } => {
            let begins = later.iter().any(|other| matches!(other, Command::BeginTransaction { .. }));
            begins || earlier.iter().any(|other| started(other) == Some(producer))
        }
        Command::BeginTransaction { .. } => sends_later,
        // A stream only follows the transaction that the user begins or ends.
        Command::SetWorkload { .. } => earlier.iter().chain(later).any(begins_or_ends_transaction),
        // The cleaner skips the active segment.
        Command::RollSegment { .. } => later.iter().any(|other| matches!(other, Command::CleanLog { .. })),
        Command::AlterGroupConfigs { .. } | Command::RemoveMembers { .. } => {
            later.iter().any(|other| started(other).is_some())
        }
        _ => started(command).is_some_and(|name| closes_among(later, name)),
    }
}

fn begins_or_ends_transaction(command: &Command) -> bool {
    matches!(
        command,
        Command::BeginTransaction { .. } | Command::CommitTransaction { .. } | Command::AbortTransaction { .. }
    )
}

fn started(command: &Command) -> Option<&str> {
    match command {
        Command::Producer(spec) => Some(&spec.name),
        Command::Consumer(spec) => Some(&spec.name),
        Command::ShareConsumer(spec) => Some(&spec.name),
        _ => None,
    }
}

fn closed(command: &Command) -> Option<&str> {
    match command {
        Command::Close { producer: name, .. } | Command::CloseConsumer { consumer: name, .. } => Some(name),
        _ => None,
    }
}
