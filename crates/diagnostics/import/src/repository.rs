//! Selects the files of a repository that describe its Kafka setup. Both the web page and the CLI use this module.

mod conventions;
mod ignore;
mod scope;
mod suspects;

use std::collections::{BTreeMap, BTreeSet};

use engine::InputError;
use source_code::{Effects, Language, Outline, SourceFile, Surface, Targets, manifests};

use crate::file;
use crate::files::Files;
use crate::formats::is_valid_scenario;
use crate::origins::Side;
use crate::reading::{FILES_MAX, LINES_MAX, TEXT_BYTES_MAX};
use crate::sections::{self, Arrival, IGNORED, USES_CONSUMER, WATCHED};
use crate::{clues, deployments, fingerprints, paths, patterns, poll_loops};
pub use paths::{ANSWERS_FILE, answers_folder};
pub use patterns::{EXCLUDED, Pattern, UNMATCHED};
use suspects::{Skip, Suspects};

/// The maximum size of a file that is found in a folder.
const FILE_BYTES_MAX: usize = 1024 * 1024;
/// The number of bytes of a file that [`Selection::add`] needs. This is enough to detect that a file is too large.
pub const BYTES_READ_MAX: usize = TEXT_BYTES_MAX + 1;
/// The maximum number of files and folders to search, and their maximum total size.
const ENTRIES_MAX: usize = 50_000;
const SEARCHED_BYTES_MAX: usize = 256 * 1024 * 1024;
/// The maximum number of skipped paths to list. Git-ignored config files, such as `.env`, are always listed.
const SKIPPED_MAX: usize = 200;
/// The size limits, per file and in total, for files that do not mention Kafka but are searched for definitions.
const DROPPED_FILE_BYTES_MAX: usize = 64 * 1024;
const DROPPED_BYTES_MAX: usize = 16 * 1024 * 1024;
/// Files that only define names for other files are kept until the total size of all kept files reaches this limit.
const WATCHED_BYTES_MAX: usize = 1024 * 1024;
/// The maximum number of files that are kept only because they use a consumer or handle its records.
const USERS_MAX: usize = 300;

/// How a file or subfolder is treated when a folder is searched.
#[derive(Debug, PartialEq)]
pub(crate) enum Treatment {
    Read,
    /// The path is not imported, but it is searched for clients.
    Probed(Skip),
    Skipped(Skip),
}

/// The files that have been chosen so far. Paths may have slashes or backslashes.
#[derive(Debug, Default)]
pub struct Selection {
    /// The folder that the user chose, with a final slash.
    root: String,
    first_root: Option<String>,
    rules: ignore::Rules,
    scope: scope::Scope,
    suspects: Suspects,
    /// Why `logarium.toml` cannot be used.
    answers_error: Option<InputError>,
    files: BTreeMap<String, (Arrival, String)>,
    skipped: BTreeMap<String, &'static str>,
    /// Source files without clients. Such a file is kept only if it affects a file that contains a client.
    bystanders: BTreeMap<String, String>,
    /// The texts of files that do not mention Kafka. They may still define a name that a client uses.
    dropped: BTreeMap<String, String>,
    dropped_bytes: usize,
    entries: usize,
    searched_bytes: usize,
    kept_bytes: usize,
    refusal: Option<InputError>,
}

impl Selection {
    pub fn new() -> Selection {
        Selection::default()
    }

    /// Excludes the paths that match a glob, even if the user selected them explicitly.
    pub fn exclude(&mut self, glob: &str) -> Result<(), InputError> {
        self.scope.excluded_by_option.push(Pattern::parse(glob)?);
        Ok(())
    }

    /// Sets the root folder for the paths that are added next. The root is read even if it is called `tests` or `docs`.
    pub fn start_folder(&mut self, path: &str) {
        self.root = normalized(&format!("{}/", path.trim_end_matches(['/', '\\'])));
        self.first_root.get_or_insert_with(|| self.root.clone());
    }

    /// Whether the file or folder at `path` is relevant. A folder's path must end with a slash. Files such as
    /// `.gitignore` must be added first (see [`comes_first`]).
    pub fn wants(&mut self, path: &str) -> bool {
        let path = normalized(path);
        if self.is_full() {
            return false;
        }
        let (is_wanted, (skipped, cause)) = match self.treatment(&path) {
            _ if conventions::is_data(&path) => return false,
            Treatment::Read => {
                self.entries += 1;
                return !self.is_full();
            }
            Treatment::Probed(skip) => (self.suspects.wants(&skip, &path), skip),
            Treatment::Skipped(skip) => (false, skip),
        };
        let limit = if cause == EXCLUDED { 2 * SKIPPED_MAX } else { SKIPPED_MAX };
        if self.skipped.len() < limit || cause == IGNORED && paths::holds_variables(&skipped) {
            self.skipped.insert(skipped, cause);
        }
        is_wanted || self.scope.includes_part_of(&path)
    }

