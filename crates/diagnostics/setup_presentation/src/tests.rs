//! Tests the setup form, its cards and the playground's imports.

use engine::Scenario;
use failures::{Kind, Options};
use import::origins::{File, FileStatus, Origin, Owner, Side};
use setup_check::{Check, Question, Setup, Value, names};

use super::cards::{Card, Edit, Row};
use super::controls::Control;
use super::form::Form;
use super::imports::Imports;
use super::paths::short_name;
use super::questions::{self, Reply};
use super::verdicts::{Results, Status};

const SIDES: [Side; 3] = [Side::Producer, Side::Cluster, Side::Consumer];
const ACKS_1: &str = "bootstrap.servers=localhost:9092\nacks=1";
const UNKNOWN_ACKS: &str = "spring.kafka.producer.acks=${ACKS}";
const CONSUMER: &str = "bootstrap.servers=localhost:9092\ngroup.id=billing";

fn paste(form: &mut Form, text: &str) {
    form.paste(text, None);
    assert!(form.advance(&|| true));
}

fn pasted(text: &str) -> Form {
    let mut form = Form::new(Setup::blank());
    paste(&mut form, text);
    form
}

fn acks(setup: &Setup) -> Value {
    setup.values().iter().find(|value| value.name == names::ACKS).unwrap().clone()
}

fn set(Value { owner, name, .. }: Value, value: &str) -> Edit {
    Edit::Set { owner, name, value: value.to_owned() }
}

fn rows(setup: &Setup) -> Vec<Row> {
    let cards = SIDES.map(|side| Card::new(setup, side, None, None));
    cards.into_iter().flat_map(|card| [card.rows, card.more].concat()).collect()
}

#[test]
fn every_value_is_on_a_card_and_can_be_set_to_what_its_control_shows() {
    let setup = Setup::blank();
    assert_eq!(SIDES.map(|side| Card::new(&setup, side, None, None).rows.len()), [4, 5, 4]);
    assert_eq!(rows(&setup).len(), setup.values().len());
    for Row { value, control, .. } in rows(&setup) {
        let shown = value.value.clone().unwrap();
        if let Control::Segments(choices) | Control::Menu(choices) = &control {
            assert!(choices.iter().any(|(choice, _)| *choice == shown), "{value:?}");
        }
        assert_eq!(set(value.clone(), &shown).apply(&setup).err(), None, "{value:?}");
    }
}

#[test]
fn the_first_file_replaces_edits_and_later_files_keep_them() {
    let mut form = Form::new(Setup::blank());
    form.edit(&set(acks(form.setup()), "0")).unwrap();
    assert!(form.starts_afresh());
    paste(&mut form, UNKNOWN_ACKS);
    assert_eq!(acks(form.setup()).value, None);
    form.edit(&set(acks(form.setup()), "all")).unwrap();
    paste(&mut form, CONSUMER);
    assert_eq!(acks(form.setup()).origin, Origin::Set);
    assert_eq!(rows(form.setup()).iter().filter(|row| row.can_undo).count(), 1);
    form.remove("paste 2");
    form.advance(&|| true);
    assert_eq!(form.setup().scenario().consumers, []);
}

#[test]
fn a_paste_is_split_into_its_files_and_a_replaced_file_is_named() {
    let mut form = pasted(&format!("# producer.properties\n{ACKS_1}\n# consumer.properties\n{CONSUMER}"));
    assert_eq!(acks(form.setup()).origin.place().unwrap().to_string(), "producer.properties:2");
    assert_eq!((form.files().len(), form.notice()), (2, None));
    paste(&mut form, "==> producer.properties <==\nacks=0");
    assert_eq!(acks(form.setup()).value.as_deref(), Some("0"));
    assert!(form.notice().unwrap().contains("producer.properties"));
}

#[test]
fn a_text_that_is_refused_can_be_removed() {
    let mut form = pasted("Dear diary");
    assert!(form.refusal().is_some(), "{:?}", form.setup().scenario());
    assert!(form.why_unread("paste 1").is_some(), "{:?}", form.files());
    form.remove("paste 1");
    assert_eq!((form.refusal(), form.files()), (None, Vec::new()));
}

