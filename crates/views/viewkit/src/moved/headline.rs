//! The headlines that count what has moved, and the names by which they refer to the two runs.

use config_keys::names::GROUP_ID;
use engine::{Duration, Scenario};
use messages::{Language, grouped, tr, trn};
use moves::variation;
use picture::Statement;

use super::{Change, Keys, Other, Owners, sends};
use crate::{Input, Kind, Outcome, Severity};

/// For how long the comparison leads in a run that goes on after the switch.
const NEWS: Duration = Duration::from_secs(5);

impl Input<'_> {
    /// What sets the other run and this one apart, such as "Java" and "librdkafka". Both read well after "with".
    pub fn compared_titles(&self) -> Option<[String; 2]> {
        let titles = variation::titles(&[self.other()?.scenario(), self.run().scenario])?;
        let mut titles = <[String; 2]>::try_from(titles).ok()?;
        // A title such as "Fix: explicit" does not fit into a sentence.
        if titles.iter().any(|title| title.contains([':', '：'])) {
            return None;
        }
        // A list begins an assignor's name with a capital letter, but an English sentence does not.
        if self.change() == Some(Change::Assignor) && Language::current().is_english() {
            titles.iter_mut().for_each(|title| title.make_ascii_lowercase());
        }
        Some(titles)
    }

    /// The wordings of a caption for the outlines of the other run, longest first.
    pub fn was_here(&self) -> Vec<String> {
        let named = self.compared_titles().map(|[setting, _]| {
            // Translators: The setting is a text such as "Java" or "3 partitions".
            [tr!("Was here with {setting}"), tr!("With {setting}")]
        });
        let unnamed = if self.first.is_some() { tr!("In the first run") } else { tr!("In the previous run") };
        named.into_iter().flatten().chain([unnamed, tr!("Was here")].map(str::to_owned)).collect()
    }
}

/// Creates a neutral headline from its wordings, and begins the longer ones with this run's setting.
fn titled(input: &Input<'_>, id: &str, count: usize, wordings: [String; 2]) -> Outcome {
    let setting = input.compared_titles().map(|[_, setting]| setting);
    let with_setting = setting.iter().flat_map(|setting| {
        // Translators: The setting is a text such as "librdkafka". The result is "4 of 6 keys go to another partition".
        wordings.iter().map(move |result| tr!("With {setting}, {result}"))
    });
    let alone = wordings.iter().map(|wording| crate::names::capitalized(wording));
    let claim = Statement { id: id.into(), values: vec![("count".into(), count.to_string())] };

    // Where there is no detail line, the headline itself says that this is another run.
    let in_new_run = setting.iter().map(|setting| tr!("In a new run with {setting}, {result}", result = wordings[1]));
    let in_new_run = in_new_run.chain(wordings.iter().map(|result| tr!("New run: {result}")));
    let headline = in_new_run.chain(alone.clone()).collect();
    let comparison = Some(Box::new(Outcome { headline, ..Outcome::neutral("") }));
    Outcome { headline: with_setting.chain(alone).collect(), claim: Some(claim), comparison, ..Outcome::neutral("") }
}

/// Returns the headline about keys. There is none if no key has moved and no setting could have moved one.
pub fn keys_outcome(input: &Input<'_>, keys: &Keys) -> Option<Outcome> {
    let could_move = matches!(input.change(), Some(Change::Partitions | Change::Library));
    if keys.compared == 0 || (keys.moved_count == 0 && !could_move) {
        return None;
    }
    let total = grouped(keys.compared);
    let wordings = match (keys.moved_count, keys.compared) {
        (0, 1) => [tr!("the key goes to the same partition"), tr!("the key stays")].map(str::to_owned),
        (_, 1) => [tr!("the key goes to another partition"), tr!("the key goes elsewhere")].map(str::to_owned),
        (0, _) => [tr!("all {total} keys go to the same partitions"), tr!("no key goes elsewhere").to_owned()],
        (moved, _) => [
            trn!(
                moved,
                "{moved} of {total} keys goes to another partition",
                "{moved} of {total} keys go to another partition"
            ),
            trn!(moved, "{moved} of {total} keys goes elsewhere", "{moved} of {total} keys go elsewhere"),
        ],
    };

    // Every wording of the detail line says that this is another run.
    let new_run = match sends::same_count(input) {
        _ if !keys.is_complete => tr!("This is a new run, compared by its newest records.").to_owned(),
        Some(records) => trn!(
            records,
            "This is a new run of the same {records} send.",
            "This is a new run of the same {records} sends."
        ),
        None => tr!("This is a new run.").to_owned(),
    };
    let outcome = titled(input, "keys-moved", keys.moved_count, wordings)
        .because(messages::sentences(&new_run, &tr!("Stored records never change partition.")))
        .because(tr!("This is a new run. Stored records never move."))
        .because(tr!("This is a new run."));
    Some(outcome)
}

