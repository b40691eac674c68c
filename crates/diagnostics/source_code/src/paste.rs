//! Finds source code in pasted text that has no file name, and detects its language.

use crate::language::Language::{self, CSharp, Go, Java, JavaScript, Kotlin, Python, TypeScript};
use crate::tokens::{Kind, Scanner};

const LINES_MAX: usize = 2_000;
const LINE_BYTES_MAX: usize = 2_000;

/// Token sequences that identify each language and never occur in config files. `^` is the start of a line, `W` is any
/// word, and `S` is any string. On a tie, the first language wins.
const SIGNS: [(Language, &[&str]); 7] = [
    (
        Java,
        &[
            "^ import org .",
            "^ import java .",
            "^ package W .",
            ". put ( S ,",
            ". put ( W .",
            ". put ( W ,",
            ". setProperty ( S",
            ". setProperty ( W . W ,",
            "new Properties (",
            "new W < >",
            "new KafkaProducer <",
            "new KafkaProducer (",
            "new KafkaConsumer <",
            "new KafkaConsumer (",
            "new NewTopic (",
            "Map . of (",
            "^ @ Bean",
            "^ @ KafkaListener",
            "< String ,",
            "^ public class W",
            "static final W",
            "TopicBuilder . name (",
        ],
    ),
    (
        Kotlin,
        &[
            "val W =",
            "val W :",
            "fun W (",
            ". apply {",
            "mapOf (",
            ":: class",
            "[ ProducerConfig .",
            "[ ConsumerConfig .",
        ],
    ),
    (
        Python,
        &[
            "^ from W import",
            "^ from W . W import",
            "^ import confluent_kafka",
            "^ import kafka ^",
            "def W (",
            "^ self . W =",
            "= Producer (",
            "= Consumer (",
            "^ Producer (",
            "^ Consumer (",
            "confluent_kafka . W (",
            "= W . Producer ( {",
            "= W . Consumer ( {",
            "return Producer (",
            "return Consumer (",
            "SerializingProducer (",
            "DeserializingConsumer (",
            "= AvroProducer (",
            "= AvroConsumer (",
            "AIOProducer (",
            "AIOConsumer (",
            "= KafkaProducer (",
            "= KafkaConsumer (",
            "^ KafkaProducer (",
            "^ KafkaConsumer (",
            "= kafka . KafkaProducer (",
            "= kafka . KafkaConsumer (",
            "AIOKafkaProducer (",
            "AIOKafkaConsumer (",
            "= NewTopic (",
            "^ NewTopic (",
            "= dict (",
            "^ while True :",
            "^ W [ S ] =",
        ],
    ),
    (
        Go,
        &[
            "^ W := W . W (",
            "^ W := &",
            "^ W := [",
            "^ W , W :=",
            "^ func W (",
            "^ func (",
            "^ package main",
            "err != nil",
            "= sarama .",
            "& kafka . W {",
            "( kafka . W {",
            "= kafka . W {",
            "kafka . Writer {",
            "kafka . WriterConfig {",
            "kafka . ReaderConfig {",
            "kafka . TopicConfig {",
            "kafka . ConfigMap {",
            "^ kgo . W (",
            "^ W . Producer . W",
            "^ W . Consumer . W",
        ],
    ),
    (
        JavaScript,
        &[
            "const W =",
            "const {",
            "^ let W =",
            ", function (",
            "console . log (",
            "new Producer ( {",
            "new KafkaConsumer ( {",
            "require ( S )",
            "} from S",
            "import W from S",
            "new Kafka (",
            "new Kafka .",
            ". producer (",
            ". consumer (",
            ". send ( {",
            ". run ( {",
            ". subscribe ( {",
            "module . exports",
        ],
    ),
    (TypeScript, &["const W : W =", ") : Promise <"]),
    (
        CSharp,
        &[
            "^ using Confluent .",
            "^ using System",
            "new ProducerConfig {",
            "new ProducerConfig ^",
            "new ProducerConfig ( )",
            "new ConsumerConfig {",
            "new ConsumerConfig ^",
            "new ConsumerConfig ( )",
            "new ProducerBuilder",
            "new ConsumerBuilder",
            "= Acks .",
            "= AutoOffsetReset .",
            "< string , string > {",
            "new Dictionary <",
            "new TopicSpecification",
        ],
    ),
];

/// Token sequences that identify Rust, C and C++, which are not supported.
const OTHER_LANGUAGES: [&str; 6] =
    [":: new (", "^ use W ::", "^ let mut W", "fn W (", "rd_kafka_conf_set (", "RdKafka ::"];

/// Line prefixes of config formats that may contain embedded code.
const OTHER_FORMATS: [&str; 7] = ["apiVersion:", "services:", "spring:", "resource \"", "module \"", "[[", "[cluster]"];

impl Language {
    /// Detects the language of pasted text, which may be a fragment or a Markdown code block.
    pub fn of_text(text: &str) -> Option<Language> {
        if text.lines().any(|line| OTHER_FORMATS.iter().any(|start| line.starts_with(start))) {
            return None;
        }
        let text = &without_console(text);
        match Markdown::split(text) {
            Some(markdown) => markdown.language.or_else(|| guess(&markdown.code)),
            None => guess(text),
        }
    }
}

