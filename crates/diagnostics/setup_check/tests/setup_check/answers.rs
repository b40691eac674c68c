//! Tests the setup check's questions, and the answers in `logarium.toml`.

use std::collections::BTreeMap;

use engine::InputError;
use failures::{Kind, Options};
use import::repository::Selection;
use setup_check::Judgment::{Found, NotFound, NotJudged};
use setup_check::{Answers, Check, Question, Report, Setup};

use crate::{BROKER, finish, start};

type Files<'a> = &'a [(&'a str, &'a str)];

const SAFE: (&str, &str) = ("producer.properties", "acks=all\nenable.idempotence=true");
const RUST: &str = "use rdkafka::producer::FutureProducer;\nlet out = config.set(\"acks\", \"all\").create();";
const PYTHON: &str = "from kafka import KafkaProducer\nout = KafkaProducer(acks=0)\nout.send('carts', b'')";

fn open_in(folder: &str, files: Files, answers: &str) -> Result<(Setup, Answers), InputError> {
    let mut selection = Selection::new();
    selection.start_folder(folder);
    for (name, text) in [(Answers::FILE_NAME, answers)].iter().chain(files) {
        let path = format!("{folder}/{name}");
        if selection.wants(&path) {
            selection.add(&path, text.as_bytes());
        }
    }
    let mut chosen = selection.finish()?;
    let answers = Answers::take(&mut chosen)?.expect("a folder has answers");
    let pasted = import::file::read_with(&chosen.joined(), &import::Options { profiles: answers.profiles() });
    Ok((Setup::answered(pasted, &answers)?, answers))
}

pub fn open(files: Files, answers: &str) -> (Setup, Answers) {
    open_in("shop", files, answers).unwrap_or_else(|error| panic!("{error}\n{files:?}\n{answers}"))
}

pub fn glance(setup: &Setup) -> Report {
    finish(Check::new(setup.clone(), Options { runs: 3, ..Options::default() }).expect("the setup runs"))
}

pub fn stale(setup: &Setup) -> Vec<Question> {
    start(setup).report().questions.into_iter().filter(|question| question.stale.is_some()).collect()
}

/// Returns the answers file after `--init` has added its `read` lines.
pub fn recorded(files: Files, text: &str) -> String {
    let (setup, answers) = open(files, text);
    answers.with_questions(&setup, &[]).expect("the file stays valid").to_text()
}

pub fn values<'a>(setup: &'a Setup, name: &str) -> Vec<&'a str> {
    setup.values().iter().filter(|it| it.name == name).filter_map(|it| it.value.as_deref()).collect()
}

#[test]
fn a_few_answers_give_the_expected_verdict() {
    #[derive(serde::Deserialize)]
    struct Case {
        harm: String,
        is_found: bool,
        /// The true answers, by the id of their question.
        answers: BTreeMap<String, String>,
        files: BTreeMap<String, String>,
    }
    for entry in std::fs::read_dir("../../../tests/data/answers").unwrap() {
        let case: Case = toml::from_str(&std::fs::read_to_string(entry.unwrap().path()).unwrap()).unwrap();
        let files = Vec::from_iter(case.files.iter().map(|(name, text)| (name.as_str(), text.as_str())));
        let kind = Kind::ALL.into_iter().find(|kind| kind.name() == case.harm).unwrap();
        let (mut text, mut count) = (String::new(), 0);
        let result = loop {
            let (setup, mut answers) = open(&files, &text);
            let report = finish(start(&setup));
            let NotJudged(_) = report.verdicts[kind as usize].result else {
                break report.verdicts[kind as usize].result;
            };
            for question in report.questions.iter().filter(|question| question.harms.contains(&kind)) {
                answers.answer(question, case.answers.get(&question.id).expect(&question.id)).unwrap();
                count += 1;
            }
            text = answers.to_text();
            assert!(count <= 5, "{text}");
        };
        assert_eq!(result, if case.is_found { Found } else { NotFound }, "{text}");
    }
}

