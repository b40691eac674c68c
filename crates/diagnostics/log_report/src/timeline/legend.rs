//! Draws the legend below the timeline, which names the group and explains the colors.

use std::collections::BTreeSet;

use client_logs::incident::Incident;
use group_views::{Bars, unowned};
use picture::{Area, Face, Item, Part, Picture, Shade, font, point, text};
use viewkit::font_size;

use super::coverage;
use super::window::Window;
use crate::wording;

/// The maximum number of members in the legend. In larger groups, names appear only on the bars.
const MEMBERS_MAX: usize = 8;
const TOPICS_MAX: usize = 3;
const LINE_HEIGHT: f32 = 22.0;
const SWATCH_WIDTH: f32 = 20.0;
const GAP: f32 = 14.0;

/// Describes the group and its topics. If only some events are drawn, the description says which ones.
pub fn scope(incident: &Incident, window: &Window) -> String {
    let mut parts = vec![wording::subject(incident)];
    if !incident.topics.is_empty() {
        let names = units::list_at_most(incident.topics.iter().map(|topic| &topic.name), TOPICS_MAX);
        parts.push(format!("{} {names}", units::plural(incident.topics.len(), "topic")));
    }
    let (first, last, total) = (window.events.start + 1, window.events.end, incident.events.len());
    match window.events.len() {
        shown if shown == total => {}
        1 => parts.insert(0, format!("Only rebalance {first} of {total}")),
        _ => parts.insert(0, format!("Only rebalances {first} to {last} of {total}")),
    }
    parts.join(" · ")
}

pub fn append(picture: &mut Picture, incident: &Incident, window: &Window, bars: &Bars<'_>) {
    let (width, y) = (picture.size.width, picture.size.height + 8.0 + LINE_HEIGHT / 2.0);
    let mut flow = Flow { parts: Vec::new(), x: 0.0, y, width };
    for line in font::wrap(&scope(incident, window), font_size::SMALL, Face::Sans, width, 3) {
        flow.add(&line, 0.0);
    }
    let spans = bars.ledger.rows.iter().flat_map(|row| &row.spans);
    let owners: BTreeSet<usize> = spans.filter_map(|span| span.owner).collect();
    if owners.len() <= MEMBERS_MAX && !bars.is_dense() {
        for member in owners {
            let swatch = flow.add_entry(bars.roster.label(member));
            flow.parts.push(Part::rect(swatch, 3.0).fill(bars.roster.tone(member).shade(Shade::Soft)));
        }
    }
    let swatch = flow.add_entry("No owner");
    flow.parts.extend(unowned(swatch, 3.0));
    let swatch = flow.add_entry(if bars.is_dense() { "The logs have gaps" } else { "Not covered by the logs" });
    flow.parts.push(coverage::stripes(swatch));
    picture.size.height = (flow.y + LINE_HEIGHT / 2.0).ceil();
    picture.add(Item::new("legend").with_all(flow.parts));
}

/// A layout that places labels side by side and wraps them onto new lines.
struct Flow {
    parts: Vec<Part>,
    x: f32,
    y: f32,
    width: f32,
}

impl Flow {
    /// Adds a label after an indent, and returns the x coordinate where the indent starts.
    fn add(&mut self, words: &str, indent: f32) -> f32 {
        let mut label = text(point(0.0, 0.0), words).size(font_size::SMALL).dim().fit(self.width - indent);
        if self.x > 0.0 && self.x + indent + label.width() > self.width {
            (self.x, self.y) = (0.0, self.y + LINE_HEIGHT);
        }
        let left = self.x;
        label.at = point(left + indent, self.y);
        self.x += indent + label.width() + GAP;
        self.parts.push(label.into());
        left
    }

    /// Adds a legend entry, and returns the area for its color swatch.
    fn add_entry(&mut self, words: &str) -> Area {
        let left = self.add(words, SWATCH_WIDTH + 6.0);
        Area::new(left, self.y - 7.0, SWATCH_WIDTH, 14.0)
    }
}
