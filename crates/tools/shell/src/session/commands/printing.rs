//! Programs that make text: `echo`, `printf`, `seq` and `date`.

use kafka_tools::place::{log_stamp, unix_millis};

use super::Call;
use crate::interrupt::Interrupt;
use crate::limits::{WORDS_MAX, check, check_text};
use crate::patterns::unescape;
use crate::session::interpreter::Status;

/// The widest field and the highest precision of a conversion.
const WIDTH_MAX: usize = 60_000;
/// Numbers that `seq` prints before a terminal may pause it.
const NUMBERS_PER_STEP: usize = 8;

pub(super) fn echo(call: &mut Call<'_, '_>) -> Status {
    let is_option = |word: &&String| {
        word.len() > 1 && word.starts_with('-') && word[1..].chars().all(|letter| "neE".contains(letter))
    };
    let (options, words) = call.arguments.split_at(call.arguments.iter().take_while(is_option).count());
    let (options, mut text) = (options.concat(), words.join(" "));
    if options.rfind('e') > options.rfind('E') {
        // Unlike printf, echo leaves escaped quotes alone.
        text = text.split("\\\"").map(unescape).collect::<Vec<_>>().join("\\\"");
    }
    call.print(&(text + if options.contains('n') { "" } else { "\n" }))
}

pub(super) fn printf(call: &mut Call<'_, '_>) -> Status {
    let (variable, words) = match call.arguments {
        [option, name, words @ ..] if option == "-v" => (Some(name), words),
        [dashes, words @ ..] if dashes == "--" => (None, words),
        words => (None, words),
    };
    let (format, arguments) =
        words.split_first().ok_or(Interrupt::Failed(2, "usage: printf format [arguments]".into()))?;
    let (mut text, mut rest) = (String::new(), arguments);
    loop {
        let left = rest.len();
        text.push_str(&formatted(format, &mut rest, unescape)?);
        check_text(text.len())?;
        call.shell.budget.work(format.len())?;
        if rest.is_empty() || rest.len() == left {
            break;
        }
    }
    match variable {
        Some(name) => call.shell.assign(name, &[text]).map(|()| 0),
        None => call.print(&text),
    }
}

/// Applies a format once, taking arguments from the front of `rest`. `literal` converts the text between conversions.
pub(super) fn formatted(
    mut format: &str,
    rest: &mut &[String],
    literal: fn(&str) -> String,
) -> Result<String, Interrupt> {
    let mut text = String::new();
    while let Some((before, after)) = format.split_once('%') {
        text.push_str(&literal(before));
        let (modifiers, after) =
            after.split_at(after.find(|letter| !"-+ #.0123456789".contains(letter)).unwrap_or(after.len()));
        let mut letters = after.chars();
        match letters.next() {
            Some('%') => text.push('%'),
            Some(kind) => text.push_str(&convert(modifiers, kind, rest.split_off_first().map_or("", String::as_str))?),
            None => return Err(Interrupt::failed("`%': missing format character")),
        }
        check_text(text.len())?;
        format = letters.as_str();
    }
    Ok(text + &literal(format))
}

fn convert(modifiers: &str, kind: char, argument: &str) -> Result<String, Interrupt> {
    let sizes = modifiers.trim_start_matches(['-', '+', ' ', '#', '0']);
    let flags = &modifiers[..modifiers.len() - sizes.len()];
    let size = |digits: &str| if digits.is_empty() { Ok(0) } else { super::flags::number(digits) };
    let (width, precision) = match sizes.split_once('.') {
        Some((width, precision)) => (size(width)?, Some(size(precision)?)),
        None => (size(sizes)?, None),
    };
    check(width.max(precision.unwrap_or(0)), WIDTH_MAX, "characters in a formatted field")?;
    let float = || if argument.is_empty() { Ok(0.0) } else { decimal(argument) };
    let integer = || argument.parse::<i64>().or_else(|_| float().map(|value| value as i64));
    let mut text = match kind {
        's' => argument.chars().take(precision.unwrap_or(usize::MAX)).collect(),
        'b' => unescape(argument),
        'c' => argument.chars().take(1).collect(),
        'd' | 'i' | 'u' => format!("{:01$}", integer()?, precision.unwrap_or(0)),
        'x' => format!("{:x}", integer()?),
        'X' => format!("{:X}", integer()?),
        'o' => format!("{:o}", integer()?),
        'f' => format!("{:.*}", precision.unwrap_or(6), float()?),
        'g' => float()?.to_string(),
        other => return Err(Interrupt::unsupported(&format!("the conversion %{other}"))),
    };
    let is_number = !"sbc".contains(kind);
    if is_number && flags.contains('+') && !text.starts_with('-') {
        text.insert(0, '+');
    }
    let missing = width.saturating_sub(text.chars().count());
    if flags.contains('-') {
        text.push_str(&" ".repeat(missing));
    } else if is_number && flags.contains('0') {
        text.insert_str(usize::from(text.starts_with(['-', '+'])), &"0".repeat(missing));
    } else {
        text.insert_str(0, &" ".repeat(missing));
    }
    Ok(text)
}

