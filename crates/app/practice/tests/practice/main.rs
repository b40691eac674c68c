//! Every item of `static/practice`, answered and solved the way a learner would.

mod catalog;
mod challenges;
mod incidents;
mod numbers;
mod queries;
mod questions;

use std::rc::Rc;

use player::{LessonRunner, Player};
use practice::{Catalog, Item, Playback};

fn read(path: &str) -> String {
    std::fs::read_to_string(format!("{}/../../../static/{path}", env!("CARGO_MANIFEST_DIR"))).expect(path)
}

fn catalog() -> Catalog {
    Catalog::from_toml(&read("practice/index.toml")).expect("the list is valid")
}

fn item(id: &str) -> Rc<Item> {
    let mut item = Item::from_toml(&read(&format!("practice/{id}.toml"))).expect(id);
    while let Some(name) = item.missing_scenario() {
        item.attach(&name, &read(&format!("scenarios/{name}.toml"))).expect(id);
    }
    Rc::new(item)
}

fn show(playback: &Playback) -> (LessonRunner, Player) {
    let (mut runner, mut player) = LessonRunner::open(playback.opening.clone()).expect("the playback opens");
    playback.begin(&mut runner, &mut player);
    let written = runner.act().view.as_deref();
    assert_eq!(Some(player.view().id()), written, "a playback names a view that exists");
    (runner, player)
}
