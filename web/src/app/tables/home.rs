//! The table of [`crate::parts::Part::Home`].

use picture::{Picture, Theme};
use wasm_bindgen::JsValue;
use yew::{AttrValue, Callback, Html};

use crate::app::export::save::{self, Format};
use crate::app::home::course;
use crate::parts::Task;

type Saving = Task<Result<(), JsValue>>;

/// What the home page can do beyond its first screen.
pub struct Home {
    /// The list of lessons. It reports the button that starts or continues the course.
    pub course_list: fn(Callback<Html>) -> Html,
    /// A picture as an SVG document.
    pub svg: fn(&Picture, Theme) -> String,
    /// Saves an SVG document under a name.
    pub save: fn(AttrValue, String, Format) -> Saving,
}

pub(crate) static HOME: Home = Home {
    course_list: course::list,
    svg: picture::svg,
    save: |name, document, format| Box::pin(async move { save::save(&name, &document, format).await }),
};
