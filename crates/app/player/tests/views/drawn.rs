//! Tests the text that figures draw at the width of an article. Blank lines separate the cases in `drawn/*.txt`.
//!
//! A case is the source of a figure with assertion lines. `+ TEXT` means that the picture must contain the text, and `-
//! TEXT` means that it must not. `~ TEXT` means that a part must say it on hover and to a screen reader. `! TEXT` means
//! that `check` must report a warning that contains the text.

use std::fs;

use picture::{Picture, Shape, check};
use player::figures::{self, Still};

const COLUMN: f32 = 640.0;
const PHONE: f32 = 341.0;

fn texts(picture: &Picture) -> Vec<String> {
    let parts = picture.items.iter().filter(|item| item.opacity > 0.0).flat_map(|item| &item.parts);
    let content = |shape: &Shape| match shape {
        Shape::Text(text) => Some(text.content().to_string()),
        _ => None,
    };
    parts.filter_map(|part| content(&part.shape)).collect()
}

fn faults(case: &str) -> Vec<String> {
    let (claims, lines): (Vec<&str>, Vec<&str>) = case.lines().partition(|line| line.starts_with(['+', '-', '~', '!']));
    assert!(!claims.is_empty(), "this case claims nothing:\n{case}");
    let text = lines.join("\n");
    let still = match Still::new(&text, None, None) {
        Ok(still) => still,
        Err(error) => return vec![error.message],
    };
    let pictures = [COLUMN, PHONE].map(|width| still.picture(width, None));
    let mut faults = Vec::new();
    for picture in &pictures {
        faults.extend(check::flaws(picture, &[]).iter().map(|flaw| format!("at {} px: {flaw}", picture.size.width)));
    }
    for claim in claims {
        let (sign, words) = claim.split_at(2);
        let found = match sign {
            "! " => figures::check(&text).problems.iter().map(ToString::to_string).collect(),
            "~ " => pictures[0].items.iter().filter_map(|item| item.label.clone()).collect(),
            _ => texts(&pictures[0]),
        };
        if found.iter().any(|text| text.contains(words)) == (sign == "- ") {
            faults.push(format!("`{claim}` fails on {found:?}"));
        }
    }
    faults
}

fn check_file(name: &str) {
    let cases = fs::read_to_string(format!("tests/views/drawn/{name}.txt")).expect("a file of cases");
    let report = |case: &str| Vec::from_iter(faults(case).iter().map(|fault| format!("{case}\n=> {fault}")));
    let reports: Vec<String> = cases.trim().split("\n\n").flat_map(report).collect();
    assert!(reports.is_empty(), "{}", reports.join("\n\n"));
}

macro_rules! files {
    ($($name:ident),*) => {
        $(#[test]
        fn $name() {
            check_file(stringify!($name));
        })*
    };
}

files!(brokers, groups, producers, sequence, sides, storage, topic, transactions);
