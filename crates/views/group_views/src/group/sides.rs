//! Chooses the sides of the picture. A side is one group in one run.

use std::rc::Rc;

use analysis::groups::drawn_groups;
use messages::tr;
use picture::{Action, Control, Item, Picture, ViewChange};
use viewkit::groups::is_generated;
use viewkit::{Input, titles};

use crate::ownership::Roster;

const SIDES_MAX: usize = 8;

pub struct Side<'a> {
    pub input: Input<'a>,
    pub roster: Roster<'a>,
    pub title: String,
    /// The `N` in the `runN` prefix of item ids. The first group of each run has that run's number.
    pub number: usize,
}

/// Returns one `Side` per group and simulation run. `first` is the main group.
pub fn choose<'a>(input: &Input<'a>, first: &'a str) -> Vec<Side<'a>> {
    let subject = input.subject;

    // Each simulation run gets an input of its own.
    let runs = if super::compares(subject) { input.runs } else { &input.runs[..1] };
    let groups_of =
        |own: &Input<'a>| drawn_groups(own.run().scenario, own.run().last, &subject.viewpoint(), first, runs.len() > 1);
    let baseline = input.baseline.filter(|_| runs.len() == 1);
    let inputs = (0..runs.len()).map(|side| Input { baseline, ..input.side(side) });
    let has_others = inputs.clone().flat_map(|own| groups_of(&own)).any(|group| group != first);

    let mut sides = Vec::new();
    let mut last_number = runs.len();
    for (index, (own, run_title)) in inputs.zip(titles::of(input, first)).enumerate() {
        for (place, group) in groups_of(&own).into_iter().enumerate().take(SIDES_MAX / runs.len()) {
            let roster = Roster::new(group, runs.iter().map(|run| (run.scenario, run.last)), subject);
            let is_shared = own.run().last.share_consumers.iter().any(|consumer| &*consumer.group == group);

            // With one run, the title names the group. With several, it names the run.
            let title = match runs.len() {
                // Translators: A share group. The value is a name such as "group-1".
                1 if is_generated(group) && is_shared => tr!("Share {group}"),
                // Translators: A consumer group. The value is a name such as "group-1".
                1 if is_generated(group) => tr!("Consumer {group}"),
                1 if is_shared => tr!("Share group {group}"),
                1 => tr!("Consumer group {group}"),
                _ if has_others => format!("{} · {group}", run_title.name),
                _ => run_title.name.clone(),
            };

            // The first group of a run has that run's number. Other groups are numbered after the last run.
            last_number += usize::from(place > 0);
            let number = if place > 0 { last_number } else { index + 1 };
            sides.push(Side { input: own, roster, title, number });
        }
    }
    sides
}

/// Merges the picture of one group into the main picture. A prefix such as `run2` keeps the ids unique.
pub fn merge(picture: &mut Picture, side: Picture, number: usize) {
    let own = |id: String| format!("run{number}/{id}");
    for mut item in side.items.into_iter().map(Rc::unwrap_or_clone) {
        // A command applies to every simulation run, so its target has no prefix.
        for entry in &mut item.menu {
            entry.name = entry.name.take().map(|name| name.on(&item.id));
        }
        let id = own(item.id);
        let click = item.click.map(|_| Action::View(ViewChange::Select(id.clone())));
        picture.add(Item { id, click, parent: item.parent.map(own), ..item });
    }
    picture.controls.extend(side.controls.into_iter().map(|control| Control { id: own(control.id), ..control }));
}