fn decimal(text: &str) -> Result<f64, Interrupt> {
    let value = text.trim().parse::<f64>().ok().filter(|value| value.is_finite());
    value.ok_or_else(|| Interrupt::failed(format!("{text}: invalid number")))
}

pub(super) async fn seq(call: &mut Call<'_, '_>) -> Status {
    // Options end at the first number, which may be negative.
    let is_number = |at: &usize| {
        decimal(&call.arguments[*at]).is_ok() && (*at == 0 || !["-s", "-f"].contains(&call.arguments[at - 1].as_str()))
    };
    let (options, numbers) = call.arguments.split_at((0..call.arguments.len()).find(is_number).unwrap_or(0));
    let flags = super::Flags::read("s|separator: f|format: w|equal-width", options)?;
    let (first, step, last) = match numbers {
        _ if !flags.operands.is_empty() => {
            return Err(Interrupt::failed(format!("{}: invalid number", flags.operands[0])));
        }
        [last] => ("1", "1", last),
        [first, last] => (first.as_str(), "1", last),
        [first, step, last] => (first.as_str(), step.as_str(), last),
        _ => return Err(Interrupt::failed("expected one to three numbers")),
    };
    let decimals = [first, step].map(|text| text.split_once('.').map_or(0, |(_, fraction)| fraction.len()));
    let (from, by, to) = (decimal(first)?, decimal(step)?, decimal(last)?);
    if by == 0.0 {
        return Err(Interrupt::failed("invalid Zero increment value: '0'"));
    }
    // The margin keeps `seq 0 0.1 0.3` from losing its last number to rounding.
    let count = (((to - from) / by + 1e-9).floor() + 1.0) as usize;
    check(count, WORDS_MAX, "numbers from seq")?;
    let width = if flags.has("w") { first.len().max(last.len()) } else { 0 };
    let plain = format!("%0{width}.{}f", decimals[0].max(decimals[1]));
    for index in 0..count {
        if index % NUMBERS_PER_STEP == 0 {
            call.shell.pause().await?;
        }
        let number = [formatted(&plain, &mut &[(from + by * index as f64).to_string()][..], str::to_string)?];
        let text = formatted(flags.value("f").unwrap_or("%s"), &mut &number[..], str::to_string)?;
        call.print(&(text + flags.value("s").filter(|_| index + 1 < count).unwrap_or("\n")))?;
    }
    Ok(0)
}

/// The simulated clock, in UTC.
pub(super) fn date(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags("u|utc")?;
    let format = flags.operands.first().map_or(Some("%a %b %e %T UTC %Y"), |format| format.strip_prefix('+'));
    let format = format.ok_or_else(|| Interrupt::unsupported("setting the date"))?;
    let format = format.replace("%F", "%Y-%m-%d").replace("%T", "%H:%M:%S").replace("%3N", "%L");
    let now = call.shell.link.now();
    let unix = unix_millis(now.millis() as i64);
    // `[2026-01-01 00:00:01,500]`; a run stays in January.
    let stamp = log_stamp(now);
    let (mut text, mut letters) = (String::new(), format.chars());
    while let Some(letter) = letters.next() {
        let Some(field) = (letter == '%').then(|| letters.next()).flatten() else {
            text.push(letter);
            continue;
        };
        text.push_str(&match field {
            's' => (unix / 1_000).to_string(),
            'N' => format!("{:06}000", now.0 % 1_000_000),
            'e' => format!("{:>2}", stamp[9..11].trim_start_matches('0')),
            // 1 January 1970 was a Thursday.
            'a' => ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"][(unix / 86_400_000 % 7) as usize].to_string(),
            _ => {
                let parts =
                    stamp.trim_matches(['[', ']']).split(['-', ' ', ':', ',']).chain(["Jan", "UTC", "+0000", "%"]);
                let found = "YmdHMSLbZz%".chars().zip(parts).find(|(known, _)| *known == field);
                found.ok_or_else(|| Interrupt::unsupported(&format!("the conversion %{field}")))?.1.to_string()
            }
        });
    }
    call.print(&(text + "\n"))
}
