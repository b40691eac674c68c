//! The script editor, with its list of problems and its cheat sheet. The text area lies on top of a syntax-highlighted
//! copy of the text.

use course::{Diagnostic, Severity};
use embedding::draft::{CHEAT_SHEET, editing};
use ui::session::{Rate, use_selector};
use web_sys::{HtmlElement, HtmlTextAreaElement};
use yew::{
    Callback, Html, InputEvent, NodeRef, Properties, TargetCast, classes, component, html, use_effect_with,
    use_force_update, use_memo, use_node_ref,
};

use super::ScriptProps;
use crate::pages::play::handle::Playground;

/// The size limit for syntax highlighting. Highlighting longer text would slow down typing.
const COLORED_BYTES_MAX: usize = 100_000;

fn text_of(playground: &Playground) -> String {
    playground.read(|bench, _| bench.script().text.clone())
}

#[component]
pub fn Source(ScriptProps { playground, check, .. }: &ScriptProps) -> Html {
    let (text, (found, written)) = use_selector(playground, Rate::Table, |it| {
        (text_of(it), it.read(|bench, _| (bench.problems().to_vec(), bench.written_line())))
    });
    let found = check.as_ref().map_or(found, |check| check.problems.clone());
    let (area, scroller, update) = (use_node_ref(), use_node_ref(), use_force_update());
    // Set the text directly instead of through Yew, so that a delayed render cannot undo what the user typed.
    let shown = (playground.clone(), area.clone(), scroller.clone());
    use_effect_with((text.clone(), shown), move |(_, (playground, area, scroller))| {
        if area.cast().is_some_and(|area| show(&area, &text_of(playground))) {
            written.and_then(|line| reveal(scroller, line));
        }
    });
    let typed = playground.clone();
    let oninput = move |event: InputEvent| {
        typed.type_text(event.target_unchecked_into::<HtmlTextAreaElement>().value());
        update.force_update();
    };
    let (visited, scrolled) = (area.clone(), scroller.clone());
    let onvisit = Callback::from(move |(line, column)| {
        let Some(area) = visited.cast::<HtmlTextAreaElement>() else { return };
        let at = editing::caret_at(&area.value(), line, column);
        // Focusing and selecting cannot fail for a text area.
        let _ = area.set_selection_range(at, at).and_then(|()| area.focus());
        reveal(&scrolled, line);
    });
    let has_error = found.iter().any(|problem| problem.severity == Severity::Error);
    html! {
        <div class="script-source">
            <div class="script-scroll" ref={scroller}><div class="script-text">
                <div class="script-lines" aria-hidden="true">
                    if text.len() > COLORED_BYTES_MAX {
                        <div>{ text }{ " " }</div>
                    } else {
                        <Lines playground={playground.clone()} {text} problems={found.clone()} {written} is_editable={check.is_none()} />
                    }
                </div>
                <textarea ref={area} {oninput} aria-label="Figure text" aria-describedby="script-problems" aria-invalid={has_error.to_string()}
                    spellcheck="false" autocapitalize="off" autocomplete="off" autocorrect="off" />
            </div></div>
            <p class="script-checking" hidden={!check.as_ref().is_some_and(|check| check.is_running)}>{ "Checking…" }</p>
            { problems(&found, &onvisit) }
        </div>
    }
}

/// Replaces the text area's content and puts the caret after the change. Returns false if nothing changed.
fn show(area: &HtmlTextAreaElement, text: &str) -> bool {
    let before = area.value();
    if before != text {
        area.set_value(text);
        let at = editing::caret_after(&before, text);
        // Set the caret only if the text area has the focus. In Safari, setting the caret also moves the focus.
        if area.matches(":focus") == Ok(true) {
            let _ = area.set_selection_range(at, at);
        }
    }
    before != text
}

/// Scrolls to a line that is out of view. Unlike `scrollIntoView`, it never scrolls the page.
fn reveal(scroller: &NodeRef, line: usize) -> Option<()> {
    let scroller = scroller.cast::<HtmlElement>()?;
    let row = scroller.query_selector(&format!(".script-lines > :nth-child({line})")).ok()??;
    let (row, room) = (row.get_bounding_client_rect(), scroller.get_bounding_client_rect());
    (row.top() < room.top() || row.bottom() > room.bottom())
        .then(|| scroller.scroll_by_with_x_and_y(0.0, row.top() - room.top() - room.height() / 3.0))
}

