//! The `group` view: who owns which partition? A tag turns dashed when its member lets go, and travels to its new owner.
//!
//! If records flow and there is room, the group stands beside the lanes of its topics. Otherwise the partitions are only
//! tags. Compared runs get a frame each, and so do the groups that read a topic in focus. The focus `load:GROUP` or
//! `protocols:GROUP` replaces the bars, and `coordinator:GROUP` the whole picture. The modules `load`, `protocols` and
//! `lookup` list the names that they add.
//!
//! After a switch, and in the later of compared runs, `compared` finds the partitions that have another owner
//! than in the other run.
//!
//! Layers: `heartbeats` (the coordinator and the wires to it), `history` (the bars), `epochs` (with the assignor and
//! the group leader), `states` (the names of states and callbacks) and `future` (bars for the whole time bar and their
//! sums, in place of the last minute). The option `headline` is `stopped`, `moved` or `unread`.
//!
//! Layers that are drawn only where named: `caches` (lost by the latest moves), `cleared-caches` (lost by any
//! revocation), `turns` (tags land one at a time), `applications` (each label needs every partition) and `offsets`
//! (the committed offsets, in the coordinator's picture).
//!
//! Layers for lessons: `latest-change` (the bars and the totals start at the latest change of membership),
//! `separated` (tags are marked if they break co-partitioning, and not if they have moved) and `own-marks` (no marks
//! of a comparison with another run).
//!
//! Names: `records`, `records:TOPIC-N`, `heartbeats`, `heartbeat:NAME`, `countdown`,
//! `consumer:NAME`, `partition:TOPIC-N` (its lane or its tag), `bar:TOPIC-N`, `coordinator`, `state`, `barrier` (classic
//! groups), `unowned` (the partitions in transit), `history` (the bars and their total), `group:ID`, and for
//! each of several frames `run:N` and `moved:N`.

pub mod assignments;
mod barrier;
mod body;
mod compared;
mod coordinator;
mod heartbeats;
mod history;
mod lanes;
mod load;
mod lookup;
mod members;
mod menu;
mod model;
mod protocols;
mod reasons;
mod records;
mod result;
mod rows;
mod seats;
mod sides;
mod status;
mod tags;
pub(crate) mod waits;

use analysis::groups::{APPLICATIONS, HISTORY, Member, SEPARATED, TURNS};
use messages::{tr, trn};
use picture::{Control, Picture};
use viewkit::{Beat, Definition, Input, Subject, Trace, as_sentence};

use crate::ownership::{self, Aspect, FUTURE, Kind, LATEST_CHANGE, Measure, Pace, others, switches};
use body::Body;
pub(crate) use members::draw_strip;
pub(crate) use model::Model;

const PACE: Pace =
    Pace { handover: 1_200, change: Beat::CHANGE, other: 450, turn: None, is_key: |kind| kind != Kind::Other };

pub(crate) const HEARTBEATS: &str = "heartbeats";
const EPOCHS: &str = "epochs";
const STATES: &str = "states";
const CACHES: &str = "caches";
const CLEARED_CACHES: &str = "cleared-caches";
const OWN_MARKS: &str = "own-marks";
const OFFSETS_LAYER: &str = "offsets";
pub const LAYERS: &[&str] =
    &[HEARTBEATS, HISTORY, EPOCHS, STATES, FUTURE, CACHES, CLEARED_CACHES, TURNS, APPLICATIONS, OFFSETS_LAYER];
pub const LESSON_LAYERS: &[&str] = &[LATEST_CHANGE, SEPARATED, OWN_MARKS];
/// The layers that "Details" turns on. The others are not true of every group.
const DETAIL_LAYERS: &[&str] = &[HEARTBEATS, HISTORY, EPOCHS, STATES, FUTURE];

pub const DEFINITION: Definition = Definition {
    keeps: |event| ownership::keeps(event) || lookup::keeps(event),
    beats,
    has_clock: true,
    section: &values::views::group::SECTION,
    draw,
    measure,
};

fn is_named(subject: &Subject, layer: &str) -> bool {
    analysis::groups::is_opted_in(&subject.viewpoint(), layer)
}

