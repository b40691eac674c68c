//! Packs the splitter's modules into few files.
//!
//! The splitter writes a module for each set of parts that share some code, about 300 in all. As files, they would take
//! a hundred requests for one lesson, and compress badly.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

use crate::{command, files};

/// The scripts that link the packs and order their functions.
pub const SCRIPTS: &str = "crates/build/xtask/scripts/wasm";
/// A module of this size before wasm-opt that only two parts share is worth a request of its own.
const OWN_FILE_BYTES: u64 = 10_000;
/// The same threshold for a module that three parts share, such as the three views of consumer groups.
const OWN_FILE_OF_THREE_BYTES: u64 = 20_000;
/// The parts of the two largest downloads: an incident on the site, and a lesson in a widget, both in the `topic` view.
const INCIDENT_PAGE: [&str; 4] = ["shell", "simulator", "incident", "topic"];
const LESSON_WIDGET: [&str; 4] = ["widget", "simulator", "lesson_widget", "topic"];
/// The tools, and the parts that come on top of them.
const TOOL_PARTS: [&str; 5] = ["tools", "labs", "failures", "logs", "api"];

/// The splitter's modules by the file name of their pack.
pub struct Packs(BTreeMap<String, Vec<String>>);

impl Packs {
    /// Replaces the modules of each pack with one module.
    pub fn link(&self, folder: &Path) -> Result<()> {
        self.run("link", folder)
    }

    /// Puts the similar functions of each pack side by side, so that the pack compresses well.
    pub fn order(&self, folder: &Path) -> Result<()> {
        self.run("order", folder)
    }

    fn run(&self, step: &str, folder: &Path) -> Result<()> {
        let packs = serde_json::json!(self.0).to_string();
        command::run_quietly(command::new("node").arg(format!("{SCRIPTS}/pack.mjs")).arg(step).arg(folder).arg(packs))
    }
}

/// Assigns the modules that `parts.json` lists to packs, and lists the packs there instead.
pub fn plan(folder: &Path) -> Result<Packs> {
    let list = folder.join("parts.json");
    let parts: BTreeMap<String, Vec<String>> =
        serde_json::from_slice(&files::read(&list)?).context("cannot read parts.json")?;
    let mut users: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for (part, modules) in &parts {
        modules.iter().for_each(|module| _ = users.entry(module).or_default().insert(part));
    }
    let mut packs: BTreeMap<String, Vec<String>> = BTreeMap::new();
    let mut packs_of: BTreeMap<&str, BTreeSet<String>> =
        parts.keys().map(|part| (part.as_str(), BTreeSet::new())).collect();
    for (module, users) in users {
        let file = fs::metadata(folder.join(module)).with_context(|| format!("cannot read {module}"))?;
        let name = format!("{}.wasm", spare_largest_pages(&pack_name(&users, file.len()), &users));
        packs.entry(name.clone()).or_default().push(module.to_owned());
        users.iter().for_each(|part| _ = packs_of.entry(part).or_default().insert(name.clone()));
    }
    files::write(&list, serde_json::json!(packs_of).to_string().as_bytes())?;
    Ok(Packs(packs))
}

/// Every lesson loads these packs. What the largest pages do not use goes beside them.
fn spare_largest_pages<'a>(pack: &'a str, users: &BTreeSet<&str>) -> &'a str {
    let is_in_incident = INCIDENT_PAGE.iter().any(|part| users.contains(part));
    let is_in_widget = LESSON_WIDGET.iter().any(|part| users.contains(part));
    match pack {
        // An incident has no steps, questions or goals.
        "lesson" if !is_in_incident => "steps",
        "lesson-shared" if !is_in_incident => "steps-shared",
        "shell-shared" if !is_in_widget => "shell-extras",
        "incident-shared" if !is_in_widget => "incident-extras",
        _ if is_in_incident || is_in_widget => pack,
        "simulator" => "simulator-extras",
        "figure-shared" => "figure-extras",
        "home-shared" => "home-extras",
        "widget-shared" => "widget-extras",
        _ => pack,
    }
}