    pub(crate) fn treatment(&mut self, path: &str) -> Treatment {
        if answers_folder(path) == Some(&self.root) {
            return Treatment::Read;
        }
        let start = if path.starts_with(&self.root) { self.root.len() } else { 0 };
        let mut treatment = Treatment::Read;
        for step in patterns::steps(path).filter(|step| step.len() > start) {
            if self.scope.excludes(step, &self.root) {
                return Treatment::Skipped((step.to_string(), EXCLUDED));
            }
            treatment = match (treatment, self.treatment_by_name(step, start)) {
                _ if self.scope.includes(step) => Treatment::Read,
                (Treatment::Read, own) => own,
                (Treatment::Probed(outer), Treatment::Skipped(_)) => Treatment::Skipped(outer),
                (Treatment::Probed(outer), _)
                    if step.strip_suffix('/').is_some_and(conventions::is_vendored_package) =>
                {
                    Treatment::Skipped(outer)
                }
                (outer, _) => outer,
            };
        }
        treatment
    }

    /// Decides how to treat a path, without considering its parent folders.
    fn treatment_by_name(&self, path: &str, start: usize) -> Treatment {
        let folder = path[start..].strip_suffix('/');
        let convention = match folder {
            Some(folder) => conventions::of_folder(folder),
            None if is_ignore_file(path) => return Treatment::Read,
            None if answers_folder(path).is_some() => Some("applies only when its own folder is checked"),
            None => conventions::of_file(&path[start..]),
        };
        let is_ignored = self.rules.ignore(path.trim_end_matches('/'), folder.is_some());
        let is_ambiguous = || folder.is_some_and(|folder| conventions::is_ambiguous(folder, is_ignored));
        match convention {
            Some(cause) if is_ambiguous() => Treatment::Probed((path.to_string(), cause)),
            Some(cause) => Treatment::Skipped((path.to_string(), cause)),
            None if is_ignored => Treatment::Probed((path.to_string(), IGNORED)),
            None => Treatment::Read,
        }
    }

    /// Adds a file that `wants` has accepted. The file is kept only if it is related to Kafka.
    pub fn add(&mut self, path: &str, bytes: &[u8]) {
        let path = normalized(path);
        let start = &bytes[..bytes.len().min(TEXT_BYTES_MAX)];
        // A file that cannot be read is only searched, to decide whether the user must be told about it.
        let searchable = || String::from_utf8_lossy(start).replace('\0', "");
        let decoded = file::decode(start);
        if let Treatment::Probed(skip) = self.treatment(&path) {
            return self.suspects.add(skip, path, &decoded.unwrap_or_else(|_| searchable()));
        }
        self.searched_bytes += bytes.len();
        match decoded {
            _ if answers_folder(&path).is_some() => self.add_answers(&path, decoded),
            Ok(file) if is_ignore_file(&path) => self.rules.add(&path, &file),
            Ok(file) if manifests::is_manifest(&path) => {
                if bytes.len() <= FILE_BYTES_MAX && !manifests::versions(&path, &file).is_empty() {
                    self.keep(path, Arrival::Found, without_headings(&file));
                }
            }
            Ok(file) if !is_relevant(&path, &file) => {
                if is_config_or_code(&path)
                    && bytes.len() <= DROPPED_FILE_BYTES_MAX
                    && self.dropped_bytes < DROPPED_BYTES_MAX
                {
                    self.dropped_bytes += bytes.len();
                    self.dropped.insert(path.clone(), without_headings(&file));
                }
                if Language::of_file(&path).is_some() && bytes.len() <= FILE_BYTES_MAX {
                    self.bystanders.insert(path, file);
                }
            }
            Ok(file) if bytes.len() > FILE_BYTES_MAX => self.keep_unread(path, "The file is larger than 1 MiB.", &file),
            Ok(file) => self.keep(path, Arrival::Found, without_headings(&file)),
            // Git does not decode its patterns, so a comment in another encoding does not affect them.
            Err(_) if is_ignore_file(&path) => self.rules.add(&path, &searchable()),
            Err(error) if manifests::is_manifest(&path) => {
                if !manifests::versions(&path, &searchable()).is_empty() {
                    let sides = vec![Side::Producer, Side::Consumer];
                    self.keep(path, Arrival::Unread { sides, cause: error.message }, String::new());
                }
            }
            Err(error) if is_config_or_code(&path) => self.keep_unread(path, &error.message, &searchable()),
            Err(_) => {}
        }
    }

