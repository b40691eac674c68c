//! One side of a stage: the still layer as SVG, the canvas of the moving layer over it, and the same in words.
//!
//! Lays out for the width it gets and never scales. What a selection means is decided by others.

use std::rc::Rc;

use scene::still::DiffKeys;
use scene::{LayoutOptions, Stage, StillOptions};
use wasm_bindgen::JsCast;
use yew::{
    AttrValue, Callback, Html, KeyboardEvent, MouseEvent, NodeRef, Properties, component, hook, html, use_effect_with,
    use_memo, use_node_ref, use_state_eq,
};

use super::frame::MovingLayer;
use super::tree::Tree;
use super::{keyboard, svg};
use crate::ui::figure::observe::use_width;
use crate::ui::figure::sheet;
use crate::ui::session::{Rate, Selection, Session, use_session};
use crate::ui::theme;

/// Which side of what.
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct StageViewProps {
    /// The session.
    pub session: Session,
    /// The side of a comparison, from 0.
    #[prop_or_default]
    pub side: usize,
    /// The heading of this side.
    #[prop_or_default]
    pub title: Option<AttrValue>,
    /// Keys to mark.
    #[prop_or_default]
    pub elsewhere: Option<Rc<DiffKeys>>,
    /// Ids to point at, as a lesson's step does.
    #[prop_or_default]
    pub point_at: Rc<[String]>,
    /// What a screen reader calls the picture.
    #[prop_or(AttrValue::Static("Stage"))]
    pub label: AttrValue,
}

/// One side of a stage.
#[component]
pub fn StageView(props: &StageViewProps) -> Html {
    let StageViewProps { session, side, .. } = props;
    // Laying out hundreds of partitions takes longer than a frame.
    use_session(session, if session.has_many_partitions(*side) { Rate::Table } else { Rate::Frame });
    let frame = use_node_ref();
    let canvas = use_node_ref();
    let layer = use_memo(session.clone(), |_| MovingLayer::default());
    let width = use_width(&frame);
    let focused = use_state_eq(|| None::<AttrValue>);
    let stop = use_state_eq(|| None::<AttrValue>);
    use_moving_layer(session, *side, &layer, &canvas, *width > 0);
    if *width == 0 {
        return html! { <div class="scene-frame" ref={frame} /> };
    }

    let (stage, list) = still_layer(props, (*width as f32).max(LayoutOptions::WIDTH_MIN));
    let nodes = stage.tree(&session.snapshot(*side));
    if layer.set_stage(stage) {
        session.repaint();
    }
    let onfocus = {
        let (focused, stop) = (focused.clone(), stop.clone());
        Callback::from(move |id: Option<AttrValue>| {
            if id.is_some() {
                stop.set(id.clone());
            }
            focused.set(id);
        })
    };
    let onkeydown = {
        let (session, side) = (session.clone(), *side);
        Callback::from(move |event: KeyboardEvent| keyboard::on_tree_key(&session, side, &event))
    };
    html! {
        <div class="scene-frame" ref={frame}>
            <Tree {nodes} label={props.label.clone()} stop={(*stop).clone()} selected={selected(session, *side)} {onfocus} {onkeydown} />
            <svg class="stage scene" width={list.width.to_string()} height={list.height.to_string()} aria-hidden="true"
                onclick={select_callback(session, *side)}>
                { svg::nodes(&list) }
                { svg::frames(&list, props.point_at.iter().map(String::as_str), "point-at") }
                { svg::frames(&list, focused.as_deref(), "focus-ring") }
            </svg>
            <canvas class="scene-motion" aria-hidden="true" ref={canvas} />
        </div>
    }
}

/// What is selected on a side.
fn selected(session: &Session, side: usize) -> Option<AttrValue> {
    session.selection().filter(|selection| selection.side == side).map(|selection| selection.id.to_string().into())
}

/// The layout and the still layer of a side at a width.
pub(super) fn still_layer(props: &StageViewProps, width: f32) -> (Stage, scene::DisplayList) {
    let snapshot = props.session.snapshot(props.side);
    let palette = props.session.palette();
    let mut options = LayoutOptions::new(width);
    options.title = props.title.as_deref().map(Rc::from);
    options.chip_width = palette.widest_chip();
    let selected = selected(&props.session, props.side);
    options.selected = selected.as_deref().map(Rc::from);
    let stage = scene::layout(&snapshot, &options);
    let still = StillOptions { palette: &palette, selected: selected.as_deref(), diff: props.elsewhere.as_deref() };
    let list = scene::still(&stage, &snapshot, &still);
    (stage, list)
}

fn select_callback(session: &Session, side: usize) -> Callback<MouseEvent> {
    let session = session.clone();
    Callback::from(move |event: MouseEvent| {
        let id = event.target().and_then(|target| svg_id(&target));
        session.select(id.map(|id| Selection { side, id: id.into() }));
    })
}

/// The id of the item that a node belongs to.
fn svg_id(target: &web_sys::EventTarget) -> Option<String> {
    let element: &web_sys::Element = target.dyn_ref()?;
    element.closest("[data-id]").ok().flatten()?.get_attribute("data-id")
}

/// Connects the canvas with the session's frames and with changes of the theme.
#[hook]
fn use_moving_layer(session: &Session, side: usize, layer: &Rc<MovingLayer>, canvas: &NodeRef, is_there: bool) {
    let attached = use_state_eq(|| false);
    {
        // The canvas appears with the first known width, and the effect runs after that render.
        let (canvas, layer, attached) = (canvas.clone(), Rc::clone(layer), attached.clone());
        use_effect_with((is_there, session.clone()), move |_| {
            if let Some(canvas) = canvas.cast::<web_sys::HtmlCanvasElement>() {
                sheet::adopt(&canvas, "cluster", scene::theme::stylesheet);
                layer.attach(canvas);
                attached.set(true);
            }
        });
    }
    let layer = Rc::clone(layer);
    use_effect_with((session.clone(), side, *attached), move |(session, side, _)| {
        let side = *side;
        let subscription = {
            let layer = Rc::clone(&layer);
            session.on_frame(move |session| layer.paint(session, side))
        };
        let watch = {
            let (session, layer) = (session.clone(), Rc::clone(&layer));
            theme::Watch::new(move || {
                layer.theme_changed();
                session.repaint();
            })
        };
        move || drop((subscription, watch))
    });
}
