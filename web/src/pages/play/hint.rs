//! The tour's next step, as a bubble beside its control. Where that has no room, the status line has its text.

use picture::Area;
use playground::hints::bubble::{self, Bubble, Side};
use playground::hints::{self, Hint};
use ui::figure::use_area;
use ui::icons::Icon;
use ui::session::{Rate, use_selector};
use web_sys::HtmlElement;
use yew::{Html, Properties, classes, component, html, use_effect_with, use_node_ref};

use super::focus;
use super::handle::{Playground, PlaygroundProps};

/// The step with its place and the picture's factor.
fn placed_step(playground: &Playground) -> Option<(&'static str, Bubble, f32)> {
    let Hint::Step { text, control } = playground.read(hints::hint)? else { return None };
    let session = playground.session();
    let is_covered = session.selection().is_some() || session.read(|player| player.sides() > 1);
    let picture = session.picture().filter(|_| !is_covered)?;
    Some((text, bubble::place(&picture, control)?, session.factor()))
}

#[component]
pub fn HintBubble(PlaygroundProps { playground }: &PlaygroundProps) -> Html {
    let Some((text, bubble, factor)) = use_selector(playground, Rate::Table, placed_step) else {
        return Html::default();
    };
    html! { <PlacedHint playground={playground.clone()} {text} {bubble} {factor} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct PlacedHintProps {
    playground: Playground,
    text: &'static str,
    bubble: Bubble,
    factor: f32,
}

/// A screen reader gets the text from the status line.
#[component]
fn PlacedHint(PlacedHintProps { playground, text, bubble, factor }: &PlacedHintProps) -> Html {
    let node = use_node_ref();
    let Bubble { area, side, tip } = *bubble;
    use_area(&node, Area { x: area.x * factor, y: area.y * factor, ..area });
    use_effect_with((node.clone(), tip, *factor), |(node, tip, factor)| {
        // Only a computed style is read-only.
        let Some(style) = node.cast::<HtmlElement>().map(|element| element.style()) else { return };
        let _ = style.set_property("--tip", &format!("{tip}px"));
        let _ = style.set_property("scale", &factor.to_string());
    });
    let side = match side {
        Side::Top => "tip-top",
        Side::Bottom => "tip-bottom",
        Side::Left => "tip-left",
        Side::Right => "tip-right",
        Side::Apart => "",
    };
    let playground = playground.clone();
    let onclick = move |_| {
        focus::move_to(focus::PICTURE);
        playground.update(|bench, _| bench.has_left_tour = true);
    };
    html! {
        <div class={classes!("placed", "play-hint", side)} ref={node}>
            <span aria-hidden="true">{ *text }</span>
            <button type="button" aria-label="End the tour" title="End the tour" {onclick}>{ Icon::Close.html() }</button>
        </div>
    }
}
