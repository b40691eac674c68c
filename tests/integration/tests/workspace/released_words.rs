//! Checks that each label of a released picture is still in the views' code, or has an alias for teachers' notes.
//!
//! `tests/released/COMMIT/words.txt` lists a release's labels. `RECORD=COMMIT` writes that file for a new release.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use proc_macro2::{TokenStream, TokenTree};

use crate::sources::{self, Source};

const ALIASES: &str = "crates/app/player/src/figures/notes/aliases.txt";
/// The code that writes labels.
const DRAWING_CODE: [&str; 4] = [
    "crates/views/",
    "crates/draw/keymap/",
    "crates/run/moves/src/variation/titles",
    "crates/run/explain/src/countdown",
];
/// Notes cannot point at headlines, descriptions for screen readers, key moments or buttons. These modules and the
/// arguments of these calls hold such text.
const OTHER_MODULES: [&str; 6] = ["outcome", "claim", "summary", "beat", "beats", "press"];
const OTHER_CALLS: [&str; 4] = ["label", "because", "fact", "expect"];
/// The section of the aliases for code that belongs to no single view.
const SHARED: &str = "shared";

/// The string literals of each file, by their [`shape`].
type Literals = BTreeMap<String, BTreeMap<String, String>>;

/// A line of a release's `words.txt`.
struct Label {
    file: String,
    phrase: String,
    /// The kinds of items that were seen to draw the phrase, if any.
    items: Option<String>,
}

/// A line of the aliases.
struct Alias {
    line: usize,
    section: String,
    released: String,
    replacements: Vec<String>,
}

/// Returns a phrase without what a note's lookup ignores: case, separators and the names of placeholders.
fn shape(phrase: &str) -> String {
    let fixed = Vec::from_iter(phrase.split(['{', '}']).step_by(2)).join("{}");
    let spaced = fixed.to_ascii_lowercase().replace([',', ':', '(', ')', '=', '·'], " ");
    Vec::from_iter(spaced.split_whitespace()).join(" ")
}

/// Returns the view that a file belongs to, which names its section of the aliases.
fn section_of(file: &str) -> &str {
    let Some((package, inside)) = file.split_once("_views/src/") else { return SHARED };
    let module = inside.split(['/', '.']).next().unwrap_or_default();
    if sources::root().join(format!("{package}_views/src/{module}")).is_dir() { module } else { SHARED }
}

fn draws_labels(file: &str) -> bool {
    !file.split(['/', '.']).any(|module| OTHER_MODULES.contains(&module))
}

fn collect_strings(tokens: TokenStream, strings: &mut Vec<String>) {
    let mut name = String::new();
    for token in tokens {
        let preceding = std::mem::take(&mut name);
        match token {
            TokenTree::Ident(ident) => name = ident.to_string(),
            // An attribute, such as a doc comment, starts with `#` or `#!`.
            TokenTree::Punct(mark) if mark.as_char() == '#' || preceding == "#" => name = "#".to_owned(),
            TokenTree::Group(group) if preceding != "#" && !OTHER_CALLS.contains(&preceding.as_str()) => {
                collect_strings(group.stream(), strings);
            }
            // The string after `as` is a message's context.
            TokenTree::Literal(literal) if preceding != "as" => {
                if let syn::Lit::Str(text) = syn::Lit::new(literal) {
                    strings.push(text.value());
                }
            }
            _ => {}
        }
    }
}

fn literals() -> Literals {
    let mut literals = Literals::new();
    for Source { path, text } in sources::with_extension(&["rs"]) {
        let is_product = path.contains("/src/") && !path.contains("/tests");
        if !is_product || !DRAWING_CODE.iter().any(|start| path.starts_with(start)) {
            continue;
        }
        let code = text.split("\n#[cfg(test)]\nmod tests {").next().unwrap_or_default();
        let mut strings = Vec::new();
        collect_strings(code.parse().unwrap_or_else(|error| panic!("{path}: {error}")), &mut strings);
        literals.insert(path, strings.into_iter().map(|text| (shape(&text), text)).collect());
    }
    literals
}

