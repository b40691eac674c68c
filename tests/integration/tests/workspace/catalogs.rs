//! Keeps the catalogs in `static/languages` in step with the messages in the code. `UPDATE=1` rewrites the template.

#[expect(dead_code, reason = "the template needs no names of values")]
#[path = "../../../../crates/base/message_macros/src/call.rs"]
mod call;

use std::collections::{BTreeMap, BTreeSet};

use proc_macro2::{TokenStream, TokenTree};
use syn::parse::Parser;

use crate::sources::{self, Source};
use call::Call;

const TEMPLATE: &str = "static/languages/messages.pot";
const TABLE: &str = "crates/base/catalog/src/reworded.txt";
/// Starts the template's first line, which shows whether its messages were edited by hand.
const CHECKSUM: &str = "# Generated from the code. Checksum of the messages: ";
const HEADER: &str = r#"# The messages of Logarium's widgets. Names in braces are replaced by values, and must not be translated.
msgid ""
msgstr ""
"Project-Id-Version: Logarium\n"
"Language: \n"
"MIME-Version: 1.0\n"
"Content-Type: text/plain; charset=UTF-8\n"
"Content-Transfer-Encoding: 8bit\n"
"Plural-Forms: nplurals=INTEGER; plural=EXPRESSION;\n"
"#;

/// A message's context and its singular form.
type Key = (Option<String>, String);

#[derive(Default)]
struct Entry {
    /// The place of its first use among all messages.
    order: usize,
    plurals: BTreeSet<Option<String>>,
    files: BTreeSet<String>,
    comments: BTreeSet<String>,
}

fn find_calls(tokens: TokenStream, calls: &mut Vec<Call>) {
    let tokens = Vec::from_iter(tokens);
    for (index, token) in tokens.iter().enumerate() {
        let TokenTree::Group(arguments) = token else { continue };
        if let [.., TokenTree::Ident(name), TokenTree::Punct(mark)] = &tokens[..index]
            && mark.as_char() == '!'
            && ["tr", "trn", "msg"].iter().any(|known| name == known)
        {
            let parse = if name == "trn" { Call::parse_plural } else { Call::parse_plain };
            calls.push(parse.parse2(arguments.stream()).unwrap_or_else(|error| panic!("{arguments}: {error}")));
        }
        find_calls(arguments.stream(), calls);
    }
}

/// Returns the `// Translators:` comment about a message. It applies to the next line that has a string.
fn comment(code: &str, text: &str) -> Option<String> {
    code.split("// Translators: ").skip(1).find_map(|after| {
        let length = 1 + after.lines().skip(1).take_while(|line| line.trim().starts_with("//")).count();
        let below = after.lines().skip(length).find(|line| line.contains('"'))?;
        let lines = after.lines().take(length).map(|line| line.trim().trim_start_matches("// "));
        below.contains(&format!("\"{text}\"")).then(|| Vec::from_iter(lines).join(" "))
    })
}

fn entries() -> BTreeMap<Key, Entry> {
    let mut entries: BTreeMap<Key, Entry> = BTreeMap::new();
    let is_product = |source: &Source| source.path.contains("/src/") && !source.path.contains("/tests");
    for Source { path, text } in sources::with_extension(&["rs"]).into_iter().filter(is_product) {
        let code = text.split("\n#[cfg(test)]\nmod tests {").next().unwrap_or_default();
        let mut calls = Vec::new();
        if ["tr!(", "trn!(", "msg!("].iter().any(|start| code.contains(start)) {
            find_calls(code.parse().unwrap_or_else(|error| panic!("{path}: {error}")), &mut calls);
        }
        for Call { text, plural, context, .. } in calls {
            let (order, key) = (entries.len(), (context.map(|context| context.value()), text.value()));
            let entry = entries.entry(key).or_insert(Entry { order, ..Entry::default() });
            entry.plurals.insert(plural.map(|plural| plural.value()));
            entry.files.insert(path.clone());
            entry.comments.extend(comment(code, &text.value()));
        }
    }
    entries
}

fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n"))
}