/// The pack for a module that these parts use. The earlier a part loads, the less it may get that it does not need.
fn pack_name(users: &BTreeSet<&str>, bytes: u64) -> String {
    let uses = |part: &str| users.contains(part);
    if uses("overview") && uses("topic") {
        // The overview comes on top of `topic`, and takes that view's packs as they are.
        return pack_name(&(users - &BTreeSet::from(["overview"])), bytes);
    }
    if uses("panels") {
        return pack_name_with_panels(users, bytes);
    }
    if uses("why") {
        return pack_name_with_why(users, bytes);
    }
    if uses("download") {
        return pack_name_with_download(users, bytes);
    }
    if uses("catalogs") {
        return pack_name_with_catalogs(users, bytes);
    }
    if uses("exercise") {
        return pack_name_with_exercise(users, bytes);
    }
    if uses("incident") {
        return pack_name_with_incident(users, bytes);
    }
    // The tools need nearly everything anyway, so they have no say.
    let deciding = users.iter().copied().filter(|part| !TOOL_PARTS.contains(part));
    let (figures, others): (Vec<&str>, Vec<&str>) = deciding.partition(|part| part.starts_with("figure"));
    // The home page's tabs load the simulator and one of these views, and no lesson.
    let is_for_a_tab = uses("simulator") || uses("group") || uses("transaction");
    let is_in_every_lesson = uses("simulator") || uses("lesson_page") || uses("lesson_widget");
    let is_for_a_widget = others.iter().any(|part| !matches!(*part, "shell" | "home" | "lesson_page"));
    let name = match (&figures[..], &others[..]) {
        ([], []) => pack_of_tools(users),
        ([], [owner]) | ([owner, ..], []) => *owner,
        _ if uses("shell") && uses("widget") => "shell-widget",
        // A widget must not load the site's frame for the little that it shares with it.
        _ if uses("shell") && (is_for_a_widget || !figures.is_empty()) => "shell-shared",
        _ if uses("shell") => "shell",
        // The site's lessons and tabs must not load the widget for the little that they share with it.
        _ if uses("widget") && others.iter().any(|part| !part.ends_with("widget")) => "widget-shared",
        _ if uses("widget") => "widget",
        ([], ["lesson_page", "lesson_widget"]) => "lesson",
        ([], [one, other]) if bytes >= OWN_FILE_BYTES => return format!("{one}-{other}"),
        ([], [_, _, _]) if bytes >= OWN_FILE_OF_THREE_BYTES && !is_in_every_lesson => return others.join("-"),
        // What figures share with a large pack stays out of it, in few files: each one costs a request.
        _ if uses("figure") => "figure-shared",
        (_, ["lesson_widget"]) => "lesson_widget-shared",
        _ if uses("home") => "home-shared",
        _ if !is_for_a_tab && uses("lesson_page") && uses("lesson_widget") => "lesson-shared",
        _ if is_for_a_tab || !figures.is_empty() || is_in_every_lesson => "simulator",
        // The tabs' views and `topic` are the largest, so they must not carry what only the others share.
        _ if uses("topic") => "topic-shared",
        _ => "views-shared",
    };
    name.to_owned()
}

/// The pack for a module that only the tools and the parts on top of them use. The API loads the other packs that it
/// shares code with, so that no page has to download the API.
fn pack_of_tools<'a>(users: &BTreeSet<&'a str>) -> &'a str {
    let pages = Vec::from_iter(users.iter().copied().filter(|part| *part != "api"));
    match pages[..] {
        [] => "api",
        [page] => page,
        _ => "tools",
    }
}

/// A saved figure with a panel must not hold the tools, the console or another view for the little that they share.
fn pack_name_with_panels(users: &BTreeSet<&str>, bytes: u64) -> String {
    let name = pack_name(&(users - &BTreeSet::from(["panels"])), bytes);
    match name.as_str() {
        _ if TOOL_PARTS.contains(&name.as_str()) => "panels".to_owned(),
        // Every saved figure holds these, and the first screen of the site must not need another request.
        "simulator" | "widget" | "lesson" | "lesson_widget" | "shell" => name,
        "figure" | "figure_player" | "exercise" | "download" | "why" => name,
        _ if name.contains('-') => name,
        _ => format!("{name}-panels"),
    }
}

/// The "Why?" panel must not add to any page's first download. Nor must it load another part's own pack for the little
/// that they share, because every saved page holds the panel.
fn pack_name_with_why(users: &BTreeSet<&str>, bytes: u64) -> String {
    let others = users - &BTreeSet::from(["why"]);
    let name = pack_name(&others, bytes);
    match name.as_str() {
        _ if others.is_empty() => "why".to_owned(),
        _ if TOOL_PARTS.contains(&name.as_str()) => "why-shared".to_owned(),
        "console" | "parsers" => "why-shared".to_owned(),
        "simulator" | "widget" | "lesson" => name,
        _ if name.contains('-') => name,
        _ => format!("{name}-why"),
    }
}

