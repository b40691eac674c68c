//! Topics as `kafka-topics.sh --describe` prints them. The text comes unchanged from `console`.

use yew::{Html, Properties, component, html};

use super::printed::Printed;
use crate::session::{Rate, Session, use_session};

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct DescribeProps {
    pub session: Session,
    /// The side of a comparison.
    #[prop_or_default]
    pub side: usize,
}

/// One block for each topic.
#[component]
pub fn Describe(props: &DescribeProps) -> Html {
    let DescribeProps { session, side } = props;
    use_session(session, Rate::Table);
    let snapshot = session.snapshot(*side);
    let block = |topic: &engine::snapshot::TopicSnapshot| {
        html! {
            <div key={topic.name.to_string()}>
                <p class="prompt"><u>{ "$" }</u>{ format!(" kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic {}", topic.name) }</p>
                <Printed text={kafka_tools::describe_topic(topic)} />
            </div>
        }
    };
    html! {
        <div class="panel terminal" role="group" aria-label="Output of kafka-topics.sh --describe" tabindex="0">
            if snapshot.topics.is_empty() { <p class="empty">{ "There are no topics yet." }</p> }
            { for snapshot.topics.iter().filter(|topic| !topic.is_internal).map(block) }
            { for snapshot.topics.iter().filter(|topic| topic.is_internal).map(internal) }
        </div>
    }
}

/// Internal topics have 50 partitions each, so only their names are listed.
fn internal(topic: &engine::snapshot::TopicSnapshot) -> Html {
    html! { <p key={topic.name.to_string()} class="empty">{ format!("The internal topic {} has {} partitions. To list them, describe it in the terminal.", topic.name, topic.partitions.len()) }</p> }
}
