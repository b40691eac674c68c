//! Searches skipped paths for clients, because a real service may have a name such as `vendor`.
//!
//! No values are read from these files, and their text is not kept.

use std::collections::{BTreeMap, BTreeSet};

use source_code::{Language, Role, SourceFile};

use super::{ENTRIES_MAX, SEARCHED_BYTES_MAX};
use crate::origins::Side;
use crate::sections::Arrival;
use crate::{clues, paths};

/// A skipped file or folder, and why it is skipped.
pub(super) type Skip = (String, &'static str);

#[derive(Debug)]
struct ClientFile {
    path: String,
    sides: Vec<Side>,
    checksum: u32,
}

#[derive(Debug, Default)]
pub(super) struct Suspects {
    clients: BTreeMap<Skip, Vec<ClientFile>>,
    /// The folders in which the search reached its limit.
    unfinished: BTreeSet<Skip>,
    entries: usize,
    bytes: usize,
}

impl Suspects {
    /// Whether to search `path`, which is the skipped path `skip` itself or is inside it. If `skip` is a single config
    /// file, it is not searched, because it is probably a developer's local file.
    pub fn wants(&mut self, skip: &Skip, path: &str) -> bool {
        let is_hidden = paths::split(path.trim_end_matches('/')).1.starts_with('.');
        let is_config = skip.0 != path && paths::has_extension(path, &["properties", "yml", "yaml"]);
        if is_hidden || !(path.ends_with('/') || paths::is_code(path) || is_config) {
            return false;
        }
        self.entries += 1;
        let has_room = self.entries <= ENTRIES_MAX && self.bytes <= SEARCHED_BYTES_MAX;
        if !has_room {
            self.unfinished.insert(skip.clone());
        }
        has_room
    }

    pub fn add(&mut self, skip: Skip, path: String, text: &str) {
        self.bytes += text.len();
        let sides = client_sides(&path, text);
        if !sides.is_empty() {
            self.clients.entry(skip).or_default().push(ClientFile { path, sides, checksum: checksum(text) });
        }
    }

    /// Returns the skipped paths that may contain a client. Ignores copies of the files that were already `read`.
    pub fn finish<'a>(self, read: impl Iterator<Item = &'a str>) -> Vec<(String, Arrival)> {
        let read = BTreeSet::from_iter(read.map(checksum));
        let unread = |(path, cause): Skip, sides, finding: &str| {
            let cause =
                format!("This path was skipped ({cause}), but {finding}. To check this path, list it under `include`.");
            (path, Arrival::Unread { sides, cause })
        };
        let with_clients = self.clients.into_iter().filter_map(|(skip, mut files)| {
            files.retain(|file| !read.contains(&file.checksum));
            let first = files.iter().map(|file| &file.path).min()?;
            let finding = format!("{} has a Kafka client", paths::split(first).1);
            Some(unread(skip, files.into_iter().flat_map(|file| file.sides).collect(), &finding))
        });
        let too_large = |skip| unread(skip, Side::CLIENTS.to_vec(), "it is too large to search for clients");
        with_clients.chain(self.unfinished.into_iter().map(too_large)).collect()
    }
}

fn checksum(text: &str) -> u32 {
    crc32fast::hash(text.trim_end().as_bytes())
}

fn client_sides(path: &str, text: &str) -> Vec<Side> {
    let Some(language) = Language::of_file(path) else {
        let sides = clues::of_file(path, &Vec::from_iter(text.lines()));
        return sides.into_iter().filter(|side| *side != Side::Cluster).collect();
    };
    if !clues::mentions_kafka(text) {
        return Vec::new();
    }
    let reading = source_code::read(&SourceFile { name: path, text, language });
    let roles = reading.clients.iter().map(|it| Some(it.role)).chain(reading.doubts.iter().map(|it| it.role));
    let sides = |role| match role {
        Some(Role::Producer) => vec![Side::Producer],
        Some(Role::Consumer) => vec![Side::Consumer],
        None => Side::CLIENTS.to_vec(),
    };
    roles.flat_map(sides).collect()
}