/// Saving a figure takes the packs of figures as they are, but it must not load the tools, a view or a page.
fn pack_name_with_download(users: &BTreeSet<&str>, bytes: u64) -> String {
    let name = pack_name(&(users - &BTreeSet::from(["download"])), bytes);
    match name.as_str() {
        _ if TOOL_PARTS.contains(&name.as_str()) => "download".to_owned(),
        "simulator" | "widget" | "lesson" | "lesson_widget" | "figure" | "figure_player" | "exercise" => name,
        _ if name.contains('-') => name,
        _ => format!("{name}-download"),
    }
}

/// The reader of catalogs comes on top of the widget. An English page must not load its pack, and a key map in another
/// language must not load the simulator or the tools for the little that they share with it.
fn pack_name_with_catalogs(users: &BTreeSet<&str>, bytes: u64) -> String {
    let others = users - &BTreeSet::from(["catalogs"]);
    let name = pack_name(&others, bytes);
    match name.as_str() {
        _ if others.is_empty() => "catalogs".to_owned(),
        _ if others.contains("widget") => name,
        _ if others.contains("shell") => "shell-widget".to_owned(),
        _ if others.contains("simulator") => "widget-shared".to_owned(),
        _ => "text-shared".to_owned(),
    }
}

/// An incident must not load another part's pack, not even the lesson page's, for the little that they share.
fn pack_name_with_incident(users: &BTreeSet<&str>, bytes: u64) -> String {
    let others = users - &BTreeSet::from(["incident"]);
    let name = pack_name(&others, bytes);
    match name.as_str() {
        "lesson" | "lesson-shared" => name,
        _ if name.starts_with("lesson_page") => "course_page".to_owned(),
        _ if others.is_empty() => "incident".to_owned(),
        _ if TOOL_PARTS.contains(&name.as_str()) => "incident".to_owned(),
        "widget" | "figure" | "home" => format!("{name}-shared"),
        "simulator" | "shell" | "shell-shared" | "shell-widget" | "widget-shared" | "figure-shared" | "home-shared" => {
            name
        }
        _ => "incident-shared".to_owned(),
    }
}

/// An exercise takes the packs of figures and lesson widgets as they are. It must not load the tools, the terminal or
/// another view for the little that it shares with them.
fn pack_name_with_exercise(users: &BTreeSet<&str>, bytes: u64) -> String {
    let name = pack_name(&(users - &BTreeSet::from(["exercise"])), bytes);
    match name.as_str() {
        _ if TOOL_PARTS.contains(&name.as_str()) => "exercise".to_owned(),
        "figure" | "figure_player" | "lesson" | "lesson_widget" | "shell" | "shell-widget" | "widget" => name,
        "topic-shared" | "views-shared" => "simulator".to_owned(),
        _ if name.ends_with("-shared") => name,
        _ => "simulator".to_owned(),
    }
}

/// A custom section of a wasm module.
pub fn custom_section(name: &str, content: &[u8]) -> Vec<u8> {
    let section = [&leb128(name.len()), name.as_bytes(), content].concat();
    [&[0], &leb128(section.len())[..], &section].concat()
}

/// A length in wasm's notation, padded to five bytes.
fn leb128(length: usize) -> Vec<u8> {
    (0..5).map(|place| (length >> (7 * place)) as u8 & 0x7f | if place < 4 { 0x80 } else { 0 }).collect()
}

#[cfg(test)]
mod tests {
    use super::{pack_name, spare_largest_pages};

    #[test]
    fn a_module_goes_with_the_first_part_that_needs_it() {
        let name = |users: &'static str| pack_name(&users.split(' ').collect(), 1_000);
        assert_eq!(name("topic tools"), "topic");
        assert_eq!(["overview tools topic", "overview tools"].map(name), ["topic", "overview"]);
        assert_eq!(["exercise", "exercise tools", "exercise figure"].map(name), ["exercise", "exercise", "figure"]);
        assert_eq!(["failures", "failures tools", "failures topic tools"].map(name), ["failures", "tools", "topic"]);
        assert_eq!(["logs", "failures logs", "failures logs topic tools"].map(name), ["logs", "tools", "topic"]);
        assert_eq!(["why", "tools why", "console tools why"].map(name), ["why", "why-shared", "why-shared"]);
        assert_eq!(["simulator why", "topic tools why"].map(name), ["simulator", "topic-why"]);
        assert_eq!(name("topic group tools"), "simulator");
        assert_eq!(name("lesson_page lesson_widget parsers tools"), "lesson-shared");
        assert_eq!(name("lesson_page lesson_widget tools"), "lesson");
        assert_eq!(name("lesson_page lesson_widget group tools"), "simulator");
        assert_eq!(name("simulator topic group tools"), "simulator");
        assert_eq!(name("keys producer topic"), "topic-shared");
        assert_eq!(name("cluster replication storage"), "views-shared");
        assert_eq!(["home shell tools", "shell simulator tools"].map(name), ["shell", "shell-shared"]);
        assert_eq!(name("shell widget simulator"), "shell-widget");
        assert_eq!(["widget lesson_widget", "widget simulator"].map(name), ["widget", "widget-shared"]);
    }

