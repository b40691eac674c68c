//! Tests that a figure grows to show everything in its source, and that `check` warns about what does not fit.

use picture::{Picture, check};
use player::figures::{self, Still};

fn whole(text: &str) -> [Picture; 3] {
    let still = Still::new(text, None, None).expect("the figure is valid");
    [1_012.0, 640.0, 343.0].map(|width| {
        let picture = still.picture(width, None);
        let omissions = Vec::from_iter(picture.items.iter().flat_map(|item| &item.omissions));
        assert!(omissions.is_empty(), "{text} at {width}: {omissions:?}");
        assert_eq!(check::flaws(&picture, &[]), [], "{text} at {width}");
        picture
    })
}

fn warnings(text: &str) -> String {
    Vec::from_iter(figures::check(text).problems.into_iter().map(|problem| problem.message)).join(" ")
}

#[test]
fn a_figure_draws_every_record_that_its_text_sends() {
    for (text, count) in [
        ("topic\ntopic orders partitions=2\ngroup A,B\np send orders-1 customer-1..4", 4),
        ("topic\ntopic t partitions=1\ngroup A\np send t a,b,c\nA stop-polling\np send t key-1..11", 14),
        ("producer\nshop send payments user-1..18", 18),
    ] {
        for picture in whole(text) {
            let is_in_log = |parent: &String| parent.starts_with("partition:");
            let stored = picture.items.iter().filter(|item| item.parent.as_ref().is_some_and(is_in_log));
            assert_eq!(stored.filter(|item| item.id.starts_with("record:")).count(), count, "{text}");
        }
        assert_eq!(warnings(text), "");
    }
}

#[test]
fn a_long_sequence_keeps_its_start() {
    for picture in whole(&format!("sequence{}", "\np send orders a".repeat(12))) {
        assert!(picture.size.height > 520.0 && picture.tone_of("record:orders-0@0").is_some());
    }
}

#[test]
fn clusters_key_maps_and_lanes_grow_too() {
    for text in [
        "cluster\ntopic t partitions=30\ngroup C1..12",
        "keys user-1..40\ntopic t partitions=3",
        "pipeline\ntopic in partitions=1\npipeline b from=in to=out\np send in k1..12",
        "pipeline\ntopic in partitions=10\npipeline b from=in to=out\np send in a",
        "transaction layers=none\ntopic t records=4\np begin; send t a,b,c,d; commit",
    ] {
        whole(text);
        assert_eq!(warnings(text), "", "{text}");
    }
}

#[test]
fn check_names_what_is_still_left_out() {
    for (text, words) in [
        ("producer\np send t-0 k1..50", "no space for the keys k1, k2, k3, k4 and"),
        (
            "replication\np send t key-1..10\n5s p send t key-11..20\n10s p send t key-21..30",
            "no space for the keys key-",
        ),
        ("topic\np send t k1..90", "no space for the keys k1, k2, k3, k4 and 86 more"),
        ("keys user-1..40\ntopic t partitions=3 vs 4", " keys."),
        ("cluster\ntopic t partitions=300", "no space for 300 partitions"),
        ("topic\ntopic t partitions=40", " partitions."),
        ("replication\np send orders a\np send refunds b", "does not draw the topic "),
    ] {
        let found = warnings(text);
        assert!(found.contains(words), "{text}: {found}");
    }
    assert_eq!(warnings("topic\ntopic t partitions=1 records=500\np send t a"), "");
    let fitting = "replication\np send t key-1..14";
    let picture = Still::new(fitting, None, None).unwrap().picture(640.0, None);
    let drawn = picture.items.iter().filter(|item| item.id.starts_with("record:") && item.id.ends_with("@1")).count();
    assert_eq!((drawn, warnings(fitting).as_str()), (14, ""));
}

#[test]
fn the_articles_figures_leave_nothing_out() {
    let texts = include_str!("../../../../../tests/data/article-figures.txt").split("\n\n");
    assert_eq!(Vec::from_iter(texts.map(warnings)), [""; 12]);
}
