//! Tests that after any sequence of actions, the script compiles to the same run. Actions in the picture or on a card
//! must never need the script's generic command syntax.

use audit::Harm;
use engine::{Duration, Time, Timeline};
use figure::script::Line;
use moves::actions::Starts;
use picture::{Action, ItemId};
use player::RunStats;
use playground::cards::{self, Card};
use playground::commands::{Form, Prefill, SECTIONS};
use playground::examples::EXAMPLES;
use playground::fields::{Entry, Field};
use playground::{Change, Opening, additions, names};
use views::View;

use crate::{Page, SIZES};

const MOVES: usize = 16;
const TYPED: [&str; 7] = ["2", "5", "20/s", "every 250 ms", "3 s", "a b, \"c\"; d|é", "2, 1"];
const SHELL: [&str; 4] = [
    "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic audit-1",
    "kafka-topics.sh --bootstrap-server localhost:9092 --alter --topic orders --partitions 7",
    "echo 'a # b' | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic orders --max-block-ms 500",
    "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic orders --from-beginning --timeout-ms 500",
];

struct Dice(u64);

impl Dice {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % bound
    }

    fn pick<T>(&mut self, items: impl IntoIterator<Item = T>) -> Option<T> {
        let mut items = Vec::from_iter(items);
        (!items.is_empty()).then(|| items.swap_remove(self.below(items.len())))
    }
}

/// Returns the state of a run at `time`: its logs, partition owners, transaction states and audit.
pub fn state_at(run: &Timeline<RunStats>, time: Time) -> impl PartialEq + use<> {
    let mut run = run.clone();
    run.seek(time);
    let mut state = run.snapshot(200);
    for partition in state.topics.iter_mut().flat_map(|topic| &mut topic.partitions) {
        // Ignore command numbers, which differ between clicks and scripts. A raw request's record ids also depend on
        // them.
        let stored = partition.logs.iter_mut().flat_map(|log| &mut log.records).chain(&mut partition.records);
        for record in stored.map(|stored| std::rc::Rc::make_mut(&mut stored.record)) {
            (record.command, record.id.number) = (None, 0);
        }
    }
    let audit = Harm::ALL.map(|harm| run.observer().audit().count(harm));
    (state.topics, state.groups, state.group_offsets, state.transactions, state.share_partitions, audit)
}

/// Compiles the script from scratch, and compares the result with the live run, now and a little later.
#[track_caller]
pub fn assert_agrees(page: &Page, context: &str) {
    let (script, live) = (page.bench.script(), page.player.timeline(0));
    let built =
        slices::at_once(script.build()).unwrap_or_else(|errors| panic!("{context}\n{}\n{errors:?}", script.text));
    let (scenario, commands) = built.run(&[]);
    let mut compiled = Timeline::with_commands(scenario, commands, RunStats::default()).expect("the scenario is valid");
    compiled.seek(live.now());
    for time in [live.now(), live.now() + Duration::from_millis(500)] {
        assert!(state_at(&compiled, time) == state_at(live, time), "{context} at {time}\n{}", script.text);
    }
}

fn any_card(page: &Page, dice: &mut Dice) -> Option<Card> {
    let state = page.state();
    let topics = || state.topics.iter().filter(|topic| !topic.is_internal);
    let kinds: [Vec<ItemId>; 7] = [
        state.brokers.iter().map(|it| ItemId::Broker(it.id)).collect(),
        topics().map(|it| ItemId::topic(&it.name)).collect(),
        topics().map(|it| ItemId::Partition(format!("{}-0", it.name))).collect(),
        state.producers.iter().map(|it| ItemId::Producer(it.name.to_string())).collect(),
        state.consumers.iter().map(|it| ItemId::Consumer(it.name.to_string())).collect(),
        state.groups.iter().map(|it| ItemId::Group(it.group.to_string())).collect(),
        state
            .producers
            .iter()
            .map(|it| ItemId::Link { partition: "orders-0".into(), client: it.name.to_string() })
            .collect(),
    ];
    let kind = dice.pick(kinds.into_iter().filter(|ids| !ids.is_empty()))?;
    cards::card(&page.player, &state, &dice.pick(kind)?.to_string(), &[])
}

fn any_value(field: &Field, dice: &mut Dice) -> Option<String> {
    match &field.entry {
        Entry::List(choices) | Entry::Segments(choices) => dice.pick(choices).map(|(value, _)| value.clone()),
        _ => dice.pick(TYPED).map(str::to_owned),
    }
}

/// Picks a random action from the buttons and menus of a random view.
fn any_action(page: &mut Page, dice: &mut Dice) -> Option<Action> {
    page.player.set_view(dice.pick(View::ALL)?);
    let picture = page.picture(SIZES[1]);
    let menus = picture.items.iter().flat_map(|item| &item.menu).map(|entry| &entry.action);
    let actions = picture.controls.iter().flat_map(|control| control.actions()).chain(menus);
    dice.pick(actions.filter(|action| matches!(action, Action::Run(_) | Action::Set(..)))).cloned()
}

