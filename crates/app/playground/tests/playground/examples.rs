//! The examples, and comparisons, pass the layout checks.

use course::Side;
use picture::check::flaws;
use playground::compare::differences;
use playground::examples::EXAMPLES;
use views::View;

use crate::{Page, SIZES};

fn check(page: &mut Page, what: &str) {
    for size in SIZES {
        let flaws = flaws(&page.picture(size), &[]);
        assert!(flaws.is_empty(), "{what} at {} in {size:?}: {flaws:?}", page.player.now());
    }
}

#[test]
fn every_example_runs_and_fits_its_view() {
    for example in EXAMPLES {
        let mut page = Page::example(example.id);
        assert_eq!(page.bench.title(), example.title);
        assert!(page.player.is_playing(), "{}", example.id);
        for _ in 0..3 {
            check(&mut page, example.id);
            page.wait(3);
        }
    }
}

#[test]
fn every_view_shows_both_runs_of_a_comparison() {
    let mut page = Page::example("shop");
    page.bench.compare(&mut page.player, Some(Side::new("protocol", "consumer"))).expect("the side is valid");
    page.finish();
    for view in [View::Producer, View::Topic, View::Transaction, View::Sequence, View::Replication, View::Storage] {
        page.player.set_view(view);
        check(&mut page, view.id());
        let wide = page.picture(SIZES[1]);
        assert!(wide.summary.starts_with("Eager: ") && wide.summary.contains(" KIP-848: "), "{}", wide.summary);
        assert!(wide.items.iter().any(|item| item.id.starts_with("run-1/") && item.bounds().x > 670.0));
        assert!(page.picture(SIZES[2]).controls.iter().any(|control| control.id == views::SHOWN_RUN));
    }
}

#[test]
fn every_kind_of_difference_can_be_compared() {
    let mut page = Page::example("shop");
    let differences = differences(page.player.timeline(0).scenario(), page.player.timeline(0).commands());
    assert_eq!(differences.len(), 14);
    for difference in differences {
        page.bench.compare(&mut page.player, Some(difference.others[0].1.clone())).expect(&difference.label);
        page.finish();
        assert_ne!(page.player.timeline(0).scenario(), page.player.timeline(1).scenario(), "{}", difference.label);
    }
}