fn labels(record: &str) -> Vec<Label> {
    let mut labels = Vec::new();
    let mut file = "";
    for line in record.lines().filter(|line| !line.is_empty() && !line.starts_with("//")) {
        let (phrase, items) = line.split_once("  @").map_or((line, None), |(phrase, items)| (phrase, Some(items)));
        match line.strip_prefix("## ") {
            Some(path) => file = path,
            None => labels.push(Label { file: file.into(), phrase: phrase.into(), items: items.map(str::to_owned) }),
        }
    }
    labels
}

fn aliases(table: &str) -> Vec<Alias> {
    let mut aliases = Vec::new();
    let mut section = "";
    for (line, text) in (1..).zip(table.lines()).filter(|(_, text)| !text.is_empty() && !text.starts_with("//")) {
        if let Some(name) = text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
            section = name;
            continue;
        }
        let (released, replacements) =
            text.split_once(" => ").unwrap_or_else(|| panic!("{ALIASES}:{line}: expected `RELEASED => TODAY`"));
        let replacements = replacements.split(" | ").map(str::to_owned).collect();
        aliases.push(Alias { line, section: section.to_owned(), released: released.to_owned(), replacements });
    }
    aliases
}

/// Returns an instruction for each of a release's labels that has neither stayed in the code nor got an alias.
fn lost_labels(released: &[Label], literals: &Literals, aliases: &[Alias]) -> BTreeSet<String> {
    let recorded = BTreeSet::from_iter(released.iter().map(|label| (label.file.as_str(), shape(&label.phrase))));
    let mut lost = BTreeSet::new();
    for Label { file, phrase, items } in released {
        let wanted = shape(phrase);
        if literals.get(file).is_some_and(|strings| strings.contains_key(&wanted)) {
            continue;
        }
        // The label may have moved. Another view that already had the same words is no evidence of that.
        let section = section_of(file);
        let has_moved = literals.iter().filter(|(_, strings)| strings.contains_key(&wanted)).any(|(other, _)| {
            let is_same_view = section != SHARED && section_of(other) == section;
            draws_labels(other) && (is_same_view || !recorded.contains(&(other.as_str(), wanted.clone())))
        });
        if has_moved || aliases.iter().any(|alias| alias.section == section && shape(&alias.released) == wanted) {
            continue;
        }
        let seen = items.as_ref().map(|items| format!(", item {items}")).unwrap_or_default();
        lost.insert(format!("under [{section}] add `{phrase} => NEW WORDS`    (it was in {file}{seen})"));
    }
    lost
}

/// Returns an instruction for each alias whose replacement is not in the code.
fn stale_aliases(literals: &Literals, aliases: &[Alias]) -> Vec<String> {
    let mut stale = Vec::new();
    for Alias { line, section, replacements, .. } in aliases {
        let is_visible = |file: &str| section == SHARED || [section.as_str(), SHARED].contains(&section_of(file));
        let files = literals.iter().filter(|(file, _)| draws_labels(file) && is_visible(file));
        let nearby = BTreeSet::from_iter(files.flat_map(|(_, strings)| strings.keys()));
        for replacement in replacements.iter().filter(|replacement| *replacement != "(none)") {
            if !is_in_code(replacement, literals, &nearby) {
                stale.push(format!("in line {line}, replace `{replacement}` with today's words"));
            }
        }
    }
    stale
}

