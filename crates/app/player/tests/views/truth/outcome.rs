//! Checks that every statement in a headline is true. A headline must not be green if there is a delivery problem, and
//! a red headline must say what is wrong.

use audit::Harm;
use engine::snapshot::ClientProcess;
use picture::{Statement, Tone};

use super::claims;
use super::screen::{Breach, Screen, own_id, pattern, words};
use super::state::State;

pub fn check(screen: &Screen<'_>) -> Vec<Breach> {
    let Some(item) = screen.items.iter().find(|item| own_id(item) == "outcome") else { return Vec::new() };
    let (Some(line), Some(tone)) = (&item.label, item.tone_as("outcome")) else { return Vec::new() };
    let Some(headline) = item.claims.first() else { return vec![("outcome without a claim", line.clone())] };
    let mut rules = Vec::new();
    for claim in &item.claims {
        // A green headline must be true for every compared run. Other headlines must be true for at least one run.
        let verdicts: Vec<bool> = screen.states.iter().filter_map(|it| claims::judge(claim, it, screen)).collect();
        if verdicts.contains(&false) && (tone == Tone::Good || !verdicts.contains(&true)) {
            rules.push("false claim");
        }
    }
    // The claim under a shared explanation may be about something else, such as a transaction in an offline partition.
    let is_explained =
        screen.picture.facts.iter().any(|(name, kind)| name.ends_with("outcome.kind") && !kind.is_empty());
    match tone {
        Tone::Bad if !is_explained && claims::judge(headline, &screen.states[0], screen).is_none() => {
            rules.push("red without a known claim");
        }
        Tone::Bad | Tone::Warn => {}
        Tone::Good => {
            rules.extend(screen.states.iter().filter_map(|state| against_green(screen.view, headline, state)))
        }
        _ => rules.extend(screen.states.iter().any(is_harmed).then_some("neutral over harm")),
    }
    // A headline may show "count × duration" only if the duration is exact and not an average.
    if pattern!(r"× \D").is_match(line) {
        rules.push("an average that nothing experienced");
    }
    rules.into_iter().map(|rule| (rule, line.clone())).collect()
}

fn is_harmed(state: &State) -> bool {
    state.is_loss_decided || Harm::ALL.into_iter().any(|harm| state.audit.count(harm) > 0)
}

fn against_green(view: &str, headline: &Statement, state: &State) -> Option<&'static str> {
    if is_harmed(state) {
        Some("green over harm")
    } else if view == "overview" && state.keys.iter().any(|key| key.routed.len() > 1) {
        Some("green over a split key")
    } else if speaks_of_dead_client(headline, state) {
        Some("green about a dead client")
    } else if matches!(view, "topic" | "overview" | "consumer" | "transaction") && state.read_twice().next().is_some() {
        Some("green over a record read twice")
    } else {
        matches!(&*headline.id, "deleted" | "deleted-unread").then_some("green about deleted records")
    }
}

fn speaks_of_dead_client(headline: &Statement, state: &State) -> bool {
    let clients = state.clients();
    let is_dead = |name: &str| clients.get(name).is_some_and(|process| *process != ClientProcess::Running);
    // A dead member is ignored once the group has removed it.
    let members = state.snapshot.groups.iter().flat_map(|group| &group.members);
    let holds = |id: &str| members.clone().any(|it| *it.member == *id && !it.assigned.is_empty());
    let mut dead = state.snapshot.consumers.iter().filter(|it| is_dead(&it.name));
    let is_missed = dead.any(|it| it.membership.as_ref().is_none_or(|own| holds(&own.member)));
    let names_one =
        headline.values.iter().filter(|(field, _)| field != "key").any(|(_, value)| words(value).any(is_dead));
    names_one || (headline.id == "keeping-up" && (is_missed || state.live_consumers().is_empty()))
}
