//! Tests each cause of each incident. The opening text must not reveal the cause, the evidence must identify it, and
//! only the right fix may work.
//! An incident is a practice task that states only a symptom, and has several possible causes.

use std::collections::BTreeMap;
use std::rc::Rc;

use course::Index;
use player::{FORMATS, GoalState, Preview};
use practice::{Attempt, Item};
use views::View;

use crate::challenges::{after, marks, terminal};
use crate::{item, read, show};

/// The estimated duration that an incident's card shows.
const MINUTES: u64 = 8;

/// Returns a new attempt at the incident for each of its causes.
fn causes(id: &str) -> Vec<Attempt> {
    let item = item(id);
    let seeds = 0..item.incident.as_ref().expect(id).causes.len() as u64;
    seeds.map(|seed| Attempt::new(Rc::new(Item::clone(&item).seeded(seed))).expect(id)).collect()
}

fn wins(start: &Attempt, moves: &str) -> bool {
    after(start, moves).is_ok_and(|attempt| attempt.is_solved())
}

/// Returns every possible single action: each alternative value of each field, and each button.
fn single_moves(start: &Attempt) -> Vec<String> {
    let mut moves = Vec::from_iter(start.challenge().actions.iter().map(|action| action.id.clone()));
    for field in &start.challenge().fields {
        let others = field.choices.iter().filter(|choice| choice.0 != field.value);
        moves.extend(others.map(|choice| format!("{}={}", field.id, choice.0)));
    }
    moves
}

/// Collects the text of all views, selected clients and tools. Asserts that every headline shows only the symptom.
fn evidence(id: &str, start: &Attempt) -> String {
    let (incident, (_, mut player)) = (item(id).incident.clone().expect(id), show(&start.playback().expect(id)));
    let mut found = String::new();
    for view in View::suiting(player.timeline(0).scenario(), []) {
        player.set_view(view);
        let picture = player.picture(FORMATS[0].size).expect("the view draws");
        assert_eq!(
            picture.headline().expect("the picture has a headline"),
            start.page().checks[0].found,
            "{id} in {view:?}"
        );
        if incident.views.iter().any(|tab| tab == view.id()) {
            found += &picture::svg(&picture, picture::Theme::Light);
        }
    }
    player.set_view(View::Topic);
    player.set_reduced_motion(true);
    let topic = player.picture(FORMATS[0].size).expect("the view draws");
    let is_client = |id: &&str| id.starts_with("producer:") || id.starts_with("consumer:");
    for client in topic.items.iter().map(|item| &*item.id).filter(is_client) {
        player.set_subject(views::Subject { selection: Some(client.to_owned()), ..player.subject().clone() });
        found += &player.svg(FORMATS[0].size, picture::Theme::Light);
    }
    for tool in &incident.tools {
        let printed = player.run_console(&tool.line);
        assert_eq!(printed.exit, 0, "{id}: {}: {}", tool.label, printed.stderr);
        assert!(!start.has_commands(&player), "{id}: {} counts as a change", tool.label);
        found += &printed.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
    }
    found
}

fn prove_fix(name: &str, start: &Attempt) {
    let (goal, mut solved) = (&start.challenge().goal, start.clone());
    solved.show_solution(&mut terminal()).expect(name);
    assert_eq!((solved.page().state, solved.watched()), (GoalState::Shown, Some(0)), "{name}: {:?}", solved.page());
    assert!(!solved.explanation().expect(name).contains('{'), "{name}");
    assert_eq!(marks(&after(start, "wait").expect(name)), marks(start), "{name}: the faults depend on the time");
    for mistake in &goal.mistakes {
        let page = after(start, &mistake.moves.join("; ")).expect(name).page().clone();
        assert_eq!(page.reply.unwrap_or_default().text, mistake.reply, "{name}: {:?}", page.checks);
    }
    // A move that a client or a broker refuses changes nothing.
    let mut moves = single_moves(start);
    moves.dedup_by_key(|made| made.split('=').next().map(str::to_owned));
    let all = moves.iter().chain(&goal.solution).fold(start.clone(), |so_far, it| after(&so_far, it).unwrap_or(so_far));
    assert!(!all.is_solved(), "{name}: changing everything wins");
}

fn has_clue(evidence: &str, clue: &str) -> bool {
    clue.split(" & ").all(|words| evidence.contains(words))
}

