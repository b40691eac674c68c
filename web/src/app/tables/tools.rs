//! The table of [`crate::parts::Part::Tools`].

use std::rc::Rc;

use course::{Panel, Settings};
use yew::{AttrValue, Html, html};

use crate::app::assign::AssignPage;
use crate::app::docs::DocsPage;
use crate::app::drawer::{SessionPanel, SessionPanelProps};
use crate::app::dropped;
use crate::app::embed::EmbedPage;
use crate::app::figure::FigureProps;
use crate::app::keys::KeysPage;
use crate::app::model::ModelPage;
use crate::app::open::OpenPage;
use crate::app::panels::lesson_panel::lesson_panel;
use crate::app::play::PlayPage;
use crate::app::practice::{PracticeList, PracticePage};
use crate::app::router::{Location, Route};
use crate::app::session::Session;
use crate::app::size::SizePage;
use crate::app::stage::cluster::ClusterFrame;

/// The ways into everything that a lesson does not need.
pub struct Tools {
    /// The playground, a lab, or another page that the simulator does not have.
    pub page: fn(&Location) -> Html,
    /// The playground at a share link.
    pub shared_playground: fn(AttrValue) -> Html,
    /// The cluster view.
    pub cluster: fn(&FigureProps) -> Html,
    /// The cluster view as an SVG document.
    pub cluster_svg: fn(&Session, picture::Theme) -> String,
    /// The content of a drawer.
    pub session_panel: fn(SessionPanelProps) -> Html,
    /// A panel that a lesson opens.
    pub lesson_panel: fn(Panel, &Session, &Settings) -> Option<Html>,
}

pub(crate) static TOOLS: Tools = Tools {
    page,
    shared_playground: |link| html! { <PlayPage link={Some(link)} /> },
    cluster: |props| {
        html! {
            <ClusterFrame session={props.session.clone()} point_at={Rc::clone(&props.point_at)} strip={props.strip}
                label={props.label.clone()} />
        }
    },
    cluster_svg: crate::app::stage::picture::cluster,
    session_panel: |props| html! { <SessionPanel key={props.tab.name()} ..props.clone() /> },
    lesson_panel,
};

fn page(location: &Location) -> Html {
    match &location.route {
        Route::Play => html! { <PlayPage /> },
        Route::Practice(id) if id.is_empty() => html! { <PracticeList /> },
        Route::Practice(id) => html! { <PracticePage key={id.clone()} id={id.clone()} /> },
        Route::Keys => html! { <KeysPage /> },
        Route::Assign => html! { <AssignPage /> },
        Route::Size => html! { <SizePage /> },
        Route::Embed => html! { <EmbedPage /> },
        Route::Docs(page) => {
            html! { <DocsPage page={page.clone()} section={location.option("section").map(str::to_owned)} /> }
        }
        Route::Open => {
            html! { <OpenPage key={location.to_string()} file={location.option("file").and(dropped::file())} /> }
        }
        Route::Model => html! { <ModelPage /> },
        _ => Html::default(),
    }
}
