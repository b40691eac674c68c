//! Workbooks: the forms of cells, number formats and escapes.

use keylab::{InputError, ParseOptions, Parsed, Parser};

const LINKS: &str = r#"<Relationships><Relationship Id="1" Type="/worksheet" Target="sheet.xml"/>
<Relationship Id="2" Type="/sharedStrings" Target="strings.xml"/></Relationships>"#;

/// Shared strings, and the text of each. `@` stands for a number.
const STRINGS: [(&str, &str); 5] = [
    ("<si><t>Zürich-@</t></si>", "Zürich-@"),
    (r#"<si><t xml:space="preserve">a, "@</t></si>"#, "a, \"@"),
    ("<si><t>R&amp;D-@</t></si>", "R&D-@"),
    ("<si><r><t>bold</t></r><r><t>-@</t></r></si>", "bold-@"),
    ("<si><t>東京@</t><rPh><t>トウキョウ</t></rPh></si>", "東京@"),
];

/// Cells, and the key in each. The first one refers to a shared string.
const CELLS: [(&str, &str); 6] = [
    (r#"<c r="A@" s="1" t="s"><v>@</v></c>"#, ""),
    (r#"<c r="A@" t="inlineStr"><is><t>in>line-@</t></is></c>"#, "in>line-@"),
    (r#"<c r="A@"><v>@.0</v></c>"#, "@"),
    ("<c t='str'><v>single-@</v></c>", "single-@"),
    (r#"<c r="A@" t="str"><f>B1</f><v>formula-@</v></c>"#, "formula-@"),
    (r#"<c r="A@" t="inlineStr"><is><t><![CDATA[<@>]]></t></is></c>"#, "<@>"),
];

/// Cells with a count of 2.
const COUNTS: [&str; 2] = [r#"<c r="B@"><v>2</v></c><c r="C@" s="1"/>"#, r#"<c r="B@"><f>1+1</f><v>2</v></c>"#];

/// A zip archive without compression or checksums.
fn zip(parts: [(&str, &str); 4]) -> Vec<u8> {
    let (mut files, mut directory) = (Vec::new(), Vec::new());
    for (path, text) in parts {
        let (size, offset) = ((text.len() as u32).to_le_bytes(), (files.len() as u32).to_le_bytes());
        let header = [&[0; 14][..], &size, &size, &[path.len() as u8, 0, 0, 0]].concat();
        files.extend([b"PK\x03\x04", &header[..], path.as_bytes(), text.as_bytes()].concat());
        directory.extend([b"PK\x01\x02\0\0", &header[..], &[0; 10], &offset, path.as_bytes()].concat());
    }
    let (size, offset) = ((directory.len() as u32).to_le_bytes(), (files.len() as u32).to_le_bytes());
    [&files[..], &directory, b"PK\x05\x06\0\0\0\0\x04\0\x04\0", &size, &offset, &[0, 0]].concat()
}

fn read(rows: &str, strings: &str) -> Result<Parsed, InputError> {
    let mut parser = Parser::new(ParseOptions::default());
    parser.feed(&zip([
        ("xl/workbook.xml", r#"<workbook><sheet name="Keys" id="1"/></workbook>"#),
        ("xl/_rels/workbook.xml.rels", LINKS),
        ("xl/sheet.xml", &format!("<sheetData><row><c><v>key</v></c><c><v>count</v></c></row>{rows}</sheetData>")),
        ("xl/strings.xml", &format!("<sst>{strings}</sst>")),
    ]))?;
    parser.finish()
}

#[test]
fn every_form_of_cell_gives_its_key() {
    let fill = |text: &str, number: usize| text.replace('@', &number.to_string());
    let strings: String = (0..4_000).map(|number| fill(STRINGS[number % 5].0, number)).collect();
    let numbers = || (2..4_000).filter(|number| number % 11 != 0);
    let row = |number: usize| {
        let count = COUNTS[usize::from(number.is_multiple_of(7))];
        fill(&format!(r#"<row r="@" x14ac:dyDescent="0.25">{}{count}</row>"#, CELLS[number % 6].0), number)
    };
    let rows: String = numbers().map(row).collect();
    let parsed = read(&rows, &strings).expect("it is valid");
    assert_eq!(parsed.keys.len(), numbers().count());
    for (index, number) in numbers().enumerate() {
        let key = fill(if number % 6 == 0 { STRINGS[number % 5].1 } else { CELLS[number % 6].1 }, number);
        let keys = &parsed.keys;
        assert_eq!((keys.key(index), keys.line(index), keys.weight(index)), (key.as_bytes(), number as u32, 2));
    }
}

#[test]
fn a_damaged_row_is_reported() {
    for row in [r#"<row><c t="s"><v>7</v></c></row>"#, "<row><c><v>7</c></row>", "<row><c><v>7</v></c>"] {
        assert!(matches!(read(row, ""), Err(InputError::Workbook(_))), "{row}");
    }
}

/// Each key with its count, and the notes. The files were written with XlsxWriter.
fn read_file(name: &str) -> (Vec<(String, u64)>, String) {
    let mut parser = Parser::new(ParseOptions::default());
    parser.feed(&std::fs::read(format!("{}/tests/files/{name}", env!("CARGO_MANIFEST_DIR"))).expect(name)).expect(name);
    let parsed = parser.finish().expect(name);
    let key = |index| (String::from_utf8_lossy(parsed.keys.key(index)).into_owned(), parsed.keys.weight(index));
    ((0..parsed.keys.len()).map(key).collect(), parsed.all_notes().join("\n"))
}

#[track_caller]
fn check_file(name: &str, expected_keys: &[&str], expected_notes: &[&str]) {
    let (keys, notes) = read_file(name);
    assert_eq!(keys.iter().map(|(key, _)| key).collect::<Vec<_>>(), expected_keys, "{name}");
    assert!(expected_notes.iter().all(|note| notes.contains(note)), "{name}: {notes}");
}

#[test]
fn a_key_is_the_text_that_its_number_format_shows() {
    let formatted = ["00042", "ID-007", "ID-8", "ID-x", "1,234,567", "(555) 123-4567", "12.5%"];
    let stored = ["9", "10", "123456789012", "0.8", "1234567890123456", "11"];
    let notes = ["(line 2: \"00042\", and 6 more)", "(line 12: \"0.8\")", "only 15 digits", "could not be applied"];
    check_file("number-formats.xlsx", &[&formatted[..], &stored].concat(), &notes);
}

#[test]
fn dates_are_shown_in_both_date_systems() {
    for name in ["dates.xlsx", "dates-1904.xlsx"] {
        let keys = ["2026-01-05", "05.01.2026", "5-Jan-26", "2026-01-06 13:05:09", "2026-01-07"];
        check_file(name, &keys, &["number format", "regional format", "(line 6: \"2026-01-07\")"]);
    }
}

#[test]
fn a_numeric_count_is_its_stored_value() {
    let (keys, notes) = read_file("numeric-counts.xlsx");
    assert_eq!(keys, [("user-1".to_owned(), 1_200), ("user-2".to_owned(), 35)]);
    // Only the two fractions are reported, and not the dates in another column.
    assert_eq!(notes.matches("Expected a whole number").count(), 2, "{notes}");
    assert!(!notes.contains("separator") && !notes.contains("format"), "{notes}");
    assert_eq!(read_file("fractions.xlsx").0, [("user-1".to_owned(), 1), ("user-2".to_owned(), 1)]);
}

#[test]
fn escapes_are_decoded_once() {
    for name in ["escapes.xlsx", "escapes-inline.xlsx"] {
        check_file(name, &["alice\r", "a_x000D_b", "tab\u{1}", "_x005F_", "user_x1_"], &["whitespace", "Control"]);
    }
    let cells = ["<is><t>_xD83D__xde00_</t></is>", "<is><r><t>_x00</t></r><r><t>41_</t></r></is>", "<v>a\r\nb</v>"];
    let rows = cells.map(|cell| format!(r#"<row><c t="str">{cell}</c><c><v>1</v></c></row>"#)).concat();
    let keys = read(&rows, "").expect("it is valid").keys;
    assert_eq!([0, 1, 2].map(|index| keys.key(index)), ["😀", "_x0041_", "a\nb"].map(str::as_bytes));
}

#[test]
fn numbers_keep_their_rows_in_a_long_sheet() {
    let row = |number: usize| {
        let count = if number.is_multiple_of(2) { "1.125" } else { "2.0" };
        format!(r#"<row><c t="str"><v>a&#10;{number}</v></c><c><v>{count}</v></c></row>"#)
    };
    let parsed = read(&(0..12_000).map(row).collect::<String>(), "").expect("it is valid");
    assert_eq!((parsed.keys.len(), parsed.keys.weight_total(), parsed.skipped.count()), (6_000, 12_000, 6_000));
}