fn beats(trace: &Trace<'_>) -> Vec<Beat> {
    // Without epochs and states, little changes between handovers, so the clock hardly stops.
    let has_details = trace.subject.shows(STATES) || trace.subject.shows(EPOCHS);
    let pace = if has_details { PACE } else { Pace { other: 100, ..PACE } };
    let pace = Pace { turn: is_named(trace.subject, TURNS).then_some(Beat::TRIP), ..pace };
    if ownership::aspect(trace.subject) == Aspect::Coordinator {
        lookup::beats(trace)
    } else {
        ownership::beats(trace, pace)
    }
}

/// Whether it lays out compared runs itself. The other aspects are drawn once for each run.
pub fn compares(subject: &Subject) -> bool {
    ownership::aspect(subject) == Aspect::Ownership
}

/// The switches in the header.
fn controls(input: &Input<'_>, group: &str) -> Vec<Control> {
    let mut controls = Vec::from_iter(ownership::group_switch(input, group));
    if ownership::aspect(input.subject) != Aspect::Coordinator {
        controls.extend(switches::variations(input, group));
        controls.extend(switches::headline(
            input,
            Measure::chosen(&input.subject.viewpoint()),
            Some(tr!("Active partitions")),
        ));
        controls.extend(viewkit::header::details(input, DETAIL_LAYERS));
    }
    controls
}

fn measure(input: &Input<'_>) -> f32 {
    let Some(group) = ownership::group_of(input.run().scenario, input.run().last, input.subject) else {
        return viewkit::SIZE_MIN.height;
    };
    let sides = sides::choose(input, group);
    let groups = Vec::from_iter(sides.iter().map(|side| side.roster.group));
    let body = match ownership::aspect(input.subject) {
        Aspect::Coordinator => lookup::height(input, group),
        _ => Body::new(input, &sides).height() + others::height(input, &groups) + switches::values_height(input, group),
    };
    viewkit::header::measure(input, body, !controls(input, group).is_empty())
}

fn draw(input: &Input<'_>) -> Picture {
    let Some(group) = ownership::group_of(input.run().scenario, input.run().last, input.subject) else {
        return ownership::no_group(input);
    };
    viewkit::header::above(input, controls(input, group), &[], &|input| match ownership::aspect(input.subject) {
        Aspect::Coordinator => lookup::draw(input, group),
        _ => switches::with_values(input, group, &|input| {
            let sides = sides::choose(input, group);
            let groups = Vec::from_iter(sides.iter().map(|side| side.roster.group));
            others::counted(input, &groups, &|input| Body::new(input, &sides).draw())
        }),
    })
}

fn summary(model: &Model<'_>) -> String {
    let mut sentences =
        vec![tr!("Group {group} is {state}.", group = model.roster.group, state = model.state().name())];

    // List each consumer's partitions, or only count them in a large group.
    let owners: Vec<_> = model.members.iter().filter(|member| !member.held.is_empty()).collect();
    if owners.len() > 4 {
        let consumers = owners.len();
        sentences.push(trn!(
            partitions = model.owned_count(),
            "{consumers} consumers share {partitions} partition.",
            "{consumers} consumers share {partitions} partitions."
        ));
    } else if !owners.is_empty() {
        let owns = |member: &&Member<'_>| {
            tr!(
                "{consumer} owns {partitions}",
                consumer = model.roster.label(member.place),
                partitions = model.ledger.list(&member.held)
            )
        };
        let clauses = owners.iter().map(owns).reduce(|first, second| tr!("{first}; {second}"));
        sentences.extend(clauses.as_deref().map(as_sentence));
    }

    // Distinguish the partitions that the coordinator keeps for a stopped member from those that nobody has.
    let (reserved, unowned): (Vec<usize>, Vec<usize>) =
        model.unowned().into_iter().partition(|&row| model.partitions[row].keeper.is_some());
    if !reserved.is_empty() {
        let partitions = model.ledger.list(&reserved);
        sentences.push(trn!(count = reserved.len(), "{partitions} is reserved.", "{partitions} are reserved."));
    }
    if !unowned.is_empty() {
        let partitions = model.ledger.list(&unowned);
        sentences.push(trn!(count = unowned.len(), "{partitions} has no owner.", "{partitions} have no owner."));
    }

    // End with the group's problem, if it has one.
    sentences.extend(model.shown_problem().map(|problem| as_sentence(&problem.headline[0])));
    messages::paragraph(&sentences)
}