    /// Adds a file that the user chose. It is read even if Git ignores it or it is a test file.
    pub fn add_named(&mut self, path: &str, bytes: &[u8]) {
        let path = normalized(path);
        if answers_folder(&path).is_some() {
            return self.add_answers(&path, file::decode(bytes));
        }
        if patterns::steps(&path).any(|step| self.scope.excludes(step, "")) {
            self.skipped.insert(path, EXCLUDED);
            return;
        }
        match file::decode(bytes) {
            Ok(file) => self.keep(path, Arrival::Named, file),
            Err(mut error) => {
                if bytes.len() > TEXT_BYTES_MAX {
                    error.message = "The file is larger than 4 MiB.".to_string();
                    self.add_unreadable(&path, "it is larger than 4 MiB");
                }
                self.keep_unread(path.clone(), &error.message, &String::from_utf8_lossy(bytes));
                error.message = format!("{path}: {}", error.message);
                self.refusal.get_or_insert(error);
            }
        }
    }

    fn add_answers(&mut self, path: &str, decoded: Result<String, InputError>) {
        match decoded {
            Ok(file) => {
                self.scope.read(answers_folder(path).unwrap_or_default(), &file);
                self.keep(path.to_string(), Arrival::Found, file);
            }
            Err(error) => {
                self.answers_error = Some(InputError { message: format!("{path}: {}", error.message), ..error })
            }
        }
    }

    /// Records that a file or folder should have been read but could not be opened.
    pub fn add_unreadable(&mut self, path: &str, cause: &str) {
        let path = normalized(path);
        // A skipped folder that cannot be opened, such as a database volume, is assumed to contain no source code.
        let is_read = self.treatment(&path) == Treatment::Read;
        if answers_folder(&path).is_some() {
            self.add_answers(&path, Err(InputError::new("file.unreadable", format!("It cannot be opened: {cause}."))));
        } else if path.ends_with('/') && is_read || is_config_or_code(&path) {
            let sides = vec![Side::Producer, Side::Cluster, Side::Consumer];
            let cause = format!("It cannot be opened: {}.", cause.trim_end_matches('.'));
            self.keep(path, Arrival::Unread { sides, cause }, String::new());
        }
    }

    fn keep_unread(&mut self, path: String, cause: &str, text: &str) {
        let sides = clues::of_file(&path, &text.lines().collect::<Vec<_>>());
        if !sides.is_empty() {
            self.keep(path, Arrival::Unread { sides, cause: cause.to_string() }, String::new());
        }
    }

    /// Stores a file under a unique path. Browsers omit the folders of selected files, so names may be duplicated.
    fn keep(&mut self, mut path: String, arrival: Arrival, file: String) {
        match self.files.get(&path) {
            Some((Arrival::Named, known)) if arrival == Arrival::Named && *known != file => {
                path = format!("{}/{path}", self.files.len() + 1);
            }
            Some(_) if arrival != Arrival::Named => return,
            _ => {}
        }
        self.kept_bytes += file.len();
        self.files.insert(path, (arrival, file));
    }

    /// Returns the files with code that passes consumed records to another thread.
    fn hand_off_paths(&self) -> BTreeSet<String> {
        let kept = self.files.iter().map(|(path, (_, text))| (path, text));
        let all = Vec::from_iter(kept.chain(&self.bystanders));
        let outlines = Vec::from_iter(all.iter().map(|(path, text)| Outline::new(path, text)));
        let mut found = BTreeSet::new();
        for (index, (name, text)) in all.iter().enumerate().take(self.files.len()) {
            let Some(language) = Language::of_file(name) else { continue };
            let clients = source_code::read(&SourceFile { name, text, language }).clients;
            let handlers = BTreeSet::from_iter(clients.iter().flat_map(|client| &client.handlers));
            let ways = handlers.into_iter().filter_map(|it| source_code::trace_hand_off(&outlines, index, it));
            found.extend(ways.flatten().map(|at| all[at].0.clone()));
        }
        found
    }

