//! The list of documentation pages.

/// A group of pages for one kind of reader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Group {
    /// The group's heading in the navigation.
    pub title: &'static str,
    /// The group's pages, in reading order.
    pub pages: &'static [Page],
}

/// An entry of the table of contents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Page {
    /// The folder in `docs/` that contains the page's file. It is empty for the changelog, which is in the root.
    pub folder: &'static str,
    /// The name of the page's file, without `.md`. Addresses contain no folder, so the name must be unique among all
    /// groups.
    pub name: &'static str,
    /// The text of links to the page.
    pub title: &'static str,
    /// A one-line summary for the page's card in the list of pages.
    pub summary: &'static str,
}

/// All pages, grouped by who reads them.
pub const GROUPS: [Group; 6] = [
    Group { title: "Start here", pages: START },
    Group { title: "Exploring", pages: EXPLORING },
    Group { title: "Teaching", pages: TEACHING },
    Group { title: "Checking your Kafka", pages: CHECKING },
    Group { title: "Programming", pages: PROGRAMMING },
    Group { title: "Contributing", pages: CONTRIBUTING },
];
const START: &[Page] = &[
    guide("getting-started", "Getting started", "Open the site and take a lesson."),
    guide("playground", "Playground", "Build a system, break it and undo the damage."),
    reference("lesson-list", "Lesson list", "Every lesson, with its id."),
    reference("practicing", "Practice", "Test yourself with questions, challenges and incidents."),
    reference("accessibility", "Keyboard and screen readers", "Shortcuts, announcements and reduced motion."),
    reference("troubleshooting", "Troubleshooting", "What to do about an empty widget or a broken link."),
];
const EXPLORING: &[Page] = &[
    reference("playground-controls", "Playground controls", "Change configs, undo actions and record a lesson."),
    reference("views", "Views and the audit", "How to read each view, and how lost or duplicated records are counted."),
    reference("explanations", "Explanations", "The situations that a headline can explain."),
    reference("terminal", "Terminal and tools", "Run Kafka's command line tools against the simulation."),
    reference("labs", "Labs", "Try your own keys, groups and throughput."),
];
const TEACHING: &[Page] = &[
    guide("choose-a-format", "Choose a format", "Figure, exercise, sketch, lesson file or scenario file?"),
    guide("first-figure", "Your first figure", "Make a live picture from a few lines of text."),
    reference("gallery", "Gallery", "Live figures that you can copy and change."),
    guide("your-course", "Put it in your course", "Add figures and lessons to your own pages."),
    guide("homework", "Set graded homework", "Turn a Markdown file into a SCORM package."),
    guide("first-lesson", "Your first exercise", "Add a step and two questions to a figure."),
    reference("figures", "Figures", "The syntax of the text that defines a figure."),
    reference("figure-words", "Options and verbs", "Every option and verb that you can use to define a figure."),
    reference("exercises", "Exercises", "Add steps, questions and goals to a figure."),
    reference("values", "Values for ask and expect", "Every value that a figure or a lesson can read."),
    reference("sketches", "Sketches", "Draw your own boxes, logs and arrows."),
    reference("lessons", "Lesson files", "Steps, text, goals and questions in TOML."),
    reference("scenarios", "Scenario files", "Brokers, topics, clients and scripted commands in TOML."),
    reference("widget", "Widget", "Attributes, methods, events and frames."),
    reference("languages", "Languages", "German, Spanish and Chinese widgets, and your own translations."),
    reference("hosts", "Hosts", "MkDocs, mdBook, reveal.js, Docusaurus, React, Jupyter, Moodle and Canvas."),
];
const CHECKING: &[Page] = &[
    guide("check-your-configs", "Check your configs", "Find the faults that lose or duplicate your records."),
    guide("explain-a-rebalance", "Explain a rebalance", "Find the cause in your own logs, and try a fix."),
    guide("who-wrote-a-key", "Find who wrote a key", "Explain why one key is in two partitions."),
    reference("setup-check", "The setup check", "Which faults the check tries, and what its verdicts mean."),
    reference("answers", "Answers in logarium.toml", "Supply the values that the setup check cannot read."),
    reference("imports", "Imports", "Build a cluster from tool output and config files."),
    reference("source-code", "Source code", "Which client code the setup check can read."),
    reference("logs", "Logs", "The client and broker logs that you can use to explain a rebalance."),
    reference("key-files", "Key files", "The formats that the key lab reads."),
    reference("secrets", "Secrets", "What happens to credentials that you paste."),
    reference("libraries", "Client libraries", "The defaults and behavior of each simulated library."),
    reference("differences", "Differences from Kafka", "What is not simulated, simplified or known to differ."),
    reference("versions", "Kafka versions", "What changes when you switch to Kafka 3.9."),
    reference("limits", "Limits", "How large a simulation can be, and which browsers it needs."),
    reference("fidelity", "Fidelity", "How closely the simulation follows real Kafka."),
];
const PROGRAMMING: &[Page] = &[
    reference("api", "JavaScript API", "Use partitioners and simulations in a browser or in Node."),
    reference("command-line", "Command line", "Serve, check and render articles, figures and lessons."),
    reference("compatibility", "Compatibility and links", "What stays stable, and what links and the browser store."),
    CHANGELOG,
    reference("performance", "Performance", "Download sizes and measured speeds."),
];
const CONTRIBUTING: &[Page] = &[
    contributing("development", "Development", "Commands, tests, tools and releases."),
    contributing("invariants", "Invariants", "The rules that every change must follow."),
    contributing("loading", "Loading", "How the WebAssembly module is built, split and downloaded."),
    contributing("interface-rules", "Rules of the interface", "The detailed behavior of views and controls."),
    contributing("stored-formats", "Stored formats", "The content of share links, browser storage and SCORM data."),
    contributing("extending", "Adding a view, request or client", "Which files to change, and in which order."),
    contributing("client-behavior", "Client behavior", "Corner cases of the simulated client libraries."),
    contributing("diagnostics", "Rules of the diagnostic tools", "How input is read, searched and ranked."),
    contributing("course-and-practice", "Course and practice", "How to write the built-in lessons and practice items."),
    contributing("recordings", "Recordings", "How the simulator is compared with real brokers and clients."),
];

pub(crate) const CHANGELOG: Page =
    Page { folder: "", name: "changelog", title: "Changelog", summary: "What you must know or do when you upgrade." };
pub(crate) const CHANGELOG_FILE: &str = "CHANGELOG.md";

const fn guide(name: &'static str, title: &'static str, summary: &'static str) -> Page {
    Page { folder: "guide", name, title, summary }
}

const fn reference(name: &'static str, title: &'static str, summary: &'static str) -> Page {
    Page { folder: "reference", name, title, summary }
}

const fn contributing(name: &'static str, title: &'static str, summary: &'static str) -> Page {
    Page { folder: "contributing", name, title, summary }
}

/// Returns the pages of all groups.
pub fn pages() -> impl Iterator<Item = &'static Page> {
    GROUPS.iter().flat_map(|group| group.pages)
}

impl Page {
    /// Returns the path of the page's file, which is the same in the repository and on the site.
    pub fn file(&self) -> String {
        if self.name == CHANGELOG.name {
            return CHANGELOG_FILE.to_owned();
        }
        format!("docs/{}/{}.md", self.folder, self.name)
    }
}

/// Returns the page at the address `#/docs/NAME`.
pub fn page(name: &str) -> Option<&'static Page> {
    pages().find(|page| page.name == name)
}