/// Asserts that each clue appears only in the evidence for its own cause.
fn check(id: &str, clues: &[&str]) {
    let causes = causes(id);
    assert!(causes.len() >= 3 && causes.len() == clues.len());
    let opening = |start: &Attempt| (start.page().text.clone(), start.values().clone(), marks(start));
    for (seed, start) in causes.iter().enumerate() {
        let name = format!("{id} with seed {seed}");
        assert_eq!(opening(start), opening(&causes[0]), "{name}");
        assert!(marks(start).starts_with('-'), "{name} has no symptom");
        let first_sight = show(&start.playback().expect(id)).1.svg(FORMATS[0].size, picture::Theme::Light);
        assert!(!has_clue(&first_sight, clues[seed]), "{name} opens on its clue");
        let evidence = evidence(id, start);
        assert_eq!(Vec::from_iter(clues.iter().filter(|clue| has_clue(&evidence, clue))), [&clues[seed]], "{name}");
        prove_fix(&name, start);
        let solution = start.challenge().goal.solution.join("; ");
        assert!(!causes.iter().all(|other| wins(other, &solution)), "{name}: its fix cures every cause");
    }
    let fixes = Vec::from_iter(causes.iter().flat_map(|start| start.challenge().goal.solution.clone()));
    assert!(!causes.iter().all(|start| wins(start, &fixes.join("; "))), "{id}: all fixes together always win");
}

#[test]
fn keys() {
    check("I1", &["Hash with FNV-1a", "Serializer: 8 bytes", "Sees 3", "Hash with CRC32 & Serializer: 4 bytes"]);
}

#[test]
fn groups() {
    check("I2", &["B crashes", "2.8 s per record", "B stops polling", "Exceeded max.poll.interval.ms"]);
}

#[test]
fn transactions() {
    check(
        "I3",
        &[
            "Shop: Sent 6 records & Topic orders: 1 partition, 9 records",
            ">Restarted< & processed twice by Billing",
            "Offsets 3 to 5: 3 processed twice",
            "3 failed & Topic orders: 1 partition, 9 records",
        ],
    );
}

#[test]
fn operations() {
    check("I4", &["min.insync.replicas=3", "throttled.rate=1024", "Replicas: 3,1 Isr", "RecordTooLargeException"]);
}

#[test]
fn an_incident_opens_on_its_symptom_and_not_on_the_state_of_a_client() {
    let cases = [("I1", &["Out of order"][..]), ("I2", &["Select to examine"]), ("I3", &["key again", ">×2<"])];
    for (id, signs) in cases {
        for (seed, start) in causes(id).iter().enumerate() {
            let drawn = show(&start.playback().unwrap()).1.svg(FORMATS[0].size, picture::Theme::Light);
            assert!(signs.iter().any(|sign| drawn.contains(sign)), "{id} with seed {seed}");
            for state in ["Crashed", "Not polling", "Poll timeout", "Slow ·", "Sees", "Sarama"] {
                assert!(!drawn.contains(state), "{id} with seed {seed}: {state}");
            }
        }
    }
}

#[test]
fn the_timeline_counts_the_partition_of_a_hung_consumer_as_stopped() {
    let (_, mut player) = show(&causes("I2")[2].playback().unwrap());
    player.set_view(View::Timeline);
    assert!(player.svg(FORMATS[0].size, picture::Theme::Light).contains("1 of 2 stopped"));
}

/// Tries every pair of actions. An incident allows at most two changes.
#[test]
fn few_moves_win_and_no_pair_wins_under_every_cause() {
    for id in ["I1", "I2", "I3", "I4"] {
        let causes = causes(id);
        let moves = single_moves(&causes[0]);
        for (seed, start) in causes.iter().enumerate() {
            let winning = Vec::from_iter(moves.iter().filter(|made| wins(start, made)));
            println!("{id} with seed {seed}: {winning:?} of {} moves", moves.len());
            assert!(winning.len() * 4 < moves.len());
        }
        for (place, first) in moves.iter().enumerate() {
            let moved = Vec::from_iter(causes.iter().filter_map(|start| after(start, first).ok()));
            for second in moves[place..].iter().filter(|_| moved.len() == causes.len()) {
                assert!(!moved.iter().all(|start| wins(start, second)), "{id}: {first}; {second}");
            }
        }
    }
}