    #[test]
    fn the_playground_loads_neither_the_labs_nor_the_api() {
        let name = |users: &'static str| pack_name(&users.split(' ').collect(), 1_000);
        assert_eq!(["api", "api labs", "api failures"].map(name), ["api", "labs", "failures"]);
        assert_eq!(["api labs tools", "failures labs"].map(name), ["tools"; 2]);
    }

    #[test]
    fn an_exercise_loads_no_pack_of_a_view_or_the_console() {
        let name = |users: &'static str| pack_name(&users.split(' ').collect(), 1_000);
        assert_eq!(["exercise console tools", "exercise storage", "exercise incident"].map(name), ["simulator"; 3]);
        assert_eq!(name("exercise lesson_page lesson_widget"), "lesson");
    }

    #[test]
    fn the_largest_page_does_not_carry_what_only_others_share() {
        let pack = |users: &'static str| spare_largest_pages("simulator", &users.split(' ').collect());
        assert_eq!(["group topic", "group transaction"].map(pack), ["simulator", "simulator-extras"]);
        let pack = |users: &'static str| spare_largest_pages("lesson", &users.split(' ').collect());
        assert_eq!(["incident lesson_page lesson_widget", "lesson_page lesson_widget"].map(pack), ["lesson", "steps"]);
    }

    #[test]
    fn a_figure_loads_only_its_share_of_other_packs() {
        let name = |users: &'static str| pack_name(&users.split(' ').collect(), 1_000);
        assert_eq!(name("figure figure_player tools"), "figure");
        assert_eq!(name("figure_player tools"), "figure_player");
        assert_eq!(name("figure figure_player simulator group topic"), "figure-shared");
        assert_eq!(name("figure_player simulator group topic"), "simulator");
        assert_eq!(name("figure console tools"), "figure-shared");
        assert_eq!(name("figure_player home"), "home-shared");
        assert_eq!(name("figure_player lesson_page lesson_widget"), "lesson-shared");
        assert_eq!(name("figure_player lesson_widget"), "lesson_widget-shared");
        assert_eq!(name("figure widget"), "widget");
    }

    #[test]
    fn an_incident_loads_only_its_share_of_other_packs() {
        let name = |users: &'static str| pack_name(&users.split(' ').collect(), 1_000);
        assert_eq!(["incident", "incident tools"].map(name), ["incident"; 2]);
        assert_eq!(name("incident lesson_page lesson_widget tools"), "lesson");
        assert_eq!(["incident lesson_page", "lesson_page"].map(name), ["course_page", "lesson_page"]);
        assert_eq!(["incident console tools", "incident widget"].map(name), ["incident-shared", "widget-shared"]);
    }

    #[test]
    fn saving_a_figure_loads_no_tools() {
        let name = |users: &'static str| pack_name(&users.split(' ').collect(), 1_000);
        assert_eq!(["download", "download failures logs tools"].map(name), ["download"; 2]);
        assert_eq!(["download exercise tools", "download home tools"].map(name), ["exercise", "home-download"]);
    }

    #[test]
    fn panels_load_neither_the_tools_nor_a_view() {
        let name = |users: &'static str| pack_name(&users.split(' ').collect(), 1_000);
        assert_eq!(["panels tools", "panels simulator tools"].map(name), ["panels", "simulator"]);
        assert_eq!(["console panels tools", "panels storage tools"].map(name), ["console-panels", "storage-panels"]);
    }

    #[test]
    fn catalogs_share_no_large_pack() {
        let name = |users: &'static str| pack_name(&users.split(' ').collect(), 1_000);
        assert_eq!(["catalogs", "catalogs tools", "catalogs widget"].map(name), ["catalogs", "text-shared", "widget"]);
        assert_eq!(["catalogs simulator tools", "catalogs shell"].map(name), ["widget-shared", "shell-widget"]);
    }

    #[test]
    fn a_large_module_of_few_parts_is_loaded_only_with_them() {
        assert_eq!(pack_name(&["consumer", "group", "timeline"].into(), 60_000), "consumer-group-timeline");
        assert_eq!(pack_name(&["simulator", "group", "timeline"].into(), 60_000), "simulator");
        assert_eq!(pack_name(&["group", "timeline", "tools"].into(), 60_000), "group-timeline");
    }
}
