//! The table of [`ui::loading::parts::Part::LessonPage`].

use ui::loading::parts::{Part, lazy};
use ui::router::{Location, Route, VISIT};
use yew::{Html, html};

use crate::pages::glossary::GlossaryPage;
use crate::pages::lesson::{self, Place};
use crate::pages::shared::SharedPage;

/// The site's pages that need the simulator but no tools.
pub struct LessonPage {
    /// A lesson, a share link or the glossary.
    pub page: fn(&Location) -> Html,
}

pub(crate) static LESSON_PAGE: LessonPage = LessonPage { page };

fn page(location: &Location) -> Html {
    match &location.route {
        Route::Learn(slug) => {
            html! { <lesson::LessonPage key={VISIT.get()} slug={slug.clone()} place={Place::of(location)} /> }
        }
        Route::Glossary(term) => html! { <GlossaryPage term={term.clone()} /> },
        Route::Shared(link) => {
            let link = link.clone();
            lazy(Part::Parsers, move || html! { <SharedPage key={VISIT.get()} link={link.clone()} /> })
        }
        _ => Html::default(),
    }
}
