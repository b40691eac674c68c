//! The docs list every page, lesson and view, and links into them resolve.

use std::fs;
use std::path::Path;

use course::docs::{self, Pictures};
use views::View;

use crate::sources::{self, assert_none, read, root};

/// Pictures ship in the site and in the npm package.
const PICTURE_BYTES_MAX: u64 = 100_000;
const ANIMATION_BYTES_MAX: u64 = 500_000;

fn file_names(folder: &str) -> Vec<String> {
    let entries = fs::read_dir(root().join(folder)).expect("the folder exists").flatten();
    entries.map(|entry| entry.file_name().to_string_lossy().into_owned()).collect()
}

/// Whether `FILE` or `FILE#ANCHOR` exists, relative to a folder of the workspace.
fn resolves(folder: &Path, target: &str) -> bool {
    let Some((file, anchor)) = target.split_once('#') else { return root().join(folder).join(target).exists() };
    let id = format!("id=\"{}\"", docs::heading_id(anchor));
    let text = fs::read_to_string(root().join(folder).join(file));
    text.is_ok_and(|text| docs::render("page", &text, Pictures::Shown).html.contains(&id))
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
    // The renderer's examples name pages that do not exist.
    let code = sources::with_extension(&["rs", "js", "ts", "html", "json", "toml"]);
    for source in code.iter().filter(|source| source.path != "crates/formats/course/src/docs.rs") {
        let routes = targets(&source.text, "href=\"#/docs/").map(|route| match route.split_once("?section=") {
            Some((page, anchor)) => format!("{page}.md#{anchor}"),
            None => format!("{route}.md"),
        });
        let files = [" docs/", "`docs/", "(docs/"].into_iter().flat_map(|start| targets(&source.text, start));
        let links = routes.chain(files.filter(|file| file.contains(".md")).map(String::from));
        let dead = links.filter(|link| !resolves(Path::new("docs"), link));
        broken.extend(dead.map(|link| format!("{}: {link}", source.path)));
    }
    assert_none(&broken, "code names only pages and headings that exist");
}

#[test]
fn the_readme_and_the_site_list_every_page() {
    let (readme, site) = (read("README.md"), read("web/src/pages/docs.rs"));
    let is_listed = |name: &str| readme.contains(&format!("/{name}.md)")) && site.contains(&format!("(\"{name}\","));
    let mut missing = file_names("docs");
    missing.retain(|file| file.strip_suffix(".md").is_some_and(|name| !is_listed(name)));
    assert_none(&missing, "a page is listed in README.md and in web/src/pages/docs.rs");
}

#[test]
fn the_lesson_list_matches_the_course() {
    let index = course::Index::from_json(&read("static/lessons/index.json")).unwrap();
    let mut list = String::new();
    for group in &index.groups {
        list += &format!("\n## {}\n\n", group.title);
        for lesson in group.lessons.iter().filter(|lesson| !lesson.later) {
            list += &format!("- [{}](../static/lessons/{1}.toml) (`{1}`)\n", lesson.title, lesson.slug);
        }
    }
    assert!(read("docs/lesson-list.md").ends_with(&list), "end docs/lesson-list.md with:\n{list}");
}

#[test]
fn every_view_has_a_picture() {
    let page = read("docs/views.md");
    let mut missing = View::ALL.map(|view| view.id().to_owned()).to_vec();
    missing.retain(|id| !page.contains(&format!("](pictures/{id}.webp)")));
    assert_none(&missing, "a view has a picture in docs/views.md");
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
    for path in file_names("docs/animations").into_iter().map(|file| format!("animations/{file}")) {
        assert!(read("crates/build/xtask/scripts/pictures.json").contains(&path), "pictures.json lacks {path}");
        assert!(read("README.md").contains(&path), "README.md does not show {path}");
        let bytes = fs::metadata(root().join("docs").join(&path)).unwrap().len();
        assert!(bytes <= ANIMATION_BYTES_MAX, "{path} has {bytes} bytes");
    }
}