/// Returns the headline about owners. There is none if no owner differs and no setting could have changed one.
pub fn owners_outcome(input: &Input<'_>, owners: &Owners) -> Option<Outcome> {
    let moved = owners.moved.len();
    if owners.compared == 0 || (moved == 0 && input.change() != Some(Change::Assignor)) {
        return None;
    }
    let total = grouped(owners.compared);
    let wordings = match (moved, owners.compared) {
        (0, _) => [tr!("every partition has the same owner"), tr!("the owners are the same")].map(str::to_owned),
        // The number of compared partitions would contradict a picture that has more of them.
        _ if owners.has_more => [
            trn!(moved, "{moved} partition has another owner", "{moved} partitions have another owner"),
            trn!(moved, "{moved} owner differs", "{moved} owners differ"),
        ],
        (_, 1) => [tr!("the partition has another owner"), tr!("the owner differs")].map(str::to_owned),
        _ => [
            trn!(
                moved,
                "{moved} of {total} partitions has another owner",
                "{moved} of {total} partitions have another owner"
            ),
            trn!(moved, "{moved} of {total} owners differs", "{moved} of {total} owners differ"),
        ],
    };
    let mut outcome = titled(input, "owners-moved", moved, wordings);
    let members = member_count(input.run().scenario);
    if members == member_count(input.other()?.scenario()) {
        outcome = outcome.because(trn!(
            members,
            "This is a new run with the same {members} member. It is not a rebalance.",
            "This is a new run with the same {members} members. It is not a rebalance."
        ));
    }
    Some(outcome.because(tr!("This is a new run, not a rebalance.")))
}

/// Counts the consumers that are in a group from the start.
fn member_count(scenario: &Scenario) -> usize {
    let members =
        scenario.consumers.iter().filter(|spec| spec.assign.is_empty() && spec.configs.contains_key(GROUP_ID));
    members.filter(|spec| spec.start.is_none() && scenario.includes(&spec.only)).count()
}

/// Lets a comparison take the place of a view's headline for as long as the comparison is the latest news.
pub fn lead(input: &Input<'_>, own: Outcome, comparison: Option<Outcome>) -> Outcome {
    Outcome { comparison: comparison.filter(|_| is_news(input)).map(Box::new), ..own }
}

fn is_news(input: &Input<'_>) -> bool {
    let options = &input.subject.options;
    match input.other() {
        None => false,
        // A lesson's step that chooses its headline is about something else than the comparison.
        Some(_) if options.is_narrated && options.explanation.as_deref().is_some_and(|lead| lead != "moved") => false,
        Some(Other::Beside(_)) => !options.is_narrated,
        Some(Other::Earlier(baseline)) => baseline.placements.switched.is_some_and(|(time, command_count)| {
            let has_acted = input.run().timeline().commands().len() > command_count;
            let goes_on = options.is_live || options.is_narrated;
            !has_acted && time <= input.now && !(goes_on && time + NEWS <= input.now)
        }),
    }
}

impl Outcome {
    /// Gives the headline the words of a comparison. A problem stays the headline, and the claim stays the view's.
    pub(crate) fn compared(self, comparison: Outcome) -> Outcome {
        let is_same = comparison.claim.iter().flat_map(|claim| &claim.values).any(|(_, count)| count == "0");
        let is_news = self.severity == Severity::Good && self.kind.is_some_and(|kind| kind != Kind::Healthy);
        if !self.severity.is_fine() || (is_same && is_news) {
            return self.and(Outcome { detail: Vec::new(), ..comparison });
        }
        let mentions = self.mentions.into_iter().chain(comparison.claim.clone()).collect();
        Outcome { claim: self.claim, mentions, ..comparison }
    }
}
