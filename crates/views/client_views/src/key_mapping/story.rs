//! Adds the sentence of a run's key map to its explanations.

use analysis::Scene;
use keymap::KeyMap;
use messages::{tr, trn};
use picture::Severity;
use viewkit::explain::{Aspects, Color, Explanation, Kind, RunEntity, RunFacts, Scope, Source, Story};

use super::{focused, source, sources};

const KINDS: [Kind; 6] = [
    Kind::KeysPlaced,
    Kind::KeysCompared,
    Kind::KeysRemapped,
    Kind::MatchesJava,
    Kind::NotByKey,
    Kind::UnknownPartitions,
];

pub static STORY: Story = Story { scope, add, compare: |scene| sentence(&focused(scene)?), ..Story::GENERAL };

/// Whether a kind is one of the key map's own sentences.
pub fn is_own(kind: Kind) -> bool {
    KINDS.contains(&kind)
}

fn scope(scene: &Scene<'_>) -> Scope {
    let sources = sources(scene);
    let source = source::focused(&sources, scene.viewpoint.focus);
    Scope::of(Aspects::KEYS).with(source.map(|source| RunEntity::Topic(source.topic.into())))
}

fn add(run: &RunFacts<'_>, found: &mut Vec<Explanation>) {
    let Some(map) = focused(run.scene) else { return };
    let Some(mut own) = sentence(&map) else { return };

    // What the author has chosen leads anyway, and need not mention the standing facts.
    let is_chosen = own.is_chosen(run.scene);
    let is_asked = own.kind != Kind::KeysPlaced && map.baseline.is_some() && !is_chosen;

    // A picture that compares two mappings asks which keys differ. None does while the producer uses the old count.
    match found.iter_mut().find(|other| other.kind == Kind::OldMetadata) {
        Some(wait) if run.scene.viewpoint.is_open_ended => reword(wait, &map),
        None if is_asked => own.source = Source::Asked,
        _ => {}
    }
    found.push(own);
}

fn sentence(map: &KeyMap) -> Option<Explanation> {
    let headline = map.headline()?;
    let color = match headline.severity {
        Severity::Neutral => Color::Neutral,
        Severity::Good => Color::Green,
        Severity::Warning => Color::Amber,
        Severity::Bad => Color::Red,
    };
    let mut explanation = Explanation::new(KINDS.into_iter().find(|kind| kind.id() == headline.kind)?, color, "");
    explanation.headline = headline.result;
    explanation.detail = headline.detail;
    explanation.subjects.extend(map.topic.as_deref().map(|topic| RunEntity::Topic(topic.into())));
    explanation.with_field("keys", &map.keys.len()).with_field("partitions", &map.mapping.partitions);
    let moved = if map.baseline.is_some() { map.value("moved")? } else { "0".to_owned() };
    explanation.with_field("moved", &moved).with_field("differing", &moved);
    Some(explanation)
}

/// The playground's controls leave little room, and the general wordings would not say what the arrows mean yet.
fn reword(wait: &mut Explanation, map: &KeyMap) {
    let (Some(known), Some(producer)) = (map.stale_partitions(), &map.producer) else { return };
    let producer = &producer.label;
    wait.headline = vec![
        trn!(known, "{producer} still uses {known} partition", "{producer} still uses {known} partitions"),
        trn!(known, "Still uses {known} partition", "Still uses {known} partitions"),
        tr!("Old metadata").to_owned(),
    ];
    wait.detail = vec![
        tr!("New records follow the arrows only after its next metadata refresh.").to_owned(),
        tr!("Keys move after a refresh.").to_owned(),
    ];
}
