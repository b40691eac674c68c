//! Compared runs below each other, each with its title and its own outcome line.

use std::rc::Rc;

use picture::{Area, Control, Item, Part, Picture, Size, Tone, text};
use viewkit::{Input, font_size, header, side_by_side, switches, titles};

use super::application::Application;
use super::layout::ACROSS_MIN;
use super::model::Model;

const HEADER: f32 = 50.0;

/// `None` for a single run, and where the runs do not fit or one of them has no application.
pub fn stacked(input: &Input<'_>) -> Option<Picture> {
    let (count, whole) = (input.runs.len(), input.size.area());
    if count == 1 || whole.width < ACROSS_MIN.width || whole.height / (count as f32) < HEADER + ACROSS_MIN.height {
        return None;
    }
    let all: Vec<Vec<Application>> = input.runs.iter().map(Application::all).collect();
    let shown: Vec<&Application> =
        all.iter().map(|it| Application::focused(it, input.subject)).collect::<Option<_>>()?;
    let titles = titles::of(input, shown[0].group.as_deref().unwrap_or_default());
    let mut picture = Picture::new(input.size);
    let controls = super::chooser(&all[0], shown[0]).into_iter().chain(header::details(input, super::LAYERS));
    let row = Area::new(20.0, 12.0, whole.width - 40.0, 30.0);
    let used = switches::place(&mut picture, &controls.collect::<Vec<_>>(), None, row, 420.0);
    for (side, (application, title)) in shown.into_iter().zip(titles).enumerate() {
        let (head, area) = whole.row(side, count, 0.0).split_top(HEADER, 0.0);
        let input = Input { runs: &input.runs[side..=side], size: Size::new(area.width, area.height), ..*input };
        let (mut part, outcome) = super::body(&input, &Model::new(&input, application));
        let outcome = outcome.audited(input.run());
        let (name, line) = Area::new(20.0, 6.0 - HEADER, row.width - used, HEADER - 6.0).split_top(18.0, 0.0);
        let detail = line.split_left(outcome.item("outcome", line, None).bounds().width, 0.0).1;
        part.items.insert(
            0,
            Rc::new(outcome.item("outcome", line, (detail.width >= 300.0).then_some(detail.inset(4.0, 0.0)))),
        );
        header::add_facts(&mut part, &outcome);
        let words =
            text(name.at(0.0, 0.5).offset(0.0, area.y), &title.name).size(font_size::LARGE).bold().fit(name.width);
        let rule = (side > 0).then(|| Part::line([head.at(0.002, 0.0), head.at(0.998, 0.0)], Tone::Line, 1.0));
        picture.add(Item::new(format!("run:{side}")).with(words).with_all(rule).label(&title.name));
        insert(&mut picture, part, area.y, side, &title.name);
    }
    Some(picture)
}

/// The runs side by side or one at a time. A text needs the facts of all of them, whichever is drawn.
pub fn unstacked(input: &Input<'_>) -> Picture {
    let mut picture = side_by_side::draw(input, &super::single, |_| 400.0, viewkit::SIZE_MIN.height);
    for side in 1..input.runs.len() {
        let facts = super::single(&Input { runs: &input.runs[side..=side], cue: None, ..*input }).facts;
        facts.into_iter().for_each(|(name, value)| picture.fact(of_run(side, name), value));
    }
    picture
}

fn of_run(side: usize, name: String) -> String {
    if side == 0 { name } else { format!("run{}.{name}", side + 1) }
}

fn insert(whole: &mut Picture, part: Picture, top: f32, side: usize, title: &str) {
    let own = |id: String| of_run(side, id);
    for item in part.items {
        let item = Rc::unwrap_or_clone(item).moved(0.0, top);
        let parent = item.parent.map(own).or_else(|| item.label.as_ref().map(|_| format!("run:{side}")));
        let menu = if side == 0 { item.menu } else { Vec::new() };
        whole.add(Item { id: own(item.id), parent, menu, ..item });
    }
    // A command reaches every run and is written for the first, so each run repeats the first one's buttons.
    for control in part.controls {
        let first = whole.controls.iter().find(|it| it.id == control.id && it.text() == control.text());
        let is_command = side > 0 && control.id.starts_with("consumer:");
        let Some(kind) = (if is_command { first } else { Some(&control) }).map(|it| it.kind.clone()) else { continue };
        whole.controls.push(Control { id: own(control.id), kind, ..control }.moved(0.0, top));
    }
    part.facts.into_iter().for_each(|(name, value)| whole.fact(own(name), value));
    whole.summary = format!("{} {title}: {}", whole.summary, part.summary).trim_start().to_owned();
    if part.legend.len() > whole.legend.len() {
        whole.legend = part.legend;
    }
}
