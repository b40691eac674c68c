//! Checks the `lead` of a lesson or a figure, which chooses what the headline says.

use course::suggest;
use explain::Kind;

/// The fact that holds the id of a view's claim.
pub const CLAIM: &str = "outcome.claim";

/// Returns a message and a hint if `lead` is neither a kind of explanation nor one of the view's `claims`.
///
/// Views have no list of their claims, so `claims` are those that were drawn. `when` says where they were looked for.
pub fn problem(lead: &str, claims: &[String], when: &str) -> Option<(String, String)> {
    let kinds = Kind::ALL.iter().map(|kind| kind.id());
    let known: Vec<&str> = claims.iter().map(String::as_str).chain(kinds).collect();
    if known.contains(&lead) {
        return None;
    }
    let message =
        format!("The lead \"{lead}\" is neither a kind of explanation nor a claim that the view makes {when}.");
    let hint = suggest::did_you_mean(lead, &known).unwrap_or_else(|| match claims.last() {
        Some(claim) => format!("Use the view's claim \"{claim}\", or a kind such as \"under-replicated\"."),
        None => "Use a kind such as \"under-replicated\".".to_owned(),
    });
    Some((message, hint))
}
