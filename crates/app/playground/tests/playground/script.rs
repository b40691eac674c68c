//! Tests the playground's script: the lines that clicks add, the effect of typing, and how the text is preserved.

use engine::Time;
use figure::script::Script;
use picture::Action;
use playground::examples::EXAMPLES;
use playground::{Opening, Workbench};
use views::View;

use crate::Page;
use crate::random_moves::{assert_agrees, state_at};

const SHOP: &str = "overview at=10s\n# The shop\ntopic orders   partitions=3 # for now\ngroup A,B name=billing\nweb send orders a,b every=1s\n";

fn open(text: &str) -> Page {
    Page::open(Opening::of_script(Script { text: text.to_owned(), base: None }))
}

fn text(page: &Page) -> String {
    page.bench.script().text.clone()
}

fn make(page: &mut Page, line: &str) {
    page.bench.make(&mut page.player, line).expect(line);
    page.finish();
}

fn retype(page: &mut Page, old: &str, new: &str) {
    let typed = text(page).replace(old, new);
    page.bench.edit(&mut page.player, typed);
}

fn partitions(page: &mut Page) -> usize {
    page.player.skip_replay();
    page.state().topics.iter().find(|topic| &*topic.name == "orders").map_or(0, |topic| topic.partitions.len())
}

fn link(page: &mut Page) -> course::Shared {
    course::link::decode(&page.bench.link(&page.player)).expect("the link is valid")
}

fn reopened(page: &Page, shared: course::Shared) -> Page {
    let mut other = Page { bench: Workbench::default(), player: Workbench::blank_player() };
    other.bench.open_link(&mut other.player, shared, page.player.timeline(0).scenario()).expect("the link fits");
    other.finish();
    other
}

#[test]
fn a_click_writes_one_short_line_without_compiling_the_text() {
    let mut page = open(SHOP);
    for (item, label) in
        [("broker:2", "Isolate"), ("consumer:A", "Crash"), ("consumer:A", "Restart"), ("producer:web", "Freeze")]
    {
        page.player.set_view(if item == "broker:2" { views::View::Cluster } else { views::View::Overview });
        page.click(item, label);
        assert!(!page.bench.is_busy());
    }
    assert_eq!(text(&page), format!("{SHOP}10s broker-2 isolate\n11s A crash\n12s A restart\n13s web freeze\n"));
    assert_eq!(page.bench.written_line(), Some(9));
}

#[test]
fn no_button_of_the_examples_needs_the_generic_line() {
    let mut generic = std::collections::BTreeSet::new();
    for example in EXAMPLES {
        let mut page = Page::example(example.id);
        assert_eq!(page.bench.problems(), [], "{}", example.id);
        let example_text = text(&page);
        let (picture, state) = (page.picture(crate::SIZES[1]), page.state());
        let things = picture.items.iter().filter(|item| !item.id.starts_with("link:"));
        let cards = things.filter_map(|item| playground::cards::card(&page.player, &state, &item.id, &item.menu));
        let mut actions = Vec::from_iter(picture.controls.iter().flat_map(|control| control.actions()).cloned());
        cards.for_each(|card| actions.extend(card.buttons().map(|button| button.action.clone())));
        for action in actions.iter().filter(|action| matches!(action, Action::Run(_))) {
            if page.bench.perform(&mut page.player, action).is_ok() {
                generic.extend(
                    text(&page)
                        .lines()
                        .filter(|line| line.contains(" do ") && !example_text.contains(line))
                        .map(str::to_owned),
                );
                page.bench.undo(&mut page.player);
                page.finish();
            }
        }
    }
    assert!(generic.is_empty(), "{generic:#?}");
}

#[test]
fn a_topic_that_a_new_client_mentions_is_created_before_the_client_starts() {
    let mut page = Page::open(Opening::empty());
    make(&mut page, "web send orders a every=1s");
    page.wait(1);
    assert_eq!(partitions(&mut page), 3);
    assert_agrees(&page, "an implied topic");
}

