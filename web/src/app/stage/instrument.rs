//! The playground's figure: controls, view tabs, the picture and the time bar. The cluster view gets its full height.

use std::rc::Rc;

use player::Player;
use views::View;
use yew::{AttrValue, Html, Properties, component, html, use_node_ref};

use super::cluster::Cluster;
use crate::app::figure::observe::{use_seen, use_width};
use crate::app::figure::{BarParts, Figure, Legend, TimeBar, ViewTabs};
use crate::app::session::{Rate, Session, use_selector};

/// Below this width the view tabs become a drop-down list.
const TABS_WIDTH_MIN: u32 = 820;

/// What is shown.
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct InstrumentProps {
    /// The session.
    pub session: Session,
    /// What each side is called, such as "written by Java".
    #[prop_or_default]
    pub titles: Rc<[AttrValue]>,
    /// The row of controls above the picture.
    #[prop_or_default]
    pub controls: Html,
    /// Parts of the time bar.
    #[prop_or(BarParts::ALL)]
    pub bar: BarParts,
    /// Whether a narrow stage has its controls below the picture.
    #[prop_or_default]
    pub controls_below: bool,
    /// Whether the hash strip is shown.
    #[prop_or(true)]
    pub strip: bool,
    /// Whether the time keys work on the whole page.
    #[prop_or_default]
    pub page_keys: bool,
    /// Ids to point at.
    #[prop_or_default]
    pub point_at: Rc<[String]>,
    /// What a screen reader calls the picture.
    #[prop_or(AttrValue::Static("Stage"))]
    pub label: AttrValue,
    /// Panels below the time bar.
    #[prop_or_default]
    pub children: Html,
}

/// The framed stage.
#[component]
pub fn Instrument(props: &InstrumentProps) -> Html {
    let InstrumentProps { session, label, .. } = props;
    let view = use_selector(session, Rate::Frame, |session| session.read(Player::view));
    let node = use_node_ref();
    use_seen(session, &node);
    let compact = *use_width(&node) < TABS_WIDTH_MIN;
    html! {
        <section class={if props.controls_below { "instrument controls-below" } else { "instrument" }} aria-label={label.clone()} ref={node}>
            <div class="controls">{ props.controls.clone() }</div>
            <div class="figure-bar"><ViewTabs session={session.clone()} {compact} /><Legend session={session.clone()} /></div>
            if view == View::Cluster {
                <Cluster session={session.clone()} titles={Rc::clone(&props.titles)} point_at={Rc::clone(&props.point_at)} strip={props.strip} label={label.clone()} />
            } else {
                <Figure session={session.clone()} label={label.clone()} />
            }
            <TimeBar session={session.clone()} parts={props.bar} page_keys={props.page_keys} />
            { props.children.clone() }
        </section>
    }
}
