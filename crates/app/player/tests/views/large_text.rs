//! A saved picture with `text=large` never has smaller text on a slide than without the option.

use figure::TextSize;
use picture::{Picture, Shape};
use player::figures::Still;

const GALLERY: &str = include_str!("../../../../../docs/reference/gallery.md");
const TRANSACTION: &str = "transaction
consumer reader isolation=read_committed
app begin; send fares trip-1; send payouts driver-7; commit
caption A commit writes a marker to each partition. Only then does the consumer get the records.";

/// Returns the size of the smallest text once the picture is fitted to a slide of 1280 x 720.
fn on_slide(picture: &Picture) -> f32 {
    let parts = picture.items.iter().flat_map(|item| &item.parts);
    let texts = parts.filter_map(|part| if let Shape::Text(text) = &part.shape { Some(text) } else { None });
    let smallest = texts.flat_map(|text| &text.spans).map(|span| span.size).fold(f32::INFINITY, f32::min);
    smallest * (1280.0 / picture.size.width).min(720.0 / picture.size.height)
}

fn normal_and_large(still: &mut Still, width: f32, height: Option<f32>) -> [f32; 2] {
    TextSize::ALL.map(|size| {
        still.set_text_size(size);
        on_slide(&still.picture(width, height))
    })
}

#[test]
fn no_figure_of_the_gallery_has_smaller_text() {
    let figures = Vec::from_iter(GALLERY.split("```logarium\n").skip(1).filter_map(|rest| rest.split("```").next()));
    assert!(figures.len() > 20);
    for text in figures {
        // Other tests check the expectations, which would simulate every choice.
        let text = String::from_iter(text.split_inclusive('\n').filter(|line| !line.starts_with("expect")));
        let mut still = Still::new(&text, None, None).unwrap_or_else(|error| panic!("{text}{}", error.message));
        for (width, height) in [(800.0, None), (1_012.0, None), (800.0, Some(450.0))] {
            let [normal, large] = normal_and_large(&mut still, width, height);
            assert!(large >= normal - 0.001, "{large} px instead of {normal} px at {width} x {height:?}:\n{text}");
        }
    }
}

#[test]
fn a_transaction_stays_landscape_and_gets_larger_text() {
    let mut still = Still::new(TRANSACTION, None, None).unwrap();
    let [normal, large] = normal_and_large(&mut still, 800.0, None);
    let size = still.picture(800.0, None).size;
    assert!(large > 1.25 * normal && size.width > size.height, "{large} px instead of {normal} px in {size:?}");
}

#[test]
fn a_tall_comparison_keeps_both_of_its_runs() {
    let text = "producer text=large\nproducer app linger.ms=0 vs 50\napp send clicks count=6";
    let still = Still::new(text, None, None).unwrap();
    for width in [800.0, 1_012.0] {
        let picture = still.picture(width, None);
        assert!(picture.item("run:0").is_some() && picture.item("run:1").is_some(), "at {width}");
    }
}