#[test]
fn every_obstacle_can_be_answered() {
    let cases: &[Files] = &[
        &[BROKER],
        &[("src/out.rs", RUST)],
        &[SAFE, ("init.sh", "kafka-topics.sh --create --topic a")],
        &[SAFE, ("main.tf", "module \"kafka\" {\n  source = \"./kafka\"\n}")],
        &[SAFE, ("compose.yml", "services:\n  kafka:\n    image: apache/kafka\n    env_file: missing.env")],
        &[SAFE, ("server.properties", "default.replication.factor=${RF}\nreplica.lag.time.max.ms=900000000")],
        &[("producer.properties", "acks=1\nenable.idempotence=true")],
        &[("consumer.properties", "group.id=g\nauto.offset.reset=earliest\nenable.auto.commit=false")],
        &[("in.py", "from kafka import KafkaConsumer\nfor m in KafkaConsumer('a', **load()):\n    work(m)")],
        &[
            ("application.properties", "spring.kafka.bootstrap-servers=a:1"),
            ("application-asia.properties", "spring.kafka.producer.retries=1"),
            ("application-prod.properties", "spring.kafka.producer.retries=2"),
        ],
    ];
    for files in cases {
        let mut text = String::new();
        let is_judged = (0..4).any(|_| {
            let (setup, answers) = open(files, &text);
            let report = glance(&setup);
            let mut answers = answers.with_questions(&setup, &report.questions).unwrap();
            assert_eq!(answers.with_questions(&setup, &report.questions).unwrap(), answers);
            for question in &report.questions {
                assert_eq!(question.stale, None, "{}", question.text);
                answers.answer(question, question.choices.first().map_or("acks=all", String::as_str)).unwrap();
            }
            text = answers.to_text();
            report.questions.is_empty()
        });
        assert!(is_judged && !text.contains("shop/"), "{files:?}\n{text}");
    }
}

#[test]
fn an_answer_goes_stale_when_the_reading_changes_but_not_when_code_moves() {
    for (name, code, answer, (old, new)) in [
        ("main.py", PYTHON, "producer = 'main.py'\nabout = 'acks'\nvalue = 'all'", ("=0", "=1")),
        ("main.py", PYTHON, "producer = 'main.py'\nabout = 'client'\nvalue = 'ignore'", ("carts", "bills")),
        ("out.rs", RUST, "file = 'out.rs'\nabout = 'unread'\nvalue = 'ignore'", ("all", "1")),
    ] {
        let written = format!("\u{feff}# Ours.\r\n\r\n[[answer]]\r\n{answer} # Checked.\r\n");
        assert_eq!(stale(&open(&[SAFE, (name, code)], &written).0).len(), 1);
        let text = recorded(&[SAFE, (name, code)], &written);
        assert!(text.starts_with("# Ours.") && text.contains("# Checked.\nread = "), "{text}");

        let (moved, _) = open_in(".", &[SAFE, (name, &format!("\n\n{code}"))], &text).unwrap();
        assert!(stale(&moved).is_empty() && values(&moved, "acks").iter().all(|acks| *acks == "all"), "{text}");
        assert_eq!(Setup::from_stored(&moved.stored()).unwrap(), moved);

        let changed = code.replace(old, new);
        for files in [&[SAFE, (name, changed.as_str())][..], &[SAFE]] {
            let (setup, mut answers) = open(files, &recorded(files, &text));
            let Report { questions, verdicts, .. } = glance(&setup);
            assert!(questions[0].stale == Some(3) && verdicts.iter().all(|it| it.result != NotFound), "{text}");
            answers.answer(&questions[0], &questions[0].choices[0]).unwrap();
            assert_eq!(stale(&setup.with_answers(&answers).unwrap()), []);
        }
    }
}

#[test]
fn the_examples_in_a_new_file_work() {
    let files = [("src/orders.py", PYTHON), ("server.properties", "node.id=1\ndefault.replication.factor=1")];
    let uncomment =
        |line: &str| Some(line.strip_prefix("# ")?.to_owned() + "\n").filter(|it| it.parse::<toml::Table>().is_ok());
    let text = String::from_iter(recorded(&files, "").lines().filter_map(uncomment));
    let (setup, _) = open(&files, &recorded(&files, &text));
    assert_eq!(stale(&setup), []);
    for (name, value) in [("acks", "all"), ("replication.factor", "3"), ("min.insync.replicas", "2")] {
        assert_eq!(values(&setup, name), [value; 2], "{name}");
    }
}