#[test]
fn a_finding_comes_first_and_its_card_shows_the_client_and_the_cause() {
    let form = pasted("==> a/producer.properties <==\nacks=all\n==> b/producer.properties <==\nacks=0");
    let mut check = Check::new(Setup::clone(form.setup()), Options { runs: 20, ..Options::default() }).unwrap();
    let results = Results { report: &check.report(), progress: check.progress(), is_running: true };
    let lost = results.verdict(Kind::Lost).unwrap();
    assert_eq!(results.status(lost), Status::Searching);
    assert_eq!(Results { is_running: false, ..results }.status(lost), Status::NotJudged);
    while check.step() {}
    let results = Results { report: &check.report(), progress: check.progress(), is_running: false };
    assert!(results.order().iter().is_sorted_by_key(|kind| results.status(results.verdict(*kind).unwrap())));
    assert_eq!(results.causes(Kind::Lost).flat_map(|cause| &cause.clients).count(), 1);
    let finding = results.verdict(Kind::Lost).unwrap().finding.as_ref();
    let shown = |picked: Option<&Owner>| {
        let row = Card::new(form.setup(), Side::Producer, picked, finding).rows.remove(1);
        (row.value.value.unwrap(), row.is_blamed)
    };
    assert_eq!(shown(None), ("0".to_owned(), true));
    assert_eq!(shown(Some(&acks(form.setup()).owner)), ("all".to_owned(), false));
}

#[test]
fn an_unknown_stays_unknown_in_the_playground() {
    let mut imports = Imports::default();
    let mut import = |text, onto: Option<&Scenario>| {
        let pasted = import::read(text);
        let own = pasted.scenario.unwrap();
        let mut scenario = onto.map_or(own.clone(), |onto| import::merge(onto.clone(), &own));
        imports.record(&mut scenario, &pasted.report);
        scenario
    };
    let (mut unknown, known) = (import(UNKNOWN_ACKS, None), import(ACKS_1, None));
    let extended = import(CONSUMER, Some(&unknown));
    let mut reloaded = Imports::default();
    assert!(!reloaded.setup(&unknown).unwrap().origins().gaps.is_empty(), "another browser must not judge it");
    reloaded.load(&imports.stored());
    let origin = |scenario: &Scenario| acks(&reloaded.setup(scenario).unwrap()).origin;
    assert!(origin(&unknown).is_unknown() && origin(&extended).is_unknown());
    assert_eq!(origin(&known).place().map(|place| place.line), Some(2));
    unknown.producers[0].configs.insert("acks".to_owned(), "all".to_owned());
    assert_eq!(origin(&unknown), Origin::Set);
}

fn about_loss(form: &Form) -> Vec<Question> {
    let mut check =
        Check::new(Setup::clone(form.setup()), Options { runs: 12, ..Options::default() }).expect("it runs");
    while check.step() {}
    check.report().questions.into_iter().filter(|it| it.harms.contains(&Kind::Lost)).collect()
}

#[test]
fn an_answer_is_saved_and_opened_and_goes_stale_when_its_file_changes() {
    let project = format!("==> application.properties <==\n{UNKNOWN_ACKS}");
    let (mut form, mut on_card, mut shown) = (pasted(&project), pasted(&project), Vec::new());
    let open = about_loss(&form);
    let reply = |value: &str| Reply { question: open[0].clone(), value: value.to_owned() };
    assert!(form.answer(reply("some")).is_err() && !form.has_answers());
    form.answer(reply("all")).unwrap();
    questions::update(&mut shown, form.replies(), &[], false);
    assert_eq!(shown, [reply("all")]);
    on_card.edit(&set(acks(on_card.setup()), "all")).unwrap();
    for saved in [form, on_card].map(|form| form.answers_file(&[]).unwrap()) {
        let mut opened = pasted(&format!("==> logarium.toml <==\n{saved}\n# password=hunter2"));
        paste(&mut opened, &project);
        assert_eq!(acks(opened.setup()).value.as_deref(), Some("all"), "{saved}");
        assert!(!opened.stored_answers().contains("hunter2"));
        paste(&mut opened, &project.replace("${ACKS}", "1"));
        let check = Check::new(Setup::clone(opened.setup()), Options::default()).unwrap();
        assert!(check.report().questions[0].stale.is_some());
    }
}

#[test]
fn files_with_the_same_name_are_told_apart() {
    let paths = ["shop/cart/src/main/app.yml", "shop/mail/src/main/app.yml", "shop/mail/send.py"];
    let files = paths.map(|path| File { name: path.to_owned(), status: FileStatus::Read });
    assert_eq!(paths.map(|path| short_name(path, &files)), ["cart/…/app.yml", "mail/…/app.yml", "send.py"]);
}

#[test]
fn stored_answers_open_again_after_a_secret_was_cut_out_of_a_string() {
    let mut form = pasted("==> logarium.toml <==\nexclude = [\"password=hunter2\"]");
    let stored = form.stored_answers();
    assert!(form.has_answers() && !stored.contains("hunter2"));
    assert_eq!(form.restore_answers(&stored), Ok(()));
}
