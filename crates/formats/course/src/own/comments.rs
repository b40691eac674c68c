//! Removes the comments from a lesson or scenario file, with the lexers that read the file.

use serde_json::Value;
use toml::de::DeTable;
use toml_parser::lexer::TokenKind;

use crate::scenario_file::clean;
use crate::{lenient, read};

/// Returns a valid file's TOML or JSON without comments. `of_figure` does the same for a scenario that is figure text.
///
/// All other text stays as it is, because a SCORM package recognizes a learner's results by the lesson's words.
pub fn without_comments(text: &str, of_figure: fn(&str) -> String) -> String {
    let text = clean(text);
    let figure = figure_without_comments(&text, of_figure);
    if let Some(json) = lenient::json_without_comments(&text).filter(|json| json.trim_start().starts_with('{')) {
        return figure.and_then(|figure| json_with_scenario(&json, figure)).unwrap_or(json);
    }
    let toml = toml_without_comments(&text);
    figure.and_then(|figure| toml_with_scenario(&toml, figure)).unwrap_or(toml)
}

/// Returns the lesson's figure text, if it has any and that contains a comment.
fn figure_without_comments(text: &str, of_figure: fn(&str) -> String) -> Option<Value> {
    let tree = read::any_tree(text).ok()?;
    let written = tree.get("scenario")?.as_str()?;
    let kept = of_figure(written);
    let is_unchanged = kept.split_whitespace().eq(written.split_whitespace());

    // Without the line break, a figure of one word would be the name of a shipped scenario.
    (!is_unchanged).then(|| Value::String(kept + "\n"))
}

fn toml_without_comments(text: &str) -> String {
    let tokens = toml_parser::Source::new(text).lex().filter(|token| token.kind() != TokenKind::Comment);
    tokens.map(|token| &text[token.span().start()..token.span().end()]).collect()
}

fn toml_with_scenario(text: &str, scenario: Value) -> Option<String> {
    let span = DeTable::parse(text).ok()?.get_ref().get("scenario")?.span();
    Some([&text[..span.start], &quoted(&scenario), &text[span.end..]].concat())
}

fn json_with_scenario(text: &str, scenario: Value) -> Option<String> {
    let mut tree = read::any_tree(text).ok()?;
    *tree.get_mut("scenario")? = scenario;
    Some(quoted(&tree))
}

/// Writes JSON that cannot end an HTML `<script>` element. A string in this form is also valid TOML.
fn quoted(value: &Value) -> String {
    value.to_string().replace('<', "\\u003c").replace('\u{7f}', "\\u007f")
}
