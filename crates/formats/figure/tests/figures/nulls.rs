//! Only `null` without quotes is a missing key or value.

use engine::Command;

use crate::{assert_hold, check, compile};

#[test]
fn a_stream_hashes_a_quoted_null_like_any_text() {
    assert_hold(["topic\ntopic events partitions=6\nproducer app client=kafka-python\n\
        app send events key=\"null\" count=12 every=200ms\nexpect partition/events-5/log_end_offset=12"]);
}

#[test]
fn each_item_of_a_list_has_its_own_quotes() {
    let compiled = compile("topic\np send t keys=null,\"null\",a values=\"null\",null,b", &[]);
    let records = compiled.runs[0].scenario.script.iter().filter_map(|entry| match &entry.command {
        Command::Send { key, value, .. } => Some((key.as_deref(), value.as_deref())),
        _ => None,
    });
    assert_eq!(Vec::from_iter(records), [(None, Some("null")), (Some("null"), None), (Some("a"), Some("b"))]);
}

#[test]
fn a_stream_that_cannot_leave_a_key_out_says_so() {
    assert!(check("topic\np send t a,null every=1s").unwrap()[0].message.contains("cannot mix null"));
    assert_hold(["topic\np send t a,\"null\" every=1s", "topic\np send t null every=1s"]);
}
