//! Prevents files that describe different clusters or environments from being merged into one setup.
//!
//! Only the alternative with the weakest durability configs is read. The others are reported as unread, unless their
//! delivery-related lines are the same.

use std::collections::{BTreeMap, BTreeSet};

use slices::pause;

use crate::origins::Side;
use crate::report::Report;
use crate::sections::{Arrival, Section};
use crate::{clues, paths, statuses};

/// The words in a path that identify each environment.
const ENVIRONMENTS: &[&[&str]] = &[
    &["dev", "development"],
    &["local"],
    &["test", "testing"],
    &["ci"],
    &["qa"],
    &["uat"],
    &["sandbox"],
    &["staging", "stage", "stg"],
    &["preprod"],
    &["prod", "production", "prd"],
];

/// A file that describes a cluster or its topics.
struct File<'a> {
    section: &'a Section,
    /// The file's lines, without comments and indentation.
    lines: Vec<String>,
}

/// Files grouped by the cluster or environment that they describe.
type Groups<'a, 'b> = BTreeMap<String, Vec<&'b File<'a>>>;

/// If the files describe several clusters or environments, keeps one of them and clears the lines of the other files.
pub(crate) async fn choose(lines: &mut [String], sections: &[Section], report: &mut Report) {
    let mut files = Vec::new();
    for section in sections.iter().filter(|it| !it.is_alone && !it.name.is_empty()) {
        pause().await;
        let content = lines[section.lines.clone()].iter().filter(|line| clues::is_content(line));
        let file = File { section, lines: content.map(|line| line.trim().to_string()).collect() };
        files.extend(Some(file).filter(File::is_about_cluster));
    }
    for section in take_other_modules(&mut files) {
        statuses::skip(section, statuses::UNRELATED, report);
        lines[section.lines.clone()].fill(String::new());
    }
    for group in [by_cluster, by_environment, by_overlay, by_variables, by_topic] {
        pause().await;
        let left_out = leave_out(&group(&files), report);
        for file in files.extract_if(.., |file| left_out.contains(&file.section.lines.start)) {
            lines[file.section.lines.clone()].fill(String::new());
        }
    }
}

/// Removes and returns the Terraform modules that are unrelated to Kafka, because their variable names may clash.
fn take_other_modules<'a>(files: &mut Vec<File<'a>>) -> Vec<&'a Section> {
    let mut modules = BTreeMap::<&str, bool>::new();
    for file in files.iter().filter(|file| file.section.name.ends_with(".tf")) {
        let is_marked = |line: &str| clues::mentions_kafka(line) || line.contains("msk") || line.contains("topic");
        *modules.entry(file.section.folder()).or_default() |= file.has(is_marked);
    }
    let is_other = |file: &mut File| file.is_terraform() && modules.get(file.section.folder()) == Some(&false);
    files.extract_if(.., is_other).map(|file| file.section).collect()
}

/// Chooses one group of files to read: the group with an empty key, or otherwise the least durable group. Returns the
/// first line index of each file in the other groups.
fn leave_out(groups: &Groups, report: &mut Report) -> BTreeSet<usize> {
    let mut left_out = BTreeSet::new();
    let weakest = groups.iter().min_by_key(|(key, files)| (!key.is_empty(), strength(files)));
    let Some((chosen, read)) = weakest else { return left_out };
    let (name, deciding) = (&read[0].section.name, deciding_lines(read));
    for (_, files) in groups.iter().filter(|(key, _)| *key != chosen) {
        let is_alike = deciding_lines(files) == deciding;
        for file in files {
            left_out.insert(file.section.lines.start);
            let cause =
                format!("This file is an alternative to {name}, which is read instead. Check this file separately.");
            report.note(file.section.about(&cause));
            if is_alike {
                statuses::skip(file.section, &format!("has the same relevant configs as {name}"), report);
            } else {
                statuses::refuse(file.section, &[file.sides(), vec![Side::Cluster]].concat(), &cause, report);
            }
        }
    }
    left_out
}

