//! The recording in the browser's storage, which all tabs share.
//!
//! A tab takes over what the others have stored before it changes anything, and writes its recording over the stored
//! tree, so that fields and steps which it cannot read stay there.

use course::stored::{self, items, read};
use serde_json::Value;

use super::{Caption, Line, RecordedStep, Recording};

/// What one tab knows about the stored recording.
#[derive(Debug, Default)]
pub struct StoredRecording {
    /// The stored text, as this tab last read or wrote it.
    text: Option<String>,
    /// The tab's recording at that time. What differs from it has not been stored yet.
    base: Recording,
}

impl StoredRecording {
    /// Whether `text` is what this tab last read or wrote.
    pub fn is_current(&self, text: Option<&str>) -> bool {
        self.text.as_deref() == text
    }

    /// Takes what is stored now into `recording`, which keeps the changes that it could not store.
    pub fn load(&mut self, recording: &mut Recording, text: Option<String>) {
        if self.is_current(text.as_deref()) {
            return;
        }
        let theirs = text.as_deref().and_then(Recording::from_json).unwrap_or_default();
        recording.rebase(&self.base, theirs.clone());
        *self = StoredRecording { text, base: theirs };
    }

    /// Passes the text to store, or `None` to remove it, to `write`.
    ///
    /// # Errors
    /// That of `write`. The changes are then part of the next save.
    pub fn save<E>(
        &mut self,
        recording: &Recording,
        write: impl FnOnce(Option<&str>) -> Result<(), E>,
    ) -> Result<(), E> {
        let before = self.text.as_deref().map(stored::parse).unwrap_or_default();
        let own = recording.to_json();
        let bare = own.as_deref().map_or_else(|| stored::write(&Recording::default()), stored::parse);
        let whole = with_unread(bare.clone(), &before);
        let text = (own.is_some() || whole != bare).then(|| whole.to_string());
        write(text.as_deref())?;
        *self = StoredRecording { text, base: recording.clone() };
        Ok(())
    }
}

impl Recording {
    /// Reads what [`Recording::to_json`] wrote, without the steps and fields that are damaged or unknown.
    pub fn from_json(json: &str) -> Option<Recording> {
        let root = Some(stored::parse(json)).filter(Value::is_object)?;
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let lines: Vec<Option<Line>> = items(&root["lines"]).iter().map(read).collect();
        let mut recording = Recording {
            title: text(&root["title"]),
            draft: Caption { heading: text(&root["draft"]["heading"]), text: text(&root["draft"]["text"]) },
            link: text(&root["link"]),
            ..Recording::default()
        };
        for step in items(&root["steps"]).iter().filter_map(read::<RecordedStep>) {
            recording.insert(RecordedStep { lines: lines.iter().take(step.lines).flatten().count(), ..step });
        }
        recording.lines = lines.into_iter().flatten().collect();
        Some(recording)
    }

    /// Repeats on `theirs` the changes that lead from `base` to this recording, and becomes the result.
    fn rebase(&mut self, base: &Recording, mut theirs: Recording) {
        theirs.title = changed_or(&self.title, &base.title, theirs.title);
        theirs.draft = changed_or(&self.draft, &base.draft, theirs.draft);
        theirs.link = changed_or(&self.link, &base.link, theirs.link);
        // Removed and edited steps go, and edited ones come back with the new ones.
        let is_outdated = |old: &RecordedStep| !self.steps.contains(old);
        theirs.steps.retain(|step| !base.steps.iter().any(|old| old.id == step.id && is_outdated(old)));
        for step in self.steps.iter().filter(|step| !base.steps.contains(step)) {
            theirs.insert(step.clone());
        }
        if theirs.has_begun() {
            theirs.lines.extend(self.lines.iter().skip(base.lines.len()).cloned());
        }
        *self = Recording { seen: std::mem::take(&mut self.seen), ..theirs };
    }

    /// Puts a step at its moment. It gets another id if its own is taken.
    fn insert(&mut self, mut step: RecordedStep) {
        while self.steps.iter().any(|other| other.id == step.id) {
            step.id = step.id.wrapping_add(1);
        }
        self.steps.insert(self.steps.partition_point(|other| other.place <= step.place), step);
    }
}

fn changed_or<T: Clone + PartialEq>(own: &T, base: &T, theirs: T) -> T {
    if own == base { theirs } else { own.clone() }
}

