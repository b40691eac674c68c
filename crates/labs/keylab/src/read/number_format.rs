//! The text that a spreadsheet shows for a cell. `ssfmt` applies the format codes of ECMA-376.

use ssfmt::ast::FormatPart;
use ssfmt::{FormatOptions, NumberFormat};

use super::oddities::Oddity;

/// Excel keeps 15 digits, so larger numbers are not exact.
const EXACT_MAX: f64 = 1e15;
/// Excel's own limit.
const CODE_BYTES_MAX: usize = 255;
/// For dates that each reader's system shows in its own way.
const ISO_DATE: &str = "yyyy-mm-dd";

/// A number format of a workbook.
#[derive(Default)]
pub struct CellFormat {
    numbers: Numbers,
    /// What it shows before and after text.
    affixes: Option<(String, String)>,
}

#[derive(Default)]
enum Numbers {
    #[default]
    General,
    Code(NumberFormat),
    /// The code holds only for whole numbers.
    WholeCode(NumberFormat),
    /// The workbook does not say how the date looks.
    Regional(NumberFormat),
    Unknown,
}

/// A number as a cell shows it.
pub struct Shown {
    pub text: String,
    /// What the user should know if it is used as a key.
    pub doubt: Option<Oddity>,
}

impl CellFormat {
    /// A format that a workbook refers to without defining it.
    pub fn built_in(id: u32) -> Self {
        match id {
            14 | 27..=31 | 36 | 50..=54 | 57 | 58 => Self::regional(ISO_DATE),
            22 => Self::regional("yyyy-mm-dd hh:mm"),
            32..=35 | 55 | 56 => Self::regional("hh:mm:ss"),
            47 => Self::of("mm:ss.0"),
            _ => ssfmt::format_code_from_id(id).map_or_else(Self::unknown, Self::of),
        }
    }

    pub fn of(code: &str) -> Self {
        let lower = code.to_ascii_lowercase();
        match lower.as_str() {
            "" | "general" | "@" => return Self::default(),
            _ if code.len() > CODE_BYTES_MAX => return Self::unknown(),
            _ if lower.starts_with("[$-f800]") || lower.starts_with("[$-x-sysdate]") => {
                return Self::regional(ISO_DATE);
            }
            _ if lower.starts_with("[$-f400]") || lower.starts_with("[$-x-systime]") => {
                return Self::regional("hh:mm:ss");
            }
            _ => {}
        }
        // The library drops the number from a code such as `"ID-"General`, and panics on some damaged ones.
        let mut digits = code.to_owned();
        for (at, word) in lower.rmatch_indices("general") {
            if code[..at].matches('"').count().is_multiple_of(2) {
                digits.replace_range(at..at + word.len(), "0");
            }
        }
        // It also panics on long fractions of a second, of which Excel allows three digits. `;;;` hides a cell.
        let is_valid = |format: &NumberFormat| {
            let has_date = format.sections().iter().any(|section| section.has_date_parts());
            let is_hidden = format.sections().iter().all(|section| section.parts.is_empty());
            !(is_hidden || has_date && digits.contains(".0000"))
        };
        let Some(format) = NumberFormat::parse(&digits).ok().filter(is_valid) else { return Self::unknown() };
        let affixes = affixes(&format);
        Self { numbers: if digits == code { Numbers::Code(format) } else { Numbers::WholeCode(format) }, affixes }
    }

    fn regional(code: &str) -> Self {
        Self { numbers: NumberFormat::parse(code).map_or(Numbers::Unknown, Numbers::Regional), affixes: None }
    }

    fn unknown() -> Self {
        Self { numbers: Numbers::Unknown, affixes: None }
    }

    /// Whether a whole number of up to 15 digits is shown as it is stored. Most cells of a large workbook are such
    /// numbers.
    pub fn shows_as_stored(&self, stored: &str) -> bool {
        matches!(self.numbers, Numbers::General) && stored.len() <= 15 && stored.bytes().all(|it| it.is_ascii_digit())
    }

    pub fn is_date(&self) -> bool {
        matches!(&self.numbers, Numbers::Code(format) | Numbers::Regional(format) if format.is_date_format())
    }

    /// `number` is `stored`, parsed by [`number`].
    pub fn show(&self, stored: &str, number: f64, options: &FormatOptions) -> Shown {
        if number.abs() >= EXACT_MAX {
            return Shown { text: stored.to_owned(), doubt: Some(Oddity::Inexact) };
        }
        let plain = number.to_string();
        let (format, doubt) = match &self.numbers {
            Numbers::General => {
                return Shown { text: plain, doubt: (number.fract() != 0.0).then_some(Oddity::Fraction) };
            }
            Numbers::Code(format) => (Some(format), Oddity::Formatted),
            Numbers::WholeCode(format) => ((number.fract() == 0.0).then_some(format), Oddity::Formatted),
            Numbers::Regional(format) => (Some(format), Oddity::RegionalDate),
            Numbers::Unknown => (None, Oddity::Unformatted),
        };
        let text = format.and_then(|format| format.try_format(number, options).ok()).unwrap_or_default();
        // Formats align numbers with spaces.
        match text.trim() {
            "" => Shown { text: plain, doubt: Some(Oddity::Unformatted) },
            text => Shown { text: text.to_owned(), doubt: (text != plain || number.fract() != 0.0).then_some(doubt) },
        }
    }

    /// The text with what the format adds to it, if it adds anything.
    pub fn show_text(&self, text: &str) -> Option<String> {
        self.affixes.as_ref().map(|(before, after)| [before, text, after].concat())
    }
}

/// A stored number, rounded to the 15 digits that a spreadsheet shows. `0.1 + 0.2` is stored with 17.
pub fn number(stored: &str) -> Option<f64> {
    let number = stored.trim().parse::<f64>().ok().filter(|number| number.is_finite())?;
    if stored.len() <= 15 { Some(number) } else { format!("{number:.14e}").parse().ok() }
}

fn affixes(format: &NumberFormat) -> Option<(String, String)> {
    let parts = &format.sections().last()?.parts;
    let (before, after) = parts.split_at(parts.iter().position(|part| matches!(part, FormatPart::TextPlaceholder))?);
    let literals = |parts: &[FormatPart]| -> String {
        let texts = parts.iter().filter_map(|part| match part {
            FormatPart::Literal(text) | FormatPart::EscapedLiteral(text) => Some(text.as_str()),
            _ => None,
        });
        texts.collect()
    };
    let (before, after) = (literals(before).trim_start().to_owned(), literals(after).trim_end().to_owned());
    (!before.is_empty() || !after.is_empty()).then_some((before, after))
}

#[cfg(test)]
mod tests {
    use ssfmt::FormatOptions;

    use super::CellFormat;

    #[test]
    fn any_format_code_shows_something() {
        let pieces: Vec<&str> = "0 # ? . , % E+ / \" \\é y m d h s : [h] ; @ _ * [ ] AM/PM [$-409] 1 General 000000000"
            .split(' ')
            .collect();
        let mut state = 7_u32;
        let mut random = move |below: usize| {
            state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            (state >> 8) as usize % below
        };
        for _ in 0..20_000 {
            let code: String = (0..=random(8)).map(|_| pieces[random(pieces.len())]).collect();
            let number = [0.0, 42.0, -1.5, 46_027.5, 9e14, 1e-9][random(6)];
            assert!(!CellFormat::of(&code).show("1", number, &FormatOptions::default()).text.is_empty(), "{code}");
        }
    }
}
