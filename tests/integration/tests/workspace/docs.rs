//! The docs list every page, lesson and view, and links into them resolve.

use std::fs;
use std::path::Path;

use views::View;

use crate::sources::{self, assert_none, read, root};

/// Pictures ship in the site and in the npm package.
const PICTURE_BYTES_MAX: u64 = 100_000;
const ANIMATION_BYTES_MAX: u64 = 500_000;
const GUIDE_WORDS_LIMIT: usize = 600;

fn file_names(folder: &str) -> Vec<String> {
    let entries = fs::read_dir(root().join(folder)).expect("the folder exists").flatten();
    entries.map(|entry| entry.file_name().to_string_lossy().into_owned()).collect()
}

/// Whether `FILE` or `FILE#ANCHOR` exists, relative to a folder of the workspace.
fn resolves(folder: &Path, target: &str) -> bool {
    let Some((file, anchor)) = target.split_once('#') else { return root().join(folder).join(target).exists() };
    let text = fs::read_to_string(root().join(folder).join(file));
    text.is_ok_and(|text| manual::sections(&text).iter().any(|section| section.anchor == anchor))
}

/// The `FILE` or `FILE#ANCHOR` that the site shows for what follows `#/docs/` in an address.
fn destination(route: &str) -> Option<String> {
    match route.split_once("?section=") {
        Some((name, section)) => Some(format!("{}#{section}", manual::page(name)?.file())),
        None => Some(manual::page(route)?.file()),
    }
}

fn opens(route: &str) -> bool {
    destination(route).is_some_and(|target| resolves(Path::new(""), &target))
}

/// The address that follows each occurrence of `start`.
fn targets<'a>(text: &'a str, start: &'a str) -> impl Iterator<Item = &'a str> {
    let ends = |letter: char| !letter.is_alphanumeric() && !"-_./#:?=".contains(letter);
    text.split(start).skip(1).filter_map(move |rest| Some(rest.split(ends).next()?.trim_end_matches(['.', ':'])))
}

#[test]
fn links_between_pages_resolve() {
    let mut broken = Vec::new();
    for page in sources::with_extension(&["md"]).iter().filter(|page| !page.path.starts_with("tests/data/")) {
        let (folder, file) = page.path.rsplit_once('/').unwrap_or(("", &page.path));
        for target in targets(&page.text, "](").filter(|target| !target.contains(':')) {
            let target = if target.starts_with('#') { format!("{file}{target}") } else { target.to_owned() };
            if !resolves(Path::new(folder), &target) {
                broken.push(format!("{}: {target}", page.path));
            }
        }
    }
    assert_none(&broken, "a link leads to a file or a heading that exists");
}

#[test]
fn links_from_code_resolve() {
    let mut broken = Vec::new();
    // The renderer's examples name pages that do not exist, and outside cases cite the docs of their release.
    let exempt = ["crates/formats/manual/", "tests/outside/cases/"];
    let code = sources::with_extension(&["rs", "js", "ts", "html", "json", "toml"]);
    for source in code.iter().filter(|source| !exempt.iter().any(|path| source.path.starts_with(path))) {
        let dead_routes = targets(&source.text, "href=\"#/docs/").filter(|route| !opens(route));
        let files = [" docs/", "`docs/", "(docs/"].into_iter().flat_map(|start| targets(&source.text, start));
        let dead = dead_routes.chain(files.filter(|file| file.contains(".md") && !resolves(Path::new("docs"), file)));
        broken.extend(dead.map(|link| format!("{}: {link}", source.path)));
    }
    assert_none(&broken, "code names only pages and headings that exist");
}

#[test]
fn the_readme_and_the_site_list_every_page() {
    let readme = read("README.md");
    let mut listed = Vec::new();
    for page in manual::pages() {
        let file = destination(page.name).unwrap();
        assert!(readme.contains(&format!("({file})")), "README.md does not list {file}");
        listed.push(file);
    }
    let mut files: Vec<String> = sources::with_extension(&["md"]).into_iter().map(|page| page.path).collect();
    files.retain(|file| file.starts_with("docs/") || file == "CHANGELOG.md");
    let count = files.len();
    files.retain(|file| !listed.contains(file));
    assert_none(&files, "a page has a name of its own, and is listed in manual::GROUPS");
    assert_eq!(listed.len(), count, "a page is listed twice, or has no file");
}

