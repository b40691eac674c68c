//! Gives each producer its buttons, and a status that says which job it is working on, or its id and its epoch.

use analysis::transactions::{id_of, superseded};
use engine::snapshot::{ClientProcess, ProducerSnapshot};
use engine::transaction::ClientState;
use messages::tr;
use parts::Status;
use parts::client::State;
use picture::{ItemId, Tone};
use viewkit::Find;
use world::{Client, World};

use super::application::{self, Cursor, Output};
use super::model::Model;
use super::{call_list, calls, footer, offers, timeout};

/// With more producers, each has only the button that crashes it or brings it back.
const WITH_ALL_BUTTONS_MAX: usize = 4;

pub fn amend(model: &Model<'_>, world: &mut World) {
    let producers = &model.flow.producers;
    let is_superseded = superseded(&Vec::from_iter(producers.iter().map(|producer| producer.now)));
    for (producer, is_superseded) in producers.iter().zip(is_superseded) {
        let name = producer.name;
        let id = ItemId::producer(name).to_string();
        let last = model.flow.run.last.producer(name);
        let own = world.groups.iter_mut().find(|group| group.members.iter().any(|it| it.item.tone_as(&id).is_some()));
        if let Some((group, widest)) = own.zip(last.and_then(|last| identity(model, last).into_iter().next())) {
            group.widest_status = widest;
        }

        // A link in a caption cannot contain a space.
        let Some(client) = world.client_mut(&id) else { continue };
        let names = [id.replace(' ', "-"), "producers".to_owned(), format!("epoch:{name}"), format!("call:{name}")];
        client.item.names.extend(names.map(|name| (name, Tone::Ink)));
        if !model.ids.is_empty() && last.and_then(id_of).is_none() {
            client.rank = client.rank.map(|rank| rank + 1);
        }
        if let Some(now) = producer.now.filter(|_| client.rank.is_some()) {
            amend_client(model, client, now, is_superseded);
        }
    }
}

fn amend_client(model: &Model<'_>, client: &mut Client, now: &ProducerSnapshot, is_superseded: bool) {
    let is_application = client.key != *now.name;
    let mut activity = None;
    if model.input.subject.may_adjust("commands") && !is_application {
        let outputs = application::outputs(model, now);
        let cursor = Cursor::of(model, now, &outputs);
        let is_workload = model.flow.run.starts.last_workload(&now.name, model.flow.run.last.moment).is_some();
        let is_background = is_workload && id_of(now).is_none() && !model.ids.is_empty();
        let has_all = model.flow.producers.len() <= WITH_ALL_BUTTONS_MAX && !is_background;
        (client.buttons, client.item.menu) = offers::of_producer(model, now, &outputs, &cursor, has_all);
        activity = job(model, now, &outputs, &cursor).filter(|_| !is_workload && model.flow.may_command());
    }
    timeout::attach(model, client, now);

    // The band says that a transaction is open, so that needs no status.
    let is_open = now.client_state == Some(ClientState::InTransaction);
    let own = client.status.take().filter(|status| !(is_open && status.tone == Tone::Dim) || is_application);
    let latest = calls::listing(&now.name, model.past).pop();
    let has_failed = latest.as_ref().is_some_and(|line| line.exception().is_some());
    let shows_call = has_failed || (model.layers.calls && !footer::has_calls(model));
    let call =
        latest.filter(|_| shows_call && now.process == ClientProcess::Running).map(|line| call_list::status(&line));
    let outdated =
        (is_superseded && now.process == ClientProcess::Running).then(|| Status::new(tr!("Fenced"), Tone::Warn));
    let alarming = own.clone().filter(Status::is_alarming);
    let is_ending =
        matches!(now.client_state, Some(ClientState::CommittingTransaction | ClientState::AbortingTransaction));
    let status = alarming.or(outdated).or(call).or(activity.filter(|_| !is_ending)).or(own);
    client.state = client.state.map(|state| match state {
        State::Running if is_superseded && now.client_error.is_some() => State::Fenced,
        State::New if !is_application && !is_ending => State::Running,
        other => other,
    });

    client.status = with_identity(status, identity(model, now), model.input.subject.names_layer("ids"));
    if let Some((label, epoch)) = client.item.label.as_mut().zip(now.producer_epoch).filter(|_| id_of(now).is_some()) {
        *label += &tr!(", {detail}", detail = tr!("epoch {epoch}"));
    }
}

/// Adds an identity to a status. If both do not fit, a problem stays, unless the picture is about ids.
fn with_identity(status: Option<Status>, identity: Vec<String>, is_about_ids: bool) -> Option<Status> {
    let Some(first) = identity.first() else { return status };
    let Some(status) = status else { return Some(Status { wordings: identity, tone: Tone::Dim, icon: None }) };
    let mut wordings = Vec::from_iter(status.wordings.iter().map(|words| format!("{words} · {first}")));
    if status.is_alarming() && !is_about_ids {
        wordings.extend(status.wordings.iter().cloned());
    }
    wordings.extend(identity);
    Some(Status { wordings, ..status })
}

/// The wordings of what the layers tell about a producer: its transactional id, its producer id and its epoch.
fn identity(model: &Model<'_>, producer: &ProducerSnapshot) -> Vec<String> {
    let layers = model.layers;
    if layers.producer_ids {
        return Vec::from_iter(producer.producer_id.map(|number| format!("PID {number}")));
    }
    let Some(id) = id_of(producer) else { return Vec::new() };
    let says_more = id != &*producer.name && crate::owner::of_id(&model.input, id).is_none();
    let shows_id = model.input.subject.names_layer("ids") || (layers.ids && says_more);
    let epoch = producer.producer_epoch.filter(|_| layers.epochs);

    // An author who has chosen the producer id wants to see that one.
    let is_chosen =
        model.flow.run.scenario.cluster.first_producer_id.is_some() && model.input.subject.names_layer("ids");
    if let Some(id) = producer.producer_id.filter(|_| is_chosen) {
        return Vec::from_iter(epoch.map(|epoch| tr!("id {id}, epoch {epoch}")).into_iter().chain([tr!("id {id}")]));
    }
    let epoch = epoch.map(|epoch| tr!("epoch {epoch}"));
    match (shows_id, epoch) {
        (true, Some(epoch)) => vec![format!("{id} · {epoch}"), epoch],
        (true, None) => vec![tr!("ID: {id}"), id.to_owned()],
        (false, epoch) => Vec::from_iter(epoch),
    }
}

/// Names the job that the Send buttons are about, if that has been attempted or the script will send it.
fn job(model: &Model<'_>, now: &ProducerSnapshot, outputs: &[Output], cursor: &Cursor) -> Option<Status> {
    let (leads, job) = cursor.activity(now.client_state == Some(ClientState::InTransaction));
    let output =
        outputs.first().filter(|it| cursor.has_attempted(job) || it.is_scripted(model.flow.run, &now.name, job))?;
    let [long, short] = leads.map(|lead| format!("{lead} {}", output.key(job)));
    Some(Status::new(long, Tone::Dim).or(short))
}