#[derive(PartialEq, Properties)]
struct LinesProps {
    playground: Playground,
    text: String,
    problems: Vec<Diagnostic>,
    written: Option<usize>,
    /// Whether the live simulation is shown. If so, the editor marks the current time in the script.
    is_editable: bool,
}

#[component]
fn Lines(LinesProps { playground, text, problems, written, is_editable }: &LinesProps) -> Html {
    let now = use_selector(playground, Rate::Table, |it| it.read(|_, player| player.now().0));
    let times = use_memo(text.clone(), |text| editing::line_times(text));
    let last_past = times.iter().position(|time| *time > now).unwrap_or_else(|| text.trim_end().split('\n').count());
    let first = text.split('\n').position(|line| line.trim_start().starts_with(char::is_alphabetic));
    let row = |(index, line): (usize, &str)| {
        let problems = Vec::from_iter(problems.iter().filter(|problem| problem.line == Some(index + 1)).cloned());
        let class = classes!(
            (*written == Some(index + 1)).then_some("written"),
            (*is_editable && times[index] > now).then_some("later")
        );
        // Without keys, Yew matches old and new rows starting from the last row. Adding a line would then redraw all
        // rows.
        html! {
            <div key={index} {class} data-problem={problems.first().map(severity)}>
                <Colored line={line.to_owned()} names_view={first == Some(index)} problems={problems.clone()} />
                if *is_editable && index + 1 == last_past { <span class="script-now"><span>{ format!("Now, {}", units::clock(now, 1)) }</span></span> }
            </div>
        }
    };
    text.split('\n').enumerate().map(row).collect()
}

#[derive(PartialEq, Properties)]
struct ColoredProps {
    line: String,
    #[prop_or_default]
    names_view: bool,
    #[prop_or_default]
    problems: Vec<Diagnostic>,
}

/// Highlights one line. It is a separate component, so that only changed lines are rendered again.
#[component]
fn Colored(ColoredProps { line, names_view, problems }: &ColoredProps) -> Html {
    let mut column = 1;
    let piece = |(kind, text): (&'static str, &str)| {
        let columns = column..column + text.chars().count();
        column = columns.end;
        let is_marked = problems.iter().filter_map(|problem| problem.column).any(|column| columns.contains(&column));
        html! { <span data-kind={kind} class={classes!(is_marked.then_some("script-mark"))}>{ text }</span> }
    };
    figure::highlight(line, *names_view).into_iter().map(piece).collect()
}

fn severity(problem: &Diagnostic) -> &'static str {
    if problem.severity == Severity::Error { "error" } else { "warning" }
}

/// Renders each problem as a button, which passes its line and column to `onvisit`.
fn problems(problems: &[Diagnostic], onvisit: &Callback<(usize, usize)>) -> Html {
    let row = |problem: &Diagnostic| {
        let line = problem.line.unwrap_or(1);
        let column = problem.column.unwrap_or(1);
        html! {
            <button type="button" data-problem={severity(problem)} onclick={onvisit.reform(move |_| (line, column))}>
                <b>{ format!("Line {line}, column {column}: ") }</b>
                { format!("{} {}", problem.message, problem.hint.as_deref().unwrap_or_default()) }
            </button>
        }
    };
    html! { <div id="script-problems" class="script-problems" aria-live="polite">{ for problems.iter().map(row) }</div> }
}

pub fn cheat_sheet() -> Html {
    let row =
        |(text, meaning): (&str, &str)| html! { <><dt><Colored line={text.to_owned()} /></dt><dd>{ meaning }</dd></> };
    html! {
        <section class="script-help" aria-label="Cheat sheet">
            <dl>{ for CHEAT_SHEET.map(row) }</dl>
            <a href="#/docs/figures">{ "Full reference" }</a>
        </section>
    }
}
