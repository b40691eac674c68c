//! What a session's figure shows, as one SVG document.

use picture::{Size, Theme};
use player::Player;
use scene::comparison::Comparison;
use scene::svg::MARGIN;
use views::View;
use wasm_bindgen::JsCast;
use web_sys::{DomRect, Element};

use super::frame::moving;
use super::titles::titles;
use super::view::{StageViewProps, still_layer};
use crate::loading::parts::Part;
use crate::ui::session::Session;
use crate::ui::tables;
use crate::ui::theme;

/// The size of a figure that has not been painted yet.
const UNPAINTED: Size = Size::new(1_012.0, 480.0);

/// The frame on screen. The cluster view is whole, also where its frame scrolls.
pub fn svg(session: &Session, theme: Theme) -> String {
    match session.picture().or_else(|| session.apply(|player| player.picture(UNPAINTED))) {
        Some(picture) => picture::svg(&picture, theme),
        None if session.read(Player::view) == View::Cluster && Part::Tools.is_loaded() => {
            (tables::panels().cluster_svg)(session, theme)
        }
        // The view is still loading, so there is nothing to save.
        None => String::new(),
    }
}

/// Each run at its width on screen, next to or below the one before as on screen.
pub fn cluster(session: &Session, theme: Theme) -> String {
    let theme = &if theme == Theme::Dark { scene::Theme::dark() } else { scene::Theme::light() };
    let sides = session.read(Player::sides);
    let titles = if sides > 1 { titles(session) } else { Default::default() };
    let elsewhere = (sides == 2).then(|| Comparison::of(&session.snapshot(0), &session.snapshot(1)).elsewhere().into());
    let boxes = boxes_on_screen();
    let is_row = matches!(&boxes[..], [first, second, ..] if second.left() >= first.right());
    let (mut runs, mut width, mut height) = (String::new(), 0.0_f32, 0.0_f32);
    for (side, on_screen) in boxes.iter().enumerate().take(sides) {
        let (title, elsewhere) = (titles.get(side).cloned(), elsewhere.clone());
        let props = yew::props!(StageViewProps { session: session.clone(), side, title, elsewhere });
        let (stage, still) = still_layer(&props, (on_screen.width() as f32).max(scene::LayoutOptions::WIDTH_MIN));
        let moving = moving(session, side, &stage, theme::reduced_motion());
        let (x, y) = if is_row { (width, 0.0) } else { (0.0, height) };
        runs += &format!("<g transform=\"translate({x} {y})\">{}</g>", scene::svg(&[&still, &moving], theme));
        width = width.max(x + still.width.max(moving.width) + 2.0 * MARGIN);
        height = height.max(y + still.height.max(moving.height) + 2.0 * MARGIN);
    }
    let paper = theme.look(scene::Role::Paper.into()).fill.map_or_else(|| "none".to_owned(), |color| color.css());
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\">\
         <rect width=\"{width}\" height=\"{height}\" fill=\"{paper}\"/>{runs}</svg>"
    )
}

/// The pages that can save a picture have one figure.
fn boxes_on_screen() -> Vec<DomRect> {
    let frames = web_sys::window().and_then(|window| window.document()?.query_selector_all(".scene-frame").ok());
    let frames = frames.iter().flat_map(|frames| (0..frames.length()).filter_map(|index| frames.item(index)));
    frames.map(|frame| frame.unchecked_into::<Element>().get_bounding_client_rect()).collect()
}
