//! What the key lab understood of its input: the first rows, the notes, the totals and the skipped lines.

use keylab::{Column, Layout, ParseOptions, Parsed, SkippedLines};
use web_sys::HtmlElement;
use yew::{Callback, Html, NodeRef, Properties, classes, component, html};

use super::grouped;
use super::lab::{Lab, Shared};

/// The list of skipped lines starts open if it has at most this many.
const OPEN_LINES_MAX: u32 = 20;

#[derive(Clone, PartialEq, Properties)]
pub struct InputReportProps {
    /// Receives the choice of columns.
    pub lab: Lab,
    /// The last input that was read.
    pub parsed: Shared<Parsed>,
}

#[component]
pub fn InputReport(props: &InputReportProps) -> Html {
    let parsed = &props.parsed;
    let facts = [
        ("Distinct keys", parsed.keys.len() as u64),
        ("Records", parsed.keys.weight_total()),
        ("Records without a key", parsed.keyless_records),
        ("Lines with a key", parsed.rows.into()),
        ("Repeated keys", parsed.repeated_rows().into()),
        ("Blank lines", parsed.blank_lines.into()),
    ];
    let shown =
        facts.into_iter().filter(|(_, number)| *number > 0).chain([("Skipped lines", parsed.skipped.count().into())]);
    html! {
        <>
            if !parsed.notes.is_empty() {
                <ul class="keys-notes" aria-label="Notes on the input">
                    { for parsed.notes.iter().map(|note| html! { <li>{ note }</li> }) }
                </ul>
            }
            if !parsed.layout.preview.is_empty() { { preview(&props.lab, &parsed.layout) } }
            <dl class="keys-facts">
                { for shown.map(|(name, number)| html! { <div key={name}><dt>{ name }</dt><dd>{ grouped(number) }</dd></div> }) }
            </dl>
            if parsed.skipped.count() > 0 { { skipped_lines(&parsed.skipped) } }
        </>
    }
}

fn preview(lab: &Lab, layout: &Layout) -> Html {
    let role = |column| (column == layout.key_column || Some(column) == layout.count_column).then_some("used");
    html! {
        <div class="table-frame keys-preview" tabindex="0" role="region" aria-label="Preview of the first rows">
            <table class="table">
                <thead><tr>
                    <th scope="col" class="number">{ "Line" }</th>
                    { for layout.columns.iter().enumerate().map(|(column, name)| html! {
                        <th scope="col" class={classes!(role(column))}>
                            if layout.columns.len() > 1 { { column_buttons(lab, layout, column) } }
                            { if layout.columns.len() > 1 || layout.header { name.as_str() } else { "Key" } }
                        </th>
                    }) }
                </tr></thead>
                <tbody>
                    { for layout.preview.iter().map(|row| html! {
                        <tr>
                            <td class="number">{ row.line }</td>
                            { for row.cells.iter().enumerate().map(|(column, cell)| html! {
                                <td class={classes!("mono", "excerpt", role(column))}>{ cell }</td>
                            }) }
                        </tr>
                    }) }
                </tbody>
            </table>
        </div>
    }
}

fn column_buttons(lab: &Lab, layout: &Layout, column: usize) -> Html {
    let (name, chosen) = (&layout.columns[column], Column::Number(column + 1));
    let (is_key, is_count) = (column == layout.key_column, Some(column) == layout.count_column);
    let on_click = |change: fn(&mut ParseOptions, Column)| {
        let (lab, chosen) = (lab.clone(), chosen.clone());
        Callback::from(move |_| lab.set_parse(|parse| change(parse, chosen.clone())))
    };
    let use_as_key = on_click(|parse, column| {
        if parse.count_column.as_ref() == Some(&column) {
            parse.count_column = Some(Column::Auto);
        }
        parse.key_column = column;
    });
    let use_as_count = on_click(|parse, column| {
        if parse.key_column == column {
            parse.key_column = Column::Auto;
        }
        parse.count_column = Some(column);
    });
    let toggle_count = if is_count { on_click(|parse, _| parse.count_column = None) } else { use_as_count };
    html! {
        <span class="keys-roles">
            <button aria-pressed={is_key.to_string()} aria-label={format!("Use {name} as the key")} onclick={use_as_key}>{ "Key" }</button>
            <button aria-pressed={is_count.to_string()} aria-label={format!("Use {name} as the count")} onclick={toggle_count}>{ "Count" }</button>
        </span>
    }
}

fn skipped_lines(skipped: &SkippedLines) -> Html {
    let unlisted = skipped.count() as usize - skipped.listed().len();
    html! {
        <details class="keys-skipped" open={skipped.count() <= OPEN_LINES_MAX}>
            <summary>{ units::count(skipped.count(), "skipped line") }</summary>
            <div class="table-frame" tabindex="0" role="region" aria-label="Skipped lines">
                <table class="table">
                    <thead><tr><th scope="col" class="number">{ "Line" }</th><th scope="col">{ "Text" }</th><th scope="col">{ "Reason" }</th></tr></thead>
                    <tbody>
                        { for skipped.listed().iter().map(|line| html! {
                            <tr>
                                <td class="number">{ line.line }</td>
                                <td class="mono excerpt">{ &line.excerpt }</td>
                                <td class="reason">{ line.reason.to_string() }</td>
                            </tr>
                        }) }
                    </tbody>
                </table>
            </div>
            if unlisted > 0 {
                <p>{ format!("{} more are not listed.", grouped(unlisted as u64)) }</p>
            }
        </details>
    }
}

/// A line beside the input that points to the report, which is below the first screen. A plain list needs none.
pub fn input_summary(parsed: &Parsed, report: &NodeRef) -> Html {
    let Parsed { layout, notes, skipped, .. } = parsed;
    let mut parts = Vec::new();
    if layout.columns.len() > 1 {
        parts.push(format!("Key: {}.", layout.columns[layout.key_column]));
        parts.extend(layout.count_column.map(|column| format!("Count: {}.", layout.columns[column])));
    }
    let warnings = [(notes.len() as u64, "note"), (skipped.count().into(), "skipped line")];
    let warnings: Vec<String> = warnings.iter().filter(|it| it.0 > 0).map(|it| units::count(it.0, it.1)).collect();
    if parts.is_empty() && warnings.is_empty() {
        return Html::default();
    }
    let report = report.clone();
    let onclick = Callback::from(move |_| {
        if let Some(report) = report.cast::<HtmlElement>() {
            report.scroll_into_view();
            // Focus fails only for an element that is no longer on the page.
            let _ = report.focus();
        }
    });
    html! {
        <p class="keys-summary">
            { parts.join(" ") }{ " " }
            if !warnings.is_empty() { <b>{ warnings.join(", ") }{ ". " }</b> }
            <button class="link" {onclick}>{ "See how it was read" }</button>
        </p>
    }
}
