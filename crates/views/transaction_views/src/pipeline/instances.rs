//! What each instance of an application says: after which output it has crashed, what it is doing, or its epoch.

use analysis::pipeline::Instance;
use engine::snapshot::{ClientProcess, ConsumerState};
use engine::transaction::{ClientState, TransactionEvent};
use engine::{EventKind, NodeId, Time};
use moves::actions::{self, Verb};
use parts::Status;
use picture::{ItemId, Tone};
use viewkit::{Find, Offers};
use world::{Client, World};

use super::chain::{Chain, Stage};

pub fn amend(chain: &Chain<'_>, stage: &Stage<'_>, world: &mut World) {
    // What an application has read shows in its output.
    world.groups.iter_mut().filter(|group| !group.writes.is_empty()).for_each(|group| group.held_count = 0);
    for instance in &stage.application.instances {
        let id = ItemId::consumer(&instance.name).to_string();
        let Some(client) = world.client_mut(&id) else { continue };

        // A link in a caption cannot contain a space.
        let names = [id.replace(' ', "-"), "app".to_owned(), "commit".to_owned()];
        client.item.names.extend(names.map(|name| (name, Tone::Ink)));
        if client.rank.is_some() && client.has_started {
            amend_client(chain, stage, instance, client);
        }
    }
}

fn amend_client(chain: &Chain<'_>, stage: &Stage<'_>, instance: &Instance, client: &mut Client) {
    let input = &chain.flow.input;
    let snapshot = chain.flow.run.snapshot;
    let crash = latest_crash(chain, instance);
    client.item.names.extend(crash.map(|_| ("crash".to_owned(), Tone::Bad)));

    // Its actions stop or resume the process. If a copier has lost its producer, they apply to that producer.
    let has_lost_producer = stage.application.has_lost_producer(snapshot, instance);
    let offers = Offers::of(input, |state| {
        let mut offers = match has_lost_producer {
            true => actions::producer(state, &instance.producer, None),
            false => actions::consumer(state, &instance.name),
        };
        offers.retain(|offer| matches!(offer.verb, Verb::Crash | Verb::Restart | Verb::Freeze | Verb::Unfreeze));
        offers
    });
    let button = offers.button(&client.item.id, &client.name, &[Verb::Crash, Verb::Restart]);
    client.buttons = Vec::from_iter(button.filter(|_| chain.flow.may_command()));
    client.item.menu.retain(|entry| matches!(entry.action, picture::Action::Skip(_)));
    client.item.menu.splice(..0, offers.menu());

    let state = snapshot.consumer(&instance.name).map(|consumer| consumer.state);
    if state != Some(ConsumerState::Failed) && has_lost_producer {
        client.status = Some(Status::new("Its producer is down", Tone::Bad).or("No producer"));
        return;
    }

    let is_crashed = state == Some(ConsumerState::Crashed);
    let history = crash.map(|time| crash_status(chain, stage, instance, time, !is_crashed));
    if let Some((label, history)) = client.item.label.as_mut().zip(history.as_ref()) {
        *label += &format!(". {}", history.wordings[0]);
    }
    let own = client.status.take().filter(|status| status.is_alarming() && !(is_crashed && history.is_some()));
    let status = own.or_else(|| ending(chain, instance)).or(history);
    client.status = match (status, epoch(chain, instance)) {
        (Some(mut status), Some(epoch)) => {
            status.wordings.insert(0, format!("{} · {}", status.wordings[0], epoch.wordings[1]));
            Some(status)
        }
        (status, epoch) => status.or(epoch),
    };
}

fn ending(chain: &Chain<'_>, instance: &Instance) -> Option<Status> {
    let producer =
        chain.flow.run.snapshot.producer(&instance.producer).filter(|it| it.process == ClientProcess::Running)?;
    match producer.client_state? {
        ClientState::CommittingTransaction => Some(Status::new("Committing", Tone::Accent)),
        ClientState::AbortingTransaction => Some(Status::new("Aborting", Tone::Accent)),
        _ => None,
    }
}

fn latest_crash(chain: &Chain<'_>, instance: &Instance) -> Option<Time> {
    let crash = chain.flow.run.past.iter().rfind(|event| {
        matches!(&event.kind, EventKind::Transaction(TransactionEvent::ClientCrashed { client: NodeId::Consumer { name } })
            if **name == *instance.name)
    });
    Some(crash?.moment.time)
}

/// Such as "Crashed after bob".
fn crash_status(chain: &Chain<'_>, stage: &Stage<'_>, instance: &Instance, crash: Time, has_restarted: bool) -> Status {
    let own = stage.progress.derived.iter().filter(|(_, entry)| *entry.record.producer == *instance.producer);
    let last = own.filter(|(_, it)| it.record.timestamp <= crash).max_by_key(|(_, it)| it.appended);
    let key = last.map(|(source, entry)| chain.tile(&entry.record, *source).key.remove(0));
    let (end, brief, tone) =
        if has_restarted { (", restarted", "Restarted", Tone::Dim) } else { ("", "Crashed", Tone::Bad) };
    let long = key.map(|key| format!("Crashed after {key}{end}"));
    Status { wordings: long.into_iter().chain([brief.to_owned()]).collect(), tone, icon: None }
}

fn epoch(chain: &Chain<'_>, instance: &Instance) -> Option<Status> {
    let producer =
        chain.flow.run.snapshot.producer(&instance.producer).filter(|_| chain.flow.input.subject.shows("epochs"))?;
    let epoch = format!("epoch {}", producer.producer_epoch?);
    let id = producer.transactional_id.as_deref()?;
    Some(Status::new(format!("{id} · {epoch}"), Tone::Dim).or(epoch))
}
