//! Renders a tool's output line by line.

use yew::{Html, Properties, component, html};

/// A tool's stdout or stderr.
#[derive(PartialEq, Properties)]
pub struct PrintedProps {
    pub text: String,
    /// Whether this is stderr.
    #[prop_or_default]
    pub is_error: bool,
}

/// Re-renders only when the text changes.
#[component]
pub fn Printed(props: &PrintedProps) -> Html {
    html! { <pre class={props.is_error.then_some("stderr")}>{ printed_lines(&props.text) }</pre> }
}

/// What a tool printed; selecting and copying give the text as it is. A long line breaks with a hanging indent, except
/// in a table, which goes from a heading in capitals to the next empty line.
fn printed_lines(text: &str) -> Html {
    let mut is_in_table = false;
    let line = |(index, line): (usize, &str)| {
        let is_heading = line.contains("  ") && !line.bytes().any(|letter| letter.is_ascii_lowercase());
        is_in_table = !line.trim().is_empty() && (is_in_table || is_heading);
        let class = if is_in_table { "printed-row" } else { "printed-line" };
        html! { <span key={index} {class}>{ format!("{line}\n") }</span> }
    };
    text.lines().enumerate().map(line).collect()
}