fn template() -> String {
    let mut entries = Vec::from_iter(entries());
    entries.sort_by_key(|(_, entry)| entry.order);
    let clashes = entries.iter().filter(|(_, entry)| entry.plurals.len() > 1);
    let clashes = Vec::from_iter(clashes.map(|((_, text), entry)| format!("{text}: {:?}", entry.files)));
    sources::assert_none(&clashes, "messages with the same singular need the same plural, or a context");
    let mut template = HEADER.to_owned();
    for ((context, text), Entry { plurals, files, comments, .. }) in entries {
        template.push('\n');
        template.extend(comments.iter().map(|comment| format!("#. {comment}\n")));
        template.extend(files.iter().map(|file| format!("#: {file}\n")));
        template.extend(context.map(|context| format!("msgctxt {}\n", quoted(&context))));
        template += &format!("msgid {}\n", quoted(&text));
        template += &match plurals.into_iter().flatten().next() {
            Some(plural) => format!("msgid_plural {}\nmsgstr[0] \"\"\nmsgstr[1] \"\"\n", quoted(&plural)),
            None => "msgstr \"\"\n".to_owned(),
        };
    }
    checksum(&template) + &template
}

fn checksum(template: &str) -> String {
    let mut crc = crc32fast::Hasher::new();
    catalog::labels(template).iter().for_each(|label| crc.update(label.as_bytes()));
    format!("{CHECKSUM}{:08x}\n", crc.finalize())
}

/// The committed template is the only record of the messages that catalogs may translate. It is therefore rewritten only
/// when the table has every message that leaves it.
#[test]
fn the_template_lists_every_message_and_the_table_every_former_one() {
    let committed = sources::read(TEMPLATE);
    assert!(
        committed.starts_with(&checksum(&committed)),
        "{TEMPLATE} was edited or merged. Restore it (in a merge, from either side), and run this test with UPDATE=1"
    );
    let template = template();
    let table = catalog::reworded::table();
    let gone = &catalog::labels(&committed) - &catalog::labels(&template);
    let unlisted = gone.iter().filter(|label| !table.contains_key(label.as_str()));
    let unlisted = Vec::from_iter(unlisted.map(|label| format!("- {label}")));
    sources::assert_none(&unlisted, &format!("add these reworded or removed messages to {TABLE}"));
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(sources::root().join(TEMPLATE), &template).unwrap();
    }
    assert!(sources::read(TEMPLATE) == template, "{TEMPLATE} is out of date, so run this test with UPDATE=1");
}

#[test]
fn the_shipped_catalogs_are_valid_and_complete() {
    let template = sources::read(TEMPLATE);
    let count = |text: &str| text.matches("\nmsgid ").count();
    for file in ["de.po", "es.po", "zh.po"] {
        let text = sources::read(&format!("static/languages/{file}"));
        let problems = Vec::from_iter(catalog::check(&text, Some(&template)).iter().map(ToString::to_string));
        sources::assert_none(&problems, file);
        assert_eq!(count(&text), count(&template), "{file} lacks messages, so merge the template into it");
        assert!(!text.contains("\"\"\n\n") && !text.ends_with("\"\"\n"), "{file} has an empty translation");
        assert!(text.contains("model-translated"), "{file} must say how it was made");
    }
}

#[test]
fn the_table_leads_from_former_messages_to_current_ones() {
    let current = catalog::labels(&sources::read(TEMPLATE));
    let mut mistakes = Vec::new();
    for (old, successor) in catalog::reworded::table() {
        if current.contains(old) {
            mistakes.push(format!("{old}: it is a current message, so delete its lines"));
        }
        let Some(successor) = successor else { continue };
        if !current.contains(successor.label) {
            mistakes.push(format!("{old}: its successor is not a current message"));
        }
        let known = messages::value_names(successor.label);
        let adapted = successor.adapt(old, old);
        for name in messages::value_names(&adapted).into_iter().filter(|name| !known.contains(name)) {
            mistakes.push(format!("{old}: its successor has no value {{{name}}}"));
        }
    }
    sources::assert_none(&mistakes, TABLE);
}
