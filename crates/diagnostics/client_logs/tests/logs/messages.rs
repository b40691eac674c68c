//! Tests the log messages that do not appear in any recorded incident.

use crate::incidents::read;

#[test]
fn each_message_gives_its_fact() {
    for case in include_str!("messages.txt").split("\n\n").filter(|case| !case.starts_with('#')) {
        let (text, expected) = case.split_once("\n=>").unwrap();
        let mut found = Vec::new();
        for source in read(&[text]).sources {
            for it in source.observations {
                let generation = it.generation.map(|generation| generation.to_string());
                found.extend([source.group.clone(), it.member_id, it.instance_id, generation].into_iter().flatten());
                found.push(format!("{:?}", it.fact));
            }
        }
        assert_eq!(found.join(" "), expected.trim(), "{text}");
    }
}
