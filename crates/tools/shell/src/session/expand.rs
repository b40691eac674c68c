//! Expands words: braces, parameters, command and arithmetic substitution, field splitting and file name patterns.

mod braces;
mod parameter;

use super::arithmetic;
use super::coroutine::Boxed;
use super::interpreter::{Interpreter, flow};
use super::streams::Streams;
use crate::files::absolute;
use crate::interrupt::Interrupt;
use crate::limits::{WORDS_MAX, check, check_text};
use crate::patterns;
use crate::syntax::{Piece, Script, Word};

/// The arguments that words stand for.
pub(super) async fn fields(
    shell: &mut Interpreter<'_>,
    words: &[Word],
    streams: &Streams,
) -> Result<Vec<String>, Interrupt> {
    let mut fields = Fields { separators: shell.scope().separators(), ..Fields::default() };
    for word in words {
        for choices in braces::combinations(word)? {
            let mut choices = choices.into_iter();
            for part in &word.0 {
                shell.budget.work(size_of::<String>())?;
                match &part.piece {
                    Piece::Text(text) => fields.push(text, part.is_quoted),
                    Piece::Braces(_) => fields.push(&choices.next().unwrap_or_default(), false),
                    piece => {
                        for (index, item) in items(shell, piece, streams).await?.iter().enumerate() {
                            if index > 0 {
                                fields.end();
                            }
                            if part.is_quoted { fields.push(item, true) } else { fields.split(item) }
                        }
                    }
                }
                check_text(fields.bytes)?;
            }
            fields.end();
            check(fields.done.len(), WORDS_MAX, "words in one command")?;
        }
    }
    shell.budget.work(fields.bytes)?;
    let mut expanded = Vec::new();
    for Field { text, is_pattern } in fields.done {
        let files = if is_pattern { matching_files(shell, &text)? } else { Vec::new() };
        if files.is_empty() {
            expanded.push(text)
        } else {
            expanded.extend(files)
        }
        check(expanded.len(), WORDS_MAX, "words in one command")?;
    }
    Ok(expanded)
}

/// A word as one text, as on the right side of an assignment.
pub(super) fn text<'a>(
    shell: &'a mut Interpreter<'_>,
    word: &'a Word,
    streams: &'a Streams,
) -> Boxed<'a, Result<String, Interrupt>> {
    Box::pin(joined(shell, word, streams, None))
}

/// A word as a regular expression. Quoted parts match themselves, and `translate` converts the others.
pub(super) fn pattern<'a>(
    shell: &'a mut Interpreter<'_>,
    word: &'a Word,
    streams: &'a Streams,
    translate: fn(&str) -> String,
) -> Boxed<'a, Result<String, Interrupt>> {
    Box::pin(joined(shell, word, streams, Some(translate)))
}

async fn joined(
    shell: &mut Interpreter<'_>,
    word: &Word,
    streams: &Streams,
    translate: Option<fn(&str) -> String>,
) -> Result<String, Interrupt> {
    let mut text = String::new();
    for part in &word.0 {
        let piece = items(shell, &part.piece, streams).await?.join(" ");
        text.push_str(&match translate {
            Some(_) if part.is_quoted => regex_lite::escape(&piece),
            Some(translate) => translate(&piece),
            None => piece,
        });
        check_text(text.len())?;
    }
    Ok(text)
}

/// What a piece stands for. Only `$@` and arrays have more or fewer items than one.
async fn items(shell: &mut Interpreter<'_>, piece: &Piece, streams: &Streams) -> Result<Vec<String>, Interrupt> {
    let items = match piece {
        Piece::Text(text) => vec![text.clone()],
        Piece::Braces(inside) => vec![format!("{{{inside}}}")],
        Piece::Parameter(found) => shell.nested(async |shell| parameter::expand(shell, found, streams).await).await?,
        Piece::Arithmetic(word) => {
            vec![shell.nested(async |shell| arithmetic::evaluate(shell, word, streams).await).await?.to_string()]
        }
        Piece::Output(script) => vec![output(shell, script, streams).await?.trim_end_matches('\n').to_string()],
        Piece::OutputFile(script) => {
            let content = output(shell, script, streams).await?;
            let name = format!("/dev/fd/{}", 63 + shell.temporary_files.len());
            shell.state.files.write(&name, &content).map_err(Interrupt::Fatal)?;
            shell.temporary_files.push(name.clone());
            vec![name]
        }
    };
    shell.budget.work(items.iter().map(|item| item.len() + size_of::<String>()).sum())?;
    Ok(items)
}

async fn output(shell: &mut Interpreter<'_>, script: &Script, streams: &Streams) -> Result<String, Interrupt> {
    let (status, output) = shell
        .capture(streams, async |shell, streams| {
            shell.scope_mut().options.errexit = false;
            flow::script(shell, script, streams).await
        })
        .await?;
    shell.substitution_status = status;
    Ok(output)
}

/// The files whose names match the last part of a path.
fn matching_files(shell: &mut Interpreter<'_>, path: &str) -> Result<Vec<String>, Interrupt> {
    let (directory, pattern) = path.split_at(path.rfind('/').map_or(0, |slash| slash + 1));
    let mut names = shell.state.files.below(&absolute(&shell.scope().directory, directory));
    shell.budget.work(shell.state.files.names().map(|name| name.len() + size_of::<String>()).sum())?;
    names.retain(|name| !name.contains('/') && (!name.starts_with('.') || pattern.starts_with('.')));
    if names.is_empty() {
        return Ok(names);
    }
    // Like bash, keep a word that is not a valid pattern.
    let Ok(pattern) = patterns::compile(&format!("^{}$", patterns::glob(pattern))) else { return Ok(Vec::new()) };
    Ok(names.iter().filter(|name| pattern.is_match(name)).map(|name| format!("{directory}{name}")).collect())
}

#[derive(Default)]
struct Field {
    text: String,
    /// It has an unquoted `*` or `?`.
    is_pattern: bool,
}

/// Fields while they are built.
#[derive(Default)]
struct Fields {
    separators: String,
    done: Vec<Field>,
    open: Option<Field>,
    bytes: usize,
}

impl Fields {
    fn push(&mut self, text: &str, is_quoted: bool) {
        if text.is_empty() && !is_quoted {
            return;
        }
        let field = self.open.get_or_insert_default();
        field.text.push_str(text);
        field.is_pattern |= !is_quoted && text.contains(['*', '?']);
        self.bytes += text.len();
    }

    /// Adds the result of an unquoted expansion, in which separators end a field.
    fn split(&mut self, text: &str) {
        let separators = self.separators.clone();
        for (index, piece) in text.split(|letter| separators.contains(letter)).enumerate() {
            if index > 0 {
                self.end();
            }
            self.push(piece, false);
        }
    }

    fn end(&mut self) {
        self.done.extend(self.open.take());
    }
}
