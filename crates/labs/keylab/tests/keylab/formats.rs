//! Reading keys: every accepted format, the files in `files/`, options, limits, and damaged input.

use keylab::{Column, Format, Header, InputError, KeyEncoding, ParseOptions, Parsed, Parser, limits};

/// The input, its keys as [`summary`] writes them, and a part of a note. Without one, there must be no note.
type Case = (&'static str, &'static str, &'static str);

const COUNTS: &str = "user-1*1200 user-2*35";
const RECORDS: &str = "user-1*2 user-2";

const FILES: [Case; 17] = [
    ("camel-case-header.csv", "user-1 user-2", "\"customerId\""),
    ("console-consumer-json-values.txt", RECORDS, ""),
    ("console-consumer-null-keys.txt", "user-1 user-2 (none)*2", "line 5: \"Processed a total of 4 messages\""),
    ("console-consumer-timestamp.txt", "user-1 user-2 user-3", ""),
    ("counts-no-header.csv", "user-1*1200 user-2*35 user-3*4", "column 2 were read as counts"),
    ("kcat-J.jsonl", RECORDS, ""),
    ("keys-with-commas.txt", "eu*2 us", "only the text before the first comma"),
    ("keys.xlsx", "user-1 user-2 user-3", "read as a header"),
    ("one-column-some-quoted.csv", "user-1 Smith, Jo user-2 user-3", "CSV quoting"),
    ("one-column-with-header.csv", "user-1 user-2 user-3", "\"customer_id\", was read as a header"),
    ("psql.txt", COUNTS, "line 5: \"(2 rows)\""),
    ("sep-line.csv", "user-1*1200 user-2*35 user-3*4", "line 1: \"sep=;\""),
    ("thousands.csv", "user-1*1200 user-2*35 user-3*25000", ""),
    ("title-rows.csv", "user-1*1200 user-2*35 user-3*4", "line 2: \"Exported 2026-12-01,\""),
    ("total-row.csv", COUNTS, "line 4: \"Total,1235\""),
    ("two-sheets.xlsx", "R&D, Zürich*1200 12345678*35 (none)*4", "Only the sheet \"Keys\" was read"),
    ("uniq-c.txt", "user-1*1200 user-2*35 user-3*4", ""),
];

const LISTS: &[Case] = &[
    ("\u{feff}user-1\r\nuser-2\n  \nuser-1", RECORDS, ""),
    ("customer\nalice\nbob\n", "alice bob", "read as a header"),
    ("Keys of orders\nExported today\n\nuser-1\n", "user-1", "A title"),
    ("api-key\nssh-key\n", "api-key ssh-key", ""),
    ("admin\nuser-1\nuser-2\n", "admin user-1 user-2", "looks like a header"),
    ("Belegnummer\n1001\n1002\n", "1001 1002", "read as a header"),
    ("Keys of orders\n\nKey\nuser-1\n", "user-1", "A title"),
    ("Order 1001\nOrder 1002\n", "Order 1001 Order 1002", ""),
    ("c\na, b\nd\ne", "c a, b d e", ""),
    ("name\nSmith, Jo\nDoe, Al\n", "Smith, Jo Doe, Al", "read as a header"),
    ("eu:1\neu:2\n", "eu:1 eu:2", "If \":\" separates"),
    ("eu|a\nus|b\n", "eu|a us|b", "If \"|\" separates"),
    ("user-1 \nuser-2 \nuser-1 \n", RECORDS, "padding"),
    ("a\n b\nc\n", "a  b c", "whitespace was kept"),
    ("'user-1',\n'user-2',\n'user-1'\n", RECORDS, "removed"),
    ("user-1, user-2, user-1", RECORDS, "list of keys"),
    ("\"user-1\"\nnull\n\"null\"\n", "user-1 null (none)", "1 record has no key"),
    ("```\n#1\n# a comment\n#2\n```\n", "#1 #2", "A comment"),
    ("1.23457E+15\n", "1.23457E+15", "rounded"),
    ("a\u{200b}\nb\0\n", "a\u{200b} b\0", "invisible"),
];

const TABLES: &[Case] = &[
    ("COUNT(*);Message Key\n1200;user-1\n35;user-2\n", COUNTS, ""),
    ("region, key, numRecords\neu, user-1, 1200\nus, \"user-2\", 35\n", COUNTS, "padding"),
    ("Schlüssel;Anzahl;\nuser-1;1.200;\nuser-2;35,0;\n;;\n", COUNTS, "thousands separator"),
    ("Topic:,orders\nRows,2\nkey,count\nuser-1,1200\nkey,count\nuser-2,35\n", COUNTS, "A repeated header"),
    ("Report\nExported today\nBy Jo\nKunde,n\nuser-1,1200\nuser-2,35\n", COUNTS, "A title"),
    (",key,count\n0,user-1,1200\n1,user-2,35\n", COUNTS, ""),
    ("key,retry_count,status\nuser-1,3,ok\n", "user-1", "may be counts"),
    ("key,partition\nuser-1,3\n", "user-1", ""),
    ("2026-12-01 10:00:00,user-1,paid\n2026-12-01 10:00:01,user-2,open\n", "user-1 user-2", "column 2"),
    ("id,customerId\n1,user-1\n2,user-2\n3,user-1\n", RECORDS, "\"customerId\""),
    ("35,user-2\n1200,user-1\n", "user-2*35 user-1*1200", "read as counts"),
    (" key | count\n-----+------\n a|b |     5\n     |     2\n", "a|b*5 (none)*2", "border"),
    ("user-1: 1200\nuser-2: 35\n", COUNTS, "read as counts"),
    ("1200,user-1\n35,user-2\n", COUNTS, "read as counts"),
    ("42\tlogin\n43\tlogout\n", "42 43", "no header"),
    ("user-1\t5\nuser-2\t6\nuser-1\t7\n", RECORDS, "may be counts"),
    ("key,count\nGrand Total,1235\nuser-1,1200\nuser-2,35\n", COUNTS, "the total"),
    ("region,key,count\neu,user-1,1200\nus,user-2,35\nTotal,,1235\n", COUNTS, "the total"),
    ("key,count\nuser-1,1200\ntotal,35\n", "user-1*1200 total*35", "looks like a total"),
    ("key,count\na,1\nb,2\nAlle,3\n", "a b*2 Alle*3", "may be a total"),
    ("key,count\n,3\n\"\",2\nNULL,1\n", "*2 (none)*4", "4 records have no key"),
    ("key,count\n\"a\nb\",2\n\"c,\"\"d\",7\n", "a\nb*2 c,\"d*7", "Control"),
    ("key,count\nuser-1,1,200\nuser-2,35\n", "user-2*35", "line 2: \"user-1,1,200\""),
    ("key,count\n\"a,1\nuser-1,1200\n\"b\"c,1\n\"user-2\",35\n", COUNTS, "line 2: \"\"a,1\". A quote is not closed"),
    (
        "+--------+------+\n| k      | cnt  |\n+--------+------+\n| user-1 | 1200 |\n| user-2 |   35 |\n| NULL   | 1235 |\n+--------+------+\n3 rows in set (0.00 sec)\n",
        COUNTS,
        "the total",
    ),
    (
        "| Key | Count |\n|:--|--:|\n| `user-1` | 1,200 |\n| `user-2` | 35 |\n| **Total** | 1,235 |\n",
        COUNTS,
        "the total",
    ),
    ("┌─key────┬─count─┐\n│ user-1 │  1200 │\n│ user-2 │    35 │\n└────────┴───────┘\n", COUNTS, "read as counts"),
    ("shop=# select k from t;\n   k    \n--------\n user-1\n user-2\n user-1\n(3 rows)\n", RECORDS, "A command"),
    ("user-1|1200\nuser-2|35\n", COUNTS, "read as counts"),
    ("Count Name\n----- ----\n 1200 user-1\n   35 user-2\n", COUNTS, "border"),
    ("customer id   count\nuser-1         1200\nuser-2           35\n", COUNTS, ""),
    ("user-1 1200\nuser-2 35\n", COUNTS, "read as counts"),
    ("   1200 Smith, Jo\n      2 \n", "Smith, Jo*1200 (none)*2", "no key"),
    ("1200 user-1\n35 user-2\n", COUNTS, "number at the start"),
];

const TOOLS: &[Case] = &[
    (
        "Partition:0\tNO_HEADERS\tuser-1\ta\nPartition:1\th:v\tuser-2\tb\nPartition:0\th:v\tuser-1\tc\n",
        RECORDS,
        "headers",
    ),
    ("CreateTime:1|Offset:0|user-1|a|b\nNO_TIMESTAMP|Offset:1|null|b\n", "user-1 (none)", "separated by \"|\""),
    ("Offset:0\tuser-1\nOffset:1\tuser-2\n", "user-1 user-2", "print.key=true"),
    ("user-1-{\"a\":1}\nuser-2-null\nuser-1-{\"a\":2}\n", RECORDS, "separated by \"-\""),
    ("user-1,{\"a\":1,\"b\":2}\nuser-2,{\"a\":1}\nuser-1,{}\n", RECORDS, "separated by \",\""),
    ("user-1\t{\n  \"a\": 1\n}\nuser-2\t{\n  \"a\": 2\n}\n", "user-1 user-2", "line 2"),
    ("{\"id\":1}\t{\"a\":1}\n{\"id\":2}\tnull\n", "{\"id\":1} {\"id\":2}", ""),
    ("user-1\t\0\0\0\0\u{1}a\nuser-2\t\0\0\0\0\u{1}b\n", "user-1 user-2", "no header"),
    ("user-1 : a\nuser-2 : b\nuser-1 : c\n", RECORDS, "separated by"),
    ("user-1:a\n:b\n% Reached end of topic orders [0] at offset 2\n", "user-1 (none)", "Kafka tool"),
    ("$ kcat -C -t orders -K#\nuser-1#a\nuser-2#b\n", "user-1 user-2", "A command"),
    ("Partition: 0, Key: user-1, Value: a\nPartition: 0, Key: , Value: b\n", "user-1 (none)", "after \"key\""),
    ("Key (6 bytes): user-1\t\nValue (1 bytes): a\nOffset: 0\n--\n", "user-1", "after \"key\""),
    (
        "baseOffset: 0 count: 2\n| offset: 0 keySize: 4 key: eu:1 payload: a\n| offset: 1 keySize: -1 payload: b\n",
        "eu:1 (none)",
        "after \"key\"",
    ),
    ("{\"key\":\"Z\\u00fc\"}\n{\"key\":null}\n{\"key\":\"cut\n{\"key\":7}\n{\"key\":\"a", "Zü 7 (none)", "line 3"),
    ("{\n  \"value\": \"a\",\n  \"key\": \"user-1\"\n}\n{\n  \"value\": \"b\"\n}\n", "user-1 (none)", "no key"),
    ("// top\n[{\"key\":\"user-1\",\"count\":1200},{\"key\":\"user-2\",\"count\":\"35\",},]", COUNTS, ""),
    (
        "{\"took\":1,\"a\":{\"buckets\":[{\"key\":\"user-1\",\"doc_count\":1200},{\"key\":\"user-2\",\"doc_count\":35}]}}",
        COUNTS,
        "",
    ),
    ("[{\"key\":{\"payload\":\"user-1\",\"encoding\":\"text\"}}]", "user-1", ""),
    ("a-1\nProcessed a total of 1 messages\n", "a-1", "print.key=true"),
    ("{\"user-1\": 1200,\n \"user-2\": 35}", COUNTS, ""),
    ("[\n  \"user-1\",\n  \"user-2\",\n  \"user-1\"\n]\n", RECORDS, ""),
    ("{\"ts\":1,\"userId\":\"user-1\"}\n{\"ts\":2,\"userId\":\"user-2\"}\n", "user-1 user-2", "\"userId\""),
    ("{\"key\":{\"b\":1, \"a\":2}}\n", "{\"b\":1, \"a\":2}", "JSON objects"),
    ("{\"a\":1,\"b\":2}\n{\"a\":1,\"b\":3}\n", "{\"a\":1,\"b\":2} {\"a\":1,\"b\":3}", "each whole line"),
    (
        "{\"payload\":{\"key\":\"a\"}}\n{\"payload\":{\"key\":\"null\"}}\n{\"payload\":{}}\n",
        "a null (none)",
        "\"payload.key\"",
    ),
    (
        "{\"id\":7,\"row\":{\"key\":\"user-1\",\"count\":1200}}\n{\"id\":9,\"row\":{\"count\":35,\"key\":\"user-2\"}}\n",
        COUNTS,
        "",
    ),
    (
        "{\"payload\":{\"after\":{\"id\":7,\"count\":3}}}\n{\"payload\":{\"after\":{\"id\":9}}}\n",
        "7 9",
        "\"payload.after.id\"",
    ),
    ("{\"name\":\"a\",\"address\":{\"id\":7}}\n{\"name\":\"b\",\"address\":{\"id\":9}}\n", "a b", "\"name\""),
    ("{\"key\":\"a\",\"record\":{\"key\":\"x\",\"count\":5}}\n{\"key\":\"b\"}\n", "a b", ""),
    ("{\"a\":{\"b\":1}}\n{\"a\":{\"b\":2}}\n", "{\"a\":{\"b\":1}} {\"a\":{\"b\":2}}", "each whole line"),
];

fn parse(input: &[u8], options: &ParseOptions, piece: usize) -> Result<Parsed, InputError> {
    let mut parser = Parser::new(options.clone());
    input.chunks(piece).try_for_each(|piece| parser.feed(piece))?;
    parser.finish()
}

fn auto(input: &[u8]) -> Result<Parsed, InputError> {
    parse(input, &ParseOptions::default(), 8 << 10)
}

fn file(name: &str) -> Vec<u8> {
    std::fs::read(format!("{}/tests/files/{name}", env!("CARGO_MANIFEST_DIR"))).expect(name)
}

fn summary(parsed: &Parsed) -> String {
    let keys =
        (0..parsed.keys.len()).map(|key| (KeyEncoding::Text.show(parsed.keys.key(key)), parsed.keys.weight(key)));
    let keyless = (parsed.keyless_records > 0).then(|| ("(none)".to_owned(), parsed.keyless_records));
    let show = |(key, count)| if count == 1 { key } else { format!("{key}*{count}") };
    keys.chain(keyless).map(show).collect::<Vec<_>>().join(" ")
}

fn check(cases: &[Case], bytes: fn(&str) -> Vec<u8>) {
    let mut wrong = Vec::new();
    for (input, keys, note) in cases {
        let parsed = auto(&bytes(input)).expect(input);
        let notes = parsed.all_notes().join("\n");
        if summary(&parsed) != *keys || !notes.contains(note) || note.is_empty() != notes.is_empty() {
            wrong.push(format!("{input:?} as {:?} gave {:?}\n{notes}", parsed.layout.format, summary(&parsed)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n\n"));
}

#[test]
fn files_are_read_as_people_save_them() {
    check(&FILES, file);
}

#[test]
fn lists_tables_and_tool_output_are_detected() {
    check(&[LISTS, TABLES, TOOLS].concat(), |text| text.into());
}

#[test]
fn options_overrule_what_is_detected() {
    let read = |input: &str, change: fn(&mut ParseOptions)| {
        let mut options = ParseOptions::default();
        change(&mut options);
        parse(input.as_bytes(), &options, 3).map_or_else(|error| error.to_string(), |parsed| summary(&parsed))
    };
    assert_eq!(read("key\nnull\na,1\n# b\n", |it| it.format = Format::Lines), "key null a,1 # b");
    assert_eq!(read("eu:a\nus:b\n", |it| it.format = Format::Console), "eu us");
    assert_eq!(read("key\na\n", |it| it.header = Header::Absent), "key a");
    assert_eq!(read("admin\na\n", |it| it.header = Header::Present), "a");
    assert_eq!(read("a\nnull\n", |it| it.nulls_are_keys = true), "a null");
    assert_eq!(read("a\n\n", |it| it.blank_lines_are_keys = true), "a ");
    assert_eq!(read("a,5\nb,6\n", |it| it.count_column = None), "a b");
    assert_eq!(read("key;order_id;count\neu;17;2\n", |it| it.key_column = Column::Name("Order ID".into())), "17*2");
    assert_eq!(read("6869\nxy\n", |it| it.encoding = KeyEncoding::Hex), "hi");
    assert_eq!(
        read("\nid,count\na,5\n", |it| it.key_column = Column::Number(3)),
        "line 2: there is no column 3; the columns are \"id\", \"count\""
    );
}

#[test]
fn a_field_inside_a_json_key_or_value_can_be_the_key() {
    let record = |n: usize| (format!(r#"{{"id":{n}}}"#), format!(r#"{{"user":{{"name":"u{}"}},"tags":[1]}}"#, n % 2));
    let lines = |line: fn((String, String)) -> String| (0..8).map(record).map(line).collect::<String>();
    let console = lines(|(key, value)| format!("{key}\t{value}\n"));
    let kcat = lines(|(key, value)| format!("{{\"key\":{key:?},\"value\":{value:?}}}\n"));
    for input in [console, kcat] {
        let read = |key_column| {
            parse(input.as_bytes(), &ParseOptions { key_column, ..ParseOptions::default() }, 7).expect("it is valid")
        };
        let detected = read(Column::Auto);
        assert_eq!(detected.layout.columns, ["key", "value", "key.id", "value.user.name"]);
        assert_eq!(detected.layout.preview[1].cells[2..], ["1", "u1"]);
        assert_eq!((detected.keys.key(7), detected.skipped.count()), (&br#"{"id":7}"#[..], 0));
        assert_eq!(summary(&read(Column::Name("key.id".into()))), "0 1 2 3 4 5 6 7");
        assert_eq!(summary(&read(Column::Number(4))), "u0*4 u1*4");
    }
}

#[test]
fn input_without_keys_says_why() {
    let workbook = file("keys.xlsx");
    let cases: [(&[u8], &str); 7] = [
        (b"", "is empty"),
        (b"key,count\n", "a header but no rows"),
        (b"key,count\na,many\n", "line 2: \"a,many\". Expected a whole number"),
        (b"\x1f\x8b\x08\0", "gzip"),
        (b"\x7fELF\x02\x01\x01\0\0\0", "binary file"),
        (b"a\0b\0", "UTF-16"),
        (&workbook[..900], "cut off"),
    ];
    for (input, expected) in cases {
        let why = auto(input).map_or_else(|error| error.to_string(), |parsed| parsed.why_empty().unwrap_or_default());
        assert!(why.contains(expected), "{why}");
    }
}

#[test]
fn long_input_gives_the_same_result_in_any_pieces() {
    let rows = |row: fn(usize) -> String| (0..6_000).map(row).collect::<String>();
    let inputs = [
        format!("key,count\r\n{}", rows(|n| format!("\"é\r\n{n}\",2\r\n"))),
        format!("[{}]", rows(|n| format!("{{\"key\":\"é{n}\",\"count\":2}},"))),
        format!("[{0}{0}]", rows(|n| format!("{},", 1_000_000 + n))),
        rows(|n| format!("é-key-{n};é-key-{n};")),
    ];
    for input in inputs {
        let whole = parse(input.as_bytes(), &ParseOptions::default(), input.len()).expect("it is valid");
        assert_eq!((whole.keys.len(), whole.keys.weight_total(), whole.skipped.count()), (6_000, 12_000, 0));
        assert!(parse(input.as_bytes(), &ParseOptions::default(), 333) == Ok(whole));
    }
}

#[test]
fn a_row_that_is_too_long_is_skipped() {
    let input = format!("a\n{}\nb\n", "x".repeat(limits::ROW_BYTES_MAX + 9));
    let parsed = auto(input.as_bytes()).expect("the other rows are valid");
    assert_eq!((summary(&parsed).as_str(), parsed.keys.line(1), parsed.skipped.count()), ("a b", 3, 1));
}

#[test]
fn a_million_and_one_keys_are_refused_with_the_line() {
    let input: String = (0..=limits::KEYS_MAX).map(|number| number.to_string() + "\n").collect();
    let options = ParseOptions { format: Format::Lines, ..ParseOptions::default() };
    assert_eq!(parse(input.as_bytes(), &options, 8 << 10), Err(InputError::TooManyKeys { line: 1_000_001 }));
}

/// `SEEDS` makes it run for longer.
#[test]
fn damaged_input_gives_keys_or_an_error() {
    let texts = [LISTS, TABLES, TOOLS].concat().into_iter().map(|case| case.0.into());
    let seeds: Vec<Vec<u8>> = texts.chain(FILES.map(|case| file(case.0))).collect();
    let pieces = ["\"", ",", ";", "\t", "\r", "\n", "\0", " ", "é", "│", "|", ":", "-", "0", "{", "}", "[", "]", "\\"];
    let mut state = 7_u32;
    let mut random = move |below: usize| {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (state >> 8) as usize % below
    };
    for _ in 0..seeds::up_to(600).end {
        let mut input = seeds[random(seeds.len())].clone();
        for _ in 0..=random(4) {
            let at = random(input.len() + 1);
            match random(5) {
                0 => input.insert(at, random(256) as u8),
                1 => drop(input.drain(at..(at + random(9)).min(input.len()))),
                2 => input.extend_from_slice(&seeds[random(seeds.len())]),
                _ => drop(input.splice(at..at, pieces[random(pieces.len())].bytes())),
            }
        }
        let mut options = ParseOptions::default();
        if random(2) == 0 {
            options.format = Format::ALL[random(Format::ALL.len())].0;
            options.header = [Header::Auto, Header::Present, Header::Absent][random(3)];
            options.key_column = [Column::Auto, Column::Number(1), Column::Number(2)][random(3)].clone();
            options.blank_lines_are_keys = random(2) == 0;
        }
        let result = parse(&input, &options, input.len().max(1));
        let shown = String::from_utf8_lossy(&input);
        assert_eq!(parse(&input, &options, 1 + random(7)), result, "{shown:?}");
        if let Ok(parsed) = result {
            assert!(parsed.layout.key_column < parsed.layout.columns.len(), "{shown:?}");
            assert!(parsed.skipped.listed().is_sorted_by_key(|skipped| skipped.line), "{shown:?}");
            assert!(parsed.rows as usize >= parsed.keys.len(), "{shown:?}");
        }
    }
}
