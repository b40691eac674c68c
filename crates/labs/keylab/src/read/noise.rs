//! Lines that get copied along with data: prompts, comments, table borders and the messages of tools.

use memchr::memchr;

pub const BORDER: &str = "A table border";
pub const KAFKA_MESSAGE: &str = "A message from the Kafka tool";
pub const COMMAND: &str = "A command";
const SQL_SUMMARY: &str = "The query's summary";

const PREFIXES: [(&str, &str); 24] = [
    ("```", "A code fence"),
    ("~~~", "A code fence"),
    ("# ", "A comment"),
    ("## ", "A comment"),
    ("// ", "A comment"),
    ("#TYPE ", "A comment"),
    ("$ ", COMMAND),
    ("mysql> ", COMMAND),
    ("sqlite> ", COMMAND),
    ("ksql> ", COMMAND),
    ("Processed a total of ", KAFKA_MESSAGE),
    ("% ", KAFKA_MESSAGE),
    ("^C", KAFKA_MESSAGE),
    ("SLF4J", KAFKA_MESSAGE),
    ("log4j:", KAFKA_MESSAGE),
    ("org.apache.kafka.common.errors.", KAFKA_MESSAGE),
    ("The consumer rebalance protocol ", KAFKA_MESSAGE),
    ("Option --", KAFKA_MESSAGE),
    ("Warning: --", KAFKA_MESSAGE),
    ("WARNING: ", KAFKA_MESSAGE),
    ("Query terminated", SQL_SUMMARY),
    ("Limit Reached", SQL_SUMMARY),
    ("only showing top ", SQL_SUMMARY),
    ("Name: count, dtype: ", SQL_SUMMARY),
];

/// By first byte. Most lines need no comparison with any prefix.
static STARTS_A_PREFIX: [bool; 256] = {
    let (mut table, mut index) = ([false; 256], 0);
    while index < PREFIXES.len() {
        table[PREFIXES[index].0.as_bytes()[0] as usize] = true;
        index += 1;
    }
    table
};

const TOOLS: [&str; 5] = ["kafka-console-consumer", "kafka-avro-console-consumer", "kcat ", "kafkacat ", "rpk topic "];

/// What the line is, as a noun phrase, if it is not data.
pub fn describe(line: &str) -> Option<&'static str> {
    let first = *line.as_bytes().first()?;
    if STARTS_A_PREFIX[usize::from(first)]
        && let Some((_, what)) = PREFIXES.iter().find(|(it, _)| it.as_bytes()[0] == first && line.starts_with(it))
    {
        return Some(what);
    }
    if declared_delimiter(line).is_some() {
        return Some("Excel's declaration of the separator");
    }
    if is_border(line) {
        return Some(BORDER);
    }
    // Everything below contains a space, which most lines of keys do not. Only the start is searched, to be fast.
    let start = &line[..line.floor_char_boundary(160)];
    let space = memchr(b' ', start.as_bytes())?;
    let (word, rest) = (&start[..space], &start[space + 1..]);
    if is_row_count(word, rest) || word == "Time:" && rest.ends_with(" ms") {
        Some(SQL_SUMMARY)
    } else if first == b'[' && ["] WARN ", "] ERROR ", "] INFO "].iter().any(|level| rest.contains(level)) {
        (rest.contains("[Consumer ") || is_kafka_log(line)).then_some(KAFKA_MESSAGE)
    } else if is_command(word, rest, start) {
        Some(COMMAND)
    } else {
        None
    }
}

/// Kafka's tools end each log line with the name of the logger.
fn is_kafka_log(line: &str) -> bool {
    line.rsplit_once(" (").is_some_and(|(_, logger)| logger.contains("kafka.") && logger.ends_with(')'))
}

fn is_command(word: &str, rest: &str, line: &str) -> bool {
    let is_psql_prompt = word.ends_with("=#") || word.ends_with("=>") && rest.ends_with(';');
    is_psql_prompt || !line.contains('\t') && line.contains(" -") && TOOLS.iter().any(|tool| line.contains(tool))
}

/// `(2 rows)`, `2 rows in set (0.00 sec)`, `(2 rows affected)`, `2 rows selected.`
fn is_row_count(word: &str, rest: &str) -> bool {
    let number = word.strip_prefix('(').unwrap_or(word);
    if number.is_empty() || !number.bytes().all(|byte| byte.is_ascii_digit()) {
        return false;
    }
    let Some(ending) = rest.strip_prefix("rows").or_else(|| rest.strip_prefix("row")) else { return false };
    [")", " in set", " affected", " selected"].iter().any(|known| ending.starts_with(known))
}

fn is_border(line: &str) -> bool {
    let is_stroke = |character: char| matches!(character, '-' | '=' | '\u{2500}'..='\u{257f}');
    let is_joint = |character: char| matches!(character, '+' | '|' | ':' | ' ' | ',');
    let strokes_min = || if line.contains(['|', '+']) { 2 } else { 3 };
    line.chars().all(|it| is_stroke(it) || is_joint(it)) && line.matches(is_stroke).count() >= strokes_min()
}

/// The delimiter in a line such as `sep=;`.
pub fn declared_delimiter(line: &str) -> Option<u8> {
    let line = line.as_bytes();
    let (name, rest) = line.strip_prefix(b"\"").unwrap_or(line).split_at_checked(4)?;
    let (delimiter, padding) = rest.split_first()?;
    let is_declared = name.eq_ignore_ascii_case(b"sep=") && b",;\t|".contains(delimiter);
    (is_declared && padding.iter().all(|byte| b"\",; ".contains(byte))).then_some(*delimiter)
}
