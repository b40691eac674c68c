//! The screen of a terminal tab: its commands and what they printed.

use player::ConsoleEntry;
use web_sys::Element;
use yew::{Callback, Event, Html, Properties, TargetCast, component, html, use_effect_with, use_mut_ref, use_node_ref};

use super::printed::Printed;

const EXAMPLE: &str = "kafka-topics.sh --bootstrap-server localhost:9092 --list";
/// Bytes of a command's own text that are shown. Laying out a large paste would block the page.
const COMMAND_BYTES_MAX: usize = 10_000;
/// The screen follows new output while it is scrolled to within this many pixels of its end.
const FOLLOW_PX: i32 = 24;

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct TranscriptProps {
    /// Oldest first.
    pub entries: Vec<ConsoleEntry>,
    /// Records keep arriving, which a screen reader should not read out.
    pub is_streaming: bool,
}

/// Shows the newest lines, unless the user has scrolled up since the last command.
#[component]
pub fn Transcript(props: &TranscriptProps) -> Html {
    let screen = use_node_ref();
    // The entry during which the user scrolled up.
    let held = use_mut_ref(|| None::<u64>);
    let last = props.entries.last();
    let number = last.map(|entry| entry.number);
    let onscroll = {
        let held = held.clone();
        Callback::from(move |event: Event| {
            let screen: Element = event.target_unchecked_into();
            let is_at_end = screen.scroll_height() - screen.scroll_top() - screen.client_height() <= FOLLOW_PX;
            held.replace(number.filter(|_| !is_at_end));
        })
    };
    {
        let screen = screen.clone();
        use_effect_with(last.cloned(), move |_| {
            if let Some(screen) = screen.cast::<Element>().filter(|_| *held.borrow() != number) {
                screen.set_scroll_top(screen.scroll_height());
            }
        });
    }
    html! {
        <div class="terminal-screen" tabindex="0" role="log" aria-label="What was printed" aria-live={props.is_streaming.then_some("off")} ref={screen} {onscroll}>
            if props.entries.is_empty() { <p class="empty">{ format!("Type or paste commands, such as {EXAMPLE}. Type help for more.") }</p> }
            <>{ for props.entries.iter().map(|entry| html! { <Entry key={entry.number} entry={entry.clone()} /> }) }</>
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct EntryProps {
    entry: ConsoleEntry,
}

#[component]
fn Entry(EntryProps { entry }: &EntryProps) -> Html {
    let text = entry.line.strip_prefix("$ ").unwrap_or(&entry.line);
    let (shown, rest) = text.split_at(text.floor_char_boundary(COMMAND_BYTES_MAX));
    html! {
        <div>
            <p class="prompt">
                <time>{ units::clock(entry.time.0, 3) }</time><u>{ " $ " }</u>{ shown }
                if !rest.is_empty() { { format!("… ({} more characters)", rest.chars().count()) } }
            </p>
            { for entry.output.iter().map(|(is_error, text)| html! { <Printed is_error={*is_error} text={text.clone()} /> }) }
        </div>
    }
}