    fn keep_bystanders(&mut self) {
        if self.bystanders.is_empty() {
            return;
        }
        let hand_offs = self.hand_off_paths();
        let code = self.files.iter().filter(|(path, _)| Language::of_file(path).is_some());
        let surfaces = Vec::from_iter(code.map(|(path, (_, file))| Surface::of(path, file)));
        let mut known = Effects::default();
        let targets = Targets::of(&surfaces);
        let is_affecting = |(path, file): &(String, String)| {
            let effects = targets.may_be_affected_by(path, file).then(|| Effects::of(path, file));
            let affects = |effects| surfaces.iter().any(|surface| known.gather(&effects, surface));
            effects.is_some_and(affects) || hand_offs.contains(path)
        };
        let affecting: BTreeMap<String, String>;
        (affecting, self.bystanders) = std::mem::take(&mut self.bystanders).into_iter().partition(is_affecting);
        for (path, file) in affecting {
            self.keep(path, Arrival::Found, without_headings(&file));
        }
    }

    /// Keeps the files whose changes could invalidate the values in `logarium.toml`, smallest file first.
    fn keep_watched(&mut self) {
        if !self.files.keys().any(|path| answers_folder(path).is_some()) {
            return;
        }
        let mut dropped = std::mem::take(&mut self.dropped);
        dropped.retain(|path, _| !self.files.contains_key(path));
        let kept = Vec::from_iter(self.files.iter().map(|(path, (_, file))| (path.as_str(), file.as_str())));
        let mut watched = fingerprints::watched(&kept, &dropped);
        watched.sort_by_key(|(_, text)| text.len());
        for (path, text) in watched.into_iter().take(SKIPPED_MAX) {
            if self.kept_bytes < WATCHED_BYTES_MAX {
                self.keep(path.clone(), Arrival::Skipped(WATCHED.to_owned()), text.clone());
            }
        }
        self.keep_users(&dropped);
    }

    /// Keeps the files that use a consumer without creating it, and those that handle its records.
    fn keep_users(&mut self, dropped: &BTreeMap<String, String>) {
        // `dropped` has the code in other languages, and `bystanders` has the larger files.
        let bystanders = std::mem::take(&mut self.bystanders);
        let mut texts = BTreeMap::from_iter(dropped.iter().map(|(path, text)| (path.as_str(), text.as_str())));
        texts.extend(bystanders.iter().map(|(path, file)| (path.as_str(), file.as_str())));
        texts.extend(self.files.iter().map(|(path, (_, file))| (path.as_str(), file.as_str())));
        let sources =
            Vec::from_iter(texts.iter().map(|(path, text)| (*path, *text)).filter(|(path, _)| paths::is_code(path)));
        let missing = poll_loops::needed(&sources).into_iter().filter(|path| !self.files.contains_key(*path));
        let with_text = |path: &str| (path.to_owned(), texts[path].to_owned());
        let users = Vec::from_iter(missing.take(USERS_MAX).map(with_text));

        // These files must never be the reason why the importer refuses the text as too large.
        let count_lines = |file: &str| file.lines().count() + 2;
        let mut lines = self.skipped.len() * 2 + self.files.values().map(|(_, file)| count_lines(file)).sum::<usize>();
        for (path, file) in users {
            let length = count_lines(&file);
            if self.kept_bytes < 2 * WATCHED_BYTES_MAX && lines + length < LINES_MAX {
                lines += length;
                self.keep(path, Arrival::Skipped(USES_CONSUMER.to_owned()), without_headings(&file));
            }
        }
    }

    /// Whether a limit is exceeded, in which case [`Selection::finish`] will fail.
    pub fn is_full(&self) -> bool {
        self.excess().is_some()
    }

    fn excess(&self) -> Option<(usize, &'static str)> {
        let counts = [
            (self.entries, ENTRIES_MAX, "files and folders to search"),
            (self.searched_bytes, SEARCHED_BYTES_MAX, "bytes to search"),
            (self.files.len(), FILES_MAX, "files to read"),
            (self.kept_bytes, TEXT_BYTES_MAX, "bytes to read"),
        ];
        counts.into_iter().find(|(count, limit, _)| count > limit).map(|(_, limit, what)| (limit, what))
    }

