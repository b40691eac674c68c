//! What a consumer's row says about it.

use engine::snapshot::{ClientProcess, ConsumerState};
use messages::tr;
use moves::actions;
use picture::Tone;

use super::member::Member;
use super::model::Model;

/// Returns the wordings of the status, longest first. For a consumer that is working normally, the only one is empty.
fn activity(model: &Model<'_>, member: &Member<'_>) -> (Vec<String>, Tone) {
    let quiet = |wordings: &[&str]| (Vec::from_iter(wordings.iter().map(|words| (*words).to_owned())), Tone::Dim);
    if member.is_resting {
        return quiet(&[tr!("Ready to poll"), tr!("Ready")]);
    }

    // The consumer's own problem comes first, then its part in the leading explanation, then its ordinary state.
    let part = viewkit::status::in_explanation(&model.input, member.name);
    match (viewkit::status::trouble(&model.input, member.name), part) {
        (Some(mut trouble), part) => {
            // Put longer wordings in front of the shared ones, for rows that have room.
            let longer = match (member.state, &trouble.wordings[..]) {
                (ConsumerState::Crashed, _) => Some(tr!("Crashed: its batch and its position are gone").to_owned()),
                (ConsumerState::Failed, [name, shorter]) if name != shorter => Some(tr!("Failed with {name}")),
                _ => None,
            };
            trouble.wordings.splice(..0, longer);
            let both = part.map(|part| format!("{} · {}", trouble.wordings[0], part.wordings[0]));
            trouble.wordings.splice(..0, both);
            (trouble.wordings, trouble.tone)
        }
        (None, Some(part)) => (part.wordings, part.tone),
        _ if member.state == ConsumerState::NotStarted => quiet(&[tr!("Not started")]),
        _ if member.state == ConsumerState::Rebalancing => quiet(&[tr!("Rebalancing")]),
        _ if member.membership().is_some_and(|it| it.owned.is_empty()) => quiet(&[tr!("No partitions")]),
        _ => quiet(&[""]),
    }
}

/// Returns the status, with the injected faults that it does not mention.
pub fn of(model: &Model<'_>, member: &Member<'_>) -> (Vec<String>, Tone) {
    let run = model.input.run();
    let (wordings, tone) = activity(model, member);
    let (usual, current) = run.starts.processing(member.name, run.snapshot.moment);
    // A consumer that has timed out, or that its group refuses, still runs. Its status must not hide injected faults.
    let running =
        member.client.filter(|client| member.state != ConsumerState::NotStarted && !actions::has_ended(client));
    let is_hiding = matches!(member.state, ConsumerState::Failed | ConsumerState::TimedOut);
    let with_hidden = |status: &str| match running {
        Some(client) if is_hiding && client.process == ClientProcess::Frozen => tr!("{status}, frozen"),
        Some(client) if is_hiding && client.is_paused => tr!("{status}, not polling"),
        _ => status.to_owned(),
    };
    let with_faults = |words: &str| match words {
        _ if current <= usual || running.is_none() => with_hidden(words),
        "" => tr!("Slow: {duration} per record", duration = messages::short_duration(current.0)),
        _ => tr!("{status}, slow", status = with_hidden(words)),
    };
    (wordings.iter().map(|words| with_faults(words)).collect(), tone)
}
