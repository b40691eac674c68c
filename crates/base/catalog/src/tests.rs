//! Tests loading and checking catalogs.

use messages::{Language, grouped, tr, trn};

use crate::{BYTES_MAX, check, entries, labels, load, load_with, outdated, pseudo, reworded};

const POLISH: &str = r#"msgid ""
msgstr ""
"Language: pl_PL\n"
"Plural-Forms: nplurals=3; plural=(n==1 ? 0 : n%10>=2 && n%10<=4 && (n%100<12 || n%100>14) ? 1 : 2);\n"

msgid "{keys} key"
msgid_plural "{keys} keys"
msgstr[0] "{keys} klucz"
msgstr[1] "{keys} klucze"
msgstr[2] "{keys} kluczy"

msgid "{client} reads {topic}"
msgstr "{topic} <b>\"czyta\"</b> {client}"

msgctxt "thousands separator"
msgid ","
msgstr " "

msgid "Play"
msgstr ""

#~ msgid "Old"
#~ msgstr "Stary"
"#;

fn polish(text: &str) -> Language {
    load(text, None, Language::ENGLISH).unwrap()
}

#[test]
fn a_catalog_selects_plural_forms_and_reorders_values() {
    for text in [POLISH.to_owned(), format!("\u{feff}{}", POLISH.replace('\n', "\r\n"))] {
        assert_eq!(check(&text, Some(POLISH)), []);
        let _language = polish(&text).enter();
        let keys = [1_u32, 2, 5, 12, 1_022].map(|keys| trn!(keys, "{keys} key", "{keys} keys"));
        assert_eq!(keys, ["1 klucz", "2 klucze", "5 kluczy", "12 kluczy", "1 022 klucze"]);
        assert_eq!(tr!("{client} reads {topic}", client = "A", topic = "t"), "t <b>\"czyta\"</b> A");
        assert_eq!([tr!("Play"), tr!("Old"), Language::current().tag()], ["Play", "Old", "pl-PL"]);
    }
    assert_eq!(grouped(1_022_u32), "1,022");
}

#[test]
fn a_language_may_have_one_plural_form() {
    let header = "msgid \"\"\nmsgstr \"Language: ja\\nPlural-Forms: nplurals=1; plural=0;\\n\"";
    let text = format!("{header}\n\nmsgid \"{{keys}} key\"\nmsgid_plural \"{{keys}} keys\"\nmsgstr[0] \"{{keys}} 個\"");
    assert_eq!(check(&text, None), []);
    let _language = load(&text, None, Language::ENGLISH).unwrap().enter();
    assert_eq!(trn!(keys = 2_u32, "{keys} key", "{keys} keys"), "2 個");
}

#[test]
fn a_correction_needs_only_the_messages_that_it_changes() {
    let corrections = "msgid \"Play\"\nmsgstr \"Graj\"\n\n#, fuzzy\nmsgid \"Pause\"\nmsgstr \"Pauza\"";
    let _language = load(corrections, Some("pl"), polish(POLISH)).unwrap().enter();
    assert_eq!([tr!("Play"), tr!("Pause")], ["Graj", "Pause"]);
    assert_eq!(trn!(keys = 5_u32, "{keys} key", "{keys} keys"), "5 kluczy");
    assert!(load(corrections, None, Language::ENGLISH).unwrap_err().message.contains("language"));
}

#[test]
fn mistakes_are_reported_with_their_line() {
    for (right, wrong, line, words, is_error) in [
        ("msgid \"Play\"\n", "", 16, "one msgstr", false),
        ("{keys} klucze", "{klucze} klucze", 9, "no value {klucze}. It has {keys}", true),
        ("{keys} klucze", "{keys klucze", 9, "braces", true),
        ("msgstr[2] \"{keys} kluczy\"\n", "", 8, "nplurals=3", false),
        ("\"{keys} kluczy\"", "\"\"", 8, "nplurals=3", false),
        ("Plural-Forms: nplurals", "X: count", 8, "needs a valid header", false),
        ("msgid \"Play\"", "msgid \"{client} reads {topic}\"", 19, "already", false),
        ("msgid \"Play\"", "msgid \"Ply\"", 19, "no message", false),
        ("{topic} <b>", "<b>", 13, "leaves out {topic}", false),
    ] {
        let text = POLISH.replace(right, wrong);
        let problems = check(&text, Some(POLISH));
        assert_eq!(problems.len(), 1, "{wrong}: {problems:?}");
        assert_eq!((problems[0].line, problems[0].is_error), (Some(line), is_error), "{wrong}: {problems:?}");
        assert!(problems[0].message.contains(words), "{wrong}: {problems:?}");
        let _language = polish(&text).enter();
        assert_eq!(
            trn!(keys = 2_u32, "{keys} key", "{keys} keys"),
            if line < 11 { "2 keys" } else { "2 klucze" },
            "{wrong}"
        );
        assert!(tr!("{client} reads {topic}", client = "A", topic = "t").contains("czyta"));
    }
}

#[test]
fn invalid_syntax_refuses_the_file_with_its_line() {
    for (right, wrong, line, words) in [
        ("msgstr \" \"", "msgstr \" ", 17, "double quote"),
        ("msgstr \" \"", "msgstr „ “", 17, "double quote"),
        ("msgstr \" \"", "msgstr \"a \"b\" c\"", 17, "unescaped quote"),
        ("msgstr \" \"", "msgtsr \" \"", 17, "not valid PO syntax"),
        ("msgstr \" \"", "msgstr \"\\303\\251\"", 17, "msgconv"),
        ("msgid \"Play\"", "msgid \"Play\" msgstr \"Graj\"", 19, "not valid PO syntax"),
        ("pl_PL\\n\"", "pl_PL", 3, "double quote"),
        (POLISH, "<!doctype html>\n<p>Not found", 1, "not valid PO syntax"),
    ] {
        let text = POLISH.replace(right, wrong);
        let problem = load(&text, Some("pl"), Language::ENGLISH).unwrap_err();
        assert!(problem.line == Some(line) && problem.message.contains(words), "{wrong}: {problem}");
        assert_eq!(check(&text, None), [problem]);
    }
    assert!(check(&"#".repeat(BYTES_MAX + 1), None)[0].message.contains("limited"));
}