/// Performs a random action in the picture, on a card or in the Add menu. Returns `None` if it is rejected.
fn click_anything(page: &mut Page, card: &Card, dice: &mut Dice) -> Option<()> {
    let change = match dice.below(13) {
        0..3 => {
            let line = dice.pick(additions::default_lines(&page.player))?;
            return page.bench.make(&mut page.player, &line).ok();
        }
        3..6 => {
            let action = any_action(page, dice)?;
            return page.bench.perform(&mut page.player, &action).ok();
        }
        6 => Change::Commands(cards::remove(&page.player, &card.entity).ok()?),
        7..9 => {
            let field = dice.pick(card.fields.iter().chain(&card.rare_fields))?;
            cards::configure(&page.player, &card.entity, field.property, &any_value(field, dice)?).ok()?
        }
        _ => {
            let send = card.sender.as_ref().and_then(|sender| sender.send(&sender.proposed).ok());
            Change::Commands(dice.pick(card.buttons().filter_map(crate::button_commands).chain(send))?)
        }
    };
    page.bench.change(&mut page.player, change).ok()
}

/// Returns whether any producer has a workload, against which a `drain` rate could be measured.
fn has_workload(page: &Page) -> bool {
    let state = page.state();
    let run = page.player.timeline(0);
    let starts = Starts::new(run.scenario(), run.commands());
    state.producers.iter().any(|producer| starts.last_workload(&producer.name, state.moment).is_some())
}

/// Performs a random action of any kind. Returns `None` if it is rejected.
fn make_any_move(page: &mut Page, dice: &mut Dice) -> Option<()> {
    let card = any_card(page, dice)?;
    match dice.below(16) {
        0 => names::rename(&mut page.bench, &mut page.player, &card.entity, &format!("n{}", dice.below(99))).ok(),
        1 => {
            page.player.run_console(dice.pick(SHELL)?);
            page.bench.follow(&page.player).then_some(())
        }
        2 => {
            let entry = dice.pick(SECTIONS.iter().flat_map(|(_, entries)| *entries))?;
            let command = Form::new(entry, &Prefill::new(&page.state(), Some(&card.entity))).command().ok()?;
            page.bench.give(&mut page.player, vec![command]).ok()
        }
        _ => {
            let before = page.bench.script().text.clone();
            let is_streaming = has_workload(page);
            click_anything(page, &card, dice)?;
            let after = &page.bench.script().text;
            // A group is not the subject of any verb, so the Admin calls on it are written as `do` lines.
            let is_on_group =
                |line: &str| line.contains(" do remove_members ") || line.contains(" do alter_consumer_group_");
            // Without a stream of records, a time per batch is no `drain` rate. Only a `do` line can set such a limit,
            // so a change of that limit is one too.
            let is_limit = |text: &str| text.contains(" do set_batch_time ");
            let changes_own_limit = |line: &str| !is_streaming && is_limit(&before) && is_limit(line);
            let is_new = |line: &&str| !before.contains(line) && !is_on_group(line) && !changes_own_limit(line);
            let generic = after.lines().filter(is_new).find(|line| Line::new(line).is_generic());
            assert_eq!(generic, None, "{after}");
            Some(())
        }
    }
}

fn move_playhead(page: &mut Page, dice: &mut Dice) {
    page.player.skip_replay();
    let (now, step) = (page.player.now().0, dice.below(2_000_000) as u64);
    match dice.below(6) {
        0 => {}
        1 => page.player.seek(Time(now.saturating_sub(step))),
        2 => {
            page.player.pause();
            (0..=dice.below(5)).for_each(|_| drop(page.player.runs.step()));
        }
        _ => page.player.seek(Time(now + step)),
    }
}

fn play(opening: &Opening, seed: u64) {
    let name = &opening.scenario.name;
    let mut dice = Dice(name.bytes().fold(seed, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into())));
    let (mut page, mut made) = (Page::open(opening.clone()), 0);
    assert_agrees(&page, name);
    while made < MOVES {
        move_playhead(&mut page, &mut dice);
        let before = page.player.timeline(0).clone();
        made += usize::from(make_any_move(&mut page, &mut dice).is_some());
        let is_what_if = page.bench.progress().is_some();
        let clicked = page.player.timeline(0).clone();
        page.finish();
        let context = format!("{name}, seed {seed}, move {made}");
        assert_agrees(&page, &context);
        // Recompiling the later lines must not change earlier events or the action itself.
        let (now, live) = (before.now(), page.player.timeline(0));
        let keeps_past = now == Time::ZERO || state_at(&before, Time(now.0 - 1)) == state_at(live, Time(now.0 - 1));
        let keeps_move = state_at(&clicked, now) == state_at(live, now);
        assert!(is_what_if || (keeps_past && keeps_move), "{context} at {now}\n{}", page.bench.script().text);
    }
}

#[test]
fn from_an_empty_cluster() {
    seeds::up_to(50).for_each(|seed| play(&Opening::empty(), seed));
}

#[test]
fn from_each_example() {
    for example in EXAMPLES {
        seeds::up_to(10).for_each(|seed| play(&Opening::of_example(example), seed));
    }
}
