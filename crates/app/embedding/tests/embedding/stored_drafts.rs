//! Which of the figure editor's texts are kept as drafts.

use embedding::draft::examples;
use embedding::draft::stored::{self, Drafts, TabText};

#[derive(Default)]
struct Tab {
    shown: TabText,
    continued: Option<String>,
}

impl Tab {
    fn show(&mut self, drafts: &mut Drafts, text: &str, is_edited: bool) {
        let after = TabText { text: text.to_owned(), is_edited };
        drafts.follow(&self.shown, &after, &mut self.continued);
        self.shown = after;
    }

    fn edit(&mut self, drafts: &mut Drafts, text: &str) {
        self.show(drafts, text, true);
    }

    fn open_link(&mut self, drafts: &mut Drafts, text: &str) {
        self.continued = None;
        self.show(drafts, text, false);
    }

    fn open_draft(&mut self, drafts: &mut Drafts, text: &str) {
        self.continued = Some(text.to_owned());
        self.show(drafts, text, true);
    }
}

#[test]
fn drafts_survive_any_number_of_links_and_examples() {
    let mut drafts = Drafts::default();
    let mut tab = Tab::default();
    tab.edit(&mut drafts, "keys m");
    tab.edit(&mut drafts, "keys mine");
    tab.open_link(&mut drafts, "keys theirs");
    tab.edit(&mut drafts, "keys theirs,ours");
    for number in 0..200 {
        tab.open_link(&mut drafts, &format!("keys link-{number}"));
    }
    for example in examples() {
        tab.open_link(&mut drafts, example.text);
    }
    assert_eq!(drafts.texts(), ["keys theirs,ours", "keys mine"]);

    tab.open_draft(&mut drafts, "keys mine");
    tab.edit(&mut drafts, "keys mine,too");
    assert_eq!(drafts.texts(), ["keys mine,too", "keys theirs,ours"]);
    assert_eq!(drafts.for_new_tab().text, "keys mine,too");
}

#[test]
fn tabs_that_start_from_one_draft_keep_their_own() {
    let mut drafts = Drafts::default();
    let [mut author, mut second, mut third] = <[Tab; 3]>::default();
    author.edit(&mut drafts, "keys start");
    second.open_draft(&mut drafts, "keys start");
    third.open_draft(&mut drafts, "keys start");
    second.edit(&mut drafts, "keys two");
    third.edit(&mut drafts, "keys three");
    author.open_link(&mut drafts, "keys link");
    assert_eq!(drafts.texts(), ["keys start", "keys three", "keys two"]);
}

#[test]
fn typing_past_the_text_of_another_draft_leaves_that_draft() {
    let mut drafts = Drafts::default();
    let mut tab = Tab::default();
    tab.edit(&mut drafts, "keys a");
    tab.open_link(&mut drafts, "keys link");
    for text in ["", "keys", "keys a", "keys ab"] {
        tab.edit(&mut drafts, text);
    }
    assert_eq!(drafts.texts(), ["keys ab", "keys a"]);
}

#[test]
fn only_this_version_is_read() {
    let json = r#"{"version":2,"content":{"texts":["keys a"]}}"#;
    let drafts: Drafts = stored::read(json).unwrap();
    assert_eq!(stored::write(&drafts), json);
    assert_eq!(stored::read::<Drafts>(&json.replace('2', "3")), None);
    assert_eq!(stored::read::<Drafts>("keys a"), None);
}