#[test]
fn the_cluster_does_not_hide_a_topics_own_config() {
    let topic = "resource \"kafka_topic\" \"a\" {\n name = \"a\"\n partitions = 1\n replication_factor = 2\n}";
    let (setup, _) = open(&[SAFE, ("main.tf", topic)], "[cluster]\nreplication.factor = 3\nmin.insync.replicas = 2");
    assert_eq!([values(&setup, "replication.factor"), values(&setup, "min.insync.replicas")], [["2"]; 2]);
}

#[test]
fn answered_configs_get_the_defaults_of_the_release() {
    let code = "import org.apache.kafka.clients.producer.*;\nclass A { void a() { new KafkaProducer<>(load()); } }";
    let files = [("A.java", code), ("build.gradle", "implementation 'org.apache.kafka:kafka-clients:2.8.1'")];
    for (configs, acks) in [("defaults", "1"), ("enable.idempotence=true", "all")] {
        let (setup, _) =
            open(&files, &format!("[[answer]]\nproducer = 'A.java'\nabout = 'configs'\nvalue = '{configs}'"));
        assert_eq!(values(&setup, "acks"), [acks]);
    }
}

#[test]
fn defaults_do_not_replace_a_config_that_the_code_names() {
    let code = "from kafka import KafkaProducer\nc = {'acks': 0}\nc.update(load())\nout = KafkaProducer(**c)";
    let (setup, _) = open(&[("a.py", code)], "[[answer]]\nproducer = 'a.py'\nabout = 'configs'\nvalue = 'defaults'");
    assert!(glance(&setup).questions.iter().any(|question| question.id == "producer:a.py:acks"));
}

#[test]
fn a_mistake_is_refused_with_its_line() {
    let answer = |rest: &str| format!("[[answer]]\nproducer = 'producer.properties'\n{rest}");
    for (text, line, part) in [
        ("version = 2\nfuture = 1".to_owned(), 1, "Update"),
        ("\nexlude = []".to_owned(), 2, "\"exclude\"?"),
        ("exclude = ['[a']".to_owned(), 1, "pattern"),
        ("[cluster]\nmin.insync.replica = 2".to_owned(), 2, "\"min.insync.replicas\"?"),
        ("[producer]\nname = 'a'".to_owned(), 1, "[[producer]]"),
        ("[[answer]]\nabout = 'profiles'\nvalue = 'prod'".to_owned(), 1, "prod"),
        (answer("about = 'acks'\nvalue = all"), 4, "TOML"),
        (answer("about = 'ack'"), 3, "\"acks\"?"),
        (answer("about = 'acks'\nvaleu = 1"), 4, "\"value\"?"),
        (answer("about = 'acks'\nvalue = 'most'"), 4, "acks"),
        (answer("about = 'client'\nvalue = 'drop'"), 4, "ignore"),
        (answer("about = 'configs'\nvalue = 'sasl.password=made-up'"), 4, "sasl.password"),
        (answer("about = 'acks'\n").repeat(2), 4, "Line 1"),
    ] {
        let error = open_in(".", &[SAFE], &text).map(drop).expect_err(&text).to_string();
        assert!(error.starts_with(&format!("logarium.toml:{line}: ")) && error.contains(part), "{error}");
        assert!(!error.contains("made-up"));
    }
}

#[test]
fn a_skipped_path_with_a_client_needs_an_answer() {
    let ignore = (".gitignore", "producer\ndist/");
    for folder in ["services/vendor", "services/coverage", "cmd/producer"] {
        let path = format!("{folder}/main.py");
        for (key, gaps, producers) in [("# none", 1, 1), ("exclude", 0, 1), ("include", 0, 2)] {
            let (setup, _) = open(&[ignore, SAFE, (&path, PYTHON)], &format!("{key} = ['{folder}']"));
            assert_eq!((setup.origins().gaps.len(), setup.scenario().producers.len()), (gaps, producers), "{path}");
        }
    }
    let harmless =
        ["vendor/github.com/a/b.py", "vendor/tests/a.py", "dist/a.py", "node_modules/a.py"].map(|path| (path, PYTHON));
    let files = [&[ignore, SAFE, ("target/classes/producer.properties", SAFE.1)], &harmless[..]].concat();
    assert_eq!(open(&files, "").0.origins().gaps, []);
}