/// Whether a replacement is a literal, a part of a longer literal in its own view, or the start of an item's id.
fn is_in_code(replacement: &str, literals: &Literals, nearby: &BTreeSet<&String>) -> bool {
    if let Some(id) = replacement.strip_prefix('@') {
        return literals.values().flat_map(BTreeMap::values).any(|text| text.starts_with(id));
    }
    let wanted = shape(replacement);
    let is_literal = literals.iter().any(|(file, strings)| draws_labels(file) && strings.contains_key(&wanted));
    // The code may build the phrase from several literals, so one of them must have the words before the first value.
    let start = wanted.split(' ').skip_while(|word| *word == "{}").take_while(|word| !word.contains("{}"));
    let start = format!(" {} ", Vec::from_iter(start).join(" "));
    let has_start = |text: &&String| !text.ends_with('.') && format!(" {text} ").contains(&start);
    is_literal || (wanted.contains(' ') && nearby.iter().any(has_start))
}

/// Returns the content of `words.txt` for today's code.
fn record(literals: &Literals) -> String {
    let mut record = "// The labels that this release drew, under the files that held them.\n".to_owned();
    for (file, strings) in literals.iter().filter(|(file, _)| draws_labels(file)) {
        // Ids and the names of options are single words in lowercase, and sentences are descriptions.
        let is_label = |text: &&String| {
            let has_words = text.trim().contains(' ') || text.starts_with(char::is_uppercase);
            has_words && shape(text).contains(char::is_alphabetic) && !text.ends_with('.') && !text.contains('\n')
        };
        record += &format!("\n## {file}\n");
        record.extend(strings.values().filter(is_label).map(|text| format!("{}\n", text.trim())));
    }
    record
}

#[test]
fn every_released_label_is_still_drawn_or_has_an_alias() {
    let literals = literals();
    let releases = sources::root().join("tests/released");
    if let Some(commit) = std::env::var_os("RECORD") {
        fs::write(releases.join(commit).join("words.txt"), record(&literals)).unwrap();
    }
    let aliases = aliases(&sources::read(ALIASES));
    let folders = fs::read_dir(releases).unwrap().flatten();
    let records = Vec::from_iter(folders.filter_map(|folder| fs::read_to_string(folder.path().join("words.txt")).ok()));
    assert!(records.len() >= 2, "the releases since ba7065d, which added notes, each have a words.txt");
    let lost = BTreeSet::from_iter(records.iter().flat_map(|text| lost_labels(&labels(text), &literals, &aliases)));
    let steps = [Vec::from_iter(lost), stale_aliases(&literals, &aliases)].concat();
    let rule = format!(
        "Teachers' notes may quote a label that you have reworded. Edit {ALIASES}.\n\
         NEW WORDS is today's label, with the same names in braces for the same values. Separate several wordings with \
         ` | `. Write `@ID-PREFIX` to name the item instead, or `(none)` if no item has replaced the label or the text \
         was only in a headline, a button or a description"
    );
    sources::assert_none(&steps, &rule);
}

#[test]
fn a_reworded_label_is_reported_with_the_line_to_add() {
    const STATUS: &str = "crates/views/broker_views/src/replication/status.rs";
    const CARD: &str = "crates/views/client_views/src/topic/card.rs";
    let code = |status: &str| {
        let file = |path: &str, text: &str| (path.to_owned(), BTreeMap::from([(shape(text), text.to_owned())]));
        Literals::from([file(STATUS, status), file(CARD, "Held at {offset}")])
    };
    let released = labels(&format!("## {STATUS}\nHeld at {{at}}  @status\n## {CARD}\nHeld at {{at}}"));
    assert!(lost_labels(&released, &code("Held at {}"), &[]).is_empty());

    let lost = Vec::from_iter(lost_labels(&released, &code("Waits at {at}"), &[]));
    let step = format!("under [replication] add `Held at {{at}} => NEW WORDS`    (it was in {STATUS}, item status)");
    assert_eq!(lost, [step]);

    let table = aliases("[replication]\nHeld at {at} => Waits at {at}");
    assert!(lost_labels(&released, &code("Waits at {at}"), &table).is_empty());
    assert_eq!(stale_aliases(&code("Waits at {at}"), &table), [""; 0]);
    let stale = stale_aliases(&code("Stops at {at}"), &table);
    assert_eq!(stale, ["in line 2, replace `Waits at {at}` with today's words"]);
}
