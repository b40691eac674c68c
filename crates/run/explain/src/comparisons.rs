//! Counts what is placed differently in another run. Nothing moves in Kafka itself, so every wording says that this
//! is another run.

use analysis::{Change, Other, Scene};
use config_keys::names::GROUP_ID;
use engine::{Duration, Scenario};
use messages::{grouped, tr, trn};

use crate::explanation::{Color, Explanation};
use crate::kind::Kind;
use crate::run::NAMED_MAX;

/// For how long a comparison is told in a run that goes on after the switch.
const NEWS: Duration = Duration::from_secs(5);

/// Whether the runs stand side by side, or the switch between them is the latest thing that the user has done.
pub(crate) fn is_news(scene: &Scene<'_>) -> bool {
    match scene.other {
        None => false,
        Some(Other::Beside(_)) => true,
        Some(Other::Earlier(baseline)) => baseline.placements.switched.is_some_and(|(time, command_count)| {
            let has_acted = scene.run().timeline.commands().len() > command_count;
            !has_acted && (time..time + NEWS).contains(&scene.now())
        }),
    }
}

/// Creates a neutral explanation from its wordings, and begins the longer ones with this run's setting.
fn titled(scene: &Scene<'_>, kind: Kind, count: usize, wordings: [String; 2]) -> Explanation {
    let mut explanation = Explanation::new(kind, Color::Neutral, "");
    explanation.counting(count as u64).headline.clear();
    if let Some([_, setting]) = scene.compared_titles() {
        // Translators: The setting is a text such as "librdkafka". The result is "4 of 6 keys go to another partition".
        explanation.headline.extend(wordings.iter().map(|result| tr!("With {setting}, {result}")));
        explanation.standalone.push(tr!("In a new run with {setting}, {result}", result = wordings[1]));
    }
    explanation.standalone.extend(wordings.iter().map(|result| tr!("New run: {result}")));
    for mut wording in wordings {
        wording.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
        explanation.or(&wording).standalone.push(wording);
    }
    explanation
}

/// Counts the keys that are in another partition. It says nothing if none is and no setting could have moved one.
pub(crate) fn keys(scene: &Scene<'_>) -> Option<Explanation> {
    if !is_news(scene) {
        return None;
    }
    let keys = scene.moved_keys();
    let could_move = matches!(scene.change(), Some(Change::Partitions | Change::Library));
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
    let new_run = match scene.same_send_count() {
        _ if !keys.is_complete => tr!("This is a new run, compared by its newest records.").to_owned(),
        Some(records) => trn!(
            records,
            "This is a new run of the same {records} send.",
            "This is a new run of the same {records} sends."
        ),
        None => tr!("This is a new run.").to_owned(),
    };
    let mut explanation = if keys.moved.is_empty() || scene.run().has_one_topic {
        titled(scene, Kind::KeysMoved, keys.moved_count, wordings)
    } else {
        // Only the topics in which a key has moved are counted.
        let topics = ordering::set(keys.moved.iter().map(|moved| &*moved.topic));
        let topics = messages::list_at_most(topics, NAMED_MAX);
        // Translators: The result is a text such as "4 of 6 keys go to another partition".
        let named = wordings.map(|result| tr!("{result} in {topics}"));
        titled(scene, Kind::KeysMoved, keys.moved_count, named)
    };
    explanation
        .because(&messages::sentences(&new_run, &tr!("Stored records never change partition.")))
        .because(tr!("This is a new run. Stored records never move."))
        .because(tr!("This is a new run."));
    Some(explanation)
}

/// Counts the partitions that have another owner. It says nothing if none has and no setting could have changed one.
pub(crate) fn owners(scene: &Scene<'_>) -> Option<Explanation> {
    if !is_news(scene) {
        return None;
    }
    let owners = scene.moved_owners();
    let moved = owners.moved.len();
    if owners.compared == 0 || (moved == 0 && scene.change() != Some(Change::Assignor)) {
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
    let mut explanation = titled(scene, Kind::OwnersMoved, moved, wordings);
    let members = member_count(scene.run().scenario);
    if members == member_count(scene.other?.scenario()) {
        explanation.because(&trn!(
            members,
            "This is a new run with the same {members} member. It is not a rebalance.",
            "This is a new run with the same {members} members. It is not a rebalance."
        ));
    }
    explanation.because(tr!("This is a new run, not a rebalance."));
    Some(explanation)
}

/// Counts the consumers that are in a group from the start.
fn member_count(scenario: &Scenario) -> usize {
    let members =
        scenario.consumers.iter().filter(|spec| spec.assign.is_empty() && spec.configs.contains_key(GROUP_ID));
    members.filter(|spec| spec.start.is_none() && scenario.includes(&spec.only)).count()
}
