//! Draws the figures in `world.txt`, which range from tidy to crowded, at the widths of a phone, an article and a
//! laptop. `FRAMES=FOLDER` saves them as SVG.

use std::{env, fs};

use picture::{Picture, Theme, check};
use player::figures::Still;

const WIDTHS: [f32; 3] = [375.0, 700.0, 1_366.0];

fn figures() -> Vec<String> {
    let text = fs::read_to_string("tests/views/world.txt").expect("the file of figures exists");
    text.trim().split("\n\n").map(str::to_owned).collect()
}

fn save(picture: &Picture, number: usize) {
    let Ok(folder) = env::var("FRAMES") else { return };
    for (name, theme) in [("light", Theme::Light), ("dark", Theme::Dark)] {
        let path = format!("{folder}/{number:02}-{}-{name}.svg", picture.size.width);
        fs::write(path, picture::svg(picture, theme)).expect("the folder exists");
    }
}

#[test]
fn every_figure_is_legible_at_every_width() {
    let mut reports = Vec::new();
    for (number, text) in figures().iter().enumerate() {
        let still = match Still::new(text, None, None) {
            Ok(still) => still,
            Err(error) => {
                reports.push(format!("{number}: {}", error.message));
                continue;
            }
        };
        for picture in WIDTHS.map(|width| still.picture(width, None)) {
            save(&picture, number);
            let flaws = check::flaws(&picture, &[]);
            reports.extend(flaws.iter().map(|flaw| format!("{number} at {} px: {flaw}", picture.size.width)));
        }
    }
    assert!(reports.is_empty(), "{}", reports.join("\n"));
}

fn drawn(text: &str, width: f32) -> Picture {
    Still::new(text, None, None).expect("the figure is valid").picture(width, None)
}

#[test]
fn the_bookmark_of_a_crashed_consumer_looks_like_its_avatar() {
    for view in ["topic", "group"] {
        let text = format!(
            "{view} until=12s\ntopic orders partitions=2\ngroup A,B\nproducer shop\n\
             8s shop send orders alice,bob\n10s B crash"
        );
        let picture = drawn(&text, 700.0);
        let flag = |consumer: &str| {
            let words = format!("{consumer} is at offset");
            let own = picture.items.iter().find(|item| item.label.as_ref().is_some_and(|it| it.contains(&words)));
            own.expect("the consumer has a bookmark").parts[0].fill
        };
        let avatar = picture.item("consumer:B").expect("it is drawn").parts[1].fill;
        assert_eq!(flag("B"), avatar, "{view}");
        assert_ne!(flag("A"), avatar, "{view}");
    }
}

#[test]
fn a_wire_that_lights_up_on_a_rail_keeps_its_end_at_its_lane() {
    let text = "topic until=20s\ntopic orders partitions=4\nweb-shop send orders erin,judy every=2s\n\
                app send orders alice every=3s\ncheckout send orders mia every=3s";
    let compiled = figure::parse(text).and_then(|figure| figure.compile(&[])).expect("the figure is valid");
    let mut player = crate::support::player_at(&compiled.runs[0].scenario, views::View::Topic, 4_000);
    player.set_subject(views::Subject { layers: Some(Vec::new()), ..player::subjects::playground() });
    player.play();
    let mut lit_frames = 0;
    for _ in 0..600 {
        let picture = player.picture(picture::Size::new(1_340.0, 516.0)).expect("the view is loaded");
        let lane = picture.item("partition:orders-0").and_then(|lane| lane.body()).expect("it is drawn");
        if let Some(wire) = picture.item("link:orders-0:web-shop").filter(|wire| wire.parts[0].opacity > 0.0) {
            assert!(wire.bounds().right() <= lane.x + 2.0, "{:?} reaches into {lane:?}", wire.bounds());
            lit_frames += 1;
        }
        player.tick(30_000);
    }
    assert!(lit_frames > 10, "{lit_frames}");
}

#[test]
fn a_consumer_keeps_its_letter_beside_a_producer_with_that_initial() {
    let faces = parts::Face::of_all(["app", "checkout", "A", "C"]);
    assert_eq!(Vec::from_iter(faces.iter().map(|face| face.letters.as_str())), ["Ap", "Ch", "A", "C"]);
}