    /// Returns the selected files, including entries for the files that were skipped or could not be read.
    pub fn finish(mut self) -> Result<Files, InputError> {
        self.answers_error.take().map_or(Ok(()), Err)?;
        self.keep_bystanders();
        let read = self.files.values().map(|(_, file)| file.as_str());
        for (path, arrival) in std::mem::take(&mut self.suspects).finish(read) {
            self.keep(path, arrival, String::new());
        }
        if let Some((limit, what)) = self.excess() {
            let message = format!("There are more than {limit} {what}, which is the limit.");
            return Err(InputError::new("import.too_large", message).hint("Choose the folder of one application."));
        }
        if self.files.values().all(|(arrival, _)| matches!(arrival, Arrival::Unread { .. }))
            && let Some(error) = self.refusal
        {
            return Err(error);
        }
        if self.files.is_empty() && self.skipped.values().any(|cause| *cause == EXCLUDED) {
            return Err(InputError::new("import.empty", "None of the included files configures Kafka."));
        }
        if self.files.is_empty() {
            let error = InputError::new("import.empty", "No file configures Kafka.");
            return Err(
                error.hint("Tests, docs and ignored files are skipped. To read such a file, select it explicitly.")
            );
        }
        self.mark_folder();
        self.keep_watched();
        self.skipped.extend(self.scope.unmatched().map(|pattern| (format!("\"{pattern}\""), UNMATCHED)));
        for (path, cause) in self.skipped {
            self.files.entry(path).or_insert((Arrival::Skipped(cause.to_string()), String::new()));
        }
        let mut files = Files::default();
        self.files.into_iter().for_each(|(path, (arrival, file))| files.push(&path, arrival, file));
        Ok(files)
    }

    /// Adds an empty `logarium.toml` if there is none, because the check makes paths relative to that file.
    fn mark_folder(&mut self) {
        let has_answers = self.files.keys().any(|path| answers_folder(path).is_some());
        let is_scenario = self.files.len() == 1 && self.files.values().all(|(_, file)| is_valid_scenario(file));
        if let Some(root) = self.first_root.take().filter(|_| !has_answers && !is_scenario) {
            self.keep(root + ANSWERS_FILE, Arrival::Found, String::new());
        }
    }
}

/// Whether a file must be added first because it controls which files are read, as `.gitignore` does.
pub fn comes_first(path: &str) -> bool {
    is_ignore_file(path) || answers_folder(path).is_some()
}

fn normalized(path: &str) -> String {
    path.replace('\\', "/").trim_start_matches("./").to_string()
}

fn is_ignore_file(path: &str) -> bool {
    paths::split(path).1 == ".gitignore"
}

fn is_config_or_code(path: &str) -> bool {
    paths::has_extension(path, &["properties", "yml", "yaml", "json", "conf", "toml", "ini", "xml", "txt"])
        || paths::holds_variables(path)
        || paths::is_script(path)
        || paths::is_code(path)
}

fn is_relevant(path: &str, text: &str) -> bool {
    let is_mentioned = clues::mentions_kafka(text);
    let lines: Vec<&str> = text.lines().collect();
    if let Some(language) = Language::of_file(path) {
        // Do a quick substring search first, because most code is unrelated to Kafka.
        let may_have_clues = || {
            let text = text.to_ascii_lowercase();
            ["acks", "idempot", "reset", "commit", "poll", "replica", "unclean"].iter().any(|word| text.contains(word))
        };
        let has_clients = || {
            let reading = source_code::read(&SourceFile { name: path, text, language });
            reading != source_code::Reading::default()
        };
        let calls_kafkajs = ["roducer.send({", "onsumer.subscribe({", "eachMessage"].iter().any(|it| text.contains(it));
        return (is_mentioned || calls_kafkajs) && has_clients()
            || may_have_clues() && !clues::of_configs(path, &lines).is_empty();
    }
    let is_tool_output = ["PartitionCount:", "CURRENT-OFFSET", "synonyms={"].iter().any(|mark| text.contains(mark));
    if paths::has_extension(path, &["txt"]) {
        return is_tool_output;
    }
    let name = paths::split(path).1;
    let is_named =
        ["kafka", "producer", "consumer", "server", "broker", "controller"].iter().any(|it| name.contains(it));
    is_tool_output
        || paths::holds_variables(path)
        || (is_mentioned || is_named) && paths::has_extension(path, &["properties", "yml", "yaml"])
        || text.contains("strimzi.io/")
        || !deployments::of_file(path, &lines).is_empty()
        || !clues::of_file(path, &lines).is_empty()
}

/// Clears lines such as `==> name <==`, which would be mistaken for the start of another file.
fn without_headings(text: &str) -> String {
    let lines = text.lines().map(|line| if sections::heading(line).is_some() { "" } else { line });
    lines.collect::<Vec<_>>().join("\n")
}
