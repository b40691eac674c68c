//! What the address asks the playground to open.

use routes::{Location, Route};
use views::View;

/// What to open.
#[derive(Clone, Debug, PartialEq)]
pub enum Wanted {
    /// A share link.
    Link(String),
    /// An example or a lesson's scenario, by its name, and a view other than its own.
    Scenario(String, Option<View>),
    /// The figure text in this address.
    Figure(Location),
    /// The last state, or else the default example.
    Nothing,
}

impl Wanted {
    /// From the link of a `#/s/` address, or else from the options of `#/play`.
    pub fn of(link: Option<&str>, location: &Location) -> Wanted {
        match (link.or_else(|| location.option("link")), location.option("scenario")) {
            (Some(link), _) => Wanted::Link(link.to_owned()),
            (None, Some(name)) => Wanted::Scenario(name.to_owned(), location.option("view").and_then(View::from_id)),
            (None, None) if location.option("figure").is_some() => Wanted::Figure(location.clone()),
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
        assert!(matches!(wanted(None, "#/play?figure=keys&v=1"), Wanted::Figure(_)));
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