#[test]
fn an_answer_goes_stale_with_its_source_and_with_nothing_else() {
    let python = |acks: &str| PYTHON.replace("=0", &format!("={acks}"));
    let (fallback, constant) = (python("os.getenv('A', '1')"), python("tuning.LEVEL, ssl_context=tuning.PW"));
    let dotnet = "using Confluent.Kafka;\nvar p = new ProducerBuilder<Null, string>(c.Get<ProducerConfig>()).Build();";
    let json = r#"{"Kafka":{"SaslPassword":"made-up","Acks":"1"}}"#;
    let make = "RF ?= 1\nall:\n\tkafka-topics.sh --create --replication-factor $(RF)";
    let acks = "producer = 'one/a.py'\nabout = 'acks'\nvalue = 'all'";
    let cases: [(Files, &str); 4] = [
        (&[("one/a.py", &fallback)], acks),
        (&[("one/a.py", &constant), ("one/tuning.py", "LOW = 1\nLEVEL = LOW\nPW = 'made-up'\nPAGE = 77")], acks),
        (
            &[("one/A.cs", dotnet), ("one/appsettings.json", json)],
            "producer = 'one/A.cs'\nabout = 'configs'\nvalue = 'Acks=All EnableIdempotence=true'",
        ),
        (&[("one/Makefile", make)], "file = 'one/Makefile'\nabout = 'unread'\nvalue = 'ignore'"),
    ];
    let neighbor = [("two/a.py", &*constant), ("two/tuning.py", "LEVEL = 77\nRF = 77"), ("two/.env", "A=77")];
    for (files, answer) in cases {
        let files = [files, &neighbor].concat();
        let text = recorded(&files, &format!("[[answer]]\n{answer}"));
        for (old, new, count) in [("\n", "\n\n", 0), ("made-up", "other", 0), ("77", "78", 0), ("1", "0", 1)] {
            let texts = Vec::from_iter(files.iter().map(|(_, text)| text.replace(old, new)));
            let edited = Vec::from_iter(files.iter().zip(&texts).map(|((name, _), text)| (*name, text.as_str())));
            let questions = stale(&open_in(".", &edited, &text).unwrap().0);
            assert_eq!(questions.len(), count, "{edited:?}\n{text}");
            assert!(questions.iter().all(|it| it.text.contains("has changed")), "{questions:?}");
        }
    }
}

#[test]
fn added_clients_are_asked_about_and_cited_and_go_stale_with_their_file() {
    let answer = |key, about, value| format!("[[answer]]\n{key} = 'a.rs'\nabout = '{about}'\nvalue = '{value}'\n");
    let text = answer("producer", "configs", "acks=0 retries=0")
        + &answer("producer", "library", "java-3")
        + &answer("file", "unread", "both");
    let text = recorded(&[("a.rs", RUST)], &text);
    let report = finish(start(&open(&[("a.rs", RUST)], &text).0));
    assert!(report.questions.iter().any(|it| it.id == "consumer:a.rs:republishes"));
    assert!(report.causes.iter().flat_map(|it| &it.places).any(|it| it.to_string() == "shop/logarium.toml:4"));
    assert_eq!(stale(&open(&[("a.rs", &RUST.replace("all", "1"))], &text).0).len(), 3);
}

#[test]
fn only_production_rules_out_three_replicas() {
    let code = "from kafka import KafkaProducer\nfrom kafka.admin import NewTopic\nNewTopic('carts', 3, copies())\n\
                KafkaProducer(acks=1).send('carts', b'')";
    let files = [("a.py", code), ("requirements.txt", "kafka-python==2.0.2")];
    let answer = "[[answer]]\ntopic = 'carts'\nabout = 'replication.factor'\nvalue = 1";
    for (cluster, is_found) in
        [("", true), ("brokers = 1", true), ("production = false", true), ("production = true", false)]
    {
        let (setup, _) = open(&files, &recorded(&files, &format!("[cluster]\n{cluster}\n{answer}")));
        assert_eq!(crate::judge(&setup, Kind::Lost).result, if is_found { Found } else { NotFound }, "{cluster}");
    }
}

#[test]
fn a_topic_without_a_name_is_called_by_its_file_and_keeps_its_number() {
    let code = "from kafka.admin import NewTopic\nNewTopic(name(), 3, copies())";
    let files = [SAFE, ("a.py", code)];
    let report = glance(&open(&files, "").0);
    let question = report.questions.iter().find(|it| it.id == "topic:topic-in-a.py:replication.factor").unwrap();
    assert!(question.text.contains("the topic in shop/a.py:2"), "{}", question.text);

    let text = recorded(&files, "[[answer]]\ntopic = 'topic-1'\nabout = 'replication.factor'\nvalue = 2");
    let (setup, _) = open(&files, &text);
    assert_eq!((stale(&setup), values(&setup, "replication.factor")), (vec![], vec!["2"]));
}

