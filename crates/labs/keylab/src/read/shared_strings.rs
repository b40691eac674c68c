//! The text in an .xlsx workbook: its runs, its escapes, and the table of strings that cells share.

use std::borrow::Cow;

use super::archive::{Node, Xml, damaged};
use crate::{InputError, limits};

/// XML nodes in one step.
pub const STEP_NODES: usize = 2_000;

/// The text of a cell or a shared string, which may come in several runs.
#[derive(Default)]
pub struct Content {
    pub text: String,
    /// Where the current run starts in `text`.
    run_start: usize,
    is_open: bool,
    /// Japanese text comes with its pronunciation, which is not part of it.
    is_phonetic: bool,
}

impl Content {
    pub fn take(&mut self, node: &Node<'_>) -> Result<(), InputError> {
        let (name, is_open) = match node {
            Node::Open(element) => (element.local_name().into_inner(), true),
            Node::Close(element) => (element.local_name().into_inner(), false),
            Node::Text(text) if self.is_open && !self.is_phonetic => {
                self.text.push_str(text);
                return if self.text.len() > limits::ROW_BYTES_MAX {
                    Err(damaged("a cell is too long"))
                } else {
                    Ok(())
                };
            }
            _ => return Ok(()),
        };
        match name {
            "t" | "v" => {
                if !is_open && let Some(Cow::Owned(run)) = self.text.get(self.run_start..).map(unescape) {
                    self.text.replace_range(self.run_start.., &run);
                }
                (self.is_open, self.run_start) = (is_open, self.text.len());
            }
            "rPh" => self.is_phonetic = is_open,
            _ => {}
        }
        Ok(())
    }
}

/// The table of strings that cells refer to by number.
#[derive(Default)]
pub struct SharedStrings {
    text: String,
    ends: Vec<usize>,
    content: Content,
}

impl SharedStrings {
    /// Reads a few strings, and returns whether there are more.
    pub fn advance(&mut self, xml: &mut Xml) -> Result<bool, InputError> {
        for _ in 0..STEP_NODES {
            match xml.next()? {
                Node::End => return Ok(false),
                Node::Close(element) if element.local_name().as_ref() == "si" => {
                    self.text.push_str(&self.content.text);
                    self.content.text.clear();
                    self.ends.push(self.text.len());
                }
                node => self.content.take(&node)?,
            }
            if self.text.len() + self.ends.len() * size_of::<u64>() > limits::KEY_BYTES_MAX {
                return Err(damaged("it contains too much text"));
            }
        }
        Ok(true)
    }

    pub fn get(&self, index: usize) -> Option<&str> {
        let end = *self.ends.get(index)?;
        Some(&self.text[index.checked_sub(1).map_or(0, |before| self.ends[before])..end])
    }
}

/// Decodes `_xHHHH_`, which stands for a UTF-16 code unit (ECMA-376, `ST_Xstring`). Text that only looks like an
/// escape has its first underscore written as `_x005F_`, so what is decoded is not searched again.
pub fn unescape(text: &str) -> Cow<'_, str> {
    const ESCAPE_BYTES: usize = "_x0000_".len();
    let unit = |text: &str| {
        let digits = text.get(..ESCAPE_BYTES)?.strip_prefix("_x")?.strip_suffix('_')?;
        u16::from_str_radix(digits, 16).ok().filter(|_| !digits.starts_with('+'))
    };
    if !text.contains("_x") {
        return text.into();
    }
    let (mut units, mut rest) = (Vec::new(), text);
    while let Some(next) = rest.chars().next() {
        if let Some(unit) = unit(rest) {
            units.push(unit);
            rest = &rest[ESCAPE_BYTES..];
        } else {
            units.extend_from_slice(next.encode_utf16(&mut [0; 2]));
            rest = &rest[next.len_utf8()..];
        }
    }
    String::from_utf16_lossy(&units).into()
}
