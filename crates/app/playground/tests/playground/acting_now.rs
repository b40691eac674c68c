//! The controls in the playground's picture act at the playhead. Whatever starts another run says so.

use analysis::Find;
use engine::{Command, Time};
use picture::{Action, Control, ControlKind, Picture, Segment, Shape};
use playground::examples::EXAMPLES;
use playground::{Opening, Report};
use views::{View, live};

use crate::random_moves::assert_agrees;
use crate::{Page, SIZES};

const NEW_RUN: &str = "This is a new run";

/// The example with a scripted commit and join, late enough that its script has ended.
fn settled_example(view: View) -> Page {
    let mut page = Page::example("try-overview");
    page.wait(8);
    page.player.set_view(view);
    page
}

impl Page {
    fn control(&mut self, id: &str) -> Control {
        let picture = self.picture(SIZES[1]);
        picture.controls.iter().find(|control| control.id == id).expect(id).clone()
    }

    pub fn choices(&mut self, id: &str) -> Vec<Segment> {
        let (ControlKind::Segments(choices) | ControlKind::Menu(choices, _)) = self.control(id).kind else {
            panic!("{id} has no choices");
        };
        choices
    }

    fn choose(&mut self, id: &str, label: &str) {
        let choice = self.choices(id).into_iter().find(|choice| choice.label == label).expect(label);
        self.act_now(&choice.action);
    }

    fn step_partitions(&mut self, is_up: bool) {
        let ControlKind::Stepper { less, more, .. } = self.control("partitions").kind else { panic!("no stepper") };
        self.act_now(&if is_up { more } else { less }.expect("the button is enabled"));
    }

    /// Performs an action, and checks that the run's past stays and that the script describes the run.
    fn act_now(&mut self, action: &Action) {
        let stored = self.stored();
        let initial = self.player.timeline(0).scenario().clone();
        self.bench.perform(&mut self.player, action).unwrap_or_else(|error| panic!("{action:?}: {error}"));
        assert_eq!(self.bench.progress(), None, "{action:?}");
        assert_eq!(*self.player.timeline(0).scenario(), initial);
        self.finish();
        let now = self.stored();
        assert!(stored.iter().all(|record| now.contains(record)), "{action:?}");
        assert_agrees(self, &format!("{action:?}"));
    }

    /// The partition, offset and key of each record in `orders`.
    fn stored(&self) -> Vec<(u32, u64, String)> {
        let mut stored = Vec::new();
        for partition in self.state().topics.iter().filter(|it| &*it.name == "orders").flat_map(|it| &it.partitions) {
            for entry in &partition.records {
                let key = entry.record.key_text.as_deref().unwrap_or_default();
                stored.push((partition.partition, entry.offset, key.to_owned()));
            }
        }
        stored
    }

    fn last_line(&self) -> &str {
        self.bench.script().text.lines().last().expect("the script has lines")
    }

    fn status(&self) -> Report {
        self.bench.report(&self.player).unwrap_or_default()
    }

    fn text(&mut self) -> String {
        text_of(&self.picture(SIZES[1]))
    }
}

fn text_of(picture: &Picture) -> String {
    let parts = picture.items.iter().flat_map(|item| &item.parts);
    let texts = parts.filter_map(|part| if let Shape::Text(text) = &part.shape { Some(text.content()) } else { None });
    Vec::from_iter(texts).join("\n")
}

#[test]
fn the_stepper_of_the_keys_tab_adds_a_partition_and_stored_records_stay() {
    let mut page = settled_example(View::Keys);
    assert!(page.text().contains("Each dot is a record"), "{}", page.text());
    assert!(page.stored().iter().any(|(partition, _, key)| (*partition, key.as_str()) == (2, "erin")));
    page.step_partitions(true);
    assert!(page.last_line().starts_with("20s orders"), "{}", page.last_line());

    // The producer uses the old count until it refreshes its metadata.
    page.player.seek(page.player.now() + engine::Duration::from_millis(100));
    for size in SIZES {
        let text = text_of(&page.picture(size));
        assert!(text.contains("uses 3 partitions") || text.contains("Old metadata"), "{text}");
        assert!(text.contains("Later") && !text.contains("Before"), "{text}");
    }
    page.wait(20);
    let picture = page.picture(SIZES[1]);
    assert!(!text_of(&picture).contains("still uses"));
    assert_eq!(["was.erin", "at.erin"].map(|name| page.player.value(name).unwrap()), ["2", "0"]);

    // The key now has records in both partitions, in the logs and in the picture.
    for partition in [2, 0] {
        assert!(page.stored().iter().any(|(own, _, key)| *own == partition && key == "erin"));
        assert!(picture.item(&format!("record:{partition}:0:erin")).is_some());
    }
}