#[test]
fn an_address_names_a_listed_page() {
    assert_eq!(destination("api?section=errors").as_deref(), Some("docs/reference/api.md#errors"));
    for route in ["", "#", "form", "../README", "nowhere?section=secrets"] {
        assert_eq!(destination(route), None, "{route}");
    }
}

#[test]
fn the_site_links_to_and_from_the_changelog() {
    let html = |page, text| manual::render(page, text, manual::Pictures::Shown, str::to_owned).html;
    let to = html("compatibility", "[Steps](../../CHANGELOG.md#unreleased)");
    assert!(to.contains("href=\"#/docs/changelog?section=unreleased\""), "{to}");
    let from = html("changelog", "[Units](docs/reference/scenarios.md#units)");
    assert!(from.contains("href=\"#/docs/scenarios?section=units\""), "{from}");
    assert!(opens("changelog?section=unreleased"));
}

#[test]
fn a_guide_page_is_short_and_has_a_picture() {
    for file in file_names("docs/guide") {
        let text = read(&format!("docs/guide/{file}"));
        let words = text.split_whitespace().count();
        assert!(words < GUIDE_WORDS_LIMIT, "{file} has {words} words");
        assert!(text.contains("\n!["), "{file} has no picture");
    }
}

#[test]
fn the_lesson_list_matches_the_course() {
    let index = course::Index::from_json(&read("static/lessons/index.json")).unwrap();
    let mut list = String::new();
    for group in &index.groups {
        list += &format!("\n## {}\n\n", group.title);
        for lesson in &group.lessons {
            let (title, slug) = (&lesson.title, &lesson.slug);
            let name =
                if lesson.has_file() { format!("[{title}](../../static/lessons/{slug}.toml)") } else { title.clone() };
            let item = lesson.incident.as_ref().map(|id| format!(", practice item `{id}`")).unwrap_or_default();
            list += &format!("- {name} (`{slug}`{item})\n");
        }
    }
    assert!(read("docs/reference/lesson-list.md").ends_with(&list), "end docs/reference/lesson-list.md with:\n{list}");
}

#[test]
fn every_view_has_a_picture() {
    let page = read("docs/reference/views.md");
    let mut missing = View::ALL.map(|view| view.id().to_owned()).to_vec();
    missing.retain(|id| !page.contains(&format!("](../pictures/{id}.webp)")));
    assert_none(&missing, "a view has a picture in docs/reference/views.md");
}

#[test]
fn every_picture_is_generated_shown_and_small() {
    let catalog: serde_json::Value = serde_json::from_str(&read("crates/build/xtask/scripts/pictures.json")).unwrap();
    let pages = sources::with_extension(&["md"]);
    for file in file_names("docs/pictures") {
        let name = file.trim_end_matches(".webp");
        assert!(["pages", "views"].iter().any(|kind| catalog[kind].get(name).is_some()), "pictures.json lacks {name}");
        assert!(pages.iter().any(|page| page.text.contains(&format!("pictures/{file})"))), "no page shows {file}");
        let bytes = fs::metadata(root().join("docs/pictures").join(&file)).unwrap().len();
        assert!(bytes <= PICTURE_BYTES_MAX, "{file} has {bytes} bytes");
    }
}

#[test]
fn every_animation_is_generated_shown_and_small() {
    let pages = sources::with_extension(&["md"]);
    for path in file_names("docs/animations").into_iter().map(|file| format!("animations/{file}")) {
        assert!(read("crates/build/xtask/scripts/pictures.json").contains(&path), "pictures.json lacks {path}");
        assert!(pages.iter().any(|page| page.text.contains(&path)), "no page shows {path}");
        let bytes = fs::metadata(root().join("docs").join(&path)).unwrap().len();
        assert!(bytes <= ANIMATION_BYTES_MAX, "{path} has {bytes} bytes");
    }
}

#[test]
fn the_routes_know_the_incidents_of_the_course() {
    let index = course::Index::from_json(&read("static/lessons/index.json")).unwrap();
    let entries = index.groups.iter().flat_map(|group| &group.lessons);
    let slugs = Vec::from_iter(entries.filter(|entry| entry.incident.is_some()).map(|entry| entry.slug.as_str()));
    assert_eq!(slugs, routes::INCIDENTS);
}
