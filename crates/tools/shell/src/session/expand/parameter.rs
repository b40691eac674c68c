//! Parameter expansion: variables, arrays, special parameters, and operators such as `${name:-default}`.

use super::{pattern, text};
use crate::interrupt::Interrupt;
use crate::limits::check_text;
use crate::patterns;
use crate::session::arithmetic;
use crate::session::interpreter::Interpreter;
use crate::session::streams::Streams;
use crate::syntax::Parameter;

pub(super) async fn expand(
    shell: &mut Interpreter<'_>,
    parameter: &Parameter,
    streams: &Streams,
) -> Result<Vec<String>, Interrupt> {
    let Parameter { name, operator, operand, .. } = parameter;
    let index = match &parameter.index {
        Some(index) => Some(text(shell, index, streams).await?),
        None => None,
    };
    let selector = index.as_deref().unwrap_or(name);
    let is_list = ["@", "*"].contains(&selector);
    let mut items = look_up(shell, name, index.as_deref())?;
    let is_missing = items.is_empty() || (operator.starts_with(':') && items.iter().all(String::is_empty));
    match (operator.trim_start_matches(':'), is_missing) {
        ("-", true) | ("+", false) => items = vec![text(shell, operand, streams).await?],
        ("+", true) => items.clear(),
        ("=", true) => {
            let value = text(shell, operand, streams).await?;
            shell.assign(name, &[value])?;
            items = look_up(shell, name, None)?;
        }
        ("?", true) => {
            let message = Some(text(shell, operand, streams).await?).filter(|message| !message.is_empty());
            return Err(Interrupt::Fatal(format!(
                "{name}: {}",
                message.as_deref().unwrap_or("parameter null or not set")
            )));
        }
        ("-" | "=" | "?", false) => {}
        _ if items.is_empty() && !is_list && shell.scope().options.nounset => {
            return Err(Interrupt::Fatal(format!("{name}: unbound variable")));
        }
        _ if is_list && *operator == ":" => {
            // The arguments count from 1.
            items.splice(..0, index.is_none().then(|| "bash".to_string()));
            let range = slice(shell, parameter, items.len(), streams).await?;
            items = items[range].to_vec();
        }
        _ => {
            for item in &mut items {
                *item = edited(shell, parameter, item, streams).await?;
            }
        }
    }
    if parameter.is_length {
        let length = if is_list { items.len() } else { items.concat().chars().count() };
        return Ok(vec![length.to_string()]);
    }
    let separator: String = shell.scope().separators().chars().take(1).collect();
    Ok(if selector == "@" { items } else { vec![items.join(&separator)] })
}

/// The selected items of a parameter; none if it is unset.
fn look_up(shell: &mut Interpreter<'_>, name: &str, index: Option<&str>) -> Result<Vec<String>, Interrupt> {
    let arguments = shell.scope().arguments.clone();
    let special = match name {
        "@" | "*" => return Ok(arguments.to_vec()),
        "?" => Some(shell.state.status.to_string()),
        "#" => Some(arguments.len().to_string()),
        "$" | "!" => Some("1".to_string()),
        "0" => Some("bash".to_string()),
        "PWD" => Some(shell.scope().directory.clone()),
        "RANDOM" => Some(shell.random(32_768).to_string()),
        "SECONDS" => Some((shell.link.now().millis() / 1_000).to_string()),
        _ => name.parse::<usize>().ok().and_then(|number| arguments.get(number.checked_sub(1)?).cloned()),
    };
    if let Some(value) = special {
        return Ok(vec![value]);
    }
    let items = shell.scope().get(name).unwrap_or_default();
    let place = match index {
        Some("@" | "*") => return Ok(items.to_vec()),
        Some(index) => arithmetic::evaluate_text(shell, index)?,
        None => 0,
    };
    let place = usize::try_from(if place < 0 { place + items.len() as i64 } else { place });
    Ok(place.ok().and_then(|place| items.get(place)).cloned().into_iter().collect())
}

/// The range of `${name:offset:length}` in something of `size` items.
async fn slice(
    shell: &mut Interpreter<'_>,
    parameter: &Parameter,
    size: usize,
    streams: &Streams,
) -> Result<std::ops::Range<usize>, Interrupt> {
    let size = size as i64;
    let offset = arithmetic::evaluate(shell, &parameter.operand, streams).await?;
    let start = if offset < 0 { size + offset } else { offset }.clamp(0, size);
    let has_length = !parameter.replacement.0.is_empty();
    let length = if has_length { arithmetic::evaluate(shell, &parameter.replacement, streams).await? } else { size };
    let end = if length < 0 { size + length } else { start.saturating_add(length) }.clamp(start, size);
    Ok(start as usize..end as usize)
}

/// Applies an operator that changes a value.
async fn edited(
    shell: &mut Interpreter<'_>,
    parameter: &Parameter,
    value: &str,
    streams: &Streams,
) -> Result<String, Interrupt> {
    match parameter.operator {
        "" => return Ok(value.to_string()),
        "^^" => return Ok(value.to_ascii_uppercase()),
        ",," => return Ok(value.to_ascii_lowercase()),
        "^" => {
            return Ok(value
                .chars()
                .take(1)
                .map(|first| first.to_ascii_uppercase())
                .chain(value.chars().skip(1))
                .collect());
        }
        ":" => {
            let range = slice(shell, parameter, value.chars().count(), streams).await?;
            return Ok(value.chars().skip(range.start).take(range.len()).collect());
        }
        _ => {}
    }
    let glob = pattern(shell, &parameter.operand, streams, patterns::glob).await?;
    // The first group is what is removed or replaced.
    let regex = patterns::compile(&match parameter.operator {
        "#" => format!("(?sU)^({glob})"),
        "##" | "/#" => format!("(?s)^({glob})"),
        "%" => format!("(?s)^.*({glob})$"),
        "%%" | "/%" => format!("(?s)({glob})$"),
        _ if glob.is_empty() => return Ok(value.to_string()),
        _ => format!("(?s)({glob})"),
    })?;
    let replacement = text(shell, &parameter.replacement, streams).await?;
    let count = if parameter.operator == "//" { usize::MAX } else { 1 };
    let (mut result, mut done) = (String::new(), 0);
    for found in regex.captures_iter(value).take(count).filter_map(|groups| groups.get(1)) {
        result.extend([&value[done..found.start()], &replacement]);
        done = found.end();
        check_text(result.len())?;
    }
    Ok(result + &value[done..])
}