#[test]
fn a_wrong_plural_rule_affects_only_the_plural_messages() {
    for (right, wrong, words) in [("nplurals=3", "nplurals=2", "For n = 0"), ("? 1 : 2", "? 1", "valid expression")] {
        let text = POLISH.replace(right, wrong);
        let problem = &check(&text, None)[0];
        assert_eq!((problem.line, problem.is_error, problem.message.contains(words)), (Some(4), false, true));
        let _language = polish(&text).enter();
        assert_eq!(trn!(keys = 2_u32, "{keys} key", "{keys} keys"), "2 keys");
        assert!(tr!("{client} reads {topic}", client = "A", topic = "t").contains("czyta"));
    }
}

/// `msgfmt -c` accepts each of these.
#[test]
fn what_translators_tools_write_is_read() {
    for message in [
        "#, fuzzy\n#~| msgid \"Older\"\n#~ msgid \"Gone\"\n#~ msgstr \"Nic\"\n\nmsgid \"Pause\"\nmsgstr \"Pauza\"",
        "#| msgid \"Wait\"\n#, no-wrap\nmsgid \"\"\n\"Pause\"\nmsgstr \"\\120auza\"",
    ] {
        let text = format!("{POLISH}\n{message}");
        assert_eq!(check(&text, None), [], "{message}");
        assert_eq!(polish(&text).within(|| tr!("Pause")), "Pauza", "{message}");
    }
}

/// `msgfmt -c` accepts each of these.
#[test]
fn the_parts_of_a_plural_rule_may_have_any_order_and_separator() {
    for rule in [
        "Plural-Forms: nplurals=2, plural=n != 1",
        "Plural-Forms: nplurals=2 plural=n != 1;",
        "Plural-Forms: plural=n != 1; nplurals=2",
    ] {
        let message = "msgid \"{keys} key\"\nmsgid_plural \"{keys} keys\"\nmsgstr[0] \"{keys} klucz\"\nmsgstr[1] \"{keys} klucze\"";
        let text = format!("msgid \"\"\nmsgstr \"Language: pl\\n\"\n\"{rule}\\n\"\n\n{message}");
        assert_eq!(check(&text, None), [], "{rule}");
        assert_eq!(polish(&text).within(|| trn!(keys = 2_u32, "{keys} key", "{keys} keys")), "2 klucze", "{rule}");
    }
}

const TABLE: &str = "\
- {client} reads {topic}
+ {topic} is read by {client}
= client topic
= topic client

- {keys} key || {keys} keys
+ [count] {total} key || All {total} keys
= keys total

- {reader} waits.
+ {readers} waits || {readers} wait
= reader readers

- [thousands separator] ,
";

#[test]
fn an_old_translation_is_used_for_the_reworded_message() {
    let text = format!("{POLISH}\nmsgid \"{{reader}} waits.\"\nmsgstr \"{{reader}} czeka.\"");
    let _language = load_with(&text, None, Language::ENGLISH, &reworded::parse(TABLE)).unwrap().enter();
    assert_eq!(tr!("{topic} is read by {client}", topic = "A", client = "t"), "t <b>\"czyta\"</b> A");
    assert_eq!(trn!(total = 5_u32, "{total} key", "All {total} keys" as "count"), "5 kluczy");
    let waiting = [1_u32, 2].map(|count| trn!(count, "{readers} waits", "{readers} wait", readers = "A"));
    assert_eq!(waiting, ["A czeka", "A wait"]);
    assert_eq!(grouped(1_022_u32), "1,022");
}

#[test]
fn a_translation_of_the_current_wording_wins() {
    let current = "msgid \"{topic} is read by {client}\"\nmsgstr \"Nowy {topic} {client}\"\n\n";
    for text in
        [format!("{POLISH}\n{current}"), POLISH.replace("msgid \"{keys}", &format!("{current}msgid \"{{keys}}"))]
    {
        let _language = load_with(&text, None, Language::ENGLISH, &reworded::parse(TABLE)).unwrap().enter();
        assert_eq!(tr!("{topic} is read by {client}", topic = "t", client = "A"), "Nowy t A");
    }
}

#[test]
fn a_check_names_each_reworded_removed_and_unknown_message() {
    let entries = entries::read(POLISH).unwrap().entries;
    let problems = outdated(&entries, &labels(""), &reworded::parse(TABLE));
    let expected = [
        "Line 6: Logarium has reworded \"{keys} key || {keys} keys\" as \"[count] {total} key || All {total} keys\".",
        "Line 12: Logarium has reworded \"{client} reads {topic}\" as \"{topic} is read by {client}\".",
        "Line 16: Logarium has removed \"[thousands separator] ,\"",
        "Line 19: Logarium has no message",
    ];
    assert_eq!(problems.len(), expected.len());
    for (problem, start) in problems.iter().zip(expected) {
        assert!(!problem.is_error && problem.to_string().starts_with(start), "{problem}");
    }
}

#[test]
fn the_pseudo_language_is_longer_and_keeps_values() {
    let _language = pseudo().enter();
    assert_eq!(tr!("Restart it"), "Réééstáárt íít");
    assert_eq!(tr!("Stop {name}", name = "alice"), "Stóóóp alice");
}
