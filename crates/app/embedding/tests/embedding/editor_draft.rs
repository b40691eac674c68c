//! The figure editor's text: its colors, its secrets, its links and its snippets.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use embedding::choices::Choices;
use embedding::draft::editing;
use embedding::draft::{self, examples, without_secrets};
use routes::Location;

#[test]
fn secrets_are_hidden_in_whole_and_half_written_text() {
    let lines = [
        "producer p ssl.key.password = hunter2",
        "producer p ssl.key.password=\"a hunter2\" acks=1",
        "producer p ssl.key.password=“a b=hunter2",
        "producer p ssl.key.password=a | hunter2 acks=1",
        "producer p sasl.jaas.config=a.PlainLoginModule required \\\n  user_a=\"hunter2\";",
        "producer p ssl.keystore.key=-----BEGIN KEY-----\nhunter2\n-----END KEY-----",
        "producer p my.vault.thing=hunter2",
        "producer p bootstrap.servers=me:hunter2@example.org",
        "p send t k \"https://me:hunter2@example.org\"",
        "# password: hunter2",
        "SASL_PASSWORD: hunter2",
    ];
    for line in lines {
        let text = format!("producer\n{line}\np send t k");
        let unpacked = |packed: &str| {
            let compressed = BASE64_URL_SAFE_NO_PAD.decode(packed.strip_prefix("zlib.").unwrap()).unwrap();
            String::from_utf8(miniz_oxide::inflate::decompress_to_vec_zlib(&compressed).unwrap()).unwrap()
        };
        let linked = unpacked(draft::link(&text).option("figure").unwrap());
        for left in [without_secrets(&text), draft::markdown(&text), linked] {
            assert!(!left.contains("hunter2"), "{left}");
        }
        assert!(without_secrets(&text).ends_with("\np send t k"), "{line}");
    }
    assert_eq!(without_secrets(lines[1]), "producer p ssl.key.password=*** acks=1");
}

#[test]
fn other_text_survives_colors_and_links() {
    let docs = include_str!("../../../../../docs/reference/figures.md").split("```logarium\n").skip(1);
    let odd = ["keys token,é+&%,“😀 a”\ncaption A secret: none", "grop\nproducer p linger.ms=5 \"", ""];
    for text in
        docs.filter_map(|rest| rest.split("```").next()).chain(examples().into_iter().map(|it| it.text)).chain(odd)
    {
        assert_eq!(draft::linked(&Location::parse(&draft::link(text).to_string())), Some(Ok(text.to_owned())));
        for line in text.lines() {
            assert_eq!(String::from_iter(figure::highlight(line, false).into_iter().map(|(_, text)| text)), line);
        }
    }
    assert!(examples().iter().all(|example| figure::parse(example.text).is_ok()));
}

#[test]
fn a_cut_or_newer_link_is_refused() {
    for (address, reason) in [("#/embed?figure=gro", "incomplete"), ("#/embed?figure=group&v=3", "newer")] {
        assert!(draft::linked(&Location::parse(address)).unwrap().unwrap_err().contains(reason));
    }
}

#[test]
fn stored_text_keeps_the_former_defaults_and_new_text_does_not_get_them() {
    let (text, upgraded) = ("group\n2s A join", "group\n2s A join reset=earliest");
    let linked = |version| draft::linked(&Location::new(routes::Route::Play).with("figure", text).with("v", version));
    assert_eq!(linked("1"), Some(Ok(upgraded.to_owned())));
    assert_eq!(linked("2"), Some(Ok(text.to_owned())));
    assert_eq!(draft::linked(&draft::link(text)), Some(Ok(text.to_owned())));
    assert_eq!(draft::stored::from_format_1(text), upgraded);
}

#[test]
fn the_editors_own_examples_meet_their_expectations() {
    let own = Vec::from_iter(examples().into_iter().filter(|example| !figure::EXAMPLES.contains(example.text)));
    assert!(!own.is_empty());
    for example in own {
        let problems = player::figures::check(example.text).problems;
        assert!(problems.is_empty(), "{}: {problems:?}", example.title);
    }
}

#[test]
fn the_builders_address_has_every_choice_but_no_secret() {
    let choices = Choices {
        is_whole_lesson: true,
        keys: "a&b,c".to_owned(),
        theme: "dark".to_owned(),
        autoplay: true,
        controls: Some(Vec::new()),
        lock: vec!["client", "cluster"],
        panels: vec!["log"],
        ..Choices::new("key-bytes")
    };
    assert_eq!(Choices::of(&Location::parse(&choices.address().to_string())), choices);
    let secret = Choices { keys: "sasl.password=hunter2".to_owned(), ..choices };
    assert!(secret.has_secret() && !secret.address().to_string().contains("hunter2"));
}

#[test]
fn half_written_text_has_times_and_says_whether_it_needs_the_preview() {
    let times = editing::line_times("overview\n2s p begin\np commit\ntopic t x=\n3s+1 broker 4\n");
    assert_eq!(times, [0, 2_000_000, 2_000_000, 0, 3_000_000, 0]);
    for text in ["# mine\nsketch\nA ->", "group\nask \"How many?\"", "keys a\ntopic t partitions=1 vs"] {
        assert!(editing::needs_preview(text), "{text}");
    }
    assert!(!editing::needs_preview("overview # a vs b\nheading A vs B\ncaption A vs B\ntopic t partitions=1 | 2"));
    assert_eq!([editing::caret_after("😀 ab c", "😀 a c"), editing::caret_at("😀\nab", 2, 2)], [4, 4]);
}

#[test]
fn a_broken_script_is_told_from_tool_output_and_a_draft_keeps_its_base() {
    assert!(draft::script_in("Topic: orders\tPartitionCount: 3\tReplicationFactor: 1").is_none());
    assert!(draft::script_in("TOPIC PARTITION CURRENT-OFFSET\norders 0 5").is_none());
    let mut script = draft::script_in("overview\ntopic t partitons=3\n").unwrap();
    assert_eq!(draft::script_of(&draft::text_of(&script)), script);
    script.base = Some(engine::Scenario::empty(5).into());
    assert_eq!(draft::script_of(&draft::text_of(&script)).base, script.base);
    let shared = course::link::decode(draft::script_link(&script).option("link").unwrap()).unwrap();
    assert_eq!(shared.script.unwrap().text, script.text);
}