#[test]
fn the_question_about_too_many_configs_names_the_file() {
    let long = String::from_iter((0..5_001).map(|number| format!("kafka.text{number}=a\n")));
    let report = glance(&open(&[SAFE, ("texts.properties", &long)], "").0);
    assert!(
        report.questions.iter().any(|it| it.text.contains("texts.properties be ignored")),
        "{:?}",
        report.questions
    );
}

#[test]
fn a_scenario_may_be_called_like_the_answers() {
    let mut selection = Selection::new();
    selection.add_named("logarium.toml", b"name = 'shop'\n[cluster]\nbrokers = 3\n[[topic]]\nname = 'carts'");
    let mut files = selection.finish().unwrap();
    assert_eq!(Answers::take(&mut files), Ok(None));
    let import::Pasted { scenario, report } = import::file::read(&files.joined());
    assert_eq!(scenario.unwrap().name, "shop");
    assert_eq!(report.origins.declarations[0].place.file.as_deref(), Some("logarium.toml"));
}

#[test]
fn released_answers_apply_and_can_be_renewed() {
    fn read(folder: &std::path::Path, prefix: &str, files: &mut BTreeMap<String, String>) {
        for entry in std::fs::read_dir(folder).expect("the folder exists").flatten() {
            let name = format!("{prefix}{}", entry.file_name().display());
            match std::fs::read_to_string(entry.path()) {
                Ok(text) => _ = files.insert(name, text),
                Err(_) => read(&entry.path(), &format!("{name}/"), files),
            }
        }
    }
    let mut all = BTreeMap::new();
    read("../../../tests/released/8eb71eb/files/port".as_ref(), "", &mut all);
    let released = all.remove(Answers::FILE_NAME).unwrap();
    let files = Vec::from_iter(all.iter().map(|(name, text)| (name.as_str(), text.as_str())));
    let unrecorded = Vec::from_iter(released.lines().filter(|line| !line.starts_with("read = "))).join("\n");
    let renewed = recorded(&files, &unrecorded);
    assert!(renewed.contains("read = \"unknown:${TICKET_ACKS} #") && !renewed.contains("manifest"), "{renewed}");
    for (text, is_outdated) in [(&released, true), (&renewed, false)] {
        let (setup, _) = open(&files, text);
        assert_eq!(stale(&setup), []);
        assert_eq!(setup_check::json::report(&start(&setup))["outdatedAnswers"][0].is_number(), is_outdated);
    }
}

#[test]
fn a_harm_through_a_bug_in_kafka_is_found_until_the_bug_is_accepted() {
    let scenario = std::fs::read_to_string("../../../tests/data/failures/skipped-marker.toml").unwrap();
    let setup = Setup::of_pasted(import::file::read(&scenario)).unwrap();
    let search = |setup: Setup| finish(Check::new(setup, Options { runs: 70, ..Options::default() }).unwrap());

    let report = search(setup.clone());
    assert_eq!(report.verdicts[Kind::Duplicated as usize].result, Found);
    let question = report.questions.iter().find(|it| it.id == "KAFKA-20734").expect("the bug is asked about");
    assert_eq!(question.harms, [Kind::Duplicated, Kind::Reprocessed]);

    let mut answers = Answers::default();
    answers.answer(question, "accept").unwrap();
    let accepted = Setup::from_stored(&setup.with_answers(&answers).unwrap().stored()).unwrap();
    let report = search(accepted);
    assert_eq!(report.verdicts[Kind::Duplicated as usize].result, NotFound);
    assert_eq!(report.search.kafka_bugs[0].kind, Kind::Duplicated);
    assert!(report.questions.iter().all(|it| it.id != question.id));
}

#[test]
fn accepting_the_bug_in_kafka_hides_no_other_harm_and_is_never_stale() {
    let (setup, _) = open(&[("app.py", PYTHON)], "[[answer]]\nabout = 'KAFKA-20734'\nvalue = 'accept'");
    assert_eq!(stale(&setup), []);
    assert_eq!(finish(start(&setup)).verdicts[Kind::Lost as usize].result, Found);
}
