//! Recognizes the few forms in which spreadsheets write nearly every row and shared string.
//!
//! This is a shortcut, not a parser: anything else (an entity, an escape, a prefix, a formula, a line break, the
//! end of the buffer) gives `None`, and the XML library then reads that whole element.
//!
//! The shortcut makes a workbook about three times as fast to read.

use super::scan::position;

/// The bytes that have not been read yet.
#[derive(Clone, Copy)]
pub struct Plain<'a>(pub &'a [u8]);

/// The attributes `r`, `t` and `s` of a cell.
#[derive(Default)]
pub struct Tag<'a> {
    pub reference: Option<&'a [u8]>,
    pub kind: Option<&'a [u8]>,
    pub style: Option<&'a [u8]>,
    is_empty: bool,
}

impl<'a> Plain<'a> {
    /// `<si><t>text</t></si>`
    pub fn shared_string(&mut self) -> Option<&'a str> {
        self.skip(b"<si>")?;
        let text = std::str::from_utf8(self.text_element()?).ok()?;
        self.skip(b"</si>").map(|()| text)
    }

    /// `<row r="1" spans="1:2">` or `<row>`. Returns the row's number, which may be empty.
    pub fn row_start(&mut self) -> Option<&'a [u8]> {
        if self.skip(b"<row>").is_some() {
            return Some(&[]);
        }
        self.skip(b"<row r=\"")?;
        let number = self.value()?;
        // If this `>` is inside a value, no cell can follow it, because a value cannot contain `<`.
        let rest = self.take_until(*b">", 0)?;
        self.skip(b">").filter(|()| rest.last() != Some(&b'/')).map(|()| number)
    }

    pub fn row_end(&mut self) -> bool {
        self.skip(b"</row>").is_some()
    }

    /// `<c r="A1" t="s"><v>0</v></c>`, `<c r="A1" t="inlineStr"><is><t>text</t></is></c>` or `<c r="A1" s="1"/>`
    pub fn cell(&mut self) -> Option<(Tag<'a>, &'a [u8])> {
        self.skip(b"<c")?;
        let tag = self.attributes()?;
        if tag.is_empty {
            return Some((tag, &[]));
        }
        if self.skip(b"<v>").is_some() {
            let text = self.text()?;
            return self.skip(b"</v></c>").map(|()| (tag, text));
        }
        self.skip(b"<is>")?;
        let text = self.text_element()?;
        self.skip(b"</is></c>").map(|()| (tag, text))
    }

    fn text_element(&mut self) -> Option<&'a [u8]> {
        self.skip(b"<t>").or_else(|| self.skip(b"<t xml:space=\"preserve\">"))?;
        let text = self.text()?;
        self.skip(b"</t>").map(|()| text)
    }

    #[inline(always)]
    fn text(&mut self) -> Option<&'a [u8]> {
        let start = self.0;
        loop {
            self.take_until(*b"<&_", b' ')?;
            match self.0 {
                [b'_', b'x', _, _, _, _, b'_', ..] => return None,
                [b'_', rest @ ..] => self.0 = rest,
                rest => return Some(&start[..start.len() - rest.len()]),
            }
        }
    }

    /// An attribute's value, after its opening quote.
    #[inline(always)]
    fn value(&mut self) -> Option<&'a [u8]> {
        let value = self.take_until([], b'0')?;
        self.skip(b"\"").map(|()| value)
    }

    /// The rest of a cell's start tag, after its name.
    fn attributes(&mut self) -> Option<Tag<'a>> {
        let mut tag = Tag::default();
        while let [b' ', name, b'=', b'"', rest @ ..] = self.0 {
            self.0 = rest;
            let value = self.value()?;
            match name {
                b'r' => tag.reference = tag.reference.or(Some(value)),
                b't' => tag.kind = tag.kind.or(Some(value)),
                b's' => tag.style = tag.style.or(Some(value)),
                _ => return None,
            }
        }
        tag.is_empty = self.skip(b"/").is_some();
        self.skip(b">").map(|()| tag)
    }

    /// The length is a constant so that the comparison needs no call.
    fn skip<const N: usize>(&mut self, expected: &[u8; N]) -> Option<()> {
        let (start, rest) = self.0.split_first_chunk::<N>()?;
        (start == expected).then(|| self.0 = rest)
    }

    #[inline(always)]
    fn take_until<const N: usize>(&mut self, wanted: [u8; N], below: u8) -> Option<&'a [u8]> {
        let (taken, rest) = self.0.split_at(position(self.0, wanted, below)?);
        self.0 = rest;
        Some(taken)
    }
}