#[test]
fn a_fix_is_replayed_in_the_learners_view_and_its_result_waits_for_the_end() {
    let mut attempt = causes("I3").remove(0);
    let (symptom, (mut runner, mut player)) =
        (attempt.page().checks[0].found.clone(), show(&attempt.playback().unwrap()));
    player.set_view(View::Pipeline);
    attempt.replay_with("idempotence", "true", &mut runner, &mut player).unwrap();
    assert_eq!((player.view(), &player.previous_result().unwrap().headline), (View::Pipeline, &symptom));
    assert_eq!(
        player.picture(FORMATS[0].size).unwrap().headline.as_ref().unwrap().severity,
        picture::Severity::Neutral
    );
    player.skip_replay();
    assert_eq!(player.picture(FORMATS[0].size).unwrap().headline.as_ref().unwrap().severity, picture::Severity::Good);
}

#[test]
fn a_fix_returns_to_the_incident_and_clears_what_the_tools_printed() {
    let mut attempt = after(&causes("I4")[0], "min=1").unwrap();
    assert_eq!(attempt.watched(), Some(1));
    let (mut runner, mut player) = show(&attempt.playback().unwrap());
    player.run_console("kafka-topics.sh --bootstrap-server b:9092 --describe");
    assert_eq!(player.terminal.transcript().len(), 1);
    attempt.replay_with("min", "2", &mut runner, &mut player).unwrap();
    assert_eq!((attempt.is_solved(), attempt.watched(), player.terminal.transcript().len()), (true, Some(0), 0));
}

#[test]
fn each_wrong_move_gets_a_reply_of_its_own_and_a_headline_about_kafka() {
    for incident in ["I1", "I2", "I3", "I4"].map(|id| item(id).challenge.clone().unwrap()) {
        assert!(incident.fields.iter().all(|field| !field.effect.is_empty()));
        assert!(incident.actions.iter().all(|action| !action.effect.is_empty()));
    }
    let start = causes("I1").remove(1);
    let replies = ["refresh=5000", "linger=0", "linger=0; refresh=5000"]
        .map(|moves| after(&start, moves).unwrap().page().reply.clone().unwrap());
    assert!(replies[0] != replies[1] && replies[0] == replies[2]);
    let overdone = after(&start, "linger=0; refresh=5000; serializer=int64").unwrap();
    let picture = show(&overdone.playback().unwrap()).1.picture(FORMATS[0].size).unwrap();
    assert!(!overdone.is_solved());
    assert_eq!(picture.headline().unwrap(), overdone.page().checks[0].found);
    assert!(picture.item("producer:checkout").unwrap().menu.is_empty(), "a click only examines a client");
}

#[test]
fn a_needless_change_is_pointed_out() {
    let start = causes("I3").remove(0);
    let is_remarked = |moves| after(&start, moves).unwrap().explanation().unwrap().contains("One change");
    assert_eq!(["idempotence=true", "retries=100; idempotence=true"].map(is_remarked), [false, true]);
}

#[test]
fn a_fix_in_the_terminal_is_made_before_the_faults() {
    let mut attempt = causes("I4").remove(0);
    let (_, mut player) = show(&attempt.playback().unwrap());
    player.run_console(
        "kafka-configs.sh --bootstrap-server b:9092 --alter --topic payments --add-config min.insync.replicas=2",
    );
    assert!(attempt.has_commands(&player));
    attempt.adopt(&player).unwrap();
    assert_eq!((attempt.page().state, attempt.watched()), (GoalState::Met, Some(0)));
}

#[test]
fn four_chapters_end_with_an_incident_and_all_have_previews() {
    let index = Index::from_json(&read("lessons/index.json")).unwrap();
    let mut previews: BTreeMap<String, Preview> = serde_json::from_str(&read("lessons/previews.json")).unwrap();
    let last = index.groups.iter().filter_map(|group| group.lessons.last());
    let incidents = Vec::from_iter(last.filter_map(|entry| Some((entry, entry.incident.as_ref()?))));
    assert_eq!(incidents.len(), 4);
    for (entry, id) in incidents {
        assert_eq!(crate::catalog().find(id).unwrap().1.title, entry.title);
        if std::env::var_os("UPDATE").is_some() {
            let drawn = Preview::of(&causes(id)[0].playback().unwrap().opening, None).unwrap();
            previews.insert(entry.slug.clone(), Preview { minutes: MINUTES, ..drawn });
            let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../static/lessons/previews.json");
            std::fs::write(file, serde_json::to_string_pretty(&previews).unwrap() + "\n").unwrap();
        }
        assert_eq!(previews.get(&entry.slug).map(|it| it.minutes), Some(MINUTES), "run this test with UPDATE=1");
    }
}
