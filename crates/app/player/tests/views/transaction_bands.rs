//! How the transaction view shows which records belong to which transaction.

use picture::Shape;

use crate::transaction::{figure, item, says, stored};

#[test]
fn each_transaction_is_a_band_across_its_partitions_with_its_markers_in_one_column() {
    let story = "p begin; send t a,b; send u c; commit; begin; send u d; flush; abort; begin; send t e";
    for width in [375.0, 700.0, 1_366.0] {
        let picture = figure(&format!("transaction\nconsumer C isolation=read_committed\n{story}"), width);
        assert_eq!(stored(&picture, "t-0@2").position().x, stored(&picture, "u-0@1").position().x);
        let bands = picture.items.iter().filter(|item| item.id.starts_with("span:"));
        let state_of = |place: &str| {
            let band = bands.clone().find(|band| band.bounds().holds(stored(&picture, place).bounds()));
            band.and_then(|band| band.label.as_deref())
        };
        let states = ["committed", "aborted", "open"].map(|state| format!("Transaction: {state}"));
        assert_eq!(["t-0@1", "u-0@2", "t-0@3"].map(state_of), states.each_ref().map(|state| Some(state.as_str())));
        assert!(picture.item("coordinator").is_none() && !says(&picture, "epoch"));
    }
}

#[test]
fn interleaved_records_name_their_producers() {
    let picture =
        figure("transaction\nnorth begin; send t a\n2s south begin; send t b; commit\n3s north commit", 700.0);
    let heading = |offset: u64| match &item(&picture, &format!("number:partition:t-0@{offset}")).parts[0].shape {
        Shape::Text(text) => text.content(),
        _ => String::new(),
    };
    assert_eq!([0, 1].map(heading), ["0 · north", "1 · south"]);
    assert!(picture.items.iter().all(|item| !item.id.starts_with("span:")));
}
