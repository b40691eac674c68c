//! Draws the translated views in the pseudo-language and in the shipped languages, at every step of the course that
//! uses them. `VIEW=topic` limits the views. The shipped languages take turns, unless `FIXED_CASES=all` is set.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use engine::Time;
use messages::Language;
use picture::{Action, ControlKind, Picture, Segment, Shape, Size, ViewChange, check};
use player::{LessonRunner, Opening, Player};
use regex_lite::Regex;
use views::{Subject, View};

use crate::support::{LAPTOP, at_step, is_chosen, opening, shipped};

const PHONE: Size = Size::new(375.0, 392.0);
const ARTICLE: Size = Size::new(640.0, 420.0);
/// The number of events that are searched for errors.
const EVENTS_MAX: usize = 2_000;

/// The first place where each fault was seen.
type Faults = BTreeMap<String, String>;

/// Returns everything that a reader can see or hear.
fn texts(picture: &Picture) -> Vec<String> {
    let _language = picture.language.enter();
    let mut texts = vec![picture.summary.clone()];
    let label = |entry: &Segment| entry.label.clone();
    // The item `call` is a line of Java code.
    for item in picture.items.iter().filter(|item| item.id != "call") {
        texts.extend(item.label.clone().into_iter().chain(item.menu.iter().map(label)));
        texts.extend(item.parts.iter().filter_map(|part| match &part.shape {
            Shape::Text(text) => Some(text.content()),
            _ => None,
        }));
    }
    for control in &picture.controls {
        texts.extend([control.label.clone(), control.text().to_owned()]);
        match &control.kind {
            ControlKind::Menu(entries, _) | ControlKind::Segments(entries) => texts.extend(entries.iter().map(label)),
            ControlKind::Button(Action::Refuse(reason), _) => texts.push(reason.clone()),
            _ => {}
        }
    }
    texts.extend(picture.legend.iter().map(|entry| entry.label.clone()));
    texts.extend(picture.drops.iter().map(|zone| label(&zone.entry)));
    texts
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|sign: char| !sign.is_alphanumeric() && !"._-(…".contains(sign));
    words.map(|word| word.trim_start_matches('(').trim_end_matches('.'))
}

