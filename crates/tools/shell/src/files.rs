//! The shell's files: texts in memory, by path. Every directory exists, and nothing is ever saved.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::limits::{FILES_MAX, PATH_BYTES_MAX, TEXT_BYTES_MAX};

/// The directory in which the shell starts.
pub(crate) const HOME: &str = "/home/user";

/// Files by name: the path from the home directory, or the absolute path of a file outside of it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Files(BTreeMap<String, Rc<String>>);

impl Files {
    /// All names, in order.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(String::as_str)
    }

    /// The content of a file.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.0.get(name).map(|content| content.as_str())
    }

    /// Creates or replaces a file.
    ///
    /// # Errors
    /// A sentence that names the limit that was reached. The file is unchanged then.
    pub fn write(&mut self, name: &str, content: &str) -> Result<(), String> {
        self.check_room(name, content.len().saturating_sub(self.get(name).map_or(0, str::len)))?;
        self.0.insert(name.to_string(), Rc::new(content.to_string()));
        Ok(())
    }

    pub(crate) fn append(&mut self, name: &str, more: &str) -> Result<(), String> {
        self.check_room(name, more.len())?;
        Rc::make_mut(self.0.entry(name.to_string()).or_default()).push_str(more);
        Ok(())
    }

    /// Deletes a file. False if there was none.
    pub fn remove(&mut self, name: &str) -> bool {
        self.0.remove(name).is_some()
    }

    /// Gives a file another name.
    ///
    /// # Errors
    /// A sentence that says what is wrong with the new name.
    pub fn rename(&mut self, name: &str, path: &str) -> Result<String, String> {
        let renamed = name_of(HOME, path);
        if path.is_empty() || path.contains(char::is_whitespace) || renamed.len() > PATH_BYTES_MAX {
            return Err(format!("A file name has no spaces and at most {PATH_BYTES_MAX} bytes."));
        }
        if self.0.contains_key(&renamed) {
            return Err(format!("The file {renamed} already exists."));
        }
        let content = self.0.remove(name).unwrap_or_default();
        self.0.insert(renamed.clone(), content);
        Ok(renamed)
    }

    /// The paths of the files below a directory, relative to it.
    pub(crate) fn below(&self, directory: &str) -> Vec<String> {
        let prefix = format!("{}/", directory.trim_end_matches('/'));
        self.names().filter_map(|name| absolute(HOME, name).strip_prefix(&prefix).map(str::to_string)).collect()
    }

    fn check_room(&self, name: &str, more_bytes: usize) -> Result<(), String> {
        if name.len() > PATH_BYTES_MAX {
            return Err(format!("A path has at most {PATH_BYTES_MAX} bytes."));
        }
        if self.0.len() >= FILES_MAX && !self.0.contains_key(name) {
            return Err(format!("This terminal keeps at most {FILES_MAX} files."));
        }
        if self.0.values().map(|content| content.len()).sum::<usize>() + more_bytes > TEXT_BYTES_MAX {
            return Err(format!("This terminal keeps at most {TEXT_BYTES_MAX} bytes in files."));
        }
        Ok(())
    }
}

/// The absolute form of a path, without `.` and `..`.
pub(crate) fn absolute(directory: &str, path: &str) -> String {
    let start = if path.starts_with('/') { "" } else { directory };
    let mut parts = Vec::new();
    for part in start.split('/').chain(path.split(['/', '\\'])) {
        match part {
            "" | "." => {}
            ".." => drop(parts.pop()),
            name => parts.push(name),
        }
    }
    format!("/{}", parts.join("/"))
}

/// The name under which [`Files`] keeps a path.
pub(crate) fn name_of(directory: &str, path: &str) -> String {
    let path = absolute(directory, path);
    path.strip_prefix(HOME).and_then(|rest| rest.strip_prefix('/')).unwrap_or(&path).to_string()
}

pub(crate) fn base_name(path: &str) -> &str {
    path.trim_end_matches('/').rsplit(['/', '\\']).next().unwrap_or(path)
}
