//! Checks a figure before it is shared, as `logarium bundle` does.

use course::Severity;
use embedding::draft::checking::{self, Response};
use yew::{Callback, hook, use_effect_with, use_state_eq};

use super::Embedded;
use crate::pages::play::Checker;

/// Returns the figure's first error, with its line in the author's text. The result is `None` while the check runs.
#[hook]
pub fn use_verdict(embedded: &Embedded) -> Option<Result<(), String>> {
    let figure = if let Embedded::Figure(text) = embedded { Some(text.clone()) } else { None };
    let unchecked = figure.filter(|text| checking::of_example(text).is_none());
    let latest = use_state_eq(|| None::<(String, Result<(), String>)>);
    let setter = latest.setter();
    use_effect_with(unchecked.clone(), move |text| {
        let mut checker = Checker::default();
        if let Some(text) = text {
            let checked = text.clone();
            let on_response = Callback::from(move |response| {
                let Response::Problems(problems) = response else { return };
                let error = problems.into_iter().find(|problem| problem.severity == Severity::Error);
                setter.set(Some((checked.clone(), error.map_or(Ok(()), |error| Err(error.to_string())))));
            });
            checker.check(text, on_response);
        }
        move || drop(checker)
    });
    match (embedded, unchecked) {
        (Embedded::Invalid(error), _) => Some(Err(error.to_string())),
        (_, Some(text)) => (*latest).clone().filter(|(checked, _)| *checked == text).map(|(_, verdict)| verdict),
        (_, None) => Some(Ok(())),
    }
}
