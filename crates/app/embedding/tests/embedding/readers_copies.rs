//! What readers get: no comments, and no answers in an address.

use course::link::{LinkScenario, SavedScript, Shared, decode, encode};
use embedding::draft::{self, examples};
use embedding::readers_copy::{of_attribute, of_figure};
use embedding::{frame, reader_link};
use routes::Location;

const QUESTION: &str = "topic\np send t a\nask \"Where does it go?\"\nright \"It stays\"\nwrong \"It moves\"";

#[test]
fn every_kind_of_line_loses_its_comment_and_keeps_its_text() {
    let figures = [
        "topic\ntopic t partitions=2 | 3\np send t a#b,\"c # d\"\n\nexpect lost=0\ncaption Step #1, in C#",
        "topic\ncaption \"A # b\"\nheading It's #1\np send t a\nnote t \"x # y\"\nnote p Sends #1",
        "topic\ntopic t partitions=2 vs 3\nsides Before #1, After\np send t a\ntitle \"A\" and b",
        "group\ngroup A\nstep One member #1\nask Is #1 idle? idle=0 | 1\nB join\ngoal \"Stop # it\"\nhint Try #2",
        "topic\np send t a\nask 「Why # not?」\nright \"Der Wert „a“ #1\" “对 #2”\nwrong 「a #3」",
        "topic\nright send t a\nnote send t b",
        "sketch\nservice \"a # b\"\nheading Two #1 boxes\ncaption Boxes",
    ];
    for text in figures.into_iter().chain(examples().iter().map(|example| example.text)) {
        let text = &of_figure(text);
        let commented = String::from_iter(text.lines().map(|line| {
            if line.is_empty() { "\n".to_owned() } else { format!("{line} # Bob's \"note\" a=b\r\t#Bob\r\n") }
        }));
        assert_eq!(&of_figure(&format!("```logarium\n# Bob\n{commented}```")), text);
    }
    for text in figures {
        assert_eq!(of_figure(text), text);
    }
    assert_eq!(
        of_figure("keys a# Bob\ntopic t #Bob\u{2028}\u{200b}# Bob\ncaption \"A\"#Bob"),
        "keys a\ntopic t\ncaption \"A\""
    );
}

#[test]
fn a_lesson_loses_its_comments_and_keeps_strings_that_look_like_comments() {
    let values = [r##""a \" # b""##, r"'c:\'", r#""""#, "\"\"\"\n# \"Title\" \\\"\"\"\n\"\"\"\"", "'''it's // #''''"];
    for value in values {
        let text = format!("# it's\r\na = {value}# \"x'\nb = [ # Bob\n1]");
        assert_eq!(of_attribute("lesson-text", &text), format!("\na = {value}\nb = [ \n1]"));
    }
    let json = of_attribute("lesson-text", "// Bob\n{ /* it's Bö\n */ \"a\": \"// #\", // Bob\n}");
    assert_eq!(Vec::from_iter(json.split_whitespace()), ["{", "\"a\":", "\"//", "#\",", "}"]);
}

#[test]
fn the_figure_text_in_a_lesson_loses_its_comments() {
    let toml =
        "title = \"T\"\nscenario = '''\n# Bob\ntopic # Bob\np send t \"a # b\"\n'''\n[[step]]\ncaption = \"# One\"";
    let json = r##"{ "title": "T", "scenario": "topic # Bob\np send t \"a # b\"", "step": [{ "caption": "# One" }] }"##;
    for text in [toml, json] {
        let copy = of_attribute("lesson-text", text);
        assert!(!copy.contains("Bob") && copy.contains("a # b") && copy.contains("# One"), "{copy}");
        let read = |text: &str| course::OwnLesson::read_with("a", text.as_bytes(), player::figure_scenario).unwrap();
        assert_eq!(read(&copy).scenario, read(text).scenario);
    }
}

#[test]
fn a_share_link_loses_its_script_and_keeps_its_run() {
    let run = Shared::new(LinkScenario::Name("exactly-once".to_owned()));
    let script = Some(SavedScript {
        text: "topic # Bob".to_owned(),
        has_base: true,
        is_ahead: false,
        has_former_defaults: false,
    });
    let link = encode(&Shared { script, ..run.clone() });
    assert_eq!(decode(&of_attribute("link", &link)), Ok(run));
}

#[test]
fn no_address_shows_an_answer() {
    let attributes = [("figure", QUESTION.to_owned())];
    let (in_frame, for_readers) = (frame::address("", "T", &attributes), reader_link::fragment("T", &attributes));
    assert_eq!(in_frame, format!("frame.html?read={}&height=fill", for_readers.strip_prefix("#/read/").unwrap()));
    for address in [in_frame, draft::link(QUESTION).to_string(), draft::playground_link(QUESTION).to_string()] {
        assert!(!address.contains("stays"), "{address}");
    }
}

#[test]
fn a_link_to_edit_with_a_damaged_text_is_refused() {
    let mut link = draft::link(QUESTION);
    link.query[0].1.truncate(30);
    assert!(draft::linked(&Location::parse(&link.to_string())).unwrap().unwrap_err().contains("incomplete"));
}

#[test]
fn keys_stay_text_in_a_frame() {
    let address =
        frame::address("https://x/", "", &[("view", "keys".to_owned()), ("keys", "a&b,\"c\",<d> é".to_owned())]);
    assert_eq!(address, "https://x/frame.html?view=keys&keys=a%26b,%22c%22,%3Cd%3E+%C3%A9&height=fill");
    assert!(frame::jupyter(&address, 400).contains(&format!("\"{address}\"")));
    let iframe = frame::iframe(&address, "\"Keys\"", 402);
    assert!(iframe.starts_with("<iframe title=\"&quot;Keys&quot;\" width=\"640\" height=\"402\""), "{iframe}");
}

#[test]
fn a_figure_fills_its_frame_unless_it_has_panels() {
    let fills = |text: &str| frame::can_fill(&[("figure", text.to_owned())]);
    assert!(fills("topic show=offsets\np send log a") && fills(QUESTION));
    assert!(!fills("# Ours\ntopic show=offsets,log\np send t a"));
}
