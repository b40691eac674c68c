//! Reads the lines that direct the picture: `view`, `hide`, `show`, `spotlight` and `chart`.

use super::Reader;
use crate::direction;
use crate::names::{is_one_of, suggest};
use crate::story::{DirectionLine, Effect};
use crate::syntax::Picked;
use crate::verbs;
use crate::vocabulary::{PANELS, VIEW_LINE, VIEWS};

impl Reader<'_> {
    /// Whether a line directs the picture. Its keywords are not reserved, so `hide send orders` is an action.
    pub(super) fn is_direction(&self, terms: &[Picked<'_>]) -> bool {
        let Some(keyword) = direction::keyword(terms[0].word()) else { return false };
        let Some(second) = terms.get(1) else { return true };
        let is_action = verbs::is_verb(second.word()) && !VIEWS.iter().any(|it| is_one_of(second.word(), it.spellings));

        // Until something is hidden or another view is drawn, `show` with layers and panels is the figure's option.
        let is_option = |name: &String| is_one_of(name, self.story.view.layers) || is_one_of(name, PANELS);
        let is_option =
            keyword == "show" && self.story.directions.is_empty() && second.value.items.iter().all(is_option);
        !is_action && !is_option
    }

    pub(super) fn direction(&mut self, terms: &[Picked<'_>]) {
        let place = terms[0].term.place;
        let keyword = direction::keyword(terms[0].word()).unwrap_or_default();
        let usage = match keyword {
            "view" => "view cluster focus=orders",
            "chart" => "chart group/billing/lag",
            _ => &format!("{keyword} A,orders-0"),
        };
        let Some(second) = terms.get(1).filter(|second| second.term.name.is_empty()) else {
            return self.error(place, format!("\"{keyword}\" needs a name."), format!("Write it like this: {usage}"));
        };
        if let Some(varied) = terms.iter().find(|it| it.term.is_versus) {
            let message = "All sides of a comparison are drawn in the same way.";
            return self.error(varied.term.place, message, "Keep one value.");
        }
        let names = second.value.clone();
        let effect = match (keyword, terms.get(2)) {
            ("view", _) => self.view(*second, &terms[2..]),
            (_, Some(extra)) => {
                let message = format!("\"{}\" is not expected here.", extra.value.text);
                return self.error(extra.term.place, message, format!("Separate the names with commas: {usage}"));
            }
            ("hide", _) => Some(Effect::Hide(names)),
            ("show", _) => Some(Effect::Show(names)),
            ("chart", _) => Some(Effect::Chart(names)),
            _ => Some(Effect::Spotlight(names)),
        };
        self.story.directions.extend(effect.map(|effect| DirectionLine { place, effect }));
    }

    fn view(&mut self, name: Picked<'_>, rest: &[Picked<'_>]) -> Option<Effect> {
        let place = name.term.place;
        let Some(view) = VIEWS.iter().find(|view| is_one_of(name.word(), view.spellings)) else {
            let known = Vec::from_iter(VIEWS.iter().map(|view| view.spellings));
            self.error(place, format!("\"{}\" is not a view.", name.value.text), suggest(&name.value.text, &known));
            return None;
        };
        if name.term.values.len() > 1 {
            self.error(place, "A view cannot be a switch.", "Keep one view, and draw the other in the next step.");
        }
        let options = self.options(rest, &[VIEW_LINE], "a \"view\" line");
        Some(Effect::View(view, options))
    }
}
