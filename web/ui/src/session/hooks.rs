//! Hooks that render a component again when its session changes.

use yew::{hook, use_effect_with, use_force_update, use_mut_ref, use_state_eq};

use super::{Rate, Session};
use crate::statistics;

/// Renders the component after every change, at most at this rate. Returns the revision.
#[hook]
pub fn use_session(session: &Session, rate: Rate) -> u64 {
    let heard = use_state_eq(|| session.revision());
    use_effect_with((session.clone(), rate, heard.setter()), move |(session, rate, heard)| {
        let heard = heard.clone();
        heard.set(session.revision());
        let subscription = session.listen(*rate, move |revision| heard.set(revision));
        move || drop(subscription)
    });
    statistics::rendered();
    *heard
}

/// The current value of `select`. Renders the component only when that changes, at most at this rate.
/// `source` is a session, or state that changes together with one.
#[hook]
pub fn use_selector<S, T>(source: &S, rate: Rate, select: fn(&S) -> T) -> T
where
    S: AsRef<Session> + Clone + PartialEq + 'static,
    T: Clone + PartialEq + 'static,
{
    let value = select(source);
    let rendered = use_mut_ref(|| None);
    rendered.replace(Some(value.clone()));
    let update = use_force_update();
    use_effect_with(source.clone(), move |source| {
        let (session, source) = (source.as_ref(), source.clone());
        let check = move || {
            if *rendered.borrow() != Some(select(&source)) {
                update.force_update();
            }
        };
        // The session may have changed between the render and this effect.
        check();
        let subscription = session.listen(rate, move |_| check());
        move || drop(subscription)
    });
    statistics::rendered();
    value
}
