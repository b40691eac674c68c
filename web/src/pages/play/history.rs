//! The History tab: the commands of this run, and the branches that were set aside.

use std::rc::Rc;

use engine::event::EventKind;
use engine::timeline::{BranchInfo, TimedCommand};
use ui::session::{Rate, Session, use_selector};
use yew::{Callback, Html, Properties, component, html};

/// Commands that are listed. Older ones are in the event log.
const COMMANDS_MAX: usize = 40;

#[derive(Clone, PartialEq, Properties)]
pub struct HistoryProps {
    pub session: Session,
    /// Goes back to a branch.
    pub on_branch: Callback<u64>,
}

/// Two lists, the newest entries first.
#[component]
pub fn History(HistoryProps { session, on_branch }: &HistoryProps) -> Html {
    let (commands, branches) = use_selector(session, Rate::Table, |session| {
        session.read(|player| {
            let newest = player.timeline(0).commands().iter().rev().take(COMMANDS_MAX);
            (newest.cloned().collect::<Vec<_>>(), player.timeline(0).branches())
        })
    });
    let command = |timed: &TimedCommand| {
        let words = EventKind::CommandApplied { number: 0, command: Rc::clone(&timed.command) }.description();
        let (session, time) = (session.clone(), timed.moment.time);
        let onclick = move |_| session.queue(move |player| player.seek(time));
        html! { <li><button type="button" title="Go to this moment" {onclick}><time>{ time.to_string() }</time>{ words }</button></li> }
    };
    let branch = |&BranchInfo { id, forked, end, command_count }: &BranchInfo| {
        let words =
            format!("Reopen the branch that ran to {} with {}", end.time, units::count(command_count, "more command"));
        html! { <li><button type="button" onclick={on_branch.reform(move |_| id)}><time>{ units::clock(forked.time.0, 3) }</time>{ words }</button></li> }
    };
    html! {
        <div class="panel play-history">
            <section>
                <h2>{ "Your commands" }</h2>
                if commands.is_empty() { <p class="hint">{ "None yet." }</p> } else { <ol>{ for commands.iter().map(command) }</ol> }
            </section>
            <section>
                <h2>{ "Branches" }</h2>
                if branches.is_empty() {
                    <p class="hint">{ "If you act in the past, the old future is kept here." }</p>
                } else {
                    <ul>{ for branches.iter().rev().map(branch) }</ul>
                    <p class="hint">{ "A link or a reload keeps only the current branch." }</p>
                }
            </section>
        </div>
    }
}
