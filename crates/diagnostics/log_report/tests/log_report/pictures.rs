//! Tests the timeline and the exported picture of an incident.

use client_logs::incident::{Cause, Incident};
use log_report::{event_of_item, poster, timeline};
use picture::{Picture, Shape, Theme, Tone, check, svg};

use crate::incidents::{made_up, partial, read, recorded};

fn words(picture: &Picture) -> String {
    let parts = picture.items.iter().flat_map(|item| &item.parts);
    let lines = parts.filter_map(|part| if let Shape::Text(text) = &part.shape { Some(text.content()) } else { None });
    Vec::from_iter(lines).join(" ")
}

/// Asserts that the pictures are legible at three widths. Set `SHOTS=FOLDER` to save them.
fn assert_legible(incidents: &[(String, Incident)]) {
    let mut flaws = Vec::new();
    for (name, incident) in incidents {
        for width in [350.0, 640.0, 950.0] {
            let picture = poster(incident, width);
            flaws.extend(check::flaws(&picture, &[]).iter().map(|flaw| format!("{name} at {width}: {flaw:?}")));
            if let Ok(folder) = std::env::var("SHOTS") {
                std::fs::write(format!("{folder}/{name}-{width}.svg"), svg(&picture, Theme::Light))
                    .expect("it is saved");
            }
        }
    }
    assert!(flaws.is_empty(), "{}", flaws.join("\n"));
}

#[test]
fn the_recorded_incidents_are_legible() {
    assert_legible(&[recorded(), partial()].concat());
}

#[test]
fn any_number_of_partitions_and_rebalances_is_legible() {
    let sizes = [(0, 1), (1, 1), (4, 500), (30, 9), (200, 500)];
    assert_legible(&sizes.map(|(rows, events)| (format!("{rows}x{events}"), made_up(Cause::Left, rows, events))));
}

#[test]
fn the_example_has_its_own_clock_a_pin_for_each_rebalance_and_its_late_polls() {
    let picture = timeline(&read("../../../static/examples/logs"), 2, 920.0).unwrap();
    assert_eq!(picture.items.iter().filter_map(|item| event_of_item(&item.id)).count(), 8);
    for expected in ["11:18:00", "Polled too late", "15.0 s allowed", "without an owner", "Logs end"] {
        assert!(words(&picture).contains(expected), "{expected} in {}", words(&picture));
    }
}

#[test]
fn uncovered_time_is_not_drawn_as_time_without_an_owner() {
    let picture = timeline(&made_up(Cause::Left, 1, 1), 0, 900.0).unwrap();
    let row = picture.item("ownership:orders-0").unwrap();
    let gaps = Vec::from_iter(row.parts.iter().filter(|part| part.fill == Some(Tone::Panel.into())));
    let uncovered = picture.item("uncovered").unwrap().bounds();
    assert_eq!(gaps.len(), 1);
    assert!(words(&picture).contains("At least 2.0 s without an owner"));
    assert!((uncovered.right() - gaps[0].bounds().x).abs() < 0.1);
    assert!((uncovered.width / gaps[0].bounds().width - 5.0).abs() < 0.1);
}

#[test]
fn a_long_log_shows_the_selected_rebalance_and_says_what_it_leaves_out() {
    let picture = timeline(&made_up(Cause::Left, 4, 500), 333, 900.0).unwrap();
    assert!(words(&picture).contains("334") && words(&picture).contains("Only rebalances 321 to 340 of 500"));
}

#[test]
fn a_poster_says_what_the_logs_lack() {
    let mut incident = made_up(Cause::Left, 0, 1);
    assert!(words(&poster(&incident, 900.0)).contains("do not show who owned"));
    (incident.timeline, incident.certain, incident.missing) = (None, false, Some("Add the broker's log.".to_owned()));
    incident.candidates = vec![Cause::Joined, Cause::Left];
    let text = words(&poster(&incident, 900.0));
    assert!(text.contains("Not certain. Possible causes: joined or left. Add the broker's log."), "{text}");
    assert!(text.contains("1. Something happened"));
}