/// Returns the phrases that stay English: the messages of Kafka's errors in a run, and the names of client libraries.
fn kafka_phrases(player: &Player) -> Vec<String> {
    let events = player.timeline(0).clone().events(Time::ZERO, player.now(), EVENTS_MAX, &|_| true);
    let data = format!("{:?} {events:?}", player.snapshot(0, 0));
    let message = Regex::new(r#"exception: "\w*", message: "((?:[^"\\]|\\.)+)""#).expect("a valid pattern");
    let errors = data.match_indices("exception: ").filter_map(|(start, _)| message.captures(&data[start..]));
    let errors = errors.map(|found| found[1].replace('\\', ""));
    errors.chain(partitioner::clients().iter().map(|client| client.name.to_owned())).collect()
}

/// Returns a text without Kafka's phrases. A text may also be a single line of such a phrase.
fn own_text(text: &str, phrases: &[String]) -> String {
    let text = text.split_inclusive("Exception: ").next().unwrap_or_default();
    if text.contains(' ') && phrases.iter().any(|phrase| phrase.contains(text.trim_end_matches('…'))) {
        return String::new();
    }
    // A headline quotes only the first sentence of a long message.
    let first_sentences = phrases.iter().filter_map(|phrase| Some(phrase.split_once(". ")?.0));
    let long_phrases = phrases.iter().map(String::as_str).chain(first_sentences).filter(|phrase| phrase.contains(' '));
    long_phrases.fold(text.to_owned(), |text, phrase| text.replace(phrase.trim_end_matches('.'), ""))
}

/// Whether a word is ordinary English. Words such as `group.id`, `ProducerFenced`, `COMMIT` and `poll()` are not.
fn is_english(word: &str) -> bool {
    let mut letters = word.chars();
    let is_plain = letters.next().is_some_and(|first| first.is_ascii_alphabetic())
        && letters.all(|letter| letter.is_ascii_lowercase());
    is_plain && word.len() > 1 && word.contains(|letter| "aeiouyAEIOUY".contains(letter))
}

/// Returns the words that stay as they are: Kafka's own, and the names, keys and values in the run.
fn names(player: &Player) -> BTreeSet<String> {
    let runs = Vec::from_iter(player.runs.timelines().iter().map(|run| (run.scenario(), run.commands())));
    let Subject { labels, titles, .. } = player.subject();
    let data = format!("{runs:?} {labels:?} {titles:?}");
    let quoted = Regex::new(r#""([^"\\]|\\.)*""#).expect("a valid pattern");
    // A longer text is a description, which the views do not show.
    let quoted = quoted.find_iter(&data).map(|found| found.as_str()).filter(|text| text.split(' ').count() <= 5);
    let kafka = include_str!("kafka_words.txt").lines().filter(|line| !line.starts_with('#'));
    let parts = |word: &str| Vec::from_iter(word.split(['-', '_']).chain([word]).map(str::to_owned));
    quoted.chain(kafka).flat_map(words).flat_map(parts).collect()
}

/// Returns everything that lesson files and programs read.
fn identifiers(picture: &Picture) -> Vec<String> {
    let items = picture.items.iter().map(|it| format!("{} {:?} {:?}", it.id, it.names, it.omissions));
    let offers = player::offered(picture)
        .into_iter()
        .map(|it| format!("{} {:?} {:?}", it.id, it.action, views::click::commands(&it.action)));
    items.chain(offers).chain(picture.controls.iter().map(|control| control.id.clone())).collect()
}

/// Describes how the two pictures differ in what their headlines are about.
fn differences(english: &Picture, translated: &Picture) -> Option<String> {
    let [expected, found] = [english, translated].map(|it| it.headline.as_ref().map(|own| (own.kind, own.severity)));
    (found != expected).then(|| format!("the headline is {found:?}, but {expected:?} in English"))
}

fn load(tag: &str) -> Language {
    catalog::load(&shipped(&format!("languages/{tag}.po")), None, Language::ENGLISH).expect("a valid catalog")
}

fn in_language(source: &Player, view: View, subject: &Subject, language: Language) -> Player {
    let mut player = Player::of_timelines(source.runs.timelines().to_vec());
    player.runs.set_horizon(source.runs.horizon());
    player.set_view(view);
    player.set_reduced_motion(true);
    player.set_subject(Subject { language, ..subject.clone() });
    player
}

fn draw(player: &mut Player, size: Size) -> Rc<Picture> {
    player.picture(size).expect("the view draws")
}

/// Compares a moment of a run in the pseudo-language with the same moment in English.
fn pseudo_faults(source: &Player, view: View, subject: &Subject, turn: usize) -> Vec<String> {
    let mut english = in_language(source, view, subject, Language::ENGLISH);
    let mut pseudo = in_language(source, view, subject, catalog::pseudo());
    let mut faults = Vec::new();
    let moments = pseudo.key_moments().into_iter();
    let mut shown = Vec::from_iter(moments.flat_map(|moment| moment.short_label.into_iter().chain([moment.label])));
    for size in [PHONE, LAPTOP] {
        let (original, picture) = (draw(&mut english, size), draw(&mut pseudo, size));
        if check::flaws(&original, &[]).is_empty() {
            faults.extend(check::flaws(&picture, &[]).iter().map(|flaw| format!("at {} px: {flaw}", size.width)));
        }
        faults.extend(differences(&original, &picture));
        let translated = identifiers(&picture).into_iter().filter(|text| text.contains(['á', 'é', 'í', 'ó', 'ú']));
        faults.extend(translated.map(|text| format!("programs read translated text: {text}")));
        shown.extend(texts(&picture));
    }
    // Each step selects another item, so that all kinds of cards are opened.
    let picture = draw(&mut pseudo, LAPTOP);
    let clicks = picture.items.iter().filter_map(|item| item.click.as_ref());
    let selections = Vec::from_iter(clicks.filter(|action| matches!(action, Action::View(ViewChange::Select(_)))));
    if let Some(action) = selections.get(turn % selections.len().max(1)) {
        pseudo.perform(action).expect("selecting cannot fail");
        english.perform(action).expect("selecting cannot fail");
        let selected = draw(&mut pseudo, LAPTOP);
        faults.extend(differences(&draw(&mut english, LAPTOP), &selected));
        shown.extend(texts(&selected));
    }
    let (names, phrases) = (names(source), kafka_phrases(source));
    let has_english = |text: &str| words(text).any(|it| is_english(it) && !names.contains(it));
    // Removing the phrases is slow, and most texts do not need it.
    let is_initials = |text: &str| text.chars().count() == 2;
    let is_left = |text: &&String| !is_initials(text) && has_english(text) && has_english(&own_text(text, &phrases));
    faults.extend(shown.iter().filter(is_left).map(|text| format!("English is left: {text}")));
    faults
}

/// Returns the texts that end in an ellipsis, with the id of their item.
fn cut_texts(picture: &Picture) -> Vec<(&str, String)> {
    let parts = picture.items.iter().flat_map(|item| item.parts.iter().map(|part| (item.id.as_str(), &part.shape)));
    let texts =
        parts.filter_map(|(id, shape)| if let Shape::Text(text) = shape { Some((id, text.content())) } else { None });
    texts.filter(|(_, text)| text.ends_with('…')).collect()
}

/// Compares a moment of a run in each shipped language with the same moment in English.
fn shipped_faults(source: &Player, view: View, subject: &Subject, languages: &[Language]) -> Vec<String> {
    // A space between two Chinese characters, or ASCII punctuation after one.
    let misspaced = Regex::new("[一-龥，。：；、）] [一-龥（]|[一-龥）][:,;.] ").expect("a valid pattern");
    let mut english = in_language(source, view, subject, Language::ENGLISH);
    let mut faults = Vec::new();
    for &language in languages {
        let mut player = in_language(source, view, subject, language);
        for size in [PHONE, ARTICLE] {
            let original = draw(&mut english, size);
            let picture = draw(&mut player, size);
            assert_eq!(picture.language, language);
            let mut found = Vec::from_iter(differences(&original, &picture));
            if check::flaws(&original, &[]).is_empty() {
                found.extend(check::flaws(&picture, &[]).iter().map(ToString::to_string));
            }

            // A long name may be cut in English too.
            let already_cut = cut_texts(&original);
            let cut = cut_texts(&picture).into_iter().filter(|(id, _)| already_cut.iter().all(|other| other.0 != *id));
            found.extend(cut.map(|(id, text)| format!("the text of {id} is cut: {text}")));
            if language.tag().starts_with("zh") {
                let wrong = texts(&picture).into_iter().filter(|text| misspaced.is_match(text));
                found.extend(wrong.map(|text| format!("wrong spacing: {text}")));
            }
            faults.extend(found.iter().map(|fault| format!("in {language:?} at {} px: {fault}", size.width)));
        }
    }
    faults
}

/// Checks a view at each step that uses it. The overview shows the steps of `topic`, as the playground would.
fn check_view(view: View) {
    if !is_chosen(view.id()) {
        return;
    }
    let languages = ["de", "es", "zh"].map(load);
    let (mut faults, mut turn) = (Faults::new(), 0);
    for opening in steps_of(if view == View::Overview { View::Topic } else { view }) {
        let place = format!("{}/{}", opening.lesson.slug, opening.step.as_deref().unwrap_or_default());
        let source = LessonRunner::open(opening).expect("the step exists").1;
        let subject = if view == View::Overview { player::subjects::playground() } else { source.subject().clone() };
        let mut found = pseudo_faults(&source, view, &subject, turn);
        let in_turn = [languages[turn % languages.len()]];
        let chosen: &[Language] = if seeds::runs_all_fixed_cases() { &languages } else { &in_turn };
        found.extend(shipped_faults(&source, view, &subject, chosen));
        for fault in found {
            faults.entry(fault.replace(|sign: char| sign.is_ascii_digit(), "#")).or_insert(place.clone());
        }
        turn += 1;
    }
    assert!(turn >= 10, "only {turn} steps use the view");
    let report = Vec::from_iter(faults.iter().map(|(fault, place)| format!("{fault} ({place})")));
    assert!(report.is_empty(), "{} faults in {}:\n{}", report.len(), view.id(), report.join("\n"));
}

/// Returns an opening at each step of the acts that open in a view.
fn steps_of(view: View) -> Vec<Opening> {
    let files = std::fs::read_dir("../../../static/lessons")
        .expect("the folder exists")
        .map(|file| file.expect("a file").file_name());
    let slugs: BTreeSet<_> = files.filter_map(|name| Some(name.to_str()?.strip_suffix(".toml")?.to_owned())).collect();
    let mut steps = Vec::new();
    for slug in slugs {
        let start = opening(&slug);
        let acts = start.lesson.acts.iter().filter(|act| act.view.as_deref() == Some(view.id()));
        // The openings of a lesson share the runs that have been simulated.
        let at = |step: &course::Step| Opening { step: Some(step.id.clone()), ..start.clone() };
        steps.extend(acts.flat_map(|act| &act.steps).map(at));
    }
    steps
}

macro_rules! views {
    ($($name:ident: $view:ident),*) => {
        $(#[test]
        fn $name() {
            check_view(View::$view);
        })*
    };
}

views!(keys: Keys, producer: Producer, topic: Topic, overview: Overview, transaction: Transaction, group: Group);
views!(replication: Replication, cluster: Cluster, consumer: Consumer, timeline: Timeline);

#[test]
fn the_other_views_stay_english() {
    let source = at_step("exactly-once", "crash-loop").1;
    for view in View::ALL.into_iter().filter(|view| view.language(catalog::pseudo()).is_english()) {
        let [english, pseudo] = [Language::ENGLISH, catalog::pseudo()]
            .map(|language| draw(&mut in_language(&source, view, &Subject::default(), language), LAPTOP));
        assert_eq!((texts(&pseudo), pseudo.language), (texts(&english), Language::ENGLISH), "{}", view.id());
    }
}

#[test]
fn check_warns_about_a_view_that_stays_english() {
    let warnings = |first_line: &str, page: Language| {
        let text = format!("{first_line}\ntopic orders partitions=1\nproducer shop\nshop send orders alice");
        let problems = page.within(|| player::figures::check(&text)).problems;
        Vec::from_iter(problems.into_iter().map(|problem| problem.message).filter(|it| it.contains("not translated")))
    };
    let german = load("de");
    let expected = ["The storage view is not translated, so its picture is in English instead of de."];
    assert_eq!(warnings("storage language=de", Language::ENGLISH), expected);
    assert_eq!(warnings("storage", german), expected);
    for (first_line, page) in
        [("storage", Language::ENGLISH), ("storage language=en-GB", german), ("replication", german)]
    {
        assert_eq!(warnings(first_line, page), [""; 0], "{first_line}");
    }
}

#[test]
fn chinese_has_spaces_only_around_latin_names_and_numbers() {
    let _chinese = load("zh").enter();
    assert_eq!(messages::list(["甲", "乙", "丙"]), "甲、乙和丙");
    assert_eq!(messages::list(["A", "B", "C"]), "A、B 和 C");
    assert_eq!(messages::list(["甲 乙", "C"]), "甲 乙和 C");
    assert_eq!(messages::sentences(&"甲。", &"B。"), "甲。B。");
    assert_eq!(load("de").within(|| messages::list(["甲", "乙"])), "甲 und 乙");
}
