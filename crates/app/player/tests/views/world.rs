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