#[test]
fn a_move_in_the_past_keeps_later_lines_and_marks_one_that_no_longer_applies() {
    let mut page = open(&format!("{SHOP}# Later\n20s A freeze\n21s orders grow 5\n"));
    make(&mut page, "A crash");
    assert_eq!(text(&page), format!("{SHOP}10s A crash\n# Later\n20s A freeze\n21s orders grow 5\n"));
    assert_eq!(Vec::from_iter(page.bench.problems().iter().map(|problem| problem.line)), [Some(8)]);
    page.wait(12);
    assert_eq!(partitions(&mut page), 5);
}

#[test]
fn an_error_keeps_the_run_and_the_text_also_in_a_link() {
    let mut page = open(SHOP);
    retype(&mut page, "partitions=3", "partitions=six");
    make(&mut page, "A crash");
    assert!(page.bench.perform(&mut page.player, &Action::Set("partitions".into(), "4".into())).is_err());
    let shared = link(&mut page);
    for mut page in [reopened(&page, shared), page] {
        assert_eq!((page.bench.problems()[0].line, partitions(&mut page)), (Some(3), 3));
        retype(&mut page, "six", "6");
        assert_eq!(partitions(&mut page), 3, "typing does not wait for the run");
        page.finish();
        assert_eq!(partitions(&mut page), 6);
        assert_eq!(text(&page), SHOP.replace("=3", "=6") + "10s A crash\n");
    }
}

#[test]
fn clicks_and_typing_share_one_history() {
    let mut page = open(SHOP);
    retype(&mut page, "=3", "=");
    retype(&mut page, "= #", "=4 #");
    page.finish();
    let typed = text(&page);
    retype(&mut page, "=4", "=four");
    page.bench.undo(&mut page.player);
    page.finish();
    make(&mut page, "orders grow 6");
    for expected in [(typed.as_str(), 4), (SHOP, 3)] {
        page.bench.undo(&mut page.player);
        page.finish();
        assert_eq!((text(&page).as_str(), partitions(&mut page)), expected);
    }
    page.bench.redo(&mut page.player);
    page.finish();
    assert_eq!((text(&page), partitions(&mut page)), (typed, 4));
}

#[test]
fn a_switch_changes_only_the_options_that_it_is_about() {
    let mut page = open(&format!("{SHOP}5s C join # late\n"));
    for (name, value) in [("partitions", "6"), ("protocol", "consumer"), ("client", "sarama")] {
        page.bench.perform(&mut page.player, &Action::Set(name.into(), value.into())).unwrap();
        page.finish();
    }
    let expected = "overview at=10s\n# The shop\ntopic orders partitions=6 placement=random # for now\nproducer web client=sarama\n\
        group A,B name=billing protocol=consumer\nweb send orders a,b every=1s\n5s C join # late\n";
    assert_eq!(text(&page), expected);
}

#[test]
fn the_group_view_follows_a_rolling_upgrade() {
    let mut page = open(SHOP);
    page.player.set_view(View::Group);
    assert_eq!(page.selected("protocol"), "Eager");
    let steps = [("A", "Eager: B · Cooperative: A", None), ("B", "Assignor: cooperative-sticky", Some("Cooperative"))];
    for (member, expected, selected) in steps {
        make(&mut page, &format!("{member} restart protocol=cooperative"));
        page.wait(8);
        let caption = format!("{:?}", page.picture(crate::SIZES[1]).item("values"));
        assert!(caption.contains(expected), "{caption}");
        let chosen = page.choices("protocol").into_iter().find(|choice| choice.is_on);
        assert_eq!(chosen.map(|choice| choice.label).as_deref(), selected);
    }
}

