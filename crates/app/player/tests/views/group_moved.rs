//! Tests how the group view marks partitions with another owner: after a rebalance, and compared with another run.

use picture::{Picture, Shape};
use player::figures::Still;

use crate::group::{holder, item, words};

/// Opens a figure whose lines are separated by " / ".
fn open(text: &str) -> Still {
    Still::new(&text.replace(" / ", "\n"), None, None).unwrap_or_else(|error| panic!("{text}: {}", error.message))
}

fn figure(text: &str) -> Picture {
    open(text).picture(638.0, None)
}

fn texts(picture: &Picture, id: &str) -> Vec<String> {
    let parts = item(picture, id).parts.iter();
    parts.filter_map(|part| if let Shape::Text(text) = &part.shape { Some(text.content()) } else { None }).collect()
}

/// The tiles that say where they come from, such as "P1 from B".
fn arrivals(picture: &Picture) -> Vec<String> {
    let tiles = picture.items.iter().filter(|item| item.id.contains("partition:"));
    tiles.map(|tile| texts(picture, &tile.id).join(" ")).filter(|words| words.contains(" from ")).collect()
}

#[test]
fn a_partition_that_moves_because_its_topic_grew_is_marked() {
    let picture = figure("group / topic t partitions=2 / group A,B / 10s t grow 4");
    assert_eq!(holder(&picture, "partition:t-1"), Some("A"));
    assert_eq!(arrivals(&picture), ["P1 from B"]);
    assert_eq!(texts(&picture, "partition:t-3"), ["P3", "new"]);
    assert!(words(&picture).contains(&"Topic t: 1 partition moved".to_owned()), "{:?}", words(&picture));
}

#[test]
fn all_views_count_the_same_moves_when_a_topic_grows() {
    for (options, moved) in [
        ("protocol=eager", 1),
        ("protocol=eager assignor=roundrobin", 0),
        ("protocol=cooperative", 0),
        ("protocol=consumer", 0),
        ("protocol=consumer assignor=range", 1),
    ] {
        // A KIP-848 group hands a partition over while it forms, which is over by 15 s.
        let story = format!("topic t partitions=2 / group A,B {options} / 20s t grow 4");
        let group = figure(&format!("group from=15s headline=moved / {story}"));
        let timeline = figure(&format!("timeline from=15s headline=moved / {story}"));
        assert_eq!(arrivals(&group).len(), moved, "{options}");
        assert_eq!(group.facts["moved"], moved.to_string(), "{options}");
        assert_eq!(timeline.facts["run1.moved"], moved.to_string(), "{options}");
        assert_eq!(group.facts["outcome.headline"], timeline.facts["outcome.headline"], "{options}");
    }
}

#[test]
fn the_growth_of_a_topic_is_not_blamed_on_an_earlier_join() {
    let story = "topic t partitions=3 / group A,B / 10s C join / 30s t grow 4";
    assert_eq!(arrivals(&figure(&format!("group / {story}"))), ["P1 from B", "P2 from C"]);
    let timeline = open(&format!("timeline headline=moved / {story}")).picture(1_012.0, None);
    assert!(item(&timeline, "total:1").label.as_ref().is_some_and(|label| label.starts_with("Total")));
}

#[test]
fn the_marks_of_a_join_stay_until_the_group_learns_that_its_topic_grew() {
    let story = "topic t partitions=3 / group A,B metadata.max.age.ms=5min / 10s C join";
    let stale = figure(&format!("group at=40s / {story} / 30s t grow 4"));
    assert_eq!(arrivals(&stale), arrivals(&figure(&format!("group / {story}"))));
}
