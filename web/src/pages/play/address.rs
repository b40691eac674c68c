//! What the address asks the playground to open.

use engine::InputError;
use playground::Opening;
use playground::examples::{EXAMPLES, Example};
use ui::loading::opening;
use ui::router::{AddressBar, Location, Route};
use views::View;

use super::handle::Playground;
use super::last_run::LastRun;

/// What to open.
#[derive(Clone, Debug, PartialEq)]
pub enum Wanted {
    /// A share link.
    Link(String),
    /// An example or a lesson's scenario, by its name, and a view other than its own.
    Scenario(String, Option<View>),
    /// The last state, or else the default example.
    Nothing,
}

impl Wanted {
    /// From the link of a `#/s/` address, or else from the options of `#/play`.
    pub fn of(link: Option<&str>, location: &Location) -> Wanted {
        match (link.or_else(|| location.option("link")), location.option("scenario")) {
            (Some(link), _) => Wanted::Link(link.to_owned()),
            (None, Some(name)) => Wanted::Scenario(name.to_owned(), location.option("view").and_then(View::from_id)),
            (None, None) => Wanted::Nothing,
        }
    }

    /// The link or scenario that an address names, if it does.
    pub fn named_by(location: &Location) -> Option<Wanted> {
        match &location.route {
            Route::Shared(link) => Some(Wanted::Link(link.clone())),
            Route::Play => Some(Wanted::of(None, location)).filter(|wanted| *wanted != Wanted::Nothing),
            _ => None,
        }
    }

    /// Takes it out of the address, if it is still there, so that a reload opens the stored run.
    pub fn remove_from_address(&self) {
        let mut location = Location::current();
        if Wanted::named_by(&location).as_ref() == Some(self) {
            location.route = Route::Play;
            location.query.retain(|(name, _)| !matches!(name.as_str(), "link" | "scenario" | "view"));
            location.replace();
        }
    }

    /// Fetches what it needs and starts opening it.
    pub async fn open(&self, playground: &Playground) -> Result<(), InputError> {
        match self {
            Wanted::Link(link) => {
                // A link does not say which layers its author saw, so it shows all.
                let details = picture::Action::Show(views::DETAILS.to_owned(), "on".to_owned());
                playground.session().apply(|player| player.perform(&details))?;
                open_link(playground, link).await
            }
            Wanted::Scenario(name, view) => {
                let opening = match Example::find(name) {
                    Some(example) => Opening::of_example(example),
                    None => Opening::of_file(name, opening::scenario(name).await?.scenario),
                };
                playground.open(Opening { view: view.or(opening.view), ..opening })
            }
            Wanted::Nothing => {
                let mut opening = Opening::of_example(&EXAMPLES[0]);
                if let Some(link) = LastRun::find() {
                    playground.resume(&link);
                    let Err(error) = open_link(playground, &link).await else { return Ok(()) };
                    opening.notices.push(format!("Your last state could not be opened. {error}"));
                }
                playground.open(opening)
            }
        }
    }
}

async fn open_link(playground: &Playground, link: &str) -> Result<(), InputError> {
    let shared = course::link::decode(link)?;
    let opened = opening::named_in(&shared).await?;
    // A lesson's link names its scenario through the lesson.
    let scenario = if shared.lesson.is_some() { opened.named } else { shared.scenario.clone() };
    playground.open_link(course::Shared { scenario, ..shared }, &opened.scenario)
}

#[cfg(test)]
mod tests {
    use super::{Location, View, Wanted};

    #[test]
    fn the_address_says_what_is_opened() {
        let wanted = |link, hash| Wanted::of(link, &Location::parse(hash));
        assert_eq!(wanted(None, "#/play"), Wanted::Nothing);
        assert_eq!(wanted(None, "#/play?link=abc"), Wanted::Link("abc".into()));
        assert_eq!(wanted(None, "#/play?scenario=a&view=keys"), Wanted::Scenario("a".into(), Some(View::Keys)));
        assert_eq!(wanted(Some("xyz"), "#/s/xyz"), Wanted::Link("xyz".into()));
    }

    #[test]
    fn the_options_of_other_pages_name_nothing() {
        let named = |hash| Wanted::named_by(&Location::parse(hash));
        assert_eq!(named("#/s/xyz"), Some(Wanted::Link("xyz".into())));
        assert_eq!(named("#/play?mode=failures"), None);
        assert_eq!(named("#/embed?scenario=a"), None);
    }
}
