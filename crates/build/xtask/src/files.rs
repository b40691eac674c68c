//! Reading and writing files, with errors that name them.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use crate::tool_cache;

/// Replaces the folder `out` with the folder `new`.
pub fn replace(out: &Path, new: &Path) -> Result<()> {
    tool_cache::remove(out)?;
    fs::rename(new, out).with_context(|| format!("cannot replace {}", out.display()))
}

/// Copies every file below `from`.
pub fn copy_folder(from: &Path, to: &Path) -> Result<()> {
    relative(from)?.iter().try_for_each(|file| write(&to.join(file), &read(&from.join(file))?))
}

/// The bytes of a file; an error names it.
pub fn read(path: &Path) -> Result<Vec<u8>> {
    fs::read(path).with_context(|| format!("cannot read {}", path.display()))
}

/// Writes a file and makes its folder.
pub fn write(path: &Path, bytes: &[u8]) -> Result<()> {
    if let Some(folder) = path.parent() {
        fs::create_dir_all(folder).with_context(|| format!("cannot make {}", folder.display()))?;
    }
    fs::write(path, bytes).with_context(|| format!("cannot write {}", path.display()))
}

/// The text of a file; an error names it.
pub fn read_text(path: &Path) -> Result<String> {
    fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))
}

/// All files below a folder, sorted.
pub fn below(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    let mut open = vec![folder.to_owned()];
    while let Some(next) = open.pop() {
        for entry in fs::read_dir(&next).with_context(|| format!("cannot read {}", next.display()))? {
            let path = entry.with_context(|| format!("cannot read {}", next.display()))?.path();
            if path.is_dir() { open.push(path) } else { found.push(path) }
        }
    }
    found.sort();
    Ok(found)
}

/// Paths below `folder` as they stand in a URL, sorted.
pub fn relative(folder: &Path) -> Result<Vec<String>> {
    let relative = |file: &PathBuf| {
        let path = file.strip_prefix(folder).expect("a file of the folder");
        path.components().map(|part| part.as_os_str().to_string_lossy()).collect::<Vec<_>>().join("/")
    };
    Ok(below(folder)?.iter().map(relative).collect())
}
