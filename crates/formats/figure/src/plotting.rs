//! Samples the values that a `chart` line names.

use std::rc::Rc;

use analysis::Observation;
use course::Diagnostic;
use engine::{Time, Timeline};
use run_stats::RunStats;
use values::{QueryInput, Reading, Section};

use crate::chart::{Chart, Curve};
use crate::names::is_one_of;
use crate::output::Compiled;
use crate::readings::{self, Readings};
use crate::syntax::{Term, Value};

/// The time axis is divided into this many parts.
const INTERVALS: u64 = 96;

impl Compiled {
    /// Adds the chart, if the figure has one. `section` has the values of the figure's first view.
    ///
    /// # Errors
    ///
    /// Fails if a value is never a number.
    pub async fn plot(&mut self, section: &'static Section) -> Result<(), Vec<Diagnostic>> {
        let Some(written) = &self.look.charted else { return Ok(()) };
        let mut curves = Vec::new();
        for side in 0..self.runs.len() {
            for (name, curve) in written.items.iter().zip(self.sample(side, &written.items, section).await) {
                match curve {
                    Some(curve) => curves.push(curve),
                    None => return Err(vec![self.why_not(side, name, written, section).await]),
                }
            }
        }
        self.chart = Some(Rc::new(Chart { from: self.from.0, until: self.until.0, curves, earlier: Vec::new() }));
        Ok(())
    }

    /// Returns a curve for each name, or `None` if the run never has such a number.
    async fn sample(&self, side: usize, written: &[String], section: &Section) -> Vec<Option<Curve>> {
        let scenario = &self.runs[side].scenario;
        let respelled = |name: &str| section.rows.iter().map(|row| row.name).find(|own| is_one_of(name, own));
        let name_of =
            |name: &String| readings::path(name, scenario).unwrap_or(respelled(name).unwrap_or(name).to_owned());
        let names = Vec::from_iter(written.iter().map(name_of));
        let mut samples = vec![Vec::new(); names.len()];
        let mut run = readings::played(scenario, Time::ZERO).await;
        for interval in 0..=INTERVALS {
            let Some(run) = &mut run else { break };
            let time = self.from.0 + self.until.0.saturating_sub(self.from.0) * interval / INTERVALS;
            readings::play_to(run, Time(time)).await;
            for (samples, reading) in samples.iter_mut().zip(self.read_now(run, &names, section).await) {
                samples.extend(reading.as_ref().and_then(Reading::number).map(|value| (time, value)));
            }
        }
        let curves = names.into_iter().zip(samples).map(|(name, samples)| Curve { name, side, samples });
        curves.map(|curve| (!curve.samples.is_empty()).then_some(curve)).collect()
    }

    async fn read_now(&self, run: &Timeline<RunStats>, names: &[String], section: &Section) -> Vec<Option<Reading>> {
        slices::pause().await;

        // Most paths need only a snapshot, which costs far less than an observation with its events.
        if names.iter().all(|name| name.contains('/') && !name.starts_with("event/")) {
            let snapshot = run.snapshot(0).with_share_members();
            let input = QueryInput::new(&snapshot, run.observer().audit(), &[]);
            return names.iter().map(|name| input.read(name).ok()).collect();
        }
        let needs = if names.iter().any(|name| name.starts_with("event/")) { |_: &_| true } else { section.needs };
        let observation = Observation::new(vec![run.clone()], needs).await;
        let scene = observation.scene(self.viewpoint(), None);
        names.iter().map(|name| values::read(&scene, section, name)).collect()
    }

    async fn why_not(&self, side: usize, name: &str, written: &Value, section: &'static Section) -> Diagnostic {
        let place = written.place;
        let term =
            Term { place, name: name.to_owned(), operator: "=", values: Vec::new(), is_versus: false, switch: None };
        match Readings::new(self.undirected.view, section, (self, side), &[name]).await.value(&term) {
            Err(unknown) => unknown,
            Ok(found) if found == "none" => place.problem(
                format!("{name} has no value in this figure, so there is nothing to plot."),
                "Check the names in it. A group has a lag only after its first commit.",
            ),
            Ok(found) => place.problem(
                format!("A chart needs a number, but {name} is {found}."),
                "Plot a count, such as group/billing/lag.",
            ),
        }
    }
}
