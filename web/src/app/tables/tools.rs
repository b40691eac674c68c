//! The table of [`super::Part::Tools`].

use std::rc::Rc;

use course::{Panel, Settings};
use player::Interpreter;
use views::View;
use yew::{AttrValue, Html, html};

use super::Task;
use crate::api::exports::{API, Api};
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
use crate::element::content::{Mount, Mounted};
use crate::element::model::Model;
use crate::element::{practice_widget, view};

/// The ways into everything that a lesson does not need.
pub struct Tools {
    /// Installs every view and the console.
    pub(super) install: fn(),
    /// The functions of the JavaScript API.
    pub api: &'static Api,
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
    /// The panels below a widget, for a generation of its model.
    pub widget_panels: fn(&Model, u32) -> Html,
    /// A widget with a question or a challenge.
    pub practice_widget: fn(Mount) -> Task<Mounted>,
}

pub(super) static TOOLS: Tools = Tools {
    install,
    api: &API,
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
    widget_panels: view::panels,
    practice_widget: |mount| Box::pin(practice_widget::open(mount)),
};

fn install() {
    for view in View::ALL {
        view.code().into_iter().for_each(|code| view.install(code));
    }
    Interpreter::CODE.install();
}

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
