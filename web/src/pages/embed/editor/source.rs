//! The colored copy of the text that lies under the text area, its problems, and the cheat sheet.

use course::Diagnostic;
use embedding::draft::CHEAT_SHEET;
use player::Severity;
use yew::{Callback, Html, classes, html};

/// A text that is longer than any figure is shown without colors.
const COLORED_BYTES_MAX: usize = 40_000;

pub fn lines(text: &str, problems: &[Diagnostic]) -> Html {
    if text.len() > COLORED_BYTES_MAX {
        return html! { <div>{ text }</div> };
    }
    let first = text.split('\n').position(|line| line.trim_start().starts_with(char::is_alphabetic));
    let line = |(index, line)| {
        let own = Vec::from_iter(problems.iter().filter(|problem| problem.line == Some(index + 1)));
        html! { <div data-problem={own.first().map(|problem| severity(problem))}>{ colored(line, first == Some(index), &own) }</div> }
    };
    text.split('\n').enumerate().map(line).collect()
}

fn colored(line: &str, names_view: bool, problems: &[&Diagnostic]) -> Html {
    let mut column = 1;
    let piece = |(kind, text): (&'static str, &str)| {
        let columns = column..column + text.chars().count();
        column = columns.end;
        let is_marked = problems.iter().filter_map(|problem| problem.column).any(|column| columns.contains(&column));
        html! { <span data-kind={kind} class={classes!(is_marked.then_some("maker-mark"))}>{ text }</span> }
    };
    figure::highlight(line, names_view).into_iter().map(piece).collect()
}

fn severity(problem: &Diagnostic) -> &'static str {
    if problem.severity == Severity::Error { "error" } else { "warning" }
}

/// Each problem is a button that reports its line and column.
pub fn problems(problems: &[Diagnostic], onvisit: &Callback<(usize, usize)>) -> Html {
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
    html! { <div id="maker-problems" class="maker-problems" aria-live="polite">{ for problems.iter().map(row) }</div> }
}

/// The position of a line and column in a text area, which counts UTF-16 units.
pub fn caret(text: &str, line: usize, column: usize) -> u32 {
    let above: usize = text.split_inclusive('\n').take(line.saturating_sub(1)).map(|line| line.chars().count()).sum();
    text.chars().take(above + column.saturating_sub(1)).map(|sign| sign.len_utf16() as u32).sum()
}

pub fn cheat_sheet() -> Html {
    let row = |(text, meaning): (&str, &str)| html! { <><dt>{ colored(text, false, &[]) }</dt><dd>{ meaning }</dd></> };
    html! {
        <section class="maker-help">
            <div class="maker-head"><h2>{ "Cheat sheet" }</h2><a href="#/docs/figures">{ "Full reference" }</a></div>
            <dl>{ for CHEAT_SHEET.map(row) }</dl>
        </section>
    }
}
