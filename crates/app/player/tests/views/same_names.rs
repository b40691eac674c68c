//! Tests that all views use the same name for a partition, and the same color for a key or a consumer.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use picture::{Picture, Shape, Size, Tone};
use player::figures::Still;
use regex_lite::Regex;
use views::{Find, View};

use crate::support::{at_step, opening, shipped};

const GRAY: Tone = Tone::Series(11);
const SIZES: [Size; 2] = [Size::new(1_340.0, 700.0), Size::new(640.0, 520.0)];

const WITH_ONE_TOPIC: [&str; 4] = [
    "topic orders partitions=3\ngroup B,A name=billing\ngroup C,D name=audit\np send orders ada,bob,eve",
    "topic orders partitions=2\nconsumer solo\nshare-group v,w\ngroup A,B\np send orders eve,ada\n5s B join",
    "topic orders partitions=2\nconsumer A\np begin\np send orders ada,bob\np commit\n3s orders grow 3",
    "cluster brokers=3\ntopic orders partitions=3 replicas=1\ngroup A\np send orders ada,bob\n4s broker-1 crash",
];
const WITH_TWO_TOPICS: [&str; 2] = [
    "topic orders,fares partitions=2\ngroup A topics=fares\ngroup B,C topics=orders\np send orders ada\np send fares bob",
    "topic orders,fares partitions=2\nconsumer A topics=fares\npipeline app from=orders to=fares\np send orders ada,bob",
];

/// Draws the end of a simulation in every view, both as a figure and in the playground.
fn pictures(text: &str) -> Vec<(View, Rc<Picture>)> {
    let mut still = Still::new(&format!("overview\n{text}"), None, None).expect("the figure is valid");
    let (player, mut pictures) = (still.player().expect("it is simulated"), Vec::new());
    for subject in [player.subject().clone(), player::subjects::playground()] {
        player.set_subject(subject);
        for view in View::ALL {
            player.set_view(view);
            for size in SIZES {
                player.picture(size);
                player.tick(2_000_000);
                pictures.push((view, player.picture(size).expect("the view draws")));
            }
        }
    }
    pictures
}

/// Returns the drawn texts that match a pattern. Skips monospaced text, which shows Kafka's own code and file names.
fn matching(pictures: &[(View, Rc<Picture>)], pattern: &str) -> BTreeSet<String> {
    let (pattern, mut found) = (Regex::new(pattern).expect("the pattern is valid"), BTreeSet::new());
    for (view, picture) in pictures {
        for (item, part) in picture.items.iter().flat_map(|item| item.parts.iter().map(move |part| (item, part))) {
            let Shape::Text(text) = &part.shape else { continue };
            let words: String = text.spans.iter().filter(|it| !it.face.is_mono()).map(|it| &*it.content).collect();
            found.extend(pattern.is_match(&words).then(|| format!("{}: {} says {words:?}", view.id(), item.id)));
        }
    }
    found
}

/// Returns the keys and consumers that are drawn in more than one color. Ignores neutral colors and status colors.
fn recolored(pictures: &[(View, Rc<Picture>)]) -> Vec<String> {
    let mut colors: BTreeMap<&str, BTreeMap<Tone, BTreeSet<&str>>> = BTreeMap::new();
    for (view, picture) in pictures {
        for (name, tone) in picture.items.iter().flat_map(|item| &item.names) {
            if *tone != GRAY
                && matches!(tone, Tone::Series(_))
                && (name.starts_with("key:") || name.starts_with("consumer:"))
            {
                colors.entry(name).or_default().entry(*tone).or_default().insert(view.id());
            }
        }
    }
    assert!(!colors.is_empty());
    colors.iter().filter(|(_, tones)| tones.len() > 1).map(|(name, tones)| format!("{name} is {tones:?}")).collect()
}

/// Checks the partition names in every view. Ignores the result of a formula, such as "mod 3 = partition 2".
fn check(runs: &[&str], name: &str, other_names: &str) {
    let mut faults = BTreeSet::new();
    for text in runs {
        let pictures = pictures(text);
        assert!(!matching(&pictures, name).is_empty(), "{text}");
        faults.extend(matching(&pictures, other_names));
        faults.extend(recolored(&pictures));
    }
    assert!(faults.is_empty(), "{}", Vec::from_iter(faults).join("\n"));
}

#[test]
fn a_lesson_says_p0_only_where_that_is_the_name_in_its_picture() {
    // This leaves out ids, such as the one in `producer = "P1"`, and includes placeholders, as in `P{number}`.
    let short_name = Regex::new(r#"[ \[]P(\d+\b|\{)|"P\d+ "#).expect("the pattern is valid");
    let index = course::Index::from_json(&shipped("lessons/index.json")).expect("the index is valid");
    let mut faults = Vec::new();
    for entry in index.groups.iter().flat_map(|group| &group.lessons).filter(|entry| entry.has_file()) {
        let lesson = opening(&entry.slug).lesson;
        for step in lesson.acts.iter().flat_map(|act| &act.steps) {
            // The debug format has all texts of a step, including those of its goal and its button.
            let texts = format!("{step:?}").replace("\\n", " ");
            let Some(name) = short_name.find(&texts) else { continue };
            let (_, player) = at_step(&entry.slug, &step.id);
            let topics = player.snapshot(0, 0).user_topics().count();
            if topics > 1 {
                faults.push(format!("{} {}: {} with {topics} topics", entry.slug, step.id, name.as_str()));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn the_partitions_of_the_only_topic_go_by_their_numbers() {
    check(&WITH_ONE_TOPIC, r"^P0$", r"(^|[^=]\W)[Pp]artition \d|orders-\d");
}

#[test]
fn the_partitions_of_several_topics_are_named_after_them() {
    check(&WITH_TWO_TOPICS, r"^orders-0$", r"(^|[^=]\W)[Pp]artition \d|(orders|fares) P\d");
}
