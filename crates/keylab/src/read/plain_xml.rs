//! Recognizes the few forms in which spreadsheets write nearly every row and shared string.
//!
//! This is a shortcut, not a parser: anything else (an entity, an escape, a prefix, a formula, a line break, the
//! end of the buffer) gives `None`, and the XML library then reads that whole element.
//!
//! The shortcut makes a workbook about three times as fast to read.

/// The bytes of plain attribute names and values.
static IS_WORD: [bool; 256] = {
    let (mut table, mut byte) = ([false; 256], 0_u8);
    while byte.is_ascii() {
        table[byte as usize] = byte.is_ascii_alphanumeric() || byte == b':' || byte == b'.';
        byte += 1;
    }
    table
};

/// The bytes that have not been read yet.
#[derive(Clone, Copy)]
pub struct Plain<'a>(pub &'a [u8]);

/// The attributes `r`, `t` and `s` of a row or a cell.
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
        let text = self.text_element()?;
        self.skip(b"</si>").map(|()| text)
    }

    /// `<row r="1" spans="1:2">`
    pub fn row_start(&mut self) -> Option<Tag<'a>> {
        self.skip(b"<row")?;
        self.attributes().filter(|tag| !tag.is_empty)
    }

    pub fn row_end(&mut self) -> bool {
        self.skip(b"</row>").is_some()
    }

    /// `<c r="A1" t="s"><v>0</v></c>`, `<c r="A1" t="inlineStr"><is><t>text</t></is></c>` or `<c r="A1" s="1"/>`
    pub fn cell(&mut self) -> Option<(Tag<'a>, &'a str)> {
        self.skip(b"<c")?;
        let tag = self.attributes()?;
        if tag.is_empty {
            return Some((tag, ""));
        }
        if self.skip(b"<v>").is_some() {
            let text = self.text()?;
            return self.skip(b"</v></c>").map(|()| (tag, text));
        }
        self.skip(b"<is>")?;
        let text = self.text_element()?;
        self.skip(b"</is></c>").map(|()| (tag, text))
    }

    fn text_element(&mut self) -> Option<&'a str> {
        self.skip(b"<t>").or_else(|| self.skip(b"<t xml:space=\"preserve\">"))?;
        let text = self.text()?;
        self.skip(b"</t>").map(|()| text)
    }

    fn text(&mut self) -> Option<&'a str> {
        let mut has_underscore = false;
        let text = self.take_while(|byte| {
            has_underscore |= byte == b'_';
            byte >= b' ' && byte != b'<' && byte != b'&'
        });
        let may_have_escape = has_underscore && text.windows(7).any(|window| matches!(window, [b'_', b'x', .., b'_']));
        std::str::from_utf8(text).ok().filter(|_| !may_have_escape)
    }

    /// The rest of a start tag, after its name.
    fn attributes(&mut self) -> Option<Tag<'a>> {
        let is_word = |byte: u8| IS_WORD[usize::from(byte)];
        let mut tag = Tag::default();
        // The attributes of nearly every row are recognized whole, which is faster than scanning their names.
        if self.skip(b" r=\"").is_some() {
            tag.reference = Some(self.take_while(is_word));
            self.skip(b"\"")?;
        }
        while self.skip(b" ").is_some() {
            if self.skip(b"x14ac:dyDescent=\"").or_else(|| self.skip(b"spans=\"")).is_some() {
                self.take_while(is_word);
                self.skip(b"\"")?;
                continue;
            }
            let name = self.take_while(is_word);
            self.skip(b"=\"")?;
            let value = self.take_while(is_word);
            self.skip(b"\"")?;
            match name {
                b"r" => tag.reference = tag.reference.or(Some(value)),
                b"t" => tag.kind = tag.kind.or(Some(value)),
                b"s" => tag.style = tag.style.or(Some(value)),
                [] | [.., b':', b'r' | b't' | b's'] => return None,
                _ => {}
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

    fn take_while(&mut self, mut test: impl FnMut(u8) -> bool) -> &'a [u8] {
        let length = self.0.iter().position(|byte| !test(*byte)).unwrap_or(self.0.len());
        let (taken, rest) = self.0.split_at(length);
        self.0 = rest;
        taken
    }
}
