//! The owner of every partition as a table, with a column for each assignor. The picture may show only counts.

use assignlab::{Assignor, Step, TopicPartition};
use yew::{Html, html};

use super::lab::View;

/// The section. Partitions are listed by number if the picture groups them that way.
pub fn table(view: &View) -> Html {
    let (step, shown) = (view.settings.history.step(), &view.settings.shown);
    let mut partitions: Vec<TopicPartition> = step.plan.partitions().collect();
    if view.settings.has_links {
        partitions.sort_unstable_by_key(|own| (own.partition, own.topic));
    }
    let row = |own: TopicPartition| {
        let label = step.plan.label(own);
        html! { <tr key={label.clone()}><th scope="row">{ label }</th>{ for shown.iter().map(|assignor| cell(step, *assignor, own)) }</tr> }
    };
    html! {
        <section class="lab-card assign-table" aria-labelledby="assign-table-title">
            <h2 id="assign-table-title">{ "Who owns each partition" }</h2>
            <div class="table-frame" tabindex="0" role="region" aria-label="Owners by partition and assignor">
                <table class="table">
                    <thead><tr>
                        <th scope="col">{ "Partition" }</th>
                        { for shown.iter().map(|assignor| html! { <th key={assignor.id()} scope="col">{ assignor.title() }</th> }) }
                    </tr></thead>
                    <tbody>{ for partitions.into_iter().map(row) }</tbody>
                </table>
            </div>
        </section>
    }
}

fn cell(step: &Step, assignor: Assignor, own: TopicPartition) -> Html {
    let outcome = step.outcome(assignor);
    let owners: Vec<&str> = outcome.owners(own).map(|member| &*step.plan.members[member].id).collect();
    html! {
        <td key={assignor.id()}>
            if owners.is_empty() { <small>{ "Not assigned" }</small> } else { <b>{ owners.join(", ") }</b> }
            if let Some(moved) = outcome.move_of(own) { <small>{ format!(" (was {})", moved.from.join(", ")) }</small> }
        </td>
    }
}
