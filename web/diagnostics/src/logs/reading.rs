//! Streams files through the log reader, a block at a time.

use std::cell::RefCell;
use std::rc::Rc;

use client_logs::incident::Incident;
use client_logs::observation::Clock;
use client_logs::{Reader, limits};
use ui::loading::data;

use crate::log_files::LogFile;

/// The number of bytes to read at a time. The page can handle input between blocks.
const BLOCK_BYTES: f64 = 262_144.0;
const EXAMPLE: [&str; 3] = ["invoicing-1", "invoicing-2", "broker"];

/// A set of log files and the incidents found in them.
#[derive(Default)]
pub struct Reading {
    pub files: Vec<LogFile>,
    pub incidents: Vec<Rc<Incident>>,
    pub notices: Vec<String>,
}

pub fn total_bytes(files: &[LogFile]) -> u64 {
    files.iter().map(|file| file.content.size() as u64).sum()
}

/// The files that were already read. They are cached because a browser cannot read a file again after the file has
/// changed.
pub struct Cache {
    reader: Reader,
    files: Vec<LogFile>,
}

impl Default for Cache {
    fn default() -> Cache {
        Cache { reader: Reader::new(crate::log_files::utf16_decoder), files: Vec::new() }
    }
}

impl Cache {
    /// Keeps only the files that are in `wanted` and were read completely.
    fn keep_only(&mut self, wanted: &[LogFile]) {
        self.reader.remove_file(self.files.len());
        for index in (0..self.files.len()).rev() {
            if !wanted.contains(&self.files[index]) {
                self.files.remove(index);
                self.reader.remove_file(index);
            }
        }
    }
}

/// Reads and diagnoses the files. `goes_on` receives the number of bytes read so far, and returns false to cancel.
pub async fn read(
    cache: &RefCell<Cache>,
    files: Vec<LogFile>,
    goes_on: impl Fn(u64) -> bool,
) -> Result<Option<Reading>, String> {
    let refusal = |limit: limits::TooLarge| limit.to_string();
    limits::check_size(files.len(), total_bytes(&files)).map_err(refusal)?;
    cache.borrow_mut().keep_only(&files);
    let mut done_bytes = total_bytes(&cache.borrow().files);
    for file in files.iter().filter(|file| !cache.borrow().files.contains(file)) {
        cache.borrow_mut().reader.begin_file(&file.name).map_err(refusal)?;
        for block in 0..(file.content.size() / BLOCK_BYTES).ceil() as u32 {
            let bytes =
                file.bytes(f64::from(block) * BLOCK_BYTES, BLOCK_BYTES).await.ok_or_else(|| unreadable(file))?;
            if !goes_on(done_bytes) {
                return Ok(None);
            }
            cache.borrow_mut().reader.push(&bytes).map_err(refusal)?;
            done_bytes += bytes.len() as u64;
        }
        cache.borrow_mut().reader.end_file().map_err(refusal)?;
        cache.borrow_mut().files.push(file.clone());
    }
    if files.is_empty() {
        return Ok(Some(Reading::default()));
    }
    let logs = cache.borrow().reader.logs();
    let mut explanation = client_logs::explain(&logs);
    if logs.sources.iter().any(|source| matches!(source.clock, Clock::Zoned { offset_minutes } if offset_minutes != 0))
    {
        explanation.notices.push("Times that have a time zone are shown in UTC.".to_owned());
    }
    let incidents = explanation.incidents.into_iter().map(Rc::new).collect();
    Ok(Some(Reading { files, incidents, notices: explanation.notices }))
}

fn unreadable(file: &LogFile) -> String {
    format!(
        "The browser cannot read {}. If it is a folder, add its files. If it is still being written, add a copy instead.",
        file.name
    )
}

/// Loads the example logs, which come from a real consumer group with a slow member.
pub async fn example() -> Result<Vec<LogFile>, String> {
    let mut files = Vec::new();
    for name in EXAMPLE {
        let text = data::load(&format!("examples/logs/{name}.txt")).await.map_err(|error| error.to_string())?;
        files.extend(LogFile::of_text(&format!("{name}.log"), &text));
    }
    Ok(files)
}
