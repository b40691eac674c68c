//! The table of [`ui::loading::parts::Part::Tools`].

use ui::drawer::SessionPanel;
use ui::dropped;
use ui::loading::parts::{Part, lazy};
use ui::router::{Location, Route, VISIT};
use ui::tables::DrawerPanel;
use yew::{AttrValue, Html, html};

use crate::pages::assign::AssignorBench;
use crate::pages::docs::DocsPage;
use crate::pages::embed::EmbedPage;
use crate::pages::lesson::sharing::{LessonDialog, LessonDialogProps};
use crate::pages::model::ModelPage;
use crate::pages::open::OpenPage;
use crate::pages::play::PlayPage;
use crate::pages::practice::{PracticeList, PracticePage};

/// Entry points to everything that a lesson does not need.
pub struct Tools {
    /// The playground, or another page that the simulator does not have.
    pub page: fn(&Location) -> Html,
    /// The playground at a share link.
    pub shared_playground: fn(AttrValue) -> Html,
    /// The Share dialog of a lesson.
    pub share_lesson: fn(LessonDialogProps) -> Html,
    /// The assignment lab as a lesson's panel.
    pub assignor_bench: fn() -> Html,
}

pub(crate) static TOOLS: Tools = Tools {
    page,
    share_lesson: |props| html! { <LessonDialog ..props /> },
    shared_playground: |link| html! { <PlayPage link={Some(link)} /> },
    assignor_bench: || html! { <AssignorBench /> },
};

pub(crate) const DRAWER_PANEL: DrawerPanel = |props| html! { <SessionPanel key={props.tab.name()} ..props.clone() /> };

fn page(location: &Location) -> Html {
    match &location.route {
        Route::Play => html! { <PlayPage /> },
        Route::Practice(id) if id.is_empty() => html! { <PracticeList /> },
        Route::Practice(id) => html! { <PracticePage key={VISIT.get()} id={id.clone()} /> },
        Route::Check(_) => lazy(Part::Failures, || super::check_page()()),
        Route::Logs => lazy(Part::Logs, || super::logs_page()()),
        Route::Embed if embedding::draft::opens_editor(location) => {
            html! { <PlayPage key={VISIT.get()} is_editor=true /> }
        }
        Route::Embed => html! { <EmbedPage key={VISIT.get()} /> },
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
