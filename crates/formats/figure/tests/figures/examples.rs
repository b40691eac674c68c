//! Twelve typical figures, and those of the reference page.

use course::Recording;
use engine::Duration;
use values::Source;

use crate::{assert_hold, compile};

pub fn twelve() -> Vec<&'static str> {
    figure::EXAMPLES.split("\n\n").collect()
}

pub fn documented() -> Vec<&'static str> {
    let reference = include_str!("../../../../../docs/reference/figures.md");
    let guide = include_str!("../../../../../docs/guide/first-figure.md");
    let exercises = include_str!("../../../../../docs/reference/exercises.md");
    let sketches = include_str!("../../../../../docs/reference/sketches.md");
    let fences =
        [reference, guide, exercises, sketches].into_iter().flat_map(|page| page.split("```logarium\n").skip(1));
    fences.filter_map(|rest| rest.split("```").next()).collect()
}

#[test]
fn the_twelve_open_on_their_results() {
    let results = [
        "topic/events/log_end_offsets=0,1,4 | 2,1,2",
        "topic/ev3/partitions=3 | 6 producer/p/acknowledged=4 | 4",
        "record/fares-2/40/value='fare=18.40' record/driver-payouts-5/118/key=driver-512\n\
         expect record/fares-2/41/marker=commit record/fares-2/40/producer_id=4001\n\
         expect partition/fares-2/leader=2 partition/driver-payouts-5/leader=3 transaction/fare-writer-7/coordinator=1",
        "record/fares-2/41/marker=abort record/fares-2/43/marker=commit partition/fares-2/log_end_offset=44\n\
         expect producer/A/failed=1",
        "consumer/A/owned_count=3|3|3 consumer/C/owned_count=3|3|3 group/group-1/assignor=range|cooperative-sticky|uniform",
        "consumer/worker-1/owned_count=6 vs 3\nat=29s",
        "consumer/c1/owned_count=4 vs 3",
        "partitions=8",
        "producer/app/acknowledged>70000 producer/app/acknowledged<=72000 producer/app/buffer_available<100000",
        "partition/page-views-0/leader=3 partition/page-views-0/high_watermark>14 lost=0",
        "partition/orders-7/log_end_offset=60000 replica/orders-7/1/active_base_offset=41210",
        "group/analytics/members=1|3|4|8 idle=0|0|0|2",
    ];
    let texts: Vec<_> = twelve().iter().zip(results).map(|(text, result)| format!("{text}\nexpect {result}")).collect();
    assert_eq!(texts.len(), 12);
    assert_hold(texts.iter().map(String::as_str));
}

#[test]
fn the_twelve_say_how_they_are_shown() {
    let all: Vec<_> = twelve().iter().map(|text| compile(text, &[])).collect();
    assert_eq!(Vec::from_iter((1..=12).filter(|number| !all[number - 1].has_actions)), [7, 8, 11, 12]);
    assert_eq!(all[0].look.panels, ["describe", "log"]);
    assert_eq!((all[4].from, all[4].look.headline.as_deref()), (Duration::from_secs(15), Some("stopped")));
    assert_eq!(Vec::from_iter(all[6].runs.iter().map(|run| &run.title)), ["Range", "Round-robin"]);
    assert_eq!(all[8].at, Duration::from_secs(12));
    assert_eq!(
        (all[10].look.focus.as_deref(), all[10].look.select.as_deref()),
        (Some("orders-7@all"), Some("offset:52000"))
    );
    let run = Recording::new(&all[10].runs[0].scenario, &[], all[10].at).unwrap();
    assert!(run.lookup(1, "orders", 7, 52_000).is_some());
    for run in all.iter().flat_map(|compiled| &compiled.runs) {
        assert_eq!(course::scenario_from_text(&course::scenario_to_toml(&run.scenario)).as_ref(), Ok(&run.scenario));
    }
}

#[test]
fn a_key_map_runs_from_the_first_side_to_the_second() {
    let figure = figure::parse(twelve()[7]).unwrap();
    let map = figure.key_map(&[]).unwrap();
    assert!(figure.is_key_map() && map.mapping.partitions == 8);
    assert!(matches!(map.baseline, Some(keymap::Baseline::Earlier(before)) if before.partitions == 6));
    assert!(!figure::parse("keys a,b\n5s events grow 6").unwrap().is_key_map());
}

#[test]
fn every_documented_layer_can_be_named() {
    let (_, tables) = include_str!("../../../../../docs/reference/views.md").split_once("| Layer of ").unwrap();
    for table in tables.split("| Layer of ") {
        let rows = table.lines().take_while(|row| !row.is_empty());
        let words: Vec<&str> = rows.filter_map(|row| row.split('`').nth(1)).collect();
        // Only the coordinator's picture lists a group's offsets.
        let focus = if words[0] == "group" { " focus=coordinator:g\ngroup A name=g" } else { "" };
        let layers = compile(&format!("{} layers={}{focus}", words[0], words[1..].join(",")), &[]).look.layers.unwrap();
        assert_eq!(layers[..words.len() - 1], words[1..]);
    }
    assert_eq!(
        ["all", "none"].map(|it| compile(&format!("group layers={it}"), &[]).look.layers),
        [None, Some(Vec::new())]
    );
}