/// Removes the prompts and tracebacks of Python's console. The lines keep their numbers.
pub(crate) fn without_console(text: &str) -> String {
    let (mut code, mut is_typing, mut traceback_indent) = (String::new(), false, None);
    for line in text.lines() {
        let content = line.trim_start();
        let indent = line.len() - content.len();
        let typed = content
            .strip_prefix(">>> ")
            .or(content.strip_prefix("...").filter(|_| is_typing).map(|rest| rest.strip_prefix(' ').unwrap_or(rest)));
        is_typing = typed.is_some();
        // A traceback ends with its exception, unless it is cut short.
        let is_exception = || content.split(':').next().is_some_and(|name| !name.contains([' ', '(', '=', '`']));
        let is_traceback = traceback_indent.is_some_and(|start| indent > start || is_exception());
        traceback_indent = traceback_indent.filter(|start| indent > *start);
        if content.starts_with("Traceback (") {
            traceback_indent = Some(indent);
        } else if !is_traceback {
            code += typed.unwrap_or(line);
        }
        code.push('\n');
    }
    code
}

/// Markdown text, split into code and prose. Both parts keep the original line numbers.
#[derive(Default)]
pub(crate) struct Markdown {
    pub code: String,
    pub prose: String,
    language: Option<Language>,
}

impl Markdown {
    /// Splits Markdown text. Returns `None` if there is no code fence, or if the fence is inside a docstring or
    /// comment.
    pub fn split(text: &str) -> Option<Markdown> {
        let before = &text[..text.find("```")?];
        let is_quoted = before.matches("\"\"\"").count() % 2 == 1 || before.rfind("/*") > before.rfind("*/");
        let (mut markdown, mut fence, mut has_fence) = (Markdown::default(), None, false);
        for line in text.lines() {
            match (line.trim().strip_prefix("```").filter(|tag| !tag.contains("```")), fence) {
                (Some(_), Some(_)) => fence = None,
                (Some(tag), None) => {
                    let language = Language::named(tag.trim());
                    markdown.language = markdown.language.or(language);
                    fence = Some(tag.is_empty() || (language.is_some() && language == markdown.language));
                    has_fence = true;
                }
                (None, Some(true)) => markdown.code += line,
                (None, _) => markdown.prose += line,
            }
            markdown.code.push('\n');
            markdown.prose.push('\n');
        }
        (has_fence && !is_quoted && !markdown.code.trim().is_empty()).then_some(markdown)
    }
}

fn guess(text: &str) -> Option<Language> {
    let mut tokens = Vec::new();
    let is_code = |line: &&str| !line.is_empty() && !line.starts_with(['#', '*', '!']) && !line.starts_with("at ");
    for line in text.lines().take(LINES_MAX).map(str::trim).filter(is_code) {
        tokens.push(Kind::Mark("^"));
        tokens.extend(Scanner::new(&line[..line.floor_char_boundary(LINE_BYTES_MAX)], Java).map(|token| token.kind));
    }
    if OTHER_LANGUAGES.iter().any(|sign| has(&tokens, sign)) {
        return None;
    }
    let score = |(language, signs): &(Language, &[&str])| {
        // Kotlin and C# also match some Java patterns, so their own patterns have more weight.
        let weight = if matches!(language, Kotlin | CSharp) { 10 } else { 1 };
        (*language, weight * signs.iter().filter(|sign| has(&tokens, sign)).count())
    };
    let best = SIGNS.iter().rev().map(score).max_by_key(|(_, score)| *score).filter(|(_, score)| *score > 0);
    best.map(|(language, _)| language).or_else(|| is_dict(&tokens).then_some(Python))
}

fn has(tokens: &[Kind], sign: &str) -> bool {
    let sign: Vec<&str> = sign.split(' ').collect();
    let fits = |(token, part): (&Kind, &&str)| match token {
        Kind::Word(_) if *part == "W" => true,
        Kind::Word(text) | Kind::Mark(text) => text == part,
        Kind::Text(..) => *part == "S",
        _ => false,
    };
    tokens.windows(sign.len()).any(|window| window.iter().zip(&sign).all(fits))
}

/// Whether the tokens are a Python dict. An assignment, single quotes, `True` or `False` rule out JSON.
fn is_dict(tokens: &[Kind]) -> bool {
    let mut start = tokens.iter().filter(|token| **token != Kind::Mark("^"));
    if start.next() == Some(&Kind::Mark("{")) {
        return matches!(start.next(), Some(Kind::Text(_, '\'')))
            || has(tokens, "S : True")
            || has(tokens, "S : False");
    }
    let is_of_client =
        |key: &str| ["bootstrap", "acks", "group", "enable", "auto"].iter().any(|it| key.starts_with(it));
    let is_client_key = |token: &Kind| matches!(token, Kind::Text(key, _) if is_of_client(key));
    (has(tokens, "^ W = { S :") || has(tokens, "^ W = { ^ S :")) && tokens.iter().any(is_client_key)
}
