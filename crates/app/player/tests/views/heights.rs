//! Tests a figure's `height` option: which items are collapsed or replaced by a count, and what `check` reports.

use picture::{Picture, check};
use player::figures::{self, Still};
use views::View;

fn drawn(text: &str, width: f32) -> Picture {
    Still::new(text, None, None).unwrap_or_else(|error| panic!("{text}: {}", error.message)).picture(width, None)
}

fn problems(text: &str) -> String {
    Vec::from_iter(figures::check(text).problems.iter().map(ToString::to_string)).join("\n")
}

/// Returns the source of a small, typical figure for a view, without the first line.
pub fn story(view: View) -> &'static str {
    match view {
        View::Keys => "keys=alice,bob,carol",
        View::Transaction => {
            "topic orders,payments partitions=1\nconsumer A isolation=read_committed\n\
        shop begin; send orders alice; send payments alice; commit"
        }
        View::Pipeline => "topic orders partitions=1\npipeline app from=orders to=bills\nshop send orders alice,bob",
        View::Replication | View::Storage | View::Sequence => "topic orders partitions=1\nshop send orders alice,bob",
        View::Timeline => "topic orders partitions=3\ngroup A,B\n10s C join",
        _ => "topic orders partitions=3\ngroup A,B\nshop send orders alice,bob,carol",
    }
}

#[test]
fn a_usual_figure_of_every_view_fits_its_height_with_its_whole_subject() {
    let mut faults = Vec::new();
    for view in View::ALL.into_iter().filter(|view| crate::support::is_chosen(view.id())) {
        let text = format!("{} height=480\n{}\ncaption What the figure shows.", view.id(), story(view));
        for width in [341.0, 640.0, 958.0] {
            let picture = drawn(&text, width);
            assert!(picture.size.height <= 480.0 && picture.item("figure-caption:0").is_some(), "{text}");
            faults.extend(check::flaws(&picture, &[]).iter().map(|flaw| format!("{view:?} at {width} px: {flaw}")));
        }
        faults.extend(problems(&text).lines().map(|warning| format!("{view:?}: {warning}")));
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn a_height_is_a_limit_and_adds_no_room() {
    let figure = |option: &str| drawn(&format!("topic {option}\ntopic t partitions=1\np send t a"), 640.0);
    assert_eq!(figure("height=900px"), figure(""));
}

#[test]
fn a_subject_that_does_not_fit_is_counted_with_a_warning() {
    let text = |option: &str| format!("topic {option}\ntopic t partitions=12\np send t k1..24");
    assert_eq!(problems(&text("")), "");
    let picture = drawn(&text("height=350"), 640.0);
    assert!(picture.items.iter().flat_map(|item| &item.omissions).any(|omission| omission.noun == "partition"));
    assert_eq!(check::flaws(&picture, &[]), []);
    assert!(problems(&text("height=350")).contains("with height=350, the picture has no space for"));
}

#[test]
fn what_cannot_fold_far_enough_is_scaled_with_a_warning() {
    for text in [
        "sketch height=200\nrow a\nrow b\nrow c\nrow d\nrow e",
        "topic height=200\ntopic t partitions=9\np send t k1..20",
    ] {
        let picture = drawn(text, 640.0);
        assert!(picture.size.height == 200.0 && picture.bottom() <= 200.5, "{text}");
        assert!(problems(text).contains("is scaled down"), "{text}");
    }
}

#[test]
fn a_wrong_height_is_refused() {
    for view in ["group", "sketch"] {
        for (height, reason) in
            [("40", "from 200 to 4,000"), ("50%", "from 200 to 4,000"), ("300 | 400", "only one height")]
        {
            let found = problems(&format!("{view} height={height}"));
            assert!(found.contains(reason), "{found}");
        }
    }
}

#[test]
fn a_focus_on_a_partition_leaves_the_others_out_without_a_warning() {
    let text = |option: &str| format!("replication {option}\ntopic t partitions=2\np send t-0 a; send t-1 b");
    assert!(problems(&text("")).contains("1 partition"));
    assert_eq!(problems(&text("focus=t-1")), "");
}

#[test]
fn records_of_a_transaction_that_do_not_fit_are_counted_with_a_warning() {
    let text = "transaction height=400\ntopic t partitions=1\nconsumer A\np begin; send t customer1..30; commit";
    assert!(problems(text).contains("no space for the keys"), "{}", problems(text));
}
