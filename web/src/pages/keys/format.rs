//! The controls that overrule how the key lab reads its input.

use std::rc::Rc;

use keylab::{Column, Format, Header, KeyEncoding, Layout, ParseOptions, Parsed};
use ui::controls::{Choice, Select};
use web_sys::HtmlInputElement;
use yew::{AttrValue, Callback, Event, Html, TargetCast, html};

use super::lab::Lab;

/// The options for the input's format. Each automatic choice says what it detected.
pub fn format_options(lab: &Lab, parse: &ParseOptions, parsed: Option<&Parsed>) -> Html {
    let layout = parsed.map(|parsed| &parsed.layout);
    let is_chosen = parse.key_column != Column::Auto || !matches!(parse.format, Format::Auto | Format::Lines);
    let has_columns = is_chosen || layout.is_some_and(|layout| layout.columns.len() > 1);
    let select = |change: fn(&mut ParseOptions, &str)| {
        let lab = lab.clone();
        Callback::from(move |value: AttrValue| lab.set_parse(|parse| change(parse, &value)))
    };
    let check = |change: fn(&mut ParseOptions, bool)| {
        let lab = lab.clone();
        Callback::from(move |event: Event| {
            lab.set_parse(|parse| change(parse, event.target_unchecked_into::<HtmlInputElement>().checked()));
        })
    };
    let set_encoding = select(|parse, value| parse.encoding = KeyEncoding::by_name(value).unwrap_or_default());
    let set_format = select(|parse, value| {
        parse.format = Format::by_name(value).unwrap_or_default();
        (parse.key_column, parse.count_column) = (Column::Auto, Some(Column::Auto));
    });
    let set_header = select(|parse, value| parse.header = header_by_name(value));
    let set_key = select(|parse, value| parse.key_column = column_by_value(value).unwrap_or_default());
    let set_count = select(|parse, value| parse.count_column = column_by_value(value));
    html! {
        <div class="lab-row keys-reading">
            <Select legend="Key encoding" choices={encodings()} selected={parse.encoding.name()} onselect={set_encoding} />
            if !layout.is_some_and(|layout| layout.is_workbook) {
                <Select legend="Format" choices={formats(layout)} selected={parse.format.name()} onselect={set_format} />
            }
            if !layout.is_some_and(|layout| layout.has_fixed_columns) {
                <Select legend="First line" choices={headers(layout)} selected={header_name(parse.header)} onselect={set_header} />
            }
            if has_columns {
                <Select legend="Key column" choices={key_columns(parse, layout)}
                    selected={column_value(Some(&parse.key_column))} onselect={set_key} />
                <Select legend="Count column" choices={count_columns(parse, layout)}
                    selected={column_value(parse.count_column.as_ref())} onselect={set_count} />
            } else {
                <label class="check">
                    <input type="checkbox" checked={parse.blank_lines_are_keys} onchange={check(|parse, is_on| parse.blank_lines_are_keys = is_on)} />
                    { "Treat a blank line as an empty key" }
                </label>
            }
            if parse.nulls_are_keys || parsed.is_some_and(|parsed| parsed.keyless_records > 0) {
                <label class="check">
                    <input type="checkbox" checked={parse.nulls_are_keys} onchange={check(|parse, is_on| parse.nulls_are_keys = is_on)} />
                    { "Treat null and empty fields as keys" }
                </label>
            }
        </div>
    }
}

fn encodings() -> Rc<[Choice]> {
    KeyEncoding::ALL.iter().map(|(_, name, words)| Choice::new(*name, *words)).collect()
}

fn formats(layout: Option<&Layout>) -> Rc<[Choice]> {
    let found = layout.map_or(String::new(), |layout| format!(": {}", layout.format.words()));
    let label = |format: Format| match format {
        Format::Auto => format!("Auto{found}"),
        other => other.words().to_owned(),
    };
    Format::ALL.iter().map(|(format, name, _)| Choice::new(*name, label(*format))).collect()
}

fn headers(layout: Option<&Layout>) -> Rc<[Choice]> {
    let found = match layout {
        Some(layout) if layout.header => "Auto: header",
        Some(_) => "Auto: data",
        None => "Auto",
    };
    [Choice::new("auto", found), Choice::new("yes", "Header"), Choice::new("no", "Data")].into()
}

fn header_name(header: Header) -> &'static str {
    match header {
        Header::Auto => "auto",
        Header::Present => "yes",
        Header::Absent => "no",
    }
}

fn header_by_name(name: &str) -> Header {
    match name {
        "yes" => Header::Present,
        "no" => Header::Absent,
        _ => Header::Auto,
    }
}

fn key_columns(parse: &ParseOptions, layout: Option<&Layout>) -> Rc<[Choice]> {
    let found = layout.and_then(|layout| layout.columns.get(layout.key_column));
    let auto = found.map_or("Auto".to_owned(), |name| format!("Auto: {name}"));
    columns(vec![Choice::new("auto", auto)], Some(&parse.key_column), layout)
}

fn count_columns(parse: &ParseOptions, layout: Option<&Layout>) -> Rc<[Choice]> {
    let found = layout.map(|layout| layout.count_column.and_then(|index| layout.columns.get(index)));
    let auto = match found {
        None => "Auto".to_owned(),
        Some(None) => "Auto: none".to_owned(),
        Some(Some(name)) => format!("Auto: {name}"),
    };
    let first = vec![Choice::new("auto", auto), Choice::new("none", "None (one record per line)")];
    columns(first, parse.count_column.as_ref(), layout)
}

/// The columns that exist, and the chosen one even if it does not.
fn columns(mut choices: Vec<Choice>, chosen: Option<&Column>, layout: Option<&Layout>) -> Rc<[Choice]> {
    let names = layout.map_or(&[] as &[String], |layout| &layout.columns);
    choices.extend(names.iter().enumerate().map(|(index, name)| Choice::new((index + 1).to_string(), name.clone())));
    let value = column_value(chosen);
    if !choices.iter().any(|choice| choice.value == value) {
        let label = chosen.map_or_else(String::new, ToString::to_string);
        choices.push(Choice::new(value, label));
    }
    choices.into()
}

fn column_value(column: Option<&Column>) -> AttrValue {
    match column {
        None => "none".into(),
        Some(Column::Auto) => "auto".into(),
        Some(Column::Number(number)) => number.to_string().into(),
        Some(Column::Name(name)) => format!("name:{name}").into(),
    }
}

fn column_by_value(value: &str) -> Option<Column> {
    match value {
        "none" => None,
        "auto" => Some(Column::Auto),
        _ => match value.strip_prefix("name:") {
            Some(name) => Some(Column::Name(name.to_owned())),
            None => value.parse().ok().map(Column::Number),
        },
    }
}
