//! A figure without a simulation, with the menu that saves it.

use picture::Theme;
use yew::{AttrValue, Callback, Html, Properties, component, html, use_callback, use_memo};

use super::OnAction;
use super::picture_figure::{LeadIn, PictureFigure, PictureFigureProps};
use super::surface::Surface;
use crate::figure::export::{Attributes, ExportMenu};
use crate::tables;

/// Properties of [`SavableFigure`]. The first five are those of [`PictureFigure`].
#[derive(Clone, PartialEq, Properties)]
pub struct SavableFigureProps {
    /// Draws the picture for a size.
    pub draw: Callback<picture::Size, picture::Picture>,
    /// Draws the pictures that lead to it.
    #[prop_or_default]
    pub lead_in: Option<LeadIn>,
    /// Carries out every action.
    pub on_action: OnAction,
    /// The id of the selected item.
    #[prop_or_default]
    pub selected: Option<AttrValue>,
    /// What a screen reader calls the figure.
    pub label: AttrValue,
    /// The name of a saved file, without its extension.
    pub name: AttrValue,
    /// Returns the attributes of a widget that shows the same.
    #[prop_or_default]
    pub embed: Option<Callback<(), Attributes>>,
}

/// The menu lies at the right end of the bar above the figure.
#[component]
pub fn SavableFigure(props: &SavableFigureProps) -> Html {
    let SavableFigureProps { draw, lead_in, on_action, selected, label, name, embed } = props.clone();
    let surface = Surface::clone(&use_memo((), |()| Surface::default()));
    // The frame on screen may be halfway to the picture that the user has chosen.
    let svg = use_callback((surface.clone(), draw.clone()), |theme: Theme, (surface, draw)| {
        (tables::saving().svg)(&draw.emit(surface.picture().size), theme)
    });
    let figure =
        PictureFigureProps { draw, lead_in, on_action, selected, highlight: None, label, surface: Some(surface) };
    html! {
        <>
            <div class="export-above"><ExportMenu {name} {svg} {embed} /></div>
            <PictureFigure ..figure />
        </>
    }
}
