//! Generates the manual's lists of the views, declarations, options and verbs of the text language for figures.

use figure::verbs::{self, Role, Syntax};
use figure::vocabulary::{self, Kind, Table};

use super::lists::{Page, code};

/// The tables of options that have a list of their own, by the line that accepts them.
const OPTIONS: [(&str, Table); 10] = [
    ("figure", vocabulary::FIGURE),
    ("topic", vocabulary::TOPIC),
    ("partition", vocabulary::PARTITION),
    ("producer", vocabulary::PRODUCER),
    ("consumer", vocabulary::CONSUMER),
    ("group", vocabulary::GROUP),
    ("share-group", vocabulary::SHARE_GROUP),
    ("cluster", vocabulary::CLUSTER),
    ("broker", vocabulary::BROKER),
    ("send", vocabulary::SEND),
];

#[test]
fn the_page_lists_every_option_and_verb() {
    let mut page = Page::open("figure-words");
    let views = vocabulary::VIEWS.iter().map(|view| [code([usual(view.spellings)]), option_names(view.options)]);
    page.fill("views", ["View", "Further options"], views);
    page.fill("keywords", ["Keyword", "Also written"], vocabulary::KEYWORDS.iter().map(|words| spellings(words)));
    page.fill("panels", ["Panel"], vocabulary::PANELS.split(' ').map(|panel| [code([panel])]));

    let header = ["Option", "Also written", "Value"];
    let mut of_views = Vec::from_iter(vocabulary::VIEWS.iter().map(|view| view.options));
    of_views.retain(|table| listed_as(table).is_none());
    of_views.dedup();
    page.fill("view options", header, of_views.into_iter().flatten().map(option_row));
    for (line, options) in OPTIONS {
        page.fill(&format!("{line} options"), header, options.iter().map(option_row));
    }

    for role in Role::ALL {
        // The page lists these once: a topic also has every verb of a partition.
        let is_repeated = |verb: &Syntax| role == Role::Topic && Role::Partition.verbs().contains(verb);
        let mut own = Vec::from_iter(role.verbs().iter().filter(|verb| !is_repeated(verb)));
        if role == Role::Consumer {
            own.extend(verbs::WITH_PARTITIONS);
        }
        page.fill(
            &format!("{} verbs", role.noun()),
            ["Verb", "Also written", "Options"],
            own.into_iter().map(verb_row),
        );
    }
    page.finish();
}

fn usual(spellings: &str) -> &str {
    spellings.split(' ').next().unwrap_or_default()
}

/// Returns the cells for the usual spelling and for the other spellings.
fn spellings(all: &str) -> [String; 2] {
    [code([usual(all)]), code(all.split(' ').skip(1))]
}

fn listed_as(table: Table) -> Option<&'static str> {
    OPTIONS.iter().find(|(_, listed)| *listed == table).map(|(line, _)| *line)
}

/// Names the options of a table, or links to its list.
fn option_names(table: Table) -> String {
    match listed_as(table) {
        Some(line) => format!("All [{line} options](#{line}-options)"),
        None => code(table.iter().map(|(spellings, _)| usual(spellings))),
    }
}

fn verb_row(verb: &Syntax) -> [String; 3] {
    let [name, others] = spellings(verb.spellings);
    [name, others, option_names(verb.options)]
}

fn option_row((words, kind): &(&str, Kind)) -> [String; 3] {
    let choices = |all: &[&str]| code(all.iter().map(|spellings| usual(spellings)));
    let value = match *kind {
        Kind::Number(least, most) | Kind::Pixels(least, most) => format!("{least} to {most}"),
        Kind::Choice(all) => choices(all),
        Kind::Choices(all) => format!("One or more of {}", choices(all)),
        Kind::Flag => code(["on", "off"]),
        Kind::Numbers(..) => "One or more numbers".into(),
        Kind::Text => "Text".into(),
        Kind::Icon => "An [icon](views.md#parts)".into(),
        Kind::Time => "A time".into(),
        Kind::Size => "A size".into(),
        Kind::Rate => "A rate".into(),
        Kind::Client => "A client id".into(),
        Kind::Version => "A Kafka version".into(),
        Kind::Language => "A language tag".into(),
        Kind::Config => "As in Kafka".into(),
    };
    let [name, others] = spellings(words);
    [name, others, value]
}