/// Returns a sort key for durability: (unclean election is off, lowest minimum ISR, lowest replication factor).
fn strength(files: &[&File]) -> (bool, u32, u32) {
    let lines = || files.iter().flat_map(|file| &file.lines);
    let least = |names| lines().filter_map(|line| clues::value(line, names)?.parse().ok()).min().unwrap_or(1);
    let is_clean = lines().all(|line| clues::value(line, &["uncleanleaderelectionenable"]) != Some("true"));
    (is_clean, least(&["insyncreplicas"]), least(&["replicationfactor", "replicas", "rf"]))
}

/// Returns the lines that affect delivery guarantees. A line that uses a variable is followed by its folder name,
/// because the variable may have a different value in each folder.
fn deciding_lines<'a>(files: &[&'a File]) -> Vec<&'a str> {
    let mut lines = Vec::new();
    for file in files {
        for line in &file.lines {
            let is_marked = ["ephemeral", "env_file", ".properties", "--create"].iter().any(|it| line.contains(it));
            if file.is_terraform() || is_marked || is_broker_image(line) || clues::is_deciding(line) {
                lines.push(line.as_str());
                lines.extend((is_marked || line.contains('$')).then(|| file.section.folder()));
            }
        }
    }
    lines
}

fn grouped<'a, 'b>(files: &'b [File<'a>], mut key: impl FnMut(&File) -> Option<String>) -> Groups<'a, 'b> {
    let mut groups = Groups::new();
    for (key, file) in files.iter().filter_map(|file| Some((key(file)?, file))) {
        groups.entry(key).or_default().push(file);
    }
    groups
}

/// Groups files by the cluster that they describe. If two broker files have the same node id, they belong to different
/// clusters.
fn by_cluster<'a, 'b>(files: &'b [File<'a>]) -> Groups<'a, 'b> {
    let mut seen = BTreeMap::<String, usize>::new();
    let wholes: Vec<&File> = files.iter().filter(|file| file.is_whole_cluster()).collect();
    let mounts: Vec<&String> = wholes.iter().flat_map(|it| &it.lines).filter(|it| it.contains(".properties")).collect();
    grouped(files, |file| {
        let (section, is_found) = (file.section, file.section.arrival == Arrival::Found);
        if file.is_whole_cluster() {
            return Some(section.name.clone());
        }
        if file.is_compose() || file.has(|line| line == "kind: KafkaNodePool") {
            let beside = wholes.iter().filter(|it| it.section.folder() == section.folder());
            let bases = beside.filter(|it| it.is_compose() == file.is_compose()).map(|it| &it.section.name);
            return bases.min_by_key(|name| name.len()).cloned();
        }
        if mounts.iter().any(|line| line.contains(section.file_name())) || !is_found && !wholes.is_empty() {
            return None;
        }
        let id = file.lines.iter().find_map(|line| clues::value(line, &["nodeid", "brokerid"]))?;
        let count = seen.entry(id.to_string()).or_default();
        *count += 1;
        (section.name.ends_with(".properties") && !file.is_patch()).then(|| format!("brokers {count}"))
    })
}

fn by_environment<'a, 'b>(files: &'b [File<'a>]) -> Groups<'a, 'b> {
    let words = |file: &File| -> Vec<String> {
        file.section.name.split(|letter: char| !letter.is_alphanumeric()).map(str::to_lowercase).collect()
    };
    // Ignore the folders that all the files share, because they do not distinguish environments.
    let all: Vec<Vec<String>> = files.iter().map(words).collect();
    let shared = all.iter().map(|it| it.iter().zip(&all[0]).take_while(|(a, b)| a == b).count()).min().unwrap_or(0);
    grouped(files, |file| {
        let environment = |word: &String| ENVIRONMENTS.iter().find(|names| names.contains(&word.as_str()));
        words(file)[shared..].iter().rev().find_map(environment).map(|names| names[0].to_string())
    })
}

