//! Distinguishes text lines from actions. An unquoted line such as `goal Send two records.` is treated as an action if
//! it can be parsed as one.

use crate::problem::Reporter;
use crate::scope::Scope;
use crate::syntax::prose::{self, Prose};
use crate::syntax::{self, Statement, choices};
use crate::{read, sketching};

pub fn split(text: &str, scope: &Scope, report: &mut Reporter) -> (Vec<Statement>, Vec<Prose>) {
    let (statements, texts) = syntax::statements(text, &unquoted_text_lines(text, scope), scope.limits(), report);
    if sketching::is_sketch(&statements) {
        return (statements, texts);
    }
    for statement in &statements {
        let first = &statement.terms[0];
        let choice = choice_keyword(statement).filter(|_| choices::is_below_open_question(&texts, first.place.line));
        let Some(usage) = keyword(statement).map(prose::usage).or(choice.map(choices::usage)) else { continue };
        let name = &first.values[0].text;
        if !statements.iter().any(|other| declares(other, name)) {
            let message = format!("This line is read as an action that is performed by \"{name}\".");
            let hint = format!("If it is text, put it in quotes: {usage}");
            report.warn(first.place.problem(message, hint));
        }
    }
    (statements, texts)
}

/// Returns figure text without its comments and Markdown code fences. A `#` that the parser reads as text is kept.
pub fn without_comments(text: &str) -> String {
    let scope = Scope::playground(None);
    let mut kept = String::new();
    let mut keep = |content: &str, comment: &str| {
        let content = content.trim_end();
        if !content.is_empty() || comment.is_empty() {
            kept.extend([content, "\n"]);
        }
    };
    syntax::scan(text, &unquoted_text_lines(text, &scope), scope.limits(), &mut Reporter::default(), &mut keep);
    kept.trim().to_owned()
}

/// Returns the numbers of the lines that are no valid action, and so are text if their keyword takes text.
fn unquoted_text_lines(text: &str, scope: &Scope) -> Vec<usize> {
    let mut trial = Reporter::default();
    let (statements, _) = syntax::statements(text, &[], scope.limits(), &mut trial);
    if sketching::is_sketch(&statements) {
        let texts = statements.iter().filter(|it| keyword(it).is_some() && !sketching::is_arrow(it));
        return texts.map(|it| it.terms[0].place.line).collect();
    }
    if statements.iter().any(|statement| keyword(statement).or(choice_keyword(statement)).is_some()) {
        read::story(&statements, &[], 0, scope, &mut trial);
    }
    trial.errors.iter().filter_map(|error| error.line).collect()
}

fn keyword(statement: &Statement) -> Option<&'static str> {
    first_word(statement).and_then(prose::keyword)
}

fn choice_keyword(statement: &Statement) -> Option<&'static str> {
    first_word(statement).and_then(choices::keyword)
}

/// Returns the first word of a line, unless it is quoted.
fn first_word(statement: &Statement) -> Option<&str> {
    let first = &statement.terms[0];
    let word = if first.name.is_empty() { &first.values[0].text } else { &first.name };
    let is_quoted = first.name.is_empty() && first.values[0].is_quoted;
    (!statement.is_chained && !is_quoted).then_some(word)
}

fn declares(statement: &Statement, name: &String) -> bool {
    let [first, names, ..] = &statement.terms[..] else { return false };
    read::keyword(&first.values[0].text).is_some() && names.values[0].items.contains(name)
}
