//! Kafka's metrics over time. A chart depends only on the run and the playhead, not on how the playhead got there.

mod catalog;
mod unit;

use std::collections::BTreeMap;

use engine::timeline::TimedCommand;
use engine::{Scenario, Time, Timeline};
use ordering::Order;
use run_stats::RunStats;

use catalog::{Metric, Reading};

use crate::player::Player;
use crate::sampling;

/// Lines in one chart. Beyond that, those with the highest values are kept.
pub const LINES_MAX: usize = 6;

/// Who reports a metric.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Source {
    /// Each producer.
    #[default]
    Producers,
    /// Each consumer.
    Consumers,
    /// Each broker.
    Brokers,
    /// The controller, or all brokers together.
    Cluster,
}

/// One metric from the start of the run to the playhead.
#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    /// Kafka's name for it.
    pub name: &'static str,
    /// What it means, in a sentence or two.
    pub meaning: &'static str,
    /// The highest value so far, with its unit.
    pub peak: String,
    /// One for each client or broker, in the order in which they first reported.
    pub lines: Vec<Line>,
    /// How many more there are.
    pub left_out: usize,
}

/// What one client or broker has reported.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// Its display label.
    pub owner: String,
    /// The value at the playhead with its unit; `None` if it reports none now.
    pub now: Option<String>,
    /// Stretches without a gap. A point is a share of the time so far, and a share of the chart's peak.
    pub stretches: Vec<Vec<(f32, f32)>>,
}

/// Makes charts, and remembers the samples that it has taken of a run.
#[derive(Clone, Debug, Default)]
pub struct Recorder {
    run: Option<(Scenario, Vec<TimedCommand>)>,
    samples: BTreeMap<Time, Vec<Reading>>,
}

impl Source {
    /// In the order of their tabs.
    pub const ALL: [Source; 4] = [Source::Producers, Source::Consumers, Source::Brokers, Source::Cluster];

    /// Its name on a tab.
    pub fn title(self) -> &'static str {
        match self {
            Source::Producers => "Producers",
            Source::Consumers => "Consumers",
            Source::Brokers => "Brokers",
            Source::Cluster => "Cluster",
        }
    }
}

fn read(timeline: &Timeline<RunStats>) -> Vec<Reading> {
    catalog::read(&timeline.snapshot(0), timeline.observer().tally())
}

impl Recorder {
    /// The charts of one of the player's runs, without those for which nobody has reported. The player stays where it
    /// is.
    pub fn charts(&mut self, player: &mut Player, side: usize, source: Source) -> Vec<Chart> {
        let timeline = &mut player.runs.timelines_mut()[side];
        self.catch_up(timeline);
        let now = timeline.now();
        let present = read(timeline);
        let samples = self.samples.range(..now).chain([(&now, &present)]);
        let samples: Vec<_> =
            samples.map(|(time, readings)| (time.0 as f32 / now.0.max(1) as f32, &readings[..])).collect();
        let label = |owner: &str| player.subject().label(owner).to_owned();
        catalog::metrics(source).iter().filter_map(|metric| chart(*metric, &samples, label)).collect()
    }

    /// Makes the samples those at the regular times before the timeline's present.
    fn catch_up(&mut self, timeline: &mut Timeline<RunStats>) {
        let is_same = |(scenario, commands): &(Scenario, Vec<_>)| {
            scenario == timeline.scenario() && commands == timeline.commands()
        };
        if !self.run.as_ref().is_some_and(is_same) {
            self.run = Some((timeline.scenario().clone(), timeline.commands().to_vec()));
            self.samples.clear();
        }
        let here = timeline.moment();
        let interval = sampling::interval(timeline.now());
        self.samples.retain(|time, _| time.0.is_multiple_of(interval));
        for time in (0..here.time.0.div_ceil(interval)).map(|count| Time(count * interval)) {
            self.samples.entry(time).or_insert_with(|| {
                timeline.seek(time);
                read(timeline)
            });
        }
        if timeline.moment() != here {
            timeline.seek_moment(here);
        }
    }
}

fn chart(
    (name, unit, meaning): Metric,
    samples: &[(f32, &[Reading])],
    label: impl Fn(&str) -> String,
) -> Option<Chart> {
    // Make one series for each client or broker, with a gap wherever it reported nothing.
    let mut places: BTreeMap<&str, usize> = BTreeMap::new();
    let mut series: Vec<(&str, Vec<Option<f64>>)> = Vec::new();
    for (index, (_, readings)) in samples.iter().enumerate() {
        for reading in readings.iter().filter(|reading| reading.metric == name) {
            let place = *places.entry(&reading.owner).or_insert(series.len());
            if place == series.len() {
                series.push((&reading.owner, vec![None; samples.len()]));
            }
            series[place].1[index] = Some(reading.value);
        }
    }

    // If there are too many series, those with the highest values come first and are kept.
    let highest = |values: &[Option<f64>]| values.iter().flatten().copied().fold(0.0, f64::max);
    let peak = series.iter().map(|(_, values)| highest(values)).reduce(f64::max)?;
    let left_out = series.len().saturating_sub(LINES_MAX);
    if left_out > 0 {
        series.order_by(|one, other| highest(&other.1).total_cmp(&highest(&one.1)));
    }

    // Scale each series to the chart's peak, and split it at its gaps.
    let line = |(owner, values): &(&str, Vec<Option<f64>>)| {
        let point = |(value, (x, _)): (&Option<f64>, &(f32, _))| Some((*x, ((*value)? / peak.max(1e-9)) as f32));
        let points: Vec<_> = values.iter().zip(samples).map(point).collect();
        let stretches = points.split(Option::is_none).filter(|stretch| !stretch.is_empty());
        Line {
            owner: label(owner),
            now: values.last().copied().flatten().map(|value| unit.show(value)),
            stretches: stretches.map(|stretch| stretch.iter().flatten().copied().collect()).collect(),
        }
    };
    let lines = series.iter().take(LINES_MAX).map(line).collect();
    Some(Chart { name, meaning, peak: unit.show(peak), lines, left_out })
}