/// Treats optional Compose files, such as `compose.prod.yml`, as alternatives to the main file. Compose loads such a
/// file only if it is passed with `-f`.
fn by_overlay<'a, 'b>(files: &'b [File<'a>]) -> Groups<'a, 'b> {
    grouped(files, |file| {
        let is_optional = file.is_compose() && file.section.arrival == Arrival::Found && !file.is_patch();
        is_optional.then(|| if file.is_whole_cluster() { String::new() } else { file.section.name.clone() })
    })
}

/// Treats the `.tfvars` files in a folder as alternatives, because each might be for a different environment.
fn by_variables<'a, 'b>(files: &'b [File<'a>]) -> Groups<'a, 'b> {
    grouped(files, |file| {
        let Section { name, arrival, .. } = file.section;
        let is_loaded = name.ends_with(".auto.tfvars") || file.section.file_name() == "terraform.tfvars";
        let key = if is_loaded { format!("{}/", file.section.folder()) } else { name.clone() };
        (name.ends_with(".tfvars") && *arrival == Arrival::Found).then_some(key)
    })
}

/// Treats folders that declare the same Strimzi topic as separate environments. Kustomize bases and patches are
/// ignored.
fn by_topic<'a, 'b>(files: &'b [File<'a>]) -> Groups<'a, 'b> {
    let topic = |file: &File| {
        let resource = file.lines.iter().skip_while(|line| *line != "kind: KafkaTopic");
        let is_layer = file.is_patch() || file.section.folder().split('/').any(|folder| folder == "base");
        resource.filter(|_| !is_layer).find(|line| line.starts_with("name:")).cloned()
    };
    let declared = grouped(files, topic);
    grouped(files, |file| (declared[&topic(file)?].len() > 1).then(|| format!("{}/", file.section.folder())))
}

fn is_broker_image(line: &str) -> bool {
    let Some(image) = line.strip_prefix("image:") else { return false };
    let name = paths::split(image).1.split([':', '@']).next().unwrap_or_default().trim_matches([' ', '"', '\'']);
    name.ends_with("kafka") || ["kafka-native", "cp-server", "confluent-local"].contains(&name)
}

impl File<'_> {
    fn has(&self, test: impl Fn(&str) -> bool) -> bool {
        self.lines.iter().any(|line| test(line))
    }

    fn sides(&self) -> Vec<Side> {
        let lines: Vec<&str> = self.lines.iter().map(String::as_str).collect();
        clues::of_configs(&self.section.name, &lines)
    }

    fn is_terraform(&self) -> bool {
        paths::has_extension(&self.section.name, &["tf", "tfvars"])
    }

    fn is_compose(&self) -> bool {
        self.has(|line| line == "services:") && !self.has(|line| line == "jobs:")
    }

    fn is_strimzi(&self) -> bool {
        self.has(|line| line.contains("strimzi.io/")) && !self.has(|line| line.contains("{{"))
    }

    fn is_patch(&self) -> bool {
        self.section.is_called("override") || self.section.is_called("patch")
    }

    fn is_about_cluster(&self) -> bool {
        let path = &self.section.name;
        let is_list = path.ends_with(".properties") && !paths::is_application(path) || paths::is_env(path);
        self.is_terraform()
            || self.is_whole_cluster()
            || (is_list || self.is_compose() || self.is_strimzi()) && self.sides().contains(&Side::Cluster)
    }

    fn is_whole_cluster(&self) -> bool {
        let is_built =
            || self.has(|it| it.starts_with("image:") || it.starts_with("build:")) && self.has(clues::shows_broker);
        let is_whole = self.is_compose() && (self.has(is_broker_image) || is_built())
            || self.is_strimzi() && self.has(|line| line == "kind: Kafka")
            || self.has(|line| line.starts_with("resource \"aws_msk_cluster\""));
        is_whole && !self.is_patch()
    }
}
