//! Files that are not UTF-8 give keys only in a charset that the user has chosen.

use keylab::{Charset, Diagnosis, InputError, InvalidLine, ParseOptions, Parsed, Parser};

/// Stands for the platform's decoder. It has no character for the bytes 0x80 to 0x9F.
struct Latin1;

impl Charset for Latin1 {
    fn name(&self) -> String {
        "latin-1".to_owned()
    }

    fn decode(&mut self, piece: &[u8]) -> Option<String> {
        piece.iter().map(|byte| (!(0x80..0xa0).contains(byte)).then_some(char::from(*byte))).collect()
    }

    fn finish(&mut self) -> Option<String> {
        Some(String::new())
    }
}

fn parse(input: &[u8], charset: Option<Box<dyn Charset>>) -> Result<Parsed, InputError> {
    let mut parser = Parser::new(ParseOptions::default()).in_charset(Box::new(|_| charset));
    input.chunks(7).try_for_each(|piece| parser.feed(piece))?;
    parser.finish()
}

fn not_utf8(number: u32, sample: &[u8]) -> Option<InputError> {
    Some(InputError::NotUtf8(InvalidLine { number, sample: sample.to_vec() }))
}

#[test]
fn invalid_bytes_are_refused_with_their_line_wherever_they_are() {
    assert_eq!(parse(b"key\r\n\xc8\xe2\xe0\xed\r\nbob\r\n", None).err(), not_utf8(2, b"\xc8\xe2\xe0\xed"));
    assert_eq!(parse(b"\xe9", None).err(), not_utf8(1, b"\xe9"));
    let many: String = (0..20_000).map(|number| format!("é-{number}\n")).collect();
    assert_eq!(parse(&[many.as_bytes(), b"caf\xc3"].concat(), None).err(), not_utf8(20_001, b"caf\xc3"));
    let records = slices::at_once(Diagnosis::read(b"key,partition\nJos\xe9,1\n", Box::new(|_| None)));
    assert_eq!(records.err(), not_utf8(2, b"Jos\xe9,1"));
}

#[test]
fn a_chosen_charset_is_used_for_the_whole_file_and_named_in_a_note() {
    let parsed = parse(include_bytes!("../files/windows-1252.csv"), Some(Box::new(Latin1))).unwrap();
    assert_eq!(parsed.keys.key(0), "Müller".as_bytes());
    assert!(parsed.notes[0].contains("read as latin-1"), "{:?}", parsed.notes);
    assert_eq!(parse(b"a\n\x81\n", Some(Box::new(Latin1))), Err(InputError::NotInCharset("latin-1".to_owned())));
}

#[test]
fn a_byte_order_mark_line_ends_and_the_size_of_the_pieces_change_nothing() {
    let expected = parse("Zürich 😀\nthe second key\n\n5 €\n".as_bytes(), None).unwrap();
    let saved = "\u{feff}Zürich 😀\r\nthe second key\r\n\r\n5 €\r".as_bytes();
    for length in 1..saved.len() {
        let mut parser = Parser::new(ParseOptions::default());
        saved.chunks(length).for_each(|piece| parser.feed(piece).unwrap());
        assert_eq!(parser.finish().unwrap(), expected, "pieces of {length}");
    }
    assert_eq!(parse(b"\xef\xbb\xbfa\nJos\xe9\n", None), Err(InputError::DamagedUtf8 { line: 2 }));
}

#[test]
fn utf_16_without_a_byte_order_mark_is_refused() {
    for order in [u16::to_le_bytes, u16::to_be_bytes] {
        let input = Vec::from_iter("alice\nJosé\n".encode_utf16().flat_map(order));
        assert_eq!(parse(&input, None), Err(InputError::NotText));
    }
}
