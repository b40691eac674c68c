//! The pages of the docs, and where an address of this or an earlier release leads.

/// A folder of pages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Group {
    /// Its name in `docs/`.
    pub folder: &'static str,
    /// Its heading in the navigation.
    pub title: &'static str,
    /// In reading order.
    pub pages: &'static [Page],
}

/// An entry of the table of contents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Page {
    /// The name of its file, without `.md`. Addresses have no folder, so it is unique among all groups.
    pub name: &'static str,
    /// The text of links to it.
    pub title: &'static str,
    /// One line for its card in the list of pages.
    pub summary: &'static str,
}

/// The table of contents.
pub const GROUPS: [Group; 3] = [
    Group { folder: "guide", title: "Guide", pages: GUIDE },
    Group { folder: "reference", title: "Reference", pages: REFERENCE },
    Group { folder: "contributing", title: "Contributing", pages: CONTRIBUTING },
];
const GUIDE: &[Page] = &[
    page("getting-started", "Getting started", "Open the site and take a lesson."),
    page("playground", "Playground", "Break a cluster, inspect it and undo the damage."),
    page("check-your-configs", "Check your configs", "Find the faults that lose or duplicate your records."),
    page("explain-a-rebalance", "Explain a rebalance", "Find the cause in your own logs, and try a fix."),
    page("who-wrote-a-key", "Find who wrote a key", "Explain why one key is in two partitions."),
    page("first-figure", "Your first figure", "A live picture from a few lines of text."),
    page("first-lesson", "Your first lesson", "A scenario, two steps and a question in one file."),
    page("your-course", "Put it in your course", "Add figures and lessons to your own pages."),
    page("homework", "Set graded homework", "From a Markdown file to a SCORM package."),
];
const REFERENCE: &[Page] = &[
    page("lesson-list", "Lesson list", "Every lesson, with its id."),
    page("views", "Views and the audit", "How to read each view, and what counts as harm to a record."),
    page("playground-controls", "Playground controls", "Cards, settings, branches, comparisons and recording."),
    page("labs", "Labs", "Try your own keys, groups and throughput."),
    page("key-files", "Key files", "The formats that the key lab reads."),
    page("figures", "Figures", "Every keyword, option and verb of figure text."),
    page("lessons", "Lesson files", "Steps, text, goals, questions and acts."),
    page("scenarios", "Scenario files", "Brokers, topics, clients and scripted commands."),
    page("libraries", "Client libraries", "Each library's defaults for delivery, commits and groups."),
    page("versions", "Kafka versions", "What the switch to Kafka 3.9 changes, and what it leaves out."),
    page("clients", "Clients and network faults", "Invalid offsets, pipelines, jitter and packet loss."),
    page("widget", "Widget", "Attributes, methods, events and frames."),
    page("hosts", "Hosts", "MkDocs, mdBook, reveal.js, Docusaurus, React, Jupyter, Moodle and Canvas."),
    page("api", "JavaScript API", "Partitioners and simulations in a browser or in Node."),
    page("command-line", "Command line", "Serve, check and render articles, figures and lessons."),
    page("terminal", "Terminal and tools", "The shell, the console clients, kcat and the perf tests."),
    page("imports", "Imports", "Build a cluster from tool output and configs."),
    page("source-code", "Source code", "Which client code is read, and what stays unknown."),
    page("setup-check", "Values and verdicts", "Where each value comes from, and when a harm is not judged."),
    page("answers", "Answers in logarium.toml", "How to settle what the setup check cannot read."),
    page("failure-search", "Failure search", "The faults that it tries, and what it assumes."),
    page("logs", "Logs", "Which client and broker logs are read, and how a cause is named."),
    page("secrets", "Secrets", "What happens to credentials that you paste."),
    page("limits", "Limits", "What is not simulated, and how large a run can be."),
    page("fidelity", "Fidelity", "How closely the simulation follows real Kafka."),
    page("performance", "Performance", "Download sizes and measured speeds."),
    page("compatibility", "Compatibility and links", "What stays stable, what is stored, and what a link holds."),
];
const CONTRIBUTING: &[Page] = &[
    page("development", "Development", "Commands, test stages and tools."),
    page("invariants", "Invariants", "The rules that every change must keep."),
    page("loading", "Loading", "How the module is built, split and downloaded."),
    page("extending", "Adding a view, request or client", "The steps, the interfaces and the rules."),
    page("course-and-practice", "Course and practice", "Rules for the lessons and practice items that ship."),
    page("recordings", "Recordings", "Comparing the simulator with a real Kafka."),
    page("differential", "Differential testing", "Finding differences with random sequences."),
    page("recording-libraries", "Recording client libraries", "How the real libraries are run and compared."),
];

const fn page(name: &'static str, title: &'static str, summary: &'static str) -> Page {
    Page { name, title, summary }
}

/// A page, or a heading on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place<'a> {
    /// The [`Group::folder`] of the page.
    pub folder: &'static str,
    /// Its [`Page::name`].
    pub name: &'static str,
    /// The anchor of the heading.
    pub section: Option<&'a str>,
}

impl Place<'_> {
    /// The path of the page, in the repository and on the site.
    pub fn file(&self) -> String {
        format!("docs/{}/{}.md", self.folder, self.name)
    }
}

/// Where the content of `#/docs/NAME?section=SECTION` is, if there is or was such a page.
pub fn locate<'a>(name: &str, section: Option<&'a str>) -> Option<Place<'a>> {
    if let Some(place) = section.and_then(|section| moved(&format!("{name}#{section}"))) {
        return Some(place);
    }
    let place = listed(name).or_else(|| moved(name))?;
    Some(Place { folder: place.folder, name: place.name, section: section.or(place.section) })
}

fn listed(name: &str) -> Option<Place<'static>> {
    GROUPS.iter().find_map(|group| {
        let page = group.pages.iter().find(|page| page.name == name)?;
        Some(Place { folder: group.folder, name: page.name, section: None })
    })
}

/// The new place of a released `NAME` or `NAME#SECTION`.
fn moved(address: &str) -> Option<Place<'static>> {
    let mut rows = include_str!("moved.txt").lines().filter(|line| !line.starts_with('#'));
    let target = rows.find_map(|row| row.strip_prefix(address)?.strip_prefix(' '))?;
    let (path, anchor) = target.split_once(".md")?;
    let (folder, name) = path.split_once('/')?;
    Some(Place { folder, name, section: anchor.strip_prefix('#') })
}