#[test]
fn removing_a_partition_is_refused_and_another_run_is_offered() {
    for view in [View::Keys, View::Group, View::Producer] {
        let mut page = settled_example(view);
        page.step_partitions(false);
        let Report { is_problem, line, what_if, .. } = page.status();
        assert!(is_problem && line.starts_with("Kafka cannot remove partitions"), "{line}");
        let what_if = what_if.expect("a comparison is offered");
        assert_eq!(what_if.label, "Compare with another run that has 2 partitions");
        page.bench.compare(&mut page.player, Some(what_if.side)).unwrap();
        page.finish();
        let count = |side| page.player.snapshot(side, 0).user_topics().next().unwrap().partitions.len();
        assert_eq!([count(0), count(1)], [3, 2]);
    }

    // A second run would repeat the growth.
    let mut page = settled_example(View::Keys);
    page.step_partitions(true);
    page.wait(1);
    page.step_partitions(false);
    assert!(page.status().line.contains("Undo") && page.status().what_if.is_none());
}

#[test]
fn the_library_switch_of_the_keys_tab_restarts_the_producer() {
    let mut page = settled_example(View::Keys);
    page.choose("client", "librdkafka");
    assert!(page.last_line().starts_with("20s") && page.last_line().contains("librdkafka"), "{}", page.last_line());
    assert_eq!(page.selected("client"), "librdkafka");
    page.wait(1);
    assert_eq!(page.player.value("change").unwrap(), "client");
    assert!(page.text().contains("Only new records follow the arrows"), "{}", page.text());

    // "More" reaches every library in the same way.
    let ControlKind::Libraries { setting } = page.control("libraries").kind else { panic!("it opens the search") };
    page.act_now(&Action::Set(setting, "sarama-custom-crc32".to_owned()));
    assert!(page.last_line().contains("sarama-custom-crc32"));
}

#[test]
fn a_keys_view_that_shows_another_run_says_so() {
    for (name, value) in [("partitions", "4"), ("client", "librdkafka")] {
        let mut page = settled_example(View::Keys);
        page.set(name, value).unwrap();
        for size in SIZES {
            let text = text_of(&page.picture(size));
            assert!(text.contains("new run") && !text.contains("Old records stay"), "{text}");
        }

        // A later change of the running topic is again about this run.
        page.wait(1);
        page.step_partitions(true);
        page.wait(6);
        assert!(!page.text().contains("new run"), "{}", page.text());
    }
}

#[test]
fn an_embedded_keys_view_says_that_a_switch_starts_another_run() {
    let declared = "keys\ntopic t partitions=3 | 4\nproducer p client=java | librdkafka\np send t alice,bob,carol,dave";
    let timed = "keys infer=off until=9s\n1s topic t partitions=3 | 4\n2s producer p client=java | librdkafka\n\
                 3s p send t alice,bob,carol,dave every=1s";
    for text in [declared, timed] {
        let figure = figure::parse(text).unwrap();
        let run = |choices: [usize; 2]| player::figures::FigureRun::new(&figure, &choices).unwrap();
        let mut player = slices::at_once(run([0, 0]).open());
        player.set_reduced_motion(true);
        for choices in [[0, 1], [1, 1], [1, 0], [0, 0]] {
            slices::at_once(run(choices).show(&mut player, true));
            let shown = text_of(&player.picture(SIZES[1]).unwrap());
            assert!(shown.contains("new run") && !shown.contains("Old records stay"), "{text} {choices:?}\n{shown}");
        }
    }
}

