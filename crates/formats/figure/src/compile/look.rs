//! Chooses how a figure is drawn: its view, layers, focus, selection and headline.

use course::Diagnostic;
use moves::actions;
use picture::Direction;

use super::clients;
use super::layers::{self, listed};
use crate::direction;
use crate::options::Given;
use crate::output::Look;
use crate::problem::Reporter;
use crate::story::{Story, find};
use crate::syntax::items;
use crate::verbs::Role;
use crate::vocabulary::PANELS;

/// A `send` counts as large if it has at least this many records. For a stream, ten seconds are counted.
const MANY_RECORDS: u64 = 50;

/// Returns the look that the figure's options ask for.
pub fn of(sides: &[Story], report: &mut Reporter) -> Look {
    let story = &sides[0];
    let options = story.options.of_figure();
    Look {
        view: story.view_id(),
        layers: layers::of(sides),
        focus: report.take(focus(story)).flatten(),
        select: selection(story),
        headline: headline(story).map(str::to_owned),
        is_headline_implied: options.headline.is_none() && headline(story).is_some(),
        lead: options.lead.map(str::to_owned),
        panels: panels(story),
        direction: Direction::default(),
        charted: direction::charted(story),
    }
}

/// Returns the look of a section, which no line below it changes. `None` stands for the end of the text.
pub fn directed(sides: &[Story], section: Option<usize>, report: &mut Reporter) -> Look {
    let section = section.or(sides[0].section_lines.len().checked_sub(1));
    let end = sides[0].lines_of(section).end;
    let known = Vec::from_iter(sides.iter().map(|story| direction::above(story, end)));
    let mut look = Look { direction: direction::of(&sides[0], section), ..of(&known, report) };
    direction::adjust(&known[0], &mut look.panels, PANELS);

    // `layers=all` becomes a list only if a line takes something away from it.
    let all = Vec::from_iter(known[0].view.layers.split_whitespace().map(str::to_owned));
    let mut layers = look.layers.clone().unwrap_or_else(|| all.clone());
    direction::adjust(&known[0], &mut layers, known[0].view.layers);
    if look.layers.is_some() || layers.len() < all.len() {
        look.layers = Some(layers);
    }
    look
}

/// Chooses the metric in the headline. For a timeline, the default is the metric that best shows the comparison.
fn headline(story: &Story) -> Option<&str> {
    let given = story.options.of_figure().headline;
    if given.is_some() || story.view_id() != "timeline" {
        return given;
    }
    let consumers = || story.consumers.iter().map(|consumer| consumer.options.of_consumer());
    let is_varied = |option: Option<Given<&str>>| option.is_some_and(|option| option.is_varied);
    if consumers().any(|it| is_varied(it.protocol)) {
        Some("stopped")
    } else if consumers().any(|it| is_varied(it.membership)) {
        let crashes = story.acts.iter().any(|act| act.is(actions::Verb::Crash));
        // A restart is usually over before any partition has moved.
        let restarts = story.acts.iter().any(|act| act.is(actions::Verb::Restart));
        Some(if crashes {
            "unread"
        } else if restarts {
            "stopped"
        } else {
            "moved"
        })
    } else {
        consumers().any(|it| is_varied(it.assignor)).then_some("moved")
    }
}

pub fn focus(story: &Story) -> Result<Option<String>, Diagnostic> {
    let Some(value) = story.options.of_figure().focus else {
        return Ok(usual_focus(story));
    };
    let things = [&story.topics, &story.producers, &story.consumers].into_iter().flatten();
    let ids = things
        .clone()
        .flat_map(|it| [it.options.of_consumer().group, it.options.config_text(clients::TRANSACTIONAL_ID)])
        .flatten();
    let known: Vec<&str> = things.map(|it| it.name.as_str()).chain(ids).collect();
    if value
        .text
        .split([':', '@'])
        .any(|part| part.is_empty() || known.contains(&part) || known.contains(&story.target(part).0))
    {
        return Ok(Some(value.text.clone()));
    }
    Err(value
        .place
        .problem(format!("The figure has no \"{}\" to focus on.", value.text), suggest::hint(&value.text, known)))
}

fn usual_focus(story: &Story) -> Option<String> {
    match story.view_id() {
        "storage" => story.partitions.first().map(|partition| format!("{}@all", partition.name)),
        "replication" => story.partitions.first().map(|partition| partition.name.clone()),
        // Skew and lag are visible only if whole logs are drawn to scale.
        "topic" => {
            let mut sends = story.acts.iter().map(|act| act.options.of_send());
            let many = sends.find(|it| {
                let count = it.count.or(it.rate.map(|rate| rate.per_hour / 360));
                it.skew_percent.is_some() || count.unwrap_or(items(it.keys).len() as u64) >= MANY_RECORDS
            })?;
            Some(format!("{}:whole", story.target(many.topics.first()?).0))
        }
        _ => None,
    }
}

fn selection(story: &Story) -> Option<String> {
    let Some(name) = story.options.of_figure().select else {
        return story.options.of_figure().find.map(|offset| format!("offset:{offset}"));
    };
    let (topic, partition) = story.target(name);
    let kind = match crate::names::broker(name) {
        Some(id) => return Some(format!("broker:{id}")),
        None if name.contains(':') || name == "retention" => return Some(name.to_owned()),
        None if find(&story.producers, name).is_some() => "producer",
        None if find(&story.consumers, name).is_some() => "consumer",
        None if find(&story.topics, topic).is_some() => partition.map_or(Role::Topic, |_| Role::Partition).noun(),
        None => "key",
    };
    Some(format!("{kind}:{name}"))
}

/// Returns the panels that the `show` options ask for.
pub fn panels(story: &Story) -> Vec<String> {
    listed(&layers::shown(story), PANELS)
}
