//! The recorded incidents, with their known causes.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use client_logs::incident::{Cause, Explanation, Incident};
use client_logs::observation::Logs;

/// The name and text of each log file.
pub type Files = Vec<(String, String)>;

#[derive(serde::Deserialize)]
pub struct Truth {
    pub group: Option<String>,
    pub causes: Vec<String>,
    pub main: String,
    pub member: Option<String>,
    pub owners: BTreeMap<String, String>,
}

pub struct Recording {
    pub name: String,
    pub files: Files,
    pub truth: Truth,
}

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/incidents")
}

fn names_in(folder: &Path) -> impl Iterator<Item = String> + use<> {
    let entries = fs::read_dir(folder).expect("a folder").flatten();
    BTreeSet::from_iter(entries.map(|entry| entry.file_name().to_string_lossy().into_owned())).into_iter()
}

pub fn recordings() -> Vec<Recording> {
    let all: Vec<_> =
        names_in(&folder()).filter(|name| folder().join(name).is_dir()).map(|name| recording(&name)).collect();
    assert!(all.len() >= 12);
    all
}

pub fn recording(name: &str) -> Recording {
    let text = |file: &str| fs::read_to_string(folder().join(name).join(file)).expect("a text file");
    let logs = names_in(&folder().join(name)).filter(|file| file.ends_with(".log"));
    let files = logs.map(|file| (file.clone(), text(&file))).collect();
    let mut truth: Truth = serde_json::from_str(&text("truth.json")).expect("a truth");
    // At its default level, librdkafka logs no assignments.
    if name.ends_with("librdkafka") {
        truth.owners.clear();
    }
    Recording { name: name.into(), files, truth }
}

pub fn read(files: &Files) -> Logs {
    client_logs::read(files.iter().map(|(name, text)| (name.as_str(), text.as_bytes()))).expect("small logs")
}

pub fn explain(files: &Files) -> Explanation {
    client_logs::explain(&read(files))
}

pub fn id(cause: Cause) -> String {
    serde_json::json!(cause).as_str().expect("a string").into()
}

impl Recording {
    pub fn incident(&self) -> Incident {
        explain(&self.files).incidents.remove(0)
    }

    pub fn assert_true(&self, incidents: &[Incident], variant: &str) {
        let (truth, context) = (&self.truth, format!("{}, {variant}", self.name));
        let [incident] = incidents else { panic!("{context}: {} incidents", incidents.len()) };
        assert_eq!(incident.events.iter().map(|event| id(event.cause)).collect::<Vec<_>>(), truth.causes, "{context}");
        assert_eq!(
            (&incident.group, &id(incident.main), &incident.member),
            (&truth.group, &truth.main, &truth.member),
            "{context}"
        );
        assert_eq!(incident.owners, truth.owners, "{context}");
        assert!(incident.certain, "{context}: {:?}", incident.missing);
    }
}