/// Adds to a recording's tree what [`Recording::from_json`] left out of the stored one.
fn with_unread(mut own: Value, before: &Value) -> Value {
    keep_unknown_fields(&mut own, before);
    keep_unread_items(&mut own["steps"], &before["steps"], &["id"], |step| read::<RecordedStep>(step).is_some());
    keep_unread_items(&mut own["lines"], &before["lines"], &["time", "text"], |line| read::<Line>(line).is_some());
    own
}

/// Two items are the same one if they agree in the fields `identity`. Damaged items go to the end.
fn keep_unread_items(own: &mut Value, before: &Value, identity: &[&str], is_readable: fn(&Value) -> bool) {
    let Some(own) = own.as_array_mut() else { return };
    let (readable, damaged): (Vec<&Value>, Vec<&Value>) = items(before).iter().partition(|item| is_readable(item));
    for item in own.iter_mut() {
        if let Some(old) = readable.iter().find(|old| identity.iter().all(|name| old[name] == item[name])) {
            keep_unknown_fields(item, old);
        }
    }
    own.extend(damaged.into_iter().cloned());
}

fn keep_unknown_fields(own: &mut Value, before: &Value) {
    let Some(own) = own.as_object_mut() else { return };
    for (name, old) in stored::fields(before) {
        match own.get_mut(name) {
            Some(value) => keep_unknown_fields(value, old),
            None => drop(own.insert(name.clone(), old.clone())),
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::Workbench;

    #[derive(Default)]
    struct Tab {
        recording: Recording,
        stored: StoredRecording,
        is_full: bool,
    }

    impl Tab {
        fn change(&mut self, storage: &mut Option<String>, job: impl FnOnce(&mut Recording)) {
            self.stored.load(&mut self.recording, storage.clone());
            job(&mut self.recording);
            let write = |text: Option<&str>| (!self.is_full).then(|| *storage = text.map(str::to_owned)).ok_or(());
            assert_eq!(self.stored.save(&self.recording, write).is_err(), self.is_full);
        }

        fn add(&mut self, storage: &mut Option<String>, heading: &str) {
            self.change(storage, |recording| {
                recording.draft.heading = heading.to_owned();
                recording.add_step(&mut Workbench::blank_player()).unwrap();
            });
        }
    }

    fn headings(storage: &Option<String>) -> Vec<String> {
        let recording = Recording::from_json(storage.as_deref().unwrap()).unwrap();
        recording.steps.into_iter().map(|step| step.caption.heading).collect()
    }

    #[test]
    fn two_tabs_add_to_one_recording() {
        let (mut first, mut second, mut storage) = (Tab::default(), Tab::default(), None);
        first.add(&mut storage, "a");
        first.add(&mut storage, "b");
        second.change(&mut storage, |recording| recording.draft.text.push('x'));
        assert_eq!(headings(&storage), ["a", "b"]);
        second.change(&mut storage, |recording| recording.remove_step(0));
        first.add(&mut storage, "c");
        assert_eq!(headings(&storage), ["b", "c"]);
        second.change(&mut storage, Recording::discard);
        first.change(&mut storage, |_| ());
        assert_eq!(storage, None);
    }

    #[test]
    fn changes_that_could_not_be_stored_survive_those_of_another_tab() {
        let (mut first, mut second, mut storage) = (Tab::default(), Tab::default(), None);
        first.add(&mut storage, "a");
        first.is_full = true;
        first.add(&mut storage, "b");
        first.change(&mut storage, |recording| recording.steps[0].caption.heading.push('!'));
        second.add(&mut storage, "c");
        first.is_full = false;
        first.change(&mut storage, |_| ());
        assert_eq!(headings(&storage), ["c", "a!", "b"]);
        assert_eq!(first.recording.steps.iter().map(|step| step.id).collect::<Vec<_>>(), [1, 0, 2]);
    }

    #[test]
    fn unknown_fields_and_damaged_steps_cost_nothing_and_are_kept() {
        let mut storage = None;
        Tab::default().add(&mut storage, "a");
        let mut root = stored::parse(storage.as_deref().unwrap());
        root["author"] = json!("me");
        root["steps"][0]["caption"]["image"] = json!("a.png");
        root["steps"].as_array_mut().unwrap().push(json!({ "id": "damaged" }));
        root["lines"] = json!([null]);
        storage = Some(root.to_string());
        Tab::default().change(&mut storage, |recording| recording.steps[0].caption.heading.push('!'));
        root["steps"][0]["caption"]["heading"] = json!("a!");
        assert_eq!(stored::parse(storage.as_deref().unwrap()), root);
        assert_eq!(headings(&storage), ["a!"]);
    }
}