#[test]
fn the_first_move_on_a_figure_writes_out_what_it_inferred_and_no_view_changes_its_run() {
    for figure in
        figure::EXAMPLES.split("\n\n").chain(["topic\np send orders a,b every=1s\n9s orders grow 6\n9s broker-4 crash"])
    {
        let mut page = open(figure);
        let (before, now) = (page.player.timeline(0).clone(), page.player.now());
        assert_eq!(text(&page), figure);
        page.wait(1);
        make(&mut page, "broker-1 stop");
        assert_eq!(
            [" vs ", " | "].map(|mark| text(&page).contains(mark)),
            [" vs ", " | "].map(|mark| figure.contains(mark)),
            "{}",
            text(&page)
        );
        assert!(text(&page).contains("infer=off") && page.bench.script().base.is_none(), "{}", text(&page));
        assert_agrees(&page, figure);
        for view in [View::Overview, View::Keys, View::Group] {
            let embedded = page.bench.figure_text(&page.player, view).expect(figure);
            assert!(state_at(open(&embedded).player.timeline(0), now) == state_at(&before, now), "{embedded}");
        }
    }
}

#[test]
fn a_scenario_that_text_cannot_express_stays_as_a_base_in_links_and_files() {
    let mut scenario = open(SHOP).player.timeline(0).scenario().clone();
    scenario.cluster.placement = Some(7);
    let mut page = Page::open(Opening::new(scenario));
    page.wait(5);
    make(&mut page, "web restart client=sarama");
    assert_eq!(text(&page), "overview\n5s web restart client=sarama\n");
    assert!(page.bench.figure_text(&page.player, View::Overview).is_err());
    let saved =
        Script::from_file(&format!("\u{feff}{}", page.bench.script().to_file().1.replace('\n', "\r\n"))).unwrap();
    let shared = link(&mut page);
    let released = course::Shared { script: None, ..shared.clone() };
    for other in [reopened(&page, shared), reopened(&page, released), Page::open(Opening::of_script(saved))] {
        let end = Time::from_millis(9_000);
        assert_eq!(text(&other).trim(), text(&page).trim());
        assert!(state_at(other.player.timeline(0), end) == state_at(page.player.timeline(0), end));
    }
}

#[test]
fn the_script_in_a_link_of_version_3_keeps_the_former_defaults() {
    let typed = "overview at=20s\ntopic orders records=2\n5s A join # late\n";
    let mut page = open(&typed.replace("join", "join reset=earliest"));
    let content = serde_json::to_string(&link(&mut page)).unwrap().replace(" reset=earliest", "");
    let stored = course::link::decode(&course::link::pack(3, content.as_bytes())).unwrap();

    // Removing secrets or comments writes the link again, and must not pass it off as a new one.
    assert_eq!(course::link::decode(&course::link::encode(&stored)).as_ref(), Ok(&stored));
    let mut other = reopened(&page, stored);
    assert_eq!(text(&other), text(&page));
    assert!(!link(&mut other).script.unwrap().has_former_defaults);
}

#[test]
fn a_terminal_command_is_written_as_its_moves_and_secrets_stay_out_of_links_and_files() {
    let mut page = open(SHOP);
    page.player.run_console("kafka-topics.sh --bootstrap-server localhost:9092 --alter --topic orders --partitions 5");
    page.finish();
    assert!(text(&page).ends_with("s orders grow 5\n"), "{}", text(&page));
    let secrets = [
        "producer web ssl.key.password=hunter2",
        "producer web my.own.thing=hunter2",
        "1s do alter_configs broker=1 set.ssl.key.password=hunter2",
        "1s do producer name=q configs.my.own.thing=hunter2",
        "1s do alter_topic_config topic=orders name=my.own.thing value=hunter2",
    ];
    for line in secrets {
        page.bench.edit(&mut page.player, format!("{SHOP}{line}"));
        page.finish();
        let stored = format!(
            "{:?}",
            (link(&mut page), page.bench.script().to_file(), page.bench.figure_text(&page.player, View::Overview))
        );
        assert!(!stored.contains("hunter2") && text(&page).contains("hunter2"), "{line}");
    }
}

#[test]
fn a_script_may_exceed_the_limits_of_a_figure() {
    let sends = String::from_iter((1..=600).map(|millis| format!("{millis}ms p send orders a\n")));
    let page = open(&format!("overview\ntopic orders\nproducer p\n{sends}"));
    assert_eq!(page.state().producers[0].acknowledged_count, 600);
    assert!(page.bench.figure_text(&page.player, View::Overview).unwrap_err().contains("500 actions"));
}
