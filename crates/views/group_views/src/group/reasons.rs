//! The strip under the group that says why the selected partition has its owner in each of two runs.

use config_keys::names::GROUP_ID;
use engine::Scenario;
use engine::event::Name;
use messages::{Language, tr};
use moves::variation;
use parts::tag;
use picture::{Area, Item, Tone};
use viewkit::moved::{self, Side};

use super::model::Model;

/// Returns `None` if the group has no selected partition.
pub fn strip(model: &Model<'_>, area: Area) -> Option<Item> {
    let input = model.input;
    let compared = model.compared.as_ref()?;
    let row = compared.selected?;
    // An abbreviated topic would need a legend.
    let name = model.partition_name(row);

    let scenarios = [compared.other.scenario(), input.run().scenario];
    let unnamed = [input.was_here().swap_remove(0), tr!("In this run").to_owned()];
    let settings = input.compared_titles();
    let titles = settings.clone().map_or(unnamed, |titles| titles.map(|setting| tr!("With {setting}")));
    let side = |index: usize| {
        // A narrow strip has no chip, so its titles name the partition.
        let title = &titles[index];
        let runs = [title].into_iter().chain(settings.as_ref().map(|settings| &settings[index]));
        let named = runs.filter(|_| input.size.is_narrow()).map(|run| format!("{name} · {run}"));
        let reason = reason(model, scenarios[index], &compared.owners[index], row)?;
        Some(Side { title: named.chain([title.clone()]).collect(), reason })
    };
    let chip = |area: Area| {
        let width = tag::width(&name, tag::HEIGHT).min(area.width);
        tag::parts(Area::around(area.center(), width, tag::HEIGHT), &name, tag::State::Moved)
    };
    Some(moved::strip(area, &chip, Tone::Accent, &[side(0)?, side(1)?]))
}

/// Returns the wordings of why a row has its owner in one run.
///
/// Racks, unequal subscriptions and some libraries change an assignor's rule, so it is stated only if the owners
/// follow it. The choice of a sticky assignor depends on its history, and has no such rule.
fn reason(model: &Model<'_>, scenario: &Scenario, owners: &[Option<&Name>], row: usize) -> Option<Vec<String>> {
    let consumer = model.input.subject.label(owners[row]?);
    let mut specs = scenario.consumers.iter();
    let member = specs.find(|spec| spec.configs.get(GROUP_ID).is_some_and(|id| id == model.roster.group));
    let place_in_topic = model.ledger.rows[row].partition.partition as usize;
    let assigned = |rows: std::ops::Range<usize>| Vec::from_iter(owners[rows].iter().flatten().copied());

    let mut wordings = Vec::new();
    match member.map(variation::assignor_of) {
        Some("range") => {
            let first = row - place_in_topic;
            let topic = model.ledger.topic_place(row);
            let end = (row..owners.len()).find(|&other| model.ledger.topic_place(other) != topic);
            let of_topic = assigned(first..end.unwrap_or(owners.len()));
            if is_in_ranges(&of_topic) {
                let place = ordinal(place_in_topic + 1);
                let total = of_topic.len();
                // Translators: In English, the place is "2nd". In other languages it is the bare number.
                wordings.push(tr!("{place} of {total} in its topic, so {consumer}"));
                wordings.push(tr!("{place} of {total}, so {consumer}"));
            }
        }
        Some("roundrobin") => {
            let all = assigned(0..owners.len());
            if is_in_turns(&all) {
                let place = ordinal(assigned(0..row).len() + 1);
                let total = all.len();
                // Translators: In English, the place is "5th". In other languages it is the bare number.
                wordings.push(tr!("{place} of all {total} partitions, so {consumer}"));
                wordings.push(tr!("{place} of {total}, so {consumer}"));
            }
        }
        _ => {}
    }
    wordings.extend([tr!("Assigned to {consumer}"), consumer.to_owned()]);
    Some(wordings)
}

/// Whether each owner has one contiguous range, and the first ranges take the remainder.
fn is_in_ranges(owners: &[&Name]) -> bool {
    let lengths = Vec::from_iter(owners.chunk_by(|one, other| one == other).map(<[_]>::len));
    let is_even = lengths.windows(2).all(|pair| pair[1] <= pair[0] && lengths[0] <= pair[1] + 1);
    is_even && lengths.len() == distinct_count(owners)
}

/// Whether the owners take turns in a fixed order.
fn is_in_turns(owners: &[&Name]) -> bool {
    let later = owners.iter().skip(distinct_count(owners));
    later.zip(owners).all(|(later, earlier)| later == earlier)
}

fn distinct_count(owners: &[&Name]) -> usize {
    viewkit::names::distinct(owners.iter().map(|name| &***name)).len()
}

/// Returns "2nd" in English. The messages of other languages add their own sign to the number.
fn ordinal(number: usize) -> String {
    let suffix = match (number % 100, number % 10) {
        _ if !Language::current().is_english() => "",
        (11..=13, _) => "th",
        (_, 1) => "st",
        (_, 2) => "nd",
        (_, 3) => "rd",
        _ => "th",
    };
    format!("{number}{suffix}")
}