#[test]
fn the_hint_for_an_unknown_library_points_to_the_list_of_ids() {
    let figure = figure::parse("topic\nproducer shop client=zzzzzz").and_then(|it| it.compile(&[]).map(drop));
    let setting = course::Settings::default().set("client", "zzzzzz");
    let key_map = keymap::KeyMap::default().set("client", "zzzzzz");
    for error in [format!("{figure:?}"), format!("{setting:?}"), format!("{key_map:?}")] {
        assert!(error.contains("lists every id"), "{error}");
    }
}

#[test]
fn the_groups_tab_restarts_only_the_members_of_its_group() {
    let mut page = settled_example(View::Group);
    let changes =
        [("protocol", "KIP-848", "uniform"), ("protocol", "Eager", "range"), ("assignor", "Sticky", "sticky")];
    for (id, label, assignor) in changes {
        page.choose(id, label);
        assert!(page.choices(id).iter().any(|choice| choice.is_on && choice.label == label));
        assert!(page.status().line.starts_with("You restarted A and B with "), "{:?}", page.status());
        page.wait(15);
        assert!(page.choices(id).iter().all(|choice| choice.is_on == (choice.label == label)));
        page.check(&format!("group/shipping/assignor = {assignor}; group/shipping/members = 2")).unwrap();
    }
    let restarts_billing = |command: &Command| matches!(command, Command::Consumer(spec) if spec.name == "C");
    assert!(!page.player.timeline(0).commands().iter().any(|timed| restarts_billing(&timed.command)));
}

#[test]
fn a_value_that_a_library_lacks_stops_no_consumer() {
    let mut page = settled_example(View::Group);
    let commands = page.player.timeline(0).commands().len();
    assert!(page.set("client.shipping@group:shipping", "kafkajs").is_err());
    assert_eq!(page.player.timeline(0).commands().len(), commands);
}

#[test]
fn no_control_in_any_view_starts_another_run() {
    for example in EXAMPLES {
        let mut page = Page::open(Opening::of_example(example));
        for view in View::ALL {
            page.player.set_view(view);
            let picture = page.picture(SIZES[1]);
            let menus = picture.items.iter().flat_map(|item| &item.menu).map(|entry| &entry.action);
            let actions = picture.controls.iter().flat_map(Control::actions).chain(menus);
            let pressed = actions.filter_map(|it| if let Action::Set(name, _) = it { Some(name) } else { None });
            let typed = picture.controls.iter().filter_map(|control| match &control.kind {
                ControlKind::Field { setting, .. } | ControlKind::Libraries { setting } => Some(setting),
                _ => None,
            });
            for setting in pressed.chain(typed) {
                let is_view_input = setting == picture::QUERY || course::settings::is_view_input(setting);
                assert!(is_view_input || live::split(setting).is_some(), "{} {view:?}: {setting}", example.id);
            }
        }
    }
}

#[test]
fn transactions_are_turned_on_in_a_running_pipeline() {
    let mut page = Page::example("billing-app");
    page.player.set_view(View::Pipeline);
    page.choose("transactions", "On");
    page.wait(10);
    assert_eq!(page.selected("transactions"), "On");
    assert!(!page.state().transactions.is_empty());
}

#[test]
fn a_change_of_the_past_reports_a_new_run() {
    let edit = |from: &str, to: &str| {
        let mut page = settled_example(View::Overview);
        let text = page.bench.script().text.replace(from, to);
        page.bench.edit(&mut page.player, text);
        page.finish();
        assert_eq!(page.bench.problems(), []);
        page.status().line
    };
    assert!(edit("orders partitions=3", "orders partitions=4").starts_with(NEW_RUN));
    assert!(edit("12.7s checkout commit", "12.7s checkout abort").starts_with(NEW_RUN));
    assert_eq!(edit("14.5s B join", "14.5s B join\n40s B crash"), "");

    let mut page = settled_example(View::Overview);
    page.set("version", "3.9").unwrap();
    assert!(page.status().line.starts_with(NEW_RUN));
    let reseeded = |setup: &engine::Scenario| Ok(engine::Scenario { seed: 7, ..setup.clone() });
    page.bench.dismiss();
    page.bench.vary(&mut page.player, &reseeded).unwrap();
    page.finish();
    assert!(page.status().line.starts_with(NEW_RUN));
    page.set("sizing.growth", "2").unwrap();
    assert_eq!(page.status().line, "");
}

