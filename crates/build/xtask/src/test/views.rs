//! Which views an edit to their crates can redraw.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Result;

use crate::{files, workspace};

/// The text of each top-level module of those crates, with that of its submodules.
pub struct Modules(BTreeMap<String, String>);

fn module_of(file: &str) -> Option<&str> {
    file.split_once("_views/src/")?.1.split(['/', '.']).next()
}

impl Modules {
    pub fn read() -> Result<Self> {
        let folder = workspace::root().join("crates/views");
        let mut modules = BTreeMap::<String, String>::new();
        for file in files::relative(&folder)? {
            let Some(name) = module_of(&file) else { continue };
            modules.entry(name.to_owned()).or_default().push_str(&files::read_text(&folder.join(&file))?);
        }
        Ok(Self(modules))
    }

    /// The ids of the views that are made of these files or borrow from them. `None` if any file is not a view's own.
    pub fn redrawn_by(&self, changed: &BTreeSet<String>) -> Option<BTreeSet<String>> {
        let is_view = |name: &str| self.0.get(name).is_some_and(|text| text.contains("const DEFINITION"));
        let view_of = |file: &str| {
            let name = module_of(file)?;
            is_view(name).then(|| name.to_owned())
        };
        let mut pending: Vec<String> = changed.iter().map(|file| view_of(file)).collect::<Option<_>>()?;
        let mut found = BTreeSet::new();
        while let Some(view) = pending.pop() {
            let path = format!("{view}::");
            if found.insert(view) {
                let users = self.0.iter().filter(|(name, text)| is_view(name) && text.contains(&path));
                pending.extend(users.map(|(name, _)| name.clone()));
            }
        }
        Some(found).filter(|found| !found.is_empty())
    }
}

#[cfg(test)]
mod tests {
    use super::Modules;

    fn redrawn(files: &[&str]) -> Option<Vec<String>> {
        let changed = files.iter().map(|file| format!("crates/views/{file}")).collect();
        Modules::read().unwrap().redrawn_by(&changed).map(Vec::from_iter)
    }

    #[test]
    fn a_view_redraws_itself_and_the_views_that_borrow_from_it() {
        assert_eq!(redrawn(&["broker_views/src/storage/model.rs"]).unwrap(), ["storage"]);
        assert!(redrawn(&["group_views/src/group.rs"]).unwrap().contains(&"consumer".to_owned()));
    }

    #[test]
    fn shared_code_can_redraw_any_view() {
        assert_eq!(redrawn(&["broker_views/src/storage.rs", "viewkit/src/header.rs"]), None);
        assert_eq!(redrawn(&["picture/src/tween.rs"]), None);
    }
}
