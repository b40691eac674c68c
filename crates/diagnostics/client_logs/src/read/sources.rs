//! Splits a time-ordered stream of log lines into one `Source` for each client or broker that wrote them.

use super::attribution::{attribute, is_complete};
use super::entries::{self, Startup};
use super::statement::Statement;
use super::stream::{Item, Stream, Times, Writer};
use crate::observation::{Clock, Fact, LoggedConfig, Observation, Role, Source, Span};

/// The largest backward jump in time that concurrent threads can cause. A larger jump means that another log file was
/// appended.
const DISORDER_MS_MAX: i64 = 2_000;

pub fn of_stream(mut stream: Stream, pod: &str) -> Vec<Source> {
    drop_repeats(&mut stream.items);
    let mut startups = entries::join(&mut stream);
    drop_repeats(&mut stream.items);
    attribute(&mut stream);
    let Stream { items, writers, times, .. } = stream;
    let mut items_by_writer: Vec<Vec<Item>> = writers.iter().map(|_| Vec::new()).collect();
    for item in items {
        items_by_writer[item.writer].push(item);
    }
    let clients = writers.iter().filter(|it| is_complete(it) && it.author.role != Role::Broker).count();
    let has_broker = writers.iter().any(|writer| writer.author.role == Role::Broker);
    let is_one_process = clients + usize::from(has_broker) <= 1 || !pod.is_empty();

    let mut sources = Vec::new();
    for (index, (writer, items)) in writers.iter().zip(items_by_writer).enumerate() {
        if items.is_empty() && !(is_complete(writer) && writer.author.role == Role::Consumer) {
            continue;
        }
        let clocks = items.iter().filter_map(|item| Some(item.stamp?.clock));
        let clock = clocks.max().or(writer.times.spans.keys().next_back().copied()).unwrap_or_default();
        let blank = blank_source(writer, startups.remove(&index).unwrap_or_default(), pod, clock);
        let runs = runs(items, clock);
        let around = Some(if is_one_process { &times } else { &writer.times }).filter(|_| runs.len() == 1);
        for observations in runs {
            let coverage = coverage(&observations, around, clock).into_iter().collect();
            sources.push(Source { coverage, observations, ..blank.clone() });
        }
    }
    sources
}

/// Drops consecutive duplicate lines, which come from two appenders or from overlapping exports that were merged.
fn drop_repeats(items: &mut Vec<Item>) {
    items.dedup_by(|next, item| {
        let is_same_line = (item.writer, &item.text, &item.statement) == (next.writer, &next.text, &next.statement);
        is_same_line && item.stamp.is_some() && item.stamp == next.stamp
    });
}

fn blank_source(
    Writer { author, group, other_library, .. }: &Writer,
    startup: Startup,
    pod: &str,
    clock: Clock,
) -> Source {
    let mut source = Source {
        role: author.role,
        library: author.library,
        other_library: *other_library,
        version: startup.version,
        client_id: author.client_id.clone(),
        group: group.clone(),
        instance_id: author.instance_id.clone(),
        transactional_id: author.transactional_id.clone(),
        pod: (!pod.is_empty()).then(|| pod.to_owned()),
        clock,
        ..Source::default()
    };
    for (name, (value, line)) in startup.configs.into_iter().filter(|(_, (value, _))| value != "null") {
        source.configs.insert(name.to_owned(), LoggedConfig { value, file: 0, line });
    }
    source
}

/// Whether two kinds of timestamp can be compared. For example, a time without a date cannot be compared with UTC.
pub fn are_alike(one: Clock, other: Clock) -> bool {
    std::mem::discriminant(&one) == std::mem::discriminant(&other)
}

/// Converts items to observations, and starts a new list wherever the time jumps backward.
fn runs(items: Vec<Item>, clock: Clock) -> Vec<Vec<Observation>> {
    let (mut runs, mut run, mut last_ms) = (Vec::new(), Vec::new(), None);
    let mut joined_generation = None;
    for Item { line, stamp, mut generation, member_id, instance_id, statement, text, .. } in items {
        let Statement::Fact(fact) = statement else { continue };
        let time_ms = stamp.filter(|stamp| are_alike(stamp.clock, clock)).map(|stamp| stamp.time_ms);
        if time_ms.zip(last_ms).is_some_and(|(now, last): (i64, i64)| now < last - DISORDER_MS_MAX) {
            runs.push(std::mem::take(&mut run));
        }
        last_ms = time_ms.or(last_ms);
        match fact {
            Fact::Joined { .. } => joined_generation = generation,
            // librdkafka logs the generation only with the JoinGroup response.
            Fact::GroupAssignment(_) => generation = generation.or(joined_generation),
            Fact::Synced => generation = generation.or(joined_generation.take()),
            _ => {}
        }
        run.push(Observation { file: 0, line, time_ms, generation, member_id, instance_id, fact, text });
    }
    runs.push(run);
    runs
}

fn coverage(observations: &[Observation], around: Option<&Times>, clock: Clock) -> Option<Span> {
    let spans = around.into_iter().flat_map(|times| &times.spans).filter(|(other, _)| are_alike(**other, clock));
    let ends = spans.flat_map(|(_, span)| [span.from_ms, span.to_ms]);
    let times = ends.chain(observations.iter().filter_map(|observation| observation.time_ms));
    Some(Span { from_ms: times.clone().min()?, to_ms: times.max()? })
}