#[test]
fn the_transactions_tab_leads_with_the_transactional_producer() {
    let mut page = settled_example(View::Keys);
    page.choose("client", "librdkafka");
    page.player.set_view(View::Transaction);
    for (size, seconds) in SIZES.into_iter().flat_map(|size| [(size, 12), (size, 22)]) {
        page.player.seek(Time::from_millis(seconds * 1_000));
        let picture = page.picture(size);
        let checkout = picture.item("producer:checkout").expect("checkout has a card").bounds();
        let other = picture.item("producer:mobile-app").map(|item| item.bounds());
        assert!(other.is_none_or(|other| checkout.x < other.x || checkout.y < other.y), "{size:?}");
    }
}

#[test]
fn the_library_menu_of_a_producer_leads_to_every_library() {
    let mut page = settled_example(View::Overview);
    let last = page.choices("producer:mobile-app/library").pop().expect("the menu has entries");
    let Action::FindLibrary(setting) = last.action else { panic!("{last:?} does not open the search") };
    let choice = |page: &Page, id: &str| page.player.resolve_library(Action::Set(setting.clone(), id.to_owned()));
    assert_eq!(choice(&page, "java"), None);

    // A widget gets the same commands.
    for id in ["librdkafka", "librdkafka-murmur2_random"] {
        let restart = choice(&page, id).expect("the library differs");
        assert!(matches!(restart, Action::Run(_)));
        page.act_now(&restart);
        page.wait(1);
    }
    assert!(!page.text().contains("Switched from librdkafka"), "{}", page.text());
}

#[test]
fn a_new_partitioner_config_is_not_a_switch_of_library() {
    let mut page = settled_example(View::Keys);
    page.choose("client", "librdkafka");
    page.wait(1);
    page.act_now(&Action::Set("producer.partitioner@producer:mobile-app".to_owned(), "murmur2_random".to_owned()));
    page.wait(1);
    page.player.set_view(View::Overview);
    assert!(!page.text().contains("Switched from librdkafka"), "{}", page.text());
}

#[test]
fn a_group_gets_no_consumer_before_its_topic_exists() {
    for view in [View::Timeline, View::Consumer] {
        let mut page = Page::open(Opening::empty());
        for line in ["topic payments partitions=3", "group A,B name=billing topics=payments"] {
            page.wait(2);
            page.bench.make(&mut page.player, line).expect(line);
            page.finish();
        }
        page.player.set_view(view);
        let mut add_at = |millis: u64| {
            page.player.seek(Time::from_millis(millis));
            let picture = page.picture(SIZES[1]);
            let is_add = |control: &&Control| ["add:billing", "add-consumer"].contains(&control.id.as_str());
            picture.controls.iter().find(is_add).expect("there is a button").actions()[0].clone()
        };
        assert_eq!(add_at(1_000), Action::Refuse("The topic does not exist yet at this time.".to_owned()));
        assert!(matches!(add_at(3_000), Action::Run(_)), "{view:?}");
    }
}

#[test]
fn a_new_rate_keeps_a_topic_that_does_not_exist_yet() {
    for topics in ["", "topic = [{ name = \"other\", partitions = 1 }]"] {
        let producer = r#"producer = [{ name = "shop", workload = { topic = "sales", keys = ["ada"], every = "1 s", start = "9 s" } }]"#;
        let scenario =
            course::scenario_from_text(&format!("name = \"early\"\n{topics}\n{producer}")).expect("it is valid");
        let mut player = player::Player::new(vec![(scenario, Vec::new())]).expect("it runs");
        player.seek(Time::from_millis(100));
        let card =
            playground::cards::card(&player, &player.snapshot(0, 0), "producer:shop", &[]).expect("it has a card");
        let rate = card.fields.iter().find(|field| field.label == "Rate").expect("it has a rate");
        let change = playground::cards::configure(&player, &card.entity, rate.property, "5/s");
        let Ok(playground::Change::Commands(commands)) = change else { panic!("the rate is refused") };
        let [Command::SetWorkload { workload: Some(workload), .. }] = &commands[..] else { panic!("{commands:?}") };
        assert_eq!((workload.topic.as_str(), &workload.keys[..]), ("sales", &["ada".to_owned()][..]));
    }
}
