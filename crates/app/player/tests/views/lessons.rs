//! Every step of the lessons that use the views can be read: at its end and on the way, at every size.

use std::rc::Rc;

use course::markdown::caption_html;
use course::{Index, Panel, Prepared};
use picture::{Picture, Size};
use player::{FORMATS, Opening, Page, ReviewedStep, review};
use views::{SIZE_MIN, View};

use crate::support::{is_chosen, opening, shipped};

fn is_skipped(slug: &str) -> bool {
    std::env::var("LESSON").is_ok_and(|only| only != slug)
}

/// A step shows the command that it runs, and its picture is still legible in the room that this leaves.
fn command_flaws(opening: &Opening, reviewed: &ReviewedStep) -> Vec<String> {
    let act = opening.lesson.act(&reviewed.page.act).expect("the act exists");
    let step = act.steps.iter().find(|step| reviewed.page.step.as_ref() == Some(&step.id)).expect("the step exists");
    if let Some(offer) = step.action.as_ref().filter(|offer| offer.console.is_some()) {
        let written = offer.console.iter().flat_map(|line| line.split("{grow}")).next().unwrap_or_default();
        let is_latest =
            reviewed.player.terminal.transcript().last().is_some_and(|entry| entry.line.starts_with(written));
        let is_covered = offer.open.iter().any(|panel| *panel != Panel::Terminal);
        if !is_latest || is_covered || !act.shows_command(&step.id) {
            return vec!["its command is not shown".to_owned()];
        }
    } else if !act.shows_command(&step.id) {
        return Vec::new();
    }
    let (mut player, names) = (reviewed.player.clone(), player::shown_names(&reviewed.page.text));
    // As in terminal.css.
    let height = if player.view() == View::Replication { 310.0 } else { SIZE_MIN.height };
    let pictures = FORMATS.into_iter().filter_map(|format| player.picture(Size::new(format.size.width, height)));
    let flaws = |picture: Rc<Picture>| {
        let flaws = picture::check::flaws(&picture, &names).into_iter();
        flaws.map(move |flaw| format!("above its command, {} px wide: {flaw}", picture.size.width))
    };
    pictures.flat_map(flaws).collect()
}

/// The lesson as the published site loads it.
fn prepared(opening: &Opening) -> Prepared {
    let text = shipped(&format!("lessons/{}.toml", opening.lesson.slug));
    let prepared = Prepared::json(&text, &opening.scenarios).and_then(|json| Prepared::from_json(&json));
    let prepared = prepared.expect("the lesson can be prepared");
    assert_eq!(prepared.lesson.acts, opening.lesson.acts);
    assert_eq!(prepared.lesson.predictions, opening.lesson.predictions);
    assert_eq!(prepared.scenarios, Vec::from_iter(opening.scenarios.clone()));
    prepared
}

fn assert_text_needs_no_parser(prepared: &Prepared, page: &Page) {
    let classes: Vec<(&str, String)> = page.tones.keys().map(|name| (name.as_str(), "tone".to_owned())).collect();
    let parsed = caption_html(&page.text, &|name| page.tones.get(name).map(|_| "tone".to_owned()));
    let filled = prepared.html.get(&page.template.markdown).map(|html| page.template.fill(html, &classes));
    assert_eq!(filled.map(|html| html.replace("&quot;", "\"")), Some(parsed.replace("&quot;", "\"")));
}

fn steps_are_legible(opening: &Opening, index: &Index) {
    let mut flaws = player::course_flaws(&opening.lesson, index);
    let count: usize = opening.lesson.acts.iter().map(|act| act.steps.len()).sum();
    let [first, others @ ..] = FORMATS.map(|format| format.size);
    let steps = review(opening, first, &others).expect("the lesson opens");
    assert_eq!(steps.len(), count, "every step is reached by buttons");
    let prepared = prepared(opening);
    let mut view = None;
    for step in steps {
        assert_text_needs_no_parser(&prepared, &step.page);
        if let Some(picture) = step.frames.last() {
            crate::move_ids::check(picture);
        }
        let id = step.page.step.clone().unwrap_or_default();
        flaws.extend(command_flaws(opening, &step).iter().map(|flaw| format!("{id}: {flaw}")));
        flaws.extend(step.flaws.iter().map(|flaw| format!("{id}: {flaw}")));
        // A step in another view plays only after the picture has turned into that.
        let turns = view.replace(step.player.view()).is_some_and(|before| before != step.player.view());
        let longest = if turns { 9_250_000 } else { 8_000_000 };
        if step.frames.is_empty() || !(step.micros == 0 || (1_000_000..=longest).contains(&step.micros)) {
            flaws.push(format!("{id}: {} frames in {} us", step.frames.len(), step.micros));
        }
    }
    assert!(flaws.is_empty(), "{}:\n{}", opening.lesson.slug, flaws.join("\n"));
    assert!(opening.lesson.acts.iter().flat_map(|act| &act.steps).all(|step| step.heading.is_some()));
    assert!(!opening.lesson.takeaway.is_empty());
}

fn chapter(number: usize) {
    let index = Index::from_json(&shipped("lessons/index.json")).expect("the index is valid");
    assert_eq!(index.groups.len(), 9, "every chapter has a test");
    let count = std::env::var("LESSONS_PER_CHAPTER").map_or(usize::MAX, |count| count.parse().expect("a number"));
    for entry in index.groups[number - 1].lessons.iter().take(count).filter(|it| it.has_file() && !is_skipped(&it.slug))
    {
        let opening = opening(&entry.slug);
        let acts = opening.lesson.acts.iter();
        let mut views = acts.flat_map(|act| act.steps.iter().map(|step| step.view.as_ref().or(act.view.as_ref())));
        if views.any(|view| view.is_none_or(|id| is_chosen(id))) {
            steps_are_legible(&opening, &index);
            crate::detours::check(&opening);
            crate::revisits::check(&opening);
        }
    }
}

macro_rules! chapters {
    ($($name:ident $number:literal)*) => {$(
        #[test]
        fn $name() {
            chapter($number);
        }
    )*};
}

chapters! { topics 1 keys 2 brokers 3 groups 4 assignment 5 transactions 6 buffers 7 replication 8 operations 9 }
