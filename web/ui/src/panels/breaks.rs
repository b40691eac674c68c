//! What goes wrong because a key has records in two partitions: order, compaction and joins.

use player::comparison::breaks;
use yew::{Html, Properties, component, html};

use crate::session::{Rate, Session, use_session};

/// Sentences that are listed; the rest are counted.
const LISTED_MAX: usize = 24;

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct BreaksProps {
    /// In a comparison, its last run is looked at.
    pub session: Session,
}

/// The list, or nothing while each key has one partition.
#[component]
pub fn Breaks(BreaksProps { session }: &BreaksProps) -> Html {
    use_session(session, Rate::Table);
    let found = breaks(&session.snapshot(session.read(player::Player::sides) - 1));
    html! {
        if !found.is_empty() {
            <div class="breaks">
                <h2>{ "What this breaks" }</h2>
                <ul>{ for found.iter().take(LISTED_MAX).map(|broken| html! { <li>{ broken }</li> }) }</ul>
                if found.len() > LISTED_MAX { <p>{ format!("and {} more", found.len() - LISTED_MAX) }</p> }
            </div>
        }
    }
}
