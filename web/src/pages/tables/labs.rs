//! The entry point of [`ui::loading::parts::Part::Labs`].

use ui::router::{Location, Route};
use yew::{Html, html};

use crate::pages::assign::AssignPage;
use crate::pages::keys::KeysPage;
use crate::pages::size::SizePage;

/// Renders the lab at this address.
pub(crate) fn page(location: &Location) -> Html {
    match &location.route {
        Route::Keys => html! { <KeysPage /> },
        Route::Assign => html! { <AssignPage /> },
        Route::Size => html! { <SizePage /> },
        _ => Html::default(),
    }
}
