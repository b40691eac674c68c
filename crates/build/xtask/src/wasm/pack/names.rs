//! Decides which pack holds a module of the splitter, from the parts that use the module.

use std::collections::BTreeSet;

/// A module of this size before wasm-opt that only two parts share is worth a request of its own.
const OWN_FILE_BYTES: u64 = 10_000;
/// The same threshold for a module that three parts share, such as the three views of consumer groups.
const OWN_FILE_OF_THREE_BYTES: u64 = 20_000;
/// The parts of the two largest downloads: an incident on the site, and a lesson in a widget, both in the `topic` view.
const INCIDENT_PAGE: [&str; 4] = ["shell", "simulator", "incident", "topic"];
const LESSON_WIDGET: [&str; 4] = ["widget", "simulator", "lesson_widget", "topic"];
/// The parts that play or read lessons. `download` is one of them, because it includes `exercise`.
const LESSON_PARTS: [&str; 8] =
    ["tab", "lesson_page", "lesson_widget", "incident", "exercise", "slider", "parsers", "download"];
/// The tools, and the parts that come on top of them.
const TOOL_PARTS: [&str; 5] = ["tools", "labs", "failures", "logs", "api"];

/// The views that share the crate `flow` with `topic`.
const FLOW_VIEWS: [&str; 3] = ["transaction", "pipeline", "consumer"];
/// The views that share only the crate `world` with those.
const WORLD_VIEWS: [&str; 4] = ["group", "timeline", "replication", "cluster"];

/// The pack for a module of this size that these parts use.
pub fn pack_of(users: &BTreeSet<&str>, bytes: u64) -> String {
    let groups = [&FLOW_VIEWS[..], &WORLD_VIEWS, &TOOL_PARTS, &["topic", "overview"]];
    let is_only_in_worlds = users.iter().all(|part| groups.iter().any(|group| group.contains(part)));
    if is_only_in_worlds && users.contains("topic") && WORLD_VIEWS.iter().any(|view| users.contains(view)) {
        return "world".to_owned();
    }
    if users.contains("topic") && FLOW_VIEWS.iter().any(|view| users.contains(view)) {
        // These views take nothing that `topic` shares only with other views.
        let name = pack_of(&(users - &BTreeSet::from(FLOW_VIEWS)), bytes);
        return if ["topic", "topic-shared"].contains(&name.as_str()) { name.replace("topic", "flow") } else { name };
    }
    let name = pack_name(users, bytes);
    let name = spare_largest_pages(&name, users);

    // These views are the largest, so they must not load a pack of odds and ends for the little that they share with it.
    let is_odds_and_ends = ["simulator-extras", "simulator-group", "incident-extras", "views-shared"].contains(&name);
    if is_odds_and_ends && FLOW_VIEWS.iter().any(|view| users.contains(view)) {
        return "simulator".to_owned();
    }
    spare_figures(name, users).to_owned()
}

/// A figure loads `simulator` and the shared packs, so their code that only lessons use goes beside them. An exercise
/// also loads the runner, but no page or widget of a lesson.
fn spare_figures<'a>(pack: &'a str, users: &BTreeSet<&str>) -> &'a str {
    let is_only_for_lessons = users.iter().all(|part| LESSON_PARTS.contains(part) || TOOL_PARTS.contains(part));
    let is_in_exercise = users.contains("exercise");
    match pack {
        "lesson" | "steps" | "lesson_widget" if is_in_exercise && !is_only_for_lessons => "lesson-shared",
        _ if !is_only_for_lessons => pack,
        "simulator" | "incident-shared" => "runner",
        "lesson" | "lesson-shared" | "steps" | "steps-shared" if is_in_exercise => "runner-extras",
        "lesson_widget" if is_in_exercise => "lesson_widget-exercise",
        "lesson-shared" => "lesson-extras",
        "steps-shared" => "steps-extras",
        _ => pack,
    }
}

/// Every lesson loads these packs. What the largest pages do not use goes beside them.
fn spare_largest_pages<'a>(pack: &'a str, users: &BTreeSet<&str>) -> &'a str {
    let is_in_incident = INCIDENT_PAGE.iter().any(|part| users.contains(part));
    let is_in_widget = LESSON_WIDGET.iter().any(|part| users.contains(part));
    let is_only_for_topic =
        [INCIDENT_PAGE, LESSON_WIDGET].as_flattened().iter().all(|part| *part == "topic" || !users.contains(part));
    match pack {
        // A lesson in the `group` view is as large, so neither view carries the other's share.
        "simulator" if users.contains("topic") && is_only_for_topic && !users.contains("group") => "simulator-topic",
        "simulator" if users.contains("lesson_page") && !is_in_widget && !is_in_incident => "simulator-page",
        "simulator" | "incident-shared" if users.contains("group") && !is_in_widget => "simulator-group",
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
    if uses("upgrade") {
        return pack_name_with_upgrade(users, bytes);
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
    let is_for_a_tab = uses("tab") || uses("group") || uses("transaction");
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

/// Upgrading a figure's text must not add to another page's download, nor load the tools that use it too.
fn pack_name_with_upgrade(users: &BTreeSet<&str>, bytes: u64) -> String {
    let name = pack_name(&(users - &BTreeSet::from(["upgrade"])), bytes);
    if TOOL_PARTS.contains(&name.as_str()) { "upgrade".to_owned() } else { name }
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

#[cfg(test)]
mod tests {
    use super::{pack_name, pack_of, spare_largest_pages};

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
    fn the_views_of_one_arrangement_share_one_pack() {
        let pack = |users: &'static str| pack_of(&users.split(' ').collect(), 1_000);
        assert_eq!(["overview topic transaction", "consumer pipeline topic"].map(pack), ["flow"; 2]);
        assert_eq!(["sequence topic transaction", "group transaction"].map(pack), ["flow-shared", "simulator"]);
        assert_eq!(["overview topic", "simulator topic transaction"].map(pack), ["topic", "simulator"]);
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
        assert_eq!(["group topic", "pipeline transaction"].map(pack), ["simulator", "simulator-extras"]);
        assert_eq!(["sequence topic", "group transaction"].map(pack), ["simulator-topic", "simulator-group"]);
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
    fn a_figure_loads_no_code_that_only_lessons_use() {
        let pack = |users: &'static str| pack_of(&users.split(' ').collect(), 1_000);
        assert_eq!(pack("exercise incident lesson_page lesson_widget tab tools"), "runner");
        assert_eq!(pack("figure_player incident lesson_page lesson_widget tab tools"), "simulator");
        assert_eq!(pack("lesson_page lesson_widget parsers"), "steps-extras");
        assert_eq!(pack("figure_player lesson_page lesson_widget parsers"), "steps-shared");
    }

    #[test]
    fn an_exercise_loads_the_runner_without_the_pages_of_lessons() {
        let pack = |users: &'static str| pack_of(&users.split(' ').collect(), 1_000);
        assert_eq!(pack("exercise lesson_page lesson_widget"), "runner-extras");
        assert_eq!(pack("lesson_page lesson_widget"), "steps");
        assert_eq!(pack("exercise lesson_widget"), "lesson_widget-exercise");
        assert_eq!(pack("exercise lesson_page lesson_widget why"), "lesson-shared");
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
    fn upgrading_a_figure_takes_the_packs_of_figures_as_they_are() {
        let name = |users: &'static str| pack_name(&users.split(' ').collect(), 1_000);
        assert_eq!(["upgrade", "tools upgrade"].map(name), ["upgrade"; 2]);
        assert_eq!(["figure tools upgrade", "figure_player upgrade"].map(name), ["figure", "figure_player"]);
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
